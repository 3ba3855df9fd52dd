"""Builds what a guest boots: Debian's kernel, and a Debian system with systemd and the packages of `make deb`.

The kernel and the base system are downloaded once into the directory `guests` of the build. Nothing is installed here.
"""
import fcntl
import lzma
import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple

from skips import need_program

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
BASE_PACKAGES = "systemd,systemd-sysv,dbus,kmod,iproute2,procps"
BOOT_MODULES = ["virtio_pci", "virtio_blk", "virtio_net", "virtio_console", "virtio_rng", "crc32c_generic", "ext4"]
RELEVO_PACKAGES = ("relevo", "relevo-hostd", "relevo-compat")
# These units wait for udev or use time that the emulated processor lacks, and a cluster needs none of them.
MASKED_UNITS = ["getty.target", "serial-getty@ttyS0.service", "apt-daily.timer", "apt-daily-upgrade.timer", "e2scrub_all.timer",
                "e2scrub_reap.service", "dpkg-db-backup.timer", "ldconfig.service", "systemd-journal-catalog-update.service"]


class Contents(NamedTuple):
    """What an image has in addition to the base system. Each image has its own cache, so that a small one boots quickly."""
    directory: str  # relative to the build directory
    modules: str
    packages: str = ""
    last_commands: str = ""
    kernel_options: str = "audit=0"
    dependent_packages: str = ""  # These depend on a package that relevo-compat provides, so they are installed with it.
    relevo_packages: tuple[str, ...] = RELEVO_PACKAGES
    downloads: str = ""  # The files of these packages are in /srv, for a reinstallation.


WATCHDOG_DRIVERS = Contents("guests", "i6300esb lpc_ich iTCO_wdt softdog")
STORAGE_SERVERS = Contents("guests/storage", "drbd dm_mod nfsd nfs autofs4",
                           "udev psmisc resource-agents drbd-utils nginx lvm2 nfs-kernel-server tgt",
                           # Init scripts and generators make each reload of systemd take many seconds.
                           """rm /etc/init.d/* /lib/systemd/system-generators/systemd-[!f]*
                           systemctl disable logd lvm2-monitor nfs-blkmap fstrim.timer tgt""")
MIRRORED_DATABASES = Contents("guests/mirror", "drbd i6300esb autofs4", "udev e2fsprogs drbd-utils postgresql mariadb-server bzip2 libcurl4",
                              """rm /etc/init.d/* /lib/systemd/system-generators/systemd-[!f]*
                              systemctl disable fstrim.timer postgresql mariadb
                              # The tests use these tools. DRBD's handlers do not search this directory.
                              cd /usr/lib/relevo/compat; ln -s $PWD/pcs $PWD/crm_mon $PWD/crm_resource /usr/local/bin""",
                              relevo_packages=("relevo", "relevo-hostd"), downloads="mariadb-server")
# Debian 12 and 13 have only an empty profile for MariaDB. That of Debian's testing release is for a version with another /usr/share.
APPARMOR = Contents("guests/apparmor", "drbd overlay veth autofs4", "udev e2fsprogs drbd-utils apparmor bind9 mariadb-server",
                    """rm /etc/init.d/* /lib/systemd/system-generators/systemd-[!f]*
                    systemctl disable fstrim.timer named mariadb
                    cd /usr/lib/relevo/compat; ln -s $PWD/pcs $PWD/crm_mon $PWD/crm_resource /usr/local/bin
                    cd /tmp; sed -i 's/ [a-z]* main$/ testing main/' /etc/apt/sources.list
                    # The index of this release expires after a week, and a mirror can be older. apt still checks its signature.
                    apt-get -o Acquire::Check-Valid-Until=false update; apt-get download mariadb-server/testing
                    dpkg-deb --fsys-tarfile mariadb-server_*.deb | tar -C / -x ./etc/apparmor.d/mariadbd
                    echo '/usr/share/mysql/** r,' > /etc/apparmor.d/local/mariadbd
                    apparmor_parser --skip-kernel-load --skip-cache /etc/apparmor.d/mariadbd""",
                    kernel_options="", relevo_packages=("relevo", "relevo-hostd"))
TRIAL_STARTS = Contents("guests/trial", "overlay veth loop", "udev nginx socat e2fsprogs",
                        "rm /etc/init.d/* /lib/systemd/system-generators/systemd-[!f]*; systemctl disable nginx")
CLUSTER_FILE_SYSTEMS = Contents("guests/cluster-file-systems", "dlm gfs2 ocfs2 ocfs2_stack_user configfs dm_mod i6300esb autofs4",
                                "udev psmisc resource-agents gfs2-utils lvm2 lvm2-lockd ocfs2-tools",
                                """rm /etc/init.d/* /lib/systemd/system-generators/systemd-[!f]*
                                systemctl disable logd lvm2-monitor fstrim.timer o2cb ocfs2""",
                                dependent_packages="dlm-controld")
FILE_SHARES = Contents("guests/file-shares", "i6300esb nfsd nfsv3 nfsv4 cifs nls_utf8 cmac ccm gcm ctr ghash_generic sha512_generic autofs4",
                       "nfs-kernel-server samba cifs-utils",
                       """rm /etc/init.d/* /lib/systemd/system-generators/systemd-[!f]*
                       systemctl disable nfs-server nfs-blkmap nfs-client.target rpcbind smbd nmbd samba-ad-dc fstrim.timer""")


def need_guest_tools() -> None:
    for program, package in (("qemu-system-x86_64", "qemu-system-x86"), ("busybox", "busybox-static"), ("cpio", "cpio"),
                             ("debootstrap", "debootstrap"), ("depmod", "kmod")):
        need_program(program, package)


def output_of(*words: str | Path, cwd: Path | None = None, text: str = "") -> str:
    done = subprocess.run(words, cwd=cwd, input=text, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{' '.join(map(str, words))}: exit {done.returncode}\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return done.stdout


def run_in(tree: Path, command: str, *bindings: str) -> None:
    output_of(SOURCE / "tests/platforms/enter", tree, command, *bindings)


class Image:
    """The attributes `kernel`, `initramfs` and `disk` are the files for QEMU. A guest must not write to `disk`."""

    architecture = "amd64"
    emulator = ["qemu-system-x86_64"]
    console = "ttyS0"

    def __init__(self, build: Path, contents: Contents, packages: Path | None = None) -> None:
        """`packages` is the directory with Relevo's packages. The default is that of `make deb`."""
        self.cache, self.packages, self.contents = build / contents.directory, packages or build / "deb", contents
        self.kernel, self.initramfs, self.disk = (self.cache / name for name in ("vmlinux", "initramfs", "root.img"))
        self.cache.mkdir(parents=True, exist_ok=True)
        with (self.cache / "lock").open("w", encoding="utf-8") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            stamp = self.cache / "contents"
            if not self.initramfs.exists() or not stamp.exists() or stamp.read_text(encoding="utf-8") != repr(contents):
                self.disk.unlink(missing_ok=True)
                self.build_base()
                stamp.write_text(repr(contents), encoding="utf-8")
            inputs = [*self.package_files(), *(HERE / "files").iterdir()]
            if not self.disk.exists() or self.disk.stat().st_mtime < max(path.stat().st_mtime for path in inputs):
                self.build_disk()

    def package_files(self) -> list[Path]:
        names = self.contents.relevo_packages
        files = [path for name in names for suffix in (self.architecture, "all") for path in self.packages.glob(f"{name}_*_{suffix}.deb")]
        assert len(files) == len(names), f"{self.packages} lacks the packages of Relevo. Run 'make deb' or 'make dist'"
        return files

    def build_base(self) -> None:
        """Bootstraps the release of this machine, because the packages were built for it."""
        base = self.cache / "base"
        shutil.rmtree(base, ignore_errors=True)
        mirror = output_of("apt-get", "indextargets", "--format", "$(REPO_URI)", "Origin: Debian", "Label: Debian").split()[0]
        suite = output_of("sh", "-c", ". /etc/os-release; echo $VERSION_CODENAME").strip()
        proxy = output_of("apt-config", "dump", "--format", "%v", "Acquire::http::Proxy").strip() or os.environ.get("http_proxy", "")
        # An interrupted debootstrap leaves its mounts behind, unless it has a namespace of its own.
        output_of("unshare", "--mount", "env", f"http_proxy={proxy}", "debootstrap", "--variant=minbase", f"--include={BASE_PACKAGES}",
                  suite, base, mirror)
        if proxy:
            (base / "etc/apt/apt.conf.d/proxy").write_text(f'Acquire::http::Proxy "{proxy}";\n', encoding="utf-8")
        if self.contents.packages:
            # dpkg cannot unpack drbd-utils while /var/lock is a dangling link.
            run_in(base, f"""mkdir /run/lock; apt-get update
                DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends {self.contents.packages}; apt-get clean""")
        self.add_kernel(base)

    def add_kernel(self, base: Path) -> None:
        work = self.cache / "kernel"
        shutil.rmtree(work, ignore_errors=True)
        work.mkdir()
        names = re.findall(r"^\S+", output_of("apt-cache", "search", "--names-only", "^linux-image-[0-9.-]*-amd64-unsigned$"), re.MULTILINE)
        output_of("apt-get", "download", max(names, key=lambda name: [int(part) for part in re.findall(r"\d+", name)]), cwd=work)
        output_of("dpkg-deb", "--extract", next(work.glob("*.deb")), work)
        # The emulated processor would need several seconds to decompress the kernel at each boot.
        packed = next(work.glob("boot/vmlinuz-*")).read_bytes()
        self.kernel.write_bytes(lzma.LZMADecompressor().decompress(packed[packed.index(b"\xfd7zXZ\0"):]))
        self.add_modules(base, work, Path("/bin/busybox"))

    def add_modules(self, base: Path, work: Path, busybox: Path) -> None:
        """Copies the modules from `work` into the base system, builds the initramfs, and deletes `work`."""
        version = next((work / "lib/modules").iterdir()).name
        output_of("depmod", "-b", work, version)

        def module_files(modules: list[str]) -> list[Path]:
            listing = output_of("modprobe", "-C", "/dev/null", "-d", work, "-S", version, "--show-depends", "-a", *modules)
            return list(dict.fromkeys(Path(path) for path in re.findall(r"^insmod (\S+)", listing, re.MULTILINE)))

        for file in [*module_files(self.contents.modules.split()), *work.glob("lib/modules/*/modules.*")]:
            copy = base / file.relative_to(work)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, copy)
        output_of("depmod", "-b", base, version)
        ram = work / "ram"
        ram.mkdir()
        for number, file in enumerate(module_files(BOOT_MODULES)):
            shutil.copy(file, ram / f"{number:02}.ko")
        shutil.copy(busybox, ram)
        shutil.copy(HERE / "files/init", ram)
        output_of("cpio", "--create", "--format=newc", "--file", work / "initramfs", cwd=ram, text="\n".join(os.listdir(ram)))
        (work / "initramfs").rename(self.initramfs)
        shutil.rmtree(work)

    def build_disk(self) -> None:
        tree = self.cache / "tree"
        shutil.rmtree(tree, ignore_errors=True)
        output_of("cp", "-a", self.cache / "base", tree)
        (tree / "srv/packages").mkdir(parents=True)
        for file in self.package_files():
            shutil.copy(file, tree / "srv/packages")
        self.install(tree)
        output_of("mke2fs", "-qF", "-t", "ext4", "-E", "lazy_itable_init=0", "-d", tree, self.cache / "new.img", "2G")
        (self.cache / "new.img").rename(self.disk)
        shutil.rmtree(tree)

    def install(self, tree: Path) -> None:
        run_in(tree, f"""apt-get update; apt-get install -y --no-install-recommends /srv/packages/*.deb strace {self.contents.dependent_packages}
            apt-get clean; for package in {self.contents.downloads}; do (cd /srv; apt-get download $package); done
            cp /srv/files/*.service /etc/systemd/system; cp /srv/files/guest-commands /usr/local/sbin
            systemctl enable guest-network guest-commands; systemctl mask {' '.join(MASKED_UNITS)}
            {self.contents.last_commands}
            rm -f /etc/hostname /etc/resolv.conf; systemd-machine-id-setup""", f"{HERE}/files:/srv/files:ro")
