"""A member with a frozen disk stays a member while other nodes reboot, fail or restart their daemons."""
import time

from cluster import daemons, enable_fencing, keeps_address, pcs, wait_idle, wait_online
from labkit import VIP, Lab, expect, main, wait_until
from stalled_disk import StallableDisk


def prepare(lab: Lab) -> None:
    wait_online(lab, lab.count)
    enable_fencing(lab)
    pcs(lab, "constraint location VIP prefers nodo1.example.com")
    lab.wait_owner("nodo1")
    wait_idle(lab)


def power_off_cleanly(lab: Lab, node: str) -> None:
    lab.sh(node, "relevo", "cluster", "stop", "--force")
    lab.lab("power-off", node)


def two_nodes() -> None:
    with Lab(nodes=2, vip=f"{VIP}/16") as lab, StallableDisk(lab, "nodo1") as disk:
        prepare(lab)
        before = daemons(lab, "nodo1")
        with disk.frozen():
            lab.sh("nodo2", "relevo", "cluster", "stop", "--force")
            lab.sh("nodo2", "relevo", "cluster", "start", "--no-wait")
            wait_until("a peer that has only restarted its daemons rejoins during the fault", lambda: lab.votes("nodo2") == 2)
            wait_online(lab, 2)
            power_off_cleanly(lab, "nodo2")
            lab.lab("power-on", "nodo2")
            expect(keeps_address(lab, "nodo1", 6), "the member keeps its address while its peer returns from a reboot")
            expect(lab.votes("nodo2") == 1, "the peer waits")
        wait_online(lab, 2)
        expect(daemons(lab, "nodo1") == before, "the member was neither restarted nor fenced")


def member_fails_while_another_node_waits() -> None:
    with Lab(nodes=5, vip=f"{VIP}/16") as lab, StallableDisk(lab, "nodo1") as disk:
        prepare(lab)
        before = daemons(lab, "nodo1")
        power_off_cleanly(lab, "nodo5")
        with disk.stalled():
            lab.lab("power-on", "nodo5")
            time.sleep(2)
            lab.lab("power-off", "nodo4")
            expect(keeps_address(lab, "nodo1", 6), "the member keeps its address while one node joins and another fails")
            expect(lab.votes("nodo2") >= 3, "the other members keep quorum")
        wait_until("the waiting node joins after the stall", lambda: lab.votes("nodo5") >= 4)
        expect(daemons(lab, "nodo1") == before, "the member was neither restarted nor fenced")


def test() -> None:
    two_nodes()
    member_fails_while_another_node_waits()


if __name__ == "__main__":
    main(test)
