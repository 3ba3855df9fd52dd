"""The faults under GFS2 that must cause exactly one fence."""
import itertools
import re
import time
from collections.abc import Callable

from gfs2_cluster import Gfs2Cluster, fence_history, progress
from guest import Guest
from labkit import expect, wait_until
from storage_cluster import LIMIT

SBD_DISK = "/dev/disk/by-id/virtio-vdd"


def lose_node(gfs2: Gfs2Cluster, victim: Guest, fault: Callable[[], None]) -> None:
    with gfs2.one_fence_of(victim) as survivor:
        gfs2.writers.take_contested_lock(victim)
        fault()
        began = time.monotonic()
        gfs2.writers.begin_contested_write(survivor)
        written = gfs2.writers.wait_for_contested_write()
        fenced = gfs2.switch.reported_off.get(victim.name, float("inf"))
        expect(fenced < written, f"the write of {survivor.name} waits for the fence: fenced after {fenced - began:.1f} s, "
                                 f"written after {written - began:.1f} s")


def power_loss(gfs2: Gfs2Cluster, victim: Guest | None = None) -> None:
    """The device reports that the node is off."""
    guest = victim or gfs2.node1
    lose_node(gfs2, guest, lambda: gfs2.switch.cut(guest))


def hang(gfs2: Gfs2Cluster, victim: Guest | None = None) -> None:
    """The node halts, but the device reports that it is on."""
    guest = victim or gfs2.node2
    lose_node(gfs2, guest, guest.power_off)


def partition(gfs2: Gfs2Cluster) -> None:
    """Both links are cut. The fence delay lets node1 win."""
    lose_node(gfs2, gfs2.node2, lambda: gfs2.set_links(cut=True))


def failed_fence_device(gfs2: Gfs2Cluster) -> None:
    victim = gfs2.node2
    with gfs2.one_fence_of(victim) as survivor:
        failed = fence_history(survivor, "failed")
        gfs2.writers.take_contested_lock(victim)
        gfs2.switch.broken = True
        gfs2.set_links(cut=True)
        gfs2.writers.begin_contested_write(survivor)
        wait_until("the fence fails", lambda: fence_history(survivor, "failed") != failed, LIMIT, 3)
        progress("the fence has failed")
        time.sleep(70)  # includes the next attempt of dlm_stonith
        gfs2.switch.cut(victim)
        expect(gfs2.writers.contested_write_time is None, "the write stays blocked while the device fails")
        survivor.sh(f"pcs stonith confirm {victim.name} --force")
        gfs2.writers.wait_for_contested_write()


def kill_daemon(gfs2: Gfs2Cluster, victim: Guest, daemon: str) -> None:
    with gfs2.one_fence_of(victim):
        victim.sh(f"kill -KILL $(pidof {daemon})")
        wait_until("a node is fenced", lambda: gfs2.switch.fenced, LIMIT)
        expect(gfs2.switch.fenced == [victim.name], f"the node that lost {daemon} is fenced")


def killed_dlm_controld(gfs2: Gfs2Cluster) -> None:
    kill_daemon(gfs2, gfs2.node2, "dlm_controld")


def killed_membership_daemon(gfs2: Gfs2Cluster) -> None:
    """The victim is the node that would win a fence race."""
    kill_daemon(gfs2, gfs2.node1, "relevo-membershipd")


def sbd(gfs2: Gfs2Cluster) -> None:
    """Replaces the fence devices with an SBD disk for the rest of the run, and powers off a node."""
    gfs2.node1.sh(f"relevo fencing setup --disk {SBD_DISK} --yes; pcs stonith delete fence-node1; pcs stonith delete fence-node2", LIMIT)
    msgwait = re.search(r"msgwait\D*(\d+)", gfs2.node1.sh("pcs stonith sbd status --full"))
    assert msgwait, f"the header of {SBD_DISK} has no msgwait timeout"
    for guest in gfs2.guests:
        guest.sh("sync --file-system /")
    victim = gfs2.node1
    with gfs2.one_fence_of(victim) as survivor:
        gfs2.writers.take_contested_lock(victim)
        gfs2.switch.cut(victim)
        began = time.monotonic()
        gfs2.writers.begin_contested_write(survivor)
        waited = gfs2.writers.wait_for_contested_write() - began
        expect(waited > int(msgwait[1]), f"the write of {survivor.name} waits for msgwait ({msgwait[1]} s): written after {waited:.1f} s")


def endurance(gfs2: Gfs2Cluster, cycles: int) -> None:
    node1, node2 = gfs2.guests
    faults: list[tuple[str, Callable[[], None]]] = [
        ("node1 loses power", lambda: power_loss(gfs2, node1)), ("both links are cut", lambda: partition(gfs2)),
        ("node1 hangs", lambda: hang(gfs2, node1)), ("node2 loses power", lambda: power_loss(gfs2, node2)),
        ("both links are cut", lambda: partition(gfs2)), ("node2 hangs", lambda: hang(gfs2, node2))]
    for number, (description, inject) in zip(range(1, cycles + 1), itertools.cycle(faults)):
        progress(f"---- cycle {number} of {cycles}: {description}")
        inject()
        gfs2.expect_healthy()
