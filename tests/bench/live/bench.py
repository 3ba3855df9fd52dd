"""A running cluster beside Pacemaker: recovery from a crashed service (crashes.py), and large clusters (scale.py).

RELEVO_BENCH_PEER=0 skips Pacemaker, which takes most of the time.
"""
import os
import shutil
import subprocess
import sys

from fencing.bench import Pacemaker, Relevo
from live import crashes
from support.figures import Series

# The second part of a name is the function in scale.py that measures it.
UNITS = {
    "live.resources.500.start": "s",
    "live.resources.500.processor": "s",
    "live.resources.2000.start": "s",
    "live.resources.2000.processor": "s",
    "live.resources.processor_growth": "times",
    "live.resources.2000.change.cibadmin": "ms",
    "live.resources.2000.change.single": "ms",
    "live.resources.2000.change.sustained": "ms",
    "live.resources.2000.failover": "s",
    "live.resources.2000.longest_stall": "s",
    "live.memory.10000_changes": "MB",
    "live.nodes.32.start": "s",
}
NAMES = [*crashes.NAMES, *UNITS]


def measure(build: str, names: list[str]) -> bool:
    """Prints the figures. Returns False if Relevo could not be measured. Pacemaker may exceed the time limit."""
    measured = bool(crashes.measure(build, names))
    sys.path.insert(0, str(crashes.TESTS / "system/chaos"))
    from live import scale

    sides = {"ours": Relevo()}
    if os.environ.get("RELEVO_BENCH_PEER") != "0" and shutil.which("pacemakerd", path="/usr/sbin"):
        sides["peer"] = Pacemaker("PCMK_ipc_buffer=4194304")  # the default is too small for the CIB of 2,000 resources
    figures = {name: Series(name, unit, more_is_better=False) for name, unit in UNITS.items()}
    for group in ("resources", "memory", "nodes"):
        wanted = [name for name in names if name.startswith(f"live.{group}.")]
        if not wanted:
            continue
        for side, product in sides.items():
            try:
                getattr(scale, group)(product, lambda name, value: figures[name].add(side, value))
            except (AssertionError, OSError, subprocess.TimeoutExpired) as error:
                print(f"live.{group} ({side}): {error}", file=sys.stderr)
                measured = measured and side != "ours"
        for name in wanted:
            print(figures[name].line(), flush=True)
    return measured
