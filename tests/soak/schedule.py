"""Decides which steps of a soak run at the same time."""
import dataclasses
import math

# The share of the processors that a step needs. Timers expire on an overloaded machine, so these values are generous.
IDLE_TIME = 0.0  # computes without a deadline, on the time that the other steps leave
QUIET_LAB = 0.25  # mostly waits for timers
BUSY_LAB = 0.5
WHOLE_MACHINE = math.inf  # measures a time, or loads the processors itself


@dataclasses.dataclass(frozen=True)
class Step:
    name: str
    command: str  # runs in the source directory; {build} is the build directory
    processors: float = WHOLE_MACHINE
    series: str = ""  # the steps of one series share files, so they run one at a time and in their order
    limit_minutes: float = 60  # the step is stopped and fails after this time
    needs: tuple[str, ...] = ()  # the step is skipped if one of these programs or paths is missing


def fits(step: Step, active: list[Step], processors: float) -> bool:
    shares = [other.processors for other in active]
    if processors <= 0 or WHOLE_MACHINE in (step.processors, *shares):
        return not active
    if step.processors == IDLE_TIME:
        return IDLE_TIME not in shares
    # A step that needs more processors than the machine has must still run.
    return sum(shares) + min(step.processors, processors) <= processors


def startable(pending: list[Step], running: list[Step], processors: float) -> list[Step]:
    """Returns the pending steps that can start now. A later step may overtake one that does not fit."""
    started: list[Step] = []
    busy_series = {step.series for step in running}
    for step in pending:
        if not (step.series and step.series in busy_series) and fits(step, running + started, processors):
            started.append(step)
        busy_series.add(step.series)
    return started
