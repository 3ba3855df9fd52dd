"""A lab cluster with armed watchdogs, and a resource whose writes reveal an overlap."""
import contextlib
import itertools
import json
import os
import shutil
import signal
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

from labkit import Lab, expect, wait_until

LIMIT = 90  # seconds for any wait


class Activity(NamedTuple):
    """The first and the last write of one start of the resource."""
    first: float
    last: float
    node: str


class ArmedCluster:
    """Use armed_cluster() to create one."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.nodes: list[str] = lab.nodes()
        self.expected_resets = lab.resets()

    def pcs(self, *words: str) -> str:
        return str(self.lab.sh("nodo1", "pcs", *words))

    def path(self, node: str, name: str) -> Path:
        """Returns a path below the root directory of a running host."""
        pid = next(host["pid"] for host in self.lab.status()["nodes"] if host["name"] == node)
        return Path(f"/proc/{pid}/root{name}")

    def edit_configuration(self, edit: Callable[[str], str]) -> None:
        file = self.path("nodo1", "/etc/relevo/cluster.conf")
        file.write_text(edit(file.read_text()))
        self.lab.sh("nodo1", "relevo", "membership", "reload")

    def write_sbd_file(self, node: str, text: str) -> None:
        self.path(node, "/etc/sysconfig").mkdir(exist_ok=True)
        self.path(node, "/etc/sysconfig/sbd").write_text(text)

    def enable(self, fast: bool) -> None:
        timeout = 1 if fast else 3
        disks = [f"/dev/lab-disk{number + 1}" for number in range(self.lab.disks)]
        for disk in disks:
            self.lab.sh("nodo1", "sbd", "-d", disk, "-1", timeout, "-4", 2 * timeout, "create")
        for node in self.nodes:
            self.write_sbd_file(node, f'SBD_WATCHDOG_TIMEOUT={timeout}\nSBD_DEVICE="{";".join(disks)}"\n')
        totem = "totem {\n    profile: fast" if fast else "totem {"
        self.edit_configuration(lambda text: text.replace("totem {", totem) + "fencing {\n    watchdog: yes\n}\n")
        self.wait_for_state("armed")
        self.pcs("property", "set", "stonith-enabled=true")

    def report(self, node: str = "nodo1") -> list[dict[str, Any]]:
        return list(json.loads(self.lab.sh(node, "relevo", "fencing", "--json", check=False) or "{}").get("nodes", []))

    def wait_for_state(self, state: str) -> None:
        for node in self.nodes:
            wait_until(f"{node} reports that all watchdogs are {state}",
                       lambda: [entry["state"] for entry in self.report(node)] == [state] * len(self.nodes), LIMIT, 0.3)

    def start_writer(self) -> None:
        self.pcs("resource", "create", "writer", f"ocf:{self.lab.name}:Writer")
        self.owner()

    def activities(self) -> list[Activity]:
        found = []
        for node in self.nodes:
            file = Path(f"/run/relevo-lab/{self.lab.name}/{node}.disk/var/up/lib/writes")
            lines = file.read_text().split("\n")[:-1] if file.exists() else []
            found += [Activity(float(first), float(last), node) for first, last in dict(map(str.split, lines)).items()]
        return sorted(found)

    def writers_since(self, since: float) -> list[Activity]:
        return [activity for activity in self.activities() if activity.last > since]

    def owner(self) -> str:
        """Waits for the next write, and returns its node."""
        since = time.time()
        return str(wait_until("the resource writes", lambda: self.writers_since(since), LIMIT, 0.2)[-1].node)

    def others(self, node: str) -> list[str]:
        return [other for other in self.nodes if other != node]

    def wait_for_takeover(self, old_owner: str, since: float) -> float:
        """Returns the seconds from the last write of the old owner to the first write of another node."""
        new = wait_until(f"another node takes over from {old_owner}",
                         lambda: [one for one in self.writers_since(since) if one.node != old_owner], LIMIT, 0.5)[0]
        return float(new.first - max(one.last for one in self.activities() if one.node == old_owner))

    def send_signal(self, node: str, program: str, number: signal.Signals) -> None:
        os.kill(wait_until(f"{program} runs on {node}", lambda: self.lab.pid_of(node, program)), number)

    def isolate(self, *nodes: str) -> None:
        for node in nodes:
            self.lab.lab("partition", node[-1] + ":" + ",".join(other[-1] for other in self.others(node)))

    def reset_nodes(self) -> list[str]:
        """Returns the nodes that were reset since the last recovery."""
        return [node for node, count in self.lab.resets().items() if count != self.expected_resets[node]]

    def recover(self, fault: str, may_reset: list[str]) -> None:
        """Ends all faults, and checks that there was no overlap and no other reset."""
        self.lab.lab("heal")
        for node in self.nodes:
            for disk in range(self.lab.disks):
                self.lab.lab("disk-repair", node, disk + 1)
            self.lab.lab("resume", node, check=False)
            self.lab.lab("power-on", node, check=False)
        self.wait_for_state("armed")
        wait_until("all nodes are online", lambda: self.lab.sh("nodo1", "crm_mon", "-1", "--output-as=xml", check=False)
                   .count(' online="true"') == len(self.nodes), LIMIT, 0.3)
        overlaps = [(old, new) for old, new in itertools.combinations(self.activities(), 2)
                    if old.node != new.node and old.last > new.first]
        reset = self.reset_nodes()
        expect(not overlaps and set(reset) <= set(may_reset), f"{fault}: overlaps {overlaps}, resets {reset}")
        self.expected_resets = self.lab.resets()
        for node in reset:  # The third reset within an hour puts a node in standby.
            self.lab.sh(node, "pcs", "node", "unstandby")


@contextlib.contextmanager
def armed_cluster(nodes: int = 3, fast: bool = False, disks: int = 0, arbiter: bool = False,
                  shortest_timeout: int = 1) -> Iterator[ArmedCluster]:
    lab = Lab(nodes=nodes, watchdog=shortest_timeout, disks=disks)
    with contextlib.ExitStack() as cleanup:
        provider = f"/usr/lib/ocf/resource.d/{lab.name}"
        os.makedirs(provider)
        cleanup.callback(shutil.rmtree, provider)
        shutil.copy(Path(__file__).with_name("Writer"), provider)
        cleanup.enter_context(lab)
        if arbiter:
            process = lab.add_arbiter()
            cleanup.callback(process.wait)
            cleanup.callback(process.terminate)
        cluster = ArmedCluster(lab)
        cluster.enable(fast)
        yield cluster
