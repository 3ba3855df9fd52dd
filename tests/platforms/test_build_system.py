"""Tests the CMake version checks, the package table, and how test results are counted."""
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]


def run(*command: str | Path, **environment: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, env={**os.environ, **environment})


class InTemporaryDirectory(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name: str, text: str) -> Path:
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
        return path


class Configuration(InTemporaryDirectory):
    def configure(self, source: Path, *options: str) -> subprocess.CompletedProcess[str]:
        return run("cmake", "-G", "Ninja", "-S", source, "-B", self.directory / "build", *options)

    def assert_refused(self, option: str, message: str) -> None:
        done = self.configure(SOURCE, option)
        self.assertNotEqual(done.returncode, 0)
        self.assertIn(message, " ".join(done.stdout.split()))

    def test_an_old_boost_is_refused(self) -> None:
        self.write("boost/version.hpp", '#define BOOST_LIB_VERSION "1_74"\n')
        self.assert_refused(f"-DRELEVO_BOOST_INCLUDE_DIR={self.directory}", "needs Boost 1.81 or later, but found version 1.74")

    def test_an_old_fmt_is_refused(self) -> None:
        self.write("fmt-config.cmake", "")
        self.write("fmt-config-version.cmake", "set(PACKAGE_VERSION 8.1.1)\n")
        self.assert_refused(f"-Dfmt_DIR={self.directory}", "needs fmt 9 or later, but found version 8.1.1")

    def test_an_old_gcc_is_refused(self) -> None:
        override = self.write("old.cmake", "set(CMAKE_CXX_COMPILER_ID GNU)\nset(CMAKE_CXX_COMPILER_VERSION 11.4.0)\n")
        self.assert_refused(f"-DCMAKE_PROJECT_INCLUDE={override}", "needs GCC 12 or later, but found version 11.4.0")

    def test_the_product_needs_nothing_from_the_tests_directory(self) -> None:
        source = self.directory / "source"
        source.mkdir()
        for entry in SOURCE.iterdir():
            if entry.name not in ("tests", "build"):
                (source / entry.name).symlink_to(entry)
        done = self.configure(source)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertNotIn(f"{source}/tests", (self.directory / "build/build.ninja").read_text(encoding="utf-8"))


class Packages(InTemporaryDirectory):
    def names(self, os_release: str) -> list[str]:
        path = self.write("os-release", os_release)
        return run(SOURCE / "packaging/dependencies.sh", "list", "build", RELEVO_OS_RELEASE=str(path)).stdout.split()

    def test_each_distribution_gets_its_own_boost_package(self) -> None:
        for os_release, boost in (('ID=debian\nVERSION_ID="12"\n', "libboost1.81-dev"), ('ID=debian\nVERSION_ID="13"\n', "libboost-dev"),
                                  ("ID=debian\n", "libboost-dev"), ('ID=ubuntu\nID_LIKE=debian\nVERSION_ID="24.04"\n', "libboost-dev"),
                                  ("ID=fedora\nVERSION_ID=42\n", "boost-devel")):
            self.assertEqual([name for name in self.names(os_release) if "boost" in name], [boost], os_release)

    def test_the_package_recipes_name_every_build_dependency(self) -> None:
        for os_release, recipe, unused in (("ID=debian\n", "debian/control", set()), ("ID=fedora\n", "rpm/relevo.spec", {"mold", "pkgconf-pkg-config"})):
            words = set(re.split(r"[\s,]+", (SOURCE / "packaging" / recipe).read_text(encoding="utf-8")))
            self.assertEqual(set(self.names(os_release)) - words, unused, recipe)


class Counts(InTemporaryDirectory):
    def count(self, scripts: list[str], *options: str | Path, label: str = "") -> tuple[int, str]:
        """Runs the scripts as tests. All but the first get the label."""
        self.write("CTestTestfile.cmake", "".join(
            f"add_test(t{n} sh -c [[{script}]])\nset_tests_properties(t{n} PROPERTIES SKIP_RETURN_CODE 77 LABELS [[{label if n else ''}]])\n"
            for n, script in enumerate(scripts)))
        done = run(sys.executable, SOURCE / "tests/support/run_tests.py", self.directory, *options)
        return done.returncode, done.stdout.splitlines()[-1]

    def test_a_skip_is_not_a_pass(self) -> None:
        self.assertEqual(self.count(["true", "echo skipped: no x; exit 77"]), (0, "1 passed, 0 failed, 1 skipped"))

    def test_a_skipped_part_in_long_output_is_not_a_pass(self) -> None:
        self.assertEqual(self.count(["seq 20000; echo skipped: no x; seq 20000"]), (0, "0 passed, 0 failed, 1 skipped"))

    def test_a_failure_after_a_skipped_part_is_a_failure(self) -> None:
        self.assertEqual(self.count(["echo skipped: no x; exit 1"]), (1, "0 passed, 1 failed, 0 skipped"))

    def test_a_skip_without_a_reason_is_a_failure(self) -> None:
        self.assertEqual(self.count(["exit 77"]), (1, "0 passed, 1 failed, 0 skipped"))

    def test_tests_that_run_in_the_background_are_counted(self) -> None:
        scripts = ["true", "true", "false", "echo skipped: no x; exit 77"]
        self.assertEqual(self.count(scripts, label="compute"), (1, "2 passed, 1 failed, 1 skipped"))

    def test_a_run_without_tests_is_a_failure(self) -> None:
        self.assertEqual(self.count([]), (1, "0 passed, 1 failed, 0 skipped"))

    def test_an_allowed_skip_must_match_name_and_reason(self) -> None:
        allowed = self.write("allowed", "# comment\nt[01]  no x\n")
        scripts = ["echo skipped: no x; exit 77", "echo skipped: no x; echo skipped: no y; exit 77", "echo skipped: no x; exit 77"]
        self.assertEqual(self.count(scripts, "--allowed-skips", allowed), (1, "0 passed, 2 failed, 1 skipped"))


if __name__ == "__main__":
    unittest.main()
