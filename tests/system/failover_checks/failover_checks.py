"""The health checks of virtual IPs and services with Debian's nginx, and the ports of a service behind real firewalls.

usage: failover_checks.py kinds|firewalls|package_upgrade|secrets|address_of_service|options
"""
import json
import re
import sys
from functools import partial
from pathlib import Path
from typing import Any

from labkit import RELEVO, VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

AGENT = Path(RELEVO).parent.parent / "ocf/resource.d/relevo/healthcheck"
# The server requires its name in the TLS handshake.
TLS_SITE = """server { listen 443 ssl default_server; ssl_reject_handshake on; }
server { listen 443 ssl; server_name www.test; ssl_certificate cert.pem; ssl_certificate_key key.pem; root /var/www/html; }
"""
HTTPS_CHECK = "https https://www.test/health"
SECOND_VIP = "172.31.0.101"
HOLD_LOCK = "import fcntl, time; file = open('/var/lib/dpkg/lock-frontend', 'w'); fcntl.lockf(file, fcntl.LOCK_EX); time.sleep(300)"
NFT_TABLE = """flush ruleset
table inet site {
  set web { type inet_service; flags interval; elements = { 70-90 } }
  chain allow { tcp dport 80 accept; }
  chain skip { tcp dport 80 return; accept; }
  chain input {
    type filter hook input priority 0; policy drop;
    ct state vmap { established : accept, invalid : drop }; iif lo accept; ip protocol icmp accept
    meta l4proto { tcp, udp } th dport { 2224, 5405-5412 } accept
    RULES
  }
}
"""
NFT_RULES = ("tcp dport @web accept", "jump allow", "jump skip; accept", "goto skip; accept", "tcp dport != 80 accept",
             "ip saddr 10.0.0.1 drop; tcp dport 80 limit rate 9/second accept", "tcp dport 80 counter reject; accept",
             'udp dport 80 accept; meta nfproto ipv6 accept; iifname "wg*" accept')


def page(lab: Lab, address: str = VIP) -> str:
    return shell(lab, "client", f"curl -sf -m 1 http://{address}/", check=False)


def agent_probes(lab: Lab) -> None:
    passing = ["http /", HTTPS_CHECK, "tcp 443", "process nginx", "file /etc/hostname", "command true | true"]
    failing = ["http /missing", "https /health", "https :80/", "tcp 81", "process missing", "file /missing", "command exit 3"]
    passed = [one for one in passing + failing if shell(lab, "nodo1", f"{AGENT} check-once '{one}' && echo ok", check=False) == "ok"]
    expect(passed == passing, f"each kind of check passes and fails: {passed}")
    loaded = set(re.findall(r"calling init: \S*/(lib[^./]+)\.so", shell(lab, "nodo1", f"LD_DEBUG=libs {AGENT} check-once 'http /'")))
    expect(loaded == {"libc"} or bool(loaded & {"libasan", "libtsan"}), f"a plain HTTP check loads only the C library: {loaded}")


def kinds(lab: Lab) -> None:
    for node in lab.nodes():
        write_file(lab, node, "/etc/nginx/conf.d/tls.conf", TLS_SITE)
        shell(lab, node, "cd /etc/nginx; openssl req -x509 -newkey ed25519 -nodes -subj /CN=www -keyout key.pem -out cert.pem;"
                         "touch /var/www/html/health; systemctl restart nginx")
    agent_probes(lab)
    shell(lab, "nodo1", f"! relevo vip check {VIP} 'http http://{VIP}/'")
    said = shell(lab, "nodo1", f"relevo vip check {VIP} '{HTTPS_CHECK}' 'tcp 80'")
    expect(f"{HTTPS_CHECK}, tcp 80" in said and "failing" not in said and page(lab) == "nodo1", f"the checks pass: {said}")
    shell(lab, "nodo1", "rm /var/www/html/health")
    wait_until("the failed check moves the address", lambda: page(lab) == "nodo2", 60)

    shell(lab, "nodo2", f"relevo service add nginx --vip {VIP}; relevo vip check {VIP} '{HTTPS_CHECK}' 'command true'")
    expect("tracker" not in shell(lab, "nodo1", "cibadmin -Q -o resources"), "the checks of the service replace those of the address")
    expect(page(lab) == "nodo2", "the service has not moved")
    shell(lab, "nodo1", "touch /var/www/html/health")
    shell(lab, "nodo2", "rm /var/www/html/health")
    wait_until("the failed check moves the service", lambda: page(lab) == "nodo1", 60)
    wait_idle(lab, "nodo1")
    shell(lab, "nodo1", f"relevo vip check {VIP} none")
    expect("healthcheck" not in shell(lab, "nodo1", "cibadmin -Q -o resources"), "'none' removes the checks that 'vip check' has added to the service")


def service_checks(lab: Lab) -> list[str]:
    return sorted(json.loads(shell(lab, "nodo1", "relevo service list --json"))[0]["checks"])


def package_upgrade(lab: Lab) -> None:
    """Every type of check fails while the unit is stopped."""
    checks = "--check 'http /' --check 'tcp 80' --check 'process nginx' --check 'file /run/nginx.pid' --check 'command pidof -s nginx'"
    for change in (f"add nginx --vip {VIP} {checks}", "update nginx --name web", "update web --everywhere"):
        shell(lab, "nodo1", f"relevo service {change}")
        wait_idle(lab, "nodo1")
        node = page(lab)
        shell(lab, node, f'systemd-run --unit upgrade /usr/bin/python3 -c "{HOLD_LOCK}"')
        wait_until("the package database is locked", lambda: "lock-frontend" in shell(lab, node, "lslocks -u"))
        # A check would report its failure after at most one interval and three attempts.
        shell(lab, node, "systemctl stop nginx; sleep 10; systemctl stop upgrade")
        wait_until("the service answers after the upgrade", lambda: bool(page(lab)), 60)
        expect(page(lab) == node and "fail-count" not in shell(lab, node, "cibadmin -Q"),
               f"a package upgrade causes no failure after 'service {change}'")


def reports_failing_check(lab: Lab, command: str) -> bool:
    said = shell(lab, "nodo2", command, check=False)
    return "sesame" not in said and re.search(r"'http :81/.* fails on every node.*Connection refused", said) is not None


def secrets(lab: Lab) -> None:
    checks = "'http :81/?key=sesame1' 'command false -psesame2'"
    shell(lab, "nodo1", f"relevo metrics enable; relevo vip check {VIP} 'file /absent'; relevo vip check {VIP} {checks}")

    def metrics() -> str:
        return shell(lab, "client", "curl -sf -m 5 http://172.31.0.11:9664/metrics", check=False)

    wait_until("the metrics show the failed checks", lambda: "command:-10" in metrics(), 60)
    wait_until("a metric has the last answer", lambda: "exited with status 1" in metrics() and "Connection refused" in metrics(), 60)
    expect(re.search(rf'relevo_resource_check_failing\{{.*{VIP}"\}} 1', metrics()) is not None, "a metric shows that the checks fail everywhere")
    for command in ("relevo status", "script -qc 'relevo status' /dev/null </dev/null", "relevo doctor --only cluster.checks",
                    "journalctl -u relevo-resmgrd"):
        wait_until(f"'{command}' names the check and its answer", partial(reports_failing_check, lab, command), 60)
    expect("sesame" not in metrics(), "the metrics have no secret of a check")
    expect("relevo_check-http" in shell(lab, "nodo1", "cibadmin -Q -o resources"), "the checks are stored in the typed form")
    # These are the parameters that release 0.4.0 has stored for such a check.
    shell(lab, "nodo1", "relevo resource update vip-checks --force 'script-false--psesame5=false -psesame5' "
                        f"check-false--psesame5=user=root 'instance-address-{VIP}=checks=false--psesame5:-10 checks-decide'")
    wait_until("the tracker runs the stored check", lambda: "false -psesame5 failing" in shell(lab, "nodo1", "relevo vip"), 60)
    expect("sesame" not in shell(lab, "nodo1", "cibadmin -Q -o status"), "no node attribute has the name of the stored check")
    shell(lab, "nodo1", f"! relevo service add nginx --vip {VIP} --start-timeout 5s --check 'http /missing?key=sesame3'")
    shell(lab, "nodo1", f"relevo service add nginx --vip {VIP} --check 'http /?key=sesame4'; relevo report /var/tmp/report")
    found = shell(lab, "nodo1", "(tar xOf /var/tmp/report.tar.bz2; relevo history -n 1000; journalctl -u 'relevo-*') | grep -a sesame",
                  check=False)
    expect(not found, f"the report, the history and the log have no secret of a check: {found}")


def address_of_service(lab: Lab) -> None:
    shell(lab, "nodo1", f"relevo service add nginx --vip {VIP} --vip {SECOND_VIP} --http /")
    own = service_checks(lab)
    shell(lab, "nodo1", f"relevo vip check {VIP} 'file /absent'")
    status = json.loads(shell(lab, "nodo1", "relevo vip --json"))[0]
    expect(status["checks"] == ["file /absent"] and "priorities" in status, f"every node runs a check of a file: {status}")
    shell(lab, "nodo1", f"relevo vip check {SECOND_VIP} 'http http://www.example.com/'")
    expect(service_checks(lab) == sorted([*own, f"http http://www.example.com/ at {SECOND_VIP}"]),
           "an HTTP check is added to the service, and connects to the given address")
    shell(lab, "nodo1", f"relevo vip check {VIP} none; relevo vip check {SECOND_VIP} none")
    expect(service_checks(lab) == own and "tracker" not in shell(lab, "nodo1", "cibadmin -Q -o resources"),
           "'none' removes only the checks that 'vip check' has set")


def options(lab: Lab) -> None:
    """nginx answers 403 for a directory without an index, and 404 once that directory is gone."""
    check = "interval=1s timeout=10s fall=2 rise=2 status=403 http /private/ at node"
    for node in lab.nodes():
        shell(lab, node, "mkdir /var/www/html/private")
    expect(check in shell(lab, "nodo1", f"relevo vip check {VIP} {check}"), "'vip check' accepts the options without quotes")
    shell(lab, "nodo1", f"relevo vip check {VIP} none")
    said = shell(lab, "nodo1", f"relevo service add nginx --vip {VIP} --check '{check}'")
    expect(service_checks(lab) == [check] and re.search("trial.* passed|passed.* trial", said, re.IGNORECASE) is not None,
           f"the service and its trial start pass the check: {said}")
    shell(lab, "nodo1", "relevo export | relevo apply - --check")
    active = page(lab)
    shell(lab, active, "rmdir /var/www/html/private")
    wait_until("the failed check moves the service", lambda: page(lab) not in ("", active), 60)
    wait_until("the log has the reason", lambda: "HTTP status 404" in shell(lab, active, "journalctl -u relevo-resmgrd"), 60)
    wait_idle(lab, "nodo1")
    shell(lab, "nodo1", "relevo service update nginx --check 'interval=2s tcp 80 at node'")
    expect('interval="2s"' in shell(lab, "nodo1", "cibadmin -Q -o resources") and bool(page(lab)), "an update changes the interval of the monitor")


def firewalls(lab: Lab) -> None:
    def problems() -> list[Any]:
        report = json.loads(lab.sh("nodo1", "relevo", "doctor", "--json", "--only", "takeover.firewall", check=False))
        return [one for one in report["findings"] if one["status"] != "PASS"]

    def is_open() -> bool:
        return bool(page(lab, "172.31.0.12"))

    def apply_remedy(program: str) -> None:
        found = problems()
        expect([(one["status"], one["host"]) for one in found] == [("FAIL", "nodo2.example.com")] and not is_open(),
               f"the doctor reports the closed port of the standby: {found}")
        shell(lab, "nodo2", re.findall(f"'({program} [^']*)'", found[0]["remedy"])[0])
        expect(is_open() and not problems(), f"the {program} command opens the port")

    shell(lab, "nodo1", f"relevo service add nginx --vip {VIP}")
    # This server shows what the firewall of the standby really does.
    shell(lab, "nodo2", "systemd-run --unit witness nginx -g 'daemon off;'")
    wait_until("the standby answers", is_open, 30)
    for rules in NFT_RULES:
        write_file(lab, "nodo2", "/tmp/rules", NFT_TABLE.replace("RULES", rules))
        shell(lab, "nodo2", "nft -f /tmp/rules")
        expect(is_open() != bool(problems()), f"the doctor agrees with the kernel about: {rules}")
    apply_remedy("nft")
    shell(lab, "nodo2", "nft flush ruleset; firewall-offline-cmd --add-port=2224/tcp --add-port=5405/udp;"
                        "systemctl unmask firewalld; systemctl start dbus firewalld; firewall-cmd --state")
    apply_remedy("firewall-cmd")
    shell(lab, "nodo2", "systemctl stop firewalld; ufw logging off; ufw allow 2224/tcp; ufw allow 5405/udp; ufw --force enable")
    wait_until("the service runs on nodo1", lambda: page(lab) == "nodo1", 60)
    apply_remedy("ufw")


def test() -> None:
    scenario = {one.__name__: one for one in (kinds, firewalls, package_upgrade, secrets, address_of_service, options)}[sys.argv[1]]
    need_program("/lib/systemd/systemd", "systemd")
    for program in ("nginx", "curl", *(("firewalld", "ufw") if scenario is firewalls else ("openssl",))):
        need_program(program, program)
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            shell(lab, node, f"echo {node} > /var/www/html/index.html")
        shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
        wait_idle(lab, "nodo1")
        scenario(lab)


if __name__ == "__main__":
    main(test)
