"""Checks the meta attributes of clones, and the actions that only clones get."""
import time

from labkit import expect
from recorded_cluster import N1, N2, Cluster, expect_equal
from registry import checks, checks_each

PROMOTABLE = "score=10 promotable"


@checks("meta", "clone-max", nodes=3)
def clone_max_sets_the_number_of_instances(cluster: Cluster) -> None:
    cluster.create("web", "clone")
    expect_equal(len(cluster.active("web")), 3, "each node has an instance")
    for count in (1, 2):
        cluster.apply(f"resource meta web-clone clone-max={count}")
        expect_equal(len(cluster.active("web")), count, f"the number of instances with clone-max={count}")


@checks("meta", "globally-unique", "clone-node-max")
def unique_instances_can_share_a_node(cluster: Cluster) -> None:
    cluster.create("web", "clone clone-max=4")
    expect_equal({call.instance for call in cluster.calls("web", "start")}, {"web"}, "anonymous instances have one name")
    steps = cluster.apply("resource meta web-clone globally-unique=true")
    expect_equal(sorted(step[0] for step in steps), ["start", "start", "stop", "stop"], "unique instances replace them")
    expect_equal(cluster.active("web"), [N1, N2], "each node has one instance")
    since = time.time()
    cluster.apply("resource meta web-clone clone-node-max=2")
    expect_equal(cluster.active("web"), [N1, N1, N2, N2], "each node has two instances")
    expect_equal({call.instance for call in cluster.calls("web", "start", since)}, {"web:2", "web:3"}, "each instance has its own name")


@checks("meta", "clone-min")
def a_dependent_waits_for_the_minimum_of_instances(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("db", "clone"), *cluster.resource("web", "--disabled", N1), "constraint order db-clone then web",
                  f"constraint location add ban db-clone {N2} -INFINITY")
    expect_equal(cluster.apply("resource meta db-clone clone-min=2", "resource enable web"), [], "one instance is not enough")
    expect_equal(cluster.apply("constraint delete ban"), [("start", "db", N2), ("start", "web", N1)], "the second instance releases it")


@checks("meta", "ordered")
def ordered_instances_start_one_at_a_time(cluster: Cluster) -> None:
    cluster.create("web", "clone")
    for ordered, expected in (("true", 1), ("false", 2)):
        cluster.apply(f"resource meta web-clone ordered={ordered}", "resource disable web-clone")
        expect_equal(cluster.count_parallel(["web"], "start", expected, "resource enable web-clone"), expected,
                     f"the number of parallel starts with ordered={ordered}")


@checks("meta", "interleave")
def an_interleaved_instance_waits_only_for_its_own_node(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("db", "clone"), *cluster.resource("web", "clone"), "constraint order db-clone then web-clone")
    for interleave in ("true", "false"):
        cluster.apply(f"resource meta web-clone interleave={interleave}", "resource disable db-clone")
        cluster.control("db.start.hold", node=N2)
        since = time.time()
        cluster.change("resource enable db-clone")
        cluster.wait_call("web" if interleave == "true" else "db", "start", since, N1)
        time.sleep(1)
        expect_equal([call.node for call in cluster.calls("web", "start", since)], [N1] if interleave == "true" else [],
                     f"the dependents that start before the slow instance, with interleave={interleave}")
        cluster.release("db.start.hold")
        cluster.settle()


@checks("meta", "notify")
@checks("action", "notify")
def instances_are_notified_on_request(cluster: Cluster) -> None:
    cluster.create("web", "clone")
    expect_equal(cluster.calls("web", "notify"), [], "no instance is notified by default")
    cluster.apply("resource meta web-clone notify=true")
    cluster.apply(f"node standby {N2}")
    seen = [(call.variables["CRM_meta_notify_type"], call.variables["CRM_meta_notify_operation"], call.variables["CRM_meta_notify_stop_uname"])
            for call in cluster.calls("web", "notify", node=N1)]
    expect_equal(seen, [("pre", "stop", N2), ("post", "stop", N2)], "the other instance is notified before and after a stop")


@checks("meta", "promotable")
@checks("action", "promote")
@checks("node attribute", "master-")
def a_promotable_clone_promotes_the_instance_with_the_best_score(cluster: Cluster) -> None:
    cluster.create("db", "score=10 clone")
    expect_equal(cluster.attribute(N2, "master-db"), "10", "the agent's promotion score is recorded")
    cluster.run(f"crm_attribute --node {N2} --lifetime reboot --name master-db --update 20")
    expect_equal(cluster.active("db", "promoted"), [], "an ordinary clone promotes no instance")
    expect_equal(cluster.apply("resource meta db-clone promotable=true"), [("promote", "db", N2)], "the best instance is promoted")


@checks("meta", "promotable")
def a_clone_that_is_no_longer_promotable_has_no_promoted_instance(cluster: Cluster) -> None:
    cluster.create("db", PROMOTABLE)
    expect_equal(len(cluster.active("db", "promoted")), 1, "one instance is promoted")
    cluster.apply("resource meta db-clone promotable=false")
    expect_equal(cluster.active("db", "started"), [N1, N2], "both instances run unpromoted")


@checks_each("meta", "promoted-max", "master-max")
def several_instances_can_be_promoted(cluster: Cluster, name: str) -> None:
    cluster.create("db", PROMOTABLE)
    for count in (2, 0, 1):
        cluster.apply(f"resource meta db-clone {name}={count}")
        expect_equal(len(cluster.active("db", "promoted")), count, f"the number of promoted instances with {name}={count}")


@checks_each("meta", "promoted-node-max", "master-node-max")
def several_instances_can_be_promoted_on_one_node(cluster: Cluster, name: str) -> None:
    cluster.create("db", f"{PROMOTABLE} globally-unique=true clone-max=4 clone-node-max=2 promoted-max=4")
    expect_equal(cluster.active("db", "promoted"), [N1, N2], "each node has one promoted instance")
    cluster.apply(f"resource meta db-clone {name}=2")
    expect_equal(cluster.active("db", "promoted"), [N1, N1, N2, N2], "each node has two promoted instances")


@checks("meta", *(f"target-role={role}" for role in ("Promoted", "Unpromoted", "Master", "Slave")))
@checks("action", "demote")
def the_target_role_demotes_and_promotes(cluster: Cluster) -> None:
    cluster.create("db", PROMOTABLE)
    for role, action in (("Unpromoted", "demote"), ("Promoted", "promote"), ("Slave", "demote"), ("Master", "promote")):
        steps = cluster.apply(f"resource meta db-clone target-role={role}")
        expect([step[0] for step in steps] == [action], f"target-role={role} causes one {action}: {steps}")
