"""Runs every command as root, an ACL user, a viewer, a user without a role and a stranger.

commands.txt lists who may run each command. The program lists its commands, so a command without an entry fails the test.
"""
import os
import re
import time
from pathlib import Path

from acl_kit import DENIED_VALUE, configuration, main_in_lab, run_as, succeed
from labkit import BIN, expect

USERS = {"s": "stranger", "n": "norole", "v": "viewer", "a": "alice", "r": "root"}
REFUSAL = re.compile(r"permission|denied|not permitted|not authorized|as root|root privileges|requires root|only root|sudo|CS_ERR_ACCESS", re.I)
OBJECTS = """
pcs resource create member ocf:pacemaker:Dummy --group services
pcs resource create copy ocf:pacemaker:Dummy clone
pcs resource create spare ocf:pacemaker:Dummy --disabled meta is-managed=false
pcs stonith create unused fence_relevo_lab --disabled
pcs constraint location db rule constraint-id=ruled score=1 defined load
pcs tag create all web db
pcs alert create id=mail path=/bin/true
pcs resource meta db resource-stickiness=100
pcs property set batch-limit=20
relevo vip add 172.31.0.20
echo value | relevo secret set db passwd
crm_resource --wait
cibadmin -Q -o configuration > original.xml
"""


def program_commands() -> set[str]:
    """Returns the tools, the commands of `relevo` and their subcommands."""
    commands = set(os.listdir(f"{BIN}/compat"))
    properties = re.findall(r"^\s*([a-z-]+)[=:]", succeed("root", "pcs property config --all"), re.M)
    for name in succeed("root", "RELEVO_LIST_FOR_COMPLETION=1 relevo --help").split():
        commands.add(f"relevo {name}")
        if name == "lab":  # It controls other, simulated clusters.
            continue
        words = run_as("root", f"COMP_LINE='pcs {name} ' RELEVO_ROOT=/nonexistent relevo complete pcs;"
                               f"RELEVO_LIST_FOR_COMPLETION=1 relevo {name} --help")[1]
        commands |= {f"relevo {name} {word}" for word in re.findall(r"^[a-z][a-z-]*$", words, re.M) if word not in properties}
    return commands


def read_rows() -> list[tuple[str, str]]:
    """Returns the users and the command line of each entry, with {a,b} expanded."""
    rows = []
    for text in Path(__file__).with_name("commands.txt").read_text().splitlines():
        if text and not text.startswith("#"):
            who, line = text.split(None, 1)
            choice = re.search(r"\{([a-z,_-]+)\}", line)
            rows += [(who, line.replace(choice[0], word)) for word in choice[1].split(",")] if choice else [(who, line)]
    return rows


def stored_cib() -> str:
    """Returns the CIB on disk. A change is stored before it is acknowledged."""
    path = Path("/var/lib/relevo/cib/cib.xml")
    return path.read_text() if path.exists() else ""


def check_row(who: str, line: str) -> list[str]:
    """Returns the results that differ from the entry."""
    if who == "setup":
        succeed("root", line)
        return []
    line, _, other_error = line.partition(" => ")
    problems = []
    for letter, user in USERS.items():
        if user == "root" and letter not in who:
            continue
        before = stored_cib()
        status, output = run_as(user, line)
        is_changed = stored_cib() != before
        if letter in who:
            is_expected = status == 0 or bool(other_error and re.search(other_error, output))
        else:
            is_expected = status != 0 and bool(REFUSAL.search(output)) and not is_changed
        if not is_expected:
            problems.append(f"{user}: {line}: exit {status}: {output[-600:]!r}")
        if user not in ("root", "viewer") and DENIED_VALUE in output:
            problems.append(f"{user}: {line}: the output contains a denied value")
        if is_changed and "+" not in who:
            succeed("root", "cibadmin -R -o configuration -x original.xml; crm_resource --wait")
    return problems


def test() -> None:
    succeed("root", OBJECTS)
    expect(DENIED_VALUE in configuration(), "root sees the value that the ACLs deny to alice")
    rows = read_rows()
    lines = " ".join(f" {line} " for who, line in rows if who != "setup")
    problems = [f"'{command}' has no entry in commands.txt" for command in sorted(program_commands()) if f" {command} " not in lines]
    for problem in problems:
        print(problem)
    for row in rows:
        began = time.monotonic()
        for problem in check_row(*row):
            print(problem, flush=True)
            problems.append(problem)
        if (seconds := time.monotonic() - began) > 3:
            print(f"note: {row[1]} took {seconds:.0f} s")
    expect(not problems, f"{len(rows)} command lines are allowed for the listed users only, and print no denied value")


main_in_lab(test)
