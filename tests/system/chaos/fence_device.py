"""A slow and unreliable fence device for a lab. It runs in the test, and agents/fence_chaos talks to it over a socket.

The device sees every call, so it also judges whether the target deserved the fence.
"""
import contextlib
import os
import select
import signal
import socket
import threading
from collections.abc import Callable
from dataclasses import dataclass

from lab_hosts import Hosts, now

EXIT_OK, EXIT_FAILED, EXIT_STATUS_OFF = 0, 1, 2


@dataclass
class Behavior:
    """How the device handles one call."""
    until_action: float = 0
    until_answer: float = 0
    failure: str = ""  # "before" or "after" the action, or "hang"


@dataclass
class FenceCall:
    at: float
    caller: str
    target: str
    problem: str  # why the call was wrong; empty if it was justified


class FenceDevice:
    """A power switch, or with `storage` a shared disk that only nodes with a registered key can use."""

    def __init__(self, hosts: Hosts, shared: str, storage: bool, has_failed_stop: Callable[[str], bool]) -> None:
        self.hosts, self.shared, self.storage, self.has_failed_stop = hosts, shared, storage, has_failed_stop
        self.socket_path = f"{shared}/device.sock"
        self.next_behavior: Callable[[], Behavior] = Behavior
        self.calls: list[FenceCall] = []
        self.history: list[tuple[float, str]] = []
        self.requested: set[str] = set()  # nodes that the test has asked the cluster to fence
        self.last_fault_at = 0.0
        self.fenced_by_call_at: dict[str, float] = {}
        self.key_removed_at: dict[str, float] = {}
        self.active: list[str] = []  # the targets of the calls in progress
        self.closed = False
        for node in hosts.nodes if storage else []:
            open(self.no_key_file(node), "w").close()
        self.listener = socket.socket(socket.AF_UNIX)
        self.listener.bind(self.socket_path)
        self.listener.listen(32)
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self) -> None:
        with self.hosts.power_lock:
            self.closed = True
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def no_key_file(self, node: str) -> str:
        return f"{self.shared}/no-key.{node}"

    def has_key(self, node: str) -> bool:
        return not os.path.exists(self.no_key_file(node))

    def accept(self) -> None:
        with contextlib.suppress(OSError):  # close() ends the loop
            while True:
                threading.Thread(target=self.serve, args=(self.listener.accept()[0],), daemon=True).start()

    def serve(self, agent: socket.socket) -> None:
        with agent, contextlib.suppress(OSError):  # the agent may be killed at any time
            words = [word.partition(".")[0] for word in agent.recv(256).decode().split()]
            if len(words) != 3:
                return
            caller, action, target = words
            self.active.append(target)
            try:
                agent.sendall(b"%d" % (EXIT_OK if action == "monitor" else self.call(agent, caller, action, target)))
            finally:
                self.active.remove(target)

    def call(self, agent: socket.socket, caller: str, action: str, target: str) -> int:
        def agent_survives(seconds: float) -> bool:
            return not select.select([agent], [], [], seconds)[0]

        began, behavior, source = now(), self.next_behavior(), self.next_behavior
        self.history.append((began, f"{caller} calls the device: {action} {target}, {behavior}"))
        is_fence = action in ("off", "reboot")
        if is_fence:
            self.calls.append(FenceCall(began, caller, target, self.judge(target)))
        # A hung device recovers when the test changes its behavior.
        while behavior.failure == "hang" and self.next_behavior is source and agent_survives(0.2):
            pass
        if not agent_survives(behavior.until_action) or behavior.failure in ("before", "hang"):
            return EXIT_FAILED
        with self.hosts.power_lock:
            # Of two nodes that fence each other, the first one wins.
            if self.closed or not self.hosts.is_up(caller):
                return EXIT_FAILED
            result = self.operate_storage(caller, action, target) if self.storage else self.operate_power(action, target)
        self.history.append((now(), f"the device has done {action} {target}: exit code {result}"))
        if not agent_survives(behavior.until_answer) or behavior.failure == "after":
            return EXIT_FAILED
        if is_fence and result == EXIT_OK:
            self.fenced_by_call_at[target] = began
        return result

    def judge(self, target: str) -> str:
        if target in self.requested:
            return ""
        if not self.hosts.is_up(target):
            # A fault since the last call can lose its result, and then the cluster has to fence again.
            repeated = self.fenced_by_call_at.get(target, 0) > max(self.last_fault_at, self.hosts.booted_at[target])
            return "it was fenced successfully and has not rejoined" if repeated else ""
        return "" if self.has_failed_stop(target) else self.hosts.why_healthy(target)

    def operate_power(self, action: str, target: str) -> int:
        if action == "status":
            return EXIT_OK if self.hosts.has_power(target) else EXIT_STATUS_OFF
        if action in ("off", "reboot"):
            self.hosts.power_off(target)
        if action in ("on", "reboot"):
            self.hosts.power_on(target)
        return EXIT_OK

    def operate_storage(self, caller: str, action: str, target: str) -> int:
        if action == "status":
            return EXIT_OK if self.has_key(target) else EXIT_STATUS_OFF
        if action == "on" and caller == target:
            with contextlib.suppress(FileNotFoundError):
                os.remove(self.no_key_file(target))
            return EXIT_OK
        if action != "off" or not self.has_key(caller):
            return EXIT_FAILED
        open(self.no_key_file(target), "w").close()
        self.key_removed_at[target] = now()
        # The locks stand for access to the disk, so the node loses them with its key.
        for pid in self.hosts.pids(target):
            with contextlib.suppress(OSError):
                if os.readlink(f"/proc/{pid}/fd/9").startswith(self.shared):
                    pidfd = os.pidfd_open(pid)
                    signal.pidfd_send_signal(pidfd, signal.SIGKILL)
                    select.select([pidfd], [], [], 5)
                    os.close(pidfd)
        return EXIT_OK
