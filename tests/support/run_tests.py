"""Runs ctest and ends with the line "N passed, N failed, N skipped". Exits with 1 if a test failed.

usage: run_tests.py BUILD [--allowed-skips FILE] [-- CTEST_OPTION...]

A test reports a skip by printing "skipped: REASON" and exiting with 77. The rules keep the counts honest:
- A test that prints such a line counts as skipped even if it exits with 0.
- A skip without a reason counts as failed, and so does a test that ctest could not start.
- With --allowed-skips, a skip counts as failed unless the file allows each of its reasons.
Tests with the label "compute" only need processor time. They run beside the others, which mostly wait, at the lowest priority.
The last line is also written to BUILD/test-summary.txt.
"""
import argparse
import dataclasses
import fnmatch
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree
from pathlib import Path

SKIP_LINE = re.compile(r"^\s*skipped: *(\S.*)$", re.MULTILINE | re.IGNORECASE)
REPORT = "test-results.xml"
OUTPUT_LIMIT = 4_000_000  # ctest shortens the output of a passed test, which could hide a skip line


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


def ctest_command(directory: Path, options: list[str]) -> list[str]:
    """Returns the command that runs the tests of a directory. Removes the report of an earlier run."""
    (directory / REPORT).unlink(missing_ok=True)
    return ["ctest", "--test-dir", str(directory), "-j2", "--output-on-failure", "--output-junit", str(directory / REPORT),
            "--test-output-size-passed", str(OUTPUT_LIMIT), *options]


def read_report(directory: Path, exit_code: int, allowed: list[tuple[str, str]] | None) -> list[Result]:
    try:
        results = [classify(case, allowed) for case in ElementTree.parse(directory / REPORT).iter("testcase")]
    except (OSError, ElementTree.ParseError) as error:
        return [Result("ctest", "failed", f"cannot read its report: {error}")]
    if exit_code != 0 and not any(result.status == "failed" for result in results):
        results.append(Result("ctest", "failed", f"exit code {exit_code}"))
    return results


def run_ctest(build: Path, options: list[str], allowed: list[tuple[str, str]] | None) -> list[Result]:
    # Two ctest processes must not share a directory, because each keeps its logs there.
    compute = build / "compute"
    compute.mkdir(exist_ok=True)
    (compute / "CTestTestfile.cmake").write_text(f"subdirs([==[{build}]==])\n", encoding="utf-8")
    when_idle = [sys.executable, str(Path(__file__).with_name("when_idle.py"))]
    with tempfile.TemporaryFile("w+", errors="replace") as output, subprocess.Popen(
            [*when_idle, *ctest_command(compute, ["-L", "^compute$", *options])], stdout=output, stderr=output) as background:
        exit_code = subprocess.run(ctest_command(build, ["-LE", "^compute$", *options]), check=False).returncode
        print("\nWaiting for the simulations and the other tests that run in the background.", flush=True)
        computed = read_report(compute, background.wait(), allowed)
        if computed:
            output.seek(0)
            print(output.read(), end="")
    return read_report(build, exit_code, allowed) + computed or [Result("ctest", "failed", "no test matches")]


def main() -> int:
    split = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--allowed-skips", type=Path)
    arguments = parser.parse_args(sys.argv[1:split])
    allowed = read_allowed_skips(arguments.allowed_skips) if arguments.allowed_skips else None

    results = run_ctest(arguments.build.resolve(), sys.argv[split + 1:], allowed)
    print()
    for status in ("skipped", "failed"):
        for result in sorted((one for one in results if one.status == status), key=lambda one: one.name):
            print(f"{status.upper()} {result.name}" + (f": {result.detail}" if result.detail else ""))
    statuses = [result.status for result in results]
    summary = ", ".join(f"{statuses.count(status)} {status}" for status in ("passed", "failed", "skipped"))
    (arguments.build / "test-summary.txt").write_text(summary + "\n", encoding="utf-8")
    print(summary)
    return 1 if "failed" in statuses else 0


if __name__ == "__main__":
    sys.exit(main())
