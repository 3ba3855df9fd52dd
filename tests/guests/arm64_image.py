"""Builds a Debian system for an arm64 guest. This machine cannot run its programs, so the packages are only unpacked."""
import shutil
from pathlib import Path

from image import BASE_PACKAGES, HERE, MASKED_UNITS, Image, output_of


def unpack(directory: Path, packages: str, *options: str) -> None:
    shutil.rmtree(directory, ignore_errors=True)
    output_of("mmdebstrap", "--quiet", "--mode=chrootless", "--variant=extract", "--architectures=arm64", f"--include={packages}", *options,
              "bookworm", directory)


class Arm64Image(Image):
    """The guest must install the packages in /srv/packages itself."""

    architecture = "arm64"
    emulator = ["qemu-system-aarch64", "-machine", "virt", "-cpu", "neoverse-n1"]
    console = "ttyAMA0"

    def build_base(self) -> None:
        base, work = self.cache / "base", self.cache / "kernel"
        unpack(base, f"{BASE_PACKAGES.replace('dbus,', '')},passwd,libssl3,mawk", "--include=?essential",
               "--setup-hook=for name in bin lib sbin; do mkdir -p $1/usr/$name; ln -s usr/$name $1/$name; done")
        for name in ("passwd", "group"):
            shutil.copy(base / f"usr/share/base-passwd/{name}.master", base / "etc" / name)
        for name in ("common-auth", "common-account", "common-password", "common-session"):
            (base / "etc/pam.d" / name).write_text(f"{name.removeprefix('common-')} required pam_unix.so\n", encoding="ascii")
        unpack(work, "linux-image-arm64,busybox-static")
        shutil.copy(next(work.glob("boot/vmlinuz-*")), self.kernel)
        self.add_modules(base, work, work / "bin/busybox")

    def install(self, tree: Path) -> None:
        for unit in (HERE / "files").glob("*.service"):
            shutil.copy(unit, tree / "etc/systemd/system")
        (tree / "usr/local/sbin").mkdir(parents=True, exist_ok=True)
        shutil.copy(HERE / "files/guest-commands", tree / "usr/local/sbin")
        output_of("systemctl", "--root", tree, "enable", "guest-network", "guest-commands")
        output_of("systemctl", "--root", tree, "mask", "serial-getty@ttyAMA0.service", *MASKED_UNITS)
        output_of("systemd-machine-id-setup", "--root", tree)
