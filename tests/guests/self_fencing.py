"""Tests watchdog fencing as it is deployed: from the packages, under systemd, with a driver of Debian's kernel.

The cluster has two lab hosts and one guest, and uses the default timers. The guest runs a resource whose writes reveal
an overlap, and goes through each fault in turn. Run `make deb` first.
"""
import argparse
import contextlib
import itertools
import json
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NamedTuple

from guest import Guest, Identity
from image import HERE, WATCHDOG_DRIVERS, Image, need_guest_tools
from labkit import BIN, Lab, expect, main, wait_until

LIMIT = 180
GUEST_NODE = "nodo3.example.com"


class Watchdog(NamedTuple):
    hardware: str  # options of QEMU
    modules: str   # udev would load these at boot
    driver: str    # as `relevo fencing` shows it
    fencing: str = "watchdog"


WATCHDOGS = {
    "i6300esb": Watchdog("-machine pc -device i6300esb", "i6300esb", "i6300ESB timer"),
    "itco": Watchdog("-machine q35 -global ICH9-LPC.noreboot=false", "lpc_ich iTCO_wdt", "iTCO_wdt"),
    "softdog": Watchdog("-machine pc", "", "Software Watchdog", "softdog"),
}


class Cluster:
    """The lab and its guest."""

    def __init__(self, lab: Lab, guest: Guest, watchdog: Watchdog, writes: Path) -> None:
        self.lab, self.guest, self.watchdog, self.writes = lab, guest, watchdog, writes
        self.checked = 0  # the length of the file at the beginning of the current fault

    def admin(self, script: str) -> str:
        return str(self.lab.sh("nodo1", "sh", "-ec", f"exec 2>&1; {script}", timeout=LIMIT))

    def create(self) -> None:
        guest = self.guest
        guest.wait_for_boot()
        guest.write_file("/etc/hosts", self.admin("cat /etc/hosts"))
        guest.write_file(f"/usr/lib/ocf/resource.d/{self.lab.name}/Appender", (HERE / "Appender").read_text(encoding="utf-8"), "755")
        guest.write_file("/etc/modules-load.d/hardware.conf", "\n".join(self.watchdog.modules.split()) + "\n")
        guest.write_file("/etc/modprobe.d/blacklist-watchdog.conf", "blacklist softdog\n")  # as on Ubuntu
        # The third reset within an hour would put the guest in standby, so it forgets its resets at each boot.
        guest.write_file("/etc/tmpfiles.d/forget-resets.conf", "r! /var/lib/relevo/watchdog-resets\n")
        guest.sh("systemctl restart systemd-modules-load; echo hacluster:secret | chpasswd; systemctl enable --now relevo-hostd")
        for node in ("nodo1", "nodo2"):
            self.lab.sh(node, "sh", "-c", "echo hacluster:secret | chpasswd")
        nodes = " ".join(f"nodo{number}.example.com" for number in (1, 2, 3))
        self.admin(f"pcs host auth -u hacluster -p secret {nodes}")
        setup = self.admin(f"pcs cluster setup test {nodes} --fencing={self.watchdog.fencing} --start --enable --wait=120")
        expect(("untested" in setup) == (self.watchdog.driver == "iTCO_wdt"), f"setup warns of a driver that may reset late:\n{setup}")
        self.admin(f"""pcs resource create writer ocf:{self.lab.name}:Appender
            pcs resource meta writer resource-stickiness=0; pcs constraint location writer prefers {GUEST_NODE}""")
        self.wait_for_guest()

    def writers(self) -> str:
        """Returns the sequence of nodes that have written during the current fault. Overlapping writes alternate."""
        return "".join(node for node, _ in itertools.groupby(self.writes.read_text(encoding="ascii")[self.checked:]))

    def wait_for_guest(self) -> None:
        """Waits until the guest is armed and runs the resource, and then begins a new fault."""
        def is_armed() -> bool:
            nodes = json.loads(self.lab.sh("nodo1", "relevo", "fencing", "--json", check=False) or "{}").get("nodes", [])
            return [node["state"] for node in nodes] == ["armed"] * 3 and nodes[2]["driver"] == self.watchdog.driver

        self.guest.wait_for_boot()
        wait_until("all watchdogs are armed", is_armed, LIMIT, 1)
        size = self.writes.stat().st_size
        wait_until("the guest runs the resource", lambda: self.writes.read_text(encoding="ascii")[size:].endswith("3" * 20), LIMIT, 0.5)
        self.guest.sh("systemctl is-system-running --wait; sync")
        self.checked = self.writes.stat().st_size - 1
        self.guest.events.clear()

    def wait_for_takeover(self) -> None:
        began = time.monotonic()
        wait_until("another node takes over", lambda: self.writers() != "3", LIMIT)
        print(f"     the takeover took {time.monotonic() - began:.1f} s")

    def wait_for_reset(self) -> None:
        wait_until("the guest is reset", lambda: "RESET" in self.guest.events, LIMIT)

    def expect_one_takeover(self) -> None:
        """Lets the guest return, and checks that the resource has moved away and back without an overlap."""
        checked = self.checked
        self.guest.connect()
        self.wait_for_guest()
        moves = "".join(node for node, _ in itertools.groupby(self.writes.read_text(encoding="ascii")[checked:]))
        expect(moves in ("313", "323"), f"no two nodes wrote at the same time: the writers were {moves[:40]}")

    def fence_history(self) -> str:
        return self.admin("pcs stonith history")


def isolation(cluster: Cluster) -> None:
    """The resource stops at once, so the guest needs no reset. A slow emulation may still cause one."""
    cluster.guest.isolate()
    cluster.wait_for_takeover()
    print(f"     the guest was {'' if 'RESET' in cluster.guest.events else 'not '}reset")
    cluster.expect_one_takeover()


def slow_stop(cluster: Cluster) -> None:
    """An emulated watchdog does nothing here, so the daemon must reset its host from within the unit's sandbox."""
    cluster.guest.tell_qemu("watchdog-set-action", action="none")
    cluster.guest.sh("touch /run/appender.slow")
    cluster.guest.isolate()
    cluster.wait_for_takeover()
    cluster.wait_for_reset()
    cluster.guest.tell_qemu("watchdog-set-action", action="reset")
    cluster.expect_one_takeover()


def stalled_daemon(cluster: Cluster) -> None:
    """The daemon stalls after its last feed, so only the watchdog can reset the guest."""
    cluster.guest.sh("touch /run/appender.slow; systemctl show --property=MainPID --value relevo-membershipd >/run/appender.stall")
    cluster.guest.isolate()
    cluster.wait_for_takeover()
    cluster.wait_for_reset()
    cluster.expect_one_takeover()


def clean_reboot(cluster: Cluster) -> None:
    history = cluster.fence_history()
    cluster.guest.sh("systemd-run --quiet --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot")
    cluster.wait_for_reset()
    ending = cluster.guest.console.read_text(errors="replace")[-3000:]
    expect("WATCHDOG" not in cluster.guest.events and "Restarting system" in ending, "the guest shuts down without its watchdog")
    cluster.expect_one_takeover()
    expect(cluster.fence_history() == history, "the guest was not fenced")


def suspend(cluster: Cluster) -> None:
    """systemd starts sleep.target before every kind of suspend."""
    history = cluster.fence_history()
    cluster.guest.write_file("/run/systemd/system/test-suspend.service", """[Unit]
        Requires=sleep.target
        After=sleep.target
        [Service]
        Type=oneshot
        ExecStart=systemctl show --property=ActiveState --value relevo-membershipd
        StandardOutput=truncate:/run/state-at-suspend""")
    state = cluster.guest.sh("systemctl start test-suspend; cat /run/state-at-suspend")
    expect(state.strip() == "inactive", f"the cluster stops before a suspend: {state!r}")
    cluster.wait_for_takeover()
    cluster.guest.sh("systemctl start relevo-membershipd")
    cluster.expect_one_takeover()
    expect(cluster.fence_history() == history, "the guest was not fenced")


def package_upgrade(cluster: Cluster) -> None:
    """dpkg runs the same steps for the same version as for a newer one."""
    daemon = "systemctl show --property=MainPID --value relevo-membershipd"
    before = cluster.guest.sh(daemon)
    cluster.guest.sh("dpkg --install /srv/packages/*.deb")
    expect(cluster.guest.sh(daemon) == before, "the packages restart no daemon")
    cluster.guest.sh("relevo cluster renew")
    expect(cluster.guest.sh(daemon) != before, "the renewal restarts the daemon")
    expect(cluster.writers() == "3" and not {"RESET", "WATCHDOG"} & set(cluster.guest.events), "the resource has stayed on the guest")
    cluster.wait_for_guest()


def crash_dump(cluster: Cluster, preparation: str = "true") -> None:
    """The guest has no crash kernel, so it halts after the crash until the watchdog resets it. softdog could not."""
    if cluster.watchdog.fencing == "softdog":
        print("     softdog does not run after a crash, so this fault does not apply")
        return
    cluster.admin("crm sbd configure crashdump-watchdog-timeout=20")
    cluster.guest.sh(f"{preparation}; touch /run/appender.slow; sync")
    seen = len(cluster.guest.console.read_text(errors="replace"))
    cluster.guest.isolate()
    cluster.wait_for_takeover()
    crashed = "Trigger a crash" in cluster.guest.console.read_text(errors="replace")[seen:]
    expect(crashed and "RESET" not in cluster.guest.events, "the guest has crashed, and has time for a dump after the takeover")
    cluster.wait_for_reset()
    cluster.expect_one_takeover()


def stall_before_crash(cluster: Cluster) -> None:
    """The call that extends the timeout for the dump takes effect, but does not return. Only that call is made by the main thread."""
    crash_dump(cluster, """daemon=$(systemctl show --property=MainPID --value relevo-membershipd)
        systemd-run --quiet strace -o /dev/null -p $daemon -P /dev/watchdog -P /dev/watchdog0 -e trace=ioctl -e inject=ioctl:delay_exit=60s
        until grep -q '^TracerPid:.[1-9]' /proc/$daemon/status; do sleep 0.2; done""")


FAULTS: list[Callable[[Cluster], None]] = [isolation, suspend, package_upgrade, slow_stop, stalled_daemon, clean_reboot, crash_dump,
                                           stall_before_crash]


@contextlib.contextmanager
def recording(pipe: Path, file: Path) -> Iterator[None]:
    """Creates a named pipe, and copies it to a file. Lab hosts can write to a pipe in a directory that is read-only for them."""
    os.mkfifo(pipe)
    with pipe.open("r+b", buffering=0) as source, file.open("wb") as copy, subprocess.Popen(["cat"], stdin=source, stdout=copy) as reader:
        try:
            yield
        finally:
            reader.kill()


def test() -> None:
    names = [fault.__name__ for fault in FAULTS]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("watchdog", choices=WATCHDOGS)
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="FAULT", help="inject only these: " + " ".join(names))
    options = parser.parse_args()
    need_guest_tools()
    image, watchdog = Image(Path(BIN).resolve().parent, WATCHDOG_DRIVERS), WATCHDOGS[options.watchdog]
    lab = Lab(nodes=3, bare=True, watchdog=1)
    with contextlib.ExitStack() as cleanup:
        provider = Path("/usr/lib/ocf/resource.d", lab.name)
        provider.mkdir(parents=True)
        cleanup.callback(shutil.rmtree, provider)
        shutil.copy(HERE / "Appender", provider)
        work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        pipe, writes = provider / ".writes", work / "writes"
        cleanup.enter_context(recording(pipe, writes))
        cleanup.enter_context(lab)
        # The guest takes the name and the address of the third lab host. Its /dev/ttyS1 leads to the pipe.
        lab.lab("power-off", "nodo3")
        hardware = f"{watchdog.hardware} -chardev file,id=shared,path={pipe},append=on -serial chardev:shared".split()
        guest = cleanup.enter_context(Guest(image, lab, Identity(3, GUEST_NODE, ["172.31.0.13/16"]), work, hardware))
        cluster = Cluster(lab, guest, watchdog, writes)
        cluster.create()
        for fault in FAULTS:
            if fault.__name__ in options.only:
                print(f"---- {fault.__name__}", flush=True)
                fault(cluster)


main(test)
