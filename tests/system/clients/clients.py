"""The pcs and crm of the distribution, as they are installed, manage this cluster through its own small programs.

Inside one lab host those programs are laid over /usr/sbin and /usr/lib/pacemaker; nothing on the machine itself changes. Skipped
where neither client is installed.
"""
import os
import sys

from labkit import BIN, Lab, expect, main, wait_until
from skips import skip_part

PCS, CRM = "/usr/sbin/pcs", "/usr/sbin/crm"
HOST = "nodo1"

LAY_OVER = f"""set -e
over=/run/clients
mkdir -p $over/sbin $over/lib/pacemaker /etc/corosync /run/home
cp /etc/relevo/cluster.conf /etc/corosync/corosync.conf
for program in {BIN}/compat/*; do
  case ${{program##*/}} in
    pcs|crm) ;;
    pacemaker-*) ln -s $program $over/lib/pacemaker/ ;;
    *) ln -s $program $over/sbin/ ;;
  esac
done
mount -t overlay overlay -o lowerdir=$over:/usr /usr
"""


def client(lab, *words):
    """As typed by someone who knows nothing of this cluster's own commands."""
    return lab.sh(HOST, "env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/run/home", "LANG=C.UTF-8", "TERM=dumb", *words, timeout=300)


def node_of(lab, resource):
    """The short name of the node that a resource runs on."""
    found = lab.sh(HOST, "crm_resource", "--quiet", "--locate", "--resource", resource, check=False).split()
    return found[0].split(".")[0] if found else None


def configuration(lab):
    return lab.sh(HOST, "cibadmin", "-Q", "-o", "configuration")


def pcs_works(lab):
    client(lab, PCS, "property", "set", "no-quorum-policy=freeze")
    expect('name="no-quorum-policy" value="freeze"' in configuration(lab), "pcs sets a property")
    client(lab, PCS, "resource", "create", "one", "ocf:pacemaker:Dummy", "op", "monitor", "interval=20s")
    home = wait_until("it runs", lambda: node_of(lab, "one"))
    other = next(node for node in lab.nodes() if node != home)
    client(lab, PCS, "resource", "defaults", "update", "resource-stickiness=10")
    client(lab, PCS, "resource", "move", "one", f"{other}.example.com")
    expect(node_of(lab, "one") == other and "cli-prefer-one" not in configuration(lab), "pcs moves it and leaves no constraint")
    client(lab, PCS, "node", "standby", f"{other}.example.com")
    wait_until("it has left the node in standby", lambda: node_of(lab, "one") == home)
    client(lab, PCS, "node", "unstandby", f"{other}.example.com")
    client(lab, PCS, "resource", "restart", "one")
    expect(node_of(lab, "one"), "pcs restarts it")
    expect("one\t(ocf:pacemaker:Dummy):\t Started" in client(lab, PCS, "status", "--full"), "pcs status --full shows it")
    client(lab, PCS, "resource", "delete", "one")
    expect('id="one"' not in configuration(lab), "pcs deletes it")


def stock_agents_are_promoted(lab):
    """Their agents call crm_attribute to say how fit they are."""
    client(lab, PCS, "resource", "create", "db", "ocf:pacemaker:Stateful", "promotable")
    wait_until("one copy is promoted", lambda: "Promoted: [" in lab.sh(HOST, "crm_mon", "-1", "--resource=db-clone"))
    client(lab, PCS, "resource", "delete", "db")


def crm_works(lab):
    client(lab, CRM, "configure", "primitive", "two", "ocf:pacemaker:Dummy", "op", "monitor", "interval=20s")
    wait_until("it runs", lambda: node_of(lab, "two"))
    expect("primitive two" in client(lab, CRM, "configure", "show"), "crm creates a resource and shows it")
    client(lab, CRM, "configure", "group", "both", "two")
    expect('<group id="both">' in configuration(lab), "crm puts it into a group")
    client(lab, CRM, "resource", "stop", "both")
    wait_until("it has stopped", lambda: node_of(lab, "two") is None)
    client(lab, CRM, "configure", "delete", "both", "two")
    expect('id="two"' not in configuration(lab), "crm stops and deletes both")


def page_follows(lab):
    """The stock agent ClusterMon keeps a page for browsers by a crm_mon in the background."""
    page = "/run/cluster.html"
    lab.sh(HOST, "crm_mon", "-p", "/run/mon.pid", "-d", "-i", "3", "--output-as=html", f"--output-to={page}")
    lab.sh(HOST, "pcs", "resource", "create", "three", "ocf:pacemaker:Dummy")
    wait_until("the page shows a new resource", lambda: "three" in lab.sh(HOST, "cat", page))
    lab.sh(HOST, "sh", "-c", "kill $(cat /run/mon.pid)")
    wait_until("it ends when it is told to", lambda: not lab.sh(HOST, "sh", "-c", "ps -p $(cat /run/mon.pid) -o pid= || true").strip())
    lab.sh(HOST, "pcs", "resource", "delete", "three")


def restart_honors_node(lab):
    def last_start(node):
        lines = lab.sh(HOST, "crm_resource", "--list-operations", "-r", "four", "-N", node).splitlines()
        return [line.split("call=")[1].split(",")[0] for line in lines if "four_start_0" in line]

    first, second = (f"{node}.example.com" for node in lab.nodes())
    lab.sh(HOST, "pcs", "resource", "create", "four", "ocf:pacemaker:Dummy", "clone")
    wait_until("both instances run", lambda: last_start(first) and last_start(second))
    lab.sh(HOST, "crm_resource", "--wait")
    before = last_start(first), last_start(second)
    lab.sh(HOST, "crm_resource", "--restart", "-r", "four-clone", "-N", first)
    expect(last_start(first) != before[0] and last_start(second) == before[1], "--restart --node restarts only one instance")
    expect("cli-ban-four" not in configuration(lab), "the restart leaves no constraint")
    lab.sh(HOST, "pcs", "resource", "unmanage", "four-clone")
    output = lab.sh(HOST, "sh", "-c", "crm_resource --restart -r four-clone 2>&1; echo status $?")
    expect("did not stop" in output and "status 1" in output, f"the restart of an unmanaged resource fails: {output}")


def check():
    checks = [check for program, check in ((PCS, pcs_works), (PCS, stock_agents_are_promoted), (CRM, crm_works)) if os.access(program, os.X_OK)]
    if not checks:
        print("skipped: neither pcs nor crmsh is installed")
        sys.exit(77)
    for program, package in ((PCS, "pcs"), (CRM, "crmsh")):
        if not os.access(program, os.X_OK):
            skip_part(f"{program} is missing (package {package})")
    with Lab(nodes=2) as lab:
        lab.sh(HOST, "sh", "-c", LAY_OVER)
        for one in [*checks, page_follows, restart_honors_node]:
            one(lab)


if __name__ == "__main__":
    main(check)
