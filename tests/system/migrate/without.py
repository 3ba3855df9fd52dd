"""A move to Relevo of three nodes, one of which is dead, is interrupted halfway, and goes on. The dead one comes later."""
from labkit import expect, main, wait_until
from oldcluster import NEW, OLD, OldCluster, finish, need_peers, read_until

BOTH = ["nodo1", "nodo2"]


def test():
    need_peers()
    with OldCluster(3) as bed:
        bed.start()
        bed.let_run()
        bed.power_off("nodo3")
        wait_until("the others notice", lambda: "OFFLINE: [ nodo3 ]" in bed.script("nodo1", "crm_mon -1"))
        wait_until("the others have what ran there", lambda: bed.owner() and bed.home_of_worker(), 90)
        bed.script("nodo1", "crm_resource --wait")
        home, owner = bed.home_of_worker(), bed.owner()
        process = bed.script(home, "cat /run/worker.pid")
        words = "go --without nodo3"
        said = finish("nodo1", bed.type("nodo1", "check"), "check", code=1)
        expect("WARN  nodo3 is offline" in said and " ping" not in said, "'check' names the dead node, once")
        with bed.pinged():
            one, two = (bed.type(node, words) for node in BOTH)
            read_until(one, "Pacemaker has stopped")
            bed.interrupt("nodo1")
            said = finish("nodo1", one, words, code=1)
            expect("Run 'relevo migrate go' again to continue" in said, "interrupted halfway it says what runs, and how to go on")
            finish("nodo1", bed.type("nodo1", words), words)
            finish("nodo2", two, words)
        expect(bed.states(NEW, BOTH) == {"active"} and bed.states(OLD, BOTH) == {"inactive"}, "both nodes have moved")
        expect(bed.owner() == owner and bed.script(home, "cat /run/worker.pid") == process, "the address and the process are where they were")
        bed.boot("nodo3")
        bed.script("nodo3", f"systemctl disable --now {OLD}")
        finish("nodo3", bed.type("nodo3", "go"), "go")
        wait_until("it takes part", lambda: "Online: [ nodo1 nodo2 nodo3 ]" in bed.script("nodo1", "relevo crm_mon -1"))
        expect(bed.owner() == owner, "the node that was off joins, and nothing moves")
        # What a purge of Corosync's package takes away.
        bed.script("nodo3", "cp /etc/corosync/corosync.conf /etc/relevo/cluster.conf; cp -p /etc/corosync/authkey /etc/relevo/; rm -r /etc/corosync")
        bed.script("nodo3", "systemctl restart relevo-membershipd")
        wait_until("it is back", lambda: "3 of 3 nodes" in bed.script("nodo3", "relevo cluster status", check=False))


if __name__ == "__main__":
    main(test)
