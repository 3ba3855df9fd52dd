"""A stalled or frozen disk delays the starts on its node. The node keeps its address and its membership."""
import re
from collections.abc import Callable
from contextlib import AbstractContextManager

from cluster import daemons, enable_fencing, install_agent, keeps_address, pcs, runs_on, wait_idle, wait_online
from labkit import VIP, Lab, expect, main, wait_until
from skips import skip_part
from stalled_disk import StallableDisk

NODE = "nodo1.example.com"


def has_started(lab: Lab, resource: str) -> bool:
    return bool(lab.sh("nodo1", "ls", f"/run/service-{resource}", check=False))


def want(lab: Lab, resource: str, value: str) -> None:
    """Starts or stops the resource through a transient attribute, because a change of the CIB would wait for the disk."""
    lab.sh("nodo2", "crm_attribute", "-N", NODE, "-l", "reboot", "-n", resource, "-v", value)


def create(lab: Lab, resource: str, timeout: int) -> None:
    pcs(lab, f"resource create {resource} ocf:test:Service op start timeout={timeout}s op monitor interval=1s --disabled",
        f"constraint location {resource} rule score=-INFINITY not_defined {resource} or {resource} ne yes",
        f"resource enable {resource}")


def only_starts_wait(lab: Lab, fault: Callable[[], AbstractContextManager[None]]) -> None:
    want(lab, "old", "yes")
    want(lab, "new", "no")
    wait_idle(lab)
    with fault():
        want(lab, "old", "no")
        wait_until("a stop runs during the fault", lambda: not has_started(lab, "old"))
        want(lab, "new", "yes")
        lab.sh("nodo1", "sh", "-c", "kill -HUP $(pidof relevo-membershipd)")  # reads the configuration file
        expect(keeps_address(lab, "nodo1", 10), f"the node keeps its address while its disk is {fault.__name__}")
        expect(not has_started(lab, "new"), "the start waits")
    wait_until("the start runs after the fault", lambda: runs_on(lab, "new", "nodo1"))


def late_starts_never_run(lab: Lab, disk: StallableDisk) -> None:
    with disk.frozen():
        want(lab, "brief", "yes")
        wait_until("the start fails at its timeout", lambda: "was not run" in lab.sh("nodo2", "crm_mon", "-1"))
        want(lab, "old", "yes")
        wait_until("another start is pending", lambda: "Starting" in lab.sh("nodo2", "crm_mon", "-1", "-j"))
        want(lab, "old", "no")
        wait_until("the stop overtakes it", lambda: "Starting" not in lab.sh("nodo2", "crm_mon", "-1", "-j"), 60)
    wait_until("the failed start is repeated without a manual cleanup", lambda: runs_on(lab, "brief", "nodo1"))
    expect(not has_started(lab, "old"), "the start that was overtaken has not run")


def memory_is_locked(lab: Lab) -> None:
    if "cannot lock the daemon's memory" in lab.sh("nodo1", "cat", "/var/log/relevo/resmgrd.log"):
        skip_part("this machine does not allow locked memory")
        return
    with open(f"/proc/{lab.pid_of('nodo1', 'relevo-resmgrd')}/status") as status:
        expect(re.search(r"VmLck:\s+[1-9]", status.read()), "the memory of relevo-resmgrd is locked")
    expect(lab.sh("nodo1", "cat", "/run/agent-locked").split()[1] == "0", "an agent has no locked memory")


def test() -> None:
    with Lab(nodes=2, vip=f"{VIP}/16") as lab, StallableDisk(lab, "nodo1") as disk:
        wait_online(lab, 2)
        install_agent(lab, "/run/agents", "grep VmLck /proc/$$/status >/run/agent-locked")
        enable_fencing(lab)
        pcs(lab, f"constraint location VIP prefers {NODE}")
        for resource, timeout in (("old", 20), ("new", 60), ("brief", 2)):
            create(lab, resource, timeout)
        lab.wait_owner("nodo1")
        before = daemons(lab, "nodo1")
        only_starts_wait(lab, disk.frozen)
        only_starts_wait(lab, disk.stalled)
        late_starts_never_run(lab, disk)
        expect(daemons(lab, "nodo1") == before, "no daemon was restarted, and the node was not fenced")
        memory_is_locked(lab)


if __name__ == "__main__":
    main(test)
