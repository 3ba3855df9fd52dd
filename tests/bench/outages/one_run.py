"""Measures one case of the outage benchmark in a lab of its own. bench.py starts it.

usage: one_run.py CASE ours|peer

It prints "ready" when the cluster serves, and waits for a line before it causes the fault. It then prints the figures as
JSON, and takes the lab down when its standard input ends.
"""
import contextlib
import json
import random
import subprocess
import sys
import time
from pathlib import Path

from cases import CASES, Case
from clients import Client
from fence_devices import CLIENT_ADDRESS, ManagementBoards
from fencing.bench import REST_SECONDS, Pacemaker
from labkit import RELEVO, VIP, Lab, run, wait_until
from systemd_lab import shell, write_file
from witness_servers import REGION, Minio, lab_network

PREFERRED, OTHER = "nodo1", "nodo2"
RACE_DELAY = "10s"  # what `relevo fencing setup` configures for the preferred node
OUTAGE_LIMIT = 150  # seconds
WAITING_LIMIT = 5  # seconds after the recovery, for the client on the old connection
READY_AT_ONCE = 'Type=notify\nNotifyAccess=all\nExecStart=/bin/sh -c "systemd-notify --ready; exec sleep infinity"'
# The interval, the timeout and the number of failures are those of `relevo service add --http`.
KEEPALIVED_CHECK = """global_defs {
script_user root
}
vrrp_script app {
script "/usr/bin/curl -sf http://127.0.0.1:8080/"
interval 5
timeout 3
fall 3
}
"""
UNITS = {"app": "ExecStart=/usr/bin/python3 -S /etc/app.py\nStandardError=null", **dict.fromkeys(("one", "two", "three"), READY_AT_ONCE)}


class Boards(ManagementBoards):
    """BMCs that can be slow to power a node on, and that can lose their own power."""

    def __init__(self, lab: Lab, power_on_seconds: int) -> None:
        super().__init__(lab)
        self.power_on_seconds = power_on_seconds

    def switch(self, node: str, on: bool) -> None:
        time.sleep(self.power_on_seconds if on else 0)
        super().switch(node, on)

    def disconnect(self, node: str) -> None:
        run("ip", "-n", f"{self.lab.name}-client", "address", "del", f"{self.address(node)}/16", "dev", "eth0")


def install_units(lab: Lab) -> None:
    for node in lab.nodes():
        write_file(lab, node, "/etc/app.py", Path(__file__).with_name("server.py").read_text())
        for name, body in UNITS.items():
            write_file(lab, node, f"/etc/systemd/system/{name}.service", f"[Service]\n{body}\n")
        shell(lab, node, "systemctl daemon-reload")


def provide(kind: str, lab: Lab, cleanup: contextlib.ExitStack) -> str:
    """Starts the witness or the arbiter on the client host. Returns the options of `fencing setup` for it, or for the disk."""
    if kind == "witness":
        store = cleanup.enter_context(Minio(lab_network(lab.name)))
        write_file(lab, PREFERRED, "/etc/witness.key", store.credentials(), "600")
        options = f"--witness s3 {store.url} --region {REGION} --key-file /etc/witness.key"
        if store.ca_file:
            write_file(lab, PREFERRED, "/etc/witness.ca", store.ca_file.read_text())
        return options + " --ca-file /etc/witness.ca" * bool(store.ca_file)
    if kind == "arbiter":
        token = lab.sh("client", "cat", lab.sh("client", "relevo-arbiter", "add-cluster", "servers").split()[0])
        write_file(lab, PREFERRED, "/etc/arbiter.token", token, "600")
        arbiter = cleanup.enter_context(subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "client", "--", "relevo-arbiter", "run"],
                                                         stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        cleanup.callback(arbiter.terminate)
        return f"--arbiter {CLIENT_ADDRESS} --arbiter-token-file /etc/arbiter.token"
    return "--disk /dev/lab-disk1"


def build_relevo(case: Case, lab: Lab, cleanup: contextlib.ExitStack) -> float | None:
    """Follows the README's quick start. Returns the takeover time that `relevo fencing` reports for the preferred node."""
    shell(lab, PREFERRED, f"relevo vip add {VIP}")
    shell(lab, OTHER, lab.sh(PREFERRED, "relevo", "vip", "invite").splitlines()[-1])
    options = f"--watchdog {provide(case.watchdog_with, lab, cleanup)}" if case.watchdog_with else ""
    if case.has_bmc:
        write_file(lab, PREFERRED, "/etc/bmc.password", Boards.PASSWORD, "600")
        options += " --device ipmi --user admin --password-file /etc/bmc.password --option cipher=3"
        options += "".join(f" --address {node}={Boards.address(node)}" for node in lab.nodes())
    if case.is_fenced():
        shell(lab, PREFERRED, f"relevo fencing setup --yes {options}")
    if case.has_bmc and case.peer:
        delays = shell(lab, PREFERRED, "cibadmin --query --scope resources | grep pcmk_delay_base")
        assert PREFERRED in delays and f'value="{RACE_DELAY}"' in delays, f"Pacemaker would get another fence delay than this: {delays}"
    shell(lab, PREFERRED, f"relevo service add {case.service} --vip {VIP}; relevo status wait")
    # A lab host boots within a second of a watchdog reset, and its return would end the outage early. A server needs minutes.
    for daemon in ("membershipd", "resmgrd"):
        write_file(lab, PREFERRED, f"/etc/systemd/system/relevo-{daemon}.service.d/stay-down.conf", "[Unit]\nConditionPathExists=/nonexistent\n")
    nodes = json.loads(lab.sh(OTHER, "relevo", "fencing", "--json"))["nodes"] if case.is_fenced() else []
    return next((node["takeover_ms"] / 1000 for node in nodes if node["name"].startswith(PREFERRED) and node["takeover_ms"]), None)


def build_pacemaker(case: Case, lab: Lab, boards: Boards | None) -> None:
    peer = Pacemaker()
    for node in lab.nodes():
        shell(lab, node, "systemctl start dbus")  # Pacemaker manages units through it.
        peer.start(lab, node)
    wait_until("Pacemaker has both nodes", lambda: peer.sh(lab, PREFERRED, "crm_mon -1 --output-as=xml", False).count(' online="true"') == 2, 120, 1)
    fencing = ["property set stonith-enabled=false"]
    if boards:
        fencing = [f"stonith create ipmi-{node} fence_ipmilan {' '.join(boards.parameters(node))} pcmk_host_list={node}"
                   + f" pcmk_delay_base={RACE_DELAY}" * (node == PREFERRED) for node in lab.nodes()]
    commands = [*fencing, f"resource create address ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=16 --group site",
                *(f"resource create {unit} systemd:{unit} --group site" for unit in case.units()),
                f"constraint location site prefers {PREFERRED}=50"]
    peer.sh(lab, PREFERRED, "pcs cluster cib new.xml; " + "".join(f"pcs -f new.xml {command}; " for command in commands)
            + "pcs cluster cib-push new.xml --config; crm_resource --wait")


def build_keepalived(case: Case, lab: Lab) -> None:
    """The server runs on both nodes, because keepalived moves only the address."""
    has_check = "--http" in case.service
    for node, priority in ((PREFERRED, 150), (OTHER, 100)):
        write_file(lab, node, "/etc/site.conf", f"{KEEPALIVED_CHECK * has_check}vrrp_instance site {{\ninterface eth0\nvirtual_router_id 51\n"
                   f"priority {priority}\nvirtual_ipaddress {{\n{VIP}/16\n}}\n" + "track_script {\napp\n}\n" * has_check + "}\n")
        shell(lab, node, "systemctl start app; systemd-run /usr/sbin/keepalived -n -f /etc/site.conf")
    lab.wait_owner(PREFERRED, 60)


def cause_fault(case: Case, is_peer: bool, lab: Lab, boards: Boards | None) -> None:
    if case.fault == "move" and is_peer:
        Pacemaker().sh(lab, PREFERRED, f"crm_resource --move --resource site --node {OTHER}")
    elif case.fault == "move":
        shell(lab, PREFERRED, f"relevo service move app {OTHER}")
    elif case.fault == "deadlock":
        shell(lab, PREFERRED, "touch /run/deadlock")
    elif case.fault == "hang":
        lab.lab("pause", PREFERRED)
    elif boards is None:
        lab.lab("power-off", PREFERRED)
    else:
        # Without a fallback, a node whose BMC is dead too is never recovered.
        if case.watchdog_with:
            boards.disconnect(PREFERRED)
        boards.switch(PREFERRED, False)


def measure_fault(case: Case, is_peer: bool, lab: Lab, boards: Boards | None) -> dict[str, float | None]:
    with Client(lab, waits=False) as new, Client(lab, waits=True) as waiting:
        # The fault must not always come at the same point between two heartbeats or checks.
        time.sleep(REST_SECONDS + random.random())
        servers = {identity for _, identity in new.answers + waiting.answers}
        assert len(servers) == 1 and len(waiting.answers) == 1, f"the service was not stable before the fault: {servers}"
        server = servers.pop()
        assert server.startswith(PREFERRED), f"the service runs on {server}, which is not the preferred node"
        cause_fault(case, is_peer, lab, boards)
        recovered = wait_until("the service answers again", lambda: new.first_answer_of_another(server), OUTAGE_LIMIT, 0.2)
        while not waiting.first_answer_of_another(server) and time.monotonic() < recovered + WAITING_LIMIT:
            time.sleep(0.1)
        failed, reconnected = new.last_answer_of(server), waiting.first_answer_of_another(server)
        figures = {"new": recovered - failed, "waiting": (reconnected or time.monotonic()) - failed, "still_waits": not reconnected}
    if boards and case.power_on_seconds:
        figures["after_power_cut"] = recovered - next(at for at, node, state in boards.switched if (node, state) == (PREFERRED, "off"))
    return figures


def main(name: str, side: str) -> None:
    case = next(case for case in CASES if case.name == name)
    with contextlib.ExitStack() as cleanup:
        lab = cleanup.enter_context(Lab(nodes=2, bare=True, systemd=True, watchdog=bool(case.watchdog_with),
                                        disks=int(case.watchdog_with == "disk")))
        boards = Boards(lab, case.power_on_seconds) if case.has_bmc else None
        if boards:
            cleanup.enter_context(boards)
        install_units(lab)
        reported = None
        if side == "ours":
            reported = build_relevo(case, lab, cleanup)
        elif case.peer == "pacemaker":
            build_pacemaker(case, lab, boards)
        else:
            build_keepalived(case, lab)
        print("ready", flush=True)
        if sys.stdin.readline():
            print(json.dumps({**measure_fault(case, side == "peer", lab, boards), "reported": reported}), flush=True)
            sys.stdin.read()


if __name__ == "__main__":
    main(*sys.argv[1:])
