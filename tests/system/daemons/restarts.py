"""The resource manager dies and restarts, with fencing on: nothing runs twice, nothing is disturbed, no node is fenced."""
import json
import os
import re
import signal
import time

from labkit import VIP, Lab, expect, main, wait_until
from skips import skip

MANAGER = "relevo-resmgrd"
STATEFUL = "/usr/lib/ocf/resource.d/pacemaker/Stateful"
# An init script, because the lab's nodes have their own /etc. Each action waits while a file /run/hold-ACTION exists.
# Like a real service's script, it does its work at the end.
SERVICE = """#!/bin/sh
echo $1 >>/run/slow.calls
while [ -e /run/hold-$1 ]; do sleep 0.1; done
case $1 in
  start) touch /run/slow.running ;;
  stop) rm -f /run/slow.running ;;
  status) [ -e /run/slow.running ] || exit 3 ;;
esac
"""


def full(node: str) -> str:
    return f"{node}.example.com"


def read(lab: Lab, node: str, path: str) -> str:
    return lab.sh(node, "cat", path, check=False)


def calls(lab: Lab, node: str) -> list[str]:
    return read(lab, node, "/run/slow.calls").split()


def holders(lab: Lab) -> list[str]:
    return [node for node in lab.nodes() if lab.sh(node, "ls", "/run/slow.running", check=False)]


def logs(lab: Lab) -> str:
    return "".join(read(lab, node, "/var/log/relevo/resmgrd.log") for node in lab.nodes())


def changes(lab: Lab) -> int:
    """Counts the log lines about a resource that was stopped, started, promoted or demoted."""
    text = logs(lab)
    return len(re.findall(r"\b(VIP|slow|db) (stopped|started|promoted|demoted) on ", text))


def wait_idle(lab: Lab) -> None:
    lab.sh("nodo1", "crm_resource", "--wait")


def restart(lab: Lab, nodes: list[str], how: signal.Signals = signal.SIGKILL) -> None:
    """Sends the signal to the resource managers and waits until their successors have joined."""
    def joins(node: str) -> int:
        return read(lab, node, "/var/log/relevo/resmgrd.log").rpartition("connected to the membership")[2].count("in sync with")

    def starts(node: str) -> int:
        return read(lab, node, "/var/log/relevo/resmgrd.log").count("connected to the membership")

    before = {node: starts(node) for node in nodes}
    for pid in [lab.pid_of(node, MANAGER) for node in nodes]:
        os.kill(pid, how)
    wait_until("the resource managers are back", lambda: all(starts(n) > before[n] and joins(n) for n in nodes))


def interrupted_start(lab: Lab) -> None:
    lab.sh("nodo1", "touch", "/run/hold-start")
    lab.sh("nodo1", "pcs", "resource", "create", "slow", "lsb:slow", "op", "monitor", "interval=60s", "timeout=60s", "--disabled")
    lab.sh("nodo1", "pcs", "constraint", "location", "slow", "prefers", f"{full('nodo1')}=10")
    lab.sh("nodo1", "pcs", "resource", "enable", "slow")
    wait_until("the start runs", lambda: "start" in calls(lab, "nodo1"))
    lab.sh("nodo1", "pcs", "constraint", "location", "slow", "prefers", f"{full('nodo2')}=100")
    restart(lab, ["nodo1"])
    wait_until("the service runs on nodo2", lambda: "nodo2" in holders(lab))
    lab.sh("nodo1", "rm", "/run/hold-start")
    time.sleep(0.5)  # an agent that had survived would finish now
    expect(holders(lab) == ["nodo2"], "an interrupted start does not leave a second copy")
    expect(calls(lab, "nodo1")[-2:] == ["start", "stop"], "the service was stopped where its start was interrupted")


def interrupted_stop(lab: Lab) -> None:
    lab.sh("nodo2", "touch", "/run/hold-stop")
    lab.sh("nodo1", "pcs", "constraint", "location", "slow", "prefers", f"{full('nodo3')}=1000")
    wait_until("the stop runs", lambda: "stop" in calls(lab, "nodo2"))
    restart(lab, ["nodo2"])
    wait_until("the stop is repeated", lambda: calls(lab, "nodo2").count("stop") == 2)
    expect(holders(lab) == ["nodo2"], "the service does not start elsewhere during the repeated stop")
    lab.sh("nodo2", "rm", "/run/hold-stop")
    wait_until("the service runs on nodo3", lambda: holders(lab) == ["nodo3"])


def all_restart_with_a_slow_probe(lab: Lab) -> None:
    lab.sh("nodo1", "pcs", "constraint", "colocation", "add", "VIP", "with", "slow")
    lab.sh("nodo1", "pcs", "constraint", "order", "slow", "then", "VIP")
    lab.sh("nodo1", "crm_attribute", "-l", "reboot", "-n", "mark", "-v", "7")
    wait_idle(lab)
    lab.wait_owner("nodo3")
    before = changes(lab)
    lab.sh("nodo3", "touch", "/run/hold-status")
    restart(lab, lab.nodes())
    time.sleep(3)  # longer than a lease
    expect(lab.owners() == ["nodo3"], "the address stays while a probe runs")
    lab.sh("nodo3", "rm", "/run/hold-status")
    wait_idle(lab)
    expect(changes(lab) == before, "a restart of all resource managers stops and demotes nothing")
    expect(lab.sh("nodo2", "crm_attribute", "-N", full("nodo1"), "-l", "reboot", "-n", "mark", "-Gq").strip() == "7",
           "a transient attribute survives")


def crash_loop(lab: Lab) -> None:
    def troubles(node: str) -> str:
        return " ".join(json.loads(lab.sh(node, "relevo", "cluster", "status", "--json"))["troubles"])

    expect("safe mode" not in logs(lab), "SIGKILL does not lead to safe mode")
    lab.sh("nodo1", "pcs", "resource", "meta", "slow", "priority=1")
    wait_idle(lab)
    before = changes(lab)
    for _ in range(3):
        restart(lab, lab.nodes(), signal.SIGSEGV)
    wait_until("all nodes report safe mode", lambda: troubles("nodo1").count("safe mode") == 3)
    expect("safe mode" in lab.sh("nodo2", "pcs", "status"), "'pcs status' reports safe mode")
    lab.sh("nodo3", "rm", "/run/slow.running")
    lab.sh("nodo1", "pcs", "resource", "refresh", "slow")
    time.sleep(2.5)  # longer than a lease
    expect(lab.owners() == ["nodo3"] and holders(lab) == [] and changes(lab) == before, "the address stays, and nothing is recovered")
    lab.sh("nodo2", "relevo", "undo")
    wait_until("the cluster recovers the service after the undo", lambda: holders(lab) == ["nodo3"])
    wait_until("safe mode has ended", lambda: "safe mode" not in troubles("nodo1"))
    wait_idle(lab)


def stop_without_membership(lab: Lab) -> None:
    expect("being fenced" not in logs(lab), "no node was fenced")
    lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=false")
    lab.sh("nodo1", "corosync-cfgtool", "-H")
    wait_until("the agent stops its instance and clears its promotion score",
               lambda: not lab.sh("nodo1", "sh", "-c", "ls /run/Stateful-* /run/resource-agents/Stateful-*", check=False), 15)
    wait_until("the resource manager exits", lambda: not lab.pid_of("nodo1", MANAGER) and not lab.supervisors("nodo1"), 15)
    lab.sh("nodo1", "pcs", "cluster", "stop")  # succeeds on a stopped node
    lab.sh("nodo1", "relevo", "cluster", "start")
    wait_until("the node is back", lambda: "mark" not in (text := lab.sh("nodo1", "crm_mon", "-1A", check=False)) and text.count("master-db") == 3)


def test() -> None:
    if not os.path.exists(STATEFUL):
        skip(f"{STATEFUL} is not installed")
    with Lab(nodes=3, vip=f"{VIP}/16") as lab:
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", 'printf %s "$1" >/etc/init.d/slow; chmod +x /etc/init.d/slow', "sh", SERVICE)
        lab.sh("nodo1", "pcs", "stonith", "create", "power", "fence_relevo_lab")
        lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=true")
        lab.sh("nodo1", "pcs", "resource", "create", "db", "ocf:pacemaker:Stateful", "promotable", "--wait")
        interrupted_start(lab)
        interrupted_stop(lab)
        all_restart_with_a_slow_probe(lab)
        crash_loop(lab)
        stop_without_membership(lab)


main(test)
