"""Tests live migration between two lab hosts, with libvirt, QEMU and Debian's unmodified VirtualDomain agent.

The commands of tutorial-vm.md create the resource. The migration speed is limited, so that each fault hits a migration in progress.
"""
import argparse
import base64
import re
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

from counting_machine import DEFINITION, DISK, Counts, boot_sector
from doctor_findings import problems_in
from labkit import RELEVO, Lab, expect, main, need_disks, run, wait_until
from libvirt_host import CONFIGURE_LIBVIRT
from skips import need_program
from tutorial import Administrator

LIMIT = 180
HOSTS = ("nodo1", "nodo2")
# Lab hosts cannot write to /root.
PREPARE_HOST = f"""{CONFIGURE_LIBVIRT}
    printf '%s\\n' 'IdentityFile /etc/ssh/lab-key' 'IdentitiesOnly yes' 'UserKnownHostsFile /etc/ssh/lab-hosts' \\
      'StrictHostKeyChecking accept-new' > /etc/ssh/ssh_config.d/lab.conf
    echo 'AuthorizedKeysFile /etc/ssh/lab-key.pub' > /etc/ssh/sshd_config.d/lab.conf
    systemctl enable --now ssh libvirtd.socket virtlogd.socket
    test -b {DISK}"""


class Cluster:
    """Between two cases, the machine runs on `source`, and both nodes are online."""

    def __init__(self, lab: Lab, counts: Counts) -> None:
        self.lab, self.counts = lab, counts
        self.source, self.target = HOSTS
        self.checked = 0  # the index of the last count before the current case

    def run_on_host(self, host: str, script: str) -> "subprocess.CompletedProcess[str]":
        """Substitutes the names and addresses of the lab for those of the tutorial."""
        host, script = (re.sub(r"\bnode([12])\b", r"nodo\1", text).replace("192.0.2.", "172.31.0.") for text in (host, script))
        done: subprocess.CompletedProcess[str] = run(RELEVO, "lab", "exec", "--name", self.lab.name, host, "--", "bash", "-ec", script,
                                                     check=False, timeout=LIMIT)
        done.stdout = re.sub(r"\bnodo([12])\b", r"node\1", done.stdout)
        return done

    def sh(self, host: str, script: str, check: bool = True) -> str:
        return str(self.lab.sh(host, "bash", "-ec", script, check=check, timeout=LIMIT + 30))

    def write_file(self, host: str, path: str, content: bytes) -> None:
        self.sh(host, f"umask 077; base64 -d <<<{base64.b64encode(content).decode()} | dd of={path} conv=fsync status=none")

    def prepare_hosts(self, work: Path) -> None:
        """Provides what the tutorial requires."""
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", work / "lab-key")
        for host in HOSTS:
            for name in ("lab-key", "lab-key.pub"):
                self.write_file(host, f"/etc/ssh/{name}", (work / name).read_bytes())
            self.sh(host, PREPARE_HOST)
        self.write_file("nodo1", DISK, boot_sector(work))
        self.sh("nodo1", f'virsh define /dev/stdin <<<"{DEFINITION}"')

    def follow_tutorial(self) -> None:
        admin = Administrator(self.run_on_host)
        admin.open("tutorial-vm.md")
        for host in HOSTS:
            self.sh(host, "echo hacluster:secret | chpasswd")
        self.sh("nodo1", """relevo host auth -u hacluster -p secret nodo1 addr=172.31.0.11 nodo2 addr=172.31.0.12
            relevo cluster setup servers nodo1 addr=172.31.0.11 nodo2 addr=172.31.0.12 --start --enable --wait=120
            pcs stonith create fence-nodo1 fence_relevo_lab pcmk_host_list=nodo1 pcmk_delay_base=5s
            pcs stonith create fence-nodo2 fence_relevo_lab pcmk_host_list=nodo2
            pcs property set stonith-action=off""")
        admin.run_through("relevo status resources")
        wait_until("the machine boots", lambda: self.counts.received, LIMIT)
        admin.finish()
        self.expect_history(["migration to nodo2"])
        wait_until("relevo doctor is silent", lambda: not problems_in(self.sh("nodo1", "relevo doctor --json", check=False)), 60, 2)
        # The machine ignores a request to shut down, so a stop would take its whole timeout without force_stop.
        self.sh(self.source, """pcs resource disable guest1; virsh destroy guest1; crm_resource --wait
            pcs resource update guest1 migration_speed=1 force_stop=true; pcs resource enable guest1""")
        self.expect_history(["boot on nodo1"], ["boot on nodo2"])

    def hosts_with_machine(self) -> list[str]:
        """Includes a host that receives a migration, or that has kept a paused copy."""
        return [host for host in HOSTS if self.sh(host, "pgrep -f '^[^ ]*qemu-system.*guest=guest1'", check=False)]

    def begin_migration(self) -> None:
        """Puts the source into standby, and returns while the machine's memory is being copied."""
        self.sh(self.target, f"pcs node standby {self.source}")
        wait_until("the migration copies memory", lambda: "Memory remaining" in self.sh(self.source, "virsh domjobinfo guest1", check=False),
                   LIMIT, 0.2)

    def wait_until_running(self, host: str) -> None:
        self.sh(host, f"crm_resource --wait --timeout={LIMIT}s")
        seen = len(self.counts.received)
        wait_until(f"the machine counts on {host}", lambda: [sender for sender, _ in self.counts.received[seen:][-10:]] == [host] * 10, LIMIT)

    def wait_until_online(self) -> None:
        wait_until("both nodes are online", lambda: "Online: [ nodo1 nodo2 ]" in self.sh("nodo1", "crm_mon -1", check=False), LIMIT, 0.5)

    def expect_history(self, *allowed: list[str]) -> None:
        """Waits for the end of a case, and compares the machine's boots and migrations during the case with the allowed ones."""
        self.wait_until_online()
        self.sh("nodo1", f"crm_resource --wait --timeout={LIMIT}s")
        hosts = self.hosts_with_machine()
        expect(len(hosts) == 1, f"exactly one host has a QEMU process: {hosts}")
        self.source, self.target = hosts[0], HOSTS[1 - HOSTS.index(hosts[0])]
        self.wait_until_running(self.source)
        end = len(self.counts.received) - 1
        history = self.counts.history(self.checked)
        self.checked = end
        expect(history in allowed, f"the machine never ran on two hosts, and its history is one of {list(allowed)}: {history[:6]}")
        expect(f"Started {self.source}" in self.sh("nodo1", "pcs status resources"), f"the cluster reports the machine on {self.source}")

    def lose_power(self, host: str, survivor: str) -> None:
        self.lab.lab("power-off", host)
        wait_until(f"{host} is fenced", lambda: re.search(rf"OFFLINE: \[ {host} \]|Node {host}: OFFLINE", self.sh(survivor, "crm_mon -1")),
                   LIMIT, 0.5)

    def has_failed_migration(self) -> bool:
        return "migrate_to" in self.sh(self.target, "crm_mon -1 --exclude=all --include=failures")


def standby(cluster: Cluster) -> None:
    source, target = cluster.source, cluster.target
    cluster.begin_migration()
    cluster.wait_until_running(target)
    cluster.sh(target, f"pcs node unstandby {source}")
    cluster.expect_history([f"migration to {target}"])


def stop_of_idle_source(cluster: Cluster) -> None:
    source, target = cluster.source, cluster.target
    cluster.sh(source, "pcs cluster stop")
    cluster.wait_until_running(target)
    cluster.sh(source, "pcs cluster start")
    cluster.expect_history([f"migration to {target}"])


def stop_of_source(cluster: Cluster) -> None:
    source, target = cluster.source, cluster.target
    cluster.begin_migration()
    cluster.sh(source, "pcs cluster stop")
    cluster.wait_until_running(target)
    cluster.sh(target, f"pcs node unstandby {source}")
    cluster.sh(source, "pcs cluster start")
    cluster.expect_history([f"migration to {target}"])


def stop_of_target(cluster: Cluster) -> None:
    """The source is online again before the target stops, so the machine can migrate back."""
    source, target = cluster.source, cluster.target
    cluster.begin_migration()
    cluster.sh(target, f"pcs node unstandby {source}; pcs cluster stop")
    expect(target not in cluster.hosts_with_machine(), f"the stopped node {target} has no QEMU process")
    cluster.wait_until_running(source)
    cluster.sh(target, "pcs cluster start")
    cluster.expect_history([f"migration to {target}", f"migration to {source}"])


def source_loses_power(cluster: Cluster) -> None:
    source, target = cluster.source, cluster.target
    cluster.begin_migration()
    cluster.lose_power(source, target)
    cluster.wait_until_running(target)
    failures = cluster.sh(target, "pcs resource failcount show guest1")
    expect("No failcounts" in failures, f"the first start boots the machine: {failures.strip()}")
    cluster.sh(target, f"pcs node unstandby {source}")
    cluster.lab.lab("power-on", source)
    cluster.expect_history([f"boot on {target}"])


def target_loses_power(cluster: Cluster) -> None:
    """The migration fails. The cluster cannot know the state of the machine after that, so it may restart the machine."""
    source, target = cluster.source, cluster.target
    cluster.begin_migration()
    cluster.sh(source, f"pcs node unstandby {source}")
    cluster.lose_power(target, source)
    cluster.wait_until_running(source)
    cluster.lab.lab("power-on", target)
    cluster.expect_history([], [f"boot on {source}"])
    cluster.sh(source, "pcs resource cleanup guest1")
    cluster.expect_history([])


def failed_migration(cluster: Cluster) -> None:
    """The cluster stops the machine on both nodes and starts it on the target. A cleanup after that changes nothing."""
    source, target = cluster.source, cluster.target
    cluster.begin_migration()
    cluster.sh(source, "virsh domjobabort guest1")
    cluster.wait_until_running(target)
    cluster.sh(target, f"pcs node unstandby {source}")
    expect(cluster.has_failed_migration(), "the status shows the failed migration")
    cluster.expect_history([f"boot on {target}"])
    cluster.sh(target, "pcs resource cleanup guest1")
    cluster.expect_history([])
    expect(not cluster.has_failed_migration(), "the cleanup removes the failure")


def clear_history_during_migration(cluster: Cluster, command: str) -> None:
    source, target = cluster.source, cluster.target
    cluster.begin_migration()
    cluster.sh(target, f"pcs resource {command} guest1")
    cluster.wait_until_running(target)
    cluster.sh(target, f"pcs node unstandby {source}")
    cluster.expect_history([f"migration to {target}"])


def cleanup_during_migration(cluster: Cluster) -> None:
    """A cleanup affects only nodes on which the resource has failed, so the resource first gets a fail count on both."""
    for host in HOSTS:
        cluster.sh(host, "attrd_updater --name 'fail-count-guest1#monitor_10000' --update 1")
    clear_history_during_migration(cluster, "cleanup")
    counts = cluster.sh(cluster.source, "pcs resource failcount show guest1")
    expect("No failcounts" in counts, f"the cleanup has taken effect: {counts.strip()}")


def refresh_during_migration(cluster: Cluster) -> None:
    clear_history_during_migration(cluster, "refresh")


CASES: list[Callable[[Cluster], None]] = [standby, stop_of_idle_source, stop_of_source, source_loses_power, target_loses_power,
                                          cleanup_during_migration, refresh_during_migration, failed_migration, stop_of_target]


def test() -> None:
    names = [case.__name__ for case in CASES]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="CASE", help="run only these: " + " ".join(names))
    options = parser.parse_args()
    for program, package in (("libvirtd", "libvirt-daemon-system"), ("virsh", "libvirt-clients"), ("qemu-system-x86_64", "qemu-system-x86"),
                             ("sshd", "openssh-server"), ("as", "binutils"), ("/lib/systemd/systemd", "systemd"),
                             ("/usr/lib/ocf/resource.d/heartbeat/VirtualDomain", "resource-agents")):
        need_program(program, package)
    need_disks()
    with tempfile.TemporaryDirectory() as work, Lab(nodes=2, bare=True, systemd=True, disks=1) as lab, Counts(lab) as counts:
        cluster = Cluster(lab, counts)
        try:
            cluster.prepare_hosts(Path(work))
            cluster.follow_tutorial()
            for case in CASES:
                if case.__name__ in options.only:
                    print(f"---- {case.__name__}", flush=True)
                    case(cluster)
        except AssertionError:
            for host in HOSTS:
                print(f"--- the journal of {host}", cluster.sh(host, "journalctl --no-hostname --lines 80 --unit 'relevo-*'", check=False), sep="\n")
            raise


if __name__ == "__main__":
    main(test)
