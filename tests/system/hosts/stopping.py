"""All hosts are told to stop, and whoever leads that dies, or the command is ended: all have stopped afterwards, or the cluster runs on.

usage: stopping.py [--moments N]    how often the leading relevo-hostd is killed (default 5)
"""
import argparse
import os
import signal
import subprocess
import time

from labkit import RELEVO, Lab, expect, main, run, wait_until


def is_running(lab, node):
    return "not running" not in lab.sh(node, "relevo", "cluster", "status", check=False)


def begin(lab):
    """Everything runs; then the order to stop it, which nobody waits for here."""
    wait_until("relevo-hostd everywhere", lambda: lab.sh("nodo1", "pcs", "pcsd", "status", check=False).count("Online") == lab.count)
    lab.sh("nodo1", "pcs", "cluster", "start", "--all")
    wait_until("the service", lambda: where_it_runs(lab))
    return subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "pcs", "cluster", "stop", "--all"],
                            stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)


def where_it_runs(lab):
    return [node for node in lab.nodes() if "running on" in lab.sh(node, "crm_resource", "--locate", "-r", "slow", check=False)]


def is_over(lab):
    return all(lab.pid_of(node, "relevo-hostd") and not lab.sh(node, "sh", "-c", "ls /run/relevo/leaving.json 2>/dev/null", check=False) for node in lab.nodes())


def lose_the_leader(lab, moments):
    outcomes = []
    for number in range(moments):
        stop = begin(lab)
        time.sleep(2 * number / moments)
        os.kill(lab.pid_of("nodo1", "relevo-hostd"), signal.SIGKILL)
        stop.communicate(timeout=120)
        wait_until(f"an end of stop {number}", lambda: is_over(lab), 60)
        running = [node for node in lab.nodes() if is_running(lab, node)]
        if running and (running != lab.nodes() or not where_it_runs(lab)):
            raise AssertionError(f"stop {number}: the cluster runs on {running}, its service on {where_it_runs(lab)}")
        outcomes.append(not running)
    expect(any(outcomes), f"the leading relevo-hostd is killed at {moments} moments of a stop: {sum(outcomes)} times all have stopped, else all runs on")


def end_the_command(lab, number, what):
    stop = begin(lab)
    command = wait_until("the command", lambda: lab.pid_of("nodo1", "pcs", "stop"))
    wait_until("the stop to begin", lambda: "leaving.json" in lab.sh("nodo2", "ls", "/run/relevo"))
    os.kill(command, number)
    said = stop.communicate(timeout=60)[1]
    wait_until("all to have stopped", lambda: not any(is_running(lab, node) for node in lab.nodes()), 60)
    expect(number != signal.SIGINT or "will continue the operation" in said, f"{what}: all nodes stop, and on SIGINT the command reports that the operation continues")


def leave_a_dead_host(lab):
    lab.sh("nodo1", "pcs", "cluster", "start", "--all")
    lab.lab("power-off", "nodo3")
    wait_until("the others to have lost it", lambda: "nodo3" in lab.sh("nodo1", "crm_mon", "-1").partition("OFFLINE")[2])
    begun = time.monotonic()
    said = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "pcs", "cluster", "stop", "--all", check=False).stderr
    expect("nodo3" in said and not any(is_running(lab, node) for node in ("nodo1", "nodo2")), f"a dead host is named, and the others stop: {time.monotonic() - begun:.1f} s")


def check_crm_waits(lab):
    for verb, runs in (("stop", False), ("start", True)):
        lab.sh("nodo1", "crm", "-w", "resource", verb, "slow")
        located = lab.sh("nodo1", "crm_resource", "--locate", "--resource", "slow", check=False)
        expect(("is running on" in located) == runs, f"crm -w resource {verb} returns after the {verb} has finished")


def test():
    parser = argparse.ArgumentParser()
    parser.add_argument("--moments", type=int, default=5)
    moments = parser.parse_args().moments
    with Lab(nodes=3) as lab:
        lab.sh("nodo1", "pcs", "resource", "create", "slow", "ocf:pacemaker:Dummy", "op_sleep=1")
        check_crm_waits(lab)
        lose_the_leader(lab, moments)
        end_the_command(lab, signal.SIGINT, "Ctrl-C")
        end_the_command(lab, signal.SIGHUP, "a closed terminal")
        leave_a_dead_host(lab)


if __name__ == "__main__":
    main(test)
