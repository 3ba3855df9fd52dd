"""Checks README.md and the pages under docs/.

usage: check_docs.py links|wording|spelling|manual_page|checker

  links        every relative link and anchor resolves, the manual's index lists every page, and files that
               the source tree mentions under docs/ exist
  wording      no prose matches a pattern of wording-patterns.txt
  spelling     codespell finds nothing
  manual_page  a table that is converted to a manual page keeps its column headings
  checker      the link and wording checks detect planted faults
"""

import re
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from markdown import GUIDE, SOURCE, all_pages, anchors, links, prose_lines, without_code_spans
from skips import need_program

HERE = Path(__file__).resolve().parent
SOURCE_DIRECTORIES = ("agents", "cli", "common", "membership", "packaging", "resmgr", "tests")


def broken_links(page: Path) -> Iterator[str]:
    for line, target in links(page.read_text(encoding="utf-8")):
        if re.match(r"[a-z]+:", target):
            continue  # the tests do not use the network
        path, _, anchor = target.partition("#")
        linked = page.parent / path if path else page
        if not linked.exists():
            yield f"{page}:{line}: the link target {path} does not exist"
        elif anchor and anchor not in anchors(linked.read_text(encoding="utf-8")):
            yield f"{page}:{line}: {linked.name} has no heading #{anchor}"


def pages_missing_from_index() -> Iterator[str]:
    listed = {target.partition("#")[0] for _, target in links((GUIDE / "README.md").read_text(encoding="utf-8"))}
    for page in sorted(GUIDE.glob("*.md")):
        if page.name not in listed | {"README.md"}:
            yield f"{page}: add this page to the index, docs/guide/README.md"


def broken_references_in_sources() -> Iterator[str]:
    for directory in SOURCE_DIRECTORIES:
        for file in sorted((SOURCE / directory).rglob("*")):
            if file.suffix in (".cpp", ".hpp", ".py", ".cmake", ".in", ".install"):
                text = file.read_text(encoding="utf-8", errors="replace")
                for name in sorted(set(re.findall(r"\b(?:guide|internals)/[\w-]+\.md", text))):
                    if not (SOURCE / "docs" / name).exists():
                        yield f"{file}: docs/{name} does not exist"


def discouraged_wording(page: Path) -> Iterator[str]:
    """Code and one-word table cells are exempt, because they quote commands, output and values."""
    patterns = [line.split("\t") for line in (HERE / "wording-patterns.txt").read_text(encoding="utf-8").splitlines()]
    for number, line in prose_lines(page.read_text(encoding="utf-8")):
        prose = re.sub(r"(?<=\| )\w+(?= \|)", "CODE", without_code_spans(line))
        for name, pattern in patterns:
            for found in re.finditer(pattern, prose):
                yield f'{page}:{number}: "{found[0].strip()}" ({name}): see "Writing rules" in docs/CONTRIBUTING.md'


def check_links() -> Iterator[str]:
    for page in all_pages():
        yield from broken_links(page)
    yield from pages_missing_from_index()
    yield from broken_references_in_sources()


def check_wording() -> Iterator[str]:
    for page in all_pages():
        yield from discouraged_wording(page)


def check_spelling() -> Iterator[str]:
    need_program("codespell", "codespell")
    done = subprocess.run(["codespell", *map(str, all_pages())], text=True, capture_output=True, check=False)
    if done.returncode != 0:
        yield done.stdout + done.stderr


def check_manual_page() -> Iterator[str]:
    with tempfile.TemporaryDirectory() as directory:
        page = Path(directory, "page.md")
        page.write_text("# Title\n| option | default | minimum |\n| --- | --- | --- |\n| `interval` | 200 | 4 |\n", encoding="utf-8")
        subprocess.run([sys.executable, SOURCE / "packaging/manual_page.py", directory, "5", page, "page", "a test"], check=True)
        text = Path(directory, "man5/page.5").read_text(encoding="utf-8")
    yield from (f"{cell!r} is missing from:\n{text}" for cell in ("Default: 200", "Minimum: 4") if cell not in text)


def check_checker() -> Iterator[str]:
    cases: list[tuple[Callable[[Path], Iterator[str]], str, int]] = [
        (broken_links, "# A `b` c\n[ok](#a-b-c) [ok](page.md#a-b-c) `[code](missing.md)`\n", 0),
        (broken_links, "# Title\n[file](missing.md) ![picture](missing.webp) [anchor](#missing)\n", 3),
        (broken_links, "```sh\n# comment\n```\n[anchor](#comment)\n", 1),
        (discouraged_wording, "Nobody looks after it.\n", 2),
        (discouraged_wording, "It prints `nobody has it`.\n```\nnobody has it\n```\n", 0),
    ]
    with tempfile.TemporaryDirectory() as directory:
        page = Path(directory, "page.md")
        for check, text, expected in cases:
            page.write_text(text, encoding="utf-8")
            if len(found := list(check(page))) != expected:
                yield f"expected {expected} findings in {text!r}, got {found}"


def main() -> int:
    checks = {"links": check_links, "wording": check_wording, "spelling": check_spelling, "manual_page": check_manual_page,
              "checker": check_checker}
    if len(sys.argv) != 2 or sys.argv[1] not in checks:
        print(__doc__)
        return 2
    findings = list(checks[sys.argv[1]]())
    print(*findings, f"{len(findings)} findings", sep="\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
