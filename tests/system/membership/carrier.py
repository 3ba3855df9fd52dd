"""After a loss of the carrier, the daemons resolve their peers and the arbiter without the kernel's next attempt.

The kernel's retry interval is raised from 1 s to an hour, so that the test measures no time. usage: carrier.py BUILD_DIR"""
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "support"))
from netkit import BIN, Daemon, Network, Node, cluster_conf, main, run, waiter  # noqa: E402

ARBITER = f"{BIN}/relevo-arbiter"
DEVICE = ["device {", "model: net", "net {", "host: 10.77.9.100", "}", "}"]
ADDRESSES = {n: [f"10.77.0.{n}", f"fd00:77::{n}"] for n in (1, 2)}
wait_for = waiter(15)


class UnprivilegedNode(Node):
    """Lacks CAP_NET_ADMIN, as the daemon does under its systemd unit."""

    def options(self) -> list[str]:
        return ["setpriv", "--bounding-set=-net_admin", *super().options()]


def connect_hosts(net: Network) -> None:
    """The nodes have an IPv4 link and an IPv6 link. They reach the arbiter through the router r."""
    for switch in ("br0", "br1", "brq"):
        net.switch(switch)
    for host in ("r", "a"):
        net.host(host)
    run(*net.inside("r", "sysctl", "-qw", "net.ipv4.ip_forward=1"))
    net.plug("r", "eth0", "br0", "10.77.0.254/24")
    net.plug("r", "eth1", "brq", "10.77.9.254/24")
    net.plug("a", "eth0", "brq", "10.77.9.100/24")
    net.ip("a", "route", "add", "default", "via", "10.77.9.254")
    for n, (ipv4, ipv6) in ADDRESSES.items():
        net.host(f"n{n}")
        net.plug(f"n{n}", "eth0", "br0", f"{ipv4}/24")
        net.plug(f"n{n}", "eth1", "br1", f"192.0.2.{n}/32")
        net.ip(f"n{n}", "addr", "add", f"{ipv6}/64", "dev", "eth1", "nodad")
        net.ip(f"n{n}", "route", "add", "default", "via", "10.77.0.254")


def links_up(node: Node) -> int:
    return sum(link["up"] for peer in node.status().get("peers", []) for link in peer["links"])


def is_healthy(nodes: list[UnprivilegedNode]) -> bool:
    return all(links_up(node) == 2 and node.status()["quorum"]["device_alive"] for node in nodes)


def unresolved(net: Network, host: str) -> set[str]:
    entries = run(*net.inside(host, "ip", "neigh", "show", "nud", "incomplete")).stdout
    return {line.split()[0] for line in entries.splitlines()}


def interrupt(net: Network, nodes: list[UnprivilegedNode], fault: list[str], repair: list[str]) -> None:
    """Applies `fault` to the switch ports of node 2 until that node waits for all its neighbors."""
    for port in ("n2.eth0", "n2.eth1"):
        net.ip("s", "link", "set", port, *fault)
    wait_for("both links are down", lambda: links_up(nodes[0]) == links_up(nodes[1]) == 0)
    for host in ("n1", "n2") if fault == ["nomaster"] else ():
        net.ip(host, "neigh", "flush", "all")
    wait_for("node 2 waits for its neighbors", lambda: unresolved(net, "n2") >= {*ADDRESSES[1], "10.77.0.254"})
    wait_for("node 2 has lost the arbiter", lambda: not nodes[1].status()["quorum"]["device_alive"])
    for link in (0, 1):
        net.ip("s", "link", "set", f"n2.eth{link}", *(word.format(link) for word in repair))


def story(net: Network) -> None:
    connect_hosts(net)
    arbiter = Daemon(net, "a")
    token = run(ARBITER, "add-cluster", "probe", "--root", arbiter.root).stdout.splitlines()[0]
    arbiter.launch(ARBITER, "run", "--root", arbiter.root)
    conf, key = cluster_conf(ADDRESSES, quorum=DEVICE), os.urandom(64)
    nodes = [UnprivilegedNode(net, n, conf, key, "--name", f"m{n}") for n in ADDRESSES]
    for node in nodes:
        with open(token) as file:
            node.write("arbiter.token", file.read(), 0o600)
        node.start()
    wait_for("both links and the arbiter are up", lambda: is_healthy(nodes))
    for node in nodes:
        for interface in ("ipv4.neigh.eth0", "ipv6.neigh.eth1"):
            run(*net.inside(node.host, "sysctl", "-qw", f"net.{interface}.retrans_time_ms=3600000"))

    interrupt(net, nodes, ["down"], ["up"])
    wait_for("both links and the arbiter return with the carrier", lambda: is_healthy(nodes))
    interrupt(net, nodes, ["nomaster"], ["master", "br{}"])
    wait_for("they also return after an outage in which no node lost its carrier", lambda: is_healthy(nodes))


main(story, "cr")
