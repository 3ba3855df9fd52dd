"""Without fencing, the lease guard removes the addresses of a node that is cut off while its resource manager cannot."""
import contextlib
import os
import signal
import time
from collections.abc import Iterator

from labkit import VIP, Lab, Ownership, expect, main, wait_until

EXEMPT_ADDRESS = VIP.rsplit(".", 1)[0] + ".201"


def cut_off(lab: Lab, node: str) -> None:
    numbers = [str(index + 1) for index in range(lab.count)]
    alone = str(lab.nodes().index(node) + 1)
    lab.lab("partition", f"{alone}:{','.join(number for number in numbers if number != alone)}")


def cut_without_resource_manager(number: signal.Signals, address_age: float) -> None:
    with Lab(nodes=3, vip=f"{VIP}/16") as lab, Ownership(lab) as ownership:
        owner = next(node for node in lab.nodes() if node != lab.wait_one_owner())
        lab.kill_supervisors(owner)
        pid = lab.pid_of(owner, "relevo-resmgrd")
        lab.sh(owner, "pcs", "constraint", "location", "VIP", "prefers", f"{owner}.example.com")
        lab.wait_owner(owner)
        time.sleep(address_age)
        started = time.monotonic()
        os.kill(pid, number)
        cut_off(lab, owner)
        lab.wait_one_owner(among=[node for node in lab.nodes() if node != owner])
        expect(ownership.longest_overlap(started) == 0,
               f"after {number.name} and a cut, an address that is {address_age} s old is never on two nodes")


def hung_membership_daemon(number: signal.Signals) -> None:
    with Lab(nodes=3, vip=f"{VIP}/16") as lab, Ownership(lab) as ownership:
        owner = lab.wait_one_owner()
        lab.kill_supervisors(owner)
        membership, manager = lab.pid_of(owner, "relevo-membershipd"), lab.pid_of(owner, "relevo-resmgrd")
        time.sleep(2)
        started = time.monotonic()
        os.kill(membership, signal.SIGSTOP)
        os.kill(manager, number)
        lab.wait_one_owner(among=[node for node in lab.nodes() if node != owner])
        expect(ownership.longest_overlap(started) == 0,
               f"after {number.name} and a hang of the membership daemon, the address is never on two nodes")


@contextlib.contextmanager
def hung_daemons(lab: Lab, node: str) -> Iterator[None]:
    pids = [lab.pid_of(node, program) for program in ("relevo-resmgrd", "relevo-membershipd")]
    try:
        for pid in pids:
            os.kill(pid, signal.SIGSTOP)
        yield
    finally:
        for pid in reversed(pids):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGCONT)


def short_hang_of_one_of_two_nodes() -> None:
    with Lab(nodes=2, vip=f"{VIP}/16") as lab:
        owner = lab.wait_one_owner()
        peer = next(node for node in lab.nodes() if node != owner)
        lab.sh(owner, "pcs", "resource", "meta", "VIP", "migration-threshold=1")
        lab.sh(owner, "pcs", "constraint", "location", "VIP", "avoids", f"{peer}.example.com")
        time.sleep(2)
        with hung_daemons(lab, owner):
            wait_until("the guard removes the address", lambda: not lab.owners())
        time.sleep(4)
        expect(lab.wait_one_owner() == owner, "the address is started again after a short hang, even with migration-threshold=1")


def delay_stop_of_address(lab: Lab, node: str, seconds: int) -> None:
    """Makes the lease guard remove the address before its stop. Without the exempt address, the node would remove it at once."""
    lab.sh(node, "pcs", "resource", "create", "exempt", "ocf:heartbeat:IPaddr2", f"ip={EXEMPT_ADDRESS}",
           "cidr_netmask=16", "meta", "requires=nothing")
    lab.sh(node, "pcs", "constraint", "location", "exempt", "prefers", f"{node}.example.com")
    lab.wait_owner(node, address=EXEMPT_ADDRESS)
    lab.sh(node, "pcs", "resource", "create", "slow", "ocf:pacemaker:Dummy", f"op_sleep={seconds}", "--disabled")
    lab.sh(node, "pcs", "constraint", "order", "VIP", "then", "slow")
    lab.sh(node, "pcs", "constraint", "colocation", "add", "slow", "with", "VIP")
    lab.sh(node, "pcs", "resource", "enable", "slow", "--wait")


def exempt_address_stays() -> None:
    with Lab(nodes=3, vip=f"{VIP}/16") as lab:
        owner = lab.wait_one_owner()
        # A monitor would count a failure for a moment. monitor_finds_address_removed() covers that case.
        lab.sh(owner, "pcs", "resource", "op", "remove", "VIP", "monitor")
        delay_stop_of_address(lab, owner, seconds=2)
        with Ownership(lab, EXEMPT_ADDRESS) as ownership:
            cut_off(lab, owner)
            wait_until("the isolated node removes the address that requires quorum", lambda: owner not in lab.owners())
            time.sleep(3)
            expect(all(gained for _, node, gained in ownership.events if node == owner),
                   "an address with requires=nothing stays on the isolated node")
        expect("fail-count" not in lab.sh(owner, "cibadmin", "-Q"),
               "the fail count stays at zero when the lease guard removes an address before its stop")


def monitor_finds_address_removed() -> None:
    with Lab(nodes=3, vip=f"{VIP}/16") as lab:
        owner = lab.wait_one_owner()
        lab.sh(owner, "pcs", "resource", "update", "VIP", "op", "monitor", "interval=1s")
        delay_stop_of_address(lab, owner, seconds=5)
        cut_off(lab, owner)
        wait_until("a monitor finds the address missing",
                   lambda: "monitor of VIP on" in lab.sh(owner, "cat", "/var/log/relevo/resmgrd.log"))
        lab.sh(owner, "crm_resource", "--wait")
        wait_until("the node clears the failure of that monitor", lambda: "fail-count" not in lab.sh(owner, "cibadmin", "-Q"))


def address_survives_crash(lab: Lab, owner: str, *programs: str) -> bool:
    with Ownership(lab) as ownership:
        for pid in [lab.pid_of(owner, program) for program in programs]:
            os.kill(pid, signal.SIGKILL)
        time.sleep(6)
        return {event[1:] for event in ownership.events} == {(owner, True)}


def stops_without_quorum(lab: Lab, node: str) -> int:
    log: str = lab.sh(node, "cat", "/var/log/relevo/resmgrd.log")
    return log.count("stopping every resource on this node: no quorum")


def restart_within_grace() -> None:
    with Lab(nodes=3, vip=f"{VIP}/16") as lab:
        owner = lab.wait_one_owner()
        lab.sh(owner, "pcs", "cluster", "config", "update", "totem", "token=20000")
        time.sleep(2)
        expect(address_survives_crash(lab, owner, "relevo-membershipd"),
               "the address stays through a restart of the membership daemon within the grace period")
        # A restarted resource manager has no grace period, and stops its resources after 200 ms without quorum. A rejoin
        # rarely takes that long, unless the node last joined less than 10 s ago. Such a run says nothing about the guard.
        for _ in range(3):
            time.sleep(5)
            earlier_stops = stops_without_quorum(lab, owner)
            has_survived = address_survives_crash(lab, owner, "relevo-resmgrd", "relevo-membershipd")
            if stops_without_quorum(lab, owner) == earlier_stops:
                break
        expect(has_survived, "the address stays through a restart of both daemons if the node rejoins promptly")


def test() -> None:
    cut_without_resource_manager(signal.SIGKILL, address_age=0)
    cut_without_resource_manager(signal.SIGKILL, address_age=2)
    cut_without_resource_manager(signal.SIGSTOP, address_age=2)
    hung_membership_daemon(signal.SIGKILL)
    hung_membership_daemon(signal.SIGSTOP)
    short_hang_of_one_of_two_nodes()
    exempt_address_stays()
    monitor_finds_address_removed()
    restart_within_grace()


main(test)
