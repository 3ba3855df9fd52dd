"""Simulated fence devices for Debian's unmodified fence agents. They run on the client host of a lab."""
import contextlib
import ctypes
import os
import socket
import subprocess
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from labkit import Lab, run, wait_until

CLIENT_ADDRESS = "172.31.0.1"
CLONE_NEWNET = 0x40000000


def missing_programs(*programs: str) -> list[str]:
    """Returns the programs that are in neither /usr/sbin nor /usr/bin."""
    return [name for name in programs if not any(os.path.exists(f"{d}/{name}") for d in ("/usr/sbin", "/usr/bin"))]


def listen_on_client(lab: Lab, address: str, port: int) -> socket.socket:
    """Returns a listening socket in the network namespace of the lab's client host."""
    def listen() -> socket.socket:
        with open(f"/run/netns/{lab.name}-client") as namespace:
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), "cannot enter the client's network namespace")
        return socket.create_server((address, port))
    with ThreadPoolExecutor(1) as thread:  # only that thread enters the namespace
        return thread.submit(listen).result()


class ManagementBoards:
    """One IPMI management board per node, simulated by OpenIPMI's ipmi_sim. The boards switch the lab's hosts.

    A real server needs minutes to boot. A host that a board has switched on therefore stays down until boot() is called.
    """

    PROGRAMS = ("fence_ipmilan", "ipmitool", "ipmi_sim")
    PACKAGES = "fence-agents, ipmitool and openipmi"
    PASSWORD = "lab-only-bmc"

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.switched: list[tuple[float, str, str]] = []  # the time, the node, and "on" or "off"
        self._down: set[str] = set()  # hosts that were switched off and have not booted since
        self._lock = threading.Lock()
        self._cleanup = contextlib.ExitStack()
        self._folder = ""

    def __enter__(self) -> "ManagementBoards":
        with contextlib.ExitStack() as stack:
            self._folder = stack.enter_context(tempfile.TemporaryDirectory())
            for node in self.lab.nodes():
                self._start_board(node, stack)
            self._cleanup = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    @staticmethod
    def address(node: str) -> str:
        return f"172.31.0.5{node.removeprefix('nodo')}"

    def parameters(self, node: str) -> list[str]:
        """Returns the parameters with which fence_ipmilan reaches the node's board."""
        return [f"ip={self.address(node)}", "username=admin", f"password={self.PASSWORD}", "lanplus=1", "cipher=3"]

    def is_on(self, node: str) -> bool:
        with open(f"{self._folder}/{node}.power") as state:
            return state.read().strip() == "power:1"

    def switch(self, node: str, on: bool) -> None:
        """Switches a host's power. The board reports "off" only after the host has stopped."""
        with self._lock:
            if on != self.is_on(node):
                if not on and node not in self._down:
                    self.lab.lab("power-off", node)
                    self._down.add(node)
                self.switched.append((time.monotonic(), node, "on" if on else "off"))
                self._report(node, on)

    def boot(self, node: str) -> None:
        """Waits until the node's board has been switched on, and then starts the host."""
        wait_until(f"{node} is switched on again", lambda: self.is_on(node), 60)
        with self._lock:
            self.lab.lab("power-on", node)
            self._down.discard(node)

    def _report(self, node: str, on: bool) -> None:
        path = f"{self._folder}/{node}.power"
        with open(f"{path}.new", "w") as state:
            state.write(f"power:{int(on)}\n")
        os.replace(f"{path}.new", path)

    def _start_board(self, node: str, stack: contextlib.ExitStack) -> None:
        base, client = f"{self._folder}/{node}", f"{self.lab.name}-client"
        run("ip", "-n", client, "address", "add", f"{self.address(node)}/16", "dev", "eth0")
        self._report(node, True)
        os.mkdir(f"{base}.state")
        os.mkfifo(f"{base}.requests")
        authentication = "".join(f"allowed_auths_{role} md5\n" for role in ("callback", "user", "operator", "admin"))
        files = {
            "chassis": f'case "$1 $2" in "get power") cat {base}.power;; "set power") echo "$3" > {base}.requests;; esac\n',
            "emu": "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n",
            "conf": f'name "{node}"\nset_working_mc 0x20\nstartlan 1\naddr {self.address(node)} 623\npriv_limit admin\n'
                    f'{authentication}guid {"a" * 32}\nendlan\nchassis_control "sh {base}.chassis"\n'
                    f'user 2 true "admin" "{self.PASSWORD}" admin 10 md5\n',
        }
        for suffix, text in files.items():
            with open(f"{base}.{suffix}", "w") as file:
                file.write(text)

        requests = stack.enter_context(open(os.open(f"{base}.requests", os.O_RDWR)))

        def serve() -> None:
            for line in iter(requests.readline, "end\n"):
                self.switch(node, line.strip() == "1")
        server = threading.Thread(target=serve, daemon=True)
        server.start()
        stack.callback(server.join)
        stack.callback(os.write, requests.fileno(), b"end\n")

        board = subprocess.Popen(["nsenter", f"--net=/run/netns/{client}", "ipmi_sim", "-n", "-c", f"{base}.conf",
                                  "-f", f"{base}.emu", "-s", f"{base}.state"],
                                 stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        stack.callback(board.wait)
        stack.callback(board.kill)


class ReservedDisk:
    """A shared disk with SCSI-3 persistent reservations, for fence_scsi.

    The disk is a table in this process. A replacement for sg_persist on each node sends its arguments here.
    """

    PORT = 3260
    PARAMETERS = {"devices": "/etc/disk", "sg_persist_path": "/etc/sg_persist", "sg_turs_path": "/bin/true"}

    def __init__(self, lab: Lab) -> None:
        self.keys: dict[str, str] = {}  # the registered key of each node
        self._holder = ""
        server = listen_on_client(lab, CLIENT_ADDRESS, self.PORT)
        threading.Thread(target=self._serve, args=(server,), daemon=True).start()
        script = f'#!/bin/bash\nexec 3<>/dev/tcp/{CLIENT_ADDRESS}/{self.PORT}; echo " $*" >&3; cat <&3\n'
        for node in lab.nodes():
            # The agent requires a block device but never opens it. Major number 240 is reserved for local use.
            lab.sh(node, "sh", "-ec", 'mknod /etc/disk b 240 0; printf %s "$1" > /etc/sg_persist; chmod +x /etc/sg_persist',
                   "-", script)

    def _serve(self, server: socket.socket) -> None:
        while True:
            connection, (address, _) = server.accept()
            with connection, connection.makefile() as request, contextlib.suppress(OSError):
                connection.sendall(self._execute(f"nodo{address[-1]}", request.readline().split()).encode())

    def _execute(self, node: str, words: list[str]) -> str:
        def value(option: str) -> str:
            return words[words.index(option) + 1].lstrip("0")
        if "-k" in words:  # read keys
            return "".join(f"    0x{key}\n" for key in self.keys.values())
        if "-r" in words and self._holder:  # read reservation
            return f"    Key=0x{self.keys[self._holder]}\n"
        if "-I" in words:  # register, replacing this node's key
            self.keys = {**self.keys, node: value("-S")}
        elif "-R" in words and not self._holder:  # reserve
            self._holder = node
        elif "-A" in words and self.keys.get(node) == value("-K"):  # preempt and abort
            self.keys = {name: key for name, key in self.keys.items() if key != value("-S") or name == node}
            self._holder = self._holder if self._holder in self.keys else node
        return ""
