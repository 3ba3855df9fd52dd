"""Nodes that are known by their names, and a name server that is away when they start. usage: names.py BUILD_DIR"""
import os
import re
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "support"))
from netkit import Node, cluster_conf, main, must, waiter  # noqa: E402

KEY = os.urandom(64)
NAMES = {f"h{k}.example.com": f"10.76.0.{k}" for k in (1, 2)}
wait_for = waiter(30, every=0.05)


class NamedNode(Node):
    """Its names are in its /etc/hosts, and nobody else is asked."""

    def __init__(self, net, number):
        conf = cluster_conf({k: [f"h{k}.example.com"] for k in (1, 2)}, "transport: knet")
        super().__init__(net, number, conf, KEY, "--name", f"m{number}")
        with open(f"{self.root}/switch", "w") as f:
            f.write("hosts: files\n")
        self.know({})

    def know(self, names):
        with open(f"{self.root}/hosts", "w") as f:
            f.write("".join(f"{address} {name}\n" for name, address in names.items()))

    def options(self):
        mounts = 'mount --bind "$0/hosts" /etc/hosts && mount --bind "$0/switch" /etc/nsswitch.conf && exec "$@"'
        return ["sh", "-c", mounts, self.root, *super().options()]


def members(node):
    return [m["id"] for m in node.status().get("members", [])]


def story(net):
    net.switch("lan")
    for k in (1, 2):
        net.host(f"n{k}")
        net.plug(f"n{k}", "eth0", "lan", f"10.76.0.{k}/24")
    nodes = [NamedNode(net, k) for k in (1, 2)]
    first = nodes[0].once()
    must(first.returncode != 0 and "does not resolve" in first.stdout + first.stderr, "who has never known a name cannot start without it")
    for n in nodes:
        n.know(NAMES)
        n.start()
    wait_for("two nodes find each other by their names", lambda: all(members(n) == [1, 2] for n in nodes))
    wait_for("and remember where they were", lambda: all(os.path.exists(f"{n.root}/var/lib/relevo/names") for n in nodes))
    for n in nodes:
        n.end()
        n.know({})
        n.start()
    wait_for("without a name server they start again and find each other", lambda: all(members(n) == [1, 2] for n in nodes))
    must(re.search(r"using the cached addresses for host names that cannot be resolved: h1.example.com, h2.example.com", nodes[0].said()), "the daemon logs that it uses the cached addresses")

    # The second host gets another address while both are off; the first one still finds no names.
    for n in nodes:
        n.end()
    net.ip("n2", "addr", "del", "10.76.0.2/24", "dev", "eth0")
    net.ip("n2", "addr", "add", "10.76.0.22/24", "dev", "eth0")
    moved = {**NAMES, "h2.example.com": "10.76.0.22"}
    nodes[1].know(moved)
    for n in nodes:
        n.start()
    wait_for("a host that has moved is looked for at its old place", lambda: members(nodes[0]) == [1])
    nodes[0].know(moved)
    wait_for("until its name resolves again", lambda: all(members(n) == [1, 2] for n in nodes))
    must("the address of node 2 has changed from 10.76.0.2 to 10.76.0.22" in nodes[0].said(), "which the log tells")


main(story, "nm")
