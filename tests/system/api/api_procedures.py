"""Runs the same restarts, moves and deletions through the commands and the HTTP API, and compares the results."""
import json
import re
import xml.etree.ElementTree as ET
from dataclasses import dataclass

from api_caller import Caller, with_new_token
from kit import Client, cluster
from labkit import RELEVO, Lab, expect, main, run, wait_until

# An init script. The files /run/NAME.fail-ACTION and /run/NAME.hold-ACTION make an action fail or wait.
SERVICE = """#!/bin/sh
base=/run/$(basename "$0")
[ "$1" = status ] || echo "$1" >> "$base.calls"
while [ -e "$base.hold-$1" ]; do sleep 0.1; done
[ ! -e "$base.fail-$1" ] || exit 1
case $1 in start) touch "$base.up" ;; stop) rm -f "$base.up" ;; status) [ -e "$base.up" ] || exit 3 ;; esac"""

COMMANDS = {
    "restart": ("pcs resource restart {resource}", "crm resource restart {resource}", "crm_resource --restart -r {resource}"),
    "move": ("pcs resource move {resource} nodo2",),
    "delete": ("pcs resource delete {resource}",),
}


@dataclass(frozen=True)
class Result:
    """What a request has reported, and the state of `app` afterward."""

    succeeded: bool
    calls: str  # the starts and stops on nodo1
    nodes: str  # where the service really runs
    settings: str = ""  # the target-roles and the move constraints
    exists: bool = True


@dataclass(frozen=True)
class Case:
    """A request for the group `stack` or for its last member `app`. The group runs on nodo1."""

    name: str
    action: str
    resource: str
    expected: Result
    fault: str = ""  # a control file of `app` on both nodes
    setup: str = ""


CASES = (
    Case("a restart stops and starts the resource", "restart", "app", Result(True, "stop start", "nodo1")),
    Case("the restart of a group includes members that have their own target-role", "restart", "stack",
         Result(True, "stop start", "nodo1", "disk=Started app=Started"),
         setup="pcs resource meta disk target-role=Started; pcs resource meta app target-role=Started"),
    Case("a restart fails if the stop fails", "restart", "app", Result(False, "stop", "nodo1"), "fail-stop"),
    Case("the restart of a group fails if one member does not start", "restart", "stack", Result(False, "stop start stop", ""), "fail-start"),
    Case("a restart fails if a dependent does not start", "restart", "disk", Result(False, "stop start stop", ""), "fail-start"),
    Case("the restart of an unmanaged resource fails", "restart", "app", Result(False, "", "nodo1"), setup="pcs resource unmanage app"),
    Case("a move leaves no constraint", "move", "stack", Result(True, "stop", "nodo2")),
    Case("a move fails if the stop fails", "move", "stack", Result(False, "stop", "nodo1"), "fail-stop"),
    Case("the move of a group fails if one member does not start", "move", "stack", Result(False, "stop start stop", ""), "fail-start"),
    Case("a deletion stops the resource", "delete", "app", Result(True, "stop", "", exists=False)),
    Case("a deletion fails if the stop fails", "delete", "app", Result(False, "stop", "nodo1"), "fail-stop"),
    Case("the deletion of an unmanaged resource fails", "delete", "app", Result(False, "", "nodo1"), setup="pcs resource unmanage app"),
)


def shell(lab: Lab, script: str, node: str = "nodo1") -> str:
    return str(lab.sh(node, "sh", "-ec", script))


def attempt(lab: Lab, script: str) -> tuple[int, str]:
    """Returns the exit status and the standard error of a command that may fail."""
    done = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "sh", "-c", script, check=False)
    return done.returncode, done.stderr


def reset(lab: Lab, setup: str = "", fault: str = "") -> None:
    """Restores the saved configuration, with the group running on nodo1 and no failures."""
    for node in lab.nodes():
        shell(lab, "rm -f /run/app.fail-* /run/app.hold-*", node)
    shell(lab, f"""cibadmin --replace -o configuration -x /run/saved.xml; pcs resource cleanup
                   crm_resource --move -r stack -N nodo1 --force; crm_resource --wait; crm_resource --clear -r stack
                   {setup}
                   crm_resource --wait; : > /run/app.calls""")
    for node in lab.nodes() if fault else ():
        shell(lab, f"touch /run/app.{fault}", node)


def observe(lab: Lab, succeeded: bool) -> Result:
    cib = ET.fromstring(shell(lab, "crm_resource --wait; cibadmin -Q -o configuration"))
    roles = [f"{owner.get('id')}={pair.get('value')}" for owner in cib.iter()
             for pair in owner.findall("meta_attributes/nvpair[@name='target-role']")]
    constraints = [name for one in cib.iter("rsc_location") if (name := one.get("id", "")).startswith("cli-")]
    nodes = [node for node in lab.nodes() if shell(lab, "ls /run/app.up 2>/dev/null || true", node)]
    calls = " ".join(shell(lab, "cat /run/app.calls").split())
    return Result(succeeded, calls, " ".join(nodes), " ".join(roles + constraints), cib.find(".//primitive[@id='app']") is not None)


def request(admin: Caller, case: Case) -> bool:
    """Returns whether the API reports that the change is complete."""
    change = {"do": case.action, "resource": case.resource} | ({"node": "nodo2"} if case.action == "move" else {})
    plan = admin.send("plan", change)
    if plan.status == 400:
        return False
    answer = admin.send("apply?wait=25", change | {"digest": json.loads(plan.body)["digest"]})
    assert answer.status in (200, 202), answer.body
    assert "still working" not in answer.body, answer.body
    return bool(json.loads(answer.body)["settled"])


def check_case(lab: Lab, admin: Caller, case: Case) -> None:
    results = {}
    for command in (*COMMANDS[case.action], "API"):
        reset(lab, case.setup, case.fault)
        succeeded = request(admin, case) if command == "API" else attempt(lab, command.format(resource=case.resource))[0] == 0
        results[command.split()[0]] = observe(lab, succeeded)
    wrong = {name: result for name, result in results.items() if result != case.expected}
    expect(not wrong, f"{case.name}, through {', '.join(results)} {wrong or ''}")


def check_signals(lab: Lab) -> None:
    for command in ("pcs resource restart app", "crm_resource --restart -r app", "pcs resource move stack nodo2", "pcs resource delete app"):
        reset(lab, fault="hold-stop")
        # The command replaces the shell, because a background job would ignore SIGINT.
        status, text = attempt(lab, f"""(until [ -s /run/app.calls ]; do sleep 0.1; done; kill -INT $$) &
                                        exec env --default-signal=INT {command}""")
        shell(lab, "rm /run/app.hold-stop")
        result = observe(lab, status == 0)
        expect(result == Result(False, "stop start", "nodo1") and "reverted" in text, f"Ctrl-C reverts '{command}': {result} {text!r}")
    reset(lab, fault="hold-stop")
    status, _ = attempt(lab, """(until [ -s /run/app.calls ]; do sleep 0.1; done; kill -HUP $$; rm /run/app.hold-stop) &
                                exec pcs resource restart app""")
    expect(observe(lab, status == 0) == Result(True, "stop start", "nodo1"), "a restart completes after the loss of its terminal")


def check_timeouts(lab: Lab) -> None:
    for command, code in (("pcs resource restart app --wait=1", 1), ("crm_resource --restart -r app --timeout 1s", 124)):
        reset(lab, fault="hold-stop")
        status, _ = attempt(lab, command)
        shell(lab, "rm /run/app.hold-stop")
        expect(status == code and observe(lab, False) == Result(False, "stop start", "nodo1"), f"'{command}' times out and enables the resource")
    reset(lab, fault="hold-stop")
    status, text = attempt(lab, "pcs resource move stack nodo2 --wait=1")
    shell(lab, "rm /run/app.hold-stop")
    expect(re.findall(r"run: (.*)", text) == ["relevo constraint delete cli-prefer-stack"], "the error names the command that cancels the move")
    wait_until("the cluster removes the constraint", lambda: not observe(lab, False).settings)
    expect(observe(lab, status == 0) == Result(False, "stop", "nodo2"), "a move continues after its timeout")


def procedures() -> None:
    with cluster("curl") as (lab, key):
        admin = with_new_token(lab, Client(lab, key), "deploy", "admin")
        for node in lab.nodes():
            lab.sh(node, "sh", "-ec", 'for name in disk app; do echo "$0" > /etc/init.d/$name; chmod +x /etc/init.d/$name; done', SERVICE)
        shell(lab, """pcs resource defaults update resource-stickiness=100
                      for name in disk app; do pcs resource create $name lsb:$name op stop timeout=120s --group stack; done
                      pcs constraint location stack prefers nodo1.example.com=10
                      crm_resource --wait; cibadmin -Q -o configuration > /run/saved.xml""")
        wait_until("the group runs", lambda: "running on" in lab.sh("nodo1", "crm_resource", "--locate", "-r", "app"))
        for case in CASES:
            check_case(lab, admin, case)
        check_signals(lab)
        check_timeouts(lab)
        reset(lab)
        status, text = attempt(lab, "pcs resource delete app --wait=30")
        expect(status == 0 and text.startswith("Attempting to stop: app... Stopped\nDeleting Resource - app\nWaiting for"),
               f"a deletion prints the progress lines of pcs: {text!r}")


main(procedures)
