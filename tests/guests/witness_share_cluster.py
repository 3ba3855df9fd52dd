"""Two guests with watchdogs that mount a share of a third guest. The writes of their resource reveal an overlap."""
import contextlib
import itertools
import json
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from guest import Guest, Identity
from image import HERE, Image
from labkit import Lab, expect, wait_until

LIMIT = 240
LATE_CLAIM_WAIT = 30
SERVER, MOUNT = "192.0.2.13", "/mnt/witness"


class Share(NamedTuple):
    server_setup: str
    fstab: str


NFS_SERVER = """install -d /srv/nfs; echo '/srv/nfs 192.0.2.0/24(rw,sync,no_root_squash,no_subtree_check)' >/etc/exports
    systemctl start nfs-server"""
SAMBA = r"""useradd witness; install -d -o witness /srv/smb; printf 'secret\nsecret\n' | smbpasswd -s -a witness
    printf '[witness]\npath = /srv/smb\nread only = no\n' >>/etc/samba/smb.conf; systemctl start smbd"""
# The manual asks for nolease. All other caches and timeouts have their defaults.
SHARES = {
    "nfs": Share(NFS_SERVER, f"{SERVER}:/srv/nfs {MOUNT} nfs defaults"),
    "nfs3": Share(NFS_SERVER, f"{SERVER}:/srv/nfs {MOUNT} nfs vers=3"),
    "smb": Share(SAMBA, f"//{SERVER}/witness {MOUNT} cifs username=witness,password=secret,nolease"),
}


def report(node: Guest, command: str) -> dict[str, Any]:
    """Returns nothing while the daemons do not answer."""
    return dict(json.loads(node.run(f"relevo {command} --json 2>/dev/null").stdout or "{}"))


def witness_of(node: Guest) -> dict[str, Any]:
    return dict(report(node, "membership status").get("quorum", {}).get("witness", {}))


def watchdog_of(node: Guest) -> dict[str, Any]:
    return next((one for one in report(node, "fencing").get("nodes", []) if one["name"] == node.name), {})


class Cluster:
    """Use three_guests() to create one. A fault lasts from one call of recover() to the next."""

    def __init__(self, nodes: list[Guest], server: Guest, writes: Path) -> None:
        self.nodes, self.server, self.writes = nodes, server, writes
        self.checked = 0  # the length of the file at the beginning of the current fault

    def create(self, share: Share) -> None:
        for guest in (self.server, *self.nodes):
            guest.wait_for_boot()
            guest.write_file("/etc/hosts", f"127.0.0.1 localhost\n192.0.2.11 nodo1\n192.0.2.12 nodo2\n{SERVER} server\n")
        self.server.sh(share.server_setup)
        for node in self.nodes:
            node.write_file("/usr/lib/ocf/resource.d/test/Appender", (HERE / "Appender").read_text(encoding="utf-8"), "755")
            # The third reset within an hour would put a node in standby, so it forgets its resets at each boot.
            node.write_file("/etc/tmpfiles.d/forget-resets.conf", "r! /var/lib/relevo/watchdog-resets\n")
            node.sh(f"""echo i6300esb >/etc/modules-load.d/hardware.conf; modprobe i6300esb
                echo '{share.fstab}' >/etc/fstab; mkdir -p {MOUNT}; mount {MOUNT}
                echo hacluster:secret | chpasswd; systemctl enable --now relevo-hostd""")
        self.nodes[0].sh("""pcs host auth -u hacluster -p secret nodo1 nodo2
            pcs cluster setup test nodo1 nodo2 --fencing=none --start --enable --wait=120""")

    def writers(self) -> list[Guest]:
        """Returns the sequence of nodes that have written during the current fault. Overlapping writes alternate."""
        return [self.nodes[int(number) - 1] for number, _ in itertools.groupby(self.writes.read_text(encoding="ascii")[self.checked:])]

    def roles(self) -> tuple[Guest, Guest]:
        """Returns the node that wrote last, and the other node."""
        node = self.writers()[-1]
        return node, self.nodes[1 - self.nodes.index(node)]

    def wait_for_writer(self, *nodes: Guest) -> None:
        size = self.writes.stat().st_size
        wait_until(f"{' or '.join(node.name for node in nodes)} runs the resource",
                   lambda: self.writes.stat().st_size > size and self.writers()[-1] in nodes, LIMIT)

    def wait_for_state(self, node: Guest, state: str) -> None:
        wait_until(f"the witness is {state} on {node.name}", lambda: witness_of(node).get("state") == state, LIMIT, 2)

    def set_split(self, is_split: bool) -> None:
        """A split drops the packets between the nodes. Both nodes still reach the server."""
        self.set_separated(self.nodes, is_split)

    @staticmethod
    def set_separated(guests: list[Guest], is_separated: bool) -> None:
        for guest in guests:
            guest.switch("link", "set", guest.ports[0], "type", "bridge_slave", "isolated", "on" if is_separated else "off")

    def recover(self, writers: list[Guest] | None = None, may_reset: Guest | None = None) -> None:
        """Ends the fault, and waits until either node could take over. Checks which nodes have written and were reset."""
        for node in self.nodes:
            node.connect()
            node.power_on()
        self.set_split(False)
        for node in self.nodes:
            node.wait_for_boot()
        for node in self.nodes:
            node.run("systemctl is-system-running --wait; sync")
            self.wait_for_state(node, "ready")
            wait_until(f"the watchdog of {node.name} is armed", lambda: watchdog_of(node).get("state") == "armed", LIMIT, 2)
        self.wait_for_writer(*self.nodes)
        assert not writers or self.writers() == writers, f"the resource ran on the wrong nodes: {[node.name for node in self.writers()[:9]]}"
        for node in self.nodes:
            assert node is may_reset or "RESET" not in node.events, f"{node.name} was reset"
            node.events.clear()
        self.checked = self.writes.stat().st_size - 1

    @contextlib.contextmanager
    def undisturbed(self, fault: str) -> Iterator[None]:
        node, start_time = self.roles()[0], "stat --format %y /run/appender.active"
        before = node.sh(start_time)
        yield
        self.recover(writers=[node])
        expect(node.sh(start_time) == before, f"{fault} stops nothing")

    @contextlib.contextmanager
    def hung_mounts(self, nodes: list[Guest]) -> Iterator[None]:
        """Drops the packets of the server, and checks that the nodes keep feeding their watchdogs on time."""
        before = [watchdog_of(node)["longest_gap_ms"] for node in nodes]
        self.server.isolate()
        for node in nodes:
            expect(node.run(f"timeout --signal=KILL 3 stat --file-system {MOUNT}").returncode == 137, f"the mount hangs on {node.name}")
        yield
        for node, earlier in zip(nodes, before):
            gap = watchdog_of(node)["longest_gap_ms"]
            # A node feeds every 700 ms. A gap of twice that means a missed feed.
            expect(gap <= max(earlier, 1400), f"{node.name} misses no feed: the longest gap is {gap} ms, and was {earlier} ms before")
            processes = int(node.run("pgrep --count --exact relevo-witness").stdout)
            expect(processes <= 3, f"the processes that wait for the share do not accumulate: {node.name} has {processes}")
        self.server.connect()

    def show_state(self) -> None:
        for node in self.nodes:
            with contextlib.suppress(AssertionError):
                state = node.run("set +e; relevo membership status; relevo fencing; journalctl --no-hostname -o short-precise --lines 150", 60)
                print(f"--- the state of {node.name}\n{state.stdout}")


@contextlib.contextmanager
def three_guests(image: Image) -> Iterator[Cluster]:
    with contextlib.ExitStack() as cleanup:
        work = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        lab = Lab(nodes=1, bare=True)
        lab.__enter__()  # without __exit__, which would show the state of the unused lab host
        cleanup.callback(lab.down)
        lab.lab("power-off", "nodo1")
        hardware = f"-device i6300esb -chardev file,id=shared,path={work}/writes,append=on -serial chardev:shared".split()
        guests = []
        for number, name in enumerate(("nodo1", "nodo2", "server"), 1):
            (work / name).mkdir()
            guests.append(cleanup.enter_context(Guest(image, lab, Identity(number, name, [f"192.0.2.1{number}/24"]), work / name, hardware)))
        cluster = Cluster(guests[:2], guests[2], work / "writes")
        try:
            yield cluster
        except AssertionError:
            cluster.show_state()
            raise
