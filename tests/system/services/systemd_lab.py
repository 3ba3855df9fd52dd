"""Helpers for tests on lab hosts that run systemd."""
import shlex

from labkit import RELEVO, Lab, run


def shell(lab: Lab, node: str, line: str, check: bool = True) -> str:
    """Runs a shell command on a node, and returns its standard output and standard error."""
    done = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-ec", line, check=check, timeout=240)
    return str(done.stdout + done.stderr).strip()


def write_file(lab: Lab, node: str, path: str, text: str, mode: str = "644") -> None:
    quoted = shlex.quote(path)
    shell(lab, node, f"mkdir -p \"$(dirname {quoted})\"; printf %s {shlex.quote(text)} > {quoted}; chmod {mode} {quoted}")


def unit_property(lab: Lab, node: str, unit: str, name: str) -> str:
    return shell(lab, node, f"systemctl show --value -p {name} -- {shlex.quote(unit)}", check=False)


def is_active(lab: Lab, node: str, unit: str) -> bool:
    return unit_property(lab, node, unit, "ActiveState") == "active"


def wait_idle(lab: Lab, node: str) -> None:
    shell(lab, node, "crm_resource --wait --timeout=120s")
