"""Failover after a power loss with fencing on, for Relevo and for Pacemaker with Corosync, both with default settings.

Three nodes share one virtual IP. Each node has a simulated IPMI board, which Debian's unmodified fence_ipmilan controls.
The figure is the time from the power loss of the address's node until the kernel of another node has the address.
RELEVO_BENCH_TURNS sets the number of power losses for each product. The median is reported.
"""
import os
import shutil
import sys
import time
from typing import TYPE_CHECKING

from support.figures import Series

if TYPE_CHECKING:
    from labkit import Lab

SUPPORT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../support")
ADDRESS = "172.31.0.100"
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
NAMES = ["fencing.failover.power_loss"]
# A cluster that has just changed its membership waits longer before it fences. The benchmark measures one at rest.
REST_SECONDS = 8


class Relevo:
    """The lab creates the cluster, and a host starts it at boot."""
    bare = False

    def node_name(self, host: str) -> str:
        return f"{host}.example.com"

    def sh(self, lab: "Lab", host: str, script: str, check: bool = True) -> str:
        return str(lab.sh(host, "sh", "-ec", script, check=check))

    def start(self, lab: "Lab", host: str) -> None:
        pass


class Pacemaker(Relevo):
    """Debian's programs, which come after Relevo's in the PATH of a lab host."""
    bare = True

    def __init__(self, variables: str = "") -> None:
        """`variables` is a list of NAME=VALUE for the daemons and the tools."""
        self.variables = variables

    def node_name(self, host: str) -> str:
        return host

    def sh(self, lab: "Lab", host: str, script: str, check: bool = True) -> str:
        return super().sh(lab, host, f"export PATH=/usr/sbin:/usr/bin:/sbin:/bin {self.variables}; cd /tmp; {script}", check)

    def start(self, lab: "Lab", host: str) -> None:
        nodes = "".join(f"node {{\nname: {name}\nnodeid: {number}\nring0_addr: 172.31.0.{10 + number}\n}}\n"
                        for number, name in enumerate(lab.nodes(), 1))
        conf = (f"totem {{\nversion: 2\ncluster_name: bench\ntransport: knet\n}}\nnodelist {{\n{nodes}}}\n"
                f"quorum {{\nprovider: corosync_votequorum\ntwo_node: {int(lab.count == 2)}\n}}\nlogging {{\nto_syslog: no\n}}\n")
        self.sh(lab, host, f"rm -f /etc/corosync/corosync.conf; cat > /etc/corosync/corosync.conf <<END\n{conf}END\n"
                           "corosync; PCMK_logfacility=none setsid pacemakerd >/dev/null 2>&1 </dev/null &")


def measure_side(side: str, product: Relevo, series: Series) -> None:
    from fence_devices import ManagementBoards
    from labkit import Lab, Ownership, wait_until

    with Lab(nodes=3, bare=product.bare) as lab, ManagementBoards(lab) as boards:
        def has_status(text: str, count: int) -> bool:
            return all(product.sh(lab, host, "crm_mon -1 --output-as=xml", check=False).count(text) == count
                       for host in lab.nodes())

        def wait_for_all_nodes() -> None:
            wait_until("all nodes are online", lambda: has_status(' online="true"', lab.count), 120, 1)

        for host in lab.nodes():
            product.start(lab, host)
        wait_for_all_nodes()
        for host in lab.nodes():
            product.sh(lab, "nodo1", f"pcs stonith create ipmi-{host} fence_ipmilan {' '.join(boards.parameters(host))} "
                                     f"pcmk_host_list={product.node_name(host)}")
        product.sh(lab, "nodo1", "pcs property set stonith-enabled=true; pcs resource defaults update resource-stickiness=100; "
                                 f"pcs resource create address ocf:heartbeat:IPaddr2 ip={ADDRESS} cidr_netmask=16")

        for _ in range(TURNS):
            wait_until("all resources are started", lambda: has_status(' role="Started"', lab.count + 1), 120, 1)
            time.sleep(REST_SECONDS)
            victim = lab.wait_one_owner(address=ADDRESS)
            with Ownership(lab, ADDRESS) as ownership:
                lost = time.monotonic()
                boards.switch(victim, False)
                moved = wait_until("another node has the address",
                                   lambda: [at for at, host, gained in ownership.events if gained and host != victim], 120)
            series.add(side, moved[0] - lost)
            boards.boot(victim)
            product.start(lab, victim)
            wait_for_all_nodes()
    print(f"{series.name} ({side}): {' '.join(f'{value:.2f}' for value in series.values[side])} s", file=sys.stderr)


def measure(build: str, names: list[str]) -> bool:
    """Prints the figure. Returns False if a product that is installed could not be measured."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path.insert(0, SUPPORT)
    from fence_devices import ManagementBoards, missing_programs

    if missing_programs(*ManagementBoards.PROGRAMS):
        print(f"{names[0]} is not measured: install the packages {ManagementBoards.PACKAGES}", file=sys.stderr)
        return True
    sides = {"ours": Relevo()}
    if all(shutil.which(program, path="/usr/sbin") for program in ("pacemakerd", "corosync", "pcs")):
        sides["peer"] = Pacemaker()
    else:
        print("no peer: Pacemaker is not installed; 'make deps-peers' installs it", file=sys.stderr)
    series = Series(names[0], "s", more_is_better=False)
    measured = True
    for side, product in sides.items():
        try:
            measure_side(side, product, series)
        except AssertionError as error:
            print(f"{series.name} ({side}): {error}", file=sys.stderr)
            measured = False
    print(series.line(), flush=True)
    return measured
