"""Takes a cluster of two nodes through common commands and requests, and writes their facts to a file. interfaces.py runs it.

usage: recorder.py resources|services TREE FILE    TREE has the programs; for `resources`, RELEVO_BIN must name them too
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
from releases import switch_programs, today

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

# The scenario `services`
SECOND_VIP = "172.31.0.101"
SERVICE_JSON_COMMANDS = """
relevo service list --json
relevo vip --json
relevo status resources --json
relevo resource config --output-format json
relevo constraint --output-format json
"""
SERVICE_REFUSED = f"""
relevo service add no-such-unit --vip {VIP}
relevo service add app --vip {VIP} --tcp many
relevo service remove missing
relevo vip check {VIP} 'no-such-kind x'
relevo vip prefer {VIP} no-such-node
"""
# Release 0.4.0 refused these command lines of 0.3.0, or gave them another meaning.
OLD_COMMAND_LINES = f"""
relevo doctor --only takeover
relevo resource create batch ocf:heartbeat:Delay startdelay=0 stopdelay=0 mondelay=0 --wait
relevo resource create other ocf:heartbeat:Dummy --wait
relevo constraint location other rule score=-INFINITY defined drain
relevo resource move batch --strict
relevo resource disable batch --safe
relevo history -n 2 -n 3
relevo vip add {SECOND_VIP} --prefer {ONE} --prefer {TWO}
relevo vip check {VIP} 'file /run/preferred'
relevo vip check {VIP} 'process nginx'
"""
# The commands and routes that release 0.4.0 has added.
RUN_FILE = "relevo: 1\nnodes: {nodo1: 172.31.0.11, nodo2: 172.31.0.12}\naddresses: [{address: 172.31.0.102/16}]\n"
COMMANDS_OF_0_4 = f"""
relevo service update app --add-check 'process python3' --stop-timeout 40s --plan
relevo service update app --add-check 'process python3' --stop-timeout 40s
relevo service move app {TWO} --plan
relevo service move app {TWO}
relevo service restart app
relevo service stop app
relevo service restart app
relevo service start app
relevo service logs app -n 1
relevo service override app
relevo service override app --end
relevo service release
relevo service update missing --tcp 1
relevo service move app no-such-node
relevo drill missing --kind trial
relevo cluster update --run true --plan
relevo cluster update --status
relevo quorum witness status
relevo quorum witness test
relevo quorum witness remove
relevo quorum witness add directory /no/such/directory
relevo run --config /no/such/file --check
relevo run --config /etc/run/run.yaml --check
"""
REQUESTS_OF_0_4: list[tuple[str, dict[str, Any]]] = [
    *((f"services/{action}/plan", {"service": "app"}) for action in ("move", "restart", "stop", "start")),
    ("services/update/plan", {"service": "app", "checks": ["tcp 8000"]}), ("services/update", {"service": "app", "checks": ["tcp 8000"]}),
    ("services/move", {"service": "app", "node": ONE}), *((f"services/{action}", {"service": "app"}) for action in ("restart", "stop", "start")),
    ("services/move", {"service": "missing"}), ("services/update", {"service": "app", "tcp": 1}),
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

    def settled_outputs(self, commands: str) -> None:
        for line in commands.strip().splitlines():
            self.outputs(line)
            self.settle()

    def configuration(self, stage: str) -> None:
        self.settle()
        self.json_commands(SERVICE_JSON_COMMANDS, stage)
        for source, output in self.outputs("relevo export", stage):
            self.add(source, facts.of_lines(output))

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


def record_resources() -> set[str]:
    with Lab(nodes=2, vip=f"{VIP}/16") as lab:
        lab.wait_one_owner()
        wait_for_hosts(lab)
        recorder = Recorder(lab)
        recorder.settled_outputs(SETUP)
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
    return recorder.facts


def record_additions_of_0_4(recorder: Recorder, token: str) -> None:
    recorder.lab.sh("nodo1", "sh", "-ec", f"umask 077; mkdir /etc/run; echo '{RUN_FILE}' > /etc/run/run.yaml; head -c 256 /dev/urandom > /etc/run/authkey")
    recorder.settled_outputs(COMMANDS_OF_0_4)
    recorder.configuration("updated: ")
    recorder.json_commands("relevo vip list --json", "updated: ")
    recorder.json_commands("relevo drill app --kind trial --json", has_values=False)
    for route, body in REQUESTS_OF_0_4:
        recorder.request(token, route, body)
        recorder.settle()
    recorder.request(token, "services/logs/app?lines=1", has_values=False)


def record_services(tree: str) -> set[str]:
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        recorder = Recorder(lab)
        for node in lab.nodes():
            if tree != today():
                switch_programs(lab, node, tree)
            lab.sh(node, "sh", "-ec", f"""mkdir -p /var/www/html; echo ok > /var/www/html/index.html
                echo '# Installed on {node}, number {lab.nodes().index(node)}' >> /etc/nginx/nginx.conf
                printf '[Service]\\nExecStart=/usr/bin/python3 -m http.server\\n' > /etc/systemd/system/app.service; systemctl daemon-reload""")
        lab.sh("nodo2", "sh", "-c", lab.sh("nodo1", "sh", "-c", f"relevo vip add {VIP} | grep '^relevo vip join'"))
        wait_for_hosts(lab)
        token = lab.sh("nodo1", "relevo", "token", "create", "admin", "--role", "admin").strip()
        recorder.settled_outputs(f"relevo service add nginx --vip {VIP} --http / --plan\nrelevo service add nginx --vip {VIP} --http /")
        recorder.outputs(SERVICE_REFUSED, "refused: ")
        recorder.configuration("")
        recorder.request(token, "services")
        recorder.request(token, "services/remove/plan", {"service": "nginx"})

        recorder.settled_outputs(OLD_COMMAND_LINES)
        recorder.json_commands("relevo vip --json", "with a check: ")
        recorder.settled_outputs(f"relevo vip check {VIP} none\nrelevo vip remove {SECOND_VIP}\nrelevo resource delete batch\nrelevo resource delete other")
        recorder.add("without a check", [f"the service has its HTTP check: {'url_path=/' in lab.sh('nodo1', 'relevo', 'resource', 'config')}"])
        recorder.settled_outputs("relevo service remove nginx")

        for route in ("services/plan", "services"):
            recorder.request(token, route, {"unit": "app", "vip": VIP, "tcp": "8000"})
        recorder.configuration("added through the API: ")
        if " 0.3." not in lab.sh("nodo1", "relevo", "--version"):
            record_additions_of_0_4(recorder, token)
        recorder.request(token, "services/remove", {"service": "app"})
    return recorder.facts


def record() -> None:
    scenario, tree, path = sys.argv[1:]
    found = record_services(tree) if scenario == "services" else record_resources()
    Path(path).write_text(json.dumps(sorted(found)), encoding="utf-8")


main(record)
