"""A slow and unreliable fence device for a lab. It runs in the test, and agents/fence_chaos talks to it over a socket.

The device sees every call, so it also judges whether the target deserved the fence.
`off` and `on` are separate actions, and `reboot` does one after the other. A killed call keeps the effect that it has had.
"""
import contextlib
import os
import select
import signal
import socket
import threading
from collections.abc import Callable, Iterator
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
class Defects:
    """What is wrong with the power device of one node. Times are in seconds."""
    off_time: float = 0
    on_time: float = 0
    refuses_on: bool = False
    is_dead: bool = False  # every call hangs until the defect ends, as with a BMC without power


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
        self.durations: list[tuple[float, float]] = []  # the beginning and the end of each finished call
        self.is_away = False
        self.address = "-"  # the first level answers only an agent that has this parameter
        self.miswired_node = ""  # for this node, the first level controls an unused machine that is off
        self.has_fallback = True
        self.verifies_power_on = False  # "on" and "reboot" fail if the host stays off
        self.defects: dict[str, Defects] = {}  # by target
        self.switched_off_at: dict[str, float] = {}  # the hosts that a call has switched off, and no call has switched on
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

    def note_fault(self, text: str) -> None:
        self.last_fault_at = now()
        self.history.append((now(), f"FAULT {text}"))

    @contextlib.contextmanager
    def away(self) -> Iterator[None]:
        """Makes every call fail until the block ends or come_back() is called."""
        self.note_fault("the fence devices are away")
        self.is_away = True
        try:
            yield
        finally:
            self.come_back()
            self.has_fallback = True

    def come_back(self) -> None:
        """Ends the outage of the first level. The second level stays away until the end of the block."""
        if self.is_away:
            self.note_fault("the fence device is back")
            self.has_fallback, self.is_away = False, False

    @contextlib.contextmanager
    def miswired(self, node: str, has_fallback: bool) -> Iterator[None]:
        """Lets the first level report the node as off, and accept every action on it without an effect."""
        self.note_fault(f"the device of {node} controls an unused machine, and the second level {'works' if has_fallback else 'is away'}")
        self.miswired_node, self.has_fallback = node, has_fallback
        try:
            yield
        finally:
            self.note_fault(f"the device of {node} is repaired")
            self.miswired_node, self.has_fallback = "", True

    @contextlib.contextmanager
    def defective(self, node: str, defects: Defects) -> Iterator[None]:
        """The end is not noted as a fault, because it does not excuse a node that stays off."""
        self.note_fault(f"the device of {node} has {defects}")
        self.defects[node] = defects
        try:
            yield
        finally:
            del self.defects[node]
            self.history.append((now(), f"the device of {node} is repaired"))

    def left_off(self) -> list[str]:
        """Returns the hosts that the cluster must still switch on. A later fault can lose the rest of a reboot."""
        return [node for node, at in list(self.switched_off_at.items()) if at > self.last_fault_at and not self.hosts.has_power(node)]

    def busy_time(self, since: float) -> float:
        """Returns for how many seconds the device has worked on calls that ended after a time."""
        return sum(end - max(begin, since) for begin, end in self.durations if end > since)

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
            if len(words) != 5:
                return
            caller, action, target, kind, address = words
            if (result := self.answer_without_acting(action, target, kind, address)) is not None:
                if action != "monitor":
                    self.history.append((now(), f"{caller} calls the {kind} device in vain: {action} {target}: exit code {result}"))
                agent.sendall(b"%d" % result)
                return
            began = now()
            self.active.append(target)
            try:
                agent.sendall(b"%d" % self.call(agent, caller, action, target))
            finally:
                self.durations.append((began, now()))
                self.active.remove(target)

    def answer_without_acting(self, action: str, target: str, kind: str, address: str) -> int | None:
        """Returns the exit code of a call that does not reach the target's power supply."""
        # A failed monitor would expire and cause a new transition, which hides that a fence is no longer retried.
        if action == "monitor":
            return EXIT_OK
        is_fallback = kind == "fallback"
        if self.is_away or (not self.has_fallback if is_fallback else address != self.address):
            return EXIT_FAILED
        if target == self.miswired_node and not is_fallback:
            return EXIT_STATUS_OFF if action == "status" else EXIT_OK
        # The cluster must not ask the second level while it trusts the first one, so a wrong status there shows that it did.
        return EXIT_STATUS_OFF if is_fallback and action == "status" and not self.miswired_node else None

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
        defects = self.defects.get(target, Defects())
        while defects.is_dead and target in self.defects and agent_survives(0.2):
            pass
        switching_time = defects.off_time if is_fence else defects.on_time if action == "on" else 0
        if defects.is_dead or not agent_survives(behavior.until_action + switching_time) or behavior.failure in ("before", "hang"):
            return EXIT_FAILED
        is_slow_reboot = action == "reboot" and defects.on_time > 0 and caller != target
        with self.hosts.power_lock:
            # Of two nodes that fence each other, the first one wins.
            if self.closed or not self.hosts.is_up(caller):
                return EXIT_FAILED
            result = (self.operate_storage(caller, action, target) if self.storage
                      else self.operate_power("off" if is_slow_reboot else action, target))
        if is_slow_reboot and agent_survives(defects.on_time):
            with self.hosts.power_lock:
                if not self.closed:
                    self.operate_power("on", target)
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
            if self.hosts.has_power(target):
                self.switched_off_at[target] = now()
            self.hosts.power_off(target)
        if action in ("on", "reboot"):
            if self.defects.get(target, Defects()).refuses_on:
                return EXIT_OK if action == "reboot" else EXIT_FAILED  # as with real agents, a reboot succeeds once the host is off
            self.switched_off_at.pop(target, None)
            self.hosts.power_on(target)
            if self.verifies_power_on and not self.hosts.has_power(target):
                return EXIT_FAILED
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
