"""Kills the process of a service whose monitor is hourly, so that only an event can cause its recovery."""
import random
import time

from cluster import Cluster
from labkit import wait_until

SCRIPT = """#!/bin/sh
alive() { kill -0 "$(cat /run/crashing 2>/dev/null)" 2>/dev/null; }
case $1 in
  start) setsid sleep infinity >/dev/null 2>&1 & echo $! > /run/crashing ;;
  stop) while alive; do kill "$(cat /run/crashing)"; sleep 0.02; done; rm -f /run/crashing ;;
  status) alive || exit 3 ;;
esac
"""


def running_copies(cluster: Cluster) -> list[tuple[str, str]]:
    """Returns the node and PID of each process of the service."""
    return [(node, pid) for node in cluster.nodes for pid in cluster.attempt(node, "pgrep", "-xf", "sleep infinity").stdout.split()]


def crash_service(cluster: Cluster, rng: random.Random) -> None:
    """Adds the service, kills it a few times, and removes it."""
    lab, first = cluster.lab, cluster.nodes[0]
    for node in cluster.nodes:
        lab.sh(node, "sh", "-ec", 'printf %s "$0" > /etc/init.d/crashing; chmod 755 /etc/init.d/crashing', SCRIPT)
    lab.sh(first, "pcs", "resource", "create", "crashing", "lsb:crashing", "op", "monitor", "interval=1h", "meta", "resource-stickiness=100")
    node, pid = wait_until("the service starts", lambda: running_copies(cluster), every=0.2)[0]
    for _ in range(rng.randint(1, 3)):
        wait_until(f"the service is monitored, and process {pid} on {node} is watched", lambda: cluster.attempt(
            node, "sh", "-ec", f"ls /run/relevo/resmgr-state/services/{pid}-*;"
            "cibadmin -Q --xpath \"//lrm_rsc_op[@id='crashing_monitor_3600000'][@rc-code='0']\"").returncode == 0, every=0.2)
        time.sleep(rng.uniform(0, 1))
        lab.sh(node, "kill", "-9", pid)
        wait_until(f"the exit of process {pid} on {node} is noticed",
                   lambda: f"(PID {pid}) exited" in lab.sh(first, "relevo", "explain", "crashing"), every=0.2)
        node, pid = wait_until("the service runs again", lambda: running_copies(cluster), every=0.2)[0]
    lab.sh(first, "pcs", "resource", "delete", "crashing")
