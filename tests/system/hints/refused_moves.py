"""A refused move names its obstacle, and the commands that it suggests take the resource to its target."""
import json
import os
import re
import subprocess
from dataclasses import dataclass

from labkit import RELEVO, Lab, expect, main, run, wait_until
from skips import skip_part

ONE, TWO, THREE = (f"nodo{number}.example.com" for number in (1, 2, 3))
STATEFUL = "/usr/lib/ocf/resource.d/heartbeat/Stateful"
DUMMY = "ocf:heartbeat:Dummy"
# Each case starts with all resources on nodo1, where the stickiness of 1 keeps them.
RESOURCES = f"""
relevo resource create web {DUMMY}; relevo resource create other {DUMMY}
relevo resource create disk {DUMMY} --group site; relevo resource create app {DUMMY} --group site"""
DATABASE = "relevo resource create db ocf:heartbeat:Stateful promotable"
PROMOTED_MOVE = "db-clone nodo2 --promoted"


@dataclass
class Case:
    what: str
    setup: str
    names: tuple[str, ...]  # the texts that the refusal must contain
    move: str = "web nodo2"
    primitive: str = "web"  # must be on nodo2 in the end
    verb: str = "move"
    suggestions: int = 1  # the number of separate solutions in the refusal


CASES = [
    Case("an INFINITY preference", f"relevo constraint location add pin web {ONE} INFINITY", ("'pin'", f"prefer {ONE} (score INFINITY)")),
    Case("a preference above the stickiness", f"relevo constraint location add pin web {ONE} 100", ("'pin'", "move back"), suggestions=2),
    Case("a ban", f"relevo constraint location web avoids {TWO}", (f"'location-web-{TWO}--INFINITY' bans 'web' from {TWO}",)),
    Case("a ban of a move with a lifetime", f"relevo constraint location add off web {TWO} -INFINITY", ("'off'", "lifetime=PT1H"),
         "web nodo2 lifetime=PT1H", verb="move-with-constraint"),
    Case("a rule", f"relevo constraint location web rule constraint-id=only score=-INFINITY '#uname' ne {ONE}",
         ("a rule of the location constraint 'only' bans",)),
    Case("a preference that only the first node outweighs",
         f"relevo constraint location add pin web {ONE} INFINITY; relevo constraint location add next web {TWO} 50", ("'pin'",)),
    Case("a ban of the primary of a colocation",
         f"relevo constraint colocation add web with other id=together; relevo constraint location add off other {TWO} -INFINITY",
         ("'off' bans 'other'", "'together' keeps 'web' with 'other'")),
    Case("a colocation without influence", "relevo constraint colocation add web with other id=together influence=false",
         ("'together' keeps 'web' with 'other'", "move other")),
    Case("an anti-colocation", f"""relevo constraint location add there other {TWO} INFINITY
         relevo constraint colocation add web with other -INFINITY id=apart""", ("'apart' keeps 'web' away from 'other'",),
         suggestions=2),
    Case("a ban of another group member", f"relevo constraint location add off disk {TWO} -INFINITY",
         ("'off' bans 'disk'", "member of the group 'site'"), "app nodo2", "app"),
    Case("standby", "relevo node standby nodo2", (f"{TWO} is in standby",)),
    Case("standby and a ban together", f"relevo node standby nodo2; relevo constraint location add off web {TWO} -INFINITY",
         ("is in standby", "'off'")),
    Case("no other node", f"relevo constraint location add off web {TWO} -INFINITY; relevo constraint location add far web {THREE} -INFINITY",
         ("'off'",), "web"),
    Case("a fail count", f"""relevo resource meta web migration-threshold=2
         relevo crm_attribute -N {TWO} -l reboot -n 'fail-count-web#monitor_10000' -v 2""", (f"'web' has failed on {TWO} (fail count 2)",)),
    Case("utilization", """relevo node utilization nodo1 cpu=4; relevo node utilization nodo2 cpu=1; relevo resource utilization web cpu=2
         relevo property set placement-strategy=utilization""", ("capacity cpu=1", "need cpu=2")),
    Case("an opt-in cluster", f"relevo constraint location add home web {ONE} 100; relevo property set symmetric-cluster=false",
         ("symmetric-cluster=false",), suggestions=2),
    Case("an infinite stickiness", "relevo resource meta web resource-stickiness=INFINITY", ("resource-stickiness=INFINITY",)),
    Case("no stickiness", f"""relevo resource meta other priority=10; relevo constraint location add there other {TWO} INFINITY
         relevo resource disable site; relevo resource meta web resource-stickiness=0
         relevo constraint location add far web {THREE} -INFINITY""", ("no stickiness",), suggestions=2),
]
PROMOTED_CASES = [
    Case("a ban of the promoted role", f"relevo constraint location db-clone rule constraint-id=replica role=Promoted score=-INFINITY '#uname' eq {TWO}",
         ("'replica' bans the promoted instance of 'db-clone'",), PROMOTED_MOVE, "db"),
    Case("a preference of the promoted role", f"relevo constraint location db-clone rule constraint-id=home role=Promoted score=100 '#uname' eq {ONE}",
         ("'home' makes the promoted instance of 'db-clone' prefer",), PROMOTED_MOVE, "db", suggestions=2),
    Case("a promotion on a node in standby", "relevo node standby nodo2", ("is in standby",), PROMOTED_MOVE, "db"),
    Case("a colocation with the promoted role", "relevo constraint colocation add web with Promoted db-clone id=primary",
         ("'primary' keeps 'web' with the promoted instance of 'db-clone'", "--promoted")),
]


def shell(lab: Lab, script: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
    """Runs commands on nodo1, with nothing but relevo on the PATH."""
    return run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "sh", "-ec", f"PATH=/tmp/only\n{script}", check=check)


def settle(lab: Lab, script: str) -> None:
    shell(lab, f"{script}\nrelevo status wait 100")


def serving_nodes(lab: Lab, primitive: str) -> list[str]:
    nodes = json.loads(shell(lab, "relevo simulate --json").stdout)["running"].get(primitive, {})
    return list(nodes.get("promoted") or nodes.get("active", []))


def restore(lab: Lab, has_database: bool) -> None:
    """Restores the saved configuration, and returns all resources to nodo1."""
    pins = [f"relevo constraint location add reset-{name} {name} {ONE} INFINITY" for name in ("web", "other", "site")]
    if has_database:
        pins.append(f"relevo constraint location db-clone rule constraint-id=reset role=Promoted score=INFINITY '#uname' eq {ONE}")
    push = "relevo cluster cib-push /tmp/saved.xml --config"
    settle(lab, "\n".join([push, "relevo resource cleanup", *pins]))
    settle(lab, push)


def check_case(lab: Lab, case: Case, has_database: bool) -> None:
    for index in range(case.suggestions):
        restore(lab, has_database)
        settle(lab, case.setup)
        before = shell(lab, "relevo cluster cib scope=configuration").stdout
        refused = shell(lab, f"relevo resource {case.verb} {case.move}", check=False)
        expect(refused.returncode == 1 and all(name in refused.stderr for name in case.names),
               f"the refusal names {case.what}: {refused.stderr.strip()}")
        expect(shell(lab, "relevo cluster cib scope=configuration").stdout == before, "the refused move changes nothing")
        solutions = [re.findall(r"'(relevo [^']*)'", part) for part in refused.stderr.split("Alternatively")]
        expect(len(solutions) == case.suggestions and all(solutions), f"the refusal has {case.suggestions} solutions")
        for command in solutions[index]:
            settle(lab, command)
        expect(serving_nodes(lab, case.primitive) == [TWO], f"{solutions[index]} moves {case.primitive} to nodo2")


def check_obstacles_without_command(lab: Lab) -> None:
    restore(lab, True)
    settle(lab, f"""relevo constraint location db-clone rule constraint-id=drbd-fence-by-handler-r0-db-clone role=Promoted \\
        score=-INFINITY '#uname' ne {ONE}""")
    refusal = shell(lab, f"relevo resource move {PROMOTED_MOVE}", check=False).stderr
    expect("'drbd-fence-by-handler-r0-db-clone'" in refusal and "constraint delete" not in refusal,
           f"the refusal does not suggest deleting the constraint with which DRBD protects its data: {refusal}")
    restore(lab, True)
    settle(lab, f"relevo crm_attribute -N {TWO} -l reboot -n master-db -v -INFINITY")
    refusal = shell(lab, f"relevo resource move {PROMOTED_MOVE}", check=False).stderr
    expect("promotion score" in refusal and serving_nodes(lab, "db") == [ONE], f"the refusal names the promotion score: {refusal}")


def test() -> None:
    with Lab(nodes=3) as lab:
        lab.sh("nodo1", "sh", "-ec", 'mkdir /tmp/only; ln -s "$0" /tmp/only/relevo', RELEVO)
        settle(lab, f"{RESOURCES}\nrelevo cluster cib /tmp/saved.xml")
        for case in CASES:
            check_case(lab, case, False)
        if not os.path.exists(STATEFUL):
            skip_part("moves of a promoted role need the package resource-agents")
            return
        restore(lab, False)
        settle(lab, f"{DATABASE}\nrelevo cluster cib /tmp/saved.xml")
        wait_until("db is promoted", lambda: len(serving_nodes(lab, "db")) == 1, 60, 0.5)
        for case in PROMOTED_CASES:
            check_case(lab, case, True)
        check_obstacles_without_command(lab)


main(test)
