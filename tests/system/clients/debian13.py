"""Debian 13's unmodified pcs 0.12 and crmsh 5 manage a running cluster through Relevo's Pacemaker tools.

usage: debian13.py [pcs|crm]

The first run creates the Debian 13 system in build/debian13.
"""
import shlex
import sys
from pathlib import Path

from labkit import BIN, Lab, expect, main, run
from lists import without_source
from skips import need_program
from testhosts import SOURCE

RUNNER = Path(__file__).resolve().parent / "in_debian13.sh"
FIRST, SECOND = "nodo1.example.com", "nodo2.example.com"


def state(resource: str, expected: str) -> str:
    return f"crm_resource --wait && relevo status query resource {resource} is-state {expected}"


def configured(text: str) -> str:
    return f"cibadmin -Q -o configuration | grep -F {shlex.quote(text)}"


def printed(text: str) -> str:
    return f'echo "$0" | grep -F {shlex.quote(text)}'


# A command line of a client, and the shell command that confirms its result. $0 is the output of the client.
STEPS = [
    ("pcs property set no-quorum-policy=freeze", configured('value="freeze"')),
    ("pcs resource defaults update resource-stickiness=10", configured('name="resource-stickiness" value="10"')),
    ("pcs resource create one ocf:pacemaker:Dummy", state("one", "started")),
    (f"pcs constraint location one rule score=50 '#uname eq {SECOND}'", state("one", f"started on-node {SECOND}")),
    (f"pcs node standby {SECOND}", state("one", f"started on-node {FIRST}")),
    ("pcs constraint delete location-one", "! " + configured("location-one")),
    (f"pcs node unstandby {SECOND}", "! " + configured('name="standby"')),
    (f"pcs resource move one {SECOND}", state("one", f"started on-node {SECOND}")),
    ("pcs resource create db ocf:pacemaker:Stateful promotable", configured("db-clone")),
    ("pcs stonith create power fence_ipmilan ip=127.0.0.1 username=u password=p --disabled", state("power", "disabled")),
    ("pcs status wait 60", state("db", "promoted")),
    ("pcs status query resource db is-state promoted", printed("True")),
    ("pcs status --full", printed("Promoted")),
    ("pcs resource refresh one", state("one", "started")),
    ("pcs resource disable one --safe", state("one", "stopped")),
    ("pcs resource delete one db", "! " + configured("db-clone")),
    ("crm configure primitive two ocf:pacemaker:Dummy op monitor interval=20s", state("two", "started")),
    ("crm configure property no-quorum-policy=stop", configured('value="stop"')),
    ("crm configure group both two", state("both", "started")),
    ("crm configure show", printed("group both two")),
    (f"crm resource move both {SECOND}", state("two", f"started on-node {SECOND}")),
    (f"crm node standby {SECOND}", state("two", f"started on-node {FIRST}")),
    (f"crm node online {SECOND}", state("two", f"started on-node {SECOND}")),
    ("crm resource clear both", "! " + configured("cli-prefer-both")),
    ("crm status", printed("Resource Group: both")),
    ("crm resource stop both", state("two", "stopped")),
    ("crm configure delete both two", "! " + configured('id="two"')),
]


def step_succeeds(lab: Lab, tree: str, line: str, confirmation: str) -> bool:
    done = lab.lab("exec", "nodo1", "--", RUNNER, tree, BIN, *shlex.split(line), check=False)
    succeeded = done.returncode == 0 and lab.lab("exec", "nodo1", "--", "sh", "-c", confirmation, done.stdout, check=False).returncode == 0
    print(f"ok   {line}" if succeeded else f"FAIL {line}: exit {done.returncode}\n{without_source(done.stdout + done.stderr)}", flush=True)
    return bool(succeeded)


def check() -> None:
    need_program("mmdebstrap", "mmdebstrap")
    tree = f"{SOURCE}/build/debian13"
    run(f"{SOURCE}/tests/cli/differential/make_debian13", tree, timeout=1800)
    with Lab(nodes=2) as lab:
        results = [step_succeeds(lab, tree, *step) for step in STEPS if step[0].startswith("".join(sys.argv[1:2]))]
    expect(results and all(results), f"{sum(results)} of {len(results)} commands have the expected result")


if __name__ == "__main__":
    main(check)
