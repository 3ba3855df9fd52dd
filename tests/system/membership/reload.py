"""Changes of the configuration on real daemons in network namespaces: all nodes or none, links and nodes added while
running, files on full and read-only disks. usage: reload.py BUILD_DIR"""
import json
import os
import re
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "support"))
from netkit import CONTROL, REPORT, Node, cluster_conf, main, must, run, waiter  # noqa: E402

KEY = os.urandom(64)
wait_for = waiter(20, every=0.05)


def config(nodes=(1, 2, 3), links=1, totem=()):
    addresses = {n: [f"10.7{link}.0.{n}" for link in range(links)] for n in nodes}
    return cluster_conf(addresses, "config_version: 1", *totem, log="to_syslog: no")


class ReloadNode(Node):
    def __init__(self, net, number, text):
        super().__init__(net, number, text, KEY, "--name", f"m{number}")
        self.know({})

    def know(self, names):
        """What stands in its /etc/hosts."""
        with open(f"{self.root}/hosts", "w") as f:
            f.write("".join(f"{address} {name}\n" for name, address in names.items()))

    def options(self):
        return ["sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', f"{self.root}/hosts", *super().options()]

    def change(self, text):
        self.write("cluster.conf", text)

    def cmap(self, key):
        value = json.loads(self.ask(REPORT, "cmap")[1]).get(key)
        return value.get("value") if isinstance(value, dict) else value

    def reload(self):
        """A node whose disk is still busy with the change before says so, and means it."""
        for _ in range(50):
            yes, words = self.ask(CONTROL, "reload", timeout=15)
            if yes or "is being saved to disk. Try again" not in words:
                break
            time.sleep(0.1)
        return yes, words


def members(node):
    return [m["id"] for m in node.status().get("members", [])]


def test_timer(nodes):
    ring = nodes[0].status()["ring_id"]
    nodes[0].change(config(totem=["token: 5000"]))
    yes, words = nodes[0].reload()
    must(yes and "applied on all online nodes" in words, "a reload returns after all nodes have applied it", words)
    wait_for("every node has the new token", lambda: all(str(n.cmap("runtime.config.totem.token")) == "5650" for n in nodes))
    must(all(n.status()["ring_id"] == ring for n in nodes), "and the ring is the same as before")
    wait_for("every node has the new file", lambda: all("token: 5000" in n.file() for n in nodes))
    must(all("config_version: 2" in n.file() for n in nodes), "with a version of its own")
    must(os.path.exists(nodes[1].etc("cluster.conf.bak")), "and what stood there is kept")
    yes, words = nodes[1].reload()
    must(yes and "nothing to change" in words, "a reload without a change changes nothing")


def test_refusals(nodes):
    before = [n.status()["configuration"] for n in nodes]
    good = nodes[0].file()
    for text, word in ((good.replace("token: 5000", "token: soon"), "milliseconds"),
                       (good.replace("cluster_name: probe", "cluster_name: other"), "cannot be changed"),
                       (good.replace("10.70.0.2", "10.70.0.77"), "node 2 refused: this node's ring0_addr (10.70.0.77)"),
                       (good.replace("10.70.0.3", "nowhere.invalid"), "does not resolve"),
                       (good.replace("nodeid: 3", "nodeid: 9"), "cannot change the ID")):
        nodes[0].change(text)
        yes, words = nodes[0].reload()
        must(not yes and word in words, f"refused with a clear word: {words}")
    nodes[0].change(good)
    must([n.status()["configuration"]["digest"] for n in nodes] == [b["digest"] for b in before], "and nobody changed anything")
    must(all("10.70.0.77" not in n.file() for n in nodes), "in no file either")


def test_votes(nodes):
    nodes[2].change(nodes[2].file().replace("name: m1\n", "name: m1\n    quorum_votes: 3\n"))
    yes, words = nodes[2].reload()
    must(yes, "votes change while running", words)
    wait_for("every node counts 5 votes", lambda: all(n.status()["quorum"]["total_votes"] == 5 for n in nodes))
    nodes[2].change(nodes[2].file().replace("    quorum_votes: 3\n", ""))
    must(nodes[2].reload()[0], "and back")
    wait_for("every node counts 3 votes", lambda: all(n.status()["quorum"]["total_votes"] == 3 for n in nodes))
    # Each node saves the file after it has applied the change. The next test must not interrupt that write.
    wait_for("every node has saved the change", lambda: all("quorum_votes" not in n.file() for n in nodes))


def test_disk(net, nodes):
    """One node cannot write its file."""
    folder = os.path.dirname(nodes[0].etc("cluster.conf"))
    inside = lambda command: run("nsenter", "-t", nodes[0].process.pid, "-m", "sh", "-c", command)
    trouble = "the active configuration could not be saved to disk"
    inside(f"mount --bind {folder} {folder} && mount -o remount,bind,ro {folder}")
    yes, words = nodes[1].ask(CONTROL, "node-votes 2 3", timeout=15)
    must(not yes and "node 1 refused: the configuration cannot be written" in words, "a node whose disk takes nothing says no for all", words)
    must(all(n.status()["quorum"]["total_votes"] == 3 for n in nodes), "and nothing has changed")
    net.ip("n1", "link", "set", "eth0", "down")
    wait_for("two nodes go on", lambda: members(nodes[1]) == [2, 3])
    must(nodes[1].ask(CONTROL, "node-votes 2 3", timeout=15)[0], "they need not ask who is away")
    net.ip("n1", "link", "set", "eth0", "up")
    wait_for("who comes back takes it over all the same", lambda: trouble in " ".join(nodes[0].status()["troubles"]))
    yes, words = nodes[0].ask(CONTROL, "node-votes 2 1", timeout=15)
    must(not yes and words.startswith(trouble), "the next change is refused there with that, not with advice to bring the old file back", words)
    inside(f"umount {folder}")
    yes, words = nodes[0].reload()
    must(yes and "the active configuration was saved to" in words, "a reload rewrites the file once the disk is writable", words)
    must("quorum_votes: 3" in nodes[0].file() and "quorum_votes: 3" in nodes[2].file(), "and takes back nothing")
    yes, words = nodes[1].ask(CONTROL, "node-votes 2 1", timeout=15)
    must(yes, "another node changes them", words)
    wait_for("and then all files are the same", lambda: len({n.file() for n in nodes}) == 1)


def test_names(net, nodes):
    """Hosts by their names, which come to mean other addresses, or nothing for a while."""
    for n in nodes:
        n.know({f"h{k}": f"10.70.0.{k}" for k in (1, 2, 3)})
    named = re.sub(r"ring0_addr: 10\.70\.0\.(\d)", r"ring0_addr: h\1", nodes[0].file())
    nodes[0].change(named)
    must(nodes[0].reload()[0], "names take the place of addresses")
    nodes[2].end()
    wait_for("two nodes go on", lambda: members(nodes[0]) == [1, 2])
    net.ip("n3", "addr", "add", "10.70.0.33/24", "dev", "eth0")
    for n in nodes:
        n.know({"h1": "10.70.0.1", "h2": "10.70.0.2", "h3": "10.70.0.33"})
    nodes[2].start()
    yes, words = nodes[0].reload()
    must(yes and "applied on all online nodes" in words, "a reload finds the host that has moved, though no line has changed", words)
    wait_for("it is back", lambda: all(members(n) == [1, 2, 3] for n in nodes))

    net.ip("n3", "link", "set", "eth0", "down")
    wait_for("two nodes go on without it", lambda: members(nodes[0]) == [1, 2])
    nodes[0].change(nodes[0].file().replace("token: 5000", "token: 5500"))
    must(nodes[0].reload()[0], "a change while a node is cut off")
    nodes[2].know({})
    net.ip("n3", "link", "set", "eth0", "up")
    wait_for("who finds no names then says so", lambda: "does not resolve" in " ".join(nodes[2].status()["troubles"]))
    # The node receives the configuration as soon as one link is up, which can be before it has rejoined.
    wait_for("the node rejoins", lambda: members(nodes[2]) == [1, 2, 3])
    time.sleep(0.5)
    must(members(nodes[2]) == [1, 2, 3] and "does not resolve" in " ".join(nodes[2].status()["troubles"]),
         "it remains a member while the names do not resolve")
    nodes[2].know({"h1": "10.70.0.1", "h2": "10.70.0.2", "h3": "10.70.0.33"})
    wait_for("until it can run by it", lambda: "token: 5500" in nodes[2].file() and not nodes[2].status()["troubles"])
    nodes[0].change(config(totem=["token: 5000"]))
    must(nodes[0].reload()[0], "and back to addresses")
    wait_for("which costs the moved host a moment", lambda: all(members(n) == [1, 2, 3] for n in nodes))


def test_debug(node):
    """The operator's word for the log, where the log file cannot be opened."""
    def is_debugging():
        before = node.said().count(" debug: ")
        node.status()  # that a program connects is such a line
        time.sleep(0.5)  # a thread writes the log
        return node.said().count(" debug: ") > before

    node.change(node.file().replace("to_syslog: no", "to_syslog: no\n  to_logfile: yes\n  logfile: /etc/relevo/authkey/log"))
    yes, words = node.reload()
    must(yes and not is_debugging(), "a log file that cannot be opened keeps no reload back", words)
    yes, words = node.ask(CONTROL, "debug on")
    must(yes and is_debugging(), "nor debugging", words)
    node.ask(CONTROL, "reopen-logs")
    must(is_debugging() and node.cmap("logging.debug") == "on", "which goes on when the log files are opened again")
    must("nothing to change" in node.reload()[1] and not is_debugging() and not node.cmap("logging.debug"), "and ends with a reload, also of an unchanged file")


def has_links(node, count):
    peers = node.status().get("peers", [])
    return len(peers) == 2 and all(len(p["links"]) == count and all(link["up"] for link in p["links"]) for p in peers)


def test_link(net, nodes):
    ring = nodes[0].status()["ring_id"]
    nodes[1].change(config(links=2, totem=["token: 5000"]))
    yes, words = nodes[1].reload()
    must(yes, "a link is added while running", words)
    wait_for("both links of every pair are up", lambda: all(has_links(n, 2) for n in nodes))
    must(all(n.status()["ring_id"] == ring for n in nodes), "without a change of the membership")
    for n in nodes:
        net.ip(n.host, "link", "set", "eth0", "down")
    time.sleep(1.5)
    must(all(n.status()["ring_id"] == ring for n in nodes), "and the new link carries the ring when the old one is gone")
    for n in nodes:
        net.ip(n.host, "link", "set", "eth0", "up")
    wait_for("both are up again", lambda: all(has_links(n, 2) for n in nodes))


def test_link_while_away(nodes):
    two = nodes[0].file()
    nodes[0].change("".join(line for line in two.splitlines(True) if "ring1_addr" not in line))
    must(nodes[0].reload()[0], "a link is removed while running")
    wait_for("one link of every pair is left", lambda: all(has_links(n, 1) for n in nodes))
    nodes[2].end()
    wait_for("two nodes go on", lambda: members(nodes[0]) == [1, 2])
    nodes[0].change(two)
    must(nodes[0].reload()[0], "and comes back while a node is away")
    nodes[2].start()
    wait_for("which opens it when it takes over the configuration", lambda: all(has_links(n, 2) for n in nodes))


def test_absent(nodes):
    nodes[2].end()
    wait_for("two nodes go on", lambda: members(nodes[0]) == [1, 2])
    nodes[0].change(nodes[0].file().replace("token: 5000", "token: 4000"))
    must(nodes[0].reload()[0], "a change while a node is away")
    nodes[2].start()
    wait_for("the node comes back", lambda: members(nodes[2]) == [1, 2, 3])
    wait_for("and takes over what the ring runs by", lambda: str(nodes[2].cmap("runtime.config.totem.token")) == "4650")
    wait_for("and its file says so", lambda: "token: 4000" in nodes[2].file())


def test_clash(nodes):
    nodes[2].end()
    wait_for("two nodes go on", lambda: members(nodes[0]) == [1, 2])
    good = nodes[2].file()
    nodes[2].change(good.replace("token: 4000", "token: 4100"))
    nodes[2].start()
    wait_for("the same version with another content stays out", lambda: nodes[2].status().get("state") == "left")
    must("config_version" in " ".join(nodes[2].status()["troubles"]), "its status says why")
    for command in ("expected-votes 3", "key-rotate", "reload", "leave-node 1"):
        yes, words = nodes[2].ask(CONTROL, command, timeout=5)
        must(not yes and "not in the cluster" in words, f"{command} is refused there with the reason", words)
    wait_for("the others go on without it", lambda: members(nodes[0]) == [1, 2] and nodes[0].status()["quorum"]["quorate"])
    nodes[2].end()
    nodes[2].change(good)
    nodes[2].start()
    wait_for("with the right file it is back", lambda: members(nodes[0]) == [1, 2, 3])


def test_nodes(net, nodes):
    text = nodes[0].file()
    entry = "  node {\n    ring0_addr: 10.70.0.4\n    ring1_addr: 10.71.0.4\n    name: m4\n    nodeid: 4\n  }\n"
    more = text.replace("}\nquorum {", entry + "}\nquorum {")
    fourth = ReloadNode(net, 4, more)
    nodes.append(fourth)
    fourth.start()
    nodes[0].change(more)
    yes, words = nodes[0].reload()
    must(yes, "a node is added while running", words)
    wait_for("it joins", lambda: all(members(n) == [1, 2, 3, 4] for n in nodes))
    wait_for("and takes over the file of the ring", lambda: fourth.file() == nodes[0].file())
    nodes[1].change(nodes[1].file().replace(entry, ""))
    yes, words = nodes[1].reload()
    must(yes, "a running node is removed", words)
    wait_for("it leaves", lambda: all(members(n) == [1, 2, 3] for n in nodes[:3]))
    wait_for("and says why", lambda: "removed from the cluster" in " ".join(fourth.status().get("troubles", [])))
    wait_for("with the new file, too", lambda: fourth.file() == nodes[0].file())
    fourth.end()
    must("this host is not in the node list" in fourth.once().stderr, "by which it does not start again")


def test_added_while_away(nodes):
    """Who was away does not know a member of the ring, and would be told of it only inside."""
    first, _, third, fourth = nodes
    fourth.end()
    third.end()
    wait_for("two nodes go on", lambda: members(first) == [1, 2])
    entry = "  node {\n    ring0_addr: 10.70.0.4\n    ring1_addr: 10.71.0.4\n    name: m4\n    nodeid: 4\n    quorum_votes: 0\n  }\n"
    more = first.file().replace("}\nquorum {", entry + "}\nquorum {")
    fourth.change(more)
    fourth.start()
    first.change(more)
    yes, words = first.reload()
    must(yes, "a node is added while another one is off", words)
    wait_for("it joins", lambda: members(first) == [1, 2, 4])
    third.start()
    wait_for("who was off is told of it and comes back", lambda: all(members(n) == [1, 2, 3, 4] for n in nodes))
    wait_for("with the file of the others", lambda: third.file() == first.file())


def story(net):
    for link in (0, 1):
        net.switch(f"br{link}")
    for n in (1, 2, 3, 4):
        net.host(f"n{n}")
        for link in (0, 1):
            net.plug(f"n{n}", f"eth{link}", f"br{link}", f"10.7{link}.0.{n}/24")
    nodes = [ReloadNode(net, n, config()) for n in (1, 2, 3)]
    for n in nodes:
        n.start()
    wait_for("three nodes form a ring", lambda: all(members(n) == [1, 2, 3] and n.status()["synced"] for n in nodes))
    test_timer(nodes)
    test_refusals(nodes)
    test_votes(nodes)
    test_disk(net, nodes)
    test_names(net, nodes)
    test_debug(nodes[0])
    test_link(net, nodes)
    test_link_while_away(nodes)
    test_absent(nodes)
    test_clash(nodes)
    test_nodes(net, nodes)
    test_added_while_away(nodes)


main(story, "rl")
