"""Helpers for tests on lab hosts that run systemd."""
import shlex

from labkit import RELEVO, Lab, run

# A lab host lacks the capabilities for the private users and devices of Redis's unit. The unit also executes libraries only from /usr/lib,
# but a compiler that is not a package can install its own C++ library elsewhere.
ADAPT_REDIS_UNIT = r"""mkdir /etc/systemd/system/redis-server.service.d
printf '[Service]\nPrivateUsers=no\nPrivateDevices=no\nNoExecPaths=\n' > /etc/systemd/system/redis-server.service.d/lab.conf
systemctl daemon-reload
"""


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
