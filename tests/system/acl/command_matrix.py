"""Runs every command as root, an ACL user, a viewer, a user without a role and a stranger.

Usage: command_matrix.py NAME. It runs the entries of commands/NAME.txt. command_coverage.py checks that every command has an entry.
"""
import re
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from acl_kit import DENIED_VALUE, assign_role, configuration, main_in_lab, run_as, succeed
from command_entries import DIRECTORY, Entry, read_entries
from labkit import expect

USERS = {"s": "stranger", "n": "norole", "v": "viewer", "a": "alice", "r": "root"}
REFUSAL = re.compile(r"permission|denied|not permitted|not authorized|as root|root privileges|requires root|only root|sudo|CS_ERR_ACCESS", re.I)
CONFIGURATION_FILES = ("/var/lib/relevo/cib/cib.xml", "/etc/relevo/cluster.conf", "/etc/default/sbd")
OBJECTS = """
pcs resource create member ocf:pacemaker:Dummy --group services
pcs resource create copy ocf:pacemaker:Dummy clone
pcs resource create spare ocf:pacemaker:Dummy --disabled meta is-managed=false
pcs stonith create unused fence_relevo_lab --disabled
pcs constraint location db rule constraint-id=ruled score=1 defined load
pcs tag create all web db
pcs alert create id=mail path=/bin/true
pcs resource meta db resource-stickiness=100
pcs resource meta web note=1
pcs alert recipient add mail id=admins value=admins
pcs property set batch-limit=20
relevo vip add 172.31.0.20
echo value | relevo secret set db passwd
crm_resource --wait
cibadmin -Q -o configuration > original.xml
"""


def stored_configuration() -> list[str]:
    """Returns the configuration files of this node. A change is stored before it is acknowledged.

    The resource manager also stores the quorum and the DC in the CIB, whenever they change. They are left out.
    """
    return [re.sub(r' (have-quorum|dc-uuid)="[^"]*"', "", path.read_text()) for path in map(Path, CONFIGURATION_FILES) if path.exists()]


def check_entry(entry: Entry) -> Iterator[str]:
    """Yields the results that differ from the entry."""
    if entry.users == "setup":
        succeed("root", entry.command)
        return
    is_prepared = False
    for letter, user in USERS.items():
        is_allowed = letter in entry.users
        if user == "root" and not is_allowed:
            continue
        if entry.preparation and not is_prepared:
            succeed("root", f"{entry.preparation}; crm_resource --wait")
            is_prepared = True
        before = stored_configuration()
        status, output = run_as(user, entry.command)
        is_changed = stored_configuration() != before
        if is_allowed:
            is_expected = status == 0 or bool(entry.allowed_error and re.search(entry.allowed_error, output))
        else:
            is_expected = status != 0 and bool(REFUSAL.search(output)) and not is_changed
        if not is_expected:
            yield f"{user}: {entry.command}: exit {status}: {output[-600:]!r}"
        if is_changed and user not in ("root", "alice"):
            yield f"{user}: {entry.command}: a user without write access changed the configuration"
        if user not in ("root", "viewer") and DENIED_VALUE in output:
            yield f"{user}: {entry.command}: the output contains a denied value"
        if (is_changed or (is_prepared and is_allowed)) and "+" not in entry.users:
            succeed("root", "cibadmin -R -o configuration -x original.xml; crm_resource --wait")
            is_prepared = False


def test() -> None:
    succeed("root", OBJECTS)
    # With this role, only the ACLs can make relevo-hostd refuse a request.
    for user in ("alice", "norole"):
        assign_role(user, "admin")
    expect(DENIED_VALUE in configuration(), "root sees the value that the ACLs deny to alice")
    entries = read_entries(DIRECTORY / f"{sys.argv[1]}.txt")
    problems = []
    for entry in entries:
        began = time.monotonic()
        for problem in check_entry(entry):
            print(problem, flush=True)
            problems.append(problem)
        if (seconds := time.monotonic() - began) > 3:
            print(f"note: {entry.command} took {seconds:.0f} s")
    expect(not problems, f"{len(entries)} command lines are allowed for the listed users only, and print no denied value")


main_in_lab(test)
