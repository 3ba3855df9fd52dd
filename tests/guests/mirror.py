"""Tests `relevo service add --mirror` with PostgreSQL and MariaDB on two guests. Run `make deb` first.

The guests have only the packages relevo, relevo-hostd and drbd-utils besides the databases. A client commits numbered rows
during all faults, and must find each acknowledged row afterward.
"""
import argparse
import contextlib
import time
from collections.abc import Callable

from cluster_update import start_update, wait_for_end
from guest import Guest
from image import need_guest_tools
from labkit import expect, main, wait_until
from mirror_cluster import (DISK_SIZE, MARIADB, POSTGRESQL, SECOND_DISK, SMALL_DISK, SPARE_DISK, Mirrored, boot_and_join, database_servers,
                            expect_refusal, lose_power)
from skips import need_program
from storage_cluster import CLUSTER_LINK, LIMIT, REPLICATION_LINK, Cluster, Status, wait_for_node, wait_until_idle
from tutorial import Administrator

ONLY_COPY = "only current copy"
GROWTH = 32 << 20
REINSTALL = "DEBIAN_FRONTEND=noninteractive dpkg --install /srv/mariadb-server_*.deb"


class Run:
    """Between two faults, both copies are current, and the database runs on the guest `active`."""

    def __init__(self, cluster: Cluster, service: Mirrored, outage: int) -> None:
        self.cluster, self.service, self.name, self.outage = cluster, service, service.name, outage
        self.active = cluster.guests[0]

    @property
    def passive(self) -> Guest:
        return self.cluster.peer_of(self.active)

    def settle(self) -> None:
        self.active = self.service.wait_until_redundant(self.active)
        self.service.expect_no_loss()

    def serve_alone(self, survivor: Guest) -> None:
        self.active = self.service.wait_for_service(survivor)
        self.service.expect_no_loss()

    def expect_fenced(self, *guests: Guest) -> None:
        fenced = self.cluster.switch.fenced
        expect(set(fenced) <= {guest.name for guest in guests}, f"no healthy node was fenced: {fenced}")
        fenced.clear()

    def set_links(self, cut: bool) -> None:
        for link in (CLUSTER_LINK, REPLICATION_LINK):
            self.cluster.set_link(link, cut)

    def move_to(self, target: Guest) -> None:
        self.active.sh(f"relevo service move {self.name} {target.name}", LIMIT)
        self.settle()
        expect(self.active is target, f"{self.name} runs on {target.name}")


def move(run: Run) -> None:
    source = run.active
    source.sh(f"systemd-run --quiet --unit visitor --collect --working-directory {run.service.database.directory} sleep infinity")
    run.move_to(run.passive)
    expect(source.run("systemctl -q is-active visitor").returncode != 0, "the unmount has ended a process that used the directory")


def active_loses_power(run: Run) -> None:
    lost = run.active
    run.serve_alone(lose_power(run.cluster, lost))
    boot_and_join(run.cluster, lost)
    run.expect_fenced(lost)


def passive_loses_power(run: Run) -> None:
    lost = run.passive
    run.serve_alone(lose_power(run.cluster, lost))
    run.service.expect_blocked(run.active, f"{lost.name} is offline")
    boot_and_join(run.cluster, lost)
    run.expect_fenced(lost)


def hang(run: Run) -> None:
    lost, survivor = run.active, run.passive
    lost.tell_qemu("stop")
    wait_for_node(survivor, lost, online="false", unclean="false")
    run.serve_alone(survivor)
    boot_and_join(run.cluster, lost)
    run.expect_fenced(lost)


def recover_from_split(run: Run, winner: Guest) -> None:
    loser = run.cluster.peer_of(winner)
    wait_for_node(winner, loser, online="false", unclean="false")
    run.serve_alone(winner)
    run.set_links(cut=False)
    boot_and_join(run.cluster, loser)
    run.expect_fenced(loser)


def split(run: Run) -> None:
    """The fence delay lets node1 win. The database begins on node2, so it is fenced while the client writes to it."""
    winner, loser = run.cluster.guests
    if run.active is winner:
        run.move_to(loser)
    run.set_links(cut=True)
    recover_from_split(run, winner)


def late_fence(run: Run, winner: Guest) -> None:
    run.cluster.switch.broken = True
    run.set_links(cut=True)
    time.sleep(30)
    before = run.service.writer.acknowledged
    time.sleep(run.outage)
    expect(run.service.writer.acknowledged == before, "no commit is acknowledged while neither node can be fenced")
    # Both nodes keep trying to fence each other, so the test decides the race.
    run.cluster.switch.cut(run.cluster.peer_of(winner))
    run.cluster.switch.broken = False
    recover_from_split(run, winner)


def late_fence_of_passive(run: Run) -> None:
    late_fence(run, run.active)


def late_fence_of_active(run: Run) -> None:
    late_fence(run, run.passive)


def boot_alone(run: Run, stale: Guest) -> None:
    run.cluster.switch.boot(stale)
    wait_until("the cluster starts", lambda: Status(stale).node_is(stale, online="true"), LIMIT, 3)
    stale.sh("relevo quorum unblock --force", LIMIT)
    advice = f"relevo service recover {run.name} --keep {stale.name}"
    wait_until("the status says why the database is stopped", lambda: advice in stale.run("relevo status").stdout, LIMIT, 3)
    wait_until_idle(stale)
    expect("Primary/" not in stale.sh("cat /proc/drbd"), "the stale copy is not promoted")
    expect_refusal(stale, f"{advice} --yes", "would bring back its own copy")


def lose_both(run: Run, is_stale_first: bool) -> None:
    stale, current = run.passive, run.active
    run.serve_alone(lose_power(run.cluster, stale))
    run.cluster.switch.cut(current)
    first = stale if is_stale_first else current
    if is_stale_first:
        boot_alone(run, stale)
    else:
        run.cluster.switch.boot(current)
    boot_and_join(run.cluster, run.cluster.peer_of(first))
    run.expect_fenced(stale, current)


def both_lost_stale_returns_first(run: Run) -> None:
    lose_both(run, is_stale_first=True)


def both_lost_current_returns_first(run: Run) -> None:
    lose_both(run, is_stale_first=False)


def forced_recovery(run: Run) -> None:
    """The client commits nothing while only the lost node is current, so it must lose nothing."""
    stale, lost = run.passive, run.active
    with run.service.writer.paused():
        lose_power(run.cluster, stale)
        wait_until("DRBD's handler adds its constraint", lambda: "handler" in lost.sh("relevo cibadmin --query --scope constraints"), LIMIT, 3)
        # These changes give the lost node the later configuration.
        lost.sh("for number in 1 2 3 4 5; do relevo node attribute node1 rack=$number; done; sync")
        run.cluster.switch.cut(lost)
        boot_alone(run, stale)
        command = f"relevo service recover {run.name} --keep {stale.name}"
        stale.sh(f"relevo cluster node remove {lost.name} --force", LIMIT)
        expect_refusal(stale, command, "will be lost")
        stale.sh(f"{command} --yes", LIMIT)
    run.serve_alone(stale)
    run.cluster.switch.boot(lost)
    time.sleep(20)
    run.serve_alone(stale)
    lost.sh("relevo cluster destroy --force", LIMIT)
    address = f"addr=192.0.2.1{lost.name[-1]}"
    stale.sh(f"""relevo host auth -u hacluster -p secret {lost.name} {address}
        relevo cluster node add {lost.name} {address} --start --enable""", LIMIT)
    wait_until("the status reports the split-brain", lambda: command in lost.run("relevo status").stdout, LIMIT, 3)
    run.serve_alone(stale)
    expect(run.active is stale, "the return of the other node does not revoke the decision")
    lost.sh(f"{command} --yes", LIMIT)
    run.expect_fenced(stale, lost)


def expect_protection(run: Run, cause: str) -> None:
    run.service.expect_blocked(run.active, cause)
    for command in (f"service move {run.name}", f"node standby {run.active.name}", "cluster stop", "cluster update --reboot never --run true"):
        expect_refusal(run.active, f"relevo {command}", ONLY_COPY)


def failed_disk(run: Run) -> None:
    """The new disk synchronizes slowly, so that the test sees that state."""
    broken = run.active
    broken.tell_qemu("human-monitor-command", **{"command-line": "drive_del vdb"})
    run.service.wait_for_copy(broken, broken, "failed")
    run.service.expect_no_loss()
    wait_until("the database moves to the disk that works", lambda: run.service.listed_on(broken)["node"] != broken.name, LIMIT, 3)
    run.serve_alone(broken)
    expect_protection(run, f"the disk of {broken.name} has failed")
    command = f"relevo service update {run.name} --mirror"
    expect(command in broken.run("relevo status").stdout, "the status names the command")
    expect("has failed" in broken.sh("relevo attrd_updater --query --name relevo-mirror-problem"), "the node raises an alert")
    expect_refusal(run.active, f"{command} {SMALL_DISK} --yes", "needs at least")
    broken.sh("sed -i 's/^common {/& disk { c-max-rate 250k; }/' /etc/drbd.d/global_common.conf")
    run.active.sh(f"{command} {SPARE_DISK} --yes", LIMIT)
    run.service.wait_for_copy(run.active, broken, "synchronizing")
    expect_protection(run, f"{broken.name} is synchronizing")
    broken.sh(f"sed -i 's/ disk {{ c-max-rate 250k; }}//' /etc/drbd.d/global_common.conf; drbdadm adjust {run.name}; sync")
    run.settle()
    run.move_to(broken)


def split_brain(run: Run) -> None:
    """Only a person can cause one. The writes on the standby are those of that person, and not of the client."""
    standby = run.passive
    standby.sh(f"relevo node maintenance {standby.name}; drbdadm disconnect {run.name}")
    run.service.wait_for_writes()
    standby.sh(f"""drbdadm disk-options --fencing=dont-care {run.name}; drbdadm primary --force {run.name}
        dd if=/dev/zero of=/dev/drbd/by-res/{run.name}/0 bs=1M count=4 oflag=direct; udevadm settle; drbdadm secondary {run.name}
        drbdadm adjust {run.name}; relevo node unmaintenance {standby.name}""")
    run.active.sh(f"drbdadm adjust {run.name}")
    command = f"relevo service recover {run.name} --keep {run.active.name}"
    wait_until("the status names the command", lambda: command in standby.run("relevo status").stdout, LIMIT, 3)
    run.service.expect_blocked(run.active, "split-brain")
    expect_refusal(standby, command, f"written on {standby.name}")
    standby.sh(f"{command} --yes", LIMIT)
    run.settle()
    run.move_to(standby)


def keep_older_copy(run: Run, is_outdated: bool) -> None:
    """The standby has no changes of its own, so DRBD would overwrite it. The client commits nothing meanwhile."""
    standby, marker = run.passive, f"{run.service.database.directory}/unwanted"
    with run.service.writer.paused():
        if is_outdated:
            standby.sh(f"drbdadm disconnect {run.name}")
        else:
            # The standby still calls its disk current, and the ban keeps the cluster from promoting it.
            standby.sh(f"relevo resource ban {run.name}-mirror-clone {standby.name} --promoted; drbdadm disconnect --force {run.name}")
        run.active.sh(f"touch {marker}; sync", LIMIT)
        wait_until("the status names the command", lambda: "service recover" in standby.run("relevo status").stdout, LIMIT, 3)
        expect(("Outdated/" if is_outdated else "UpToDate/") in standby.sh("cat /proc/drbd"), "the standby's disk is in the intended state")
        standby.sh(f"relevo service recover {run.name} --keep {standby.name} --yes; relevo resource clear {run.name}-mirror-clone", LIMIT)
    run.settle()
    expect(run.active.run(f"test -e {marker}").returncode != 0, "the change on the other node is discarded")


def older_copy_is_kept(run: Run) -> None:
    keep_older_copy(run, is_outdated=True)
    keep_older_copy(run, is_outdated=False)


def cluster_update(run: Run) -> None:
    start_update(run.active, "touch /run/reboot-required")
    expect("is complete" in wait_for_end(run.active), "the update reboots both nodes")


def update_loses_module(run: Run) -> None:
    """The standby is updated first. The command hides the module as a new kernel without it would."""
    first = run.passive
    start_update(run.active, "cd /lib/modules; mv */kernel/drivers/block/drbd/drbd.ko /srv; depmod; touch /run/reboot-required")
    expect("has stopped" in wait_for_end(run.active), "the update stops")
    expect(run.active.run("test -e /srv/drbd.ko").returncode != 0, "the second node is unchanged")
    run.service.expect_no_loss()
    first.sh(f"""mv /srv/drbd.ko /lib/modules/*/kernel/drivers/block/drbd; depmod; sync
        relevo cluster update --cancel; relevo resource cleanup; relevo node unstandby {first.name}""")


def replaced_node(run: Run) -> None:
    """The standby loses everything that belongs to the mirror, as after a reinstallation with a new disk."""
    new = run.passive
    new.sh(f"""relevo cluster stop; rm -r /etc/drbd.d/{run.name}.* /etc/systemd/system/{run.name}*.d {run.service.database.directory}
        wipefs --all --quiet /dev/vdb; systemctl daemon-reload; relevo cluster start --wait""", LIMIT)
    command = f"relevo service update {run.name} --mirror"
    wait_until("the status names the command", lambda: command in new.run("relevo status").stdout, LIMIT, 3)
    new.sh(f"{command} /dev/vdb --yes", LIMIT)
    run.settle()
    run.move_to(new)


def stop_and_start(run: Run) -> None:
    guest = run.active
    guest.sh(f"relevo service stop {run.name}", LIMIT)
    listed = run.service.listed_on(guest)
    expect(listed["state"] == "disabled" and listed["node"] == guest.name and listed["mirror"]["redundant"],
           "a stop keeps the mirror and the address")
    guest.sh(f"relevo service start {run.name}; relevo service update {run.name} --stop-timeout 10min", LIMIT)


def drill(run: Run) -> None:
    expect("The drill passed" in run.active.sh(f"relevo drill {run.name} --yes", 2 * LIMIT), "a drill moves the database and returns it")


def larger_disks(run: Run) -> None:
    """Follows the tutorial's advice for full disks."""
    def size() -> int:
        return int(run.active.sh(f"df --block-size 1 --output=size {run.service.database.directory}").split()[1])

    before = size()
    for guest in run.cluster.guests:
        guest.tell_qemu("human-monitor-command", **{"command-line": f"block_resize second {DISK_SIZE + GROWTH}B"})
        wait_until("the disk has grown", lambda: int(guest.sh(f"blockdev --getsize64 {SECOND_DISK}")) > DISK_SIZE, LIMIT, 1)
    run.active.sh(f"drbdadm resize {run.name}; resize2fs $(drbdadm sh-dev {run.name})")
    # After a boot, each node must find DRBD's metadata at the new end of its disk.
    for _ in run.cluster.guests:
        run.settle()
        active_loses_power(run)
        expect(size() > before + GROWTH // 2, f"{run.active.name} has the larger file system")


def reinstallation(run: Run) -> None:
    """The package creates an empty database below the standby's mount point."""
    standby, database = run.passive, run.service.database
    standby.sh(f"{REINSTALL}; test -d /var/lib/mysql/mysql", LIMIT)
    expect_refusal(standby, "relevo service override mariadb; systemctl start mariadb", "Assertion failed")
    standby.sh("relevo service override mariadb --end")
    expect_refusal(standby, "relevo service update mariadb --device none", "has a mirror")
    run.move_to(standby)
    standby.sh(REINSTALL, LIMIT)
    run.settle()
    expect(run.active is standby and not Status(standby).failures(), "a reinstallation on the active node counts no failure")
    expect("INSERT INTO `earlier`" in standby.sh("mariadb-dump --all-databases | grep -o '^INSERT INTO `earlier`'"), "mariadb-dump works")
    expect("&& mount " in standby.sh("relevo service remove mariadb", LIMIT), "a removal says how to mount a disk")
    expect_refusal(standby, "systemctl start mariadb", "Assertion failed")
    expect_refusal(standby, f"relevo service add mariadb --vip {database.address} --yes", "starts only while")
    expect("Nothing will be copied" in standby.sh(database.add_command, LIMIT), "the original command uses the mirror again")


Fault = Callable[[Run], None]
FIRST_FAULTS: list[Fault] = [move, active_loses_power, passive_loses_power]
FAULTS: dict[str, list[Fault]] = {
    "postgresql": [*FIRST_FAULTS, hang, split, both_lost_stale_returns_first, both_lost_current_returns_first, stop_and_start,
                   cluster_update, update_loses_module, replaced_node, forced_recovery, split_brain, older_copy_is_kept,
                   failed_disk],
    "mariadb": [*FIRST_FAULTS, reinstallation, larger_disks, drill],
}
SLOW_FAULTS: list[Fault] = [late_fence_of_passive, late_fence_of_active]


def convert(cluster: Cluster, service: Mirrored) -> None:
    first = cluster.guests[0]
    first.sh(service.database.fill, LIMIT)
    if service.database is POSTGRESQL:
        cluster.guests[1].sh("rm /etc/postgresql/*/main/conf.d/listen.conf")  # The tutorial's command must copy it.
        admin = Administrator(cluster.run_on_host)
        admin.open("tutorial-drbd.md")
        admin.run_through("relevo service add")
        service.wait_until_redundant(first)
        admin.finish()
    else:
        first.sh(service.database.add_command, 2 * LIMIT)
    service.expect_earlier_rows()


def test() -> None:
    names = sorted({fault.__name__ for faults in (*FAULTS.values(), SLOW_FAULTS) for fault in faults})
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=FAULTS)
    parser.add_argument("--only", nargs="+", choices=names, metavar="FAULT", help="inject only these: " + " ".join(names))
    parser.add_argument("--outage", type=int, default=900, metavar="SECONDS", help="how long fencing is broken before a late fence")
    options = parser.parse_args()
    need_guest_tools()
    database = POSTGRESQL if options.database == "postgresql" else MARIADB
    need_program(database.client[0], f"{database.name}-client")
    faults = FAULTS[database.name]
    if options.only:
        faults = [fault for fault in (*faults, *SLOW_FAULTS) if fault.__name__ in options.only]
    with database_servers() as cluster, contextlib.ExitStack() as cleanup:
        service = Mirrored(cluster, database)
        convert(cluster, service)
        cleanup.enter_context(service.writer)
        run = Run(cluster, service, options.outage)
        run.settle()
        for fault in faults:
            print(f"---- {fault.__name__}", flush=True)
            fault(run)
            run.settle()
            run.expect_fenced()


if __name__ == "__main__":
    main(test)
