"""A take-over keeps what the files meant under keepalived. One that fails gives the address back to keepalived."""
import re

from labkit import BIN, Lab, expect, main, wait_until
from skips import has_program, need_program

import files

ADDRESS = "172.31.0.20"
FILE = """global_defs {
    dynamic_interfaces
}
vrrp_script app {
    script "/usr/bin/pgrep -f sleep.471+"
    user nobody haclient
    interval 1
}
vrrp_script in_group {
    script "/bin/cat /tmp/for-group"
    user nobody haclient
}
vrrp_script one_group {
    script "/bin/sh -c '! cat /tmp/for-group'"
    user nobody
}
vrrp_instance VI_1 {
    interface eth0
    use_vmac vrrp_ext
    vmac_xmit_base
    virtual_router_id 67
    priority <priority>
    unicast_src_ip <own>
    unicast_peer {
        <peer>
    }
    virtual_ipaddress {
        172.31.0.20/16 dev vrrp_ext
    }
    <more>
}
"""
# The kernel refuses this route, because its gateway is on no local network.
BAD_ROUTE = "virtual_routes { 10.99.0.0/16 via 10.98.0.1 dev eth0 }"
CHECKS = 'track_script {\napp\nin_group\none_group\n}\nnotify_master "/bin/sh /tmp/notify"'


def write(lab: Lab, more: str) -> None:
    text = FILE.replace("<more>", more)
    files.give(lab, {"nodo1": text.replace("<priority>", "150").replace("<peer>", "172.31.0.12").replace("<own>", "172.31.0.11"),
                     "nodo2": text.replace("<priority>", "100").replace("<peer>", "172.31.0.11").replace("<own>", "172.31.0.12")})


def interface_with_address(lab: Lab, node: str) -> str:
    lines = lab.sh(node, "ip", "-o", "-4", "addr").splitlines()
    return next((line.split()[1] for line in lines if f" {ADDRESS}/" in line), "")


def unit_state(lab: Lab, node: str) -> list[str]:
    return str(lab.sh(node, "sh", "-c", "systemctl is-active keepalived; systemctl is-enabled keepalived", check=False)).split()


def test() -> None:
    need_program("keepalived", "keepalived")
    has_systemd = has_program("systemctl", "systemd")
    with Lab(nodes=2, systemd=has_systemd) as lab:
        write(lab, "")
        # keepalived runs as keepalived.service on nodo1, and outside that unit on nodo2.
        manual_start = "keepalived -f /etc/keepalived/keepalived.conf"
        lab.sh("nodo1", "sh", "-c", "systemctl enable --now keepalived" if has_systemd else manual_start)
        # A process from 'lab exec' has more capabilities than the host's systemd, so the cluster could not inspect it.
        lab.sh("nodo2", "sh", "-c", f"systemd-run -p Type=forking {manual_start}" if has_systemd else manual_start)
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", "setsid -f sh -c 'echo $$ > /tmp/app.pid; exec sleep 4711' >/dev/null 2>&1;"
                   "sed -i '/^haclient:/s/[^:]*$/nobody/' /etc/group;"
                   "install -m 640 -g haclient /dev/null /tmp/for-group;"
                   "echo '(sleep 1; echo output; touch /tmp/survived) &' > /tmp/notify")
        wait_until("keepalived has the address", lambda: interface_with_address(lab, "nodo1") == "vrrp_ext", 60)

        write(lab, "")
        lab.sh("nodo1", "sh", "-c", "echo 'include missing.conf' >> /tmp/nodo2.conf")
        lab.sh("nodo2", "touch", "/etc/keepalived/missing.conf")
        refused = files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf", "--take-over")
        expect(refused.returncode == 1 and "the included file is missing" in refused.stderr and interface_with_address(lab, "nodo1") == "vrrp_ext",
               f"a take-over with an include that was not copied is refused: {refused.stderr}")

        lab.sh("nodo1", "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=vip-scout-1", "OCF_RESKEY_scout=1",
               f"{BIN}/../ocf/resource.d/relevo/tracker", "stop")
        expect(lab.sh("nodo1", "pidof", "keepalived", check=False).strip() and interface_with_address(lab, "nodo1") == "vrrp_ext",
               "stopping a preflight resource does not stop keepalived")

        write(lab, BAD_ROUTE)
        write_back = "sed -i /virtual_routes/d /etc/keepalived/keepalived.conf"
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", write_back)
        failed = files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf", "--take-over")
        expect(failed.returncode == 1 and re.search("keepalived is running again on nodo1.*, nodo2", failed.stderr),
               f"a failed take-over is rolled back: {failed.stderr}")
        wait_until("keepalived has the address again", lambda: interface_with_address(lab, "nodo1") == "vrrp_ext", 60)
        if has_systemd:
            expect(unit_state(lab, "nodo1") == ["active", "enabled"] and unit_state(lab, "nodo2") == ["inactive", "disabled"],
                   "keepalived is started again in the way that it ran before")
        expect("VI_1" not in lab.sh("nodo1", "pcs", "resource", "config"), "the imported resources are gone")

        write(lab, CHECKS)
        done = files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf", "--take-over")
        expect(done.returncode == 0 and "fails" not in done.stderr and "failing" not in done.stderr, f"the checks run with their user and group: {done.stderr}")
        expect(interface_with_address(lab, "nodo1") == "eth0", "the address of a VMAC interface is on the parent interface")
        if has_systemd:
            expect(unit_state(lab, "nodo1") == ["inactive", "disabled"], "a successful take-over stops and disables the unit")
        wait_until("a background job of a notify script survives its output", lambda: "survived" in lab.sh("nodo1", "ls", "/tmp"), 60)
        lab.sh("nodo1", "sh", "-c", "kill $(cat /tmp/app.pid)")
        wait_until("the address fails over when 'pgrep -f' finds nothing", lambda: interface_with_address(lab, "nodo2") == "eth0", 60)


main(test)
