"""A lab cluster whose agents log every call. A check changes it with commands, and observes it through the agents."""
import contextlib
import shutil
import subprocess
import time
import xml.etree.ElementTree as ElementTree
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TypeVar

from call_log import Call, parse_calls
from labkit import RELEVO, Lab, expect, run, wait_until

HERE = Path(__file__).resolve().parent
N1, N2, N3 = (f"nodo{number}.example.com" for number in (1, 2, 3))
LIMIT = 40  # seconds for any wait; less than the 60 s that most timeouts default to
GRACE = 3  # seconds for which the cluster tolerates an unresponsive node
MONITOR = "op monitor interval=1s"
Value = TypeVar("Value")


@contextlib.contextmanager
def installed_agents(provider: str) -> Iterator[None]:
    """Installs Recorder for all labs, with two variants: Legacy follows OCF 1.0, and Rigid has no reloadable parameter."""
    recorder = (HERE.parents[1] / "support/Recorder").read_text()
    rigid = recorder.replace(' reloadable="1"', "")
    legacy = (rigid.replace("<version>1.1<", "<version>1.0<").replace('name="fixed"', 'name="fixed" unique="1"')
              .replace('<action name="reload-agent" timeout="20s"/>', ""))
    directory = Path("/usr/lib/ocf/resource.d") / provider
    directory.mkdir(parents=True)
    try:
        for name, text in (("Recorder", recorder), ("Rigid", rigid), ("Legacy", legacy)):
            (directory / name).write_text(text)
            (directory / name).chmod(0o755)
        yield
    finally:
        shutil.rmtree(directory)


def host_of(node: str) -> str:
    """Returns the lab's name for a node."""
    return node.split(".")[0]


def expect_equal(observed: object, expected: object, what: str) -> None:
    expect(observed == expected, what if observed == expected else f"{what}: expected {expected}, observed {observed}")


def expect_delay(since: float, until: float, seconds: float, what: str) -> None:
    expect(until - since >= seconds, f"{what} after at least {seconds} s: {until - since:.1f} s")


class Cluster:
    """Nodes have their full names. Commands run on the first node, which is the DC."""

    def __init__(self, lab: Lab, provider: str) -> None:
        self.lab, self.provider = lab, provider
        self.nodes = [N1, N2, N3][:lab.count]
        self._roots: dict[str, Path] = {}
        self._logs = dict.fromkeys(self.nodes, "")
        self._find_hosts()
        for node in self.nodes:
            self.path(node, "/run/recorder").mkdir()
            shutil.copy(HERE / "fence_recorder", self.path(node, "/etc/relevo-lab"))
        # With `token`, the grace period also applies without fencing, so a loaded machine causes no failover.
        self.run(f"sed -i '/^totem/a token: {GRACE * 1000}\\ntoken_coefficient: 0' /etc/relevo/cluster.conf; relevo membership reload")
        self._make_first_node_dc()

    def _make_first_node_dc(self) -> None:
        """The DC is the oldest member, so each other DC is restarted."""
        while (dc := self.wait("the cluster has a DC", lambda: self.cib().get("dc-uuid"))) != "1":
            node = self.nodes[int(dc or 0) - 1]
            self.run("pcs cluster stop --force; pcs cluster start", node)
            self.wait(f"{node} has rejoined", lambda: self.cib().get("dc-uuid") != dc and self.status(node).get("join") == "member")

    # ---- commands

    def attempt(self, line: str, node: str = N1) -> "subprocess.CompletedProcess[str]":
        print(f"     {host_of(node)}: {line}", flush=True)
        return run(RELEVO, "lab", "exec", "--name", self.lab.name, host_of(node), "--", "sh", "-ec", line, check=False, timeout=LIMIT)

    def run(self, line: str, node: str = N1) -> str:
        """Runs a shell line that must succeed. Returns its standard output and standard error."""
        done = self.attempt(line, node)
        assert done.returncode == 0, f"'{line}' exited with {done.returncode}: {done.stdout}{done.stderr}"
        return done.stdout + done.stderr

    def change(self, *commands: str) -> None:
        """Applies pcs commands as one change of the configuration."""
        self.run("; ".join(["pcs cluster cib > /tmp/cib", *(f"pcs -f /tmp/cib {command}" for command in commands),
                            "pcs cluster cib-push /tmp/cib --config"]))

    def settle(self) -> None:
        """Waits until the cluster has no action left that it can execute."""
        self.run("crm_resource --wait")

    def apply(self, *commands: str) -> list[tuple[str, str, str]]:
        """Applies pcs commands, and returns the steps that follow from them."""
        since = time.time()
        self.change(*commands)
        self.settle()
        return self.steps(since)

    def resource(self, name: str, options: str = "", on: str = "", agent: str = "Recorder") -> list[str]:
        """Returns the pcs commands that create a resource, which prefers the node `on` with a score of 100."""
        create = f"resource create {name} ocf:{self.provider}:{agent} --no-default-ops {options}"
        return [create, f"constraint location add {name}-home {name} {on} 100"] if on else [create]

    def create(self, name: str, options: str = "", on: str = "", agent: str = "Recorder") -> None:
        self.apply(*self.resource(name, options, on, agent))

    def add_fence_device(self, options: str = "pcmk_host_check=none") -> None:
        """Creates the device `fence`, which only the first node may run, and enables fencing."""
        # The device leaves its target running. Without network_fencing, the cluster would take that for a wrong answer.
        self.apply(f"stonith create fence fence_recorder network_fencing=true {options}",
                   f"constraint location fence avoids {' '.join(self.nodes[1:])}",
                   "property set stonith-enabled=true")

    def request_fencing(self, node: str) -> None:
        """Makes the scheduler fence a healthy node."""
        self.run(f"crm_attribute --node {node} --lifetime reboot --name terminate --update true")

    # ---- hosts

    def _find_hosts(self) -> None:
        self._roots = {host["host"]: Path(f"/proc/{host['pid']}/root") for host in self.lab.status()["nodes"] if host["power"] == "on"}

    def path(self, node: str, name: str) -> Path:
        return self._roots[node] / name.lstrip("/")

    def is_powered(self, node: str) -> bool:
        self._find_hosts()
        return node in self._roots

    def power(self, state: str, node: str) -> None:
        """Switches a host "on" or "off"."""
        self.calls()  # The log of a host cannot be read while it is off.
        self.lab.lab(f"power-{state}", host_of(node))
        self._find_hosts()

    # ---- control of the agents

    def control(self, name: str, value: object = "", node: str = "") -> None:
        """Writes a control file of the agents, such as `web.start.status`, on one node or on all."""
        for each in [node] if node else self._roots:
            self.path(each, "/run/recorder/new").write_text(f"{value}\n")
            self.path(each, "/run/recorder/new").rename(self.path(each, f"/run/recorder/{name}"))

    def release(self, name: str, node: str = "") -> None:
        """Removes a control file or a state file."""
        for each in [node] if node else self._roots:
            self.path(each, f"/run/recorder/{name}").unlink(missing_ok=True)

    def fail_monitor(self, name: str, node: str, lasting: bool = False) -> list[tuple[str, str, str]]:
        """Makes a recurring monitor fail once or from now on, and returns the steps of the recovery."""
        since = time.time()
        before = self.failure_call(name, node)
        self.control(f"{name}.monitor.{'status' if lasting else 'once'}", 1, node)
        self.wait(f"the failure of {name} is recorded", lambda: self.failure_call(name, node) not in (before, None))
        self.settle()
        return self.steps(since)

    # ---- what the agents see

    def wait(self, what: str, condition: Callable[[], Value]) -> Value:
        value: Value = wait_until(what, condition, LIMIT, 0.1)
        return value

    def calls(self, resource: str = "", action: str = "", since: float = 0, node: str = "") -> list[Call]:
        """Returns the matching calls, the oldest first. The action "probe" selects probes, and "monitor" the other monitors."""
        for each in self._roots:
            with contextlib.suppress(OSError):
                self._logs[each] = self.path(each, "/var/log/recorder.log").read_text()
        return sorted((call for each, log in self._logs.items() for call in parse_calls(each, log)
                       if resource in ("", call.resource) and action in ("", "probe" if call.is_probe else call.action)
                       and node in ("", call.node) and call.begin >= since), key=lambda call: call.begin)

    def wait_call(self, resource: str, action: str, since: float = 0, node: str = "", count: int = 1) -> Call:
        """Waits until `count` matching calls have begun, and returns the last of those."""
        return self.wait(f"{resource} gets {count} call(s) of {action} {node}",
                         lambda: self.calls(resource, action, since, node)[count - 1:])[0]

    def expect_no_call(self, resource: str, action: str, seconds: float = 2.5, node: str = "") -> None:
        since = time.time()
        time.sleep(seconds)
        expect(not self.calls(resource, action, since, node), f"{resource} gets no call of {action} for {seconds} s {node}")

    def steps(self, since: float) -> list[tuple[str, str, str]]:
        """Returns the action, resource and node of each call that changes a resource."""
        return [(call.action, call.resource, call.node) for call in self.calls(since=since)
                if call.action not in ("monitor", "notify", "validate-all") and call.resource != "fence"]

    def active(self, name: str, role: str = "") -> list[str]:
        """Returns the node of each instance that the agent has started. `role` is "started" or "promoted"."""
        found = []
        for node in self._roots:
            directory = self.path(node, "/run/recorder")
            with contextlib.suppress(OSError):
                found += [node for state in (*directory.glob(f"{name}.state"), *directory.glob(f"{name}:*.state"))
                          if role in ("", state.read_text().strip())]
        return found

    def count_parallel(self, names: list[str], action: str, least: int, *commands: str) -> int:
        """Applies pcs commands while an action is held, and returns how many calls of it the cluster runs at once."""
        since = time.time()
        for name in names:
            self.control(f"{name}.{action}.hold")
        self.change(*commands)
        self.wait_call("", action, since, count=least)
        time.sleep(1)  # Any call above the limit begins in this time.
        count = len(self.calls(action=action, since=since))
        for name in names:
            self.release(f"{name}.{action}.hold")
        self.settle()
        return count

    # ---- the CIB

    def cib(self, node: str = N1) -> ElementTree.Element:
        return ElementTree.fromstring(self.lab.sh(host_of(node), "cibadmin", "--query"))

    def status(self, node: str, path: str = "") -> dict[str, str]:
        """Returns the XML attributes of a node's node_state, or of an element below it. They are empty if it is missing."""
        element = self.cib().find(f"status/node_state[@uname='{node}']{path}")
        return {} if element is None else element.attrib

    def entry(self, node: str, entry_id: str) -> dict[str, str]:
        return self.status(node, f"//lrm_rsc_op[@id='{entry_id}']")

    def failure_call(self, name: str, node: str) -> str | None:
        return self.entry(node, f"{name}_last_failure_0").get("call-id")

    def attribute(self, node: str, name: str) -> str | None:
        """Returns a transient node attribute."""
        return self.status(node, f"/transient_attributes//nvpair[@name='{name}']").get("value")
