"""Checks the settings that apply when a node stops, crashes or loses power."""
import os
import signal
import time

from labkit import expect
from recorded_cluster import N1, N2, N3, Cluster, expect_delay, expect_equal, host_of
from registry import checks


def stop_node(cluster: Cluster, node: str) -> None:
    cluster.run("pcs cluster stop --force", node)
    cluster.wait(f"{node} has left", lambda: cluster.status(node)["crmd"] == "offline")
    cluster.settle()


@checks("property", "shutdown-lock", nodes=3)
@checks("lrm_resource", "shutdown-lock")
def a_shutdown_lock_keeps_a_resource_for_its_node(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N3), "property set shutdown-lock=true")
    stop_node(cluster, N3)
    expect_equal(cluster.active("web"), [], "the resource stays stopped while its node is down")
    expect(int(cluster.status(N3, "//lrm_resource[@id='web']").get("shutdown-lock", 0)) > 0, "the history has the time of the lock")
    since = time.time()
    cluster.run("pcs cluster start", N3)
    expect_equal(cluster.wait_call("web", "start", since).node, N3, "the resource starts when its node returns")
    cluster.settle()
    expect_equal(cluster.apply(f"node standby {N3}"), [("stop", "web", N3), ("start", "web", N1)], "the lock has ended")
    cluster.apply(f"node unstandby {N3}", "property set shutdown-lock=false")
    stop_node(cluster, N3)
    expect_equal(cluster.active("web"), [N1], "without the property, the resource moves")


@checks("property", "shutdown-lock", nodes=3)
def a_refresh_clears_a_shutdown_lock(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N3), "property set shutdown-lock=true")
    stop_node(cluster, N3)
    expect_equal(cluster.active("web"), [], "the resource stays stopped while its node is down")
    cluster.run(f"crm_resource --refresh --resource web --node {N3}")
    cluster.wait_call("web", "start", node=N1)


@checks("property", "shutdown-lock-limit", nodes=3)
def a_shutdown_lock_expires(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N3), "property set shutdown-lock=true shutdown-lock-limit=1h")
    since = time.time()
    stop_node(cluster, N3)
    expect_equal(cluster.active("web"), [], "the resource stays stopped before the limit")
    cluster.change("property set shutdown-lock-limit=6s")
    # The time of a lock is recorded in whole seconds.
    expect_delay(since, cluster.wait_call("web", "start", since).begin, 5, "the resource starts elsewhere")


@checks("property", "shutdown-escalation", nodes=3)
@checks("node attribute", "shutdown")
@checks("action", "do_shutdown")
def a_node_leaves_although_a_stop_hangs(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", "op stop timeout=10min", N3), "property set shutdown-escalation=5s")
    cluster.control("web.stop.hold")
    since = time.time()
    cluster.run("pcs cluster stop > /dev/null 2>&1 &", N3)
    requested = cluster.wait("the node announces its shutdown", lambda: cluster.attribute(N3, "shutdown"))
    expect(int(requested or 0) >= int(since), "the attribute has the time of the request")
    cluster.wait("the node leaves", lambda: cluster.status(N3)["crmd"] == "offline")
    expect_delay(since, time.time(), 5, "the node leaves")
    expect_equal([call.end for call in cluster.calls("web", "stop")], [None], "the stop has not ended")


@checks("property", "relevo-guard-time", nodes=3)
def recovery_without_fencing_waits_for_the_guard_time(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N3), "property set relevo-guard-time=7s")
    since = time.time()
    cluster.power("off", N3)
    expect_delay(since, cluster.wait_call("web", "start", since).begin, 7, "the resource starts elsewhere")


@checks("property", "relevo-process-grace", nodes=3)
def recovery_waits_for_a_crashed_resource_manager(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N2), "property set relevo-process-grace=9s")
    cluster.lab.kill_supervisors(host_of(N2))
    since = time.time()
    os.kill(cluster.lab.pid_of(host_of(N2), "relevo-resmgrd"), signal.SIGKILL)
    expect_delay(since, cluster.wait_call("web", "start", since).begin, 9, "the resource starts elsewhere")


@checks("meta", "is-managed", nodes=3)
def a_default_of_unmanaged_survives_a_shutdown(cluster: Cluster) -> None:
    cluster.create("web", on=N3)
    cluster.apply("resource defaults update is-managed=false")
    stop_node(cluster, N3)
    expect_equal(cluster.active("web"), [N3], "the resource keeps running on the stopped node, and starts nowhere else")
