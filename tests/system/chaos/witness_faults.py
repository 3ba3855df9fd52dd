"""Faults of the store of a witness.

Both nodes can win if the store loses only the claim, and the loser claims before the holder has repaired that. No fault
here creates that case: a restore either also removes the record that both nodes have stored, or leaves time for the repair.
"""
import contextlib
import time
import xml.etree.ElementTree as ET
from collections.abc import Iterator

from fencing_round import Fault, Round
from lab_hosts import GRACE, now
from lab_witness import REPAIR_INTERVAL, LabWitness
from outages import expect_no_disruption, hanging, stopped, without_power
from recovery import UNBLOCK, await_services, named_commands


def witness_of(r: Round) -> LabWitness:
    assert r.cluster.witness
    return r.cluster.witness


@contextlib.contextmanager
def faulty_store(r: Round, *faults: str) -> Iterator[None]:
    fault = r.rng.choice(faults)
    r.record(f"store fault: {fault}")
    r.cluster.store_fault_ends = float("inf")
    try:
        with witness_of(r).faulty(fault, r.rng):
            yield
    finally:
        r.cluster.store_fault_ends = now()
        r.record("the store is repaired")


def await_changes(r: Round, node: str, peer: str, began: float, may_ask: bool = False) -> list[str]:
    """Waits for the services without the peer. Checks the peer's changes at once, because later ones would hide a loss."""
    decisions = await_services(r.cluster, [peer], began, may_ask)
    acknowledged = dict(r.cluster.changes.acknowledged)
    lost = r.cluster.changes.lost(ET.fromstring(r.hosts.snapshot(node)["cib"]), acknowledged)
    assert not lost, "; ".join(lost)
    return decisions


def await_unblock(r: Round, node: str, peer: str, began: float) -> None:
    r.cluster.may_unblock = True
    try:
        assert UNBLOCK in await_changes(r, node, peer, began, may_ask=True), f"{node} has won the vote without '{UNBLOCK}'"
    finally:
        r.cluster.may_unblock = False


# ---- Faults that run beside other faults

def unreliable_store(r: Round) -> None:
    with faulty_store(r, "down", "hung", "slow", "slow", "lossy", "lossy"):
        r.wait(2, 9)


def old_backup_restored(r: Round, delay: float = 5) -> None:
    backup = witness_of(r).old_backup()
    r.wait(0, delay)
    r.record("the store is restored from an old backup")
    r.cluster.store_fault_ends = float("inf")  # until the nodes have checked the store, when the round ends
    witness_of(r).restore(backup)


# ---- Faults that have the cluster to themselves, as those of outages.py

def store_outage(r: Round) -> None:
    began = now()
    with faulty_store(r, "down", "hung", "slow", "lossy"):
        witness_of(r).check()
        r.wait(2, 6)
    expect_no_disruption(r, began)


def holder_loses_store(r: Round) -> None:
    peer, node = r.rng.sample(r.nodes, 2)
    began = now()
    with r.rng.choice([stopped, without_power])(r, peer):
        await_changes(r, node, peer, began)
        began = now()
        with faulty_store(r, "down", "hung", "lossy"):
            time.sleep(REPAIR_INTERVAL + 2)
        assert not (problems := r.cluster.disruptions(began)), "; ".join(problems)


def node_outage_without_store(r: Round) -> None:
    """The services may stop, and must return after a late claim."""
    peer, node = r.rng.sample(r.nodes, 2)
    began = now()
    with contextlib.ExitStack() as outage:
        with faulty_store(r, "down", "hung", "slow", "lossy"):
            outage.enter_context(r.rng.choice([without_power, hanging])(r, peer))
            r.wait(1, GRACE + 2)
        await_changes(r, node, peer, began)


def node_outage_after_restore(r: Round) -> None:
    """The store lacks the record that both nodes have stored, so the survivor must not win by itself."""
    peer, node = r.rng.sample(r.nodes, 2)
    began = now()
    old_backup_restored(r, delay=0)
    with without_power(r, peer):
        await_unblock(r, node, peer, began)


def holder_fails(r: Round) -> None:
    """The loser is stale, even after the store has lost the claim and the holder has repaired it."""
    holder, loser = r.rng.sample(r.nodes, 2)
    began, witness, changes = now(), witness_of(r), r.cluster.changes
    backup, shared = witness.backup(), changes.acknowledged.get((holder, "option"), 0)
    r.power_off(loser)
    r.hosts.keep_off(loser)
    await_changes(r, holder, loser, began)
    if r.rng.random() < 0.5:
        r.record("the store is restored from a backup without the claim")
        witness.restore(backup)
        time.sleep(REPAIR_INTERVAL + 2)
    with without_power(r, holder):
        began = now()
        r.hosts.kept_off.remove(loser)
        r.hosts.power_on(loser)
        r.wait_for(lambda: r.hosts.is_up(loser) and r.hosts.snapshot(loser) and UNBLOCK in named_commands(r.cluster, loser), 30)
        assert witness.report(loser).get("state") == "stale", f"{loser} is not stale: {witness.report(loser)}"
        if r.rng.random() < 0.6:
            changes.acknowledged[holder, "option"] = shared  # the administrator gives up what the holder changed alone
            await_unblock(r, loser, holder, began)


STORE_FAULTS: list[Fault] = [unreliable_store, unreliable_store, old_backup_restored]
STORE_OUTAGES: list[Fault] = [store_outage, holder_loses_store, node_outage_without_store, node_outage_after_restore, holder_fails]
