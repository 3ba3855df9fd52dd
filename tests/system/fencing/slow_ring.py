"""A clean stop is seen as one although the token is slow, as it is between distant or overloaded nodes."""
import contextlib
import os
import signal
import threading
import time
from collections.abc import Iterator

from labkit import Lab, expect, main, wait_until

# The length of each stall, in seconds, for one stop after another.
STALLS = (0.5, 0.5, 2.2)


@contextlib.contextmanager
def stalling(pid: int, seconds: float) -> Iterator[None]:
    """Lets the process run only for a moment after each stall."""
    is_over = threading.Event()

    def stall() -> None:
        while not is_over.is_set():
            os.kill(pid, signal.SIGSTOP)
            time.sleep(seconds)
            os.kill(pid, signal.SIGCONT)
            time.sleep(0.0001)

    thread = threading.Thread(target=stall)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()


def removed_node_stops(lab: Lab) -> None:
    """No ring can confirm the departure of a node that a reload has removed."""
    wait_until("all nodes are members", lambda: lab.votes("nodo1") == 3)
    lab.sh("nodo1", "sed", "-i", "-z", r"s/node {[^}]*nodo3[^}]*}//", "/etc/relevo/cluster.conf")
    lab.sh("nodo1", "corosync-cfgtool", "-R")
    wait_until("nodo3 is removed", lambda: lab.votes("nodo1") == 2)
    time.sleep(2)  # Its resource manager connects again.
    lab.sh("nodo3", "relevo", "cluster", "stop", timeout=30)
    print("ok   a removed node stops without waiting for a confirmation")


def test() -> None:
    with Lab(nodes=3) as lab:
        for node in lab.nodes():
            lab.sh(node, "sed", "-i", "/^totem/a link_timeout: 2900", "/etc/relevo/cluster.conf")
        lab.sh("nodo1", "corosync-cfgtool", "-R")
        lab.kill_supervisors("nodo2")  # It would restart the stalled daemon.
        for stop, seconds in enumerate(STALLS, 1):
            wait_until("all nodes are online", lambda: lab.sh("nodo1", "crm_mon", "--output-as=xml").count(' online="true"') == 3)
            with stalling(lab.pid_of("nodo2", "relevo-membershipd"), seconds):
                lab.sh("nodo3", "relevo", "cluster", "stop")
            wait_until("nodo3 has gone", lambda: lab.votes("nodo1") == 2)
            lab.sh("nodo1", "crm_resource", "--wait")
            state = lab.sh("nodo1", "cibadmin", "--query", "--no-children", "--xpath", "//node_state[@id='3']")
            expect('expected="down"' in state, f"stop {stop} of nodo3 is recorded as clean")
            lab.sh("nodo3", "relevo", "cluster", "start")
        removed_node_stops(lab)


main(test)
