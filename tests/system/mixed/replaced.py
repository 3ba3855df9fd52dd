"""Programs are replaced below a cluster that runs, and its daemons die one by one: each new one works with the older other.

A daemon's supervisor starts what lies in its place now. So a host runs two releases on both ends of its local sockets, in
every combination, until somebody restarts it.
"""
import os
import signal

from administration import Administration
from audit import settle
from labkit import VIP, main, wait_until
from releases import Hosts, Programs, today
from truth import Truth

DAEMONS = ("relevo-membershipd", "relevo-resmgrd")


def test():
    with Programs() as former, Hosts() as hosts:
        hosts.begin(former.top, {"address": VIP}, ["steady1"])
        work = Administration(hosts)
        with Truth(hosts, [VIP, "steady1"]) as truth:
            def one_owner():
                return [f"{thing} is on {sorted(nodes)}" for thing, nodes in truth.everywhere().items() if len(nodes) != 1]

            for name, tree in ((f"today's beside {former.name}", today()), (f"{former.name}'s beside today's", former.top)):
                hosts.install("nodo2", tree)
                for daemon in DAEMONS:
                    pid = hosts.pid_of("nodo2", daemon)
                    os.kill(pid, signal.SIGKILL)
                    wait_until(f"another {daemon}", lambda: hosts.pid_of("nodo2", daemon) not in (None, pid))
                    settle(hosts, hosts.nodes(), one_owner)
                    work.do("nodo2")
                    settle(hosts, hosts.nodes(), one_owner, work.lost)


main(test)
