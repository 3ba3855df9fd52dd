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
from collections.abc import Iterator
from itertools import groupby
from pathlib import Path
from textwrap import dedent
from typing import Any
from xml.etree import ElementTree

from markdown import GUIDE

GENERATED = re.compile(r"(<!-- begin generated: (\S+) -->\n).*?(<!-- end generated -->)", re.S)
OMITTED_OPTIONS = ("--help", "--root")  # the command reference describes them once
ALIASES_OF_TOOLS = (["mon"], ["quorum", "status"])  # their --help describes crm_mon and corosync-quorumtool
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


def option_table(options: list[dict[str, str]]) -> Iterator[str]:
    rows = [
        [
            f"`{row['name']}`",
            ", ".join(f"`{choice}`" for choice in row["choices"].split("|")) if row["choices"] else row["type"],
            f"`{row['default']}`" if row["default"] else "None",
            f"Alias of `{row['alias_of']}`." if row["alias_of"] else markdown_sentence(row["description"]),
        ]
        for row in options
    ]
    return table(["Name", "Type", "Default", "Description"], rows)


def option_row(line: str) -> list[str] | None:
    """Splits the help line of an option. Only one space follows an option that is wider than its column."""
    found = re.match(r" +(-\S.*?)  +(\S.*)", line) or re.match(r" +(-\S+(?: -\S+)*(?: [^\sa-z]+)?) (.*)", line)
    return [found[1], found[2]] if found else None


def help_as_markdown(text: str) -> Iterator[str]:
    """Converts a description. Option lines become a table, and other indented lines become a code block."""
    # The pcs manual has one "Example: COMMAND" line for each example.
    text = re.sub(r"(^Example: .*\n)+", lambda run: "Example:\n" + run[0].replace("Example:", " "), text, flags=re.M)
    for is_indented, group in groupby(text.splitlines(), lambda line: line.startswith(" ") if line else None):
        lines = [line for line in group if line not in ("", "Options:")]
        options = [row for line in lines if (row := option_row(line))]
        if not is_indented:
            for paragraph in re.split(r"\n(?=Examples?:|Warning:)", "\n".join(lines)) if lines else []:
                yield from (markdown_sentence(paragraph.replace("\n", " ")), "")
        elif len(options) < len(lines):
            yield from ("```", dedent("\n".join(lines)), "```", "")
        elif shown := [row for row in options if not row[0].startswith(OMITTED_OPTIONS)]:
            rows = [[f"`{names}`", markdown_sentence(about)] for names, about in shown]
            yield from table(["Option", "Description"], rows)
            yield ""


def heading_of(command: str, usages: str) -> str:
    """Returns the command followed by the subcommands in its usage lines, such as "resource enable, disable"."""
    subcommands = "|".join(re.findall(r"^\S+ ([a-z][a-z|-]*)\s", usages, re.M)).split("|")
    return f"{command} {', '.join(dict.fromkeys(subcommands))}".strip()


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
        return self.output(self.build / "bin/relevo", *command, "--help", **variables)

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
                yield from self.help_entries([*command, name])
        elif found := re.match(r"Usage: ((?:relevo|pcs) .*\n(?: +(?:relevo|pcs) .*\n)*)", text):
            yield re.sub(r"^ *(relevo|pcs) | \[--root DIR\]", "", found[1], flags=re.M), text[found.end() :]
        elif text.startswith(command[0] + " "):  # the format of the pcs manual
            for usages, description in re.findall(r"((?:^\S.*\n)+)((?:^ .*\n)*)", text, re.M):
                yield usages, dedent(description)
        elif command in ALIASES_OF_TOOLS:
            yield " ".join(command) + " [OPTION...]\n", self.summaries(command[:-1])[command[-1]]
        else:
            sys.exit(f"Cannot parse the output of 'relevo {' '.join(command)} --help':\n{text}")

    def command_reference(self) -> Iterator[str]:
        """Yields one section for each command, in the order of 'relevo --help'."""
        seen: set[tuple[str, str]] = set()
        for name, summary in self.summaries([]).items():
            yield from (f"## relevo {name}", "")
            entries = [entry for entry in dict.fromkeys(self.help_entries([name])) if entry not in seen]
            seen.update(entries)
            if len(entries) > 1:
                yield from (markdown_sentence(summary), "")
            heading = name
            for usages, description in entries:
                previous, heading = heading, heading_of(name, usages)
                if heading != previous and len(entries) > 1:
                    yield from (f"### relevo {heading}", "")
                yield from ("```", *(f"relevo {usage}" for usage in usages.splitlines()), "```", "")
                yield from help_as_markdown(description)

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
