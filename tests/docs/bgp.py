"""Runs docs/guide/bgp.md word for word with BIRD on the client host as the router, and then causes failures."""

import re
import time

from labkit import Lab, expect, main, wait_until
from markdown import GUIDE
from run_tutorial import Reader, read_steps
from skips import need_program

VIP = "10.99.0.1"


def expect_route(lab: Lab, node: str, event: str, limit: float = 20) -> None:
    started = time.monotonic()
    wait_until(f"{event}: the router has only the route to {node}",
               lambda: re.findall(r"via (\S+)", lab.sh("client", "birdc", "show", "route")) == [f"172.31.0.1{node[-1]}"], limit)
    elapsed = time.monotonic() - started
    lab.sh("client", "ping", "-c1", "-w5", VIP)
    expect(lab.owners(VIP) == [node], f"{event}: the route leads to {node} after {elapsed:.1f} s")


def test() -> None:
    for program, package in (("bird", "bird2"), ("ping", "iputils-ping"), ("/lib/systemd/systemd", "systemd")):
        need_program(program, package)
    with Lab(nodes=2, systemd=True) as lab:
        lab.sh("client", "sh", "-c", "mkdir -p /run/bird; birdc show status || bird")
        # The router would accept these addresses, so only the export filter keeps them out of its table.
        for node in lab.nodes():
            lab.sh(node, "ip", "address", "add", f"10.99.0.10{node[-1]}/32", "dev", "lo")
        reader = Reader(lab)
        for step in read_steps(GUIDE / "bgp.md"):
            for host in step.hosts:
                reader.perform(step, host)
        expect_route(lab, "nodo2", "planned move")

        lab.sh("nodo2", "systemctl", "stop", "bird")
        expect_route(lab, "nodo1", "loss of the routing daemon")
        lab.sh("nodo2", "systemctl", "start", "bird")
        wait_until("both BFD sessions are up", lambda: lab.sh("client", "birdc", "show", "bfd", "sessions").count(" Up ") == 2)
        wait_until("the check passes again", lambda: "failing" not in lab.sh("nodo2", "relevo", "vip"))
        expect_route(lab, "nodo1", "return of the routing daemon")

        lab.lab("power-off", "nodo1")
        expect_route(lab, "nodo2", "power loss", limit=5)  # without BFD, the old route would stay for at least 6 s
        filtered = re.findall(r"Import updates: +\d+ +\d+ +(\d+)", lab.sh("client", "birdc", "show", "protocols", "all", "node2"))
        expect(filtered == ["0"], "the router has received no other prefix")


main(test)
