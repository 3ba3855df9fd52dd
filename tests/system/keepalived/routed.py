"""The import creates a cluster for virtual IPs outside the subnets of hosts that have only a /32 or /128 address."""
import re

from labkit import Lab, expect, main, wait_until
from skips import need_program

import files

FILE = """vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 67
    priority %d
    virtual_ipaddress { %s }
}
"""
ARGUMENTS = ("nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf", "--take-over")


def take_over(vip: str, prefix: str, active: str, standby: str) -> None:
    """Imports on nodo1. The address of each node is `prefix` and its number."""
    with Lab(nodes=2, bare=True) as lab:
        def holders() -> list[str]:
            return [node for node in lab.nodes() if lab.sh(node, "ip", "-o", "address", "show", "to", vip)]

        files.give(lab, {active: FILE % (150, vip), standby: FILE % (140, vip)})
        for own, other in ((1, 2), (2, 1)):
            lab.sh(f"nodo{own}", "sh", "-ec", f"ip -4 address flush eth0; ip address add {prefix}{own} dev eth0;"
                   f"ip route add {prefix}{other} dev eth0; keepalived")
        wait_until(f"keepalived holds {vip} on {active}", lambda: holders() == [active])
        first = files.bring(lab, *ARGUMENTS)
        expect(first.returncode == 0, f"the import creates the cluster: {first.stderr}")
        lab.sh("nodo2", *re.findall(r"^relevo vip join \S+$", first.stdout, re.M)[0].split())
        addresses = re.findall(r"ring0_addr: (\S+)", lab.sh("nodo1", "relevo", "cluster", "corosync"))
        expect(addresses == [prefix + "1", prefix + "2"], f"the nodes use their own addresses: {addresses}")
        second = files.bring(lab, *ARGUMENTS)
        expect(second.returncode == 0 and holders() == [active], f"{vip} stays on {active}: {second.stderr}")
        lab.sh(active, "relevo", "vip", "release")
        wait_until(f"{vip} moves", lambda: holders() == [standby])


def test() -> None:
    need_program("keepalived", "keepalived")
    for vip, prefix in (("203.0.113.10", "172.31.0.1"), ("2001:db8::10", "fd00::1")):
        take_over(vip, prefix, "nodo1", "nodo2")
        take_over(vip, prefix, "nodo2", "nodo1")


main(test)
