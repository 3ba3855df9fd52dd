"""Checks that a user who has only `relevo` on the PATH can run every command that Relevo suggests.

usage: suggested_commands.py BIN

The commands come from the message catalogue, the help texts, the string literals of the programs, the alert rules and
the journal catalog. Each is compared with the help of the command that it names. No command runs without --help.
"""
import os
import re
import subprocess
import sys
import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path

BIN = Path(sys.argv[1]).resolve()
ROOT = Path(__file__).resolve().parents[2]
TOOLS = {link.name for link in (BIN / "compat").iterdir()}
# Programs of the operating system and of other packages, and the other programs of Relevo.
OTHER_PROGRAMS = {"ansible-playbook", "ausearch", "blkid", "chmod", "chown", "drbdadm", "echo", "export", "hostnamectl", "id", "ip", "journalctl", "keepalived", "man",
                  "mount", "relevo-arbiter", "relevo-hostd", "semodule", "ss", "ssh", "stonith", "systemctl", "tar", "tunegfs2", "ulimit",
                  "apt-get", "dnf", "useradd", "vgchange", "wipefs", "zypper"}
BEFORE_MIGRATION = "the host still runs Pacemaker and Corosync, and the command is theirs"
IN_CRM_SHELL = "the command is typed at the prompt of crm"
QUOTES_INPUT = "the message quotes the command that has failed"
CALLED_BY_PROGRAMS = "only agents and other programs call this tool, and they use its own name"
EXCEPTIONS = {
    "migrate.remedy_disable_fencing": BEFORE_MIGRATION,
    "migrate.remedy_end_maintenance": BEFORE_MIGRATION,
    "migrate.remedy_generate_key": BEFORE_MIGRATION,
    "migrate.remedy_set_node_name": BEFORE_MIGRATION,
    "secret.remedy_set_or_unstash": BEFORE_MIGRATION,
    "secret.remedy_sync": BEFORE_MIGRATION,
    "crm.concurrent_change": IN_CRM_SHELL,
    "crm.no_active_shadow": IN_CRM_SHELL,
    "crm.shadow_missing": IN_CRM_SHELL,
    "sbd_command.timeout_only_for_create": QUOTES_INPUT,
    "sbd_command.use_other_command": QUOTES_INPUT,
    "sbd_command.watch_unsupported": QUOTES_INPUT,
    "relevo crm_master --help": CALLED_BY_PROGRAMS,
    **{f"relevo pacemaker-{name} --help": CALLED_BY_PROGRAMS for name in ("based", "controld", "fenced", "schedulerd")},
}
OTHER_SOURCES = ("agents/alerts/*", "packaging/monitoring/*", "packaging/systemd/journal_catalog.py", "packaging/manual_page.py")
# Every command of the pcs table that changes the CIB accepts these, so its usage line omits them.
COMMON_OPTIONS = {"-f", "--root", "--plan", "--wait", "--json", "--help"}
QUOTED = re.compile(r"(?:\b(run|ejecute) )?(?<![\w}])'([a-z][^'\n]*)'(?!\w)", re.I)
WORD = re.compile(r"[a-z][a-z0-9_-]*")


@cache
def output_of(*words: str, program: Path = BIN / "relevo", names_only: bool = False) -> str:
    variables = {"PATH": "/nonexistent"} | ({"RELEVO_LIST_FOR_COMPLETION": "1"} if names_only else {})
    done = subprocess.run([program, *words], env=os.environ | variables, text=True, capture_output=True, stdin=subprocess.DEVNULL,
                          timeout=60, check=False)
    return done.stdout + done.stderr


def subcommands(*command: str) -> list[str]:
    """Returns the subcommands of a command that has its own table."""
    names = output_of(*command, "--help", names_only=True).splitlines()
    return names if all(WORD.fullmatch(name) for name in names) else []


def native_commands(*command: str) -> Iterator[tuple[str, ...]]:
    yield command
    for name in subcommands(*command):
        yield from native_commands(*command, name)


def pcs_families() -> list[str]:
    return [*re.findall(r"^  ([a-z]+)  ", output_of("pcs", "--help"), re.M), "host", "pcsd", "qdevice"]


@cache
def pcs_usages() -> list[list[str]]:
    return [line.split()[1:] for family in pcs_families() for line in output_of("pcs", "help", family).splitlines()
            if line.startswith(f"relevo {family}")]


def options_in(text: str) -> set[str]:
    return set(re.findall(r"(?<![\w-])--?[A-Za-z][\w-]*", text))


def is_accepted_option(option: str, known: set[str]) -> bool:
    """Accepts a known option, and a bundle of known short options."""
    return option in known or (not option.startswith("--") and all(f"-{letter}" in known for letter in option[1:]))


def native_options(words: list[str]) -> set[str] | None:
    """Returns the options of the native command that the words name, or None if they name none."""
    command: list[str] = []
    for word in words:
        if not WORD.fullmatch(word) or not (names := subcommands(*command)):
            break
        # A hidden command is not listed, but has its own help.
        if word not in names and not output_of(*command, word, "--help").startswith(" ".join(("Usage: relevo", *command, word))):
            return None
        command.append(word)
    text = output_of(*command, "--help")
    if not command:
        text += output_of("--help", "--all")
    if command and command[0] in pcs_families() and text.startswith(f"relevo {command[0]}"):
        return None  # the help comes from the pcs table
    # A placeholder can stand for the subcommand.
    return options_in(text + "".join(output_of(*command, name, "--help") for name in subcommands(*command) if command)) | {"--help"}


def pcs_options(words: list[str]) -> set[str] | None:
    """Returns the options of the rows of the pcs table that the words name, or None if they name none."""
    found: set[str] | None = None
    for usage in pcs_usages():
        name = re.match(r"(?:[a-z][a-z|-]*(?: |$))*", " ".join(usage))[0].split()  # type: ignore[index]
        if not all(word in choices.split("|") or not WORD.fullmatch(word) for word, choices in zip(words, name)):
            continue
        syntax, operands = " ".join(usage[len(name):]), words[len(name):]
        needs_keyword = not re.match(r"\[*(?:[A-Z<(]|[a-z]+=)", syntax)
        if needs_keyword and operands and WORD.fullmatch(operands[0]) and operands[0] not in WORD.findall(syntax):
            continue
        found = (found or COMMON_OPTIONS) | options_in(syntax)
    return found


def tool_options(tool: str, words: list[str]) -> set[str] | None:
    """Returns the options of a compatible tool, or None if the words name no command of crm."""
    text = output_of(tool, "--help")
    names = [word for word in words if WORD.fullmatch(word)][:2]
    if tool != "crm" or not names or names[0] == "help":
        return options_in(text)
    level = re.search(rf"^  {names[0]} (.*)", text, re.M)
    return options_in(text) if level and (len(names) == 1 or names[1] in level[1].split("|")) else None


def command_mistake(command: str) -> str | None:
    """Returns what is wrong with a command that starts with `relevo`."""
    # The words after `--` or after an operator of the shell belong to another program.
    words = re.split(r" (?:--|[|>;&]+) |\)\"", command)[0].split()[1:]
    if words and words[0] in TOOLS - {"pcsd"}:
        candidates = [tool_options(words[0], words[1:])]
    elif words and words[0] in ("help", "complete", "COMMAND"):
        return None
    else:
        candidates = [native_options(words), pcs_options(words)]
    if all(options is None for options in candidates):
        return "names no command"
    known = set().union(*(options for options in candidates if options))
    used = [word.split("=")[0] for word in words if re.match(r"--?[A-Za-z][\w-]*(=|$)", word)]
    unknown = [option for option in used if not is_accepted_option(option, known)]
    return f"has the unknown option {unknown[0]}" if unknown else None


def mistakes_in(text: str, is_help: bool = False) -> Iterator[str]:
    commands = [(found[2], bool(found[1]) and " " in found[2]) for found in QUOTED.finditer(text)]
    if re.match(r"relevo [a-z]", text) and not is_help:
        commands.append((text, True))
    if is_help:
        commands += [(line, True) for line in re.findall(r"(?:Usage|Example): +(\S.*?)(?:  |$)", text, re.M)]
        for examples in re.findall(r"^Examples?:\n((?:  .*\n?)+)", text, re.M):
            commands += [(line, True) for line in re.findall(r"^  (\S.*?)(?:  |$)", examples, re.M)]
    for command, is_instruction in dict.fromkeys(commands):
        program = command.split()[0]
        if program == "relevo":
            if mistake := command_mistake(command):
                yield f"'{command}' {mistake}"
        elif (program in TOOLS and (is_instruction or " " in command or program != "sbd")) or (is_instruction and program not in OTHER_PROGRAMS):
            yield f"'{command}' does not start with relevo"


def catalogue_texts() -> Iterator[tuple[str, str]]:
    for path in sorted((ROOT / "common/message/catalogue").glob("*.toml")):
        for name, entry in tomllib.loads(path.read_text(encoding="utf-8")).items():
            for key in sorted(entry.keys() & {"en", "es", "web_en", "web_es"}):
                # The start of crm.command_unsupported quotes the command that has failed.
                yield f"{path.stem}.{name}", entry[key].replace("'crm {command}'", "")


def source_texts() -> Iterator[tuple[str, str]]:
    """Yields the string literals of the programs, except for the help of the compatible tools."""
    for path in sorted(path for layer in ("cli", "common", "membership", "resmgr") for path in (ROOT / layer).rglob("*.cpp")):
        if "compat" in path.parts and "pcs" not in path.parts:
            continue
        code = re.sub(r'"\s*\n\s*"', "", re.sub(r"^\s*//.*", "", path.read_text(encoding="utf-8"), flags=re.M))
        for literal in re.findall(r'"((?:[^"\\\n]|\\.)*)"', code):
            if "'" in literal:
                yield str(path.relative_to(ROOT)), " " + literal
    for path in sorted(path for pattern in OTHER_SOURCES for path in ROOT.glob(pattern)):
        yield str(path.relative_to(ROOT)), path.read_text(encoding="utf-8")


def help_texts() -> Iterator[tuple[str, str]]:
    commands = [*native_commands(), *native_commands("pcsd"), ("pcs",), *(("pcs", "help", family) for family in pcs_families())]
    for command in [*commands, *((tool,) for tool in sorted(TOOLS - {"pcs", "pcsd"}))]:
        yield " ".join(("relevo", *command, "--help")), output_of(*command, "--help")


def pcs_help_mistakes() -> Iterator[str]:
    """Under the name pcs, the help must not show a command of pcs with the name relevo."""
    families = pcs_families()
    commands = [command for family in families for command in native_commands(family)]
    for command in [(), *commands, *(("help", family) for family in families)]:
        text = output_of(*command, "--help", program=BIN / "compat/pcs")
        if found := re.search(rf"\brelevo (?:{'|'.join(families)}|COMMAND)\b", text):
            yield f"pcs {' '.join(command)} --help: says '{found[0]}'"
        elif "pcs " not in text:
            yield f"pcs {' '.join(command)} --help: does not name pcs"


def main_help_mistakes() -> Iterator[str]:
    short, full = (re.findall(r"^  ([a-z-]+)  +\S", output_of("--help", *option), re.M) for option in ((), ("--all",)))
    if full != subcommands():
        yield "relevo --help --all: does not list every command"
    if not {"status", "vip", "service", "fencing"} <= set(short) < set(full):
        yield "relevo --help: must list the commands of the quick start, but not all commands"


def check_the_checker() -> None:
    for wrong in ("Run 'pcs status'", "Use 'crm_resource --wait'", "Run 'resource clear web'", "Run 'relevo backup'",
                  "Run 'relevo node add n3'", "Run 'relevo resource unban web'", "Run 'relevo cluster key burn'",
                  "Run 'relevo doctor --fix'", "Run 'relevo resource move web --now'", "Run 'relevo crm_resource --nonsense'",
                  "Run 'relevo crm configure nonsense'"):
        assert list(mistakes_in(wrong)), f"the check accepts: {wrong}"


def main() -> int:
    check_the_checker()
    found = [(source, mistake) for source, text in (*catalogue_texts(), *source_texts()) for mistake in mistakes_in(text)]
    found += [(source, mistake) for source, text in help_texts() for mistake in mistakes_in(text, is_help=True)]
    mistakes = [f"{source}: {mistake}" for source, mistake in found if source not in EXCEPTIONS]
    mistakes += [f"{source}: needs no exception" for source in EXCEPTIONS.keys() - {source for source, _ in found}]
    mistakes += [*pcs_help_mistakes(), *main_help_mistakes()]
    print("\n".join(dict.fromkeys(mistakes)) or "ok")
    return 1 if mistakes else 0


if __name__ == "__main__":
    sys.exit(main())
