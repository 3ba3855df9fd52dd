"""Lab clusters with Corosync or Relevo, and the client processes that use Corosync's libraries on their nodes."""
import os
import re
import subprocess
import threading
from pathlib import Path

from labkit import BIN, RELEVO, Lab, wait_until

LIBRARIES = Path(BIN).parent / "corosync"
PROGRAMS = Path(os.environ["RELEVO_TESTS"])
LIMIT_SECONDS = 60
CLUSTER_NAME = "libraries"


def host(node: int) -> str:
    return f"nodo{node}"


class Process:
    """A program on a lab host. A thread collects its output."""

    def __init__(self, lab: Lab, node: int, words: list[str | Path]) -> None:
        self.node = node
        self.lines: list[str] = []
        self.popen = subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, host(node), "--", *words], text=True, bufsize=1,
                                      stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def _read(self) -> None:
        assert self.popen.stdout
        for line in self.popen.stdout:
            self.record(line.rstrip("\n"))

    def record(self, line: str) -> None:
        self.lines.append(line)

    def wait_for(self, pattern: str, since: int = 0) -> int:
        """Waits for a line that matches, at index `since` or later. Returns the index of the next line."""
        def find() -> int:
            return next((i + 1 for i, line in enumerate(self.lines[since:], since) if re.search(pattern, line)), 0)
        try:
            return int(wait_until(f"a program on {host(self.node)} prints '{pattern}'", find, LIMIT_SECONDS, 0.02))
        except AssertionError as error:
            raise AssertionError("\n".join([f"{error}. Its last lines were:", *self.lines[-15:]])) from None

    def finish(self) -> int:
        """Closes the input, waits until the program has exited, and returns its exit status."""
        assert self.popen.stdin
        self.popen.stdin.close()
        self._reader.join(LIMIT_SECONDS)
        assert not self._reader.is_alive(), "\n".join([f"{self.popen.args!r} has not exited. Its last lines were:", *self.lines[-15:]])
        return self.popen.wait()


class Client(Process):
    """The program in client.c. `lines` has its callbacks."""

    def __init__(self, cluster: "Cluster", node: int) -> None:
        self._replies: list[str] = []
        super().__init__(cluster.lab, node, [*cluster.environment, PROGRAMS / "corosync_client"])
        self.pid = int(self._next_reply())
        self.id = f"{node}/{self.pid}"

    def record(self, line: str) -> None:
        if not line.startswith("sleep. counter="):  # Corosync's libcpg prints this when a large message has to wait.
            (self._replies if line.startswith("= ") else self.lines).append(line)

    def _next_reply(self) -> str:
        wait_until(f"the client on {host(self.node)} replies", lambda: self._replies or self.popen.poll() is not None, LIMIT_SECONDS, 0.005)
        assert self._replies, f"the client on {host(self.node)} has exited: {self.lines[-5:]}"
        return self._replies.pop(0).removeprefix("= ")

    def call(self, command: str) -> str:
        """Runs a command, and returns the name of the result code."""
        print(command, file=self.popen.stdin, flush=True)
        return self._next_reply()

    def do(self, *commands: str) -> "Client":
        for command in commands:
            code = self.call(command)
            assert code == "CS_OK", f"'{command}' on {host(self.node)} returned {code}"
        return self


class Cluster:
    """The membership daemons of one product on a bare lab."""
    name: str
    daemon: str
    configuration_file: str
    start_command: str
    environment: list[str]  # the start of a command line that selects the product's libraries

    def __init__(self, lab: Lab) -> None:
        self.lab = lab

    def spawn(self, node: int, *words: str | Path) -> Process:
        return Process(self.lab, node, [*self.environment, *words])

    def client(self, node: int, *commands: str) -> Client:
        return Client(self, node).do(*commands)

    def kill(self, client: Client) -> None:
        self.lab.sh(host(client.node), "sh", "-c", f"kill -KILL {client.pid}")

    def configure(self, node: int, version: int = 1, extra_node: bool = False) -> None:
        nodes = "".join(f"node {{\nname: {host(n)}\nnodeid: {n}\nquorum_votes: 1\n"
                        f"ring0_addr: 172.31.0.{10 + n}\nring1_addr: 172.31.1.{10 + n}\n}}\n"
                        for n in range(1, self.lab.count + 1 + extra_node))
        text = (f"totem {{\nversion: 2\ncluster_name: {CLUSTER_NAME}\nconfig_version: {version}\ntransport: knet\n}}\n"
                f"nodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n}}\nlogging {{\nto_syslog: no\n}}\n")
        self.lab.sh(host(node), "sh", "-ec", 'mkdir -p "${1%/*}"; cd "${1%/*}"; rm -f "$1" authkey; printf %s "$2" > "$1"\n'
                    'umask 077; printf %s "$3" > authkey', "-", self.configuration_file, text, "lab-only" * 32)

    def start(self, node: int) -> None:
        self.lab.sh(host(node), "sh", "-ec", self.start_command)

    def signal_daemon(self, node: int, number: int) -> None:
        os.kill(self.lab.pid_of(host(node), self.daemon), number)

    def wait_for_ring(self, *nodes: int) -> None:
        """Waits until each of the nodes is in a membership of exactly these nodes."""
        for node in nodes:
            probe = Client(self, node)
            wait_until(f"{self.name} runs on {host(node)}", lambda: probe.call("quorum 1") == "CS_OK", LIMIT_SECONDS)
            probe.do("track 2").wait_for(rf"^quorum .* members=\[{' '.join(map(str, nodes))}\]")
            probe.finish()

    def start_all(self) -> None:
        nodes = range(1, self.lab.count + 1)
        for node in nodes:
            self.configure(node)
            self.start(node)
        self.wait_for_ring(*nodes)


class Corosync(Cluster):
    name, daemon, configuration_file = "Corosync", "corosync", "/etc/corosync/corosync.conf"
    start_command = "/usr/sbin/corosync"
    environment: list[str] = []


class Relevo(Cluster):
    name, daemon, configuration_file = "Relevo", "relevo-membershipd", "/etc/relevo/cluster.conf"
    start_command = "mkdir -p /var/log/relevo; setsid relevo-membershipd >> /var/log/relevo/membershipd.log 2>&1 &"
    environment = ["env", f"LD_LIBRARY_PATH={LIBRARIES}"]
