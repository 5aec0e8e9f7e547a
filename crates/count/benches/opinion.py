"""Times the Python package red-dwarf on a conversation: seconds of processor time and MiB as JSON, for the ratios of `opinion.rs`."""

import csv
import json
import resource
import sys
import time
from pathlib import Path

from reddwarf.implementations.base import run_pipeline

folder = Path(sys.argv[1])
with open(folder / "comments.csv", encoding="utf-8") as file:
    out = [int(row["comment-id"]) for row in csv.DictReader(file) if row["moderated"] == "-1"]
with open(folder / "participants-votes.csv", encoding="utf-8") as file:
    votes = [
        {"participant_id": int(row["participant"]), "statement_id": int(name), "vote": int(vote), "modified": 0}
        for row in csv.DictReader(file)
        for name, vote in row.items()
        if name.isdigit() and vote
    ]


def took() -> float:
    began = time.process_time()
    run_pipeline(votes, mod_out_statement_ids=out, random_state=0)
    return time.process_time() - began


best = min(took() for _ in range(3))
print(json.dumps({"seconds": best, "mib": resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024}))
