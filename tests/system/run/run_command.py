"""Tests `relevo run` in a lab. Each node runs as the first process of a PID namespace, with only the network capabilities.

usage: run_command.py SCENARIO
"""
import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

from labkit import RELEVO, VIP, Lab, Ownership, expect, main, run, wait_until

FILE, SECOND = "/etc/run/run.yaml", "172.31.0.101"
CONTAINER = "unshare --pid --fork --mount-proc setpriv --bounding-set=-all,+net_admin,+net_raw".split()
PROCESS = "relevo-run"  # distinguishes the command from `relevo lab exec`
IN_EFFECT = "is in effect"


class Host:
    def __init__(self, lab: Lab, name: str, directory: str) -> None:
        self.lab, self.name, self.log = lab, name, Path(directory) / name
        self.process: subprocess.Popen[bytes] | None = None
        self.seen = 0
        self.shell("mkdir /etc/run; printf '%064d' 7 > /etc/run/authkey; touch /tmp/healthy")

    def shell(self, line: str) -> str:
        return str(self.lab.sh(self.name, "sh", "-ec", f"export RELEVO_ROOT=/var/lib/relevo-run; exec 2>&1; {line}"))

    def write(self, nodes: Sequence[int], *addresses: object, **settings: object) -> None:
        text = json.dumps({"relevo": 1, **settings, "nodes": {f"nodo{n}": f"172.31.0.1{n}" for n in nodes}, "addresses": addresses})
        self.shell(f"echo '{text}' > {FILE}")

    def start(self, container: Sequence[str] = CONTAINER) -> None:
        with self.log.open("ab") as log:
            self.seen = log.tell()
            self.process = subprocess.Popen([RELEVO, "lab", "exec", "--name", self.lab.name, self.name, "--", *container,
                                             "bash", "-c", f"exec -a {PROCESS} relevo run --config {FILE}"], stdout=log, stdin=subprocess.DEVNULL)

    def send(self, number: int) -> None:
        self.seen = self.log.stat().st_size
        os.kill(self.lab.pid_of(self.name, PROCESS), number)

    def stop(self, number: int = signal.SIGTERM) -> int:
        assert self.process is not None
        self.send(number)
        return self.process.wait(60)

    def wait_for(self, text: str) -> None:
        wait_until(f"{self.name} logs '{text}'", lambda: text.encode() in self.log.read_bytes()[self.seen:], 60)
        print(f"ok   {self.name} logs '{text}'", flush=True)

    def reload(self, text: str) -> None:
        self.send(signal.SIGHUP)
        self.wait_for(text)

    def wait_for_check_results(self, nodes: int) -> None:
        wait_until("the nodes publish their results", lambda: self.shell("relevo cibadmin --query").count(f'name="vip-address-{VIP}"') == nodes, 60, 0.3)

    def get(self, path: str) -> str:
        return self.shell(f"curl --silent --noproxy '*' http://127.0.0.1:9664{path} || true")


@contextlib.contextmanager
def hosts_of(count: int) -> Iterator[tuple[Lab, list[Host]]]:
    with tempfile.TemporaryDirectory() as directory, Lab(nodes=count, bare=True) as lab:
        hosts = [Host(lab, name, directory) for name in lab.nodes()]
        try:
            yield lab, hosts
        except BaseException:
            for host in hosts:
                print(f"--- {host.name}", *(host.log.read_text().splitlines()[-50:] if host.log.exists() else ()), sep="\n")
            raise


def start_all(hosts: list[Host], *addresses: object) -> None:
    for host in hosts:
        host.write(range(1, len(hosts) + 1), *addresses)
        host.start()
    for host in hosts:
        host.wait_for(IN_EFFECT)


def wait_for_first_quorum(hosts: list[Host]) -> None:
    wait_until("the cluster has had quorum", lambda: all("cluster_uuid" in host.shell("cat $RELEVO_ROOT/etc/relevo/cluster.conf") for host in hosts))


def failover() -> None:
    with hosts_of(3) as (lab, hosts):
        first, second, _ = hosts
        start_all(hosts, {"address": [f"{VIP}/16", SECOND], "prefer": lab.nodes(), "checks": "file /tmp/healthy"})
        first.wait_for_check_results(3)
        lab.wait_owner("nodo1")
        wait_until("the node reports its address", lambda: first.get(f"/health/resource/address-{VIP}") == "ok\n")
        expect(second.get(f"/health/resource/address-{VIP}") == "unavailable\n" and "relevo_" in second.get("/metrics"), "each node serves health and metrics")
        with Ownership(lab) as address:
            first.shell("rm /tmp/healthy")
            lab.wait_owner("nodo2")
            lab.wait_owner("nodo2", address=SECOND)
            first.shell("touch /tmp/healthy")
            lab.wait_owner("nodo1")
            expect(first.stop() == 0 and lab.owners() == ["nodo2"], "SIGTERM hands the address over")
            first.start()
            lab.wait_owner("nodo1")
            expect(address.longest_overlap() == 0, "a failed check, a stop and a failback cause no overlap")
            first.stop(signal.SIGKILL)
            lab.wait_owner("nodo2")
            expect(address.longest_overlap() == 0, "a killed container causes no overlap")
        first.start()
        lab.wait_owner("nodo1")
        first.stop(signal.SIGKILL)
        is_left = VIP in lab.addresses("nodo1")
        first.start()
        first.wait_for(f"removed {VIP}" if is_left else IN_EFFECT)
        first.wait_for(IN_EFFECT)
        lab.wait_owner("nodo1")
        lab.lab("power-off", "nodo1")
        lab.wait_owner("nodo2")
        lab.wait_owner("nodo2", address=SECOND)


def reloads() -> None:
    with hosts_of(2) as (lab, hosts):
        start_all(hosts, f"{VIP}/16")
        wait_for_first_quorum(hosts)
        owner = lab.wait_one_owner()
        active, passive = hosts if owner == "nodo1" else reversed(hosts)
        changed = ({"address": f"{VIP}/16", "checks": "file /tmp/healthy"}, {"address": SECOND, "prefer": owner})
        with Ownership(lab) as address:
            active.shell(f"echo 'adresses: []' >> {FILE}")
            active.reload("nothing has changed")
            active.write((1, 2), *changed)
            active.reload(f"the same file is loaded on {passive.name}")
            expect(not lab.owners(SECOND), "one node alone does not change the configuration")
            passive.write((1, 2), *changed)
            passive.reload(IN_EFFECT)
            lab.wait_owner(owner, address=SECOND)
            wait_until("the check takes effect", lambda: f"{VIP}-checks" in active.shell("relevo cibadmin --query"))
            passive.stop()
            active.write((1, 2), changed[0])
            active.reload(IN_EFFECT)
            wait_until("the second address is removed", lambda: not lab.owners(SECOND))
            passive.start()
            passive.wait_for("has replaced this file")
            expect({(node, gained) for _, node, gained in address.events} == {(owner, True)}, "the unchanged address has not moved")
        active.stop()
        lab.wait_owner(passive.name)
        time.sleep(3)
        expect(not lab.owners(SECOND), "the earlier file does not return when its node is alone")
        active.shell(f"echo '[' > {FILE}")
        active.start()
        active.wait_for("the file was not loaded")
        active.wait_for("in sync with 2 of 2")
        passive.stop()
        lab.wait_owner(active.name)


def node_changes() -> None:
    """The cluster grows from one node, as that of kubeadm does, and shrinks again."""
    with hosts_of(3) as (lab, hosts):
        start_all(hosts[:1], f"{VIP}/16")
        lab.wait_owner("nodo1")
        with Ownership(lab) as address:
            for count in (2, 3):
                for host in hosts[:count]:
                    host.write(range(1, count + 1), f"{VIP}/16")
                hosts[count - 1].start()
                hosts[count - 1].wait_for("another host holds")
                time.sleep(6)  # one of two nodes would start its addresses alone by now
                for host in hosts[:count - 1]:
                    host.send(signal.SIGHUP)
                for host in hosts[:count]:
                    host.wait_for(IN_EFFECT)
            for host in hosts:
                host.write((1, 2), f"{VIP}/16")
            hosts[2].reload("has none of the addresses")
            hosts[2].stop()
            for host in hosts[:2]:
                host.send(signal.SIGHUP)
            wait_until("the node is removed", lambda: "nodo3" not in hosts[0].shell("relevo crm_node --list; cat $RELEVO_ROOT/etc/relevo/cluster.conf"), 60, 0.5)
            expect({(node, gained) for _, node, gained in address.events} == {("nodo1", True)}, "the address has stayed on the first node")
        lab.lab("power-off", "nodo1")
        lab.wait_owner("nodo2")


def mistakes() -> None:
    """The first file has wrong addresses, two nodes are added at once, and a file has a typo in the host's own address."""
    with hosts_of(3) as (lab, hosts):
        first = hosts[0]
        first.write((1, 8, 9), f"{VIP}/16")
        first.start()
        first.wait_for("in sync with 1 of 1")
        first.stop()
        start_all([first], f"{VIP}/16")
        lab.wait_owner("nodo1")
        for host in hosts[1:]:
            host.write((1, 2, 3), f"{VIP}/16")
            host.start()
        hosts[1].wait_for("another host holds")
        time.sleep(2)
        expect(lab.owners() == ["nodo1"], "new nodes with a quorum of their own start no second copy")
        for host in (*hosts[1:], first):
            host.stop()
        first.shell(f"sed -i s/172.31.0.11/172.31.0.77/ {FILE}")
        first.start()
        first.wait_for("the file was not loaded")
        lab.wait_owner("nodo1")


def ipv6() -> None:
    """A new node starts before the cluster lists it, and the holder ignores echo requests."""
    with hosts_of(2) as (_, hosts):
        for number, host in enumerate(hosts, 1):
            host.shell(f"ip address add fd00::{number}/64 dev eth0 nodad")
        start_all(hosts[:1], "fd00::100/64")
        wait_until("the address answers", lambda: "1 received" in hosts[1].shell("ping -c 1 -W 1 fd00::100 || true"))
        hosts[0].shell("echo 1 > /proc/sys/net/ipv6/icmp/echo_ignore_all")
        hosts[1].write((1, 2), "fd00::100/64")
        hosts[1].start()
        hosts[1].wait_for("another host holds")
        time.sleep(6)  # one of two nodes would start its addresses alone by now
        expect("fd00::100" not in hosts[1].shell("ip -6 address"), "the new node starts no second copy")


def other_key() -> None:
    """The key is replaced on one of two nodes, which then cannot join each other."""
    with hosts_of(2) as (lab, hosts):
        first, second = hosts
        start_all(hosts, {"address": f"{VIP}/16", "prefer": "nodo1"})
        wait_for_first_quorum(hosts)
        lab.wait_owner("nodo1")
        with Ownership(lab) as address:
            second.stop()
            second.shell("printf '%064d' 8 > /etc/run/authkey")
            second.write((1, 2), SECOND)  # the stored configuration counts
            second.start()
            time.sleep(7)
            expect(lab.owners() == ["nodo1"], "the node with another key starts no second copy")
            second.wait_for("another host holds")
            second.write((1, 2), {"address": f"{VIP}/16", "prefer": "nodo1"})
            second.reload("loaded")
            first.stop()
            lab.wait_owner("nodo2")
            first.start()
            first.wait_for("another host holds")
            expect(first.stop() == 0, "a waiting node stops")
            first.shell("printf '%064d' 8 > /etc/run/authkey")
            first.start()
            lab.wait_owner("nodo1")
            expect(address.longest_overlap() == 0, "the key is replaced without an overlap")
        first.stop(signal.SIGKILL)
        first.shell("printf '%064d' 9 > /etc/run/authkey")
        first.start()
        first.wait_for("another host holds")
        expect(first.stop() == 0, "a waiting node does not report the addresses of a killed process")
        second.stop()
        for host in hosts:
            host.start()
        time.sleep(7)  # both nodes start the address after 4 s
        lab.wait_one_owner(120)
        print("ok   one holder remains after a simultaneous start with different keys")


def foreign_holder() -> None:
    """Another program holds the second address of an entry, as during a migration."""
    with hosts_of(2) as (lab, (first, second)), Ownership(lab) as address:
        second.shell(f"ip address add {VIP}/16 dev eth0")
        first.write((1, 2), {"address": [SECOND, f"{VIP}/16"]})
        first.start()
        first.wait_for("another host holds")
        lab.wait_owner("nodo1", address=SECOND)
        expect(f"address-{VIP} cannot start" in first.shell("relevo status || true"), "the status names the address")
        second.shell(f"ip address delete {VIP}/16 dev eth0")
        lab.wait_owner("nodo1")
        expect(address.longest_overlap() == 0, "the node starts the address only after the other program has released it")


def reused_address() -> None:
    """A single node restarts with another address, and an unrelated host later gets the old one."""
    with hosts_of(2) as (lab, (first, second)):
        start_all([first], f"{VIP}/16")
        wait_for_first_quorum([first])
        first.stop()
        start_all([first], SECOND)
        time.sleep(6)
        second.shell(f"ip address add {VIP}/16 dev eth0")
        time.sleep(2)
        expect(lab.owners(SECOND) == ["nodo1"], "the node keeps its new address")


def added_conflict() -> None:
    """A single node restarts with an additional address, which an unrelated host holds."""
    with hosts_of(2) as (lab, (first, second)), Ownership(lab) as address:
        start_all([first], SECOND)
        wait_for_first_quorum([first])
        first.stop()
        second.shell(f"ip address add {VIP}/16 dev eth0")
        first.write((1,), SECOND, f"{VIP}/16")
        first.start()
        lab.wait_owner("nodo1", address=SECOND)
        time.sleep(5)
        second.shell(f"ip address delete {VIP}/16 dev eth0")
        lab.wait_owner("nodo1")
        expect(address.longest_overlap() == 0, "the node starts the new address only after the other host has released it")


def removed_conflict() -> None:
    """One of two nodes starts alone. Its file omits a stored address, which an unrelated host now holds."""
    with hosts_of(2) as (lab, hosts), Ownership(lab) as address:
        first, second = hosts
        start_all(hosts, f"{VIP}/16", SECOND)
        wait_for_first_quorum(hosts)
        for host in hosts:
            host.stop()
        second.shell(f"ip address add {VIP}/16 dev eth0")
        first.write((1, 2), SECOND)
        first.start()
        lab.wait_owner("nodo1", address=SECOND)
        first.wait_for("another host holds")
        expect(address.longest_overlap() == 0, "the node starts only the address of its file")


def adopted_daemons() -> None:
    """Outside a container, the daemons outlive the command. A listed host holds the address when the command returns."""
    with hosts_of(2) as (lab, (first, second)):
        first.write((1, 2), f"{VIP}/16")
        first.start(container=())
        lab.wait_owner("nodo1")
        first.send(signal.SIGSTOP)
        os.kill(lab.pid_of("nodo1", "relevo", "supervise"), signal.SIGKILL)
        first.stop(signal.SIGKILL)
        second.shell(f"ip address add {VIP}/16 dev eth0")
        first.start(container=())
        lab.wait_owner("nodo2")
        first.wait_for("another host holds")
        second.shell(f"ip address delete {VIP}/16 dev eth0")
        lab.wait_owner("nodo1")


def two_interfaces() -> None:
    """A second interface on the same network answers for the node's own address."""
    with hosts_of(1) as (lab, hosts), Ownership(lab) as address:
        switch = ("ip", "-n", f"{lab.name}-net", "link")
        run(*switch, "add", "extra", "type", "veth", "peer", "name", "eth9", "netns", f"{lab.name}-nodo1")
        run(*switch, "set", "extra", "master", "link0", "up")
        hosts[0].shell("ip address add 10.9.9.9/24 dev eth9; ip link set eth9 up; echo 0 | tee /proc/sys/net/ipv4/conf/*/arp_ignore")
        start_all(hosts, f"{VIP}/16")
        lab.wait_owner("nodo1")
        time.sleep(4)
        expect(all(gained for _, _, gained in address.events), "the node keeps the address")


def first_files() -> None:
    """Two new nodes have different timers. They also use the optional keys."""
    with hosts_of(2) as (lab, hosts):
        for host, profile in zip(hosts, ("wan", "default")):
            host.shell("mv /etc/run/authkey /etc/run/key")
            host.write((1, 2), f"{VIP}/16", profile=profile, name="edge", port=5500, metrics="127.0.0.1:9700", **{"key-file": "key"})
            host.start()
            lab.wait_owner("nodo1")
        hosts[1].wait_for("follows the cluster")
        wait_for_first_quorum(hosts)
        stored, sockets = (hosts[1].shell(line) for line in ("cat $RELEVO_ROOT/etc/relevo/cluster.conf", "ss -lntu"))
        expect("profile: wan" in stored and "cluster_name: edge" in stored and lab.owners() == ["nodo1"], "the second node follows the first one")
        expect(":5500 " in sockets and "127.0.0.1:9700 " in sockets, "the node uses the ports of the file")
        hosts[0].stop()
        lab.wait_owner("nodo2")


def first_typo() -> None:
    """The file of one new node has a wrong address for the third node."""
    with hosts_of(2) as (_, hosts):
        for host in hosts:
            host.write((1, 2, 3), f"{VIP}/16")
        hosts[1].shell(f"sed -i s/172.31.0.13/172.31.0.31/ {FILE}")
        for host in hosts:
            host.start()
            host.wait_for("in sync")
        wait_for_first_quorum(hosts)
        conf, cib = (hosts[0].shell(line) for line in ("cat $RELEVO_ROOT/etc/relevo/cluster.conf", "relevo cibadmin --query"))
        expect(("172.31.0.13" in conf) == ("172.31.0.13" in cib), "cluster.conf follows the agreed file")


def overtaken_file() -> None:
    """A node returns with a file that was never in effect, after the cluster has applied a later one."""
    with hosts_of(2) as (lab, hosts):
        first, second = hosts
        start_all(hosts, f"{VIP}/16")
        wait_for_first_quorum(hosts)
        second.write((1, 2), {"address": f"{VIP}/16", "prefer": "nodo1"})
        second.reload("the same file")
        second.stop()
        first.write((1, 2), f"{VIP}/16", SECOND)
        first.reload(IN_EFFECT)
        second.start()
        second.wait_for("in sync with 2 of 2")
        first.stop()
        time.sleep(3)
        expect(lab.owners(SECOND) == ["nodo2"], "the failover does not undo the later change")
        second.reload(IN_EFFECT)


def group_changes() -> None:
    """The first address of an entry changes while the check of the preferred node fails."""
    with hosts_of(2) as (lab, hosts):
        entry: dict[str, object] = {"prefer": "nodo1", "checks": "file /tmp/healthy"}
        hosts[0].shell("rm /tmp/healthy")
        start_all(hosts, entry | {"address": [f"{VIP}/16", SECOND]})
        hosts[0].wait_for_check_results(2)
        time.sleep(4)
        lab.wait_owner("nodo2", address=SECOND)
        with Ownership(lab, SECOND) as address:
            for addresses in ([SECOND], [f"{VIP}/16", SECOND]):
                for host in hosts:
                    host.write((1, 2), entry | {"address": addresses})
                    host.send(signal.SIGHUP)
                hosts[0].wait_for(IN_EFFECT)
                time.sleep(4)
                expect({(node, gained) for _, node, gained in address.events} == {("nodo2", True)}, f"the unchanged address stays with {addresses}")
        hosts[0].shell("touch /tmp/healthy")
        for one in (VIP, SECOND):
            lab.wait_owner("nodo1", address=one)


def failed_stop() -> None:
    with hosts_of(1) as (lab, hosts):
        start_all(hosts, f"{VIP}/16")
        lab.wait_owner("nodo1")
        hosts[0].shell("""printf '#!/bin/sh\\n[ "$1" != stop ]' > /etc/init.d/stuck; chmod +x /etc/init.d/stuck
            relevo resource create stuck lsb:stuck --force --wait""")
        expect(hosts[0].stop() == 1, "the command fails if a resource is left")
        hosts[0].wait_for("may still be running on this node: stuck")


def crashes() -> None:
    """Each child process of a node is killed, and the cluster must then still apply a change."""
    with hosts_of(2) as (lab, hosts):
        start_all(hosts, {"address": f"{VIP}/16", "prefer": "nodo1"})
        lab.wait_owner("nodo1")
        for program, argument in (("relevo-resmgrd", None), ("relevo-membershipd", None), ("relevo", "supervise"), ("relevo-metrics", None)):
            killed = wait_until(f"{program} runs", lambda: lab.pid_of("nodo1", program, argument))
            os.kill(killed, signal.SIGKILL)
            wait_until(f"{program} is restarted", lambda: lab.pid_of("nodo1", program, argument) not in (None, killed))
            wait_until("the node reports its address", lambda: hosts[0].get(f"/health/resource/address-{VIP}") == "ok\n", 60)
        for host in hosts:
            host.write((1, 2), {"address": f"{VIP}/16", "prefer": "nodo2"})
            host.send(signal.SIGHUP)
        lab.wait_owner("nodo2")
        expect(hosts[0].stop() == 0, "the node recovers from each crash, applies a new preference, and stops")


def keepalived() -> None:
    with hosts_of(2) as (lab, hosts), tempfile.TemporaryDirectory() as directory:
        files = []
        for number in (1, 2):
            path = Path(directory) / f"{number}.conf"
            path.write_text(f"vrrp_instance VI {{\n interface eth0\n virtual_router_id 1\n priority {number}00\n virtual_ipaddress {{\n {VIP}/16\n }}\n}}\n")
            files.append(f"nodo{number}={path}")
        command = (RELEVO, "import", "keepalived", *files, "--run-file", f"{directory}/run.yaml")
        expect("--address nodo1=IP" in run(*command, check=False).stderr, "the import asks for the addresses of the nodes")
        run(*command, "--address", "nodo1=172.31.0.11", "--address", "nodo2=172.31.0.12")
        for host in hosts:
            host.shell(f"cat > {FILE} <<'END'\n{Path(directory, 'run.yaml').read_text()}END")
            host.start()
        lab.wait_owner("nodo2")
        hosts[0].wait_for("in sync with 2 of 2")
        expect(hosts[1].stop() == 0, "the node with the higher priority stops")
        lab.wait_owner("nodo1")


if __name__ == "__main__":
    SCENARIOS = (failover, reloads, node_changes, mistakes, ipv6, other_key, foreign_holder, two_interfaces, first_files, first_typo,
                 overtaken_file, reused_address, added_conflict, removed_conflict, adopted_daemons, group_changes, failed_stop, crashes, keepalived)
    main({scenario.__name__: scenario for scenario in SCENARIOS}[sys.argv[1]])
