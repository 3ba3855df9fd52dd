"""Compares what the agents saw in one step on Pacemaker and on Relevo. live_differential.py defines what must be equal."""
import collections
import itertools
import re
from collections.abc import Iterator, Sequence

from agent_log import META, Call

# The actions that change the state of a resource, by direction. An order constraint relates actions of one direction.
UP = ("start", "promote")
DOWN = ("stop", "demote")


def numbered(calls: Sequence[Call]) -> dict[str, Call]:
    """Gives each call a unique label. A repeated action gets a number.

    A recurring monitor that fails counts once, because it may repeat any number of times until it is canceled.
    """
    counts: collections.Counter[str] = collections.Counter()
    labels: dict[str, Call] = {}
    for call in calls:
        counts[str(call)] += 1
        count = counts[str(call)]
        labels.setdefault(str(call) if count == 1 or call.interval else f"{call} #{count}", call)
    return labels


def are_related(one: Call, other: Call, ordered: Sequence[str]) -> bool:
    if one.resource == other.resource:
        if "probe" in (one.kind, other.kind) and one.node != other.node:
            return one.action in UP or other.action in UP
        return one.node == other.node or one.kind != other.kind
    return (one.resource in ordered and other.resource in ordered
            and any(one.action in direction and other.action in direction for direction in (UP, DOWN)))


def relation(one: Call, other: Call) -> str:
    return "before" if one.end <= other.begin else "after" if other.end <= one.begin else "during"


def comparable_variables(call: Call) -> dict[str, str]:
    """Returns the variables without what depends on chance: the order of lists, and the numbers of anonymous instances."""
    variables = dict(call.variables)
    is_anonymous = variables.get(META + "globally_unique") != "true"
    if is_anonymous and META + "clone" in variables:
        variables[META + "clone"] = re.sub(r"\d+", "N", variables[META + "clone"])
    for name, value in variables.items():
        if name.startswith(META + "notify_") and name.endswith(("_resource", "_uname")):
            variables[name] = ",".join(sorted((re.sub(r":\d+", ":N", value) if is_anonymous else value).split(",")))
    return variables


def compare_calls(what: str, pacemaker: dict[str, Call], relevo: dict[str, Call]) -> Iterator[str]:
    yield from (f"{what} only on Pacemaker: {label}" for label in pacemaker if label not in relevo)
    yield from (f"{what} only on Relevo: {label}" for label in relevo if label not in pacemaker)
    for label in filter(relevo.__contains__, pacemaker):
        expected, actual = comparable_variables(pacemaker[label]), comparable_variables(relevo[label])
        for name in sorted(expected.keys() | actual.keys()):
            if expected.get(name) != actual.get(name):
                yield f"variable {name} is {expected.get(name)!r} on Pacemaker and {actual.get(name)!r} on Relevo: {label}"


def compare_actions(pacemaker_calls: Sequence[Call], relevo_calls: Sequence[Call], ordered: Sequence[str]) -> Iterator[str]:
    pacemaker, relevo = numbered(pacemaker_calls), numbered(relevo_calls)
    yield from compare_calls("action", pacemaker, relevo)
    for one, other in itertools.combinations(filter(relevo.__contains__, pacemaker), 2):
        expected, actual = relation(pacemaker[one], pacemaker[other]), relation(relevo[one], relevo[other])
        if expected == "before" and actual != "before" and are_related(pacemaker[one], pacemaker[other], ordered):
            yield f"order: {one} runs before {other} on Pacemaker, and {actual} it on Relevo"


def compare_monitors(pacemaker: Sequence[Call], relevo: Sequence[Call]) -> Iterator[str]:
    return compare_calls("monitor", numbered(pacemaker), numbered(relevo))
