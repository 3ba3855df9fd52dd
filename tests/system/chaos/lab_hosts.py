"""The hosts of a lab with fencing, seen from outside: their power, their processes, and when each one was silent."""
import contextlib
import json
import math
import os
import signal
import socket
import struct
import threading
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from labkit import Lab

GRACE = 3.0  # seconds of silence after which the cluster may fence a node
SHORT = 2.0  # a disturbance up to this length must cause neither a fence nor a stop
REJOIN = 3.0  # seconds that a node may need to rejoin after a disturbance has ended


def now() -> float:
    """Returns the clock of /proc/uptime, which the agents use in their traces."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def full_name(node: str) -> str:
    return f"{node}.example.com"


def read_text(path: str) -> str:
    try:
        with open(path, errors="replace") as file:
            return file.read()
    except OSError:
        return ""


@dataclass
class Silence:
    """A period in which a fault kept the other nodes from hearing one node."""
    begin: float
    end: float = math.inf


class Hosts:
    """Every power operation goes through this class, including those of the fence device."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.nodes: list[str] = lab.nodes()
        self.boot_time = 0.0
        self.booted_at = {node: 0.0 for node in self.nodes}
        self.silences: dict[str, list[Silence]] = {node: [] for node in self.nodes}
        self.outages: dict[str, Silence] = {}  # of the hosts that are off or booting
        self.boots: dict[str, threading.Timer] = {}
        self.kept_off: set[str] = set()  # these hosts ignore every request to power them on
        self.power_lock = threading.RLock()
        self.init_pids = {host["name"]: host["pid"] for host in lab.status()["nodes"]}

    def close(self) -> None:
        with self.power_lock:
            for boot in self.boots.values():
                boot.cancel()
            self.boots.clear()

    def root(self, node: str) -> str:
        return f"/proc/{self.init_pids[node]}/root"

    def var(self, node: str) -> str:
        """Returns the host's /var, which is also readable while the host is off."""
        return f"/run/relevo-lab/{self.lab.name}/{node}.disk/var/up"

    def is_up(self, node: str) -> bool:
        return node not in self.outages and os.path.exists(f"{self.root(node)}/run")

    def has_power(self, node: str) -> bool:
        with self.power_lock:
            return node in self.boots or self.is_up(node)

    def power_off(self, node: str) -> None:
        with self.power_lock:
            if boot := self.boots.pop(node, None):
                boot.cancel()
            if node not in self.outages:
                self.outages[node] = Silence(now())
                self.silences[node].append(self.outages[node])
                self.cut_power(node)

    def keep_off(self, node: str) -> None:
        with self.power_lock:
            self.kept_off.add(node)
            self.power_off(node)

    def cut_power(self, node: str) -> None:
        self.lab.lab("power-off", node, check=os.path.exists(f"{self.root(node)}/run"))

    def power_on(self, node: str) -> None:
        """Begins to boot the host. It is up after boot_time."""
        with self.power_lock:
            if self.has_power(node) or node in self.kept_off:
                return
            self.power_off(node)  # in case it has halted by itself
            self.boots[node] = threading.Timer(self.boot_time, self.finish_boot, [node])
            self.boots[node].daemon = True
            self.boots[node].start()

    def finish_boot(self, node: str) -> None:
        with self.power_lock:
            if self.boots.get(node) is not threading.current_thread():
                return
            self.booted_at[node] = now()
            self.lab.lab("power-on", node, check=False)
            self.init_pids[node] = next(host["pid"] for host in self.lab.status()["nodes"] if host["name"] == node)
            del self.boots[node]
            self.outages.pop(node).end = now()

    def pids(self, node: str, program: str = "") -> list[int]:
        """Returns the processes of one host of this lab whose name begins with `program`."""
        host = next(host for host in self.lab.status()["nodes"] if host["name"] == node)
        return [pid for pid in host.get("pids", []) if read_text(f"/proc/{pid}/comm").startswith(program[:15])]

    def send_signal(self, node: str, program: str, number: signal.Signals) -> None:
        for pid in self.pids(node, program):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    @contextlib.contextmanager
    def silent(self, nodes: Iterable[str]) -> Iterator[None]:
        """Records that the other nodes may not hear these nodes during the block."""
        silence = Silence(now())
        for node in nodes:
            self.silences[node].append(silence)
        try:
            yield
        finally:
            silence.end = now()

    def why_healthy(self, node: str, grace: float = GRACE) -> str:
        """Returns why the node's silence does not justify a fence now, or an empty string if it does."""
        at, begin, end = now(), -math.inf, -math.inf
        for silence in sorted(self.silences[node], key=lambda one: one.begin):
            if silence.begin > end + REJOIN:
                begin = silence.begin
            end = max(end, silence.end)
        if at > end + REJOIN:
            return "it was never silent" if end == -math.inf else f"its last disturbance ended {at - end:.1f} s ago"
        if at - begin < grace or end - begin <= SHORT:
            return f"it was silent for only {min(at, end) - begin:.1f} s"
        return ""

    def ask(self, node: str, timeout: float = 10, /, **request: Any) -> dict[str, Any]:
        """Sends a request to the local socket of relevo-resmgrd. This costs much less than running a command."""
        try:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.settimeout(timeout)
                connection.connect(f"{self.root(node)}/run/relevo/resmgr.sock")
                body = json.dumps({**request, "id": 1}).encode()
                connection.sendall(struct.pack("<IH", len(body), 1) + body)
                with connection.makefile("rb") as answer:
                    size, _ = struct.unpack("<IH", answer.read(6))
                    return dict(json.loads(answer.read(size)))
        except (OSError, struct.error, ValueError) as error:
            return {"error": {"kind": "socket", "message": str(error)}}

    def snapshot(self, node: str) -> dict[str, Any]:
        return dict(self.ask(node, 5, op="snapshot").get("snapshot", {}))

    def modify(self, node: str, section: str, xml: str) -> dict[str, Any]:
        operation = {"verb": "modify", "target": section, "xml": xml, "allow_create": True}
        return self.ask(node, 35, op="apply", change={"client": "chaos", "operations": [operation]})
