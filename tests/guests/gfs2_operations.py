"""The events and administrative operations under GFS2 that must cause no fence."""
import signal
import time

from doctor_findings import problems_in
from gfs2_cluster import DIRECTORY, Gfs2Cluster
from gfs2_faults import hang
from guest import Guest
from labkit import expect, wait_until
from storage_cluster import LIMIT, wait_until_idle

OCFS2_DISK, OCFS2_DIRECTORY = "/dev/vdd", "/srv/ocfs2"


def doctor(gfs2: Gfs2Cluster) -> None:
    """The checks of the hosts and the network measure time, so their results on an emulated processor do not count."""
    output = gfs2.node1.run("relevo doctor --json 2>/dev/null").stdout
    problems = [check for _, check in problems_in(output) if not check.startswith(("hosts.", "network."))]
    expect('"configuration.dlm"' in output and not problems, f"relevo doctor is silent {problems or ''}")


def short_pause(gfs2: Gfs2Cluster) -> None:
    def recoveries() -> list[int]:
        return [guest.console.read_text(errors="replace").count(": dlm_recover ") for guest in gfs2.guests]

    before = recoveries()
    assert all(before), "the kernels have not logged the DLM recovery that each mount causes"
    with gfs2.no_fence():
        for guest in gfs2.guests:
            guest.process.send_signal(signal.SIGSTOP)
            time.sleep(2)
            guest.process.send_signal(signal.SIGCONT)
            gfs2.writers.wait_for_lines(*gfs2.guests, count=20)
    expect(recoveries() == before, "a pause of 2 s causes no DLM recovery")


def expect_dlm_unused(guest: Guest) -> None:
    lockspaces = guest.sh("ls /sys/kernel/dlm").split()
    expect(not lockspaces, f"{guest.name} has left all lockspaces {lockspaces or ''}")


def leave_and_return(gfs2: Gfs2Cluster, guest: Guest, leave: str, come_back: str) -> None:
    with gfs2.no_fence():
        guest.sh(leave, LIMIT)
        expect_dlm_unused(guest)
        gfs2.writers.wait_for_lines(gfs2.cluster.peer_of(guest))
        guest.sh(come_back, LIMIT)
        gfs2.resume(guest)


def standby(gfs2: Gfs2Cluster) -> None:
    leave_and_return(gfs2, gfs2.node1, "pcs node standby --wait", "pcs node unstandby")


def cluster_stop(gfs2: Gfs2Cluster) -> None:
    leave_and_return(gfs2, gfs2.node2, "pcs cluster stop", "pcs cluster start")


def stop_of_all_nodes(gfs2: Gfs2Cluster) -> None:
    with gfs2.no_fence():
        gfs2.node1.sh("pcs cluster stop --all", LIMIT)
        for guest in gfs2.guests:
            expect_dlm_unused(guest)
        gfs2.node1.sh("pcs cluster start --all", LIMIT)
        gfs2.resume(*gfs2.guests)


def reboot(gfs2: Gfs2Cluster) -> None:
    guest = gfs2.node2
    with gfs2.no_fence():
        guest.events.clear()
        guest.sh("systemd-run --quiet --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot")
        wait_until(f"{guest.name} shuts down", lambda: "RESET" in guest.events, LIMIT)
        guest.power_off()  # holds the guest in its firmware, where a real server spends minutes
        gfs2.writers.wait_for_lines(gfs2.node1, count=20)
        gfs2.switch.boot(guest)
        gfs2.resume(guest)


def membership_restart(gfs2: Gfs2Cluster) -> None:
    """systemd stops the resource manager first, which unmounts the file system."""
    with gfs2.no_fence():
        gfs2.node2.sh("systemctl restart relevo-membershipd", LIMIT)
        gfs2.resume(gfs2.node2)


def ocfs2(gfs2: Gfs2Cluster) -> None:
    """Moves the writers to OCFS2 on the second shared disk, and then back to an empty file on GFS2."""
    with gfs2.no_fence():
        for guest in gfs2.guests:
            gfs2.writers.stop(guest)
        gfs2.node1.sh(f"""mkfs.ocfs2 --quiet --cluster-stack=pcmk --cluster-name=servers --node-slots 2 {OCFS2_DISK}
            cd /tmp; pcs cluster cib ocfs2.xml
            pcs -f ocfs2.xml resource create ocfs2 ocf:heartbeat:Filesystem device={OCFS2_DISK} directory={OCFS2_DIRECTORY} fstype=ocfs2 \\
                op monitor interval=300s timeout=300s start timeout=300s stop timeout=300s clone interleave=true
            pcs -f ocfs2.xml constraint order locking-clone then ocfs2-clone
            pcs -f ocfs2.xml constraint colocation add ocfs2-clone with locking-clone
            pcs cluster cib-push ocfs2.xml --config --wait""", LIMIT)
        gfs2.write_to(OCFS2_DIRECTORY)
        gfs2.writers.wait_for_lines(*gfs2.guests, count=40)
        gfs2.expect_healthy()
        gfs2.node1.sh("pcs resource delete ocfs2", LIMIT)
        wait_until_idle(gfs2.node1)
        gfs2.node1.sh(f"fsck.ocfs2 -fn {OCFS2_DISK}; wipefs --all {OCFS2_DISK}")
        gfs2.write_to(DIRECTORY)


def dlm_service(gfs2: Gfs2Cluster) -> None:
    """Replaces the controld resource with Debian's dlm.service for the rest of the run."""
    with gfs2.no_fence():
        gfs2.node1.sh("pcs resource disable locking --wait; pcs resource delete dlm", LIMIT)
        for guest in gfs2.guests:
            guest.sh("systemctl enable --now dlm")
        gfs2.node1.sh("pcs resource enable locking")
        gfs2.resume(*gfs2.guests)
    reboot(gfs2)
    # dlm.service stops with the cluster, but nothing starts it again. It requires the cluster, so its start is enough.
    leave_and_return(gfs2, gfs2.node2, "pcs cluster stop", "systemctl start dlm")
    hang(gfs2)
