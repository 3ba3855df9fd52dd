"""The rounds of `make chaos` on clusters with fencing. Each fault is one function.

A fault must record every node that it silences (Hosts.silent), because the fence device counts any other fence as a
fence of a healthy node.
"""
import contextlib
import itertools
import math
import random
import signal
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from administrator import COMMANDS, undo_commands
from disturbances import DISTURBANCES, pause_host, switch_outage
from fence_device import Behavior
from fenced_cluster import DATABASE, RECOVERY_LIMIT, FencedCluster
from fencing_round import MANAGER, MEMBERSHIP, Fault, Round
from lab_hosts import full_name, now
from outages import OUTAGES, outages_for
from recovery import distrusted_devices
from takeovers import takeovers_of
from witness_faults import STORE_FAULTS, STORE_OUTAGES


@dataclass
class Slowness:
    """In `percent` of the rounds, an agent, the device or a boot takes between 5 s and `longest` seconds."""
    percent: float
    longest: float


def power_loss(r: Round) -> None:
    for node in r.rng.sample(r.nodes, r.rng.choice([1, 1, 2])):
        r.power_off(node)
        r.wait(0, 0.5)
    time.sleep(r.outage_time())


def power_loss_of_all_nodes(r: Round) -> None:
    for node in r.nodes:
        r.power_off(node)
    for node in r.rng.sample(r.nodes, len(r.nodes)):
        r.hosts.power_on(node)
        r.wait(0, 1)


def kernel_crash(r: Round) -> None:
    """The host reboots by itself, so the device never reports it as off."""
    with r.hosts.power_lock:
        node = r.node()
        r.power_off(node)
        r.hosts.power_on(node)


def partition(r: Round) -> None:
    numbers = [node.removeprefix("nodo") for node in r.rng.sample(r.nodes, len(r.nodes))]
    cut = r.rng.randrange(1, len(numbers))
    verb, sides = "partition", f"{','.join(numbers[:cut])}:{','.join(numbers[cut:])}"
    if r.rng.random() < 0.2:
        verb, sides = "one-way", f"{numbers[0]}:{numbers[1]}"
    with r.hosts.silent(r.nodes):
        r.record(f"{verb} {sides}")
        r.cluster.lab.lab(verb, sides)
        time.sleep(r.outage_time())
        r.record("the network is repaired")
        r.cluster.lab.lab("heal")


def switch_failure(r: Round) -> None:
    seconds = r.outage_time()
    r.record(f"switch outage of {seconds:.1f} s")
    switch_outage(r.cluster, "", seconds)
    r.record("the network is repaired")


def carrier_loss(r: Round) -> None:
    node = r.node()
    # Of two nodes, the one without a carrier can still win if the device fails for the other one.
    with r.hosts.silent(r.nodes if len(r.nodes) == 2 else [node]):
        r.record(f"{node} loses its carrier")
        r.cluster.lab.lab("link-down", node)
        time.sleep(r.outage_time())
        r.record("the network is repaired")
        r.cluster.lab.lab("link-up", node)


def host_pause(r: Round) -> None:
    node, seconds = r.node(), r.outage_time()
    r.record(f"pause of {node} for {seconds:.1f} s")
    pause_host(r.cluster, node, seconds)
    r.record(f"{node} resumes")


def daemon_hang(r: Round) -> None:
    node, program = r.node(), r.rng.choice([MEMBERSHIP, MANAGER])
    with r.hosts.silent([node]):
        r.record(f"{program} on {node} hangs")
        r.hosts.send_signal(node, program, signal.SIGSTOP)
        time.sleep(r.outage_time())
        r.record(f"{program} on {node} resumes")
        r.hosts.send_signal(node, program, signal.SIGCONT)


def daemon_kill(r: Round) -> None:
    r.kill(r.node(), *r.rng.choice([[MANAGER], [MEMBERSHIP], [MANAGER, MEMBERSHIP]]))


def daemon_kill_during_fence(r: Round) -> None:
    """The node that runs the fence agent loses its resource manager or its power."""
    target = r.node()
    r.power_off(target)
    r.wait_for_fence_call(target)
    calls = r.cluster.device.calls
    caller = calls[-1].caller if calls and calls[-1].target == target and calls[-1].caller in r.nodes else r.node()
    if r.rng.random() < 0.7:
        r.kill(caller, MANAGER)
    else:
        r.power_off(caller)


def daemon_kill_during_operation(r: Round) -> None:
    """The agent outlives its daemon, while the cluster wants the resource on another node."""
    admin, began = r.nodes[0], now()
    r.cluster.set_timing(*(r.rng.uniform(1, 3) for _ in range(3)))
    event, resource = r.rng.choice([("start", "s1"), ("stop", "s1"), ("promote", DATABASE), ("demote", DATABASE)])
    source = r.cluster.nodes_with("promoted" if resource == DATABASE else "started", resource)[0]
    r.run(admin, "pcs", "node", "standby", full_name(source))

    def nodes_at_work() -> list[str]:
        return [entry.node for entry in r.cluster.trace(began, event) if entry.resource == resource]

    r.wait_for(nodes_at_work, 15)
    r.run(admin, "pcs", "node", "unstandby", full_name(source))
    r.cluster.set_timing()
    for node in nodes_at_work()[:1]:
        r.kill(node, MANAGER)
    time.sleep(3)  # the old agent ends within this time


def stop_failure(r: Round) -> None:
    node = r.cluster.nodes_with(*r.rng.choice([("started", "s1"), ("promoted", DATABASE)]))[0]
    r.cluster.set_stop_fails(node, True)
    r.run(next(other for other in r.nodes if other != node), "pcs", "node", "standby", full_name(node))
    r.wait_for_fence_call(node)


def manual_fence(r: Round) -> None:
    target = r.node()
    r.cluster.device.requested.add(target)
    origin = r.node()
    threading.Thread(target=r.run, args=(origin, "pcs", "stonith", "fence", full_name(target)), kwargs={"check": False},
                     daemon=True).start()
    r.wait_for_fence_call(target)


def standby(r: Round) -> None:
    r.run(r.node(), "pcs", "node", "standby", full_name(r.node()), check=False)
    r.wait(0, 2)


def cluster_restart(r: Round) -> None:
    """Nodes that stop and start cleanly are never silent, so none of them may be fenced."""
    nodes = r.rng.sample(r.nodes, r.rng.randint(1, len(r.nodes)))
    r.cluster.restarted = nodes
    for verb in ("stop --force", "start"):
        with ThreadPoolExecutor(len(nodes)) as pool:
            for done in [pool.submit(r.run, node, "relevo", "cluster", *verb.split()) for node in nodes]:
                done.result()
        r.wait(0, 1)


def clone_restart(r: Round) -> None:
    r.run(r.node(), "pcs", "resource", "disable", f"{DATABASE}-clone", "--wait=500")
    r.run(r.node(), "pcs", "resource", "enable", f"{DATABASE}-clone")


def node_removed_and_added(r: Round) -> None:
    """The new node has run nothing, so it must not be fenced before it starts the cluster."""
    if len(r.nodes) <= r.cluster.min_nodes:
        return cluster_restart(r)
    admin, node = r.nodes[0], r.nodes[-1]
    r.cluster.authenticate()
    r.run(admin, "pcs", "cluster", "node", "remove", full_name(node))
    r.wait(0, 1)
    r.cluster.authenticate()
    r.run(admin, "pcs", "cluster", "node", "add", full_name(node))
    time.sleep(r.outage_time())
    r.run(node, "relevo", "cluster", "start")


def renewal(r: Round) -> None:
    """The documented upgrade step must disturb nothing."""
    began = now()
    r.cluster.authenticate()
    # A renewal waits for each unfencing, and rightly gives up if the device hangs. Here the device fails instead.
    draw = r.cluster.device.next_behavior

    def without_hang() -> Behavior:
        behavior = draw()
        if behavior.failure == "hang":
            behavior.failure = "before"
        return behavior

    r.cluster.device.next_behavior = without_hang
    r.run(r.nodes[0], "relevo", "cluster", "renew", "--all")
    if problems := r.cluster.settle() + r.cluster.disruptions(began):
        raise AssertionError("; ".join(problems))


def read_only_disk(r: Round) -> None:
    """A node that cannot store a new ring number leaves the membership until it can."""
    node, state = r.node(), "/var/lib/relevo"
    with r.hosts.silent([node]):
        r.run(node, "mount", "--bind", "-o", "ro", state, state, check=False)
        time.sleep(r.outage_time())
        r.run(node, "sh", "-c", f"! mountpoint -q {state} || {{ mount -o remount,bind,rw {state}; umount --lazy {state}; }}", check=False)
        # A daemon that systemd has started in the meantime has its own copy of the mount in its sandbox.
        r.run(node, "sh", "-c", f"nsenter --mount --target $(pidof -s relevo-membershipd) mount -o remount,bind,rw {state}", check=False)


def short_disturbance(r: Round) -> None:
    disturbance, node = r.rng.choice(DISTURBANCES), r.node()
    r.record(f"{disturbance.name} on {node}")
    if problems := disturbance.run(r.cluster, node):
        raise AssertionError("; ".join(problems))


@contextlib.contextmanager
def broken_disks(r: Round) -> Iterator[None]:
    """Makes some SBD disks fail or hang during the block, for one node or for all."""
    disks = r.rng.sample(range(1, r.cluster.lab.disks + 1), r.rng.randint(1, r.cluster.lab.disks))
    paths = list(itertools.product(r.rng.choice([r.nodes, [r.node()]]), disks))
    for node, disk in paths:
        verb = r.rng.choice(["disk-fail", "disk-hang"])
        r.record(f"{verb} {node} {disk}")
        r.cluster.lab.lab(verb, node, disk)
    try:
        yield
    finally:
        r.record("the disks are repaired")
        for node, disk in paths:
            r.cluster.lab.lab("disk-repair", node, disk)


def disk_loss(r: Round) -> None:
    """The nodes still hear each other, so nothing may stop or reset."""
    began = now()
    with broken_disks(r):
        r.wait(4, 8)
    if problems := r.cluster.disruptions(began):
        raise AssertionError("; ".join(problems))


def disk_loss_and_partition(r: Round) -> None:
    with broken_disks(r):
        partition(r)


# Only one fault at a time may use the network, because `relevo lab heal` ends all network faults.
NETWORK_FAULTS: list[Fault] = [partition, switch_failure, carrier_loss, host_pause]
HOST_FAULTS: list[Fault] = [power_loss, power_loss_of_all_nodes, kernel_crash, daemon_hang, daemon_kill,
                            daemon_kill_during_fence, manual_fence, standby, read_only_disk]
# These need a cluster in which nothing else goes wrong.
EXCLUSIVE_FAULTS: list[Fault] = [daemon_kill_during_operation, stop_failure, cluster_restart, clone_restart,
                                 node_removed_and_added, short_disturbance, renewal]
FAULTS = NETWORK_FAULTS + HOST_FAULTS + EXCLUSIVE_FAULTS
DISK_FAULTS: list[Fault] = [disk_loss, disk_loss_and_partition]


def choose_faults(rng: random.Random, only: list[str], cluster: FencedCluster) -> list[Fault]:
    if cluster.has_takeover_faults:
        return [rng.choice([fault for fault in takeovers_of(cluster) if not only or fault.__name__ in only])]
    has_disks, outages = cluster.lab.disks > 0, outages_for(len(cluster.nodes), cluster.has_power_device, cluster.disk is not None)
    of_store = STORE_FAULTS + STORE_OUTAGES if cluster.witness else []
    if only:
        return [rng.choice([fault for fault in FAULTS + DISK_FAULTS + COMMANDS + outages + of_store if fault.__name__ in only])]
    if cluster.witness and rng.random() < 0.6:
        if rng.random() < 0.4:
            return [rng.choice(STORE_OUTAGES)]
        others = [rng.choice(NETWORK_FAULTS * 2 + HOST_FAULTS), rng.choice(HOST_FAULTS + COMMANDS)]
        return [rng.choice(STORE_FAULTS), *others[:rng.randint(1, 2)]]
    if rng.random() < (0.5 if len(cluster.nodes) == 2 else 0.3):
        return [rng.choice(outages)]
    if rng.random() < 0.4:
        mixed = [*rng.sample(COMMANDS, rng.randint(1, 2)), rng.choice(NETWORK_FAULTS + HOST_FAULTS)]
        return rng.sample(mixed, len(mixed))
    if has_disks and rng.random() < 0.25:
        return [rng.choice(DISK_FAULTS)]
    if rng.random() < 0.25:
        return [rng.choice(NETWORK_FAULTS + HOST_FAULTS), rng.choice(HOST_FAULTS)]
    return [rng.choice(FAULTS + NETWORK_FAULTS)]


def draw_timing(cluster: FencedCluster, rng: random.Random, slowness: Slowness, failure_rate: float) -> float:
    """Sets how long agents, the device and boots take in this round. Returns the longest of these times."""
    slow_part = rng.choice(["agent", "device", "boot"]) if rng.uniform(0, 100) < slowness.percent else ""
    cluster.device.verifies_power_on = rng.random() < 0.5
    slow_time = math.exp(rng.uniform(math.log(5), math.log(slowness.longest)))
    agent_times = [rng.choice([0, 0, rng.uniform(0, 1)]) for _ in range(3)]
    if slow_part == "agent":
        agent_times[rng.randrange(3)] = slow_time
    cluster.set_timing(*agent_times)
    cluster.hosts.boot_time = slow_time if slow_part == "boot" else rng.uniform(2, 4)
    device_rng = random.Random(rng.random())

    def next_behavior() -> Behavior:
        total = slow_time if slow_part == "device" else device_rng.choice([0, 0.3, device_rng.uniform(0, 4)])
        until_action = round(device_rng.uniform(0, total), 2)
        failure = device_rng.choice(["before", "after", "hang"]) if device_rng.random() < failure_rate else ""
        return Behavior(until_action, round(total - until_action, 2), failure)

    cluster.device.next_behavior = next_behavior
    return slow_time if slow_part else 0


def run_round(cluster: FencedCluster, rng: random.Random, only: list[str], slowness: Slowness) -> tuple[str, list[str], list[str], float]:
    """Runs one round. Returns the names of its faults, its timeline, its problems, and the time that it took to settle."""
    faults, began, problems = choose_faults(rng, only, cluster), now(), []
    cluster.set_fence_delay(rng.choice(["0s", "0s", "0s", "2s"]))
    problems += cluster.settle()
    if faults[0] in OUTAGES + STORE_OUTAGES or cluster.has_takeover_faults:
        slow_time = draw_timing(cluster, rng, Slowness(0, slowness.longest), failure_rate=0)
    else:
        slow_time = draw_timing(cluster, rng, slowness, failure_rate=0.15)
    with cluster.changes.going_on(cluster.nodes), ThreadPoolExecutor(len(faults)) as pool:
        running = []
        for fault in faults:
            time.sleep(rng.uniform(0, 0.5))
            running.append(pool.submit(fault, Round(cluster, random.Random(rng.random()))))
        for done in running:
            try:
                done.result()
            except AssertionError as error:
                problems.append(str(error))
    ended = now()
    cluster.device.history.append((ended, "all faults end"))
    cluster.device.next_behavior = Behavior
    cluster.hosts.kept_off.clear()
    cluster.set_timing()
    for node in cluster.nodes:
        cluster.set_stop_fails(node, False)
    if standby in faults or stop_failure in faults:
        cluster.undo.append(lambda: not cluster.cluster_problem()
                            and cluster.attempt(cluster.nodes[0], "pcs", "node", "unstandby", "--all").returncode == 0)
    problems += undo_commands(cluster, RECOVERY_LIMIT + 5 * slow_time)
    problems += (cluster.settle(RECOVERY_LIMIT + 5 * slow_time) or cluster.check_witness()) + cluster.safety_problems(began)
    problems += [f"NEEDLESS DISTRUST: the device works, but the status names '{command}'" for command in distrusted_devices(cluster)]
    cluster.device.requested.clear()
    cluster.restarted = []
    return "+".join(fault.__name__ for fault in faults), cluster.timeline(began), problems, now() - ended
