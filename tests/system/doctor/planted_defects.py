"""Plants one defect at a time on the standby node, and compares `relevo doctor` and the status with a real failover."""
import json
import time
from dataclasses import dataclass
from typing import Any

from labkit import VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

ACTIVE, STANDBY = "nodo1", "nodo2"
MIN_FOUND = 16
FILES = {
    # nginx listens on the virtual IP, which the standby node does not have.
    "/etc/nginx/sites-enabled/default": f"""server {{
    listen {VIP}:80;
    listen {VIP}:443 ssl;
    ssl_certificate /etc/ssl/site.crt;
    ssl_certificate_key /etc/ssl/site.key;
}}
""",
    "/etc/static.conf": "pid /run/static.pid;\nerror_log /var/log/static.log;\nevents {}\nhttp {\n  server {\n    listen 8081;\n  }\n}\n",
    "/etc/haproxy/haproxy.cfg": """global
    user haproxy
defaults
    mode http
    timeout client 5s
    timeout connect 5s
    timeout server 5s
frontend web
    bind NODE_ADDRESS:8080
    errorfile 503 /etc/haproxy/errors/503.http
""",
    "/etc/systemd/system/shop.service": """[Unit]
Requires=shop-cache.service
After=shop-cache.service
AssertPathExists=/etc/shop/license
[Service]
Type=notify
User=shop
WorkingDirectory=/var/opt/shop
EnvironmentFile=/etc/default/shop
StandardOutput=append:/var/log/shop/output
ExecStart=/var/opt/shop/server --config /etc/shop/shop.json
""",
    "/etc/systemd/system/shop-cache.service": "[Service]\nType=oneshot\nExecStart=/var/opt/cache/warm-up\n",
    "/etc/default/shop": "PORT=8000\n",
    "/etc/shop/shop.json": "{}\n",
    "/etc/shop/license": "valid\n",
    "/var/opt/shop/catalog.py": "",
    "/var/opt/shop/server": """#!/var/opt/shop/venv/python3
import json, os, signal, socket, sys
import catalog
json.load(open(sys.argv[2]))
server = socket.create_server(("", int(os.environ["PORT"])))
socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"READY=1", os.environ["NOTIFY_SOCKET"].replace("@", "\\0", 1))
signal.pause()
""",
    "/etc/systemd/system/dns.service": "[Service]\nType=forking\nExecStart=/usr/sbin/dnsmasq -C /etc/dns.conf\n",
    "/etc/dns.conf": "port=5300\nno-resolv\n",
}
PREPARE = """useradd -r shop; mkdir -p /var/log/shop /var/opt/cache /var/opt/shop/venv
    chmod 755 /var/opt/shop/server; ln -s /usr/bin/python3 /var/opt/shop/venv/python3; cp /bin/true /var/opt/cache/warm-up
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=site -keyout /etc/ssl/site.key -out /etc/ssl/site.crt
    systemctl disable --now nginx haproxy; systemctl daemon-reload; relevo cluster enable"""
RESOURCES = """pcs resource create nginx systemd:nginx --disabled; pcs resource group add site VIP nginx
    pcs resource create proxy systemd:haproxy op start timeout=20s --disabled
    pcs resource create shop systemd:shop --disabled
    pcs resource create dns service:dns meta 'relevo-check-command=dnsmasq --test -C /etc/dns.conf' --disabled
    pcs resource create static ocf:heartbeat:nginx configfile=/etc/static.conf op monitor interval=10s --no-default-ops --disabled
    pcs resource create backend-ip ocf:heartbeat:IPaddr2 ip=10.9.0.100 --disabled
    for id in site proxy shop dns static backend-ip; do pcs constraint location $id prefers nodo1.example.com=100; done
    pcs resource enable nginx proxy shop dns static backend-ip"""


@dataclass
class Defect:
    what: str
    resource: str
    check: str  # the name in the status of the check that covers the defect
    plant: str
    repair: str


def changed(what: str, resource: str, check: str, path: str, command: str) -> Defect:
    """Returns a defect that `command` causes in a file or directory, which it names as $path."""
    return Defect(what, resource, check, f"path={path}; cp -a $path /var/tmp/saved; {command}", f"rm -rf {path}; mv /var/tmp/saved {path}")


def removed(what: str, resource: str, check: str, path: str) -> Defect:
    return changed(what, resource, check, path, "rm -r $path")


def port_taken(what: str, resource: str, port: int) -> Defect:
    return Defect(what, resource, "ports", f"""systemd-run -u stray python3 -m http.server {port}
                  until ss -Hlnt sport = :{port} | grep -q .; do sleep 0.1; done""", "systemctl stop stray")


DEFECTS = [
    changed("an edit of the nginx site lacks a semicolon", "nginx", "configuration", "/etc/nginx/sites-enabled/default", "sed -i 's/:80;/:80/' $path"),
    changed("the certificate was renewed without its key", "nginx", "configuration", "/etc/ssl/site.crt",
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=site -keyout /tmp/other.key -out $path"),
    removed("the log directory of nginx was deleted to free space", "nginx", "configuration", "/var/log/nginx"),
    port_taken("another web server has port 80", "nginx", 80),
    Defect("nginx was masked during an upgrade", "nginx", "installation", "systemctl mask nginx", "systemctl unmask nginx"),
    changed("haproxy.cfg was copied with the address of the other node", "proxy", "configuration", "/etc/haproxy/haproxy.cfg",
            "sed -i s/172.31.0.12/172.31.0.11/ $path"),
    changed("haproxy.cfg has a keyword that this version has dropped", "proxy", "configuration", "/etc/haproxy/haproxy.cfg",
            "echo '    reqadd X-Forwarded-Proto:\\ http' >> $path"),
    removed("a purge has removed the error pages of HAProxy", "proxy", "configuration", "/etc/haproxy/errors"),
    removed("the application was never deployed", "shop", "programs", "/var/opt/shop/server"),
    changed("a Python upgrade has broken the virtual environment", "shop", "programs", "/var/opt/shop/venv/python3", "ln -sfn /usr/bin/python3.6 $path"),
    removed("a Python module is not installed", "shop", "trial start", "/var/opt/shop/catalog.py"),
    changed("the service account was not created", "shop", "unit settings", "/etc/passwd", "sed -i /^shop:/d $path"),
    changed("the application was unpacked with a strict umask", "shop", "unit settings", "/var/opt/shop", "chmod -R go= $path"),
    removed("the environment file with the secrets was not copied", "shop", "unit settings", "/etc/default/shop"),
    removed("the license file is missing", "shop", "unit settings", "/etc/shop/license"),
    removed("the log directory of the application is missing", "shop", "unit settings", "/var/log/shop"),
    removed("the configuration file of the application is missing", "shop", "files", "/etc/shop/shop.json"),
    changed("the configuration file of the application is truncated", "shop", "configuration", "/etc/shop/shop.json", "echo '{' > $path"),
    changed("a required service was built for another C library", "shop", "programs", "/var/opt/cache/warm-up",
            "LC_ALL=C sed -i s/libc.so.6/libc.so.7/ $path"),
    changed("the configuration of dnsmasq has a misspelled option", "dns", "configuration", "/etc/dns.conf", "echo no-reslov >> $path"),
    changed("the configuration of the OCF nginx includes a missing file", "static", "configuration", "/etc/static.conf",
            "echo 'include /etc/static-extra.conf;' >> $path"),
    port_taken("a debugging server has the port of the OCF nginx", "static", 8081),
    Defect("the backend network was not configured after a reboot", "backend-ip", "interface", "ip address del 10.9.0.2/24 dev eth0",
           "ip address add 10.9.0.2/24 dev eth0"),
]


def doctor_problems(lab: Lab) -> list[dict[str, Any]]:
    """Returns the findings about the resources and the state of the cluster. The lab has no fencing."""
    findings = json.loads(shell(lab, ACTIVE, "relevo doctor --json", check=False))["findings"]
    return [one for one in findings if one["status"] != "PASS" and one["id"].startswith(("takeover.", "cluster."))]


def readiness(lab: Lab) -> dict[str, tuple[str, str]]:
    return {one["resource"]: (one["verdict"], one["reason"]) for one in json.loads(shell(lab, ACTIVE, "relevo status --json"))["failover"]}


def runs_on(lab: Lab, resource: str, node: str) -> bool:
    return node in shell(lab, ACTIVE, f"crm_resource --locate -r {resource}", check=False)


def fails_over(lab: Lab, resource: str) -> bool:
    """Bans the resource from its node, and returns whether it then runs on the standby node."""
    shell(lab, ACTIVE, f"pcs resource ban {'site' if resource == 'nginx' else resource} {ACTIVE}.example.com")
    wait_idle(lab, ACTIVE)
    time.sleep(1)  # a service can exit just after a successful start
    return runs_on(lab, resource, STANDBY) and "No failcounts" in shell(lab, ACTIVE, f"pcs resource failcount show {resource}")


def move_back(lab: Lab, resource: str) -> None:
    shell(lab, ACTIVE, f"pcs resource clear {'site' if resource == 'nginx' else resource}; pcs resource cleanup")
    wait_idle(lab, ACTIVE)
    wait_until(f"{resource} is back", lambda: runs_on(lab, resource, ACTIVE), 60, 0.3)


def set_up(lab: Lab) -> None:
    for number, node in enumerate(lab.nodes(), 1):
        for path, text in FILES.items():
            write_file(lab, node, path, text.replace("NODE_ADDRESS", f"172.31.0.1{number}"))
        shell(lab, node, f"{PREPARE}; ip address add 10.9.0.{number}/24 dev eth0")
    shell(lab, ACTIVE, RESOURCES)
    wait_idle(lab, ACTIVE)
    for node in lab.nodes():
        wait_until("the hosts trust each other", lambda: shell(lab, node, "pcs status pcsd", check=False).count("Online") == 2, 90, 0.5)


def expect_healthy(lab: Lab) -> None:
    for node in (ACTIVE, STANDBY):  # readiness needs a start on the standby
        shell(lab, node, "relevo node standby --wait; relevo node unstandby --wait")
    problems = doctor_problems(lab)
    expect(not problems, f"doctor is silent on the healthy cluster {problems or ''}")
    answers = readiness(lab)
    expect(len(answers) == 7 and all(verdict == "ready" for verdict, _ in answers.values()), f"every resource is ready: {answers}")


def is_found(lab: Lab, defect: Defect) -> bool:
    """Tries one defect, and returns whether doctor has reported it."""
    shell(lab, STANDBY, defect.plant)
    found = [one for one in doctor_problems(lab) if one["status"] == "FAIL" and one["resource"] == defect.resource and STANDBY in one["host"]]
    verdict, reason = readiness(lab)[defect.resource]
    print(f"{defect.what}\n    doctor: {[one['evidence'] for one in found]}\n    status: {verdict} ({reason})")
    expect(not fails_over(lab, defect.resource), "the defect makes the failover fail")
    if found:
        expect(verdict == "blocked", "the status shows the finding at once")
    else:
        expect(verdict != "ready" or defect.check in reason.partition("not checked:")[2], f"the status names '{defect.check}' as not checked")
    shell(lab, STANDBY, defect.repair)
    move_back(lab, defect.resource)
    return bool(found)


def test() -> None:
    for program, package in (("/lib/systemd/systemd", "systemd"), ("nginx", "nginx-light"), ("haproxy", "haproxy"), ("dnsmasq", "dnsmasq-base"),
                             ("openssl", "openssl"), ("/usr/lib/ocf/resource.d/heartbeat/nginx", "resource-agents")):
        need_program(program, package)
    with Lab(nodes=2, vip=f"{VIP}/16", systemd=True) as lab:
        set_up(lab)
        expect_healthy(lab)
        missed = [defect.what for defect in DEFECTS if not is_found(lab, defect)]
        expect(len(DEFECTS) >= 20 and len(missed) <= 20 - MIN_FOUND, f"doctor has found {len(DEFECTS) - len(missed)} of {len(DEFECTS)} defects; missed: {missed}")
        expect_healthy(lab)
        # This also proves that each failover above has failed because of its defect.
        for resource in sorted({defect.resource for defect in DEFECTS}):
            expect(fails_over(lab, resource), f"{resource} fails over to the repaired node")


main(test)
