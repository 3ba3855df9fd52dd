"""Checks that no pcs command ignores an option. The commands and options come from the usage lines of `pcs --help`.

usage: pcs_options.py BIN
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

BASE_CIB = Path(__file__).resolve().parent / "against_pcs/base.xml"
PROGRAMS = Path(sys.argv[1]).resolve() / "compat"
# Every change to the CIB implements these options, so the usage lines need not list them.
COMMON_OPTIONS = {"--plan", "--simulate", "--wait", "--json"}
UNLISTED_OPTIONS = {"--debug": "", "--request-timeout": "=5", "--autodelete": "", "--yes": ""}


def pcs(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([PROGRAMS / "pcs", *words], text=True, capture_output=True, stdin=subprocess.DEVNULL, timeout=60, check=False)


def usage_lines() -> list[str]:
    families = re.findall(r"^  ([a-z]+)  ", pcs("--help").stdout, re.MULTILINE)
    return [line.removeprefix("pcs ") for family in families for line in pcs("help", family).stdout.splitlines()
            if line.startswith(f"pcs {family}")]


def options_in(usage: str) -> dict[str, str]:
    """Returns each option, with a sample value if it needs one."""
    return {name: "=x" if value else "" for name, value in re.findall(r"(--[a-z_-]+)( [A-Za-z])?", usage)}


def shortest_command(usage: str) -> list[str]:
    """Returns the required words of a usage line. Placeholders serve as their own values."""
    replaced = 1
    while replaced:
        usage, replaced = re.subn(r"\[[^][]*\]|\.\.\.|[()]", "", usage)
    return [word.split("|")[0] for word in usage.split() if word[0] not in "|-"]


def unreported_options(usage: str, all_options: dict[str, str]) -> Iterator[str]:
    """Passes all options that the usage line lacks. Each must be refused, or cause a warning."""
    unlisted = sorted(all_options.keys() - options_in(usage).keys() - COMMON_OPTIONS)
    done = pcs("-f", "cib.xml", *shortest_command(usage), *(name + all_options[name] for name in unlisted))
    if done.returncode != 1 or Path("cib.xml").read_bytes() != BASE_CIB.read_bytes():
        yield "unsupported options do not stop the command"
    # The error ends with the usage lines of the command. It has several if it has several forms.
    yield from (f"{name} is accepted silently" for name in unlisted if name not in options_in(done.stderr))
    yield from (f"{name} is listed, but not supported" for name in options_in(usage) if name not in options_in(done.stderr))


def output_format_mistakes(usage: str) -> Iterator[str]:
    source = ["--corosync_conf", "corosync.conf"] if usage.startswith("cluster config") else ["-f", "cib.xml"]
    command = [*source, *shortest_command(usage)]
    if pcs(*command, "--output-format=nonsense").returncode != 1:
        yield "an unknown output format is accepted"
    text = pcs(*command).stdout
    for name in set(re.findall(r"--output-format ([a-z|]+)", usage)[0].split("|")) - {"text"}:
        done = pcs(*command, f"--output-format={name}")
        if done.returncode != 0 or (text and done.stdout == text):
            yield f"--output-format={name} does not work: {done.stderr}"
        elif name == "json":
            json.loads(done.stdout)


def has_own_parser(usage: str) -> bool:
    """Returns whether the command declares its options itself, as `cluster stop` does. It then refuses all others."""
    return usage.startswith("cluster") and pcs(*shortest_command(usage), "--help").stdout.startswith("Usage:")


def main() -> int:
    shutil.copy(BASE_CIB, "cib.xml")
    shutil.copy(BASE_CIB.parents[1] / "differential/files/corosync.conf", ".")
    usages = [usage for usage in usage_lines() if not has_own_parser(usage)]
    all_options = UNLISTED_OPTIONS | options_in("\n".join(usages))
    mistakes = [(usage, mistake) for usage in usages for mistake in unreported_options(usage, all_options)]
    mistakes += [(usage, mistake) for usage in usages if "--output-format" in usage for mistake in output_format_mistakes(usage)]
    for usage, mistake in mistakes:
        print(f"FAIL {' '.join(shortest_command(usage))}: {mistake}")
    print(f"{len(usages)} usage lines, {len(all_options)} options, {len(mistakes)} mistakes")
    return int(bool(mistakes) or len(usages) < 100)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        os.environ["RELEVO_ROOT"] = directory
        sys.exit(main())
