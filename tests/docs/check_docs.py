"""Checks README.md, the pages under docs/, and the English of the message catalogue and the web UI.

usage: check_docs.py links|wording|spelling|topics|manual_page|checker

  links        every relative link and anchor resolves, the manual's index lists every page, and files that
               the source tree mentions under docs/ exist
  wording      no prose, message or web UI text matches a pattern of wording-patterns.txt
  spelling     codespell finds nothing in the same texts
  topics       the manual runs only `relevo`, and leaves other releases and the differences from Pacemaker to their pages
  manual_page  a table that is converted to a manual page keeps its column headings
  checker      the link, wording, spelling and topic checks detect planted faults
"""

import json
import re
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Callable, Iterator
from pathlib import Path

from markdown import GUIDE, SOURCE, all_pages, anchors, links, prose_lines, without_code_spans
from skips import need_program

HERE = Path(__file__).resolve().parent
SOURCE_DIRECTORIES = ("agents", "cli", "common", "membership", "packaging", "resmgr", "tests")
CATALOGUE = SOURCE / "common/message/catalogue"
WEB_WORDS = SOURCE / "cli/hostd/web/words/en.json"
# Each topic has its pattern, the pages that may contain the pattern, and the remedy for other pages.
TOPICS = (
    (r"(^ *(# )?|`|-- )(pcs (-f|acl|alert|cluster|config|constraint|host|node|pcsd|property|quorum|resource|status|stonith)"
     r"|crm [a-z]+|(crm_[a-z]+|cibadmin|stonith_admin|corosync-[a-z]+) -)",
     {"compatible-tools.md", "crm-shell.md", "pacemaker-differences.md", "from-pacemaker.md", "upgrade.md"}, "use the command 'relevo'"),
    (r"\b([Ee]arlier|[Oo]lder|[Pp]revious|[Tt]his) (Relevo )?releases?\b|\brelease without\b|\b(version|release) 0\.\d",
     {"upgrade.md"}, "move this passage to upgrade.md"),
    (r"^#+ Differences from (Pacemaker|pcs|crmsh|Corosync)", {"pacemaker-differences.md"}, "move this section to pacemaker-differences.md"),
)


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


def english_files() -> list[Path]:
    return [*all_pages(), *sorted(CATALOGUE.glob("*.toml")), WEB_WORDS]


def messages(file: Path) -> Iterator[tuple[str, str]]:
    """Yields the location and English text of each entry in a catalogue file or in the words of the web UI.

    Placeholders are replaced, because their names are not displayed.
    """
    text = file.read_text(encoding="utf-8")
    if file.suffix == ".toml":
        entries = {f"{name}.{form}": entry[form] for name, entry in tomllib.loads(text).items()
                   for form in ("en", "web_en") if form in entry}
    else:
        entries = json.loads(text)
    for key, message in entries.items():
        for line in message.splitlines():
            yield f"{file}: {key}", re.sub(r"\{\w+\}", "VALUE", line)


def prose(page: Path) -> Iterator[tuple[str, str]]:
    """Code and one-word table cells are replaced, because they quote commands, output and values."""
    for number, line in prose_lines(page.read_text(encoding="utf-8")):
        yield f"{page}:{number}", re.sub(r"(?<=\| )\w+(?= \|)", "CODE", without_code_spans(line))


def page_lines(page: Path) -> Iterator[tuple[str, str]]:
    for number, line in enumerate(page.read_text(encoding="utf-8").splitlines(), 1):
        yield f"{page}:{number}", line


def discouraged_wording(file: Path) -> Iterator[str]:
    """A single word in quotes is exempt, because it is a literal value."""
    patterns = [line.split("\t") for line in (HERE / "wording-patterns.txt").read_text(encoding="utf-8").splitlines()]
    for location, text in prose(file) if file.suffix == ".md" else messages(file):
        for name, pattern in patterns:
            for found in re.finditer(pattern, re.sub(r"'\w+'", "VALUE", text)):
                yield f'{location}: "{found[0].strip()}" ({name}): see "Writing rules" in docs/CONTRIBUTING.md'


def misspellings(*files: Path) -> Iterator[str]:
    """Gives codespell only the English lines, because the catalogue also contains Spanish."""
    need_program("codespell", "codespell")
    lines = [line for file in files for line in (page_lines(file) if file.suffix == ".md" else messages(file))]
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "english.txt").write_text("".join(f"{text}\n" for _, text in lines), encoding="utf-8")
        done = subprocess.run(["codespell", "english.txt"], cwd=directory, text=True, capture_output=True, check=False)
    findings = re.findall(r"^english\.txt:(\d+): (.*)", done.stdout, re.M)
    for number, correction in findings:
        yield f"{lines[int(number) - 1][0]}: {correction}"
    if done.returncode != 0 and not findings:
        yield f"codespell failed with exit code {done.returncode}: {done.stdout}{done.stderr}"


def misplaced_topics(page: Path) -> Iterator[str]:
    """Generated sections are exempt, because their text belongs to the programs."""
    is_generated = False
    for location, line in page_lines(page):
        if line.startswith("<!--"):
            is_generated = line.startswith("<!-- begin generated")
        for pattern, allowed_pages, remedy in TOPICS:
            if not is_generated and page.name not in allowed_pages and (found := re.search(pattern, line)):
                yield f'{location}: "{found[0].strip("` ")}": {remedy}'


def check_links() -> Iterator[str]:
    for page in all_pages():
        yield from broken_links(page)
    yield from pages_missing_from_index()
    yield from broken_references_in_sources()


def check_wording() -> Iterator[str]:
    for file in english_files():
        yield from discouraged_wording(file)


def check_spelling() -> Iterator[str]:
    yield from misspellings(*english_files())


def check_topics() -> Iterator[str]:
    for page in sorted(GUIDE.glob("*.md")):
        yield from misplaced_topics(page)


def check_manual_page() -> Iterator[str]:
    with tempfile.TemporaryDirectory() as directory:
        page = Path(directory, "page.md")
        page.write_text("# Title\n| option | default | minimum |\n| --- | --- | --- |\n| `interval` | 200 | 4 |\n", encoding="utf-8")
        subprocess.run([sys.executable, SOURCE / "packaging/manual_page.py", directory, "5", page, "page", "a test"], check=True)
        text = Path(directory, "man5/page.5").read_text(encoding="utf-8")
    yield from (f"{cell!r} is missing from:\n{text}" for cell in ("Default: 200", "Minimum: 4") if cell not in text)


def check_checker() -> Iterator[str]:
    # Each case has a check, the name and content of a file, and one fragment for each expected finding.
    cases: list[tuple[Callable[[Path], Iterator[str]], str, str, list[str]]] = [
        (broken_links, "page.md", "# A `b` c\n[ok](#a-b-c) [ok](page.md#a-b-c) `[code](missing.md)`\n", []),
        (broken_links, "page.md", "# Title\n[file](missing.md) ![picture](missing.webp) [anchor](#missing)\n",
         ["missing.md", "missing.webp", "#missing"]),
        (broken_links, "page.md", "```sh\n# comment\n```\n[anchor](#comment)\n", ["#comment"]),
        (discouraged_wording, "page.md", "Nobody looks after it.\n", ["Nobody", "looks after"]),
        (discouraged_wording, "page.md", "It prints `nobody has it`.\n```\nnobody has it\n```\n", []),
        (discouraged_wording, "area.toml", '[a]\nen = "nobody has it"\n[b]\nen = "ok"\nweb_en = "start anew"\n', ["a.en", "b.web_en"]),
        (discouraged_wording, "area.toml", '# nobody\n[nobody]\nen = "{nobody} failed"\nes = "nobody"\n', []),
        (discouraged_wording, "area.toml", "[a]\nen = \"use the role 'nobody'\"\n", []),
        (discouraged_wording, "en.json", '{"nobody": "{nobody} failed", "bar.help": "Reload the page"}', ["bar.help"]),
        (misspellings, "page.md", "# Title\n```\nrecieve\n```\n", ["page.md:3: recieve"]),
        (misspellings, "area.toml", '[a]\nen = "one\\ntwo"\n[b]\nen = "recieve"\nweb_en = "seperate"\n',
         ["b.en: recieve", "b.web_en: seperate"]),
        (misspellings, "area.toml", '[a]\nen = "{recieve} failed"\nes = "recieve"\nweb_es = "recieve"\n', []),
        (misspellings, "en.json", '{"recieve": "OK", "bar.help": "Seperate"}', ["bar.help: Seperate"]),
        (misplaced_topics, "page.md", "Run `pcs status`.\n```\ncrm_mon -1\nrelevo crm_mon -1\n```\n", ["pcs status", "crm_mon -"]),
        (misplaced_topics, "page.md", "An earlier release fails.\n## Differences from pcs\n", ["upgrade.md", "pacemaker-differences.md"]),
        (misplaced_topics, "upgrade.md", "An earlier release fails.\n", []),
    ]
    for file in (CATALOGUE / "general.toml", WEB_WORDS):
        if file not in english_files() or not list(messages(file)):
            yield f"{file} is not checked"
    with tempfile.TemporaryDirectory() as directory:
        for check, name, text, expected in cases:
            file = Path(directory, name)
            file.write_text(text, encoding="utf-8")
            found = list(check(file))
            if len(found) != len(expected) or not all(fragment in finding for fragment, finding in zip(expected, found)):
                yield f"expected the findings {expected} in {text!r}, got {found}"


def main() -> int:
    checks = {"links": check_links, "wording": check_wording, "spelling": check_spelling, "topics": check_topics,
              "manual_page": check_manual_page, "checker": check_checker}
    if len(sys.argv) != 2 or sys.argv[1] not in checks:
        print(__doc__)
        return 2
    findings = list(checks[sys.argv[1]]())
    print(*findings, f"{len(findings)} findings", sep="\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
