"""A cluster of two guests with power fencing, a replication link and shared disks. Its client is a lab host."""
import contextlib
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from xml.etree import ElementTree

from guest import Guest, Identity
from image import Image
from labkit import RELEVO, Lab, run, wait_until
from power_switch import PowerSwitch

LIMIT = 400
CLUSTER_LINK, REPLICATION_LINK = 0, 1


class Cluster:
    """The names, addresses and disks are those of the tutorials. /dev/vdb is local, and /dev/vdc and /dev/vdd are shared."""

    def __init__(self, lab: Lab, guests: list[Guest], switch: PowerSwitch, work: Path) -> None:
        self.lab, self.guests, self.switch, self.work = lab, guests, switch, work

    def run_on_host(self, host: str, script: str) -> "subprocess.CompletedProcess[str]":
        if host != "client":
            return self.switch.guests[host].run(script, LIMIT)
        done: subprocess.CompletedProcess[str] = run(RELEVO, "lab", "exec", "--name", self.lab.name, host, "--",
                                                     "env", "no_proxy=*", "bash", "-ec", script, check=False)
        return done

    def peer_of(self, guest: Guest) -> Guest:
        return self.guests[1 - self.guests.index(guest)]

    def set_link(self, link: int, cut: bool) -> None:
        """A cut drops the packets between the guests. The carrier stays up, and the client still reaches both guests."""
        for guest in self.guests:
            guest.switch("link", "set", guest.ports[link], "type", "bridge_slave", "isolated", "on" if cut else "off")

    def show_state(self) -> None:
        for guest in self.guests:
            with contextlib.suppress(AssertionError):
                state = guest.run("set +e; crm_mon -1rf; cat /proc/drbd; dlm_tool status; dlm_tool ls; journalctl --no-pager --no-hostname --lines 250", 60).stdout
                print(f"--- the state of {guest.name}\n{state}")


class Status:
    """The cluster status as one guest reports it. It is empty while the guest's daemons do not answer."""

    def __init__(self, guest: Guest) -> None:
        done = guest.run("crm_mon --output-as=xml --inactive 2>/dev/null")
        self.xml = ElementTree.fromstring(done.stdout if done.returncode == 0 else "<none/>")

    def node_is(self, guest: Guest, **attributes: str) -> bool:
        node = self.xml.find(f"nodes/node[@name='{guest.name}']")
        return node is not None and all(node.get(name) == value for name, value in attributes.items())

    def node_of(self, group: str) -> str | None:
        """Returns the node on which all members of a group are started."""
        members = self.xml.findall(f"resources/group[@id='{group}']/resource")
        if not all(member.get("role") == "Started" and member.get("failed") == "false" and not member.get("pending") for member in members):
            return None
        nodes = {node.get("name") for member in members for node in member.findall("node")}
        return nodes.pop() if len(nodes) == 1 else None

    def failures(self) -> list[str]:
        return [" ".join(failure.get(name, "") for name in ("op_key", "node", "exitstatus", "exitreason"))
                for failure in self.xml.findall("failures/failure")]


def wait_until_idle(guest: Guest) -> None:
    guest.sh(f"crm_resource --wait --timeout={LIMIT}s", LIMIT + 30)


def wait_for_node(observer: Guest, guest: Guest, **attributes: str) -> None:
    wait_until(f"{observer.name} reports {guest.name} as {attributes}", lambda: Status(observer).node_is(guest, **attributes), LIMIT, 3)


@contextlib.contextmanager
def two_guests(image: Image, disk_size: int = 32 << 20, more_hardware: Callable[[Path], list[str]] = lambda _: []) -> Iterator[Cluster]:
    """`more_hardware` takes the directory of a guest, and returns options of QEMU."""
    with contextlib.ExitStack() as cleanup:
        work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        lab = Lab(nodes=1, bare=True, links=2)
        lab.__enter__()  # without __exit__, which would show the state of the unused lab host
        cleanup.callback(lab.down)
        lab.lab("power-off", "nodo1")
        run("ip", "-n", f"{lab.name}-client", "address", "add", "192.0.2.1/24", "dev", "eth0")
        guests = []
        for number in (1, 2):
            home = work / f"node{number}"
            home.mkdir()
            hardware = PowerSwitch.hardware(home) + more_hardware(home)
            for disk in (home / "vdb", work / "vdc", work / "vdd"):
                with disk.open("ab") as file:
                    file.truncate(disk_size)
                # Both guests use the page cache of this machine, so they see each other's writes without a flush.
                hardware += ["-drive", f"if=none,id={disk.name},file={disk},format=raw,cache=unsafe,file.locking=off",
                             "-device", f"virtio-blk-pci,drive={disk.name},serial={disk.name}"]
            identity = Identity(number, home.name, [f"192.0.2.1{number}/24", f"198.51.100.1{number}/24"])
            guests.append(cleanup.enter_context(Guest(image, lab, identity, home, hardware)))
        cluster = Cluster(lab, guests, PowerSwitch(), work)
        for guest in guests:
            guest.wait_for_boot()
            cluster.switch.attach(guest)
        try:
            yield cluster
        except AssertionError:
            cluster.show_state()
            raise
