"""Follows the README's quick start on two clean hosts, from the packages to nginx with fencing.

The hosts are guests of a simulated vCenter. The test then cuts the power of the active node, and runs every command that a
hint has suggested. The only program on the PATH of the relevo commands is relevo.
"""
import re
import shlex
import shutil
from typing import cast

from dialogs import on_terminal
from fence_devices import CLIENT_ADDRESS
from hypervisors import PASSWORD, Hypervisor
from labkit import VIP, Lab, expect, main, wait_until
from others import DEB, code_block
from skips import need_program, skip
from testhosts import HOST, Bed, need_systemd, todays_package

SETUP_DIALOG = [("Arrangement [1]", ""), ("Address of the vCenter", CLIENT_ADDRESS), ("User on", "admin"), ("Password of", PASSWORD),
                (f"[{CLIENT_ADDRESS}]", ""), ("[admin]", ""), ("[the same]", ""), ("self-signed", "y"), ("Continue?", "y"),
                ("Test fencing now?", "n")]
# The questions that a suggested command asks when everything is already set up.
HINT_DIALOGS = {"relevo fencing setup": [("Arrangement [1]", ""), ("Test fencing now?", "n")], "relevo fencing test": [("Continue?", "y")],
                "relevo stonith confirm": [("name", "nodo1")], "relevo undo": [("Revert this change?", "y")]}
PLACEHOLDERS = {"UNIT": "nginx", "ADDRESS": VIP, "NODE": "nodo1"}


class Guests(Bed):
    """Hosts that remember what the commands have printed."""

    def __init__(self) -> None:
        super().__init__(2)
        self.output = ""

    def lab(self, verb: str, node: str) -> None:
        """Switches the power, as a lab does."""
        if verb == "power-off":
            self.power_off(node)
        else:
            self.boot(node)

    def type(self, node: str, line: str, dialog: list[tuple[str, str]] | None = None) -> str:
        print(f"{node}# {line}")
        output = on_terminal([HOST, "exec", f"{self.name}-{node}", "/usr/bin/env", "PATH=/root/bin", "HOME=/root", *shlex.split(line)],
                             dialog or [])
        self.output += output
        return output

    def serving_node(self) -> str:
        return str(self.sh("client", "curl", "-s", "-m", "1", f"http://{VIP}/node", check=False)).strip()

    def hints(self) -> set[str]:
        """Returns the commands in quotes and on lines of their own, with values for their placeholders."""
        found = re.findall(r"['`]((?:relevo|pcs|crm\w*|stonith_admin|cibadmin) [^'`\n]*)['`]|(?:^ *|: )(relevo [^\n]*?)(?:  |$)", self.output, re.M)
        return {" ".join(PLACEHOLDERS.get(word, word) for word in "".join(groups).split()) for groups in found}


def run_hints(guests: Guests, hints: set[str]) -> None:
    for hint in sorted(hints):
        node = "nodo2" if "nodo1" in hint else "nodo1"
        guests.type(node, hint, next((dialog for start, dialog in HINT_DIALOGS.items() if hint.startswith(start)), []))


def follow_readme(guests: Guests) -> None:
    installation, address, fencing, service = (code_block("README.md", start).strip() for start in (
        "apt install ./relevo_", "relevo vip add", "relevo fencing setup", "relevo service add"))
    for node in guests.nodes():
        # Debian enables and starts nginx when it is installed.
        guests.sh(node, "sh", "-ec", f"mkdir -p /var/www/html /var/log/nginx; echo {node} > /var/www/html/node; systemctl enable --now nginx")
        guests.sh(node, "sh", "-ec", f"cd {DEB}\n{installation.replace('apt install', 'apt install --yes')}", timeout=600)
        guests.sh(node, "sh", "-ec", "mkdir /root/bin; ln -s /usr/bin/relevo /root/bin")
    join = re.findall(r"^relevo vip join \S+$", guests.type("nodo1", address), re.M)[0]
    guests.output = guests.output.replace(join, "")
    guests.type("nodo2", join)
    guests.type("nodo1", fencing, SETUP_DIALOG)
    guests.type("nodo1", service)
    commands = [*installation.splitlines(), address, join, fencing, service]
    expect(len(commands) <= 6 and guests.serving_node() == "nodo1", f"nginx answers at the address after {len(commands)} commands")


def test() -> None:
    need_systemd()
    for program, package in (("nginx", "nginx-light"), ("fence_vmware_rest", "fence-agents"), ("curl", "curl")):
        need_program(program, package)
    if not shutil.which("dh"):
        skip("building the packages needs debhelper")
    todays_package()
    guests = Guests()
    with guests, Hypervisor(cast(Lab, guests)) as vcenter:
        vcenter.set_firmware("VMware, Inc.")
        follow_readme(guests)

        # The machine stays off, so that the hints for a lost node can be tried.
        vcenter.can_power_on = False
        vcenter.switch(vcenter.machine("nodo1"), False)
        wait_until("nodo2 serves the address", lambda: guests.serving_node() == "nodo2", 60)
        for line in ("relevo status", "relevo service list", "relevo vip"):
            guests.type("nodo2", line)
        for_lost_node = {hint for hint in guests.hints() if " confirm " in hint}
        run_hints(guests, for_lost_node)

        vcenter.can_power_on = True
        vcenter.switch(vcenter.machine("nodo1"), True)
        wait_until("nodo1 has rejoined", lambda: "Online: [ nodo1" in guests.sh("nodo2", "relevo", "status"), 120, 1)
        expect(guests.sh("nodo1", "systemctl", "is-active", "nginx", check=False).strip() == "inactive", "nginx does not start at boot")
        # A fence device moves back to nodo1, and doctor warns about a resource that is still starting.
        guests.sh("nodo2", "relevo", "status", "wait", "60")
        for line in ("relevo status", "relevo doctor", "relevo fencing"):
            guests.type("nodo1", line)
        # The undo comes last, because it can remove the service.
        done = for_lost_node | {"relevo undo"}
        while hints := guests.hints() - done:
            # A suggested move is valid only until another command moves the service.
            hint = min(hints, key=lambda one: (" move " not in one, one))
            run_hints(guests, {hint})
            done.add(hint)
        wait_until("nginx still answers", guests.serving_node, 60)
        run_hints(guests, {"relevo undo"})
        expect(len(done) >= 4, f"all {len(done)} suggested commands work")


main(test)
