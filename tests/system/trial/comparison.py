#!/usr/bin/env python3
"""Tests the comparison of a standby with the active node, as the periodic checks make it. Usage: comparison.py"""
import json
from typing import Any

from labkit import VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file
from trial_lab import ACTIVE, NODES, STANDBY, check_periodically, findings, on_both, pair, readiness, wait_readiness

CERTIFICATE = "/etc/letsencrypt/live/shop/fullchain.pem"
PREPARATION = f"""
mkdir -p $(dirname {CERTIFICATE}); cd $(dirname {CERTIFICATE}); touch index; echo 01 > serial
printf '%s\\n' [ca] default_ca=c [c] database=index serial=serial new_certs_dir=. default_md=sha256 policy=p unique_subject=no [p] commonName=supplied > cnf
openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -keyout privkey.pem -out csr
for days in -1 5 80; do
  openssl ca -batch -notext -config cnf -selfsign -keyfile privkey.pem -in csr -out days$days.pem \\
    -startdate $(date -u -d "$((days - 90)) days" +%y%m%d%H%M%SZ) -enddate $(date -u -d "$days days" +%y%m%d%H%M%SZ)
done 2>/dev/null
cp days80.pem fullchain.pem
echo "server {{ listen 443 ssl; ssl_certificate {CERTIFICATE}; ssl_certificate_key $PWD/privkey.pem; return 200; }}" > /etc/nginx/conf.d/shop.conf
"""
ALERT_AGENT = '#!/bin/sh\n[ "$CRM_alert_attribute_name" != relevo-certificates ] || echo "=$CRM_alert_attribute_value" >> /var/tmp/alerts\n'


def status(lab: Lab) -> Any:
    return json.loads(shell(lab, ACTIVE, "relevo status --json"))


def notes(lab: Lab) -> str:
    text = "\n".join(status(lab).get("comparison_notes", []))
    print(f"    notes: {text}")
    return text


def install_certificate(lab: Lab, days: int) -> None:
    shell(lab, STANDBY, f"cd $(dirname {CERTIFICATE}); cp days{days}.pem fullchain.pem")
    check_periodically(lab)


def files(lab: Lab) -> None:
    on_both(lab, "echo \"server { server_name $(hostname); }\" > /etc/nginx/conf.d/both.conf")
    for node in NODES:
        check_periodically(lab, node, hourly=True)
    expect(not notes(lab), "the same edit on both nodes is not reported")
    before = shell(lab, ACTIVE, "cibadmin -Q | grep takeover-comparison")
    warnings = status(lab)["warnings"]

    shell(lab, ACTIVE, "echo 'server { server_name planted; }' > /etc/nginx/conf.d/new.conf")
    check_periodically(lab, hourly=True)
    expect("/etc/nginx/conf.d/new.conf (missing on nodo2" in notes(lab), "the hourly check names a file that only the active node has")
    expect(status(lab)["warnings"] == warnings, "a differing file adds no warning to the status")
    expect("new.conf" in shell(lab, ACTIVE, "script -qec 'relevo status' /dev/null"), "the status on a terminal has the note")
    expect("relevo status failover" in shell(lab, ACTIVE, "relevo status"), "the status in a pipe points to the note")
    shell(lab, ACTIVE, "rm /etc/nginx/conf.d/new.conf; cd /etc/nginx; echo user:hash > .htpasswd; touch .nginx.conf.swp")
    check_periodically(lab)
    expect("/etc/nginx/.htpasswd" in notes(lab) and ".swp" not in notes(lab), "a hidden password file counts, but not the file of an editor")
    shell(lab, ACTIVE, "rm /etc/nginx/.htpasswd /etc/nginx/.nginx.conf.swp")
    check_periodically(lab)
    expect(shell(lab, ACTIVE, "cibadmin -Q | grep takeover-comparison") == before, "the next check after a repair restores the published value")

    shell(lab, ACTIVE, "echo 'server { server_name planted; }' > /etc/nginx/conf.d/new.conf")
    findings(lab)
    shell(lab, ACTIVE, notes(lab).split("run: ")[1])
    expect(not notes(lab), "the command in the note declares the file")


def certificates(lab: Lab) -> None:
    def alerts(node: str) -> list[str]:
        return shell(lab, node, "cat /var/tmp/alerts 2>/dev/null", check=False).splitlines()

    install_certificate(lab, 5)
    expect(f"{CERTIFICATE} on nodo2.example.com expires on" in notes(lab), "the status names a certificate that expires soon")
    expect(not findings(lab), "the doctor does not warn before the certificate has expired")
    wait_until("the alert arrives", lambda: alerts(STANDBY), 60, 0.5)
    check_periodically(lab, hourly=True)
    expect(len(alerts(STANDBY) + alerts(ACTIVE)) == 1 and CERTIFICATE in alerts(STANDBY)[0], "repeated checks raise one alert")
    install_certificate(lab, -1)
    wait_readiness(lab, "nginx", "unchecked", "expired on")
    expect(any(line.startswith("WARN takeover.certificates") for line in findings(lab)), "the doctor warns about an expired certificate")
    install_certificate(lab, 80)
    expect(not notes(lab), "a renewal ends the finding without a command")


def network(lab: Lab) -> None:
    shell(lab, STANDBY, "ip route del 10.9.0.0/24")
    check_periodically(lab)
    wait_readiness(lab, "nginx", "unchecked", "lacks the route to 10.9.0.0/24")
    expect([line[:20] for line in findings(lab)] == ["WARN takeover.routes"], "the doctor warns once about a missing route")
    shell(lab, STANDBY, "ip route add 10.9.0.0/24 via 172.31.0.2")
    shell(lab, ACTIVE, "relevo vip add 172.31.0.101 --via probe:61000")
    shell(lab, STANDBY, "nft 'add table inet t; add chain inet t c { type filter hook input priority 0; }; add rule inet t c tcp dport 61000 drop'")
    wait_idle(lab, ACTIVE)
    check_periodically(lab)
    found = notes(lab)
    expect("blocks TCP port 61000" in found and "route" not in found, "the route is repaired, and the closed probe port is a note")
    expect("route" not in readiness(lab, "nginx"), "the readiness no longer names the route")


def test() -> None:
    need_program("nginx", "nginx-light")
    need_program("openssl", "openssl")
    with pair() as lab:
        shell(lab, ACTIVE, PREPARATION)
        archive = shell(lab, ACTIVE, "tar cz -C /etc letsencrypt/live/shop nginx/conf.d/shop.conf | base64 -w0")
        shell(lab, STANDBY, f"echo {archive} | base64 -d | tar xz -C /etc")
        on_both(lab, "ip route add 10.9.0.0/24 via 172.31.0.2")
        for node in NODES:
            write_file(lab, node, "/var/opt/alert", ALERT_AGENT, "755")
        shell(lab, ACTIVE, f"relevo alert create path=/var/opt/alert; relevo service add nginx --vip {VIP}")
        files(lab)
        certificates(lab)
        network(lab)


main(test)
