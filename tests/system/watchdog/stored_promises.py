"""After a power failure, the current build fences a missing node with the watchdog promises that an earlier release has stored.

The archived state of the releases has no watchdog files, so the programs of the release write them here.
"""
import os

from armed_cluster import armed_cluster
from labkit import BIN, expect, main
from releases import Programs

PROMISES = "/var/lib/relevo/watchdog-promises"


def test() -> None:
    with Programs() as earlier, armed_cluster() as cluster:
        lab = cluster.lab

        def runs_from(node: str, directory: str) -> bool:
            return os.path.samefile(f"/proc/{lab.pid_of(node, 'relevo-membershipd')}/exe", f"{directory}/relevo-membershipd")

        for node in cluster.nodes:
            # The mount is visible only on this lab host, and only until the host loses power.
            lab.sh(node, "sh", "-ec", f"relevo cluster stop; rm {PROMISES}; mount --bind {earlier.top}/bin {BIN}; relevo cluster start")
            cluster.wait_for_state("armed")
        cluster.start_writer()
        expect(all(runs_from(node, f"{earlier.top}/bin") and cluster.path(node, PROMISES).exists() for node in cluster.nodes),
               f"release {earlier.name} has stored the promises on all nodes")

        missing = cluster.owner()
        for node in cluster.nodes:
            lab.lab("power-off", node)
        for node in cluster.others(missing):
            lab.lab("power-on", node)
        expect(runs_from(cluster.owner(), BIN), f"the current build starts the resource while {missing} is missing")
        cluster.recover("power failure", [])


main(test)
