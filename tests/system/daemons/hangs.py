"""Daemons that hang or lose their supervisor: somebody notices, one node owns the address, and every status tells the truth.

A stopped process (SIGSTOP) stands for every one that hangs: its socket is open, its pid is there, and it says nothing.
"""
import json
import os
import signal

from labkit import VIP, Lab, Ownership, expect, main, wait_until

MEMBERSHIP, MANAGER = "relevo-membershipd", "relevo-resmgrd"
STATE = "/run/resource-agents/Dummy-T.state"  # there while T runs


def status(lab, node):
    return json.loads(lab.sh(node, "relevo", "cluster", "status", "--json", check=False))


def whole(lab):
    wait_until("every node is up again",
               lambda: all((s := status(lab, n)).get("members_online") == lab.count and s["resource_manager"] and not s["troubles"]
                           for n in lab.nodes()), 60)
    wait_until("and all are online in the CIB", lambda: lab.sh("nodo1", "crm_mon", "-1").count("OFFLINE") == 0, 60)


def under_a_supervisor(lab, ownership):
    """It kills who hangs and starts another, which takes over what runs."""
    for daemon in (MANAGER, MEMBERSHIP):
        owner = lab.wait_one_owner()
        victim = lab.pid_of(owner, daemon)
        os.kill(victim, signal.SIGSTOP)
        wait_until(f"{daemon} that hangs is replaced", lambda: lab.pid_of(owner, daemon) not in (None, victim), 30)
        wait_until("status says why", lambda: "hung" in status(lab, owner)["daemons"][daemon]["last_end"], 30)
        lab.wait_one_owner()
        whole(lab)
        expect(len(lab.owners()) == 1, f"{daemon} hung: one node has the address")
        print(f"     longest time with two owners so far: {ownership.longest_overlap() * 1000:.0f} ms", flush=True)


def alone(lab):
    """Nobody is there to kill it: the other daemon notices, and the other nodes take over."""
    for daemon in (MANAGER, MEMBERSHIP):
        owner = lab.wait_one_owner()
        others = [node for node in lab.nodes() if node != owner]
        lab.kill_supervisors(owner)
        victim = lab.pid_of(owner, daemon)
        os.kill(victim, signal.SIGSTOP)
        try:
            lab.wait_one_owner(among=others)
            name = f"{owner}.example.com"
            wait_until("the others say that the node is not online",
                       lambda: f"{name}: online" not in lab.sh(others[0], "crm_mon", "-1", "-n"), 30)
            if daemon == MEMBERSHIP:
                expect(f"{daemon}: not responding" in lab.sh(owner, "pcs", "status", check=False), "'pcs status' on the affected node reports that the daemon is not responding")
            troubles = " ".join(status(lab, owner)["troubles"])
            expect(f"{daemon} is running but does not respond" in troubles and "supervisor is not running" in troubles, f"its own status says so: {troubles}")
        finally:
            os.kill(victim, signal.SIGCONT)
        lab.sh(owner, "relevo", "cluster", "start")
        whole(lab)
        expect(len(lab.supervisors(owner)) >= 1 and len(lab.owners()) == 1, "'cluster start' repairs it")


def supervisor_dies(lab):
    before = status(lab, "nodo3")["supervisor_pid"]
    lab.sh("nodo3", "kill", "-9", str(before))
    wait_until("the stand-in has taken over", lambda: status(lab, "nodo3")["supervisor_pid"] not in (None, before), 20)
    victim = lab.pid_of("nodo3", MEMBERSHIP)
    os.kill(victim, signal.SIGKILL)
    wait_until("and restarts what dies", lambda: lab.pid_of("nodo3", MEMBERSHIP) not in (None, victim), 20)
    whole(lab)


def stop_with_a_hanging_manager(lab):
    """`cluster stop` ends, and what ran here runs here no more."""
    lab.sh("nodo1", "pcs", "resource", "create", "T", "ocf:pacemaker:Dummy", f"state={STATE}")
    runs_on = lambda node: lab.sh(node, "sh", "-c", f"test -e {STATE} && echo yes || true").strip() == "yes"
    where = wait_until("T runs", lambda: next((n for n in lab.nodes() if runs_on(n)), None))
    os.kill(lab.pid_of(where, MANAGER), signal.SIGSTOP)
    said = lab.sh(where, "relevo", "cluster", "stop")
    expect("is stopped" in said, "stop ends although the resource manager hangs")
    expect(not runs_on(where), "and its resources are stopped")
    expect(not any(lab.pid_of(where, d) for d in (MANAGER, MEMBERSHIP)) and not lab.supervisors(where), "no process is left")
    wait_until("T runs on one of the others", lambda: [n for n in lab.nodes() if runs_on(n)] not in ([], [where]))
    expect(sum(map(runs_on, lab.nodes())) == 1, "and only there")
    lab.sh(where, "relevo", "cluster", "start")
    whole(lab)


def stop_after_the_supervisors(lab):
    lab.kill_supervisors("nodo2")
    os.kill(lab.pid_of("nodo2", MEMBERSHIP), signal.SIGKILL)
    expect("is stopped" in lab.sh("nodo2", "relevo", "cluster", "stop"), "stop works without any supervisor")
    expect(not any(lab.pid_of("nodo2", d) for d in (MANAGER, MEMBERSHIP)), "and leaves no old process")


def test():
    with Lab(nodes=3, vip=f"{VIP}/16") as lab, Ownership(lab) as ownership:
        under_a_supervisor(lab, ownership)
        alone(lab)
        supervisor_dies(lab)
        stop_with_a_hanging_manager(lab)
        stop_after_the_supervisors(lab)


main(test)
