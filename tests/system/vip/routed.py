"""Virtual IPs outside the subnets of the nodes, behind a load balancer, and moved by a provider.

usage: routed.py any_address|probe|hook|hetzner|digitalocean|late_request|outage
"""
import contextlib
import json
import os
import signal
import sys
import time
from collections.abc import Iterator
from typing import Any

from cloud_api import NO_ANSWER, TOKEN
from lab_cloud import FLOATING_IP, RESERVED_IP, LabCloud
from labkit import RELEVO, Lab, expect, main, run, wait_until
from many_addresses import write_file
from skips import need_program

PORT = 61000
HOOK = """#!/bin/sh
echo "$1 $RELEVO_NODE" >> /tmp/calls
sleep 0.3
[ ! -e /tmp/hang-$1 ] || exec sleep 777
[ ! -e /tmp/refuse-$1 ] || { echo "the account is closed" >&2; exit 1; }
case $1 in
  check) echo local=yes ;;
  assign) touch /tmp/owned ;;
  owner) [ -e /tmp/owned ] && echo self || echo other ;;
esac
"""


def shell(lab: Lab, node: str, script: str, check: bool = True) -> str:
    return str(lab.sh(node, "bash", "-ec", script, check=check, timeout=200))


def status(lab: Lab, node: str) -> dict[str, Any]:
    return dict(json.loads(lab.sh(node, "relevo", "vip", "--json"))[0])


def expect_refusal(lab: Lab, arguments: str, code: int, text: str) -> None:
    before = shell(lab, "nodo1", "cibadmin -Q -o resources")
    done = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "relevo", "vip", "add", *arguments.split(), check=False)
    expect(done.returncode == code and text in done.stderr, f"'{arguments}' exits with {code}: {done.stderr.strip()}")
    expect(shell(lab, "nodo1", "cibadmin -Q -o resources") == before, "the resources are unchanged")


def expect_no_failure(lab: Lab, node: str) -> None:
    expect("fail-count" not in shell(lab, node, "cibadmin -Q -o status"), "no failure is counted")


def any_address() -> None:
    with Lab(nodes=2) as lab:
        shell(lab, "nodo1", f"relevo vip add {FLOATING_IP} --prefer nodo1.example.com")
        expect(lab.owners(FLOATING_IP) == ["nodo1"], "an address outside the subnets is active when the command ends")
        shell(lab, "client", f"ip route add {FLOATING_IP} dev eth0; ping -c1 -W2 {FLOATING_IP}")
        shell(lab, "nodo1", "relevo vip release")
        expect("1 received" in shell(lab, "client", f"ping -c1 -W2 {FLOATING_IP}"), "the client follows a move")
        shell(lab, "nodo1", "relevo vip add 2001:db8::10; relevo vip add 10.99.0.1/32 --nic lo")
        for arguments in ("--via carp", "--via probe:0", "--via hook:move", "--via hetzner", "--via aws --token-file /etc/hostname"):
            expect_refusal(lab, f"192.0.2.1 {arguments}", 2, "")
        expect_refusal(lab, "192.0.2.1/24 --via probe:80", 2, "always 32")
        expect_refusal(lab, "192.0.2.1 --via hetzner --token-file /etc/hosts", 1, "does not contain an API token")
        expect_refusal(lab, "192.0.2.1 --nic eth9 --force", 1, "eth9")
        expect_refusal(lab, "172.31.0.12 --via probe:80", 1, "nodo2")
        shell(lab, "nodo1", "pcs property set maintenance-mode=true")
        expect_refusal(lab, "172.31.0.101", 1, "maintenance mode")
        shell(lab, "nodo1", "pcs property set maintenance-mode=false; pcs node standby --all")
        expect_refusal(lab, "172.31.0.101", 1, "no node may start it")


def probe() -> None:
    need_program("haproxy", "haproxy")
    with Lab(nodes=3, systemd=True) as lab:
        def listeners() -> list[str]:
            return [node for node in lab.nodes() if run("ss", "-N", f"{lab.name}-{node}", "-Hltn", f"sport = {PORT}", check=False).stdout]

        def wait_for_balancer(wanted: str) -> None:
            def is_done() -> bool:
                # The nodes are read one after another, so only a repeated result proves an overlap.
                assert len(listeners()) < 2 or len(listeners()) < 2, "the port is open on two nodes"
                rows = [line.split(",") for line in shell(lab, "client", "curl -s 'http://127.0.0.1:8404/;csv'").splitlines()]
                return [row[1] for row in rows if row[1:] and row[1] in lab.nodes() and row[17] == "UP"] == [wanted] == listeners()
            wait_until(f"HAProxy uses only {wanted}", is_done)
            print(f"ok   HAProxy uses only {wanted}")

        shell(lab, "nodo3", f"systemd-run --unit other python3 -m http.server {PORT}")
        wait_until("another program has the port", listeners)
        expect_refusal(lab, f"{FLOATING_IP} --via probe:{PORT}", 1, "nodo3.example.com: cannot listen")
        shell(lab, "nodo3", "systemctl stop other")
        shell(lab, "nodo1", f"relevo vip add {FLOATING_IP} --via probe:{PORT} --prefer nodo1.example.com,nodo2.example.com")
        expect_refusal(lab, f"{RESERVED_IP} --via probe:{PORT}", 1, f"belongs to the virtual IP {FLOATING_IP}")
        servers = "".join(f" server nodo{n} 172.31.0.1{n}:80 check port {PORT} inter 100 rise 1 fall 1\n" for n in (1, 2, 3))
        write_file(lab, "client", "/tmp/haproxy.cfg", "listen web\n mode http\n bind 127.0.0.1:8404\n stats uri /\n option httpchk\n" + servers)
        shell(lab, "client", "haproxy -D -q -f /tmp/haproxy.cfg")
        wait_for_balancer("nodo1")
        shell(lab, "nodo1", "systemctl stop relevo-hostd")
        expect(listeners() == ["nodo1"], "the port does not depend on relevo-hostd")
        shell(lab, "nodo1", "systemctl start relevo-hostd")
        os.kill(lab.pid_of("nodo1", "IPaddr2", "start"), signal.SIGKILL)
        wait_for_balancer("nodo1")
        expect_no_failure(lab, "nodo1")
        for fault, repair in ((("exec", "nodo1", "--", "pcs", "node", "standby"), ("exec", "nodo1", "--", "pcs", "node", "unstandby")),
                              (("link-down", "nodo1"), ("link-up", "nodo1")), (("power-off", "nodo1"), ("power-on", "nodo1"))):
            lab.lab(*fault)
            wait_for_balancer("nodo2")
            lab.lab(*repair)
            wait_for_balancer("nodo1")
        os.kill(lab.pid_of("nodo1", "IPaddr2", "start"), signal.SIGSTOP)
        os.kill(lab.pid_of("nodo1", "relevo-resmgrd"), signal.SIGSTOP)
        wait_until("the port closes with the lease, although its process is stopped", lambda: "nodo1" not in listeners(), 4)


def hook() -> None:
    with Lab(nodes=2) as lab:
        arguments = f"{FLOATING_IP} --via hook:/etc/move --prefer nodo1.example.com"
        for node in lab.nodes():
            expect_refusal(lab, arguments, 1, f"{node}.example.com: cannot run /etc/move")
            write_file(lab, node, "/etc/move", HOOK)
            shell(lab, node, "chmod 755 /etc/move; touch /tmp/refuse-assign")
        expect_refusal(lab, arguments, 1, "the account is closed")
        expect(not lab.owners(FLOATING_IP), "an address that no node can assign is removed again")
        shell(lab, "nodo2", "rm /tmp/refuse-assign")
        shell(lab, "nodo1", f"relevo vip add {arguments}")
        expect(lab.owners(FLOATING_IP) == ["nodo2"] and status(lab, "nodo1")["confirmed"], "after a refusal, the next node takes the address")
        shell(lab, "nodo1", "rm /tmp/refuse-assign; touch /tmp/hang-assign; pcs resource cleanup")
        wait_until("the hook hangs", lambda: lab.pid_of("nodo1", "sleep", "777"))
        expect(lab.owners(FLOATING_IP) == ["nodo1"] and "not confirmed" in shell(lab, "nodo2", "relevo vip"), "the start does not wait for the hook")
        expect("has not confirmed" in shell(lab, "nodo2", "relevo status 2>&1", check=False), "the status warns")
        shell(lab, "nodo1", ": > /tmp/calls; relevo vip release")
        wait_until("the stop kills the hook", lambda: not lab.pid_of("nodo1", "sleep", "777"), 2)
        wait_until("the new holder is confirmed", lambda: status(lab, "nodo1")["confirmed"])
        shell(lab, "nodo2", "rm /tmp/owned")
        os.kill(lab.pid_of("nodo2", "relevo-resmgrd"), signal.SIGKILL)
        wait_until("a restarted resource manager assigns the address", lambda: shell(lab, "nodo2", "ls /tmp/owned", check=False))
        expect(not shell(lab, "nodo1", "grep -v ^check /tmp/calls", check=False), "a node without the address makes no calls")
        expect_no_failure(lab, "nodo1")
        shell(lab, "nodo1", f"relevo vip remove {FLOATING_IP}")
        wait_until("no attribute remains", lambda: "relevo-assignment" not in shell(lab, "nodo1", "cibadmin -Q"))


@contextlib.contextmanager
def quick_start(provider: str, address: str) -> Iterator[tuple[Lab, LabCloud]]:
    with Lab(nodes=2, bare=True, systemd=True) as lab, LabCloud(lab) as cloud:
        for node in lab.nodes():
            shell(lab, node, "systemctl enable --now relevo-hostd")
        output = lab.sh("nodo1", "relevo", "vip", "add", address, *cloud.options(provider))
        expect(cloud.answers(address), f"the client reaches the address when the command ends:\n{output}")
        shell(lab, "nodo2", output.splitlines()[-1])
        yield lab, cloud


def service(provider: str, address: str) -> None:
    need_program("nginx", "nginx")
    with quick_start(provider, address) as (lab, cloud):
        def is_served() -> bool:
            return bool(shell(lab, "client", f"curl -sI -m1 http://{address}/", check=False))

        print(shell(lab, "nodo1", f"relevo service add nginx --vip {address} --tcp 80 2>&1"))
        expect(is_served(), "nginx answers")
        expect(bool(lab.owners(address)) == (provider == "hetzner"), "the address is on an interface only if the provider needs that")
        cloud.fail(401, "nodo2")
        findings = shell(lab, "nodo1", "relevo doctor --record --only takeover 2>&1; true", check=False)
        expect("the check of the address failed on nodo2" in " ".join(findings.split()), f"doctor finds the revoked token:\n{findings}")
        readiness = shell(lab, "nodo1", "relevo status failover 2>&1", check=False)
        expect("takeover.configuration" in readiness, f"the failover is blocked:\n{readiness}")
        cloud.recover()
        nginx = shell(lab, "nodo1", "systemctl show -p MainPID nginx")
        for token, is_valid in (("wrong", False), (TOKEN, True)):
            shell(lab, "nodo1", f"echo {token} | relevo secret set address-{address} via_token")
            wait_until("the new token is used", lambda: status(lab, "nodo2")["confirmed"] == is_valid)  # noqa: B023
        expect(shell(lab, "nodo1", "systemctl show -p MainPID nginx") == nginx, "a new token restarts nothing")
        shell(lab, "nodo1", "relevo export > /tmp/cluster.yaml; relevo apply /tmp/cluster.yaml; mkdir /tmp/r; cd /tmp/r; relevo report report.tar.gz; tar xf *.tar*")
        for node in lab.nodes():
            traces = shell(lab, node, f"ps axww > /tmp/ps; journalctl > /tmp/log; grep -rlsD skip '{TOKEN[:-1]}[{TOKEN[-1]}]' "
                           "/tmp/{ps,log,r,cluster.yaml} /var/{lib,log}/relevo /run/{relevo,resource-agents}", check=False)
            expect(not traces, f"no file, log or process of {node} shows the token {traces}")
        cloud.fail(500)
        lab.lab("power-off", "nodo1")
        wait_until("the status shows the error", lambda: "error" in status(lab, "nodo2"))
        shell(lab, "nodo2", "crm_resource --wait; systemctl is-active nginx")
        cloud.recover()
        wait_until("the client reaches nginx on the other node", is_served, 35)
        expect_no_failure(lab, "nodo2")


def late_request() -> None:
    with quick_start("hetzner", FLOATING_IP) as (lab, cloud):
        cloud.delay_next_assignment("nodo2", 20)
        shell(lab, "nodo2", "relevo vip take")
        wait_until("nodo2 sends its request", lambda: any(one.node == "nodo2" and one.path.endswith("/assign") for one in cloud.log))
        time.sleep(1)
        lab.lab("power-off", "nodo2")
        wait_until("the request of the dead node takes effect", lambda: cloud.owner(FLOATING_IP) == "nodo2")
        wait_until("the holder corrects it", lambda: cloud.answers(FLOATING_IP), 20)


def outage() -> None:
    with quick_start("hetzner", FLOATING_IP) as (lab, cloud):
        for node in lab.nodes():
            write_file(lab, node, "/etc/notify", '#!/bin/sh\necho "$CRM_alert_kind $CRM_alert_task $CRM_alert_desc" >> /tmp/alerts\n')
            shell(lab, node, "chmod 755 /etc/notify")
        shell(lab, "nodo1", "crm_resource --wait; pcs alert create path=/etc/notify")
        time.sleep(60)
        before = cloud.requests()
        time.sleep(180)
        expect(cloud.requests() - before <= 3, f"three idle minutes cost {cloud.requests() - before} requests")
        for fault in (500, 429, NO_ANSWER):
            cloud.fail(fault)
            time.sleep(200)
            expect(lab.owners(FLOATING_IP) == ["nodo1"] and cloud.answers(FLOATING_IP), "the address stays")
        alerts = "".join(shell(lab, node, "cat /tmp/alerts", check=False) for node in lab.nodes()).splitlines()
        expect(len(alerts) == 1 and alerts[0].startswith("resource assign"), f"ten minutes cause one alert: {alerts}")
        lab.lab("power-off", "nodo1")
        time.sleep(70)
        cloud.recover()
        began = time.monotonic()
        wait_until("the address is assigned", lambda: cloud.answers(FLOATING_IP), 35)
        print(f"the address answered {time.monotonic() - began:.0f} s after the API had returned")
        expect_no_failure(lab, "nodo2")


PARTS = {"any_address": any_address, "probe": probe, "hook": hook, "late_request": late_request, "outage": outage,
         "hetzner": lambda: service("hetzner", FLOATING_IP), "digitalocean": lambda: service("digitalocean", RESERVED_IP)}

if __name__ == "__main__":
    main(PARTS[sys.argv[1]])
