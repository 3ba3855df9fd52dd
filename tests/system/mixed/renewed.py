"""The former release is updated below a cluster that serves and is administered: programs replaced, then 'relevo cluster renew', host by host.

No service stops or moves, no client waits, no acknowledged change is lost, and the hosts that are not being renewed have quorum all the time.

usage: renewed.py [packages]    with packages, on hosts with a real systemd; default: copied files and the cluster's own supervisor
"""
import shutil
import sys

from administration import Administration
from audit import settle
from labkit import VIP, expect, main
from load import Client, Load, Watcher
from releases import Hosts, InstalledHosts, Programs, former_package, today
from testhosts import need_systemd, todays_package
from truth import Truth

SERVICES = ["steady1", "steady2", "steady3"]


def update(hosts, former, new):
    hosts.begin(former, {"address": VIP}, SERVICES)
    work = Administration(hosts)
    with Truth(hosts, [VIP, *SERVICES]) as truth:
        def in_place():
            return [f"{thing} is on {sorted(nodes)}" for thing, nodes in truth.everywhere().items() if len(nodes) != 1]

        work.do("nodo1")
        settle(hosts, hosts.nodes(), in_place, work.lost)
        before = truth.everywhere()
        for node in hosts.nodes():
            others = [other for other in hosts.nodes() if other != node]
            with Load(hosts, node) as load, Watcher(hosts, others) as watcher, Client(hosts) as client:
                hosts.install(node, new)
                status = hosts.sh(node, "relevo", "cluster", "status")
                hosts.sh(node, "relevo", "cluster", "renew")
            work.restarted(node)
            expect("relevo cluster renew" in status, f"{node}: the status says that it runs what was there before")
            expect("renew" not in hosts.sh(node, "relevo", "cluster", "status"), f"{node}: and now it does not")
            settle(hosts, hosts.nodes(), in_place, work.lost)
            expect(truth.everywhere() == before, f"{node} runs today's build, and every service runs on since before")
            expect(client.lost == 0, f"a client of the address got every answer {client.lost or ''}")
            expect(not watcher.wrong, f"the others had quorum all the time, in one ring {watcher.wrong[:3] or ''}")
            expect(load.taken > 3 and load.is_there(), f"all {load.taken} changes made meanwhile are there, on all hosts")
        work.do("nodo3")
        settle(hosts, hosts.nodes(), in_place, work.lost)
        mode = hosts.sh("nodo1", "crm_attribute", "-t", "crm_config", "-n", "maintenance-mode", "-G", "-q", check=False)
        expect("true" not in mode and truth.longest_overlap() == 0, "services are looked after again, and nothing ever ran twice")


def test():
    with Programs() as former:
        if sys.argv[1:] != ["packages"]:
            with Hosts() as hosts:
                return update(hosts, former.top, today())
        need_systemd()
        if not shutil.which("dh"):
            print("skipped: no packages can be made (package debhelper)")
            sys.exit(77)
        old, new = shutil.copy(former_package(), former.top), todays_package()
        with InstalledHosts(3) as hosts:
            update(hosts, old, new)


main(test)
