"""Parses the log that the agents Recorder and fence_recorder write."""
import dataclasses


@dataclasses.dataclass
class Call:
    """One run of an agent. A call that is still running, or that was killed, has no end."""
    begin: float
    node: str
    instance: str
    action: str
    variables: dict[str, str]
    end: float | None = None
    status: int | None = None

    @property
    def resource(self) -> str:
        return self.instance.split(":")[0]

    @property
    def is_probe(self) -> bool:
        return self.action == "monitor" and self.resource != "fence" and "CRM_meta_interval" not in self.variables

    def ended_before(self, other: "Call") -> bool:
        return self.end is not None and self.end <= other.begin


def parse_calls(node: str, log: str) -> list[Call]:
    """Returns the calls in the log of one node. An incomplete last line is ignored."""
    calls = []
    running: dict[tuple[str, str], Call] = {}
    for line in log.split("\n")[:-1]:
        time, _, instance, action, event, *variables = line.split()
        if event == "begin":
            call = Call(float(time), node, instance, action, dict(word.partition("=")[::2] for word in variables))
            running[instance, action] = call
            calls.append(call)
        elif ended := running.pop((instance, action), None):
            ended.end, ended.status = float(time), int(event.removeprefix("end="))
    return calls
