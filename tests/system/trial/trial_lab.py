"""Two lab hosts under systemd, and the commands that the tests of trial starts share."""
import contextlib
import json
from collections.abc import Iterator
from typing import Any

from labkit import VIP, Lab, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle

ACTIVE, STANDBY = NODES = ("nodo1", "nodo2")


@contextlib.contextmanager
def pair(hosts: int = 2) -> Iterator[Lab]:
    """Creates a cluster of two nodes. Further hosts stay outside it."""
    need_program("systemctl", "systemd")
    with Lab(hosts, bare=True, systemd=True) as lab:
        lines = shell(lab, ACTIVE, f"relevo vip add {VIP}").splitlines()
        shell(lab, STANDBY, next(line for line in lines if line.startswith("relevo vip join")))
        wait_idle(lab, ACTIVE)
        yield lab


def on_both(lab: Lab, script: str) -> None:
    for node in NODES:
        shell(lab, node, script)


def trial(lab: Lab, resource: str, options: str = "") -> dict[str, Any]:
    """Returns the report of the standby."""
    output = shell(lab, ACTIVE, f"relevo drill {resource} --kind trial --to {STANDBY} --json {options} 2>/dev/null", check=False)
    report: dict[str, Any] = json.loads(output)["trials"][0]
    print(f"    trial: {report['result']} {report['reason']}")
    return report


def readiness(lab: Lab, resource: str) -> str:
    """Returns `VERDICT: REASON`."""
    answers = json.loads(shell(lab, ACTIVE, "relevo status --json"))["failover"]
    return next((f"{one['verdict']}: {one['reason']}" for one in answers if one["resource"] == resource), "")


def wait_readiness(lab: Lab, resource: str, verdict: str, text: str = "") -> None:
    try:
        wait_until(f"{resource} is {verdict} ({text})", lambda: (now := readiness(lab, resource)).startswith(verdict) and text in now, 60, 0.5)
    finally:
        print(f"    {resource}: {readiness(lab, resource)}")


def findings(lab: Lab, area: str = "takeover") -> list[str]:
    """Returns each problem as `STATUS ID RESOURCE: EVIDENCE`."""
    report = json.loads(shell(lab, ACTIVE, f"relevo doctor --only {area} --json", check=False))
    lines = [f"{one['status']} {one['id']} {one['resource']}: {one['evidence']}" for one in report["findings"] if one["status"] != "PASS"]
    for line in lines:
        print("   ", line)
    return lines


def check_periodically(lab: Lab, node: str = STANDBY, hourly: bool = False) -> None:
    command = f"echo '{json.dumps({'all': hourly})}' | relevo host-operation periodic-checks >/dev/null"
    wait_until("the periodic checks run", lambda: shell(lab, node, command, check=False) == "", 120, 1)
