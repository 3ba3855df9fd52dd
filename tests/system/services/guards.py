#!/usr/bin/env python3
"""Tests the start guards and the members of a service under a real systemd. Usage: guards.py guard|override|members|removal"""
import sys
import time

from labkit import VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import is_active, shell, unit_property, wait_idle, write_file

ACTIVE, STANDBY = NODES = ("nodo1", "nodo2")
DAEMON = "[Service]\nExecStart=/bin/sleep infinity\n"
AT_BOOT = "[Install]\nWantedBy=multi-user.target\n"
UNITS = {
    "app.service": DAEMON + AT_BOOT,
    "app.socket": "[Socket]\nListenStream=/run/app.sock\n[Install]\nWantedBy=sockets.target\n",
    "plain.service": DAEMON,
    "made.service": DAEMON,
    # Like the link of a generator, this dependency cannot be disabled.
    "multi-user.target.d/made.conf": "[Unit]\nWants=made.service\n",
    "db.service": "[Unit]\nWants=db@a.service db@later.service db-setup.service\n"
                  "[Service]\nType=oneshot\nExecStart=/bin/true\nRemainAfterExit=yes\n",
    "db@.service": f"[Unit]\nPartOf=db.service\nBefore=db.service\n{DAEMON}Restart=always\n",
    "db@later.service.d/slow.conf": "[Service]\nExecStop=/bin/sleep 3\n",
    "db-setup.service": "[Unit]\nPartOf=db.service\n[Service]\nType=oneshot\nExecStart=/bin/sh -c 'echo >> /run/setups'\n",
    "db-optional.service": f"[Unit]\nPartOf=db.service\nConditionPathExists=/missing\n{DAEMON}",
    "app-part.service": "[Unit]\nPartOf=app.service\nBefore=app.service\nRefuseManualStart=yes\nRefuseManualStop=yes\n"
                        f"{DAEMON}ExecStop=/bin/sleep 1\n[Install]\nRequiredBy=app.service\n",
    "front.service": f"[Unit]\nWants=made.service\n{DAEMON}",
    "worker.service": f"[Unit]\nWants=proxy.service\n{DAEMON}",
    "proxy.service": f"[Unit]\nWants=made.service\n{DAEMON}",
    "stubborn.service": "[Service]\nExecStart=/bin/sh -c 'trap \"\" TERM; exec sleep 4242'\nSendSIGKILL=no\nTimeoutStopSec=500ms\n",
}
HOLD_LOCK = "import fcntl, time; file = open('/var/lib/dpkg/lock-frontend', 'w'); fcntl.lockf(file, fcntl.LOCK_EX); time.sleep(300)"


def join(lab: Lab) -> None:
    invitation = shell(lab, ACTIVE, "relevo vip invite").splitlines()
    shell(lab, STANDBY, next(line for line in invitation if line.startswith("relevo vip join")))
    wait_idle(lab, ACTIVE)


def manage(lab: Lab, name: str, members: str, stop_timeout: int = 60) -> None:
    """Creates a resource on the first node. Its monitor is so rare that only an event can reveal a failure."""
    meta = f"'relevo-units={members}'" if members else ""
    shell(lab, ACTIVE, f"relevo resource create {name} systemd:{name} op monitor interval=1h op stop timeout={stop_timeout}s "
                       f"meta multiple-active=stop_unexpected {meta} --group all")
    wait_idle(lab, ACTIVE)


def running_on(lab: Lab, unit: str) -> list[str]:
    return [node for node in NODES if is_active(lab, node, unit)]


def copies_when_idle(lab: Lab, unit: str) -> list[str]:
    wait_idle(lab, ACTIVE)
    return running_on(lab, unit)


def has_guard(lab: Lab, node: str, unit: str) -> bool:
    return "zz-relevo-guard" in unit_property(lab, node, unit, "DropInPaths")


def wait_status(lab: Lab, text: str, is_shown: bool = True) -> None:
    wait_until(f"the status {'shows' if is_shown else 'drops'} '{text}'",
               lambda: (text in shell(lab, ACTIVE, "relevo status")) == is_shown, every=0.3)


def reboot_standby(lab: Lab) -> None:
    lab.lab("power-off", STANDBY)
    lab.lab("power-on", STANDBY)
    wait_until("the standby has rejoined", lambda: is_active(lab, STANDBY, "relevo-resmgrd"), 60, 0.3)
    wait_status(lab, "OFFLINE", False)


def guard(lab: Lab) -> None:
    manage(lab, "app", "app.socket")
    manage(lab, "made", "made")
    manage(lab, "plain", "")
    invocation = unit_property(lab, ACTIVE, "app", "InvocationID")
    shell(lab, STANDBY, "systemctl enable app app.socket")
    join(lab)
    wait_until("a new node disables the units", lambda: unit_property(lab, STANDBY, "app.socket", "UnitFileState") == "disabled")
    shell(lab, STANDBY, "systemctl start app.socket app made")
    expect(all(running_on(lab, unit) == [ACTIVE] for unit in ("app", "app.socket", "made")), "a start on the standby does nothing")
    expect("zz-relevo-guard.conf" in shell(lab, STANDBY, "systemctl status app", check=False), "systemctl status names the guard")

    reboot_standby(lab)
    expect(unit_property(lab, STANDBY, "made", "ActiveEnterTimestampMonotonic") == "0", "the guard holds at boot")
    shell(lab, STANDBY, "rm /etc/systemd/system/app.service.d/*; systemctl daemon-reload")
    wait_until("a deleted guard returns", lambda: has_guard(lab, STANDBY, "app"))

    shell(lab, STANDBY, "relevo service override app; systemctl start app")
    wait_status(lab, "manual override")
    wait_status(lab, "where the cluster has not started it")
    time.sleep(1)
    expect(is_active(lab, STANDBY, "app"), "an override permits a start, and the cluster leaves that copy alone")
    shell(lab, STANDBY, "relevo service override app --end")
    wait_until("the copy stops with the override", lambda: running_on(lab, "app") == [ACTIVE])
    wait_status(lab, "manual override", False)

    shell(lab, STANDBY, "systemctl daemon-reexec; systemctl start plain")
    wait_until("the second copy of a plain resource stops", lambda: running_on(lab, "plain") == [ACTIVE])
    expect(unit_property(lab, ACTIVE, "app", "InvocationID") == invocation, "the active copy was never restarted")

    write_file(lab, STANDBY, "/etc/systemd/system/app.service.d/zzz.conf", "[Unit]\nConditionPathExists=\n")
    write_file(lab, STANDBY, "/etc/systemd/system/made.service.d/own.conf", "[Unit]\nConditionPathExists=/missing\n")
    report = shell(lab, STANDBY, "systemctl daemon-reload; relevo doctor", check=False)
    expect("app.service has no effective start guard" in report, "the doctor finds a drop-in that resets the guard")
    expect("ConditionPathExists=/missing" in report, "the guard does not hide the unit's own condition from the doctor")

    shell(lab, ACTIVE, "relevo property set maintenance-mode=true; crm_resource --wait; systemctl stop made")
    wait_status(lab, "systemd may still start it")
    shell(lab, ACTIVE, "systemctl stop relevo-resmgrd; systemctl start made")
    expect(running_on(lab, "made") == [ACTIVE], "the active node keeps its permission in maintenance mode")


def override(lab: Lab) -> None:
    """A copy that an administrator has started still counts after Relevo has been stopped on its node."""
    manage(lab, "app", "app.socket")
    join(lab)
    for ending in ("the node returns", "the administrator confirms the stop"):
        shell(lab, ACTIVE, "relevo resource disable all --wait")
        shell(lab, STANDBY, "relevo service override app; systemctl start app")
        wait_status(lab, "where the cluster has not started it")
        shell(lab, STANDBY, "relevo cluster stop")
        wait_status(lab, "still active on")
        shell(lab, ACTIVE, "relevo resource enable all; crm_resource --wait")
        expect(running_on(lab, "app") == [STANDBY], "the copy keeps running, and the cluster starts no other")
        if ending == "the node returns":
            shell(lab, STANDBY, "relevo cluster start")
        else:
            shell(lab, ACTIVE, "relevo resource delete app; relevo resource create renamed systemd:app; crm_resource --wait")
            expect(running_on(lab, "app") == [STANDBY], "the hold covers the unit under another name")
            shell(lab, ACTIVE, "relevo resource delete renamed")
            manage(lab, "app", "app.socket")
            shell(lab, ACTIVE, "systemctl kill -s KILL relevo-resmgrd")
            wait_until("the resource manager is back",
                       lambda: "still active on" in shell(lab, ACTIVE, "relevo status", check=False), 60, 0.3)
            expect(running_on(lab, "app") == [STANDBY], "a restart of the resource manager keeps the hold")
            shell(lab, STANDBY, "systemctl stop app")
            shell(lab, ACTIVE, f"relevo resource refresh app node={shell(lab, STANDBY, 'uname -n')}")
        wait_status(lab, "still active on", False)
        # After the stop of the copy, the cluster is idle until its node reports that the override has ended.
        copies = wait_until("the service runs in an idle cluster", lambda: copies_when_idle(lab, "app"))
        expect(len(copies) == 1, f"one copy runs after {ending}: {copies}")


def members(lab: Lab) -> None:
    manage(lab, "db", "db@a db-setup db-optional")
    for node in NODES:
        shell(lab, node, "systemctl enable app-part")
    manage(lab, "app", "app.socket app-part")
    join(lab)
    expect(unit_property(lab, ACTIVE, "app-part", "RefuseManualStop") == "no", "the guard permits the direct stop of a member")
    expect(shell(lab, ACTIVE, "wc -l < /run/setups") == "1", "a one-shot member runs once")
    wait_until("a later instance is guarded", lambda: has_guard(lab, STANDBY, "db@later"))

    shell(lab, ACTIVE, f'systemd-run --unit upgrade /usr/bin/python3 -c "{HOLD_LOCK}"')
    wait_until("the package database is locked", lambda: "lock-frontend" in shell(lab, ACTIVE, "lslocks -u"))
    shell(lab, ACTIVE, "systemctl stop db")
    wait_status(lab, "waiting for a package upgrade")
    shell(lab, ACTIVE, "relevo resource refresh db; crm_resource --wait")
    expect(running_on(lab, "db@a") == [], "neither a monitor nor a probe interferes with an upgrade")
    shell(lab, ACTIVE, "systemctl stop upgrade")
    wait_until("the service starts after the upgrade", lambda: running_on(lab, "db@a") == [ACTIVE])
    wait_status(lab, "waiting for a package upgrade", False)
    expect("fail-count" not in shell(lab, ACTIVE, "cibadmin -Q"), "neither the upgrade nor a skipped member counts as a failure")

    shell(lab, ACTIVE, "systemctl kill --signal KILL db@a")
    wait_status(lab, "db@a.service")
    wait_idle(lab, ACTIVE)
    expect(running_on(lab, "db@a") == [ACTIVE], "the cluster recovers a crashed member")

    shell(lab, ACTIVE, "systemctl stop --no-block relevo-resmgrd")
    wait_until("the service moves", lambda: is_active(lab, STANDBY, "db@a"), 60)
    expect(all(unit_property(lab, ACTIVE, unit, "ActiveState") == "inactive" for unit in ("db@a", "db@later", "app.socket")),
           "all members and instances had stopped before")
    shell(lab, ACTIVE, "systemctl start db@a relevo-resmgrd")
    expect(not is_active(lab, ACTIVE, "db@a"), "the old node has lost its permission")

    manage(lab, "stubborn", "stubborn", stop_timeout=6)
    shell(lab, running_on(lab, "stubborn")[0], "relevo node standby")
    wait_status(lab, "some of its processes are still running")
    expect(running_on(lab, "stubborn") == [], "no copy starts beside the remaining processes")


def removal(lab: Lab) -> None:
    for name, units in (("app", "app.socket"), ("made", "made"), ("db", "db@a"), ("worker", "worker"), ("front", "front")):
        manage(lab, name, units)
    join(lab)
    wait_until("the standby is guarded", lambda: has_guard(lab, STANDBY, "app"))
    shell(lab, STANDBY, "systemctl stop relevo-membershipd relevo-resmgrd; systemctl enable app")
    shell(lab, ACTIVE, "cibadmin --delete --xpath \"//primitive[@id='app']\"")
    wait_until("the guard of a deleted resource goes", lambda: not has_guard(lab, ACTIVE, "app.socket"))
    expect(running_on(lab, "app.socket") == [], "the members of a deleted resource stop")
    reboot_standby(lab)
    wait_until("an offline node catches up", lambda: not has_guard(lab, STANDBY, "app"))
    expect(unit_property(lab, STANDBY, "app", "UnitFileState") == "disabled", "a released unit does not start at boot")

    shell(lab, ACTIVE, "relevo resource delete made; crm_resource --wait")
    for node in NODES:
        wait_until("a unit that starts at boot keeps a guard", lambda: "Assert" in shell(lab, node, "systemctl cat made"))
        shell(lab, node, "systemctl daemon-reload; systemctl start made", check=False)
    expect(running_on(lab, "made") == [ACTIVE], "it starts only beside the service that still needs it")
    shell(lab, ACTIVE, "relevo resource disable front --wait; systemctl restart made")
    expect(running_on(lab, "made") == [ACTIVE], "any one dependent permits the start, also an indirect one")

    expect("while the cluster is running" in shell(lab, STANDBY, "relevo service release", check=False), "a node keeps its guards")
    said = shell(lab, ACTIVE, f"relevo cluster node remove {STANDBY}.example.com --force")
    expect("made.service keeps its start guard" in said, "the removal of a node names a guard that remains")
    expect("Assertion failed" in shell(lab, STANDBY, "systemctl start made", check=False), "that guard refuses a start visibly")
    expect(not has_guard(lab, STANDBY, "db@a"), "the other guards are gone")

    shell(lab, ACTIVE, "relevo property set maintenance-mode=true; relevo cluster destroy")
    expect(running_on(lab, "db@a") == running_on(lab, "db@later") == [], "a destroyed node stops its guarded units")
    shell(lab, ACTIVE, "systemctl start db")
    expect(running_on(lab, "db@a") == [ACTIVE], "they can then be started by hand")


def test() -> None:
    need_program("systemctl", "systemd")
    with Lab(2, bare=True, systemd=True) as lab:
        for node in NODES:
            for name, text in UNITS.items():
                write_file(lab, node, f"/etc/systemd/system/{name}", text)
            shell(lab, node, "systemctl daemon-reload")
        shell(lab, ACTIVE, f"relevo vip add {VIP}; relevo resource group add all {VIP}")
        {"guard": guard, "override": override, "members": members, "removal": removal}[sys.argv[1]](lab)


main(test)
