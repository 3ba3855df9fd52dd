"""Checks the meta attributes of primitives and groups."""
import time

from labkit import expect
from recorded_cluster import MONITOR, N1, N2, Cluster, expect_delay, expect_equal
from registry import checks, checks_each


@checks("meta", "target-role=Started", "target-role=Stopped")
@checks("action", "start", "stop")
def the_target_role_stops_and_starts_a_resource(cluster: Cluster) -> None:
    cluster.create("web", on=N2)
    expect_equal(cluster.apply("resource meta web target-role=Stopped"), [("stop", "web", N2)], "the resource stops")
    expect_equal(cluster.apply("resource meta web target-role=Started"), [("start", "web", N2)], "the resource starts")


@checks("meta", "target-role=Stopped")
def a_default_applies_when_its_rule_becomes_true(cluster: Cluster) -> None:
    cluster.create("web", on=N1)
    begins = int(time.time()) + 4
    date = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(begins))
    cluster.change(f"resource defaults set create meta target-role=Stopped rule date gt {date}")
    expect(cluster.wait_call("web", "stop").begin >= begins, "the resource stops after the date in the rule")


@checks("meta", "is-managed")
def an_unmanaged_resource_is_only_monitored(cluster: Cluster) -> None:
    cluster.create("web", MONITOR, N1)
    expect_equal(cluster.apply("resource meta web is-managed=false"), [], "the resource keeps running")
    expect_equal(cluster.fail_monitor("web", N1), [], "a failure is detected, but not recovered")
    expect_equal(cluster.apply("resource disable web"), [], "the resource is not stopped")
    expect_equal(cluster.apply("resource meta web is-managed=true"), [("stop", "web", N1)], "the managed resource stops")


@checks("meta", "maintenance")
def a_resource_in_maintenance_is_not_monitored(cluster: Cluster) -> None:
    cluster.create("web", MONITOR, N1)
    cluster.apply("resource meta web maintenance=true")
    cluster.expect_no_call("web", "monitor")
    expect_equal(cluster.apply(f"constraint location web avoids {N1}"), [], "the resource does not move")
    expect_equal(cluster.apply("resource meta web maintenance=false"), [("stop", "web", N1), ("start", "web", N2)], "it moves afterward")


@checks("meta", "resource-stickiness")
def stickiness_outweighs_a_lower_preference(cluster: Cluster) -> None:
    cluster.create("web", on=N1)
    cluster.apply("resource meta web resource-stickiness=500")
    expect_equal(cluster.apply(f"constraint location web prefers {N2}=300"), [], "the resource stays")
    cluster.apply("resource meta web resource-stickiness=100")
    expect_equal(cluster.active("web"), [N2], "the resource moves with a lower stickiness")


@checks("meta", "resource-stickiness")
def a_refresh_disturbs_no_other_resource(cluster: Cluster) -> None:
    names = ("fs", "db", "app", "ip")
    cluster.apply(*(command for name in names for command in cluster.resource(name, f"meta resource-stickiness=100 {MONITOR}", N2)),
                  "constraint order fs then db", "constraint order db then app", "constraint colocation add ip with app")
    # Only the stickiness of both resources outweighs this preference.
    expect_equal(cluster.apply(f"constraint location app prefers {N1}=350"), [], "the resources stay")
    for name in names:
        cluster.control(f"{name}.monitor.delay", 0.5)
        since = time.time()
        cluster.run(f"pcs resource refresh {name}")
        cluster.wait_call(name, "probe", since, N2)
        cluster.settle()
        expect_equal(cluster.steps(since), [], f"nothing stops after the refresh of {name}")


@checks("meta", "priority")
def the_resource_with_the_higher_priority_runs(cluster: Cluster) -> None:
    cluster.apply("property set placement-strategy=utilization", f"node utilization {N1} cpu=1",
                  *(command for name in "ab" for command in (*cluster.resource(name), f"resource utilization {name} cpu=1")))
    for priority, winner, loser in ((1, "b", "a"), (2, "a", "b")):
        cluster.apply(f"resource meta {winner} priority={priority}")
        expect_equal((cluster.active(winner), cluster.active(loser)), ([N1], []), f"only {winner} runs")


@checks("meta", "migration-threshold")
def a_resource_moves_at_its_migration_threshold(cluster: Cluster) -> None:
    cluster.create("web", MONITOR, N1)
    cluster.apply("resource meta web migration-threshold=2")
    expect_equal(cluster.fail_monitor("web", N1), [("stop", "web", N1), ("start", "web", N1)], "the first failure causes a restart")
    expect_equal(cluster.fail_monitor("web", N1), [("stop", "web", N1), ("start", "web", N2)], "the second failure causes a move")


@checks("meta", "failure-timeout")
@checks("action", "clear_failcount")
def a_failure_expires(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} meta migration-threshold=1", N1)
    since = time.time()
    cluster.fail_monitor("web", N1)
    expect_equal(cluster.active("web"), [N2], "the failure moves the resource")
    cluster.change("resource meta web failure-timeout=6s")
    # The time of a failure is recorded in whole seconds.
    expect_delay(since, cluster.wait_call("web", "start", since, N1).begin, 5, "the resource returns")
    cluster.wait("the fail count is cleared", lambda: cluster.attribute(N1, "fail-count-web#monitor_1000") is None)


@checks("meta", "critical")
def only_a_critical_resource_moves_its_primary(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("db", on=N1), *cluster.resource("web", f"{MONITOR} meta migration-threshold=1"),
                  "constraint colocation add web with db")
    cluster.apply("resource meta web critical=false")
    expect_equal(cluster.fail_monitor("web", N1), [("stop", "web", N1)], "the failed resource stops, and its primary stays")
    cluster.apply("resource meta web critical=true")
    expect_equal(cluster.active("web") + cluster.active("db"), [N2, N2], "both resources move")


@checks("meta", "allow-unhealthy-nodes")
def a_resource_may_stay_on_an_unhealthy_node(cluster: Cluster) -> None:
    cluster.create("web", on=N1)
    cluster.apply("property set node-health-strategy=migrate-on-red", f"node attribute {N1} '#health-disk=red'")
    expect_equal(cluster.active("web"), [N2], "the resource leaves the unhealthy node")
    cluster.apply("resource meta web allow-unhealthy-nodes=true")
    expect_equal(cluster.active("web"), [N1], "the resource returns")


@checks_each("meta", *(f"multiple-active={value}" for value in ("block", "stop_only", "stop_start", "stop_unexpected")))
def a_second_copy_is_handled_as_configured(cluster: Cluster, setting: str) -> None:
    expected = {"block": [], "stop_only": [("stop", "web", N1), ("stop", "web", N2)], "stop_unexpected": [("stop", "web", N2)],
                "stop_start": [("start", "web", N1), ("stop", "web", N1), ("stop", "web", N2)]}[setting.split("=")[1]]
    cluster.create("web", "meta multiple-active=block", N1)
    cluster.apply(f"resource meta web {setting}")
    cluster.control("web.state", "started", N2)
    since = time.time()
    cluster.run(f"pcs resource refresh web node={N2}")
    cluster.wait_call("web", "probe", since, N2)
    cluster.settle()
    expect_equal(sorted(cluster.steps(since)), expected, "the response to the second copy")


@checks("lrm_rsc_op", "stop-only")
def stop_only_lasts_until_a_cleanup(cluster: Cluster) -> None:
    cluster.create("web", "meta multiple-active=stop_only", N1)
    cluster.control("web.state", "started", N2)
    since = time.time()
    cluster.run(f"pcs resource refresh web node={N2}")
    cluster.wait_call("web", "stop", since, count=2)
    cluster.expect_no_call("web", "start")
    expect_equal(cluster.apply("property set batch-limit=5"), [], "an unrelated change does not start the resource")
    cluster.run("pcs resource cleanup web")
    cluster.wait_call("web", "start", since, N1)


@checks("meta", "relevo-drain")
def a_planned_stop_waits_for_the_drain(cluster: Cluster) -> None:
    for name, command in (("web", "resource meta web"), ("db", "resource defaults update")):
        cluster.create(name, MONITOR, N1)
        cluster.apply(f"{command} relevo-drain=3s")
        since = time.time()
        cluster.change(f"resource disable {name}")
        expect_delay(since, cluster.wait_call(name, "stop").begin, 3, f"{name} stops")


@checks("meta", "relevo-takeover-check")
@checks("action", "validate-all")
def the_takeover_check_validates_a_resource(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1), *cluster.resource("db", on=N1))
    cluster.apply("resource meta db relevo-takeover-check=false")
    since = time.time()
    cluster.attempt("relevo doctor")
    expect_equal({call.resource for call in cluster.calls(action="validate-all", since=since)}, {"web"}, "the validated resources")
    cluster.apply("resource defaults update relevo-takeover-check=false", "resource meta db relevo-takeover-check=true")
    since = time.time()
    cluster.attempt("relevo doctor")
    expect_equal({call.resource for call in cluster.calls(action="validate-all", since=since)}, {"db"}, "a default applies too")


@checks("meta", "relevo-check-command")
def the_takeover_check_runs_the_check_command(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1))
    for command, grade in (("false", "FAIL"), ("true", "PASS")):
        cluster.apply(f"resource meta web relevo-check-command={command}")
        output = cluster.attempt("relevo doctor --only takeover.configuration").stdout
        expect_equal(output.split()[0], grade, f"the result of the command '{command}'")


@checks("meta", "relevo-local-files")
def a_local_file_is_not_compared(cluster: Cluster) -> None:
    cluster.run("hostname > /etc/web.conf", N1)
    cluster.run("hostname > /etc/web.conf", N2)
    cluster.apply("resource create web ocf:pacemaker:Dummy fake=/etc/web.conf")
    for patterns, grade in (("/etc/other", "WARN"), ("/etc/other,/etc/web.conf", "PASS")):
        cluster.apply(f"resource meta web relevo-local-files={patterns}")
        expect_equal(cluster.attempt("relevo doctor --only takeover.files").stdout.split()[0], grade, f"the result with {patterns}")


@checks("meta", "relevo-trial-interval")
def the_periodic_checks_attempt_a_due_trial(cluster: Cluster) -> None:
    """tests/system/trial has a scheduled trial that passes, which needs systemd."""
    cluster.apply(*cluster.resource("web", on=N1))
    for interval, is_attempted in (("0", False), ("24h", True)):
        cluster.apply(f"resource meta web relevo-trial-interval={interval}")
        status = cluster.run("crm_resource --wait; echo {} | relevo host-operation periodic-checks; relevo status failover", N2)
        expect_equal("has no result" in status, is_attempted, f"the attempt with the interval {interval}")


@checks("meta", "relevo-parallel-addresses")
def parallel_addresses_do_not_restart_each_other(cluster: Cluster) -> None:
    cluster.apply(*(f"resource create ip{n} IPaddr2 ip=172.31.0.20{n} --group web" for n in (1, 2)), f"constraint location web prefers {N1}")
    for count, value in enumerate(("false", "true"), 1):
        cluster.apply(f"resource meta web relevo-parallel-addresses={value}")
        before = cluster.entry(N1, "ip2_last_0")["call-id"]
        cluster.apply(f"resource update ip1 arp_count={count}")
        expect_equal(cluster.entry(N1, "ip2_last_0")["call-id"] == before, value == "true", f"the second address stays with {value}")


@checks("meta", "collocated")
def a_group_can_spread_over_nodes(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("a"), *cluster.resource("b"), "resource group add pair a b",
                  f"constraint location a prefers {N1}=500", f"constraint location b prefers {N2}=100")
    expect_equal(cluster.active("a") + cluster.active("b"), [N1, N1], "the members run together")
    cluster.apply("resource meta pair collocated=false")
    expect_equal(cluster.active("a") + cluster.active("b"), [N1, N2], "each member follows its own preference")
