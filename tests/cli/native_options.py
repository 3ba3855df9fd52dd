"""Checks that no native `relevo` command ignores an option. pcs_options.py checks the commands of the pcs manual.

usage: native_options.py BIN

The commands and their options come from the tables behind shell completion and --help. Every command line ends with
--help, so the options are parsed but the command does not run. A check of the source then confirms that the module
of each command reads exactly the options that it declares.
"""
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

RELEVO = Path(sys.argv[1]).resolve() / "relevo"
SOURCES = Path(__file__).resolve().parents[2] / "cli"
# Users expect these options everywhere, so a command without them must refuse them.
COMMON_OPTIONS = {"--plan", "--json", "--force", "--wait", "--file", "--no-such-option"}
HELP_LINE = re.compile(r"^  (-[\w-]+(?:, -[\w-]+)*)(\[=\S*\]| \[?[A-Z][^ a-z]*(?= ))? +(.*)", re.M)
# The groups are the synopsis and the start of the help, as in `{"--json", "Print JSON"}`.
DECLARATION = re.compile(r'(?:\{|_option\()\s*"(-[^"]*)",\s*((?:"[A-Z][a-z]+[ ;,][^"]*"\s*)+|[\w.]*help)')
READ = re.compile(r'\b(?:args|parsed)\.(?:has|values?|number)\("([\w-]+)"')


def ask_for_help(*words: str, **variables: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run([RELEVO, *words, "--help"], env=os.environ | variables, text=True, capture_output=True,
                          stdin=subprocess.DEVNULL, timeout=60, check=False)


def native_commands(*command: str) -> Iterator[tuple[tuple[str, ...], str]]:
    """Yields each command that has its own option table, with the help lines of its options."""
    names = ask_for_help(*command, RELEVO_LIST_FOR_COMPLETION="1").stdout.splitlines()
    if all(re.fullmatch(r"[a-z][a-z-]*", name) for name in names):
        for name in names:
            yield from native_commands(*command, name)
    elif found := re.match(r"Usage: (?:relevo|pcs) ((?:[a-z][a-z-]* )*).*?\nOptions:\n(.*)", ask_for_help(*command).stdout, re.S):
        # `relevo import --help` describes its only subcommand.
        yield max(command, tuple(found[1].split()), key=len), found[2]


def parser_mistakes(command: tuple[str, ...], help_lines: str) -> Iterator[str]:
    options = {name: (value, text) for names, value, text in HELP_LINE.findall(help_lines) for name in names.split(", ")}
    for name in sorted(COMMON_OPTIONS - options.keys()):
        done = ask_for_help(*command, name)
        if done.returncode == 0 or name not in done.stderr:
            yield f"{name} is neither listed nor refused"
    for name, (value, text) in options.items():
        if text.startswith("Ignored") and "has no effect" not in ask_for_help(*command, name).stderr:
            yield f"{name} is ignored without a warning"
        if name.startswith("--") and name != "--help" and value in ("", " N") and ask_for_help(*command, f"{name}=x").returncode == 0:
            yield f"{name} accepts a value that it cannot use"


def is_completed(command: tuple[str, ...]) -> bool:
    """Returns whether shell completion offers the last word of a command."""
    line = " ".join(("relevo", *command))
    done = subprocess.run([RELEVO, "complete"], env=os.environ | {"COMP_LINE": line}, text=True, capture_output=True, timeout=60, check=False)
    return command[-1] in done.stdout.split()


def key_of(synopsis: str) -> str:
    """Returns the first long name of an option, or else its letter."""
    found = re.search(r"--([\w-]+)", synopsis)
    return found[1] if found else synopsis[1]


def source_mistakes() -> Iterator[str]:
    """Compares the options that each module declares with those that it reads. An option may also just name the default."""
    for module in sorted({path.parent for path in SOURCES.rglob("*.cpp")}):
        code = "".join(path.read_text(encoding="utf-8") for path in sorted(module.glob("*.[ch]pp")))
        if not re.search(r"\bUsage[ (]", code) or module.name == "support":
            continue
        declared = {key_of(synopsis): text for synopsis, text in DECLARATION.findall(code)} | ({"root": ""} if "root_option" in code else {})
        read = set(READ.findall(code))
        yield from (f"{module.name} reads the undeclared option {key}" for key in sorted(read - declared.keys()))
        for key, text in declared.items():
            if key not in read and not text.startswith(('"Ignored', "unused")) and "(default)" not in text:
                yield f"{module.name} never reads its option {key}"


def main() -> int:
    commands = list(native_commands())
    mistakes = [f"{' '.join(command)}: {mistake}" for command, lines in commands for mistake in parser_mistakes(command, lines)]
    # `relevo import` has no table: `keepalived` is its first operand.
    mistakes += [f"{' '.join(command)} is not completed" for command, _ in commands if command[0] != "import" and not is_completed(command)]
    mistakes += source_mistakes()
    for mistake in mistakes:
        print(f"FAIL {mistake}")
    print(f"{len(commands)} commands, {len(mistakes)} mistakes")
    return int(bool(mistakes) or len(commands) < 50)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        os.environ["RELEVO_ROOT"] = directory
        sys.exit(main())
