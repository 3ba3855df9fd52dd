"""Checks the properties that decide where resources run: symmetry, utilization and node health."""
from recorded_cluster import N1, N2, Cluster, expect_equal
from registry import checks, checks_each


@checks("property", "symmetric-cluster")
def an_asymmetric_cluster_needs_a_location_constraint(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N2), *cluster.resource("db"))
    expect_equal([step[:2] for step in cluster.apply("property set symmetric-cluster=false")], [("stop", "db")],
                 "only the resource without a constraint stops")
    expect_equal([step[:2] for step in cluster.apply("property set symmetric-cluster=true")], [("start", "db")], "it starts again")


@checks("property", *(f"placement-strategy={value}" for value in ("default", "utilization", "minimal", "balanced")))
def each_placement_strategy_gives_its_own_result(cluster: Cluster) -> None:
    sizes = {"a": 1, "b": 1, "huge": 100}
    cluster.apply("property set stop-all-resources=true", f"node utilization {N1} cpu=4", f"node utilization {N2} cpu=10",
                  *(command for name, size in sizes.items()
                    for command in (*cluster.resource(name), f"resource utilization {name} cpu={size}")))
    for strategy, nodes, runs_huge in (("utilization", [N1, N2], False), ("minimal", [N1, N1], False),
                                       ("balanced", [N2, N2], False), ("default", [N1, N2], True)):
        cluster.apply(f"property set placement-strategy={strategy} stop-all-resources=false")
        expect_equal(sorted(cluster.active("a") + cluster.active("b")), nodes, f"the nodes of the small resources with {strategy}")
        expect_equal(bool(cluster.active("huge")), runs_huge, f"whether a resource above all capacities runs with {strategy}")
        cluster.apply("property set stop-all-resources=true")


def set_health(cluster: Cluster, value: str) -> None:
    cluster.run(f"attrd_updater --name '#health-disk' --update {value}")
    cluster.wait(f"the health attribute is {value}", lambda: cluster.attribute(N1, "#health-disk") == value)
    cluster.settle()


@checks("property", *(f"node-health-strategy={value}" for value in ("none", "migrate-on-red", "only-green", "progressive", "custom")))
@checks("node attribute", "#health")
def each_health_strategy_reacts_to_its_own_values(cluster: Cluster) -> None:
    cluster.create("web", on=N1)
    unhealthy_values: dict[str, list[str]] = {"migrate-on-red": ["red", "-200"], "none": [], "only-green": ["red", "yellow", "-200"],
                                              "custom": [], "progressive": ["red", "-200"]}
    for strategy, unhealthy in unhealthy_values.items():
        cluster.apply(f"property set node-health-strategy={strategy}")
        for value in ("yellow", "-200", "green", "red"):
            set_health(cluster, value)
            expect_equal(cluster.active("web"), [N2 if value in unhealthy else N1], f"the node with {strategy} and {value}")
    cluster.apply("property set node-health-strategy=custom", "constraint location web rule score=-INFINITY '#health-disk' eq red")
    expect_equal(cluster.active("web"), [N2], "the custom strategy leaves the decision to a rule")


@checks_each("property", "node-health-green", "node-health-yellow", "node-health-red")
def a_health_color_has_the_configured_score(cluster: Cluster, name: str) -> None:
    cluster.apply(*cluster.resource("web", on=N1), "property set node-health-strategy=progressive")
    set_health(cluster, name.removeprefix("node-health-"))
    for score, node in ((-50, N1), (-150, N2), (0, N1)):
        cluster.apply(f"property set {name}={score}")
        expect_equal(cluster.active("web"), [node], f"the node with a preference of 100 and {name}={score}")


@checks("property", "node-health-base")
def the_base_health_offsets_a_bad_score(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web"), "property set node-health-strategy=progressive", f"constraint location web avoids {N2}")
    set_health(cluster, "-50")
    expect_equal(cluster.active("web"), [], "a negative health score stops the resource")
    expect_equal(cluster.apply("property set node-health-base=60"), [("start", "web", N1)], "the base score outweighs it")
