"""The cluster that chaos strikes: its services, and everything that must be true of it when a round has settled."""
import json
import os
import re
import subprocess
import xml.etree.ElementTree as ET

from audit import cib_problems, ring_problems
from changes import Changes
from host_logs import HostLogs
from labkit import RELEVO, VIP, Lab, wait_until
from truth import Truth

VIP2 = "172.31.0.101"
DUMMY = '<primitive id="{0}" class="ocf" provider="heartbeat" type="Dummy"><operations><op id="{0}-m" name="monitor" interval="4s"/></operations></primitive>'
RESOURCES = [
    '<group id="web"><primitive id="VIP2" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="VIP2-a">'
    f'<nvpair id="VIP2-ip" name="ip" value="{VIP2}"/><nvpair id="VIP2-nm" name="cidr_netmask" value="16"/></instance_attributes>'
    '<operations><op id="VIP2-m" name="monitor" interval="4s"/></operations></primitive>' + DUMMY.format("site") + "</group>",
    DUMMY.format("near"), DUMMY.format("free1"), DUMMY.format("free2"),
    f'<clone id="every-clone">{DUMMY.format("every")}</clone>',
]
CONSTRAINTS = ['<rsc_colocation id="near-vip" rsc="near" with-rsc="VIP" score="INFINITY"/>',
               '<rsc_order id="vip-near" first="VIP" then="near"/>']
THINGS = {"VIP": VIP, "VIP2": VIP2, "site": "site", "near": "near", "free1": "free1", "free2": "free2"}
TOGETHER = [("VIP", "near"), ("VIP2", "site")]
SERVICES = ["VIP", "web", "free1", "free2"]  # what can be moved by itself
AT_REST = ["relevo-init", "relevo-super", "relevo-standin", "relevo-membersh", "relevo-resmgrd",  # as /proc/PID/comm has them
           "relevo-keeper", "relevo-hostd", "relevo-hostd"]
SUPERVISORS = ("relevo-init", "relevo-super", "relevo-standin", "relevo-keeper")  # not on a host that runs systemd
OF_SYSTEMD = ("systemd", "dbus-daemon")

# Lines that no fault excuses. Of the errors some say what the fault is: a daemon killed, a disk that takes nothing.
BAD = re.compile(r" (error|critical): |assert|status=\d+/(ILL|ABRT|BUS|FPE|SEGV)|terminate called|Sanitizer|did not stop in time")
EXCUSED = re.compile(r"No space left|Read-only file system|Input/output error|lost the connection to the membership daemon")
# Mounting a file system over the state directory hides a temporary file that a daemon is about to rename.
HIDDEN_BY_MOUNT = re.compile(r"(/var/lib/relevo/\S+: cannot [a-z ]+|cannot back up the previous version to /var/lib/relevo/\S+): No such file or directory")
CRASHED = re.compile(r"signal (4|6|7|8|11)\b|exited with status [1-9]")


class Cluster:
    """`with Cluster(3) as cluster:` a lab with all services running."""

    def __init__(self, nodes, arbiter=False, systemd=False):
        self.arbiter = arbiter
        self.lab = Lab(nodes=nodes, vip=f"{VIP}/16", systemd=systemd)
        self.nodes = self.lab.nodes()
        self.changes, self.logs, self.program = Changes(self.attempt), HostLogs(self.lab), None
        self.remounted = set()  # the nodes whose state directory was remounted since the last call of scars()

    def __enter__(self):
        self.lab.__enter__()
        try:
            if self.arbiter:
                self.program = self.lab.add_arbiter()
            for xml in RESOURCES:
                self.lab.sh("nodo1", "cibadmin", "-C", "-o", "resources", "-X", xml)
            for xml in CONSTRAINTS:
                self.lab.sh("nodo1", "cibadmin", "-C", "-o", "constraints", "-X", xml)
            self.truth = Truth(self.lab, THINGS.values(), clones=["every"]).__enter__()
            self.settle()
        except BaseException:
            self.lab.show_state()
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        if hasattr(self, "truth"):
            self.truth.__exit__()
        if self.program:
            self.program.terminate()
            self.program.wait()
        self.lab.__exit__(None, None, None)

    @property
    def may_split(self):
        """Two halves that both may act: fencing alone could prevent it, and a lab has none."""
        return len(self.nodes) == 2 and not self.arbiter

    def attempt(self, node, *words, limit=150):
        """A command that may fail; one that never ends is a failure of its own."""
        command = [RELEVO, "lab", "exec", "--name", self.lab.name, node, "--", *words]
        try:
            return subprocess.run(command, text=True, capture_output=True, timeout=limit)
        except subprocess.TimeoutExpired:
            return subprocess.CompletedProcess(command, 124, "", f"{words[0]} did not end within {limit} s")

    # ---- the audits: each gives what is wrong

    def service_problems(self):
        """Everything runs where it should, by the kernel's word, and the status says the same."""
        found = self.truth.everywhere()
        where = {name: sorted(found[thing]) for name, thing in THINGS.items()}
        wrong = [f"{name} is on {nodes or 'no host'}" for name, nodes in where.items() if len(nodes) != 1]
        wrong += [f"{a} is on {where[a]} and {b} on {where[b]}" for a, b in TOGETHER if where[a] != where[b]]
        if sorted(found["every"]) != self.nodes:
            wrong.append(f"the clone is on {sorted(found['every'])}")
        status = self.attempt(self.nodes[0], "crm_mon", "-1", "--output-as=xml").stdout
        for resource in ET.fromstring(status).iter("resource") if status else []:
            name, told = resource.get("id"), [x.get("name").partition(".")[0] for x in resource.iter("node")]
            if name in where and told != where[name]:
                wrong.append(f"the status has {name} on {told}, the kernel on {where[name]}")
            if "true" in (resource.get("failed"), resource.get("blocked"), resource.get("orphaned")):
                wrong.append(f"{name}: {dict(resource.attrib)}")
        return wrong

    def change_problems(self):
        text = self.attempt(self.nodes[0], "cibadmin", "-Q").stdout
        return self.changes.lost(ET.fromstring(text)) if text else [f"{self.nodes[0]} has no CIB to show"]

    def process_problems(self):
        """Each host runs its daemons once, and nothing that an agent or a fault has started."""
        wrong = []
        expected = [name for name in AT_REST if not self.lab.systemd or name not in SUPERVISORS]
        for host in self.lab.status()["nodes"]:
            names = sorted(name for name in map(command_of, host["pids"]) if name and not name.startswith(OF_SYSTEMD))
            # A host with an address also runs the lease guard.
            if names not in (sorted(expected), sorted([*expected, "IPaddr2"])):
                wrong.append(f"{host['name']} runs {names}")
        return wrong

    def settle(self, limit=90):
        """Waits until all is well. What must never happen, even for a moment, is judged by `scars`."""
        found = []

        def well():
            found[:] = (ring_problems(self.lab, self.nodes) or cib_problems(self.lab, self.nodes) or self.change_problems()
                        or self.service_problems() or self.process_problems())
            return not found or found[0].startswith("LOST")

        try:
            wait_until("settled", well, limit, every=0.3)
        except AssertionError:
            found.insert(0, f"not settled within {limit} s")
        return found

    def scars(self):
        """Crashes and bad lines in the logs since the last call."""
        wrong = []
        for node in self.nodes:
            wrong += [f"{node}: {line}" for line in self.logs.new_lines(node)
                      if BAD.search(line) and not EXCUSED.search(line)
                      and not (node in self.remounted and HIDDEN_BY_MOUNT.search(line))]
            if self.lab.systemd:  # it has logged how each daemon ended
                continue
            with open(f"/proc/{self.truth.pid(node)}/root/run/relevo/supervisor.json") as f:
                ends = {name: record["last_end"] for name, record in json.load(f).items() if isinstance(record, dict) and "last_end" in record}
            wrong += [f"{node}: {name} {end}" for name, end in ends.items() if CRASHED.search(end)]
        self.remounted.clear()
        return wrong

    def save(self, folder):
        """What somebody needs who looks for the cause."""
        os.makedirs(folder, exist_ok=True)
        for node in self.nodes:
            with open(f"{folder}/{node}.txt", "w") as f:
                for words in (["relevo", "cluster", "status"], ["crm_mon", "-1rf"], ["cibadmin", "-Q"]):
                    done = self.attempt(node, *words, limit=20)
                    f.write(f"---- {' '.join(words)}\n{done.stdout}{done.stderr}\n")
                f.writelines(f"---- {name}\n{text[-400_000:]}\n" for name, text in self.logs.texts(node).items())


def command_of(pid):
    try:
        with open(f"/proc/{pid}/comm") as f:
            return f.read().strip()
    except OSError:
        return None  # it has ended since
