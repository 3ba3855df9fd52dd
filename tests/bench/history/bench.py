"""Measures the processor time of a node with an empty event history and with one of 12 MiB, in two labs at the same time."""
import contextlib
import json
import os
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))

from support.figures import Series
from support.processes import cpu_seconds

NAMES = ["history_idle", "history_move"]
SIZE, DAYS = 12 << 20, 25
PATH = "/var/lib/relevo/history"
ROUND_SECONDS = 20  # the interval at which the hosts compare their histories
ROUNDS = 5


def move(lab: Any, number: int) -> None:
    lab.sh("nodo1", "crm_resource", "--move", "-r", "VIP", "--node", f"nodo{2 + number % 2}.example.com")
    lab.sh("nodo1", "crm_resource", "--wait")


def prepend_old_events(lab: Any) -> None:
    """Gives each node the same copies of the cluster's own events, with earlier times and other marks."""
    from labkit import RELEVO, run
    samples = [entry for entry in map(json.loads, lab.sh("nodo1", "cat", PATH).splitlines()) if "mark" in entry]
    count, first = SIZE * len(samples) // len(json.dumps(samples, separators=(",", ":"))), int(time.time()) - (DAYS + 1) * 86400
    entries = (samples[number % len(samples)] | {"at": first + number * DAYS * 86400 // count, "mark": f"{number:016x}"} for number in range(count))
    old = "".join(json.dumps(entry, separators=(",", ":"), sort_keys=True) + "\n" for entry in entries)
    for node in lab.nodes():
        run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-ec",
            f"umask 077; cat - {PATH} > {PATH}.long; mv {PATH}.long {PATH}", input=old)


def daemons_of(lab: Any) -> list[int]:
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if (process / "exe").readlink().name.startswith("relevo-") and any(lab.in_namespace(process.name, node) for node in lab.nodes()):
                found.append(int(process.name))
    return found


def report(name: str, labs: dict[str, Any], action: Callable[[Any, int], None]) -> None:
    """Prints the mean processor time of a node's daemons in a round that begins with the action."""
    def total(lab: Any) -> float:
        return float(sum(map(cpu_seconds, daemons_of(lab))))
    before = {size: total(lab) for size, lab in labs.items()}
    for number in range(ROUNDS):
        for lab in labs.values():
            action(lab, number)
        time.sleep(ROUND_SECONDS)
    for size, lab in labs.items():
        series = Series(f"{name}_{size}", "ms", more_is_better=False)
        series.add("ours", (total(lab) - before[size]) * 1000 / ROUNDS / lab.count)
        print(series.line(), flush=True)


def measure(build: str, names: list[str]) -> bool:
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    from labkit import VIP, Lab
    from metrics_client import wait_for_hosts
    labs = {size: Lab(nodes=3, vip=f"{VIP}/16") for size in ("empty", "12mib")}
    with contextlib.ExitStack() as stack:
        for size, lab in labs.items():
            lab.name += size[0]
            stack.enter_context(lab)
            wait_for_hosts(lab)
            move(lab, 1)
        prepend_old_events(labs["12mib"])
        time.sleep(2 * ROUND_SECONDS + 5)  # each host reads its whole history once
        if "history_idle" in names:
            report("history_idle", labs, lambda *_: None)
        if "history_move" in names:
            report("history_move", labs, move)
    return True
