"""Failover of two nodes with a witness in MinIO. `make bench ONLY=witness` measures the takeovers."""
import argparse
import random
import signal
import time

from lab_witness import LATE_CLAIM_WAIT, REPAIR_INTERVAL
from labkit import expect, main, wait_until
from metrics_client import wait_for_hosts
from witness_cluster import WitnessCluster, witness_cluster

Options = argparse.Namespace
CHANGE = "crm_attribute --name changed-alone"


def check_takeovers(cluster: WitnessCluster, runs: int) -> None:
    # After a slow stop in a split, only the watchdog can prevent an overlap.
    faults = [("power loss", False), *([("split", True)] if cluster.lab.watchdog else []), ("split", False)]
    for fault, has_slow_stop in faults * runs:
        seconds = cluster.time_takeover(fault, has_slow_stop)
        expect(seconds < LATE_CLAIM_WAIT, f"the takeover after a {fault} needs no late claim ({seconds:.2f} s)")
    for _ in range(runs):
        node, peer = cluster.roles()
        with cluster.undisturbed("a split in which both nodes reach the store"):
            cluster.isolate(node)
            cluster.witness.wait_for_state(peer, "stale")
            time.sleep(3)
        cluster.recover("split with the store", [])


def watchdog(options: Options) -> None:
    with witness_cluster() as cluster:
        check_takeovers(cluster, options.runs)


def unfenced(options: Options) -> None:
    with witness_cluster(watchdog=False) as cluster:
        check_takeovers(cluster, options.runs)


def disturbances(options: Options) -> None:
    with witness_cluster(check_interval=2) as cluster:
        node, peer = cluster.roles()
        cluster.pcs("resource", "create", "other", "ocf:heartbeat:Dummy", "clone", "--wait")
        with cluster.undisturbed("a split of 2 s, or a store outage with two nodes,"):
            for _ in range(options.runs):
                cluster.isolate(node)
                time.sleep(1.9)  # the commands add to this time
                cluster.recover("a split of 2 s", [])
            with cluster.witness.faulty("down"):
                time.sleep(options.outage)
            cluster.witness.wait_until_ready()
        expect("other stopped" not in cluster.relevo(peer, "history -n 1000"), "the loser of the split has stopped nothing either")
        with cluster.undisturbed("a store outage with one node"):
            cluster.lab.lab("power-off", peer)
            cluster.witness.wait_for_state(node, "holding")
            with cluster.witness.faulty("hung"):
                time.sleep(options.outage + REPAIR_INTERVAL)
                cluster.relevo(node, f"{CHANGE} --update 1")


def holder_daemons(_options: Options) -> None:
    """The store is down, so the vote must survive without a new claim."""
    for has_watchdog in (True, False):
        with witness_cluster(has_watchdog) as cluster:
            node, peer = cluster.roles()
            cluster.relevo(peer, "cluster stop")
            cluster.witness.wait_for_state(node, "holding")
            with cluster.witness.faulty("down"):
                for program in ("relevo-membershipd", "relevo-resmgrd") if has_watchdog else ():
                    with cluster.undisturbed(f"a crash of the holder's {program}"):
                        cluster.send_signal(node, program, signal.SIGKILL)
                        time.sleep(2)
                with cluster.undisturbed("a renewal of the holder"):
                    cluster.relevo(node, "cluster renew", check=not has_watchdog)  # a lone node does not disarm its watchdog
                cluster.relevo(node, f"{CHANGE} --update 1")
            cluster.relevo(peer, "cluster start")


def store_process(_options: Options) -> None:
    with witness_cluster(check_interval=2) as cluster:
        node, peer = cluster.roles()
        with cluster.undisturbed("a stopped relevo-witness"):
            cluster.send_signal(node, "relevo-witness", signal.SIGSTOP)
            record = cluster.witness.report(node)["record"]
            wait_until("the cycles continue with a new process", lambda: cluster.witness.report(node)["record"] > record + 1, 30, 0.3)
        # A stopped process is replaced only after the deadline, so that claim is a late one.
        for number, limit in ((signal.SIGKILL, LATE_CLAIM_WAIT), (signal.SIGSTOP, LATE_CLAIM_WAIT + 20)):
            (node, peer), since = cluster.roles(), time.time()
            cluster.send_signal(peer, "relevo-witness", number)
            cluster.lab.lab("power-off", node)
            gap = cluster.wait_for_takeover(node, since)
            expect(gap < limit, f"takeover after {gap:.2f} s by a node whose relevo-witness has just got {number.name}")
            cluster.recover("a power loss", [])


def expect_stale(cluster: WitnessCluster, node: str, seconds: float) -> None:
    cluster.witness.wait_for_state(node, "stale")
    cluster.expect_no_service(seconds, f"{node} is stale")
    for command in ("status", "crm_mon -1", "membership status"):
        text = cluster.relevo(node, command, check=False)
        assert f"{cluster.others(node)[0]}.example.com had the witness's vote" in text and "rbiter" not in text, text


def stale_node(options: Options) -> None:
    with witness_cluster() as cluster:
        stale, holder = cluster.roles()
        cluster.relevo(stale, "cluster stop")
        cluster.relevo(holder, f"{CHANGE} --update kept")
        cluster.relevo(holder, "cluster stop --force")
        cluster.start_alone(stale)
        expect_stale(cluster, stale, min(options.outage, LATE_CLAIM_WAIT + 10))
        cluster.relevo(stale, "cluster stop --force")
        cluster.start_alone(holder)
        expect(cluster.owner() == holder, "the holder resumes alone")
        cluster.relevo(stale, "cluster start")
        cluster.recover("the return of the stale node", [])
        expect("kept" in cluster.relevo(stale, f"{CHANGE} --query"), "the stale node has received the change")


def unblock(_options: Options) -> None:
    with witness_cluster() as cluster:
        holder, stale = cluster.roles()
        cluster.isolate(holder)
        cluster.witness.wait_for_state(stale, "stale")
        cluster.lab.lab("power-off", holder)
        expect_stale(cluster, stale, 1)
        cluster.relevo(stale, "quorum unblock --force")
        expect(cluster.owner() == stale, "the stale node takes over after 'quorum unblock'")
        cluster.lab.lab("power-on", holder)
        cluster.witness.wait_for_state(holder, "stale")


def no_late_claim(_options: Options) -> None:
    with witness_cluster(late_claim=False) as cluster:
        for node in cluster.nodes:
            cluster.lab.lab("power-off", node)
        cluster.lab.lab("power-on", "nodo2")
        cluster.expect_no_service(LATE_CLAIM_WAIT + 12, "late_claim is off")
        expect("late_claim" in cluster.relevo("nodo2", "status", check=False), "the status names the option")
        cluster.relevo("nodo2", "quorum unblock --force")
        expect(cluster.owner() == "nodo2", "the node starts the service after 'quorum unblock'")


def stopped_manager(_options: Options) -> None:
    """The peer's membership daemon still votes, but the peer cannot store the change."""
    with witness_cluster(watchdog=False) as cluster:
        node, peer = cluster.roles()
        cluster.lab.kill_supervisors(peer)
        cluster.send_signal(peer, "relevo-resmgrd", signal.SIGTERM)
        wait_until("the resource manager exits", lambda: not cluster.lab.pid_of(peer, "relevo-resmgrd"))
        cluster.relevo(node, f"{CHANGE} --update kept")
        expect(cluster.witness.holders() == [node], "the node has claimed before it acknowledged the change")
        for one in (node, peer):
            cluster.lab.lab("power-off", one)
        cluster.lab.lab("power-on", peer)
        expect_stale(cluster, peer, 2)
        cluster.recover("the return of the holder", [])
        expect("kept" in cluster.relevo(peer, f"{CHANGE} --query"), "the peer has received the change")


def standby(_options: Options) -> None:
    """Neither node has a resource, so the lower ID would otherwise win."""
    with witness_cluster(watchdog=False) as cluster:
        cluster.pcs("property", "set", "stop-all-resources=true")
        cluster.pcs("node", "standby", "nodo1.example.com", "--wait")
        cluster.isolate("nodo1")
        cluster.witness.wait_for_state("nodo1", "stale")
        expect(cluster.witness.holders() == ["nodo2"], "the node that is not in standby wins")
        cluster.relevo("nodo2", "property set stop-all-resources=false")


def stop_all(_options: Options) -> None:
    """Neither node claims, whether it stops first or last."""
    with witness_cluster() as cluster:
        wait_for_hosts(cluster.lab)
        for role in (0, 1):
            node = cluster.roles()[role]
            cluster.relevo("nodo1", "cluster stop --all")
            cluster.start_alone(node)
            expect(cluster.owner() == node, f"after 'cluster stop --all', {node} starts the service alone")
            cluster.relevo(cluster.others(node)[0], "cluster start")
            cluster.recover("the start of the peer", [])


def faulty_store(options: Options) -> None:
    """Both nodes try to claim in each split. One must win unless requests are late or lost."""
    rng = random.Random(options.seed)
    print(f"seed {options.seed}")
    with witness_cluster() as cluster:
        for fault in ["slow", "lossy", "duplicating", "skewed", "restored"] * options.runs:
            backup = cluster.witness.old_backup()
            with cluster.witness.faulty("slow" if fault == "restored" else fault, rng):
                cluster.isolate("nodo1")
                time.sleep(rng.uniform(0, 2))
                if fault == "restored":
                    cluster.witness.restore(backup)
                time.sleep(6)
                holders = cluster.witness.holders()
            assert holders or fault not in ("duplicating", "skewed"), f"no node has won with a {fault} store"
            cluster.recover(f"split with a {fault} store, won by {holders}", [node for node in cluster.nodes if node not in holders])


def lost_claim(_options: Options) -> None:
    """The loser has never seen the claim. The holder must repair it before the loser's late claim."""
    with witness_cluster() as cluster:
        (holder, loser), backup = cluster.roles(), cluster.witness.backup()
        with cluster.undisturbed("the loss of the claim"):
            cluster.lab.lab("power-off", loser)
            cluster.witness.wait_for_state(holder, "holding")
            cluster.isolate(loser)
            cluster.witness.restore(backup)
            cluster.lab.lab("power-on", loser)
            cluster.witness.wait_for_state(loser, "stale")


CASES = {case.__name__: case for case in (watchdog, unfenced, disturbances, holder_daemons, store_process, stale_node, unblock,
                                          no_late_claim, stopped_manager, standby, stop_all, faulty_store, lost_claim)}


def test() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("cases", nargs="+", choices=CASES, help="run these cases")
    parser.add_argument("--runs", type=int, default=1, help="repeat each fault this many times")
    parser.add_argument("--outage", type=float, default=LATE_CLAIM_WAIT + 10, metavar="SECONDS",
                        help="keep the store down for this long; the default outlasts the wait for a late claim")
    parser.add_argument("--seed", type=int, default=1, help="draw the faults of the store from this seed")
    options = parser.parse_args()
    for name in options.cases:
        CASES[name](options)


main(test)
