"""Installed programs on two hosts with a real systemd: from nothing to an answering address, by the commands of the guide.

The hosts are namespaces (tests/support/testhost). Checked: the units start, one host makes the cluster of both, it is enabled for the next
boot, the address answers, a crash of the resource manager moves nothing, maintenance protects what runs while the cluster is stopped:
an address, and a service that its agent has left in the background.
The services corosync, pacemaker and pcsd are the cluster's.
"""
import os
import re
import subprocess

from labkit import expect, main, wait_until
from testhosts import HOST, PATH, need_systemd, power_cycle, sh, two_hosts

ADDRESSES = ["10.9.0.1/24", "10.9.0.2/24"]
ONE, TWO = f"s{os.getpid()}a", f"s{os.getpid()}b"
WORKER = r"""#!/bin/sh
file=/run/worker.pid
runs() { [ -f $file ] && kill -0 "$(cat $file)" 2>/dev/null; }
case $1 in
  start) runs || { sleep infinity >/dev/null 2>&1 </dev/null & echo $! > $file; } ;;
  stop) ! runs || kill "$(cat $file)"; rm -f $file ;;
  monitor) runs || exit 7 ;;
  meta-data) echo '<resource-agent name="worker"><version>1</version><shortdesc lang="en">works</shortdesc><parameters/><actions>'
    for action in start stop monitor meta-data; do echo "<action name=\"$action\" timeout=\"20s\"/>"; done; echo '</actions></resource-agent>' ;;
  *) exit 3 ;;
esac
"""


def addresses(host):
    return sh(host, "ip -o -4 addr show dev eth0")


def prepare(host):
    sh(host, "echo hacluster:secret | chpasswd; systemctl enable --now relevo-hostd")
    sh(host, "mkdir -p /usr/lib/ocf/resource.d/test; cat > /usr/lib/ocf/resource.d/test/worker; chmod 755 /usr/lib/ocf/resource.d/test/worker", input=WORKER)
    wait_until(f"relevo-hostd on {host}", lambda: "up" in sh(host, "test -S /run/relevo-hostd/hostd.sock && echo up", check=False))


def make_cluster():
    done = subprocess.run([HOST, "exec", ONE, "env", "PATH=" + PATH, "pcs", "host", "auth", ONE, "addr=10.9.0.1", TWO, "addr=10.9.0.2"],
                          input="hacluster\nsecret\n", text=True, capture_output=True, timeout=60)
    if done.returncode != 0:
        raise AssertionError("pcs host auth: " + done.stdout + done.stderr)
    sh(ONE, f"pcs cluster setup cluster1 {ONE} {TWO} --start --enable")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in sh(TWO, "pcs cluster status", check=False))
    for host in (ONE, TWO):
        units = "relevo-membershipd relevo-resmgrd"
        expect(sh(host, f"systemctl is-active {units}; systemctl is-enabled {units}").split() == ["active"] * 2 + ["enabled"] * 2,
               f"{host}: both units run, and start at boot")


def outlasts_the_disks() -> None:
    after = set(sh(ONE, "systemctl show -P After relevo-membershipd").split())
    expect({"iscsi.service", "open-iscsi.service", "multipathd.service"} <= after,
           "the membership daemon starts after the services that provide SBD disks, and stops before them")


def by_hand():
    for host in (ONE, TWO):
        sh(host, "relevo cluster stop")
        expect(sh(host, "systemctl is-active relevo-membershipd relevo-resmgrd", check=False).split() == ["inactive"] * 2, f"{host}: stopped by 'relevo cluster stop'")
    for host in (ONE, TWO):  # the first alone would wait for the other
        sh(host, "relevo cluster start --no-wait")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in sh(TWO, "relevo cluster status", check=False))
    expect(sh(ONE, "relevo cluster status").count("  running (PID ") == 2, "after 'relevo cluster start', the status shows both daemons as running")


def keeps_running():
    sh(ONE, "pcs property set stonith-enabled=false")
    sh(ONE, "pcs resource create VIP ocf:heartbeat:IPaddr2 ip=10.9.0.100 cidr_netmask=24 op monitor interval=5s")
    sh(ONE, "pcs resource create worker ocf:test:worker op monitor interval=5s; pcs constraint colocation add worker with VIP")
    owner = wait_until("the address", lambda: next((h for h in (ONE, TWO) if "10.9.0.100" in addresses(h)), None))
    other = TWO if owner == ONE else ONE
    worker = wait_until("the service", lambda: sh(owner, "cat /run/worker.pid", check=False))

    def are_in_place():
        sh(owner, f"test -d /proc/{worker}")
        return "10.9.0.100" in addresses(owner) and "10.9.0.100" not in addresses(other) and sh(owner, "cat /run/worker.pid") == worker

    expect("1 received" in sh(other, "ping -c1 -W2 10.9.0.100"), "the address answers")
    sh(owner, "systemctl kill --signal=KILL --kill-who=main relevo-resmgrd")
    wait_until("the manager is back", lambda: "Started" in sh(owner, "pcs status resources", check=False))
    expect(are_in_place(), "a crash of the resource manager moves nothing, and starts nothing anew")
    sh(owner, "pcs property set maintenance-mode=true")
    hangs = sh(other, "systemctl kill --signal=STOP --kill-who=main relevo-resmgrd; pidof relevo-resmgrd")
    sh(owner, "systemctl stop relevo-membershipd; sleep 10")
    expect(are_in_place(), "in maintenance everything stays while systemd has stopped the cluster")
    wait_until("another manager where one hung", lambda: sh(other, "pidof relevo-resmgrd", check=False) not in ("", hangs))
    sh(owner, "systemctl start relevo-membershipd")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in sh(owner, "pcs cluster status", check=False))
    sh(owner, "pcs cluster stop --all")
    expect(are_in_place(), "also while it is stopped on all hosts")
    sh(owner, "pcs cluster start --all; pcs property set maintenance-mode=false")
    wait_until("it is looked after again", lambda: sh(owner, "pcs status resources", check=False).count(f"Started {owner}") == 2)
    expect(are_in_place(), "and where it was afterwards")


def is_shut_in():
    """What meets the network may do little, and enough."""
    # Watchdog fencing needs access to devices and to SysRq, and the right to reboot, so the membership daemon has a higher limit.
    # Its ARP requests after a loss of the carrier need a packet socket, which adds 0.2.
    for unit, limit in (("relevo-membershipd", 3.7), ("relevo-hostd", 3.0)):
        said = sh(ONE, f"systemd-analyze security {unit} --no-pager | tail -n 1")
        expect(float(re.search(r": ([0-9.]+)", said)[1]) <= limit, f"the unit is sandboxed {said.strip()}")
    rights = sh(ONE, "cat /proc/$(systemctl show -P MainPID relevo-hostd)/status; stat -c '%a %U' /run/relevo/hostd-helper.sock")
    expect(re.search(r"CapBnd:\s0+\n", rights) and not re.search(r"Uid:.*\s0\s", rights) and "600 relevo-hostd" in rights,
           "relevo-hostd has no rights of root, and alone it reaches its helper")
    complaints = sh(ONE, "cd /usr/local/lib/systemd/system; systemd-analyze verify relevo-*.service 2>&1 | grep relevo", check=False)
    expect(complaints == "", f"it has nothing against our units {complaints}")
    sh(ONE, "corosync-cfgtool -R; relevo cluster key rotate")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in sh(TWO, "pcs cluster status", check=False))
    said = sh(ONE, "systemctl show -P StatusText relevo-membershipd relevo-resmgrd").split("\n\n")
    expect(len(said) == 2 and all(", nodes 1, 2; quorate: 2 of 2" in line for line in said), f"the systemd status of both daemons shows the membership and quorum: {said}")


def administration_comes_back():
    """Either half of relevo-hostd may die, and one name is enough for both."""
    def halves():
        return sh(ONE, "systemctl show -P MainPID relevo-hostd relevo-hostd-helper").split()

    for number in (0, 1):
        before = halves()
        sh(ONE, f"kill -9 {before[number]}")
        wait_until("relevo-hostd, and an answer", lambda before=before, number=number: halves()[number] not in ("0", before[number])
                   and "Offline" not in (said := sh(ONE, "pcs pcsd status", check=False)) and f"{ONE}: Online" in said)
    before = halves()
    sh(ONE, "systemctl restart relevo-hostd")
    expect(not set(before) & set(halves()), "each half of relevo-hostd comes back when it is killed, and a restart is one of both")
    state = "systemctl is-active relevo-hostd relevo-hostd-helper"
    sh(ONE, "systemctl stop relevo-hostd")  # it waits for the unit that it names, not for those that go with it
    wait_until("so is a stop", lambda: sh(ONE, state, check=False).split() == ["inactive"] * 2)
    expect(sh(ONE, f"systemctl start relevo-hostd; {state}").split() == ["active"] * 2, "and a start")


def is_renewed():
    owner = wait_until("the address", lambda: next((h for h in (ONE, TWO) if "10.9.0.100" in addresses(h)), None))
    before = sh(owner, "pidof relevo-membershipd relevo-resmgrd")
    sh(owner, "pcs cluster renew --all")
    expect(not set(sh(owner, "pidof relevo-membershipd relevo-resmgrd").split()) & set(before.split()) and "10.9.0.100" in addresses(owner),
           "pcs cluster renew --all: other daemons, the address where it was")


def survives_a_power_cut():
    power_cycle(ONE, TWO, ADDRESSES)
    owner = wait_until("the address, by itself", lambda: next((h for h in (ONE, TWO) if "10.9.0.100" in addresses(h)), None), 60)
    other = TWO if owner == ONE else ONE
    expect("1 received" in sh(other, "ping -c1 -W2 10.9.0.100"), "after a power cut and a boot of both hosts the address answers again, and nobody typed anything")


def answers_to_known_names():
    owner = wait_until("the address", lambda: next((h for h in (ONE, TWO) if "10.9.0.100" in addresses(h)), None))
    other = TWO if owner == ONE else ONE
    expect(sh(owner, "systemctl status corosync pacemaker pcsd").count("Active: active") == 3, "corosync, pacemaker and pcsd are active")
    said = sh(owner, "systemctl stop pcsd; systemctl start pcsd; pcs pcsd status", check=False)
    expect(f"{owner}: Online" in said, f"after 'systemctl start pcsd' the next command is answered {said}")
    sh(owner, "systemctl stop corosync pacemaker")
    expect("10.9.0.100" in addresses(other) and "inactive" in sh(owner, "systemctl is-active relevo-resmgrd", check=False),
           "'systemctl stop corosync pacemaker' hands over and stops the cluster")
    sh(owner, "systemctl enable corosync pacemaker; systemctl start pacemaker")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in sh(other, "pcs cluster status", check=False))
    sh(owner, "systemctl kill --signal=KILL --kill-who=main relevo-membershipd")
    wait_until("one ring again", lambda: "2 of 2 nodes" in sh(owner, "pcs cluster status", check=False))
    names = "corosync pacemaker relevo-membershipd relevo-resmgrd"
    wait_until("all of them active", lambda: sh(owner, f"systemctl is-active {names}", check=False).split() == ["active"] * 4)


def test():
    need_systemd()
    with two_hosts(ONE, TWO, ADDRESSES, known_names=True):
        for host in (ONE, TWO):
            prepare(host)
        make_cluster()
        outlasts_the_disks()
        by_hand()
        keeps_running()
        is_shut_in()
        administration_comes_back()
        is_renewed()
        answers_to_known_names()
        survives_a_power_cut()


if __name__ == "__main__":
    main(test)
