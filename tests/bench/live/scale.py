"""A running cluster with many resources, many changes or many nodes, for Relevo and for Pacemaker.

Each product runs its own ocf:pacemaker:Dummy with a monitor every 60 s, without fencing and with its default limits.
A resource counts as running when its state file exists. Relevo's hosts also run relevo-hostd.
RELEVO_BENCH_LIMIT sets the seconds after which a measurement is given up (default 300).
If Pacemaker exceeds that limit, its figure is a lower bound. Its changes and failover are measured only after a complete start.
"""
import contextlib
import os
import statistics
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from lab_hosts import Hosts
from labkit import Lab, wait_until
from fencing.bench import Pacemaker, Relevo
from support.figures import LowerBound
from support.processes import cpu_seconds, resident_mb

LIMIT = float(os.environ.get("RELEVO_BENCH_LIMIT", "300"))
Report = Callable[[str, float], None]


def mark(value: object) -> str:
    """Returns the XML of a small change that moves no resource."""
    return f'<cluster_property_set id="marks"><nvpair id="mark" name="mark" value="{value}"/></cluster_property_set>'


def seconds_for(action: Callable[[], object]) -> float:
    began = time.monotonic()
    action()
    return time.monotonic() - began


class Cluster:
    """A started cluster of either product."""

    def __init__(self, lab: Lab, product: Relevo) -> None:
        self.lab, self.product, self.hosts = lab, product, Hosts(lab)
        self.is_ours = not isinstance(product, Pacemaker)
        self.changes = 0
        for node in lab.nodes():
            product.start(lab, node)
        wait_until("all nodes are online", lambda: self.sh("crm_mon -1 --output-as=xml || true").count(' online="true"') == lab.count, 120, 1)
        self.sh("crm_attribute -n stonith-enabled -v false; crm_attribute -t rsc_defaults -n resource-stickiness -v 100")
        if not self.is_ours:
            self.sh("crm_attribute -n cluster-ipc-limit -v 10000")  # or Pacemaker disconnects its own busy daemons
        self.settle()
        self.dc = self.sh("crmadmin --dc_lookup --quiet").split()[-1].split(".")[0]

    def sh(self, script: str) -> str:
        return self.product.sh(self.lab, "nodo1", script)

    def settle(self) -> None:
        if self.is_ours:
            wait_until("the cluster is idle", lambda: "error" not in self.hosts.ask("nodo1", LIMIT, op="wait_idle"), LIMIT)
        else:
            wait_until("the cluster is idle", lambda: self.sh("crm_resource --wait --timeout 60s >&2 && echo idle || true"), LIMIT, 1)

    def daemons(self) -> list[int]:
        return [pid for node in self.lab.nodes() for pid in self.hosts.pids(node, "relevo-resmgrd" if self.is_ours else "pacemaker-")]

    def running(self) -> int:
        directory = "run/resource-agents" if self.is_ours else "run"
        names: set[str] = set()
        for node in self.lab.nodes():
            with contextlib.suppress(OSError):
                names.update(name for name in os.listdir(f"{self.hosts.root(node)}/{directory}") if name.startswith("Dummy-"))
        return len(names)

    def seconds_until_running(self, count: int, began: float) -> float:
        try:
            wait_until(f"{count} resources run", lambda: self.running() == count, LIMIT, 0.1)
        except AssertionError:
            if self.is_ours:
                raise
            print(f"Pacemaker runs {self.running()} of {count} resources after {LIMIT:.0f} s. "
                  "Increase RELEVO_BENCH_LIMIT to get the complete figures.", file=sys.stderr)
            return LowerBound(LIMIT)
        return time.monotonic() - began

    def start_resources(self, count: int) -> float:
        """Returns the seconds until all resources run."""
        began = time.monotonic()
        Path(self.hosts.root("nodo1"), "run/resources.xml").write_text("<resources>" + "".join(
            f'<primitive id="D{i}" class="ocf" provider="pacemaker" type="Dummy"><operations>'
            f'<op id="D{i}-monitor" name="monitor" interval="60s"/></operations></primitive>' for i in range(count)) + "</resources>")
        self.sh("cibadmin --replace --scope resources --xml-file /run/resources.xml")
        return self.seconds_until_running(count, began)

    def change_with_cibadmin(self) -> None:
        self.changes += 1
        self.sh(f"cibadmin --modify --allow-create --scope crm_config --xml-text '{mark(self.changes)}'")

    def change_on_socket(self) -> None:
        self.changes += 1
        answer = self.hosts.modify("nodo1", "crm_config", mark(self.changes))
        assert "version" in answer, answer

    def median_change_ms(self, change: Callable[[], None], count: int, rest: float) -> float:
        times = []
        for _ in range(count):
            time.sleep(rest)
            times.append(seconds_for(change))
        return 1000 * statistics.median(times)

    @contextlib.contextmanager
    def pinging(self, delays: list[float]) -> Iterator[None]:
        """Records how long the main loop of each resource manager takes to answer a ping, every 20 ms."""
        done = threading.Event()

        def ping(node: str) -> None:
            while not done.wait(0.02):
                began = time.monotonic()
                if "error" not in self.hosts.ask(node, LIMIT, op="ping"):
                    delays.append(time.monotonic() - began)

        threads = [threading.Thread(target=ping, args=[node]) for node in self.lab.nodes() if self.is_ours]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            done.set()
            for thread in threads:
                thread.join()


@contextlib.contextmanager
def started(product: Relevo, nodes: int = 3) -> Iterator[Cluster]:
    with Lab(nodes=nodes, bare=product.bare) as lab:
        yield Cluster(lab, product)


def measure_start(cluster: Cluster, count: int, report: Report) -> float:
    """Returns the processor time that the resource managers of all nodes have used."""
    daemons = cluster.daemons()
    before = sum(map(cpu_seconds, daemons))
    seconds = cluster.start_resources(count)
    report(f"live.resources.{count}.start", seconds)
    if not isinstance(seconds, LowerBound):
        cluster.settle()
    used = float(sum(map(cpu_seconds, daemons)) - before)
    if isinstance(seconds, LowerBound):
        used = LowerBound(used)
    report(f"live.resources.{count}.processor", used)
    return used


def resources(product: Relevo, report: Report) -> None:
    delays: list[float] = []
    with started(product) as cluster, cluster.pinging([]):  # the pings cost processor time at both sizes
        used = measure_start(cluster, 500, report)
    with started(product) as cluster, cluster.pinging(delays):
        used_for_more = measure_start(cluster, 2000, report)
        if isinstance(used_for_more, LowerBound):
            return
        if not isinstance(used, LowerBound):
            report("live.resources.processor_growth", used_for_more / used)
        report("live.resources.2000.change.cibadmin", cluster.median_change_ms(cluster.change_with_cibadmin, 5, 1))
        if cluster.is_ours:
            report("live.resources.2000.change.single", cluster.median_change_ms(cluster.change_on_socket, 9, 1))
            report("live.resources.2000.change.sustained", cluster.median_change_ms(cluster.change_on_socket, 100, 0))
        cluster.settle()
        began = time.monotonic()
        cluster.hosts.power_off(cluster.dc)
        report("live.resources.2000.failover", cluster.seconds_until_running(2000, began))
        if cluster.is_ours:
            cluster.hosts.power_on(cluster.dc)
            wait_until("the node has rejoined", lambda: cluster.hosts.snapshot(cluster.dc).get("quorate"), LIMIT, 1)
            cluster.settle()
            report("live.resources.2000.longest_stall", max(delays))


def memory(product: Relevo, report: Report) -> None:
    with started(product) as cluster:
        before = {pid: resident_mb(pid) for pid in cluster.daemons()}
        if cluster.is_ours:
            for _ in range(10_000):
                cluster.change_on_socket()
        else:
            for first in range(0, 10_000, 500):
                cluster.sh(f"for i in $(seq {first} {first + 499}); do crm_attribute -n mark -v $i; done")
        report("live.memory.10000_changes", sum(resident_mb(pid) - size for pid, size in before.items()) / cluster.lab.count)


def nodes(product: Relevo, report: Report) -> None:
    with started(product, nodes=32) as cluster:
        report("live.nodes.32.start", cluster.start_resources(32))
