"""A real network manager restarts and reconfigures the interface. The virtual IPs come back, and no failure is counted.

usage: network_managers.py NetworkManager|networkd
"""
import os
import re
import sys
from datetime import datetime

from labkit import expect, main, wait_until
from skips import need_program
from testhosts import need_systemd, sh, two_hosts

ADDRESSES = ("10.71.0.100", "fd71::100")
NETWORKD = """
mkdir -p /etc/systemd/network
printf '[Match]\\nName=eth0\\n[Network]\\nAddress=10.71.0.1/24\\nAddress=fd71::1/64\\n' > /etc/systemd/network/10-test.network
systemctl start dbus systemd-networkd
"""
NETWORK_MANAGER = """
printf '[main]\\nno-auto-default=*\\ndns=none\\nplugins=keyfile\\nauth-polkit=false\\n[device]\\nmanaged=1\\n' > /etc/NetworkManager/NetworkManager.conf
systemctl start dbus NetworkManager
nmcli connection add type ethernet con-name test ifname eth0 ip4 10.71.0.1/24 ip6 fd71::1/64
nmcli connection up test
"""
# For each manager: its program, its configuration, and what an administrator or an update does.
MANAGERS = {
    "networkd": ("networkctl", NETWORKD, [
        "systemctl restart systemd-networkd",
        "networkctl reconfigure eth0",
        "echo Address=10.72.0.1/24 >> /etc/systemd/network/10-test.network; networkctl reload"]),
    "NetworkManager": ("nmcli", NETWORK_MANAGER, [
        "systemctl restart NetworkManager",
        "nmcli device reapply eth0",
        "nmcli connection modify test +ipv4.addresses 10.72.0.1/24; nmcli device reapply eth0",
        "nmcli connection up test"]),
}


def longest_absence_ms(events: str, address: str) -> float:
    """Reads the output of `ip -ts -o monitor address`."""
    longest, since = 0.0, None
    for time, removal in re.findall(rf"^\[(\S+)\] (Deleted )?.* {re.escape(address)}/", events, re.MULTILINE):
        if removal:
            since = since or datetime.fromisoformat(time)
        elif since:
            longest, since = max(longest, (datetime.fromisoformat(time) - since).total_seconds() * 1000), None
    return longest


def has_addresses(host: str) -> bool:
    listed = sh(host, "ip -o address show dev eth0 -tentative")
    return all(f" {address}/" in listed for address in (*ADDRESSES, "10.71.0.1", "fd71::1"))


def test() -> None:
    need_systemd()
    program, configuration, events = MANAGERS[sys.argv[1]]
    need_program(program, "network-manager" if program == "nmcli" else "systemd")
    host, client = f"n{os.getpid()}-nodo1", f"n{os.getpid()}-client"
    with two_hosts(host, client, ("10.71.0.1/24", "10.71.0.2/24")):
        # Both managers change the settings of an interface. These belong to the network namespace of the host.
        sh(host, "mount --bind /proc/sys/net /proc/sys/net; mount -o remount,bind,rw /proc/sys/net; ip address flush dev eth0")
        sh(host, "set -e" + configuration)
        wait_until("the manager configures the interface", lambda: " fd71::1/" in sh(host, "ip -o address show -tentative"))
        sh(host, "set -e; systemctl start relevo-hostd; relevo vip add 10.71.0.100; relevo vip add fd71::100; crm_resource --wait")
        removals = 0
        for event in events:
            wait_until("the leases are guarded", lambda: len(re.findall(r"::100/.*valid_lft [4-8]sec|\.100/.*valid_lft [4-8]sec", sh(host, "ip -o address"))) == 2)
            seen = sh(host, f"set -e; ip -ts -o monitor address > /tmp/events & trap 'kill $!' EXIT; sleep 0.5; {event}; sleep 3; cat /tmp/events")
            wait_until(f"the addresses are there after '{event}'", lambda: has_addresses(host))
            absences = [longest_absence_ms(seen, address) for address in ADDRESSES]
            removals += sum(map(bool, absences))
            print(f"{event}: IPv4 was away for {absences[0]:.1f} ms, and IPv6 for {absences[1]:.1f} ms")
            status = sh(host, "crm_resource --wait; cibadmin --query --scope status")
            expect("fail-count" not in status and "last_failure" not in status, "no failure is counted")
            wait_until("the host's own address is the source of its connections", lambda: " src 10.71.0.1 " in sh(host, "ip route get 10.71.0.2"))
        expect(removals > 0, f"the manager has removed an address {removals} times")
        expect("1 received" in sh(client, "ping -c 1 -W 5 10.71.0.100"), "a client reaches the address")
        sh(host, "ip address del 10.71.0.100/24 dev eth0")
        wait_until("a removal by hand counts as a failure", lambda: "fail-count" in sh(host, "cibadmin --query --scope status"))


if __name__ == "__main__":
    main(test)
