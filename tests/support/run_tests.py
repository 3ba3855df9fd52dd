"""Builds what the selected tests need, runs them with ctest, and ends with the line "N passed, N failed, N skipped".

usage: run_tests.py BUILD [--level user|ci|soak] [--only REGEX] [--module NAME] [--label LABEL]... [--jobs N] [--labs N]
                          [--allowed-skips FILE] [--list | --build-only]

tests/levels.txt gives each test a level. The level ci includes the level user. --only selects tests of every level by name.

A test reports a skip by printing "skipped: REASON" and exiting with 77. The rules keep the counts honest:
- A test that prints such a line counts as skipped even if it exits with 0.
- A skip without a reason counts as failed, and so does a test that ctest could not start.
- With --allowed-skips, a skip counts as failed unless the file allows each of its reasons.

The system tests start as soon as their programs are built. The rest of the build and the tests with the label "compute" use the
processor time that they leave. The other tests run last, and the longest test of each kind starts first.
The exit status is 1 if a test or the build failed.
The last line is also written to BUILD/test-summary.txt, and the duration of each step to BUILD/test-times.txt.
"""
import argparse
import dataclasses
import fnmatch
import os
import re
import subprocess
import sys
import time
import xml.etree.ElementTree as ElementTree
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import IO

from declared_tests import LEVELS, Test, belongs_to, build_outputs, level_of, read_levels, read_tests, targets_of
from durations import read_durations, save_durations

SKIP_LINE = re.compile(r"^\s*skipped: *(\S.*)$", re.MULTILINE | re.IGNORECASE)
OUTPUT_LIMIT = 4_000_000  # ctest shortens the output of a passed test, which could hide a skip line
WHEN_IDLE = [sys.executable, str(Path(__file__).with_name("when_idle.py"))]


@dataclasses.dataclass
class Result:
    name: str
    status: str  # "passed", "failed" or "skipped"
    detail: str = ""


def read_allowed_skips(path: Path) -> list[tuple[str, str]]:
    """Returns pairs of a test name pattern and a text that the reason must contain."""
    lines = [line for line in path.read_text(encoding="utf-8").splitlines() if line.strip() and not line.startswith("#")]
    return [(pattern, text.strip()) for pattern, text in (line.split(maxsplit=1) for line in lines)]


def classify(case: ElementTree.Element, allowed: list[tuple[str, str]] | None) -> Result:
    """Returns the result of one test in the JUnit report. With `allowed` set to None, every skip is allowed."""
    name = case.get("name", "")
    reasons = list(dict.fromkeys(SKIP_LINE.findall(case.findtext("system-out") or "")))
    if case.get("status") == "fail":
        return Result(name, "failed")
    if case.get("status") != "run":
        skipped = case.find("skipped")
        message = "disabled" if skipped is None else skipped.get("message", "")
        if not message.startswith("SKIP_"):
            return Result(name, "failed", f"the test did not start: {message}")
        if not reasons:
            return Result(name, "failed", 'the test skipped without printing "skipped: REASON"')
    for reason in reasons:
        if allowed is not None and not any(fnmatch.fnmatchcase(name, pattern) and text in reason for pattern, text in allowed):
            return Result(name, "failed", f"this skip is not allowed: {reason}")
    return Result(name, "skipped" if reasons else "passed", "; ".join(reasons))


class Run:
    """Builds and runs tests in one build directory, and collects the results and the durations."""

    def __init__(self, build: Path, jobs: int, allowed: list[tuple[str, str]] | None) -> None:
        self.build, self.jobs, self.allowed = build, jobs, allowed
        self.outputs = build_outputs(build)
        self.results: list[Result] = []
        self.times: list[tuple[float, str]] = []
        self.durations = read_durations(build)

    def use_own_programs(self, tests: list[Test]) -> None:
        """Makes each Catch2 suite run in a program of its own, so that the other suites of its group are not built."""
        for test in tests:
            if (program := f"suites/{test.name}") in self.outputs:
                test.command[0] = str(self.build / program)

    def compile(self, what: str, tests: list[Test], log: IO[str] | None = None) -> bool:
        """Builds what the tests need. With a log, the build runs at the lowest priority."""
        targets = sorted({target for test in tests for target in targets_of(test, self.build, self.outputs)})
        if not targets:
            return True
        started = time.monotonic()
        command = [*(WHEN_IDLE if log else []), "ninja", "-C", str(self.build), f"-j{self.jobs}", *targets]
        built = subprocess.run(command, stdout=log, stderr=log, check=False).returncode == 0
        self.times.append((time.monotonic() - started, f"build of {what} in {self.build.name}"))
        if not built:
            self.results.append(Result(f"the build of {what}", "failed", "the tests that need it did not run"))
        return built

    def ctest(self, name: str, tests: list[Test], jobs: int, log: IO[str] | None = None) -> None:
        """Runs the tests. With a log, they run at the lowest priority."""
        if not tests:
            return
        # Two ctest processes must not share a directory, because each keeps its logs there.
        directory = self.build / "test-runs" / name
        directory.mkdir(parents=True, exist_ok=True)
        declarations = "".join(test.declaration(self.build, self.durations.get(test.name)) for test in tests)
        (directory / "CTestTestfile.cmake").write_text(declarations, encoding="utf-8")
        report = directory / "test-results.xml"
        report.unlink(missing_ok=True)
        command = [*(WHEN_IDLE if log else []), "ctest", "--test-dir", str(directory), f"-j{jobs}", "--output-on-failure",
                   "--output-junit", str(report), "--test-output-size-passed", str(OUTPUT_LIMIT)]
        exit_code = subprocess.run(command, stdout=log, stderr=log, check=False).returncode
        try:
            cases = list(ElementTree.parse(report).iter("testcase"))
        except (OSError, ElementTree.ParseError) as error:
            self.results.append(Result("ctest", "failed", f"cannot read its report: {error}"))
            return
        results = [classify(case, self.allowed) for case in cases]
        if len(results) != len(tests) or (exit_code != 0 and not any(result.status == "failed" for result in results)):
            results.append(Result("ctest", "failed", f"it ran {len(results)} of {len(tests)} tests, and its exit code is {exit_code}"))
        self.results += results
        self.durations |= {result.name: float(case.get("time", "0")) for result, case in zip(results, cases) if result.status == "passed"}
        self.times += [(float(case.get("time", "0")), f"{case.get('name')} in {self.build.name}") for case in cases]

    def run_all(self, tests: list[Test], labs: int) -> None:
        system = [test for test in tests if test.has_label("system")]
        compute = [test for test in tests if test.has_label("compute")]
        others = [test for test in tests if test not in system and test not in compute]
        if not system:
            if self.compile("the tests", tests):
                self.ctest("others", tests, self.jobs)
            return
        if not self.compile("the programs", system):
            return
        log_path = self.build / "test-background.txt"
        with log_path.open("w", encoding="utf-8") as log, ThreadPoolExecutor(1) as background:
            built = background.submit(self.compile, "the tests", tests, log)
            computed = background.submit(lambda: self.ctest("compute", compute, self.jobs, log) if built.result() else None)
            self.ctest("system", system, labs)
            if not built.done():
                print(f"\nWaiting for the build of the other tests. Its progress is in {log_path}.", flush=True)
            if built.result():
                self.ctest("others", others, labs)
                print("\nWaiting for the simulations and the other tests that run in the background.", flush=True)
            computed.result()
        lines = log_path.read_text(encoding="utf-8", errors="replace").splitlines()
        print("\n".join(line for line in lines if not re.match(r"\[[^]]*\] (Building|Linking)", line)))


def select(tests: list[Test], options: argparse.Namespace) -> list[Test]:
    levels = read_levels()
    wanted = LEVELS if options.only else ("user", "ci") if options.level == "ci" or options.module else (options.level,)
    return [test for test in tests if level_of(test, levels) in wanted and re.search(options.only, test.name)
            and (not options.module or belongs_to(test, options.module))
            and (not options.label or any(map(test.has_label, options.label)))]


def report(run: Run) -> int:
    print()
    for status in ("skipped", "failed"):
        for result in sorted((one for one in run.results if one.status == status), key=lambda one: one.name):
            print(f"{status.upper()} {result.name}" + (f": {result.detail}" if result.detail else ""))
    statuses = [result.status for result in run.results]
    summary = ", ".join(f"{statuses.count(status)} {status}" for status in ("passed", "failed", "skipped"))
    (run.build / "test-summary.txt").write_text(summary + "\n", encoding="utf-8")
    (run.build / "test-times.txt").write_text("".join(f"{seconds:.0f} {name}\n" for seconds, name in run.times), encoding="utf-8")
    print(summary)
    return 1 if "failed" in statuses else 0


def regular_expression(text: str) -> str:
    try:
        return re.compile(text).pattern
    except re.error as error:
        raise argparse.ArgumentTypeError(f"'{text}' is not a regular expression: {error}") from error


def main() -> int:
    processors = len(os.sched_getaffinity(0))
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--level", choices=LEVELS, default="user")
    parser.add_argument("--only", type=regular_expression, default="")
    parser.add_argument("--module")
    parser.add_argument("--label", action="append")
    parser.add_argument("--jobs", type=int, default=processors)
    parser.add_argument("--labs", type=int, default=min(3 * processors, 8))
    parser.add_argument("--allowed-skips", type=Path)
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--build-only", action="store_true")
    options = parser.parse_args()
    build = options.build.resolve()

    # A changed CMakeLists.txt can add or remove tests.
    if (build / "build.ninja").exists() and subprocess.run(["ninja", "--quiet", "-C", build, "build.ninja"], check=False).returncode != 0:
        return 1
    declared = list(read_tests(build))
    if options.list:
        levels = read_levels()
        print("\n".join(sorted(f"{level_of(test, levels):4}  {test.name}" for test in declared)))
        return 0
    tests = select(declared, options)
    run = Run(build, options.jobs, read_allowed_skips(options.allowed_skips) if options.allowed_skips else None)
    if options.only or options.module:
        run.use_own_programs(tests)
    if not tests:
        run.results.append(Result("the selection", "failed", "no test matches. 'make test-list' lists the tests, and a module is "
                                  "a directory such as resmgr/controller"))
    elif options.build_only:
        return 0 if run.compile("the tests", tests) else 1
    else:
        run.run_all(tests, options.labs)
        save_durations(build, run.durations)
    return report(run)


if __name__ == "__main__":
    sys.exit(main())
