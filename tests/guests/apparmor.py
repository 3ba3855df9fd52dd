"""Runs the life of BIND and MariaDB on two guests whose AppArmor enforces the profiles of both. Run `make deb` first.

A trial start runs the same programs on overlays and in other namespaces. It must pass under a profile, and must fail if
the profile would prevent a real start.
"""
import json
import re
from pathlib import Path

from cluster_update import start_update, wait_for_end
from guest import Guest
from image import APPARMOR, Image, need_guest_tools
from labkit import BIN, expect, main, run, wait_until
from mirror_cluster import DISK_SIZE, MARIADB, MARIADB_SETTINGS, Mirrored, boot_and_join, expect_refusal, lose_power, more_hardware
from skips import need_program
from storage_cluster import LIMIT, Cluster, Status, two_guests
from storage_stacks import DRBD_DEFAULTS, create_cluster

NAME_SERVER = "192.0.2.100"
SLOW_STARTS = "--start-timeout 300s --stop-timeout 300s"
ZONE = '@ 60 SOA ns admin {release} 60 60 60 60\n@ NS ns\nns A 192.0.2.100\n@ TXT "{release}"\n'
BIND_FILES = {
    "named.conf.options": 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; };\n',
    "named.conf.local": 'zone "example.test" { type primary; file "/etc/bind/db.example"; };\n',
    "db.example": ZONE.format(release=1),
}
# Only the profiles forbid these paths.
FORBIDDEN_FILE, FORBIDDEN_DIRECTORY = "/srv/zones.conf", "/srv/mariadb-log"


def wait_for_release(cluster: Cluster, release: int) -> None:
    query = ["ip", "netns", "exec", f"{cluster.lab.name}-client", "dig", "+short", f"@{NAME_SERVER}", "example.test", "TXT"]
    wait_until(f"a client gets release {release} of the zone", lambda: run(*query, check=False).stdout.strip() == f'"{release}"', LIMIT, 1)


def expect_confined(guest: Guest, program: str) -> None:
    label = guest.sh(f"cat /proc/$(pgrep -ox {program})/attr/current").strip("\0\n")
    expect(label == f"{program} (enforce)", f"{program} runs under its profile on {guest.name}: {label}")


def trial_on(standby: Guest, service: str) -> str:
    trials = json.loads(standby.run(f"relevo drill {service} --kind trial --json 2>/dev/null", LIMIT).stdout)["trials"]
    report = next(one for one in trials if one["node"] == standby.name)
    print(report["reason"], *report["journal"], sep="\n    ")
    return str(report["result"])


def denied_paths(guest: Guest) -> set[str]:
    """The console has the kernel's messages of all boots."""
    return set(re.findall(r'apparmor="DENIED".* name="([^"]+)"', guest.console.read_text(errors="replace")))


def add_bind(cluster: Cluster) -> None:
    first, second = cluster.guests
    for name, text in BIND_FILES.items():
        first.write_file(f"/etc/bind/{name}", text)
    output = first.sh(f"relevo service add named --vip {NAME_SERVER} --tcp 53 --files /etc/bind {SLOW_STARTS}", 2 * LIMIT)
    expect(f"The trial start passed on {second.name}" in output, f"the trial of BIND passes\n{output}")
    wait_for_release(cluster, 1)
    expect_confined(first, "named")


def deploy_to_bind(cluster: Cluster) -> None:
    first, second = cluster.guests
    for guest in cluster.guests:
        guest.write_file(FORBIDDEN_FILE, "// no zones\n")
    first.sh(f"""echo 'include "{FORBIDDEN_FILE}";' >> /etc/bind/named.conf.local; named-checkconf""")
    expect_refusal(first, "relevo service sync named", "trial")
    expect(FORBIDDEN_FILE in denied_paths(second) - denied_paths(first), "the profile has stopped the change in the trial, before any reload")
    first.write_file("/etc/bind/named.conf.local", BIND_FILES["named.conf.local"])
    first.write_file("/etc/bind/db.example", ZONE.format(release=2))
    expect("The trial passed" in first.sh("relevo service sync named", LIMIT), "a valid change is tried and deployed")
    wait_for_release(cluster, 2)


def add_mariadb(cluster: Cluster, service: Mirrored) -> None:
    """A service with a mirror has no trial, so the database begins without one."""
    first, second = cluster.guests
    first.sh(MARIADB.fill, LIMIT)
    output = first.sh(f"relevo service add mariadb --vip {MARIADB.address} --yes {SLOW_STARTS}", 2 * LIMIT)
    expect(f"The trial start passed on {second.name}" in output, f"the trial of MariaDB passes\n{output}")
    setting = "/etc/mysql/mariadb.conf.d/99-log.cnf"
    second.write_file(setting, f"[mysqld]\nlog_bin = {FORBIDDEN_DIRECTORY}/binary\n")
    second.sh(f"install -d -o mysql {FORBIDDEN_DIRECTORY}")
    expect(trial_on(second, "mariadb") == "failed" and any(path.startswith(FORBIDDEN_DIRECTORY) for path in denied_paths(second)),
           "the trial fails with a path that the profile forbids")
    second.sh(f"rm {setting}")
    first.sh(f"relevo service update mariadb --mirror {MARIADB.device} --directory {MARIADB.directory} --yes", 2 * LIMIT)
    service.wait_until_redundant(first)
    expect_confined(first, "mariadbd")


def expect_service(cluster: Cluster, service: Mirrored, guest: Guest) -> None:
    wait_for_release(cluster, 2)
    service.expect_no_loss()
    for program in ("named", "mariadbd"):
        expect_confined(guest, program)


def test() -> None:
    need_guest_tools()
    need_program("dig", "bind9-dnsutils")
    need_program("mariadb", "mariadb-client")
    with two_guests(Image(Path(BIN).resolve().parent, APPARMOR), DISK_SIZE, more_hardware) as cluster:
        first, second = cluster.guests
        for guest in cluster.guests:
            guest.write_file("/etc/drbd.d/global_common.conf", DRBD_DEFAULTS)
            guest.write_file(*MARIADB_SETTINGS)
            guest.sh("sysctl kernel.printk_ratelimit=0; until systemctl -q is-active apparmor; do sleep 1; done")
        create_cluster(cluster, None)
        service = Mirrored(cluster, MARIADB)
        add_bind(cluster)
        deploy_to_bind(cluster)
        add_mariadb(cluster, service)
        with service.writer:
            service.wait_for_writes()
            first.sh("sync")
            service.wait_for_service(lose_power(cluster, first))
            expect_service(cluster, service, second)
            boot_and_join(cluster, first)
            service.wait_until_redundant(second)
            start_update(second, "systemctl reload apparmor")
            expect("is complete" in wait_for_end(second), "an update with its trials is complete")
            expect_service(cluster, service, first)
        expect(not Status(first).failures(), "no operation has failed")
        print("The profiles have denied:", *sorted(denied_paths(first) | denied_paths(second)), sep="\n    ")
        first.sh("relevo service remove mariadb; relevo service remove named; ! pgrep -x 'named|mariadbd'", LIMIT)


if __name__ == "__main__":
    main(test)
