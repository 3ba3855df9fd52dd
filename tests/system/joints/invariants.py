"""What must hold after every stage, whichever features the row has."""
import contextlib
import itertools
import time
from collections.abc import Callable, Iterator

from front_ends import Options, address_of
from labkit import VIP
from life import SERVICE, SERVICE_TARGET, Life
from package import PORTS, WORKER

FREE_ADDRESS = "172.31.0.160"


def unit_target(node: str, unit: str) -> str:
    return f"{address_of(node)}:{PORTS[unit]}"


def client_is_served(life: Life) -> None:
    if life.has_service:
        life.check_soon(lambda: life.client.ask(SERVICE_TARGET), lambda copy: copy and copy.version == life.version,
                        f"version {life.version} of the package serves the client")
    life.wait_idle()


def nothing_moves_unexpectedly(life: Life) -> None:
    stage, holders = life.stage, life.lab.owners()
    gained, holding = [], {stage.source}
    for _, node, is_present in (event for event in list(life.ownership.events) if event[0] >= stage.began):
        # The renewal of the address's lease causes the same event as its addition.
        if is_present and node not in holding:
            gained.append(node)
        (holding.add if is_present else holding.discard)(node)
    is_expected = len(holders) == 1 if stage.may_move else holders == [life.holder] and gained == [life.holder] * (life.holder != stage.source)
    life.check(is_expected,
               f"the virtual IP was on {stage.source}, and is on {life.holder} without another move", f"moves to {gained}, now on {holders}")
    if stage.serving and life.holder == stage.source and not stage.may_restart:
        copies = life.client.copies(SERVICE_TARGET, stage.began)
        life.check(set(copies) <= {stage.serving}, "the copy that serves the client is not restarted", copies)
    if len(holders) == 1:
        life.holder = holders[0]


def units_run_only_where_they_should(life: Life) -> None:
    def running() -> set[tuple[str, str]]:
        now = time.monotonic()
        return {(node, unit) for node in life.members for unit in life.units if life.client.ask(unit_target(node, unit), now)}

    nodes = [] if not life.has_service else life.members if life.is_everywhere else [life.holder]
    life.check_soon(running, lambda found: found == set(itertools.product(nodes, life.units)), f"the units run on exactly {nodes}", 30)


def no_second_copy_has_run(life: Life) -> None:
    life.check(life.ownership.longest_overlap(life.stage.began) == 0, "two nodes never hold the virtual IP")
    if life.is_everywhere or life.stage.was_everywhere:
        return
    for unit in life.units:
        periods = [(period, copy) for node in life.lab.nodes()
                   for copy, period in life.client.lifetimes(unit_target(node, unit), life.stage.began).items()]
        overlaps = [(first, second) for (one, first), (other, second) in itertools.combinations(periods, 2)
                    if max(one[0], other[0]) < min(one[1], other[1])]
        life.check(not overlaps, f"two copies of {unit} never run at the same time", overlaps)


def no_failure_is_counted(life: Life) -> None:
    counts = [f"{pair.get('name')} on {node.get('uname')}" for node in life.cib().iterfind("status/node_state")
              for pair in node.iter("nvpair") if pair.attrib["name"].startswith("fail-count-")]
    if not life.check(not counts, "no failure is counted", counts):
        life.shell("relevo resource cleanup")
        life.wait_idle()


def nodes_are_the_present_ones(life: Life) -> None:
    expected = [(node, True) for node in sorted(life.members)]
    for node in life.members:
        nodes = sorted((one["name"].split(".")[0], one["online"]) for one in life.status(node)["nodes"])
        life.check(nodes == expected, f"{node} shows exactly {life.members}, and both are online", nodes)
    restarted = [host["name"] for host in life.lab.status()["nodes"] if host["name"] in life.members and host["pid"] != life.boots[host["name"]]]
    life.check(not restarted, "no healthy node is fenced", restarted)


def front_ends_show_the_service(life: Life) -> None:
    expected = [(SERVICE, "running", f"{life.holder}.example.com", life.is_everywhere, [f"{unit}.service" for unit in life.units], [VIP])]
    # After a restart or a package upgrade, a unit can answer before the cluster has recorded that it runs.
    life.check_soon(lambda: [one["state"] for one in life.command.services(life.holder)], lambda states: "degraded" not in states,
                    "the service is not degraded")
    listed, _ = life.check_soon(lambda: (life.command.services(life.holder), life.api.services(life.standby)),
                                lambda lists: lists[0] == lists[1], "the command and the API list the same services", 10)
    found = [(one["name"], one["state"], one["node"], one["everywhere"], [unit["name"] for unit in one["units"]], one["addresses"])
             for one in listed]
    life.check(found == expected * life.has_service, f"the list of services is {expected * life.has_service}", found)


@contextlib.contextmanager
def cloud_firmware(life: Life) -> Iterator[None]:
    """Gives the hosts the DMI vendor of a cloud in which ARP cannot move an address. Each host has its own /sys/class."""
    try:
        for node in life.members:
            life.shell("mkdir -p /sys/class/dmi/id; echo Hetzner > /sys/class/dmi/id/sys_vendor", node)
        yield
    finally:
        for node in life.members:
            life.shell("rm -f /sys/class/dmi/id/sys_vendor", node)


def front_ends_refuse_the_same(life: Life) -> None:
    def compare(verb: str, what: str, action: str, options: Options) -> None:
        # Only the previews are compared, because an accepted request would change the rest of the life.
        for front_end in (life.command, life.api):
            reply = front_end.service(life.holder, action, SERVICE, options, preview=True)
            if not life.check(reply.is_accepted == (verb == "accepts"), f"the front end {type(front_end).__name__} {verb} {what}"):
                print(f"{reply.request}\n{reply.text[:600]}")

    def compare_address(verb: str, what: str, address: str) -> None:
        if life.has_service:
            compare(verb, what, "update", {"vips": [VIP, address]})
        else:
            compare(verb, what, "add", {"units": [WORKER], "vips": [address]})

    compare("refuses", "a move to an unknown node", "move", {"node": "nodo9"})
    compare_address("accepts", "a free address", FREE_ADDRESS)
    compare_address("refuses", "an address outside the subnets of the nodes", "192.0.2.20")
    with cloud_firmware(life):
        compare_address("refuses", "a plain address in a cloud", FREE_ADDRESS)


INVARIANTS: list[Callable[[Life], None]] = [
    client_is_served, nothing_moves_unexpectedly, units_run_only_where_they_should, no_second_copy_has_run, no_failure_is_counted,
    nodes_are_the_present_ones, front_ends_show_the_service, front_ends_refuse_the_same,
]
