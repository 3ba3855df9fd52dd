"""Files change and are imported again: addresses come and go, and those that stay are not touched, nor do scripts hear of anything."""
import re

from labkit import Lab, Ownership, expect, main, wait_until

FIRST, SECOND, THIRD = "172.31.0.20", "172.31.0.21", "172.31.0.22"
TEXT = """vrrp_instance VI_1 {
    nopreempt
    interface eth0
    virtual_router_id 21
    priority <priority>
    virtual_ipaddress {
        <addresses>
    }
    notify /tmp/n
}
"""


def bring(lab, *addresses, step=50):
    files = []
    for n, node in enumerate(lab.nodes()):
        own = TEXT.replace("<priority>", str(150 - step * n)).replace("<addresses>", "\n".join(addresses))
        lab.sh("nodo1", "sh", "-c", 'printf %s "$2" > "$1"', "sh", f"/tmp/{node}.conf", own)
        files.append(f"{node}=/tmp/{node}.conf")
    return lab.sh("nodo1", "relevo", "import", "keepalived", *files)


def heard(lab, node):
    return lab.sh(node, "cat", "/tmp/log", check=False).split()


def stays(lab, address, addresses, what):
    """The worse server has the addresses, and only nopreempt keeps them there."""
    before = [heard(lab, node) for node in lab.nodes()]
    with Ownership(lab, address) as seen:
        bring(lab, *addresses)
        for one in (FIRST, SECOND, THIRD):
            wait_until(f"{one} is as the files say", lambda: lab.owners(one) == (["nodo2"] if one in addresses else []))
        expect({(node, gained) for _, node, gained in seen.events} == {("nodo2", True)}, f"{what}: {address} is never gone")
    now = [heard(lab, node) for node in lab.nodes()]
    expect(now == before, f"and no script hears of it {now}")


def test():
    with Lab(nodes=2) as lab:
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", "printf '#!/bin/sh\\necho $3 >> /tmp/log\\n' > /tmp/n; chmod 755 /tmp/n")
        bring(lab, FIRST)
        lab.wait_owner("nodo1", address=FIRST)
        lab.sh("nodo1", "relevo", "vip", "release")
        lab.wait_owner("nodo2", address=FIRST)
        lab.sh("nodo1", "relevo", "vip", "return")
        wait_until("the scripts", lambda: [heard(lab, node)[-1:] for node in lab.nodes()] == [["BACKUP"], ["MASTER"]])
        stays(lab, FIRST, (SECOND, FIRST), "a single address gets a second one")
        expect("nodo1 150" in lab.sh("nodo1", "relevo", "vip"), "'relevo vip' still tells the priorities")
        stays(lab, SECOND, (THIRD, SECOND, FIRST), "a third one stands before both")
        stays(lab, THIRD, (THIRD, SECOND), "the oldest one goes")
        with Ownership(lab, THIRD) as seen:
            lab.sh("nodo1", "relevo", "vip", "remove", SECOND)
            expect(lab.owners(SECOND) == [] and all(gained for _, _, gained in seen.events), "'relevo vip remove' takes one away, and leaves the other")
        lab.sh("nodo2", "relevo", "cluster", "stop")
        lab.wait_owner("nodo1", address=THIRD)
        wait_until("the scripts hear of the one that is left",
                   lambda: [heard(lab, node)[-2:] for node in lab.nodes()] == [["BACKUP", "MASTER"], ["MASTER", "STOP"]])
        lab.sh("nodo2", "relevo", "cluster", "start")
        wait_until("it is back", lambda: heard(lab, "nodo2")[-1] == "BACKUP")
        lab.sh("nodo1", "relevo", "vip", "remove", THIRD)
        expect("VI_1" not in lab.sh("nodo1", "cibadmin", "-Q", "-o", "configuration"), "with the last address all goes that came from the files")
        wait_until("the scripts hear of the end", lambda: all(heard(lab, node)[-1] == "STOP" for node in lab.nodes()))
        said = bring(lab, FIRST, step=0)
        expect(re.search(r"normally +nodo2", said) and lab.owners(FIRST) == ["nodo2"],
               "of equal servers that with the greater IP address gets it, as the plan says")


main(test)
