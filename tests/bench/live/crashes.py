"""Measures the recovery from a killed service, for Relevo and for Pacemaker with Corosync, on three nodes.

usage: crashes.py [BUILD [NAME...]]

A figure is the time from SIGKILL to the service's processes until the end of the last outage at the virtual IP.
The first success would be misleading, because PAF starts a crashed primary briefly before it demotes it.
nginx is a systemd unit with the default monitor interval of 60 s. PostgreSQL has the 15 s of PAF's quick start.
The kills are spread evenly over the monitor interval. RELEVO_BENCH_TURNS sets their number, and the median is reported.
"""
import os
import shutil
import sys
import time
from pathlib import Path
from typing import TYPE_CHECKING

TESTS = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / directory) for directory in ("bench", "support", "system/databases")]

from fencing.bench import ADDRESS, Pacemaker, Relevo
from support.figures import Series

if TYPE_CHECKING:
    from labkit import Lab

TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "3"))
LIMIT = 240
STABLE_SECONDS = 5
# Kills the service and prints the time after which `request()` keeps succeeding. It runs on the service's node.
CLIENT = f"""
import contextlib, os, signal, socket, struct, sys, time
def works():
    with contextlib.suppress(OSError, struct.error), socket.create_connection(SERVER, 0.2) as server:
        server.settimeout(10)
        return request(server)
assert works(), "the service does not answer before the kill"
killed, recovered = time.monotonic(), None
for pid in sys.argv[1:]:
    with contextlib.suppress(ProcessLookupError):
        os.kill(int(pid), signal.SIGKILL)
while recovered is None or time.monotonic() < recovered + {STABLE_SECONDS}:
    time.sleep(0.02 if time.monotonic() < killed + 1 else 0.1)
    recovered = (recovered or time.monotonic()) if works() else None
print(recovered - killed)
"""


class Nginx:
    """Debian's nginx unit, in a group after the virtual IP."""
    systemd, port, interval = True, 80, 60
    files = {"usr/sbin/nginx": "nginx-light", "bin/systemctl": "systemd", "usr/bin/dbus-daemon": "dbus"}

    def __init__(self, lab: "Lab") -> None:
        self.lab, self.pid_file = lab, "/run/nginx.pid"
        for host in lab.nodes():
            lab.sh(host, "sh", "-ec", "mkdir -p /var/log/nginx; systemctl disable --now nginx; systemctl start dbus")
        self.resources = ("pcs -f cib.xml resource create nginx systemd:nginx op monitor interval=60s\n"
                          "pcs -f cib.xml resource group add web vip nginx")
        self.request = ("def request(server):\n server.sendall(b'GET / HTTP/1.0\\r\\n\\r\\n')\n"
                        " return server.recv(64).startswith(b'HTTP/')\n")

    def is_ready(self, host: str) -> bool:
        return bool(self.lab.sh(host, "systemctl", "is-active", "nginx", check=False).strip() == "active")


class Postgresql:
    """The database of the PAF system test. A write succeeds only when a standby has confirmed it."""
    systemd, port, interval = False, 5432, 15
    files = {"usr/lib/postgresql/*/bin/postgres": "postgresql", "usr/lib/ocf/resource.d/heartbeat/pgsqlms": "resource-agents-paf"}

    def __init__(self, lab: "Lab") -> None:
        from postgresql_database import Paf

        self.database = Paf(lab)
        self.database.monitor_seconds = (self.interval, self.interval + 1)
        self.database.create_data()
        self.database.on_each(lab.nodes(), f"echo host postgres postgres samenet trust >> {Paf.configuration}/pg_hba.conf")
        self.pid_file, self.resources = self.database.pid_file(), self.database.resources()
        self.request = ("__name__ = 'row_writer'\n" + (TESTS / "system/databases/row_writer.py").read_text() +
                        "def request(server):\n session = Postgresql(server)\n session.log_in()\n return session.write(time.time_ns())\n")

    def is_ready(self, host: str) -> bool:
        if len(self.database.standbys(host)) < 2:
            return False
        self.database.create_table()
        return True


SERVICES: dict[str, type[Nginx] | type[Postgresql]] = {"live.crash.nginx": Nginx, "live.crash.postgresql": Postgresql}
NAMES = list(SERVICES)


def start_cluster(lab: "Lab", product: Relevo) -> None:
    """PAF needs node names that equal the short host names, so the cluster that a lab creates is not used."""
    from labkit import wait_until

    for host in lab.nodes():
        lab.sh(host, "sh", "-ec", "rm -f /etc/corosync/corosync.conf; echo hacluster:lab-only-1 | chpasswd")
        product.start(lab, host)
    if not isinstance(product, Pacemaker):
        names = " ".join(lab.nodes())
        product.sh(lab, "nodo1", f"pcs host auth -u hacluster -p lab-only-1 {names}; pcs cluster setup bench {names} --start")
    wait_until("all nodes are online", lambda: product.sh(lab, "nodo1", "crm_mon -1 --output-as=xml", check=False)
               .count(' online="true"') == lab.count, LIMIT, 1)


def measure_side(side: str, product: Relevo, series: Series) -> None:
    from labkit import Lab, wait_until

    kind = SERVICES[series.name]
    with Lab(nodes=3, bare=True, systemd=kind.systemd) as lab:
        service = kind(lab)
        start_cluster(lab, product)
        product.sh(lab, "nodo1", f"""cd /tmp; pcs property set stonith-enabled=false; pcs cluster cib cib.xml
            pcs -f cib.xml resource create vip ocf:heartbeat:IPaddr2 ip={ADDRESS} cidr_netmask=16
            {service.resources}
            pcs -f cib.xml resource defaults update resource-stickiness=10 migration-threshold=INFINITY
            pcs cluster cib-push cib.xml --config""")
        client = f"{service.request}SERVER = {(ADDRESS, service.port)}{CLIENT}"
        for turn in range(TURNS):
            # The monitor interval begins about when the service is up.
            host = lab.wait_one_owner(LIMIT)
            kill_at = time.monotonic() + service.interval * (turn + 0.5) / TURNS - (STABLE_SECONDS if turn else 0)
            wait_until("the service is ready", lambda: service.is_ready(host), LIMIT, 0.5)
            product.sh(lab, host, "crm_resource --wait")
            time.sleep(max(0, kill_at - time.monotonic()))
            pids = lab.sh(host, "sh", "-ec", f"pid=$(head -n 1 {service.pid_file}); echo $pid; pgrep -P $pid").split()
            series.add(side, float(lab.sh(host, "timeout", LIMIT, "python3", "-c", client, *pids, timeout=LIMIT + 30)))
    print(f"{series.name} ({side}): {' '.join(f'{value:.2f}' for value in series.values[side])} s", file=sys.stderr)


def measure(build: str = "build/release", names: list[str] | None = None) -> bool:
    """Prints the figures of NAMES that are in `names`, or all. Returns False if an installed product could not be measured."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sides = {"ours": Relevo()}
    if os.environ.get("RELEVO_BENCH_PEER") == "0":
        print("no peer: RELEVO_BENCH_PEER is 0", file=sys.stderr)
    elif all(shutil.which(program, path="/usr/sbin") for program in ("pacemakerd", "corosync", "pcs")):
        sides["peer"] = Pacemaker()
    else:
        print("no peer: Pacemaker is not installed; 'make deps-peers' installs it", file=sys.stderr)
    measured = True
    for name in (name for name in NAMES if names is None or name in names):
        if missing := [package for pattern, package in SERVICES[name].files.items() if not any(Path("/").glob(pattern))]:
            print(f"{name} is not measured: install the packages {' '.join(missing)}", file=sys.stderr)
            continue
        series = Series(name, "s", more_is_better=False)
        for side, product in sides.items():
            try:
                measure_side(side, product, series)
            except AssertionError as error:
                print(f"{name} ({side}): {error}", file=sys.stderr)
                measured = False
        print(series.line(), flush=True)
    return measured


if __name__ == "__main__":
    sys.exit(0 if measure(sys.argv[1] if sys.argv[1:] else "build/release", sys.argv[2:] or None) else 1)
