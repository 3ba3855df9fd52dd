"""`relevo service` with Debian's nginx and HAProxy, on two hosts that follow the quick start.

usage: scenarios.py nginx|refusals|failover|haproxy|disk|update|units|firewall|activation
"""
import json
import sys
from typing import Any
from xml.etree import ElementTree

from doctor_findings import problems_in
from labkit import RELEVO, VIP, Lab, expect, main, need_disks, run, wait_until
from skips import need_program
from systemd_lab import is_active, shell, unit_property, wait_idle, write_file

ADD_NGINX = f"relevo service add nginx --vip {VIP}"
UPDATE_NGINX = "relevo service update nginx"
HAPROXY_CONF = f"""defaults
  mode http
  timeout client 5s
frontend site
  bind {VIP}:80
  http-request return status 200 content-type text/plain string NODE
"""
WORKER_UNIT = "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n"


def quick_start(lab: Lab, unit: str = "nginx") -> None:
    """Enables and starts the unit on both hosts, as its package does, and forms a cluster with the address on nodo1."""
    for node in lab.nodes():
        shell(lab, node, f"echo {node} > /var/www/html/index.html; systemctl enable --now {unit}")
    shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
    wait_idle(lab, "nodo1")


def enable_fencing(lab: Lab) -> None:
    shell(lab, "nodo1", "relevo stonith create power fence_relevo_lab pcmk_delay_max=1;"
                        "relevo property set stonith-enabled=true stonith-action=off")
    wait_idle(lab, "nodo1")


def wait_page(lab: Lab, text: str) -> None:
    wait_until(f"the client receives {text}",
               lambda: shell(lab, "client", f"curl -sf -m 1 http://{VIP}/", check=False) == text, 90, 0.3)


def services(lab: Lab, node: str = "nodo1") -> Any:
    return json.loads(lab.sh(node, "relevo", "service", "--json"))


def configuration(lab: Lab) -> str:
    return shell(lab, "nodo1", "cibadmin -Q -o resources; cibadmin -Q -o constraints")


def unit_states(lab: Lab, unit: str = "nginx") -> list[tuple[str, bool]]:
    return [(unit_property(lab, node, unit, "UnitFileState"), is_active(lab, node, unit)) for node in lab.nodes()]


def address_start(lab: Lab) -> list[str]:
    """Returns the call ID of the address's last start. It changes with every restart."""
    status = ElementTree.fromstring(shell(lab, "nodo1", "cibadmin -Q -o status"))
    starts = status.findall(f".//lrm_resource[@id='address-{VIP}']/lrm_rsc_op[@operation='start']")
    assert starts, "the address has started"
    return [start.attrib["call-id"] for start in starts]


def fail_counts(lab: Lab) -> int:
    return shell(lab, "nodo1", "cibadmin -Q -o status").count('name="fail-count-')


def expect_failure(lab: Lab, command: str, *causes: str, unit: str = "nginx") -> None:
    """The command must fail, name the causes, and leave the configuration and the units as they were."""
    before = configuration(lab), unit_states(lab, unit)
    done = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "sh", "-c", command, check=False, timeout=300)
    print(done.stdout + done.stderr, end="")
    expect(done.returncode != 0 and all(cause in done.stderr for cause in causes), f"it fails and names {causes}")
    expect((configuration(lab), unit_states(lab, unit)) == before, "the configuration and the units are unchanged")


def expect_silent_doctor(lab: Lab) -> None:
    wait_until("doctor finds no problem", lambda: not problems_in(lab.sh("nodo1", "relevo", "doctor", "--json", check=False)), 60, 2)


def nginx(lab: Lab) -> None:
    quick_start(lab)
    enable_fencing(lab)
    first_start = address_start(lab)
    shell(lab, "nodo1", f"relevo vip check {VIP} 'file /etc/hostname'")
    original, process = configuration(lab), unit_property(lab, "nodo1", "nginx", "MainPID")
    shell(lab, "nodo2", f"{ADD_NGINX} --plan")
    expect(configuration(lab) == original and unit_states(lab) == [("enabled", True)] * 2, "--plan changes nothing")

    expect("TCP port 80" in shell(lab, "nodo2", ADD_NGINX), "add reports the port on which nginx answers")
    expect(unit_states(lab) == [("disabled", True), ("disabled", False)], "one copy runs, and none starts at boot")
    expect(unit_property(lab, "nodo1", "nginx", "MainPID") == process, "the copy on the address's node keeps running")
    expect(fail_counts(lab) == 0, "no failure is counted")
    expect("file /etc/hostname" in shell(lab, "nodo1", "relevo vip"), "the address keeps its health check")
    added = configuration(lab)
    shell(lab, "nodo1", f"{ADD_NGINX}; relevo export > /tmp/service.yml")
    expect(configuration(lab) == added, "a repeated add changes nothing")
    expect_failure(lab, f"relevo vip remove {VIP}", "--remove-vip")
    expect_silent_doctor(lab)

    shell(lab, "nodo1", "relevo undo --yes")
    wait_idle(lab, "nodo1")
    expect(configuration(lab) == original and not is_active(lab, "nodo1", "nginx"), "undo reverts the addition")
    shell(lab, "nodo1", "relevo apply /tmp/service.yml")
    wait_page(lab, "nodo1")
    wait_idle(lab, "nodo1")
    expect([one["state"] for one in services(lab)] == ["running"], "the export recreates the service")
    expect("matches" in shell(lab, "nodo1", "relevo export > /tmp/again.yml; relevo apply /tmp/again.yml"), "it round-trips")
    shell(lab, "nodo1", "relevo service remove nginx")
    expect(not services(lab) and not is_active(lab, "nodo1", "nginx"), "remove stops and deletes the service")
    shell(lab, "nodo1", "relevo undo --yes")
    wait_page(lab, "nodo1")
    wait_idle(lab, "nodo1")
    expect(address_start(lab) == first_start, "the address has never been restarted")

    shell(lab, "nodo1", "relevo drill nginx-service --yes")
    shell(lab, "nodo1", f"relevo vip prefer {VIP} nodo2,nodo1")
    wait_page(lab, "nodo2")
    wait_idle(lab, "nodo1")
    lab.lab("power-off", "nodo2")
    wait_page(lab, "nodo1")
    refusal = shell(lab, "nodo1", f"relevo service add haproxy --vip {VIP}", check=False)
    expect("nodo2.example.com is offline" in refusal, "an addition needs all nodes")


def refusals(lab: Lab) -> None:
    quick_start(lab)
    shell(lab, "nodo2", "echo broken > /etc/nginx/conf.d/broken.conf")
    expect_failure(lab, ADD_NGINX, "nodo2.example.com: ", "nginx -t")
    shell(lab, "nodo2", "rm /etc/nginx/conf.d/broken.conf; systemctl mask nginx")
    expect_failure(lab, ADD_NGINX, "nodo2.example.com: ", "masked")
    shell(lab, "nodo2", "systemctl unmask nginx")
    expect_failure(lab, f"relevo service add missing --vip {VIP}", "nodo1.example.com: ", "nodo2.example.com: ")
    expect_failure(lab, "relevo service add nginx --vip 192.0.2.20", "192.0.2.20 is not in any subnet")
    expect_failure(lab, f"{ADD_NGINX} --gateway 172.31.0.250", "ping")

    # Only the start shows these two faults, so the command must revert its changes.
    expect_failure(lab, f"{ADD_NGINX} --http /missing --start-timeout 8s", "404")
    write_file(lab, "nodo1", "/etc/systemd/system/broken.service", "[Service]\nExecStart=/bin/false\n")
    write_file(lab, "nodo2", "/etc/systemd/system/broken.service", WORKER_UNIT)
    shell(lab, "nodo1", f"relevo vip prefer {VIP} nodo1")
    expect_failure(lab, f"relevo service add broken --vip {VIP}", "journalctl -u broken.service", unit="broken")
    expect_failure(lab, f"{ADD_NGINX} --tcp 81 --start-timeout 15s > /tmp/add.log & "
                        "until grep -q Waiting /tmp/add.log || ! kill -0 $!; do sleep 0.1; done; kill $!; wait $!",
                   "interrupted", "as they were before")
    expect(fail_counts(lab) == 0, "the failed additions leave no fail count")

    shell(lab, "nodo1", "useradd -G haclient operator1; relevo acl role create all write xpath /cib;"
                        "relevo acl user create operator1 all; relevo acl enable")
    shell(lab, "nodo1", """token=$(relevo token create roles --role admin 2>/dev/null)
        curl -skf -H "Authorization: Bearer $token" -H "Content-Type: application/json" \\
          -d '{"user": "operator1", "role": "admin"}' https://127.0.0.1:2224/relevo/v1/roles""")
    expect_failure(lab, f"setpriv --reuid operator1 --regid haclient --init-groups {ADD_NGINX}", "ACL")
    shell(lab, "nodo1", ADD_NGINX)
    wait_page(lab, "nodo1")


def failover(lab: Lab) -> None:
    quick_start(lab)
    original = configuration(lab)
    for node in lab.nodes():
        shell(lab, node, "touch /var/www/html/health; ip address add fd00:31::1" + node[-1] + "/64 dev eth0 nodad")
        write_file(lab, node, "/etc/systemd/system/worker@.service", WORKER_UNIT)
    shell(lab, "nodo1", f"{ADD_NGINX} --http /health --gateway 172.31.0.1")
    shell(lab, "nodo1", f"relevo service add worker@a --vip {VIP} --check 'file /etc/passwd'; rm /var/www/html/health")
    wait_page(lab, "nodo2")
    wait_idle(lab, "nodo1")
    expect([(one["state"], one["node"]) for one in services(lab)] == [("running", "nodo2.example.com")] * 2,
           "a failing health check moves both services of the address")
    expect("404" in shell(lab, "nodo1", "relevo status"), "the status shows why the check failed")
    shell(lab, "nodo1", "touch /var/www/html/health; relevo resource cleanup")
    wait_idle(lab, "nodo1")
    expect(lab.owners() == ["nodo2"], "the service does not fail back")
    shell(lab, "nodo2", "ip route add unreachable 172.31.0.1")
    wait_page(lab, "nodo1")
    wait_idle(lab, "nodo1")

    # A failure of the checks on all nodes must not stop the unit.
    shell(lab, "nodo1", "ip route add unreachable 172.31.0.1")
    for node in lab.nodes():
        shell(lab, node, "rm /var/www/html/health")
    wait_until("the check has failed on both nodes",
               lambda: shell(lab, "nodo1", "cibadmin -Q -o status").count('name="fail-count-nginx-check') == 2, 120, 1)
    wait_idle(lab, "nodo1")
    holder = lab.wait_one_owner()
    expect(services(lab)[0]["state"] == "degraded" and is_active(lab, holder, "nginx"), "nginx keeps running")

    shell(lab, "nodo1", "relevo service remove nginx")
    expect(services(lab)[0]["state"] == "running", "the other service keeps running")
    shell(lab, "nodo1", "relevo service remove worker@a")
    expect(configuration(lab) == original, "removing both services restores the configuration")
    expect("fd00:31::100" in shell(lab, "nodo1", "relevo service add nginx --vip fd00:31::100/64 --http /"), "IPv6 works")
    shell(lab, "nodo1", "relevo service remove nginx")
    expect(configuration(lab) == original, "remove deletes an address that add has created")


def haproxy(lab: Lab) -> None:
    need_program("haproxy", "haproxy")
    quick_start(lab, "haproxy")
    enable_fencing(lab)
    original, first_start = configuration(lab), address_start(lab)
    add = f"relevo service add haproxy --vip {VIP} --everywhere --http /"
    for node in lab.nodes():
        write_file(lab, node, "/etc/haproxy/haproxy.cfg", HAPROXY_CONF.replace("NODE", node))
    expect_failure(lab, add, "net.ipv4.ip_nonlocal_bind", unit="haproxy")
    for node in lab.nodes():
        # The setting belongs to the network namespace of the lab host, where /proc/sys is read-only by default.
        shell(lab, node, "mount --bind /proc/sys/net /proc/sys/net; mount -o remount,bind,rw /proc/sys/net;"
                         "echo 1 > /proc/sys/net/ipv4/ip_nonlocal_bind")
    shell(lab, "nodo1", add)
    wait_page(lab, "nodo1")
    expect(unit_states(lab, "haproxy") == [("disabled", True)] * 2 and fail_counts(lab) == 0, "HAProxy runs on both nodes")
    expect_silent_doctor(lab)
    shell(lab, "nodo1", "relevo service remove haproxy")
    expect(configuration(lab) == original and unit_states(lab, "haproxy") == [("disabled", False)] * 2, "remove stops all copies")
    shell(lab, "nodo1", add)
    expect(address_start(lab) == first_start, "the address has never been restarted")

    standby = unit_property(lab, "nodo2", "haproxy", "MainPID")
    shell(lab, "nodo1", "systemctl kill -s KILL haproxy")
    wait_page(lab, "nodo2")
    expect(unit_property(lab, "nodo2", "haproxy", "MainPID") == standby, "a crash moves only the address")
    wait_until("the failed copy restarts", lambda: services(lab)[0]["state"] == "running", 90, 1)
    wait_idle(lab, "nodo1")
    expect(lab.owners() == ["nodo2"], "the address does not fail back")
    lab.lab("power-off", "nodo2")
    wait_page(lab, "nodo1")


def disk(lab: Lab) -> None:
    quick_start(lab)
    add = f"{ADD_NGINX} --device /dev/lab-disk1 --directory /var/www/html --fstype ext4 --tcp 80"
    expect_failure(lab, add, "relevo fencing setup")
    enable_fencing(lab)
    expect_failure(lab, add, "blkid")
    shell(lab, "nodo1", "mkdir /tmp/site; echo shared > /tmp/site/index.html; mkfs.ext4 -q -L site -d /tmp/site /dev/lab-disk1")
    shell(lab, "nodo2", "mkdir /tmp/other; mount /dev/lab-disk1 /tmp/other")
    expect_failure(lab, add, "nodo2.example.com: /dev/lab-disk1 is mounted")
    shell(lab, "nodo2", "umount /tmp/other; echo 'LABEL=site /mnt ext4 defaults' >> /etc/fstab")
    expect_failure(lab, add, "nodo2.example.com: ", "/etc/fstab")
    shell(lab, "nodo2", "sed -i /LABEL=site/d /etc/fstab")
    shell(lab, "nodo1", add)
    wait_page(lab, "shared")
    shell(lab, "nodo2", f"{UPDATE_NGINX} --device none")
    wait_page(lab, "nodo1")
    shell(lab, "nodo2", add)
    wait_page(lab, "shared")
    expect_failure(lab, "relevo undo --yes", "--device none")
    for node in lab.nodes():
        shell(lab, node, "mountpoint -q /var/www/html || touch /var/www/html/from-a-package")
    expect_failure(lab, f"{UPDATE_NGINX} --device none", "new files below the mount point")
    expect_failure(lab, f"{UPDATE_NGINX} --directory /etc/nginx", "previous configuration")
    wait_page(lab, "shared")
    expect(fail_counts(lab) == 0, "the changes of the file system leave no failure")
    shell(lab, "nodo1", "relevo service move nginx nodo1")
    expect_silent_doctor(lab)
    shell(lab, "nodo1", "echo written > /var/www/html/index.html; sync /var/www/html/index.html")
    lab.lab("power-off", "nodo1")
    wait_page(lab, "written")
    shell(lab, "nodo2", "relevo service remove nginx")
    expect(not shell(lab, "nodo2", "findmnt /var/www/html", check=False), "remove unmounts the file system")
    expect("Assertion failed" in shell(lab, "nodo2", "systemctl start nginx", check=False), "the unit does not start without its mount")


def update(lab: Lab) -> None:
    quick_start(lab)
    for node in lab.nodes():
        shell(lab, node, f"ip address add fd00:31::1{node[-1]}/64 dev eth0 nodad")
    before = configuration(lab)
    shell(lab, "nodo1", f"{ADD_NGINX} --http / && relevo undo --yes")
    wait_idle(lab, "nodo1")
    expect(configuration(lab) == before, "one undo reverts an addition with an HTTP check")
    shell(lab, "nodo1", ADD_NGINX)
    process = unit_property(lab, "nodo1", "nginx", "MainPID")

    def change(command: str) -> None:
        print(shell(lab, "nodo2", command))
        wait_idle(lab, "nodo1")
        expect(unit_property(lab, "nodo1", "nginx", "MainPID") == process and fail_counts(lab) == 0,
               f"nginx is not interrupted by: {command}")

    change("relevo resource meta nginx relevo-units= relevo-derived-timeouts= migration-threshold=5")
    expect("no start guard" in shell(lab, "nodo1", "relevo service list"), "the list names a missing guard")
    change(UPDATE_NGINX)
    shell(lab, "nodo2", "systemctl start nginx")
    expect(services(lab)[0]["guarded"] and not is_active(lab, "nodo2", "nginx"), "an update adds the guard")

    before = configuration(lab)
    extend = f"{UPDATE_NGINX} --add-vip fd00:31::100/64 --http / --check 'process nginx' --stop-timeout 200s"
    change(f"{extend} --plan")
    change(extend)
    expect(shell(lab, "nodo2", "curl -sf 'http://[fd00:31::100]/'") == "nodo1", "the IPv6 address answers")
    expect_failure(lab, f"{UPDATE_NGINX} --remove-vip 172.31.0.7", "does not have it")
    change("relevo undo --yes")
    expect(configuration(lab) == before, "one undo reverts all steps of an update")

    change(f"{ADD_NGINX} --http / --gateway 172.31.0.1")
    expect_failure(lab, f"{UPDATE_NGINX} --http /missing --vip 172.31.0.101 --start-timeout 5s", "404", "previous configuration")
    change(f"{UPDATE_NGINX} --vip 172.31.0.101")
    expect(services(lab)[0]["check"] == "http://172.31.0.101:80/", "the check follows the address")
    change(f"{UPDATE_NGINX} --everywhere")
    expect(is_active(lab, "nodo2", "nginx"), "the second copy has started")
    change(f"{UPDATE_NGINX} --no-everywhere --check none --gateway none --name web")
    expect(not is_active(lab, "nodo2", "nginx"), "the second copy has stopped")
    expect('"migration-threshold" value="5"' in configuration(lab), "the administrator's edit remains")


def units(lab: Lab) -> None:
    quick_start(lab)
    for node in lab.nodes():
        for name, text in {"worker": WORKER_UNIT + "Alias=queue.service\n", "extra": WORKER_UNIT,
                           "broken": "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/false\n",
                           "job": "[Service]\nType=oneshot\nExecStart=/bin/true\n",
                           "rival": "[Unit]\nConflicts=app.service\n" + WORKER_UNIT,
                           "part": "[Unit]\nPartOf=app.service\n" + WORKER_UNIT,
                           "app": "[Unit]\nRequires=worker.service\nWants=part.service\n"
                                  "[Service]\nExecStart=/usr/bin/python3 -m http.server 9200\n"}.items():
            write_file(lab, node, f"/etc/systemd/system/{name}.service", text)
        shell(lab, node, "systemctl enable --now worker")
    said = shell(lab, "nodo1", f"relevo service add app extra --vip {VIP} --http / 2>&1")
    print(said)
    expect("includes part.service" in said and "app --unit worker --unit app --unit extra" in said,
           "add names the members, and the command that adds a required unit")
    expect(services(lab)[0]["check"] == f"http://{VIP}:9200/", "a path uses the port of the unit")
    process = unit_property(lab, "nodo1", "app", "MainPID")
    expect_failure(lab, f"relevo service add part --vip {VIP}", "belongs to the service app")
    expect_failure(lab, "relevo service update app --add-unit worker", "List worker.service first")
    print(shell(lab, "nodo1", "relevo service update app --unit queue --unit app; relevo service list"))
    expect(unit_states(lab, "worker") == [("disabled", True), ("disabled", False)], "the unit behind the alias runs once")
    shell(lab, "nodo2", "systemctl start extra")
    expect([active for _, active in unit_states(lab, "extra")] == [False, True], "a removed unit stops and loses its guard")
    expect_failure(lab, "relevo service update app --remove-unit worker", "would stop both")
    expect_failure(lab, "relevo service update app --unit broken --unit worker --unit app", "previous configuration")
    for command in (f"add job --vip {VIP} --plan", "update app --add-unit job"):
        expect_failure(lab, f"relevo service {command}", "one-shot job")
    expect_failure(lab, f"relevo service add rival --vip {VIP}", "Conflicts=")
    expect_failure(lab, f"relevo service add broken --vip {VIP}", "broken")
    screen = shell(lab, "nodo1", "script -qc 'stty rows 24 cols 80; relevo status' /dev/null </dev/null").splitlines()
    expect(screen[0].startswith("app at") and "--full" in screen[-1] and sum(1 + len(line) // 80 for line in screen) < 24,
           f"the status fits on one screen: {screen}")
    expect(unit_property(lab, "nodo1", "app", "MainPID") == process and fail_counts(lab) == 0, "app was never interrupted")
    for line, words in (("move", ["app"]), ("move app", ["nodo1.example.com", "nodo2.example.com"]), ("update app --remove-vip", [VIP])):
        expect(shell(lab, "nodo1", f"COMP_LINE='relevo service {line} ' relevo complete").split() == words, f"'{line}' completes to {words}")
    shell(lab, "nodo1", "relevo node standby nodo1 --wait")
    for unit in ("worker", "app", "part"):
        expect([active for _, active in unit_states(lab, unit)] == [False, True], f"{unit} moves with the service")
    shell(lab, "nodo1", "relevo cluster stop --force")
    expect("is offline" in shell(lab, "nodo2", "relevo service remove app 2>&1"), "an offline node does not block a removal")


def firewall(lab: Lab) -> None:
    need_program("nft", "nftables")
    quick_start(lab)
    for node in lab.nodes():
        shell(lab, node, "nft 'add table inet filter; add chain inet filter input { type filter hook input priority 0; };"
                         "add rule inet filter input iifname lo accept; add rule inet filter input tcp dport 80 drop'")
        said = shell(lab, "nodo1", f"! {ADD_NGINX} 2>&1")
        print(said)
        expect(f"On {node}.example.com, run 'nft " in said, f"the error names the command that opens the port on {node}")
        expect(services(lab)[0]["state"] == "running", "the service keeps running")
        shell(lab, node, "nft delete table inet filter")
    shell(lab, "nodo1", UPDATE_NGINX)


def activation(lab: Lab) -> None:
    """The service receives its port from systemd, as Debian's MariaDB does. The socket unit is active on both nodes."""
    for node in lab.nodes():
        write_file(lab, node, "/etc/systemd/system/front.socket", "[Socket]\nListenStream=8080\n[Install]\nWantedBy=sockets.target\n")
        write_file(lab, node, "/etc/systemd/system/front.service", "[Service]\nExecStart=/lib/systemd/systemd-socket-proxyd 127.0.0.1:80\n")
        shell(lab, node, "systemctl daemon-reload; systemctl enable --now front.socket")
    quick_start(lab)
    said = shell(lab, "nodo1", f"relevo service add front --vip {VIP} 2>&1")
    print(said)
    expect("TCP port 8080" in said and "no port" not in said, "add reports the port of the socket unit")
    shell(lab, "nodo1", "relevo service move front")
    expect(shell(lab, "client", f"curl -sf -m 5 http://{VIP}:8080/") == "nodo2", "the other node serves the client after a move")


def test() -> None:
    scenario = {one.__name__: one for one in (nginx, refusals, failover, haproxy, disk, update, units, firewall, activation)}[sys.argv[1]]
    for program, package in (("nginx", "nginx-light"), ("curl", "curl"), ("/lib/systemd/systemd", "systemd")):
        need_program(program, package)
    if scenario is disk:
        need_program("/usr/lib/ocf/resource.d/heartbeat/Filesystem", "resource-agents")
        need_disks()
    with Lab(nodes=2, bare=True, systemd=True, disks=int(scenario is disk)) as lab:
        scenario(lab)


if __name__ == "__main__":
    main(test)
