"""Predict, act, compare: runs `relevo simulate`, lets the event happen in a lab, and compares the outcomes.

Each event starts from the result of the previous one, so a lab reaches second failures and the loss of quorum.
The outcome is read from the hosts: the state files of the agents, the kernel's addresses, and the fencing history.
"""
import argparse
import collections
import dataclasses
import json
import random
import re
import time
from collections.abc import Callable
from typing import Any

from labkit import VIP, Lab, expect, main, need_disks, wait_until

DOMAIN = ".example.com"
SERVICES = ("r0", "r1", "db")
EVENTS_PER_LAB = 7
# Where each resource is active, and where it is promoted.
Running = dict[str, dict[str, list[str]]]


@dataclasses.dataclass(frozen=True)
class Setup:
    nodes: int
    fencing: str  # none, power, failed device, sbd or lost disk
    policy: str = "stop"

    @property
    def has_disk(self) -> bool:
        return self.fencing in ("sbd", "lost disk")


SETUPS = (Setup(3, "power"), Setup(3, "failed device"), Setup(2, "power"), Setup(5, "power"), Setup(3, "none"), Setup(3, "lost disk"),
          Setup(3, "power", "freeze"), Setup(2, "none"), Setup(3, "sbd"), Setup(4, "none", "ignore"))


class Cluster:
    """A lab, and what the test has done to it."""

    def __init__(self, lab: Lab, setup: Setup, rng: random.Random) -> None:
        self.lab, self.setup, self.rng = lab, setup, rng
        self.members = set(lab.nodes())
        self.crashed: set[str] = set()
        self.standby: set[str] = set()

    def sh(self, script: str, node: str = "") -> str:
        output: str = self.lab.sh(node or min(self.members), "sh", "-ec", script)
        return output

    def configure(self) -> None:
        first = self.rng.choice(self.lab.nodes()) + DOMAIN
        # While a fence fails, a node that shuts down stops its own resources after half of shutdown-escalation.
        self.sh(f"""pcs property set no-quorum-policy={self.setup.policy} shutdown-escalation=60s
            pcs resource create r0 ocf:heartbeat:Dummy state=/run/r0.state op monitor interval=1s meta migration-threshold=1
            pcs resource create r1 ocf:heartbeat:Dummy state=/run/r1.state op monitor interval=1s
            pcs resource create db ocf:pacemaker:Stateful state=/run/db.state promotable
            pcs constraint location r0 prefers {first}=50
            pcs constraint colocation add VIP with Promoted db-clone""")
        if self.setup.has_disk:
            self.sh("sbd -d /dev/lab-disk1 create; pcs stonith sbd enable device=/dev/lab-disk1")
        elif self.setup.fencing != "none":
            # The agent rejects an action that it does not know, as it would reject a wrong password.
            broken = " ".join(f"pcmk_{action}_action=broken" for action in ("monitor", "status", "off"))
            self.sh(f"pcs stonith create power fence_relevo_lab pcmk_host_check=none {broken if self.setup.fencing == 'failed device' else ''}")
        if self.setup.fencing != "none":
            self.sh("pcs property set stonith-enabled=true stonith-action=off")
        self.sh("crm_resource --wait")
        if self.setup.fencing == "lost disk":
            for node in self.lab.nodes():
                self.lab.lab("disk-fail", node, "1")
            wait_until("all nodes report the lost disk", lambda: self.sh("relevo fencing || true").count(" 0 of 1") == self.setup.nodes, 60, 0.5)

    def running(self) -> Running:
        found: Running = collections.defaultdict(lambda: {"active": [], "promoted": []})
        for node in sorted(self.members):
            files = self.lab.sh(node, "sh", "-c", "cd /run; ls *.state; cat db.state", check=False).lower().split()
            for resource in (*SERVICES, "VIP"):
                if f"{resource}.state" in files or (resource == "VIP" and VIP in self.lab.addresses(node)):
                    found[resource]["active"].append(node + DOMAIN)
            if "promoted" in files or "master" in files:
                found["db"]["promoted"].append(node + DOMAIN)
        return dict(found)

    def fences(self) -> collections.Counter[str]:
        history = self.sh("stonith_admin --history '*' --verbose --output-as=xml")
        events = re.findall(r"<fence_event [^>]*>", history)
        return collections.Counter(re.findall(r'target="([^"]+)"', "".join(one for one in events if 'status="success"' in one)))

    def crash(self, nodes: list[str]) -> None:
        # Disconnecting first makes the failures simultaneous, and keeps the power switch from reporting a node as off.
        for verb in ("link-down", "pause"):
            for node in nodes:
                self.lab.lab(verb, node)
        self.members -= set(nodes)
        self.crashed |= set(nodes)

    def stop(self, node: str) -> None:
        self.sh("relevo cluster stop --force", node)
        self.members.remove(node)

    def start(self, node: str) -> None:
        if node in self.crashed:
            self.lab.lab("power-off", node, check=False)
            self.lab.lab("link-up", node, check=False)
            self.lab.lab("power-on", node)
            self.crashed.remove(node)
        else:
            self.sh("relevo cluster start", node)
        self.members.add(node)

    def draw_event(self, is_quorate: bool) -> tuple[list[str], Callable[[], object]]:
        """Returns the options of `relevo simulate`, and the function that causes the event."""
        node = self.rng.choice(self.lab.nodes())
        other = self.rng.choice(sorted(self.members))
        kind = self.rng.choice(("kill", "kill", "two", "stop", "stop", "standby", "standby", "fail", "fail"))
        if node not in self.members:
            return ["--start", node], lambda: self.start(node)
        if kind == "two" and other != node and len(self.members) > 2:
            return ["--kill", node, "--kill", other], lambda: self.crash([node, other])
        if kind == "kill" and len(self.members) > 1:
            return ["--kill", node], lambda: self.crash([node])
        if kind == "stop" and len(self.members) > 1:
            return ["--stop", node], lambda: self.stop(node)
        if kind == "standby" and is_quorate and not (self.setup.nodes == 2 and self.crashed):
            verb = "unstandby" if node in self.standby else "standby"
            self.standby ^= {node}
            return [f"--{verb}", node], lambda: self.sh(f"pcs node {verb} {node}{DOMAIN}")
        resource = self.rng.choice(("r0", "r1"))
        if kind == "fail" and node + DOMAIN in self.running().get(resource, {}).get("active", []):
            return ["--fail", f"{resource}@{node}"], lambda: self.sh(f"rm /run/{resource}.state", node)
        return self.draw_event(is_quorate)


def certain_part(running: Running, forecast: dict[str, Any]) -> Running:
    """Removes what the forecast itself calls open: a named alternative, and the promoted role with its virtual IP."""
    running = {name: forecast["running"][name] if len(nodes["active"]) == 1 and nodes["active"][0] in forecast["open_placements"].get(name, []) else nodes
               for name, nodes in running.items()}
    if not forecast["open_promotions"]:
        return running
    return {name: {**nodes, "promoted": []} for name, nodes in running.items() if name != "VIP"}


def compare(cluster: Cluster, tally: collections.Counter[str]) -> None:
    is_quorate = json.loads(cluster.sh("relevo simulate --json"))["quorate"]
    options, act = cluster.draw_event(is_quorate)
    forecast = json.loads(cluster.sh(f"relevo simulate --json {' '.join(options)}"))
    expected: Running = {name: nodes for name, nodes in forecast["running"].items() if name != "power"}
    fences_before = cluster.fences()
    act()
    # An outcome in which nothing happens must last beyond the grace period and the wait for a watchdog.
    stable_for = 3 if "--kill" not in options else 12 if cluster.setup.has_disk else 6
    deadline, since = time.monotonic() + 90, time.monotonic()
    while True:
        actual, fenced = cluster.running(), sorted(cluster.fences() - fences_before)
        matches = fenced == forecast["fenced"] and certain_part(actual, forecast) == certain_part(expected, forecast)
        if not matches:
            since = time.monotonic()
        if time.monotonic() > min(deadline, since + stable_for):
            break
        time.sleep(0.7)
    details = "" if matches else f": expected {expected} and the fences {forecast['fenced']}, but found {actual} and {fenced}"
    expect(matches, f"{cluster.setup}: the forecast for {' '.join(options)} comes true{details}")
    tally.update({"pairs": 1, "exact": actual == expected, "fence": bool(fenced), "two failures": options.count("--kill") == 2,
                  "loss of quorum": is_quorate and not forecast["quorate"],
                  "failing fence": any("would not be fenced" in one for one in forecast["warnings"])})


def test() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pairs", type=int, default=EVENTS_PER_LAB, help="the number of events")
    parser.add_argument("--seed", type=int, default=0, help="selects the clusters and the events")
    arguments = parser.parse_args()
    rng = random.Random(arguments.seed)
    tally: collections.Counter[str] = collections.Counter()
    for number in range(-(-arguments.pairs // EVENTS_PER_LAB)):
        setup = SETUPS[(3 * arguments.seed + number) % len(SETUPS)]
        if setup.has_disk:
            need_disks()
        with Lab(nodes=setup.nodes, vip=f"{VIP}/16", watchdog=setup.has_disk, disks=int(setup.has_disk)) as lab:
            cluster = Cluster(lab, setup, rng)
            cluster.configure()
            for _ in range(min(EVENTS_PER_LAB, arguments.pairs - tally["pairs"])):
                compare(cluster, tally)
    print(", ".join(f"{name}: {count}" for name, count in tally.items()))


if __name__ == "__main__":
    main(test)
