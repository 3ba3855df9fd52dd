"""Generates command lines from a grammar file, whose templates follow the synopses in the manual pages.

    # A comment.
    @cib NAME        The following templates start from files/NAME. The default is against_pcs/base.xml.
    4 pcs resource meta {A|web} {priority=5|bad} {|--force}
                     Draws up to four different lines. Choices may nest, and "\\{", "\\|" and "\\}" are literal.
    1 cibadmin -E --force ;; cibadmin -Q
                     Runs several commands on one file.

Each template is its own random seed, so editing one does not change the lines of the others.
"""
import dataclasses
import random
import re
from pathlib import Path

INNERMOST_CHOICE = re.compile(r"(?<!\\)\{((?:\\.|[^{}\\])*)\}")


@dataclasses.dataclass(frozen=True)
class Case:
    cib: str
    line: str

    @property
    def key(self) -> str:
        return f"[{self.cib}] {self.line}" if self.cib else self.line


def draw(template: str, rng: random.Random) -> str:
    replaced = 1
    while replaced:
        template, replaced = INNERMOST_CHOICE.subn(lambda choice: rng.choice(re.split(r"(?<!\\)\|", choice[1])), template)
    return " ".join(re.sub(r"\\([{|}])", r"\1", template).split())


def read_cases(path: Path) -> list[Case]:
    cib = ""
    drawn: list[tuple[str, str]] = []
    for line in path.read_text(encoding="utf-8").splitlines():
        word, _, rest = line.partition(" ")
        if word == "@cib":
            cib = rest
        elif word and not word.startswith("#"):
            rng, count = random.Random(rest), int(word)
            drawn += list(dict.fromkeys((cib, draw(rest, rng)) for _ in range(count * 20)))[:count]
    return [Case(cib, line) for cib, line in dict.fromkeys(drawn)]
