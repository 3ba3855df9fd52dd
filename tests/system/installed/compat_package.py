"""relevo-compat activates Relevo's versions of Corosync's libraries, orders dlm.service, and undoes both when it is removed.

The packages and corosync-notifyd are real. A script replaces dlm_controld, and a lockspace is a directory in a tmpfs.
"""
import os

from labkit import expect, main, wait_until
from skips import need_program
from testhosts import Bed, need_systemd, todays_package

# The daemon and the resource append to /run/events when they stop. The resource needs longer than the unit's stop timeout.
STAND_INS = r"""
mount -t tmpfs none /sys/kernel
mkdir -p /sys/kernel/dlm /etc/systemd/system/dlm.service.d /usr/lib/ocf/resource.d/test
printf '[Service]\nExecStartPre=\nTimeoutStopSec=3\n' > /etc/systemd/system/dlm.service.d/test.conf
cat > /usr/sbin/dlm_controld <<'END'
#!/bin/sh
[ "$1" = --foreground ] || exec setsid --fork "$0" --foreground >/dev/null 2>&1
trap 'trap "" TERM; sleep 1; echo "dlm:$(ls /sys/kernel/dlm):$(systemctl is-active relevo-membershipd)" >> /run/events; exit 0' TERM
systemctl is-active relevo-membershipd || exit 1
mkdir -p /sys/kernel/config/dlm/cluster/comms/1
echo 172.31.0.11 > /sys/kernel/config/dlm/cluster/comms/1/addr_list
systemd-notify --ready
while :; do sleep 0.1; done
END
cat > /usr/lib/ocf/resource.d/test/lockspace <<'END'
#!/bin/sh
case $1 in
  meta-data) echo '<resource-agent name="lockspace"><parameters/><actions/></resource-agent>' ;;
  start) mkdir /sys/kernel/dlm/data ;;
  monitor) test -d /sys/kernel/dlm/data || exit 7 ;;
  stop) sleep 5; rmdir /sys/kernel/dlm/data; echo resource >> /run/events ;;
esac
END
chmod 755 /usr/lib/ocf/resource.d/test/lockspace
systemctl daemon-reload
"""
DAEMONS = "relevo-membershipd relevo-resmgrd dlm corosync-notifyd"


def shell(bed: Bed, script: str) -> str:
    return str(bed.sh("nodo1", "env", "DEBIAN_FRONTEND=noninteractive", "sh", "-ec", f"exec 2>&1; {script}", timeout=300))


def loaded_library(bed: Bed, name: str) -> str:
    """Returns the file that dlopen() finds for a soname."""
    program = f"import ctypes; ctypes.CDLL('{name}'); print(open('/proc/self/maps').read())"
    return next(word for word in str(bed.sh("nodo1", "python3", "-c", program)).split() if name in word)


def wait_for_resource(bed: Bed) -> None:
    wait_until("the resource runs", lambda: "data" in shell(bed, "ls /sys/kernel/dlm"))


def check_stop_order(bed: Bed, command: str) -> None:
    wait_for_resource(bed)
    events = shell(bed, f"rm -f /run/events; timeout 30 {command}; cat /run/events").split()
    expect(events == ["resource", "dlm::active"], f"'{command}' stops the resource, then DLM, and the membership no earlier: {events}")


def check_units(bed: Bed, install: str) -> None:
    shell(bed, f"{STAND_INS}\nsystemctl enable --now relevo-hostd; relevo vip add 172.31.0.100; relevo resource create data ocf:test:lockspace")
    expect("cycle" not in shell(bed, f"systemd-analyze verify --man=no {DAEMONS.replace(' ', '.service ')}.service"), "the units have no ordering cycle")
    shell(bed, "systemctl stop relevo-membershipd; systemctl start dlm corosync-notifyd relevo-resmgrd")
    processes = f"systemctl is-active {DAEMONS}; systemctl show --property=MainPID,NRestarts {DAEMONS}"
    before = shell(bed, processes)
    expect(before.count("NRestarts=0") == 4, "dlm and corosync-notifyd start after relevo-membershipd")
    shell(bed, f"{install} --reinstall")
    expect(shell(bed, processes) == before, "an upgrade restarts nothing")
    check_stop_order(bed, "systemctl restart relevo-membershipd")
    check_stop_order(bed, "systemctl stop corosync")

    shell(bed, "systemctl start relevo-resmgrd")
    wait_for_resource(bed)
    shell(bed, "relevo resource create dlm systemd:dlm --wait; relevo constraint order dlm then data; relevo resource restart data")
    for unit in ("relevo-resmgrd", "relevo-membershipd"):
        shell(bed, "systemctl start relevo-resmgrd")
        check_stop_order(bed, f"systemctl stop {unit}")


def check_agent(bed: Bed) -> None:
    shell(bed, "systemctl start relevo-resmgrd")
    wait_for_resource(bed)
    shell(bed, """relevo resource disable data --wait; relevo resource delete dlm; rm -r /sys/kernel/config/dlm/cluster
        relevo resource create control ocf:pacemaker:controld allow_stonith_disabled=true op monitor interval=1s clone --wait""")
    daemon = "pgrep --oldest --exact dlm_controld"
    before = shell(bed, daemon)
    expect("/usr/lib/relevo/" in shell(bed, f"grep -z LD_LIBRARY_PATH /proc/$({daemon})/environ"), "the built-in agent starts the daemon")
    shell(bed, "systemctl kill --kill-who=main --signal=KILL relevo-resmgrd; sleep 3; crm_resource --wait")
    expect(shell(bed, daemon) == before and "fail-count" not in shell(bed, "cibadmin --query"), "the daemon survives a restart of relevo-resmgrd")
    expect(not shell(bed, f"systemctl stop relevo-resmgrd; {daemon} || true"), "a stop of relevo-resmgrd stops the daemon")


def check_boot_setting(bed: Bed) -> None:
    units = "corosync pacemaker relevo-membershipd relevo-resmgrd"
    commands = ["pcs cluster {}", *(f"systemctl {{}} {unit}" for unit in units.split())]
    for enabling, disabling in zip(commands, [*commands[1:], commands[0]]):
        for command, verb in ((enabling, "enable"), (disabling, "disable")):
            states = shell(bed, f"{command.format(verb)} >/dev/null 2>&1; systemctl is-enabled {units} || true").split()
            expect(states == [f"{verb}d"] * 4, f"'{command.format(verb)}' changes all four units: {states}")
    shell(bed, "pcs cluster enable")


def test() -> None:
    need_systemd()
    for program, package in (("dh", "debhelper"), ("dlm_controld", "dlm-controld"), ("corosync-notifyd", "corosync-notifyd")):
        need_program(program, package)
    directory = os.path.dirname(todays_package())
    install = f"apt-get install -y --no-install-recommends {directory}/relevo_*.deb {directory}/relevo-hostd_*.deb {directory}/relevo-compat_*.deb"
    libraries = ("libcpg.so.4", "libquorum.so.5", "libcmap.so.4", "libcfg.so.7", "libstonithd.so.26")
    with Bed(1) as bed:
        originals = [loaded_library(bed, name) for name in libraries[:4]]
        shell(bed, f"{install}; test -x /usr/sbin/dlm_controld; test -x /usr/sbin/corosync-notifyd")
        expect(all(loaded_library(bed, name) == f"/usr/lib/relevo/corosync/{name}" for name in libraries), "the loader picks Relevo's libraries")
        check_units(bed, install)
        check_agent(bed)
        check_boot_setting(bed)
        shell(bed, "dpkg --force-depends --remove relevo-compat; test -e /etc/ld.so.conf.d/00-relevo-compat.conf")
        expect("relevo" not in shell(bed, "ldconfig -p") and [loaded_library(bed, name) for name in libraries[:4]] == originals,
               "after the removal of relevo-compat, the loader picks Corosync's libraries")
        links = shell(bed, "ls /etc/systemd/system/multi-user.target.wants").split()
        expect("relevo-resmgrd.service" in links and not {"corosync.service", "pacemaker.service", "pcsd.service"} & set(links),
               "Relevo stays enabled, and a later installation of Pacemaker would not be")


if __name__ == "__main__":
    main(test)
