"""What else a keepalived.conf may hold, and goes on to work: a number in a file, a delay before the better server returns, routes, several instances as a group."""
from labkit import Lab, expect, main, wait_until

ADDRESS, SECOND = "172.31.0.20", "172.31.0.21"
NUMBER = """static_routes {
    10.98.0.0/16 via 172.31.0.1 dev eth0
}
vrrp_track_file load {
    file /tmp/load
    weight -1
}
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 21
    priority <priority>
    virtual_ipaddress { 172.31.0.20/16 }
    track_file { load }
    virtual_routes {
        10.99.0.0/16 via 172.31.0.1 dev eth0
    }
    <more>
}
"""
GROUP = """vrrp_sync_group BOTH {
    group { A B }
}
vrrp_instance A {
    interface eth0
    virtual_router_id 31
    priority <priority>
    virtual_ipaddress { 172.31.0.20/16 }
}
vrrp_instance B {
    interface eth0
    virtual_router_id 32
    priority <priority>
    virtual_ipaddress { 172.31.0.21/16 }
    track_file { stopped weight 0 }
}
vrrp_track_file stopped {
    file /tmp/stopped
}
"""
KEEPS = """vrrp_script alive {
    script "/bin/sleep <n>"
    interval 4
}
vrrp_instance KEEPS {
    nopreempt
    interface eth0
    virtual_router_id 41
    priority <priority>
    virtual_ipaddress { 172.31.0.22/16 }
    track_script { alive }
}
"""


def bring(lab, text, *more):
    files = []
    for n, node in enumerate(lab.nodes()):
        own = text.replace("<priority>", str(150 - 50 * n)).replace("<more>", "\n".join(more)).replace("<n>", str(1 - n))
        lab.sh("nodo1", "sh", "-c", 'printf %s "$2" > "$1"', "sh", f"/tmp/{node}.conf", own)
        files.append(f"{node}=/tmp/{node}.conf")
    return lab.sh("nodo1", "relevo", "import", "keepalived", *files)


def route(lab, node, to="10.99.0.0/16"):
    return to in lab.sh(node, "ip", "route")


def test():
    with Lab(nodes=2) as lab:
        bring(lab, NUMBER)
        lab.wait_owner("nodo1", address=ADDRESS)
        wait_until("the route is there", lambda: route(lab, "nodo1") and not route(lab, "nodo2"))
        wait_until("a fixed route is on both", lambda: all(route(lab, node, "10.98.0.0/16") for node in lab.nodes()))
        lab.sh("nodo1", "sh", "-c", "echo 60 > /tmp/load")
        lab.wait_owner("nodo2", address=ADDRESS)
        wait_until("the route follows", lambda: route(lab, "nodo2") and not route(lab, "nodo1"))
        lab.sh("nodo1", "rm", "/tmp/load")
        lab.wait_owner("nodo1", address=ADDRESS)
        bring(lab, NUMBER, "preempt_delay 4")
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.sh("nodo1", "relevo", "cluster", "stop")
        lab.wait_owner("nodo2", address=ADDRESS)
        lab.sh("nodo1", "relevo", "cluster", "start")
        wait_until("'relevo vip' shows the preemption delay of the higher-priority node", lambda: "nodo1 150 (waiting" in lab.sh("nodo2", "relevo", "vip"))
        expect(lab.owners(ADDRESS) == ["nodo2"], "the better server comes back, and waits")
        lab.wait_owner("nodo1", address=ADDRESS)
        bring(lab, GROUP)
        lab.wait_owner("nodo1", address=SECOND)
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.sh("nodo1", "sh", "-c", "echo 1 > /tmp/stopped")
        lab.wait_owner("nodo2", address=ADDRESS)
        lab.wait_owner("nodo2", address=SECOND)
        bring(lab, KEEPS)
        expect(lab.owners("172.31.0.22") == ["nodo1"], "the best server has a new address, also one that it would not take back, and though its check answers last")
        wait_until("the fixed route is gone with its lines", lambda: not any(route(lab, node, "10.98.0.0/16") for node in lab.nodes()))


main(test)
