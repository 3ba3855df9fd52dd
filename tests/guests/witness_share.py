"""Tests a witness on a file share as it is deployed: from the packages, under systemd, with the NFS or SMB client of Debian's kernel.

Two guests form a cluster with watchdog fencing and the default timers. A third guest is the file server. Run `make deb` first.
"""
import argparse
import time
from collections.abc import Callable
from pathlib import Path

from image import FILE_SHARES, Image, need_guest_tools
from labkit import BIN, expect, main, wait_until
from witness_share_cluster import LATE_CLAIM_WAIT, LIMIT, MOUNT, SHARES, Cluster, three_guests, witness_of

Options = argparse.Namespace
CHANGE = "crm_attribute --name changed-alone"


def add_witness(cluster: Cluster) -> None:
    first, second = cluster.nodes
    command = f"relevo quorum witness add directory {MOUNT}"
    configuration = first.sh("cat /etc/corosync/corosync.conf")
    second.sh(f"umount {MOUNT}")
    refusal = first.run(command)
    expect(refusal.returncode != 0 and second.name in refusal.stdout and first.sh("cat /etc/corosync/corosync.conf") == configuration,
           f"the setup refuses a share that only one node has mounted:\n{refusal.stdout}")
    second.sh(f"mount {MOUNT}")
    print(first.sh(command))
    print(first.sh("relevo stonith sbd enable; pcs resource create writer ocf:test:Appender meta resource-stickiness=1000"))
    cluster.recover()


def check_takeovers(cluster: Cluster, options: Options, loses_power: bool) -> None:
    times = []
    for run in range(options.runs):
        node, peer = cluster.roles()
        is_reset = not loses_power and run % 2 == 0
        if is_reset:
            node.sh("touch /run/appender.slow")  # only a reset can then prevent an overlap
        began = time.monotonic()
        (node.power_off if loses_power else node.isolate)()
        cluster.wait_for_writer(peer)
        times.append(time.monotonic() - began)
        print(f"     the takeover took {times[-1]:.1f} s", flush=True)
        assert not is_reset or "RESET" in node.events, f"{node.name} was not reset before the takeover"
        cluster.recover(writers=[node, peer], may_reset=node)
    expect(max(times) < LATE_CLAIM_WAIT, f"no takeover needs a late claim; the longest took {max(times):.1f} s")


def power_loss(cluster: Cluster, options: Options) -> None:
    check_takeovers(cluster, options, loses_power=True)


def isolation(cluster: Cluster, options: Options) -> None:
    check_takeovers(cluster, options, loses_power=False)


def split(cluster: Cluster, options: Options) -> None:
    """Both nodes reach the share, and the node with the resource claims first."""
    for _ in range(options.runs):
        node, peer = cluster.roles()
        with cluster.undisturbed("a split"):
            cluster.set_split(True)
            time.sleep(9)  # until the other node is fenced
            cluster.wait_for_state(node, "holding")
            cluster.wait_for_state(peer, "stale")


def short_split(cluster: Cluster, options: Options) -> None:
    for _ in range(options.runs):
        with cluster.undisturbed("a split of 2 s"):
            cluster.set_split(True)
            time.sleep(2)
            cluster.set_split(False)
            time.sleep(5)


def hung_mount(cluster: Cluster, options: Options) -> None:
    node, _ = cluster.roles()
    with cluster.undisturbed("a hung mount on both nodes"), cluster.hung_mounts(cluster.nodes):
        status = node.run("relevo quorum witness status")
        expect("unavailable" in status.stdout, f"the status reports the outage:\n{status.stdout}")
        time.sleep(options.outage)


def hung_mount_of_holder(cluster: Cluster, options: Options) -> None:
    node, peer = cluster.roles()
    with cluster.undisturbed("a hung mount on the only node"):
        peer.sh("relevo cluster stop")
        cluster.wait_for_state(node, "holding")
        with cluster.hung_mounts([node]):
            time.sleep(options.outage)
            node.sh(f"{CHANGE} --update without-share")
        peer.sh("relevo cluster start")


def restart_with_hung_mount(cluster: Cluster, _options: Options) -> None:
    """systemd visits each mount when it creates the sandbox of a daemon."""
    _, peer = cluster.roles()
    with cluster.undisturbed("a restart of the other node's daemons while the mount hangs"):
        cluster.set_separated([peer, cluster.server], True)
        peer.sh("systemctl restart relevo-membershipd relevo-resmgrd relevo-hostd", 90)
        cluster.set_separated([peer, cluster.server], False)


def stale_node(cluster: Cluster, _options: Options) -> None:
    stale, holder = cluster.roles()
    stale.sh("relevo cluster stop")
    cluster.wait_for_writer(holder)
    holder.sh(f"{CHANGE} --update kept; relevo cluster stop --force")
    stale.sh("systemctl start relevo-membershipd")
    cluster.wait_for_state(stale, "stale")
    time.sleep(LATE_CLAIM_WAIT + 10)
    status = stale.run("relevo status").stdout
    expect(cluster.writers() == [stale, holder], "the stale node starts nothing")
    expect(f"{holder.name} had the witness's vote" in status, f"the status names the other node:\n{status}")
    stale.sh("relevo cluster stop --force")
    holder.sh("sync")
    holder.power_off()
    holder.power_on()
    cluster.wait_for_writer(holder)
    stale.sh("relevo cluster start")
    cluster.recover(writers=[stale, holder], may_reset=holder)
    expect("kept" in stale.sh(f"{CHANGE} --query"), "the holder resumes alone after a boot, and the stale node receives its change")


def boot_without_server(cluster: Cluster, _options: Options) -> None:
    """After a power failure, the server may return last. systemd repeats a failed mount only for an automount point."""
    node, peer = cluster.roles()
    peer.sh("sed -i 's/$/,x-systemd.automount,x-systemd.mount-timeout=10/' /etc/fstab; relevo cluster stop; sync")
    cluster.wait_for_state(node, "holding")
    cluster.server.isolate()
    peer.power_off()
    peer.power_on()
    peer.wait_for_boot()
    wait_until(f"{peer.name} reports the outage", lambda: witness_of(peer).get("trouble"), LIMIT, 2)
    time.sleep(10)  # at least one attempt to mount fails
    cluster.server.connect()
    cluster.recover(writers=[node], may_reset=peer)
    expect(peer.run(f"findmnt --types nfs,nfs4,cifs {MOUNT}").returncode == 0, "a node that has booted without the server uses the share later")


# The hung mounts come first. A split delays a feed, and the longest gap since the start would then hide a missed one.
CHECKS: list[Callable[[Cluster, Options], None]] = [hung_mount, hung_mount_of_holder, short_split, split, power_loss, isolation,
                                                    restart_with_hung_mount, stale_node, boot_without_server]


def test() -> None:
    names = [check.__name__ for check in CHECKS]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("share", choices=SHARES, help="use this protocol")
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="CHECK", help="run only these: " + " ".join(names))
    parser.add_argument("--runs", type=int, default=1, help="repeat each power loss, isolation and split this many times")
    parser.add_argument("--outage", type=float, default=30, metavar="SECONDS", help="keep the file server unreachable for this long")
    options = parser.parse_args()
    need_guest_tools()
    with three_guests(Image(Path(BIN).resolve().parent, FILE_SHARES)) as cluster:
        cluster.create(SHARES[options.share])
        add_witness(cluster)
        for check in CHECKS:
            if check.__name__ in options.only:
                print(f"---- {check.__name__}", flush=True)
                check(cluster, options)


if __name__ == "__main__":
    main(test)
