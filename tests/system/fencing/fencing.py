"""Fencing from end to end: hosts that die or hang, devices that fail, people who switch off or vouch. Each host is a lab's,
each device its power switch. What is asked of the kernel is where the address is: it moves only after its host is surely off."""
import json
import re
import time

from labkit import VIP, Lab, expect, main, wait_until


def full(node):
    return f"{node}.example.com"


def others(lab, node):
    return [n for n in lab.nodes() if n != node]


def fences(lab, node, target):
    """The history of a target, the newest first, as a node knows it."""
    status = json.loads(lab.sh(node, "relevo", "status", "--json"))
    return [f for f in status["fences"] if f["target"] == full(target)]


def wait_whole(lab):
    """All nodes are members again, by everybody's word, and one of them has the address."""
    def sees_all(node):
        online = re.search(r"Online: \[(.*)\]", lab.sh(node, "crm_mon", "-1", check=False))
        return online and len(online[1].split()) == lab.count
    wait_until("all nodes are in the cluster again", lambda: all(sees_all(node) for node in lab.nodes()), 60)
    return lab.wait_one_owner()


def wait_moved(lab, node, since):
    new = lab.wait_one_owner(among=others(lab, node), limit=60)
    print(f"     the address is on {new} after {time.monotonic() - since:.2f} s")
    last = wait_until("the history has it", lambda: fences(lab, new, node), 10)[0]
    expect(last["state"] == "success", f"{node} was fenced before: {last}")
    return new


def dies(lab):
    owner, since = lab.wait_one_owner(), time.monotonic()
    lab.lab("power-off", owner)
    wait_moved(lab, owner, since)
    wait_whole(lab)


def hangs(lab):
    owner, since = lab.wait_one_owner(), time.monotonic()
    lab.lab("pause", owner)
    wait_moved(lab, owner, since)
    wait_whole(lab)


def device_fails(lab):
    """A device that reaches nobody, then a second level that does."""
    nowhere = ";".join(f"{full(node)}:nowhere" for node in lab.nodes())
    lab.sh("nodo1", "pcs", "stonith", "update", "power", f"pcmk_host_map={nowhere}")
    owner, since = lab.wait_one_owner(), time.monotonic()
    asked = others(lab, owner)[0]
    lab.lab("pause", owner)
    failed = wait_until("the fence has failed", lambda: [f for f in fences(lab, asked, owner) if f["state"] == "failed"], 60)[0]
    expect("has no host 'nowhere'" in failed["reason"], f"a fence that fails says why: {failed['reason']}")
    expect(lab.owners() in ([owner], []), "and the address starts nowhere else while it may still be in use")
    lab.sh(asked, "pcs", "stonith", "create", "spare", "fence_relevo_lab")
    lab.sh(asked, "pcs", "stonith", "level", "add", "1", full(owner), "power")
    lab.sh(asked, "pcs", "stonith", "level", "add", "2", full(owner), "spare")
    wait_moved(lab, owner, since)
    wait_whole(lab)
    lab.sh("nodo1", "pcs", "stonith", "level", "clear")
    lab.sh("nodo1", "pcs", "stonith", "delete", "spare")
    lab.sh("nodo1", "pcs", "stonith", "update", "power", "pcmk_host_map=")


def by_hand(lab):
    owner, since = lab.wait_one_owner(), time.monotonic()
    asked = others(lab, owner)[0]
    lab.sh(asked, "pcs", "stonith", "fence", full(owner))
    wait_moved(lab, owner, since)
    expect(fences(lab, asked, owner)[0]["client"] == "pcs", "a person fences a node that is well")
    wait_whole(lab)


def by_word(lab):
    """Nothing can fence: a person looks, and says that the host is off."""
    lab.sh("nodo1", "pcs", "stonith", "disable", "power")
    owner, since = lab.wait_one_owner(), time.monotonic()
    asked = others(lab, owner)[0]
    lab.lab("power-off", owner)
    wait_until("the status says that it cannot be fenced",
               lambda: "relevo stonith confirm" in lab.sh(asked, "crm_mon", "-1", check=False), 30)
    expect(lab.owners() == [], "without a device the address starts nowhere else")
    at_terminal = f"script -qec 'pcs stonith confirm {owner}' /dev/null"
    expect("Fencing was not confirmed" in lab.sh(asked, "sh", "-c", f"echo {asked} | {at_terminal}", check=False), "another node's name confirms nothing")
    lab.sh(asked, "sh", "-c", f"echo {owner} | {at_terminal}")
    wait_moved(lab, owner, since)


def halves(lab):
    """Two nodes that do not hear each other both have quorum, and both fence."""
    def lives():
        return {node["name"]: node["pid"] for node in lab.status()["nodes"] if node["power"] == "on"}
    # Without a head start, both nodes can lose power.
    lab.sh("nodo1", "pcs", "stonith", "update", "power", f"pcmk_delay_base={full('nodo2')}:3s")
    before = lives()
    lab.lab("partition", "1:2")
    wait_until("one of them is switched off", lambda: lives() != before, 60)
    owner = lab.wait_one_owner()
    expect(lives().get(owner) == before[owner], f"{owner} has won, and the address")
    lab.lab("heal")
    wait_whole(lab)
    expect(lives()[owner] == before[owner] and lives() != before, "the other one came back and fenced nobody")


def play(nodes, *scenes):
    with Lab(nodes=nodes, vip=f"{VIP}/16") as lab:
        lab.sh("nodo1", "pcs", "stonith", "create", "power", "fence_relevo_lab")
        lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=true")
        for scene in scenes:
            began = time.monotonic()
            scene(lab)
            print(f"     {scene.__name__}: {time.monotonic() - began:.1f} s")


def test():
    play(3, dies, hangs, device_fails, by_hand, by_word)
    play(2, halves)


main(test)
