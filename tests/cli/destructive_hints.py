"""No hint for a misspelled or guessed command proposes a destructive one.

usage: destructive_hints.py BIN_DIRECTORY
"""
import os
import re
import subprocess
import sys

# Each is close to a command or an option that deletes, fences or stops something.
WITHOUT_HINT = """
    service remve, service show, vip remote, host reauth, token invoke, secret select, resource delet, constraint move,
    stonith fenc, stonith confirn, cluster destro, cluster fill, cluster top, cluster node move, node destroy, node kill,
    destroy, quorum device move, crm configure ease, crm node fense, crm resource delte, cibadmin --ease,
    crm_node --move, service add --fore, resource create --fore"""
WITH_HINT = {"service mvoe": "move", "service sotp": "stop", "service restat": "restart", "node remove": "cluster node remove"}


def hint_for(command: str) -> str:
    done = subprocess.run([f"{sys.argv[1]}/relevo", *command.split()], capture_output=True, text=True, input="", check=False,
                          env=os.environ | {"RELEVO_ROOT": "/nonexistent"})
    assert done.returncode != 0, f"'{command}' is a valid command"
    return " ".join(re.findall(r"did you mean '(.*)'", done.stderr))


def main() -> None:
    wrong = [command for command in map(str.strip, WITHOUT_HINT.split(",")) if hint_for(command)]
    wrong += [command for command, hint in WITH_HINT.items() if not hint_for(command).endswith(hint)]
    if wrong:
        sys.exit("\n".join(f"'{command}' has the wrong hint '{hint_for(command)}'" for command in wrong))


main()
