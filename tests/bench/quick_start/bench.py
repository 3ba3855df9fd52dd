"""The README's quick start on two nodes and on three: how long a client gets no answer after the active node loses power.

`address` is the virtual IP alone, beside keepalived with its default timers. `nginx` is the finished quick start, with
fence_ipmilan and simulated BMCs. The benchmark `fencing` compares that kind of failover with Pacemaker.
"""
import os
import random
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from typing import TYPE_CHECKING

from support.figures import Series

if TYPE_CHECKING:
    from labkit import Lab

SUPPORT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../support")
ADDRESS = "172.31.0.100"
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
NAMES = [f"quick_start.{kind}.{nodes}_nodes" for kind in ("address", "nginx") for nodes in (2, 3)]
KEEPALIVED_CONF = f"""vrrp_instance SHARED {{
  state BACKUP
  nopreempt
  interface eth0
  virtual_router_id 21
  virtual_ipaddress {{
    {ADDRESS}/16
  }}
}}
"""
# Prints the time of each answer. A refused connection shows that a node has the address, which is all that `address` asks.
CLIENT = f"""
import socket, sys, time
while True:
    try:
        with socket.create_connection(("{ADDRESS}", 80), 0.02):
            print(time.monotonic(), flush=True)
    except ConnectionRefusedError:
        if sys.argv[1] == "address":
            print(time.monotonic(), flush=True)
    except OSError:
        pass
    time.sleep(0.005)
"""


def downtime(lab: "Lab", kind: str, power_off: Callable[[str], object]) -> tuple[str, float]:
    """Returns the node that has lost power, and the longest time without an answer in milliseconds."""
    holder = lab.wait_one_owner(60)
    with subprocess.Popen(["ip", "netns", "exec", f"{lab.name}-client", "python3", "-c", CLIENT, kind],
                          stdout=subprocess.PIPE, text=True) as client:
        try:
            # The failure must not always come at the same point between two heartbeats.
            time.sleep(2 + random.random())
            power_off(holder)
            time.sleep(8)
        finally:
            client.terminate()
        times = [float(line) for line in client.stdout or []]
    assert times and time.monotonic() - times[-1] < 1, "the address does not answer after the failure"
    return holder, 1000 * max(later - earlier for earlier, later in zip(times, times[1:]))


def measure_ours(kind: str, nodes: int, series: Series) -> None:
    from fence_devices import ManagementBoards
    from labkit import Lab, wait_until
    with Lab(nodes=nodes, bare=True, systemd=True) as lab, ManagementBoards(lab) as boards:
        lab.sh("nodo1", "relevo", "vip", "add", ADDRESS)
        for node in lab.nodes()[1:]:
            lab.sh(node, *lab.sh("nodo1", "relevo", "vip", "invite").splitlines()[-1].split())
        if kind == "nginx":
            lab.sh("nodo1", "sh", "-c", f"echo {boards.PASSWORD} | relevo fencing setup --device ipmi --user admin --password-file - "
                   "--option cipher=3 --yes " + " ".join(f"--address {node}={boards.address(node)}" for node in lab.nodes()))
            lab.sh("nodo1", "relevo", "service", "add", "nginx", "--vip", ADDRESS)
        for _ in range(TURNS):
            lost, gap = downtime(lab, kind, lambda node: boards.switch(node, False))
            series.add("ours", gap)
            boards.switch(lost, True)
            boards.boot(lost)
            wait_until(f"{lost} has rejoined", lambda: f"{nodes} of {nodes}" in lab.sh(lost, "relevo", "cluster", "status", check=False), 60, 0.5)
            lab.sh(lost, "relevo", "status", "wait")


def measure_keepalived(nodes: int, series: Series) -> None:
    from labkit import Lab
    with Lab(nodes=nodes, bare=True) as lab:
        def start(node: str) -> None:
            lab.sh(node, "sh", "-ec", 'printf %s "$1" > /etc/shared.conf; /usr/sbin/keepalived -f /etc/shared.conf', "-", KEEPALIVED_CONF)
        for node in lab.nodes():
            start(node)
        for _ in range(TURNS):
            time.sleep(5)
            lost, gap = downtime(lab, "address", lambda node: lab.lab("power-off", node))
            series.add("peer", gap)
            lab.lab("power-on", lost)
            start(lost)


def measure(build: str, names: list[str]) -> bool:
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path.insert(0, SUPPORT)
    is_complete = True
    for name in names:
        _, kind, size = name.split(".")
        series = Series(name, "ms", more_is_better=False)
        try:
            measure_ours(kind, int(size[0]), series)
            if kind == "address" and shutil.which("keepalived"):
                measure_keepalived(int(size[0]), series)
        except (AssertionError, FileNotFoundError) as error:
            print(f"{name}: {error}", file=sys.stderr)
            is_complete = False
        print(series.line(), flush=True)
    return is_complete
