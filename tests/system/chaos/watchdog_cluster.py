"""A lab cluster that is fenced by its watchdogs, with or without SBD disks. Every reset is judged."""
import json
import threading
import time

from fence_device import FenceCall
from fenced_cluster import FencedCluster
from lab_hosts import SHORT, Hosts, Silence, full_name, now, read_text
from labkit import need_disks

RESET_DELAY = 6.0  # seconds from the last proof of a node to its reset
REBOOT = 3.0  # seconds that the lab may need to boot a host after a reset


class SelfResettingHosts(Hosts):
    """Hosts that the lab boots again when their watchdog has reset them."""

    def lab_record(self, node: str, kind: str) -> str:
        return read_text(f"/run/relevo-lab/{self.lab.name}/{node}.{kind}")

    def root(self, node: str) -> str:
        return f"/proc/{json.loads(self.lab_record(node, 'machine'))['init']}/root"

    def has_power(self, node: str) -> bool:
        with self.power_lock:
            return node in self.boots or node not in self.outages

    def cut_power(self, node: str) -> None:
        end = now() + 30
        while self.lab.lab("power-off", node, check=False).returncode != 0:  # it is in the middle of a reset
            assert now() < end, f"cannot power off {node}"
            time.sleep(0.1)


class WatchdogCluster(FencedCluster):
    """The fence device is configured only for the takeover faults. It keeps the timeline, and has the resets in its list of calls."""

    hosts: SelfResettingHosts

    def __init__(self, nodes: int, arbiter: bool, disks: int, timeout: float, systemd: bool = False) -> None:
        super().__init__(nodes, arbiter, timeout=timeout, systemd=systemd)
        if disks:
            need_disks()
        self.lab.watchdog, self.lab.disks = 1, disks
        self.min_nodes = 2 if disks else 3
        self.resets = {node: 0 for node in self.nodes}

    def make_hosts(self) -> Hosts:
        return SelfResettingHosts(self.lab)

    def configure_fencing(self) -> None:
        self.authenticate()
        devices = [f"device=/dev/lab-disk{number}" for number in range(1, self.lab.disks + 1)]
        if devices:
            self.pcs("stonith", "sbd", "device", "setup", *devices, "watchdog-timeout=3", "msgwait-timeout=6", "--yes")
        self.pcs("stonith", "sbd", "enable", *(devices or ["SBD_WATCHDOG_TIMEOUT=3"]))
        if self.has_device_before_watchdog:
            super().configure_fencing()
            levels = "".join(f'<fencing-level id="level-{index}" target-pattern="nodo.*" index="{index}" devices="{device}"/>'
                             for index, device in ((1, "fence"), (2, "watchdog")))
            answer = self.hosts.modify(self.nodes[0], "configuration", f"<fencing-topology>{levels}</fencing-topology>")
            assert "error" not in answer, f"cannot add the fencing levels: {answer}"
        stopped = threading.Event()
        watcher = threading.Thread(target=self.watch_resets, args=(stopped,), daemon=True)
        watcher.start()
        self.cleanup.callback(watcher.join)
        self.cleanup.callback(stopped.set)

    def set_fence_delay(self, delay: str) -> None:
        """Only a device can have a delay."""
        if self.has_device_before_watchdog:
            super().set_fence_delay(delay)

    def watch_resets(self, stopped: threading.Event) -> None:
        while not stopped.wait(0.05):
            for node in self.nodes:
                count = int(self.hosts.lab_record(node, "resets") or 0)
                if count == self.resets[node]:
                    continue
                self.resets[node] = count
                self.device.calls.append(FenceCall(now(), "the watchdog", node, self.judge_reset(node)))
                self.device.history.append((now(), f"{node} is reset"))
                self.hosts.silences[node].append(Silence(now(), now() + REBOOT))
                self.hosts.booted_at[node] = now()

    def judge_reset(self, node: str) -> str:
        """Returns why the node should not have been reset, or an empty string."""
        if node in self.device.requested or self.has_failed_stop(node):
            return ""
        absent = [other for other in self.nodes if other in self.restarted or not self.hosts.why_healthy(other, SHORT)]
        # Without a quorum device or a disk, a node also loses its proof when half of the nodes are absent.
        has_device = self.arbiter or (self.witness and now() > self.store_fault_ends + RESET_DELAY)
        has_lost_quorum = not has_device and not self.lab.disks and 2 * len(set(absent) - {node}) >= len(self.nodes)
        return "" if has_lost_quorum else self.hosts.why_healthy(node, SHORT)

    def cluster_problem(self) -> str:
        if problem := super().cluster_problem():
            return problem
        for node in self.nodes:
            if self.cib.find(f"status/node_state[@uname='{full_name(node)}']//nvpair[@value='armed']") is None:
                return f"the watchdog of {node} is not armed"
        return ""

    def usable_nodes(self) -> int:
        """A node that was fenced three times within an hour stays in standby. The services must run without it."""
        def is_faulty(node: str) -> bool:
            path = f"configuration/nodes/node[@uname='{full_name(node)}']//nvpair[@name='standby'][@value='on']"
            return self.resets[node] >= 3 and self.cib.find(path) is not None

        return sum(not is_faulty(node) for node in self.nodes)
