"""Generates the reference tables of the manual from the built programs, or checks that the pages are current.

usage: generate_reference.py BUILD_DIRECTORY [--write]

Only the text between "<!-- begin generated: NAME -->" and "<!-- end generated -->" in a page is generated.
Names, syntax, types and defaults come from the programs. Descriptions come from descriptions/NAME.txt, in lines of
the form "KEY: TEXT", where KEY may contain the wildcard "*". An option without such a line gets the description that
the program has for it. A line whose KEY matches nothing is an error.
"""

import difflib
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

from markdown import GUIDE

HERE = Path(__file__).resolve().parent
GENERATED = re.compile(r"(<!-- begin generated: (\S+) -->\n).*?(<!-- end generated -->)", re.S)
OMITTED_OPTIONS = ("--help", "--root", "--name")  # the command reference describes them once


def description_lines(name: str) -> list[str]:
    text = (HERE / "descriptions" / f"{name}.txt").read_text(encoding="utf-8")
    return [line for line in text.splitlines() if line]


def describe(name: str, own_descriptions: dict[str, str]) -> dict[str, str]:
    """Returns the description of each option. The first matching line of the descriptions file wins."""
    written: dict[str, str] = {}
    for line in description_lines(name):
        key, text = line.split(": ", 1)
        matches = [option for option in own_descriptions if fnmatchcase(option, key)]
        if not matches:
            sys.exit(f"descriptions/{name}.txt describes '{key}', which no longer exists. Remove or rename the line.")
        written = dict.fromkeys(matches, text) | written
    return {option: text.rstrip(".") + "." for option, text in own_descriptions.items()} | written


def option_table(name: str, options: list[dict[str, str]]) -> Iterator[str]:
    descriptions = describe(name, {row["name"]: row["description"] for row in options if not row["alias_of"]})
    yield "| Name | Type | Default | Description |"
    yield "| --- | --- | --- | --- |"
    for row in options:
        kind = ", ".join(f"`{choice}`" for choice in row["choices"].split("|")) if row["choices"] else row["type"]
        default = f"`{row['default']}`" if row["default"] else "None"
        text = f"Alias of `{row['alias_of']}`." if row["alias_of"] else descriptions[row["name"]]
        yield f"| `{row['name']}` | {kind} | {default} | {text} |"


class Programs:
    """Queries the programs of one build."""

    def __init__(self, build: Path, empty_root: str) -> None:
        self.build = build
        # With an empty root directory, no command can reach a cluster that runs on this machine.
        self.environment = {"PATH": os.defpath, "RELEVO_ROOT": empty_root}
        self.tables: dict[str, Any] = json.loads(self.output(build / "tests/test_docs_tables"))

    def output(self, program: Path, *arguments: str) -> str:
        return subprocess.run(
            [str(program), *arguments],
            env=self.environment,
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
            yield from option_table(f"{provider}-{name}", options)
            yield ""
        yield "Actions: " + ", ".join(f"`{action.attrib['name']}`" for action in metadata.iter("action")) + "."

    def is_in_pcs_manual(self, command: list[str]) -> bool:
        return any(
            len(usage.split()) >= len(command)
            and all(word in choices.strip("[]").split("|") for word, choices in zip(command, usage.split()))
            for usage in self.tables["pcs-usages"]
        )

    def native_usages(self, command: list[str]) -> Iterator[str]:
        """Yields the syntax of a command and of its subcommands, as --help shows it, unless the pcs manual has it."""
        text = self.output(self.build / "bin/relevo", *command, "--help")
        if "\nCommands:\n" in text:
            for subcommand in re.findall(r"^  ([a-z-]+)  ", text.split("\nCommands:\n")[1], re.M):
                yield from self.native_usages([*command, subcommand])
        elif command == ["vip"]:  # its help lists the subcommands as usage lines
            yield "vip [--json]"
            for choices in re.findall(r"^ +relevo vip ([a-z|]+)", text, re.M):
                for subcommand in choices.split("|"):
                    yield from self.native_usages(["vip", subcommand])
        elif not self.is_in_pcs_manual(command):
            name = " ".join(command)
            found = re.search(rf"Usage: (?:relevo|pcs) ({name}\b.*)", text)
            usage = found[1].replace(" [--root DIR]", "") if found else name
            for option in re.findall(r"^  (-.*?)(?:  | [a-z])", text, re.M) if found else []:
                names = re.findall(r"(?<![\w-])--?[a-z][\w-]*", option)
                if not any(name in OMITTED_OPTIONS or re.search(rf"(?<!-){name}\b", usage) for name in names):
                    usage += f" [{option.replace(', ', '|')}]"
            yield usage

    def command_reference(self) -> Iterator[str]:
        """Each line of commands.txt is a heading, or describes the usage lines that begin with its key."""
        lines = description_lines("commands")
        usages: dict[str, list[str]] = {line.split(": ")[0]: [] for line in lines if not line.startswith("#")}
        for usage in [*self.tables["pcs-usages"], *self.native_usages([])]:
            keys = [key for key in usages if re.match(re.escape(key) + r"(?![\w-])", usage)]
            if not keys:
                sys.exit(f"descriptions/commands.txt does not describe 'relevo {usage}'. Add a line for it.")
            usages[max(keys, key=len)].append(usage)
        for line in lines:
            if line.startswith("#"):
                yield from (line, "")
                continue
            key, text = line.split(": ", 1)
            if not usages[key]:
                sys.exit(f"descriptions/commands.txt describes '{key}', which no longer exists. Remove the line.")
            yield from (text, "", "```", *(f"relevo {usage}" for usage in usages[key]), "```", "")

    def section(self, name: str) -> str:
        if name == "commands":
            lines = self.command_reference()
        elif name.startswith("ocf:"):
            lines = self.agent_table(name)
        else:
            lines = option_table(name, self.tables[name])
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
