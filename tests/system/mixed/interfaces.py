"""Runs the same cluster on the last two releases and on this build, and compares what programs can read.

recorder.py records the exit statuses, JSON, exports, metrics and API responses of one cluster. interface_differences.txt must
give the reason for each difference, and must not list one that no longer exists. Of the older release, only the facts that
this build lacks count, because the additions of the newer release were compared before it was published.

usage: interfaces.py resources|services
"""
import fnmatch
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from labkit import BIN, expect, main
from releases import LEVELS, Programs, today
from skips import need_program

HERE = Path(__file__).resolve().parent
DIFFERENCES = HERE / "interface_differences.txt"


def record(scenario: str, trees: list[str]) -> list[set[str]]:
    """Runs one cluster for each tree of programs, all at the same time. Returns the facts of each."""
    with tempfile.TemporaryDirectory() as scratch:
        paths = [Path(scratch, str(number)) for number in range(len(trees))]
        # A lab with systemd installs the units of this source tree, so only this build can create it.
        recorders = [subprocess.Popen([sys.executable, "-B", HERE / "recorder.py", scenario, tree, path],
                                      env={**os.environ, "RELEVO_BIN": BIN if scenario == "services" else f"{tree}/bin"})
                     for tree, path in zip(trees, paths)]
        try:
            statuses = [recorder.wait() for recorder in recorders]
        finally:
            for recorder in recorders:
                recorder.terminate()
                recorder.wait()
        expect(not any(statuses), f"all clusters ran to their end, with the exit statuses {statuses}")
        return [set(json.loads(path.read_text(encoding="utf-8"))) for path in paths]


def listed_patterns(scenario: str) -> list[str]:
    """Returns the patterns of a scenario. Each is indented below its reason."""
    patterns, has_reason, section = [], False, ""
    for line in DIFFERENCES.read_text(encoding="utf-8").splitlines():
        if line.startswith("["):
            section, has_reason = line.strip("[]"), False
        elif line.startswith(" "):
            assert has_reason, f"{DIFFERENCES.name}: '{line.strip()}' has no reason above it"
            patterns += [line.strip()] if scenario in section.split() else []
        else:
            has_reason = bool(line) and not line.startswith("#")
    return patterns


def matches(difference: str, pattern: str) -> bool:
    return fnmatch.fnmatchcase(difference, pattern.replace("[", "[[]"))


def test() -> None:
    need_program("curl", "curl")
    scenario = sys.argv[1]
    if scenario == "services":
        need_program("nginx", "nginx")
        need_program("systemctl", "systemd")
        need_program("/usr/lib/ocf/resource.d/heartbeat/Delay", "resource-agents")
    with Programs(list(LEVELS)[-2]) as older_release, Programs(list(LEVELS)[-1]) as last_release:
        older, last, new = record(scenario, [older_release.top, last_release.top, today()])
    differences = sorted([*(f"- {fact}" for fact in last - new), *(f"+ {fact}" for fact in new - last - older),
                          *(f"< {fact}" for fact in older - last - new)], key=lambda line: line[2:])
    patterns = listed_patterns(scenario)
    unlisted = [line for line in differences if not any(matches(line, pattern) for pattern in patterns)]
    obsolete = [pattern for pattern in patterns if not any(matches(line, pattern) for line in differences)]
    print(f"{len(older)} and {len(last)} facts of the releases, {len(new)} of this build, {len(differences)} differences", *unlisted, sep="\n")
    expect(not unlisted, f"{DIFFERENCES.name} gives the reason for each difference")
    expect(not obsolete, f"each listed difference still exists {obsolete or ''}")


main(test)
