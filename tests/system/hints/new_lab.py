"""In a default lab, the commands that need a running cluster accept an address, and the checks raise no false alarm."""
import json
import os
import shutil
import subprocess

from labkit import RELEVO, VIP, Lab, expect, main, run, wait_until
from skips import skip_part

NGINX_AGENT = "/usr/lib/ocf/resource.d/heartbeat/nginx"
NGINX_CONFIGURATION = "pid /run/site.pid; error_log /tmp/site.log; events {} http { access_log off; server { listen 8081; } }"


def relevo(lab: Lab, node: str, line: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
    return run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", RELEVO, *line.split(), check=check)


def check_addresses(lab: Lab) -> None:
    source = lab.wait_one_owner()
    target = next(node for node in lab.nodes() if node != source)
    relevo(lab, source, "status wait 60")
    codes = [relevo(lab, node, f"health {VIP}/16", check=False).returncode for node in (source, target)]
    expect(codes == [0, 1], "health accepts an address")
    expect("VIP" in relevo(lab, source, f"drill {VIP} --plan").stdout, "drill accepts an address")
    relevo(lab, source, f"resource move {VIP} {target}")
    expect(lab.owners() == [target], "resource move accepts an address")
    restarted = relevo(lab, source, f"resource restart {VIP}")
    expect("VIP" in restarted.stdout + restarted.stderr, "resource restart accepts an address")
    relevo(lab, source, f"resource cleanup node={target} {VIP}")
    expect("'VIP'" in relevo(lab, source, f"secret get {VIP} nic", check=False).stderr, "secret accepts an address")


def check_boot(lab: Lab) -> None:
    def grades() -> set[str]:
        findings = json.loads(relevo(lab, "nodo1", "doctor --only hosts.boot --json", check=False).stdout)["findings"]
        return {finding["status"] for finding in findings}

    expect(grades() == {"PASS"}, "doctor knows that the hosts of the lab start the cluster at boot")
    lab.lab("power-off", "nodo2")
    lab.lab("power-on", "nodo2")
    wait_until("nodo2 has rejoined", lambda: lab.votes("nodo1") == 2, 60)
    wait_until("doctor still passes", lambda: grades() == {"PASS"}, 60, 1)


def check_nginx_validation(lab: Lab) -> None:
    if not os.path.exists(NGINX_AGENT) or not shutil.which("nginx", path="/usr/sbin"):
        skip_part("the validation of nginx needs the packages nginx and resource-agents")
        return
    lab.sh("nodo1", "sh", "-c", 'mkdir -p /var/lib/nginx /var/log/nginx; echo "$0" > /etc/site.conf', NGINX_CONFIGURATION)
    relevo(lab, "nodo1", "resource create site ocf:heartbeat:nginx configfile=/etc/site.conf --agent-validation --disabled")
    expect(relevo(lab, "nodo1", "crm_resource --validate -r site", check=False).returncode == 0, "a healthy nginx passes the validation")
    lab.sh("nodo1", "sh", "-c", "echo 'nonsense;' >> /etc/site.conf")
    failed = relevo(lab, "nodo1", "crm_resource --validate -r site", check=False)
    expect(failed.returncode != 0 and "configuration error" in failed.stderr, f"the validation reports a syntax error: {failed.stderr}")


def test() -> None:
    with Lab(nodes=2, vip=f"{VIP}/16") as lab:
        check_addresses(lab)
        check_boot(lab)
        check_nginx_validation(lab)


main(test)
