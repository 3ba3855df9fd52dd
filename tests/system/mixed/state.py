"""Today's build opens what the former release has left on the disks of three hosts: stopped in order, and cut off while it ran.

Everything that was configured is there, the keys are taken, ring numbers go on, and what ran is running once.
Every node can decrypt the secrets, and has the API tokens and the history of changes.

usage: state.py [service]    with service, the state of two nodes that run nginx as a service
"""
import json
import re
import sys
import tarfile
import xml.etree.ElementTree as ET

from audit import settle
from labkit import RELEVO, VIP, Lab, expect, main, run, wait_until
from releases import Hosts, former_release, today
from skips import need_program
from truth import Truth


def configuration(cib):
    """Returns each element of a CIB's configuration section, with its attributes and its parent."""
    return {(parent.tag, parent.get("id"), child.tag, *sorted(child.items())) for parent in ET.fromstring(cib).find("configuration").iter() for child in parent}


def reserved(hosts, node):
    """The greatest ring number that a host's disk knows."""
    return int(re.search(r"reserved (\d+)", hosts.sh(node, "sh", "-c", "cat /var/lib/relevo/ringid_?")).group(1))


def restart_hostd(hosts: Lab, node: str) -> None:
    """Makes relevo-hostd read the restored files. The lab started it before they existed."""
    before = wait_until("relevo-hostd runs", lambda: hosts.pid_of(node, "relevo-hostd"))
    hosts.sh(node, "chown", "-R", "relevo-hostd:haclient", "/var/lib/relevo-hostd")
    Lab.sh(hosts, node, "systemctl", "restart", "relevo-hostd")  # Only the lab's own PATH has its systemctl.
    wait_until("relevo-hostd has restarted", lambda: hosts.pid_of(node, "relevo-hostd") not in (None, before)
               and "tokens" in hosts.sh(node, "relevo", "token", "list", "--json", check=False))


def restore(hosts: Lab, kind: str, node: str) -> None:
    with open(f"{former_release()}/{kind}-{node}.tar", "rb") as state:  # a host has a /tmp of its own, where it may lie
        run(RELEVO, "lab", "exec", "--name", hosts.name, node, "--", "tar", "xf", "-", "-C", "/", "--no-same-owner", stdin=state)
    restart_hostd(hosts, node)


def stored_text(kind: str, node: str, path: str) -> str:
    """Returns a file of the stored state, or an empty string if the release does not have that file."""
    with tarfile.open(f"{former_release()}/{kind}-{node}.tar") as archive:
        file = archive.extractfile(path) if path in archive.getnames() else None
        return file.read().decode() if file else ""


def check_secrets(hosts: Hosts, kind: str, cib: str) -> None:
    for primitive in ET.fromstring(cib).iter("primitive"):
        for pair in primitive.iterfind("instance_attributes/nvpair[@value='lrm://']"):
            resource, parameter = primitive.get("id"), pair.get("name")
            values = {hosts.sh(node, "cibsecret", "get", resource, parameter).strip() for node in hosts.nodes()}
            expect(len(values) == 1 and "" not in values, f"{kind}: all nodes decrypt the secret {parameter} of {resource}")
            wait_until(f"{resource} has started", lambda: "running on" in hosts.sh("nodo1", "crm_resource", "--locate", "-r", resource))


def check_tokens(hosts: Hosts, kind: str, node: str) -> None:
    # The state has only the hash of each token, so the test cannot log in with one.
    entries = json.loads(stored_text(kind, node, "var/lib/relevo-hostd/hosts.json") or "{}").get("entries", {})
    for token in (entry["value"] for name, entry in entries.items() if name.startswith("api-token/") and entry["value"]):
        listed = json.loads(hosts.sh(node, "relevo", "token", "list", "--json"))["tokens"]
        expect(any(token.items() <= one.items() for one in listed), f"{kind}: {node} has the API token {token['name']} unchanged")


def check_history(hosts: Lab, kind: str, node: str) -> None:
    entries = map(json.loads, stored_text(kind, node, "var/lib/relevo/history").splitlines())
    if stored := {entry["version"] for entry in entries if "version" in entry}:
        listed = json.loads(hosts.sh(node, "relevo", "history", "--changes", "--json", "-n", "1000"))
        expect(stored <= {entry["version"] for entry in listed}, f"{kind}: the history of {node} has all {len(stored)} stored changes")


def open_state(kind):
    with Hosts(links=2) as hosts:
        epoch = number = 0
        for node in hosts.nodes():
            hosts.install(node, today())
            restore(hosts, kind, node)
            epoch = max(epoch, int(re.search(r' epoch="(\d+)"', hosts.sh(node, "cat", "/var/lib/relevo/cib/cib.xml")).group(1)))
            number = max(number, reserved(hosts, node))
        saved = hosts.sh("nodo1", "cat", "/var/lib/relevo/cib/cib.xml")
        addresses = [pair.get("value") for pair in ET.fromstring(saved).iterfind("configuration//nvpair[@name='ip']")]
        expect(VIP in addresses, f"{kind}: the saved configuration has the virtual IPs {addresses}")
        for node in hosts.nodes():
            hosts.start(node, wait=False)
        with Truth(hosts, [*addresses, "d1"]) as truth:
            one_owner = lambda: [f"{thing} is on {nodes}" for thing, nodes in truth.everywhere().items() if len(nodes) != 1]  # noqa: E731
            settle(hosts, hosts.nodes(), one_owner)
            expect(truth.longest_overlap() == 0, f"{kind}: one ring, one CIB, one owner of everything")
        cib = hosts.sh("nodo1", "cibadmin", "-Q")
        lost = configuration(saved) - configuration(cib)
        expect(not lost, f"{kind}: all {len(configuration(saved))} elements of the saved configuration are unchanged {lost or ''}")
        expect(int(ET.fromstring(cib).get("epoch")) >= epoch, f"{kind}: the configuration's version goes on from {epoch}")
        ring = json.loads(hosts.sh("nodo1", "relevo", "cluster", "status", "--json"))["ring"]
        expect(int(ring.partition(".")[2], 16) > number, f"{kind}: ring numbers go on, from {number:x} to {ring}")
        expect(" active " in hosts.sh("nodo1", "relevo", "cluster", "key", "list"), f"{kind}: the keys are taken")
        check_secrets(hosts, kind, saved)
        for node in hosts.nodes():
            check_tokens(hosts, kind, node)
            check_history(hosts, kind, node)


def open_service() -> None:
    need_program("nginx", "nginx")
    need_program("curl", "curl")
    need_program("systemctl", "systemd")
    with Lab(2, bare=True, systemd=True) as lab:
        def shell(line: str, node: str = "nodo1") -> str:
            return str(lab.sh(node, "sh", "-ec", f"exec 2>&1; {line}")).strip()

        def serving() -> list[str]:
            return [node for node in lab.nodes() if shell("systemctl is-active nginx || true", node) == "active"]

        def answer() -> str:
            return shell(f"curl -s --max-time 2 http://{VIP}/ || true", "client")

        for node in lab.nodes():
            restore(lab, "service", node)
            shell(f"mkdir -p /var/www/html; echo {node} > /var/www/html/index.html; systemctl daemon-reload", node)
        for node in lab.nodes():
            shell("relevo cluster start --no-wait", node)
        wait_until("the client gets an answer from the preferred node", lambda: answer() == "nodo2", 90, 0.5)
        settle(lab, lab.nodes())
        lost = configuration(stored_text("service", "nodo1", "var/lib/relevo/cib/cib.xml")) - configuration(shell("crm_resource --wait; cibadmin -Q"))
        expect(not lost, f"the saved configuration is unchanged {lost or ''}")
        for node in lab.nodes():
            check_history(lab, "service", node)
        shell("systemctl start nginx")
        expect(serving() == ["nodo2"], "the start guard keeps nginx from starting on the standby node")
        listed = shell("relevo service list --json")
        expect([one["name"] for one in json.loads(listed)] == ["nginx"] and VIP in listed, "the service is listed with its address")
        shell("relevo service update nginx --add-check 'tcp 80'; relevo node standby nodo2.example.com --wait")
        expect(answer() == "nodo1" and serving() == ["nodo1"], "the service can be updated, and then fails over")
        shell("relevo service remove nginx")
        cib = ET.fromstring(shell("cibadmin -Q"))
        expect({one.get("type") for one in cib.iter("primitive")} <= {"IPaddr2", "fence_relevo_lab"}, "its removal deletes the unit and both checks")


def test():
    former_release()
    if sys.argv[1:] == ["service"]:
        open_service()
        return
    for kind in ("stopped", "running"):
        open_state(kind)


main(test)
