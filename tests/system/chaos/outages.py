"""Faults that last until the services have returned. The other faults end first, so they cannot show that a cluster stays down.

Each fault here has the cluster to itself, and a fence device without random failures. It can therefore state exactly which
node may be fenced, and whether the cluster may ask for a person.
"""
import contextlib
import signal
import threading
import time
from collections.abc import Iterator

from disturbances import isolating
from fencing_round import MANAGER, MEMBERSHIP, Fault, Round
from lab_hosts import GRACE, full_name, now
from recovery import await_services, distrusted_devices, follow_status

DAEMONS = [[MEMBERSHIP], [MEMBERSHIP], [MANAGER], [MEMBERSHIP, MANAGER]]
HANG_LIMIT = 10.0  # WatchdogSec= of the daemons' units


def expect_no_disruption(r: Round, since: float) -> None:
    time.sleep(GRACE + 0.5)  # a wrong fence or stop would come when the grace time ends
    if problems := r.cluster.settle() + r.cluster.disruptions(since):
        raise AssertionError("; ".join(problems))


# ---- Faults that must disturb nothing

def daemon_crash(r: Round) -> None:
    """Stops are slow, so a node that stopped its resources would also be fenced."""
    began = now()
    r.cluster.set_timing(stop=GRACE + 1)
    r.crash(r.node(), *r.rng.choice(DAEMONS))
    expect_no_disruption(r, began)


def carrier_flaps(r: Round) -> None:
    began, node = now(), r.node()
    down, up = r.rng.choice([r.rng.uniform(0.2, 1.5), 1.5]), r.rng.uniform(0.5, 1)
    r.record(f"the carrier of {node} is down for {down:.1f} s and up for {up:.1f} s, several times")
    for _ in range(r.rng.randint(2, 5)):
        for verb, seconds in (("link-down", down), ("link-up", up)):
            end = now() + seconds
            r.cluster.lab.lab(verb, node)
            time.sleep(max(0, end - now()))
    expect_no_disruption(r, began)


def stall_state_directory(r: Round) -> None:
    assert r.cluster.disk
    fault = r.rng.choice([r.cluster.disk.stalled, r.cluster.disk.frozen])
    r.record(f"the disk of {r.cluster.disk.node} is {fault.__name__}")
    with fault():
        time.sleep(r.rng.uniform(*r.rng.choice([(1, 4), (4, 8), (HANG_LIMIT, HANG_LIMIT + 4)])))
    r.record("the disk is repaired")


def stalled_disk(r: Round) -> None:
    """The node keeps its services. If another node's services fail over to it, they start when the disk is back."""
    began, other = now(), r.nodes[-1]
    if r.rng.random() < 0.5:
        stall_state_directory(r)
        return expect_no_disruption(r, began)
    command = f"crm_attribute --node {full_name(other)} --lifetime reboot --name standby".split()
    standby = threading.Timer(0.5, r.run, [other, *command, "--update", "on"], {"check": False})
    standby.start()
    stall_state_directory(r)
    standby.join()
    r.run(other, *command, "--delete")


def stop_during_outage(r: Round) -> None:
    """The outage is shorter than the grace time, so the node must leave cleanly."""
    node = r.node()
    r.cluster.restarted = [node]
    r.record(f"{node} is cut off for a moment")
    r.cluster.lab.lab("partition", isolating(r.cluster, node))
    repair = threading.Timer(r.rng.uniform(0.8, 1.5), r.cluster.lab.lab, ["heal"])
    repair.start()
    began = now()
    r.wait(0, 0.6)
    r.run(node, "relevo", "cluster", "stop", "--force")
    repair.join()
    await_services(r.cluster, [node], began)
    r.run(node, "relevo", "cluster", "start")


# ---- Ways to lose a node. Each lasts until the end of its block.

@contextlib.contextmanager
def without_power(r: Round, node: str) -> Iterator[None]:
    """The device accepts a request to power the host on, but the host stays off."""
    r.record(f"{node} loses power and stays off")
    r.hosts.keep_off(node)
    yield


@contextlib.contextmanager
def hanging(r: Round, node: str) -> Iterator[None]:
    """The host still answers ping."""
    with r.hosts.silent([node]):
        r.record(f"{node} hangs")
        r.cluster.lab.lab("pause", node)
        try:
            yield
        finally:
            r.cluster.lab.lab("resume", node, check=False)  # the host may be off


@contextlib.contextmanager
def without_carrier(r: Round, node: str) -> Iterator[None]:
    """The host still reaches the fence device and the disks, but must not win a fence race."""
    with r.hosts.silent([node]):
        r.record(f"{node} loses its carrier")
        r.cluster.lab.lab("link-down", node)
        try:
            yield
        finally:
            r.cluster.lab.lab("link-up", node)


@contextlib.contextmanager
def stopped(r: Round, node: str) -> Iterator[None]:
    r.cluster.restarted = [node]
    r.run(node, "relevo", "cluster", "stop", "--force")
    booted_at = r.hosts.booted_at[node]
    try:
        yield
    finally:
        if r.hosts.is_up(node) and r.hosts.booted_at[node] == booted_at:
            r.run(node, "relevo", "cluster", "start")


# ---- Circumstances of a fault

@contextlib.contextmanager
def perhaps_in_maintenance(r: Round, node: str, chance: float) -> Iterator[None]:
    """The administrator ends maintenance mode on `node` after the block, which must work at the first attempt."""
    if r.rng.random() >= chance:
        yield
        return
    r.run(node, "relevo", "property", "set", "maintenance-mode=true")
    yield
    r.wait(1, GRACE + 2)
    r.wait_for(lambda: r.hosts.snapshot(node).get("quorate"), 10)  # the arbiter may not have voted yet
    r.run(node, "relevo", "property", "set", "maintenance-mode=false")


def short_arbiter_loss(r: Round, node: str) -> None:
    # A node with a watchdog resets itself when it has had no quorum for the watchdog's timeout.
    seconds = r.rng.uniform(0.3, 1 if r.cluster.lab.watchdog else 2.5)
    r.record(f"{node} cannot reach the arbiter for {seconds:.1f} s")
    r.cluster.lab.lab("partition", f"{node}:client")
    time.sleep(seconds)
    r.cluster.lab.lab("heal")


# ---- The loss of a node

def node_outage(r: Round) -> None:
    victim, survivor = r.rng.sample(r.nodes, 2)
    began, loss = now(), r.rng.choice([without_power, hanging, without_carrier])
    if loss is without_carrier and len(r.nodes) == 2 and r.cluster.has_power_device:
        r.cluster.set_fence_delay(f"{full_name(victim)}:2s")  # the delay favors the node without a carrier
    with contextlib.ExitStack() as outage:
        with perhaps_in_maintenance(r, survivor, 0.4):
            outage.enter_context(loss(r, victim))
            if r.cluster.arbiter and loss is not without_carrier and r.rng.random() < 0.4:  # `heal` would restore the carrier
                r.wait(0, GRACE)
                short_arbiter_loss(r, survivor)
        await_services(r.cluster, [victim], began)


def device_outage(r: Round) -> None:
    """A node fails while the fence device is away. The device returns, or gets a new address, or a person confirms the fence."""
    victim, survivor = r.rng.sample(r.nodes, 2)
    began, device = now(), r.cluster.device
    is_long = r.rng.random() < r.cluster.long_outages
    ending = "returns" if is_long else r.rng.choice(["returns", "moves", "stays away"])
    loss = r.rng.choice([without_power, hanging])
    with contextlib.ExitStack() as outage:
        outage.enter_context(device.away())
        outage.enter_context(loss(r, victim))
        time.sleep(r.rng.uniform(65, 150) if is_long else r.rng.uniform(GRACE + 1, 8))
        if len(r.nodes) > 2 and r.rng.random() < 0.5:  # no edit may replace the fence
            r.run(survivor, "crm", "node", "delete", full_name(victim), check=False)
            r.wait(1, 2)
        if ending == "stays away" and r.rng.random() < 0.5:
            r.crash(survivor, *r.rng.choice(DAEMONS))
        if ending == "moves":
            device.address = str(r.rng.randrange(1 << 30))
        if ending != "stays away":
            device.come_back()
        if ending == "moves":
            r.run(survivor, "relevo", "stonith", "update", "fence", f"address={device.address}")
        await_services(r.cluster, [victim], began, may_ask=ending == "stays away")


def wrong_power_status(r: Round) -> None:
    """The device controls an unused machine, so it reports the node as off while that node still answers ping."""
    victim, survivor = r.rng.sample(r.nodes, 2)
    began, device = now(), r.cluster.device
    with device.miswired(victim, has_fallback=r.rng.random() < 0.5):
        if r.rng.random() < 0.5:
            with hanging(r, victim):
                r.wait(0.8, 1.5)
            expect_no_disruption(r, began)
        else:
            with hanging(r, victim):
                await_services(r.cluster, [victim], began, may_ask=True)
    r.hosts.kept_off.clear()
    if problems := r.cluster.settle():
        raise AssertionError("; ".join(problems))
    if distrusted_devices(r.cluster):
        follow_status(r.cluster, survivor)


# ---- Faults of the only running node of two

def lone_crash(r: Round, node: str) -> None:
    r.crash(node, *r.rng.choice(DAEMONS))


def lone_pause(r: Round, node: str) -> None:
    """After a long pause, systemd restarts both daemons. A watchdog would reset the node instead."""
    is_long = not r.cluster.lab.watchdog and r.rng.random() < 0.4
    with hanging(r, node):
        time.sleep(HANG_LIMIT + 3 if is_long else r.rng.uniform(0.2, 1))


def lone_hang(r: Round, node: str) -> None:
    program = r.rng.choice([MEMBERSHIP, MANAGER])
    r.record(f"{program} on {node} hangs for a moment")
    r.hosts.send_signal(node, program, signal.SIGSTOP)
    r.wait(0.2, 1)
    r.hosts.send_signal(node, program, signal.SIGCONT)


def lone_renewal(r: Round, node: str) -> None:
    """A node that is not a majority refuses to disarm its watchdog for the renewal."""
    r.run(node, "relevo", "cluster", "renew", check=not r.cluster.lab.watchdog)
    assert not r.cluster.is_in_maintenance(node), f"the renewal of {node} has left maintenance mode on"


def lone_node(r: Round) -> None:
    """The peer is stopped or fenced. The remaining node must keep the services, and needs a person only after a reboot."""
    peer, node = r.rng.sample(r.nodes, 2)
    began = now()
    faults = [lone_crash, lone_crash, lone_pause, lone_hang, lone_renewal] + [short_arbiter_loss] * 3 * r.cluster.arbiter
    with r.rng.choice([stopped, stopped, without_power])(r, peer):
        time.sleep(1)  # a node that runs all services appears to have recovered until it has noticed the loss
        await_services(r.cluster, [peer], began)
        for fault in r.rng.sample(faults, r.rng.randint(1, 2)):
            with perhaps_in_maintenance(r, node, 0 if fault is lone_renewal else 0.2):
                fault(r, node)
                time.sleep(1)  # the node must have noticed the fault before its state is judged
            await_services(r.cluster, [peer], began)
        if r.rng.random() < 0.25:
            r.cluster.device.requested.add(peer)  # the reboot ends the proof that the peer holds nothing
            r.power_off(node)
            r.hosts.power_on(node)
            r.wait_for(lambda: r.hosts.is_up(node), 30)
            await_services(r.cluster, [peer], began, may_ask=True)


def outages_for(nodes: int, has_power_device: bool, has_stallable_disk: bool) -> list[Fault]:
    """Returns the faults that apply to a cluster. A fault that is listed twice is chosen twice as often."""
    # A crash has a case for each daemon, and an outage has one for each way to lose a node.
    faults: list[Fault] = [carrier_flaps, stop_during_outage, *[daemon_crash, node_outage] * 3]
    faults += [stalled_disk] if has_stallable_disk else []
    faults += [device_outage, device_outage, wrong_power_status] if has_power_device else []
    return faults + ([lone_node] * 4 if nodes == 2 else [])


OUTAGES: list[Fault] = [daemon_crash, carrier_flaps, stalled_disk, stop_during_outage, node_outage, device_outage,
                        wrong_power_status, lone_node]
