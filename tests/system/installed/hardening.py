"""Every binary that `cmake --install` installs is optimised and hardened. `make install` and both package formats use that step.

usage: hardening.py BUILD
"""
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

from skips import skip

# Whether a small program calls a function that _FORTIFY_SOURCE checks depends on the compiler. These programs do.
MUST_IMPORT_FORTIFIED_CALLS = {"relevo", "relevo-membershipd", "relevo-resmgrd", "relevo-hostd"}
EXPECTED = MUST_IMPORT_FORTIFIED_CALLS | {"relevo-arbiter", "IPaddr2", "Dummy", "tracker", "libcpg.so.4", "libstonithd.so.26"}
PROPERTIES = {
    "PIE": r"\(FLAGS_1\).* PIE",
    "RELRO": r"GNU_RELRO",
    "immediate binding": r"\(FLAGS(_1)?\).*NOW",
    "non-executable stack": r"GNU_STACK.* RW  ",
    "stack protector": r"__stack_chk_fail",
}


def output(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True, env={**os.environ, "LC_ALL": "C"}).stdout


def missing_properties(binary: Path) -> list[str]:
    description = output("readelf", "--wide", "--program-headers", "--dynamic", "--dyn-syms", binary)
    wanted = dict(PROPERTIES)
    if "(SONAME)" in description:
        del wanted["PIE"]  # A shared library is position-independent without this flag.
    if binary.name in MUST_IMPORT_FORTIFIED_CALLS:
        wanted["_FORTIFY_SOURCE"] = r" __\w+_chk@"
    return [name for name, pattern in wanted.items() if not re.search(pattern, description)]


def loads_needless_library(binary: Path) -> bool:
    """The agents that contain the C++ library do so to start quickly. Loading libm would take back part of that gain."""
    libraries = output("readelf", "--dynamic", binary)
    return binary.name in ("IPaddr2", "Dummy") and "[libstdc++." not in libraries and "[libm." in libraries


def check_installed_binaries(build: Path, directory: Path) -> list[str]:
    # The lock is INSTALL_LOCK of tests/support/testhosts.py.
    output("env", f"DESTDIR={directory}", "flock", build / "install.lock", "cmake", "--install", build, "--prefix", "/usr", "--strip")
    binaries = [path for path in directory.rglob("*") if path.is_file() and not path.is_symlink() and path.read_bytes()[:4] == b"\x7fELF"]
    print(f"checking {len(binaries)} installed binaries")
    findings = [f"{name} is not installed" for name in EXPECTED - {binary.name for binary in binaries}]
    findings += [f"{binary.relative_to(directory)} loads libm" for binary in binaries if loads_needless_library(binary)]
    return findings + [f"{binary.relative_to(directory)} lacks: {name}" for binary in binaries for name in missing_properties(binary)]


def check_compile_commands(build: Path) -> list[str]:
    """A stripped binary does not show how each of its parts was compiled, so check the flags too."""
    findings = []
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        words = shlex.split(entry["command"])
        target = words[words.index("-o") + 1]
        if target.startswith("tests/") or re.search(r"/relevo_(empty_main|headers_\w*tests)\.dir/", target):
            continue
        for kind, good in (("-O", "-O[23]"), ("-[DU]_FORTIFY_SOURCE", "-D_FORTIFY_SOURCE=[23]"), ("-f(no-)?stack-protector", "-fstack-protector-(strong|all)")):
            last = ["nothing", *(word for word in words if re.match(kind, word))][-1]
            if not re.fullmatch(good, last):
                findings.append(f"{target} is compiled with {last} instead of {good}")
    return findings


def check_the_checker(directory: Path) -> list[str]:
    """A binary without any hardening must fail every check."""
    source, binary = directory / "weak.c", directory / "relevo"
    source.write_text("int main(void) { return 0; }\n", encoding="utf-8")
    output("cc", "-no-pie", "-fno-stack-protector", "-Wl,-z,norelro,-z,lazy,-z,execstack", "-o", binary, source)
    return [f"the check does not notice a binary that lacks: {name}" for name in {*PROPERTIES, "_FORTIFY_SOURCE"} - set(missing_properties(binary))]


def main() -> int:
    build = Path(sys.argv[1])
    if re.search(r"^(CMAKE_BUILD_TYPE:\w+=(Debug|Quick)|RELEVO_SANITIZE:\w+=.+)$", (build / "CMakeCache.txt").read_text(encoding="utf-8"), re.MULTILINE):
        skip("a release build is needed, but this is a quick, debug or sanitizer build")
    with tempfile.TemporaryDirectory() as directory:
        findings = check_installed_binaries(build, Path(directory, "root")) + check_compile_commands(build) + check_the_checker(Path(directory))
    print("\n".join(findings) or "all binaries are optimised and hardened")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
