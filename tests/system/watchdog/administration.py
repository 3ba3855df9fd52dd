"""An administrator operates a cluster with watchdog fencing. No node is reset, and the resource never runs twice."""
import re
import signal
import sys
import time

from armed_cluster import LIMIT, ArmedCluster, armed_cluster
from labkit import Lab, expect, main, run, wait_until
from skips import need_program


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
        refusal = lab.sh(first, "sh", "-c", f"! pcs cluster node remove {owner}.example.com --force 2>&1")
        expect("second time: writer" in refusal, f"a node that has left a resource running is not removed: {refusal!r}")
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
        lab.sh(owner, "pcs", "property", "set", "dc-deadtime=2s")
        lab.sh(owner, "crm_resource", "--wait")
        cluster.send_signal(owner, "relevo-resmgrd", signal.SIGKILL)
        time.sleep(6)  # longer than dc-deadtime and the grace period
        expect(other not in fence_history(cluster, owner), "nor is it fenced after a restart of the resource manager")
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


def test_lone_renewal() -> None:
    with Lab(nodes=2) as lab:
        lab.lab("power-off", "nodo2")
        wait_until("nodo2 is lost", lambda: "OFFLINE" in lab.sh("nodo1", "crm_mon", "-1"))
        refusal = lab.sh("nodo1", "sh", "-c", "! relevo cluster renew 2>&1")
        expect("not known to be stopped" in refusal and "maintenance" not in lab.sh("nodo1", "cibadmin", "--query"),
               f"a renewal that would end without quorum is refused, and changes nothing: {refusal!r}")


def test_slow_driver() -> None:
    """The lab's watchdog is a socket. strace delays each call on it in the thread that uses it, as a slow BMC would."""
    need_program("strace", "strace")
    with armed_cluster() as cluster:
        cluster.start_writer()
        owner = cluster.owner()
        pid = cluster.lab.pid_of(owner, "relevo-membershipd")

        def ring() -> list[str]:
            return re.findall(r"Ring ID:.*", cluster.lab.sh(owner, "corosync-quorumtool", "-s"))

        calls = run("timeout", 2, "strace", "-f", "-e", "trace=sendto", "-p", pid, check=False).stderr
        feeders = re.findall(r'pid +(\d+)\] sendto\(\d+, "feed"', calls)
        expect(feeders, "the daemon feeds its watchdog")
        before = ring()
        trace = run("timeout", 6, "strace", "-e", "trace=sendto", "-e", "inject=sendto:delay_enter=800000", "-p", feeders[0], check=False)
        expect(trace.stderr.count("DELAYED") >= 3, "each feed has taken 0.8 s")
        expect(ring() == before and cluster.owner() == owner, "the membership has not changed")
        cluster.recover("a slow driver", [])


def test_expired_pause() -> None:
    with armed_cluster() as cluster:
        lab = cluster.lab
        lab.sh("nodo1", "relevo", "fencing", "pause", "--for", "2s")
        cluster.wait_for_state("armed")
        ended = cluster.path("nodo1", "/var/lib/relevo/watchdog-pause-ended")
        wait_until("the end of the pause is stored", ended.exists)
        expect(f"paused_until: {ended.read_text()}" in lab.sh("nodo1", "cat", "/etc/relevo/cluster.conf"), "it is the one in cluster.conf")
        # A lab cannot set its clock back. Storing the end of a pause that is still running has the same effect.
        lab.sh("nodo1", "relevo", "fencing", "pause", "--for", "1h")
        lab.sh("nodo1", "pcs", "cluster", "stop")
        ended.write_text(re.findall(r"paused_until: (\d+)", lab.sh("nodo1", "cat", "/etc/relevo/cluster.conf"))[0])
        lab.sh("nodo1", "pcs", "cluster", "start")
        wait_until("only the node that has seen the pause end stays armed",
                   lambda: [entry["state"] for entry in cluster.report()] == ["armed", "paused", "paused"])


def test_backup_and_alarm() -> None:
    with armed_cluster() as cluster:
        lab = cluster.lab
        files = lab.sh("nodo1", "sh", "-ec", "pcs config backup /run/backup >&2; tar tf /run/backup.tar.bz2")
        expect("etc/sysconfig/sbd" in files, "a backup contains the SBD settings")
        lab.sh("nodo2", "sh", "-c", "echo 'SBD_OPTS=\"-n second\"' >> /etc/sysconfig/sbd")
        lab.sh("nodo1", "crm", "sbd", "configure", "crashdump-watchdog-timeout=60")
        settings = lab.sh("nodo2", "cat", "/etc/sysconfig/sbd")
        expect("flush,crashdump" in settings and '"-n second -C 60"' in settings, f"crm sets the time for a crash dump: {settings!r}")
        lab.sh("nodo1", "crm", "sbd", "purge", "crashdump")
        settings = lab.sh("nodo2", "cat", "/etc/sysconfig/sbd")
        expect("crashdump" not in settings and '"-n second"' in settings, f"crm removes it again: {settings!r}")
        cluster.pcs("stonith", "sbd", "disable", "--force")
        for change in ("echo iamt_wdt > identity", "echo Other > identity; echo 0x8480 > options"):
            refusal = lab.sh("nodo1", "sh", "-ec", f"""device=/sys/class/watchdog/watchdog0
                rm -rf /run/sysfs; cp -r $device /run/sysfs; cd /run/sysfs; {change}; mount --bind /run/sysfs $device
                pcs stonith sbd enable 2>&1 || echo refused; umount $device""")
            expect("alarm" in refusal and "refused" in refusal, f"a watchdog that only raises an alarm is refused: {refusal!r}")


main({"maintenance": test_maintenance, "two_nodes": test_two_nodes, "setup": test_backup_and_alarm,
      "lone_renewal": test_lone_renewal, "slow_driver": test_slow_driver, "expired_pause": test_expired_pause}[sys.argv[1]])
