"""Reads the files in commands/, which state who may run each command.

An entry is `USERS COMMAND [=> ERROR] [<= PREPARATION]`. Every user who is not listed must get a refusal.

    r  root. An entry without r is not run as root, because it would replace or disturb the cluster software.
    a  alice: reads all except `vault` and the parameters named `fake`; writes `web` and the constraints
    v  viewer: reads everything, through a group
    n  a member of haclient without a role
    s  a stranger, who is not in haclient
    +  The change stays in effect for the next entry.

COMMAND is a shell command line. Each `{a,b}` in it gives one entry per word.
ERROR matches an error that an allowed user may get, because the lab lacks something that the command needs.
PREPARATION runs as root, so that the command has something to change. An entry with `setup` as its USERS runs only as root.
"""
import re
from dataclasses import dataclass
from pathlib import Path

DIRECTORY = Path(__file__).with_name("commands")


@dataclass(frozen=True)
class Entry:
    users: str
    command: str
    allowed_error: str
    preparation: str


def expand_choices(line: str) -> list[str]:
    choice = re.search(r"\{([\w,-]+)\}", line)
    if not choice:
        return [line]
    return [expanded for word in choice[1].split(",") for expanded in expand_choices(line.replace(choice[0], word, 1))]


def read_entries(path: Path) -> list[Entry]:
    entries = []
    for text in path.read_text().splitlines():
        if text and not text.startswith("#"):
            users, line = text.split(None, 1)
            assert re.fullmatch(r"setup|-|r?a?v?n?s?\+?", users), f"{path.name}: '{users}' is not a list of users"
            line, _, preparation = line.partition(" <= ")
            line, _, allowed_error = line.partition(" => ")
            entries += [Entry(users, command, allowed_error, preparation) for command in expand_choices(line)]
    return entries
