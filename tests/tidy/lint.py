"""Runs the formatter and the linters. Exits with 1 if one of them has a finding.

usage: lint.py BUILD [--only TOOL]... [--jobs N] [--fix] [PATH...]

clang-format and clang-tidy check every C++ file that was added after release 6fc7e33, including tests.
pyflakes, mypy and shellcheck check every Python file and shell script that was added after release 00b17e40.
PATH limits the checks to files below it. --fix only formats the C++ files.

A clean result is cached under a hash of the tool, its options and the content of its inputs. The cache is in
~/.cache/relevo-lint, or in RELEVO_LINT_CACHE. It is shared by all checkouts and can be deleted at any time.
"""
import argparse
import dataclasses
import functools
import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

CPP_BASELINE, SCRIPT_BASELINE = "6fc7e33", "00b17e40"
# The programs of each tool, in order of preference. Other versions of clang-format give a different layout.
# clang-tidy 22 is the first version that does not search system headers, which makes it several times faster.
PROGRAMS = {"clang-format": ["clang-format-19"], "pyflakes": ["pyflakes3", "pyflakes"], "shellcheck": ["shellcheck"],
            "mypy": ["mypy"], "clang-tidy": ["clang-tidy-22"]}
# Tests are written to be read. An extra copy or a product of small constants does no harm there.
NOT_FOR_TESTS = ("performance-inefficient-string-concatenation", "performance-inefficient-vector-operation",
                 "performance-unnecessary-value-param", "bugprone-implicit-widening-of-multiplication-result")
CACHE = Path(os.environ.get("RELEVO_LINT_CACHE") or Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "relevo-lint")
INCLUDE = re.compile(r'^\s*#\s*include\s*[<"]([^>"]+)', re.MULTILINE)


@dataclasses.dataclass
class Check:
    """One run of a tool."""
    tool: str
    arguments: list[str]
    inputs: list[str]  # the files whose content decides the result
    unit: str = ""  # for clang-tidy: the text of a translation unit, whose file replaces "UNIT" in the arguments


def git(*arguments: str) -> list[str]:
    done = subprocess.run(["git", *arguments], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"lint needs a git checkout with its full history, but 'git {' '.join(arguments)}' failed: {done.stderr.strip()}")
    return done.stdout.splitlines()


def added_since(commit: str) -> set[str]:
    """Returns the files that are new since a commit, committed or not. A renamed file is not new.

    Renames since release 00b17e40 are followed one commit at a time, because later edits make a file less similar to its
    old version.
    """
    old = set(git("ls-tree", "-r", "--name-only", SCRIPT_BASELINE))
    old -= set(git("diff", "--name-only", "--find-renames", "-l0", "--diff-filter=A", commit, SCRIPT_BASELINE))
    renames = ("--name-status", "--find-renames=35%", "-l0", "--diff-filter=R")
    for line in git("log", "--reverse", "--format=", *renames, f"{SCRIPT_BASELINE}..HEAD") + git("diff", *renames, "HEAD"):
        _, source, target = line.split("\t")
        if source in old:
            old.remove(source)
            old.add(target)
    return set(git("ls-files", "--cached", "--others", "--exclude-standard")) - old


@functools.cache
def program(tool: str) -> str:
    for name in PROGRAMS[tool]:
        if shutil.which(name):
            return name
    sys.exit(f"cannot run {tool}: {PROGRAMS[tool][0]} is not installed. Run 'make deps-lint' as root.")


@functools.cache
def version(tool: str) -> str:
    return subprocess.run([program(tool), "--version"], capture_output=True, text=True, check=True).stdout


@functools.cache
def standard_library() -> str:
    """Returns the flag that makes clang-tidy read the C++ library of the GCC in PATH, and not the distribution's older one."""
    libgcc = subprocess.run(["g++", "-print-libgcc-file-name"], capture_output=True, text=True, check=True).stdout
    return f"--gcc-install-dir={os.path.dirname(libgcc)}"


@functools.cache
def content_hash(path: str) -> str:
    return hashlib.sha256(Path(path).read_bytes()).hexdigest()


@functools.cache
def direct_includes(path: str) -> list[str]:
    names = INCLUDE.findall(Path(path).read_text(encoding="utf-8", errors="replace"))
    candidates = (os.path.normpath(os.path.join(base, name)) for name in names for base in ("", os.path.dirname(path), "/usr/include"))
    return [candidate for candidate in candidates if os.path.isfile(candidate)]


def with_includes(paths: Iterable[str]) -> set[str]:
    """Returns the files, the project headers that they reach, and the system headers that any of these names."""
    found, waiting = set(), list(paths)
    while waiting:
        path = waiting.pop()
        if path not in found:
            found.add(path)
            waiting += [] if os.path.isabs(path) else direct_includes(path)
    return found


def translation_units(build: Path) -> Iterator[tuple[list[str], list[str]]]:
    """Yields the sources and the compiler flags of each compile command. A unity batch has several sources."""
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        file = Path(entry["directory"], entry["file"])
        if file.name.startswith("cmake_pch."):
            continue
        sources = INCLUDE.findall(file.read_text(encoding="utf-8")) if file.parent.name == "Unity" else [str(file)]
        words = shlex.split(entry["command"])
        # Without the precompiled headers, a missing #include is an error.
        if "-include" in words and words[words.index("-include") + 1].endswith("cmake_pch.hxx"):
            del words[words.index("-include"):words.index("-include") + 2]
        flags = [word for word in words[1:words.index("-o")] if not word.startswith(("-W", "-O", "-g", "-f", "--param"))]
        yield [os.path.relpath(source) for source in sources], [flag for flag in flags if "_FORTIFY_SOURCE" not in flag]


def clang_tidy_checks(build: Path, files: list[str]) -> Iterator[Check]:
    """Checks the files of a unity batch together, because most of the time goes into the headers that they share."""
    def check(sources: list[str], flags: list[str]) -> Check:
        inputs = with_includes(sources)
        reported = sorted(inputs.intersection(files))
        unchecked.difference_update(reported)
        line_filter = json.dumps([{"name": f"/{name}"} for name in reported])
        arguments = ["--quiet", "--config-file=.clang-tidy", "--header-filter=.*", f"--line-filter={line_filter}", "UNIT", "--", *flags, standard_library()]
        if all(source.startswith("tests/") for source in sources):
            arguments.insert(0, "--checks=" + ",".join(f"-{name}" for name in NOT_FOR_TESTS))
        return Check("clang-tidy", arguments, [".clang-tidy", *sorted(inputs)], "".join(f'#include "{source}"\n' for source in sources))

    # The Catch2 3 shim compiles only where that version is installed.
    unchecked = {name for name in files if not name.startswith("tests/support/catch2_v3/")}
    units = list(translation_units(build))
    for sources, flags in units:
        if wanted := [source for source in sources if source in unchecked]:
            yield check(wanted, flags)
    # What remains are headers that only older sources include, and sources that this configuration does not compile.
    for sources, flags in units:
        if unchecked and (wanted := sorted(with_includes(filter(os.path.isfile, sources)) & unchecked)):
            yield check(wanted, flags)
    for name in sorted(unchecked):
        yield check([name], ["-std=c++23", f"-I{os.getcwd()}", f"-I{build.resolve()}/generated"])


def is_shell_script(path: str) -> bool:
    with open(path, "rb") as file:
        return path.endswith(".sh") or re.match(rb"#!.*[/ ](ba)?sh\b", file.readline(200)) is not None


def mypy_checks(files: list[str]) -> Iterator[Check]:
    """Checks each directory alone, because test directories have modules with the same names."""
    for directory in sorted({os.path.dirname(name) for name in files}):
        imported = sorted(str(path) for base in {directory, "tests/support"} for path in Path(base).glob("*.py"))
        yield Check("mypy", ["--config-file=tests/tidy/mypy.ini", "--cache-dir", "OWN_CACHE",
                             *(name for name in files if os.path.dirname(name) == directory)], ["tests/tidy/mypy.ini", *imported])


def run(check: Check) -> tuple[str, str]:
    """Returns "cached", "clean" or "failed", and the findings."""
    key = json.dumps([version(check.tool), check.arguments, check.unit, [(name, content_hash(name)) for name in check.inputs]])
    stamp = CACHE / hashlib.sha256(key.replace(os.getcwd(), ".").encode()).hexdigest()
    if stamp.exists():
        return "cached", ""
    with tempfile.NamedTemporaryFile("w", suffix=".cpp") as unit:
        unit.write(check.unit)
        unit.flush()
        # mypy crashes if another run writes to its cache, so each thread has its own.
        paths = {"UNIT": unit.name, "OWN_CACHE": str(CACHE / threading.current_thread().name)}
        command = [program(check.tool), *(paths.get(word, word) for word in check.arguments)]
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    if done.returncode != 0:
        return "failed", done.stdout or f"{check.tool} exited with {done.returncode}\n"
    if all(content_hash.__wrapped__(name) == content_hash(name) for name in check.inputs):  # not edited during the run
        stamp.touch()
    return "clean", ""


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("paths", nargs="*")
    parser.add_argument("--only", action="append", choices=list(PROGRAMS))
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--fix", action="store_true")
    options = parser.parse_intermixed_args()

    files = [name for name in git("ls-files", "--cached", "--others", "--exclude-standard")
             if os.path.isfile(name) and name.startswith(tuple(options.paths or [""])) and not name.startswith("tests/fuzz/corpus/")]
    new_scripts = sorted(added_since(SCRIPT_BASELINE).intersection(files))
    python = [name for name in new_scripts if name.endswith(".py")]
    cpp = sorted(added_since(CPP_BASELINE).intersection(name for name in files if name.endswith((".cpp", ".hpp"))))
    if options.fix:
        return subprocess.run([program("clang-format"), "-i", *cpp], check=False).returncode if cpp else 0

    checks: dict[str, Iterable[Check]] = {
        "clang-format": (Check("clang-format", ["--dry-run", "--Werror", name], [".clang-format", name]) for name in cpp),
        "pyflakes": (Check("pyflakes", [name], [name]) for name in python),
        "shellcheck": (Check("shellcheck", [name], [name]) for name in new_scripts if is_shell_script(name)),
        "mypy": mypy_checks(python),
        "clang-tidy": clang_tidy_checks(options.build, cpp),
    }
    CACHE.mkdir(parents=True, exist_ok=True)
    failed = False
    with ThreadPoolExecutor(options.jobs, thread_name_prefix="worker") as pool:
        for tool in options.only or PROGRAMS:
            outcomes = []
            for outcome, findings in pool.map(run, checks[tool]):
                outcomes.append(outcome)
                print(findings, end="", flush=True)
            print(f"{tool}: {len(outcomes)} checks, {outcomes.count('cached')} cached, {outcomes.count('failed')} with findings", flush=True)
            failed = failed or "failed" in outcomes
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
