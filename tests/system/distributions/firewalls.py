"""With a real firewall, setup and `relevo doctor` name a command that opens the closed port, and that command works.

usage: firewalls.py firewalld|ufw
"""
import json
import os
import re
import sys

from labkit import expect, main, wait_until
from skips import need_program
from testhosts import need_systemd, sh, two_hosts

# For each firewall: its program, and the command that enables it.
FIREWALLS = {
    "firewalld": ("firewall-cmd", "systemctl start dbus firewalld; firewall-cmd --state"),
    "ufw": ("ufw", "ufw logging off; ufw --force enable"),
}


def test() -> None:
    need_systemd()
    program, enable = FIREWALLS[sys.argv[1]]
    need_program(program, sys.argv[1])
    one, two = hosts = (f"f{os.getpid()}-nodo1", f"f{os.getpid()}-nodo2")
    with two_hosts(one, two, ("10.73.0.1/24", "10.73.0.2/24")):
        for host in hosts:
            sh(host, f"set -e; /usr/local/lib/relevo/setup-host; {enable}; systemctl start relevo-hostd")
        join = re.findall(r"^relevo vip join \S+$", sh(one, "relevo vip add 10.73.0.100"), re.MULTILINE)[0]
        said = sh(two, f"! {join} 2>&1")
        commands = re.findall(rf"^Hint: run '({program} [^']*relevo[^']*)' on each host", said, re.MULTILINE)
        expect(len(commands) == 1, f"the join names the command for the closed port: {said}")
        for host in hosts:
            sh(host, commands[0])
        sh(two, join)
        expect("2 of 2" in sh(one, "relevo cluster status"), "after that command, the second node joins")

        sh(one, "relevo cluster stop --all --force")
        for host in hosts:
            sh(host, r"sed -i 's/^totem {/&\ninterface {\nlinknumber: 0\nmcastport: 5505\n}/' /etc/corosync/corosync.conf")

        def closed_ports() -> list[str]:
            findings = json.loads(sh(one, "relevo doctor --json --only network.ports", check=False))["findings"]
            return [finding["remedy"] for finding in findings if finding["status"] != "PASS"]

        remedies = set(re.findall(r"On (nodo\d), run '([^']*5505/udp[^']*)'", " ".join(closed_ports())))
        expect({node for node, _ in remedies} == {"nodo1", "nodo2"}, f"the doctor names the command for a port that the profile lacks: {remedies}")
        for node, command in remedies:
            sh(f"f{os.getpid()}-{node}", command)
        wait_until("the doctor finds the port open after those commands", lambda: not closed_ports(), 60)


if __name__ == "__main__":
    main(test)
