#!/usr/bin/env python3
"""Runs the services of unmodified Debian packages through their life, on two hosts with Relevo's own packages.

Usage: debian_packages.py [UNIT...]. It needs the packages of `make deps-services`, and downloads them for the reinstallation.
"""
import glob
import os
import sys
import tempfile
import time

from labkit import VIP, expect, main, run, wait_until
from skips import skip
from systemd_lab import ADAPT_REDIS_UNIT
from testhosts import BUILD, Bed, need_systemd, todays_package

# The process of each unit, and the packages whose scripts stop or start it.
SERVICES = {
    "nginx": ("nginx", "nginx nginx-common"), "apache2": ("apache2", "apache2"), "haproxy": ("haproxy", "haproxy"),
    "postgresql": ("postgres", "postgresql-[0-9][0-9] postgresql-common"), "mariadb": ("mariadbd", "mariadb-server"),
    "redis-server": ("redis-server", "redis-server"), "named": ("named", "bind9"), "postfix": ("master", "postfix"),
    "smbd": ("smbd", "samba"), "mosquitto": ("mosquitto", "mosquitto"), "memcached": ("memcached", "memcached"),
}
# A test host skips the early boot, which creates the directories of some services.
RUN_DIRECTORIES = "systemd-tmpfiles --create --prefix /run --prefix /var/run"


def on(bed: Bed, node: str, line: str, check: bool = True) -> str:
    return str(bed.sh(node, "sh", "-ec", f"exec 2>&1; {line}", check=check, timeout=400))


def download(unit: str, directory: str) -> None:
    listed = run("dpkg-query", "-W", "-f", "${db:Status-Status} ${Package}\n", *SERVICES[unit][1].split(), check=False).stdout
    packages = [line.split()[1] for line in listed.splitlines() if line.startswith("installed ")]
    if not packages:
        skip(f"the package of {unit} is not installed; run 'make deps-services'")
    run("apt-get", "download", *packages, cwd=directory)


def check_service(bed: Bed, unit: str, directory: str) -> None:
    def processes(node: str) -> set[str]:
        return set(on(bed, node, f"pgrep -x -r R,S,D {SERVICES[unit][0]}", check=False).split())

    def runs_only_on(node: str, when: str) -> None:
        wait_until(f"{unit} runs on {node} {when}",
                   lambda: processes(node) and f"running on {node}" in on(bed, node, "relevo service list"), 90, 0.5)
        on(bed, node, "crm_resource --wait")
        expect([one for one in bed.nodes() if processes(one)] == [node], f"{unit} runs exactly once {when}")

    def expect_no_start(node: str, since: float, when: str) -> None:
        journal = on(bed, node, f"journalctl -o cat --since @{since:.3f} -u {unit} -u '{unit}@*' _PID=1")
        expect("Starting " not in journal and "Started " not in journal, f"the standby did not start {unit} {when}")

    for node in bed.nodes():
        on(bed, node, f"{RUN_DIRECTORIES}; systemctl enable {unit}; systemctl start {unit}")
    added = on(bed, "nodo1", f"relevo service add {unit} --vip {VIP}") + on(bed, "nodo1", "relevo doctor --only takeover | grep -v ^PASS")
    print(added)
    expect("trial start passed" in added and " 0 WARN, 0 FAIL" in added, f"the trial of {unit} passes, and the doctor finds nothing")
    first, second = sorted(bed.nodes(), key=lambda node: not processes(node))
    runs_only_on(first, "after the addition")

    killed = processes(first)
    on(bed, first, "kill -9 " + " ".join(killed), check=False)
    wait_until(f"{unit} has new processes", lambda: processes(first) - killed, 90, 0.5)
    runs_only_on(first, "after a crash")
    on(bed, first, f"relevo resource cleanup; crm_resource --wait; relevo service move {unit}")
    runs_only_on(second, "after a move")

    bed.power_off(first)
    since = time.time()
    bed.boot(first)
    on(bed, first, RUN_DIRECTORIES)
    wait_until("the standby has rejoined", lambda: "OFFLINE" not in on(bed, second, "crm_mon -1"), 60, 0.5)
    for node in (first, second):
        on(bed, node, f"DEBIAN_FRONTEND=noninteractive dpkg -i --force-depends {directory}/*.deb")
        runs_only_on(second, f"after a reinstallation on {node}")
    expect_no_start(first, since, "at boot or during the reinstallation")
    wait_until("the upgrade has ended", lambda: "package upgrade" not in on(bed, second, "relevo status"), 60, 0.5)
    time.sleep(2)
    expect("fail-count" not in on(bed, second, "cibadmin -Q"), "the reinstallation counted no failure")


def test() -> None:
    need_systemd()
    units = sys.argv[1:] or list(SERVICES)
    packages = [todays_package(), *glob.glob(f"{BUILD}/deb/relevo-hostd_*.deb")]
    with Bed(2) as bed:
        for node in bed.nodes():
            on(bed, node, f"dpkg -i {' '.join(packages)}; systemctl enable --now systemd-journald relevo-hostd")
            on(bed, node, ADAPT_REDIS_UNIT)
        lines = on(bed, "nodo1", f"relevo vip add {VIP}").splitlines()
        on(bed, "nodo2", next(line for line in lines if line.startswith("relevo vip join")))
        for unit in units:
            with tempfile.TemporaryDirectory(dir=BUILD) as directory:
                os.chmod(directory, 0o755)
                download(unit, directory)
                try:
                    check_service(bed, unit, directory)
                except AssertionError:
                    for node in bed.nodes():
                        print(on(bed, node, f"journalctl -n 40 -u '{unit}*' -u relevo-resmgrd", check=False))
                    raise
            if unit != units[-1]:
                on(bed, "nodo1", f"relevo service remove {unit}")
        for node in bed.nodes():
            on(bed, node, "dpkg --purge relevo-hostd relevo")
            expect(not on(bed, node, "find /etc/systemd/system -name 'zz-relevo*'"), f"a purge leaves no guard on {node}")
        on(bed, "nodo1", f"systemctl start {units[-1]}; systemctl is-active {units[-1]}")


main(test)
