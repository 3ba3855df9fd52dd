"""The time from a change in a node's CIB until `crm_mon` shows it on that node.

Each turn takes the longest time of three changes: a standby, a power loss and a return. RELEVO_BENCH_TURNS sets the number of turns.
"""
import contextlib
import os
import runpy
import shutil
import sys
from pathlib import Path

from support.figures import Series

TESTS = Path(__file__).resolve().parents[2]
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
NAMES = ["mon.delay"]


def measure(build: str, names: list[str]) -> bool:
    """Prints the median. Returns False if it could not be measured."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path.insert(0, str(TESTS / "support"))
    series = Series(names[0], "ms", more_is_better=False)
    try:
        assert shutil.which("tmux"), "tmux is missing. Run 'make deps-tests'"
        # Another benchmark has the name of the test, so the test is loaded by its path.
        test = runpy.run_path(str(TESTS / "system/mon/live.py"))["test"]
        with contextlib.redirect_stdout(sys.stderr):
            for _ in range(TURNS):
                series.add("ours", 1000 * test())
    except AssertionError as error:
        print(f"{names[0]}: {error}", file=sys.stderr)
        return False
    print(series.line(), flush=True)
    return True
