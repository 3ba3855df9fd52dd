"""Tests that the file of `relevo run` decides, and that two groups do not both keep an address.

usage: file_changes.py SCENARIO
"""
import json
import os
import signal
import sys
import time
from collections.abc import Mapping, Sequence

from labkit import BIN, VIP, Lab, Ownership, expect, main, wait_until
from releases import Programs
from run_command import CONTAINER, FILE, IN_EFFECT, PROCESS, SECOND, Host, hosts_of, start_all, wait_for_first_quorum

ADDRESS = f"{VIP}/16"
SLOW_DISK = ["env", f"LD_PRELOAD={BIN}/../tests/libslow_sync.so", "SLOW_SYNC_MS=300"]


def write_nodes(hosts: Sequence[Host], nodes: Mapping[str, object], *addresses: object, **settings: object) -> None:
    for host in hosts:
        host.shell(f"echo '{json.dumps({'relevo': 1, **settings, 'nodes': nodes, 'addresses': addresses})}' > {FILE}")


def wait_for_cluster(lab: Lab, hosts: Sequence[Host], what: str, nodes: Sequence[str] = ()) -> None:
    """Waits until exactly these hosts form one cluster, with their file in effect and one holder."""
    wanted = sorted(nodes or (host.name for host in hosts))

    def is_settled(host: Host) -> bool:
        listed = sorted(line.split()[1:] for line in host.shell("relevo crm_node --list 2>/dev/null || true").splitlines())
        return listed == [[node, "member"] for node in wanted] and "relevo_run_file_in_effect 1" in host.get("/metrics")
    began = time.monotonic()
    for host in hosts:
        host.wait_for(IN_EFFECT)
    wait_until(what, lambda: all(is_settled(host) for host in hosts), 90, 0.3)
    lab.wait_one_owner()
    print(f"ok   {what} ({time.monotonic() - began:.1f} s)", flush=True)


def send_sighup(hosts: Sequence[Host]) -> None:
    for host in hosts:
        host.send(signal.SIGHUP)


def restart_in_turn(hosts: Sequence[Host]) -> None:
    for host in hosts:
        host.stop()
        host.start()
        host.wait_for("in sync with")


def has_stayed(address: Ownership, node: str) -> bool:
    return {(owner, gained) for _, owner, gained in address.events} == {(node, True)}


def many_nodes() -> None:
    """One node grows to three in one edit, and shrinks again while the others run or are off."""
    with hosts_of(3) as (lab, hosts):
        first = hosts[0]
        start_all([first], ADDRESS)
        wait_for_first_quorum([first])
        lab.wait_owner("nodo1")
        with Ownership(lab) as address:
            for host in hosts:
                host.write((1, 2, 3), ADDRESS)
            first.reload("no answer from nodo2, nodo3")
            for host in hosts[1:]:
                host.start()
            wait_for_cluster(lab, hosts, "one edit adds two nodes")
            expect("Warning" not in first.shell("relevo crm_mon -1"), "the status has no warning")
            first.write((1,), ADDRESS)
            first.send(signal.SIGHUP)
            wait_for_cluster(lab, [first], "one edit removes two running nodes")
            hosts[1].wait_for("has removed this node")
            first.write((1, 2, 3), ADDRESS)
            for host in hosts:
                host.seen = host.log.stat().st_size
            first.send(signal.SIGHUP)
            wait_for_cluster(lab, hosts, "the removed nodes return")
            expect(has_stayed(address, "nodo1"), "the address has stayed on the first node")
        for host in hosts[1:]:
            lab.lab("power-off", host.name)
        first.write((1,), ADDRESS)
        first.send(signal.SIGHUP)
        wait_for_cluster(lab, [first], "one edit removes two nodes that are lost")


def removed_dc() -> None:
    """The file removes the running DC, which then stays out. Its disk is slow, so it leaves before its cluster.conf says so."""
    with hosts_of(2) as (lab, (first, second)):
        first.write((1, 2), ADDRESS)
        first.start([*CONTAINER, *SLOW_DISK])
        lab.wait_owner("nodo1")
        second.write((1, 2), ADDRESS)
        second.start()
        wait_for_first_quorum([first, second])
        second.write((2,), ADDRESS)
        second.send(signal.SIGHUP)
        first.wait_for("has removed this node")
        lab.wait_owner("nodo2")
        second.stop()
        time.sleep(6)  # one of two nodes would start its addresses alone by now
        expect("starts again" not in first.log.read_text().partition("was removed")[2], "the removed node does not start again")
        expect(not lab.owners(), "the removed node does not take the address")


def other_identities() -> None:
    """The hosts get other names, addresses, links, a port and a key."""
    with hosts_of(2) as (lab, hosts), Ownership(lab) as address:
        start_all(hosts, ADDRESS)
        wait_for_first_quorum(hosts)
        hosts[0].shell("relevo node standby nodo2")
        for number, host in enumerate(hosts, 1):
            host.shell(f"ip address add 10.7.0.{number}/24 dev eth0; ip address add 10.8.0.{number}/24 dev eth0")
        write_nodes(hosts, {f"nodo{n}": [f"172.31.0.1{n}", f"10.7.0.{n}"] for n in (1, 2)}, ADDRESS)
        send_sighup(hosts)
        wait_for_cluster(lab, hosts, "a second link is added")
        write_nodes(hosts, {f"nodo{n}": f"10.8.0.{n}" for n in (1, 2)}, ADDRESS)
        restart_in_turn(hosts)
        wait_for_cluster(lab, hosts, "the hosts are renumbered")
        expect("standby" in hosts[0].shell("relevo crm_mon -1"), "the node is still in standby")
        names = {f"edge{n}": f"10.8.0.{n}" for n in (1, 2)}
        write_nodes(hosts, names, ADDRESS)
        send_sighup(hosts)
        wait_for_cluster(lab, hosts, "the nodes are renamed", list(names))
        write_nodes(hosts, names, ADDRESS, name="edge", port=5500)
        for host in hosts:
            host.shell("printf '%064d' 8 > /etc/run/authkey")
        send_sighup(hosts)
        wait_for_cluster(lab, hosts, "the name, the port and the key change", list(names))
        expect(address.longest_overlap() == 0, "no change gives the address two holders")


def stored_state() -> None:
    """An earlier file, a command and damaged state do not outvote the file."""
    with hosts_of(2) as (lab, hosts):
        start_all(hosts, ADDRESS)
        wait_for_first_quorum(hosts)
        for addresses in ((ADDRESS, SECOND), (ADDRESS,)):
            for host in hosts:
                host.write((1, 2), *addresses)
            restart_in_turn(hosts)
            wait_until(f"restarts apply {addresses}", lambda: len(lab.owners(SECOND)) == len(addresses) - 1)
        hosts[0].shell(f"relevo vip remove {VIP} || true")
        wait_until("the address returns", lambda: f"address-{VIP}" in hosts[0].shell("relevo cibadmin --query --scope resources"))
        lab.wait_one_owner()
        for damage in (": > etc/relevo/cluster.conf", ": > etc/relevo/authkey", "rm var/lib/relevo/cib/*",
                       "rm -f var/lib/relevo/cib/cib.xml.1*; sed -i s/stonith-enabled/damaged/ var/lib/relevo/cib/cib.xml"):
            for host in hosts:
                host.stop()
                host.shell(f"cd $RELEVO_ROOT; {damage}")
            for host in hosts:
                host.start()
            wait_for_cluster(lab, hosts, f"the cluster starts after: {damage}")


def host_settings() -> None:
    """The hosts differ in their interface and metrics address, and then in an address."""
    with hosts_of(2) as (lab, (first, second)):
        second.shell("ip link set eth0 down; ip link set eth0 name enp2s0; ip link set enp2s0 up")
        first.write((1, 2), {"address": ADDRESS, "nic": "eth0", "prefer": "nodo1"})
        first.start()
        lab.wait_owner("nodo1")
        choices: list[dict[str, str]] = [{"nic": "enp2s0"}, {}]
        for nic in choices:
            second.write((1, 2), {"address": ADDRESS, "prefer": "nodo1", **nic}, metrics="127.0.0.1:9700")
            second.start()
            second.wait_for(IN_EFFECT)
            first.stop()
            wait_until(f"the second node takes over with {nic}", lambda: f" {VIP}/" in second.shell("ip -o address show enp2s0"))
            first.start()
            first.wait_for(IN_EFFECT)
            wait_until("the address returns", lambda: lab.owners() == ["nodo1"])
            expect("127.0.0.1:9700 " in second.shell("ss -lnt") and first.get("/health/node") == "ok\n", "each host has its own metrics address")
            second.stop()
        first.stop()
        second.shell("ip link set enp2s0 down; ip link set enp2s0 name enp3s0; ip link set enp3s0 up")
        second.write((1, 2), {"address": ADDRESS, "prefer": "nodo1", "nic": "enp3s0"})
        second.start()
        wait_until("a lone node uses its new interface", lambda: f" {VIP}/" in second.shell("ip -o address show enp3s0"))
        expect('relevo_run_host_missing{node="nodo1"} 1' in second.get("/metrics"), "the metric names the missing host")
        second.stop()
        second.shell(f"echo '[' > {FILE}")
        second.start()
        wait_until("a node with a bad file keeps its interface", lambda: f" {VIP}/" in second.shell("ip -o address show enp3s0"))
        second.stop()
        first.start()
        lab.wait_owner("nodo1")
        second.write((1, 2), ADDRESS, SECOND)
        second.start()
        wait_until("the metric names the other node", lambda: 'relevo_run_file_differs{node="nodo2"} 1' in first.get("/metrics"))
        wait_until("the health endpoint names the node", lambda: first.get("/health/node").startswith("ok\nthe file of nodo2 differs"))
        wait_until("the status names the node", lambda: "the file of nodo2 is not in effect" in first.shell("relevo status"))
        expect("relevo_run_file_in_effect 0" in second.get("/metrics"), "the metric shows that the file is not in effect")


def two_groups() -> None:
    """A firewall keeps two nodes apart, and for a while they also lack a common network. Later, a host that the file does not list answers."""
    for vip, prefix, preferred in ((VIP, 16, "nodo1"), ("fd00::100", 64, "nodo2")):
        with hosts_of(3) as (lab, (first, second, stranger)):
            def holders() -> list[str]:
                return [host.name for host in (first, second) if f" {vip}/" in host.shell("ip -o address show -tentative")]
            for number, host in enumerate((first, second, stranger), 1):
                host.shell(f"ip address add fd00::{number}/64 dev eth0 nodad")
            start_all([first, second], {"address": f"{vip}/{prefix}", "prefer": preferred})
            wait_for_first_quorum([first, second])
            wait_until("the preferred node holds the address", lambda: holders() == [preferred])
            stranger.shell(f"ping -c 1 -W 5 {vip}")
            standby = second if preferred == "nodo1" else first
            # Pause `relevo run`, so that it cannot mark the address as taken. The resource manager must still not start the address.
            standby.send(signal.SIGSTOP)
            first.shell("nft 'add table inet apart; add chain inet apart in { type filter hook input priority 0; }; add rule inet apart in udp dport 5405 drop;"
                        " add chain inet apart out { type filter hook output priority 0; }; add rule inet apart out udp dport 5405 drop'")
            standby.wait_for("lease has ended")
            time.sleep(3)
            os.kill(lab.pid_of(standby.name, PROCESS), signal.SIGCONT)
            standby.wait_for("another host holds")
            expect(holders() == [preferred] and b"started on" not in standby.log.read_bytes()[standby.seen:], "the other node does not start the address")
            lab.lab("partition", "1:2")
            wait_until("both nodes hold the address", lambda: len(holders()) == 2)
            lab.lab("heal")
            wait_until("one node yields", lambda: any(b"stops the address" in host.log.read_bytes() for host in (first, second)))
            wait_until("the lower address keeps the virtual IP", lambda: holders() == ["nodo1"])
            wait_until("a client follows", lambda: lab.mac("nodo1") in stranger.shell(f"ip neighbor show {vip}"))
            lab.lab("power-off", "nodo1")
            wait_until("the address returns when the answers stop", lambda: f" {vip}/" in second.shell("ip -o address"))
            stranger.shell(f"ip address add {vip}/{prefix} dev eth0 {'nodad' * (prefix == 64)}")
            second.wait_for("also answers for")
            time.sleep(7)  # an ordinary cluster would fail an IPv6 address by now
            expect(f" {vip}/" in second.shell("ip -o address"), "a host that is not listed does not displace the holder")


def left_on_both() -> None:
    """keepalived has left the address on both hosts."""
    with hosts_of(2) as (lab, hosts):
        for host in hosts:
            host.shell(f"ip address add {ADDRESS} dev eth0")
        start_all(hosts, ADDRESS)
        owner = lab.wait_one_owner()
        hosts[lab.nodes().index(owner)].stop()
        expect(lab.wait_one_owner() != owner, "the cluster manages the address")


def earlier_release() -> None:
    """Nodes of release 0.4.0 run in one cluster with this one, and leave their state to it."""
    with Programs("457020f4") as old, hosts_of(2) as (lab, hosts), Ownership(lab) as address:
        first, second = hosts
        for host in hosts:
            host.write((1, 2), ADDRESS)
            host.start([*CONTAINER, "sh", "-c", f'PATH={old.top}/bin:$PATH exec "$@"', "sh"])
            host.wait_for(IN_EFFECT)
        wait_for_first_quorum(hosts)
        restart_in_turn([second])
        second.wait_for(IN_EFFECT)
        expect(os.readlink(f"/proc/{lab.pid_of('nodo1', 'relevo-resmgrd')}/exe").startswith(old.top), "the DC runs the earlier release")
        for addresses, metrics in (((ADDRESS, SECOND), "127.0.0.1"), ((ADDRESS,), "127.0.0.1"), ((ADDRESS,), "127.0.0.1:9700")):
            for host in hosts:
                host.write((1, 2), *addresses, metrics=metrics)
            send_sighup(hosts)
            for host in hosts:
                host.wait_for(IN_EFFECT)
            wait_until(f"both releases apply {addresses}", lambda: len(lab.owners(SECOND)) == len(addresses) - 1)
        first.write((1, 2), ADDRESS)
        restart_in_turn([first])
        first.wait_for(IN_EFFECT)
        lab.wait_one_owner()
        expect(not any(b"starts again" in host.log.read_bytes() for host in hosts), "the stored state opens unchanged")
        expect(address.longest_overlap() == 0, "the upgrade causes no overlap")


if __name__ == "__main__":
    SCENARIOS = (many_nodes, removed_dc, other_identities, stored_state, host_settings, two_groups, left_on_both, earlier_release)
    main({scenario.__name__: scenario for scenario in SCENARIOS}[sys.argv[1]])
