"""The portable programs fail over a virtual IP on minimal systems, which have none of the build dependencies.

usage: minimal_systems.py debian12|debian13|el9|el10

The Debian systems install the packages from a signed repository. The other two are Debian 12 with the programs of the
archive, which load the C library of Enterprise Linux from conda-forge's sysroot. Run `make dist` first.
"""
import re
import shutil
import sys
from pathlib import Path

from labkit import expect, main, run
from publisher import DIST, SOURCE, published_packages
from skips import need_program

SYSTEMS = {"debian12": ("bookworm", ""), "debian13": ("trixie", ""), "el9": ("bookworm", "2.34"), "el10": ("bookworm", "2.39")}
LIBRARIES = "usr/lib/x86_64-linux-gnu"
LOADER = "/opt/glibc/ld-linux-x86-64.so.2"


def run_in(tree: Path, script: str, *bindings: str) -> str:
    return str(run(SOURCE / "tests/platforms/enter", tree, f"exec 2>&1; {script}", *bindings, timeout=900).stdout)


def use_c_library(tree: Path, version: str) -> None:
    """Makes the installed programs load this glibc. Debian's own programs need a newer one than that of EL 9."""
    conda = tree.parent / "conda"
    run("micromamba", "create", "--yes", "--quiet", "--prefix", conda, "--override-channels", "--channel", "conda-forge", f"sysroot_linux-64={version}", timeout=900)
    (tree / "opt/glibc").mkdir()
    for library in (conda / "x86_64-conda-linux-gnu/sysroot/lib64").glob("*.so.[0-9]"):
        shutil.copy(library, tree / "opt/glibc")
    for path in (tree / "usr/local").rglob("*"):
        if path.is_file() and not path.is_symlink() and path.read_bytes()[:4] == b"\x7fELF":
            interpreter = [] if ".so" in path.suffixes else ["--set-interpreter", LOADER]
            run("patchelf", *interpreter, "--force-rpath", "--set-rpath", f"/opt/glibc:/{LIBRARIES}", path)
            # The demonstration loads no shared library of Relevo, so the loader checks the symbols of each file.
            said = run_in(tree, f"LD_TRACE_LOADED_OBJECTS=1 LD_WARN=1 LD_BIND_NOW=1 {LOADER} /{path.relative_to(tree)}")
            assert not re.search(r"undefined symbol|not found", said), f"{path.name} does not load with glibc {version}:\n{said}"
    expect(f"version {version}" in run_in(tree, f"{LOADER} --version"), f"the C library has version {version}")
    loaded = run_in(tree, "LD_TRACE_LOADED_OBJECTS=1 /usr/local/sbin/relevo-hostd")
    expect(all(f"=> /opt/glibc/{name}" in loaded for name in ("libc.so.6", "libm.so.6")), "the programs load it")


def check_failover(tree: Path, prefix: str) -> None:
    said = run_in(tree, f"{prefix}/bin/relevo demo")
    expect("Downtime after power-off" in said, "the demonstration fails over: " + " ".join(re.findall("Downtime.*", said)))
    for daemon in ("arbiter", "hostd"):
        expect("0." in run_in(tree, f"{prefix}/sbin/relevo-{daemon} --version"), f"relevo-{daemon} runs")


def test() -> None:
    suite, glibc = SYSTEMS[sys.argv[1]]
    need_program("mmdebstrap", "mmdebstrap")
    if glibc:
        need_program("micromamba", "micromamba")
        need_program("patchelf", "patchelf")
    with published_packages() as publisher:
        tree = publisher.directory / "tree"
        run("unshare", "--mount", "mmdebstrap", "--quiet", "--variant=minbase", *(["--include=iproute2,nftables,libssl3"] if glibc else []), suite, tree, timeout=900)
        if glibc:
            run("tar", "--extract", "--strip-components=1", "--directory", tree / "usr/local", "--file", next(DIST.glob("*-amd64.tar.gz")))
            use_c_library(tree, glibc)
            run_in(tree, "/usr/local/lib/relevo/setup-host; test -f /etc/pam.d/relevo")
            check_failover(tree, "/usr/local")
            return
        binding = f"{publisher.repository}:{publisher.repository}:ro"
        run_in(tree, f"DEBIAN_FRONTEND=noninteractive sh -s relevo relevo-hostd relevo-arbiter < {publisher.repository}/install.sh", binding)
        found = [path.name for name in ("fmt", "pugixml", "sodium", "yaml") for path in (tree / LIBRARIES).glob(f"lib{name}*")]
        expect(not found and not (tree / "usr/lib/ocf").exists(), f"the packages need neither the bundled libraries nor resource-agents {found}")
        check_failover(tree, "/usr")
        run_in(tree, "apt-get purge -y relevo; test ! -e /usr/lib/relevo", binding)


if __name__ == "__main__":
    main(test)
