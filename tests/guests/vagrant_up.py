"""`vagrant up` creates the cluster of the shipped Vagrantfile, and the virtual IP survives the halt of each node.

Vagrant, libvirt and the three emulated machines run inside one lab host. Run `make dist` first.
"""
import re
import subprocess
import tempfile
from pathlib import Path

from image import SOURCE, need_guest_tools
from labkit import BIN, RELEVO, VIP, Lab, expect, main, wait_until
from libvirt_host import CONFIGURE_LIBVIRT
from skips import need_program
from vagrant_box import BOX_CONTENTS, BoxImage

LIMIT = 240
NODES = {"nodo1.example.com": "172.31.0.11", "nodo2.example.com": "172.31.0.12"}
# The source tree is read-only on a lab host. Ansible's default timeout is too short for an emulated machine.
ENVIRONMENT = f"""cd {SOURCE}/packaging/vagrant
    export HOME=/var/user VAGRANT_DOTFILE_PATH=/var/user/machines VAGRANT_CHECKPOINT_DISABLE=1 LC_ALL=C.UTF-8
    export ANSIBLE_TIMEOUT=120 ANSIBLE_PIPELINING=1"""
# The machines use the same subnet as the lab. libvirt configures its bridges through /sys, and Vagrant rewrites its list of plugins.
PREPARE_HOST = f"""{CONFIGURE_LIBVIRT}
    mkdir "$HOME"; ip address flush dev eth0
    mount -o remount,rw /sys
    cp -a /usr/share/vagrant-plugins /var; mount --bind /var/vagrant-plugins /usr/share/vagrant-plugins
    virtlogd --daemon; libvirtd --daemon
    echo 'nameserver 172.31.0.10' > /etc/resolv.conf; echo "127.0.0.1 localhost $(hostname)" > /etc/hosts"""


class Workstation:
    """The lab host on which the user runs Vagrant. It is also the client of the virtual IP."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab

    def sh(self, script: str, check: bool = True) -> str:
        return str(self.lab.sh("client", "bash", "-ec", f"{ENVIRONMENT}\n{script}", check=check, timeout=LIMIT))

    def vagrant(self, arguments: str) -> None:
        """Runs a long command, and shows its progress."""
        done = subprocess.run([RELEVO, "lab", "exec", "--name", self.lab.name, "client", "--", "bash", "-ec", f"{ENVIRONMENT}\nvagrant {arguments}"],
                              check=False, timeout=2400)
        expect(done.returncode == 0, f"'vagrant {arguments}' succeeds")

    def on_node(self, node: str, command: str) -> str:
        return self.sh(f"vagrant ssh {node} --no-tty --command '{command}'", check=False)

    def answering_mac(self, address: str) -> str:
        found = re.search(r"lladdr (\S+)", self.sh(f"ping -c 1 -W 2 {address}; ip neighbor show {address}", check=False))
        return found[1] if found else ""

    def answering_node(self) -> str:
        mac = self.answering_mac(VIP)
        return next((node for node, address in NODES.items() if mac and self.answering_mac(address) == mac), "")

    def wait_for_both_nodes(self) -> str:
        """Returns the node that holds the virtual IP."""
        wait_until("both nodes are online", lambda: "2 of 2" in self.on_node("nodo1.example.com", "sudo relevo cluster status"), LIMIT, 2)
        active = str(wait_until("the virtual IP answers", self.answering_node, LIMIT, 1))
        holders = [node for node in NODES if f" {VIP}/" in self.on_node(node, "ip -o address")]
        expect(holders == [active], f"both nodes are online, and only {active} has the virtual IP: {holders}")
        return active

    def halt_active_node(self, command: str) -> str:
        active = self.wait_for_both_nodes()
        self.vagrant(f"{command} {active}")
        survivor = wait_until("the virtual IP answers again", self.answering_node, LIMIT, 1)
        expect(survivor != active, f"the virtual IP has moved from {active} to {survivor}")
        return active


def test() -> None:
    need_guest_tools()
    for program, package in (("vagrant", "vagrant-libvirt"), ("libvirtd", "libvirt-daemon-system"), ("ansible-playbook", "ansible-core")):
        need_program(program, package)
    image = BoxImage(Path(BIN).parent, BOX_CONTENTS, SOURCE / "build/dist")
    with Lab(nodes=1, bare=True) as lab, tempfile.TemporaryDirectory(dir=image.cache) as work:
        user = Workstation(lab)
        user.sh(PREPARE_HOST)
        user.vagrant(f"box add --name debian/bookworm64 {image.pack(Path(work))}")
        user.vagrant("up")
        expect(user.sh("getent ahostsv4 www.example.com").startswith(VIP), "the name server resolves www.example.com to the virtual IP")
        halted = user.halt_active_node("halt")
        user.vagrant(f"up {halted}")
        user.halt_active_node("halt --force")
        user.vagrant("destroy --force")


if __name__ == "__main__":
    main(test)
