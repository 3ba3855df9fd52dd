"""Fails if a command of `relevo`, of `crm` or of a compatible tool has no entry in commands/. The help texts list the commands."""
import itertools
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from command_entries import DIRECTORY, read_entries
from labkit import BIN, RELEVO, run

SOURCE = Path(__file__).parents[3]
# The words before the hidden commands of a source file, if they are not the name of the file's directory.
PARENTS = {"main.cpp": "", "hosts.cpp": "(cluster|pcsd) ", "device.cpp": "quorum device ", "supervisor.cpp": "cluster "}
# The help of these tools does not separate commands from options.
TOOLS_WITH_ONE_LIST = ("corosync-cfgtool", "corosync-cmapctl", "corosync-quorumtool")
WORD = r"[a-z][a-z_-]*"
OPERAND = "OPERAND"


def output_of(*command: str, **variables: str) -> str:
    return str(run(*command, check=False, input="", env=os.environ | {"RELEVO_ROOT": "/nonexistent", "LC_ALL": "C"} | variables).stdout)


def commands_in_usage(usage: str) -> Iterator[str]:
    """Yields the leading keywords of a usage line. A keyword after one operand also counts, as in `meta RESOURCE set|show`."""
    choices: list[list[str]] = []
    for word in usage.split():
        has_operand = [OPERAND] in choices
        if found := re.fullmatch(rf"(\[?)({WORD}(?:\|{WORD})*)(\].*)?", word):
            if has_operand and found[1]:
                break
            choices.append(found[2].split("|"))
            if has_operand or found[3]:
                break
        elif re.fullmatch("[A-Z]+", word) and not has_operand:
            choices.append([OPERAND])
        else:
            break
    for words in itertools.product(*choices):
        yield " ".join(words).removesuffix(f" {OPERAND}")


def relevo_commands(words: list[str]) -> Iterator[str]:
    """Yields a command and all its subcommands."""
    name = " ".join(words)
    yield f"relevo {name}".strip()
    if name == "lab":  # It controls other, simulated clusters.
        return
    for usage in re.findall(rf"^(?:Usage: | {{7}})?relevo ({name} .*)", output_of(RELEVO, *words, "--help"), re.M) if words else []:
        yield from commands_in_usage(f"relevo {usage}")
    subcommands = output_of(RELEVO, *words, "--help", RELEVO_LIST_FOR_COMPLETION="1").splitlines()
    if subcommands and all(re.fullmatch(WORD, word) for word in subcommands):
        # The pcs manual adds subcommands to some native commands.
        subcommands += output_of(RELEVO, "complete", "pcs", COMP_LINE=f"pcs {name} ").split() if words[:1] in (["cluster"], ["quorum"]) else []
        for word in set(subcommands):
            yield from relevo_commands([*words, word])


def hidden_commands() -> Iterator[str]:
    """Yields the commands that have no summary in their command table. No help text lists them."""
    yield from relevo_commands(["pcsd"])
    for path in [SOURCE / "cli/main.cpp", SOURCE / "cli/supervisor/supervisor.cpp", *SOURCE.glob("cli/commands/**/*.cpp")]:
        for word in re.findall(rf'(?:(?<!\w)\{{|[Cc]ommand\()\s*"({WORD})", ""[,)]', path.read_text()):
            yield "relevo " + PARENTS.get(path.name, f"{path.parent.name} ") + word


def crm_commands() -> Iterator[str]:
    crm = f"{BIN}/compat/crm"
    for line in re.findall(r"^  (\S.*)", output_of(crm, "help"), re.M):
        for usage in [line, *re.findall(r"^usage: (.*)", output_of(crm, "help", line.split()[0]), re.M)]:
            yield from commands_in_usage(f"crm {usage}")


def tool_commands() -> Iterator[str]:
    for tool in os.listdir(f"{BIN}/compat"):
        yield tool
        text = output_of(f"{BIN}/compat/{tool}", "--help")
        section = text if tool in TOOLS_WITH_ONE_LIST else "".join(re.findall(r"^Commands:\n((?: .*\n)+)", text, re.M))
        names = re.findall(r"^ {2,6}(?:-., )?([\w-]+)", section, re.M)
        if tool in TOOLS_WITH_ONE_LIST:
            names = re.findall(r"^  (-\w),", section, re.M)
        if tool == "sbd":
            names = re.findall(rf"[\]|] ({WORD})", text.splitlines()[0])
        yield from (f"{tool} {name}" for name in names if name not in ("-h", "-V"))


def main() -> None:
    commands = {*relevo_commands([]), *hidden_commands(), *crm_commands(), *tool_commands()}
    # One example of each help format proves that the format is still understood.
    examples = {"relevo cluster key retire", "relevo cluster node rename-cib", "relevo stonith sbd device setup", "relevo host tokens end",
                "relevo pcsd certkey", "relevo cluster supervise", f"crm resource meta {OPERAND} set", "crm_resource --ban",
                "corosync-cfgtool -k", "cibsecret stash", "sbd allocate"}
    if not examples <= commands:
        sys.exit(f"Cannot find {sorted(examples - commands)} in the help texts. Adapt this test to their new format.")
    lines = "\n".join(f" {entry.command} " for path in DIRECTORY.glob("*.txt") for entry in read_entries(path) if entry.users != "setup")
    lines = lines.replace(" crm -F ", " crm ")
    missing = [command for command in sorted(commands) if not re.search(f" {command} ".replace(OPERAND, r"\S+"), lines)]
    if missing:
        sys.exit(f"These commands have no access test. Add an entry for each to a file in {DIRECTORY}:\n" + "\n".join(missing))
    print(f"All {len(commands)} commands have an entry.")


main()
