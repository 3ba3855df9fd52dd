"""The faults of the clusters with the letter t: a node in standby, a slow or dead BMC, and a name server that fails with a node.

As in outages.py, each fault has the cluster to itself, and lasts until the services have returned.
"""
import contextlib
import json
import time
from collections.abc import Iterator

from disturbances import isolating
from fence_device import Defects
from fenced_cluster import RECOVERY_LIMIT, FencedCluster
from fencing_round import Fault, Round
from lab_hosts import GRACE, full_name, now
from outages import hanging, without_power
from recovery import await_services
from witness_faults import witness_of

RACE_DELAY = 3  # seconds for which the fence of the preferred node waits


def prefer_any_node(r: Round) -> None:
    node = r.node()
    r.record(f"the fence delay prefers {node}")
    r.cluster.set_fence_delay(f"{full_name(node)}:{RACE_DELAY}s")


@contextlib.contextmanager
def in_standby(r: Round, node: str) -> Iterator[None]:
    """The standby ends when the cluster is complete again, unless the block has ended it."""
    admin = r.nodes[0]
    r.cluster.undo.append(lambda: not r.cluster.cluster_problem()
                          and r.cluster.attempt(admin, "pcs", "node", "unstandby", full_name(node)).returncode == 0)
    r.run(admin, "pcs", "node", "standby", full_name(node), "--wait=500")
    prefer_any_node(r)
    yield


@contextlib.contextmanager
def surviving(r: Round, node: str) -> Iterator[None]:
    began = now()
    yield
    callers = [call.caller for call in r.cluster.device.calls if call.at >= began and call.target == node]
    assert not callers, f"WRONG WINNER: {callers[0]} fenced {node}, which could run the services"


def counts_as_fenced(r: Round, node: str, observer: str) -> bool:
    status = json.loads(r.cluster.attempt(observer, "relevo", "status", "--json").stdout or "{}")
    return any(one["name"] == full_name(node) and not one["online"] and not one["unclean"] for one in status.get("nodes", []))


def split_with_standby(r: Round) -> None:
    """The split lasts until one side has fenced the other."""
    def is_decided() -> bool:
        # A watchdog does not reset a node that runs nothing, so a fence can end without a reboot.
        return r.hosts.booted_at != boots or counts_as_fenced(r, idle, serving)
    idle, serving = r.rng.sample(r.nodes, 2)
    with in_standby(r, idle), surviving(r, serving), r.hosts.silent(r.nodes):
        began, boots = now(), dict(r.hosts.booted_at)
        r.record(f"{idle} is cut off")
        r.cluster.lab.lab("partition", isolating(r.cluster, idle))
        try:
            r.wait_for(is_decided, RECOVERY_LIMIT)
            assert is_decided(), f"no node was fenced within {now() - began:.0f} s of the split"
            r.wait(0, GRACE)
        finally:
            r.record("the network is repaired")
            r.cluster.lab.lab("heal")


def power_loss_with_standby(r: Round) -> None:
    """If the serving node is lost, the node in standby must still fence it, and takes over when its standby ends."""
    idle, serving = r.rng.sample(r.nodes, 2)
    victim, survivor = r.rng.sample([idle, serving], 2)
    with in_standby(r, idle), surviving(r, survivor):
        began = now()
        with without_power(r, victim):
            r.wait(GRACE, GRACE + 15)
            if victim == serving:
                r.wait_for(lambda: r.cluster.attempt(idle, "pcs", "node", "unstandby", full_name(idle)).returncode == 0, RECOVERY_LIMIT)
            await_services(r.cluster, [victim], began)


def power_loss_with_bmc(r: Round) -> None:
    """The device never answers, so only the next fencing level can end the fence."""
    victim, survivor = r.rng.sample(r.nodes, 2)
    prefer_any_node(r)
    began = now()
    with surviving(r, survivor), r.cluster.device.defective(victim, Defects(is_dead=True)), without_power(r, victim):
        time.sleep(1)  # a node that runs all services appears to have recovered until it has noticed the loss
        await_services(r.cluster, [victim], began)


def slow_bmc(r: Round) -> None:
    """The device is slow to switch a hung node off or on, or refuses to switch it on for a while."""
    victim, survivor = r.rng.sample(r.nodes, 2)
    off_time, on_time = round(r.rng.uniform(2, 15), 1), round(r.rng.uniform(5, 20), 1)
    defects = r.rng.choice([Defects(off_time=off_time), Defects(on_time=on_time), Defects(off_time, on_time), Defects(refuses_on=True)])
    prefer_any_node(r)
    began = now()
    with surviving(r, survivor), r.cluster.device.defective(victim, defects), hanging(r, victim):
        time.sleep(1)
        await_services(r.cluster, [victim], began, limit=RECOVERY_LIMIT + defects.off_time)
        r.wait(0, 10)


def name_server_fails_with_node(r: Round) -> None:
    """The first name server stops answering together with a node, as if that node were its host."""
    victim, survivor = r.rng.sample(r.nodes, 2)
    began = now()
    r.record("the first name server fails")
    with surviving(r, survivor), witness_of(r).without_first_name_server(), r.rng.choice([without_power, hanging])(r, victim):
        time.sleep(1)
        await_services(r.cluster, [victim], began)


def takeovers_for(has_watchdog: bool, has_witness: bool) -> list[Fault]:
    """Returns the faults that apply to a cluster. A fault that is listed twice is chosen twice as often."""
    faults: list[Fault] = [split_with_standby, split_with_standby, power_loss_with_standby, slow_bmc, slow_bmc]
    faults += [power_loss_with_bmc] * 2 * has_watchdog
    faults += [name_server_fails_with_node] * 3 * has_witness
    return faults


def takeovers_of(cluster: FencedCluster) -> list[Fault]:
    return takeovers_for(cluster.has_device_before_watchdog, cluster.witness is not None)
