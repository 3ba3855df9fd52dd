"""Tests the refusals of `relevo service add --mirror`, and cuts the power of each guest during the conversion.

After each power loss, the same command is repeated, and is interrupted at the next point. Run `make deb` first.
"""
import argparse

from guest import Guest
from image import need_guest_tools
from labkit import expect, main, wait_until
from mirror_cluster import POSTGRESQL, SECOND_DISK, SMALL_DISK, Mirrored, boot_and_join, database_servers, expect_refusal, lose_power
from skips import need_program
from storage_cluster import LIMIT, Cluster, wait_until_idle

ADD = f"{POSTGRESQL.add_command} --files /etc/postgresql"  # as in the tutorial
# The command is held when it runs the tool with such arguments: after new metadata, in the copy, and after the commit.
POINTS = {"metadata": "*mkfs.ext4*", "copy": "*mount\\ -t\\ ext4\\ -o\\ ro*", "commit": "*drbdadm\\ adjust*"}
HOLDING_SETPRIV = """#!/bin/sh
case "$*" in {pattern}) {condition} && touch /run/held && while [ -e /run/held ]; do sleep 1; done ;; esac
exec /run/setpriv "$@"
"""


def state_of(cluster: Cluster) -> list[str]:
    script = """relevo cibadmin --query --scope configuration; ls -A /etc/drbd.d /etc/systemd/system; ls -d /var/lib/postgresql*
        wipefs /dev/vd?; systemctl show --property ActiveEnterTimestamp,UnitFileState postgresql@15-main postgresql"""
    return [guest.sh(script) for guest in cluster.guests]


def refusals(cluster: Cluster) -> None:
    first, second = cluster.guests
    second.sh(f"mkfs.ext4 -q {SECOND_DISK}; mount {SECOND_DISK} /mnt")
    before = state_of(cluster)
    expect_refusal(first, ADD.replace("/dev/vdb", SECOND_DISK), "is mounted or in use")
    second.sh("umount /mnt")
    expect_refusal(first, ADD.replace("/dev/vdb", SECOND_DISK), "has the signature ext4")
    expect_refusal(first, ADD.replace("/dev/vdb", SMALL_DISK), "needs at least")
    expect_refusal(first, ADD.replace("/dev/vdb", "/dev/null"), "not a block device")
    expect_refusal(first, ADD.replace(" --yes", ""), "--yes")
    expect_refusal(second, ADD, "Run the command on node1")
    expect("will be formatted" in first.sh(ADD.replace("--yes", "--plan"), LIMIT), "the preview names the format")
    expect(state_of(cluster) == before, "the refusals and the preview change nothing")


def hold_at(source: Guest, point: str) -> None:
    """Starts the command, and returns when it has reached the point. It runs each tool through setpriv."""
    condition = "grep -qs 'is_in_use.: true' /etc/drbd.d/postgresql.relevo" if point == "commit" else "true"
    source.write_file("/run/holding", HOLDING_SETPRIV.format(pattern=POINTS[point], condition=condition), "755")
    source.sh(f"""cp /usr/bin/setpriv /run/setpriv; mount -o remount,exec /run; mount --bind /run/holding /usr/bin/setpriv
        systemd-run --quiet --unit conversion --collect sh -c '{ADD} > /run/conversion.log 2>&1'""")
    is_over = "test -e /run/held || ! systemctl -q is-active conversion"
    wait_until(f"the conversion reaches the point '{point}'", lambda: source.run(is_over).returncode == 0, 2 * LIMIT, 2)
    expect(source.run("test -e /run/held").returncode == 0, f"the conversion is at the point '{point}'\n{source.sh('cat /run/conversion.log')}")


def interrupt(cluster: Cluster, service: Mirrored, point: str, victim: Guest) -> None:
    print(f"---- {victim.name} loses power at the point '{point}'", flush=True)
    source = cluster.guests[0]
    hold_at(source, point)
    survivor = lose_power(cluster, victim)
    if survivor is source:
        source.sh("umount --lazy /usr/bin/setpriv; rm /run/held")
        wait_until("the command ends", lambda: source.run("systemctl -q is-active conversion").returncode != 0, 2 * LIMIT, 3)
        print(source.sh("cat /run/conversion.log"))
    boot_and_join(cluster, victim)
    wait_until_idle(source)
    listed = service.listed_on(source)
    if listed.get("state") == "running":
        service.expect_earlier_rows()
    elif listed:
        expect("--mirror /dev/vdb" in source.run("relevo status").stdout, "the status says why the database is stopped")
        expect_refusal(source, "relevo service start postgresql", "being copied to a mirror")
        expect_refusal(cluster.guests[1], ADD, "Run the command on node1")
    else:
        expect(source.run("systemctl -q is-active postgresql@15-main").returncode == 0, "the revert has started the database again")
    expect(listed.get("mirror") or cluster.guests[1].run("pgrep -x postgres").returncode != 0, "the empty database of node2 does not run")


def test() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("victim", choices=["node1", "node2"], help="the guest that loses power; node1 has the data")
    options = parser.parse_args()
    need_guest_tools()
    need_program("psql", "postgresql-client")
    with database_servers() as cluster:
        source, victim = cluster.guests[0], cluster.switch.guests[options.victim]
        service = Mirrored(cluster, POSTGRESQL)
        source.sh(POSTGRESQL.fill + "; sync", LIMIT)
        if victim is source:
            refusals(cluster)
        for point in POINTS:
            interrupt(cluster, service, point, victim)
        print(source.sh(ADD, 2 * LIMIT))
        service.wait_until_redundant(source)
        service.expect_earlier_rows()
        before = state_of(cluster)
        source.sh(ADD, LIMIT)
        expect(state_of(cluster) == before, "repeating the completed command changes nothing")
        source.sh("test -s /var/lib/postgresql.before-mirror/15/main/PG_VERSION; relevo service move postgresql node2", LIMIT)
        service.expect_earlier_rows()


if __name__ == "__main__":
    main(test)
