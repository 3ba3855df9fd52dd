"""Tests DRBD, NFS on shared LVM and an iSCSI target in a cluster of two guests, with Debian's unmodified agents and handlers.

All services run on one node, and a client writes numbered lines to each of them during all faults. A node that has lost
power stays down until the writes have resumed. Run `make deb` first.
"""
import argparse
import contextlib
import json
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from xml.etree import ElementTree

from doctor_findings import problems_in
from guest import Guest
from image import STORAGE_SERVERS, Image, need_guest_tools
from labkit import BIN, expect, main, run, wait_until
from skips import need_program, skip
from storage_clients import Writer
from storage_cluster import CLUSTER_LINK, LIMIT, REPLICATION_LINK, Cluster, Status, two_guests, wait_for_node, wait_until_idle
from storage_stacks import STACKS, create_stacks

RESUME_LIMIT = 240


class Services:
    """The running services and their clients. Between two faults, all services are on the guest `active`."""

    def __init__(self, cluster: Cluster, groups: list[str], writers: list[Writer]) -> None:
        self.cluster, self.groups, self.writers = cluster, groups, writers
        self.has_drbd = STACKS["drbd"].group in groups
        self.active = cluster.guests[0]

    @property
    def passive(self) -> Guest:
        return self.cluster.peer_of(self.active)

    def all_run_on(self, guest: Guest) -> bool:
        status = Status(guest)
        return all(status.node_of(group) == guest.name for group in self.groups)

    def wait_for_writes(self) -> None:
        # The write that is in progress may have reached the server before the fault, so it does not count.
        goals = {writer: writer.acknowledged + 3 for writer in self.writers}
        deadline = time.monotonic() + RESUME_LIMIT
        while (stuck := [writer for writer, goal in goals.items() if writer.acknowledged < goal]) and time.monotonic() < deadline:
            time.sleep(0.5)
        expect(not stuck, "the clients can write" + "".join(f"\n     {writer.name}: {writer.last_error}" for writer in stuck))

    def wait_for_service_on(self, guest: Guest) -> None:
        wait_until(f"all services run on {guest.name}", lambda: self.all_run_on(guest), LIMIT, 3)
        self.active = guest
        wait_until_idle(guest)
        self.wait_for_writes()

    def has_drbd_constraint(self) -> bool:
        return "drbd-fence-by-handler" in self.active.sh("cibadmin --query --scope constraints")

    def drbd_obstacles(self) -> list[str]:
        """Returns why the failover of DRBD and of its group is blocked, for each of them that is."""
        failover = json.loads(self.active.run("relevo status --json 2>/dev/null").stdout)["failover"]
        return [one["reason"] for one in failover if one["resource"].startswith(STACKS["drbd"].group) and one["verdict"] == "blocked"]

    def wait_until_redundant(self) -> None:
        wait_for_node(self.active, self.passive, online="true", standby="false")
        wait_until_idle(self.active)
        if self.has_drbd:
            wait_until("both DRBD copies are up to date", lambda: "ds:UpToDate/UpToDate" in self.active.sh("cat /proc/drbd"), LIMIT, 2)
            wait_until("DRBD's handler removes its constraint", lambda: not self.has_drbd_constraint(), LIMIT, 3)
            wait_until_idle(self.active)

    def last_operations(self) -> set[tuple[str, str]]:
        """Returns the last start, stop, promotion or demotion of each service on the active node, with the number of the call."""
        status = ElementTree.fromstring(self.active.sh("cibadmin --query --scope status"))
        operations = status.findall(f"node_state[@uname='{self.active.name}']/lrm/lrm_resources/lrm_resource/lrm_rsc_op")
        return {(operation.attrib["operation_key"], operation.attrib["call-id"]) for operation in operations
                if operation.attrib["operation"] != "monitor" and operation.attrib["id"].startswith(tuple(self.groups))}

    @contextlib.contextmanager
    def undisturbed_by(self, event: str) -> Iterator[None]:
        before = self.last_operations()
        assert before, f"the status has no operations of {self.active.name}"
        yield
        changes = sorted(before ^ self.last_operations())
        expect(not changes and self.all_run_on(self.active), f"{event} stops nothing on {self.active.name} {changes or ''}")

    @contextlib.contextmanager
    def managing_only(self, group: str) -> Iterator[None]:
        others = " ".join(other for other in self.groups if other != group)
        if others:
            self.active.sh(f"relevo resource unmanage {others}")
        yield
        if others:
            self.active.sh(f"relevo resource manage {others}")
        wait_until_idle(self.active)

    def survive_loss_of(self, guest: Guest) -> None:
        survivor = self.cluster.peer_of(guest)
        wait_for_node(survivor, guest, online="false", unclean="false")
        self.wait_for_service_on(survivor)

    def boot_passive(self) -> None:
        with self.undisturbed_by(f"the return of {self.passive.name}"):
            self.cluster.switch.boot(self.passive)
            self.wait_until_redundant()

    def expect_healthy(self, may_be_fenced: Guest | None) -> None:
        self.wait_for_writes()
        for writer in self.writers:
            writer.expect_no_loss()
        if self.has_drbd:
            logs = "".join(guest.console.read_text(errors="replace") for guest in self.cluster.guests)
            expect("drbd" in logs and "split-brain" not in logs.lower(), "the kernels have logged no split-brain of DRBD")
        failures = Status(self.active).failures()
        expect(not failures, f"no operation has failed {failures or ''}")
        fenced = self.cluster.switch.fenced
        expect(not fenced or (may_be_fenced is not None and fenced == [may_be_fenced.name]), f"no node was fenced needlessly: {fenced}")
        fenced.clear()


# Each fault returns the guest that the cluster had a reason to fence.

def standby(services: Services) -> None:
    source, target = services.active, services.passive
    target.sh(f"pcs node standby {source.name}")
    services.wait_for_service_on(target)
    with services.undisturbed_by(f"the return of {source.name}"):
        target.sh(f"pcs node unstandby {source.name}")
        services.wait_until_redundant()


def clean_reboot(services: Services) -> None:
    guest = services.active
    guest.events.clear()
    guest.sh("systemd-run --quiet --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot")
    wait_until(f"{guest.name} shuts down", lambda: "RESET" in guest.events, LIMIT)
    guest.power_off()  # holds the guest in its firmware, where a real server spends minutes
    services.survive_loss_of(guest)
    services.boot_passive()


def active_loses_power(services: Services) -> Guest:
    services.cluster.switch.cut(services.active)
    services.survive_loss_of(services.active)
    services.boot_passive()
    return services.passive


def passive_loses_power(services: Services) -> Guest:
    """DRBD suspends writes on the primary until its handler has succeeded."""
    with services.undisturbed_by(f"the loss of {services.passive.name}"):
        services.cluster.switch.cut(services.passive)
        services.survive_loss_of(services.passive)
    services.boot_passive()
    return services.passive


def replication_link_cut(services: Services) -> None:
    if not services.has_drbd:
        print("     only DRBD uses the replication link, so this fault does not apply")
        return
    with services.undisturbed_by("an outage of the replication link"):
        services.cluster.set_link(REPLICATION_LINK, cut=True)
        wait_until("DRBD's handler adds its constraint", services.has_drbd_constraint, LIMIT, 3)
        services.wait_for_writes()
        obstacles = services.drbd_obstacles()
        expect(len(obstacles) > 1 and all(f"{services.passive.name} may lack the latest writes" in one for one in obstacles),
               f"DRBD and its group cannot fail over: {obstacles}")
        services.cluster.set_link(REPLICATION_LINK, cut=False)
        services.wait_until_redundant()
        wait_until("DRBD and its group can fail over again", lambda: not services.drbd_obstacles(), LIMIT, 3)


def cluster_link_cut(services: Services) -> Guest:
    """The fence delay lets node1 win. The services begin on node2, so they are fenced while the clients write to them."""
    winner, loser = services.cluster.guests
    if services.active is winner:
        standby(services)
    services.cluster.set_link(CLUSTER_LINK, cut=True)
    wait_until("a node is fenced", lambda: services.cluster.switch.fenced, LIMIT)
    expect(services.cluster.switch.fenced == [loser.name], f"{winner.name} wins the fence race")
    services.survive_loss_of(loser)
    services.cluster.set_link(CLUSTER_LINK, cut=False)
    services.boot_passive()
    return loser


FAULTS: list[Callable[[Services], Guest | None]] = [standby, clean_reboot, active_loses_power, passive_loses_power, replication_link_cut,
                                                    cluster_link_cut]


def check_doctor(services: Services) -> None:
    """The checks of the hosts and the network measure time, so their results on an emulated processor do not count.

    On such a processor, validating all groups together takes about as long as the command waits, so that call may
    reach its time limit. The takeover checks skip unmanaged resources, and must finish for one group at a time.
    """
    guest = services.active
    output = guest.run("relevo doctor --json 2>/dev/null").stdout
    finished = [one for one in json.loads(output)["findings"] if not one["evidence"].startswith("the time limit ended the checks of")]
    problems = [check for _, check in problems_in(json.dumps({"findings": finished})) if not check.startswith(("hosts.", "network."))]
    expect('"storage.drbd"' in output and not problems, f"relevo doctor is silent {problems or ''}")
    for group in services.groups:
        with services.managing_only(group):
            output = guest.run("relevo doctor --only takeover --json 2>/dev/null").stdout
        problems = [check for _, check in problems_in(output)]
        expect('"takeover.validate"' in output and not problems, f"the takeover checks of {group} are silent {problems or ''}")


def test() -> None:
    names = [fault.__name__ for fault in FAULTS]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--token", type=int, metavar="MS", help="set the token timeout instead of using the default timers")
    parser.add_argument("--stacks", nargs="+", choices=STACKS, default=list(STACKS), help="create only these services")
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="FAULT", help="inject only these: " + " ".join(names))
    options = parser.parse_args()
    need_guest_tools()
    need_program("curl", "curl")
    need_program("qemu-io", "qemu-utils")
    if not {"nfs", "iscsi"} <= set(run("qemu-img", "--help").stdout.split()):
        skip("QEMU's drivers for NFS and iSCSI are missing (package qemu-block-extra)")
    stacks = [stack for name, stack in STACKS.items() if name in options.stacks]
    with two_guests(Image(Path(BIN).resolve().parent, STORAGE_SERVERS)) as cluster, contextlib.ExitStack() as cleanup:
        writers = [cleanup.enter_context(writer) for writer in create_stacks(cluster, stacks, options.token)]
        services = Services(cluster, [stack.group for stack in stacks], writers)
        services.wait_until_redundant()
        check_doctor(services)
        services.expect_healthy(None)
        for fault in FAULTS:
            if fault.__name__ in options.only:
                print(f"---- {fault.__name__}", flush=True)
                services.expect_healthy(may_be_fenced=fault(services))


if __name__ == "__main__":
    main(test)
