"""What the commands do while a node is absent and may still be running resources. The test follows each hint.

usage: scenarios.py unmanaged|renamed|refreshed|group|unclean|blocked_change
"""
import re
import subprocess
import sys

from labkit import RELEVO, Lab, expect, main, run, wait_until

NODE1, NODE2, NODE3 = (f"nodo{n}.example.com" for n in (1, 2, 3))
# Each pair has the commands that enable and disable one form of maintenance. The group `g` contains the resource `db`.
MAINTENANCE = [
    ("resource unmanage db", "resource manage db"),
    ("resource meta g maintenance=true", "resource meta g maintenance="),
    ("resource defaults update is-managed=false", "resource defaults update is-managed="),
    ("property set maintenance-mode=true", "property set maintenance-mode=false"),
    (f"node maintenance {NODE2}", f"node unmaintenance {NODE2}"),
    (f"crm_attribute -N {NODE2} -l reboot -n maintenance -v true", f"crm_attribute -N {NODE2} -l reboot -n maintenance -D"),
]
FAILING_AGENT = """#!/bin/sh
case "$(cat) $*" in
  *metadata*) echo '<resource-agent name="fence_broken"><parameters/><actions><action name="reboot"/><action name="off"/>
                    <action name="on"/><action name="monitor"/><action name="status"/></actions></resource-agent>' ;;
  *action=monitor* | *action=status*) ;;
  *) exit 1 ;;
esac
"""


def relevo(lab: Lab, line: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
    done: subprocess.CompletedProcess[str] = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "relevo",
                                                 *line.split(), check=check, input="")
    return done


def hint_in(text: str, command: str) -> str:
    """Returns the arguments of the suggested command that begins with `command`, or an empty string."""
    found = re.search(rf"'relevo ({command}[^']*)'", text)
    return found.group(1) if found else ""


def is_running(lab: Lab, node: str) -> bool:
    return bool(lab.sh(node, "ls", "/run/db.state", check=False))


def add_failing_device(lab: Lab) -> None:
    """Enables fencing with a device that starts, and that fails every fence."""
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", 'printf %s "$1" > "$2"; chmod +x "$2"', "-", FAILING_AGENT, "/etc/relevo-lab/fence_broken")
    relevo(lab, "stonith create power fence_broken pcmk_host_check=none --force")
    relevo(lab, "property set stonith-enabled=true")
    relevo(lab, "status wait 60")


def unmanaged() -> None:
    with Lab(nodes=3) as lab:
        relevo(lab, "resource create db ocf:pacemaker:Dummy state=/run/db.state --group g --disabled")
        relevo(lab, f"constraint location g prefers {NODE2}")
        relevo(lab, "resource enable db")
        for begin, end in MAINTENANCE:
            wait_until("all nodes are online", lambda: relevo(lab, "crm_node -p").stdout.count("nodo") == 3, 60)
            wait_until("db runs only on nodo2", lambda: [n for n in lab.nodes() if is_running(lab, n)] == ["nodo2"], 60)
            relevo(lab, "status wait 60")
            relevo(lab, begin)
            lab.lab("partition", "1,3:2")
            hint = wait_until(f"the status shows the copy after '{begin}'",
                              lambda: hint_in(relevo(lab, "status").stdout, "resource refresh"))
            relevo(lab, end)
            relevo(lab, "status wait 60")
            expect([n for n in lab.nodes() if is_running(lab, n)] == ["nodo2"], f"no second copy starts after '{end}'")
            expect(relevo(lab, f"crm node delete {NODE2}", check=False).returncode != 0, "the node cannot be deleted")
            lab.sh("nodo2", "rm", "/run/db.state")
            relevo(lab, hint)
            wait_until("the suggested command lets db start", lambda: is_running(lab, "nodo1") or is_running(lab, "nodo3"))
            lab.lab("heal")


def renamed() -> None:
    with Lab(nodes=3) as lab:
        relevo(lab, "resource create db ocf:pacemaker:Dummy state=/run/db.state --disabled")
        relevo(lab, f"constraint location db prefers {NODE2}")
        relevo(lab, "resource enable db --wait")
        relevo(lab, "resource unmanage db")
        lab.lab("partition", "1,3:2")
        wait_until("the status shows the copy", lambda: hint_in(relevo(lab, "status").stdout, "resource refresh"))
        relevo(lab, "resource delete db --force")
        relevo(lab, "resource create database ocf:pacemaker:Dummy state=/run/db.state")
        relevo(lab, "status wait 60")
        expect([n for n in lab.nodes() if is_running(lab, n)] == ["nodo2"], "no second copy starts under the new name")
        lab.sh("nodo2", "rm", "/run/db.state")
        relevo(lab, hint_in(relevo(lab, "status").stdout, "resource refresh"))
        wait_until("the suggested command lets the resource start", lambda: is_running(lab, "nodo1") or is_running(lab, "nodo3"))


def refreshed() -> None:
    with Lab(nodes=3) as lab:
        relevo(lab, "resource create db ocf:pacemaker:Dummy state=/run/db.state --disabled")
        relevo(lab, f"constraint location db prefers {NODE2}")
        relevo(lab, "resource enable db --wait")
        relevo(lab, "property set maintenance-mode=true")
        relevo(lab, "resource delete db --force")
        relevo(lab, "resource refresh db --wait")
        lab.lab("partition", "1,3:2")
        wait_until("nodo2 is lost", lambda: relevo(lab, "crm_node -p").stdout.count("nodo") == 2)
        relevo(lab, "status wait 60")
        expect(is_running(lab, "nodo2"), "the deleted resource keeps running")
        expect("db" in relevo(lab, f"crm node delete {NODE2}", check=False).stderr, "its copy prevents the deletion of the node")
        expect(relevo(lab, f"resource refresh db node={NODE2} --strict", check=False).returncode == 0, "its stop can be confirmed")


def group() -> None:
    with Lab(nodes=3) as lab:
        relevo(lab, "resource create address ocf:pacemaker:Dummy state=/run/address.state --group g --disabled")
        relevo(lab, "resource create db ocf:pacemaker:Dummy state=/run/db.state --group g")
        relevo(lab, f"constraint location g prefers {NODE2}")
        relevo(lab, "resource enable address --wait")
        relevo(lab, "resource unmanage g")
        lab.lab("partition", "1,3:2")
        hint = wait_until("the status shows the copy", lambda: hint_in(relevo(lab, "status").stdout, "resource refresh address"))
        relevo(lab, "resource manage g")
        lab.sh("nodo2", "rm", "/run/address.state")
        relevo(lab, hint)
        relevo(lab, "status wait 60")
        expect([n for n in lab.nodes() if is_running(lab, n)] == ["nodo2"], "the suggested command confirms no other member of the group")


def unclean() -> None:
    with Lab(nodes=3) as lab:
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", "echo hacluster:only-for-this-lab | chpasswd")
        relevo(lab, f"host auth {NODE1} {NODE2} {NODE3} -u hacluster -p only-for-this-lab")
        add_failing_device(lab)
        lab.lab("power-off", "nodo3")
        wait_until("nodo3 is unclean", lambda: "UNCLEAN" in relevo(lab, "status").stdout)
        for line in ("crm node delete {}", "crm -F configure delete {}", "crm_node --force -R {}", "cluster node clear {} --force",
                     "cluster node remove {} --skip-offline", "cluster node remove {} --force"):
            done = relevo(lab, line.format(NODE3), check=False)
            hint = hint_in(done.stderr, "stonith confirm")
            expect(done.returncode != 0 and hint, f"'{line.format(NODE3)}' is refused with a hint: {done.stderr.strip()}")
        relevo(lab, f"{hint} --force")
        expect("A fence delay was set" in relevo(lab, f"cluster node remove {NODE3} --skip-offline").stdout,
               "the confirmed node is removed, and the two others get a fence delay")
        expect(NODE3 not in relevo(lab, "crm_node -l").stdout, "the CIB no longer has the node")

        relevo(lab, "stonith update power pcmk_delay_base= --force")
        hint = hint_in(relevo(lab, "membership reload").stderr, "fencing setup")
        expect(hint, "a reload warns about two nodes without a fence delay")
        relevo(lab, f"{hint} --yes")
        expect(relevo(lab, "membership reload").stderr == "", "the suggested command ends the warning")


def blocked_change() -> None:
    with Lab(nodes=2) as lab:
        add_failing_device(lab)
        lab.lab("power-off", "nodo2")
        wait_until("the fence has failed", lambda: "Failed Fencing Actions" in relevo(lab, "status").stdout, 60)
        # The command fails after one wait of the resource manager. Retries would run into the timeout of run().
        done = relevo(lab, "resource create db ocf:pacemaker:Dummy", check=False)
        expect(done.returncode == 1 and "has not been fenced" in done.stderr, f"the change is refused: {done.stderr.strip()}")


main({one.__name__: one for one in (unmanaged, renamed, refreshed, group, unclean, blocked_change)}[sys.argv[1]])
