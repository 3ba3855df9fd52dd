"""What the system tests share: a lab of their own, commands in its nodes, who owned the address when.

A test makes `with Lab(nodes=3, vip="172.31.0.100/16") as lab:`; whatever happens inside, the lab is taken down.
"""
import atexit
import base64
import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import threading
import time

from skips import exit_if_part_skipped

BIN = os.environ.get("RELEVO_BIN") or sys.exit("RELEVO_BIN must name the folder of the built programs")
RELEVO = os.path.join(BIN, "relevo")
VIP = "172.31.0.100"


def need_root():
    """A test without the rights to make namespaces says so and counts as skipped (ctest: SKIP_RETURN_CODE 77)."""
    if os.geteuid() != 0:
        print("skipped: needs root to make network namespaces")
        sys.exit(77)
    if not shutil.which("ip"):
        print("skipped: the program 'ip' is missing (package iproute2)")
        sys.exit(77)


def run(*words, check=True, timeout=120, **more):
    """Runs a command, gives its CompletedProcess; a failure shows what it said."""
    done = subprocess.run([str(w) for w in words], text=True, capture_output=True, timeout=timeout, **more)
    if check and done.returncode != 0:
        raise AssertionError(f"{' '.join(map(str, words))}: exit {done.returncode}\n{done.stdout}{done.stderr}")
    return done


def wait_until(what, condition, limit=30.0, every=0.05):
    """Waits until `condition()` is truthy and gives its value; fails with `what` after `limit` seconds."""
    end = time.monotonic() + limit
    while True:
        value = condition()
        if value:
            return value
        if time.monotonic() > end:
            raise AssertionError(f"not within {limit} s: {what}")
        time.sleep(every)


def expect(condition, what):
    """A check that counts: prints the sentence, fails with it."""
    print(("ok   " if condition else "FAIL ") + what, flush=True)
    if not condition:
        raise AssertionError(what)


def exit_on_signals():
    """A signal that ends the test ends it as a failure does, so that what it made is taken down."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: sys.exit(1))


@contextlib.contextmanager
def undisturbed():
    """A block that no second signal interrupts: taking things down."""
    former = [(number, signal.signal(number, signal.SIG_IGN)) for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP)]
    try:
        yield
    finally:
        for number, handler in former:
            signal.signal(number, handler)


def need_disks() -> None:
    """Skips a test that needs shared disks on a machine that cannot provide them."""
    for device in ("/dev/fuse", "/dev/loop-control"):
        try:
            os.close(os.open(device, os.O_RDWR))
        except OSError as error:
            print(f"skipped: shared disks need {device}: {error.strerror}")
            sys.exit(77)


class Lab:
    """One lab with a name of its own. Nodes are nodo1.., their full names nodo1.example.com.."""

    def __init__(self, nodes=3, vip=None, bare=False, dns=False, links=1, systemd=False, watchdog=0, disks=0):
        """`watchdog` is the shortest timeout of the simulated watchdogs in seconds, or 0 for none."""
        self.watchdog, self.disks = int(watchdog), disks
        self.name = f"t{os.getpid()}"
        self.count, self.vip, self.bare, self.dns, self.links, self.systemd = nodes, vip, bare, dns, links, systemd

    def __enter__(self):
        words = ["lab", "up", "--name", self.name, "--nodes", self.count, "--links", self.links]
        words += ["--vip", self.vip] if self.vip else []
        words += ["--bare"] if self.bare else []
        words += ["--dns"] if self.dns else []
        words += ["--systemd"] if self.systemd else []
        words += [f"--watchdog={self.watchdog}"] if self.watchdog else []
        words += ["--disk", self.disks] if self.disks else []
        atexit.register(self.down)
        exit_on_signals()  # also for those that do not come by main()
        try:
            run(RELEVO, *words, timeout=180)
        except BaseException:
            self.down()
            raise
        return self

    def __exit__(self, kind, error, trace):
        if error is not None:
            self.show_state()
        self.down()

    def down(self):
        with undisturbed():
            atexit.unregister(self.down)
            run(RELEVO, "lab", "down", "--name", self.name, check=False)

    def show_state(self):
        """What a person would look at when a test failed."""
        for node in self.nodes():
            for words in (["crm_mon", "-1", "-r", "-f"], ["sh", "-c", "tail -n 40 /var/log/relevo/*.log"]):
                done = run(RELEVO, "lab", "exec", "--name", self.name, node, "--", *words, check=False, timeout=30)
                print(f"--- {node}: {' '.join(words)}\n{done.stdout}{done.stderr}", file=sys.stderr)

    def nodes(self):
        return [f"nodo{n}" for n in range(1, self.count + 1)]

    def lab(self, *words, check=True):
        """A verb of the lab: lab.lab("power-off", "nodo1")."""
        return run(RELEVO, "lab", words[0], "--name", self.name, *words[1:], check=check)

    def sh(self, node, *words, check=True, timeout=120):
        """Runs a command as on that host; gives its standard output."""
        return run(RELEVO, "lab", "exec", "--name", self.name, node, "--", *words, check=check, timeout=timeout).stdout

    def status(self):
        return json.loads(self.lab("status", "--json").stdout)

    def resets(self) -> dict[str, int]:
        """Returns how often each node was reset by its watchdog or has rebooted itself."""
        return {node["name"]: node["resets"] for node in self.status()["nodes"]}

    def addresses(self, node):
        """IPv4 addresses in the node's namespace, by the kernel's word."""
        done = run("ip", "-n", f"{self.name}-{node}", "-o", "-4", "addr", "show", check=False)
        return re.findall(r"inet ([0-9.]+)/", done.stdout)

    def owners(self, address=VIP):
        return [node for node in self.nodes() if address in self.addresses(node)]

    def wait_owner(self, node, limit=30.0, address=VIP):
        wait_until(f"{address} only on {node} (now on {self.owners(address)})",
                   lambda: self.owners(address) == [node], limit)

    def wait_one_owner(self, limit=30.0, among=None, address=VIP):
        return wait_until(f"{address} on exactly one of {among or 'the nodes'}",
                          lambda: len(o := self.owners(address)) == 1 and (among is None or o[0] in among) and o, limit)[0]

    def votes(self, node):
        """How many votes the node's ring has, by its own word; 0 while its daemon does not answer."""
        found = re.search(r"Total votes:\s+(\d+)", self.sh(node, "corosync-quorumtool", "-s", check=False))
        return int(found.group(1)) if found else 0

    def add_arbiter(self):
        """Starts an arbiter for two nodes and gives its process. On the client's host, which both see whatever lies between them."""
        name = re.search(r"cluster_name:\s*(\S+)", self.sh("nodo1", "cat", "/etc/relevo/cluster.conf")).group(1)
        path = re.search(r"/\S+", self.sh("client", "relevo-arbiter", "add-cluster", name)).group(0).rstrip(".,:;")
        token = base64.b64encode(self.sh("client", "cat", path).encode()).decode()
        for node in self.nodes():
            self.sh(node, "sh", "-c", f"umask 077; echo {token} | base64 -d > /etc/relevo/arbiter.token")
        program = subprocess.Popen([RELEVO, "lab", "exec", "--name", self.name, "client", "--", "relevo-arbiter", "run"],
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.sh("nodo1", "relevo", "quorum", "device", "add", "model", "net", "host=172.31.0.1", "algorithm=ffsplit")
        wait_until("both nodes talk with the arbiter and have its vote", lambda: all(self.votes(n) == 3 for n in self.nodes()))
        return program

    def mac(self, node):
        """The MAC of the node's first link."""
        done = run("ip", "-n", f"{self.name}-{node}", "-o", "link", "show")
        return [m for m in re.findall(r"link/ether ([0-9a-f:]+)", done.stdout)][0]

    def pid_of(self, node, program, argument=None):
        """The process id of a daemon in a node, as this machine counts; with an argument, of the one that has it."""
        for entry in os.listdir("/proc"):
            if not entry.isdigit():
                continue
            try:
                with open(f"/proc/{entry}/cmdline", "rb") as f:
                    command = f.read().decode().split("\0")
                wanted = os.path.basename(command[0]) == program and (argument is None or argument in command)
                if wanted and self.in_namespace(entry, node):
                    return int(entry)
            except OSError:
                continue
        return None

    def supervisors(self, node):
        """The process ids of a node's supervisor and its stand-in."""
        found = []
        for entry in filter(str.isdigit, os.listdir("/proc")):
            with contextlib.suppress(OSError):
                with open(f"/proc/{entry}/cmdline", "rb") as f:
                    if b"supervise" in f.read().split(b"\0") and self.in_namespace(entry, node):
                        found.append(int(entry))
        return found

    def kill_supervisors(self, node):
        """Kills the supervisor and its standby process.

        Both are stopped first. Otherwise the standby process could take over and start a successor, which has no command line
        during exec() and would be missed.
        """
        def none_left():
            for number in (signal.SIGSTOP, signal.SIGKILL):
                for pid in self.supervisors(node):
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(pid, number)
            return not self.supervisors(node)
        wait_until(f"no supervisor on {node}", none_left)

    def in_namespace(self, pid, node):
        named = os.stat(f"/run/netns/{self.name}-{node}")
        own = os.stat(f"/proc/{pid}/ns/net")
        return (named.st_dev, named.st_ino) == (own.st_dev, own.st_ino)


class Ownership:
    """Records by netlink when each node gained and lost an address.

    One socket receives the events of all nodes, in the kernel's order. With a reader for each node, a delayed reader would make
    a quick move look like two owners, or hide a short overlap.
    """

    def __init__(self, lab, address=VIP):
        self.lab, self.address, self.events, self.lock = lab, address, [], threading.Lock()
        self.watcher = None

    def nodes_by_id(self) -> dict[str, str]:
        """Returns the node for each ID that the namespace of the switch has for a host's namespace."""
        ids = dict(re.findall(r"(\S+) \(id: (\d+)\)", run("ip", "-n", f"{self.lab.name}-net", "netns", "list", check=False).stdout))
        return {ids[name]: node for node in self.lab.nodes() if (name := f"{self.lab.name}-{node}") in ids}

    def __enter__(self):
        nodes = self.nodes_by_id()
        assert len(nodes) == len(self.lab.nodes()), f"only these nodes have a namespace: {nodes}"
        self.watcher = subprocess.Popen(["ip", "-n", f"{self.lab.name}-net", "-o", "monitor", "address", "all-nsid"], stdout=subprocess.PIPE, text=True, bufsize=1)
        threading.Thread(target=self.read, args=(nodes,), daemon=True).start()
        time.sleep(0.2)
        with self.lock:
            now = time.monotonic()
            self.events += [(now, node, True) for node in self.lab.owners(self.address)]
        return self

    def read(self, nodes):
        for line in self.watcher.stdout:
            found = re.match(r"\[nsid (\d+)\] *(Deleted)?", line)
            if not found or f"inet {self.address}/" not in line:
                continue
            if found[1] not in nodes:  # A node returns from a power cycle with a new ID.
                nodes |= self.nodes_by_id()
            if found[1] in nodes:
                with self.lock:
                    self.events.append((time.monotonic(), nodes[found[1]], not found[2]))

    def __exit__(self, *_):
        self.watcher.terminate()
        self.watcher.wait()

    def power_off(self, node: str) -> None:
        """Powers a node off. The kernel reports the loss of its address only when the lab removes it, which can follow the takeover."""
        with self.lock:
            self.events.append((time.monotonic(), node, False))
        self.lab.lab("power-off", node)

    def longest_overlap(self, since=0.0):
        """Seconds of the longest time with two owners; an overlap that still lasts counts up to now."""
        owners, started, longest = set(), None, 0.0
        with self.lock:
            events = sorted(self.events)
        for at, node, gained in events + [(time.monotonic(), None, False)]:
            if started is not None and at >= since:
                longest = max(longest, at - max(started, since))
            if node is not None:
                (owners.add if gained else owners.discard)(node)
            started = None if len(owners) < 2 else (started or at)
        return longest


def main(test):
    """Runs a test function as a program: 0 passed, 1 failed, 77 skipped."""
    need_root()
    exit_on_signals()
    started = time.monotonic()
    try:
        test()
    except AssertionError as error:
        print(f"FAILED: {error}")
        sys.exit(1)
    exit_if_part_skipped()
    print(f"passed in {time.monotonic() - started:.1f} s")
