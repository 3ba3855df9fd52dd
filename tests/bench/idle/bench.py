"""The processor time of a typical node at rest, beside keepalived with the same health checks.

Two nodes run under systemd, with IPMI fencing and three services whose HTTP checks run every 5 s. keepalived checks them
with curl, and has no fencing. The cgroup of a host counts all its processes, including systemd and the children that have
exited. Only the three services are subtracted. Work that is too rare for the observed time is run once, and its cost is
spread over its interval. The figure is that of the busier node.
"""
import contextlib
import os
import shutil
import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from support.figures import Series

if TYPE_CHECKING:
    from labkit import Lab

TESTS = Path(__file__).resolve().parents[2]
NAMES = ["idle.typical_node"]
SETTLE_SECONDS, OBSERVED_SECONDS = 45, 120
HOUR, DAY = 3600, 86400
PORTS = {"one": 8081, "two": 8082, "three": 8083}
UNITS = ("relevo-membershipd", "relevo-resmgrd", "relevo-hostd", "relevo-hostd-helper")
Shares = dict[str, float]  # percent of one processor, by node


def shell(lab: "Lab", node: str, line: str) -> str:
    return str(lab.sh(node, "sh", "-ec", line, timeout=300))


def used_seconds(lab: "Lab", node: str, unit: str) -> float:
    """Without a unit, it is the time of the whole host except the three services."""
    def of_cgroup(path: Path) -> float:
        return int((path / "cpu.stat").read_text().split()[1]) / 1e6 if path.exists() else 0
    host = next(path for top in ("/sys/fs/cgroup/unified", "/sys/fs/cgroup") if (path := Path(top, f"relevo-lab-{lab.name}", node)).exists())
    if unit:
        return of_cgroup(host / f"system.slice/{unit}.service")
    return of_cgroup(host) - sum(used_seconds(lab, node, name) for name in PORTS)


def start_counting(lab: "Lab", unit: str = "") -> Callable[[float], Shares]:
    """Returns a function that spreads the time which each node has used from now on over a number of seconds."""
    before = {node: used_seconds(lab, node, unit) for node in lab.nodes()}
    return lambda seconds: {node: (used_seconds(lab, node, unit) - used) / seconds * 100 for node, used in before.items()}


def print_part(side: str, name: str, shares: Shares) -> None:
    print(f"{NAMES[0]} ({side}), {name}: " + ", ".join(f"{node} {share:.4f} %" for node, share in shares.items()), file=sys.stderr)


def install_services(lab: "Lab") -> None:
    from systemd_lab import write_file
    for node in lab.nodes():
        for name, port in PORTS.items():
            write_file(lab, node, f"/etc/systemd/system/{name}.service",
                       f"[Service]\nExecStart=/usr/bin/python3 -m http.server -d /var/www/site {port}\nStandardError=null\n")
        shell(lab, node, "mkdir -p /var/www/site; hostname > /var/www/site/index.html; systemctl daemon-reload")


def set_up_relevo(lab: "Lab") -> None:
    from fence_devices import ManagementBoards
    from labkit import VIP
    shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
    addresses = " ".join(f"--address {node}={ManagementBoards.address(node)}" for node in lab.nodes())
    shell(lab, "nodo1", f"echo {ManagementBoards.PASSWORD} | relevo fencing setup --yes --device ipmi --user admin --password-file - --option cipher=3 {addresses}")
    for name, port in PORTS.items():
        shell(lab, "nodo1", f"relevo service add {name} --vip {VIP} --check 'http :{port}/'")
    shell(lab, "nodo1", "relevo status wait")


def set_up_keepalived(lab: "Lab") -> None:
    from labkit import VIP
    from systemd_lab import write_file
    scripts = "".join(f'vrrp_script {name} {{\nscript "/usr/bin/curl -sf http://127.0.0.1:{port}/"\ninterval 5\n}}\n' for name, port in PORTS.items())
    tracked = "\n".join(PORTS)
    for node, priority in zip(lab.nodes(), (150, 140)):
        write_file(lab, node, "/etc/idle.conf", f"global_defs {{\nscript_user root\n}}\n{scripts}vrrp_instance site {{\ninterface eth0\nvirtual_router_id 51\n"
                                                f"priority {priority}\nvirtual_ipaddress {{\n{VIP}/16\n}}\ntrack_script {{\n{tracked}\n}}\n}}\n")
        shell(lab, node, f"systemctl stop relevo-hostd; systemctl start {' '.join(PORTS)}; systemd-run /usr/sbin/keepalived -n -f /etc/idle.conf")


def rare_work(lab: "Lab", fence_parameters: Callable[[str], list[str]]) -> dict[str, Shares]:
    """Runs each kind of work as a unit, so that the cgroup of its host counts it. The cost of an empty unit is subtracted."""
    from systemd_lab import write_file

    def unit_cost(interval: float, command_for: Callable[[str], str], nodes: list[str]) -> Shares:
        for node in nodes:
            write_file(lab, node, "/run/work.sh", command_for(node))
        spread = start_counting(lab)
        for node in nodes:
            shell(lab, node, 'systemd-run --quiet --wait --pipe --setenv "PATH=$PATH" sh -e /run/work.sh')
        shell(lab, "nodo1", "crm_resource --wait")
        return spread(interval)

    def cost(interval: float, command_for: Callable[[str], str], nodes: list[str]) -> Shares:
        empty = unit_cost(interval, lambda _: "true", nodes)
        return {node: max(share - empty[node], 0) for node, share in unit_cost(interval, command_for, nodes).items()}

    def checks(is_full: str, _: str) -> str:
        return f"echo '{{\"all\":{is_full}}}' | relevo host-operation periodic-checks"

    def monitor(node: str) -> str:
        target = next(other for other in lab.nodes() if other != node)
        return f"printf '%s\\n' action=monitor {' '.join(fence_parameters(target))} | fence_ipmilan"

    device_monitors = shell(lab, "nodo1", "cibadmin --query --xpath \"//primitive[@class='stonith']//op[@name='monitor']\"")
    assert device_monitors.count('interval="10min"') == lab.count, f"the benchmark expects a monitor interval of 10 minutes, but found: {device_monitors}"
    # The first run after the set-up also does the work that follows a change of the configuration.
    unit_cost(HOUR, partial(checks, "false"), lab.nodes())
    return {"fence device monitor": cost(600, monitor, lab.nodes()),
            "five short checks an hour": cost(HOUR / 5, partial(checks, "false"), lab.nodes()),
            "hourly checks": cost(HOUR, partial(checks, "true"), lab.nodes()),
            # The command exchanges the shared data. The comparison of the history costs a second connection.
            "synchronization of the hosts": cost(600 / 2, lambda _: "relevo pcsd sync-certificates", lab.nodes()),
            "daily trials": cost(DAY, lambda _: "relevo drill --all --kind trial", ["nodo1"])}


def measure_both(series: Series) -> None:
    from fence_devices import ManagementBoards
    from labkit import Lab
    with contextlib.ExitStack() as cleanup:
        labs = {}
        for side in ["ours", "peer"] if shutil.which("keepalived") and shutil.which("curl") else ["ours"]:
            lab = labs[side] = Lab(nodes=2, bare=True, systemd=True)
            lab.name += side[0]
            install_services(cleanup.enter_context(lab))
        boards = cleanup.enter_context(ManagementBoards(labs["ours"]))
        set_up_relevo(labs["ours"])
        if "peer" in labs:
            set_up_keepalived(labs["peer"])
        else:
            print("keepalived or curl is not installed, so there is no comparison. Run 'make deps-peers'.", file=sys.stderr)
        time.sleep(SETTLE_SECONDS)  # The hosts exchange the history of the set-up.
        counters = {side: start_counting(lab) for side, lab in labs.items()}
        unit_counters = {unit: start_counting(labs["ours"], unit) for unit in UNITS}
        time.sleep(OBSERVED_SECONDS)
        for unit, spread in unit_counters.items():
            print_part("ours", f"the share of {unit} at rest", spread(OBSERVED_SECONDS))
        parts = {side: {"at rest": spread(OBSERVED_SECONDS)} for side, spread in counters.items()}
        for lab in labs.values():
            lab.wait_one_owner()  # keepalived holds the address only while its checks pass.
        parts["ours"] |= rare_work(labs["ours"], boards.parameters)
        for side, lab in labs.items():
            for name, shares in parts[side].items():
                print_part(side, name, shares)
            series.add(side, max(sum(shares[node] for shares in parts[side].values()) for node in lab.nodes()))


def measure(build: str, names: list[str]) -> bool:
    """Prints the figure, and its parts on standard error. Returns False if the measurement has failed."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path[:0] = [str(TESTS / directory) for directory in ("support", "system/services")]
    from fence_devices import ManagementBoards, missing_programs
    if missing_programs(*ManagementBoards.PROGRAMS, "systemctl"):
        print(f"{names[0]} is not measured: install the packages systemd, {ManagementBoards.PACKAGES}", file=sys.stderr)
        return True
    series = Series(names[0], "%", more_is_better=False)
    try:
        measure_both(series)
    except AssertionError as error:
        print(f"{names[0]}: {error}", file=sys.stderr)
        return False
    print(series.line(), flush=True)
    return True
