"""Clients that write numbered lines to a storage service from the client host of a lab, and read them back."""
import abc
import contextlib
import subprocess
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from labkit import Lab, expect, run

LINE_SIZE = 512  # one sector
ATTEMPT_LIMIT = 15
PAUSE = 1


def line(number: int) -> str:
    return f"line {number}".ljust(LINE_SIZE - 1) + "\n"


class Writer(abc.ABC):
    """Use as a context manager. Like a hard NFS mount, the writer repeats each line until the server acknowledges it."""

    def __init__(self, lab: Lab, url: str, work: Path) -> None:
        self.lab, self.url = lab, url
        self.name = url.partition(":")[0]
        self.next_line, self.copy = work / f"{self.name}.line", work / f"{self.name}.copy"
        self.acknowledged = 0  # the number of lines
        self.longest_wait = 0.0
        self.last_error = ""
        self.stopping = threading.Event()
        self.thread = threading.Thread(target=self.keep_writing)

    def __enter__(self) -> "Writer":
        self.thread.start()
        return self

    def __exit__(self, *_: Any) -> None:
        self.stopping.set()
        self.thread.join()

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        self.__exit__()
        yield
        self.stopping.clear()
        self.thread = threading.Thread(target=self.keep_writing)
        self.thread.start()

    @abc.abstractmethod
    def write(self, number: int) -> None:
        """Stores the file `next_line` durably, or raises an exception."""

    @abc.abstractmethod
    def read(self, count: int) -> str:
        """Returns the first `count` lines from the server."""

    def on_client(self, *words: str | Path, limit: float = ATTEMPT_LIMIT) -> str:
        return str(run("ip", "netns", "exec", f"{self.lab.name}-client", *words, timeout=limit).stdout)

    def keep_writing(self) -> None:
        previous = time.monotonic()
        while not self.stopping.wait(PAUSE):
            self.next_line.write_text(line(self.acknowledged), encoding="ascii")
            try:
                self.write(self.acknowledged)
            except (AssertionError, subprocess.TimeoutExpired) as error:
                self.last_error = str(error)
                continue
            self.longest_wait = max(self.longest_wait, time.monotonic() - previous)
            previous = time.monotonic()
            self.acknowledged += 1

    def expect_no_loss(self) -> None:
        count = self.acknowledged
        stored = self.read(count)
        lost = [number for number in range(count) if stored[number * LINE_SIZE:(number + 1) * LINE_SIZE] != line(number)]
        expect(count > 0 and not lost, f"{self.name}: the server has all {count} acknowledged lines" + (f", but lacks {lost[:9]}" if lost else ""))
        print(f"     {self.name}: the longest wait for a write was {self.longest_wait:.0f} s")
        self.longest_wait = 0


class WebWriter(Writer):
    """Uploads each line as a file. nginx does not call fsync, so its file system must be mounted with the option `sync`."""

    def write(self, number: int) -> None:
        self.on_client("curl", "--noproxy", "*", "-sSf", "--upload-file", self.next_line, f"{self.url}/line-{number}")

    def read(self, count: int) -> str:
        return self.on_client("curl", "--noproxy", "*", "-sS", f"{self.url}/line-[0-{count - 1}]", limit=180)


class SectorWriter(Writer):
    """Writes each line to one sector of an NFS file or an iSCSI disk. QEMU's tools speak both protocols without a kernel driver."""

    def write(self, number: int) -> None:
        self.on_client("qemu-io", "-f", "raw", "-c", f"write -s {self.next_line} {number * LINE_SIZE} {LINE_SIZE}", "-c", "flush", self.url)

    def read(self, count: int) -> str:
        self.on_client("qemu-img", "dd", "-f", "raw", f"bs={64 * LINE_SIZE}", f"count={count // 64 + 1}", f"if={self.url}", f"of={self.copy}",
                       limit=180)
        return self.copy.read_text(encoding="ascii", errors="replace")


class SqlWriter(Writer):
    """Commits each line as a row. `client` is the command of psql or mariadb, up to the statement."""

    def __init__(self, lab: Lab, name: str, client: list[str], work: Path) -> None:
        super().__init__(lab, name, work)
        self.client = client

    def write(self, number: int) -> None:
        # A commit whose answer was lost is repeated, so a number can appear twice.
        self.on_client(*self.client, f"INSERT INTO numbers VALUES ({number})")

    def read(self, count: int) -> str:
        stored = {int(word) for word in self.on_client(*self.client, "SELECT number FROM numbers", limit=120).split()}
        return "".join(line(number if number in stored else -1) for number in range(count))
