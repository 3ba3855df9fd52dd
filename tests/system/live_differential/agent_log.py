"""Reads the log of the agent tests/support/Recorder."""
import dataclasses
import math

META = "CRM_meta_"
HEALTHY = (0, 8)  # running, and running in the promoted role


@dataclasses.dataclass
class Call:
    """One run of the agent."""
    node: str
    resource: str  # has an instance number only in a globally unique clone
    action: str
    variables: dict[str, str]  # without the prefix OCF_RESKEY_
    begin: float
    end: float = math.inf
    status: int | None = None  # None while the agent runs, and if it was killed

    @property
    def interval(self) -> int:
        """The interval in milliseconds, or 0 if the action does not recur."""
        return int(self.variables.get(META + "interval", "0"))

    @property
    def is_routine(self) -> bool:
        """Whether this is a recurring monitor that has found no failure."""
        return self.interval > 0 and self.status in (*HEALTHY, None)

    @property
    def kind(self) -> str:
        """The action, with the details that distinguish probes, recurring monitors and notifications."""
        if self.action == "monitor":
            return f"monitor-{self.interval}ms" if self.interval else "probe"
        if self.action == "notify":
            return f"notify-{self.variables.get(META + 'notify_type')}-{self.variables.get(META + 'notify_operation')}"
        return self.action

    def __str__(self) -> str:
        return f"{self.node} {self.resource} {self.kind}={self.status}"


def parse(node: str, log: str) -> list[Call]:
    """Returns the calls in the log of one node. Ignores an incomplete last line."""
    calls: list[Call] = []
    running: dict[tuple[str, str], Call] = {}
    for line in log.split("\n")[:-1]:
        time, _, instance, action, event, *words = line.split()
        if event == "begin":
            variables = dict(word.split("=", 1) for word in words)
            is_unique = variables.get(META + "globally_unique") == "true"
            calls.append(Call(node, instance if is_unique else instance.partition(":")[0], action, variables, float(time)))
            running[instance, action] = calls[-1]
        elif call := running.pop((instance, action), None):
            call.end, call.status = float(time), int(event.removeprefix("end="))
    return calls
