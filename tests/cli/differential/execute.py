"""Runs a command line on fresh copies of the test files, and describes its result.

As a program, this runs the installed peers. It reads a JSON list of [CIB, LINE] and prints one JSON result per line.
"""
import atexit
import contextlib
import difflib
import importlib
import json
import os
import re
import runpy
import shlex
import shutil
import signal
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
from collections.abc import Callable
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from canonical_cib import canonical  # noqa: E402

TIMEOUT_SECONDS = 120
# The values of these attributes depend on the clock or identify the program.
VOLATILE = re.compile(r' (last-granted|last-rc-change|crm-debug-origin)="[^"]*"')
# Runs a command in a directory, appends its output to the file "output" there, and returns its exit code.
Runner = Callable[[list[str], Path, dict[str, str]], int]


def run_program(words: list[str], directory: Path, environment: dict[str, str]) -> int:
    with open(directory / "output", "ab") as output:
        return subprocess.run(["timeout", str(TIMEOUT_SECONDS), *words], cwd=directory, env=environment, stdin=subprocess.DEVNULL,
                              stdout=output, stderr=output, check=False).returncode


def run_peer(words: list[str], directory: Path, environment: dict[str, str]) -> int:
    """Runs pcs in a fork of this process, because it spends most of its time on imports."""
    if words[0] != "pcs":
        return run_program(words, directory, environment)
    importlib.import_module("pcs.app")
    if child := os.fork():
        return os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    signal.alarm(TIMEOUT_SECONDS)
    os.chdir(directory)
    os.environ.update(environment)
    for descriptor in (1, 2):
        os.dup2(os.open("output", os.O_WRONLY | os.O_APPEND | os.O_CREAT), descriptor)
    sys.argv, code = words, 0
    try:
        runpy.run_path("/usr/sbin/pcs", run_name="__main__")
    except SystemExit as stop:
        code = stop.code if isinstance(stop.code, int) else int(stop.code is not None)
    except Exception as error:
        print(repr(error))
        code = 1
    atexit._run_exitfuncs()
    sys.stdout.flush()
    os._exit(code)


def corosync_settings(text: str) -> list[str]:
    """Returns the sorted settings of a corosync.conf, each with the path of its section."""
    path: list[str] = []
    sections: list[str] = []
    settings = []
    for line in map(str.strip, text.splitlines()):
        if line.endswith("{"):
            sections.append(line[:-1].strip())
            path.append(f"{sections[-1]}{sections.count(sections[-1])}")
        elif line == "}":
            path = path[:-1]
        elif line and not line.startswith("#"):
            settings.append(".".join([*path, re.sub(r"(cluster_uuid).*", r"\1", line)]))
    return sorted(settings)


def state_of(directory: Path) -> list[str]:
    lines = ["the CIB is unreadable"]
    with contextlib.suppress(OSError, ElementTree.ParseError):
        text = (directory / "cib.xml").read_text(encoding="utf-8", errors="replace")
        lines = [VOLATILE.sub("", line).replace("\n", "\\n") for line in canonical(text) + canonical(text, "status")]
    return lines + corosync_settings((directory / "corosync.conf").read_text(encoding="utf-8"))


def execute(cib: str, line: str, directory: Path, search_path: str, runner: Runner) -> tuple[list[str], str]:
    """Returns the exit codes followed by the changes to the files, and the output. The directory must not exist."""
    shutil.copytree(HERE / "files", directory)
    shutil.copy(directory / cib if cib else HERE.parent / "against_pcs/base.xml", directory / "cib.xml")
    before, codes = state_of(directory), []
    for command in line.split(" ;; "):
        words = shlex.split(command)
        environment = {"PATH": search_path, "LC_ALL": "C", "TZ": "UTC", "USER": "root",
                       **dict.fromkeys(["HOME", "RELEVO_ROOT", "CIB_shadow_dir"], str(directory))}
        if words[0] != "pcs":
            environment["CIB_file"] = str(directory / "cib.xml")
        elif "--corosync_conf" not in command:
            words[1:1] = ["-f", "cib.xml"]
        codes.append(str(runner(words, directory, environment)))
    changes = [change for change in difflib.unified_diff(before, state_of(directory), n=0, lineterm="")][2:]
    output = (directory / "output").read_text(encoding="utf-8", errors="replace")
    shutil.rmtree(directory)
    return ["exit " + " ".join(codes), *changes], output


if __name__ == "__main__":
    for case_cib, case_line in json.load(sys.stdin):
        print(json.dumps(execute(case_cib, case_line, Path("/run/case"), "/usr/sbin:/usr/bin", run_peer)), flush=True)
