"""Runs a one-node cluster with the kernel's softdog and i6300esb drivers. debian_watchdog.sh starts it in QEMU.

Warning: this test loads kernel modules and resets its host. It refuses to run outside that guest.
"""
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

from labkit import BIN, RELEVO, expect, main, run, wait_until

TIMEOUT = 12  # An emulated processor is slow.


def relevo(command: str) -> str:
    output: str = run(RELEVO, *command.split(), timeout=300).stdout
    print(f"$ relevo {command}\n{output}", end="", flush=True)
    return output


def sysfs(name: str) -> str:
    return Path("/sys/class/watchdog/watchdog0", name).read_text().strip()


def prepare_host() -> None:
    run("sh", "-ec", "hostname guest; ip link add eth0 type veth; ip addr add 192.0.2.1/24 dev eth0;"
        "mkdir -p /var/log/corosync; ip link set eth0 up; ip link set veth0 up; rm -rf /etc/corosync; echo 192.0.2.1 guest >> /etc/hosts")
    for users in ("relevo", "relevo-hostd"):
        run("systemd-sysusers", Path(f"packaging/systemd/{users}.sysusers").resolve())
    subprocess.Popen([f"{BIN}/relevo-hostd"], stdin=subprocess.DEVNULL)
    wait_until("relevo-hostd listens", Path("/run/relevo-hostd/hostd.sock").exists, 120, 1)


def setup_loads_softdog() -> None:
    relevo("cluster setup test guest addr=192.0.2.1 --fencing=softdog")
    expect((sysfs("identity"), sysfs("state")) == ("Software Watchdog", "inactive"), "setup probes softdog and stops it")
    expect(Path("/etc/modules-load.d/relevo-softdog.conf").exists(), "softdog is loaded at boot")
    relevo("stonith sbd disable --force")
    run("busybox", "rmmod", "softdog")


def busy_watchdog_is_refused() -> None:
    expect("/dev/watchdog0" in relevo("stonith sbd watchdog list") and sysfs("state") == "inactive",
           "listing the watchdog does not start it")
    with open("/dev/watchdog0", "wb", buffering=0) as device:
        refused = run(RELEVO, "stonith", "sbd", "enable", check=False)
        device.write(b"V")
    expect(refused.returncode == 1 and f"process {os.getpid()}" in refused.stderr, f"the holder is named: {refused.stderr}")


def commands_arm_and_disarm() -> None:
    relevo(f"stonith sbd enable SBD_WATCHDOG_TIMEOUT={TIMEOUT}")
    # The supervisor's time limits are too short for an emulated processor, so the test starts the daemons itself.
    for daemon, socket in (("membershipd", "membership"), ("resmgrd", "resmgr")):
        subprocess.Popen([f"{BIN}/relevo-{daemon}"], stdin=subprocess.DEVNULL)
        wait_until(f"relevo-{daemon} listens", Path(f"/run/relevo/{socket}.sock").exists, 120, 1)
    wait_until("the daemon starts the watchdog", lambda: sysfs("state") == "active", 120, 0.5)
    for command, state in (("fencing pause --for 10m", "inactive"), ("fencing resume", "active")):
        relevo(command)
        wait_until(f"the watchdog is {state} after '{command}'", lambda: sysfs("state") == state, 60, 0.5)
    relevo("resource create service ocf:pacemaker:Dummy --wait=120")
    time.sleep(2 * TIMEOUT)
    node = json.loads(relevo("fencing --json"))["nodes"][0]
    expect((node["driver"], node["grade"], node["timeout_ms"]) == (sysfs("identity"), "best effort", 1000 * TIMEOUT)
           and sysfs("timeout") == str(TIMEOUT), "the guest survives, and the status matches the driver")


def hung_daemons_cause_a_reset() -> None:
    for name in Path("/proc").glob("[0-9]*/comm"):
        if name.read_text().startswith("relevo"):
            os.kill(int(name.parent.name), signal.SIGSTOP)
    for second in range(TIMEOUT + 2):
        print(f"waiting for the reset: {second} s", flush=True)
        time.sleep(1)
    raise AssertionError("the watchdog did not reset the guest")


def test() -> None:
    if "relevo.test_guest" not in Path("/proc/cmdline").read_text().split():
        sys.exit("This test resets its host. Run it with tests/system/keepalived/debian_watchdog.sh.")
    prepare_host()
    setup_loads_softdog()
    run("busybox", "modprobe", "i6300esb", "heartbeat=300")
    busy_watchdog_is_refused()
    commands_arm_and_disarm()
    hung_daemons_cause_a_reset()


if __name__ == "__main__":
    main(test)
