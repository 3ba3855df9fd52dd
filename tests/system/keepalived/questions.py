"""Checks that name nc, /dev/tcp and systemctl, on servers that have no nc: the address follows a port and a unit, and a port that hangs holds up nothing."""
import os
import re
import shutil
import sys

from labkit import Lab, main, wait_until

import files

ADDRESS = "172.31.0.20"
CHECKS = {"by_number": "</dev/tcp/127.0.0.1/8080", "by_netcat": "nc -z -w 2 localhost 8080", "by_name": "timeout 3 bash -c '</dev/tcp/<node>/8080'",
          "unit": "systemctl is-active --quiet shop", "hangs": "nc -z 172.31.0.99 80"}
INSTANCE = """vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 67
    priority <priority>
    virtual_ipaddress { 172.31.0.20 }
    track_script {
        %s
    }
}
"""
UNIT = "[Service]\nExecStart=/bin/sleep 3600\n"


def text(node, priority):
    checks = "".join(f'vrrp_script {name} {{\n    script "{script}"\n    interval {9 if name == "hangs" else 1}\n    weight -20\n}}\n' for name, script in CHECKS.items())
    return (checks + INSTANCE % "\n        ".join(CHECKS)).replace("<node>", node).replace("<priority>", str(priority))


def listen(lab, node):
    lab.sh(node, "sh", "-c", "setsid -f python3 -m http.server 8080 < /dev/null > /dev/null 2>&1")


def failing(lab):
    """By server: the checks that `relevo vip` names."""
    lines = lab.sh("nodo1", "relevo", "vip").splitlines()
    return {node: set(re.findall(r"(\w+) failing", line)) for line in lines for node in lab.nodes() if line.strip().startswith(node)}


def test():
    if not os.path.exists("/lib/systemd/systemd") or not shutil.which("systemctl"):
        print("skipped: there is no systemd on this machine")
        sys.exit(77)
    with Lab(nodes=2, systemd=True) as lab:
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", 'for p in nc netcat ncat; do p=$(command -v $p) && mount --bind /dev/null "$(readlink -f $p)"; done; '
                   'printf %s "$1" > /etc/systemd/system/shop.service; systemctl daemon-reload; systemctl start shop', "sh", UNIT)
            listen(lab, node)
        files.give(lab, {"nodo1": text("nodo1", 150), "nodo2": text("nodo2", 140)})
        files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf")
        lab.wait_owner("nodo1", address=ADDRESS)
        wait_until(f"only what hangs fails {failing(lab)}", lambda: failing(lab) == {"nodo1": {"hangs"}, "nodo2": {"hangs"}})
        lab.sh("nodo1", "systemctl", "stop", "shop")
        lab.wait_owner("nodo2", address=ADDRESS)
        wait_until("the unit is named", lambda: failing(lab)["nodo1"] == {"hangs", "unit"})
        lab.sh("nodo1", "systemctl", "start", "shop")
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.sh("nodo1", "sh", "-c", "for p in /proc/[0-9]*; do grep -q '[h]ttp.server' $p/cmdline 2> /dev/null && kill ${p#/proc/}; done; true")
        lab.wait_owner("nodo2", address=ADDRESS)
        wait_until("each way to ask for the port says the same", lambda: failing(lab)["nodo1"] == {"hangs", "by_number", "by_netcat", "by_name"})
        listen(lab, "nodo1")
        lab.wait_owner("nodo1", address=ADDRESS)


main(test)
