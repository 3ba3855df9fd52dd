"""A client watches another node for signs of life: as a member, hung, cut off, without its daemon, and dead behind a
router that rejects its packets. usage: signs_of_life.py BUILD_DIR"""
import os
import signal
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "support"))
from netkit import BIN, Daemon, Network, Node, Program, cluster_conf, main, must, run, waiter  # noqa: E402

ARBITER = f"{BIN}/relevo-arbiter"
DEVICE = ["device {", "model: net", "net {", "host: 10.78.9.100", "}", "}"]
wait_for = waiter(20)


def connect_hosts(net: Network) -> None:
    """Each node has its own subnet behind the router r, and a second network to the arbiter."""
    for host in ("n1", "n2", "r", "a"):
        net.host(host)
    net.switch("brq")
    net.plug("a", "eth1", "brq", "10.78.9.100/24")
    run(*net.inside("r", "sysctl", "-qw", "net.ipv4.ip_forward=1"))
    for n in (1, 2):
        net.switch(f"br{n}")
        net.plug("r", f"eth{n}", f"br{n}", f"10.78.{n}.254/24")
        net.plug(f"n{n}", "eth0", f"br{n}", f"10.78.{n}.1/24")
        net.plug(f"n{n}", "eth1", "brq", f"10.78.9.{n}/24")
        net.ip(f"n{n}", "route", "add", "default", "via", f"10.78.{n}.254")


def sources_since(client: Program, start: float) -> set[str]:
    """Returns the sources that have heard node 2 after the monotonic time `start`."""
    signs = [line.split() for line in client.lines if line.startswith("sign 2 ")]
    return {sign[2] for sign in signs if int(sign[4]) / 1000 > start}


def expect_sources(client: Program, wanted: set[str], what: str) -> None:
    start = time.monotonic() + 0.3  # packets may still be on their way
    wait_for(what, lambda: sources_since(client, start) >= wanted and time.monotonic() > start + 1.2)
    must(sources_since(client, start) == wanted, "no other source hears the node", str(sources_since(client, start)))


def story(net: Network) -> None:
    connect_hosts(net)
    arbiter = Daemon(net, "a")
    token = run(ARBITER, "add-cluster", "probe", "--root", arbiter.root).stdout.splitlines()[0]
    arbiter.launch(ARBITER, "run", "--root", arbiter.root)
    conf, key = cluster_conf({n: [f"10.78.{n}.1"] for n in (1, 2)}, quorum=DEVICE), os.urandom(64)
    one, two = (Node(net, n, conf, key, "--name", f"m{n}") for n in (1, 2))
    for node in (one, two):
        with open(token) as file:
            node.write("arbiter.token", file.read(), 0o600)
        node.start()
    watcher, bystander = Program(one), Program(one)
    wait_for("two nodes form a ring", lambda: watcher.members() == "1,2")

    watcher.tell("watch 2 77")
    expect_sources(watcher, {"ping", "link", "arbiter"}, "all sources hear a member")
    two.process.send_signal(signal.SIGSTOP)
    expect_sources(watcher, {"ping"}, "the host of a hung daemon answers ping")
    two.process.send_signal(signal.SIGCONT)
    net.ip("s", "link", "set", "n2.eth0", "nomaster")
    expect_sources(watcher, {"arbiter"}, "the arbiter hears a node that is cut off")
    net.move("n2", "eth0", "br2")
    run(*net.inside("n2", "sysctl", "-qw", "net.ipv4.icmp_echo_ignore_all=1"))
    two.end(signal.SIGKILL)
    expect_sources(watcher, {"ping"}, "a host that ignores ping is heard by its closed port")
    net.ip("s", "link", "set", "n2.eth0", "nomaster")
    run(*net.inside("r", "nft", "add table ip t; add chain ip t c { type filter hook forward priority 0; }; add rule ip t c reject"))
    expect_sources(watcher, set(), "a router that rejects the packets for a dead host gives no sign")

    run(*net.inside("r", "nft", "delete table ip t"))
    net.move("n2", "eth0", "br2")
    watcher.tell("watch")
    two.start()
    wait_for("the node rejoins", lambda: watcher.members() == "1,2")
    expect_sources(watcher, set(), "no sign is reported after the watch has ended")
    must(not bystander.last("sign"), "a client that watches no node gets no sign")


main(story, "sl")
