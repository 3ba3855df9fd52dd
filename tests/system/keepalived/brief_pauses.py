"""Backups pause until the holder has lost them. They must not take the address in the moment before they rejoin.

An imported cluster has no guard time, and these pauses are too short for a resource manager to notice them by itself.
"""
import contextlib
import os
import signal
import time
from collections.abc import Callable

from labkit import Lab, Ownership, expect, main, wait_until

import files

ADDRESS = "172.31.0.20"
FILE = """vrrp_instance VI_1 {{
    interface eth0
    virtual_router_id 21
    priority {priority}
    virtual_ipaddress {{
        {address}
    }}
}}
"""
HOLDER = "nodo1"
# The rejoin races with the start, so one pause may not show a fault.
ROUNDS = 3


def import_cluster(lab: Lab) -> None:
    files.give(lab, {node: FILE.format(priority=150 - 10 * index, address=ADDRESS) for index, node in enumerate(lab.nodes())})
    done = files.bring(lab, *(f"{node}=/tmp/{node}.conf" for node in lab.nodes()))
    expect(done.returncode == 0, f"the import succeeds {done.stderr}")
    lab.wait_owner(HOLDER, address=ADDRESS)


def wait_until_settled(lab: Lab) -> None:
    def is_online_everywhere() -> bool:
        return all(lab.sh(node, "crm_mon", "--output-as=xml", check=False).count('online="true"') == len(lab.nodes()) for node in lab.nodes())
    wait_until("all nodes are online", is_online_everywhere)
    lab.sh(HOLDER, "crm_resource", "--wait")


def check_pauses(lab: Lab, what: str, pause: Callable[[], None]) -> None:
    for _ in range(ROUNDS):
        wait_until_settled(lab)
        with Ownership(lab, ADDRESS) as seen:
            pause()
            wait_until_settled(lab)
            expect({node for _, node, _ in seen.events} == {HOLDER}, f"only the holder has the address after {what}")


def pause_backups(lab: Lab, programs: tuple[str, ...], extra_seconds: float = 0) -> None:
    """Signals the processes directly, so that all of them resume at the same moment."""
    pids = [lab.pid_of(node, program) for program in programs for node in lab.nodes() if node != HOLDER]
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
    try:
        wait_until("the holder is alone", lambda: lab.votes(HOLDER) == 1)
        time.sleep(extra_seconds)
    finally:
        for pid in pids:
            with contextlib.suppress(ProcessLookupError):  # on an overloaded machine, the supervisor may have replaced it
                os.kill(pid, signal.SIGCONT)


def test() -> None:
    both_daemons = ("relevo-resmgrd", "relevo-membershipd")
    for nodes in (2, 3):
        with Lab(nodes=nodes) as lab:
            import_cluster(lab)
            check_pauses(lab, f"a pause of the backups of {nodes} nodes", lambda: pause_backups(lab, both_daemons))
            # In the extra time, the resource managers close their connections to the membership daemons.
            check_pauses(lab, "a pause of only their membership daemons", lambda: pause_backups(lab, ("relevo-membershipd",), 0.6))


main(test)
