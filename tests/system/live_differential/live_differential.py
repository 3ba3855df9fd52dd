"""Runs the same administration on a live Relevo and on a live Pacemaker, and compares what one logging agent sees.

    live_differential.py [--verbose] [SCENARIO...]

Both clusters run each step of scenarios.py until they are idle. These results of the step must then be equal:

- The actions, as a multiset of (node, resource, action, exit status). This includes probes, notifications with their
  type and operation, and recurring monitors that fail.
- The recurring monitors that run afterward, with their intervals and exit statuses.
- The parameters and the CRM_meta_ variables of each action and monitor.
- The exit status of the command, which must be 0.

The order of the actions must be equivalent: if an action ends before a related action begins on Pacemaker, it also does
on Relevo. Two actions are related in these cases:

- They belong to one resource or clone, and run on the same node.
- They are different actions of one resource or clone on different nodes. A probe is related only to starts and promotions there.
- A group or an order constraint relates their resources, and both are starts or promotions, or both are stops or demotions.

known_differences.py lists the intended differences, each with the text in the manual that explains it. The test fails if
another difference occurs, if a listed one does not occur, or if the manual lacks the text.
The scenario "planted" differs on purpose, and checks that the comparison notices each kind of difference.
"""
import argparse
import concurrent.futures
import re
import time
from collections.abc import Callable, Sequence
from typing import TypeVar

from clusters import Cluster, Observation, Pacemaker, Relevo
from comparison import compare_actions, compare_monitors
from known_differences import KNOWN, PAGE, Known
from labkit import expect, main
from scenarios import PLANTED, SCENARIOS, Scenario, Step
from skips import SOURCE, need_program

Argument = TypeVar("Argument")
Result = TypeVar("Result")

LATE_MONITOR_SECONDS = 10
PLANTED_DIFFERENCES = (
    "step 1: action only on Relevo: nodo1 web stop=0",
    "step 1: monitor only on Relevo: nodo1 web monitor-500ms=0",
    "step 1: variable fixed is 'a' on Pacemaker and 'c' on Relevo: nodo1 app start=0",
    "step 1: order: nodo1 app stop=0 runs before nodo1 disk stop=0 on Pacemaker, and after it on Relevo",
)


class Clusters:
    """Both clusters, which work in parallel."""

    def __init__(self, pool: concurrent.futures.Executor, pacemaker: Cluster, relevo: Cluster) -> None:
        self.pool, self.sides = pool, (pacemaker, relevo)
        list(pool.map(lambda side: side.start(), self.sides))

    def on_both(self, function: Callable[[Cluster, Argument], Result], arguments: Sequence[Argument]) -> tuple[Result, Result]:
        """Calls a function with each side and its argument. Waits for both calls, even if one fails."""
        calls = [self.pool.submit(function, side, argument) for side, argument in zip(self.sides, arguments, strict=True)]
        concurrent.futures.wait(calls)
        return calls[0].result(), calls[1].result()

    def perform(self, steps: Sequence[Step]) -> tuple[Observation, Observation]:
        """Runs one step on each side. If the monitors differ, observes for longer, because a busy machine delays them."""
        pacemaker, relevo = observations = self.on_both(Cluster.perform, steps)
        deadline = time.monotonic() + LATE_MONITOR_SECONDS
        while True:
            self.on_both(Cluster.update, observations)
            if set(map(str, pacemaker.monitors)) == set(map(str, relevo.monitors)) or time.monotonic() > deadline:
                return observations
            time.sleep(0.2)

    def play(self, *scenarios: Scenario) -> list[tuple[Observation, Observation]]:
        """Runs one scenario on each side. Returns the observations of each step, Pacemaker's first."""
        self.on_both(Cluster.prepare, scenarios)
        return [self.perform(steps) for steps in zip(*(scenario.steps for scenario in scenarios), strict=True)]


def find_differences(scenario: Scenario, steps: Sequence[tuple[Observation, Observation]]) -> list[str]:
    differences = []
    for number, (pacemaker, relevo) in enumerate(steps, 1):
        found = [f"the command has exit status {side.command.returncode} on {name}: {side.command.stderr.strip()}"
                 for name, side in (("Pacemaker", pacemaker), ("Relevo", relevo)) if side.command.returncode]
        found += compare_actions(pacemaker.actions, relevo.actions, scenario.ordered)
        found += compare_monitors(pacemaker.monitors, relevo.monitors)
        differences += [f"step {number}: {difference}" for difference in found]
    if not any(pacemaker.actions or pacemaker.monitors for pacemaker, _ in steps):
        differences.append("the scenario compares nothing, because Pacemaker never called the agent")
    return differences


def print_steps(scenario: Scenario, steps: Sequence[tuple[Observation, Observation]]) -> None:
    for number, (step, sides) in enumerate(zip(scenario.steps, steps), 1):
        print(f"     step {number} on {step.host}: {step.command}")
        for name, side in zip(("Pacemaker", "Relevo"), sides):
            print(f"       {name} ran: {', '.join(map(str, side.actions)) or 'nothing'}")
            print(f"       {name} monitors: {', '.join(sorted(map(str, side.monitors))) or 'nothing'}")


def check_scenario(clusters: Clusters, scenario: Scenario, unseen: set[Known], verbose: bool) -> bool:
    """Prints the result of a scenario, and returns whether it passed. Removes the differences that occur from `unseen`."""
    started = time.monotonic()
    try:
        steps = clusters.play(scenario, scenario)
    except AssertionError as error:
        print(f"FAIL {scenario.name}: {error}", flush=True)
        return False
    unlisted, topics = [], set()
    for difference in find_differences(scenario, steps):
        matches = {known for known in KNOWN if known.covers(scenario.name, difference)}
        unseen -= matches
        topics |= {known.topic for known in matches if known.scenario}
        if not matches:
            unlisted.append(difference)
    listed = f", with the listed differences {', '.join(sorted(topics))}" if topics else ""
    print(f"{'FAIL' if unlisted else 'ok  '} {scenario.name} ({time.monotonic() - started:.0f} s){listed}")
    if unlisted or verbose:
        print_steps(scenario, steps)
    print("".join(f"     {difference}\n" for difference in unlisted), end="", flush=True)
    return not unlisted


def check_manual() -> None:
    page = re.sub(r"\s+", " ", (SOURCE / PAGE).read_text(encoding="utf-8"))
    for text in sorted({known.text for known in KNOWN}):
        expect(text in page, f"{PAGE} says: {text}")


def check_planted_differences(clusters: Clusters) -> None:
    differences = find_differences(PLANTED[0], clusters.play(*PLANTED))
    for planted in PLANTED_DIFFERENCES:
        expect(planted in differences and not any(known.covers("planted", planted) for known in KNOWN),
               f"the comparison reports the planted difference: {planted}")


def test() -> None:
    names = ["planted", *(scenario.name for scenario in SCENARIOS)]
    parser = argparse.ArgumentParser(description="Compares the actions of a live Relevo with those of a live Pacemaker.")
    parser.add_argument("scenarios", nargs="*", metavar="SCENARIO", help=f"run only these scenarios: {', '.join(names)}")
    parser.add_argument("--verbose", action="store_true", help="also print the actions of the scenarios that pass")
    options = parser.parse_args()
    if unknown := set(options.scenarios) - set(names):
        parser.error(f"unknown scenarios: {', '.join(sorted(unknown))}. Use --help to list the scenarios")
    selected = options.scenarios or names

    check_manual()
    for program, package in (("pacemakerd", "pacemaker"), ("corosync", "corosync"), ("crm_resource", "pacemaker-cli-utils"), ("pcs", "pcs")):
        need_program(f"/usr/sbin/{program}", package)

    # Only a whole run shows that a difference which is listed for all scenarios no longer occurs.
    unseen = {known for known in KNOWN if (not options.scenarios or known.scenario in selected) and not known.depends_on_timing}
    # The labs are removed first, so that an interrupted scenario fails at once and the pool can shut down.
    with concurrent.futures.ThreadPoolExecutor() as pool, Pacemaker() as pacemaker, Relevo() as relevo:
        clusters = Clusters(pool, pacemaker, relevo)
        if "planted" in selected:
            check_planted_differences(clusters)
        failed = [scenario.name for scenario in SCENARIOS
                  if scenario.name in selected and not check_scenario(clusters, scenario, unseen, options.verbose)]
    for known in filter(unseen.__contains__, KNOWN):
        print(f"FAIL a listed difference did not occur. Remove it from known_differences.py: {known.scenario} {known.pattern}")
    expect(not failed, f"no scenario has an unlisted difference{''.join(f'; {name} failed' for name in failed)}")
    expect(not unseen, "every listed difference occurred")


if __name__ == "__main__":
    main(test)
