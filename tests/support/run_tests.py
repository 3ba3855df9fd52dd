"""Runs ctest and ends with the line "N passed, N failed, N skipped". Exits with 1 if a test failed.

usage: run_tests.py BUILD [--allowed-skips FILE] [-- CTEST_OPTION...]

A test reports a skip by printing "skipped: REASON" and exiting with 77. The rules keep the counts honest:
- A test that prints such a line counts as skipped even if it exits with 0.
- A skip without a reason counts as failed, and so does a test that ctest could not start.
- With --allowed-skips, a skip counts as failed unless the file allows each of its reasons.
The last line is also written to BUILD/test-summary.txt.
"""
import argparse
import dataclasses
import fnmatch
import re
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
from pathlib import Path

SKIP_LINE = re.compile(r"^\s*skipped: *(\S.*)$", re.MULTILINE | re.IGNORECASE)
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


def run_ctest(build: Path, options: list[str], allowed: list[tuple[str, str]] | None) -> list[Result]:
    report = build.resolve() / "test-results.xml"
    report.unlink(missing_ok=True)
    command = ["ctest", "--test-dir", str(build), "-j2", "--output-on-failure", "--no-tests=error",
               "--output-junit", str(report), "--test-output-size-passed", str(OUTPUT_LIMIT), *options]
    exit_code = subprocess.run(command, check=False).returncode
    try:
        results = [classify(case, allowed) for case in ElementTree.parse(report).iter("testcase")]
    except (OSError, ElementTree.ParseError) as error:
        return [Result("ctest", "failed", f"cannot read its report: {error}")]
    if exit_code != 0 and not any(result.status == "failed" for result in results):
        results.append(Result("ctest", "failed", f"exit code {exit_code}"))
    return results


def main() -> int:
    split = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--allowed-skips", type=Path)
    arguments = parser.parse_args(sys.argv[1:split])
    allowed = read_allowed_skips(arguments.allowed_skips) if arguments.allowed_skips else None

    results = run_ctest(arguments.build, sys.argv[split + 1:], allowed)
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
