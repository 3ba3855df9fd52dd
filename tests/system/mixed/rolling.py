"""Hosts of one cluster are brought to another release one after the other, and back, while it is administered all the time.

At each stage some hosts run the former release and some today's build. All the while there is one ring of those that are
on, which keeps quorum; each address is on one host; nothing leaves a host that is not being changed. After each stage all
hosts have the same CIB, status included, and every change that was acknowledged.

usage: rolling.py [ORDER...]    an order is 231: nodo2 first; default: every one
"""
import itertools
import sys

from administration import Administration
from audit import settle
from labkit import expect, main, wait_until
from load import Watcher
from releases import Hosts, Programs, has_lower_level, today
from truth import Truth

ORDERS = sys.argv[1:] or ["".join(order) for order in itertools.permutations("123")]
ADDRESSES = ["172.31.0.100", "172.31.0.101"]
STEADY = ["steady1", "steady2", "steady3"]


class Cluster:
    def __init__(self, hosts, truth, former):
        self.hosts, self.truth = hosts, truth
        self.release = {node: former.name for node in hosts.nodes()}
        self.trees = {former.name: former.top, "today": today()}
        self.work = Administration(hosts)

    def others(self, node):
        return [other for other in self.hosts.nodes() if other != node]

    def services_well(self):
        """Everything on one host, and what runs was never started anew behind our back."""
        found = self.truth.everywhere()
        return [f"{thing} is on {sorted(nodes)}" for thing, nodes in found.items() if len(nodes) != 1]

    def check(self, what):
        settle(self.hosts, self.hosts.nodes(), self.services_well, self.work.lost)
        expect(self.truth.longest_overlap() == 0, f"{what}: one ring, one CIB with all {self.work.acknowledged} changes, one owner of everything")

    def bring(self, node, release):
        """Takes one host to a release, as an administrator does: stop, replace the programs, start."""
        before = self.truth.everywhere()
        stays = {thing: nodes for thing, nodes in before.items() if node not in nodes}
        with Watcher(self.hosts, self.others(node)) as watcher:
            self.hosts.stop(node)
            self.work.restarted(node)
            self.hosts.install(node, self.trees[release])
            self.work.do(self.others(node)[0])
            if release != "today":
                # An earlier release forgets the attributes that were set while it was stopped, if it first runs alone.
                self.work.restarted(node)
            self.hosts.start(node)
            if release != "today":
                # An earlier release can report the start before the node has joined.
                wait_until(f"{node} has quorum", lambda: "partition with quorum" in self.hosts.sh(node, "crm_mon", "-1", check=False))
            self.release[node] = release
            self.work.do(node)
        self.check(f"{node} runs {release}, the cluster {' '.join(self.release.values())}")
        after = self.truth.everywhere()
        moved = [thing for thing, nodes in stays.items() if after[thing] != nodes]
        expect(not moved, f"what was on other hosts went on there{': not ' + str(moved) if moved else ''}")
        expect(not watcher.wrong, f"the others had quorum all the time, in one ring{': ' + str(watcher.wrong[:3]) if watcher.wrong else ''}")


def test():
    with Programs() as former, Hosts() as hosts:
        hosts.begin(former.top, {f"address{n}": address for n, address in enumerate(ADDRESSES)}, STEADY)
        hosts.sh("nodo1", "pcs", "resource", "defaults", "update", "resource-stickiness=1000")
        with Truth(hosts, ADDRESSES + STEADY) as truth:
            cluster = Cluster(hosts, truth, former)
            cluster.check("three hosts of the former release")
            for order in ORDERS:
                for release in ("today", former.name):
                    for n in order:
                        cluster.bring(f"nodo{n}", release)
        told = hosts.sh(f"nodo{ORDERS[0][0]}", "cat", "/var/log/relevo/membershipd.log")
        expect(("runs an older release" in told) == has_lower_level(), "the log names older nodes only if their protocol level is lower")


main(test)
