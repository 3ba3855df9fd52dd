"""Short disturbances. With fencing and default timers, none of them may cause a fence or a stop."""
import time
from collections.abc import Callable
from typing import NamedTuple

from fenced_cluster import FencedCluster
from lab_hosts import GRACE, now


def isolating(cluster: FencedCluster, node: str) -> str:
    """Returns the argument of `relevo lab partition` that cuts one node off."""
    others = ",".join(other.removeprefix("nodo") for other in cluster.nodes if other != node)
    return f"{node.removeprefix('nodo')}:{others}"


def pause_host(cluster: FencedCluster, node: str, seconds: float) -> None:
    """Stops all processes of a host and drops its packets, as a hypervisor does with a paused virtual machine."""
    # The host runs for a moment without its network. Of two nodes, either may lose that split.
    with cluster.hosts.silent(cluster.nodes if len(cluster.nodes) == 2 else [node]):
        cluster.lab.lab("partition", isolating(cluster, node))
        began = now()
        cluster.lab.lab("pause", node, check=False)  # the host may be off
        time.sleep(max(0, began + seconds - now()))
        cluster.lab.lab("resume", node, check=False)
        cluster.lab.lab("heal")


def switch_outage(cluster: FencedCluster, _node: str, seconds: float) -> None:
    """Drops all packets between the nodes."""
    with cluster.hosts.silent(cluster.nodes):
        cluster.lab.lab("partition", ":".join(node.removeprefix("nodo") for node in cluster.nodes))
        time.sleep(seconds)
        cluster.lab.lab("heal")


def packet_loss(cluster: FencedCluster, node: str, percent: float) -> None:
    """Drops a share of one node's packets in both directions for 8 s."""
    cluster.lab.lab("loss", node, f"{percent:.0f}%")
    time.sleep(8)
    cluster.lab.lab("heal")


def flapping_link(cluster: FencedCluster, node: str, seconds: float) -> None:
    """Takes one node's link down and up again ten times. The time in which it is up must not count as silence."""
    for _ in range(10):
        for verb in ("link-down", "link-up"):
            began = now()
            cluster.lab.lab(verb, node)
            time.sleep(max(0, began + seconds - now()))


class Disturbance(NamedTuple):
    name: str
    inject: Callable[[FencedCluster, str, float], None]
    amount: float

    def run(self, cluster: FencedCluster, node: str) -> list[str]:
        """Disturbs a settled cluster and returns what went wrong."""
        began = now()
        self.inject(cluster, node, self.amount)
        took = now() - began
        time.sleep(GRACE + 0.5)  # a wrong fence or stop would come when the grace time ends
        problems = cluster.settle() + cluster.disruptions(began)
        return [f"{problem} ({self.name} on {node}; injecting it took {took:.2f} s)" for problem in problems]


DISTURBANCES = [
    *(Disturbance(f"pause-{seconds:g}s", pause_host, seconds) for seconds in (0.15, 0.3, 0.5, 1, 2)),
    *(Disturbance(f"switch-{seconds:g}s", switch_outage, seconds) for seconds in (0.5, 1, 2)),
    *(Disturbance(f"loss-{percent}%", packet_loss, percent) for percent in (5, 15, 30)),
    Disturbance("flapping-1s", flapping_link, 1),
]
