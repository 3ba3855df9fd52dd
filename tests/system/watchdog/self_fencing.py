"""Watchdog fencing with real daemons: no fault causes an overlap, and no healthy node is reset."""
import argparse
import contextlib
import os
import signal
import subprocess
import time
from collections.abc import Callable

from armed_cluster import LIMIT, ArmedCluster, armed_cluster
from labkit import VIP, expect, main, need_disks, wait_until
from relay import Relay

Options = argparse.Namespace
BEYOND_RESET = 7  # seconds after which a node without proof has been reset


def fail_stop(cluster: ArmedCluster, node: str) -> None:
    cluster.path(node, "/run/writer.broken").touch()
    cluster.lab.sh(cluster.others(node)[0], "crm_resource", "--ban", "-r", "writer", "-N", f"{node}.example.com")


def partition(cluster: ArmedCluster, node: str) -> None:
    cluster.path(node, "/run/writer.slow").touch()
    cluster.isolate(node)


def one_way(cluster: ArmedCluster, node: str) -> None:
    for other in cluster.others(node):
        cluster.lab.lab("one-way", f"{other[-1]}:{node[-1]}")


def signal_fault(program: str, number: signal.Signals) -> Callable[[ArmedCluster, str], None]:
    def inject(cluster: ArmedCluster, node: str) -> None:
        cluster.lab.kill_supervisors(node)
        cluster.send_signal(node, program, number)
    return inject


FAULTS: dict[str, Callable[[ArmedCluster, str], object]] = {
    "power-off": lambda cluster, node: cluster.lab.lab("power-off", node),
    "pause": lambda cluster, node: cluster.lab.lab("pause", node),
    "partition": partition,
    "one-way": one_way,
    **{f"{number.name}-{daemon}": signal_fault(f"relevo-{daemon}", number)
       for daemon in ("membershipd", "resmgrd") for number in (signal.SIGKILL, signal.SIGSTOP)},
    "failed-stop": fail_stop,
}


def check_takeover(cluster: ArmedCluster, fault: str) -> None:
    node, since = cluster.owner(), time.time()
    FAULTS[fault](cluster, node)
    # A node that reboots before it is fenced may get the resource back.
    wait_until("the resource starts again", lambda: cluster.activities()[-1].first > since, LIMIT, 0.5)
    old, new = cluster.activities()[-2:]
    cluster.recover(f"{fault} of {node}, start on {new.node} after {new.first - old.last:.2f} s without writes", [node])
    cluster.pcs("resource", "clear", "writer")


def faults(options: Options) -> None:
    with armed_cluster(fast=options.fast) as cluster:
        cluster.start_writer()
        for fault in options.faults * options.runs:
            check_takeover(cluster, fault)


def stalled_feed(options: Options) -> None:
    """The supervisor kills and restarts the stopped daemon. Neither event may feed the watchdog."""
    timeout = 1 if options.fast else 3
    with armed_cluster(fast=options.fast) as cluster:
        cluster.start_writer()
        for _ in range(options.runs):
            node, since = cluster.owner(), time.time()
            relay = Relay(cluster, node, timeout)
            cluster.write_sbd_file(node, f"SBD_WATCHDOG_TIMEOUT={timeout}\n")
            cluster.path(node, "/run/writer.broken").touch()
            relay.stalls_next_feed = True
            wait_until("the feed stalls", lambda: not relay.stalls_next_feed)
            cluster.isolate(node)
            cluster.recover(f"stalled feed, margin {cluster.wait_for_takeover(node, since):.2f} s", [node])


def short_disturbances(options: Options) -> None:
    with armed_cluster() as cluster:
        cluster.start_writer()
        node = cluster.owner()
        for _ in range(options.runs):
            for fault in ("pause", "link-down"):
                cluster.lab.lab(fault, node)
                time.sleep(1.9)  # The commands add to this time.
                cluster.lab.lab("resume" if fault == "pause" else "link-up", node)
                time.sleep(3)
                cluster.recover(f"{fault} for 2 s", [])
            for program in ("relevo-watchdog", "relevo-membershipd", "relevo-resmgrd"):
                cluster.send_signal(node, program, signal.SIGKILL)
                time.sleep(BEYOND_RESET)
                cluster.recover(f"restart of {program}", [])
        expect(len(cluster.activities()) == 1, "the resource was never restarted")


def switch_outage(options: Options) -> None:
    with armed_cluster(fast=options.fast) as cluster:
        def outage() -> None:
            cluster.isolate(*cluster.nodes[:2])
            time.sleep(options.outage)

        cluster.pcs("resource", "create", "address", "ocf:heartbeat:IPaddr2", f"ip={VIP}", "cidr_netmask=16")
        cluster.lab.wait_one_owner()
        outage()
        expect(not cluster.lab.owners(), "no isolated node keeps the address")
        cluster.recover("outage with only an address", [])

        cluster.start_writer()
        node = cluster.owner()
        cluster.path(node, "/run/writer.slow").touch()
        outage()
        expect(cluster.reset_nodes() == [node], "only the node with a slow stop is reset")
        cluster.recover("outage with a slow stop", [node])
        expect("restarted because it fenced itself" in cluster.lab.sh(node, "cat", "/var/log/relevo/membershipd.log"),
               "the next boot reports the reset")

        node, since = cluster.owner(), time.time()
        cluster.lab.sh(node, "relevo", "fencing", "pause", "--for", "30m")
        partition(cluster, node)
        time.sleep(options.outage)
        expect({one.node for one in cluster.writers_since(since)} == {node}, "no node takes over during a pause")
        cluster.lab.lab("heal")
        wait_until("the partitions merge", lambda: cluster.lab.votes(node) == 3)
        cluster.lab.sh(node, "relevo", "fencing", "resume")
        cluster.recover("partition during a pause", [])


def check_split(cluster: ArmedCluster) -> list[str]:
    """Splits two nodes until one runs the resource alone. Returns the nodes that were reset."""
    node = cluster.owner()
    partition(cluster, node)
    time.sleep(2 * BEYOND_RESET)
    survivor, reset = cluster.owner(), cluster.reset_nodes()
    cluster.recover(f"split that {survivor} survives", cluster.others(survivor))
    return reset


def arbiter(options: Options) -> None:
    with armed_cluster(nodes=2, fast=options.fast, arbiter=True) as cluster:
        cluster.start_writer()
        for _ in range(options.runs):
            for _ in range(3):  # This leaves the resource on the node that loses a tie.
                check_takeover(cluster, "power-off")
            check_split(cluster)
        starts = len(cluster.activities())
        cluster.send_signal("client", "relevo-arbiter", signal.SIGKILL)
        time.sleep(BEYOND_RESET)
        cluster.recover("loss of the arbiter", [])
        expect(cluster.owner() and len(cluster.activities()) == starts, "the resource keeps running without the arbiter")


def one_disk(options: Options) -> None:
    need_disks()
    with armed_cluster(nodes=2, fast=options.fast, disks=1) as cluster:
        cluster.start_writer()
        check_takeover(cluster, "power-off")
        for _ in range(options.runs):
            expect(len(check_split(cluster)) == 1, "exactly one node survives the split")
        for node in cluster.nodes:
            cluster.lab.lab("disk-fail", node, 1)
        time.sleep(BEYOND_RESET)
        expect([bool(entry["problem"]) for entry in cluster.report()] == [True, True] and not cluster.reset_nodes(),
               "the loss of the disk causes only a warning")
        cluster.isolate("nodo1")
        since = time.time() + BEYOND_RESET
        time.sleep(2 * BEYOND_RESET)
        expect(not cluster.writers_since(since), "no node runs the resource after a split without the disk")
        cluster.recover("split without the disk", cluster.nodes)


def three_disks(options: Options) -> None:
    need_disks()
    with armed_cluster(fast=options.fast, disks=3) as cluster:
        cluster.start_writer()
        for _ in range(options.runs):
            for node in cluster.nodes:
                cluster.lab.lab("disk-hang", node, 1)
            check_takeover(cluster, "partition")
        for node in cluster.nodes:
            cluster.lab.lab("disk-fail", node, 1)
            cluster.lab.lab("disk-fail", node, 2)
        cluster.lab.lab("power-off", cluster.owner())
        since = time.time()
        time.sleep(2 * BEYOND_RESET)
        expect(not cluster.writers_since(since), "nothing starts while two of three disks have failed")
        cluster.recover("power loss with two failed disks", [])


def longer_timeout(_: Options) -> None:
    with armed_cluster(fast=True, shortest_timeout=3) as cluster:
        expect({(entry["timeout_ms"], entry["takeover_ms"]) for entry in cluster.report()} == {(3000, 6600)},
               "a driver that grants 3 s instead of 1 s gives a wait of 6.6 s")


def clean_stop(_: Options) -> None:
    with armed_cluster() as cluster:
        cluster.start_writer()
        relay = Relay(cluster, "nodo2", 3)
        for node in ("nodo1", "nodo2"):
            cluster.lab.sh(node, "relevo", "cluster", "stop", "--force")
            if node == "nodo1":
                time.sleep(BEYOND_RESET)
                expect(not cluster.lab.pid_of(node, "relevo-watchdog"), "a clean stop leaves no process")
            else:
                relay.wait_for_feeds()
            cluster.lab.sh(node, "relevo", "cluster", "start")
            cluster.recover(f"clean stop of {node}", [])
        expect(not relay.closed, "a watchdog that cannot be stopped stays open and is fed")


def crashed_service(_: Options) -> None:
    with armed_cluster() as cluster:
        cluster.pcs("resource", "create", "db", "ocf:pacemaker:Dummy", "state=/run/db.state", "op", "monitor", "interval=1s", "on-fail=block")
        node = wait_until("the service runs", lambda: next((one for one in cluster.nodes if cluster.path(one, "/run/db.state").exists()), None))
        cluster.path(node, "/run/db.state").unlink()
        wait_until("the service is blocked", lambda: "blocked" in cluster.pcs("status"))
        cluster.isolate(node)
        time.sleep(BEYOND_RESET)
        cluster.recover("isolation of a node whose only service has crashed", [])


def load(options: Options) -> None:
    with armed_cluster() as cluster, contextlib.ExitStack() as cleanup:
        cluster.start_writer()
        for node in cluster.nodes:
            cluster.lab.sh(node, "sh", "-c", "echo hacluster:only-for-this-lab | chpasswd")
        cluster.pcs("host", "auth", *(f"{node}.example.com" for node in cluster.nodes), "-u", "hacluster", "-p", "only-for-this-lab")
        for _ in range(4 * len(os.sched_getaffinity(0))):
            loop = cleanup.enter_context(subprocess.Popen(["sh", "-c", "while :; do :; done"]))
            cleanup.callback(loop.kill)
        time.sleep(options.load)
        cleanup.close()
        print("longest gaps between feeds, in ms:", [entry["longest_gap_ms"] for entry in cluster.report()])
        cluster.lab.sh("nodo1", "relevo", "cluster", "renew", "--all", timeout=300)
        cluster.recover("processor load and a renewal", [])


CHECKS: dict[str, Callable[[Options], None]] = {check.__name__: check for check in (
    faults, stalled_feed, short_disturbances, switch_outage, arbiter, one_disk, three_disks, longer_timeout, clean_stop,
    crashed_service, load)}


def test() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=CHECKS, default=list(CHECKS), help="run only these checks")
    parser.add_argument("--faults", nargs="+", choices=FAULTS, default=list(FAULTS), help="limit the check 'faults' to these")
    parser.add_argument("--runs", type=int, default=1, help="inject each fault this many times")
    parser.add_argument("--fast", action="store_true", help="use the profile 'fast' and a watchdog timeout of 1 s")
    parser.add_argument("--outage", type=float, default=30, help="isolate all nodes for this many seconds")
    parser.add_argument("--load", type=float, default=600, help="load the processors for this many seconds")
    options = parser.parse_args()
    for name in options.only:
        CHECKS[name](options)


main(test)
