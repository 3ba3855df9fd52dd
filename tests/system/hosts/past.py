"""Hosts that are cut off, off and back in any order tell the same past afterwards, each thing once."""
import json
import time

from labkit import Lab, expect, main, wait_until

ONE = "nodo1.example.com"


def history(lab, node):
    return json.loads(lab.sh(node, "relevo", "history", "--json", "-n", "100000"))


def sentences(lab, node):
    """As they stand in the timeline, whatever their order within a second."""
    return sorted((entry["at"], entry.get("origin", ""), *entry["what"]) for entry in history(lab, node))


def are_same(lab):
    first, *others = [sentences(lab, node) for node in lab.nodes()]
    return first if all(other == first for other in others) else None


def create(lab, node, name):
    lab.sh(node, "pcs", "resource", "create", name, "ocf:pacemaker:Dummy")
    lab.sh(node, "crm_resource", "--wait")


def is_whole(lab):
    return all("3 of 3 nodes" in lab.sh(node, "pcs", "cluster", "status", check=False) for node in lab.nodes())


def disturb(lab):
    """nodo3 is back before nodo1, which alone knows what it saw while it was cut off."""
    create(lab, "nodo1", "first")
    lab.lab("partition", "1:2,3")
    wait_until("nodo1 without quorum", lambda: any("quorum lost" in entry["what"][0] for entry in history(lab, "nodo1")))
    create(lab, "nodo2", "second")
    lab.lab("power-off", "nodo3")
    time.sleep(2)  # long enough that somebody notices
    lab.lab("power-on", "nodo3")
    wait_until("nodo3 to be back", lambda: "2 of 3 nodes" in lab.sh("nodo3", "pcs", "cluster", "status", check=False), 60)
    create(lab, "nodo3", "third")
    lab.lab("heal")
    wait_until("one ring of three", lambda: is_whole(lab), 60)


def test():
    with Lab(nodes=3) as lab:
        wait_until("hosts that know each other", lambda: all(lab.sh(node, "pcs", "pcsd", "status", check=False).count("Online") == 3 for node in lab.nodes()), 60)
        disturb(lab)
        begun = time.monotonic()
        past = wait_until("the same past on all hosts", lambda: are_same(lab), 120, 1)
        print(f"the same {len(past)} lines on all hosts, {time.monotonic() - begun:.0f} s after they are together")
        told = [(who, "; ".join(what)) for _, who, *what in past]
        expect(sum(who == ONE and what.startswith("quorum lost") for who, what in told) == 1, "that nodo1 lost its quorum stands in each timeline, as nodo1's line")
        made = [what for _, what in told if what.startswith("created ")]
        expect(all(sum(f"created {name} " in what for what in made) == 1 for name in ("first", "second", "third")), "each change stands there once")
        lab.sh("nodo1", "relevo", "undo", "--yes")
        expect("third" not in lab.sh("nodo2", "pcs", "resource", "status"), "and can be taken back also where nobody saw it")


if __name__ == "__main__":
    main(test)
