"""Two nodes and cables that are pulled: the address is where it can be reached, and no pulled cable has a word in what happens
after it is in again."""
import time

from labkit import VIP, Lab, Ownership, expect, main, run, wait_until


def failures(lab):
    return [line.strip() for line in lab.sh("nodo1", "crm_mon", "-1", "-f", check=False).splitlines() if "fail-count" in line]


def wait_forgiven(lab):
    wait_until("what failed without a link is forgotten", lambda: len(lab.sh("nodo1", "crm_mon", "-1")) > 0 and not failures(lab), limit=60)


def other(lab, node):
    return next(n for n in lab.nodes() if n != node)


def the_holder_loses_its_cable(lab, ownership):
    holder = lab.wait_one_owner()
    lab.lab("link-down", holder)
    lab.wait_owner(other(lab, holder))
    plugged = time.monotonic()
    lab.lab("link-up", holder)
    wait_until("both are in one cluster", lambda: lab.votes(holder) == 2)
    wait_forgiven(lab)
    expect(not ownership.longest_overlap(since=plugged), "with the cable in again it is never on both")


def the_standby_loses_its_cable(lab):
    holder = lab.wait_one_owner()
    standby = other(lab, holder)
    lab.lab("link-down", standby)
    wait_until("the other node tries in vain", lambda: "the link of" in lab.sh(standby, "crm_mon", "-1"))
    lab.lab("link-up", standby)
    wait_until("both are in one cluster", lambda: lab.votes(holder) == 2)
    wait_forgiven(lab)
    lab.lab("power-off", holder)
    lab.wait_owner(standby)
    lab.lab("power-on", holder)
    wait_until("both are in one cluster", lambda: lab.votes(standby) == 2)


def the_switch_restarts(lab):
    lab.wait_one_owner()
    for node in lab.nodes():
        lab.lab("link-down", node)
    wait_until("the address is nowhere", lambda: not lab.owners())
    for node in lab.nodes():
        lab.lab("link-up", node)
    lab.wait_one_owner(limit=60)


def one_of_two_cables(lab):
    """The ring goes on over the other one, and the agent is asked every ten minutes: the kernel's word has to do."""
    far = "172.31.0.101"
    lab.sh("nodo1", "pcs", "resource", "create", "far", "ocf:heartbeat:IPaddr2", f"ip={far}", "cidr_netmask=16", "op", "monitor",
           "interval=600s")
    holder = lab.wait_one_owner(address=far)
    lab.lab("link-down", holder, "0")
    lab.wait_owner(other(lab, holder), address=far)
    expect(lab.votes(holder) == 2, "an address leaves a host that has lost its network, though the ring is whole")
    lab.lab("link-up", holder)
    wait_forgiven(lab)
    lab.sh("nodo1", "pcs", "resource", "delete", "far")


def the_network_is_set_up_anew(lab):
    """On one host after the other, as `systemctl restart networking` does it."""
    for _ in lab.nodes():
        node = lab.wait_one_owner()
        ip = ["ip", "-n", f"{lab.name}-{node}"]
        own = next(a for a in lab.addresses(node) if a.startswith("172.31.") and a != VIP)
        run(*ip, "addr", "flush", "dev", "eth0")
        run(*ip, "link", "set", "eth0", "down")
        lab.wait_owner(other(lab, node))
        run(*ip, "link", "set", "eth0", "up")
        run(*ip, "addr", "add", f"{own}/16", "dev", "eth0")
        wait_until("both are in one cluster", lambda: lab.votes(node) == 2)
        wait_forgiven(lab)
    lab.wait_one_owner()


def check():
    with Lab(nodes=2, vip=f"{VIP}/16", links=2) as lab, Ownership(lab) as ownership:
        the_holder_loses_its_cable(lab, ownership)
        the_standby_loses_its_cable(lab)
        the_switch_restarts(lab)
        one_of_two_cables(lab)
        the_network_is_set_up_anew(lab)


main(check)
