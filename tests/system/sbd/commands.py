"""Tests the commands that enable, change and disable watchdog fencing. No command may reset a node.

usage: commands.py watchdogs|disks
"""
import json
import re
import subprocess
import sys
from typing import Any

from labkit import RELEVO, Lab, expect, main, need_disks, run, wait_until

DISK1, DISK2, DISK3 = (f"/dev/lab-disk{n}" for n in (1, 2, 3))
FILES = "cat /etc/default/sbd /etc/corosync/corosync.conf 2>&1"


def shell(lab: Lab, script: str, node: str = "nodo1", code: int = 0) -> str:
    done = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-ec", f"exec 2>&1; {script}",
               check=False, stdin=subprocess.DEVNULL, timeout=240)
    expect(done.returncode == code, f"{node}: '{script}' exits with {code}\n{done.stdout}".strip())
    return str(done.stdout)


def expect_refusal(lab: Lab, command: str, reason: str) -> None:
    def files() -> list[str]:
        return [lab.sh(node, "sh", "-c", FILES, check=False) for node in lab.nodes()]

    before = files()
    expect(reason in shell(lab, command, code=1) and files() == before, f"it names '{reason}' and changes no file")


def column(lab: Lab, name: str) -> list[Any]:
    return [node[name] for node in json.loads(lab.sh("nodo1", "relevo", "fencing", "--json"))["nodes"]]


def authenticate(lab: Lab) -> None:
    for node in lab.nodes():
        shell(lab, "echo hacluster:secret | chpasswd", node)
    shell(lab, "pcs host auth -u hacluster -p secret " + " ".join(f"nodo{n} addr=172.31.0.1{n}" for n in (1, 2, 3)))


def setup_selects_fencing(lab: Lab) -> None:
    setup = "pcs cluster setup test nodo1 nodo2 nodo3"
    expect_refusal(lab, "pcs cluster setup test nodo1 nodo2 --fencing=watchdog", "auto_tie_breaker")
    expect_refusal(lab, f"{setup} quorum last_man_standing=1 --fencing=watchdog", "last_man_standing")
    expect_refusal(lab, f"{setup} addr=172.31.0.99", "172.31.0.99")
    shell(lab, "mv /dev/watchdog /dev/hidden", "nodo3")
    expect_refusal(lab, f"{setup} --fencing=watchdog", "no watchdog was found on nodo3")
    expect("was not enabled" in shell(lab, setup), "setup says why it did not enable watchdog fencing")
    shell(lab, "mv /dev/hidden /dev/watchdog", "nodo3")
    expect("not in use" in shell(lab, f"{setup} --force --fencing=none; pcs stonith sbd status"), "'none' is honored")
    expect("takeover time" in shell(lab, f"{setup} --force --start"), "setup prints the takeover time")
    expect(column(lab, "state") == ["armed"] * 3, "three nodes are armed by default")
    shell(lab, "pcs resource create service ocf:pacemaker:Dummy --wait=60; relevo fencing")
    expect(column(lab, "method") == ["watchdog"] * 3, "a resource runs without a fence device")


def administration_keeps_fencing(lab: Lab) -> None:
    expect_refusal(lab, "pcs cluster node remove nodo3", "auto_tie_breaker")
    expect_refusal(lab, "pcs stonith sbd disable", "--force")
    shell(lab, "relevo fencing pause --for 25h", code=2)
    for command, state in (("fencing pause --for 30m", "paused"), ("fencing resume", "armed"), ("cluster renew", "armed"),
                           ("stonith sbd disable --force", "disabled")):
        shell(lab, f"relevo {command}")
        expect(column(lab, "state") == [state] * 3, f"all watchdogs are {state}")


def unsafe_settings_are_refused(lab: Lab) -> None:
    enable = "pcs stonith sbd enable"
    expect_refusal(lab, f"{enable} watchdog=/dev/zero@nodo2", "nodo2: ")
    expect_refusal(lab, f"{enable} device=/a device=/b device=/c device=/d", "at most 3")
    shell(lab, "pcs property set no-quorum-policy=ignore")
    expect_refusal(lab, enable, "no-quorum-policy")
    shell(lab, "pcs property unset no-quorum-policy")
    shell(lab, "mount --bind -o ro /etc/default /etc/default", "nodo3")
    expect_refusal(lab, f"{enable} SBD_WATCHDOG_TIMEOUT=8", "nodo3: ")
    shell(lab, "umount /etc/default; pcs cluster stop", "nodo3")
    expect_refusal(lab, enable, "nodo3 is offline")
    shell(lab, "pcs cluster start nodo3")
    wait_until("nodo3 joins", lambda: lab.votes("nodo1") == 3)
    shell(lab, f"{enable} SBD_WATCHDOG_TIMEOUT=8; pcs stonith sbd config")
    expect(column(lab, "timeout_ms") == [8000] * 3, "a running cluster is armed without a restart")
    expect_refusal(lab, "pcs property set stonith-watchdog-timeout=8s", "stonith-watchdog-timeout")
    shell(lab, "pcs property set stonith-watchdog-timeout=9s")
    expect_refusal(lab, f"{enable} SBD_WATCHDOG_TIMEOUT=9", "stonith-watchdog-timeout")


def two_nodes_need_a_disk(lab: Lab) -> None:
    setup, enable = "pcs stonith sbd device setup --yes allocate-timeout=1", "pcs stonith sbd enable"
    shell(lab, f"pcs cluster setup test nodo1 nodo2; {setup} device={DISK1}; {setup} device={DISK2} msgwait-timeout=20")
    expect_refusal(lab, enable, "arbiter")
    expect_refusal(lab, f"{enable} device={DISK3}", "no SBD header")
    expect_refusal(lab, f"{enable} device={DISK1} device={DISK2}", "different timeouts")
    expect_refusal(lab, f"{enable} device={DISK1} device={DISK2}@nodo2", "different UUIDs")
    shell(lab, f"{enable} device={DISK1}; pcs cluster start --all")
    wait_until("both nodes are fenced by disk", lambda: column(lab, "method") == ["disk"] * 2, 60, 0.5)
    shell(lab, "pcs resource create service ocf:pacemaker:Dummy --wait=60")
    status = shell(lab, "pcs stonith sbd status --full")
    expect("nodo2: YES | YES | YES" in status and "nodo2\tclear" in status and "msgwait" in status, "the status is complete")
    expect_refusal(lab, f"{setup} device={DISK1}", "in use")


def device_without_parameters_starts(lab: Lab) -> None:
    """crmsh creates fence_sbd without `devices`, which stands for the disks in SBD_DEVICE."""
    shell(lab, """cibadmin --create --scope resources --xml-text '<primitive id="disk" class="stonith" type="fence_sbd"/>'""")
    status = shell(lab, "crm_resource --wait; crm_mon --one-shot; pcs stonith status")
    expect(re.search(r"disk\s.*Started", status) and "Failed" not in status, "fence_sbd starts without parameters")
    shell(lab, "pcs stonith delete disk --force")


def disks_and_nodes_change_online(lab: Lab) -> None:
    expect_refusal(lab, f"crm sbd device remove {DISK1}", "last SBD device")
    expect_refusal(lab, "crm sbd configure msgwait-timeout=5", "must be longer")
    shell(lab, f"crm sbd device add {DISK3} --force")
    expect(column(lab, "usable_disks") == [2, 2], "both nodes use the new disk")
    shell(lab, f"crm sbd device remove {DISK1}; crm sbd configure watchdog-timeout=7; crm sbd configure show")
    expect_refusal(lab, f"pcs cluster node add nodo3 device={DISK2}", "different UUIDs")
    shell(lab, "pcs cluster node add nodo3 --start; crm sbd status")
    expect(column(lab, "timeout_ms") == [7000] * 3 and column(lab, "disks") == [1] * 3, "a new node gets the settings")
    shell(lab, f"pcs cluster node remove nodo3; pcs stonith create disk fence_sbd devices={DISK3} --force")
    expect("fence_sbd" not in shell(lab, "crm sbd purge --force; pcs stonith config"), "purge deletes the fence device")


def test() -> None:
    has_disks = sys.argv[1] == "disks"
    if has_disks:
        need_disks()
    with Lab(nodes=3, bare=True, watchdog=1, disks=3 if has_disks else 0) as lab:
        authenticate(lab)
        if has_disks:
            two_nodes_need_a_disk(lab)
            device_without_parameters_starts(lab)
            disks_and_nodes_change_online(lab)
        else:
            setup_selects_fencing(lab)
            administration_keeps_fencing(lab)
            unsafe_settings_are_refused(lab)
        shell(lab, "pcs cluster destroy --all")
        for node in lab.nodes():
            shell(lab, "grep -x inactive /sys/class/watchdog/watchdog0/state", node)
        expect(not any(lab.resets().values()), "no node was reset")


if __name__ == "__main__":
    main(test)
