"""Applies each kind of change through the HTTP API and through its equivalent command, and compares the results.

The changes name every kind of clone, the resources in them, and their instances.
"""
import xml.etree.ElementTree as ET
from typing import Any

from api_caller import Caller, with_new_token
from clone_setup import CLONES
from kit import Client, cluster
from labkit import Lab, expect, main, wait_until

SETUP = f"""{CLONES}
pcs resource create app ocf:pacemaker:Dummy
pcs resource create idle ocf:pacemaker:Dummy --disabled
pcs stonith create power fence_relevo_lab
pcs stonith level add 1 nodo1.example.com power
pcs alert create id=mail path=/bin/true
pcs alert recipient add mail id=ops value=ops
pcs constraint location add place store-clone nodo1.example.com 1 role=Promoted --force
pcs constraint colocation add idle with store-clone 5 id=bond
pcs resource ban app nodo2
cibadmin --create -o constraints -X '<rsc_order id="sequence" first="store-clone" then="idle" score="0"/>'
crm_resource --wait; cibadmin -Q -o configuration > /run/saved.xml"""

Request = dict[str, Any]
CONFIGURATION_CHANGES: list[Request] = [
    *({"do": action, "node": "nodo2"} for action in ("standby", "maintenance")),
    {"do": "cluster_maintenance"},
    {"do": "cluster_unmaintenance"},
    {"do": "ban", "resource": "ping:0", "node": "nodo2"},
    {"do": "clear", "resource": "app"},
    {"do": "bring", "resource": "app", "node": "nodo2"},
    {"do": "enable", "resource": "idle"},
    *({"do": "disable", "resource": name} for name in ("worker:1", "mount", "power")),
    {"do": "create", "id": "new", "agent": "ocf:pacemaker:Dummy", "parameters": {"fake": "it's $HOME"}, "group": "base"},
    {"do": "create", "id": "spare", "agent": "stonith:fence_relevo_lab"},
    {"do": "update", "resource": "mount:1", "parameters": {"fake": "a b"}},
    {"do": "update", "resource": "power", "parameters": {"pcmk_delay_base": "1s"}},
    *({"do": "meta", "resource": name, "parameters": {"priority": "3"}} for name in ("base-clone", "power")),
    {"do": "operation", "resource": "store:0", "name": "monitor", "parameters": {"interval": "7s", "role": "Promoted"}},
    *({"do": "delete", "resource": name} for name in ("store:0", "worker:0", "mount", "base", "power")),
    {"do": "prefer", "resource": "lock:0", "node": "nodo2", "score": "-5"},
    {"do": "prefer", "resource": "store:0", "node": "nodo2", "score": "-INFINITY", "role": "Promoted"},
    {"do": "prefer", "resource": "store-clone", "node": "nodo1", "score": "5"},
    {"do": "together", "resource": "VIP", "other": "store", "other_role": "Promoted"},
    {"do": "apart", "resource": "store", "role": "Unpromoted", "other": "app", "score": "-5"},
    {"do": "after", "resource": "VIP", "other": "store:1", "other_action": "promote", "kind": "Optional"},
    {"do": "after", "resource": "store", "action": "promote", "other": "base"},
    {"do": "constraint", "id": "place", "role": "Started", "node": "nodo2", "score": "2"},
    {"do": "constraint", "id": "bond", "other_role": "Promoted"},
    {"do": "constraint", "id": "sequence", "kind": "Mandatory", "other_action": "promote"},
    {"do": "constraint_delete", "id": "bond"},
    {"do": "property", "name": "stonith-timeout", "value": "77s"},
    {"do": "properties", "parameters": {"stonith-timeout": "77s", "batch-limit": "9"}},
    {"do": "clone", "resource": "idle", "id": "pool", "parameters": {"clone-max": "1"}},
    *({"do": "unclone", "resource": name} for name in ("worker-clone", "base", "store:0")),
    {"do": "level_add", "level": "2", "target": "nodo2.example.com", "devices": "power"},
    {"do": "level_delete", "id": "fl-nodo1.example.com-1"},
    {"do": "alert_create", "path": "/bin/true", "id": "log", "description": "a b"},
    {"do": "alert_update", "id": "mail", "parameters": {"level": "1"}},
    {"do": "alert_delete", "id": "mail"},
    {"do": "recipient_add", "alert": "mail", "value": "root"},
    {"do": "recipient_delete", "id": "ops"},
]


class Cluster:
    def __init__(self, lab: Lab, admin: Caller) -> None:
        self.lab, self.admin = lab, admin
        self.tested: set[str] = set()

    def shell(self, script: str) -> str:
        return str(self.lab.sh("nodo1", "sh", "-ec", script))

    def configuration_after(self, script: str) -> str:
        return ET.canonicalize(self.shell(f"{{ {script}; }} >/dev/null; crm_resource --wait; cibadmin -Q -o configuration"), strip_text=True)

    def restore(self) -> str:
        return self.configuration_after("cibadmin --replace -o configuration -x /run/saved.xml")

    def command_of(self, request: Request) -> str:
        self.tested.add(request["do"])
        command = str(self.admin.fetch("plan", request)["same_as"])
        assert command.startswith("relevo "), command
        return command

    def apply(self, request: Request) -> None:
        answer = self.admin.fetch("apply?wait=25", request | {"digest": self.admin.fetch("plan", request)["digest"]})
        assert answer["settled"], answer

    def nodes_of(self, resource: str, state: str) -> list[str]:
        return [node.split(".")[0] for one in self.admin.fetch("state")["resources"] if (one["id"], one["state"]) == (resource, state) for node in one["nodes"]]


def check_configuration_changes(site: Cluster) -> None:
    for request in CONFIGURATION_CHANGES:
        before = site.restore()
        command = site.command_of(request)
        site.apply(request)
        through_api = site.configuration_after("true")
        site.restore()
        through_command = site.configuration_after(command)
        expect(before != through_api == through_command, f"'{command}' makes the same change as the request")
    before = site.restore()
    for change, reverse in (("standby", "unstandby"), ("maintenance", "unmaintenance")):
        site.apply({"do": change, "node": "nodo2"})
        command = site.command_of({"do": reverse, "node": "nodo2"})
        expect(f'name="{change}"' not in site.configuration_after(command), f"'{command}' reverts '{change}'")
    before = site.restore()
    site.apply({"do": "disable", "resource": "app"})
    expect(site.configuration_after(site.command_of({"do": "undo"})) == before, "the command of an undo reverts the last change")


def check_moves(site: Cluster) -> None:
    site.shell("pcs constraint delete place")
    before = site.configuration_after("true")
    for action, resource, state in (("switchover", "store", "promoted"), ("move", "single", "started")):
        [source] = wait_until(f"{resource} is {state}", lambda resource=resource, state=state: site.nodes_of(resource, state))
        target = "nodo2" if source == "nodo1" else "nodo1"
        site.apply({"do": action, "resource": f"{resource}:0", "node": target})
        wait_until(f"{resource} is on {target}", lambda resource=resource, state=state, target=target: site.nodes_of(resource, state) == [target])
        command = site.command_of({"do": action, "resource": f"{resource}:0", "node": source})
        after = site.configuration_after(command)
        wait_until(f"{resource} is back", lambda resource=resource, state=state, source=source: site.nodes_of(resource, state) == [source])
        expect(after == before, f"a {action} and '{command}' both move {resource}, and leave no constraint")


def check_restarts_and_cleanups(site: Cluster) -> None:
    for name in ("worker:1", "store:0", "mount:0", "base"):
        site.apply({"do": "restart", "resource": name})
        site.shell(site.command_of({"do": "restart", "resource": name}))
    for through_api in (True, False):
        for node in site.lab.nodes():
            site.lab.sh(node, "sh", "-c", "find /run -name 'Dummy-worker*.state' -delete")
        wait_until("a failure of worker", lambda: "fail-count-worker" in site.shell("cibadmin -Q"), 60, 0.5)
        site.shell("crm_resource --wait")
        request = {"do": "cleanup", "resource": "worker:0"}

        def is_clean(through_api: bool = through_api, request: Request = request) -> bool:
            site.apply(request) if through_api else site.shell(site.command_of(request))
            return "fail-count-worker" not in site.shell("crm_resource --wait; cibadmin -Q")
        wait_until("the cleanup of a globally unique clone", is_clean, every=1)


def check_node_commands(site: Cluster) -> None:
    site.shell(site.admin.fetch("cluster/stop/plan", {"nodes": ["nodo2.example.com"]})["same_as"])
    wait_until("nodo2 leaves", lambda: site.lab.votes("nodo1") == 1)
    # Like the dialog, this command asks for a confirmation. Without a terminal, --force gives it.
    site.shell(site.command_of({"do": "fence_confirm", "node": "nodo2"}) + " --force")
    site.shell(site.command_of({"do": "fence", "node": "nodo2"}))
    expect(len(wait_until("the fence history", lambda: site.admin.fetch("state")["fences"][1:])) == 1, "the commands stop a node, confirm a power-off and fence")


def equivalent_commands() -> None:
    with cluster("curl") as (lab, key):
        site = Cluster(lab, with_new_token(lab, Client(lab, key), "deploy", "admin"))
        site.shell(SETUP)
        check_configuration_changes(site)
        check_moves(site)
        check_restarts_and_cleanups(site)
        expect(site.admin.fetch("resource/store:0")["clone"] == "store-clone" and site.admin.fetch("explain/store:7")["parts"],
               "the queries accept the name of an instance")
        check_node_commands(site)
        kinds = {one["title"] for one in site.admin.fetch("openapi.json")["components"]["schemas"]["Change"]["oneOf"]}
        expect(kinds == site.tested, f"every kind of change was tested {kinds - site.tested or ''}")


main(equivalent_commands)
