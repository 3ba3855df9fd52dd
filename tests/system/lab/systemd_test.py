"""`relevo lab up --systemd`: hosts with a real systemd, a service of it as a resource, and a host that boots again."""
import os
import re
import shutil
import sys
import tempfile

from labkit import Lab, expect, main, run, wait_until
from skips import has_program

UNIT = "[Service]\\nExecStart=/bin/sleep infinity\\n"


def active(lab, node, unit):
    return lab.sh(node, "systemctl", "is-active", unit, check=False).strip() == "active"


def reach_by_ansible(lab):
    with tempfile.NamedTemporaryFile("w", suffix=".json") as inventory:
        inventory.write(lab.lab("inventory").stdout)
        inventory.flush()
        said = run("ansible", "-i", inventory.name, "nodes", "-a", "systemctl is-active relevo-resmgrd", "-o",
                   env={**os.environ, "LC_ALL": "C.UTF-8"}).stdout
    for node in lab.nodes():
        expect(re.search(rf"{node} \| CHANGED .* active", said), f"{node}: Ansible reaches it, and its services")


def test():
    if not os.path.exists("/lib/systemd/systemd") or not shutil.which("systemctl"):
        print("skipped: there is no systemd on this machine")
        sys.exit(77)
    with Lab(nodes=2, systemd=True) as lab:
        for node in lab.nodes():
            expect(active(lab, node, "relevo-resmgrd") and active(lab, node, "relevo-hostd"), f"{node}: the cluster's units run, and its administration")
            lab.sh(node, "sh", "-c", f"printf '{UNIT}' > /etc/systemd/system/shop.service; systemctl daemon-reload")
        if has_program("ansible", "ansible-core"):
            reach_by_ansible(lab)
        lab.sh("nodo1", "pcs", "resource", "create", "shop", "systemd:shop")
        holder = wait_until("the service on one host", lambda: next((n for n in lab.nodes() if active(lab, n, "shop")), None))
        other = next(node for node in lab.nodes() if node != holder)
        lab.sh(holder, "pcs", "node", "standby")
        wait_until("the service on the other host", lambda: active(lab, other, "shop") and not active(lab, holder, "shop"))
        lab.sh(holder, "pcs", "cluster", "enable")
        lab.lab("power-off", holder)
        lab.lab("power-on", holder)
        wait_until("both online", lambda: "2 of 2 nodes" in lab.sh(other, "pcs", "cluster", "status", check=False))
        expect(active(lab, holder, "relevo-resmgrd"), "a host that lost power boots, and its cluster with it")
    group = "/sys/fs/cgroup/unified" if os.path.isdir("/sys/fs/cgroup/unified") else "/sys/fs/cgroup"
    expect(not [name for name in os.listdir(group) if name.endswith(lab.name)], "nothing of it is left")


main(test)
