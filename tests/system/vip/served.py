"""A virtual IP must reach its clients after a takeover, and not merely be started.

usage: served.py killed_holder|killed_after_split|foreign_answer|duplicate|unreachable_api|expired_token|additions
"""
import contextlib
import os
import re
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from lab_cloud import FLOATING_IP, FOREIGN, RESERVED_IP
from labkit import RELEVO, VIP, Lab, Ownership, expect, main, run, wait_until
from routed import expect_no_failure, quick_start, shell, status

VIP6 = "fd00::100"


def ip(lab: Lab, host: str, line: str) -> str:
    return str(run("ip", "-n", f"{lab.name}-{host}", *line.split(), check=False).stdout)


def has_ipv6(lab: Lab, node: str) -> bool:
    return bool(ip(lab, node, f"-o address show to {VIP6} -tentative"))


def add_ipv6(lab: Lab) -> None:
    for number, host in enumerate((*lab.nodes(), "client"), 1):
        ip(lab, host, f"address add fd00::{number}/64 dev eth0 nodad")
    shell(lab, "nodo1", f"relevo vip add {VIP6}/64 --prefer nodo1.example.com")


def kill_all_processes(lab: Lab, node: str) -> None:
    lab.kill_supervisors(node)
    pids = [lab.pid_of(node, "IPaddr2", "--lease-guard"), lab.pid_of(node, "relevo-resmgrd"), lab.pid_of(node, "relevo-membershipd")]
    for pid in [one for one in pids if one]:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


def killed_holder() -> None:
    with Lab(nodes=2) as lab:
        add_ipv6(lab)
        shell(lab, "nodo1", f"relevo vip add {VIP} --prefer nodo1.example.com")
        wait_until("the addresses have a long lifetime", lambda: len(re.findall(r"valid_lft [78]sec", ip(lab, "nodo1", "address"))) == 2)
        with Ownership(lab) as ownership:
            kill_all_processes(lab, "nodo1")
            wait_until("nodo2 has the IPv6 address", lambda: has_ipv6(lab, "nodo2"))
            expect(not has_ipv6(lab, "nodo1"), "the IPv6 address starts only after it has expired on the killed node")
            lab.wait_owner("nodo2")
            expect(ownership.longest_overlap() == 0, "the IPv4 address starts only after it has expired on the killed node")
        time.sleep(1.5)  # The announcements of the start end.
        for address in (VIP, VIP6):
            ip(lab, "client", f"neigh replace {address} dev eth0 lladdr {lab.mac('nodo1')} nud stale")
        # The client sends nothing, so only an announcement can correct its entries.
        wait_until("the client learns the new MAC address", lambda: all(lab.mac("nodo2") in ip(lab, "client", f"neigh show to {a}") for a in (VIP, VIP6)))
        time.sleep(7)  # The test for a duplicate ends.
        expect(has_ipv6(lab, "nodo2"), "nodo2 keeps the address")
        expect_no_failure(lab, "nodo2")


def killed_after_split() -> None:
    """The standby has long counted the holder as lost, and gets the arbiter's vote when the holder is killed."""
    with Lab(nodes=2) as lab:
        arbiter = lab.add_arbiter()
        try:
            shell(lab, "nodo1", f"relevo vip add {VIP} --prefer nodo1.example.com")
            lab.wait_owner("nodo1")
            with Ownership(lab) as ownership:
                ip(lab, "nodo1", "route add blackhole 172.31.0.12")
                ip(lab, "nodo2", "route add blackhole 172.31.0.11")
                wait_until("the nodes are split", lambda: sorted(map(lab.votes, lab.nodes())) == [1, 2])
                time.sleep(10)  # The wait that follows the split ends.
                holder = lab.wait_one_owner()
                wait_until("the address has a long lifetime", lambda: re.search(r"valid_lft [78]sec", ip(lab, holder, "address")))
                kill_all_processes(lab, holder)
                lab.wait_owner(next(node for node in lab.nodes() if node != holder))
                expect(ownership.longest_overlap() == 0, "the address starts only after it has expired on the killed node")
        finally:
            arbiter.terminate()
            arbiter.wait()


def foreign_answer() -> None:
    with Lab(nodes=2) as lab:
        shell(lab, "nodo1", f"relevo vip add {VIP} --prefer nodo1.example.com")
        lab.wait_owner("nodo1")
        ip(lab, "client", f"address add {VIP}/32 dev eth0")
        lab.lab("power-off", "nodo1")
        lab.wait_owner("nodo2")
        expect("lease has ended" in shell(lab, "nodo2", "cat /var/log/relevo/resmgrd.log"), "an unrelated host delays the failover, and the log reports it")
        expect_no_failure(lab, "nodo2")


def duplicate() -> None:
    with Lab(nodes=2) as lab:
        add_ipv6(lab)
        ip(lab, "client", f"address add {VIP6}/64 dev eth0 nodad")
        shell(lab, "nodo1", "relevo node standby nodo1.example.com")
        wait_until("the start fails", lambda: re.search(r"start on.*another host", shell(lab, "nodo1", "crm_mon -1 | tr -d '\\n'", check=False)))
        wait_until("no node has the address", lambda: not any(has_ipv6(lab, node) for node in lab.nodes()))
        print("ok   a takeover reports the address of an unrelated host")


def unreachable_api() -> None:
    with quick_start("hetzner", FLOATING_IP) as (lab, cloud):
        def is_served_by(node: str) -> bool:
            return bool(lab.owners(FLOATING_IP) == [node] and cloud.owner(FLOATING_IP) == node and cloud.answers(FLOATING_IP))

        shell(lab, "nodo1", "crm_resource --wait")
        cloud.fail(503)
        output = shell(lab, "nodo1", "relevo node standby --wait 2>&1")
        expect("Warning" in output and "Clients cannot reach" in output, f"a standby during an outage warns, and succeeds:\n{output}")
        expect(lab.owners(FLOATING_IP) == ["nodo2"], "the standby takes effect")
        shell(lab, "nodo1", f"relevo vip prefer {FLOATING_IP} nodo2.example.com; relevo node unstandby")
        wait_until("the address returns, although no node reaches the API", lambda: is_served_by("nodo1"), 60)
        cloud.recover()
        cloud.fail(503, "nodo2")
        expect("provider" in shell(lab, "nodo1", f"relevo explain address-{FLOATING_IP}"), "explain names the provider")
        expect("Clients cannot reach" in shell(lab, "nodo1", "relevo vip take nodo2.example.com 2>&1"), "a move warns")
        advice = f"relevo vip take {FLOATING_IP} nodo1.example.com"
        wait_until("the status names the remedy", lambda: advice in shell(lab, "nodo2", "relevo status 2>&1", check=False), 60)
        shell(lab, "nodo2", advice)
        wait_until("the remedy works", lambda: is_served_by("nodo1"))
        expect_no_failure(lab, "nodo1")


def expired_token() -> None:
    with quick_start("hetzner", FLOATING_IP) as (lab, cloud):
        shell(lab, "nodo1", f"relevo vip prefer {FLOATING_IP} nodo1.example.com")
        cloud.fail(401)
        shell(lab, "nodo1", "relevo cluster stop --all --force; relevo cluster start --all --wait")
        wait_until("the holder is refused twice", lambda: "error" in status(lab, "nodo1"), 60)
        before = cloud.requests("nodo1")
        wait_until("the holder keeps asking", lambda: cloud.requests("nodo1") >= before + 3, 60)
        expect(lab.owners(FLOATING_IP) == ["nodo1"] and cloud.answers(FLOATING_IP), "the address stays where the provider routes it")
        expect_no_failure(lab, "nodo1")


def additions() -> None:
    with quick_start("hetzner", FLOATING_IP) as (lab, cloud):
        cloud.assign(RESERVED_IP, FOREIGN)
        output = shell(lab, "nodo1", f"relevo vip add {RESERVED_IP} {' '.join(cloud.options('digitalocean'))} 2>&1")
        expect("to another server" in output, f"taking the address of another server warns:\n{output}")

        def add(number: int) -> subprocess.CompletedProcess[str]:
            done: subprocess.CompletedProcess[str] = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "relevo", "vip", "add",
                                                         f"10.99.0.{number}/32", "--nic", "lo", check=False)
            return done

        with ThreadPoolExecutor(8) as pool:
            errors = [done.stderr for done in pool.map(add, range(1, 9)) if done.returncode != 0]
        expect(not errors, f"eight concurrent additions succeed {errors}")
        expect("incomplete" not in shell(lab, "nodo1", "cibadmin -Q -o resources"), "each addition is complete")


if __name__ == "__main__":
    main({part.__name__: part for part in (killed_holder, killed_after_split, foreign_answer, duplicate, unreachable_api, expired_token, additions)}[sys.argv[1]])
