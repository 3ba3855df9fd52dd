"""Passwords that are ordinary parameters appear in no output of the cluster, although the agents print them."""
from labkit import Lab, expect, main, wait_until

RESOURCE_AGENT = """#!/bin/sh
case $1 in
  meta-data) echo '<resource-agent name="leaky"><version>1.1</version><parameters>
    <parameter name="password"><content type="string"/></parameter><parameter name="url"><content type="string"/></parameter>
    <parameter name="pin" private="1"><content type="string"/></parameter></parameters>
    <actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/></actions></resource-agent>' ;;
  start) echo "ocf-exit-reason:login failed: -p$OCF_RESKEY_password $OCF_RESKEY_pin $OCF_RESKEY_url" >&2; exit 1 ;;
  monitor) echo "WARNING: probing with $OCF_RESKEY_pin" >&2; exit 7 ;;
esac
"""
ALERT_AGENT = """#!/bin/sh
echo "sending failed: $api_token"
echo "for $CRM_alert_recipient" >&2
exit 1
"""
SETUP = """
mount -t overlay overlay -o lowerdir=/run/ocf:/usr/lib/ocf/resource.d /usr/lib/ocf/resource.d
pcs property set stonith-enabled=false
pcs alert create path=/etc/leaky-alert id=chat options api_token=sesame-token
pcs alert recipient add chat value=https://bot:sesame-recipient@chat.example.com/
pcs resource create db ocf:test:leaky password=sesame-password pin=sesame-pin url=pg://app:sesame-url@db.example.com/
crm_resource --wait
"""
LOG = "cat /var/log/relevo/resmgrd.log"
REASON = "login failed: -p*** *** pg://app:"


def test() -> None:
    with Lab(nodes=1) as lab:
        def shell(script: str, *arguments: str) -> str:
            return str(lab.sh("nodo1", "sh", "-ec", script, *arguments))
        for path, text in (("/run/ocf/test/leaky", RESOURCE_AGENT), ("/etc/leaky-alert", ALERT_AGENT)):
            shell(f'mkdir -p /run/ocf/test; printf %s "$0" > {path}; chmod 755 {path}', text)
        shell(SETUP)
        wait_until("the alert agent has run", lambda: "sending failed" in shell(LOG))
        for command in (LOG, "cibadmin --query --scope status", "relevo history", "crm_mon -1", "relevo status --json"):
            output = shell(command)
            expect(REASON in output and "sesame" not in output, f"'{command}' shows the exit reason and no password")
        token = wait_until("a token is created", lambda: lab.sh("nodo1", "relevo", "token", "create", "wall", "--role", "viewer", check=False).strip())
        for route in ("state", "events"):
            def fetch(route: str = route) -> str:
                return str(lab.sh("client", "curl", "-sk", "-H", f"Authorization: Bearer {token}", f"https://172.31.0.11:2224/relevo/v1/{route}"))
            wait_until(f"{route} has the failure", lambda: "login failed" in fetch())
            expect("sesame" not in fetch(), f"a viewer reads no password in {route}")


if __name__ == "__main__":
    main(test)
