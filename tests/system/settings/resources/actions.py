"""Checks the agent actions for reload and live migration, and the actions that only change the history."""
import time

from labkit import expect
from recorded_cluster import MONITOR, N1, N2, Cluster, expect_equal
from registry import checks

RESTART = [("stop", "web", N1), ("start", "web", N1)]


def expect_reload(cluster: Cluster, agent: str, action: str) -> None:
    cluster.apply(*cluster.resource("web", f"fixed=1 tunable=1 {MONITOR} op {action} timeout=33s", N1, agent),
                  *cluster.resource("after", on=N1), "constraint order web then after")
    for value in ("2", "3"):
        expect_equal(cluster.apply(f"resource update web tunable={value}"), [(action, "web", N1)], "a reloadable parameter causes a reload")
        expect_equal(cluster.calls("web", action)[-1].variables["tunable"], value, "the reload gets the new value")
        expect_equal(cluster.wait_call("web", "monitor", time.time()).variables["tunable"], value, "the monitor gets the new value")
    expect_equal(cluster.calls("web", action)[-1].variables["CRM_meta_timeout"], "33000", "the reload has its configured timeout")
    expect_equal([step for step in cluster.apply("resource update web fixed=2") if step[1] == "web"], RESTART,
                 "another parameter causes a restart")


@checks("action", "reload-agent")
def an_agent_of_ocf_1_1_reloads_its_reloadable_parameters(cluster: Cluster) -> None:
    expect_reload(cluster, "Recorder", "reload-agent")


@checks("action", "reload")
def an_agent_of_ocf_1_0_reloads_its_parameters_that_are_not_unique(cluster: Cluster) -> None:
    expect_reload(cluster, "Legacy", "reload")


@checks("action", "meta-data")
@checks("lrm_rsc_op", "op-force-restart", "op-restart-digest")
def the_metadata_decides_between_reload_and_restart(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", "fixed=1 tunable=1", N1, "Rigid"), *cluster.resource("db", "fixed=1 tunable=1", N1))
    expect_equal(cluster.apply("resource update web tunable=2"), RESTART, "an agent without reloadable parameters restarts")
    entry = cluster.entry(N1, "db_last_0")
    listed = entry.get("op-force-restart", "").split()
    expect("fixed" in listed and "tunable" not in listed, f"the history lists the parameters that need a restart: {listed}")
    expect(bool(entry.get("op-restart-digest")), "the history has their digest")


@checks("meta", "allow-migrate")
@checks("action", "migrate_to", "migrate_from")
@checks("lrm_rsc_op", "migrate_source", "migrate_target")
def a_resource_migrates_on_request(cluster: Cluster) -> None:
    cluster.create("vm", on=N2)
    expect_equal(cluster.apply(f"node standby {N2}"), [("stop", "vm", N2), ("start", "vm", N1)], "the resource restarts by default")
    cluster.control("vm.stop.hold")  # The stop on the source removes the entry of migrate_to.
    since = time.time()
    cluster.change("resource meta vm allow-migrate=true", f"node unstandby {N2}")
    cluster.wait_call("vm", "stop", since)
    expect_equal(cluster.steps(since), [("migrate_to", "vm", N1), ("migrate_from", "vm", N2), ("stop", "vm", N1)], "the resource migrates")
    for action, node in (("migrate_to", N1), ("migrate_from", N2)):
        variables, entry = cluster.calls("vm", action)[0].variables, cluster.entry(node, f"vm_{action}_0")
        expect_equal((variables["CRM_meta_migrate_source"], variables["CRM_meta_migrate_target"]), (N1, N2), f"{action} gets both nodes")
        expect_equal((entry.get("migrate_source"), entry.get("migrate_target")), (N1, N2), f"the entry of {action} has both nodes")


@checks("action", "asyncmon")
def a_failure_can_be_reported_from_outside(cluster: Cluster) -> None:
    cluster.create("web", on=N1)
    since = time.time()
    cluster.run(f"crm_resource --fail --resource web --node {N1}")
    cluster.wait_call("web", "start", since)
    expect_equal(cluster.steps(since), RESTART, "the resource is recovered")


@checks("action", "delete")
@checks("lrm_resource", "id", "class", "provider", "type")
def the_history_names_the_agent_until_the_resource_is_removed(cluster: Cluster) -> None:
    cluster.create("web", on=N1)
    expect_equal(cluster.status(N1, "//lrm_resource"), {"id": "web", "class": "ocf", "provider": cluster.provider, "type": "Recorder"},
                 "the history names the agent")
    since = time.time()
    cluster.run("cibadmin --modify --xml-text '<primitive id=\"web\" type=\"Rigid\"/>'")
    cluster.settle()
    expect_equal(cluster.steps(since), RESTART, "another agent causes a restart")
    expect_equal(cluster.status(N1, "//lrm_resource")["type"], "Rigid", "the history names the new agent")
    cluster.run("pcs resource delete web")
    cluster.wait("the history is deleted", lambda: not cluster.status(N1, "//lrm_resource"))
