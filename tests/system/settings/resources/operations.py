"""Checks the options of operations, except on-fail."""
import time

from labkit import expect
from recorded_cluster import MONITOR, N1, N2, Cluster, expect_delay, expect_equal
from registry import checks, checks_each


@checks("operation", "interval")
@checks("action", "monitor", "cancel")
def a_monitor_recurs_at_its_interval(cluster: Cluster) -> None:
    cluster.create("web", "op monitor interval=1h", N1)
    since = time.time()
    cluster.apply("resource update web op monitor interval=2s")
    third = cluster.wait_call("web", "monitor", since, count=3)
    expect_delay(since, third.begin, 4, "the third monitor runs")
    expect_equal(third.variables["CRM_meta_interval"], "2000", "the agent gets the interval")
    cluster.apply("resource update web op monitor interval=1h")
    cluster.expect_no_call("web", "monitor", 3)


@checks("operation", "name")
def a_recurring_operation_calls_the_named_action_or_causes_a_warning(cluster: Cluster) -> None:
    cluster.create("web", on=N1)
    if "Warning:" not in cluster.run("pcs resource op add web validate-all interval=1s"):
        cluster.wait_call("web", "validate-all", time.time(), count=2)


@checks("operation", "id", "description")
def the_id_and_the_description_only_label_an_operation(cluster: Cluster) -> None:
    cluster.create("web", "op monitor interval=1h", N1)
    steps = cluster.apply("resource op add web monitor interval=1s id=quick description=frequent --force")
    expect_equal(steps, [], "the resource does not restart")
    cluster.wait_call("web", "monitor", time.time(), count=2)
    expect("frequent" in cluster.run("pcs resource config web"), "pcs shows the description")
    cluster.apply("resource op delete quick")
    cluster.expect_no_call("web", "monitor")


@checks("operation", "timeout")
def an_action_is_killed_after_its_timeout(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", "--disabled", N1), *cluster.resource("db", "--disabled", N1))
    cluster.apply("resource op add web start timeout=3s", "resource op defaults update timeout=4s")
    since = time.time()
    for name in ("web", "db"):
        cluster.control(f"{name}.start.hold", node=N1)
    cluster.change("resource enable web db")
    for name, seconds in (("web", 3), ("db", 4)):
        expect_delay(since, cluster.wait_call(name, "stop").begin, seconds, f"the start of {name} is given up")
        expect_equal(cluster.calls(name, "start")[0].variables["CRM_meta_timeout"], f"{seconds}000", "the agent gets the timeout")


@checks("operation", "timeout")
def a_running_monitor_gets_a_new_timeout(cluster: Cluster) -> None:
    cluster.create("web", MONITOR, N1)
    for seconds, command in ((33, "resource op defaults set create meta timeout=33s rule op monitor"),
                             (44, f"resource update web {MONITOR} timeout=44s")):
        expect_equal(cluster.apply(command), [], "the resource does not restart")
        expect_equal(cluster.wait_call("web", "monitor", time.time()).variables["CRM_meta_timeout"], f"{seconds}000", "the new timeout")


@checks("operation", "timeout")
def each_action_gets_its_own_timeout(cluster: Cluster) -> None:
    actions = ("start", "stop", "promote", "demote", "notify", "migrate_to", "migrate_from")
    timeouts = {action: 31 + number for number, action in enumerate(actions)}
    operations = " ".join(f"op {action} timeout={seconds}s" for action, seconds in timeouts.items())
    cluster.apply(*cluster.resource("db", f"score=10 {operations} promotable notify=true"),
                  *cluster.resource("vm", f"{operations} meta allow-migrate=true", N1))
    cluster.apply("resource disable db-clone", f"node standby {N1}")
    for action, seconds in timeouts.items():
        expect_equal({call.variables["CRM_meta_timeout"] for call in cluster.calls(action=action)}, {f"{seconds}000"}, f"the timeout of {action}")


@checks("operation", "enabled")
def a_disabled_monitor_does_not_run(cluster: Cluster) -> None:
    cluster.create("web", MONITOR, N1)
    for disable, enable in ((f"resource update web {MONITOR} enabled=false", f"resource update web {MONITOR}"),
                            ("resource op defaults update enabled=0", f"resource update web {MONITOR} enabled=1")):
        cluster.apply(disable)
        cluster.expect_no_call("web", "monitor")
        cluster.apply(enable)
        cluster.wait_call("web", "monitor", time.time())


@checks("operation", "start-delay")
def an_operation_waits_for_its_start_delay(cluster: Cluster) -> None:
    since = time.time()
    cluster.change(*cluster.resource("web", f"op start start-delay=2s {MONITOR} start-delay=3s", N1))
    start = cluster.wait_call("web", "start")
    expect_delay(since, start.begin, 2, "the resource starts")
    expect_delay(start.begin, cluster.wait_call("web", "monitor").begin, 3, "the first monitor runs")


@checks("operation", "start-delay")
def a_default_start_delay_applies_to_an_implicit_operation(cluster: Cluster) -> None:
    cluster.create("web", "--disabled", N1)
    cluster.apply("resource op defaults set create meta start-delay=4s rule op start")
    since = time.time()
    cluster.change("resource enable web")
    expect_delay(since, cluster.wait_call("web", "start").begin, 4, "the resource starts")


@checks("operation", "start-delay")
def a_long_start_delay_is_not_a_timeout(cluster: Cluster) -> None:
    cluster.apply("property set cluster-delay=2s")
    cluster.change(*cluster.resource("web", f"{MONITOR} timeout=3s start-delay=12s", N1))
    cluster.wait("the monitor runs or fails", lambda: cluster.calls("web", "monitor") or cluster.failure_call("web", N1))
    expect_equal(cluster.failure_call("web", N1), None, "the call ID of a failure of the healthy resource")


@checks("operation", "start-delay")
def a_delayed_monitor_does_not_block_other_actions(cluster: Cluster) -> None:
    cluster.apply("property set batch-limit=1")
    cluster.change(*cluster.resource("web", f"{MONITOR} start-delay=10min", N1))
    cluster.wait("the monitor is requested", lambda: cluster.entry(N1, "web_monitor_1000"))
    cluster.change(*cluster.resource("db", on=N1))
    cluster.wait_call("db", "start")


@checks("operation", "interval-origin")
def a_monitor_is_aligned_with_its_origin(cluster: Cluster) -> None:
    cluster.create("web", "op monitor interval=2h", N1)
    due = int(time.time()) + 10
    origin = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(due - 3600))
    since = time.time()
    cluster.change(f"resource op add web monitor interval=1h interval-origin={origin} --force")
    expect(cluster.wait_call("web", "monitor", since).begin >= due, "the monitor first runs one interval after its origin")


@checks("operation", "record-pending")
def a_pending_operation_is_recorded_as_configured(cluster: Cluster) -> None:
    cluster.create("web", "op start record-pending=true --disabled", N1)
    for value in ("true", "false"):
        done = cluster.attempt(f"pcs resource update web op start record-pending={value}")
        is_accepted = done.returncode == 0 and "Warning:" not in done.stderr
        cluster.control("web.start.hold")
        since = time.time()
        cluster.change("resource enable web")
        cluster.wait_call("web", "start", since)
        expect_equal(cluster.entry(N1, "web_last_0")["op-status"] == "-1", value == "true" or not is_accepted,
                     f"whether the start is pending in the history with record-pending={value}, {'without' if is_accepted else 'after'} a warning")
        cluster.release("web.start.hold")
        cluster.apply("resource disable web")


@checks("operation", "OCF_CHECK_LEVEL")
def a_monitor_gets_its_check_level(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} OCF_CHECK_LEVEL=10", N1)
    expect_equal(cluster.wait_call("web", "monitor").variables.get("OCF_CHECK_LEVEL"), "10", "the level of the monitor")
    expect_equal(cluster.calls("web", "start")[0].variables.get("OCF_CHECK_LEVEL"), None, "the start has no level")
    expect_equal(cluster.apply(f"resource update web {MONITOR} OCF_CHECK_LEVEL=20"), [], "the resource does not restart")
    expect_equal(cluster.wait_call("web", "monitor", time.time()).variables.get("OCF_CHECK_LEVEL"), "20", "the new level")


def expect_monitored(cluster: Cluster, name: str, node: str) -> None:
    """Expects the monitor with an interval of 1 s to run only on that node."""
    since = time.time()
    cluster.wait_call(name, "monitor", since, node, count=3)
    expect_equal({call.node for call in cluster.calls(name, "monitor", since)}, {node}, "the monitored nodes")


@checks("operation", "role=Started", "role=Stopped")
def a_monitor_runs_where_the_resource_has_its_role(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} role=Started", N1)
    expect_monitored(cluster, "web", N1)
    cluster.apply("resource op delete web monitor", "resource op add web monitor interval=2s role=Stopped")
    expect_monitored(cluster, "web", N2)
    cluster.control("web.state", "started", N2)
    cluster.wait_call("web", "stop", node=N2)


@checks("operation", "role=Stopped")
def a_running_monitor_follows_a_change_of_its_role(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} role=Started", N1)
    for role, node in (("Stopped", N2), ("Started", N1)):
        cluster.apply("resource op delete web monitor", f"resource op add web monitor interval=1s role={role}")
        expect_monitored(cluster, "web", node)


@checks("operation", "role=Stopped", "enabled")
def a_monitor_of_the_stopped_role_can_be_cancelled(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} role=Stopped", N1)
    expect_monitored(cluster, "web", N2)
    cluster.apply(f"resource update web {MONITOR} role=Stopped enabled=false")
    cluster.expect_no_call("web", "monitor", node=N2)


@checks("operation", "role=Stopped")
@checks("property", "maintenance-mode")
def maintenance_mode_suspends_a_monitor_of_the_stopped_role(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} role=Stopped", N1)
    expect_monitored(cluster, "web", N2)
    cluster.apply("property set maintenance-mode=true")
    cluster.expect_no_call("web", "monitor", node=N2)


@checks_each("operation", *(f"role={role}" for role in ("Promoted", "Unpromoted", "Master", "Slave")))
def a_monitor_runs_on_the_instances_with_its_role(cluster: Cluster, setting: str) -> None:
    cluster.create("db", f"score=10 {MONITOR} {setting} promotable")
    for promoted, unpromoted in ((N1, N2), (N2, N1)):
        cluster.apply(f"constraint location db-clone rule id=primary role=Promoted score=100 '#uname' eq {promoted}")
        expect_equal(cluster.active("db", "promoted"), [promoted], "the promoted instance")
        expect_monitored(cluster, "db", promoted if setting in ("role=Promoted", "role=Master") else unpromoted)
        cluster.apply("constraint rule delete primary")
