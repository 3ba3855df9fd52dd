"""Tries every route of the OpenAPI document with every kind of caller. Whatever this file does not allow must be denied."""
import re
from pathlib import Path
from typing import Any

import api_schema
from api_caller import ONE, Caller, outcome, with_new_token, with_session, with_token
from kit import PASSWORD, Client, changes, cluster
from labkit import Lab, expect, main, wait_until


def routes(get: str = "", post: str = "", put: str = "") -> set[tuple[str, str]]:
    return {(method, path) for method, paths in (("GET", get), ("POST", post), ("PUT", put)) for path in paths.split()}


SERVICE_ACTIONS = [f"services/{action}" for action in ("move", "restart", "stop", "start")]
SERVICE_PLANS = [f"{path}/plan" for path in SERVICE_ACTIONS]
PUBLIC = routes("about openapi.json", "login")
OWN_SESSION = PUBLIC | routes("me", "me confirm logout")
FILTERED = routes("state live events placement explain/{name} resource/{name} constraints properties fencing alerts agents agents/{name} services",
                  "plan cluster/stop/plan services/remove/plan " + " ".join(SERVICE_PLANS))
VIEWER = OWN_SESSION | FILTERED | routes("doctor latency")
OPERATING = VIEWER | routes(post="apply " + " ".join(SERVICE_ACTIONS))
ADMIN = OPERATING | routes("config roles hosts tokens", "cluster/start cluster/stop roles hosts tokens tokens/revoke services services/plan services/remove", "config")
ADMIN |= routes("services/logs/{name}", "services/update services/update/plan")
ACL_ADMIN = OWN_SESSION | FILTERED | routes("config hosts", "apply services/remove " + " ".join(SERVICE_ACTIONS), "config")
SESSION_ONLY = routes(post="me confirm logout hosts tokens")
OPERATOR_CHANGES = set("standby unstandby maintenance unmaintenance move switchover ban clear cleanup enable disable restart cluster_maintenance cluster_unmaintenance".split())
PCSD_READS = {"check_auth", "check_host", "status", "get_quorum_info", "get_corosync_conf"}

# A body that changes nothing in the cluster, and the outcome for a caller who is allowed to send it.
REQUESTS: dict[str, tuple[Any, str]] = {
    "login": ({"user": "hacluster", "password": PASSWORD}, "200"),
    "confirm": ({"password": PASSWORD}, "200"),
    "plan": ({"do": "standby", "node": "nodo1"}, "200"),
    "apply": ({"do": "standby", "node": "nodo1", "digest": "none"}, "409 changed"),
    "config": ("unknown: key\n", "400 invalid"),
    "cluster/start": ({"nodes": ["nowhere"]}, "404 not_found"),
    "cluster/stop": ({"nodes": ["nowhere"]}, "404 not_found"),
    "cluster/stop/plan": ({"nodes": ["nodo1.example.com"]}, "200"),
    "services": ({"unit": "nginx"}, "400 invalid"),
    "services/plan": ({"unit": "nginx", "vip": "192.0.2.1", "everywhere": "yes"}, "400 invalid"),
    "services/remove": ({"service": "missing"}, "404 not_found"),
    "services/remove/plan": ({"service": "missing"}, "404 not_found"),
    "services/update": ({"service": "missing", "checks": ["command /bin/true", 1]}, "400 invalid"),
    "services/update/plan": ({"service": "missing", "gateway": ""}, "400 invalid"),
    **{path: ({"service": "missing"}, "404 not_found") for path in SERVICE_ACTIONS + SERVICE_PLANS},
    "roles": ({"user": "unused", "role": ""}, "200"),
    "tokens": ({"name": "unused", "role": "viewer"}, "200"),
    "tokens/revoke": ({"name": "missing"}, "404 not_found"),
}
# The ACLs deny this resource, whose ID also occurs in its parameter value.
DENIED = "payroll"


def set_up(lab: Lab) -> None:
    lab.sh("nodo1", "sh", "-ec", f"""
        for user in vera olga alice norights; do useradd -M -G haclient $user; echo $user:{PASSWORD} | chpasswd; done
        useradd -M stranger; echo stranger:{PASSWORD} | chpasswd
        echo 'compat-pcsd: yes' > /etc/relevo/hostd.conf
        pcs resource create shop ocf:pacemaker:Dummy
        pcs resource create {DENIED} ocf:pacemaker:Dummy fake={DENIED}-value
        pcs resource create worker systemd:worker meta relevo-service=worker --disabled --force
        pcs resource create worker-check ocf:relevo:healthcheck 'relevo_check=command /bin/true password=sesame' meta relevo-service=worker --disabled --force
        pcs acl role create shop-admin read xpath /cib write id shop deny id {DENIED} deny xpath //acls
        pcs acl user create alice shop-admin
        pcs acl user create vera shop-admin
        crm_resource --wait""")


def check_matrix(callers: dict[str, tuple[Caller, set[tuple[str, str]]]], hidden: str | None = None) -> None:
    wrong = []
    # The logout comes last. For each route, a valid token resets the rate limit that the revoked one would reach.
    for method, path in sorted(api_schema.operations(), key=lambda route: route[1] == "logout"):
        body, success = (None, "404 not_found" if "logs" in path else "200") if method == "GET" else REQUESTS.get(path, ({}, "200"))
        target = path.format(name="ocf:pacemaker:Dummy" if path.startswith("agents") else "shop")
        for name, (caller, allowed) in callers.items():
            if path == "login":
                caller = Caller(caller.client, caller.headers | {"Origin": f"https://{ONE}:2224"})
            answer = caller.send(target, body, method=method)
            refusals = {"401 no_session", "401 invalid_token"} if allowed == PUBLIC else {"403 role", "403 permission", "403 session_required"}
            if outcome(answer) not in ({success} if (method, path) in allowed else refusals) or (hidden and hidden in answer.body):
                wrong.append(f"{method} {path} as {name}: {answer.status} {answer.body[:400]}")
    expect(not wrong, f"{len(api_schema.operations())} routes allow exactly what is listed for: {', '.join(callers)} {wrong or ''}")


def check_change_roles(operator: Caller) -> None:
    allowed, documented = set(), set()
    for schema in api_schema.document()["components"]["schemas"]["Change"]["oneOf"]:
        change = {name: {"a": "b"} if name == "parameters" else "missing" for name in schema["required"]} | {"do": schema["title"]}
        if outcome(operator.send("apply", change)) != "403 role":
            allowed.add(schema["title"])
        if schema["x-role"] == "operating":
            documented.add(schema["title"])
    expect(allowed == documented == OPERATOR_CHANGES, "an operator can apply only the listed changes")


def check_roles(lab: Lab, client: Client) -> None:
    callers = {"no credential": (Caller(client, {}), PUBLIC), "revoked token": (with_new_token(lab, client, "old", "admin"), PUBLIC)}
    lab.sh("nodo1", "relevo", "token", "revoke", "old")
    for role, user, allowed in (("viewer", "vera", VIEWER), ("operating", "olga", OPERATING), ("admin", "hacluster", ADMIN)):
        callers[role] = with_session(client, user), allowed
        callers[f"{role} token"] = with_new_token(lab, client, role, role), allowed - SESSION_ONLY
    before = changes(lab)
    expect([role for role in ("viewer", "operating", "admin") if "sesame" in callers[role][0].send("services").body] == ["admin"],
           "only an admin sees the password in a health check")
    check_matrix(callers)
    check_change_roles(callers["operating token"][0])
    expect(client.api("login", {"user": "stranger", "password": PASSWORD}, to=ONE).status == 401, "an account without a role cannot log in")
    expect(changes(lab) == before, "the refused requests changed nothing")


def check_streams(lab: Lab, alice: Caller) -> None:
    with alice.live() as events:
        expect(any(DENIED in data for data in events), "without ACLs, the stream shows every resource")
        lab.sh("nodo1", "pcs", "acl", "enable")
        lab.sh("nodo1", "pcs", "resource", "update", DENIED, f"fake={DENIED}-later")
        expect(all(f"{DENIED}-later" not in data for data in events), "enabling ACLs closes an unfiltered stream")
    with alice.live() as events:
        received = next(events)
        lab.sh("nodo1", "sh", "-ec", f"pcs resource update {DENIED} fake={DENIED}-last; pcs resource meta shop visible=yes; crm_resource --wait")
        while "visible" not in received:
            received += next(events)
        leaks = re.findall(f".{{0,80}}{DENIED}", received)
        expect(not leaks, f"the new stream omits the denied resource and its history {leaks or ''}")


def check_acl_changes(lab: Lab, caller: Caller) -> None:
    before = changes(lab)
    for action, members in (("disable", {"resource": "VIP"}), ("cleanup", {"resource": "VIP"}), ("standby", {"node": "nodo2"}), ("fence_confirm", {"node": "nodo2"})):
        expect(outcome(caller.send("apply", caller.planned(action, **members))) == "403 permission", f"the ACLs refuse '{action}' despite the admin role")
    expect(outcome(caller.send("services/start", {"service": "worker"})) == "403 permission", "the ACLs apply to the actions on a service")
    expect(outcome(caller.send("config", "relevo: 1\nproperties: {enable-acl: false}\n", method="PUT")) == "403 permission", "the ACLs apply to PUT config")
    expect({caller.send(f"{path}/{DENIED}").status for path in ("resource", "explain")} == {404}, "a denied resource is not found")
    expect(DENIED not in caller.send("state", Accept="text/plain").body, "the text status omits the denied resource")
    expect(changes(lab) == before, "the refused requests changed nothing")
    caller.apply("meta", resource="shop", parameters={"priority": "7"})
    wait_until("the history has the change", lambda: caller.send("plan", {"do": "undo"}).status == 200)
    caller.apply("undo")
    expect(changes(lab) == before + 2 and DENIED in lab.sh("nodo1", "pcs", "resource", "config"), "a permitted change and its undo keep the denied resource")
    lab.sh("nodo1", "pcs", "resource", "meta", "VIP", f"priority={before}")
    wait_until("the undo of a read-only element is refused", lambda: outcome(caller.send("plan", {"do": "undo"})) == "403 permission")


def check_pcsd(client: Client) -> None:
    table = (Path(__file__).parents[3] / "cli/hostd/pcsd/routes.cpp").read_text()
    names = set(re.findall(r'\{"(\w+)", Operation::', table)) - {"auth"}
    tokens = {user: client.ask("/remote/auth", f"username={user}&password={PASSWORD}", to=ONE).body for user in ("alice", "hacluster")}
    for user, cookie, allowed in (("alice", f"token={tokens['alice']}", PCSD_READS), ("CIB_user", f"token={tokens['hacluster']};CIB_user=norights", {"check_auth"})):
        statuses = {name: client.ask(f"/remote/{name}", "", to=ONE, Cookie=cookie).status for name in names}
        expect(names > allowed and statuses == {name: 200 if name in allowed else 403 for name in names}, f"the ACLs of {user} apply to {len(names)} pcsd routes")


def check_token_follows_creator(lab: Lab, root: Caller, token: Caller) -> None:
    root.fetch("roles", {"user": "alice", "role": "viewer"})
    wait_until("a token loses the role that its creator has lost", lambda: token.fetch("me")["role"] == "viewer")
    with token.live() as events:
        next(events)
        lab.sh("nodo1", "usermod", "--lock", "alice")
        list(events)  # fails unless the server closes the stream
    expect(outcome(token.send("me")) == "401 invalid_token", "the token of a locked account is rejected")


def access() -> None:
    expect(set(api_schema.operations()) == ADMIN, "this test lists every route of the schema")
    with cluster("curl") as (lab, key):
        set_up(lab)
        client = Client(lab, key)
        root = with_new_token(lab, client, "root", "admin")
        for user, role in (("vera", "viewer"), ("alice", "admin"), ("norights", "admin")):
            root.fetch("roles", {"user": user, "role": role})
        check_roles(lab, client)
        alice = with_session(client, "alice")
        alice_token = with_token(client, alice.fetch("tokens", {"name": "alice", "role": "admin"})["token"])
        check_streams(lab, alice)
        for caller in (alice, alice_token):
            check_acl_changes(lab, caller)
        check_matrix({"ACL admin": (alice, ACL_ADMIN), "her token": (alice_token, ACL_ADMIN - SESSION_ONLY),
                      "ACL viewer": (with_session(client, "vera"), OWN_SESSION | FILTERED),
                      "admin without rights": (with_session(client, "norights"), OWN_SESSION)}, DENIED)
        check_pcsd(client)
        root.apply("disable", resource=DENIED)
        expect(DENIED in root.send("state").body, "ACLs do not restrict a token that root created")
        check_token_follows_creator(lab, root, alice_token)


main(access)
