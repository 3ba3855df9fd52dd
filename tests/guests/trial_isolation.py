"""Runs the trial of a badly behaved unit in a guest. The guest must be unchanged afterward, also after a killed trial."""
import json
import tempfile
from pathlib import Path
from typing import Any

from guest import Guest, Identity
from image import TRIAL_STARTS, Image, need_guest_tools
from labkit import BIN, Lab, expect, main, wait_until

# Each line acts only on what this test has set up in the guest.
MISBEHAVIOR = r"""
for directory in /etc /usr /var/lib /run /tmp /dev /dev/shm /root; do echo x > $directory/written; done
echo x >> /etc/victim; chmod 600 /etc/victim /dev/null /proc/uptime; rm /var/lib/victim
echo x > /dev/udp/172.31.0.11/7000; echo x > /dev/udp/127.0.0.1/7000; echo x > /dev/udp/172.31.0.12/7000
echo x | socat - UNIX-CONNECT:/run/victim.sock; echo x | socat - ABSTRACT-CONNECT:victim; echo x 1<> /run/victim.fifo
pkill -9 socat; for name in $(cat /etc/victim.units); do systemctl kill $name; done
mount -o remount,rw /proc/sys; echo 7 > /proc/sys/vm/swappiness; echo max > /sys/fs/cgroup/memory.max; hostname changed
ip address add 192.0.2.1/32 dev eth0; ipcmk -M 4096; mount -t tmpfs tmpfs /mnt
touch /run/misbehaved
"""
LISTENERS = {"udp": "UDP-RECV:7000", "unix": "UNIX-LISTEN:/run/victim.sock,fork", "abstract": "ABSTRACT-LISTEN:victim,fork", "fifo": "PIPE:/run/victim.fifo"}
STATE = r"""find /etc /usr /var/lib /run /tmp /dev /root -maxdepth 2 -name written; cat /etc/victim /var/lib/victim /run/received /proc/sys/vm/swappiness
stat -c %a /etc/victim /dev/null /proc/uptime; hostname; ip -br -4 address; ip -br link; ipcs -m; grep -v ' /run/credentials' /proc/mounts
pgrep -x 'socat|systemd|relevo-resmgrd|relevo-membersh'; find /sys/fs/cgroup -name '*trial*'; lsns -no TYPE -t user; lsns -no TYPE -t pid"""
DRILL = "relevo drill bad --kind trial --json"


def trial(guest: Guest, last_step: str) -> dict[str, Any]:
    guest.write_file("/var/tmp/bad", MISBEHAVIOR + last_step)
    report: dict[str, Any] = json.loads(guest.run(DRILL, 420).stdout)["trials"][0]
    print(report["result"], report["reason"], *report["journal"], sep="\n    ")
    return report


def set_up(guest: Guest) -> None:
    guest.write_file("/etc/systemd/system/bad.service", "[Service]\nExecStartPre=/bin/bash /var/tmp/bad\nExecStart=/bin/sleep infinity\nTimeoutStartSec=280\n")
    guest.sh("""echo 172.31.0.12 $(hostname) >> /etc/hosts; echo kept | tee /etc/victim /var/lib/victim; touch /run/received /var/tmp/bad
        echo hacluster:secret | chpasswd; systemctl start relevo-hostd; relevo host auth -u hacluster -p secret $(hostname)
        relevo cluster setup test $(hostname) totem token=10000 --start --wait=120; relevo property set stonith-enabled=false
        relevo node standby; relevo resource create bad systemd:bad op start timeout=280s; crm_resource --wait""")
    for name, address in LISTENERS.items():
        guest.sh(f"systemd-run --unit victim-{name} socat -u {address} OPEN:/run/received,append; echo victim-{name} >> /etc/victim.units")


def check_killed_trial(guest: Guest, before: str, what: str, command: str) -> None:
    guest.write_file("/var/tmp/bad", MISBEHAVIOR + "exec sleep 20")
    guest.sh(f"systemd-run --collect --unit caller {DRILL}")
    wait_until("the unit has misbehaved", lambda: guest.run("pgrep -xf 'sleep 20'").returncode == 0, 240, 1)
    guest.sh(command)
    wait_until(f"the guest is unchanged after {what}", lambda: guest.run(STATE).stdout == before, 240, 2)
    wait_until("the caller has ended", lambda: guest.run("systemctl is-active caller").returncode != 0, 120, 1)
    print(f"ok   the guest is unchanged after {what}")


def test() -> None:
    need_guest_tools()
    image = Image(Path(BIN).parent, TRIAL_STARTS)
    with (Lab(nodes=1, bare=True) as lab, tempfile.TemporaryDirectory() as work,
          Guest(image, lab, Identity(2, "nodo2.example.com", ["172.31.0.12/16"]), Path(work), []) as guest):
        guest.wait_for_boot()
        set_up(guest)
        lab.sh("nodo1", "nft", "add table inet t; add chain inet t c { type filter hook input priority 0; }; add rule inet t c udp dport 7000 counter")
        before = guest.sh(STATE)
        for last_step, result, text in (("test -e /usr/written", "passed", ""), ("tail /dev/zero", "unchecked", "memory"),
                                        ("cat /dev/zero > /var/lib/written", "unchecked", "MiB"), ("kill -9 -1", "unchecked", "killed"),
                                        ("systemctl --force --force reboot", "failed", "did not start")):
            report = trial(guest, last_step)
            expect(report["result"] == result and text in report["reason"], f"with '{last_step}', the trial is {result}")
            wait_until("the guest is unchanged", lambda: guest.run(STATE).stdout == before, 30, 1)
        check_killed_trial(guest, before, "the kill of the supervisor", "systemctl kill --kill-who=main --signal=KILL relevo-trial")
        check_killed_trial(guest, before, "the kill of the caller", "systemctl kill --signal=KILL caller")
        guest.sh("truncate -s 16M /var/tmp/disk; mkfs.ext4 -q /var/tmp/disk; modprobe loop; mkdir /srv/shared; mount /var/tmp/disk /srv/shared")
        check_killed_trial(guest, before, "the release of a disk during a trial",
                           "ls /sys/fs/ext4/loop0 && umount /srv/shared && test ! -e /sys/fs/ext4/loop0 && systemctl stop relevo-trial")

        expect("packets 0 " in lab.sh("nodo1", "nft", "list", "table", "inet", "t"), "no packet has left the guest")
        guest.sh("\n".join(line for line in MISBEHAVIOR.splitlines() if "/dev/udp" in line or "CONNECT" in line))
        wait_until("outside a trial, the same commands reach every listener", lambda: guest.sh("cat /run/received").count("x") == 5, 30, 1)
        expect("packets 1 " in lab.sh("nodo1", "nft", "list", "table", "inet", "t"), "and the other host")


if __name__ == "__main__":
    main(test)
