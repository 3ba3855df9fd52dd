"""A new user's first week after the quick start, with only the commands of the manual.

Every command on every host counts, except status commands and the installation of software.
A client requests all services meanwhile. A request may fail only if the node of that service goes down.
"""
import contextlib
import json
import shlex
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from doctor_findings import problems_in
from fence_devices import CLIENT_ADDRESS, missing_programs
from hypervisors import PASSWORD, Hypervisor
from labkit import VIP, Lab, expect, main, wait_until
from skips import skip

MAX_COMMANDS = 35
MAX_FAILOVER_SECONDS = 30
PROXY_VIP, APP_VIP, VIP6, NEW_ADDRESS = "172.31.0.101", "172.31.0.102", "fd00:31::100", "172.31.0.23"
LOGIN = "-u hacluster -p lab-only"
BACKUP = "/var/tmp/cluster.tar.bz2"
INSTALL = r"""mkdir -p /var/www/html; hostname > /var/www/html/index.html
echo 'server { listen 443 ssl; ssl_certificate /etc/site.pem; ssl_certificate_key /etc/site.pem; root /var/www/html; }' \
  > /etc/nginx/conf.d/tls.conf
printf 'frontend site\n bind :8080\n monitor-uri /health\n' >> /etc/haproxy/haproxy.cfg
cd /etc/systemd/system
printf '[Service]\nExecStart=/bin/sleep infinity\n' > worker.service
printf '[Service]\nExecStart=/usr/bin/python3 -m http.server -d /var/www/html 8000\n' > app.service
printf '%s\n' '[Unit]' 'Before=relevo-membershipd.service' '[Service]' 'Type=oneshot' "ExecStart=/bin/sh /etc/addresses" \
  '[Install]' 'WantedBy=multi-user.target' > addresses.service
echo "ip address add fd00:31::1$(hostname -s | tr -dc 0-9)/64 dev eth0 nodad" > /etc/addresses
systemctl daemon-reload; systemctl enable --now addresses"""
# Leaves the disk of a host as it is after a new installation.
ERASE = """relevo cluster disable; systemctl kill --signal STOP relevo-hostd relevo-resmgrd relevo-membershipd
find /etc/relevo /etc/corosync /var/lib/relevo /var/lib/relevo-hostd -type f -delete || true
rm -f /etc/systemd/system/*.d/*relevo-guard*"""


class Week:
    def __init__(self, lab: Lab, hypervisor: Hypervisor) -> None:
        self.lab, self.hypervisor = lab, hypervisor
        self.counts: Counter[str] = Counter()
        self.task_name = ""
        self.urls: dict[str, str] = {}  # the service of each URL

    def shell(self, line: str, node: str = "nodo1", check: bool = True) -> str:
        return str(self.lab.sh(node, "sh", "-ec", f"exec 2>&1 </dev/null; {line}", check=check, timeout=240))

    def command(self, line: str, node: str = "nodo1", check: bool = True) -> str:
        """Runs and counts a command of the user."""
        self.counts[self.task_name] += 1
        output = self.shell(line, node, check)
        print(f"{node}# {line[:150]}\n{output}", flush=True)
        return output

    def placement(self) -> dict[str, str]:
        return {one["name"]: one["node"] for one in json.loads(self.shell("relevo service list --json"))}

    def wait_for_services(self) -> None:
        self.shell("relevo status wait 120")
        for url in self.urls:
            self.shell(f"curl -fsSg --noproxy '*' -m 3 --retry 30 --retry-delay 1 --retry-all-errors {url}", "client")

    def wait_online(self, node: str) -> None:
        wait_until(f"{node} sees three nodes online",
                   lambda: self.shell("relevo status nodes --json", node, check=False).count('"online": true') == 3, 120, 1)

    @contextlib.contextmanager
    def task(self, name: str, lost_node: str = "") -> Iterator[None]:
        """Checks that only the services on `lost_node` move or miss a request."""
        self.task_name, before = name, self.placement()
        may_move = {service for service, node in before.items() if node.split(".")[0] == lost_node}
        with subprocess.Popen(["ip", "netns", "exec", f"{self.lab.name}-client", sys.executable, str(Path(__file__).with_name("client.py")),
                               *self.urls], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
            assert client.stdout is not None
            client.stdout.readline()
            yield
            self.wait_for_services()
            outages = json.loads(client.communicate()[0])
        expect(all(seconds <= (MAX_FAILOVER_SECONDS if self.urls[url] in may_move else 0) for url, seconds in outages.items()),
               f"{name}: no service is interrupted needlessly {outages}")
        after = self.placement()
        expect(all(after[one] == before[one] for one in before.keys() - may_move), f"{name}: no service moves needlessly")

    def quick_start(self) -> None:
        self.shell("ip address add fd00:31::1/64 dev eth0 nodad", "client")
        pem = self.shell(f"openssl req -x509 -newkey ed25519 -nodes -subj /CN=site -addext subjectAltName=IP:{VIP} -keyout - 2>/dev/null")
        for node in self.lab.nodes():
            self.shell(f"echo '{pem}' > /etc/site.pem; openssl x509 -in /etc/site.pem >> /etc/ssl/certs/ca-certificates.crt; {INSTALL}", node)
        self.shell(f"relevo vip add {VIP}")
        self.shell(self.shell("relevo vip invite").splitlines()[-1], "nodo2")
        self.shell(f"echo {shlex.quote(PASSWORD)} | relevo fencing setup --device vmware --address {CLIENT_ADDRESS} "
                   "--user admin --password-file - --insecure --yes")
        self.shell(f"relevo service add nginx --vip {VIP}")
        self.urls[f"http://{VIP}/"] = "nginx"

    def extend_services(self) -> None:
        with self.task("HAProxy with --everywhere"):
            self.command(f"relevo service add haproxy --vip {PROXY_VIP} --everywhere --http http://{PROXY_VIP}:8080/health")
            self.urls[f"http://{PROXY_VIP}:8080/health"] = "haproxy"
        with self.task("Two units"):
            self.command(f"relevo service add worker app --name app --vip {APP_VIP}")
            self.urls[f"http://{APP_VIP}:8000/"] = "app"
        with self.task("HTTPS check"):
            self.command(f"relevo service update nginx --http https://{VIP}/")
        with self.task("IPv6 address"):
            self.command(f"relevo service update nginx --add-vip {VIP6}")
            self.urls[f"http://[{VIP6}]/"] = "nginx"

    def add_node(self) -> None:
        with self.task("Third node"):
            joined = self.command(self.command("relevo vip invite").splitlines()[-1], "nodo3")
            expect("relevo fencing setup" in joined, "the join names the next command")
            self.command("relevo fencing setup --yes")

    def reboot(self, node: str) -> None:
        with self.task("Patch and reboot three nodes", node):
            self.command("systemctl --no-block reboot", node, check=False)
            wait_until(f"{node} has left", lambda: self.lab.pid_of(node, "relevo-membershipd") is None, 120, 0.5)
            # A lab host does not boot again by itself.
            self.lab.lab("power-off", node, check=False)
            self.lab.lab("power-on", node)
            self.wait_online(node)

    def boot_new_host(self, node: str) -> None:
        self.lab.lab("power-on", node)
        self.hypervisor.machine(node).is_on = True
        wait_until(f"relevo-hostd listens on {node}", lambda: ":2224" in self.shell("ss -ltn", node, check=False), 60, 0.5)

    def replace_node(self) -> None:
        with self.task("Replace a dead node", "nodo3"):
            self.hypervisor.can_power_on = False
            self.shell(ERASE, "nodo3")
            self.lab.lab("power-off", "nodo3")
            self.hypervisor.machine("nodo3").is_on = False
            wait_until("nodo3 is fenced", lambda: "OFFLINE: [ nodo3" in self.shell("relevo status"), 120, 1)
            self.boot_new_host("nodo3")
            self.command("echo hacluster:lab-only | chpasswd", "nodo3")
            self.command("relevo host deauth nodo3.example.com")
            self.command(f"relevo host auth nodo3.example.com addr=172.31.0.13 {LOGIN}")
            added = self.command("relevo cluster node add nodo3.example.com addr=172.31.0.13 --start --enable")
            expect("previous machine" in added, "the command warns about the old fence device")
            self.command("relevo fencing setup --yes")

    def change_address(self) -> None:
        add, delete = f"ip address add {NEW_ADDRESS}/24 dev eth0", "ip address del 172.31.0.13/16 dev eth0"
        # With another prefix length, the new address is not deleted together with the old one.
        # The file stands for the host's network configuration.
        self.shell(f"echo '{delete}; {add}' >> /etc/addresses", "nodo3")
        with self.task("Change a node's address"):
            self.command(add, "nodo3")
            self.command(f"relevo cluster link update 0 nodo3.example.com={NEW_ADDRESS}")
            self.command(f"relevo host auth nodo3.example.com addr={NEW_ADDRESS} {LOGIN}")
            self.command(delete, "nodo3")
            self.check_health("nodo2")

    def check_health(self, node: str) -> None:
        self.wait_online(node)
        wait_until(f"{node} reaches all hosts", lambda: self.shell("relevo status pcsd", node, check=False).count("Online") == 3, 90, 1)
        problems = problems_in(self.lab.sh(node, "relevo", "doctor", "--json", check=False))
        expect(all(grade != "FAIL" for grade, _ in problems), f"doctor finds no failure {problems}")

    def restore(self) -> None:
        self.task_name = "Restore on three new hosts"
        self.command(f"relevo config backup {BACKUP.removesuffix('.tar.bz2')}")
        archive = self.shell(f"base64 -w0 {BACKUP}")
        self.shell("relevo cluster stop --all")
        for node in self.lab.nodes():
            self.shell(ERASE, node)
            self.lab.lab("power-off", node)
        for node in self.lab.nodes():
            self.boot_new_host(node)
            self.command(f"echo {archive} | base64 -d > {BACKUP}", node)
            self.command(f"relevo config restore {BACKUP} --local", node)
        for node in self.lab.nodes():
            self.command("relevo cluster start", node)
        self.wait_online("nodo1")
        self.wait_for_services()
        wait_until("the hosts trust each other", lambda: self.shell("relevo status pcsd", check=False).count("Online") == 3, 90, 1)
        self.command("relevo cluster enable --all")
        self.check_health("nodo1")

    def remove_everything(self) -> None:
        self.task_name = "Remove everything"
        for service in self.placement():
            self.command(f"relevo service remove {service}")
        self.command("relevo cluster destroy --all")
        expect(not any(self.lab.owners(address) for address in (VIP, PROXY_VIP, APP_VIP)), "no virtual IP remains")
        for node in self.lab.nodes():
            expect("active" not in self.shell("systemctl is-active nginx haproxy worker app", node, check=False).split(),
                   f"no service runs on {node}")
            self.shell("systemctl start nginx; systemctl is-active nginx", node)


def first_week() -> None:
    if missing := missing_programs("nginx", "haproxy", "curl", "openssl", "fence_vmware_rest", "systemctl"):
        skip(f"these programs are missing: {', '.join(missing)}")
    with Lab(nodes=3, bare=True, systemd=True) as lab, Hypervisor(lab) as hypervisor:
        week = Week(lab, hypervisor)
        week.quick_start()
        week.extend_services()
        week.add_node()
        for node in lab.nodes():
            week.reboot(node)
        week.replace_node()
        week.change_address()
        week.restore()
        with week.task("Add an HTTP check"):
            week.command(f"relevo service update app --http http://{APP_VIP}:8000/")
        week.remove_everything()
        expect(not any(one.power_offs for one in hypervisor.machines), "no running node was fenced")
    for name, count in week.counts.items():
        print(f"{count:3}  {name}")
    total = sum(week.counts.values())
    expect(total <= MAX_COMMANDS, f"the week takes {total} commands, of at most {MAX_COMMANDS}")


main(first_week)
