"""Today's build opens what the former release has left on the disks of three hosts: stopped in order, and cut off while it ran.

Everything that was configured is there, the keys are taken, ring numbers go on, and what ran is running once.
"""
import json
import re
import xml.etree.ElementTree as ET

from audit import settle
from labkit import RELEVO, VIP, expect, main, run
from releases import Hosts, former_release, today
from truth import Truth


def configuration(cib):
    """Returns each element of a CIB's configuration section, with its attributes and its parent."""
    return {(parent.tag, parent.get("id"), child.tag, *sorted(child.items())) for parent in ET.fromstring(cib).find("configuration").iter() for child in parent}


def reserved(hosts, node):
    """The greatest ring number that a host's disk knows."""
    return int(re.search(r"reserved (\d+)", hosts.sh(node, "sh", "-c", "cat /var/lib/relevo/ringid_?")).group(1))


def open_state(kind):
    with Hosts(links=2) as hosts:
        epoch = number = 0
        for node in hosts.nodes():
            hosts.install(node, today())
            with open(f"{former_release()}/{kind}-{node}.tar", "rb") as state:  # a host has a /tmp of its own, where it may lie
                run(RELEVO, "lab", "exec", "--name", hosts.name, node, "--", "tar", "xf", "-", "-C", "/", "--no-same-owner", stdin=state)
            epoch = max(epoch, int(re.search(r' epoch="(\d+)"', hosts.sh(node, "cat", "/var/lib/relevo/cib/cib.xml")).group(1)))
            number = max(number, reserved(hosts, node))
        saved = hosts.sh("nodo1", "cat", "/var/lib/relevo/cib/cib.xml")
        addresses = [pair.get("value") for pair in ET.fromstring(saved).iterfind("configuration//nvpair[@name='ip']")]
        expect(VIP in addresses, f"{kind}: the saved configuration has the virtual IPs {addresses}")
        for node in hosts.nodes():
            hosts.start(node, wait=False)
        with Truth(hosts, [*addresses, "d1"]) as truth:
            one_owner = lambda: [f"{thing} is on {nodes}" for thing, nodes in truth.everywhere().items() if len(nodes) != 1]  # noqa: E731
            settle(hosts, hosts.nodes(), one_owner)
            expect(truth.longest_overlap() == 0, f"{kind}: one ring, one CIB, one owner of everything")
        cib = hosts.sh("nodo1", "cibadmin", "-Q")
        lost = configuration(saved) - configuration(cib)
        expect(not lost, f"{kind}: all {len(configuration(saved))} elements of the saved configuration are unchanged {lost or ''}")
        expect(int(ET.fromstring(cib).get("epoch")) >= epoch, f"{kind}: the configuration's version goes on from {epoch}")
        ring = json.loads(hosts.sh("nodo1", "relevo", "cluster", "status", "--json"))["ring"]
        expect(int(ring.partition(".")[2], 16) > number, f"{kind}: ring numbers go on, from {number:x} to {ring}")
        expect(" active " in hosts.sh("nodo1", "relevo", "cluster", "key", "list"), f"{kind}: the keys are taken")


def test():
    former_release()
    for kind in ("stopped", "running"):
        open_state(kind)


main(test)
