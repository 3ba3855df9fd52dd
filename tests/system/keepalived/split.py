"""Two servers are apart, because the network breaks or one of them stands still, and come together again.

Who talked to the wrong one must not go on with it until its neighbour table forgets, and the scripts of the right one are called again: in a cloud the
address went with the other's. The right one never lets go of it.
"""
from labkit import Lab, Ownership, expect, main, run, wait_until

import files

ADDRESS, SECOND = "172.31.0.20", "172.31.0.21"
FILE = """vrrp_instance VI_1 {
    nopreempt
    interface eth0
    virtual_router_id 21
    priority <priority>
    virtual_ipaddress {
        172.31.0.20
        172.31.0.21
    }
    notify "/bin/sh -c 'echo $2 >> /tmp/log'"
}
"""


def neighbour(lab, address=ADDRESS):
    return run("ip", "-n", f"{lab.name}-client", "neigh", "show", address, check=False).stdout


def talks_to(lab, node):
    return all(lab.mac(node) in neighbour(lab, address) for address in (ADDRESS, SECOND))


def hear(lab, what, *events):
    """What the scripts of each server have heard since the last time."""
    def heard():
        return tuple(" ".join(lab.sh(node, "cat", "/tmp/log", check=False).split()) for node in lab.nodes())
    wait_until(f"the scripts hear {events}", lambda: all(len(one) >= len(wanted) for one, wanted in zip(heard(), events)))
    lab.sh("nodo1", "crm_resource", "--wait")
    expect(heard() == events, f"{what} {heard()}")
    for node in lab.nodes():
        lab.sh(node, "rm", "-f", "/tmp/log")


def splits(lab):
    with Ownership(lab, ADDRESS) as first, Ownership(lab, SECOND) as second:
        lab.lab("partition", "1:2")
        wait_until("both have the addresses", lambda: lab.owners(SECOND) == ["nodo1", "nodo2"])
        wait_until("the client talks to the second server", lambda: talks_to(lab, "nodo2"))
        hear(lab, "the network breaks: both have them, each on its side", "", "MASTER")
        lab.lab("heal")
        lab.wait_owner("nodo1", address=ADDRESS)
        wait_until("the client talks to the first server", lambda: talks_to(lab, "nodo1"), limit=5)
        hear(lab, "it heals: the better server tells the neighbours and calls its script again", "MASTER", "BACKUP")
        expect(all(gained for _, node, gained in first.events + second.events if node == "nodo1"), "and has had them all the while")
    wait_until("the history records the duplicate address", lambda: any(f"{ADDRESS} is active on several nodes: stopping it on all nodes except nodo1" in lab.sh(node, "relevo", "history") for node in lab.nodes()))


def comes_back(lab):
    """As if the client had been on the other side, with a holder that has given up by itself."""
    lab.sh("nodo2", "relevo", "cluster", "stop")
    run("ip", "-n", f"{lab.name}-client", "neigh", "replace", ADDRESS, "lladdr", lab.mac("nodo2"), "dev", "eth0", "nud", "reachable")
    lab.sh("nodo2", "relevo", "cluster", "start")
    wait_until("the client talks to the first server", lambda: talks_to(lab, "nodo1"), limit=10)
    hear(lab, "a server comes back: the neighbours are told, the holder's scripts nothing", "", "STOP BACKUP")


def stands_still(lab):
    lab.lab("pause", "nodo1")
    wait_until("the other server has them, and the leases are over", lambda: lab.owners(ADDRESS) == lab.owners(SECOND) == ["nodo2"])
    with Ownership(lab, ADDRESS) as seen:
        lab.lab("resume", "nodo1")
        wait_until("both are together", lambda: all(lab.votes(node) == 2 for node in lab.nodes()))
        lab.sh("nodo1", "crm_resource", "--wait")
        expect(seen.longest_overlap() == 0, "the holder stood still: when it wakes up it is no second owner")


def test():
    with Lab(nodes=2) as lab:
        files.give(lab, {node: FILE.replace("<priority>", str(priority)) for node, priority in (("nodo1", 150), ("nodo2", 140))})
        done = files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf")
        expect(done.returncode == 0, f"an import {done.stderr}")
        for address in (ADDRESS, SECOND):
            lab.wait_owner("nodo1", address=address)
            lab.sh("client", "ping", "-c", "1", "-W", "2", address)
        # Where the second server's checks answered first, it had the addresses for a moment.
        for node, last in (("nodo1", "MASTER"), ("nodo2", "BACKUP")):
            wait_until("its script was called", lambda: lab.sh(node, "cat", "/tmp/log", check=False).split()[-1:] == [last])
            lab.sh(node, "rm", "/tmp/log")
        splits(lab)
        comes_back(lab)
        stands_still(lab)


main(test)
