"""Plants one fault for each check of `relevo doctor`. The argument selects the part: `resources`, `hosts`, `storage` or `arbiter`."""
import json
import os
import signal
import sys
import time
from typing import Any

from labkit import RELEVO, VIP, Lab, expect, main, run, wait_until
from metrics_client import client_network, scrape, wait_for_hosts
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

Findings = list[dict[str, Any]]
AGENT_PATH = "/usr/lib/ocf/resource.d/test/app"
# The validation fails while /tmp/invalid exists, and then prints every secret that the agent has.
AGENT = """#!/bin/sh
state=/tmp/state.$OCF_RESOURCE_INSTANCE
echo $1 >> /tmp/calls
case $1 in
  start) touch $state ;;
  stop) rm -f $state ;;
  monitor) [ -e $state ] || exit 7 ;;
  validate-all) [ -e /tmp/invalid ] && [ "$OCF_CHECK_LEVEL" = 10 ] || exit 0
    echo "a line of a file: planted-0" >&2
    echo "ocf-exit-reason:refused $OCF_RESKEY_password $OCF_RESKEY_pin $OCF_RESKEY_stored" >&2; exit 5 ;;
  meta-data) echo '<resource-agent name="app"><version>1.0</version><parameters><parameter name="pin" private="1"/></parameters>
    <actions><action name="validate-all" timeout="20s"/></actions></resource-agent>' ;;
esac
"""


def doctor(lab: Lab, *options: str) -> Findings:
    done = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "relevo", "doctor", "--json", *options, check=False)
    assert done.stdout, done.stderr
    findings: Findings = json.loads(done.stdout)["findings"]
    for one in findings:
        assert one["evidence"] and (one["remedy"] or one["status"] == "PASS"), one
        if one["status"] != "PASS":
            print("   ", *(one[key] for key in ("status", "id", "host", "resource", "evidence")))
    assert done.returncode == max(("PASS", "WARN", "FAIL").index(one["status"]) for one in findings), done.returncode
    assert "planted-" not in done.stdout, "the findings contain a secret"
    return findings


def finds(findings: Findings, check: str, status: str, host: str = "", text: str = "") -> None:
    expect(any(one["id"] == check and one["status"] == status and one["host"].startswith(host) and text in one["evidence"]
               for one in findings), f"{check} is {status} {host} {text}")


def expect_healthy(findings: Findings, *warnings: str) -> None:
    # These checks depend on the load and the disk of the machine.
    allowed = {"hosts.stalls", "hosts.disk", "network.mtu", *warnings}
    expect(all(one["status"] == "PASS" or (one["status"] == "WARN" and one["id"] in allowed) for one in findings),
           "healthy hosts pass the checks")


def configure(lab: Lab, commands: str) -> None:
    shell(lab, "nodo1", commands)
    wait_idle(lab, "nodo1")


def verdict(lab: Lab, resource: str) -> str:
    answers = json.loads(shell(lab, "nodo1", "relevo status --json"))["failover"]
    return str(next(one["verdict"] for one in answers if one["resource"] == resource))


def set_up_resources(lab: Lab) -> None:
    for node in lab.nodes():
        shell(lab, node, "mount -t tmpfs tmpfs /usr/lib/ocf; echo one > /etc/app.conf; relevo cluster enable")
        write_file(lab, node, AGENT_PATH, AGENT, "755")
    configure(lab, """pcs stonith create power fence_relevo_lab; pcs property set stonith-enabled=true
        pcs resource create app ocf:test:app config=/etc/app.conf password=planted-1 pin=planted-2 op monitor interval=1h --force --disabled
        cibsecret set app stored planted-3; pcs resource group add site app VIP
        pcs constraint location site prefers nodo1.example.com=20 nodo2.example.com=10; pcs resource enable app""")
    for node in lab.nodes():
        wait_until("the hosts trust each other", lambda: shell(lab, node, "pcs status pcsd", check=False).count("Online") == 3, 90, 0.5)


def check_healthy_cluster(lab: Lab) -> None:
    configure(lab, "pcs resource ban site nodo1.example.com; crm_resource --wait; pcs resource clear site")
    for node in lab.nodes():
        shell(lab, node, "rm /tmp/calls")
    expect(verdict(lab, "app") == "unchecked", "a resource is not ready before its target has checked it")
    configuration = shell(lab, "nodo1", "cibadmin -Q -o configuration")
    expect_healthy(doctor(lab))
    expect(verdict(lab, "app") == "ready", "the status shows the results at once")
    expect(shell(lab, "nodo1", "cibadmin -Q -o configuration") == configuration, "the checks do not change the configuration")
    wait_idle(lab, "nodo1")
    before = shell(lab, "nodo1", "cibadmin -Q")
    expect_healthy(doctor(lab))
    expect(shell(lab, "nodo1", "cibadmin -Q") == before, "a second run does not change the CIB")
    calls = [set(shell(lab, node, "cat /tmp/calls").split()) - {"meta-data"} for node in lab.nodes()]
    expect(calls == [{"validate-all"}] * 3, "the agent is only asked to validate")
    expect("is not a check" in shell(lab, "nodo1", "relevo doctor --only /etc/shadow || [ $? = 2 ]"), "an unknown check is refused")


def check_status(lab: Lab) -> None:
    def periodic(checks_all: bool = False, node: str = "nodo2") -> None:
        wait_idle(lab, node)
        shell(lab, node, f"echo '{json.dumps({'all': checks_all})}' | relevo host-operation periodic-checks")
        wait_idle(lab, "nodo1")

    doctor(lab, "--only", "takeover", "--record")
    wait_until("the resource is ready", lambda: verdict(lab, "app") == "ready")
    wait_idle(lab, "nodo1")
    before = shell(lab, "nodo1", "cibadmin -Q")
    shell(lab, "nodo1", "rm /tmp/calls")
    periodic(True, "nodo1")
    expect("validate-all" not in shell(lab, "nodo1", "cat /tmp/calls"), "the hourly run does not validate a running resource")
    periodic(True)
    expect(shell(lab, "nodo1", "cibadmin -Q") == before, "an unchanged result is not written again")
    plain = shell(lab, "nodo1", "pcs status --full; crm_mon -1A; pcs status xml")
    expect("takeover" not in plain and "Readiness" not in plain, "the output for scripts is unchanged")
    expect(", can fail over to" in shell(lab, "nodo1", "script -qc 'relevo status' /dev/null </dev/null"), "a terminal shows the answer")
    shell(lab, "nodo2", "touch /tmp/invalid")
    periodic()
    expect(verdict(lab, "app") == "ready", "a passed check is repeated only by the hourly run")
    periodic(True)
    wait_until("the group is blocked", lambda: verdict(lab, "app") == verdict(lab, "VIP") == "blocked")
    expect("takeover checks have found a problem" in shell(lab, "nodo1", "pcs status"), "the status has a warning")
    expect("takeover.validate failed on nodo2" in shell(lab, "nodo1", "relevo status failover"), "the status names the check")
    shell(lab, "nodo1", "touch /tmp/invalid")
    periodic(node="nodo1")
    wait_until("an error that the active node has too is inconclusive", lambda: verdict(lab, "app") == "unchecked")
    finds(doctor(lab, "--only", "takeover"), "takeover.validate", "WARN", "nodo2")
    for node in ("nodo1", "nodo2"):
        shell(lab, node, "rm /tmp/invalid")
    periodic()
    wait_until("the warning ends after the repair", lambda: verdict(lab, "app") == "ready")


def check_cluster_state(lab: Lab) -> None:
    configure(lab, "pcs node standby nodo3.example.com; pcs resource create idle ocf:pacemaker:Dummy state=/missing/state")
    findings = doctor(lab, "--only", "cluster")
    finds(findings, "cluster.nodes", "WARN", "nodo3", "standby")
    finds(findings, "cluster.resources", "FAIL")
    finds(findings, "cluster.failures", "WARN", "nodo1")
    configure(lab, "pcs resource delete idle --force; pcs node unstandby nodo3.example.com")


def check_takeover(lab: Lab) -> None:
    for node in ("nodo1", "nodo2"):
        write_file(lab, node, "/etc/init.d/svc", "#!/bin/sh\ncase $1 in start) touch /tmp/svc;; stop) rm -f /tmp/svc;; *) [ -e /tmp/svc ] || exit 3;; esac\n", "755")
    configure(lab, """ip address add 10.9.0.1/24 dev eth0
        pcs resource create second IPaddr2 ip=10.9.0.2 --group site; pcs resource create svc lsb:svc --group site""")
    shell(lab, "nodo2", "touch /tmp/invalid; echo two > /etc/app.conf; mkdir -p /etc/rc2.d; ln -s ../init.d/svc /etc/rc2.d/S01svc")
    shell(lab, "nodo3", f"rm {AGENT_PATH} /etc/app.conf")
    findings = doctor(lab, "--only", "takeover")
    finds(findings, "takeover.agent", "FAIL", "nodo3")
    finds(findings, "takeover.validate", "FAIL", "nodo2", "refused *** *** ***")
    finds(findings, "takeover.unit", "FAIL", "nodo3")
    finds(findings, "takeover.unit", "WARN", "nodo2")
    finds(findings, "takeover.interface", "FAIL", "nodo2")
    finds(findings, "takeover.files", "WARN", "nodo2", "differs")
    finds(findings, "takeover.files", "FAIL", "nodo3")


def check_fencing_and_configuration(lab: Lab) -> None:
    configure(lab, "pcs stonith update power 'pcmk_host_map=nodo1.example.com:nodo1;nodo2.example.com:nodo9'")
    findings = doctor(lab, "--only", "fencing.device")
    finds(findings, "fencing.device", "FAIL", "nodo2", "status exited")
    finds(findings, "fencing.device", "FAIL", "nodo3", "no fence device")
    expect(len(findings) == 2, "the node with a working device has no finding")
    configure(lab, "pcs stonith update power pcmk_status_action=off")
    finds(doctor(lab, "--only", "fencing"), "fencing.device", "FAIL", "nodo1", "was not run")
    configure(lab, """pcs property set stonith-enabled=false; pcs property set no-quorum-policy=ignore --force
        pcs resource create data ocf:heartbeat:Filesystem device=/dev/none directory=/srv fstype=ext4 --force --disabled
        pcs resource create slow ocf:pacemaker:Dummy op_sleep=1 op monitor interval=9s enabled=false
        pcs resource ban site nodo2.example.com; pcs resource ban site nodo3.example.com""")
    configure(lab, "pcs resource update slow op start timeout=1200ms")
    findings = doctor(lab)
    finds(findings, "fencing.storage", "FAIL")
    for check in ("verify", "node-loss", "bans", "monitor", "timeouts"):
        finds(findings, f"configuration.{check}", "WARN")
    expect(not any(one["id"].startswith("takeover") and one["status"] == "FAIL" for one in findings), "a banned node is not a target")


def check_access(lab: Lab) -> None:
    configure(lab, """useradd -M -G haclient reader; useradd -M -G haclient limited; useradd -M stranger
        pcs acl role create all read xpath /cib; pcs acl role create part read xpath /cib deny id app
        pcs acl user create reader all; pcs acl user create limited part; pcs acl enable""")
    for user, options, is_allowed in (("reader", "", True), ("reader", "--record", False), ("limited", "", False), ("stranger", "", False)):
        output = shell(lab, "nodo1", f"runuser -u {user} -- relevo doctor --only configuration {options}", check=False)
        expect(("cli-ban-site" in output, "Error:" in output) == (is_allowed, not is_allowed), f"{user} {options}: {output[:90]}")


def test_resources() -> None:
    need_program("script", "bsdutils")
    with Lab(vip=f"{VIP}/16") as lab:
        for step in (set_up_resources, check_healthy_cluster, check_status, check_cluster_state, check_takeover, check_fencing_and_configuration, check_access):
            step(lab)


def block(lab: Lab, *rules: str) -> None:
    drops = "".join(f"{rule} drop; " for rule in rules)
    shell(lab, "nodo2", f"nft flush ruleset; nft 'table inet test {{ chain input {{ type filter hook input priority 0; {drops}}}; }}'")


def check_before_setup(lab: Lab) -> None:
    expect_healthy(doctor(lab))
    for node in lab.nodes():
        shell(lab, node, "echo hacluster:lab-only | chpasswd")
    shell(lab, "nodo1", "pcs host auth nodo1 addr=172.31.0.11 nodo2 addr=172.31.0.12 -u hacluster -p lab-only")
    expect_healthy(doctor(lab))
    block(lab, "udp dport 5405")
    findings = doctor(lab, "--only", "network.ports")
    finds(findings, "network.ports", "FAIL", "nodo2", "UDP port 5405")
    expect(len(findings) == 1, "only the blocked direction fails")
    block(lab)


def check_running_hosts(lab: Lab) -> None:
    for n in (1, 2):
        shell(lab, f"nodo{n}", f"ip address add 10.8.0.{n}/24 dev eth0 valid_lft 3600 preferred_lft 3600")
    shell(lab, "nodo1", """pcs cluster setup two nodo1 addr=172.31.0.11 addr=10.8.0.1 nodo2 addr=172.31.0.12 addr=10.8.0.2 --start --wait
        pcs property set stonith-enabled=false; relevo cluster disable""")
    daemon = lab.pid_of("nodo2", "relevo-membershipd")
    os.kill(daemon, signal.SIGSTOP)
    time.sleep(0.5)  # the length of the stall
    os.kill(daemon, signal.SIGCONT)
    block(lab, "udp dport 5406", "icmp type echo-request")
    shell(lab, "nodo2", "ip link set eth0 mtu 1400; mkdir -p /var/log/relevo; mount -t tmpfs -o size=8m tmpfs /var/log/relevo")
    wait_until("link 1 is down", lambda: "5406" in shell(lab, "nodo2", "relevo doctor --only network.ports", check=False))
    findings = doctor(lab)
    finds(findings, "network.ports", "FAIL", "nodo2", "UDP port 5406")
    finds(findings, "network.icmp", "WARN", "nodo1")
    finds(findings, "network.mtu", "WARN", "nodo2", "1400")
    finds(findings, "network.interfaces", "WARN", "nodo1")
    finds(findings, "network.dhcp", "WARN", "nodo1", "10.8.0.1")
    finds(findings, "hosts.disk", "FAIL", "nodo2")
    finds(findings, "hosts.boot", "WARN", "nodo1")
    finds(findings, "hosts.stalls", "WARN", "nodo2")
    finds(findings, "fencing.two-node", "WARN")


def check_other_host(lab: Lab) -> None:
    shell(lab, "nodo2", f"echo {os.environ['FAST_CLOCK']} > /etc/ld.so.preload")
    lab.lab("power-off", "nodo2")
    findings = doctor(lab, "--only", "hosts.version")
    finds(findings, "hosts.reachable", "FAIL", "nodo2")
    finds(findings, "hosts.version", "WARN", text="did not run on nodo2")
    lab.lab("power-on", "nodo2")
    # The wrapper makes the tool on this host report another version.
    write_file(lab, "nodo2", "/tmp/wrapper", """#!/bin/sh\n/tmp/relevo "$@" | sed 's/"version":"/&9/'\n""", "755")
    shell(lab, "nodo2", f"touch /tmp/relevo; mount --bind {RELEVO} /tmp/relevo; mount --bind /tmp/wrapper {RELEVO}")
    wait_until("the host is back", lambda: doctor(lab, "--only", "hosts.reachable")[0]["status"] == "PASS", 30, 0.3)
    findings = doctor(lab, "--only", "hosts")
    finds(findings, "hosts.daemons", "WARN", "nodo2")
    finds(findings, "hosts.version", "WARN", "nodo2")
    finds(findings, "hosts.clock", "WARN", "nodo2", "differs")


def test_hosts() -> None:
    need_program("nft", "nftables")
    with Lab(nodes=2, bare=True) as lab:
        for step in (check_before_setup, check_running_hosts, check_other_host):
            step(lab)


DRBD_CONF = """global {{ usage-count no; }}
common {{ handlers {{ fence-peer "{0}/usr/lib/drbd/crm-fence-peer.sh"; unfence-peer "{0}/usr/lib/drbd/crm-unfence-peer.sh"; }} }}
resource r0 {{
  device /dev/drbd0; disk /dev/vdb; meta-disk internal;
  disk {{ fencing {1}; }}
  on nodo1.example.com {{ address 172.31.0.11:7789; }}
  on nodo2.example.com {{ address 172.31.0.12:7789; }}
}}
"""


def test_storage() -> None:
    need_program("drbdadm", "drbd-utils")
    with Lab(nodes=2) as lab:
        wait_for_hosts(lab)
        expect_healthy(doctor(lab, "--only", "storage"))
        prefix = f"PATH={os.path.dirname(RELEVO)}/compat:$PATH "
        for node in lab.nodes():
            write_file(lab, node, "/etc/drbd.conf", DRBD_CONF.format(prefix, "resource-only"))
            write_file(lab, node, "/etc/fstab", "/dev/drbd0 /srv/data ext4 noauto 0 0\n")
        configure(lab, """pcs resource create data ocf:linbit:drbd drbd_resource=r0 promotable notify=true --disabled --force
            pcs resource create fs ocf:heartbeat:Filesystem device=/dev/drbd0 directory=/srv/data fstype=ext4 --disabled --force""")
        expect_healthy(doctor(lab, "--only", "storage"))

        write_file(lab, "nodo2", "/etc/drbd.conf", DRBD_CONF.format("", "dont-care"))
        write_file(lab, "nodo2", "/etc/fstab", "/dev/drbd0 /mnt ext4 defaults 0 0\n")
        findings = doctor(lab, "--only", "storage")
        finds(findings, "storage.tools", "FAIL", "nodo2", "fence-peer")
        finds(findings, "storage.drbd", "WARN", "nodo2", "no fencing policy")
        finds(findings, "storage.fstab", "WARN", "nodo2", "line 1")
        expect(not any(one["host"].startswith("nodo1") for one in findings), "the healthy node has no finding")

        shell(lab, "nodo2", "mkdir -p /etc/rc2.d /etc/systemd/system/multi-user.target.wants; ln -sf ../init.d/drbd /etc/rc2.d/S01drbd;"
                            "ln -sf /lib/systemd/system/drbd.service /etc/systemd/system/multi-user.target.wants/")
        # Standby mode keeps the agent from starting DRBD.
        configure(lab, "pcs node standby --all; pcs resource enable data-clone")
        finds(doctor(lab, "--only", "takeover.unit"), "takeover.unit", "WARN", "nodo2", "drbd")


def test_arbiter() -> None:
    series = 'relevo_resource_takeover_ready{resource="VIP"}'
    with Lab(nodes=2, vip=f"{VIP}/16") as lab, lab.add_arbiter() as arbiter, client_network(lab):
        try:
            wait_for_hosts(lab)
            configure(lab, "relevo metrics enable")
            wait_until("a failover would work", lambda: verdict(lab, "VIP") == "unchecked" and scrape("nodo1").get(series) == 1)
            os.kill(lab.pid_of("client", "relevo-arbiter"), signal.SIGKILL)
        finally:
            arbiter.terminate()
        wait_until("the status has noticed the loss of the arbiter", lambda: verdict(lab, "VIP") == "blocked", 60, 0.3)
        expect(scrape("nodo1")[series] == 0, "the metric agrees with the status")
        finds(doctor(lab, "--only", "configuration"), "configuration.node-loss", "FAIL", text="arbiter")


main({"resources": test_resources, "hosts": test_hosts, "storage": test_storage, "arbiter": test_arbiter}[sys.argv[1]])
