"""Checks the two fencing functions, directly and through Debian's unmodified dlm_stonith.

The argument selects the kind of fencing: device, watchdog or disk.
"""
import errno
import json
import sys
import time
from collections.abc import Callable

from clusters import LIMIT_SECONDS, Process, Relevo, host
from fence_device import Behavior
from fenced_cluster import FencedCluster
from lab_hosts import full_name
from labkit import expect, main, wait_until
from skips import need_program
from watchdog_cluster import WatchdogCluster

TARGET = 3


class Caller:
    """Does what dlm_controld does on the nodes that survive."""

    def __init__(self, cluster: FencedCluster) -> None:
        self.cluster, self.relevo = cluster, Relevo(cluster.lab)
        self.failed_at = self.noticed_at = self.earlier_calls = self.earlier_fences = 0

    def call(self, expression: str) -> int:
        script = f"import ctypes; print(ctypes.CDLL('libstonithd.so.26').stonith_api_{expression})"
        process = self.relevo.spawn(1, "python3", "-c", script)
        assert process.finish() == 0, process.lines
        return int(process.lines[-1])

    def fence_time(self, in_progress: bool = False) -> int:
        return self.call(f"time({TARGET}, None, {in_progress})")

    def recorded_fences(self) -> int:
        return len(json.loads(self.cluster.lab.sh(host(1), "relevo", "status", "--json"))["fences"])

    def fail_target(self, fault: Callable[[str], object]) -> None:
        """Injects the fault into a complete cluster, and waits until libcpg reports the failure."""
        assert not (problems := self.cluster.settle()), problems
        survivor, target = (self.relevo.client(node, "cpg 0", "join dlm") for node in (1, TARGET))
        survivor.wait_for(rf"members=\[.*{target.id}:")
        self.earlier_calls, self.earlier_fences = len(self.cluster.device.calls), self.recorded_fences()
        time.sleep(1)  # The times have a resolution of one second, and the previous fence must be earlier.
        self.failed_at = int(time.time())
        fault(host(TARGET))
        survivor.wait_for(rf"left=\[{target.id}:3\]")
        self.noticed_at = int(time.time())
        survivor.finish()

    def dlm_stonith(self, node: int = 1) -> Process:
        return self.relevo.spawn(node, "env", "LD_BIND_NOW=1", "/usr/sbin/dlm_stonith", "-n", str(TARGET), "-t", str(self.noticed_at))

    def expect_fenced(self, *requests: Process) -> None:
        expect(all(request.finish() == 0 and not request.lines for request in requests), "dlm_stonith succeeds without a warning")
        expect(self.failed_at <= self.fence_time() <= time.time(), "the time of the fence is between the failure and now")

    def expect_one_fence(self, cause: str) -> None:
        """The node is not reset if the device has reported that it is already off."""
        assert not (problems := self.cluster.settle()), problems
        fences, resets = self.recorded_fences() - self.earlier_fences, len(self.cluster.device.calls) - self.earlier_calls
        expect(fences == 1 and resets <= 1, f"{cause} causes exactly one fence (fences: {fences}, resets: {resets})")


def device(caller: Caller) -> None:
    cluster, hosts = caller.cluster, caller.cluster.hosts
    expect(caller.call("kick(9, None, 300, False)") == -errno.ENODEV and caller.call("time(9, None, False)") == 0, "an unknown node cannot be fenced")
    expect(caller.fence_time() == 0 and caller.fence_time(in_progress=True) == 0, "a node that was never fenced has no fence time")

    cluster.device.next_behavior = lambda: Behavior(until_action=5)
    outages = len(hosts.silences[host(TARGET)])
    caller.fail_target(lambda node: cluster.lab.lab("link-down", node))
    requests = [caller.dlm_stonith(node) for node in (1, 2)]
    wait_until("a fence is in progress", lambda: caller.fence_time(in_progress=True), LIMIT_SECONDS)
    requests[0].finish()
    expect(len(hosts.silences[host(TARGET)]) > outages, "dlm_stonith returns only after the device has cut the power")
    cluster.lab.lab("heal")
    caller.expect_fenced(*requests)
    caller.expect_one_fence("an isolation with requests from two nodes")
    expect(caller.fence_time(in_progress=True) == 0, "no fence is in progress afterwards")

    cluster.device.next_behavior = Behavior
    caller.fail_target(hosts.power_off)
    caller.expect_fenced(caller.dlm_stonith())
    caller.expect_one_fence("a power loss with a concurrent request")

    hosts.boot_time = 3600  # The node stays down until the late requests have returned.
    caller.fail_target(hosts.power_off)
    wait_until("the cluster has fenced a node that was already off", lambda: caller.fence_time() >= caller.failed_at, LIMIT_SECONDS)
    expect(caller.call(f"kick({TARGET}, None, 300, False)") == 0, "a late request finds the finished fence")
    wait_until("the device has switched the node on", lambda: hosts.has_power(host(TARGET)) and not cluster.device.active, LIMIT_SECONDS)
    hosts.boot_time = 2  # A return within 0.5 s would count as part of the same membership change.
    hosts.power_off(host(TARGET))  # This cancels the slow boot.
    caller.expect_one_fence("a power loss with a late request")


def failing_device(caller: Caller) -> None:
    cluster = caller.cluster
    expect(caller.call(f"kick({TARGET}, None, 300, True)") == 0 and not cluster.hosts.has_power(host(TARGET)),
           "a request with the flag 'off' powers off a healthy node, even just after its return from a fence")
    cluster.device.next_behavior = lambda: Behavior(failure="before")
    caller.fail_target(cluster.hosts.power_off)
    request = caller.dlm_stonith()
    wait_until("the device has failed twice", lambda: len(cluster.device.calls) >= caller.earlier_calls + 2, LIMIT_SECONDS)
    time.sleep(3)
    expect(caller.fence_time() < caller.failed_at, "neither an earlier fence nor a failed one counts for a later failure")
    expect(request.popen.poll() is None, "dlm_stonith blocks while the device fails")
    cluster.pcs("stonith", "confirm", full_name(host(TARGET)), "--force")
    caller.expect_fenced(request)


def configured_action(caller: Caller) -> None:
    cluster = caller.cluster
    cluster.device.next_behavior = Behavior
    assert not (problems := cluster.settle()), problems
    cluster.pcs("property", "set", "stonith-action=off")
    expect(caller.call(f"kick({TARGET}, None, 300, False)") == 0, "a request for a reboot succeeds with stonith-action=off")
    newest = json.loads(cluster.lab.sh(host(1), "relevo", "status", "--json"))["fences"][0]
    expect((newest["action"], newest["client"]) == ("off", "dlm_stonith") and not cluster.hosts.has_power(host(TARGET)),
           "with stonith-action=off, DLM's request leaves the node powered off")


def self_fencing(caller: Caller) -> None:
    lab = caller.cluster.lab
    caller.fail_target(lambda node: lab.lab("partition", "1,2:3"))
    request = caller.dlm_stonith()
    wait_until("the fence has a time, or dlm_stonith returns", lambda: caller.fence_time() or request.popen.poll() is not None, LIMIT_SECONDS)
    expect(lab.resets()[host(TARGET)] == 1, "the node has reset itself before either function reports the fence")
    caller.expect_fenced(request)
    lab.lab("heal")
    caller.expect_one_fence("an isolation")


def test() -> None:
    need_program("dlm_stonith", "dlm-controld")
    kind = sys.argv[1]
    with FencedCluster(3) if kind == "device" else WatchdogCluster(3, arbiter=False, disks=int(kind == "disk"), timeout=120) as cluster:
        try:
            for check in (device, failing_device, configured_action) if kind == "device" else (self_fencing,):
                check(Caller(cluster))
        except AssertionError:
            print("\n".join(cluster.timeline(0)))
            cluster.lab.show_state()
            raise


if __name__ == "__main__":
    main(test)
