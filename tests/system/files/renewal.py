"""Renews a certificate with Debian's certbot, before and after a failover. The ACME server is Pebble, on the lab's client.

usage: renewal.py certbot
"""
import json

from files_lab import PATIENCE, add_nginx, command, expect_no_failure, expect_same_files, run_scenario, sync, wait_served, wait_states
from key_pairs import SITE, make_key_pair, served_certificate, site
from labkit import VIP, Lab, expect, wait_until
from systemd_lab import shell, wait_idle, write_file
from trial_lab import ACTIVE, NODES, STANDBY, on_both

NAME, SERVER = "www.example.com", "172.31.0.1:14000"
LIVE = f"/etc/letsencrypt/live/{NAME}"
PEBBLE = {"listenAddress": SERVER, "certificate": "/etc/pebble/certificate", "privateKey": "/etc/pebble/key", "httpPort": 80, "tlsPort": 443}
CERTBOT_SETTINGS = f"server = https://{SERVER}/dir\nno-verify-ssl = true\n"
ALERT_AGENT = '#!/bin/sh\n[ "$CRM_alert_attribute_name" != relevo-renewal ] || echo "$CRM_alert_node=$CRM_alert_attribute_value" >> /var/tmp/alerts\n'


def start_pebble(lab: Lab) -> None:
    """Pebble reuses an authorization, as Let's Encrypt does. A node without the virtual IP could therefore renew too."""
    keys = make_key_pair()
    for name, text in (("certificate", keys.certificate), ("key", keys.key), ("settings", json.dumps({"pebble": PEBBLE}))):
        write_file(lab, "client", f"/etc/pebble/{name}", text)
    shell(lab, "client", f"""echo {VIP} {NAME} >> /etc/hosts
        env -i PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 PEBBLE_AUTHZREUSE=100 setsid -f pebble -config /etc/pebble/settings > /tmp/pebble.log 2>&1""")
    wait_until("Pebble answers", lambda: "newOrder" in shell(lab, ACTIVE, f"curl -sk --noproxy '*' https://{SERVER}/dir", check=False), PATIENCE, 0.3)
    for node in NODES:
        write_file(lab, node, "/etc/letsencrypt/cli.ini", CERTBOT_SETTINGS)


def get_first_certificate(lab: Lab) -> None:
    """Every later run of certbot finds the certificate due."""
    shell(lab, ACTIVE, f"""systemd-run --wait --pipe certbot certonly -n --agree-tos --register-unsafely-without-email --webroot -w /var/www/html -d {NAME}
        sed -i '1i renew_before_expiry = 20 years' /etc/letsencrypt/renewal/{NAME}.conf""")


def issued(lab: Lab) -> int:
    return int(shell(lab, "client", "grep -c 'Issued certificate' /tmp/pebble.log"))


def archived(lab: Lab, node: str, number: int) -> str:
    return str(shell(lab, node, f"cat /etc/letsencrypt/archive/{NAME}/cert{number}.pem")) + "\n"


def expect_one_renewal(lab: Lab, number: int) -> None:
    on_both(lab, "systemctl start certbot.service")
    expect(issued(lab) == number, "certbot's unit has run on both nodes, and has renewed the certificate once")
    for directory in ("accounts", "archive", "live", "renewal"):
        expect_same_files(lab, f"/etc/letsencrypt/{directory}")
    expect(all(shell(lab, node, f"readlink {LIVE}/cert.pem").endswith(f"/cert{number}.pem") for node in NODES), "both nodes link to the result")
    wait_until("the client gets the renewed certificate", lambda: served_certificate(lab) == archived(lab, ACTIVE, number), 60, 0.3)
    wait_states(lab)


def certbot(lab: Lab) -> None:
    def alerts() -> list[str]:
        return str(shell(lab, STANDBY, "cat /var/tmp/alerts 2>/dev/null", check=False)).splitlines()

    start_pebble(lab)
    for node in NODES:
        write_file(lab, node, "/var/opt/alert", ALERT_AGENT, "755")
    shell(lab, ACTIVE, "relevo alert create id=test path=/var/opt/alert")
    add_nginx(lab, "--files /etc/letsencrypt")
    get_first_certificate(lab)
    configuration = site(2, certificate=f"{LIVE}/fullchain.pem", key=f"{LIVE}/privkey.pem")
    write_file(lab, ACTIVE, SITE, configuration)
    expect(sync(lab).is_accepted, "the first certificate is synced")
    wait_served(lab, ACTIVE, 2)
    expect_one_renewal(lab, 2)

    lab.lab("power-off", ACTIVE)
    wait_served(lab, STANDBY, 2)
    expect(served_certificate(lab) == archived(lab, STANDBY, 2), "after a failover, the client gets the renewed certificate")
    lab.lab("power-on", ACTIVE)
    wait_states(lab)
    wait_idle(lab, ACTIVE)
    expect(lab.owners() == [STANDBY], f"the service stays on {STANDBY}")
    expect_one_renewal(lab, 3)
    expect(not alerts(), "a successful renewal raises no alert")

    write_file(lab, STANDBY, SITE, configuration + "no_such_directive;\n")
    shell(lab, STANDBY, "systemctl start certbot.service")
    wait_until("a failed hook raises an alert", alerts, 60, 0.3)
    print(*alerts())
    expect(issued(lab) == 4 and served_certificate(lab) == archived(lab, STANDBY, 3), "the client keeps the previous certificate")
    write_file(lab, STANDBY, SITE, configuration)
    expect(sync(lab, node=STANDBY).is_accepted, "after the correction, a sync deploys the renewed certificate")
    wait_until("the client gets that certificate", lambda: served_certificate(lab) == archived(lab, ACTIVE, 4), 60, 0.3)
    wait_until("the alert ends", lambda: alerts()[-1].endswith("="), PATIENCE, 0.3)
    expect_no_failure(lab)

    expect(command(lab, STANDBY, "relevo service remove nginx").is_accepted, "the service is removed")
    for node in NODES:
        wait_until(f"certbot is independent of the cluster on {node}", lambda: "relevo" not in shell(
            lab, node, "systemctl cat certbot.service; ls /etc/letsencrypt/renewal-hooks/deploy"), PATIENCE, 0.5)


if __name__ == "__main__":
    run_scenario({"certbot": certbot}, ("nginx", "nginx-light"), ("certbot", "certbot"), ("pebble", "pebble"))
