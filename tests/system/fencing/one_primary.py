"""A promotable clone with promoted-max=1 never has two primaries when its instances start at the same time.

Each instance sets its promotion score in its start action, so the scores arrive while the DC is already promoting.
"""
import argparse

from fenced_cluster import DATABASE, FencedCluster
from lab_hosts import now
from labkit import expect, main, wait_until


def set_target_role(cluster: FencedCluster, role: str) -> None:
    answer = cluster.hosts.modify(cluster.nodes[0], "resources", f'<clone id="{DATABASE}-clone"><meta_attributes id="role">'
                                  f'<nvpair id="role-target" name="target-role" value="{role}"/></meta_attributes></clone>')
    assert "error" not in answer, f"cannot set target-role={role}: {answer}"
    cluster.hosts.ask(cluster.nodes[0], 60, op="wait_idle")


def test() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--starts", type=int, default=20, help="start the clone this many times")
    parser.add_argument("--nodes", type=int, default=3, help="use a cluster of this size")
    options = parser.parse_args()
    with FencedCluster(options.nodes) as cluster:
        cluster.set_timing(promote=0.1)
        began = now()
        for start in range(1, options.starts + 1):
            set_target_role(cluster, "Stopped")
            wait_until("all instances are stopped", lambda: not cluster.nodes_with("started", DATABASE), every=0.02)
            set_target_role(cluster, "Started")
            wait_until("all instances run and one is promoted", lambda: not cluster.placement_problem(), every=0.02)
            if start % 100 == 0:
                print(f"{start} starts, {len(cluster.trace(began, 'double'))} with two primaries", flush=True)
        problems = cluster.settle() + cluster.safety_problems(began)
        print("".join(f"{problem}\n" for problem in problems), end="")
        expect(len(cluster.trace(began, "promote")) >= options.starts, "each start promoted an instance")
        expect(not problems, f"{options.starts} starts of the clone never had two primaries")


main(test)
