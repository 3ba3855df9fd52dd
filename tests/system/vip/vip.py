"""`relevo vip`: two servers that know nothing of each other share an address after one command on each, and keep it through a death.

No sentence on the way speaks of clusters' insides.
"""
import json
import re

from labkit import RELEVO, Lab, expect, main, run, wait_until

ADDRESS = "172.31.0.20"
INSIDES = re.compile(r"\b(cib|quorum|score|constraint|resource|stonith|dc)\b", re.I)


class Servers(Lab):
    said = ""

    def type(self, node, line, check=True):
        done = run(RELEVO, "lab", "exec", "--name", self.name, node, "--", "sh", "-c", line, check=check)
        self.said += done.stdout + done.stderr
        return done


def start_service(lab, *nodes):
    """The parent never waits for the service, so a killed service remains as a zombie. A check must not count it."""
    for node in nodes:
        lab.sh(node, "sh", "-c", "cp /bin/sleep /tmp/shop; setsid -f sh -c '/tmp/shop 3600 & exec sleep 3600' < /dev/null > /dev/null 2>&1")


def end_service(lab, node):
    lab.sh(node, "sh", "-c", "for p in /proc/[0-9]*; do [ \"$(cat $p/comm 2>/dev/null)\" = shop ] && kill ${p#/proc/}; done; true")


def shown(lab, node="nodo2"):
    return json.loads(lab.sh(node, "relevo", "vip", "--json"))[0]


def check_service(lab):
    """An address goes where a service runs; the address is on nodo1."""
    start_service(lab, "nodo1", "nodo2")
    wrong = lab.type("nodo1", f"relevo vip check {ADDRESS} shop", check=False)
    expect(wrong.returncode != 0 and "process NAME" in wrong.stderr and "checks" not in shown(lab), "what is no check is refused, with what is one")
    lab.type("nodo1", f"relevo vip check {ADDRESS} 'process shop' 'file /tmp/ready' 'command test -d /tmp'")
    expect(shown(lab)["checks"] == ["process shop", "file /tmp/ready", "test -d /tmp"] and lab.owners(ADDRESS) == ["nodo1"],
           "a check that fails on every server moves nothing")
    for node in ("nodo1", "nodo2"):  # first where the address is: it follows the first one that is well
        lab.sh(node, "touch", "/tmp/ready")
        wait_until(f"all is well on {node}", lambda: not shown(lab)["priorities"][node]["failed"])
    told = lab.type("nodo1", f"relevo vip check {ADDRESS} process shop").stdout
    expect("health checks: process shop" in told and "failing" not in told and lab.owners(ADDRESS) == ["nodo1"], f"'vip check' replaces the previous health checks {told}")
    end_service(lab, "nodo1")
    lab.wait_owner("nodo2", address=ADDRESS)
    wait_until("'relevo vip' shows the node, the failing check and the duration of the failure", lambda: "nodo1: process shop failing for " in lab.type("nodo2", "relevo vip").stdout)
    expect(shown(lab)["priorities"]["nodo1"]["failed"] == ["process shop"], "the service ends there: the other server has the address, and both tell why")
    end_service(lab, "nodo2")
    wait_until("it fails on both", lambda: shown(lab)["priorities"]["nodo2"]["failed"])
    expect(lab.owners(ADDRESS) == ["nodo2"], "it ends there, too: the address stays and answers")
    start_service(lab, "nodo1")
    lab.wait_owner("nodo1", address=ADDRESS)
    lab.sh("nodo1", "relevo", "constraint", "location", "add", "my-rule", "vip-checks-clone", "nodo1.example.com", "5")
    removal = lab.sh("nodo1", "sh", "-c", f"relevo vip check {ADDRESS}/16 none 2>&1")
    expect("deletes the constraint 'my-rule'" in removal, "the removal of the last check names the administrator's constraint on the tracker")
    expect("checks" not in shown(lab) and "priorities" not in shown(lab) and lab.owners(ADDRESS) == ["nodo1"], "and nothing is checked any more")


def install_anew(lab):
    """The second server has lost its disk; the address is on nodo1."""
    lab.sh("nodo2", "relevo", "cluster", "destroy")
    lab.sh("nodo2", "sh", "-c", "rm -rf /var/lib/relevo/* /var/lib/relevo-hostd/*")
    lab.lab("power-off", "nodo2")
    lab.lab("power-on", "nodo2")
    line = lab.type("nodo1", "relevo vip invite").stdout.splitlines()[-1]
    wait_until("its relevo-hostd", lambda: lab.sh("nodo2", "pcs", "pcsd", "status", "nodo2.example.com", check=False).endswith("Online\n"))
    lab.type("nodo2", line)
    lab.type("nodo2", "relevo vip take; relevo vip return")
    expect(lab.owners(ADDRESS) == ["nodo2"], "a server that was installed anew comes back with one line")


def test():
    with Servers(nodes=2, bare=True) as lab:
        own = lab.type("nodo1", "relevo vip add 172.31.0.11", check=False)
        expect(own.returncode != 0 and "own address" in own.stderr, "a server's own address is not shared")
        taken = lab.type("nodo1", "relevo vip add 172.31.0.12", check=False)
        expect(taken.returncode != 0 and "already in use" in taken.stderr, "an address that another host uses is refused")
        expect("the cluster is not running on this host" in lab.type("nodo1", "relevo vip", check=False).stderr, "and nothing is left of that")
        lab.sh("nodo1", "touch", "/tmp/ready")
        own = lab.type("nodo1", "relevo vip add 127.0.0.5", check=False)
        expect(own.returncode != 0 and "other hosts cannot reach" in own.stderr, "an address that each server has for itself is refused")
        added = lab.type("nodo1", f"relevo vip add {ADDRESS} --check 'file /tmp/ready'").stdout
        alone = lab.type("nodo1", "relevo vip release", check=False)
        expect("no other node is available" in alone.stderr and lab.owners(ADDRESS) == ["nodo1"], "a single node refuses to release the virtual IP")
        expect("nodo1 holds the virtual IP" in added, "'vip add' reports that the first node holds the virtual IP")
        line = re.search(r"^relevo vip join \S+$", added, re.M)[0]
        part = lab.type("nodo2", line[:-1], check=False)
        expect(part.returncode != 0 and "Paste the whole command" in part.stderr, "a truncated join command is reported as incomplete")
        own = lab.type("nodo1", line, check=False)
        expect(own.returncode != 0 and "on the host that you want to add" in own.stderr, "typed on the server that has printed it, it is sent to the other one")
        lab.type("nodo2", line)
        expect(f"{ADDRESS}" in lab.type("nodo2", "relevo vip").stdout, "one line on the second: it tells who has the address")
        lab.sh("nodo2", "touch", "/tmp/ready")
        wait_until("both look after it", lambda: len(shown(lab)["priorities"]) == 2 and not any(one["failed"] for one in shown(lab)["priorities"].values()))
        lab.sh("nodo1", "rm", "/tmp/ready")
        lab.wait_owner("nodo2", address=ADDRESS)
        lab.type("nodo1", f"relevo vip check {ADDRESS} none")
        lab.type("nodo1", "relevo vip take; relevo vip return")
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.type("nodo1", "relevo vip release")
        lab.wait_owner("nodo2", address=ADDRESS)
        last = lab.type("nodo2", "relevo vip release", check=False)
        expect(last.returncode != 0 and lab.owners(ADDRESS) == ["nodo2"], "the last one that may have it does not give it away, too")
        lab.type("nodo1", "relevo vip return; relevo vip take; relevo vip return")
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.type("nodo1", "relevo vip take nodo2")
        lab.wait_owner("nodo2", address=ADDRESS)
        lab.type("nodo1", f"relevo vip return; relevo vip release {ADDRESS} nodo2")
        lab.wait_owner("nodo1", address=ADDRESS)
        typo = lab.type("nodo1", "relevo vip take nodo3", check=False)
        expect(typo.returncode != 0 and "'nodo3' is neither a virtual IP nor a node" in typo.stderr, "a server gives it away and takes it, also a named one")
        lab.type("nodo1", "relevo vip return")
        lab.lab("power-off", "nodo1")
        lab.wait_owner("nodo2", limit=10, address=ADDRESS)
        lab.lab("power-off", "nodo2")
        lab.lab("power-on", "nodo2")
        lab.wait_owner("nodo2", limit=40, address=ADDRESS)
        lab.lab("power-on", "nodo1")
        wait_until("both are there", lambda: "2 of 2" in lab.sh("nodo2", "relevo", "cluster", "status", check=False))
        expect(lab.owners(ADDRESS) == ["nodo2"], "the other one comes back and takes nothing")
        unknown = lab.type("nodo1", f"relevo vip prefer {ADDRESS} nodo1,nodo3", check=False)
        expect(unknown.returncode != 0 and "'nodo3' is not a node of this cluster" in unknown.stderr, "a server that is not there cannot be preferred")
        turned = lab.type("nodo1", "relevo vip prefer nodo2 nodo1", check=False)
        expect(turned.returncode != 0 and "'nodo2' is not an IP address" in turned.stderr, "nor is every address meant where none is named")
        lab.type("nodo1", f"relevo vip prefer nodo1,nodo2 {ADDRESS}")
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.type("nodo1", f"relevo vip prefer {ADDRESS} nodo2,nodo1 --stay")
        expect(lab.owners(ADDRESS) == ["nodo1"], "the preferred server takes it; with --stay who has it keeps it")
        check_service(lab)
        install_anew(lab)
        lab.type("nodo1", f"relevo vip remove {ADDRESS}")
        wait_until("nobody has it", lambda: lab.owners(ADDRESS) == [])
        lab.sh("nodo1", "relevo", "vip", "add", "172.31.0.21", "--stay")
        stickiness = lab.sh("nodo1", "crm_resource", "-r", "address-172.31.0.21", "--meta", "-g", "resource-stickiness")
        expect(int(stickiness) > 0, "--stay sets the stickiness without --prefer")
        found = INSIDES.findall(lab.said)
        expect(not found, f"people read of servers and addresses only {found or ''}")


main(test)
