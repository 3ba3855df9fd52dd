"""Decides which steps of a soak run at the same time, and computes how long they take together."""
import dataclasses
import math
from collections.abc import Mapping

# The share of the processors that a step needs. Timers expire on an overloaded machine, so these values are generous.
IDLE_TIME = 0.0  # computes without a deadline, on the time that the other steps leave
QUIET_LAB = 0.25  # mostly waits for timers
SYSTEM_TEST = 1 / 3  # as many at a time as in `make test`
BUSY_LAB = 0.5
WHOLE_MACHINE = math.inf  # cannot share the processors, or loads them itself


@dataclasses.dataclass(frozen=True)
class Step:
    name: str
    command: str  # runs in the source directory; {build} is the build directory
    processors: float = WHOLE_MACHINE
    series: str = ""  # the steps of one series share files, so they run one at a time
    limit_minutes: float = 60  # the step is stopped and fails after this time
    needs: tuple[str, ...] = ()  # the step is skipped if one of these programs or paths is missing
    prerequisite: str = ""  # the step that builds the packages for this one
    inputs: tuple[str, ...] = ()  # pathspecs of Git; with inputs, the step runs only after they have changed


def fits(step: Step, active: list[Step], processors: float) -> bool:
    shares = [other.processors for other in active]
    if processors <= 0 or WHOLE_MACHINE in (step.processors, *shares):
        return not active
    if step.processors == IDLE_TIME:
        return IDLE_TIME not in shares
    # A step that needs more processors than the machine has must still run.
    return sum(shares) + min(step.processors, processors) <= processors + 1e-9  # thirds are not exact


def fills_a_gap(step: Step, active: list[Step], processors: float) -> bool:
    """Once only steps without a deadline run, each processor can take one of them."""
    return all(one.processors == IDLE_TIME for one in (step, *active)) and len(active) + 1 <= processors


def startable(pending: list[Step], running: list[Step], processors: float) -> list[Step]:
    """Returns the pending steps that can start now. A later step may overtake one that does not fit."""
    started: list[Step] = []
    unfinished = {step.name for step in pending + running}
    waiting = [step for step in pending if step.prerequisite not in unfinished]
    for has_room in (fits, fills_a_gap):
        for step in waiting.copy():
            active = running + started
            is_series_busy = step.series and any(other.series == step.series for other in active)
            if not is_series_busy and has_room(step, active, processors):
                started.append(step)
                waiting.remove(step)
    return started


def in_start_order(steps: list[Step], seconds: Mapping[str, float]) -> list[Step]:
    """Puts the steps that need several processors first, and then the long ones, so that short ones fill the gaps.

    Steps with inputs come last, because they can take hours.
    """
    return sorted(steps, key=lambda step: (bool(step.inputs), -max(step.processors, 1), -seconds.get(step.name, 0)))


def scheduled_seconds(steps: list[Step], seconds: Mapping[str, float], processors: float) -> float:
    """Returns the time until the last step ends, if each one takes its `seconds`."""
    pending, now = in_start_order(steps, seconds), 0.0
    ends: dict[Step, float] = {}
    while pending or ends:
        for step in startable(pending, list(ends), processors):
            pending.remove(step)
            ends[step] = now + seconds.get(step.name, 0)
        now = ends.pop(min(ends, key=ends.__getitem__))
    return now
