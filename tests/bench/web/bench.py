"""Measures the web UI in Chromium against a real three-node cluster with 2,000 running resources. There is no peer.

Half of the resources are in groups of five. Each scenario reports the processor time of both relevo-hostd processes
on the serving node and of the browser's main thread. Unlike elapsed time, these depend little on the machine's load.
"""
import os
import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[2]
sys.path += [str(TESTS / folder) for folder in ("support", "system/page", "system/chaos")]

from support.figures import Series

SCENARIOS = ("load", "idle", "navigate", "search", "update", "standby")
FIGURES = ("elapsed", "hostd_cpu", "browser_cpu", "longest_task")
NAMES = [f"web_2000_{scenario}_{figure}" for scenario in SCENARIOS for figure in FIGURES]


def measure(build: str, names: list[str]) -> bool:
    """Prints the median of each figure."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    from web.scenarios import large_cluster
    with large_cluster() as session:
        for scenario in SCENARIOS:
            wanted = {figure: name for figure in FIGURES if (name := f"web_2000_{scenario}_{figure}") in names}
            samples = list(getattr(session, scenario)()) if wanted else []
            for figure, name in wanted.items():
                series = Series(name, "ms", more_is_better=False)
                for sample in samples:
                    series.add("ours", sample[figure])
                print(series.line(), flush=True)
        for problem in session.browser.problems:
            print(f"the browser reported an error: {problem}", file=sys.stderr)
        return not session.browser.problems
