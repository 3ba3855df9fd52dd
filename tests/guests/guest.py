"""A QEMU guest on the network of a lab. It needs no KVM, and its watchdog is emulated."""
import base64
import contextlib
import itertools
import json
import os
import queue
import socket
import subprocess
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Any

from image import Image
from labkit import Lab, run, undisturbed, wait_until

# With norandmaps, QEMU reuses its translation of a program for each new process.
KERNEL_OPTIONS = "console=ttyS0 loglevel=7 net.ifnames=0 norandmaps mitigations=off no_timer_check tsc=reliable cryptomgr.notests audit=0"
BOOT_LIMIT = 300


def raise_priority() -> None:
    """Keeps the emulated processor from stalling on a busy machine."""
    with contextlib.suppress(OSError):
        Path("/proc/self/autogroup").write_text("-10", encoding="ascii")


class Guest:
    """Use as a context manager. The guest takes the name and the address of a lab host, which must be off.

    What the guest writes to /dev/ttyS1 is appended to `shared_file`. `events` has QEMU's events, such as RESET and WATCHDOG.
    """

    def __init__(self, image: Image, lab: Lab, number: int, work: Path, hardware: list[str], shared_file: Path) -> None:
        self.lab, self.work, self.port = lab, work, f"guest{number}"
        self.console = work / "console"
        self.events: list[str] = []
        self.ready = threading.Event()
        self.answers: queue.Queue[list[str]] = queue.Queue()
        self.numbers = itertools.count(1)
        options = f"{KERNEL_OPTIONS} systemd.hostname=nodo{number}.example.com guest_address=172.31.0.{10 + number}/16"
        self.command = ["ip", "netns", "exec", f"{lab.name}-net", "qemu-system-x86_64", *hardware, "-append", options, *f"""
            -nodefaults -display none -accel tcg,tb-size=512 -m 768 -kernel {image.kernel} -initrd {image.initramfs}
            -drive if=virtio,file={image.disk},format=raw,snapshot=on -device virtio-rng-pci
            -netdev tap,id=link,ifname={self.port},script=no,downscript=no
            -device virtio-net-pci,netdev=link,romfile=,mac=52:54:00:00:00:0{number}
            -serial file:{self.console} -chardev file,id=shared,path={shared_file},append=on -serial chardev:shared
            -device virtio-serial -chardev socket,id=commands,path={work}/commands,server=on,wait=on
            -device virtserialport,chardev=commands -qmp unix:{work}/monitor,server=on,wait=off""".split()]

    def __enter__(self) -> "Guest":
        self.switch("tuntap", "add", self.port, "mode", "tap")
        self.switch("link", "set", self.port, "up")
        self.connect()
        self.process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, start_new_session=True, preexec_fn=raise_priority,
                                        env={**os.environ, "TMPDIR": str(self.work)})
        try:
            self.commands = self.open_channel("commands", self.on_answer)
            self.monitor = self.open_channel("monitor", self.on_event)
            self.tell_qemu("qmp_capabilities")
            self.wait_for_boot()
        except BaseException as error:
            self.__exit__(type(error))
            raise
        return self

    def __exit__(self, kind: Any = None, *_: Any) -> None:
        with undisturbed():
            self.process.kill()
            self.process.wait()
        if kind is not None and self.console.exists():
            print("--- the console of the guest", *self.console.read_text(errors="replace").splitlines()[-60:], sep="\n")

    def switch(self, *words: str) -> None:
        run("ip", "-n", f"{self.lab.name}-net", *words)

    def connect(self) -> None:
        self.switch("link", "set", self.port, "master", "link0")

    def isolate(self) -> None:
        """Drops all packets. The carrier stays up."""
        self.switch("link", "set", self.port, "nomaster")

    def open_channel(self, name: str, on_line: Callable[[str], None]) -> socket.socket:
        channel = socket.socket(socket.AF_UNIX)
        wait_until(f"QEMU opens the channel '{name}'", lambda: channel.connect_ex(str(self.work / name)) == 0)

        def read() -> None:
            with contextlib.suppress(OSError):
                for line in channel.makefile(errors="replace"):
                    on_line(line)

        threading.Thread(target=read, daemon=True).start()
        return channel

    def on_answer(self, line: str) -> None:
        if line.strip() == "ready":
            self.ready.set()
        else:
            self.answers.put(line.rstrip("\n").split(" ", 2))

    def on_event(self, line: str) -> None:
        event = json.loads(line).get("event")
        if event == "RESET":
            self.ready.clear()
        if event:
            self.events.append(event)

    def tell_qemu(self, command: str, **arguments: str) -> None:
        self.monitor.sendall(json.dumps({"execute": command, "arguments": arguments}).encode())

    def wait_for_boot(self) -> None:
        assert self.ready.wait(BOOT_LIMIT), f"the guest did not boot within {BOOT_LIMIT} s"

    def sh(self, script: str, limit: float = 240) -> str:
        """Runs a script that must succeed, and returns its output."""
        number = str(next(self.numbers))
        self.commands.sendall(f"{number} {base64.b64encode(script.encode()).decode()}\n".encode())
        try:
            while (answer := self.answers.get(timeout=limit))[0] != number:
                pass
        except queue.Empty:
            raise AssertionError(f"the guest did not answer within {limit} s: {script}") from None
        output = base64.b64decode(answer[2]).decode(errors="replace")
        assert answer[1] == "0", f"guest: {script}: exit {answer[1]}\n{output}"
        return output

    def write_file(self, path: str, text: str, mode: str = "644") -> None:
        self.sh(f"base64 -d <<<{base64.b64encode(text.encode()).decode()} | install -D -m {mode} /dev/stdin {path}")
