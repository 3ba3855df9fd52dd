"""README.md's way from nothing to an address, typed as it stands on two clean hosts.

Before, what a newcomer does wrong is answered with what helps; afterwards both hosts are rebooted, and at the end Relevo is removed
from each while it runs. Corosync and Pacemaker, where this machine has them, stay as they are.

usage: readme.py [checkout]    with checkout, the second host clones, builds and installs it (minutes); default: both take the packages
"""
import os
import re
import shutil
import sys

from labkit import expect, main, wait_until
from others import DEB, ask_third_host, code_block, compile_client, take_former_package
from testhosts import SOURCE, Bed, need_systemd, todays_package

WITH_CHECKOUT = sys.argv[1:] == ["checkout"]
ADDRESS = "172.31.0.100"
UNITS = "relevo-hostd relevo-resmgrd relevo-membershipd"


def commands():
    """For the package, for the checkout, and the first address."""
    package, first = (code_block("README.md", start) for start in ("apt install ./relevo_", "relevo vip add"))
    checkout = code_block("docs/guide/install.md", "git clone URL")
    return package, checkout.replace("URL", "file://" + SOURCE), first


class Servers(Bed):
    def type(self, node, lines, folder="/root"):
        lines = lines.replace("apt install", "apt install --yes")  # it may ask, and nobody is there
        return self.sh(node, "bash", "-ec", f"cd {folder}; exec 2>&1\n{lines}", timeout=1500)

    def fails(self, node, line, *words, user="root"):
        said = self.sh(node, "su", user, "-s", "/bin/bash", "-c", f"PATH=$PATH:/usr/lib/relevo/compat; {line} 2>&1 && echo WORKED", check=False)
        expect("WORKED" not in said and all(word in said for word in words), f"{user} types '{line}': {said.strip()}")

    def owners(self):
        return [node for node in self.nodes() if f" {ADDRESS}/" in self.sh(node, "ip", "-o", "-4", "address", check=False)]

    def answers(self):
        return wait_until("an answer from the address", lambda: "1 received" in self.sh("client", "ping", "-c1", "-W1", ADDRESS, check=False), 60)

    def reboot(self):
        for node in self.nodes():
            self.sh(node, "systemctl", "reboot", check=False)
        for node in self.nodes():
            wait_until(f"the end of {node}", lambda: not os.path.exists(f"/proc/{self.status_of(node)}"))
            self.power_off(node)
        for node in self.nodes():
            self.boot(node, network_is_late=True)

    def status_of(self, node):
        return next(host["pid"] for host in self.status()["nodes"] if host["name"] == node)

    def what_is_there(self, node):
        packages = self.sh(node, "dpkg-query", "-W", "-f", "${Package} ${Status}\n")
        units = self.sh(node, "systemctl", "list-unit-files", "--state=enabled", "--no-legend", check=False)
        return set(packages.splitlines()), units, self.sh(node, "systemctl", "is-active", *UNITS.split(), check=False).split()


def take_package(servers, lines):
    """The package alone changes nothing that is there, whoever's it is."""
    first, rest = lines.split("\n", 1)
    packages, units, _ = servers.what_is_there("nodo1")
    servers.type("nodo1", first, folder=DEB)
    now, units_now, active = servers.what_is_there("nodo1")
    expect(packages < now and units_now == units and active == ["inactive"] * 3,
           f"the package takes nothing away ({'also Pacemaker stays' if 'pacemaker install ok installed' in now else 'no Pacemaker here'}), "
           "enables nothing and starts nothing")
    expect("Downtime after power-off" in servers.type("nodo1", f"{SOURCE}/packaging/debian/tests/demo"), "the package's own test passes")
    servers.fails("nodo1", f"relevo vip add {ADDRESS}", "systemctl start relevo-hostd")
    servers.fails("nodo1", "pcs resource create VIP ocf:heartbeat:IPaddr2 ip=" + ADDRESS, "not running")
    servers.fails("nodo1", "relevo cluster start", "relevo cluster setup")
    servers.type("nodo1", "systemctl enable --now relevo-membershipd relevo-resmgrd")
    expect(servers.what_is_there("nodo1")[2] == ["inactive"] * 3, "started before there is a cluster, nothing runs that could be in the way later")
    servers.type("nodo1", rest)
    servers.fails("nodo1", f"relevo vip add {ADDRESS}", "must be run as root", user="nobody")
    servers.fails("nodo1", f"relevo vip add {ADDRESS}0", "is not an IP address")


def take_checkout(servers, lines):
    servers.type("nodo2", lines)
    servers.type("nodo2", "rm -rf relevo")
    expect("Downtime after power-off" in servers.type("nodo2", "relevo demo"), "the installed demo runs after the checkout is deleted")


def share_address(servers, line):
    said = servers.type("nodo1", line)
    servers.type("nodo2", re.search(r"^relevo vip join \S+$", said, re.M)[0])
    servers.answers()
    expect(len(servers.owners()) == 1, "from nothing to an answering address, by the lines of the README")
    said = servers.sh("nodo1", "runuser", "-u", "hacluster", "--", "sh", "-c", "crm_mon -1; corosync-quorumtool -s", check=False)
    expect("vip" in said.lower() and "Quorate:" in said, "hacluster, who is not root, sees the state and the membership")
    servers.reboot()
    servers.answers()
    wait_until("both in one cluster", lambda: "2 of 2" in servers.sh("nodo1", "relevo", "cluster", "status", check=False), 60)
    expect(len(servers.owners()) == 1, "after a reboot of both, with a network that came late, it answers again")


def put_over_it(servers):
    """A second installation over the first."""
    before = servers.sh("nodo1", "pidof", *UNITS.split())
    servers.type("nodo1", f"dpkg -i {DEB}/relevo_*.deb")
    expect(servers.sh("nodo1", "pidof", *UNITS.split()) == before, "the package installed once more leaves what runs as it is")
    if WITH_CHECKOUT:
        said = servers.type("nodo2", f"dpkg -i {DEB}/relevo_*.deb")
        expect("'make uninstall'" in said, "the package over programs of a checkout tells who goes first")


def remove(servers):
    """From one after the other, each while it has the address."""
    servers.type("nodo1", "relevo vip take")
    wait_until("the address on nodo1", lambda: servers.owners() == ["nodo1"])
    servers.type("nodo1", "apt-get purge -y relevo")
    wait_until("the address on nodo2", lambda: servers.owners() == ["nodo2"])
    left = servers.sh("nodo1", "sh", "-c", "ls -d /var/lib/relevo* /etc/relevo /usr/lib/relevo; pidof " + UNITS, check=False)
    expect(left == "", f"the package is purged from the server that has the address: the other takes it, and nothing is left {left}")
    if not WITH_CHECKOUT:
        return
    servers.type("nodo2", f"git clone -q file://{SOURCE} relevo; cd relevo; make uninstall")
    left = servers.sh("nodo2", "sh", "-c", f"find /usr/local -name '*relevo*'; pidof {UNITS}", check=False)
    expect(left == "" and not servers.owners(), f"'make uninstall' of a new checkout ends what runs, and leaves no program {left}")


def test():
    need_systemd()
    if not shutil.which("dh"):
        print("skipped: no packages can be made (package debhelper)")
        sys.exit(77)
    package, checkout, first = commands()
    todays_package()
    with Servers(2) as servers:
        take_package(servers, package)
        if WITH_CHECKOUT:
            take_checkout(servers, checkout)
        else:
            take_former_package(servers, "nodo2", package)
        share_address(servers, first)
        ask_third_host(servers, servers.add_host())
        compile_client(servers)
        put_over_it(servers)
        remove(servers)


if __name__ == "__main__":
    main(test)
