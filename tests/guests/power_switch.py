"""The power switch that the agent fence_guest controls from within the guests."""
import socket
import threading
import time
from pathlib import Path

from guest import Guest
from image import HERE


class PowerSwitch:
    """A real server needs minutes to boot. A guest that the agent has switched on therefore stays down until `boot` is called.

    `fenced` lists the guests that the agent has powered off. `reported_off` has the time at which the agent first learned
    that a guest was off. The switch needs `delay` seconds to cut the power, and refuses all requests while it is `broken`.
    """

    def __init__(self) -> None:
        self.guests: dict[str, Guest] = {}
        self.channels: dict[str, socket.socket] = {}
        self.off: set[str] = set()
        self.fenced: list[str] = []
        self.reported_off: dict[str, float] = {}
        self.delay = 0.0
        self.broken = False
        self.lock = threading.RLock()

    @staticmethod
    def hardware(work: Path) -> list[str]:
        """Returns the options of QEMU for the serial port that the agent uses."""
        return f"-chardev socket,id=power,path={work}/power,server=on,wait=off -device virtserialport,chardev=power".split()

    def attach(self, guest: Guest) -> None:
        self.guests[guest.name] = guest
        self.channels[guest.name] = guest.open_channel("power", lambda line: self.on_request(guest, line))
        guest.write_file("/usr/sbin/fence_guest", (HERE / "fence_guest").read_text(encoding="utf-8"), "755")

    def on_request(self, sender: Guest, line: str) -> None:
        number, action, name = line.rstrip("\n").split(" ", 2)
        with self.lock:
            # The loser of a fence race may have sent its request just before it lost power.
            if not sender.ready.is_set():
                return
            state = self.perform(action, name) if name in self.guests and not self.broken else "refused"
            self.channels[sender.name].sendall(f"{number} {state}\n".encode())

    def perform(self, action: str, name: str) -> str:
        if action in ("off", "reboot"):
            print(f"     the cluster fences {name}", flush=True)
            time.sleep(self.delay)
            self.cut(self.guests[name])
            self.fenced.append(name)
        if name in self.off:
            self.reported_off.setdefault(name, time.monotonic())
        if action in ("on", "reboot"):
            self.off.discard(name)
        return "off" if name in self.off else "on"

    def cut(self, guest: Guest) -> None:
        with self.lock:
            self.off.add(guest.name)
            guest.power_off()

    def boot(self, guest: Guest) -> None:
        with self.lock:
            self.off.discard(guest.name)
            self.reported_off.pop(guest.name, None)
            guest.power_on()
        guest.wait_for_boot()
