"""Orders of an operator whose cluster waits for nodes that will not come, on real daemons. usage: votes.py BUILD_DIR"""
import os
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "support"))
from netkit import RELEVO, Node, cluster_conf, main, must, run, waiter  # noqa: E402

KEY = os.urandom(64)
wait_for = waiter(20, every=0.05)
DANGER = "Make sure that these nodes are powered off or cannot reach shared storage: 'm3'. Otherwise resources can run on two nodes at the same time and corrupt data"


def quorum(node):
    return node.status().get("quorum", {})


def order(node, *words, code=0):
    """`relevo quorum` without a terminal; gives what it says on standard error."""
    done = run(RELEVO, "quorum", *words, "--root", node.root, check=False, timeout=30, stdin=subprocess.DEVNULL)
    must(done.returncode == code, f"quorum {' '.join(words)}: exit {code}", f"not {done.returncode}: {done.stdout}{done.stderr}")
    return done.stderr


def start(nodes):
    for n in nodes:
        n.start()
    wait_for("without all nodes they wait", lambda: all(quorum(n).get("waiting_for_all") and len(quorum(n)["members"]) == len(nodes) for n in nodes))


def test_unblock(one, two):
    start([one, two])
    must(order(one, "unblock", code=1) == f"Error: {DANGER}, use --force to override\n", "unblock names who is missing, and wants --force")
    must(not quorum(one)["quorate"], "and does nothing without it")
    said = order(one, "unblock", "--force")
    must(said == f"Warning: {DANGER}\nWaiting for nodes canceled\nQuorum unblocked\n", "with it the wait ends", said)
    wait_for("on every node", lambda: quorum(two)["quorate"])
    must("not waiting" in order(two, "unblock", "--force", code=1), "and only once")


def test_expected_votes(one, two):
    for n in (one, two):
        n.end()
    start([one, two])
    order(one, "expected-votes", "3")
    must(not quorum(one)["quorate"], "that three votes are expected changes nothing")
    must("2 votes are present" in order(one, "expected-votes", "1", code=1), "fewer than are here are refused")
    must("'x' is not a valid" in order(one, "expected-votes", "x", code=1), "and so is what is no number")
    order(one, "expected-votes", "2")
    wait_for("that those who are here are all ends the wait", lambda: all(quorum(n)["quorate"] for n in (one, two)))


def test_too_few(one, two):
    for n in (one, two):
        n.end()
    start([one])
    said = order(one, "unblock", "--force")
    must("Quorum unblocked" not in said and "this partition still has no quorum" in said, "where votes are missing, too, it does not say that there is quorum", said)


def story(net):
    net.switch("br0")
    addresses = {n: [f"10.80.0.{n}"] for n in (1, 2, 3)}
    nodes = []
    for n in (1, 2):
        net.host(f"n{n}")
        net.plug(f"n{n}", "eth0", "br0", f"10.80.0.{n}/24")
        nodes.append(Node(net, n, cluster_conf(addresses, quorum=["  wait_for_all: 1"], log="to_syslog: no"), KEY, "--name", f"m{n}"))
    test_unblock(*nodes)
    test_expected_votes(*nodes)
    test_too_few(*nodes)


main(story, "vo")
