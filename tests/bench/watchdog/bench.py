"""Takeover after a power loss in a three-node cluster that is fenced only by its watchdogs.

The figure is the time from the last write of a resource on the lost node to its first write on another node.
There is no peer figure, because sbd cannot use the lab's watchdog. RELEVO_BENCH_TURNS sets the number of power losses.
"""
import os
import sys
import time

from support.figures import Series

TESTS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
NAMES = ["watchdog.takeover.default", "watchdog.takeover.fast"]
REST_SECONDS = 4
FEED_INTERVAL = 0.7


def measure_takeovers(series: Series) -> None:
    from armed_cluster import armed_cluster

    with armed_cluster(fast=series.name.endswith("fast")) as cluster:
        cluster.start_writer()
        for turn in range(TURNS):
            time.sleep(REST_SECONDS + FEED_INTERVAL * turn / TURNS)  # The result depends on the time since the last feed.
            node, since = cluster.owner(), time.time()
            cluster.lab.lab("power-off", node)
            series.add("ours", cluster.wait_for_takeover(node, since))
            cluster.lab.lab("power-on", node)
            cluster.wait_for_state("armed")


def measure(build: str, names: list[str]) -> bool:
    """Prints the medians. Returns False if a figure could not be measured."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path[:0] = [f"{TESTS}/support", f"{TESTS}/system/watchdog"]
    measured = True
    for name in names:
        series = Series(name, "s", more_is_better=False)
        try:
            measure_takeovers(series)
        except AssertionError as error:
            print(f"{name}: {error}", file=sys.stderr)
            measured = False
        print(f"{name}: {' '.join(f'{value:.2f}' for value in series.values['ours'])} s", file=sys.stderr)
        print(series.line(), flush=True)
    return measured
