"""This build and a release before the previous one do not form a cluster. Neither side disturbs the one that runs the services."""
import time

from labkit import VIP, expect, main, wait_until
from releases import Hosts, Programs, today
from truth import Truth

LAST = "nodo3"
OTHERS = ("nodo1", "nodo2")
WATCH_TIME = 8  # seconds; a wrong fence or stop would come within the grace period of 3 s


def replace_last_node(hosts: Hosts, truth: Truth, tree: str, reporter: str, older_nodes: tuple[str, ...]) -> None:
    """Restarts one node with other programs. `reporter` runs this build, and must name one of the older nodes."""
    def explains(*command: str) -> bool:
        lines = hosts.sh(reporter, "sh", "-c", '"$@" 2>&1', "sh", *command, check=False).splitlines()
        return any("older release" in line and f"{node}.example.com" in line for line in lines for node in older_nodes)

    def boots() -> list[int]:
        return [host["pid"] for host in hosts.status()["nodes"]]

    hosts.stop(LAST)
    wait_until("the other nodes run the services", lambda: all(len(nodes) == 1 for nodes in truth.everywhere().values()))
    services, booted = truth.everywhere(), boots()
    hosts.install(LAST, tree)
    hosts.start(LAST, wait=False)
    wait_until(f"the log of {reporter} names an older node", lambda: explains("cat", "/var/log/relevo/resmgrd.log"), every=0.3)
    if reporter == LAST:
        wait_until(f"the status of {reporter} names an older node", lambda: explains("relevo", "status"), every=0.3)
    time.sleep(WATCH_TIME)
    expect(truth.everywhere() == services and truth.longest_overlap() == 0, "every service has kept running on its node")
    expect(boots() == booted, "no node was fenced")
    hosts.sh(OTHERS[0], "timeout", "40", "pcs", "property", "set", "batch-limit=7")
    expect("batch-limit" not in hosts.sh(LAST, "cat", "/var/lib/relevo/cib/cib.xml"), f"the other nodes accept a change, and {LAST} stays out")


def check(cluster_tree: str, last_tree: str, reporter: str, older_nodes: tuple[str, ...]) -> None:
    with Hosts() as hosts:
        hosts.begin(cluster_tree, {"address": VIP}, ["steady1", "steady2"])
        wait_until("three members", lambda: "OFFLINE" not in hosts.sh(LAST, "crm_mon", "-1"))
        hosts.sh(LAST, "sh", "-ec", "pcs stonith create power fence_relevo_lab; pcs property set stonith-enabled=true; crm_resource --wait")
        if reporter == LAST:
            # The older DC sees the new node for a moment, and would otherwise begin to move a service there.
            hosts.sh(LAST, "pcs", "resource", "defaults", "update", "resource-stickiness=1")
        with Truth(hosts, [VIP, "steady1", "steady2"]) as truth:
            replace_last_node(hosts, truth, last_tree, reporter, older_nodes)


def test() -> None:
    with Programs("698a7f79") as older:
        check(older.top, today(), reporter=LAST, older_nodes=OTHERS)
        check(today(), older.top, reporter=OTHERS[0], older_nodes=(LAST,))


main(test)
