"""Runs scenarios on a lab of three nodes, with Relevo or with Debian's Pacemaker and Corosync."""
import dataclasses
import shlex
import subprocess
import time
import xml.etree.ElementTree as ET
from pathlib import Path

import agent_log
from agent_log import Call
from comparison import DOWN, UP
from configuration import HOSTS, NODES, configuration
from labkit import RELEVO, Lab, run, wait_until
from scenarios import START_NODE, STOP_NODE, Scenario, Step
from skips import SOURCE

LOG = "/var/log/recorder.log"
LIMIT_SECONDS = 60
# After a step, the cluster must be idle for this long. It is more than the longest monitor interval.
OBSERVE_SECONDS = 1.0
# The same for the set-up and the reset, whose monitors are not observed.
SETTLE_SECONDS = 0.3
# Pacemaker 2.1.5 never recovers a resource whose monitor fails in the same second as its first success.
FAILURE_DELAY_SECONDS = 1.0
# The actions of ordered resources take this long, so that they overlap if a cluster ignores the order.
ORDERED_ACTION_SECONDS = 0.05


@dataclasses.dataclass
class Observation:
    """What one step caused."""
    command: subprocess.CompletedProcess[str]
    since: float  # when the command started
    idle_since: float
    actions: list[Call] = dataclasses.field(default_factory=list)  # in the order of their start, without the successful recurring monitors
    monitors: list[Call] = dataclasses.field(default_factory=list)  # one call of each recurring monitor that runs afterward


class Cluster:
    """The parts that are the same for both products. Use as a context manager."""
    name: str
    environment: str  # shell commands that select the product's tools
    node_commands: dict[str, str]  # the commands for START_NODE and STOP_NODE

    def __init__(self, bare: bool) -> None:
        self.lab = Lab(nodes=len(HOSTS), bare=bare)
        self.lab.name += self.name[0].lower()
        self.logs: dict[str, Path] = {}

    def __enter__(self) -> "Cluster":
        self.lab.__enter__()
        self.logs = {node["name"]: Path(f"/proc/{node['pid']}/root{LOG}") for node in self.lab.status()["nodes"]}
        return self

    def __exit__(self, *_: object) -> None:
        self.lab.down()

    def sh(self, script: str, host: str = HOSTS[0], check: bool = True) -> subprocess.CompletedProcess[str]:
        return run(RELEVO, "lab", "exec", "--name", self.lab.name, host, "--", "sh", "-ec", f"{self.environment}\n{script}",
                   check=check, stdin=subprocess.DEVNULL)

    def start(self) -> None:
        """Installs the agent in the mount namespace of each host, and waits for the cluster."""
        for host in HOSTS:
            self.sh("mount -t tmpfs -o mode=755 tmpfs /usr/lib/ocf/resource.d\n"
                    f"install -D {SOURCE}/tests/support/Recorder /usr/lib/ocf/resource.d/test/Recorder\n"
                    f"mkdir -p /run/recorder; : > {LOG}", host)
            self.start_host(host)
        self.wait_for_nodes(len(HOSTS))

    def start_host(self, host: str) -> None:
        self.sh(self.node_commands[START_NODE], host)

    def online_nodes(self) -> int:
        return self.sh("crm_mon --output-as=xml", check=False).stdout.count(' online="true"')

    def wait_for_nodes(self, count: int) -> None:
        wait_until(f"{self.name} has {count} nodes online", lambda: self.online_nodes() == count and self.is_idle(), 2 * LIMIT_SECONDS, 0.5)

    def is_idle(self) -> bool:
        answer = self.sh('crmadmin --timeout 2000 --status "$(crmadmin --timeout 2000 --dc_lookup | sed "s/.* //")"', check=False)
        return "S_IDLE" in answer.stdout

    def calls(self, since: float) -> list[Call]:
        calls = [call for host, log in self.logs.items() for call in agent_log.parse(host, log.read_text(encoding="utf-8"))]
        return sorted((call for call in calls if call.begin >= since), key=lambda call: call.begin)

    def settle(self, since: float, seconds: float) -> float:
        """Waits until the controller is idle and only successful monitors have run for `seconds`. Returns when that began."""
        deadline = time.monotonic() + LIMIT_SECONDS
        while time.monotonic() < deadline:
            wait_until(f"the controller of {self.name} is idle", self.is_idle, LIMIT_SECONDS, 0.1)
            idle_since = time.time()

            def is_disturbed() -> bool:
                return any(not call.is_routine and call.end >= idle_since for call in self.calls(since))

            while time.time() < idle_since + seconds and not is_disturbed():
                time.sleep(0.1)
            if not is_disturbed() and self.is_idle() and not is_disturbed():
                return idle_since
        raise AssertionError(f"{self.name} still runs actions after {LIMIT_SECONDS} s: {', '.join(map(str, self.calls(since)[-10:]))}")

    def load(self, xml: str) -> None:
        since = time.time()
        self.sh(f"cibadmin --replace --scope configuration --xml-text {shlex.quote(xml)}")
        self.settle(since, SETTLE_SECONDS)

    def reset(self) -> None:
        """Removes all resources, with their history, their fail counts and the files of the agent."""
        if self.online_nodes() < len(HOSTS):
            for host in HOSTS:
                self.start_host(host)
            self.wait_for_nodes(len(HOSTS))
        for host in HOSTS:
            self.sh("rm -f /run/recorder/*.status /run/recorder/*.once /run/recorder/*.delay", host)
        self.load(configuration())

        def has_no_history() -> bool:
            status = ET.fromstring(self.sh("cibadmin --query --scope status").stdout)
            failures = [pair for pair in status.iter("nvpair") if pair.attrib["name"].startswith("fail-count-")]
            if status.find(".//lrm_resource") is None and not failures:
                return True
            self.sh("crm_resource --refresh")
            return False
        wait_until(f"{self.name} has no resource history", has_no_history, LIMIT_SECONDS, 0.2)
        for host in HOSTS:
            self.sh(f"rm -f /run/recorder/*; : > {LOG}", host)

    def prepare(self, scenario: Scenario) -> None:
        """Creates the state before the first step."""
        self.reset()
        if scenario.resources:
            self.load(configuration(scenario.resources, scenario.constraints))
        delays = [f"/run/recorder/{name}.{action}.delay" for name in scenario.ordered for action in (*UP, *DOWN)]
        for host in HOSTS if delays else ():
            self.sh(f"echo {ORDERED_ACTION_SECONDS} | tee {' '.join(delays)}", host)
        for host, script in scenario.preparation:
            self.sh(script, host)

    def perform(self, step: Step) -> Observation:
        if step.awaits:
            time.sleep(FAILURE_DELAY_SECONDS)
        since = time.time()
        command = self.sh(self.node_commands.get(step.command, step.command), step.host, check=False)
        if step.command in self.node_commands:
            self.wait_for_nodes(len(HOSTS) - (step.command == STOP_NODE))
        if step.awaits:
            try:
                wait_until(f"{self.name} runs '{step.awaits}'", lambda: step.awaits in map(str, self.calls(since)), LIMIT_SECONDS, 0.1)
            except AssertionError as error:
                actions = [f"{call} at {call.begin - since:+.1f} s" for call in self.calls(0) if not call.is_routine]
                raise AssertionError(f"{error}. The actions since the reset were: {', '.join(actions)}") from error
        return Observation(command, since, self.settle(since, OBSERVE_SECONDS))

    def update(self, observation: Observation) -> None:
        """Reads the calls that the step has caused so far."""
        calls = self.calls(observation.since)
        observation.actions = [call for call in calls if not call.is_routine]
        observation.monitors = list({str(call): call for call in calls
                                     if call.is_routine and call.status is not None and call.begin >= observation.idle_since}.values())


class Relevo(Cluster):
    name = "Relevo"
    environment = "cd /tmp"
    node_commands = {START_NODE: "pidof relevo-membershipd || pcs cluster start", STOP_NODE: "pcs cluster stop"}

    def __init__(self) -> None:
        super().__init__(bare=False)


class Pacemaker(Cluster):
    """The lab hosts have no systemd, which the original `pcs cluster start` and `pcs cluster stop` need."""
    name = "Pacemaker"
    environment = "cd /tmp; unset PYTHONPATH; export PATH=/usr/sbin:/usr/bin:/sbin:/bin"
    node_commands = {
        START_NODE: "pidof corosync || corosync\n"
                    "pidof pacemakerd || { PCMK_logfacility=none setsid pacemakerd >/dev/null 2>&1 & }",
        STOP_NODE: "pacemakerd --shutdown; while pidof pacemakerd; do sleep 0.1; done\n"
                   "corosync-cfgtool -H; while pidof corosync; do sleep 0.1; done"}

    def __init__(self) -> None:
        super().__init__(bare=True)

    def start(self) -> None:
        nodes = "".join(f"node {{\nname: {node}\nnodeid: {number}\nring0_addr: 172.31.0.{10 + number}\n}}\n"
                        for number, node in enumerate(NODES, 1))
        conf = (f"totem {{\nversion: 2\ncluster_name: cluster1\ntransport: knet\n}}\nnodelist {{\n{nodes}}}\n"
                "quorum {\nprovider: corosync_votequorum\n}\nlogging {\nto_syslog: no\n}\n")
        cib = f'<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">{configuration()}<status/></cib>'
        for host in HOSTS:
            self.sh("cd /var/lib/pacemaker/cib; rm -f ./* /etc/corosync/corosync.conf\n"
                    f"printf %s {shlex.quote(conf)} > /etc/corosync/corosync.conf\n"
                    f"printf %s {shlex.quote(cib)} > cib.xml; chown hacluster:haclient cib.xml", host)
        super().start()
