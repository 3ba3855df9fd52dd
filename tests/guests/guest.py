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
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from image import Image
from labkit import Lab, run, undisturbed, wait_until

# With norandmaps, QEMU reuses its translation of a program for each new process.
KERNEL_OPTIONS = "loglevel=7 net.ifnames=0 norandmaps mitigations=off no_timer_check tsc=reliable cryptomgr.notests"
BOOT_LIMIT = 300


def raise_priority() -> None:
    """Keeps the emulated processor from stalling on a busy machine."""
    with contextlib.suppress(OSError):
        Path("/proc/self/autogroup").write_text("-10", encoding="ascii")


class Identity(NamedTuple):
    number: int  # unique in the lab, from 1 to 9
    name: str
    addresses: list[str]  # with prefix length, one for each link of the lab


class Guest:
    """Use as a context manager. The guest begins to boot at once, and `wait_for_boot` returns when it takes commands.

    `hardware` has options of QEMU. `events` has QEMU's events, such as RESET and WATCHDOG.
    """

    def __init__(self, image: Image, lab: Lab, identity: Identity, work: Path, hardware: list[str]) -> None:
        self.lab, self.work, self.name = lab, work, identity.name
        self.ports = [f"guest{identity.number}-{link}" for link in range(len(identity.addresses))]
        self.console = work / "console"
        self.events: list[str] = []
        self.ready = threading.Event()
        self.answers: queue.Queue[list[str]] = queue.Queue()
        self.numbers = itertools.count(1)
        options = f"console={image.console} {KERNEL_OPTIONS} {image.contents.kernel_options} systemd.hostname={self.name}"
        network = ""
        for link, (port, address) in enumerate(zip(self.ports, identity.addresses)):
            options += f" guest_eth{link}={address}"
            network += f""" -netdev tap,id=link{link},ifname={port},script=no,downscript=no
                -device virtio-net-pci,netdev=link{link},romfile=,mac=52:54:00:00:0{link}:0{identity.number}"""
        self.command = ["ip", "netns", "exec", f"{lab.name}-net", *image.emulator, "-append", options, *f"""
            -nodefaults -display none -accel tcg,tb-size=512 -m 768 -kernel {image.kernel} -initrd {image.initramfs}
            -drive if=none,id=root,file={image.disk},format=raw,snapshot=on -device virtio-blk-pci,drive=root
            -device virtio-rng-pci {network} -serial file:{self.console}
            -device virtio-serial -chardev socket,id=commands,path={work}/commands,server=on,wait=on
            -device virtserialport,chardev=commands -qmp unix:{work}/monitor,server=on,wait=off""".split(), *hardware]

    def __enter__(self) -> "Guest":
        for port in self.ports:
            self.switch("tuntap", "add", port, "mode", "tap")
            self.switch("link", "set", port, "up")
        self.connect()
        self.process = subprocess.Popen(self.command, stdin=subprocess.DEVNULL, start_new_session=True, preexec_fn=raise_priority,
                                        env={**os.environ, "TMPDIR": str(self.work)})
        try:
            self.commands = self.open_channel("commands", self.on_answer)
            self.monitor = self.open_channel("monitor", self.on_event)
            self.tell_qemu("qmp_capabilities")
        except BaseException as error:
            self.__exit__(type(error))
            raise
        return self

    def __exit__(self, kind: Any = None, *_: Any) -> None:
        with undisturbed():
            self.process.kill()
            self.process.wait()
        if kind is not None and self.console.exists():
            print(f"--- the console of {self.name}", *self.console.read_text(errors="replace").splitlines()[-60:], sep="\n")

    def switch(self, *words: str) -> None:
        run("ip", "-n", f"{self.lab.name}-net", *words)

    def connect(self) -> None:
        for link, port in enumerate(self.ports):
            self.switch("link", "set", port, "master", f"link{link}")

    def isolate(self) -> None:
        """Drops all packets. The carrier stays up."""
        for port in self.ports:
            self.switch("link", "set", port, "nomaster")

    def power_off(self) -> None:
        """Halts the guest at once and discards its memory. The disks keep what the guest has sent to them."""
        self.ready.clear()
        self.tell_qemu("stop")
        self.tell_qemu("system_reset")

    def power_on(self) -> None:
        self.tell_qemu("cont")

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
        assert self.ready.wait(BOOT_LIMIT), f"{self.name} did not boot within {BOOT_LIMIT} s"

    def run(self, script: str, limit: float = 240) -> "subprocess.CompletedProcess[str]":
        """Runs a script. Its standard output includes its error output."""
        assert self.ready.is_set(), f"{self.name} is down, so it cannot run: {script}"
        number = str(next(self.numbers))
        self.commands.sendall(f"{number} {base64.b64encode(script.encode()).decode()}\n".encode())
        deadline = time.monotonic() + limit
        while self.ready.is_set() and time.monotonic() < deadline:
            with contextlib.suppress(queue.Empty):
                if (answer := self.answers.get(timeout=1))[0] == number:
                    return subprocess.CompletedProcess(script, int(answer[1]), base64.b64decode(answer[2]).decode(errors="replace"), "")
        problem = f"did not answer within {limit} s" if self.ready.is_set() else "went down during a command"
        raise AssertionError(f"{self.name} {problem}: {script}")

    def sh(self, script: str, limit: float = 240) -> str:
        """Runs a script that must succeed, and returns its output."""
        done = self.run(script, limit)
        assert done.returncode == 0, f"{self.name}: {script}: exit {done.returncode}\n{done.stdout}"
        return done.stdout

    def write_file(self, path: str, text: str, mode: str = "644") -> None:
        self.sh(f"base64 -d <<<{base64.b64encode(text.encode()).decode()} | install -D -m {mode} /dev/stdin {path}")
