"""Creates the cluster of tutorial-gfs2.md on two guests, and has the steps that the checks of cluster_file_systems.py share."""
import contextlib
import time
from collections.abc import Iterator
from xml.etree import ElementTree

from guest import Guest
from labkit import expect
from shared_file import Writers
from storage_cluster import CLUSTER_LINK, LIMIT, REPLICATION_LINK, Cluster, Status, wait_until_idle
from storage_stacks import adapt_operations, create_cluster
from tutorial import Administrator

DIRECTORY = "/srv/files"
# If DLM released the locks of a node without waiting for the fence, a write would have this many seconds to complete.
SWITCH_DELAY = 5
STARTED = time.monotonic()


def progress(text: str) -> None:
    minutes, seconds = divmod(int(time.monotonic() - STARTED), 60)
    print(f"{minutes:02}:{seconds:02} {text}", flush=True)


def follow_tutorial(cluster: Cluster, token: int | None) -> None:
    admin = Administrator(cluster.run_on_host)
    admin.open("tutorial-gfs2.md")
    admin.run_through("systemctl disable")
    create_cluster(cluster, token, two_links=True)
    admin.run_through("relevo cluster cib gfs2.xml")
    adapt_operations(cluster, "/tmp/gfs2.xml")
    admin.finish()


def fence_history(guest: Guest, status: str) -> list[tuple[str, str]]:
    """Returns the target and the completion time of each fence that has this status."""
    history = ElementTree.fromstring(guest.sh("stonith_admin --history '*' --verbose --output-as=xml"))
    return [(event.attrib["target"], event.get("completed", "")) for event in history.iter("fence_event") if event.get("status") == status]


class Gfs2Cluster:
    """Between two checks, both guests have GFS2 mounted and write to it."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.switch, self.guests = cluster, cluster.switch, cluster.guests
        self.node1, self.node2 = cluster.guests
        self.switch.delay = SWITCH_DELAY
        self.writers = Writers(cluster.guests)

    def write_to(self, directory: str) -> None:
        self.writers.use(directory)
        self.resume(*self.guests)

    def resume(self, *guests: Guest) -> None:
        """Waits until the guests have mounted the file system again, and until both nodes write."""
        for guest in guests:
            self.writers.start(guest)
            progress(f"{guest.name} has mounted {self.writers.directory}")
        self.writers.wait_for_lines(*self.guests)
        wait_until_idle(self.node1)
        for guest in guests:
            guest.sh("sync --file-system /")

    def set_links(self, cut: bool) -> None:
        for link in (CLUSTER_LINK, REPLICATION_LINK):
            self.cluster.set_link(link, cut)

    def expect_healthy(self) -> None:
        self.writers.wait_for_lines(*self.guests)
        self.writers.expect_no_loss(self.node1)
        failures = Status(self.node1).failures()
        expect(not failures, f"no operation has failed {failures or ''}")

    @contextlib.contextmanager
    def no_fence(self) -> Iterator[None]:
        before = fence_history(self.node1, "success")
        yield
        new = set(fence_history(self.node1, "success")) - set(before)
        expect(not new and not self.switch.fenced, f"no node was fenced {new or self.switch.fenced or ''}")

    @contextlib.contextmanager
    def one_fence_of(self, victim: Guest) -> Iterator[Guest]:
        """Yields the survivor. The body must leave the victim down. The victim boots when the survivor writes again."""
        survivor = self.cluster.peer_of(victim)
        before = fence_history(survivor, "success")
        yield survivor
        self.writers.wait_for_lines(survivor)
        progress(f"{survivor.name} writes while {victim.name} is down")
        self.set_links(cut=False)
        self.switch.broken = False
        self.switch.boot(victim)
        progress(f"{victim.name} has booted")
        self.resume(victim)
        targets = [event[0] for event in fence_history(survivor, "success") if event not in before]
        expect(targets == [victim.name], f"the history has exactly one new fence, of {victim.name}: {targets}")
        expect(self.switch.fenced in ([], [victim.name]), f"the device has cut no power needlessly: {self.switch.fenced}")
        self.switch.fenced.clear()

    def expect_clean_file_system(self) -> None:
        self.node1.sh(f"pcs resource disable files-fs --wait={LIMIT}", LIMIT + 30)
        done = self.node1.run("fsck.gfs2 -n /dev/shared/files")
        expect(done.returncode == 0, "fsck.gfs2 finds no error" + (f"\n{done.stdout}" if done.returncode else ""))
