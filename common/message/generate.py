"""Checks the message catalogue, and generates its C++ table and one header of codes for each area.

usage: generate.py OUTPUT_DIRECTORY

A header holds no sentences and is rewritten only when it changes. Rewording a message therefore recompiles only the table.
"""
import dataclasses
import re
import string
import sys
import tomllib
from pathlib import Path
from typing import Any

CATALOGUE = Path(__file__).resolve().parent / "catalogue"
LANGUAGES = ("en", "es")
WEB_FORMS = tuple(f"web_{language}" for language in LANGUAGES)
NAME = re.compile(r"[a-z][a-z0-9_]*")


@dataclasses.dataclass
class Entry:
    area: str
    name: str
    arguments: list[str]
    patterns: dict[str, str]  # by the keys in LANGUAGES and WEB_FORMS

    @property
    def code(self) -> str:
        return f"{self.area}.{self.name}"


def placeholders(pattern: str) -> set[str]:
    """Returns the argument names in a pattern. Raises ValueError if it is malformed."""
    fields = [field for field in string.Formatter().parse(pattern) if field[1] is not None]
    if any(spec or conversion for _, _, spec, conversion in fields):
        raise ValueError("a placeholder cannot have a format. Format the argument in the code")
    return {str(name) for _, name, _, _ in fields}


def read_entry(area: str, name: str, table: dict[str, Any]) -> Entry:
    """Raises ValueError if the entry is not valid."""
    arguments = table.get("args", [])
    if not all(NAME.fullmatch(word) for word in (area, name, *arguments)) or len(set(arguments)) != len(arguments):
        raise ValueError("names must be in snake_case, and each argument must have its own name")
    if unknown := set(table) - {"args", *LANGUAGES, *WEB_FORMS}:
        raise ValueError(f"unknown key '{min(unknown)}'")
    if not table.get("en"):
        raise ValueError("'en' is missing")
    for language in LANGUAGES:
        if language in table and placeholders(table[language]) != set(arguments):
            raise ValueError(f"'{language}' must use exactly the arguments {arguments}")
    for form in WEB_FORMS:
        if not placeholders(table.get(form, "")) <= set(arguments):
            raise ValueError(f"'{form}' may use only the arguments {arguments}")
    return Entry(area, name, arguments, {key: value for key, value in table.items() if key != "args"})


def read_area(path: Path) -> list[Entry]:
    """Exits with an error message if the file is not valid."""
    try:
        tables = tomllib.loads(path.read_text(encoding="utf-8"))
    except tomllib.TOMLDecodeError as error:
        sys.exit(f"{path}: {error}")
    entries = []
    for name, table in tables.items():
        try:
            entries.append(read_entry(path.stem, name, table))
        except ValueError as error:
            sys.exit(f"{path}: [{name}]: {error}")
    return entries


def read_catalogue(directory: Path = CATALOGUE) -> list[Entry]:
    """Returns all entries, sorted by code."""
    return sorted((entry for path in directory.glob("*.toml") for entry in read_area(path)), key=lambda entry: entry.code)


def header(area: str, entries: list[Entry]) -> str:
    constants = "".join(f'inline constexpr MessageCode<{len(entry.arguments)}> {entry.name}{{{{"{entry.code}"}}}};'
                        f'  // ({", ".join(entry.arguments)})\n' for entry in entries)
    return (f'// Generated from common/message/catalogue/{area}.toml.\n#pragma once\n\n#include "common/message/message.hpp"\n\n'
            f"namespace relevo::msg::{area} {{\n{constants}}}\n")


def table(entries: list[Entry]) -> str:
    """Returns one string and offsets into it. A table of pointers would have to be relocated at each program start."""
    fields = [text.encode() for entry in entries
              for text in (entry.code, ",".join(entry.arguments), *(entry.patterns.get(language, "") for language in LANGUAGES))]
    offsets = [0]
    for field in fields:
        offsets.append(offsets[-1] + len(field))
    literals = "\n".join('"' + "".join(chr(byte) if 32 <= byte < 127 and chr(byte) not in '"\\?' else f"\\{byte:03o}" for byte in field) + '"'
                         for field in fields)
    return f"""// Generated from common/message/catalogue.
#include "common/message/catalogue.hpp"

#pragma GCC diagnostic ignored "-Woverlength-strings"

namespace relevo {{
namespace {{
constexpr char text[] = {literals};
constexpr unsigned offsets[] = {{{",".join(map(str, offsets))}}};
std::string_view field(std::size_t i) {{ return {{text + offsets[i], offsets[i + 1] - offsets[i]}}; }}
}}
std::size_t catalogue_size() {{ return {len(entries)}; }}
CatalogueEntry catalogue_entry(std::size_t i) {{ return {{field(4 * i), field(4 * i + 1), field(4 * i + 2), field(4 * i + 3)}}; }}
}}
"""


def write_if_changed(path: Path, text: str) -> None:
    if not path.exists() or path.read_text(encoding="utf-8") != text:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    output = Path(sys.argv[1]) / "common/message"
    entries = read_catalogue()
    for area in sorted({entry.area for entry in entries}):
        write_if_changed(output / f"codes/{area}.hpp", header(area, [entry for entry in entries if entry.area == area]))
    (output / "table.cpp").write_text(table(entries), encoding="utf-8")


if __name__ == "__main__":
    main()
