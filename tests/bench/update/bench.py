"""How long `relevo cluster update --run true` takes on two nodes with 30 services. Most of that time is trial starts.

Each service has its own virtual IP, a small web server and an HTTP check. No peer has such a command.
"""
import contextlib
import os
import sys
import time
from pathlib import Path

from support.figures import Series

TESTS = Path(__file__).resolve().parents[2]
SERVICES = 30
NAMES = [f"update.{SERVICES}_services"]
UNIT = "[Service]\nExecStart=/usr/bin/python3 -m http.server -d /var/www/html {port}\nStandardError=null\n"


def update_seconds() -> float:
    from labkit import RELEVO, run
    from systemd_lab import shell, wait_idle, write_file
    from trial_lab import ACTIVE, NODES, on_both, pair
    with pair() as lab:
        for number in range(SERVICES):
            for node in NODES:
                write_file(lab, node, f"/etc/systemd/system/app{number}.service", UNIT.format(port=8000 + number))
        on_both(lab, "mkdir -p /var/www/html; systemctl daemon-reload; systemctl enable relevo-hostd")
        for number in range(SERVICES):
            shell(lab, ACTIVE, f"relevo service add app{number} --vip 172.31.0.{101 + number} --check 'http :{8000 + number}/'")
        wait_idle(lab, ACTIVE)
        began = time.monotonic()
        output = run(RELEVO, "lab", "exec", "--name", lab.name, ACTIVE, "--", "relevo", "cluster", "update", "--run", "true", timeout=1800).stdout
        seconds = time.monotonic() - began
        print(output)
        passes = sum("The trial start of app" in line and line.endswith(" passed") for line in output.splitlines())
        assert passes == 2 * len(NODES) * SERVICES, f"only {passes} trial starts have passed"
        return seconds


def measure(build: str, names: list[str]) -> bool:
    """Prints the time of one update. Returns False if it has failed."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path[:0] = [str(TESTS / directory) for directory in ("support", "system/services", "system/trial")]
    series = Series(names[0], "s", more_is_better=False)
    try:
        with contextlib.redirect_stdout(sys.stderr):
            series.add("ours", update_seconds())
    except AssertionError as error:
        print(f"{names[0]}: {error}", file=sys.stderr)
        return False
    print(series.line(), flush=True)
    return True
