"""Interrupts the installation of a new certificate and key on the standby. The next start there must serve a matching pair.

usage: interruptions.py renames|flushes|deletions|killed_sync|full_disk

tests/guests/files_power_cut.py tests a power cut, which also loses the writes that were not flushed.
"""
import itertools

from files_lab import (SAVED_FILES, STOP_HOSTD, add_nginx, contents, expect_no_failure, expect_same_files, hostd_stopped, move, run_scenario, saved_copies, served,
                       sync, wait_served, wait_states, write_site)
from front_ends import Reply
from key_pairs import CERTIFICATE, KEY, SITE, KeyPair, make_key_pair, served_certificate
from labkit import Lab, expect, wait_until
from systemd_lab import shell, unit_property, write_file
from trial_lab import ACTIVE, STANDBY

RENAMES = "rename,renameat,renameat2"
STATE = "etc/nginx var/lib/relevo/files/nginx"
OBSOLETE_FILE = "/etc/nginx/conf.d/obsolete.conf"


def sync_with_kill(lab: Lab, calls: str, number: int, sync_options: str = "", strace_options: str = "") -> Reply:
    """Kills each child of the standby's helper before one of its system calls, and then stops relevo-hostd, so that it repairs nothing.

    strace counts each kind of call separately.
    """
    helper = unit_property(lab, STANDBY, "relevo-hostd-helper", "MainPID")
    shell(lab, STANDBY, f"setsid -f strace -f -p {helper} -o /tmp/trace {strace_options} -e trace={calls} "
                        f"-e inject={calls}:signal=KILL:when={number} >/dev/null 2>&1")
    wait_until("strace has attached", lambda: shell(lab, STANDBY, f"grep TracerPid /proc/{helper}/status").split()[1] != "0", 60)
    reply = sync(lab, sync_options)
    shell(lab, STANDBY, STOP_HOSTD)
    assert reply.is_accepted or "killed by SIGKILL" in shell(lab, STANDBY, "cat /tmp/trace"), "the sync has failed without a kill"
    return reply


class Installation:
    """The installation of release 2 on the standby, which can be repeated."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        # Release 2 deletes this file and has its line elsewhere. nginx does not start with both.
        write_file(lab, ACTIVE, OBSOLETE_FILE, "server_tokens off;\n")
        self.keys = {1: add_nginx(lab), 2: make_key_pair()}
        # With an edit, the standby does not catch up by itself, and waits for --overwrite.
        shell(lab, STANDBY, f"{STOP_HOSTD}; echo '# edited' >> {SITE}; tar -C / -cf /var/tmp/before.tar {STATE}")
        shell(lab, ACTIVE, f"mv {OBSOLETE_FILE} /etc/nginx/conf.d/added.conf")
        write_site(lab, 2, self.keys[2])
        sync(lab)
        wait_served(lab, ACTIVE, 2)

    def kill(self, calls: str, number: int) -> bool:
        """Starts again from release 1. Returns False if the installation has ended before that call."""
        for _ in range(20):
            shell(self.lab, STANDBY, f"""{STOP_HOSTD}; rm -rf {SAVED_FILES}; cd /; find {STATE} -mindepth 1 -delete; tar -xf /var/tmp/before.tar
                systemctl start relevo-hostd""")
            is_killed = not sync_with_kill(self.lab, calls, number, "--overwrite").is_accepted
            # A periodic check can complete the installation before relevo-hostd stops, and leave nothing for the start to do.
            if "renameat(" not in shell(self.lab, STANDBY, "cat /tmp/trace").partition("killed by SIGKILL")[2]:
                return is_killed
        raise AssertionError("relevo-hostd has completed the installation after each kill")

    def is_mixed(self) -> bool:
        on_disk = KeyPair(*(shell(self.lab, STANDBY, f"cat {path}") + "\n" for path in (CERTIFICATE, KEY)))
        return on_disk not in self.keys.values()

    def start(self, when: str) -> int:
        """Starts the service on the standby and moves it back. Returns the release that the client has seen."""
        move(self.lab, STANDBY)
        answer = served(self.lab)
        assert answer and answer[0] == STANDBY, f"{STANDBY} does not serve the client {when}: {answer}"
        expect(served_certificate(self.lab) == self.keys[answer[1]].certificate, f"{when}, the next start has all files of release {answer[1]}")
        move(self.lab, ACTIVE)
        return answer[1]

    def finish(self) -> None:
        shell(self.lab, STANDBY, "systemctl start relevo-hostd")
        expect(sync(self.lab, "--overwrite").is_accepted, "the next sync succeeds")
        expect("# edited" in saved_copies(self.lab, STANDBY, SITE), "the standby has saved its edit")
        expect_same_files(self.lab)


def kill_at_each(lab: Lab, *kinds: str) -> None:
    installation = Installation(lab)
    kills = mixtures = 0
    for call in kinds:
        for number in itertools.takewhile(lambda number: installation.kill(call, number), itertools.count(1)):
            kills += 1
            mixtures += installation.is_mixed()
            installation.start(f"after a kill before {call} number {number}")
            installation.finish()
    expect(kills >= 2, f"the installation was killed at {kills} steps")
    expect(mixtures or "renameat" not in kinds, f"{mixtures} of the kills have left a certificate beside the wrong key")
    expect_no_failure(lab)


def killed_sync(lab: Lab) -> None:
    """Kills the installation between the renames of the certificate and the key. The active node then loses power."""
    add_nginx(lab)
    keys = make_key_pair()
    write_site(lab, 2, keys)
    reply = sync_with_kill(lab, RENAMES, 2, strace_options="-P /etc/nginx/tls")
    expect(not reply.is_accepted and STANDBY in reply.text, "the sync fails, and names the node")
    wait_served(lab, ACTIVE, 2)
    lab.lab("power-off", ACTIVE)
    wait_served(lab, STANDBY, 2)
    expect(served_certificate(lab) == keys.certificate, "a failover completes the installation without relevo-hostd")
    shell(lab, STANDBY, "systemctl start relevo-hostd")
    lab.lab("power-on", ACTIVE)
    wait_states(lab)
    expect_same_files(lab)


def full_disk(lab: Lab) -> None:
    def fill(disk: str) -> None:
        shell(lab, STANDBY, f"! cat /dev/zero > /var/{disk}/filler")

    # The files and the revisions of the standby get a small file system each.
    disks = {"configuration": "/etc/nginx", "revisions": "/var/lib/relevo/files"}
    with hostd_stopped(lab, STANDBY):
        for disk, directory in disks.items():
            shell(lab, STANDBY, f"""mkdir -p /var/{disk} {directory}; mount -t tmpfs -o size=4m tmpfs /var/{disk}
                cp -a {directory} /var/{disk}/content; mount --bind /var/{disk}/content {directory}""")
    installation = Installation(lab)
    before = contents(lab, STANDBY)
    for disk, directory in disks.items():
        fill(disk)
        shell(lab, STANDBY, "systemctl start relevo-hostd")
        reply = sync(lab, "--overwrite")
        expect(not reply.is_accepted and "No space left" in reply.text, f"the sync reports that the standby's {directory} is full")
        shell(lab, STANDBY, STOP_HOSTD)
        expect(installation.start(f"with {directory} full") == 1, "the standby has kept the old release")
        shell(lab, STANDBY, f"rm /var/{disk}/filler")
    expect(contents(lab, STANDBY) == before, "the failed installations have left no file behind")

    for number in itertools.count(1):
        assert installation.kill("renameat", number), "no kill has left a certificate beside the wrong key"
        if installation.is_mixed():
            break
    for disk in disks:
        fill(disk)
    expect(installation.start("after a kill between two renames, with full disks") == 2, "the completion needs no free space")
    shell(lab, STANDBY, "rm /var/configuration/filler /var/revisions/filler")
    installation.finish()


if __name__ == "__main__":
    run_scenario({"renames": lambda lab: kill_at_each(lab, *RENAMES.split(",")),
                  "flushes": lambda lab: kill_at_each(lab, "fsync", "fdatasync", "syncfs"),
                  "deletions": lambda lab: kill_at_each(lab, "unlink", "unlinkat", "rmdir"),
                  "killed_sync": killed_sync, "full_disk": full_disk}, ("nginx", "nginx-light"), ("strace", "strace"))
