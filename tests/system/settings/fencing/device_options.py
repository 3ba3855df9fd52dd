"""Checks the pcmk_* parameters of fence devices."""
import time

from labkit import expect
from recorded_cluster import N1, N2, N3, Cluster, expect_delay, expect_equal
from registry import checks, checks_each

# For each action of a fence agent: the parameters and the shell line that make the cluster call it.
TRIGGERS = {
    "reboot": ("pcmk_host_check=none", f"stonith_admin --reboot {N2}"),
    "off": ("pcmk_host_check=none", f"stonith_admin --fence {N2}"),
    "on": ("pcmk_host_check=none", f"stonith_admin --unfence {N2}"),
    "list": (f"pcmk_host_check=dynamic-list plugs={N2}", f"stonith_admin --reboot {N2}"),
    "status": ("pcmk_host_check=status", f"stonith_admin --reboot {N2}"),
    "monitor": ("op start timeout=2min", "pcs stonith enable fence; crm_resource --wait; crm_resource --resource fence --locate | grep -q 'running on'"),
}


def prepare(cluster: Cluster, name: str, value: str) -> str:
    """Sets the parameter pcmk_ACTION_* of a running device, and returns ACTION."""
    action = name.split("_")[1]
    cluster.add_fence_device(TRIGGERS[action][0])
    cluster.apply(f"stonith update fence {name}={value}")
    if action == "monitor":
        cluster.apply("stonith disable fence")
    return action


def trigger(cluster: Cluster, action: str) -> bool:
    """Makes the cluster call the action, waits for the outcome, and returns whether it was a success."""
    return cluster.attempt(TRIGGERS[action][1]).returncode == 0


@checks_each("fence", *(f"pcmk_{action}_action" for action in TRIGGERS))
def another_action_replaces_the_standard_one(cluster: Cluster, name: str) -> None:
    action = prepare(cluster, name, f"other-{name.split('_')[1]}")
    since = time.time()
    expect(trigger(cluster, action), "the request succeeds")
    expect(bool(cluster.calls("fence", f"other-{action}", since)), f"the agent gets other-{action}")
    expect_equal(cluster.calls("fence", action, since), [], f"the agent does not get {action}")


@checks_each("fence", *(f"pcmk_{action}_retries" for action in TRIGGERS))
def a_failed_action_is_retried(cluster: Cluster, name: str) -> None:
    action = prepare(cluster, name, "3")
    cluster.control(f"fence.{action}.status", 1)
    since = time.time()
    expect(not trigger(cluster, action), "the request fails")
    expect_equal(len(cluster.calls("fence", action, since)), 3, "the number of attempts")


@checks_each("fence", *(f"pcmk_{action}_timeout" for action in TRIGGERS))
def a_hanging_action_times_out(cluster: Cluster, name: str) -> None:
    action = prepare(cluster, name, "3s")
    cluster.control(f"fence.{action}.hold")
    since = time.time()
    expect(not trigger(cluster, action), "the request fails before the default timeout")
    expect_delay(since, time.time(), 3, "the request fails")


def fence_with(cluster: Cluster, parameters: str, node: str = N2) -> dict[str, dict[str, str]]:
    """Changes the device and fences a node. Returns the input of each action that the agent gets for it."""
    cluster.apply(f"stonith update fence {parameters}")
    since = time.time()
    cluster.attempt(f"stonith_admin --reboot {node}")
    return {call.action: call.variables for call in cluster.calls("fence", since=since) if call.action != "monitor"}


@checks("fence", "pcmk_host_argument")
def the_target_is_passed_in_the_chosen_parameter(cluster: Cluster) -> None:
    cluster.add_fence_device()
    for argument, expected in (("outlet", (None, N2)), ("none", (None, None)), ("", (N2, None))):
        given = fence_with(cluster, f"pcmk_host_argument={argument}")["reboot"]
        expect_equal((given.get("port"), given.get("outlet")), expected, f"port and outlet with pcmk_host_argument={argument}")


@checks("fence", "pcmk_host_map", nodes=3)
def the_host_map_translates_node_names(cluster: Cluster) -> None:
    cluster.add_fence_device(f"pcmk_host_map={N3}:1")
    expect_equal(fence_with(cluster, f"pcmk_host_map={N3}:4"), {}, "a node that is not in the map is not fenced")
    expect_equal(fence_with(cluster, f"'pcmk_host_map={N2}:2,3;{N3}:4'")["reboot"]["port"], "2,3", "the agent gets the mapped ports")


@checks("fence", "pcmk_host_list", nodes=3)
def the_host_list_limits_the_targets(cluster: Cluster) -> None:
    cluster.add_fence_device(f"pcmk_host_list={N2}")
    expect_equal(list(fence_with(cluster, f"pcmk_host_list={N3}")), [], "a node that is not listed is not fenced")
    expect_equal(list(fence_with(cluster, f"pcmk_host_list={N3},{N2}")), ["reboot"], "a listed node is fenced")


@checks("fence", "pcmk_host_check", nodes=3)
def each_host_check_finds_the_targets_in_its_own_way(cluster: Cluster) -> None:
    cluster.add_fence_device(f"pcmk_host_list={N3} plugs={N3}")
    for parameters, actions in (("static-list", []), ("dynamic-list", ["list"]), (f"dynamic-list plugs={N2}", ["list", "reboot"]),
                                ("status", ["status", "reboot"]), ("none", ["reboot"])):
        expect_equal(list(fence_with(cluster, f"pcmk_host_check={parameters}")), actions, f"the actions with {parameters}")


def measure_delay(cluster: Cluster, node: str = N2) -> float:
    since = time.time()
    cluster.run(f"stonith_admin --reboot {node}")
    return cluster.calls("fence", "reboot", since)[0].begin - since


@checks("fence", "pcmk_delay_base", nodes=3)
def the_base_delay_can_differ_by_node(cluster: Cluster) -> None:
    cluster.add_fence_device()
    for value in ("2s", f"{N3}:1h;{N2}:3s"):
        cluster.apply(f"stonith update fence 'pcmk_delay_base={value}'")
        expect_delay(0, measure_delay(cluster), int(value[-2]), "the agent is called")


@checks("fence", "pcmk_delay_max")
def the_maximum_delay_is_random_and_limits_the_base_delay(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.apply("stonith update fence pcmk_delay_base=1h pcmk_delay_max=2s")
    expect_delay(0, measure_delay(cluster), 2, "the agent is called")
    # A random delay of up to a day is below 2 s once in 43,200 runs.
    cluster.apply("stonith update fence pcmk_delay_base= pcmk_delay_max=24h")
    cluster.run(f"stonith_admin --reboot {N2} > /dev/null 2>&1 &")
    cluster.expect_no_call("fence", "reboot", 2)


@checks("fence", "pcmk_action_limit", nodes=3)
def the_action_limit_caps_the_calls_of_a_device(cluster: Cluster) -> None:
    cluster.add_fence_device("pcmk_host_check=none pcmk_reboot_retries=1")
    cluster.control("fence.reboot.status", 1)  # Both nodes stay in the cluster.
    for limit, expected in ((2, 2), (1, 1), (-1, 2)):
        cluster.apply(f"stonith update fence pcmk_action_limit={limit}")
        cluster.control("fence.reboot.hold")
        since = time.time()
        cluster.run(f"rm -f /tmp/done; (stonith_admin --reboot {N2} & stonith_admin --reboot {N3} & wait; touch /tmp/done) > /dev/null 2>&1 &")
        cluster.wait_call("fence", "reboot", since, count=expected)
        time.sleep(1)
        expect_equal(len(cluster.calls("fence", "reboot", since)), expected, f"the number of parallel calls with a limit of {limit}")
        cluster.release("fence.reboot.hold")
        cluster.wait("both requests have ended", cluster.path(N1, "/tmp/done").exists)


@checks("fence", "pcmk_monitor_timeout")
def the_monitor_timeout_can_exceed_that_of_the_operation(cluster: Cluster) -> None:
    cluster.add_fence_device()
    cluster.apply("stonith disable fence")
    cluster.apply("stonith update fence pcmk_monitor_timeout=1min op start timeout=1s", "property set cluster-delay=2s")
    cluster.control("fence.monitor.hold")
    since = time.time()
    cluster.change("stonith enable fence")
    cluster.wait_call("fence", "monitor", since)
    time.sleep(6)  # twice the sum of the start timeout and cluster-delay
    cluster.release("fence.monitor.hold")
    cluster.settle()
    expect_equal(cluster.attribute(N1, "fail-count-fence#start_0"), None, "the fail count of the slow start")
    expect_equal(len(cluster.calls("fence", "monitor", since)), 2, "the calls for one start and the first recurring monitor")
