"""A tiny virtual machine for libvirt on lab hosts, and the record of where it has run.

The machine counts on its serial port, which QEMU sends to the client host by UDP. A second running copy would break the sequence.
"""
import contextlib
import ctypes
import itertools
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from fence_devices import CLIENT_ADDRESS, CLONE_NEWNET
from labkit import Lab, run

PORT = 7000
DISK = "/dev/lab-disk1"
DEFINITION = f"""<domain type='qemu'>
  <name>guest1</name>
  <memory unit='MiB'>16</memory>
  <os><type arch='x86_64' machine='pc'>hvm</type></os>
  <devices>
    <disk type='block'><driver name='qemu' type='raw' cache='none'/><source dev='{DISK}'/><target dev='hda'/></disk>
    <serial type='udp'><source mode='connect' host='{CLIENT_ADDRESS}' service='{PORT}'/></serial>
    <controller type='usb' model='none'/>
    <memballoon model='none'/>
  </devices>
</domain>
"""


def boot_sector(work: Path) -> bytes:
    run("as", "--32", "-o", work / "counter.o", Path(__file__).with_name("counter.s"))
    run("objcopy", "--output-target=binary", "--only-section=.text", work / "counter.o", work / "counter")
    return (work / "counter").read_bytes()


class Counts:
    """Use as a context manager. `received` has the sending host and the value of each count, in the order of arrival."""

    def __init__(self, lab: Lab) -> None:
        self.received: list[tuple[str, int]] = []
        with ThreadPoolExecutor(1) as pool:  # only this thread enters the client's namespace
            self.socket = pool.submit(self.listen, lab).result()

    def __enter__(self) -> "Counts":
        threading.Thread(target=self.receive, daemon=True).start()
        return self

    def __exit__(self, *_: Any) -> None:
        self.socket.close()

    @staticmethod
    def listen(lab: Lab) -> socket.socket:
        with open(f"/run/netns/{lab.name}-client", "rb") as namespace:
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), "cannot enter the client's network namespace")
        listener = socket.socket(type=socket.SOCK_DGRAM)
        listener.bind((CLIENT_ADDRESS, PORT))
        return listener

    def receive(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                values, (address, _) = self.socket.recvfrom(64)
                self.received += [(f"nodo{address[-1]}", value) for value in values]

    def history(self, start: int) -> list[str]:
        """Returns what happened after the count with the index `start`, such as ["migration to nodo2", "boot on nodo1"]."""
        events = []
        for (previous_host, previous), (host, value) in itertools.pairwise(self.received[start:]):
            if value == 0:
                events.append(f"boot on {host}")
            elif value != previous % 255 + 1:
                events.append(f"conflict: {value} from {host} after {previous} from {previous_host}")
            elif host != previous_host:
                events.append(f"migration to {host}")
        return events
