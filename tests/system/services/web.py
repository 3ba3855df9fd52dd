"""Debian's nginx and haproxy units fail over, in a cluster that grew from the README's quick start.

usage: web.py [--full]

haproxy listens on the virtual IP and passes requests to the local nginx, while a client sends numbered requests.
The short run covers a broken nginx.conf, a killed process and an isolated node. --full adds a switchover, a power loss
and a restart of the whole cluster.
"""
import json
import subprocess
import sys
import threading
import time

from labkit import RELEVO, VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import is_active, shell, unit_property, wait_idle, write_file

ADDRESS = f"address-{VIP}"
NGINX_CONF = """pid /run/nginx.pid;
error_log stderr;
events {}
http {
  access_log off;
  server { listen 127.0.0.1:8080; location / { return 200 "$arg_n NODE"; } }
}
"""
HAPROXY_CONF = f"""defaults
  mode http
  timeout connect 2s
  timeout client 5s
  timeout server 5s
listen site
  bind {VIP}:80
  server local 127.0.0.1:8080
"""
CLIENT = f"""
import http.client, itertools, time
for number in itertools.count():
    try:
        connection = http.client.HTTPConnection("{VIP}", timeout=1)
        connection.request("GET", f"/?n={{number}}")
        response = connection.getresponse()
        print(number, response.read().decode() if response.status == 200 else "", flush=True)
    except (OSError, http.client.HTTPException):
        print(number, flush=True)
    time.sleep(0.05)
"""


class Client:
    """Sends numbered requests to the virtual IP, and records when and by which node each one was answered."""

    def __init__(self, lab: Lab) -> None:
        self.answers: list[tuple[float, str]] = []
        self.wrong: list[str] = []
        self.process = subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "client", "--", "python3", "-c", CLIENT],
                                        stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        threading.Thread(target=self.read, daemon=True).start()

    def read(self) -> None:
        for line in self.process.stdout or []:
            words = line.split()
            if len(words) == 3 and words[0] == words[1]:
                self.answers.append((time.monotonic(), words[2]))
            elif len(words) > 1:
                self.wrong.append(line)

    def wait_served(self, what: str, nodes: list[str]) -> str:
        """Waits until one of `nodes` has answered five new requests in a row, and returns that node."""
        start = time.monotonic()

        def server() -> str:
            last = {node if at > start else "" for at, node in self.answers[-5:]}
            return last.pop() if len(last) == 1 and last <= set(nodes) else ""
        node = str(wait_until(what, server, 120))
        expect(not self.wrong, f"{what} ({node}, after {time.monotonic() - start:.1f} s)")
        return node

    def close(self) -> None:
        self.process.terminate()
        self.process.wait()


def others(lab: Lab, node: str) -> list[str]:
    return [other for other in lab.nodes() if other != node]


def fenced_nodes(lab: Lab, node: str) -> set[str]:
    return {fence["target"].split(".")[0] for fence in json.loads(lab.sh(node, "relevo", "status", "--json"))["fences"]}


def wait_whole(lab: Lab, client: Client) -> str:
    """Waits until all nodes are online and idle, checks that only one runs the units, and returns that node."""
    for node in lab.nodes():
        wait_until(f"{node} sees all nodes", lambda: "3 of 3 nodes" in shell(lab, node, "pcs cluster status", check=False), 120, 0.5)
    wait_idle(lab, "nodo1")
    holder = client.wait_served("the site is up", lab.nodes())
    for unit in ("nginx", "haproxy"):
        expect([node for node in lab.nodes() if is_active(lab, node, unit)] == [holder], f"{unit} runs only on {holder}")
    return holder


def join(lab: Lab, node: str) -> None:
    shell(lab, node, lab.sh("nodo1", "relevo", "vip", "invite").splitlines()[-1])


def grow_from_quick_start(lab: Lab) -> None:
    for node in lab.nodes():
        write_file(lab, node, "/etc/nginx/nginx.conf", NGINX_CONF.replace("NODE", node))
        write_file(lab, node, "/etc/haproxy/haproxy.cfg", HAPROXY_CONF)
    shell(lab, "nodo1", f"relevo vip add {VIP}")
    join(lab, "nodo2")
    shell(lab, "nodo1", f"pcs resource create nginx systemd:nginx op monitor interval=1s --with {ADDRESS};"
                        "pcs resource create haproxy systemd:haproxy op monitor interval=1s --with nginx")
    join(lab, "nodo3")
    shell(lab, "nodo1", "pcs stonith create power fence_relevo_lab; pcs property set stonith-enabled=true")


def check_broken_configuration(lab: Lab, client: Client, holder: str) -> None:
    shell(lab, holder, "echo broken >> /etc/nginx/nginx.conf; systemctl restart nginx", check=False)
    client.wait_served("a broken nginx.conf fails over", others(lab, holder))
    expect("nginx.service failed to start" in shell(lab, holder, "pcs status"), "the status shows the failed start")
    shell(lab, holder, "sed -i /^broken/d /etc/nginx/nginx.conf; pcs resource cleanup")


def check_killed_process(lab: Lab, client: Client, holder: str, unit: str) -> None:
    process = unit_property(lab, holder, unit, "MainPID")
    shell(lab, holder, f"systemctl kill -s KILL {unit}")
    wait_until("the cluster counts the failure", lambda: f"fail-count-{unit}" in shell(lab, holder, "cibadmin -Q -o status"), 60, 0.2)
    client.wait_served(f"the cluster restarts a killed {unit}", lab.nodes())
    expect(unit_property(lab, holder, unit, "MainPID") != process and unit_property(lab, holder, unit, "NRestarts") == "0",
           "systemd has not restarted it")


def check_isolated_node(lab: Lab, client: Client, holder: str) -> None:
    majority = others(lab, holder)
    managers = [lab.pid_of(node, "relevo-resmgrd") for node in majority]
    old_manager = lab.pid_of(holder, "relevo-resmgrd")
    lab.lab("partition", f"{holder[4:]}:{majority[0][4:]},{majority[1][4:]}")
    client.wait_served("the majority takes over from an isolated node", majority)
    wait_until("the fenced node boots into the partition", lambda: lab.pid_of(holder, "relevo-resmgrd") not in (None, old_manager), 90, 0.2)
    time.sleep(25 if "--full" in sys.argv else 5)  # the long wait outlasts dc-deadtime
    expect(lab.owners() in ([majority[0]], [majority[1]]) and not is_active(lab, holder, "nginx"), "the isolated node runs nothing")
    lab.lab("heal")
    wait_whole(lab, client)
    expect([lab.pid_of(node, "relevo-resmgrd") for node in majority] == managers and fenced_nodes(lab, majority[0]) == {holder},
           "the isolated node has fenced no one")


def check_switchover(lab: Lab, client: Client, holder: str) -> None:
    shell(lab, holder, "pcs node standby")
    client.wait_served("standby moves the site", others(lab, holder))
    shell(lab, holder, "pcs node unstandby")


def check_power_loss(lab: Lab, client: Client, holder: str) -> None:
    lab.lab("power-off", holder)
    client.wait_served("the site fails over after a power loss", others(lab, holder))


def check_cluster_restart(lab: Lab, client: Client) -> None:
    shell(lab, "nodo1", "pcs cluster stop --all")
    expect(not any(is_active(lab, node, unit) for node in lab.nodes() for unit in ("nginx", "haproxy")), "the cluster's stop ends the units")
    shell(lab, "nodo1", "pcs cluster start --all")
    client.wait_served("the site returns after a restart of the whole cluster", lab.nodes())


def test() -> None:
    for program, package in (("systemctl", "systemd"), ("nginx", "nginx-light"), ("haproxy", "haproxy")):
        need_program(program, package)
    with Lab(nodes=3, bare=True, systemd=True) as lab:
        client = Client(lab)
        try:
            grow_from_quick_start(lab)
            check_broken_configuration(lab, client, wait_whole(lab, client))
            check_killed_process(lab, client, wait_whole(lab, client), "haproxy")
            check_isolated_node(lab, client, wait_whole(lab, client))
            if "--full" in sys.argv:
                check_killed_process(lab, client, wait_whole(lab, client), "nginx")
                check_switchover(lab, client, wait_whole(lab, client))
                check_power_loss(lab, client, wait_whole(lab, client))
                wait_whole(lab, client)
                check_cluster_restart(lab, client)
                wait_whole(lab, client)
        finally:
            client.close()


main(test)
