"""Uses the HTTP API as a script does: tokens, waiting, idempotency keys, settings, and whole configurations."""
import json
import re
from concurrent.futures import ThreadPoolExecutor

from api_caller import ONE, TWO, Caller, outcome, with_new_token
from kit import Client, changes, cluster
from labkit import RELEVO, Lab, expect, main, run, wait_until


def nodes_of(lab: Lab, resource: str) -> list[str]:
    return re.findall(r"running on: (nodo\d)", lab.sh("nodo1", "crm_resource", "--locate", "-r", resource, check=False))


def check_tokens(lab: Lab, client: Client, admin: Caller) -> None:
    brief = with_new_token(lab, client, "brief", "viewer", "--expires", "1s")
    expect(admin.fetch("doctor?only=hosts.version")["findings"][0]["id"] == "hosts.version", "a request can select one check")
    lab.sh("nodo1", "sh", "-c", "! relevo token create unitless --role viewer --expires 90 && ! relevo token create lost --role viewer > /dev/full")
    wait_until("latency is sampled without a live stream", lambda: admin.fetch("latency")["links"])
    viewer = with_new_token(lab, client, "dashboard", "viewer")
    secret = str(viewer.headers["Authorization"]).split()[1]
    expect(re.fullmatch("relevo_[0-9a-f]{64}", secret), "the command prints only the token")
    expect(re.search(r"dashboard +viewer +\d.* never +root", lab.sh("nodo2", "relevo", "token", "list")), "another host lists the unused token")
    expect(viewer.fetch("me", to=TWO)["user"] == "token:dashboard", "another host accepts the token at once")
    wait_until("the last use is shared", lambda: any(token["name"] == "dashboard" and token["last_used"] for token in admin.fetch("tokens")["tokens"]))
    stored = lab.sh("nodo1", "sh", "-c", "grep -rhaE 'dashboard|relevo_' /var/lib/relevo* /var/log/relevo")
    expect("dashboard" in stored and secret not in stored, "the state and the logs do not contain the token")
    expect(outcome(viewer.send(f"state?access_token={secret}")) == "400 invalid", "a token in the URL is refused")
    with viewer.live(TWO) as events:
        next(events)
        lab.sh("nodo1", "relevo", "token", "revoke", "dashboard")
        expect(outcome(viewer.send("me", to=TWO)) == "401 invalid_token", "another host rejects a revoked token at once")
        list(events)  # fails unless the server closes the stream
    wait_until("the token expires", lambda: "expired" in lab.sh("nodo1", "relevo", "token", "list"))
    expect(outcome(brief.send("me")) == "401 invalid_token", "an expired token is rejected")
    wait_until("invalid tokens are rate-limited", lambda: brief.send("me").status == 429)
    expect(admin.send("me").status == 200, "a valid token from the same address still works")


def check_wait(lab: Lab, admin: Caller) -> None:
    admin.apply("create", id="web", agent="ocf:pacemaker:Dummy")
    (first,) = nodes_of(lab, "web")
    other = "nodo2" if first == "nodo1" else "nodo1"
    admin.apply("move", resource="web", node=other)
    expect(nodes_of(lab, "web") == [other] and not admin.fetch("constraints")["constraints"], "the wait covers a move and the removal of its constraint")
    admin.apply("restart", resource="web")
    expect(nodes_of(lab, "web") and "target-role" not in admin.fetch("resource/web")["xml"], "a restart leaves the resource running and unchanged")
    wait_until("the history has three starts", lambda: lab.sh("nodo1", "relevo", "history").count("web started") == 3)
    expect("token:deploy" in lab.sh("nodo1", "relevo", "history"), "the history names the token")
    script = ("#!/bin/sh\ncase $1 in start) until [ -e /run/proceed ]; do sleep 0.1; done; touch /run/slow ;;\n"
              "stop) rm -f /run/slow ;; status) [ -e /run/slow ] || exit 3 ;; esac")
    for node in lab.nodes():
        lab.sh(node, "sh", "-ec", 'echo "$0" > /etc/init.d/slow; chmod +x /etc/init.d/slow', script)
    expect(admin.send("apply?wait=1", admin.planned("create", id="slow", agent="lsb:slow")).status == 202, "a wait that expires gives 202")
    for node in lab.nodes():
        lab.sh(node, "touch", "/run/proceed")
    lab.sh("nodo1", "crm_resource", "--wait")


def check_idempotency(lab: Lab, admin: Caller) -> None:
    # Without an ID, each execution of this change would create another alert.
    change, before = admin.planned("alert_create", path="/bin/true", parameters={"password": "sesame"}), changes(lab)
    with ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda host: admin.send("apply", change, host, Idempotency_Key="first"), [ONE, TWO] * 2))
    answers.append(admin.send("apply", change, TWO, Idempotency_Key="first"))
    expect({(answer.status, answer.body) for answer in answers} == {(200, answers[0].body)}, "concurrent and later repetitions on both hosts get one result")
    expect(changes(lab) == before + 1 and sum("Idempotency-Replayed" in dict(answer.headers) for answer in answers) == 4, "the change was applied once")
    expect(outcome(admin.send("apply", change | {"path": "/bin/false"}, TWO, Idempotency_Key="first")) == "422 key_reused", "a key cannot be used for another request")


def check_settings(lab: Lab, admin: Caller) -> None:
    admin.apply("recipient_add", alert="alert", value="https://user:sesame@example.com/", id="hook")
    admin.apply("alert_update", id="alert", description="on call")
    listed = admin.send("alerts").body
    expect("on call" in listed and "hook" in listed and "sesame" not in listed, "alerts are listed without their passwords")
    admin.apply("recipient_delete", id="hook")
    admin.apply("alert_delete", id="alert")
    expect(admin.fetch("alerts") == {"alerts": []}, "an alert can be deleted")
    admin.apply("clone", resource="web")
    expect(len(nodes_of(lab, "web-clone")) == 2, "a clone runs on both nodes")
    admin.apply("unclone", resource="web-clone")
    admin.apply("prefer", resource="web", node="nodo1", score="5")
    expect([one["resources"] for one in admin.fetch("constraints")["constraints"]] == [["web"]], "a constraint is listed with its resource")
    admin.apply("cluster_maintenance")
    expect(admin.send("plan", {"do": "restart", "resource": "web"}).status == 400, "maintenance mode prevents a restart")
    admin.apply("cluster_unmaintenance")


def check_config(lab: Lab, admin: Caller) -> None:
    backup = admin.send("config")
    etag = dict(backup.headers)["ETag"]
    expect(backup.body == lab.sh("nodo1", "relevo", "export"), "GET config returns the output of 'relevo export'")
    expect(not admin.fetch("config?plan=1", backup.body, method="PUT", If_Match=etag)["changed"], "the exported configuration has no differences")
    admin.apply("create", id="extra", agent="ocf:pacemaker:Dummy")
    before = changes(lab)
    expect(outcome(admin.send("config?prune=1", backup.body, method="PUT", If_Match=etag)) == "412 changed", "a stale If-Match gives 412")
    for query in ("paln=1", "plan", "plan=0&plan=1"):
        expect(admin.send(f"config?prune=1&{query}", backup.body, method="PUT").status == 400, f"the query '{query}' is refused")
    from_file = "relevo: 1\nresources:\n  db: {agent: 'ocf:pacemaker:Dummy', params: {passwd: {secret: {file: /etc/hostname}}}}\n"
    expect(admin.send("config", from_file, method="PUT").status == 400, "a configuration cannot name a file on the server")
    plan = admin.fetch("config?prune=1&plan=1", backup.body, method="PUT")
    expect("extra" in str(plan["differences"]) and "extra" in str(plan["actions"]) and changes(lab) == before, "a plan shows the removal and changes nothing")
    result = admin.fetch("config?prune=1", backup.body, method="PUT", If_Match=plan["etag"])
    restored = admin.send("config")
    expect(restored.body == backup.body and dict(restored.headers)["ETag"] == result["etag"], "PUT config restores the backup")
    wait_until("the removed resource was stopped", lambda: "extra stopped" in lab.sh("nodo1", "relevo", "history"))


def automation() -> None:
    with cluster("curl") as (lab, key):
        client = Client(lab, key)
        admin = with_new_token(lab, client, "deploy", "admin")
        expect(admin.fetch("openapi.json") == json.loads(run(RELEVO, "api", "schema").stdout), "the server and the command have the same schema")
        lab.sh("nodo1", "sh", "-ec", "pcs resource defaults update resource-stickiness=100; crm_resource --wait")
        check_tokens(lab, client, admin)
        for check in (check_wait, check_idempotency, check_settings, check_config):
            check(lab, admin)


main(automation)
