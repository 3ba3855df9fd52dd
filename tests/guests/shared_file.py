"""Writes to a cluster file system from both guests. The acknowledgements arrive over a serial port, so a power loss cannot undo them."""
import re
import time
from pathlib import Path

from guest import Guest
from image import HERE
from labkit import expect, wait_until
from storage_cluster import LIMIT


def serial_port(work: Path) -> list[str]:
    """Returns the options of QEMU for /dev/ttyS1."""
    return f"-chardev socket,id=writes,path={work}/writes,server=on,wait=off -serial chardev:writes".split()


class Writers:
    """Runs append_lines on the guests. All writers append to the file `lines` in `directory`."""

    def __init__(self, guests: list[Guest]) -> None:
        self.guests = guests
        self.directory = ""
        self.acknowledged: list[str] = []
        self.contested_write_time: float | None = None
        self.channels = [guest.open_channel("writes", self.on_line) for guest in guests]
        for guest in guests:
            guest.write_file("/usr/local/bin/append_lines", (HERE / "append_lines").read_text(encoding="utf-8"), "755")

    def on_line(self, line: str) -> None:
        # A power loss can truncate a line, which then precedes the first line after the boot.
        if match := re.search(r"\d{9} node\d$", line):
            self.acknowledged.append(match[0])
        elif line.endswith("contested\n"):
            self.contested_write_time = time.monotonic()

    def use(self, directory: str) -> None:
        """Selects a file system and empties the file in it. The writers must be stopped."""
        self.directory = directory
        self.acknowledged.clear()
        self.guests[0].sh(f"mountpoint {directory}; : >{directory}/lines; sync")

    def start(self, guest: Guest) -> None:
        """Waits for the mount, and starts the writer. The Filesystem agent kills the writer before each unmount."""
        guest.sh(f"""until [[ $(</proc/mounts) = *" {self.directory} "* ]]; do ((SECONDS < {LIMIT})); sleep 1; done
            append_lines {self.directory}/lines {guest.name} &>/dev/console &
            echo $! >/run/append_lines.pid""", LIMIT + 30)

    def stop(self, guest: Guest) -> None:
        guest.sh("pid=$(</run/append_lines.pid); kill $pid; while [ -e /proc/$pid ]; do sleep 0.2; done")

    def wait_for_lines(self, *guests: Guest, count: int = 3) -> None:
        seen = len(self.acknowledged)
        for guest in guests:
            wait_until(f"{guest.name} writes {count} lines", lambda: sum(line.endswith(guest.name) for line in self.acknowledged[seen:]) >= count, LIMIT)

    def expect_no_loss(self, reader: Guest) -> None:
        acknowledged = self.acknowledged.copy()
        stored = set(reader.sh(f"cat {self.directory}/lines").splitlines())
        lost = [line for line in acknowledged if line not in stored]
        expect(acknowledged and not lost, f"{reader.name} reads all {len(acknowledged)} acknowledged lines" + (f", but lacks {lost[:9]}" if lost else ""))
        # A node that replaces its own lost line writes the same text again.
        expect(len(set(acknowledged)) == len(acknowledged), "no line was acknowledged twice")

    def take_contested_lock(self, guest: Guest) -> None:
        """Writes to a second file. GFS2 keeps the DLM lock of that file on the guest until another node asks for it."""
        self.contested_write_time = None
        guest.sh(f"echo {guest.name} >>{self.directory}/contested; sync {self.directory}/contested")

    def begin_contested_write(self, guest: Guest) -> None:
        """Begins a write that needs that lock. append_lines may not need one, because its node may have been the last to write."""
        guest.sh(f"""{{ echo {guest.name} >>{self.directory}/contested; sync {self.directory}/contested
            echo contested >/dev/ttyS1; }} &>/dev/console &""")

    def wait_for_contested_write(self) -> float:
        """Returns the time at which the write was acknowledged."""
        return float(wait_until("the survivor gets a lock that the lost node held", lambda: self.contested_write_time, LIMIT))
