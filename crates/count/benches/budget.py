"""Times the Python package pabutools on an election: seconds of processor time as JSON, for the ratios of `budget.rs`."""

import json
import sys
import time
from collections.abc import Callable
from typing import TypeVar

from pabutools.election import Cost_Sat, parse_pabulib
from pabutools.rules import method_of_equal_shares

T = TypeVar("T")


def took(what: Callable[[], T]) -> tuple[float, T]:
    began = time.process_time()
    answer = what()
    return time.process_time() - began, answer


read, (instance, profile) = took(lambda: parse_pabulib(sys.argv[1]))
profile = profile.as_multiprofile()
one, _ = took(lambda: method_of_equal_shares(instance, profile, sat_class=Cost_Sat))
add1, _ = took(lambda: method_of_equal_shares(instance, profile, sat_class=Cost_Sat, voter_budget_increment=1))
print(json.dumps({"read": read, "one": one, "add1": add1}))
