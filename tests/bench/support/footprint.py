"""Measures the processes of one lab host from outside, so that the measurement adds nothing to that host."""
import contextlib
import os
import struct
import time
from collections.abc import Collection
from pathlib import Path
from typing import Any

PAGE = os.sysconf("SC_PAGE_SIZE")


def host_processes(lab: Any, node: str, programs: Collection[str]) -> list[int]:
    found = []
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            words = Path(f"/proc/{pid}/cmdline").read_text().split("\0")
            if os.path.basename(words[0]) in programs and words[1] != "lab" and lab.in_namespace(pid, node):
                found.append(int(pid))
    return found


def processor_seconds(pids: list[int]) -> float:
    """Includes all threads, and the children that have exited."""
    own = sum(time.clock_gettime((~pid << 3) | 2) for pid in pids)  # the ID that clock_getcpuclockid(3) returns
    ticks = sum(int(field) for pid in pids for field in Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[13:15])
    return own + ticks / os.sysconf("SC_CLK_TCK")


def resident_mib(pids: list[int]) -> float:
    """Counts each resident physical page once, including those of shared libraries.

    The proportional set size would divide the programs among all lab hosts.
    """
    frames: set[int] = set()
    for pid in pids:
        with open(f"/proc/{pid}/pagemap", "rb", buffering=0) as pagemap:
            for line in Path(f"/proc/{pid}/maps").read_text().splitlines():
                first, end = (int(address, 16) // PAGE for address in line.split()[0].split("-"))
                entries = os.pread(pagemap.fileno(), (end - first) * 8, first * 8)
                frames.update(entry & ((1 << 55) - 1) for (entry,) in struct.iter_unpack("Q", entries) if entry >> 63)
    return len(frames) * PAGE / 2**20
