"""Checks the properties that decide whether the cluster probes, starts, stops and monitors resources."""
import time

from labkit import expect
from recorded_cluster import MONITOR, N1, N2, Cluster, expect_equal
from registry import checks, checks_each


@checks_each("property", "stop-orphan-actions", "cancel-removed-actions")
def a_removed_monitor_is_cancelled(cluster: Cluster, name: str) -> None:
    cluster.create("web", f"{MONITOR} op monitor interval=1h", N1)
    cluster.apply(f"property set {name}=false")
    cluster.apply("resource op delete web monitor interval=1s")
    cluster.wait_call("web", "monitor", time.time(), count=2)
    cluster.apply(f"property set {name}=true")
    cluster.expect_no_call("web", "monitor")


@checks_each("property", "stop-orphan-resources", "stop-removed-resources")
def a_removed_resource_is_stopped(cluster: Cluster, name: str) -> None:
    cluster.create("web")
    cluster.apply(f"property set {name}=false")
    cluster.run("cibadmin --delete --xml-text '<primitive id=\"web\"/>'")
    cluster.settle()
    expect_equal(cluster.active("web"), [N1], "the removed resource keeps running")
    expect_equal(cluster.apply(f"property set {name}=true"), [("stop", "web", N1)], "the removed resource stops")


@checks("property", "enable-startup-probes")
def startup_probes_can_be_disabled(cluster: Cluster) -> None:
    cluster.apply("property set enable-startup-probes=false")
    cluster.create("web", on=N1)
    expect_equal((cluster.active("web"), cluster.calls("web", "probe")), ([N1], []), "the resource starts without a probe")
    cluster.apply("property set enable-startup-probes=true")
    expect(bool(cluster.calls("web", "probe", node=N2)), "the other node is probed")


@checks("property", "maintenance-mode")
def maintenance_mode_suspends_all_actions(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", MONITOR, N1), *cluster.resource("db", "--disabled", N2))
    cluster.apply("property set maintenance-mode=true")
    cluster.expect_no_call("web", "monitor")
    expect_equal(cluster.apply("resource disable web", "resource enable db"), [], "nothing starts or stops")
    expect_equal(sorted(cluster.apply("property set maintenance-mode=false")), [("start", "db", N2), ("stop", "web", N1)],
                 "the changes take effect afterward")


@checks("property", "stop-all-resources")
def all_resources_can_be_stopped(cluster: Cluster) -> None:
    cluster.create("web", on=N2)
    expect_equal(cluster.apply("property set stop-all-resources=true"), [("stop", "web", N2)], "the resource stops")
    expect_equal(cluster.apply("property set stop-all-resources=false"), [("start", "web", N2)], "the resource starts again")


def expect_retry_on_same_node(cluster: Cluster) -> None:
    cluster.control("db.start.once", 1, N1)
    expect_equal(cluster.apply(*cluster.resource("db", on=N1)), [("start", "db", N1), ("stop", "db", N1), ("start", "db", N1)],
                 "a failed start is retried on its node")


@checks("property", "start-failure-is-fatal")
def a_failed_start_bans_the_node(cluster: Cluster) -> None:
    cluster.control("web.start.once", 1, N1)
    cluster.create("web", on=N1)
    expect_equal(cluster.active("web"), [N2], "one failed start moves the resource")
    cluster.apply("property set start-failure-is-fatal=false")
    expect_retry_on_same_node(cluster)


@checks("property", "start-failure-is-fatal")
def a_property_under_a_rule_is_reported(cluster: Cluster) -> None:
    cluster.run("""cibadmin --create --scope crm_config --xml-text '<cluster_property_set id="ruled">
        <rule id="always" score="INFINITY"><date_expression id="since" operation="gt" start="2000-01-01"/></rule>
        <nvpair id="ruled-value" name="start-failure-is-fatal" value="false"/></cluster_property_set>'""")
    expect("start-failure-is-fatal" in cluster.run("pcs status"), "pcs status warns that the controller ignores the rule")


@checks("property", "enable-acl")
def access_control_restricts_other_users(cluster: Cluster) -> None:
    cluster.run("groupadd --force haclient; useradd --no-create-home --groups haclient settings-user")
    cluster.create("web", on=N1)
    cluster.change("acl role create reader read xpath /cib", "acl user create settings-user reader", "property set enable-acl=true")
    disable = "CIB_user=settings-user pcs resource disable web"
    expect(cluster.attempt(disable).returncode != 0, "a user with read access cannot disable the resource")
    cluster.apply("property set enable-acl=false")
    expect_equal(cluster.active("web"), [N1], "the resource keeps running")
    cluster.run(disable)
    cluster.wait_call("web", "stop")


@checks("property", "cluster-name")
def the_cluster_name_is_shown_and_usable_in_rules(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1), "constraint location web rule score=-INFINITY '#cluster-name' eq harbor")
    cluster.run("crm_attribute --name cluster-name --update harbor")
    cluster.wait_call("web", "stop")
    expect("harbor" in cluster.run("pcs status"), "pcs status shows the new name")


@checks("property", "cluster-name")
def the_cluster_name_defaults_to_that_in_cluster_conf(cluster: Cluster) -> None:
    name = cluster.run("sed -n 's/.*cluster_name: *//p' /etc/relevo/cluster.conf").strip()
    expect(name in cluster.run("pcs status"), "pcs status shows the name in cluster.conf")
    cluster.create("web", on=N1)
    expect_equal(cluster.apply(f"constraint location web rule score=-INFINITY '#cluster-name' eq {name}"), [("stop", "web", N1)],
                 "a rule sees that name")
