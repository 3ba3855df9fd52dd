"""What becomes of services when their host dies at work, leaves, or is in maintenance, on real daemons and agents.

A host that dies in the middle of a start delays nobody. `cluster stop` waits for a stop as long as it takes, and nothing runs
twice meanwhile. In maintenance the stack can be stopped and started under running resources. What cannot be stopped is told.
"""
import re

from labkit import RELEVO, VIP, Lab, expect, main, run, wait_until
from truth import Truth


def refused(lab, node, *words):
    """What a command says that must fail."""
    done = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", *words, check=False)
    expect(done.returncode != 0, f"'{' '.join(words)}' ends with {done.returncode}")
    return done.stderr.strip().splitlines()[-1]


def dc(lab):
    return re.search(r"Current DC: (nodo\d)", lab.sh("nodo1", "crm_mon", "-1")).group(1)


def online(lab, node):
    return re.search(r"Online: (.*)", lab.sh(node, "crm_mon", "-1")).group(1)


def dies_at_work(lab, truth):
    leader = dc(lab)
    lab.sh(leader, "pcs", "resource", "create", "slow", "ocf:pacemaker:Dummy", "op_sleep=6", "op", "start", "timeout=300s", "monitor",
           "interval=60s", "timeout=30s")
    home = wait_until("it runs", lambda: truth.owners("slow"))[0]
    victim = next(node for node in lab.nodes() if node not in (home, leader))
    lab.sh(leader, "pcs", "resource", "move-with-constraint", "slow", f"{victim}.example.com")
    wait_until("it is down at home and begins elsewhere", lambda: not truth.owners("slow"))
    lab.lab("power-off", victim)
    wait_until("another host has it, long before the start's time-out of 300 s", lambda: truth.owners("slow"), limit=90)
    expect("fail-count" not in lab.sh(leader, "cibadmin", "-Q"), "and what it could not finish counts as no failure")
    lab.sh(leader, "pcs", "resource", "delete", "slow", "--force")
    lab.lab("power-on", victim)
    wait_until("all are back", lambda: all(f"{node}.example.com" in online(lab, leader) for node in lab.nodes()))


def leaves_after_a_long_stop(lab, truth):
    lab.sh("nodo1", "pcs", "resource", "create", "long", "ocf:pacemaker:Dummy", "op_sleep=8", "op", "start", "timeout=90s", "stop",
           "timeout=90s", "monitor", "interval=100s", "timeout=90s")
    node = wait_until("it runs", lambda: truth.owners("long"), limit=90)[0]
    stopped = lab.sh(node, "relevo", "cluster", "stop", timeout=200)
    expect("long" not in truth.on(node), f"cluster stop waits for the end of a slow stop ({stopped.strip()!r})")
    expect(not truth.overlaps, "and it never ran on two hosts")
    other = next(n for n in lab.nodes() if n != node)
    wait_until("another host takes it over", lambda: truth.owners("long"), limit=90)
    lab.sh(other, "pcs", "resource", "delete", "long", "--force", timeout=200)
    lab.sh(node, "relevo", "cluster", "start")


def lifetime(lab, node):
    """How long the kernel keeps the address when nobody renews it."""
    text = run("ip", "-n", f"{lab.name}-{node}", "-4", "addr", "show").stdout
    found = re.search(rf"inet {re.escape(VIP)}/.*\n\s+valid_lft (\S+)", text)
    return found.group(1) if found else None


def keeps_its_address_while_unmanaged(lab):
    """Its lease would end with the daemons."""
    node = lab.wait_one_owner()
    asked = next(n for n in lab.nodes() if n != node)
    for begin, end in ((["property", "set", "maintenance-mode=true"], ["property", "set", "maintenance-mode=false"]),
                       (["resource", "unmanage", "VIP"], ["resource", "manage", "VIP"])):
        lab.sh(asked, "pcs", *begin)
        wait_until("the address has no end", lambda: lifetime(lab, node) == "forever")
        lab.sh(node, "relevo", "cluster", "stop")
        expect(lifetime(lab, node) == "forever" and lab.owners() == [node], f"after '{begin[-1]}' it stays without the stack")
        lab.sh(node, "relevo", "cluster", "start")
        lab.sh(asked, "pcs", *end)
        wait_until("it has a lease again", lambda: lifetime(lab, node) not in ("forever", None))
        expect(lab.owners() == [node], "and is leased again when it is managed again")


def is_left_alone_in_maintenance(lab, truth):
    node = lab.wait_one_owner()
    lab.sh("nodo1", "pcs", "resource", "create", "kept", "ocf:pacemaker:Dummy")
    home = wait_until("it runs", lambda: truth.owners("kept"))[0]
    mark = truth.on(home)["kept"]
    lab.sh("nodo1", "pcs", "property", "set", "maintenance-mode=true")
    lab.sh(home, "relevo", "cluster", "stop")
    expect(truth.on(home).get("kept") == mark, "in maintenance the stack stops at once and its resources run on")
    lab.sh(home, "relevo", "cluster", "start")
    lab.sh("nodo1" if home != "nodo1" else "nodo2", "pcs", "property", "set", "maintenance-mode=false", "--wait=60")
    expect(truth.owners("kept") == [home] and truth.on(home)["kept"] == mark, "after it nothing was started anew")
    lab.wait_owner(node)
    lab.sh("nodo1", "pcs", "resource", "delete", "kept")


def cannot_be_stopped(lab, truth):
    lab.sh("nodo1", "pcs", "resource", "create", "stuck", "ocf:pacemaker:Dummy", "op_sleep=4", "op", "start", "timeout=30s", "stop",
           "timeout=1s", "monitor", "interval=100s", "timeout=30s")
    node = wait_until("it runs", lambda: truth.owners("stuck"))[0]
    told = refused(lab, "nodo1", "pcs", "resource", "move", "stuck")
    expect("the stop of stuck" in told and node in told, f"it says why: {told!r}")
    lab.sh("nodo1", "pcs", "resource", "delete", "stuck", "--force", check=False)
    lab.sh("nodo1", "pcs", "resource", "cleanup", "stuck")


SCRIPT = """#!/bin/sh
case $1 in
  start) touch /run/demo ;;
  stop) rm -f /run/demo ;;
  status) [ -e /run/demo ] || exit 3 ;;
esac
"""


def runs_init_scripts(lab):
    """On the private /etc of each host. A lab has no systemd."""
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", f"printf '%s' '{SCRIPT}' > /etc/init.d/demo && chmod 755 /etc/init.d/demo")
    lab.sh("nodo1", "pcs", "resource", "create", "web", "lsb:demo")
    there = lambda: [node for node in lab.nodes() if lab.sh(node, "sh", "-c", "ls /run/demo 2>/dev/null || true").strip()]
    home = wait_until("it runs", there)
    expect(len(home) == 1, f"an init script is started on one host ({home[0]})")
    lab.sh(home[0], "rm", "/run/demo")
    wait_until("its death is noticed", there, limit=60)
    lab.sh("nodo1", "pcs", "resource", "delete", "web")
    expect(not there(), "and stopped")
    for kind in ("systemd", "service"):
        lab.sh("nodo1", "cibadmin", "-C", "-o", "resources", "-X", f'<primitive id="{kind}" class="{kind}" type="nosuch"/>')
    lab.sh("nodo1", "crm_resource", "--wait")
    state = lab.sh("nodo1", "crm_mon", "-1", "-r")
    expect("BLOCKED" not in state and "UNCLEAN" not in state, "a service that no host has is in nobody's way")
    for kind in ("systemd", "service"):
        lab.sh("nodo1", "pcs", "resource", "delete", kind)


def check():
    with Lab(nodes=3, vip=f"{VIP}/16") as lab, Truth(lab, [VIP, "kept", "long", "slow", "stuck"]) as truth:
        dies_at_work(lab, truth)
        is_left_alone_in_maintenance(lab, truth)
        keeps_its_address_while_unmanaged(lab)
        cannot_be_stopped(lab, truth)
        runs_init_scripts(lab)
        leaves_after_a_long_stop(lab, truth)


if __name__ == "__main__":
    main(check)
