"""Tests the health checks of `relevo run`: their options, their log, and the warnings about the host.

usage: checks.py check_options|host_warnings|many_checks
"""
import sys

from labkit import VIP, expect, main, wait_until
from run_command import FILE, IN_EFFECT, SECOND, Host, hosts_of, start_all

# It listens only on the address of its node, and answers with the status in a file.
SERVER = """import http.server, socketserver, sys
class Api(http.server.BaseHTTPRequestHandler):
    def do_GET(self): self.send_error(int(open("/tmp/status").read()))
socketserver.TCPServer((sys.argv[1], 6443), Api).serve_forever()
"""


def set_status(host: Host, status: int) -> None:
    host.seen = host.log.stat().st_size if host.log.exists() else 0
    host.shell(f"echo {status} > /tmp/next; mv /tmp/next /tmp/status")


def check_options() -> None:
    with hosts_of(2) as (lab, hosts):
        first, _ = hosts
        for number, host in enumerate(hosts, 1):
            set_status(host, 401)
            host.shell(f"echo '{SERVER}' > /tmp/api.py; setsid python3 /tmp/api.py 172.31.0.1{number} >/dev/null 2>&1 </dev/null &")
        http = "interval=500ms timeout=10s rise=2 status=200,401 http :6443/livez at node"
        # The command needs longer than the default timeout.
        slow = "timeout=60s fall=1 command sleep 5.5; test -e /tmp/healthy"
        start_all(hosts, {"address": VIP, "prefer": "nodo1", "checks": [http, "tcp 6443 at node"]},
                  {"address": SECOND, "prefer": "nodo1", "checks": slow})
        first.wait_for_check_results(2)
        lab.wait_owner("nodo1")
        set_status(first, 503)
        lab.wait_owner("nodo2")
        first.wait_for(f"'{http}' fails on nodo1: http://172.31.0.11:6443/livez answered with the HTTP status 503")
        set_status(first, 401)
        lab.wait_owner("nodo1")
        first.wait_for(f"'{http}' passes again on nodo1")
        lab.wait_owner("nodo1", address=SECOND)
        first.shell("rm /tmp/healthy")
        lab.wait_owner("nodo2", address=SECOND)
        first.wait_for("fails on nodo1: the command of the health check exited with status 1")


def host_warnings() -> None:
    with hosts_of(1) as (lab, hosts):
        host = hosts[0]
        host.shell("printf '#!/bin/absent-shell\\n' > /tmp/check; chmod +x /tmp/check")
        checks = ["command absent-tool -q", "command /tmp/check", "command /absent/killall -0 nginx"]
        host.write([1], VIP, "fe80::1/64", {"address": f"{SECOND}/32", "nic": "absent0", "checks": checks})
        said = host.shell(f"! relevo run --config {FILE} --check")
        expect("fe80::1/64" in said and "'nic'" in said, f"--check refuses a link-local address without an interface: {said}")
        host.start()
        for text in ("no interface absent0", "program absent-tool", "program /bin/absent-shell", "link-local address", IN_EFFECT):
            host.wait_for(text)
        expect("killall, which" not in host.log.read_text(), "a built-in check needs no program")
        lab.wait_owner("nodo1")
        host.write([1], VIP, {"address": f"{SECOND}/32", "nic": "absent1"})
        host.reload("no interface absent1")


def many_checks() -> None:
    with hosts_of(2) as (lab, hosts):
        addresses = [f"10.9.{number // 128}.{number % 128 + 1}" for number in range(256)]
        for host in hosts:
            host.shell("mkdir /tmp/up; cd /tmp/up; touch " + " ".join(addresses))
        start_all(hosts, *({"address": f"{one}/32", "nic": "eth0", "prefer": "nodo1", "checks": f"file /tmp/up/{one}"} for one in addresses))
        wait_until("nodo1 holds all addresses", lambda: set(addresses) <= set(lab.addresses("nodo1")), 120)
        hosts[0].shell("rm /tmp/up/*")
        wait_until("nodo2 holds all addresses", lambda: set(addresses) <= set(lab.addresses("nodo2")), 120)
        hosts[0].wait_for(f"'file /tmp/up/{addresses[-1]}' fails on nodo1")


if __name__ == "__main__":
    main({scenario.__name__: scenario for scenario in (check_options, host_warnings, many_checks)}[sys.argv[1]])
