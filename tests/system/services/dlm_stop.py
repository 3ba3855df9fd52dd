"""No command stops relevo-membershipd while the node has a DLM lockspace, unless it is forced.

A lockspace is a directory in a tmpfs that hides /sys/kernel on each lab host. tests/guests runs the real DLM.
"""
from labkit import RELEVO, Lab, expect, main, run, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

# Like an unmount of GFS2, the stop succeeds only with quorum. It is slow on nodo2.
AGENT = """#!/bin/sh
lockspace=/sys/kernel/dlm/data
case $1 in
meta-data) echo '<resource-agent name="Filesystem"><parameters><parameter name="fstype"/></parameters><actions/></resource-agent>' ;;
start) mkdir -p $lockspace; touch /run/mounted ;;
monitor) test -e /run/mounted || exit 7 ;;
stop)
    case $(hostname) in nodo2*) sleep 3 ;; esac
    corosync-quorumtool -s | grep -q 'Quorate: *Yes' || exit 1
    test -e /run/keep-lockspace || rm -rf $lockspace
    rm -f /run/mounted ;;
esac
"""


def runs(lab: Lab, node: str, daemon: str) -> bool:
    return bool(lab.pid_of(node, f"relevo-{daemon}"))


def expect_refusal(lab: Lab, node: str, command: str, advice: str) -> None:
    before = [lab.pid_of(one, "relevo-membershipd") for one in lab.nodes()]
    done = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", *command.split(), check=False)
    if done.returncode == 0 or "DLM lockspaces (data" not in done.stderr or advice not in done.stderr:
        raise AssertionError(f"{command}: exit {done.returncode}\n{done.stdout}{done.stderr}")
    expect([lab.pid_of(one, "relevo-membershipd") for one in lab.nodes()] == before, f"{command} is refused: {advice}")


def start_all(lab: Lab) -> None:
    shell(lab, "nodo1", "pcs cluster start --all")
    wait_until("a lockspace on each node", lambda: all(shell(lab, node, "ls /sys/kernel/dlm") == "data" for node in lab.nodes()), 60)
    wait_idle(lab, "nodo1")


def check_refusals(lab: Lab) -> None:
    for command in ("relevo cluster renew", "relevo cluster renew --all", "corosync-cfgtool -H"):
        expect_refusal(lab, "nodo1", command, "relevo node standby")
    expect_refusal(lab, "nodo1", "pcs cluster link update 0 nodo2=172.31.0.99", "Stop DLM on all nodes")
    shell(lab, "nodo1", "pcs property set maintenance-mode=true")
    for command in ("pcs cluster stop", "pcs cluster stop --all", "crm cluster restart", "pcs cluster destroy"):
        expect_refusal(lab, "nodo1", command, "would keep running: fs")
    shell(lab, "nodo1", "pcs property set maintenance-mode=false")
    shell(lab, "nodo2", "mkdir /sys/kernel/dlm/manual")
    for command in ("stop nodo2", "stop --all", "destroy --all", "node remove nodo2", "node remove nodo2 --skip-offline"):
        expect_refusal(lab, "nodo1", f"pcs cluster {command}", "that it does not manage")
    shell(lab, "nodo2", "rmdir /sys/kernel/dlm/manual")
    expect(all(shell(lab, node, "ls /sys/kernel/dlm") == "data" for node in lab.nodes()), "no refusal stops a resource")


def check_stops(lab: Lab) -> None:
    for command, stopped in (("stop", ["nodo1"]), ("stop nodo2", ["nodo2"]), ("stop --all", lab.nodes())):
        shell(lab, "nodo1", f"pcs cluster {command}")
        expect(not any(runs(lab, node, "membershipd") or shell(lab, node, "ls /sys/kernel/dlm") for node in stopped),
               f"pcs cluster {command} releases the lockspaces while the node has quorum")
        start_all(lab)
    shell(lab, "nodo3", "relevo node standby --wait")
    expect_refusal(lab, "nodo3", "pcs cluster link update 0 nodo2=172.31.0.99", "Stop DLM on all nodes")
    shell(lab, "nodo3", "relevo cluster renew; relevo node unstandby --wait")


def check_remaining_lockspace(lab: Lab) -> None:
    shell(lab, "nodo3", "touch /run/keep-lockspace")
    expect_refusal(lab, "nodo1", "pcs cluster stop nodo3", "resource manager is stopped")
    expect(not runs(lab, "nodo3", "resmgrd"), "a lockspace that remains keeps only the membership daemon running")
    shell(lab, "nodo1", "pcs cluster stop nodo3 --force")
    expect(not runs(lab, "nodo3", "membershipd"), "--force stops a node that has a lockspace")
    shell(lab, "nodo2", "pcs cluster stop --force")
    wait_until("the loss of quorum", lambda: shell(lab, "nodo1", "crm_node --quorum", check=False) == "0")
    expect_refusal(lab, "nodo1", "pcs cluster stop", "needs quorum")


def prepare_hosts(lab: Lab) -> None:
    for node in lab.nodes():
        shell(lab, node, "mount -t tmpfs tmpfs /sys/kernel; mkdir /sys/kernel/dlm; mount -t tmpfs tmpfs /usr/lib/ocf/resource.d")
        write_file(lab, node, "/usr/lib/ocf/resource.d/test/Filesystem", AGENT, "755")
        # The sandbox of a unit does not see later mounts.
        if lab.systemd:
            shell(lab, node, "systemctl restart relevo-hostd-helper relevo-hostd")
    wait_until("relevo-hostd on all nodes", lambda: shell(lab, "nodo1", "pcs pcsd status", check=False).count("Online") == lab.count)


def test() -> None:
    need_program("systemctl", "systemd")
    for systemd in (False, True):
        with Lab(nodes=3, systemd=systemd) as lab:
            prepare_hosts(lab)
            shell(lab, "nodo1", "pcs property set no-quorum-policy=freeze; pcs resource create fs ocf:test:Filesystem fstype=gfs2 clone")
            start_all(lab)
            check_refusals(lab)
            check_stops(lab)
            check_remaining_lockspace(lab)


if __name__ == "__main__":
    main(test)
