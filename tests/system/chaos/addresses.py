"""Random faults on three nodes with 200 virtual IPs and real network managers. No address may be on two nodes.

usage: addresses.py [ROUNDS [SEED]]

At the end, it reports the overlap after all processes of the holder are killed at once. Only fencing prevents that one.
"""
import os
import random
import re
import signal
import sys
import time
from collections.abc import Callable

from labkit import Lab, Ownership, expect, main, wait_until
from many_addresses import address_list, create_resources, wait_for_holder
from skips import need_program

ADDRESSES = address_list(200)
NETWORKD = """mkdir -p /etc/systemd/network
printf '[Match]\\nName=eth0\\n[Network]\\nAddress={0}/16\\n' > /etc/systemd/network/10-test.network
systemctl start dbus systemd-networkd"""
NETWORK_MANAGER = """printf '[main]\\nno-auto-default=*\\ndns=none\\nplugins=keyfile\\nauth-polkit=false\\n[device]\\nmanaged=1\\n' > /etc/NetworkManager/NetworkManager.conf
systemctl start dbus NetworkManager
nmcli connection show test > /dev/null || nmcli connection add type ethernet con-name test ifname eth0 ip4 {0}/16 ipv6.method ignore
nmcli connection up test"""
RECONFIGURATIONS = {NETWORKD: ["systemctl restart systemd-networkd", "networkctl reconfigure eth0"],
                    NETWORK_MANAGER: ["systemctl restart NetworkManager", "nmcli device reapply eth0", "nmcli connection up test"]}
MANAGERS = {"nodo1": NETWORKD, "nodo2": NETWORK_MANAGER, "nodo3": NETWORKD}


class Holders(Ownership):
    """Follows all addresses in the kernel's order of events."""

    def __init__(self, lab: Lab) -> None:
        super().__init__(lab)
        self.holders: dict[str, set[str]] = {address: set() for address in ADDRESSES}
        self.shared_since: dict[str, float] = {}
        self.overlaps: list[tuple[float, str]] = []
        self.removals = 0

    def read(self, nodes: dict[str, str]) -> None:
        for line in self.watcher.stdout:
            found = re.match(r"\[nsid (\d+)\] *(Deleted)?.* inet ([\d.]+)/", line)
            if not found or found[3] not in self.holders:
                continue
            address, holders = found[3], self.holders[found[3]]
            # A holder is the ID of a network namespace. `nodes` lacks the new ID of a node that was powered on again.
            (holders.discard if found[2] else holders.add)(found[1])
            self.removals += bool(found[2])
            if len(holders) > 1:
                self.shared_since.setdefault(address, time.monotonic())
            elif address in self.shared_since:
                self.overlaps.append((time.monotonic() - self.shared_since.pop(address), address))


class Faults:
    def __init__(self, lab: Lab, rng: random.Random) -> None:
        self.lab, self.rng = lab, rng
        self.all: list[Callable[[str], None]] = [self.reconfigure, self.power_cycle, self.isolate, self.unplug, self.crash, self.hang, self.standby]

    def start_manager(self, node: str) -> None:
        self.lab.sh(node, "sh", "-ec", MANAGERS[node].format(f"172.31.0.1{node[-1]}"))

    def reconfigure(self, node: str) -> None:
        self.lab.sh(node, "sh", "-c", self.rng.choice(RECONFIGURATIONS[MANAGERS[node]]), check=False)

    def wait(self, running: list[str]) -> None:
        """A manager acts at a random moment of the failover."""
        time.sleep(self.rng.uniform(0, 1))
        self.reconfigure(self.rng.choice(running))
        time.sleep(self.rng.uniform(0, 3))

    def others(self, node: str) -> list[str]:
        return [other for other in MANAGERS if other != node]

    def power_cycle(self, node: str) -> None:
        self.lab.lab("power-off", node)
        self.wait(self.others(node))
        self.lab.lab("power-on", node)
        self.start_manager(node)

    def isolate(self, node: str) -> None:
        self.lab.lab("partition", node + ":" + ",".join(self.others(node)))
        self.wait(list(MANAGERS))
        self.lab.lab("heal")

    def unplug(self, node: str) -> None:
        self.lab.lab("link-down", node)
        self.wait(self.others(node))
        self.lab.lab("link-up", node)

    def crash(self, node: str, number: int = signal.SIGKILL) -> None:
        os.kill(self.lab.pid_of(node, self.rng.choice(["relevo-resmgrd", "relevo-membershipd"])), number)
        self.wait(list(MANAGERS))

    def hang(self, node: str) -> None:
        self.crash(node, signal.SIGSTOP)
        time.sleep(11)  # until systemd has restarted the daemon

    def standby(self, node: str) -> None:
        self.lab.sh(node, "pcs", "node", "standby")
        self.wait(list(MANAGERS))
        wait_until("the node returns", lambda: self.lab.lab("exec", node, "--", "pcs", "node", "unstandby", check=False).returncode == 0)


def wait_for_recovery(lab: Lab) -> None:
    def has_recovered() -> bool:
        return (all(lab.votes(node) == 3 and lab.lab("exec", node, "--", "crm_resource", "--wait", check=False).returncode == 0 for node in MANAGERS)
                and sorted(one for node in MANAGERS for one in lab.addresses(node) if one in ADDRESSES) == sorted(ADDRESSES))
    wait_until("all nodes and addresses return without help", has_recovered, 90, 0.5)


def move_to(lab: Lab, node: str) -> None:
    lab.sh(node, "cibadmin", "--modify", "--xml-text", f'<rsc_location id="home" node="{node}.example.com"/>')
    lab.sh(node, "pcs", "resource", "cleanup")
    wait_for_holder(lab, node, ADDRESSES)


def test() -> None:
    need_program("nmcli", "network-manager")
    rounds = int(sys.argv[1]) if sys.argv[1:] else 40
    seed = int(sys.argv[2]) if sys.argv[2:] else random.randrange(10**6)
    print(f"seed {seed}")
    rng = random.Random(seed)
    with Lab(nodes=3, systemd=True) as lab, Holders(lab) as seen:
        faults = Faults(lab, rng)
        for node in MANAGERS:
            faults.start_manager(node)
        wait_until("the cluster is complete", lambda: all(lab.votes(node) == 3 for node in MANAGERS))
        create_resources(lab, ADDRESSES)
        for number in range(rounds):
            # Every fault occurs once before any is repeated.
            if (position := number % len(faults.all)) == 0:
                rng.shuffle(faults.all)
            node, fault = rng.choice(list(MANAGERS)), faults.all[position]
            move_to(lab, node)
            time.sleep(rng.uniform(0, 4))
            fault(node)
            wait_for_recovery(lab)
            expect(not seen.overlaps and not seen.shared_since,
                   f"round {number + 1}, {fault.__name__} of {node}: no address was on two nodes {sorted(seen.overlaps)[-3:] or ''}")
        expect(seen.removals >= len(ADDRESSES), f"the observer has seen {seen.removals} removals")
        move_to(lab, "nodo1")
        # In the worst case, no daemon is restarted.
        lab.sh("nodo1", "sh", "-c", "cd /run/systemd/system; mkdir -p relevo-.service.d; "
               "printf '[Service]\\nRestart=no\\n' > relevo-.service.d/test.conf; systemctl daemon-reload")
        wait_until("the lifetimes have just been renewed", lambda: "valid_lft 8sec" in lab.sh("nodo1", "ip", "address"))
        lab.sh("nodo1", "sh", "-c", "kill -9 $(pidof IPaddr2 relevo-resmgrd relevo-membershipd)")
        wait_until("the kernel removes the addresses", lambda: not set(ADDRESSES) & set(lab.addresses("nodo1")), 12)
        time.sleep(0.5)
        print(f"after all processes were killed, the longest overlap was {max(seen.overlaps, default=(0, ''))[0]:.1f} s")


if __name__ == "__main__":
    main(test)
