"""What the tests of the page share: a cluster whose hosts know each other, and a client that asks as `curl` does."""
import base64
import collections
import contextlib
import json
import os
import re
import shutil
import subprocess
import sys

import api_schema
from labkit import VIP, Lab, wait_until

ADDRESS = f"https://{VIP}:2224"
OWN = "https://172.31.0.11:2224"  # the address of nodo1, which does not move
PASSWORD = "secreto"
GUIDE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../docs/guide/http-api.md")

Login = collections.namedtuple("Login", "cookie key")
Answer = collections.namedtuple("Answer", "status headers body")


def certificate_key(lab, address=VIP):
    """What a client is told to accept: this one certificate and no other."""
    script = (f"openssl s_client -connect {address}:2224 </dev/null 2>/dev/null | openssl x509 -pubkey -noout | "
              "openssl pkey -pubin -outform der | openssl dgst -sha256 -binary | base64")
    return lab.sh("client", "sh", "-c", script, check=False).strip()


@contextlib.contextmanager
def cluster(*programs, nodes=2, links=1, systemd=False):
    """Nodes with the tutorial's address, and the key of the certificate that all of them show."""
    for program in ("openssl", *programs):
        if not shutil.which(program):
            print(f"skipped: the program '{program}' is missing")
            sys.exit(77)
    with Lab(nodes=nodes, vip=f"{VIP}/16", links=links, systemd=systemd) as lab:
        for node in lab.nodes():
            lab.sh(node, "sh", "-c", f"echo hacluster:{PASSWORD} | chpasswd")
        lab.wait_one_owner()
        # From here on both hosts show one certificate and take each other's logins.
        lab.sh("nodo1", "pcs", "host", "auth", *(f"{node}.example.com" for node in lab.nodes()), "-u", "hacluster", "-p", PASSWORD)
        key = wait_until("a certificate", lambda: certificate_key(lab))
        assert len(base64.b64decode(key)) == 32, "the web server shows no certificate"
        yield lab, key


def changes(lab):
    """How often the configuration was changed."""
    return int(re.search(r' epoch="(\d+)"', lab.sh("nodo1", "cibadmin", "-Q")).group(1))


class Client:
    """Asks from one of the lab's hosts, and takes the one certificate only."""

    def __init__(self, lab, key, host="client"):
        self.words = ["ip", "netns", "exec", f"{lab.name}-{host}", "curl", "-siNk", "--pinnedpubkey", f"sha256//{key}", "--max-time", "30"]

    def ask(self, path, body=None, login=None, to=VIP, method=None, **headers):
        """Sends a request, and validates the response against the OpenAPI document. Omits a header that is None."""
        sent = {"Origin": f"https://{to}:2224"} if body is not None else {}
        if login:
            sent |= {"Cookie": login.cookie, "X-Relevo-Key": login.key}
        sent |= {name.replace("_", "-"): value for name, value in headers.items()}
        method = method or ("GET" if body is None else "POST")
        words = [*self.words, "-X", method, *(["--data-raw", body if isinstance(body, str) else json.dumps(body)] if body is not None else [])]
        for name, value in sent.items():
            words += ["-H", f"{name}: {value}"] if value is not None else []
        with subprocess.Popen([*words, f"https://{to}:2224{path}"], stdout=subprocess.PIPE) as curl:
            lines = list(iter(lambda: curl.stdout.readline().decode(errors="replace").rstrip("\r\n"), ""))
            headers = [tuple(line.split(": ", 1)) for line in lines[1:]]
            if ("Content-Type", "text/event-stream") in headers:
                curl.terminate()  # it has no end
            text = curl.stdout.read().decode(errors="replace")
        assert lines, f"{path}: no answer from {to}, curl says {curl.returncode}"
        status = int(lines[0].split()[1])
        api_schema.validate_response(method, path, body, status, dict(headers).get("Content-Type", ""), text)
        return Answer(status, headers, text)

    def api(self, path, body=None, login=None, **more):
        return self.ask(f"/relevo/v1/{path}", body, login, **more)

    def log_in(self, user="hacluster", password=PASSWORD, to=VIP):
        answer = self.api("login", {"user": user, "password": password}, to=to)
        assert answer.status == 200, f"{user} cannot log in: {answer}"
        cookie = next(value for name, value in answer.headers if name == "Set-Cookie")
        return Login(cookie.split(";")[0], json.loads(answer.body)["key"])


def routes_of_the_guide():
    """What the guide says that there is: (method, path) and the least role."""
    routes = {}
    for line in open(GUIDE, encoding="utf-8"):
        cells = [cell.strip() for cell in line.split("|")]
        names = re.findall(r"`([^`]+)`", cells[1]) if len(cells) > 3 else []
        if not names or not re.match(r"(GET|POST|PUT) ", names[0]):
            continue
        method = names[0].split()[0]
        for name in names:
            path = name.removeprefix(f"{method} ").split("?")[0]
            routes[method, path] = cells[2]
    return routes
