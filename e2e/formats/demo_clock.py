"""The time of the demo under test, as e2e/clock.mjs passes it on."""

import os
import time


def read_demo_seconds() -> float:
    return time.time() + int(os.environ.get("WUGONG_TEST_CLOCK_SHIFT_MS", "0")) / 1000
