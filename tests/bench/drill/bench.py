"""The difference between the gap that `relevo drill` reports and the gap that a client sees. RELEVO_BENCH_TURNS sets the number of drills."""
import contextlib
import os
import runpy
import sys
from pathlib import Path

from support.figures import Series

TESTS = Path(__file__).resolve().parents[2]
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
NAMES = ["drill.gap_error"]


def measure(build: str, names: list[str]) -> bool:
    """Prints the median. Returns False if a drill has failed."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path[:0] = [str(TESTS / directory) for directory in ("support", "system/services")]
    # The test has the name of this directory, so it is loaded by its path.
    test = runpy.run_path(str(TESTS / "system/drill/drill.py"))
    from labkit import VIP, Lab
    series = Series(names[0], "ms", more_is_better=False)
    try:
        with contextlib.redirect_stdout(sys.stderr), Lab(vip=f"{VIP}/16") as lab:
            test["set_up_service"](lab)
            for _ in range(TURNS):
                output, seen = test["drill_with_client"](lab)
                series.add("ours", abs(test["milliseconds"](output, "Gap:") - seen))
    except AssertionError as error:
        print(f"{names[0]}: {error}", file=sys.stderr)
        return False
    print(series.line(), flush=True)
    return True
