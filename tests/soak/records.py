"""Reads and writes what the repository records about the steps: durations.txt and passed_inputs.txt."""
import hashlib
import os
import subprocess
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from schedule import Step

DURATIONS, PASSED_INPUTS = "tests/soak/durations.txt", "tests/soak/passed_inputs.txt"
ESTIMATED, MEASURED = "estimated", "measured"


class Duration(NamedTuple):
    seconds: int
    basis: str  # ESTIMATED or MEASURED


def git(source: Path, *words: str) -> bytes:
    return subprocess.run(["git", *words], cwd=source, capture_output=True, check=True).stdout


def files_of(source: Path, pathspecs: Iterable[str]) -> list[str]:
    """Returns the matching files, including those that are not committed yet."""
    names = git(source, "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *pathspecs).split(b"\0")[:-1]
    return sorted({name for name in map(os.fsdecode, names) if (source / name).is_file()})


def digest_of(source: Path, pathspecs: Iterable[str], text: str = "") -> str:
    """Returns a digest of the text and of the matching files. It is empty outside a Git checkout, where nothing counts as unchanged."""
    if not (source / ".git").exists():
        return ""
    digest = hashlib.sha256(text.encode())
    for name in files_of(source, pathspecs):
        digest.update(os.fsencode(name) + b"\0" + hashlib.sha256((source / name).read_bytes()).digest())
    return digest.hexdigest()[:20]


def digest_of_inputs(step: Step, source: Path) -> str:
    """The digest is the same in every clone, and changes with the step's command. It is empty for a step without inputs."""
    return digest_of(source, step.inputs, step.command) if step.inputs else ""


def read_lines(path: Path) -> list[str]:
    return path.read_text(encoding="utf-8").splitlines() if path.exists() else []


def read_table(path: Path) -> dict[str, list[str]]:
    """Returns the other columns of each line, by the name of its step."""
    return {name: columns for name, *columns in (line.split() for line in read_lines(path) if line.strip() and not line.startswith("#"))}


def update_table(path: Path, changes: dict[str, list[str]], steps: list[Step]) -> None:
    """Keeps the comments, and drops the lines of steps that no longer exist."""
    rows, names = read_table(path) | changes, sorted(step.name for step in steps)
    comments = [line for line in read_lines(path) if line.startswith("#")]
    lines = [f"{name:44} {rows[name][0]:>5}  {rows[name][1]}" for name in names if name in rows]
    path.write_text("\n".join([*comments, *lines, ""]), encoding="utf-8")


def read_durations(source: Path) -> dict[str, Duration]:
    return {name: Duration(int(seconds), basis) for name, (seconds, basis) in read_table(source / DURATIONS).items()}


def seconds_of(durations: dict[str, Duration]) -> dict[str, int]:
    return {name: duration.seconds for name, duration in durations.items()}
