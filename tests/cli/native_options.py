"""Checks that no native `relevo` command ignores an option. pcs_options.py checks the commands of the pcs manual.

usage: native_options.py BIN

The commands and their options come from the tables behind shell completion and --help. Every command line ends with
--help, so the options are parsed but the command does not run. A check of the source then confirms that some code
uses the variable of each option.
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
# A call such as `options.flag("--json", "Print JSON", as_json)`. The groups are the names, the help and the variable.
BINDING = re.compile(r'\.(?:flag|values?|number)\(\s*"(-[^"]*)",((?:\s*"(?:[^"\\]|\\.)*",?)+(?:\s*\w+_help,)?|\s*\w+,)\s*([\w.]+)')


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


def is_used(variable: str, following_code: str, other_code: str) -> bool:
    """Looks for a local variable in the rest of its function, and for a member of a struct in all files."""
    if "." in variable:
        return bool(re.search(rf"[.>]{variable.split('.')[-1]}\b", other_code))
    function = re.sub(r'"(?:[^"\\]|\\.)*"', "", following_code.split("\n}\n")[0])
    return bool(re.search(rf"\b{variable}\b", function))


def bindings() -> Iterator[tuple[str, bool]]:
    """Yields each option in the source, and whether it has an effect. An option may also just name the default."""
    sources = {path: path.read_text(encoding="utf-8") for path in sorted(SOURCES.rglob("*.[ch]pp"))}
    other_code = BINDING.sub("", "".join(sources.values()))
    for path, code in sources.items():
        for found in BINDING.finditer(code):
            names, text, variable = found.groups()
            # A helper can bind a member of its struct, or a reference parameter. Its callers use the value.
            if path.suffix == ".hpp" or f"& {variable})" in code[:found.start()].split("\n}\n")[-1]:
                variable = "caller." + variable
            yield f"{path.relative_to(SOURCES)}: {names}", "(default)" in text or is_used(variable, code[found.end():], other_code)


def main() -> int:
    commands, options = list(native_commands()), list(bindings())
    mistakes = [f"{' '.join(command)}: {mistake}" for command, lines in commands for mistake in parser_mistakes(command, lines)]
    # `relevo import` has no table: `keepalived` is its first operand.
    mistakes += [f"{' '.join(command)} is not completed" for command, _ in commands if command[0] != "import" and not is_completed(command)]
    mistakes += [f"{option} sets a variable that no code uses" for option, has_effect in options if not has_effect]
    for mistake in mistakes:
        print(f"FAIL {mistake}")
    print(f"{len(commands)} commands, {len(options)} options, {len(mistakes)} mistakes")
    return int(bool(mistakes) or len(commands) < 50 or len(options) < 100)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        os.environ["RELEVO_ROOT"] = directory
        sys.exit(main())
