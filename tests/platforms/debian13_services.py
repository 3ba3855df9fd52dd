"""Runs the service tests with systemd 257, on a minimal Debian 13 system. Needs root and mmdebstrap.

The tests use the programs of the build directory, so nothing is compiled. The first run creates the system in build/debian13-services.
"""
import argparse
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from declared_tests import read_tests
from run_tests import regular_expression
from skips import need_program, skip

SOURCE = Path(__file__).resolve().parents[2]
TREE = SOURCE / "build/debian13-services"
PACKAGES = ("cmake,curl,dbus,dnsmasq-base,haproxy,iproute2,iputils-ping,libpam-modules,mount,netbase,netcat-openbsd,nftables,nginx,openssl,"
            "pacemaker-resource-agents,procps,psmisc,python3,resource-agents,systemd")
# The system has no loop devices, so it cannot run a test with a disk. It has no database either.
SERVICE_TESTS = r"^system\.(services\.(?!(command\.disk|command\.beside_data|local_data)$)|trial\.)"


def create_system() -> None:
    stamp = TREE / "packages.txt"
    if stamp.exists() and stamp.read_text(encoding="ascii") == PACKAGES:
        return
    subprocess.run(["rm", "-rf", "--one-file-system", TREE], check=True)
    subprocess.run(["unshare", "--mount", "mmdebstrap", "--quiet", "--variant=minbase", f"--include={PACKAGES}", "trixie", TREE], check=True)
    stamp.write_text(PACKAGES, encoding="ascii")


def copy_missing_libraries(build: Path) -> None:
    """The programs may need a version of a library that Debian 13 does not have."""
    programs = [*build.glob("bin/relevo*"), *build.glob("ocf/resource.d/*/*")]
    listing = subprocess.run(["ldd", *programs], capture_output=True, text=True, check=False).stdout  # ldd fails for a script
    for library in set(map(Path, re.findall(r"=> (/\S+)", listing))):
        if not (copy := TREE / "usr/lib" / library.parent.name / library.name).exists():
            shutil.copy(library, copy)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="use the programs and the tests of this build directory")
    parser.add_argument("--only", type=regular_expression, default=SERVICE_TESTS, metavar="REGEX", help="run these system tests instead")
    parser.add_argument("--labs", type=int, default=4, help="run this many tests at a time")
    options = parser.parse_args()
    if os.geteuid() != 0:
        skip("needs root to create a Debian 13 system")
    need_program("mmdebstrap", "mmdebstrap")
    build = options.build.resolve()
    tests = [test for test in read_tests(build) if test.has_label("system") and re.search(options.only, test.name)]
    if not tests:
        parser.error(f"no system test matches '{options.only}'. 'make test-list' lists the tests")
    create_system()
    copy_missing_libraries(build)
    # A directory without build.ninja keeps run_tests.py from compiling.
    with tempfile.TemporaryDirectory() as selection:
        Path(selection, "CTestTestfile.cmake").write_text("".join(test.declaration(build, None) for test in tests), encoding="utf-8")
        runner = shlex.join(["python3", "-B", f"{SOURCE}/tests/support/run_tests.py", "/srv/tests", "--only", ".", "--labs", str(options.labs)])
        return subprocess.run([SOURCE / "tests/platforms/enter", TREE, f"systemctl --version | head -n 1; {runner}",
                               f"{SOURCE}:{SOURCE}:ro", f"{build}:{build}:ro", f"{selection}:/srv/tests"], check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
