"""Generates the reference tables of the manual from the built programs, or checks that the pages are current.

usage: generate_reference.py BUILD_DIRECTORY [--write]

Only the text between "<!-- begin generated: NAME -->" and "<!-- end generated -->" in a page is generated.
The text comes from the --help output of the commands, the metadata of the agents, and the option tables that
print_tables.cpp prints. To change a description, change it in the program.
"""

import difflib
import json
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import groupby
from pathlib import Path
from textwrap import dedent
from typing import Any
from xml.etree import ElementTree

from markdown import GUIDE

GENERATED = re.compile(r"(<!-- begin generated: (\S+) -->\n).*?(<!-- end generated -->)", re.S)
OMITTED_OPTIONS = ("--help", "--root")  # the command reference describes them once
FENCE_ACTION = re.compile(r"(?<=^pcmk_)(reboot|off|on|list|monitor|status)(?=_)")
ALIASES_OF_TOOLS = (["mon"], ["quorum", "status"])  # their --help describes crm_mon and corosync-quorumtool
OMITTED_ALIASES = (["vip", "apply"],)  # the command has its own section
# Text in single quotes, and long options.
LITERAL = re.compile(r"(?<!\w)'([^']+)'(?!\w)|(?<![\w-])(--[a-z][\w=-]*)")


def markdown_sentence(text: str) -> str:
    """Converts plain text to Markdown, and adds the final full stop that help lines omit."""
    pieces = LITERAL.sub(lambda found: f"`{found[1] or found[2]}`", text.strip()).split("`")
    pieces[::2] = [re.sub(r"[\\*<\[]|(?<!\w)_", r"\\\g<0>", prose) for prose in pieces[::2]]
    return "`".join(pieces) + ("" if pieces[-1].endswith((".", ":")) else ".")


def table(headings: list[str], rows: list[list[str]]) -> Iterator[str]:
    for cells in (headings, ["---"] * len(headings), *rows):
        yield "| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |"


def for_any_action(option: dict[str, str]) -> dict[str, str]:
    """Replaces the fence action in a parameter such as pcmk_off_timeout, so that the rows of all actions are equal."""
    if not (found := FENCE_ACTION.search(option["name"])):
        return option
    return {key: re.sub(rf"(?<![a-z]){found[0]}(?![a-z])", "ACTION", text, count=1) for key, text in option.items()}


def option_table(all_options: list[dict[str, str]]) -> Iterator[str]:
    """An alias shares the row of its option. Options that have the same description follow the table as one item."""
    options = {row["name"]: row for row in map(for_any_action, all_options) if not row["alias_of"]}
    if any(for_any_action(row) != options[for_any_action(row)["name"]] for row in all_options if not row["alias_of"]):
        sys.exit("The parameters of the fence actions differ in more than the action. Change for_any_action().")
    uses = Counter(row["description"] for row in options.values())
    rows: list[list[str]] = []
    shared: dict[str, list[str]] = {}
    for name, row in options.items():
        names = ", ".join(f"`{other}`" for other in [name, *(one["name"] for one in all_options if one["alias_of"] == name)])
        if uses[row["description"]] > 1:
            shared.setdefault(row["description"], []).append(names)
            continue
        kind = ", ".join(f"`{choice}`" for choice in row["choices"].split("|")) if row["choices"] else row["type"]
        rows.append([names, kind, f"`{row['default']}`" if row["default"] else "None", markdown_sentence(row["description"])])
    yield from table(["Name", "Type", "Default", "Description"], rows)
    if shared:
        yield ""
        yield from (f"- {', '.join(names)}: {markdown_sentence(description)}" for description, names in shared.items())


def option_row(line: str) -> tuple[str, str] | None:
    """Splits the help line of an option. Only one space follows an option that is wider than its column."""
    found = re.match(r" +(-\S.*?)  +(\S.*)", line) or re.match(r" +(-\S+(?: -\S+)*(?: [^\sa-z]+)?) (.*)", line)
    return (found[1], found[2]) if found else None


@dataclass
class Entry:
    """The help of one command."""

    usages: list[str]
    blocks: list[str] = field(default_factory=list)  # paragraphs and code blocks, as Markdown
    options: list[tuple[str, str]] = field(default_factory=list)
    examples: list[str] = field(default_factory=list)

    def keep_only_in_usage(self, option: tuple[str, str]) -> None:
        """Removes the description of an option that the reference describes in another place."""
        self.options.remove(option)
        name = option[0].split(", ")[-1]
        if not any(name.split()[0] in usage for usage in self.usages):
            self.usages[0] += f" [{name}]"

    def is_instructive(self, example: str) -> bool:
        """An example with at most one argument shows no more than the usage line."""
        literal_words = {"relevo", "pcs", *re.findall(r"(?<![\w=-])[a-z][a-z-]*", " ".join(self.usages))}
        return sum(word not in literal_words for word in example.split()) > 1


def parse_help(usages: str, text: str) -> Entry:
    """Separates the options and the examples of a description from its prose. Other indented lines become a code block."""
    entry = Entry(usages.replace(" [--wait[=SECONDS]]", "").splitlines())
    for found in re.finditer(r"^Examples?:(?: (.*)|((?:\n .*)+))", text, re.M):
        entry.examples += [line.strip() for line in (found[1] or found[2]).strip().splitlines()]
        text = text.replace(found[0], "", 1)
    for is_indented, group in groupby(text.splitlines(), lambda line: line.startswith(" ") if line else None):
        lines = [line for line in group if line not in ("", "Options:")]
        options = [row for line in lines if (row := option_row(line))]
        if not is_indented:
            paragraphs = re.split(r"\n(?=Warning:)", "\n".join(lines)) if lines else []
            entry.blocks += [markdown_sentence(paragraph.replace("\n", " ")) for paragraph in paragraphs]
        elif len(options) < len(lines):
            entry.blocks.append("```\n" + dedent("\n".join(lines)) + "\n```")
        else:
            entry.options += [row for row in options if not row[0].startswith(OMITTED_OPTIONS) and not row[1].startswith("Ignored;")]
    for option in [row for row in entry.options if re.fullmatch(r"Print the \w+ as JSON", row[1])]:
        entry.keep_only_in_usage(option)
    entry.examples = [example for example in entry.examples if entry.is_instructive(example)]
    return entry


def option_list(options: list[tuple[str, str]]) -> Iterator[str]:
    if options:
        yield from (f"- `{names}`: {markdown_sentence(about)}" for names, about in options)
        yield ""


def describe_shared_options(entries: list[Entry]) -> Iterator[str]:
    """Describes once each option that has the same meaning in several subcommands, and removes it from their entries."""
    uses = Counter(option for entry in entries for option in entry.options)
    meanings = Counter(names for names, _ in uses)
    shared = [option for option, count in uses.items() if count > 2 and meanings[option[0]] == 1]
    for entry in entries:
        for option in shared:
            if uses[option] == len(entries):
                entry.options.remove(option)
            elif option in entry.options:
                entry.keep_only_in_usage(option)
    for scope, of_all in (("all", True), ("several", False)):
        if options := [option for option in shared if (uses[option] == len(entries)) == of_all]:
            yield from (f"Options of {scope} subcommands:", "")
            yield from option_list(options)


def describe_entries(entries: list[Entry]) -> Iterator[str]:
    """Commands that have the same description share one entry."""
    merged: dict[str, Entry] = {}
    for entry in entries:
        if (first := merged.setdefault(repr((entry.blocks, entry.options, entry.examples)), entry)) is not entry:
            first.usages += entry.usages
    for entry in merged.values():
        yield from ("<br>\n".join(f"**`relevo {usage}`**" for usage in entry.usages), "")
        for block in entry.blocks:
            yield from (block, "")
        yield from option_list(entry.options)
        if entry.examples:
            yield from ("Example: " + "<br>\n".join(f"`{example}`" for example in entry.examples), "")


class Programs:
    """Queries the programs of one build."""

    def __init__(self, build: Path, empty_root: str) -> None:
        self.build = build
        # With an empty root directory, no command can reach a cluster that runs on this machine.
        self.environment = {"PATH": os.defpath, "RELEVO_ROOT": empty_root}
        self.tables: dict[str, Any] = json.loads(self.output(build / "tests/test_docs_tables"))

    def output(self, program: Path, *arguments: str, **variables: str) -> str:
        return subprocess.run(
            [str(program), *arguments],
            env=self.environment | variables,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=60,
            check=False,
        ).stdout

    def agent_table(self, agent: str) -> Iterator[str]:
        _, provider, name = agent.split(":")
        metadata = ElementTree.fromstring(self.output(self.build / "ocf/resource.d" / provider / name, "meta-data"))
        options = [
            {
                "name": parameter.attrib["name"],
                "type": content.attrib["type"],
                "default": content.get("default", ""),
                "choices": "",
                "description": " ".join(parameter.findtext("longdesc", "").split()),
                "alias_of": "",
            }
            for parameter in metadata.iter("parameter")
            for content in parameter.iter("content")
        ]
        if options:
            yield from option_table(options)
            yield ""
        yield "Actions: " + ", ".join(f"`{action.attrib['name']}`" for action in metadata.iter("action")) + "."

    def help(self, command: list[str], **variables: str) -> str:
        return self.output(self.build / "bin/relevo", *command, "--help", *([] if command else ["--all"]), **variables)

    def summaries(self, command: list[str]) -> dict[str, str]:
        return dict(re.findall(r"^  ([a-z-]+)  +(\S.*)", self.help(command), re.M))

    def subcommands(self, command: list[str]) -> list[str]:
        """Returns the subcommands that shell completion lists, followed by those that only the pcs manual has."""
        names = self.help(command, RELEVO_LIST_FOR_COMPLETION="1").splitlines()
        if not names or not all(re.fullmatch(r"[a-z][a-z-]*", name) for name in names):
            return []
        for usage in self.tables["pcs-usages"]:
            if found := re.match(" ".join([*command, "([a-z|-]+)"]), usage):
                names += found[1].split("|")
        return list(dict.fromkeys(names))

    def help_entries(self, command: list[str]) -> Iterator[tuple[str, str]]:
        """Yields the usage lines and the description of a command, or of each of its subcommands."""
        text = self.help(command)
        if subcommands := self.subcommands(command):
            if found := re.match(r"Usage: relevo (.*?)  +(.*)", text):  # the command also runs without a subcommand
                yield found[1] + "\n", found[2]
            for name in subcommands:
                if [*command, name] not in OMITTED_ALIASES:
                    yield from self.help_entries([*command, name])
        elif command not in ALIASES_OF_TOOLS and (found := re.match(r"Usage: ((?:relevo|pcs) .*\n(?: +(?:relevo|pcs) .*\n)*)", text)):
            yield re.sub(r"^ *(relevo|pcs) | \[--root DIR\]", "", found[1], flags=re.M), text[found.end() :]
        elif command != ["mon"] and text.removeprefix("relevo ").startswith(command[0] + " "):  # the format of the pcs manual
            for usages, description in re.findall(r"((?:^\S.*\n)+)((?:^ .*\n)*)", text, re.M):
                yield re.sub(r"^relevo ", "", usages, flags=re.M), dedent(description)
        elif command in ALIASES_OF_TOOLS:
            yield " ".join(command) + " [OPTION...]\n", self.summaries(command[:-1])[command[-1]]
        else:
            sys.exit(f"Cannot parse the output of 'relevo {' '.join(command)} --help':\n{text}")

    def command_reference(self) -> Iterator[str]:
        """Yields one section for each command, in the order of 'relevo --help --all'."""
        seen: set[tuple[str, str]] = set()
        for name, summary in self.summaries([]).items():
            yield from (f"## relevo {name}", "")
            entries = [entry for entry in dict.fromkeys(self.help_entries([name])) if entry not in seen]
            seen.update(entries)
            if len(entries) > 1:
                yield from (markdown_sentence(summary), "")
            parsed = [parse_help(usages, description) for usages, description in entries]
            yield from describe_shared_options(parsed)
            yield from describe_entries(parsed)

    def section(self, name: str) -> str:
        if name == "commands":
            lines = self.command_reference()
        elif name.startswith("ocf:"):
            lines = self.agent_table(name)
        else:
            lines = option_table(self.tables[name])
        return "\n" + "\n".join(lines).strip() + "\n\n"


def main() -> int:
    build, *flags = sys.argv[1:]
    stale = 0
    with tempfile.TemporaryDirectory() as empty_root:
        programs = Programs(Path(build).resolve(), empty_root)
        committed = {page: page.read_text(encoding="utf-8") for page in sorted(GUIDE.glob("*.md"))}
        documented = {found[2] for text in committed.values() for found in GENERATED.finditer(text)}
        agents = {f"ocf:{path.parent.name}:{path.name}" for path in programs.build.glob("ocf/resource.d/*/*")}
        if missing := ({"commands", *programs.tables, *agents} - {"pcs-usages"} - documented):
            sys.exit(f"No page of docs/guide has a generated section for {', '.join(sorted(missing))}. Add one.")
        for page, old in committed.items():
            new = GENERATED.sub(lambda found: found[1] + programs.section(found[2]) + found[3], old)
            if new != old and flags == ["--write"]:
                page.write_text(new, encoding="utf-8")
            elif new != old:
                stale += 1
                print(*difflib.unified_diff(old.splitlines(), new.splitlines(), str(page), "current", n=0), sep="\n")
    if stale:
        print(f"{stale} reference pages are out of date. Run 'ninja -C build/release docs_reference' to update them.")
    return 1 if stale else 0


if __name__ == "__main__":
    sys.exit(main())
