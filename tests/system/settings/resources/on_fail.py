"""Checks the responses to a failed operation. The response `fence` is in fencing/policy.py."""
import time

from recorded_cluster import MONITOR, N1, N2, Cluster, expect_equal
from registry import checks, checks_each

RESTART = [("stop", "web", N1), ("start", "web", N1)]


@checks_each("operation", *(f"on-fail={value}" for value in ("ignore", "block", "stop", "restart", "standby")))
def a_failed_monitor_has_the_configured_response(cluster: Cluster, setting: str) -> None:
    response = setting.split("=")[1]
    cluster.apply(*cluster.resource("web", f"{MONITOR} on-fail={'ignore' if response == 'restart' else 'restart'}", N1),
                  *cluster.resource("db", on=N1))
    cluster.apply(f"resource update web {MONITOR} {setting}")
    move_all = [(action, name, node) for name in ("web", "db") for action, node in (("stop", N1), ("start", N2))]
    expected = {"stop": RESTART[:1], "restart": RESTART, "standby": move_all}.get(response, [])
    expect_equal(sorted(cluster.fail_monitor("web", N1, lasting=not expected)), sorted(expected), "the response to the failure")
    if not expected:
        expect_equal(cluster.apply("resource disable web"), RESTART[:1] if response == "ignore" else [], "the response to a later change")


def expect_ignored_failure(cluster: Cluster, *commands: str) -> None:
    cluster.apply(*commands)
    expect_equal(cluster.fail_monitor("web", N1), [], "an ignored failure does not count toward the migration threshold")
    expect_equal(cluster.attribute(N1, "fail-count-web#monitor_1000"), None, "the fail count")


@checks("operation", "on-fail=ignore")
def a_default_can_ignore_failures(cluster: Cluster) -> None:
    cluster.apply("resource op defaults update on-fail=ignore")
    expect_ignored_failure(cluster, *cluster.resource("web", f"{MONITOR} meta migration-threshold=1", N1))


@checks("operation", "on-fail=ignore")
@checks("lrm_rsc_op", "ignores-failures")
def a_running_monitor_begins_to_ignore_failures(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} meta migration-threshold=1", N1)
    expect_ignored_failure(cluster, f"resource update web {MONITOR} on-fail=ignore")


@checks("operation", "on-fail=restart")
def a_running_monitor_begins_to_count_failures(cluster: Cluster) -> None:
    cluster.create("web", f"{MONITOR} on-fail=ignore meta migration-threshold=1", N1)
    cluster.apply(f"resource update web {MONITOR} on-fail=restart")
    expect_equal(cluster.fail_monitor("web", N1), [("stop", "web", N1), ("start", "web", N2)], "the failure reaches the threshold")


@checks("operation", "on-fail=demote")
def a_failed_promoted_instance_is_only_demoted(cluster: Cluster) -> None:
    cluster.create("db", f"score=10 {MONITOR} role=Promoted promotable")
    cluster.apply(f"resource update db {MONITOR} role=Promoted on-fail=demote")
    node = cluster.active("db", "promoted")[0]
    expect_equal([step[0] for step in cluster.fail_monitor("db", node)], ["demote", "promote"], "the instance does not stop")


@checks("operation", "on-fail=restart-container")
@checks("meta", "container")
def a_failure_restarts_the_container_of_a_resource(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("machine", on=N1), *cluster.resource("web", f"{MONITOR} on-fail=restart-container", N1))
    cluster.apply("resource meta web container=machine")
    steps = cluster.fail_monitor("web", N1)
    expect_equal([step[0] for step in steps if step[1] == "machine"], ["stop", "start"], "the container restarts")
    expect_equal(cluster.active("web"), [N1], "the resource runs again")


@checks("operation", "on-fail=ignore", "on-fail=block", "on-fail=stop")
def a_failed_start_or_stop_has_the_configured_response(cluster: Cluster) -> None:
    # The name of each resource is the failing action and the response to it.
    expected = {"start-block": ["start"], "start-stop": ["start", "stop"],
                "stop-ignore": ["start", "stop", "start"], "stop-block": ["start", "stop"]}
    for name in expected:
        cluster.control(f"{name}.{name.split('-')[0]}.status", 1, N1)
    cluster.apply(*(command for name in expected for command in cluster.resource(name, "op {} on-fail={}".format(*name.split("-")), N1)))
    cluster.apply(*(f"constraint location {name} avoids {N1}" for name in expected if name.startswith("stop")))
    for name, actions in expected.items():
        expect_equal([step[0] for step in cluster.steps(0) if step[1] == name], actions, f"the actions of {name}")


@checks("operation", "on-fail=standby", "on-fail=stop")
@checks("meta", "failure-timeout")
def a_lasting_response_ends_when_the_failure_expires(cluster: Cluster) -> None:
    cluster.create("web", MONITOR, N1)
    for response in ("stop", "standby"):
        cluster.apply(f"resource update web {MONITOR} on-fail={response}", "resource meta web failure-timeout=")
        cluster.fail_monitor("web", N1)
        since = time.time()
        cluster.change("resource meta web failure-timeout=1s")
        cluster.wait_call("web", "start", since, N1)
        cluster.wait("the failure is cleared", lambda: not cluster.failure_call("web", N1))
