#!/usr/bin/env python3
"""Tests that a service waits for no fixed time, and what the commands say about its units.

Usage: quick_recovery.py start|kill|jobs|reports
"""
import json
import sys
import time

from labkit import VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import is_active, shell, unit_property, wait_idle, write_file

NODES = ("nodo1", "nodo2")
FIRST = NODES[0]
DAEMON = "[Service]\nExecStart=/bin/sleep infinity\n"
UNITS = {
    "cache.service": "[Service]\nExecStart=/bin/sh -c 'echo >> /run/starts; test -e /run/broken || exec sleep infinity; sleep 1; exit 3'\n",
    "worker.service": DAEMON,
    "front.service": DAEMON,
    "setup.service": "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n",
    "hung.service": "[Service]\nExecStart=/bin/sh -c 'trap \"\" TERM; exec sleep infinity'\nTimeoutStopSec=8s\n"
                    "ExecStopPost=/bin/sh -c 'sleep 1; echo $$SERVICE_RESULT > /run/stop-result'\n",
    "slow.service": DAEMON + "ExecStop=/bin/sh -c 'while [ -e /run/hold-stop ]; do sleep 0.1; done; echo slow >> /var/stopped'\n",
    "late.service": DAEMON + "ExecStop=/bin/sh -c 'sleep 1; echo late >> /var/stopped'\n",
    "mailer.service": DAEMON + "[Install]\nWantedBy=front.service\n",
}
HOLD_LOCK = "import fcntl, time; file = open('/var/lib/dpkg/lock-frontend', 'w'); fcntl.lockf(file, fcntl.LOCK_EX); time.sleep(300)"


def active_and_standby(lab: Lab, unit: str) -> tuple[str, str]:
    return NODES if is_active(lab, FIRST, unit) else (NODES[1], FIRST)


def start(lab: Lab) -> None:
    for node in NODES:
        shell(lab, node, "touch /run/broken")
    said = shell(lab, FIRST, f"relevo service add cache setup --name shop --vip {VIP} || echo FAILED")
    expect("FAILED" in said and "cache.service" in said, "an addition fails if its first unit exits after a second")
    for node in NODES:
        shell(lab, node, "rm /run/broken")
    shell(lab, FIRST, f"relevo service add cache worker front --name shop --vip {VIP}")
    active, standby = active_and_standby(lab, "front")
    first, last = (int(unit_property(lab, active, unit, "ExecMainStartTimestampMonotonic")) for unit in ("cache", "front"))
    expect(0 < last - first < 3e6, "the units start in order, and none waits for the settle time of another")

    shell(lab, standby, "touch /run/broken; : > /run/starts")
    said = shell(lab, FIRST, f"relevo service move shop {standby} || echo FAILED")
    expect("FAILED" in said, f"a move fails if the first unit exits after a second: {said}")
    wait_idle(lab, FIRST)
    expect(shell(lab, standby, "wc -l < /run/starts") == "1", "the unit is not restarted on that node")
    expect('name="fail-count-shop-cache#start_0" value="INFINITY"' in shell(lab, FIRST, "cibadmin -Q -o status"), "it counts as a failed start")
    expect("stopped immediately after starting (exit code 3)" in shell(lab, FIRST, "relevo status"), "the status has the cause")
    expect(is_active(lab, active, "front") and not is_active(lab, standby, "front"), "the service runs on the other node")

    process = unit_property(lab, active, "worker", "MainPID")
    shell(lab, active, "systemctl kill -s KILL worker")
    wait_until("a later crash restarts the unit on its node", lambda: unit_property(lab, active, "worker", "MainPID") not in ("0", process))


def kill(lab: Lab) -> None:
    for node in NODES:
        shell(lab, node, "touch /run/ready")
    said = shell(lab, FIRST, f"relevo service add hung --vip {VIP} --check 'file /run/ready'")
    expect("has not stopped within 10s" in said and "relevo-kill-after" in shell(lab, FIRST, "relevo export"), "a new service has the delay")
    shell(lab, FIRST, "relevo resource meta hung relevo-kill-after=2s")
    standby, active = active_and_standby(lab, "hung")
    shell(lab, FIRST, f"relevo service move hung {active}")
    expect(shell(lab, standby, "cat /run/stop-result") == "timeout", "a planned stop lasts as long as systemd allows")

    shell(lab, active, "rm /run/ready")
    wait_until("the service fails over", lambda: is_active(lab, standby, "hung"), 60, 0.3)
    expect(shell(lab, active, "cat /run/stop-result") == "signal", "the stop after a failed check kills the unit, but not ExecStopPost=")
    expect("Sending SIGKILL" in shell(lab, active, "journalctl -u relevo-resmgrd"), "the log says so")
    expect("#stop_0" not in shell(lab, FIRST, "cibadmin -Q -o status"), "the stop has not failed")
    shell(lab, FIRST, "relevo service update hung --stop-timeout 5min")
    expect("relevo-kill-after" not in shell(lab, FIRST, "relevo export"), "--stop-timeout removes the delay")


def jobs(lab: Lab) -> None:
    shell(lab, FIRST, f"relevo service add slow late --name shop --vip {VIP}")
    node, _ = active_and_standby(lab, "slow")
    shell(lab, node, "touch /run/hold-stop; systemctl restart --no-block slow")
    wait_until("the unit has a job", lambda: unit_property(lab, node, "slow", "ActiveState") == "deactivating")
    for daemons in (["relevo-resmgrd"], ["relevo-membershipd", "relevo-resmgrd"]):
        process = unit_property(lab, node, "relevo-resmgrd", "MainPID")
        shell(lab, node, f"systemctl kill --kill-who=main -s KILL {' '.join(daemons)}")
        deadline = time.monotonic() + 5
        while unit_property(lab, node, "relevo-resmgrd", "MainPID") in ("0", process) or not is_active(lab, node, "relevo-resmgrd"):
            if time.monotonic() > deadline:
                raise AssertionError(f"the restart after a crash of {daemons} waits: {shell(lab, node, 'systemctl list-jobs')}")
    shell(lab, node, "rm /run/hold-stop")
    wait_until("the service runs", lambda: "running on" in shell(lab, FIRST, "relevo service list", check=False), 90, 0.5)
    wait_idle(lab, FIRST)

    # Release 0.4.0 has written this ordering.
    node, _ = active_and_standby(lab, "slow")
    shell(lab, node, "sed -i s/relevo-units.target/relevo-resmgrd.service/ /run/systemd/system/slow.service.d/zz-relevo.conf;"
                     "systemctl daemon-reload")
    wait_until("a monitor replaces the direct ordering", lambda: "relevo-resmgrd" not in unit_property(lab, node, "slow", "Before"), every=0.5)
    shell(lab, node, "rm -f /var/stopped; systemctl --no-block poweroff", check=False)
    wait_until("the resource manager ends", lambda: lab.pid_of(node, "relevo-resmgrd") is None, 60)
    lab.lab("power-off", node, check=False)
    lab.lab("power-on", node)
    expect(shell(lab, node, "cat /var/stopped").split() == ["late", "slow"], "at shutdown, the units stop in the cluster's order")


def reports(lab: Lab) -> None:
    for node in NODES:
        shell(lab, node, "systemctl enable mailer")
    said = shell(lab, FIRST, f"relevo service add front --vip {VIP}")
    command = "relevo service update front --add-unit mailer"
    expect("starts mailer.service" in said and command in said, "the addition names a unit that does not stop with the service")
    expect("does not stop with it" not in shell(lab, FIRST, command), "its command ends the warning")
    standby, active = active_and_standby(lab, "front")
    shell(lab, FIRST, f"relevo service move front {active}")
    expect(is_active(lab, active, "mailer") and not is_active(lab, standby, "mailer"), "the unit then moves with the service")

    shell(lab, active, f'systemd-run --unit upgrade /usr/bin/python3 -c "{HOLD_LOCK}"')
    wait_until("the package database is locked", lambda: "lock-frontend" in shell(lab, active, "lslocks -u"))
    shell(lab, active, "systemctl stop front")
    waiting = f"waiting for a package upgrade on {active}"
    wait_until("the list shows the wait", lambda: f"{VIP}: {waiting}" in shell(lab, FIRST, "relevo service list"), every=0.3)
    on_terminal = shell(lab, FIRST, "script -qc 'relevo status' /dev/null < /dev/null")
    expect(f"{VIP}: {waiting}" in on_terminal, "the line of the service in the status shows it too")
    listed = json.loads(shell(lab, FIRST, "relevo service list --json"))[0]
    expect((listed["state"], listed["waiting_for_upgrade"]) == ("degraded", ["front.service"]), "the JSON output names the unit")
    shell(lab, active, "systemctl stop upgrade")
    wait_until("the service runs again", lambda: f"running on {active}" in shell(lab, FIRST, "relevo service list"), every=0.3)


def test() -> None:
    need_program("systemctl", "systemd")
    with Lab(2, bare=True, systemd=True) as lab:
        for node in NODES:
            for name, text in UNITS.items():
                write_file(lab, node, f"/etc/systemd/system/{name}", text)
            shell(lab, node, "systemctl daemon-reload")
        invitation = shell(lab, FIRST, f"relevo vip add {VIP}").splitlines()
        shell(lab, NODES[1], next(line for line in invitation if line.startswith("relevo vip join")))
        wait_idle(lab, FIRST)
        {"start": start, "kill": kill, "jobs": jobs, "reports": reports}[sys.argv[1]](lab)


main(test)
