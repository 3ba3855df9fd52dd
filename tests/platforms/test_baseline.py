"""Tests that packaging/dist/baseline.py notices each kind of requirement that a supported distribution lacks."""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

CHECK = Path(__file__).resolve().parents[2] / "packaging/dist/baseline.py"


class Baseline(unittest.TestCase):
    def check(self, body: str, *options: str) -> subprocess.CompletedProcess[str]:
        with tempfile.TemporaryDirectory() as directory:
            if body:
                subprocess.run(["cc", "-xc", "-", "-o", f"{directory}/program", *options], input=f"int main(void) {{ {body} }}", text=True, check=True)
            return subprocess.run([sys.executable, CHECK, directory], capture_output=True, text=True, check=False)

    def assert_refused(self, done: subprocess.CompletedProcess[str], reason: str) -> None:
        self.assertEqual(done.returncode, 1)
        self.assertIn(reason, done.stderr)

    def test_a_program_within_the_baseline_is_listed(self) -> None:
        done = self.check("return 0;")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex(done.stdout, r"program\n  libc.so.6: .*GLIBC_2.34")

    def test_a_newer_symbol_is_refused(self) -> None:
        self.assert_refused(self.check("unsigned arc4random(void); return arc4random() == 0;"), "needs GLIBC_2.36 of libc.so.6")

    def test_another_library_is_refused(self) -> None:
        self.assert_refused(self.check("return 0;", "-Wl,--no-as-needed", "-lbz2"), "needs libbz2.so")

    def test_a_search_path_is_refused(self) -> None:
        self.assert_refused(self.check("return 0;", "-Wl,-rpath,/opt"), "has a library search path")

    def test_exceptions_work_with_the_static_runtime_and_glibc_2_34(self) -> None:
        source = "#include <vector>\nint main() { try { return std::vector<int>().at(0); } catch (...) { return 42; } }"
        with tempfile.TemporaryDirectory() as directory:
            subprocess.run(["c++", "-std=c++23", "-xc++", "-", CHECK.with_name("old_glibc.cpp"), "-static-libstdc++", "-static-libgcc",
                            "-o", f"{directory}/program"], input=source, text=True, check=True)
            self.assertEqual(subprocess.run([f"{directory}/program"], check=False).returncode, 42)
            done = subprocess.run([sys.executable, CHECK, directory], capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_a_directory_without_programs_is_refused(self) -> None:
        self.assert_refused(self.check(""), "contains no program")


if __name__ == "__main__":
    unittest.main()
