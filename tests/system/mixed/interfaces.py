"""Runs the same cluster on the last release and on this build, and compares what programs can read.

recorder.py records the exit statuses, JSON, exports, metrics and API responses of one cluster. interface_differences.txt must
give the reason for each difference, and must not list one that no longer exists.
"""
import fnmatch
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from labkit import BIN, expect, main
from releases import RELEASE, Programs
from skips import need_program

HERE = Path(__file__).resolve().parent
DIFFERENCES = HERE / "interface_differences.txt"


def record(directories: list[str]) -> list[set[str]]:
    """Runs one cluster for each directory of programs, all at the same time. Returns the facts of each."""
    with tempfile.TemporaryDirectory() as scratch:
        paths = [Path(scratch, str(number)) for number in range(len(directories))]
        recorders = [subprocess.Popen([sys.executable, "-B", HERE / "recorder.py", path], env={**os.environ, "RELEVO_BIN": directory})
                     for directory, path in zip(directories, paths)]
        try:
            statuses = [recorder.wait() for recorder in recorders]
        finally:
            for recorder in recorders:
                recorder.terminate()
                recorder.wait()
        expect(not any(statuses), f"both clusters ran to their end, with the exit statuses {statuses}")
        return [set(json.loads(path.read_text(encoding="utf-8"))) for path in paths]


def listed_patterns() -> list[str]:
    """Returns the patterns of the list. Each is indented below its reason."""
    patterns, has_reason = [], False
    for line in DIFFERENCES.read_text(encoding="utf-8").splitlines():
        if line.startswith(" "):
            assert has_reason, f"{DIFFERENCES.name}: '{line.strip()}' has no reason above it"
            patterns.append(line.strip())
        else:
            has_reason = bool(line) and not line.startswith("#")
    return patterns


def matches(difference: str, pattern: str) -> bool:
    return fnmatch.fnmatchcase(difference, pattern.replace("[", "[[]"))


def test() -> None:
    need_program("curl", "curl")
    with Programs() as release:
        old, new = record([f"{release.top}/bin", BIN])
    differences = sorted([*(f"- {fact}" for fact in old - new), *(f"+ {fact}" for fact in new - old)], key=lambda line: line[2:])
    patterns = listed_patterns()
    unlisted = [line for line in differences if not any(matches(line, pattern) for pattern in patterns)]
    obsolete = [pattern for pattern in patterns if not any(matches(line, pattern) for line in differences)]
    print(f"{len(old)} facts of release {RELEASE}, {len(new)} of this build, {len(differences)} differences", *unlisted, sep="\n")
    expect(not unlisted, f"{DIFFERENCES.name} gives the reason for each difference")
    expect(not obsolete, f"each listed difference still exists {obsolete or ''}")


main(test)
