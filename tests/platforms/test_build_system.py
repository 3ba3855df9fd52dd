"""Tests the CMake version checks, the recorded commit, the package table, and how tests are selected and counted."""
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
import unittest.mock
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]


def run(*command: str | Path, **environment: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, env={**os.environ, **environment})


class InTemporaryDirectory(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(unittest.mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.directory / "cache")))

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
        override = self.write("old.cmake", "set(CMAKE_CXX_COMPILER_ID GNU)\nset(CMAKE_CXX_COMPILER_VERSION 15.2.0)\n")
        self.assert_refused(f"-DCMAKE_PROJECT_INCLUDE={override}", "needs GCC 16 or later, but found version 15.2.0")

    def links_with_mold(self, script: str) -> bool:
        mold = self.write("bin/ld.mold", f"#!/bin/sh\n{script}\n")
        mold.chmod(0o755)
        with unittest.mock.patch.dict(os.environ, PATH=f"{mold.parent}:{os.environ['PATH']}"):
            done = self.configure(SOURCE, f"-DMOLD_PROGRAM={mold}", "-DRELEVO_TESTS=OFF")
        self.assertEqual(done.returncode, 0, done.stdout)
        return "-fuse-ld=mold" in (self.directory / "build/build.ninja").read_text(encoding="utf-8")

    def test_a_mold_that_can_link_is_used(self) -> None:
        self.assertTrue(self.links_with_mold('exec ld "$@"'))

    def test_the_default_linker_replaces_a_mold_that_cannot_link(self) -> None:
        self.assertFalse(self.links_with_mold("exit 1"))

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
        implied = {"binutils", "libc6-dev"}  # by build-essential
        for os_release, recipe, unused in (("ID=debian\n", "debian/control", implied),
                                           ("ID=fedora\n", "rpm/relevo.spec", {"binutils", "glibc-devel", "mold", "pkgconf-pkg-config"})):
            words = set(re.split(r"[\s,]+", (SOURCE / "packaging" / recipe).read_text(encoding="utf-8")))
            self.assertEqual(set(self.names(os_release)) - words, unused, recipe)


class Commit(InTemporaryDirectory):
    def git(self, *words: str) -> str:
        return run("git", "-C", self.directory / "checkout", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words).stdout.strip()

    def recorded(self, source: str) -> str:
        output, tree = self.directory / "commit.inc", self.directory / source
        run("cmake", "-D", f"SOURCE={tree}", "-D", f"OUTPUT={output}", "-P", tree / self.script)
        return output.read_text(encoding="utf-8")

    def setUp(self) -> None:
        super().setUp()
        self.script = "common/version/write_commit.cmake"
        for name in (self.script, ".gitattributes"):
            self.write(f"checkout/{name}", (SOURCE / name).read_text(encoding="utf-8"))

    def test_a_tree_without_git_has_no_commit(self) -> None:
        self.assertEqual(self.recorded("checkout"), '""\n')

    def test_a_checkout_and_its_archive_have_the_latest_commit(self) -> None:
        self.git("init")
        self.git("add", ".")
        for subject in ("First", "Second"):
            self.git("commit", "--allow-empty", "-m", subject)
            expected = f'"{self.git("rev-parse", "HEAD")[:8]}"\n'
            self.assertEqual(self.recorded("checkout"), expected)
        self.git("archive", "--prefix=archive/", "-o", "../archive.tar", "HEAD")
        run("tar", "xf", self.directory / "archive.tar", "-C", self.directory)
        (self.directory / "commit.inc").unlink()
        self.assertEqual(self.recorded("archive"), expected)


class SharedPrograms(unittest.TestCase):
    def test_two_test_headers_do_not_define_the_same_class(self) -> None:
        """The linker would silently use one definition for both."""
        seen: dict[tuple[str, str], Path] = {}
        # The cluster simulator is a program of its own.
        for header in sorted(set(SOURCE.glob("tests/**/*.hpp")) - set(SOURCE.glob("tests/sim/cluster/*"))):
            namespace = ""
            for keyword, name in re.findall(r"^(namespace|class|struct) ([\w: ]*?\w)(?: final)?(?: : .*)? \{", header.read_text(encoding="utf-8"), re.MULTILINE):
                if keyword == "namespace":
                    namespace = name
                else:
                    self.assertEqual(seen.setdefault((namespace, name), header), header, f"{namespace}::{name}")


class Selection(InTemporaryDirectory):
    """Each test of this project needs one file, so the files that exist show which tests were built."""

    def setUp(self) -> None:
        super().setUp()
        tests = {"unit_cib": "tests/unit/resmgr/cib", "link.resmgr_cib": "resmgr/cib", "totem": "tests/unit/membership/totem",
                 "system.kills": "tests/system/cib", "plan_check.mutations": "tests/plan_check"}
        self.write("CMakeLists.txt", "cmake_minimum_required(VERSION 4.4)\nproject(example NONE)\nenable_testing()\n"
                   + "".join(f"add_subdirectory({directory})\n" for directory in tests.values()))
        for name, directory in tests.items():
            file = f"${{CMAKE_BINARY_DIR}}/built/{name}"
            self.write(f"{directory}/CMakeLists.txt", f"add_custom_command(OUTPUT {file} COMMAND touch {file})\n"
                       f"add_custom_target(build_{name} DEPENDS {file})\nadd_test(NAME {name} COMMAND test -f {file})\n"
                       + ("set_property(DIRECTORY PROPERTY LABELS system)\n" if name.startswith("system.") else ""))
        self.build = self.directory / "build"
        run("cmake", "-G", "Ninja", "-S", self.directory, "-B", self.build)

    def assert_selects(self, options: list[str], names: set[str]) -> None:
        done = run(sys.executable, SOURCE / "tests/support/run_tests.py", self.build, *options)
        self.assertEqual(done.stdout.splitlines()[-1], f"{len(names)} passed, 0 failed, 0 skipped")
        self.assertEqual({path.name for path in self.build.glob("built/*")}, names)

    def test_the_default_level_is_user(self) -> None:
        self.assert_selects([], {"unit_cib", "totem"})

    def test_the_level_ci_includes_the_level_user(self) -> None:
        self.assert_selects(["--level", "ci"], {"unit_cib", "totem", "link.resmgr_cib", "system.kills"})

    def test_the_level_soak_has_the_other_tests(self) -> None:
        self.assert_selects(["--level", "soak"], {"plan_check.mutations"})

    def test_a_pattern_selects_from_every_level(self) -> None:
        self.assert_selects(["--only", "mutations|totem"], {"plan_check.mutations", "totem"})

    def test_a_module_has_no_system_tests(self) -> None:
        self.assert_selects(["--module", "cib"], {"unit_cib", "link.resmgr_cib"})

    def test_the_test_that_took_longest_starts_first(self) -> None:
        for longest in ("totem", "unit_cib"):
            self.write("cache/relevo-tests/build.json", json.dumps({"totem": 1, "unit_cib": 1, longest: 9}))
            done = run(sys.executable, SOURCE / "tests/support/run_tests.py", self.build, "--jobs", "2")
            self.assertEqual(re.findall(r"Start +\d+: (\S+)", done.stdout)[0], longest)
            self.assertLess(json.loads((self.directory / "cache/relevo-tests/build.json").read_text())[longest], 9)

    def test_a_failed_build_is_a_failure(self) -> None:
        self.write("tests/unit/membership/totem/CMakeLists.txt", "add_custom_command(OUTPUT broken COMMAND false)\n"
                   "add_custom_target(build_totem DEPENDS broken)\nadd_test(NAME totem COMMAND echo ${CMAKE_CURRENT_BINARY_DIR}/broken)\n")
        done = run(sys.executable, SOURCE / "tests/support/run_tests.py", self.build, "--module", "totem")
        self.assertEqual((done.returncode, done.stdout.splitlines()[-1]), (1, "0 passed, 1 failed, 0 skipped"))


class Counts(InTemporaryDirectory):
    def count(self, scripts: list[str], *options: str | Path, label: str = "") -> tuple[int, str]:
        """Runs the scripts as tests. The first is a system test, and the others get the label."""
        self.write("CTestTestfile.cmake", "".join(
            f"add_test(t{n} sh -c [[{script}]])\nset_tests_properties(t{n} PROPERTIES SKIP_RETURN_CODE 77 LABELS [[{label if n else 'system'}]])\n"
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
