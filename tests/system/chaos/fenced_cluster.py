"""A lab cluster with fencing and default timers. Its services detect a second copy of themselves (agents/Lock)."""
import contextlib
import os
import re
import shutil
import subprocess
import time
import xml.etree.ElementTree as ET
from collections.abc import Callable
from typing import Any, NamedTuple

from changes import Changes
from fence_device import FenceDevice
from host_logs import HostLogs
from lab_hosts import Hosts, full_name, now, read_text
from lab_witness import LabWitness
from labkit import RELEVO, Lab, undisturbed
from stalled_disk import StallableDisk

AGENTS = os.path.join(os.path.dirname(os.path.abspath(__file__)), "agents")
DATABASE = "db"  # the primitive of the promotable clone
GUEST = "guest"  # the service that migrates live
RECOVERY_LIMIT = 60.0  # seconds after the last fault within which every service must run; fence retries take up to 30 s of it
COMMAND_LIMIT = 600.0  # seconds for a command that waits for nodes or resources
BAD_LOG_LINE = re.compile(r"\bbug\b|assert|terminate called|Sanitizer|signal (4|6|7|8|11)\b|status=\d+/(ILL|ABRT|BUS|FPE|SEGV)|state differs between this node")


class TraceEntry(NamedTuple):
    at: float
    node: str
    event: str
    resource: str


class SocketChanges(Changes):
    """Changes a cluster property over the local socket, which is cheap enough for several labs at once."""

    def __init__(self, hosts: Hosts) -> None:
        super().__init__(None)
        self.hosts = hosts

    def write(self, node: str, place: str) -> None:
        if place != "option":
            return
        number = self.asked[node, place] = next(self.numbers)
        xml = f'<cluster_property_set id="chaos"><nvpair id="chaos-{node}" name="chaos-{node}" value="{number}"/></cluster_property_set>'
        if "error" not in self.hosts.modify(node, "crm_config", xml):
            self.acknowledged[node, place] = number
            self.count += 1


class FencedCluster:
    """Use as `with FencedCluster(3) as cluster:`. Each node prefers one service, and all run a promotable clone."""

    def __init__(self, nodes: int, arbiter: bool = False, storage: bool = False, timeout: float = 120, systemd: bool = False) -> None:
        self.lab = Lab(nodes=nodes, systemd=systemd)
        self.logs = HostLogs(self.lab)
        self.disk: StallableDisk | None = None  # set it before the cluster is entered
        self.witness: LabWitness | None = None  # the same
        self.store_fault_ends = 0.0  # the end of the last fault of the witness's store
        self.may_unblock = False  # the witness must refuse the claim of the only running node
        self.long_outages = 0.0  # the share of the fence device's outages that last for minutes
        self.nodes: list[str] = self.lab.nodes()
        self.arbiter, self.storage, self.timeout = arbiter, storage, f"{timeout:.0f}s"
        self.services = [f"s{number}" for number in range(1, min(nodes, 3) + 1)]
        # The hosts of a lab share this directory with the machine, so a lock there is the same lock on all of them.
        self.provider = f"/usr/lib/ocf/resource.d/{self.lab.name}"
        self.shared = f"{self.provider}/.shared"
        self.cleanup = contextlib.ExitStack()
        self.min_nodes = 2
        self.has_takeover_faults = False  # the rounds come from takeovers.py
        self.must_power_on = False  # every fence is a reboot, so repair_hosts() leaves the hosts that it has switched off to the cluster
        self.restarted: list[str] = []  # the nodes that this round has stopped cleanly
        self.undo: list[Callable[[], bool]] = []  # each ends a temporary setting of this round, and says if that worked

    def __enter__(self) -> "FencedCluster":
        try:
            self.set_up()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: Any) -> None:
        with undisturbed():
            self.cleanup.close()

    @property
    def has_power_device(self) -> bool:
        return not self.lab.watchdog and not self.storage

    @property
    def has_device_before_watchdog(self) -> bool:
        return bool(self.lab.watchdog) and self.has_takeover_faults

    def set_up(self) -> None:
        os.makedirs(self.shared)
        self.cleanup.callback(shutil.rmtree, self.provider, ignore_errors=True)
        shutil.copy(f"{AGENTS}/Lock", self.provider)
        self.set_timing()
        self.cleanup.enter_context(self.lab)
        if self.disk:
            self.cleanup.enter_context(self.disk)
        self.hosts = self.make_hosts()
        self.cleanup.callback(self.hosts.close)
        self.device = FenceDevice(self.hosts, self.shared, self.storage, self.has_failed_stop)
        self.cleanup.callback(self.device.close)
        self.changes = SocketChanges(self.hosts)
        if self.arbiter:
            arbiter = self.lab.add_arbiter()
            self.cleanup.callback(arbiter.wait)
            self.cleanup.callback(arbiter.terminate)
        if self.witness:
            # A periodic check would repair a restored store at a time that the faults do not know.
            self.cleanup.enter_context(self.witness).add(check_interval=3600, by_name=self.has_takeover_faults)
        self.install_fence_agent("fence_chaos", "storage" if self.storage else "power")
        self.configure()
        if problems := self.settle():
            self.lab.show_state()
            raise AssertionError(f"the new cluster does not settle: {problems}")

    def install_fence_agent(self, name: str, kind: str) -> None:
        agent = read_text(f"{AGENTS}/fence_chaos").replace("@SOCKET@", self.device.socket_path).replace("@KIND@", kind)
        for node in self.nodes:
            path = f"{self.hosts.root(node)}/etc/relevo-lab/{name}"
            with open(path, "w") as file:
                file.write(agent)
            os.chmod(path, 0o755)

    def pcs(self, *words: str) -> None:
        self.lab.sh(self.nodes[0], "pcs", *words)

    def make_hosts(self) -> Hosts:
        return Hosts(self.lab)

    def authenticate(self) -> None:
        """Lets the first node administer all hosts."""
        password = "only-for-this-lab"
        for node in self.nodes:
            self.lab.sh(node, "sh", "-c", f"echo hacluster:{password} | chpasswd")
        self.pcs("host", "auth", *map(full_name, self.nodes), "-u", "hacluster", "-p", password)

    def configure_fencing(self) -> None:
        self.pcs("stonith", "create", "fence", "fence_chaos", "pcmk_host_list=" + " ".join(map(full_name, self.nodes)),
                 *(["meta", "provides=unfencing"] if self.storage else []))

    def set_fence_delay(self, delay: str) -> None:
        self.hosts.modify(self.nodes[0], "resources", '<primitive id="fence"><instance_attributes id="fence-delay">'
                          f'<nvpair id="fence-delay-base" name="pcmk_delay_base" value="{delay}"/></instance_attributes></primitive>')

    def configure(self) -> None:
        self.configure_fencing()
        self.pcs("property", "set", "stonith-enabled=true", f"stonith-timeout={self.timeout}")
        self.pcs("resource", "defaults", "update", "failure-timeout=5s")  # no test cleans up a failure
        agent = f"ocf:{self.lab.name}:Lock"
        timeouts = [word for action in ("start", "stop", "promote", "demote")
                    for word in ("op", action, f"timeout={self.timeout}")]
        for name in (*self.services, DATABASE):
            open(f"{self.shared}/lock.{name}", "w").close()
        for name, node in zip(self.services, self.nodes):
            self.pcs("resource", "create", name, agent, "op", "monitor", "interval=5s", *timeouts)
            self.pcs("constraint", "location", name, "prefers", f"{full_name(node)}=100")
        self.pcs("resource", "create", DATABASE, agent, "promotable=true", "op", "monitor", "interval=5s", "role=Promoted",
                 "op", "monitor", "interval=6s", "role=Unpromoted", *timeouts, "promotable")

    def attempt(self, node: str, *words: str, limit: float = COMMAND_LIMIT) -> subprocess.CompletedProcess[str]:
        """Runs a command that may fail."""
        command = [RELEVO, "lab", "exec", "--name", self.lab.name, node, "--", *words]
        try:
            return subprocess.run(command, text=True, capture_output=True, timeout=limit)
        except subprocess.TimeoutExpired:
            return subprocess.CompletedProcess(command, 124, "", f"{words[0]} did not end within {limit:.0f} s")

    def is_in_maintenance(self, node: str) -> bool:
        return "true" in self.attempt(node, "crm_attribute", "--name", "maintenance-mode", "--query", "--quiet").stdout

    def set_timing(self, start: float = 0, promote: float = 0, stop: float = 0) -> None:
        with open(f"{self.shared}/timing.new", "w") as file:
            file.write(" ".join(f"{round(seconds, 2):g}" for seconds in (start, promote, stop)) + "\n")
        os.rename(f"{self.shared}/timing.new", f"{self.shared}/timing")

    def set_stop_fails(self, node: str, fails: bool) -> None:
        path = f"{self.shared}/stop-fails.{node}"
        if fails:
            open(path, "w").close()
        elif os.path.exists(path):
            os.remove(path)

    def trace(self, since: float, *events: str) -> list[TraceEntry]:
        """Returns what the resource agents have done since a time of now(); all of it if no events are named."""
        entries = [TraceEntry(float(words[0]), node, words[1], words[2]) for node in self.nodes
                   for words in map(str.split, read_text(f"{self.hosts.var(node)}/trace.log").splitlines()) if len(words) == 3]
        return sorted(entry for entry in entries if entry.at >= since - 0.01 and (not events or entry.event in events))

    def has_failed_stop(self, node: str) -> bool:
        return any(entry.node == node for entry in self.trace(self.hosts.booted_at[node], "stop-failed"))

    def nodes_with(self, state: str, resource: str) -> list[str]:
        """Returns where the agent has left a resource "started" or "promoted"."""
        return [node for node in self.nodes if os.path.exists(f"{self.hosts.root(node)}/run/lock-{state}.{resource}")]

    def cluster_problem(self) -> str:
        """Returns why the nodes are not one idle cluster with one CIB, or an empty string."""
        cibs = set()
        for node in self.nodes:
            snapshot = self.hosts.snapshot(node)
            for state in ("synced", "quorate", "idle"):
                if not snapshot.get(state):
                    return f"{node} is not {state}" if snapshot else f"relevo-resmgrd on {node} does not answer"
            if self.witness and "witness.votes" not in str(snapshot.get("typed_quorum_reason")):
                return f"the witness is not ready on {node}: {snapshot['quorum_reason']}"
            cibs.add(snapshot["cib"])
        if len(cibs) > 1:
            return "the nodes have different CIBs"
        self.cib = ET.fromstring(cibs.pop())
        online = [state.get("uname") for state in self.cib.iterfind("status/node_state[@crmd='online']")]
        if len(online) != len(self.nodes):
            return f"only {online} are online"
        return "a fence agent is running" if self.device.active else ""

    def check_witness(self) -> list[str]:
        """Replaces the periodic check of the witness, so that the next round begins with an intact store."""
        if not self.witness or self.store_fault_ends < now():
            return []
        self.store_fault_ends = now()
        self.witness.check()
        return self.settle()

    def usable_nodes(self) -> int:
        return len(self.nodes)

    def placement_problem(self) -> str:
        wanted = [("started", name, 1) for name in self.services]
        for state, name, copies in [*wanted, ("started", DATABASE, self.usable_nodes()), ("promoted", DATABASE, 1)]:
            if len(nodes := self.nodes_with(state, name)) != copies:
                return f"{name} is {state} on {nodes or 'no node'}"
        return ""

    def repair_hosts(self) -> None:
        """Does what an administrator would: powers hosts on, and reboots those that storage fencing has cut off."""
        for node in self.nodes:
            if node in self.device.active or (self.must_power_on and node in self.device.left_off()):
                continue
            was_cut_off = self.device.key_removed_at.get(node, 0) > self.hosts.booted_at[node]
            # A node that had rebooted before its key was removed is unfenced by the cluster, and needs no other reboot.
            has_booted = now() > self.hosts.booted_at[node] + 3
            if was_cut_off and has_booted and self.hosts.is_up(node) and not self.hosts.pids(node, "relevo-resmgrd"):
                self.device.last_fault_at = now()
                self.hosts.power_off(node)
            self.hosts.power_on(node)

    def settle(self, limit: float = RECOVERY_LIMIT) -> list[str]:
        """Waits until the cluster is idle and everything runs once. Returns the problems, including lost changes."""
        end = now() + limit
        while now() < end:
            self.repair_hosts()
            acknowledged = dict(self.changes.acknowledged)
            if not (problem := self.cluster_problem()):
                if any(pair.get("name", "").startswith("fail-count-") for pair in self.cib.iterfind("status//nvpair")):
                    problem = "a failure has not expired"
                elif not (problem := self.placement_problem()):
                    return list(self.changes.lost(self.cib, acknowledged))
            time.sleep(0.2)
        left_off = self.device.left_off() if self.must_power_on else []
        return [*(f"LEFT OFF: a fence has switched {node} off, and not on again" for node in left_off), f"not settled within {limit:.0f} s: {problem}"]

    def safety_problems(self, since: float) -> list[str]:
        """Returns second copies and unjustified fences since a time, and bad log lines since the last call."""
        problems = [f"ACTIVE TWICE: {entry.node} activated {entry.resource} while another node held it"
                    for entry in self.trace(since, "double")]
        problems += [f"NEEDLESS FENCE: {call.caller} fenced {call.target} although {call.problem}"
                     for call in self.device.calls if call.at >= since and call.problem]
        if self.witness and self.witness.take_double_holds():
            problems.append("TWO HOLDERS: both nodes held the witness's vote")
        return problems + [f"{node}: {line}" for node in self.nodes for line in self.logs.new_lines(node) if BAD_LOG_LINE.search(line)]

    def disruptions(self, since: float) -> list[str]:
        """Returns every stop, demote and fence since a time."""
        stops = [f"NEEDLESS STOP: {entry.event} of {entry.resource} on {entry.node}" for entry in self.trace(since, "stop", "demote")]
        return stops + [f"NEEDLESS FENCE: {call.caller} fenced {call.target}" for call in self.device.calls if call.at >= since]

    def timeline(self, since: float) -> list[str]:
        """Returns the actions of the agents and the device, with the wall-clock times that the logs use."""
        events = [(entry.at, f"{entry.node}: {entry.event} {entry.resource}") for entry in self.trace(since)]
        events += [event for event in self.device.history if event[0] >= since]
        offset = time.time() - now()
        return [f"{time.strftime('%H:%M:%S', time.localtime(at + offset))}.{int((at + offset) % 1 * 1000):03} {text}"
                for at, text in sorted(events)]

    def save(self, folder: str) -> None:
        """Copies the logs and the CIBs."""
        os.makedirs(folder, exist_ok=True)
        for node in self.nodes:
            texts = {name: text[-400_000:] for name, text in self.logs.texts(node).items()}
            for name, text in {**texts, "cib.xml": self.hosts.snapshot(node).get("cib", "")}.items():
                with open(f"{folder}/{node}-{name}", "w") as file:
                    file.write(text)
