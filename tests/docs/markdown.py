"""Reads the parts of a Markdown page that the documentation tests need: code blocks, prose, headings and links."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]
GUIDE = SOURCE / "docs/guide"


@dataclass(frozen=True)
class CodeBlock:
    line: int
    info: list[str]  # the words after the opening fence
    text: str


def all_pages() -> list[Path]:
    return [SOURCE / "README.md", *sorted((SOURCE / "docs").rglob("*.md"))]


def code_blocks(text: str) -> list[CodeBlock]:
    return [
        CodeBlock(text.count("\n", 0, found.start()) + 1, found[1].split(), found[2])
        for found in re.finditer(r"^```(.*)\n((?s:.*?))^```$", text, re.M)
    ]


def prose_lines(text: str) -> Iterator[tuple[int, str]]:
    """Yields the number and text of each line outside code blocks."""
    in_code = False
    for number, line in enumerate(text.splitlines(), 1):
        if line.lstrip().startswith("```"):
            in_code = not in_code
        elif not in_code:
            yield number, line


def without_code_spans(line: str) -> str:
    return re.sub(r"`[^`]*`", "CODE", line)


def anchors(text: str) -> set[str]:
    """Returns the link target of each heading, formed as GitHub and GitLab form it."""
    headings = (line.lstrip("#").strip() for _, line in prose_lines(text) if line.startswith("#"))
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links(text: str) -> Iterator[tuple[int, str]]:
    """Yields the line number and target of each link and image."""
    for number, line in prose_lines(text):
        for target in re.findall(r"\]\(([^)\s]+)\)", without_code_spans(line)):
            yield number, target
