"""The idle cost and the failover of 1 to 1,000 virtual IPs on two nodes, beside keepalived with the same addresses.

Both products use their default timers and no health check. The case `1_tuned_peer` gives keepalived `advert_int 0.1`.
Separate addresses have the meta attributes of `relevo vip add`. In the case `1000_plain` they have none, as after
`relevo resource create`, so they wait for the guard time.
"""
import json
import os
import random
import shutil
import subprocess
import sys
import time
from pathlib import Path

from support.figures import Series
from support.footprint import host_processes, processor_seconds, resident_mib

HERE = Path(__file__).resolve().parent
CASES = ("1", "1_tuned_peer", "250_imported", "1000", "1000_plain", "1000_imported")
VIP_META = {"multiple-active": "stop_unexpected", "failure-timeout": "30s", "relevo-start-alone": "true"}
UNITS = {"power_loss": "ms", "idle_cpu": "%", "idle_packets": "1/s", "memory": "MiB"}
NAMES = [f"addresses.{case}.{figure}" for case in CASES for figure in UNITS]
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
IDLE_SECONDS = 60
# A lab runs relevo-hostd on both sides, but keepalived does not need it.
PROGRAMS = {"ours": ("relevo-membershipd", "relevo-resmgrd", "relevo-hostd", "relevo", "tracker", "IPaddr2"), "peer": ("keepalived",)}


def measure_case(case: str, side: str, figures: dict[str, Series]) -> None:
    import many_addresses
    from labkit import Lab, run
    addresses = many_addresses.address_list(int(case.split("_")[0]))
    with Lab(nodes=2, bare=side == "peer") as lab:
        def start_peer(node: str) -> None:
            lab.sh(node, "/usr/sbin/keepalived", "-f", "/etc/many.conf")

        def packets_sent() -> int:
            link = json.loads(run("ip", "-n", f"{lab.name}-nodo1", "-j", "-s", "link", "show", "eth0").stdout)[0]
            return int(link["stats64"]["tx"]["packets"])

        def settle() -> None:
            many_addresses.wait_for_holder(lab, "nodo1", addresses, 180)
            time.sleep(7)  # keepalived repeats its announcements after 5 s

        if side == "peer":
            for node, priority in (("nodo1", 150), ("nodo2", 140)):
                conf = many_addresses.keepalived_conf(addresses, priority, "0.1" if case.endswith("tuned_peer") else "1")
                many_addresses.write_file(lab, node, "/etc/many.conf", conf)
                start_peer(node)
        elif case.endswith("imported"):
            many_addresses.import_instance(lab, addresses)
        else:
            many_addresses.create_resources(lab, addresses, meta={} if case.endswith("plain") else VIP_META)
        settle()
        if figures.keys() - {"power_loss"}:
            if side == "ours":
                time.sleep(30)  # The hosts exchange the history of the starts once.
            pids = host_processes(lab, "nodo1", PROGRAMS[side])
            seconds, packets = processor_seconds(pids), packets_sent()
            time.sleep(IDLE_SECONDS)
            idle = {"idle_cpu": (processor_seconds(pids) - seconds) / IDLE_SECONDS * 100,
                    "idle_packets": (packets_sent() - packets) / IDLE_SECONDS, "memory": resident_mib(pids)}
            for name in idle.keys() & figures.keys():
                figures[name].add(side, idle[name])
        for turn in range(TURNS if "power_loss" in figures else 0):
            if turn > 0:
                lab.lab("power-on", "nodo1")
                if side == "peer":
                    start_peer("nodo1")
                settle()
            command = ["ip", "netns", "exec", f"{lab.name}-client", "timeout", "90", sys.executable, str(HERE / "sweep.py"), *addresses]
            with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as sweep:
                time.sleep(1 + random.random())  # The detection time depends on the moment between two heartbeats.
                lab.lab("power-off", "nodo1")
                milliseconds = sweep.communicate()[0]
            assert milliseconds, "not all addresses answer after the failover"
            figures["power_loss"].add(side, float(milliseconds))


def measure(build: str, names: list[str]) -> bool:
    """Prints a line for each of `names`. Returns false if a measurement has failed."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path.insert(0, str(HERE.parents[1] / "support"))
    sides = ["ours", "peer"] if shutil.which("keepalived") else ["ours"]
    if "peer" not in sides:
        print("keepalived is not installed, so there is no comparison. Run 'make deps-peers'.", file=sys.stderr)
    has_succeeded = True
    for case in CASES:
        figures = {figure: Series(name, unit, False) for figure, unit in UNITS.items() if (name := f"addresses.{case}.{figure}") in names}
        for side in sides if figures else []:
            try:
                measure_case(case, side, figures)
            except AssertionError as error:
                print(f"addresses.{case} ({side}): {error}", file=sys.stderr)
                has_succeeded = False
        for series in figures.values():
            print(series.line(), flush=True)
    return has_succeeded
