"""What happens to a pending fence, with real daemons and Debian's unmodified fence_ipmilan.

A shell script replaces ipmitool. It never cuts the power, so a fenced node keeps running, as it does after storage fencing.
"""
import argparse
import json
import os
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from lab_hosts import full_name, read_text
from labkit import Lab, expect, main, wait_until
from skips import need_program

TARGET = "nodo3"  # the only node that the device can fence
PEERS = ("nodo1", "nodo2")
MANAGER = "relevo-resmgrd"
IPMITOOL = """#!/bin/sh
case "$*" in
  *"power off") touch /run/board.called; while [ -e /run/board.hold ]; do sleep 0.1; done; touch /run/board.off ;;
  *"power on") rm -f /run/board.off ;;
  *"power status") if [ -e /run/board.off ]; then echo "Chassis Power is off"; else echo "Chassis Power is on"; fi ;;
esac
"""


def pcs(lab: Lab, *words: str) -> None:
    lab.sh(PEERS[0], "pcs", *words)


def is_pending(lab: Lab, node: str) -> bool:
    """Returns whether the node knows of a pending fence of the target."""
    fences = json.loads(lab.sh(node, "relevo", "status", "--json"))["fences"]
    return any(fence["target"] == full_name(TARGET) and fence["state"] == "pending" for fence in fences)


def callers(lab: Lab) -> list[str]:
    """Returns the nodes that have told the board to power the target off."""
    return [node for node in PEERS if lab.sh(node, "ls", "/run/board.called", check=False)]


def host(lab: Lab, node: str) -> dict:
    return next(entry for entry in lab.status()["nodes"] if entry["name"] == node)


def agent_processes(lab: Lab, node: str) -> list[int]:
    """Returns the processes of fence_ipmilan and of the ipmitool that it has started."""
    return [pid for pid in host(lab, node)["pids"] if "ipmi" in read_text(f"/proc/{pid}/cmdline")]


def wait_for_all_nodes(lab: Lab) -> None:
    def online(node: str) -> int:
        return lab.sh(node, "crm_mon", "-1", "--output-as=xml", check=False).count(' online="true"')
    wait_until("all nodes are online", lambda: all(online(node) == lab.count for node in lab.nodes()), 60, 0.2)


def prepare_device(lab: Lab, delay: int = 0, hold: bool = False) -> None:
    """Sets the device's delay. With `hold`, a request to power off blocks until release_device() is called."""
    for node in PEERS:
        lab.sh(node, "sh", "-c", "rm -f /run/board.*" + ("; touch /run/board.hold" if hold else ""))
    pcs(lab, "stonith", "update", "ipmi", f"pcmk_delay_base={delay}s")
    lab.sh(PEERS[0], "crm_resource", "--wait")


def release_device(lab: Lab) -> None:
    for node in PEERS:
        lab.sh(node, "rm", "-f", "/run/board.hold")


def restart_target(lab: Lab) -> None:
    lab.lab("power-off", TARGET, check=False)  # the host may be off
    lab.lab("power-on", TARGET)
    wait_for_all_nodes(lab)


def target_returns(lab: Lab) -> None:
    prepare_device(lab, delay=120)
    lab.lab("partition", "1,2:3")
    wait_until("the fence is pending", lambda: is_pending(lab, PEERS[0]))
    lab.lab("heal")
    wait_until("the fence of a node that has returned is cancelled", lambda: not is_pending(lab, PEERS[0]), 15)
    wait_for_all_nodes(lab)
    expect(not callers(lab), "a fence is cancelled when its target returns during the delay")


def quorum_lost(lab: Lab) -> None:
    delay = 5
    prepare_device(lab, delay)
    # A node stops a managed device when it loses quorum. That stop could drop the call, and hide a missing cancellation.
    pcs(lab, "resource", "meta", "ipmi", "is-managed=false")
    lab.lab("partition", "1,2:3")
    wait_until("the fence is pending", lambda: is_pending(lab, PEERS[0]))
    lab.lab("partition", "1:2:3")
    time.sleep(delay + 2)
    expect(not callers(lab), "a node that loses quorum during the delay does not call the device")
    lab.lab("heal")
    wait_for_all_nodes(lab)
    pcs(lab, "resource", "meta", "ipmi", "is-managed=")


def running_agent(lab: Lab) -> None:
    """An administrator confirms a fence while its agent hangs. That agent must not power the node off after it has rejoined."""
    prepare_device(lab, hold=True)
    lab.lab("power-off", TARGET)
    caller = wait_until("the device is called", lambda: callers(lab))[0]
    pcs(lab, "stonith", "confirm", full_name(TARGET), "--force")
    expect(len(agent_processes(lab, caller)) >= 2, "the fence agent and its child process run while the target is down")
    lab.lab("power-on", TARGET)
    wait_for_all_nodes(lab)
    sentence = "the fence agent and its child process are killed when the target rejoins"
    expect(wait_until(sentence, lambda: not agent_processes(lab, caller), 10), sentence)


def slow_device(lab: Lab) -> None:
    """A stop that waited behind the fence call would time out, and the node that runs the agent would be fenced."""
    prepare_device(lab, hold=True)
    with ThreadPoolExecutor(1) as pool:
        fence = pool.submit(pcs, lab, "stonith", "fence", full_name(TARGET))
        try:
            caller = wait_until("the device is called", lambda: callers(lab))[0]
            other = next(node for node in PEERS if node != caller)
            pcs(lab, "node", "standby", full_name(caller))
            wait_until("the device resource moves while the fence agent runs",
                       lambda: full_name(other) in lab.sh(other, "crm_resource", "--locate", "-r", "ipmi"), 15)
            expect(is_pending(lab, other), "the stop of a fence device does not wait for a fence call")
        finally:
            release_device(lab)
        fence.result()
    pcs(lab, "node", "unstandby", "--all")
    restart_target(lab)


def reaction_stop(lab: Lab) -> None:
    prepare_device(lab)
    pcs(lab, "stonith", "fence", full_name(TARGET))
    wait_until("the resource manager of the fenced node exits and is not restarted",
               lambda: not lab.pid_of(TARGET, MANAGER) and not lab.supervisors(TARGET), 10)
    expect(host(lab, TARGET)["power"] == "on", "by default, a fenced node that still runs leaves the cluster and does not reboot")
    lab.sh(TARGET, "relevo", "cluster", "start")
    wait_for_all_nodes(lab)


def reaction_panic(lab: Lab) -> None:
    # In a PID namespace other than the initial one, reboot(2) only kills the first process of that namespace.
    # This check keeps a change of the lab from turning the test into a reboot of the machine.
    own = os.readlink("/proc/self/ns/pid")
    expect(all(os.readlink(f"/proc/{lab.pid_of(node, MANAGER)}/ns/pid") != own for node in lab.nodes()),
           "each resource manager runs in the PID namespace of its lab host")
    prepare_device(lab)
    pcs(lab, "property", "set", "fence-reaction=panic")
    pcs(lab, "stonith", "fence", full_name(TARGET))
    # A lab host that reboots stays off.
    wait_until("the fenced node reboots", lambda: host(lab, TARGET)["power"] == "off", 10)
    expect(all(host(lab, node)["power"] == "on" for node in PEERS), "with fence-reaction=panic, only the fenced node reboots")


# reaction_panic is the last case, because it leaves the target off.
CASES: list[Callable[[Lab], None]] = [target_returns, quorum_lost, running_agent, slow_device, reaction_stop, reaction_panic]


def test() -> None:
    names = [case.__name__ for case in CASES]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="CASE", help="run only these cases: " + " ".join(names))
    options = parser.parse_args()
    need_program("fence_ipmilan", "fence-agents")
    with Lab(nodes=3) as lab:
        for node in lab.nodes():
            lab.sh(node, "sh", "-ec", 'printf %s "$1" > /etc/ipmitool; chmod +x /etc/ipmitool', "-", IPMITOOL)
        # No timeout may end a call that the test holds. The board leaves the target running, as a network fence does.
        pcs(lab, "stonith", "create", "ipmi", "fence_ipmilan", "ip=127.0.0.1", "ipmitool_path=/etc/ipmitool", "power_wait=0",
            "stonith_status_sleep=0", "disable_timeout=true", "pcmk_reboot_timeout=300s", f"pcmk_host_list={full_name(TARGET)}",
            "network_fencing=true", "--force")
        pcs(lab, "constraint", "location", "ipmi", "avoids", full_name(TARGET))
        pcs(lab, "property", "set", "stonith-enabled=true")
        for case in CASES:
            if case.__name__ in options.only:
                began = time.monotonic()
                case(lab)
                print(f"     {case.__name__}: {time.monotonic() - began:.1f} s")


main(test)
