"""Checks the properties and the node attribute of watchdog fencing, with the lab's simulated watchdogs."""
import time

from armed_cluster import ArmedCluster
from labkit import expect
from recorded_cluster import GRACE, N1, N3, Cluster, expect_delay, expect_equal, host_of
from registry import checks, checks_each


@checks("property", "have-watchdog", nodes=3, watchdog=True)
def the_cluster_reports_its_watchdogs(cluster: Cluster) -> None:
    expect(cluster.attempt("pcs property set have-watchdog=true").returncode != 0, "an administrator cannot set the property")
    cluster.change("property set stonith-enabled=true", *cluster.resource("web", on=N1))
    cluster.expect_no_call("web", "start", 1)
    ArmedCluster(cluster.lab).enable(fast=False)
    cluster.wait_call("web", "start")
    expect(cluster.cib().find(".//nvpair[@name='have-watchdog'][@value='true']") is not None, "the cluster has set the property")


@checks_each("property", "stonith-watchdog-timeout", "fencing-watchdog-timeout", nodes=3, watchdog=True)
def recovery_waits_for_the_watchdog_timeout(cluster: Cluster, name: str) -> None:
    ArmedCluster(cluster.lab).enable(fast=False)
    cluster.apply(*cluster.resource("web", on=N3), f"property set {name}=17s")
    since = time.time()
    cluster.power("off", N3)
    # The wait counts from the last contact with the node.
    expect_delay(since, cluster.wait_call("web", "start", since).begin, 17 - GRACE, "the resource starts elsewhere")


@checks("node attribute", "#watchdog-standby", nodes=3, watchdog=True)
def a_node_without_a_watchdog_runs_no_resource(cluster: Cluster) -> None:
    armed = ArmedCluster(cluster.lab)
    armed.enable(fast=False)
    cluster.run("pcs cluster stop", N3)
    armed.write_sbd_file(host_of(N3), "SBD_WATCHDOG_DEV=/run/missing-watchdog\n")
    cluster.run("pcs cluster start", N3)
    cluster.wait("the node has put itself into standby", lambda: cluster.attribute(N3, "#watchdog-standby") == "true")
    cluster.create("web", on=N3)
    expect_equal(cluster.active("web"), [N1], "the resource avoids the node that it prefers")
