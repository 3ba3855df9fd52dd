#!/usr/bin/env python3
"""Lists the libraries and symbol versions that programs need, and fails if a supported distribution lacks one.

usage: baseline.py DIRECTORY    checks every ELF file below the directory

The baseline is what RHEL 9 and 10, SLES 15 SP6, Ubuntu 22.04 to 26.04, and Debian 12 and 13 all provide.
"""
import os
import re
import subprocess
import sys
from pathlib import Path

GLIBC = ("GLIBC", (2, 34))
# The name of the symbol versions of each library, and the newest version that may be used.
BASELINE = {
    "ld-linux-aarch64.so.1": GLIBC,
    "ld-linux-x86-64.so.2": GLIBC,
    "libc.so.6": GLIBC,
    "libm.so.6": GLIBC,
    "libcrypto.so.3": ("OPENSSL", (3, 0, 0)),
    "libssl.so.3": ("OPENSSL", (3, 0, 0)),
    "libpam.so.0": ("LIBPAM", (1, 0)),
    "libsystemd.so.0": ("LIBSYSTEMD", (249,)),
}
# RHEL has a kernel for arm64 with pages of this size.
ARM64_PAGE_SIZE = 0x10000


def readelf(*arguments: str | Path) -> str:
    return subprocess.run(["readelf", "--wide", *arguments], stdout=subprocess.PIPE, text=True, check=True, env={**os.environ, "LC_ALL": "C"}).stdout


def needs_of(program: Path) -> dict[str, list[str]]:
    """Returns the symbol versions by library."""
    needs: dict[str, list[str]] = {name: [] for name in re.findall(r"\(NEEDED\).*\[(.*)\]", readelf("--dynamic", program))}
    section = readelf("--version-info", program).partition("Version needs section")[2]
    for library, entries in re.findall(r"File: (\S+)(.*(?:\n.*Name: .*)*)", section):
        needs[library] = sorted(re.findall(r"Name: (\S+)", entries))
    return needs


def is_in_baseline(library: str, version: str) -> bool:
    prefix, newest = BASELINE[library]
    number = re.fullmatch(rf"{prefix}_([0-9.]+)", version)
    return number is not None and tuple(map(int, number[1].split("."))) <= newest


def problems_of(program: Path) -> list[str]:
    problems = []
    for library, versions in needs_of(program).items():
        if library in BASELINE:
            problems += [f"needs {version} of {library}" for version in versions if not is_in_baseline(library, version)]
        else:
            problems.append(f"needs {library}")
    headers = readelf("--file-header", "--program-headers", "--dynamic", program)
    if re.search(r"\((RPATH|RUNPATH|RELR)\)", headers):
        problems.append("has a library search path or packed relocations")
    alignments = [int(number, 16) for number in re.findall(r"^ *LOAD .* (0x\w+)$", headers, re.MULTILINE)]
    if "AArch64" in headers and min(alignments) < ARM64_PAGE_SIZE:
        problems.append("cannot be loaded with pages of 64 KiB")
    return problems


def main(directory: Path) -> int:
    programs = sorted(path for path in directory.rglob("*") if path.is_file() and not path.is_symlink() and path.read_bytes()[:4] == b"\x7fELF")
    problems = [] if programs else [f"{directory} contains no program"]
    for program in programs:
        name = program.relative_to(directory)
        print(name, *(f"  {library}: {' '.join(versions)}" for library, versions in sorted(needs_of(program).items())), sep="\n")
        problems += [f"{name} {problem}, which is outside the baseline" for problem in problems_of(program)]
    for problem in problems:
        print(f"Error: {problem}", file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])) if len(sys.argv) == 2 else __doc__)
