"""Checks the outages that storage clusters meet, with slow services in a lab. The argument names one check."""
import os
import signal
import sys
import time

from labkit import Lab, expect, main, need_disks, wait_until

NODE1, NODE2 = "nodo1.example.com", "nodo2.example.com"


def shell(lab: Lab, node: str, script: str) -> str:
    output: str = lab.sh(node, "sh", "-ec", script)
    return output.strip()


def install_service(lab: Lab, stop: str, status: str) -> None:
    """Installs the init script `store`, which runs the given commands first and logs each start and stop."""
    for node in ("nodo1", "nodo2"):
        shell(lab, node, f"""cat > /etc/init.d/store << 'END'
#!/bin/sh
case $1 in
  start) touch /run/store; echo start >> /run/store.log ;;
  stop) {stop}; rm -f /run/store; echo stop >> /run/store.log ;;
  status) {status}; [ -e /run/store ] || exit 3 ;;
esac
END
chmod +x /etc/init.d/store; touch /run/store.log; sync""")


def actions(lab: Lab, node: str) -> list[str]:
    return shell(lab, node, "cat /run/store.log 2> /dev/null || true").split()


def enable_fencing(lab: Lab) -> None:
    shell(lab, "nodo1", "pcs stonith create power fence_relevo_lab; pcs property set stonith-enabled=true stonith-action=off")


def returning_node() -> None:
    """The network of the returning node is late, and its probe is slow."""
    with Lab(nodes=2) as lab:
        install_service(lab, stop="sleep 3", status="sleep 3")
        enable_fencing(lab)
        shell(lab, "nodo1", f"""pcs resource defaults update resource-stickiness=100; pcs resource create store lsb:store --disabled
            pcs constraint location store prefers {NODE2}=50; pcs resource enable store --wait=60""")
        expect(actions(lab, "nodo2") == ["start"], "the service runs on nodo2")
        lab.lab("power-off", "nodo2")
        wait_until("the failover", lambda: actions(lab, "nodo1"), 60)
        lab.lab("link-down", "nodo2")
        lab.lab("power-on", "nodo2")
        time.sleep(2)
        lab.lab("link-up", "nodo2")
        probe = f"//node_state[@uname='{NODE2}'][@join='member']//lrm_resource[@id='store']/lrm_rsc_op[@rc-code='7']"
        wait_until("the probe of nodo2", lambda: "lrm_rsc_op" in shell(lab, "nodo1", f'cibadmin -Q --xpath "{probe}" || true'), 60, 0.3)
        shell(lab, "nodo1", "crm_resource --wait")
        expect(actions(lab, "nodo1") == ["start"], "the service on nodo1 was not interrupted")
        expect(actions(lab, "nodo2") == [], "nodo2 stopped nothing after its boot")


def hung_disk() -> None:
    """SIGKILL does not end a process that waits for a hung disk."""
    need_disks()
    with Lab(nodes=2, disks=1) as lab:
        install_service(lab, stop=":", status="[ ! -e /run/store ] || exec dd if=/dev/lab-disk1 of=/dev/null bs=4096 count=1 iflag=direct")
        shell(lab, "nodo1", f"""pcs resource create store lsb:store op monitor interval=1s timeout=3s meta migration-threshold=1 --disabled
            pcs constraint location store prefers {NODE1}=50; pcs resource enable store --wait=60""")
        lab.lab("disk-hang", "nodo1", "1")
        try:
            wait_until("the hung monitor fails", lambda: "fail-count-store" in shell(lab, "nodo1", "cibadmin --query"), 60)
            time.sleep(2)
            expect(actions(lab, "nodo1") + actions(lab, "nodo2") == ["start"], "the stop waits for the killed monitor")
        finally:
            lab.lab("disk-repair", "nodo1", "1")
        wait_until("the failover", lambda: actions(lab, "nodo2"), 60)
        expect(actions(lab, "nodo1") == ["start", "stop"], "the service stops before it moves")


def unresponsive_peer() -> None:
    """DRBD's handler calls these tools before the membership has noticed the loss of the peer."""
    with Lab(nodes=2) as lab:
        enable_fencing(lab)
        shell(lab, "nodo1", """sed -i '/^totem/a token: 15000' /etc/relevo/cluster.conf; relevo membership reload
            pcs resource create store ocf:heartbeat:Dummy --wait=60""")
        status = f"crmadmin --timeout 2000ms --status {NODE2} > /dev/null 2>&1 && echo answered || echo failed"
        expect(shell(lab, "nodo1", status) == "answered", "crmadmin --status succeeds for a healthy node")

        manager = lab.pid_of("nodo1", "relevo-resmgrd")
        os.kill(manager, signal.SIGSTOP)
        try:
            query = "timeout --signal KILL 8 cibadmin --timeout 1 --query > /dev/null 2>&1 || echo $?"
            expect(shell(lab, "nodo1", query) == "124", "cibadmin fails after --timeout if the resource manager does not answer")
        finally:
            os.kill(manager, signal.SIGCONT)

        lab.lab("power-off", "nodo2")
        expect(shell(lab, "nodo1", status) == "failed", "crmadmin --status fails for a dead node")
        expect(lab.votes("nodo1") == 2, "the membership has not noticed the loss yet")
        shell(lab, "nodo1", f"""cibadmin --create --scope constraints --xml-text \
            '<rsc_location id="fence-peer" rsc="store" node="{NODE2}" score="-INFINITY"/>'""")
        expect("fence-peer" in shell(lab, "nodo1", "cibadmin --query --scope constraints"), "a change that was in flight succeeds")
        expect(NODE2 in shell(lab, "nodo1", "pcs stonith history"), "the peer has been fenced by then")


if __name__ == "__main__":
    main({check.__name__: check for check in (returning_node, hung_disk, unresponsive_peer)}[sys.argv[1]])
