"""The cases of the outage benchmark: how each cluster is fenced, and which fault it gets."""
from typing import NamedTuple


class Case(NamedTuple):
    name: str
    fault: str  # power_loss, hang, deadlock or move
    has_bmc: bool = False
    watchdog_with: str = ""  # witness, arbiter or disk; empty for a cluster without watchdog fencing
    power_on_seconds: int = 0  # how long the BMC needs to power a node on
    service: str = "app"  # the arguments of `relevo service add`
    peer: str = ""  # pacemaker or keepalived; empty if neither can run the case in a lab

    def is_fenced(self) -> bool:
        return self.has_bmc or bool(self.watchdog_with)

    def units(self) -> list[str]:
        return self.service.partition(" --")[0].split()

    def figures(self) -> list[str]:
        return ["new", "waiting"] + ["after_power_cut"] * bool(self.power_on_seconds) + ["reported"] * self.is_fenced()


FAULTS = ("power_loss", "hang")
# Neighbors run at the same time and wait for each other, so cases of a similar length are next to each other.
CASES = [
    Case("move.four_units", "move", service="one two three app --name app", peer="pacemaker"),
    Case("move.everywhere", "move", service="app --everywhere"),
    Case("unfenced.power_loss", "power_loss", service="app --everywhere", peer="keepalived"),
    *(Case(f"bmc.{fault}", fault, has_bmc=True, peer="pacemaker") for fault in FAULTS),
    Case("slow_bmc.hang", "hang", has_bmc=True, power_on_seconds=8, peer="pacemaker"),
    *(Case(f"watchdog_{other}.{fault}", fault, watchdog_with=other) for other in ("arbiter", "witness", "disk") for fault in FAULTS),
    *(Case(f"bmc_{other}.{fault}", fault, True, other) for fault in reversed(FAULTS) for other in ("arbiter", "witness", "disk")),
    Case("service.deadlock", "deadlock", service="app --http :8080/", peer="keepalived"),
]
