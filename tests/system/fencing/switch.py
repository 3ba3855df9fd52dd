"""The power switch of a lab, as its nodes use it: by the fence agent, without a cluster."""
import subprocess

from labkit import RELEVO, Lab, expect, main, run, wait_until

AGENT = "fence_relevo_lab"


def agent(lab, node, *words, told=None):
    """Runs the fence agent on a node, with arguments or with what it is told on its standard input."""
    return run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", AGENT, *words, check=False, input=told)


def state(lab, node):
    return next(n for n in lab.status()["nodes"] if n["name"] == node)


def is_on(lab, node):
    return state(lab, node)["power"] == "on"


def is_on_again(lab, node, before):
    """One look: between two of them the old host may end."""
    now = state(lab, node)
    return now["power"] == "on" and now["pid"] != before


def test():
    with Lab(nodes=3, bare=True) as lab:
        listed = agent(lab, "nodo1", "-o", "list").stdout
        expect("nodo2.example.com,nodo2,ON\n" in listed and "client" not in listed, "the switch lists the nodes")

        done = agent(lab, "nodo1", told="action=off\nport=nodo2.example.com\nunknown=1\n")
        expect(done.returncode == 0 and not is_on(lab, "nodo2"), "a node is switched off by another one")
        expect(agent(lab, "nodo1", "-o", "status", "-n", "nodo2").returncode == 2, "its status says so")
        expect(agent(lab, "nodo1", "-o", "off", "-n", "nodo2").returncode == 0, "off is off: once more is right")
        expect(agent(lab, "nodo1", "-o", "on", "-n", "nodo2").returncode == 0 and is_on(lab, "nodo2"), "it is switched on again")

        lab.lab("pause", "nodo2")
        expect(agent(lab, "nodo1", "-o", "status", "-n", "nodo2").returncode == 0, "the status of a paused host is on")
        expect(agent(lab, "nodo1", "-o", "reboot", "-n", "nodo2").returncode == 0, "a paused host is switched off")
        wait_until("it is on again", lambda: is_on(lab, "nodo2") and not state(lab, "nodo2")["paused"])

        pair = [subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, a, "--", AGENT, "-o", "off", "-n", b],
                                 stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
                for a, b in (("nodo1", "nodo2"), ("nodo2", "nodo1"))]
        for process in pair:
            process.wait(timeout=60)
        on = [node for node in ("nodo1", "nodo2") if is_on(lab, node)]
        expect(len(on) == 1, f"of two that switch each other off one lives: {on}")

        before = state(lab, on[0])["pid"]
        agent(lab, on[0], "-o", "reboot", "-n", on[0])
        wait_until("a node that reboots itself is on again", lambda: is_on_again(lab, on[0], before))

        for words, reason in ((("-o", "off", "-n", "client"), "client is not a cluster node"),
                              (("-o", "off", "-n", "nodo9"), "has no host 'nodo9'"),
                              (("-o", "status", "-n", "client"), "client is not a cluster node"),
                              (("-o", "status", "-n", "nodo9"), "has no host 'nodo9'"),
                              (("-o", "status"), "no node was specified"), (("-o", "explode", "-n", "nodo2"), "is not a valid action")):
            done = agent(lab, on[0], *words)
            expect(done.returncode == 1 and reason in done.stderr, f"{' '.join(words)} is refused: {reason}")


main(test)
