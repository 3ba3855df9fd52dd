"""Checks the properties and meta attributes that decide whether, when and how the cluster fences a node."""
import time

from labkit import expect
from recorded_cluster import N1, N2, N3, Cluster, expect_delay, expect_equal, host_of
from registry import checks, checks_each


@checks_each("property", "stonith-enabled", "fencing-enabled", nodes=3)
def a_lost_node_is_fenced_only_with_fencing_enabled(cluster: Cluster, name: str) -> None:
    cluster.add_fence_device()
    cluster.apply(*cluster.resource("web", on=N3), f"property set {name}=false")
    cluster.power("off", N3)
    cluster.wait_call("web", "start", count=2)
    expect_equal(cluster.calls("fence", "reboot"), [], "the resource is recovered without fencing")
    cluster.change(f"property set {name}=true")
    expect_equal(cluster.wait_call("fence", "reboot").variables["nodename"], N3, "the lost node is fenced")


def expect_fence_actions(cluster: Cluster, name: str) -> None:
    cluster.add_fence_device("pcmk_host_check=none pcmk_off_retries=1 pcmk_reboot_retries=1")
    # Fencing fails, so that the same node can be fenced again.
    cluster.control("fence.off.status", 1)
    cluster.control("fence.reboot.status", 1)
    for value, action in (("off", "off"), ("reboot", "reboot"), ("poweroff", "off")):
        since = time.time()
        cluster.change(f"property set {name}={value}")
        cluster.request_fencing(N2)
        cluster.wait_call("fence", action, since)


@checks("property", *(f"stonith-action={value}" for value in ("reboot", "off", "poweroff")))
def the_device_performs_the_stonith_action(cluster: Cluster) -> None:
    expect_fence_actions(cluster, "stonith-action")


@checks("property", *(f"fencing-action={value}" for value in ("reboot", "off", "poweroff")))
def the_device_performs_the_fencing_action(cluster: Cluster) -> None:
    expect_fence_actions(cluster, "fencing-action")


def exhaust_attempts(cluster: Cluster, name: str, attempts: int) -> None:
    cluster.add_fence_device("pcmk_host_check=none pcmk_reboot_retries=1")
    cluster.control("fence.reboot.status", 1)
    cluster.apply(f"property set {name}={attempts}")
    cluster.request_fencing(N2)
    cluster.wait_call("fence", "reboot", count=attempts)
    cluster.expect_no_call("fence", "reboot", 4)  # twice the pause between attempts


@checks_each("property", "stonith-max-attempts", "fencing-max-attempts")
def fencing_stops_after_the_maximum_attempts(cluster: Cluster, name: str) -> None:
    exhaust_attempts(cluster, name, 2)


@checks("property", "cluster-recheck-interval")
def an_idle_cluster_runs_the_scheduler_again(cluster: Cluster) -> None:
    # After the last attempt, only a run of the scheduler makes the cluster call the device again.
    exhaust_attempts(cluster, "stonith-max-attempts", 1)
    cluster.change("property set cluster-recheck-interval=2s")
    cluster.wait_call("fence", "reboot", count=4)


@checks_each("property", "stonith-timeout", "fencing-timeout")
def a_fence_agent_is_killed_after_the_timeout(cluster: Cluster, name: str) -> None:
    cluster.add_fence_device()
    cluster.control("fence.reboot.hold")
    cluster.apply(f"property set {name}=4s")
    since = time.time()
    cluster.request_fencing(N2)
    expect_delay(since, cluster.wait_call("fence", "reboot", count=2).begin, 4, "the next attempt begins")


@checks("property", "concurrent-fencing", nodes=3)
def nodes_are_fenced_concurrently_on_request(cluster: Cluster) -> None:
    cluster.add_fence_device("pcmk_host_check=none pcmk_action_limit=-1")
    cluster.control("fence.reboot.hold")
    cluster.change("property set concurrent-fencing=false", *(f"node attribute {node} terminate=true" for node in (N2, N3)))
    cluster.wait_call("fence", "reboot")
    cluster.expect_no_call("fence", "reboot", 2)
    cluster.change("property set concurrent-fencing=true")
    cluster.wait_call("fence", "reboot", count=2)
    expect_equal([call.end for call in cluster.calls("fence", "reboot")], [None, None], "both calls are running")


@checks("property", "priority-fencing-delay")
def fencing_of_the_node_with_the_highest_priority_is_delayed(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.apply(*cluster.resource("web", "meta priority=10", N2), "property set priority-fencing-delay=7s")
    since = time.time()
    cluster.power("off", N2)  # The device reports the node as on.
    expect_delay(since, cluster.wait_call("fence", "reboot").begin, 7, "the node is fenced")


@checks_each("property", *(f"{name}={value}" for name in ("fence-reaction", "fencing-reaction") for value in ("stop", "panic")), nodes=3)
def a_running_node_reacts_to_its_own_fencing(cluster: Cluster, setting: str) -> None:
    cluster.add_fence_device()
    cluster.apply(*cluster.resource("web", on=N3), f"property set {setting}")
    cluster.run(f"stonith_admin --reboot {N3}")
    if setting.endswith("panic"):
        cluster.wait("the node reboots, which leaves a lab host off", lambda: not cluster.is_powered(N3))
    else:
        cluster.wait_call("web", "stop", node=N3)
        cluster.wait("the resource manager exits", lambda: not cluster.lab.pid_of(host_of(N3), "relevo-resmgrd"))
        expect(cluster.is_powered(N3), "the node stays on")


@checks("meta", "requires=quorum", "requires=fencing", nodes=3)
@checks("action", "stonith")
def only_a_resource_that_requires_fencing_waits_for_it(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.apply(*cluster.resource("web", "--disabled", N1), *cluster.resource("db", "meta requires=quorum --disabled", N1))
    cluster.control("fence.reboot.hold")
    cluster.power("off", N3)
    cluster.wait_call("fence", "reboot")
    cluster.change("resource meta web requires=quorum", "resource meta db requires=fencing", "resource enable web db")
    cluster.wait_call("web", "start")
    time.sleep(1)
    cluster.release("fence.reboot.hold")
    start = cluster.wait_call("db", "start")
    expect(cluster.calls("fence", "reboot")[0].ended_before(start), "the resource that requires fencing starts after it")


@checks("meta", "requires=unfencing", "provides")
@checks("node attribute", "#node-unfenced")
def a_resource_that_requires_unfencing_waits_for_it(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.apply(*cluster.resource("web", "meta requires=quorum --disabled", N1), *cluster.resource("db", "meta requires=quorum --disabled", N1))
    expect_equal(cluster.calls("fence", "on"), [], "an ordinary device unfences no node")
    cluster.control("fence.on.hold")
    cluster.change("resource meta fence provides=unfencing", "resource meta db requires=unfencing", "resource enable web db")
    cluster.wait_call("fence", "on")
    time.sleep(1)
    cluster.release("fence.on.hold")
    start = cluster.wait_call("db", "start")
    expect(any(call.ended_before(start) for call in cluster.calls("fence", "on") if call.variables["nodename"] == N1),
           "the resource that requires unfencing starts after it")
    expect(int(cluster.attribute(N1, "#node-unfenced") or 0) > 0, "the node has the time of its unfencing")
    cluster.settle()
    expect_equal(cluster.apply("stonith update fence plugs=other"), [("stop", "db", N1), ("start", "db", N1)],
                 "only that resource restarts when a changed device unfences the node again")


@checks("operation", "on-fail=fence")
def a_failed_monitor_can_fence_its_node(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.create("web", "op monitor interval=1s", N2)
    cluster.apply("resource update web op monitor interval=1s on-fail=fence")
    cluster.control("web.monitor.once", 1, N2)
    expect_equal(cluster.wait_call("fence", "reboot").variables["nodename"], N2, "the node of the failed resource is fenced")
    cluster.wait_call("web", "start", node=N1)
