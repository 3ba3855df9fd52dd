"""Finds the data that does not move with a service, on two hosts with systemd.

usage: local_data.py life|packages [UNIT...]

`life` follows a finding from the addition of a service to its removal. `packages` adds the services of unmodified Debian
packages. It needs those of `make deps-services`, and installs the missing ones only on the lab's hosts.
"""
import json
import os
import shlex
import sys
import tempfile
from typing import Any

from labkit import RELEVO, VIP, Lab, expect, main, need_disks, run, wait_until
from skips import need_program
from systemd_lab import ADAPT_REDIS_UNIT, shell, wait_idle, write_file

ODD_FILE = "/var/lib/app's data, 100%/a:b@c [1].db"
APPLICATION = """import os, sqlite3, sys, time
while not os.path.exists("/etc/open-database"):
    time.sleep(0.1)
database = sqlite3.connect(sys.stdin.readline().rstrip("\\n"))
database.execute("create table if not exists orders (id)")
time.sleep(86400)
"""
# The package of each unit, and the directory that the warning must name.
PACKAGES = {
    "postgresql": ("postgresql", "/var/lib/postgresql"), "mariadb": ("mariadb-server", "/var/lib/mysql"),
    "redis-server": ("redis-server", "/var/lib/redis"), "postfix": ("postfix", "/var/spool/postfix"),
    "smbd": ("samba", "/var/lib/samba"), "mosquitto": ("mosquitto", "/var/lib/mosquitto"),
    "nginx": ("nginx", ""), "apache2": ("apache2", ""), "haproxy": ("haproxy", ""), "named": ("bind9", ""),
    "memcached": ("memcached", ""), "squid": ("squid", ""), "unbound": ("unbound", ""), "php-fpm": ("php-fpm", ""),
}


def form_cluster(lab: Lab) -> None:
    shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
    shell(lab, "nodo1", "relevo stonith create power fence_relevo_lab pcmk_delay_max=1;"
                        "relevo property set stonith-enabled=true stonith-action=off")
    wait_idle(lab, "nodo1")


def read_json(lab: Lab, node: str, *words: str) -> Any:
    return json.loads(lab.sh(node, "relevo", *words, "--json", check=False) or "null")


def listed_data(lab: Lab, node: str = "nodo1") -> dict[str, list[str]] | None:
    """Returns the paths by service, or None while the node is not in the cluster."""
    services = read_json(lab, node, "service", "list")
    return {one["name"]: one["local_data"] for one in services} if isinstance(services, list) else None


def wait_data(lab: Lab, node: str, expected: dict[str, list[str]], when: str) -> None:
    wait_until(f"{node} lists {expected} {when}", lambda: listed_data(lab, node) == expected, 90, 0.5)


def run_periodic_checks(lab: Lab, node: str) -> None:
    # The operation is refused while the cluster is busy.
    wait_until("the periodic checks have run",
               lambda: not shell(lab, node, "echo {} | relevo host-operation periodic-checks >/dev/null", check=False), 90, 1)


def doctor_notes(lab: Lab) -> list[str]:
    report = read_json(lab, "nodo1", "doctor", "--only", "takeover.data")
    expect(report["status"] == "PASS", "a note does not change the result of the doctor")
    return [one["evidence"] for one in report["findings"] if one.get("note")]


def install_application(lab: Lab) -> None:
    """Installs a unit that opens an SQLite file once /etc/open-database exists."""
    for node in lab.nodes():
        write_file(lab, node, "/etc/app.py", APPLICATION)
        write_file(lab, node, "/etc/app-database", ODD_FILE + "\n")
        write_file(lab, node, "/etc/systemd/system/app@.service",
                   "[Service]\nExecStart=/usr/bin/python3 /etc/app.py\nStandardInput=file:/etc/app-database\nStandardOutput=null\n")
        shell(lab, node, f"mkdir -p {shlex.quote(os.path.dirname(ODD_FILE))}; systemctl daemon-reload")


def expect_note_everywhere(lab: Lab) -> None:
    status = read_json(lab, "nodo2", "status")
    expect(status["local_data"] == {"app": [ODD_FILE]}, "the status has the path")
    expect(ODD_FILE not in str(status["warnings"] + status["safety_warnings"]), "the warnings do not mention the path")
    noted = [one for one in status["failover"] if one.get("local_data") == [ODD_FILE]]
    expect([one["verdict"] for one in noted] == ["ready"], "the readiness has the path, and keeps its verdict")
    for command in ("relevo service list", "script -qec 'relevo status' /dev/null", "relevo doctor --only takeover"):
        expect(ODD_FILE in shell(lab, "nodo2", command), f"{command} names the path, and succeeds")
    expect(len(doctor_notes(lab)) == 1, "the doctor has one note")
    expect("100%" not in shell(lab, "nodo1", "cibadmin -Q -o configuration; relevo export"), "the configuration and the export omit the path")


def life(lab: Lab) -> None:
    install_application(lab)
    form_cluster(lab)
    add = f"relevo service add app@shop --name app --vip {VIP} --start-timeout 5s"
    expect(ODD_FILE not in shell(lab, "nodo1", add), "a unit without data gets no warning")
    expect(listed_data(lab) == {"app": []} and not doctor_notes(lab), "a unit without data has no note")

    shell(lab, "nodo1", "touch /etc/open-database")
    wait_until("the unit has opened its database", lambda: shell(lab, "nodo1", f"ls {shlex.quote(ODD_FILE)} 2>/dev/null", check=False))
    run_periodic_checks(lab, "nodo1")
    found = {"app": [ODD_FILE]}
    wait_data(lab, "nodo2", found, "after the periodic checks")
    expect_note_everywhere(lab)

    # The unit never opens a database on nodo2, so only the stored findings can keep the note.
    shell(lab, "nodo1", "relevo service move app nodo2")
    for node in lab.nodes():
        run_periodic_checks(lab, node)
    expect(listed_data(lab) == found, "the note remains after a move")
    lab.lab("power-off", "nodo1")
    wait_until("nodo1 has been fenced", lambda: "OFFLINE" in shell(lab, "nodo2", "crm_mon -1"), 90, 0.5)
    expect(listed_data(lab, "nodo2") == found, "the note remains while the node with the data is down")
    lab.lab("power-off", "nodo2")
    for node in lab.nodes():
        lab.lab("power-on", node)
    wait_data(lab, "nodo1", found, "after a reboot of all nodes")
    wait_until("both nodes are online", lambda: all(one["online"] for one in read_json(lab, "nodo1", "status")["nodes"]), 90, 0.5)
    wait_idle(lab, "nodo1")

    remedy = next(one for one in read_json(lab, "nodo1", "doctor", "--only", "takeover.data")["findings"])["remedy"]
    shell(lab, "nodo1", "relevo service update app " + remedy[remedy.index("--local-files"):].rstrip("."))
    expect(listed_data(lab) == {"app": []} and not doctor_notes(lab), "the suggested option ends the note")

    shell(lab, "nodo1", "relevo service remove app")
    expect(ODD_FILE in shell(lab, "nodo1", add + " --everywhere"), "the addition warns about a file that one instance opens")
    expect(listed_data(lab) == found, "the note exists when the addition ends")
    shell(lab, "nodo1", "relevo service remove app")
    for node in lab.nodes():
        wait_until(f"{node} has dropped the finding", lambda: "100%" not in shell(lab, node, "cat /var/lib/relevo/findings"), 60, 0.5)


def install_missing_packages(lab: Lab, packages: list[str]) -> None:
    planned = run("apt-get", "--simulate", "--no-upgrade", "--no-install-recommends", "install", *packages).stdout
    missing = [line.split()[1] for line in planned.splitlines() if line.startswith("Inst ")]
    if not missing:
        return
    with tempfile.TemporaryDirectory(dir=os.path.dirname(os.path.dirname(RELEVO))) as directory:
        os.chmod(directory, 0o755)
        run("apt-get", "download", *missing, cwd=directory, timeout=600)
        for node in lab.nodes():
            # The /usr of a lab host is read-only.
            shell(lab, node, "mkdir /run/usr /run/work; mount -t overlay -o lowerdir=/usr,upperdir=/run/usr,workdir=/run/work overlay /usr")
            shell(lab, node, f"DEBIAN_FRONTEND=noninteractive dpkg -i {directory}/*.deb; systemctl daemon-reload")
            # relevo-hostd has its own mount namespace.
            shell(lab, node, "systemctl restart relevo-hostd")


def check_package(lab: Lab, unit: str, directory: str) -> None:
    shell(lab, "nodo1", f"systemctl start {unit}")
    added = shell(lab, "nodo1", f"relevo service add {unit} --name tested --vip {VIP}")
    print(added)
    notes = doctor_notes(lab)
    paths = (listed_data(lab) or {})["tested"]
    if directory:
        expect(len(paths) == 1 and paths[0].startswith(directory), f"the data of {unit} is in {directory}: {paths}")
        expect(f"--local-files {paths[0]}" in added and len(notes) == 1, f"{unit} gets the warning and a note")
    else:
        expect("--local-files" not in added and not paths and not notes, f"{unit} gets no warning: {paths}")
    if unit == "redis-server":
        shell(lab, "nodo1", f"mkfs.ext4 -q -E root_owner=$(id -u redis):$(id -g redis) /dev/lab-disk1;"
                            f"relevo service update tested --device /dev/lab-disk1 --directory {directory} --fstype ext4")
        expect(listed_data(lab) == {"tested": []} and not doctor_notes(lab), "a device that holds the data ends the note")
    shell(lab, "nodo1", "relevo service remove tested")


def packages(lab: Lab) -> None:
    units = sys.argv[2:] or list(PACKAGES)
    install_missing_packages(lab, [PACKAGES[unit][0] for unit in units])
    for node in lab.nodes():
        shell(lab, node, ADAPT_REDIS_UNIT)
        # A resolver would query the root servers when it starts.
        write_file(lab, node, "/etc/bind/named.conf.options",
                   'options { directory "/var/cache/bind"; forward only; forwarders { 127.0.0.1 port 9; }; };\n')
        write_file(lab, node, "/etc/unbound/unbound.conf.d/test.conf", 'forward-zone:\n  name: "."\n  forward-addr: 127.0.0.1@9\n')
        # Squid otherwise waits 30 seconds for its clients at each stop.
        write_file(lab, node, "/etc/squid/conf.d/test.conf", "shutdown_lifetime 0 seconds\n")
        # A lab host skips the early boot.
        shell(lab, node, "systemd-tmpfiles --create --prefix /run --prefix /var/run; systemctl daemon-reload", check=False)
    form_cluster(lab)
    for unit in units:
        name = shell(lab, "nodo1", "basename /lib/systemd/system/php*-fpm.service") if unit == "php-fpm" else unit
        check_package(lab, name, PACKAGES[unit][1])


def test() -> None:
    scenario = {one.__name__: one for one in (life, packages)}[sys.argv[1]]
    need_program("/lib/systemd/systemd", "systemd")
    if scenario is packages:
        need_program("/usr/lib/ocf/resource.d/heartbeat/Filesystem", "resource-agents")
        need_disks()
    with Lab(nodes=2, bare=True, systemd=True, disks=int(scenario is packages)) as lab:
        scenario(lab)


if __name__ == "__main__":
    main(test)
