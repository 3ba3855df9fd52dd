"""What a fault or a command can do in a round of `make chaos` on a cluster with fencing."""
import random
import signal
import time
from collections.abc import Callable

from fenced_cluster import FencedCluster
from lab_hosts import now


class Round:
    """The cluster and the random numbers of one fault."""

    def __init__(self, cluster: FencedCluster, rng: random.Random) -> None:
        self.cluster, self.hosts, self.nodes, self.rng = cluster, cluster.hosts, cluster.nodes, rng

    def record(self, text: str) -> None:
        self.cluster.device.last_fault_at = now()
        self.cluster.device.history.append((now(), f"FAULT {text}"))

    def outage_time(self) -> float:
        """Returns a time well below the grace time, near it, or long enough for a fence to begin."""
        return self.rng.uniform(*self.rng.choice([(0.2, 2), (2.5, 4), (4, 7)]))

    def wait(self, least: float, most: float) -> None:
        time.sleep(self.rng.uniform(least, most))

    def node(self) -> str:
        return self.rng.choice(self.nodes)

    def run(self, node: str, *words: str, check: bool = True) -> None:
        self.record(f"{node}: {' '.join(words)}")
        done = self.cluster.attempt(node, *words)
        if check and done.returncode != 0:
            raise AssertionError(f"{node}: {' '.join(words)}: exit {done.returncode}: {done.stdout}{done.stderr}")

    def power_off(self, node: str) -> None:
        self.record(f"power loss of {node}")
        self.hosts.power_off(node)

    def kill(self, node: str, *programs: str) -> None:
        """Kills daemons and waits until the supervisor has restarted them."""
        with self.hosts.silent([node]):
            self.record(f"kill {' and '.join(programs)} on {node}")
            for program in programs:
                self.hosts.send_signal(node, program, signal.SIGKILL)
            time.sleep(0.1)
            self.wait_for(lambda: not self.hosts.is_up(node) or self.hosts.snapshot(node).get("synced"), 15)

    @staticmethod
    def wait_for(condition: Callable[[], object], limit: float) -> None:
        end = now() + limit
        while not condition() and now() < end:
            time.sleep(0.05)

    def wait_for_fence_call(self, node: str) -> None:
        booted_at = self.hosts.booted_at[node]  # a watchdog makes no call, but its reset changes this time
        self.wait_for(lambda: node in self.cluster.device.active or self.hosts.booted_at[node] != booted_at, 8)


Fault = Callable[[Round], None]
