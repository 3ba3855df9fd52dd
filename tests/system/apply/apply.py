"""Tests `relevo apply` on a running cluster.

usage: apply.py changes|rollback|agents
"""
import json
import os
import pty
import select
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from labkit import RELEVO, Lab, expect, main, run, wait_until

Object = dict[str, object]
AS_NOBODY = ("env", "CIB_user=nobody")


def dummy(**params: object) -> Object:
    return {"agent": "ocf:heartbeat:Dummy", "params": params, "monitor": "10s"}


BROKEN = dummy(state="/proc/missing/state")  # the agent cannot create this file

# An agent that Relevo does not know. With config=broken it starts, and each monitor then fails after 2 s.
AGENT = """#!/bin/sh
state=/run/$OCF_RESOURCE_INSTANCE.state
case $1 in
meta-data) echo '<resource-agent name="own"><parameters><parameter name="config"/></parameters><actions/></resource-agent>' ;;
start)
  touch $state
  for place in "crm_attribute --lifetime forever --name started-on" "crm_attribute --type crm_config --name last-start" \\
      "crm_attribute --type crm_config --set-name own-set --name position"; do $place --update "$(date +%s%N)" || exit 1; done
  crm_resource --resource $OCF_RESOURCE_INSTANCE --utilization --set-parameter slots --parameter-value $$ ;;
stop) rm -f $state ;;
monitor) [ -e $state ] || exit 7; [ "$OCF_RESKEY_config" != broken ] || { sleep 2; exit 1; } ;;
esac
"""


def read_until(terminal: int, text: bytes) -> bytes:
    """Returns the output up to a text, or all of it after 60 s of silence. A terminal delivers its output in pieces."""
    output = b""
    while text not in output and select.select([terminal], [], [], 60)[0]:
        output += os.read(terminal, 4096)
    return output


class Cluster:
    def __init__(self, lab: Lab, directory: Path) -> None:
        self.lab, self.file, self.node = lab, directory / "cluster.json", "nodo1"
        self.sh("pcs", "property", "set", "stonith-enabled=false")

    def command(self, *words: object) -> list[str]:
        return [str(word) for word in (RELEVO, "lab", "exec", "--name", self.lab.name, self.node, "--", *words)]

    def sh(self, *words: object, code: int = 0) -> str:
        done = run(*self.command(*words), check=False, stdin=subprocess.DEVNULL)
        output = str(done.stdout + done.stderr)
        assert done.returncode == code, f"{words}: exit {done.returncode}\n{output}"
        return output

    def write(self, resources: Object, **sections: object) -> None:
        self.file.write_text(json.dumps({"relevo": 1, "resources": resources, **sections}), encoding="utf-8")

    def apply(self, *options: str, code: int = 0) -> str:
        return self.sh("relevo", "apply", self.file, *options, code=code)

    @contextmanager
    def applying(self, *options: str, until: bytes) -> Iterator[tuple["subprocess.Popen[bytes]", int]]:
        """Runs the command on a terminal until it prints a text. Yields the process and the terminal."""
        terminal, device = pty.openpty()
        command = self.command("relevo", "apply", self.file, *options)
        with subprocess.Popen(command, stdin=device, stdout=device, stderr=device, start_new_session=True) as process:
            try:
                output = read_until(terminal, until)
                assert until in output, output
                yield process, terminal
            finally:
                if process.poll() is None:
                    os.killpg(process.pid, signal.SIGKILL)
                os.close(terminal)
                os.close(device)

    def export(self) -> str:
        return self.sh("relevo", "export")

    def wait_running(self, resource: str) -> None:
        self.sh("crm_resource", "--wait")
        wait_until(f"{resource} runs", lambda: "is running on" in self.sh("crm_resource", "-W", "-r", resource), 60, 0.3)

    def wait_history(self, text: str) -> str:
        wait_until(f"the history has '{text}'", lambda: text in self.sh("relevo", "history", "-n", "200"), 60, 0.3)
        return self.sh("relevo", "history", "-n", "200")


def plan_and_drift(cluster: Cluster) -> None:
    empty = cluster.export()
    cluster.write({"disk": dummy(), "web": dummy(fake="1")}, groups={"site": ["disk", "web"]})
    expect("start web" in cluster.apply("--plan") and cluster.export() == empty, "--plan shows the starts and changes nothing")
    cluster.apply("-f", "", code=1)
    cluster.sh("pcs", "property", "set", "maintenance-mode=true")
    expect("maintenance mode" in cluster.apply("--rollback-after", "1m", code=1), "maintenance mode would prevent the test of a change")
    cluster.sh("pcs", "property", "unset", "maintenance-mode")
    expect(cluster.export() == empty, "the refused commands change nothing")
    cluster.apply("--wait")
    cluster.sh("pcs", "node", "standby", "nodo2.example.com")
    cluster.apply("--check")
    cluster.sh("pcs", "resource", "update", "web", "state=/run/web.state", "--wait")
    history = cluster.wait_history("/run/web.state")
    expect("relevo-apply" not in history + cluster.sh("pcs", "config"), "listings omit the record")
    drift = cluster.apply("--check", code=2)
    expect("web.params.state" in drift and "root@nodo1.example.com via pcs at 2" in drift, "--check shows what, who and when")
    refused = cluster.apply(code=1)
    expect("--yes" in refused and "downtime of web" in refused, "a restart needs --yes without a terminal")
    with cluster.applying(until=b"[y/N]") as (process, terminal):
        cluster.sh("pcs", "property", "set", "batch-limit=9")
        os.write(terminal, b"y\n")
        reason = b"has changed the configuration"
        code, output = process.wait(60), read_until(terminal, reason)
        expect(code == 1 and reason in output, f"a concurrent change aborts the apply: exit {code}, {output!r}")
    cluster.apply("--yes", "--wait")
    cluster.apply("--check")


def removal_and_secret(cluster: Cluster) -> None:
    before = cluster.export()
    secret = cluster.file.with_name("password")
    secret.write_bytes(b"first-value\r\n")
    cluster.write({"db": dummy(fake={"secret": {"file": "password"}})})
    output = cluster.apply("--yes", "--rollback-after", "1m")
    expect("Stopping disk, web" in output and "site" not in cluster.export(), "removed resources stop first")
    expect(cluster.sh("relevo", "secret", "get", "db", "fake") == "first-value\n", "the secret is stored")
    cluster.apply("--check")
    secret.write_bytes(b"second-value")
    output += cluster.apply("--check", code=2) + cluster.export() + cluster.sh("cibadmin", "-Q")
    expect("first-value" not in output and "second-value" not in output, "no output contains a secret")
    cluster.sh("relevo", "undo", "--yes")
    expect(cluster.export() == before, "one undo reverts the stop and the change")


def access_control(cluster: Cluster) -> None:
    permissions = [{"kind": "read", "xpath": "/cib"}, {"kind": "write", "reference": "web"},
                   {"kind": "write", "xpath": "//crm_config"}, {"kind": "deny", "reference": "vault"}]
    sections: Object = {"properties": {"enable-acl": "true"}, "acls": {"roles": {"team": permissions}, "users": {"nobody": ["team"]}}}
    cluster.write({"disk": dummy(), "web": dummy(), "vault": dummy(fake="old-hidden")}, **sections)
    cluster.apply("--yes", "--wait")
    cluster.write({"disk": dummy(), "web": dummy(), "vault": BROKEN}, **sections)
    with cluster.applying("--yes", "--rollback-after", "10m", until=b"Waiting"):
        expect("old-hidden" in cluster.sh("cibadmin", "-Q"), "the rollback record has the old value")
        expect("will be reverted at" in cluster.sh("relevo", "status"), "the status shows the pending rollback")
        visible = "".join(cluster.sh(*AS_NOBODY, *words.split()) for words in ("cibadmin -Q", "relevo export", "relevo history --json"))
        expect("old-hidden" not in visible, "a restricted user cannot read the record")
    cluster.sh("relevo", "apply", "--cancel-rollback")
    record = '<cluster_property_set id="relevo-apply-rollback-0"><nvpair id="x" name="x" value="x"/></cluster_property_set>'
    cluster.sh(*AS_NOBODY, "cibadmin", "-C", "-o", "crm_config", "-X", record, code=4)
    apply = (*AS_NOBODY, "relevo", "apply", cluster.file, "--yes")
    cluster.write({"web": dummy(fake="allowed")})
    expect("whole CIB" in cluster.sh(*apply, "--rollback-after", "1m", code=1), "a restricted user cannot start a rollback")
    cluster.sh(*apply)
    cluster.write({"web": dummy(fake="denied"), "disk": dummy(fake="denied")})
    cluster.sh(*apply, code=1)
    result = cluster.export()
    expect("allowed" in result and "denied" not in result and "/proc/missing" in result, "an apply obeys the ACLs")


def rollback(cluster: Cluster) -> None:
    cluster.write({"web": dummy(), "old": dummy()})
    cluster.apply("--wait")
    before = cluster.export()
    cluster.sh("pcs", "property", "set", "batch-limit=9")
    cluster.write({"web": BROKEN, "new": dummy()})
    expect("was rolled back" in cluster.apply("--yes", "--rollback-after", "3s", code=1), "a broken service is rolled back")
    cluster.wait_running("web")
    cluster.wait_running("old")
    cluster.sh("relevo", "undo", "--yes")
    expect(cluster.export() == before, "the next undo reverts the change before the apply")

    cluster.write({"web": BROKEN, "old": dummy()})
    with cluster.applying("--yes", "--rollback-after", "3s", until=b"Waiting"):
        pass
    cluster.sh("pcs", "property", "set", "batch-limit=7")
    wait_until("the rollback happens without the caller", lambda: "/proc/missing" not in cluster.export(), 60, 0.3)
    expect('batch-limit: "7"' in cluster.export(), "the rollback keeps a later change")
    cluster.wait_running("web")

    before = cluster.export()
    dc = cluster.node = cluster.sh("crmadmin", "-Dq").strip().split(".")[0]
    with cluster.applying("--yes", "--rollback-after", "5s", until=b"Waiting"):
        cluster.lab.lab("power-off", dc)
    cluster.node = next(node for node in cluster.lab.nodes() if node != dc)
    wait_until("the other nodes roll back after losing the caller's node", lambda: cluster.export() == before, 60, 0.3)
    cluster.wait_running("web")


def own_agent(config: str) -> Object:
    return {"app": {"agent": "ocf:test:own", "params": {"config": config}, "monitor": "10s"}}


def agent_values(cluster: Cluster) -> None:
    install = """mkdir -p /run/ocf/test; printf %s "$0" > /run/ocf/test/own; chmod 755 /run/ocf/test/own
        mount -t overlay overlay -o lowerdir=/run/ocf:/usr/lib/ocf/resource.d /usr/lib/ocf/resource.d"""
    for node in cluster.lab.nodes():
        cluster.lab.sh(node, "sh", "-ec", install, AGENT)
    cluster.write(own_agent("good"))
    cluster.apply("--wait")
    names = ("started-on", "last-start", "position", "slots")
    exported = cluster.export()
    expect(all(f'name="{name}"' in cluster.sh("cibadmin", "-Q") for name in names), "the agent has written its values")
    expect(not any(name in exported for name in names), "the export omits the values of an unknown agent")
    cluster.file.write_text(exported, encoding="utf-8")
    cluster.sh("pcs", "resource", "restart", "app")

    def values() -> list[str]:
        return [line for line in cluster.sh("cibadmin", "-Q").splitlines() if any(f'name="{name}"' in line for name in names)]

    before = values()
    cluster.apply("--check", "--prune")
    cluster.apply("--prune")
    expect(values() == before, "an apply keeps the values")
    expect("relevo-apply" not in cluster.sh("pcs", "config") + cluster.sh("relevo", "history"), "listings omit the record")


def failing_monitor(cluster: Cluster) -> None:
    cluster.write(own_agent("broken"))
    expect("was rolled back" in cluster.apply("--yes", "--rollback-after", "7s", code=1), "a service that passes no monitor is rolled back")
    expect("broken" not in cluster.export(), "the values that the agent has written since do not prevent the rollback")
    cluster.wait_running("app")
    cluster.write(own_agent("better"))
    cluster.apply("--yes", "--rollback-after", "2m")


def rename_and_json(cluster: Cluster) -> None:
    def report(*options: str, code: int = 0) -> Any:
        done = run(*cluster.command("relevo", "apply", cluster.file, "--json", *options), check=False, stdin=subprocess.DEVNULL)
        assert done.returncode == code, f"{options}: exit {done.returncode}\n{done.stdout}{done.stderr}"
        return json.loads(done.stdout)

    cluster.sh("pcs", "resource", "create", "disk", "ocf:heartbeat:Dummy", "state=/run/disk.state", "--group", "site", "--wait")
    expect(report("--check", code=2)["unlisted"] == ["site", "disk"], "--check reports the objects that were added by hand")
    cluster.file.write_text(cluster.export().replace("disk:", "data:").replace("[disk]", "[data]"), encoding="utf-8")
    plan = report("--plan")
    expect(plan["disruptive"] and not plan["applied"] and [action.split()[:2] for action in plan["actions"]] == [["stop", "disk"], ["start", "data"]],
           f"the plan replaces the renamed resource: {plan}")
    expect("--yes" in report(code=1)["errors"][0], "the JSON output has the error")
    expect(report("--yes")["applied"] and "is running on" in cluster.sh("crm_resource", "-W", "-r", "data"), "a renamed resource runs when the command exits")
    expect(not report("--check")["drift"], "the old resource is gone")
    cluster.sh("pcs", "resource", "meta", "data", "priority=1")
    cluster.wait_history("priority")
    difference = report("--check", code=2)["differences"][0]
    expect((difference["object"], difference["setting"], difference["last_change"]["client"]) == ("data", "priority", "pcs"), "a difference has its author")
    cluster.file.write_text(cluster.file.read_text(encoding="utf-8").replace("data", "lost").replace("/run/disk", "/proc/missing/disk"), encoding="utf-8")
    expect(report("--yes", code=1)["applied"], "the command fails if a renamed resource does not start")


def check() -> None:
    parts = {"changes": [plan_and_drift, removal_and_secret, access_control], "rollback": [rollback],
             "agents": [agent_values, failing_monitor, rename_and_json]}[sys.argv[1]]
    with tempfile.TemporaryDirectory(dir=Path(RELEVO).parent.parent) as directory, Lab(nodes=3) as lab:
        cluster = Cluster(lab, Path(directory))
        for part in parts:
            part(cluster)


main(check)
