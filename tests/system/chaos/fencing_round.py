"""What a fault or a command can do in a round of `make chaos` on a cluster with fencing."""
import random
import signal
import time
from collections.abc import Callable

from fenced_cluster import COMMAND_LIMIT, FencedCluster
from lab_hosts import GRACE, now

MEMBERSHIP, MANAGER = "relevo-membershipd", "relevo-resmgrd"
CHANGE_LIMIT = 30 + GRACE  # seconds after which a change fails, not counting a running fence: docs/guide/two-nodes.md
OVERHEAD = 15.0  # seconds that a command may lose on a loaded machine or a paused host
WAITS_FOR_NODES = {"cluster", "stonith", "apply", "fencing", "--wait=500"}  # such commands have COMMAND_LIMIT
LONGEST_FENCE = 250.0  # seconds in which the calls of both fencing levels time out


class Round:
    """The cluster and the random numbers of one fault."""

    def __init__(self, cluster: FencedCluster, rng: random.Random) -> None:
        self.cluster, self.hosts, self.nodes, self.rng = cluster, cluster.hosts, cluster.nodes, rng

    def record(self, text: str) -> None:
        self.cluster.device.note_fault(text)

    def outage_time(self) -> float:
        """Returns a time well below the grace time, near it, or long enough for a fence to begin."""
        return self.rng.uniform(*self.rng.choice([(0.2, 2), (2.5, 4), (4, 7)]))

    def wait(self, least: float, most: float) -> None:
        time.sleep(self.rng.uniform(least, most))

    def node(self) -> str:
        return self.rng.choice(self.nodes)

    def run(self, node: str, *words: str, check: bool = True) -> None:
        """Runs a command. Even one that may fail must end within its limit."""
        self.record(f"{node}: {' '.join(words)}")
        began, device = now(), self.cluster.device
        waits_for_nodes = WAITS_FOR_NODES.intersection(" ".join(words).split()) and "update" not in words
        limit = COMMAND_LIMIT if waits_for_nodes else CHANGE_LIMIT + OVERHEAD
        done = self.cluster.attempt(node, *words, limit=limit + LONGEST_FENCE)
        if now() - began - device.busy_time(began) >= limit and not device.active:
            raise AssertionError(f"SLOW COMMAND: {node}: {' '.join(words)}: exit {done.returncode} after {now() - began:.0f} s")
        if check and done.returncode != 0:
            raise AssertionError(f"{node}: {' '.join(words)}: exit {done.returncode}: {done.stdout}{done.stderr}")

    def power_off(self, node: str) -> None:
        self.record(f"power loss of {node}")
        self.hosts.power_off(node)

    def crash(self, node: str, *programs: str) -> None:
        """Kills daemons and waits until they have been restarted. That alone does not justify a fence."""
        self.record(f"kill {' and '.join(programs)} on {node}")
        for program in programs:
            self.hosts.send_signal(node, program, signal.SIGKILL)
        time.sleep(0.1)
        self.wait_for(lambda: not self.hosts.is_up(node) or self.hosts.snapshot(node).get("synced"), 15)

    def kill(self, node: str, *programs: str) -> None:
        """Crashes daemons amid other faults, which can keep the node from rejoining in time."""
        with self.hosts.silent([node]):
            self.crash(node, *programs)

    @staticmethod
    def wait_for(condition: Callable[[], object], limit: float) -> None:
        end = now() + limit
        while not condition() and now() < end:
            time.sleep(0.05)

    def wait_for_fence_call(self, node: str) -> None:
        booted_at = self.hosts.booted_at[node]  # a watchdog makes no call, but its reset changes this time
        self.wait_for(lambda: node in self.cluster.device.active or self.hosts.booted_at[node] != booted_at, 8)


Fault = Callable[[Round], None]
