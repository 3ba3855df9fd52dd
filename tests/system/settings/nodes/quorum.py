"""Checks what a partition without quorum does with its resources."""
import time

from labkit import expect
from recorded_cluster import GRACE, N1, N2, Cluster, expect_equal
from registry import checks, checks_each


def isolate_first_node(cluster: Cluster) -> float:
    """Returns the time before the partition."""
    since = time.time()
    cluster.lab.lab("partition", "1:2,3")
    cluster.wait("the first node has no quorum", lambda: cluster.cib().get("have-quorum") == "0")
    return since


def create_on_both_sides(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("here", on=N1), *cluster.resource("there", on=N2))


@checks("property", "no-quorum-policy=stop", nodes=3)
@checks("cib", "have-quorum")
def resources_stop_without_quorum(cluster: Cluster) -> None:
    cluster.apply("property set no-quorum-policy=freeze")
    create_on_both_sides(cluster)
    cluster.apply("property set no-quorum-policy=stop", "resource op add here stop timeout=77s")
    expect_equal(cluster.cib().get("have-quorum"), "1", "the CIB shows quorum")
    stop = cluster.wait_call("here", "stop", isolate_first_node(cluster), N1)
    expect_equal(stop.variables["CRM_meta_timeout"], "77000", "a stop without a DC has the configured timeout")


@checks("property", "no-quorum-policy=freeze", nodes=3)
def a_frozen_partition_keeps_its_resources_and_takes_no_others(cluster: Cluster) -> None:
    create_on_both_sides(cluster)
    cluster.apply("property set no-quorum-policy=freeze")
    since = isolate_first_node(cluster)
    cluster.wait("the majority has recovered the resource", lambda: len(cluster.active("here")) == 2 or cluster.calls("here", "stop"))
    time.sleep(2)
    expect_equal([step for step in cluster.steps(since) if step[2] == N1], [], "the isolated node starts and stops nothing")


@checks("property", "no-quorum-policy=ignore", nodes=3)
def a_partition_that_ignores_quorum_takes_over(cluster: Cluster) -> None:
    create_on_both_sides(cluster)
    cluster.apply("property set no-quorum-policy=ignore")
    cluster.wait_call("there", "start", isolate_first_node(cluster), N1)
    expect_equal(cluster.calls("here", "stop"), [], "the isolated node keeps its own resource")


def set_policy_or_expect_stop(cluster: Cluster, setting: str) -> bool:
    """Sets a policy and isolates the first node. Returns whether the policy applies.

    A policy that is treated as `stop` must cause a warning, and must then stop the resource `here`.
    """
    has_warned = "Warning:" in cluster.run(f"pcs property set {setting}")
    since = isolate_first_node(cluster)
    if has_warned:
        cluster.wait_call("here", "stop", since, N1)
    return not has_warned


@checks("property", "no-quorum-policy=demote", nodes=3)
def promoted_instances_are_demoted_without_quorum(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("here", "score=10 promotable"), f"constraint location here-clone prefers {N1}=100")
    expect_equal(cluster.active("here", "promoted"), [N1], "the first node is promoted")
    if set_policy_or_expect_stop(cluster, "no-quorum-policy=demote"):
        cluster.wait_call("here", "demote", node=N1)
        time.sleep(GRACE)
        expect(N1 in cluster.active("here", "started"), "the policy was accepted without a warning, so the instance keeps running")


@checks_each("property", "no-quorum-policy=fence", "no-quorum-policy=suicide", nodes=3)
def a_partition_without_quorum_fences_itself(cluster: Cluster, setting: str) -> None:
    cluster.add_fence_device()  # The majority cannot run the device.
    cluster.create("here", on=N1)
    if set_policy_or_expect_stop(cluster, setting):
        cluster.wait("the policy was accepted without a warning, so the isolated node fences itself",
                     lambda: not cluster.is_powered(N1) or [call for call in cluster.calls("fence", "reboot") if call.variables["nodename"] == N1])


def expect_only_exempt_resource_to_run(cluster: Cluster) -> None:
    cluster.wait_call("db", "stop", isolate_first_node(cluster), N1)
    time.sleep(2)
    expect_equal(cluster.calls("web", "stop"), [], "the resource that requires nothing keeps running")


@checks("meta", "requires=nothing", nodes=3)
def a_resource_that_requires_nothing_runs_without_quorum(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1), *cluster.resource("db", on=N1))
    cluster.apply("resource meta web requires=nothing")
    expect_only_exempt_resource_to_run(cluster)


@checks("meta", "requires=nothing", nodes=3)
def a_default_can_require_nothing(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1), *cluster.resource("db", "meta requires=quorum", N1))
    cluster.apply("resource defaults update requires=nothing")
    expect_only_exempt_resource_to_run(cluster)


@checks("meta", "requires=nothing", nodes=3)
def a_default_with_a_rule_can_require_nothing(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1, agent="Rigid"), *cluster.resource("db", on=N1))
    cluster.apply("resource defaults set create meta requires=nothing rule resource ::Rigid")
    expect_only_exempt_resource_to_run(cluster)
