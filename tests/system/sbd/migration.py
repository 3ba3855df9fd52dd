"""Migrates a Pacemaker cluster with an SBD disk to Relevo, back, and to Relevo again, with fencing enabled.

The sbd daemon cannot use the lab's watchdogs, so its unit only records whether it is active.
"""
import os
from concurrent.futures import ThreadPoolExecutor

from commands import DISK1, column, shell
from labkit import Lab, expect, main, need_disks, wait_until
from skips import need_program

COROSYNC_CONF = ("totem {\nversion: 2\ncluster_name: old\ncrypto_cipher: aes256\ncrypto_hash: sha256\n}\nnodelist {\n"
                 + "".join(f"node {{\nring0_addr: 172.31.0.1{n}\nname: nodo{n}\nnodeid: {n}\n}}\n" for n in (1, 2))
                 + "}\nquorum {\nprovider: corosync_votequorum\ntwo_node: 1\n}")
SBD_UNIT = ("[Unit]\nPartOf=corosync.service\nBefore=pacemaker.service\n[Service]\nExecStart=/bin/sleep infinity\n"
            "[Install]\nRequiredBy=corosync.service pacemaker.service")
RESOURCES = f"""<resources><primitive id="service" class="ocf" provider="heartbeat" type="Dummy"/>
<primitive id="disk" class="stonith" type="fence_sbd"><instance_attributes id="a">
<nvpair id="d" name="devices" value="{DISK1}"/></instance_attributes></primitive></resources>"""


def start_pacemaker(lab: Lab) -> None:
    key = os.urandom(128).hex()
    shell(lab, f"relevo sbd -d {DISK1} -2 0 create")
    for node in lab.nodes():
        lab.sh(node, "sh", "-ec", f"""mkdir -p /etc/corosync; echo '{COROSYNC_CONF}' > /etc/corosync/corosync.conf
            rm -f /etc/systemd/system/sbd.service; echo '{SBD_UNIT}' > /etc/systemd/system/sbd.service
            echo SBD_DEVICE={DISK1} > /etc/default/sbd; relevo sbd -d {DISK1} allocate {node}
            umask 077; printf {key} > /etc/corosync/authkey
            systemctl unmask corosync pacemaker; systemctl enable sbd; systemctl start corosync pacemaker""")
    wait_until("Pacemaker has both nodes",
               lambda: "Online: [ nodo1 nodo2 ]" in lab.sh("nodo1", "/usr/sbin/crm_mon", "-1", check=False), 120, 1)
    shell(lab, f"/usr/sbin/cibadmin --replace --scope resources --xml-text '{RESOURCES}'; /usr/sbin/crm_resource --wait")


def state_files(lab: Lab) -> list[str]:
    return [lab.sh(node, "find", "/run/", "-name", "Dummy-service.state", "-printf", "%T@") for node in lab.nodes()]


def test() -> None:
    need_disks()
    for program, package in (("/usr/sbin/pacemakerd", "pacemaker"), ("/usr/sbin/sbd", "sbd"), ("fence_sbd", "fence-agents")):
        need_program(program, package)
    with Lab(nodes=2, bare=True, systemd=True, watchdog=1, disks=1) as lab, ThreadPoolExecutor() as pool:
        start_pacemaker(lab)
        started = state_files(lab)
        for verb, cibadmin in (("go", "relevo cibadmin"), ("back", "/usr/sbin/cibadmin"), ("go", "relevo cibadmin")):
            list(pool.map(lambda node: shell(lab, f"relevo migrate {verb}", node), lab.nodes()))
            properties = shell(lab, f"{cibadmin} --query --scope crm_config")
            expect('"stonith-enabled" value="true"' in properties and "relevo-migrate" not in properties, "fencing is on")
            expect(any(started) and state_files(lab) == started, "the service was not restarted")
            if verb == "go":
                expect(column(lab, "method") == ["disk"] * 2, "Relevo fences with the existing disk")
            else:
                shell(lab, "systemctl is-active sbd; grep -x inactive /sys/class/watchdog/watchdog0/state")
        expect(not any(lab.resets().values()), "no node was reset")


if __name__ == "__main__":
    main(test)
