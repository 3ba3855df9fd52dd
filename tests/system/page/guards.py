"""What keeps others out of the page's server, asked with curl: numbers 2, 7, 9, 11 and 12 of its specification.

The addresses, and who may ask them, are taken from docs/guide/http-api.md.
"""
import json
import os
import re
import subprocess
import sys
import time

import api_schema
from kit import VIP, Client, Login, changes, cluster, routes_of_the_guide
from labkit import Lab, expect, main, wait_until

ROLES = ["none", "viewer", "operating", "admin"]
ONE = "172.31.0.11"  # nodo1's own address
POLICY = ("default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'none'; "
          "base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'")
COMMON = {"Content-Security-Policy": POLICY, "X-Content-Type-Options": "nosniff", "Referrer-Policy": "no-referrer",
          "Cache-Control": "no-store"}

# Connections that send a byte a second, and one that says nothing at all, until the server has closed the last of them.
SLOW = """
import socket, ssl, sys, time
context = ssl._create_unverified_context()
silent = socket.create_connection((sys.argv[1], 2224), 60)
taken = []
for _ in range(250):
    try:
        taken.append(context.wrap_socket(socket.create_connection((sys.argv[1], 2224), 10)))
    except OSError:
        pass
def is_open(connection):
    connection.setblocking(False)
    try:
        connection.recv(1)
    except OSError as error:
        return isinstance(error, ssl.SSLWantReadError)
    return False
# On a busy machine the first connections reach their time limit during the loop, and make room for later ones.
print(sum(map(is_open, taken)), flush=True)
while taken:
    time.sleep(1)
    for one in list(taken):
        try:
            one.send(b"x")
        except OSError:
            taken.remove(one)
silent.recv(1)
"""


def check_headers(client, login):
    for name, answer in {"page": client.ask("/manage"), "data": client.api("me", login=login), "error": client.api("me"),
                         "404": client.ask("/nothing")}.items():
        headers = dict(answer.headers)
        kind, length = headers.pop("Content-Type"), headers.pop("content-length")
        expect(headers == COMMON and kind and length, f"9: the headers of {name}, and no others {'' if headers == COMMON else headers}")
    answer = client.api("login", {"user": "olga", "password": "olgaolga"})
    cookie = dict(answer.headers)["Set-Cookie"]
    expect(re.fullmatch(r"__Host-relevo=[\w-]+; Secure; HttpOnly; SameSite=Strict; Path=/", cookie), "9: the cookie's attributes")


def check_keys(lab, client, login, routes):
    before = changes(lab)
    order = {"do": "standby", "node": "nodo1"}
    order["digest"] = json.loads(client.api("plan", order, login).body)["digest"]
    expect(client.api("apply", order, login, X_Relevo_Key=None).status == 401, "7: a cookie without the page's key: 401")
    expect(client.api("apply", order, login, Origin=f"https://{VIP}").status == 403, "7: from another port of the same address: 403")
    expect(client.api("apply", order, login, Sec_Fetch_Site="same-site").status == 403, "7: from another page of the same site: 403")
    changing = [path for method, path in routes if method == "POST" and ("GET", path) not in routes]
    wrong = [path for path in changing if client.api(path, login=login).status != 405]
    expect(len(changing) > 5 and not wrong, f"7: GET on each of {len(changing)} changing addresses: 405 {wrong or ''}")
    expect(changes(lab) == before, "7: the configuration is as it was")


def check_text(lab, client, login):
    """For people and scripts that know crm_mon. The time is another one."""
    def without_time(text):
        return re.sub(r"Last updated: .*", "", text).strip()

    text = client.api("state", login=login, Accept="text/plain").body
    shown = lab.sh("nodo1", "crm_mon", "-1")
    expect("VIP" in text and without_time(text) == without_time(shown), f"the state as text is what 'crm_mon -1' prints {'' if without_time(text) == without_time(shown) else [text, shown]}")


def check_roles(lab, client, admin, routes):
    source = {(method, path.format(name="NAME" if path.startswith(("agents", "services")) else "ID")): operation["x-role"]
              for (method, path), operation in api_schema.operations().items()}
    expect(source == routes, f"11: the guide has each address with its role {sorted(set(source.items()) ^ set(routes.items())) or ''}")
    expect(client.api("roles", {"user": "vera", "role": "viewer"}, admin).status == 200, "an admin lets somebody look")
    logins = {"none": None, "viewer": client.log_in("vera", "veravera"), "operating": client.log_in("olga", "olgaolga"), "admin": admin}
    before, wrong = changes(lab), []
    bodies = {"apply": {"do": "standby", "node": "nodo1", "digest": "none"}, "cluster/start": {"nodes": ["nowhere"]}, "cluster/stop": {"nodes": ["nowhere"]}}
    for (method, path), least in routes.items():
        for role, login in logins.items():
            if path == "logout" and login:
                continue
            body = bodies.get(path, {}) if method != "GET" else None
            answer = client.api(path.replace("ID", "VIP").replace("NAME", "ocf:heartbeat:IPaddr2"), body, login, method=method)
            about = "no_session" if role == "none" else "role"
            is_refused = f'"id":"{about}"' in answer.body and answer.status == (401 if role == "none" else 403)
            if is_refused != (ROLES.index(role) < ROLES.index(least)):
                wrong.append(f"{method} {path} as {role}: {answer.status} {answer.body[:200]}")
    expect(not wrong and changes(lab) == before, f"11: {len(routes)} addresses as each of {len(ROLES)} roles {wrong or ''}")
    return logins["operating"]


def check_guessed_secret(lab: Lab, client: Client, admin: Login) -> None:
    lab.sh("nodo1", "pcs", "resource", "create", "db", "ocf:pacemaker:Dummy", "passwd=sesame", "fake=user=u,password=sesame")
    viewer = client.log_in("vera", "veravera")

    def plan(login: Login, name: str, value: str) -> tuple[int, str]:
        answer = client.api("plan", {"do": "update", "resource": "db", "parameters": {name: value}}, login)
        return answer.status, answer.body

    wait_until("the web UI knows the resource", lambda: plan(admin, "passwd", "other")[0] == 200)
    for name, prefix in (("passwd", ""), ("fake", "user=u,password=")):
        right, wrong = plan(viewer, name, prefix + "sesame"), plan(viewer, name, prefix + "other")
        expect(right == wrong and right[0] == 403, f"a viewer gets the same answer for a right and a wrong guess of '{name}'")
    expect(plan(viewer, "op_sleep", "1")[0] == 200, "a viewer can preview a change of another parameter")


def check_password_in_exit_reason(lab: Lab, client: Client, login: Login) -> None:
    script = '#!/bin/sh\ncase $1 in start) echo "cannot mount with password=sesame" >&2; exit 1 ;; status) exit 3 ;; esac'
    for node in lab.nodes():
        lab.sh(node, "sh", "-ec", 'echo "$0" > /etc/init.d/share; chmod +x /etc/init.d/share', script)
    lab.sh("nodo1", "sh", "-ec", "pcs resource create share lsb:share; crm_resource --wait")
    wait_until("the web UI shows the failed start", lambda: "cannot mount" in client.api("state", login=login).body)
    views = {"the state": client.api("state", login=login).body,
             "the state as text": client.api("state", login=login, Accept="text/plain").body,
             "the explanation": client.api("explain/share", login=login).body,
             "the cluster report": lab.sh("nodo1", "sh", "-ec", "cd /tmp; pcs cluster report share; tar -xjOf share.tar.bz2")}
    for name, text in views.items():
        leaks = re.findall(".{0,80}sesame", text)
        expect("share" in text and not leaks, f"{name} hides a password in an agent's exit reason {leaks or ''}")
    lab.sh("nodo1", "pcs", "resource", "delete", "share")


def warnings_of(client: Client, login: Login, order: dict[str, str]) -> str:
    return json.dumps(json.loads(client.api("plan", order, login).body).get("warnings"))


def check_undo_warning(lab: Lab, client: Client, login: Login) -> None:
    lab.sh("nodo1", "pcs", "resource", "create", "newest", "ocf:pacemaker:Dummy")
    wait_until("the preview of an undo names the resource that it deletes", lambda: "This deletes newest" in warnings_of(client, login, {"do": "undo"}), 10)


def check_enabled_unit_warning(lab: Lab, client: Client, login: Login) -> None:
    for node in lab.nodes():
        lab.sh(node, "sh", "-ec", """mkdir -p /etc/systemd/system/multi-user.target.wants; cd /etc/systemd/system
            printf '[Service]\\nExecStart=/bin/true\\n' | tee enabled.service > disabled.service
            ln -s ../enabled.service multi-user.target.wants/""")
    enabled, disabled = (warnings_of(client, login, {"do": "create", "id": "shop", "agent": f"systemd:{unit}"}) for unit in ("enabled", "disabled"))
    expect("systemctl disable enabled.service" in enabled and disabled == "[]", f"the preview of a new resource warns if its unit is enabled {enabled} {disabled}")


def check_accounts(lab, client, login):
    for node in lab.nodes():
        lab.sh(node, "usermod", "--expiredate", "1", "olga")
    wait_until("who has a session, but no account in order, to be out", lambda: client.api("me", login=login).status == 401)
    expect(client.api("login", {"user": "olga", "password": "olgaolga"}).status == 401, "an expired account is out, with a session and without")


def check_guesses(client):
    """However a refusal comes about, it takes as long. Load makes it longer, and nothing makes it shorter."""
    taken, answers = {}, set()
    for name in ("olga", "nobody-of-that-name"):
        begun = time.monotonic()
        answers.add(client.api("login", {"user": name, "password": "wrong"}).body)
        taken[name] = time.monotonic() - begun
    expect(len(answers) == 1 and min(taken.values()) >= 1, f"a wrong password and an unknown name sound alike, and neither is refused at once {taken}")


def check_certificate(lab):
    """The hosts' and the cluster's own addresses stand in it anyway; other names have to be asked for."""
    def code(certificate, host):
        ask = f"curl -s --cacert web.crt --resolve www.example.com:2224:{VIP} -o /dev/null -w '%{{http_code}}' https://{host}:2224/manage"
        return lab.sh("client", "sh", "-c", f"cd $(mktemp -d); echo '{certificate}' > web.crt; {ask}", check=False)

    shown = lab.sh("nodo1", "relevo", "host", "certificate")
    expect("BEGIN CERTIFICATE" in shown and code(shown, "www.example.com") == "000", "a certificate without a name is not taken for it")
    made = lab.sh("nodo2", "relevo", "host", "certificate", "new", "www.example.com")
    wait_until("the new certificate, on whichever host has the address", lambda: code(made, VIP) == "200")
    expect(code(made, "www.example.com") == "200" and lab.sh("nodo1", "relevo", "host", "certificate") == made,
           "a new certificate is shown by all hosts, and curl takes it without -k for the cluster's address and the name that was asked for")


def check_logout(lab, client, login):
    hosts = [VIP, *(f"172.31.0.1{number}" for number in range(1, lab.count + 1))]
    expect(all(client.api("me", login=login, to=host).status == 200 for host in hosts), "2: a login holds on every node")
    client.api("logout", {}, login)
    wait_until("2: the old cookie and key to be refused on every node", lambda: all(client.api("me", login=login, to=host).status == 401 for host in hosts))


def memory(lab, node):
    """What the daemon's processes use together. Unit: MiB."""
    total = 0
    for entry in filter(str.isdigit, os.listdir("/proc")):
        try:
            with open(f"/proc/{entry}/cmdline", "rb") as file:
                is_it = file.read().split(b"\0")[0].endswith(b"relevo-hostd")
            if is_it and lab.in_namespace(entry, node):
                with open(f"/proc/{entry}/smaps_rollup", encoding="ascii") as file:
                    total += int(re.search(r"Pss:\s+(\d+)", file.read()).group(1))
        except OSError:
            continue
    return total / 1024


def check_lost_clients(lab, client, login):
    """A status page on a bad network comes back again and again, and its former connections never say that they are gone."""
    device = lab.sh("client", "sh", "-c", "ip -o -4 addr show | awk '/172.31/ {print $2; exit}'").strip()
    lab.sh("client", "ip", "addr", "add", "172.31.9.9/16", "dev", device)
    words = [word for name, value in (("Cookie", login.cookie), ("X-Relevo-Key", login.key)) for word in ("-H", f"{name}: {value}")]
    pages = [subprocess.Popen([*client.words, "--max-time", "300", "--interface", "172.31.9.9", *words, f"https://{VIP}:2224/relevo/v1/live"],
                              stdout=subprocess.PIPE) for _ in range(8)]
    try:
        expect(all(b" 200 " in page.stdout.readline() for page in pages) and client.api("live", login=login).status == 429, "a user has 8 pages open, and no more")
        lab.sh("client", "ip", "addr", "del", "172.31.9.9/16", "dev", device)
        wait_until("the lost ones to make room", lambda: client.api("live", login=login).status == 200, 60, 1)
    finally:
        for page in pages:
            page.kill()
            page.wait()
    for page in pages:
        api_schema.validate_stream(page.stdout.read().decode(errors="replace").partition("\r\n\r\n")[2])


def check_slow_clients(lab, key):
    near = Client(lab, key, "nodo2")
    login = near.log_in(to=ONE)
    slow = subprocess.Popen(["ip", "netns", "exec", f"{lab.name}-client", sys.executable, "-c", SLOW, ONE], stdout=subprocess.PIPE, text=True)
    try:
        taken = int(slow.stdout.readline())
        begun = time.monotonic()
        expect(near.api("state", login=login, to=ONE).status == 200, f"12: {taken} of 250 slow connections are taken, and others are served")
        used = memory(lab, "nodo1")
        print(f"     answer after {(time.monotonic() - begun) * 1000:.0f} ms, memory {used:.1f} MiB")
        expect(0 < taken <= 32 and used < 64, "12: one address gets 32 of them, and the daemon stays small")
        slow.wait(60)
        expect(slow.returncode == 0, "12: all of them are closed")
    finally:
        slow.kill()
        slow.wait()


def guards():
    with cluster("curl") as (lab, key):
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", "useradd -M -G haclient olga; useradd -M vera; printf 'olga:olgaolga\\nvera:veravera\\n' | chpasswd")
        client, routes = Client(lab, key), routes_of_the_guide()
        login = client.log_in()
        print(f"     memory at rest: {memory(lab, 'nodo2'):.1f} MiB")
        check_headers(client, login)
        check_guesses(client)
        check_text(lab, client, login)
        check_keys(lab, client, login, routes)
        check_accounts(lab, client, check_roles(lab, client, login, routes))
        check_password_in_exit_reason(lab, client, login)
        check_guessed_secret(lab, client, login)
        check_undo_warning(lab, client, login)
        check_enabled_unit_warning(lab, client, login)
        check_lost_clients(lab, client, login)
        check_logout(lab, client, login)
        check_slow_clients(lab, key)
        check_certificate(lab)


main(guards)
