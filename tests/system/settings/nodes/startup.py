"""Checks the settings that apply when the cluster starts with a node missing, or when a node does not finish joining."""
import time

from recorded_cluster import N1, N2, N3, Cluster, expect_delay, expect_equal
from registry import checks


def restart_only(cluster: Cluster, *nodes: str) -> float:
    """Stops the cluster and starts it on some nodes. Returns the time before the first start."""
    for node in reversed(cluster.nodes):
        cluster.run("pcs cluster stop --force", node)
    since = time.time()
    for node in nodes:
        cluster.run("pcs cluster start", node)
    return since


@checks("property", "dc-deadtime", nodes=3)
def a_missing_node_is_fenced_after_the_deadtime(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.apply("property set dc-deadtime=23s")  # above the default of 20 s
    since = restart_only(cluster, N1, N2)
    expect_delay(since, cluster.wait_call("fence", "reboot").begin, 23, "the missing node is fenced")


@checks("property", "startup-fencing", nodes=3)
def startup_fencing_can_be_disabled(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.apply(*cluster.resource("web", on=N1), "property set startup-fencing=false dc-deadtime=1s")
    cluster.wait_call("web", "start", restart_only(cluster, N1, N2))
    cluster.settle()
    expect_equal(cluster.calls("fence", "reboot"), [], "the resource starts although the missing node was not fenced")
    cluster.change("property set startup-fencing=true")
    expect_equal(cluster.wait_call("fence", "reboot").variables["nodename"], N3, "the missing node is fenced")


@checks("property", "node-pending-timeout", nodes=3)
def a_node_that_does_not_finish_joining_is_fenced(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.run("pcs cluster stop", N3)
    cluster.apply("property set node-pending-timeout=8s")
    since = time.time()
    cluster.run("relevo-membershipd > /dev/null 2>&1 &", N3)
    cluster.wait("the node is a member without a resource manager", lambda: cluster.lab.votes("nodo1") == 3)
    # The time of joining is recorded in whole seconds.
    expect_delay(since, cluster.wait_call("fence", "reboot").begin, 7, "the pending node is fenced")


@checks("meta", "relevo-start-alone")
def a_resource_may_start_before_the_second_node(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1), *cluster.resource("db", on=N1))
    cluster.apply("resource meta web relevo-start-alone=true")
    cluster.wait_call("web", "start", restart_only(cluster, N1))
    time.sleep(1)
    expect_equal(cluster.active("db"), [], "a resource without the attribute waits for quorum")
