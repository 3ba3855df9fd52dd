"""Puts /var and /etc of a lab node on a real ext4 file system, which a test can freeze or stall.

    with Lab(nodes=2) as lab, StallableDisk(lab, "nodo1") as disk:
        with disk.stalled():
            ...

The state, log and configuration directories are all on that disk, and /run is not. The disk keeps its content when the node
is power-cycled. A process that waits for it cannot be killed, so end the fault before you wait for a power-off.
"""
import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator

from labkit import Lab, run, undisturbed

# The shell thaws the file system when its standard input closes, which also happens if the test is killed.
HOLD_FROZEN = 'fsfreeze --freeze "$1" && { echo frozen; read -r _; fsfreeze --unfreeze "$1"; }'


def need_stallable_disk() -> None:
    """Skips the test on a machine that cannot provide the disk."""
    missing = [tool for tool in ("mkfs.ext4", "fsfreeze") if not shutil.which(tool)]
    if missing or not os.access("/dev/loop-control", os.W_OK):
        print(f"skipped: a stalled disk needs {', '.join(missing) or '/dev/loop-control'}")
        sys.exit(77)


def mount_new_ext4(image: str, size_mib: int, directory: str) -> None:
    """The kernel releases the loop device when the file system is unmounted."""
    with open(image, "wb") as file:
        file.truncate(size_mib << 20)
    run("mkfs.ext4", "-q", "-b", "4096", "-E", "lazy_itable_init=0,nodiscard", image)
    os.makedirs(directory, exist_ok=True)
    run("mount", "-o", "loop", image, directory)


class StallableDisk:
    """The disk of one node. Entering it power-cycles the node, so do that before fencing is configured.

    The node's file system is an image on a second file system. Freezing that second one blocks the requests of the
    loop device, as a storage array does that stops answering.
    """

    def __init__(self, lab: Lab, node: str, size_mib: int = 256) -> None:
        self.lab, self.node, self.size_mib = lab, node, size_mib
        self.node_files = f"/run/relevo-lab/{lab.name}/{node}.disk"
        self.backing = self.mount_point = ""
        self.cleanup = contextlib.ExitStack()
        self.faults = contextlib.ExitStack()

    def __enter__(self) -> "StallableDisk":
        need_stallable_disk()
        with contextlib.ExitStack() as cleanup:
            top = cleanup.enter_context(tempfile.TemporaryDirectory(prefix="relevo-disk-"))
            self.backing, self.mount_point = f"{top}/backing", f"{top}/disk"
            for image, size, directory in ((f"{top}/backing.img", 2 * self.size_mib, self.backing),
                                           (f"{self.backing}/disk.img", self.size_mib, self.mount_point)):
                mount_new_ext4(image, size, directory)
                cleanup.callback(run, "umount", "--lazy", directory, check=False)
            self.lab.lab("power-off", self.node)
            run("cp", "-a", f"{self.node_files}/.", self.mount_point)
            run("mount", "--bind", self.mount_point, self.node_files)
            cleanup.callback(run, "umount", "--lazy", self.node_files, check=False)
            self.lab.lab("power-on", self.node)
            self.cleanup = cleanup.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        with undisturbed():
            self.repair()
            self.cleanup.close()

    def freeze(self) -> None:
        """Blocks every change of a file until repair(), as fsfreeze does for a snapshot. Reads still work."""
        self.hold_frozen(self.mount_point)

    def stall(self) -> None:
        """Blocks all I/O of the device until repair(). Cached file content is dropped first, so reads block too."""
        run("sync", "--file-system", self.mount_point)
        self.drop_cached_content()
        # The loop device handles its requests in order, so the reads wait behind this write.
        writer = subprocess.Popen(["sh", "-c", 'read -r _ && dd if=/dev/zero of="$1" bs=4096 count=1 conv=fsync status=none',
                                   "sh", f"{self.mount_point}/blocked-write"], stdin=subprocess.PIPE, bufsize=0)
        assert writer.stdin is not None
        self.faults.callback(writer.wait)
        with writer.stdin:
            self.hold_frozen(self.backing)
            writer.stdin.write(b"\n")

    def repair(self) -> None:
        """Ends the fault, if there is one. The blocked requests then complete."""
        self.faults.close()

    @contextlib.contextmanager
    def frozen(self) -> Iterator[None]:
        """Freezes the file system for the duration of a block."""
        with self.faults:
            self.freeze()
            yield

    @contextlib.contextmanager
    def stalled(self) -> Iterator[None]:
        """Stalls the device for the duration of a block."""
        with self.faults:
            self.stall()
            yield

    def hold_frozen(self, directory: str) -> None:
        holder = subprocess.Popen(["sh", "-c", HOLD_FROZEN, "sh", directory], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                  start_new_session=True)
        self.faults.callback(holder.communicate)
        assert holder.stdout is not None
        if holder.stdout.readline() != b"frozen\n":
            raise AssertionError(f"cannot freeze {directory}")

    def drop_cached_content(self) -> None:
        for directory, _, names in os.walk(self.mount_point):
            for path in (os.path.join(directory, name) for name in names):
                if os.path.isfile(path) and not os.path.islink(path):
                    with contextlib.suppress(FileNotFoundError), open(path, "rb") as file:
                        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
