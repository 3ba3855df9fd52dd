"""The guide alone, typed by somebody who has two servers with a keepalived.conf each, and no cluster: one import, one line on the other server.

Once where keepalived was stopped before, and once where it runs on until --take-over.
"""
import json
import re

from labkit import RELEVO, Lab, expect, main, run, wait_until
from skips import has_program

import files

ADDRESS = "172.31.0.20"
FILE = """vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 67
    priority <priority>
    virtual_ipaddress { 172.31.0.20 }
}
"""


def prepare(lab):
    files.give(lab, {node: FILE.replace("<priority>", str(priority)) for node, priority in (("nodo1", 150), ("nodo2", 140))})


def bring(lab, *options):
    return files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf", *options)


def join(lab, said):
    lab.sh("nodo2", *re.search(r"^relevo vip join \S+$", said, re.M)[0].split())


def bring_alone(lab):
    """On the second server, with its own file only."""
    return run(RELEVO, "lab", "exec", "--name", lab.name, "nodo2", "--", "relevo", "import", "keepalived", "/etc/keepalived/keepalived.conf", check=False)


def stopped_before():
    with Lab(nodes=2, bare=True) as lab:
        prepare(lab)
        expect("nodo1 is down" in bring(lab, "--plan").stdout and not lab.owners(ADDRESS), "before there is anything, --plan tells what would be")
        first = bring(lab)
        expect(first.returncode == 0 and "nodo2 has not joined" in first.stdout, f"one import on the first server {first.stderr}")
        lab.wait_owner("nodo1", address=ADDRESS)
        taken = bring_alone(lab)
        expect(taken.returncode == 1 and "is in use by a host that is not in this cluster" in taken.stderr and lab.owners(ADDRESS) == ["nodo1"],
               f"the same on the second server, which knows nothing of the first: refused, the address is taken {taken.stderr}")
        join(lab, first.stdout)
        wait_until("both have a priority", lambda: "nodo1 150, nodo2 140" in lab.sh("nodo2", "relevo", "vip"))
        expect("Nothing to do" in bring(lab).stdout, "and one line on the second: all is as the files say")
        alone = bring_alone(lab)
        expect(alone.returncode == 1 and "nodo1" in alone.stderr, "the second server's own file alone would leave the first one out: refused")
        lab.lab("power-off", "nodo1")
        lab.wait_owner("nodo2", address=ADDRESS)


def running_on():
    with Lab(nodes=2, bare=True) as lab:
        prepare(lab)
        for node in lab.nodes():
            lab.sh(node, "keepalived")
        lab.wait_owner("nodo1", address=ADDRESS)
        refused = bring_alone(lab)
        expect(refused.returncode == 1 and "--take-over" in refused.stderr, "an import while keepalived runs is refused, and keeps the server from nothing")
        programs = json.loads(bring(lab, "--take-over", "--json").stdout)
        expect(programs["changed"] is False and programs["joins"]["nodo2"].startswith("relevo vip join "), "programs read what to type on the other server")
        first = bring(lab, "--take-over")
        expect(first.returncode == 0 and "Then run this import again" in first.stdout, f"the first import prints the instruction to run it again after the other node joins {first.stderr}")
        join(lab, first.stdout)
        expect(lab.owners(ADDRESS) == ["nodo1"] and "vip" not in lab.sh("nodo1", "pcs", "resource"), "nothing was taken over yet")
        second = bring(lab, "--take-over")
        expect(second.returncode == 0 and "keepalived was stopped and disabled on nodo1, nodo2" in second.stdout, f"the second import stops and disables keepalived on both nodes {second.stderr}")
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.sh("nodo1", "relevo", "cluster", "stop")
        lab.wait_owner("nodo2", address=ADDRESS)


def test():
    stopped_before()
    if has_program("keepalived", "keepalived"):
        running_on()


main(test)
