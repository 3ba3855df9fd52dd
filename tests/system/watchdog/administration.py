"""An administrator stops nodes of a cluster with watchdog fencing. No node is reset, and the resource never runs twice."""
import re
import sys
import time

from armed_cluster import LIMIT, ArmedCluster, armed_cluster
from labkit import expect, main, wait_until


def fence_history(cluster: ArmedCluster, node: str) -> str:
    return str(cluster.lab.sh(node, "pcs", "stonith", "history", check=False))


def test_maintenance() -> None:
    with armed_cluster() as cluster:
        lab = cluster.lab
        cluster.start_writer()
        owner = cluster.owner()
        first, second = cluster.others(owner)
        lab.sh(first, "pcs", "node", "maintenance", f"{owner}.example.com")
        lab.sh(owner, "pcs", "cluster", "stop")
        refusal = lab.sh(first, "sh", "-c", "! pcs cluster stop 2>&1")
        expect("--force" in refusal, f"a stop that would cost quorum is refused: {refusal!r}")
        for node in (first, second):
            lab.sh(node, "pcs", "cluster", "stop", "--force")

        # The restarted nodes know nothing of the owner, so they try to fence it.
        lab.sh(first, "sh", "-c", "pcs cluster start >/dev/null 2>&1 &")
        lab.sh(second, "pcs", "cluster", "start")
        wait_until("the fence has ended", lambda: re.search("failed|successful", fence_history(cluster, first)), LIMIT, 0.5)
        history = fence_history(cluster, first)
        expect("successful" not in history, f"a node with a disarmed watchdog does not count as fenced: {history!r}")
        expect([one.node for one in cluster.writers_since(time.time() - 1)] == [owner], "only the owner writes")
        lab.sh(owner, "pcs", "cluster", "start")
        cluster.recover("a stop in maintenance mode", [])


def test_two_nodes() -> None:
    with armed_cluster(nodes=2, arbiter=True) as cluster:
        lab = cluster.lab
        cluster.start_writer()
        owner = cluster.owner()
        other = cluster.others(owner)[0]
        lab.sh(other, "pcs", "cluster", "stop")
        time.sleep(5)  # longer than the grace period
        expect(other not in fence_history(cluster, owner), "a node that was stopped cleanly is not fenced")
        lab.sh(owner, "pcs", "property", "set", "maintenance-mode=true")
        refusal = lab.sh(owner, "sh", "-c", "crm_resource --wait; ! pcs cluster stop 2>&1")
        expect("would reset" in refusal, f"a stop that would reset the last node is refused: {refusal!r}")
        lab.sh(other, "pcs", "cluster", "start")
        cluster.wait_for_state("armed")

        for node in (other, owner):
            lab.sh(node, "pcs", "cluster", "stop")
        time.sleep(5)  # longer than the watchdog timeout
        expect(cluster.owner() == owner, "the resource keeps running after both nodes were stopped")
        for node in cluster.nodes:
            lab.sh(node, "pcs", "cluster", "start")
        cluster.recover("both nodes were stopped in maintenance mode", [])


def test_backup_and_alarm() -> None:
    with armed_cluster() as cluster:
        lab = cluster.lab
        files = lab.sh("nodo1", "sh", "-ec", "pcs config backup /run/backup >&2; tar tf /run/backup.tar.bz2")
        expect("etc/sysconfig/sbd" in files, "a backup contains the SBD settings")
        cluster.pcs("stonith", "sbd", "disable", "--force")
        for change in ("echo iamt_wdt > identity", "echo Other > identity; echo 0x8480 > options"):
            refusal = lab.sh("nodo1", "sh", "-ec", f"""device=/sys/class/watchdog/watchdog0
                rm -rf /run/sysfs; cp -r $device /run/sysfs; cd /run/sysfs; {change}; mount --bind /run/sysfs $device
                pcs stonith sbd enable 2>&1 || echo refused; umount $device""")
            expect("alarm" in refusal and "refused" in refusal, f"a watchdog that only raises an alarm is refused: {refusal!r}")


main({"maintenance": test_maintenance, "two_nodes": test_two_nodes, "setup": test_backup_and_alarm}[sys.argv[1]])
