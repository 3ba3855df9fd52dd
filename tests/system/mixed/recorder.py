"""Takes a cluster of two nodes through common commands and requests, and writes their facts to a file. interfaces.py runs it.

usage: recorder.py FILE
"""
import json
import re
import shlex
import sys
import xml.etree.ElementTree as ET
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import facts
from labkit import RELEVO, VIP, Lab, main, run, wait_until
from metrics_client import wait_for_hosts

ONE, TWO = "nodo1.example.com", "nodo2.example.com"

# Each resource has one possible place, so that both clusters reach the same state.
SETUP = f"""
relevo constraint location VIP prefers {ONE}
relevo resource defaults update resource-stickiness=0
relevo resource op defaults update timeout=40s
relevo resource create web ocf:heartbeat:Dummy --group site --disabled
relevo resource create db ocf:heartbeat:Dummy --group site
relevo resource create spare ocf:pacemaker:Dummy fake=true --disabled
relevo resource create everywhere ocf:pacemaker:Dummy clone
relevo constraint colocation add site with VIP
relevo constraint order VIP then site
relevo constraint location spare rule score=50 '#uname' eq {TWO}
relevo resource enable web
relevo stonith create power fence_lab --disabled
relevo stonith level add 1 {TWO} power
relevo node attribute {ONE} rack=1
relevo node utilization {ONE} cpu=4
relevo property set batch-limit=10
relevo tag create front VIP web
relevo alert create path=/bin/true id=notify
relevo alert recipient add notify value=admin@example.org id=first
relevo acl role create reader description=Reads read xpath /cib
relevo acl user create monitor reader
relevo metrics enable
"""
REFUSED = f"""
relevo no-such-command
relevo status --no-such-option
relevo resource create web ocf:heartbeat:Dummy
relevo resource create twin ocf:heartbeat:IPaddr2 ip={VIP}
relevo resource create other ocf:heartbeat:NoSuchAgent
relevo resource update web no_such_parameter=1
relevo resource restart spare
relevo resource move web no-such-node
relevo resource delete missing
relevo constraint delete missing
relevo node standby no-such-node
relevo property set no-such-property=1
relevo property set batch-limit=many
relevo property unset cluster-delay
relevo stonith fence no-such-node
relevo explain missing
relevo apply /no/such/file
relevo token revoke missing
relevo service status missing
relevo health missing
relevo cluster stop no-such-node
pcs cluster stop no-such-node
pcs resource config missing
pcs quorum device status
crm resource status missing
crm_resource --locate -r missing
crm_attribute -n missing -G
cibadmin -Q --xpath //missing
"""
JSON_COMMANDS = f"""
relevo status --json
relevo status resources --json
relevo status nodes --json
relevo status failover --json
relevo vip --json
relevo service list --json
relevo stonith status --json
relevo stonith history --json
relevo fencing status --json
relevo explain web --json
relevo explain spare --json
relevo simulate --standby {ONE} --json
relevo simulate --kill {ONE} --json
relevo token list --json
relevo metrics status --json
relevo resource config --output-format json
relevo resource defaults --output-format json
relevo resource op defaults --output-format json
relevo stonith config --output-format json
relevo stonith level --output-format json
relevo constraint --output-format json
relevo property --output-format json
relevo property describe --output-format json
relevo node attribute --output-format json
relevo alert --output-format json
relevo tag --output-format json
"""
# The values of these depend on timing or on the machine.
JSON_SHAPE_COMMANDS = """
relevo cluster status --json
relevo history --changes --json
relevo doctor --json --only hosts.version
"""
XML_COMMANDS = """
crm_mon --output-as=xml --inactive
cibadmin -Q -o configuration
stonith_admin --list-registered --output-as=xml
"""
TEXT_COMMANDS = f"""
relevo export
relevo resource config --output-format cmd
relevo constraint --output-format cmd
relevo property --output-format cmd
pcs resource status
pcs constraint --full
pcs status nodes
crm configure show type:primitive type:group type:clone type:location type:colocation type:order
crm_resource --locate -r web
crm_resource --list-raw
crm_attribute -N {ONE} -n rack -G
crm_node -l
crm_verify -L
relevo health web
"""
ROUTES = "about me state constraints properties fencing alerts services roles tokens config explain/web explain/missing resource/web " \
         "resource/missing agents/ocf:heartbeat:IPaddr2 agents/ocf:heartbeat:NoSuchAgent events?limit=none no-such-route"
SHAPE_ROUTES = "hosts doctor?only=hosts.version"
CHANGES: list[dict[str, Any]] = [
    {"do": "standby", "node": ONE}, {"do": "standby", "node": "no-such-node"}, {"do": "maintenance", "node": TWO},
    {"do": "move", "resource": "site", "node": TWO}, {"do": "ban", "resource": "VIP", "node": ONE},
    {"do": "restart", "resource": "web"}, {"do": "restart", "resource": "spare"}, {"do": "cleanup"},
    {"do": "enable", "resource": "spare"}, {"do": "disable", "resource": "VIP"}, {"do": "delete", "resource": "db"},
    {"do": "create", "id": "web", "agent": "ocf:heartbeat:Dummy"},
    {"do": "create", "id": "twin", "agent": "ocf:heartbeat:IPaddr2", "parameters": {"ip": VIP}},
    {"do": "update", "resource": "VIP", "parameters": {"ip": "none"}}, {"do": "apart", "resource": "site", "other": "VIP"},
    {"do": "after", "resource": "VIP", "other": "site"}, {"do": "clone", "resource": "spare"},
    {"do": "property", "name": "batch-limit", "value": "many"}, {"do": "cluster_maintenance"}, {"do": "fence", "node": TWO},
    {"do": "alert_delete", "id": "notify"}, {"do": "undo"}, {"do": "no_such_change"}, {"do": "move"},
]


class Recorder:
    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.facts: set[str] = set()

    def add(self, source: str, found: Iterable[str]) -> None:
        # The numbers of the clone's instances depend on which node has joined first.
        self.facts |= {re.sub(r"everywhere:\d", "everywhere:N", f"{source}: {fact}") for fact in found}

    def outputs(self, commands: str, stage: str = "") -> Iterable[tuple[str, str]]:
        """Runs each line and records its exit status. Returns the source and the output of each."""
        outputs = []
        for line in commands.strip().splitlines():
            done = run(RELEVO, "lab", "exec", "--name", self.lab.name, "nodo1", "--", *shlex.split(line), check=False)
            self.add(stage + line, [f"exit status {done.returncode}"])
            outputs.append((stage + line, done.stdout))
        return outputs

    def settle(self) -> None:
        self.lab.sh("nodo1", "crm_resource", "--wait")

    def json_commands(self, commands: str, stage: str = "", has_values: bool = True) -> None:
        for source, output in self.outputs(commands, stage):
            assert output.startswith(("{", "[")), f"{source} has printed no JSON: {output}"
            self.add(source, facts.of_json(json.loads(output), has_values=has_values))

    def request(self, token: str, route: str, body: Any = None, has_values: bool = True) -> Any:
        """Records a request to the API of the first node. Returns the JSON body, or None."""
        data = [] if body is None else ["--data-raw", json.dumps(body)]
        text = self.lab.sh("nodo1", "curl", "-sk", "--max-time", "60", "-w", "\n%{http_code} %{content_type}",
                           "-H", f"Authorization: Bearer {token}", *data, f"https://127.0.0.1:2224/relevo/v1/{route}")
        text, _, status = text.rpartition("\n")
        source = f"GET {route}" if body is None else f"POST {route} {' '.join(str(body[key]) for key in body if key != 'digest')}"
        answer = json.loads(text) if "json" in status else None
        self.add(source, [f"status {status}", *(facts.of_lines(text) if answer is None else facts.of_json(answer, has_values=has_values))])
        return answer

    def api(self, admin: str, viewer: str) -> None:
        for route in ROUTES.split():
            self.request(admin, route)
        for route in SHAPE_ROUTES.split():
            self.request(admin, route, has_values=False)
        for change in CHANGES:
            self.request(admin, "plan", change)
        self.request(admin, "cluster/stop/plan", {"nodes": [ONE]})
        self.request(viewer, "apply", {"do": "standby", "node": TWO})
        self.request("relevo_invalid", "latency")
        change = {"do": "property", "name": "batch-limit", "value": "20"}
        self.request(admin, "apply", change | {"value": "30", "digest": "outdated"})
        self.request(admin, "apply?wait=25", change | {"digest": self.request(admin, "plan", change)["digest"]})

    def metrics(self) -> None:
        scrape = wait_until("metrics", lambda: self.lab.sh("nodo1", "curl", "-sf", "http://127.0.0.1:9664/metrics", check=False))
        self.add("metrics", facts.of_metrics(scrape))


def record() -> None:
    with Lab(nodes=2, vip=f"{VIP}/16") as lab:
        lab.wait_one_owner()
        wait_for_hosts(lab)
        recorder = Recorder(lab)
        for line in SETUP.strip().splitlines():
            recorder.outputs(line)
            recorder.settle()
        admin, viewer = (lab.sh("nodo1", "relevo", "token", "create", role, "--role", role).strip() for role in ("admin", "viewer"))
        recorder.outputs(REFUSED, "refused: ")
        recorder.settle()
        recorder.json_commands(JSON_COMMANDS)
        recorder.json_commands(JSON_SHAPE_COMMANDS, has_values=False)
        for source, output in recorder.outputs(XML_COMMANDS):
            recorder.add(source, facts.of_xml(ET.fromstring(output)))
        for source, output in recorder.outputs(TEXT_COMMANDS):
            recorder.add(source, facts.of_lines(output))
        recorder.metrics()
        recorder.api(admin, viewer)
        recorder.outputs("relevo acl role create blank description=\npcs acl role create refused description=")

        recorder.outputs(f"relevo node standby {ONE} --wait\nrelevo cluster stop {TWO} --force")
        recorder.settle()
        recorder.json_commands("relevo status --json\nrelevo explain web --json", "degraded: ")
        recorder.outputs("relevo health web\nrelevo cluster stop --force", "degraded: ")
        recorder.outputs("relevo status\nrelevo export\nrelevo health\npcs status\npcs cluster status\ncrm_mon -1\ncibadmin -Q", "stopped: ")
    Path(sys.argv[1]).write_text(json.dumps(sorted(recorder.facts)), encoding="utf-8")


main(record)
