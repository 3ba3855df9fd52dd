"""Checks the properties that limit how many actions run at once, and how long the DC waits for them."""
import os
import signal
import time

from recorded_cluster import N1, N2, N3, Cluster, expect_delay, expect_equal, host_of
from registry import checks


def create_disabled(cluster: Cluster, homes: list[str]) -> list[str]:
    """Creates one disabled resource for each node in the list, and returns the names."""
    names = [f"r{number}" for number in range(len(homes))]
    cluster.apply(*(command for name, home in zip(names, homes) for command in cluster.resource(name, "--disabled", home)))
    return names


def expect_parallel_starts(cluster: Cluster, names: list[str], setting: str, expected: int) -> None:
    cluster.apply(f"property set {setting}")
    count = cluster.count_parallel(names, "start", expected, f"resource enable {' '.join(names)}")
    expect_equal(count, expected, f"the number of parallel starts with {setting}")
    cluster.apply(f"resource disable {' '.join(names)}")


@checks("property", "batch-limit")
def batch_limit_caps_the_actions_of_the_cluster(cluster: Cluster) -> None:
    names = create_disabled(cluster, [N1, N2, N1, N2])
    for limit, expected in ((1, 1), (3, 3), (0, 4)):
        expect_parallel_starts(cluster, names, f"batch-limit={limit}", expected)


@checks("property", "node-action-limit")
def node_action_limit_caps_the_actions_of_each_node(cluster: Cluster) -> None:
    names = create_disabled(cluster, [N1, N2] * 3)
    for limit in (1, 2):
        expect_parallel_starts(cluster, names, f"node-action-limit={limit}", 2 * limit)


@checks("property", "node-action-limit")
def node_action_limit_defaults_to_eight(cluster: Cluster) -> None:
    expect_parallel_starts(cluster, create_disabled(cluster, [N1] * 9), "node-action-limit=0", 8)


def expect_parallel_migrations(cluster: Cluster, homes: list[str], targets: list[str]) -> None:
    names = [f"r{number}" for number in range(len(homes))]
    cluster.apply(*(command for name, home in zip(names, homes) for command in cluster.resource(name, "meta allow-migrate=true", home)))
    for limit, expected in ((-1, 2), (1, 1)):
        cluster.apply(f"property set migration-limit={limit}")
        moves = [f"constraint location add {name}-away {name} {target} INFINITY" for name, target in zip(names, targets)]
        expect_equal(cluster.count_parallel(names, "migrate_to", expected, *moves), expected,
                     f"the number of parallel migrations with migration-limit={limit}")
        cluster.apply(*(f"constraint delete {name}-away" for name in names))


@checks("property", "migration-limit", nodes=3)
def migration_limit_caps_the_migrations_from_a_node(cluster: Cluster) -> None:
    expect_parallel_migrations(cluster, [N1, N1], [N2, N3])


@checks("property", "migration-limit", nodes=3)
def migration_limit_caps_the_migrations_to_a_node(cluster: Cluster) -> None:
    expect_parallel_migrations(cluster, [N1, N2], [N3, N3])


@checks("property", "migration-limit")
def a_migration_limit_of_zero_does_not_block_a_move(cluster: Cluster) -> None:
    cluster.create("vm", "meta allow-migrate=true", N1)
    done = cluster.attempt("pcs property set migration-limit=0")
    if done.returncode == 0 and "Warning:" not in done.stderr:
        cluster.change(f"node standby {N1}")
        cluster.wait("the resource leaves the node in standby", lambda: cluster.active("vm") == [N2])


@checks("property", "cluster-delay")
def cluster_delay_limits_the_wait_for_a_result(cluster: Cluster) -> None:
    cluster.create("web", "fixed=1 op start timeout=1s --disabled", N2)
    cluster.apply("property set cluster-delay=3s relevo-process-grace=120s")
    # The stopped daemon stays a member until the token timeout.
    cluster.run("sed -i 's/token: .*/token: 60000/' /etc/relevo/cluster.conf; relevo membership reload")
    cluster.lab.kill_supervisors(host_of(N2))  # They would restart the stopped daemon.
    manager = cluster.lab.pid_of(host_of(N2), "relevo-resmgrd")
    os.kill(manager, signal.SIGSTOP)
    try:
        since = time.time()
        cluster.run("pcs resource enable web")
        cluster.wait("the DC records the unanswered start as failed", lambda: cluster.failure_call("web", N2))
        expect_delay(since, time.time(), 4, "the DC gives up")
    finally:
        os.kill(manager, signal.SIGCONT)
    cluster.settle()
    expect_equal(cluster.active("web"), [N1], "the failed start bans the resource from that node")
