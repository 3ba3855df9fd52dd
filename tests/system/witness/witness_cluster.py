"""Two nodes with a witness, a virtual IP and a service. The kernel and the writes of the service reveal an overlap."""
import contextlib
import inspect
import itertools
import os
import shutil
import time
from collections.abc import Iterator
from pathlib import Path

from armed_cluster import LIMIT, ArmedCluster
from lab_witness import LabWitness, need_witness
from labkit import VIP, Lab, Ownership, expect, wait_until


class WitnessCluster(ArmedCluster):
    """Use witness_cluster() to create one."""

    def __init__(self, lab: Lab, witness: LabWitness, address: Ownership) -> None:
        super().__init__(lab)
        self.witness, self.address = witness, address

    def relevo(self, node: str, command: str, check: bool = True) -> str:
        return str(self.lab.sh(node, "relevo", *command.split(), check=check))

    def roles(self) -> tuple[str, str]:
        """Returns the node that runs the service, and the other node."""
        node = self.owner()
        return node, self.others(node)[0]

    def start_alone(self, node: str) -> None:
        self.relevo(node, "cluster start")
        wait_until(f"{node} runs", lambda: self.relevo(node, "status", check=False), LIMIT, 0.3)

    def expect_no_service(self, seconds: float, why: str) -> None:
        since = time.time()
        time.sleep(seconds)
        expect(not self.writers_since(since) and not self.lab.owners(), f"nothing runs for {seconds:g} s: {why}")

    @contextlib.contextmanager
    def undisturbed(self, fault: str) -> Iterator[None]:
        node, starts, since = self.owner(), len(self.activities()), time.monotonic()
        yield
        time.sleep(4)  # a wrong stop would come when the grace period ends
        has_lost_address = any(at > since and not gained for at, _, gained in self.address.events)
        expect(self.owner() == node and len(self.activities()) == starts and not has_lost_address, f"{fault} stops nothing")

    def time_takeover(self, fault: str, has_slow_stop: bool = False) -> float:
        """Returns the seconds from a "power loss" or a "split" to the first write on the other node. Then recovers."""
        node, peer = self.roles()
        if has_slow_stop:
            self.path(node, "/run/writer.slow").touch()
        if fault == "split":
            self.lab.lab("partition", f"{node}:client")  # it would otherwise win
        since = time.time()
        self.lab.lab(*(("partition", "1:2") if fault == "split" else ("power-off", node)))
        self.wait_for_takeover(node, since)
        seconds = float(self.activities()[-1].first - since)
        self.lab.wait_owner(peer)
        self.recover(fault, [node])
        return seconds

    def recover(self, fault: str, may_reset: list[str]) -> None:
        """Ends all faults of the lab, waits for the witness, and checks that nothing was active twice."""
        self.lab.lab("heal")
        for node in self.nodes:
            self.lab.lab("power-on", node, check=False)
        self.witness.wait_until_ready()
        if self.lab.watchdog:
            super().recover(fault, may_reset)
        self.lab.wait_owner(self.owner())
        has_overlap = any(old.node != new.node and old.last > new.first for old, new in itertools.combinations(self.activities(), 2))
        assert not has_overlap, f"{fault}: the service was active twice: {self.activities()}"
        assert not self.address.longest_overlap(), f"{fault}: the virtual IP was on both nodes"
        assert not self.witness.take_double_holds(), f"{fault}: both nodes held the vote"


@contextlib.contextmanager
def witness_cluster(watchdog: bool = True, check_interval: int = 300, late_claim: bool = True) -> Iterator[WitnessCluster]:
    need_witness()
    lab = Lab(nodes=2, vip=f"{VIP}/16", watchdog=watchdog)
    with contextlib.ExitStack() as cleanup:
        provider = f"/usr/lib/ocf/resource.d/{lab.name}"
        os.makedirs(provider)
        cleanup.callback(shutil.rmtree, provider)
        shutil.copy(Path(inspect.getfile(ArmedCluster)).with_name("Writer"), provider)
        cleanup.enter_context(lab)
        witness = cleanup.enter_context(LabWitness(lab))
        witness.add(check_interval, late_claim)
        cluster = WitnessCluster(lab, witness, cleanup.enter_context(Ownership(lab)))
        if watchdog:
            cluster.enable(fast=False)
        cluster.pcs("resource", "defaults", "update", "resource-stickiness=1000")
        cluster.pcs("resource", "group", "add", "site", "VIP")
        cluster.pcs("resource", "create", "writer", f"ocf:{lab.name}:Writer", "--group", "site")
        cluster.owner()
        yield cluster
        cluster.recover("the end of the test", [])
