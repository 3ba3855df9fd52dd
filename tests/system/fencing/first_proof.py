"""Splits and device faults with two nodes, against rules P14 to P16 in docs/internals/safety.md.

Debian's unmodified fence_ipmilan reaches simulated BMCs through a replacement for ipmitool. Each arrangement of
`relevo fencing setup` has one lab, in which its cases run in turn. No case may have the service on both nodes.
"""
import argparse
import contextlib
import json
import os
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial

from fence_devices import CLIENT_ADDRESS, listen_on_client
from lab_witness import LabWitness, need_witness
from labkit import RELEVO, VIP, Lab, expect, main, need_disks, wait_until
from skips import need_program
from truth import Truth
from witness_network import NameServer
from witness_servers import REGION, STORE_NAME

NODES = ("nodo1", "nodo2")
BOARD_PORT = 6230
IPMITOOL = f"""#!/bin/bash
exec 3<>/dev/tcp/{CLIENT_ADDRESS}/{BOARD_PORT}; echo "$*" >&3; read -r reply <&3
echo "$reply"; [[ $reply == Chassis* ]]
"""
DEVICE = ("--device ipmi --user admin --password-file /etc/board-password --address nodo1=172.31.0.51 --address nodo2=172.31.0.52 "
          "--option ipmitool_path=/etc/ipmitool --option power_wait=0")
DISK = "--disk /dev/lab-disk1"
POWER_WARNING = "cannot be switched on again"
RACE_DELAY = 10  # seconds that `fencing setup` gives the preferred node with IPMI


def other(node: str) -> str:
    return NODES[node == NODES[0]]


@dataclass
class Faults:
    """The faults of one BMC. Times are in seconds."""
    hangs: bool = False
    refuses: bool = False
    refuses_on: bool = False
    is_miswired: bool = False  # it switches another machine
    off_time: float = 0  # the command takes effect after this time, even if the agent was killed
    on_time: float = 0


class Boards:
    """The BMCs of both nodes. A host that a BMC has switched on stays down until the case boots it, as during a self-test."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.faults = {node: Faults() for node in NODES}
        self.is_on = dict.fromkeys(NODES, True)
        self.commands: list[tuple[float, str, str]] = []  # the time of arrival, the node, and "on", "off" or "cycle"
        self.cuts: list[tuple[float, str]] = []  # the time, and the node that has lost power
        threading.Thread(target=self._accept, args=(listen_on_client(lab, CLIENT_ADDRESS, BOARD_PORT),), daemon=True).start()

    def received(self, node: str) -> list[str]:
        return [command for _, target, command in self.commands if target == node]

    def _accept(self, server: socket.socket) -> None:
        while True:
            threading.Thread(target=self._serve, args=(server.accept()[0],), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        with connection, connection.makefile() as request, contextlib.suppress(OSError, ValueError):
            words = request.readline().split()
            connection.sendall(f"{self._execute('nodo' + words[words.index('-H') + 1][-1], words[-1])}\n".encode())

    def _execute(self, node: str, command: str) -> str:
        faults = self.faults[node]
        while faults.hangs and self.faults[node] is faults:
            time.sleep(0.2)
        if faults.hangs or faults.refuses:
            return "Error: Unable to establish IPMI v2 / RMCP+ session"
        if command in ("on", "off", "cycle"):
            self.commands.append((time.monotonic(), node, command))
            if command == "on" and faults.refuses_on:
                return "Error: Set Chassis Power Control to Up/On failed"
            time.sleep(faults.on_time if command == "on" else faults.off_time)
            cuts_power = command != "on" and not faults.is_miswired
            if cuts_power:
                self.lab.lab("power-off", node, check=False)
            self.is_on[node] = command != "off"
            if cuts_power:
                self.cuts.append((time.monotonic(), node))
        if command == "cycle":
            return "Chassis Power Control: Cycle"
        return f"Chassis Power is {'on' if self.is_on[node] else 'off'}"


class Pair:
    """Two nodes with the group `site`, which has the address and the resource `app`."""

    def __init__(self, lab: Lab, truth: Truth, cleanup: contextlib.ExitStack) -> None:
        self.lab, self.truth, self.cleanup = lab, truth, cleanup
        self.boards = Boards(lab)
        self.setup_options = self.preferred = ""
        self.began, self.resets = time.monotonic(), lab.resets()
        self.witness: LabWitness | None = None
        self.names: NameServer | None = None
        for node in NODES:
            self.put(node, "/etc/ipmitool", IPMITOOL, "755")
        self.put("nodo1", "/etc/board-password", "lab-only\n")
        self.relevo(f"vip add {VIP}")
        lab.sh("nodo2", *self.relevo("vip invite").splitlines()[-1].split())
        self.relevo("status wait 60")
        self.relevo("resource create app ocf:pacemaker:Dummy")
        self.relevo(f"resource group add site address-{VIP} app")

    def relevo(self, line: str, node: str = "nodo1", check: bool = True) -> str:
        return str(self.lab.sh(node, "relevo", *line.split(), check=check))

    def put(self, node: str, path: str, text: str, mode: str = "644") -> None:
        self.lab.sh(node, "sh", "-ec", f'printf %s "$1" > {path}; chmod {mode} {path}', "-", text)

    def set_up_fencing(self, options: str) -> None:
        self.setup_options = options
        self.relevo(f"fencing setup {options} --yes")

    def devices(self) -> list[str]:
        return [one["id"] for one in json.loads(self.relevo("status --json"))["resources"] if "fence_ipmilan" in one["agent"]]

    @contextlib.contextmanager
    def parameter(self, setting: str) -> Iterator[None]:
        """Gives both devices a parameter for a block in which nodo2 stays up."""
        devices = self.devices()
        for device in devices:
            self.relevo(f"stonith update {device} {setting} --force")
        yield
        for device in devices:
            self.relevo(f"stonith update {device} {setting.split('=')[0]}= --force", "nodo2")

    def serves(self, node: str) -> bool:
        return len(self.truth.on(node)) == 2

    def is_whole(self) -> bool:
        for node in NODES:
            status = json.loads(self.relevo("status --json", node, check=False) or "{}")
            if sum(one["online"] and not one["unclean"] for one in status.get("nodes", [])) != 2:
                return False
        return True

    def prepare(self, active: str, preferred: str = "", handicap: str = "") -> None:
        """Places the service. `handicap` is a command that keeps it off the other node, with {} for that node."""
        if preferred and preferred != self.preferred:
            self.relevo(f"fencing setup {self.setup_options} --prefer {preferred} --yes")
            self.preferred = preferred
        if not self.serves(active):
            self.relevo(f"resource move site {active} --wait")
        if handicap:
            self.relevo(handicap.format(other(active)))
        self.relevo("status wait 60")
        wait_until(f"{active} serves", lambda: self.serves(active))
        if self.witness:
            self.witness.wait_until_ready()
        time.sleep(1)  # the nodes read a change of the CIB at a limited rate
        self.boards.commands.clear()
        self.boards.cuts.clear()
        self.began, self.resets = time.monotonic(), self.lab.resets()

    def victims(self) -> set[str]:
        """Returns the nodes that a BMC or a watchdog has stopped since prepare()."""
        return {node for _, node in self.boards.cuts} | {node for node, count in self.lab.resets().items() if count > self.resets[node]}

    def takes_over(self, node: str, limit: float) -> float:
        """Returns the time at which the node has the service."""
        wait_until(f"{node} takes over", lambda: self.serves(node), limit)
        expect(node not in self.victims(), f"{node} takes over after {time.monotonic() - self.began:.1f} s, and was not fenced")
        return time.monotonic()

    def is_switched_on(self, node: str, limit: float = 30) -> None:
        sentence = f"the BMC of {node} is switched off, and then on again"
        expect(wait_until(sentence, lambda: "off" in self.boards.received(node) and self.boards.is_on[node]
                          and self.boards.received(node)[-1] == "on", limit), sentence)

    def has_fenced(self, node: str) -> bool:
        """Returns whether the node is alone, and has finished the fence of its peer."""
        status = json.loads(self.relevo("status --json", node, check=False) or "{}")
        return any(one["name"].startswith(other(node)) and not one["online"] and not one["unclean"] for one in status.get("nodes", []))

    def wins_split(self, node: str) -> None:
        self.lab.lab("partition", "1:2")
        wait_until(f"{node} fences its peer or is fenced", lambda: node in self.victims() or self.has_fenced(node), 60, 0.5)
        expect(node not in self.victims(), f"{node} wins the split")
        self.takes_over(node, 20)

    def repair(self) -> None:
        self.boards.faults = {node: Faults() for node in NODES}
        self.lab.lab("heal")
        if self.witness and self.names:
            self.witness.proxy.heal()
            self.names.is_silent = False
        for host in self.lab.status()["nodes"]:
            self.boards.is_on[host["name"]] = True
            if host["paused"]:
                self.lab.lab("power-off", host["name"])
            if host["paused"] or host["power"] != "on":
                self.lab.lab("power-on", host["name"], check=False)
        wait_until("both nodes are online", self.is_whole, 90, 0.5)
        self.lab.sh("nodo1", "sh", "-c", "relevo node unstandby --all; relevo resource clear app; relevo resource cleanup; relevo stonith cleanup", check=False)
        self.relevo("status wait 60")
        wait_until("a node serves", lambda: any(map(self.serves, NODES)))


# ---- the node that can serve wins

STANDBY, BAN = "node standby {}", "resource ban app {}"


def split(pair: Pair, active: str, preferred: str = "", handicap: str = "", faults: Faults | None = None) -> None:
    """The preferred node wins, unless it cannot serve. Without a preferred node, the active one must win."""
    pair.prepare(active, preferred, handicap)
    winner = active if handicap else preferred or active
    if faults:
        pair.boards.faults = dict.fromkeys(NODES, faults)
    pair.wins_split(winner)
    if pair.boards.commands and winner != (preferred or winner):
        expect(pair.boards.commands[0][0] - pair.began >= RACE_DELAY, "the winner has waited for its race delay")
    if pair.boards.cuts:
        pair.is_switched_on(other(winner))


def standby_node_fences_failed_peer(pair: Pair) -> None:
    pair.prepare("nodo1", handicap=STANDBY)
    pair.lab.lab("pause", "nodo1")
    wait_until("nodo2 fences its peer", lambda: pair.has_fenced("nodo2"), 60, 0.5)
    pair.relevo("node unstandby nodo2", "nodo2")
    pair.takes_over("nodo2", 20)


# ---- the power returns after the recovery

def hang(pair: Pair, faults: Faults, node: str = "nodo1") -> None:
    pair.prepare(node)
    pair.boards.faults[node] = faults
    pair.lab.lab("pause", node)


def slow_on(pair: Pair) -> None:
    hang(pair, Faults(on_time=10))
    pair.takes_over("nodo2", 40)
    expect(not pair.boards.is_on["nodo1"], "the recovery does not wait for the power")
    pair.is_switched_on("nodo1")


def failing_on(pair: Pair, crashes: bool = False) -> None:
    def warns() -> bool:
        return POWER_WARNING in pair.relevo("status", "nodo2", check=False)
    faults = Faults(refuses_on=True)
    # The agent ignores the refusal, and polls the status until its timeout.
    with pair.parameter("pcmk_on_timeout=3s"):
        hang(pair, faults)
        pair.takes_over("nodo2", 40)
        wait_until("the status shows the failed `on`", warns, every=0.5)
        if crashes:
            os.kill(pair.lab.pid_of("nodo2", "relevo-resmgrd"), signal.SIGKILL)
        faults.refuses_on = False
        pair.is_switched_on("nodo1")
        sentence = "the warning ends with the successful `on`"
        expect(wait_until(sentence, lambda: not warns(), every=0.5), sentence)


def crash_after_off(pair: Pair) -> None:
    hang(pair, Faults())
    manager = pair.lab.pid_of("nodo2", "relevo-resmgrd")
    wait_until("nodo1 loses power", lambda: pair.boards.cuts, 40, 0.01)
    os.kill(manager, signal.SIGKILL)
    pair.takes_over("nodo2", 40)
    pair.is_switched_on("nodo1")


def membership_crash_during_off(pair: Pair) -> None:
    """The new membership daemon has no quorum until the fenced node is back."""
    hang(pair, Faults(off_time=2))
    daemon = pair.lab.pid_of("nodo2", "relevo-membershipd")
    wait_until("the BMC gets the `off`", lambda: pair.boards.commands, 40, 0.01)
    os.kill(daemon, signal.SIGKILL)
    wait_until("nodo1 loses power", lambda: pair.boards.cuts)
    pair.is_switched_on("nodo1")


def own_reboot(pair: Pair, parameter: str, commands: list[str]) -> None:
    """The BMC gets `commands` for a device with this parameter."""
    with pair.parameter(parameter):
        hang(pair, Faults())
        pair.takes_over("nodo2", 40)
        time.sleep(3)
    received = pair.boards.received("nodo1")
    expect(received == commands, f"with {parameter}, the BMC gets {commands}: {received}")


# ---- the watchdog overlaps the device

def dead_board(pair: Pair, node: str, limit: float) -> None:
    pair.prepare(node)
    pair.boards.faults[node] = Faults(hangs=True)
    pair.lab.lab("power-off", node)
    pair.takes_over(other(node), limit)


def late_off(pair: Pair, off_time: float) -> None:
    """The `off` takes effect after the watchdog has won and the agent was killed."""
    pair.prepare("nodo1")
    pair.boards.faults["nodo1"] = Faults(off_time=off_time)
    pair.lab.lab("power-off", "nodo1")  # the BMC still reports "on", as for a host that has crashed
    pair.takes_over("nodo2", 40)
    expect(not pair.boards.cuts, "the recovery does not wait for the BMC")
    wait_until("the `off` takes effect", lambda: pair.boards.cuts)
    pair.is_switched_on("nodo1")


def miswired_board(pair: Pair) -> None:
    """The BMC switches another machine off. Its target runs a service, and has lost only its resource manager."""
    pair.prepare("nodo1")
    pair.boards.faults["nodo1"] = Faults(is_miswired=True)
    pair.lab.kill_supervisors("nodo1")
    os.kill(pair.lab.pid_of("nodo1", "relevo-resmgrd"), signal.SIGSTOP)
    pair.takes_over("nodo2", 90)
    expect(pair.victims() == {"nodo1"}, "the watchdog has reset nodo1")
    wait_until("the other machine has power", lambda: pair.boards.is_on["nodo1"])


# ---- a claim waits for nothing that can fail with the peer

def name_server_fails_with(pair: Pair, node: str) -> None:
    pair.prepare("nodo1")
    assert pair.names
    time.sleep(16)  # the last connection to the store is then too old
    pair.names.is_silent = True
    pair.lab.lab("power-off", node)
    wait_until(f"{other(node)} fences its peer", lambda: pair.has_fenced(other(node)), 40, 0.5)
    pair.takes_over(other(node), 20)


# ---- the arrangements

def add_arbiter(pair: Pair, options: str = "") -> None:
    lab = pair.lab
    pair.put("nodo1", "/etc/token", lab.sh("client", "cat", lab.sh("client", "relevo-arbiter", "add-cluster", "servers").split()[0]))
    arbiter = subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "client", "--", "relevo-arbiter", "run"],
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    pair.cleanup.callback(arbiter.wait)
    pair.cleanup.callback(arbiter.terminate)
    pair.set_up_fencing(f"{options} --arbiter {CLIENT_ADDRESS} --arbiter-token-file /etc/token")


def add_witness(pair: Pair, options: str = "") -> None:
    """The store has a name, and its first address is dead."""
    need_witness()
    pair.witness = witness = pair.cleanup.enter_context(LabWitness(pair.lab))
    pair.names = pair.cleanup.enter_context(NameServer(witness.store.network, ["172.31.0.77", CLIENT_ADDRESS]))
    for node in NODES:
        pair.put(node, "/etc/resolv.conf", f"nameserver {CLIENT_ADDRESS}\n")
    pair.put("nodo1", "/etc/key", witness.store.credentials())
    url = witness.proxy.url.replace(CLIENT_ADDRESS, STORE_NAME)
    pair.set_up_fencing(f"{options} --watchdog --witness s3 {url} --region {REGION} --key-file /etc/key")


Case = Callable[[Pair], None]


@dataclass
class Arrangement:
    set_up: Case
    cases: dict[str, Case]
    has_watchdog: bool = True
    has_disk: bool = False


ARRANGEMENTS = {
    "device": Arrangement(lambda pair: pair.set_up_fencing(DEVICE), has_watchdog=False, cases={
        "preferred_1": partial(split, active="nodo2", preferred="nodo1"),
        "standby_1": partial(split, active="nodo2", preferred="nodo1", handicap=STANDBY),
        "preferred_2": partial(split, active="nodo1", preferred="nodo2"),
        "banned_2": partial(split, active="nodo1", preferred="nodo2", handicap=BAN),
        "standby_survivor": standby_node_fences_failed_peer,
        "slow_on": slow_on,
        "failing_on": failing_on,
        "crash_after_off": crash_after_off,
        "cycle": partial(own_reboot, parameter="method=cycle", commands=["cycle"]),
        "stays_off": partial(own_reboot, parameter="pcmk_reboot_action=off", commands=["off"]),
        "crash_during_on": partial(failing_on, crashes=True),
        "membership_crash": membership_crash_during_off,
    }),
    "disk": Arrangement(lambda pair: pair.set_up_fencing(DISK), has_disk=True, cases={
        "standby_1": partial(split, active="nodo2", handicap=STANDBY),
        "standby_2": partial(split, active="nodo1", handicap=STANDBY),
    }),
    "device_and_disk": Arrangement(lambda pair: pair.set_up_fencing(f"{DEVICE} {DISK}"), has_disk=True, cases={
        "dead_boards_preferred_1": partial(split, active="nodo2", preferred="nodo1", faults=Faults(hangs=True)),
        "dead_boards_standby_1": partial(split, active="nodo2", preferred="nodo1", handicap=STANDBY, faults=Faults(hangs=True)),
        "dead_boards_preferred_2": partial(split, active="nodo1", preferred="nodo2", faults=Faults(hangs=True)),
        "power_loss": partial(dead_board, node="nodo2", limit=40),
        "miswired_board": miswired_board,
    }),
    "arbiter": Arrangement(add_arbiter, cases={
        "standby_1": partial(split, active="nodo2", handicap=STANDBY),
        "banned_2": partial(split, active="nodo1", handicap=BAN),
    }),
    "device_and_witness": Arrangement(partial(add_witness, options=DEVICE), cases={
        "standby_1": partial(split, active="nodo2", handicap=STANDBY),
        "banned_2": partial(split, active="nodo1", handicap=BAN),
        "power_loss": partial(dead_board, node="nodo1", limit=25),
        "name_server": partial(name_server_fails_with, node="nodo2"),
        "late_off": partial(late_off, off_time=6),
        "off_after_first_on": partial(late_off, off_time=12),
    }),
}


@contextlib.contextmanager
def arranged(arrangement: Arrangement) -> Iterator[Pair]:
    if arrangement.has_disk:
        need_disks()
    with (Lab(nodes=2, bare=True, watchdog=arrangement.has_watchdog, disks=int(arrangement.has_disk)) as lab,
          Truth(lab, [VIP, "app"], every=0.05) as truth, contextlib.ExitStack() as cleanup):
        pair = Pair(lab, truth, cleanup)
        arrangement.set_up(pair)
        yield pair


def run_case(pair: Pair, name: str, case: Case) -> None:
    print(f"---- {name}", flush=True)
    began = time.monotonic()
    case(pair)
    victims = pair.victims()
    pair.repair()
    expect(pair.victims() == victims, "no node is fenced during the repair")
    expect(not pair.truth.longest_overlap(began), "nothing was active on both nodes")
    print(f"     {name}: {time.monotonic() - began:.1f} s", flush=True)


def test() -> None:
    names = [*ARRANGEMENTS, *(f"{group}.{case}" for group, arrangement in ARRANGEMENTS.items() for case in arrangement.cases)]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="NAME", help="run only these arrangements or cases: " + " ".join(names))
    only = parser.parse_args().only
    need_program("fence_ipmilan", "fence-agents")
    for group, arrangement in ARRANGEMENTS.items():
        cases = {f"{group}.{name}": case for name, case in arrangement.cases.items() if group in only or f"{group}.{name}" in only}
        if cases:
            with arranged(arrangement) as pair:
                for name, case in cases.items():
                    run_case(pair, name, case)


if __name__ == "__main__":
    main(test)
