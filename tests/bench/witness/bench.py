"""Takeover in a two-node cluster with a witness in MinIO, with watchdog fencing and without fencing.

The figure is the time from the fault to the first write of a service on the other node. RELEVO_BENCH_TURNS sets the number of faults.
"""
import contextlib
import os
import sys
from pathlib import Path

from support.figures import Series

TESTS = Path(__file__).resolve().parents[2]
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
NAMES = [f"witness.takeover.{fencing}.{fault}" for fencing in ("watchdog", "unfenced") for fault in ("power_loss", "split")]


def measure(build: str, names: list[str]) -> bool:
    """Prints the medians. Returns False if a figure could not be measured."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path[:0] = [str(TESTS / directory) for directory in ("support", "system/watchdog", "system/witness")]
    from witness_cluster import witness_cluster
    from witness_servers import Minio
    with contextlib.redirect_stdout(sys.stderr):
        if not Minio.is_installed():
            return False
    is_complete = True
    for name in names:
        *_, fencing, fault = name.split(".")
        series = Series(name, "s", more_is_better=False)
        try:
            with contextlib.redirect_stdout(sys.stderr), witness_cluster(watchdog=fencing == "watchdog") as cluster:
                for _turn in range(TURNS):
                    series.add("ours", cluster.time_takeover(fault.replace("_", " ")))
        except AssertionError as error:
            print(f"{name}: {error}", file=sys.stderr)
            is_complete = False
        print(series.line(), flush=True)
    return is_complete
