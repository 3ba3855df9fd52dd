"""Two servers run keepalived. An import notices it, also on the other one, and what cannot run there; only with --take-over it ends it and has the address.

Then what an import makes of a check that fails everywhere, and of an interface that a server does not have.
"""
from labkit import Lab, Ownership, expect, main, wait_until
from skips import has_program

import files

ADDRESS = "172.31.0.20"
FILE = """vrrp_script chk_app {
    script "<script>"
    interval 1
}
vrrp_instance VI_1 {
    interface <interface>
    virtual_router_id 67
    priority <priority>
    virtual_ipaddress { 172.31.0.20 }
    track_script { chk_app }
    notify_master "/bin/touch /tmp/is-master"
}
"""
WELL = "/usr/bin/test ! -e /tmp/broken"


def write(lab, script=WELL, interface="eth0", more=""):
    text = FILE.replace("<script>", script).replace("<interface>", f"{interface}\n    {more}")
    files.give(lab, {node: text.replace("<priority>", str(150 - 10 * n)) for n, node in enumerate(lab.nodes())})


def bring(lab, *options):
    return files.bring(lab, "/tmp/nodo1.conf", "/tmp/nodo2.conf", *options)


def runs(lab, node):
    return "keepalived" in lab.sh(node, "sh", "-c", "cat /proc/[0-9]*/comm", check=False).split()


def end(lab, node):
    lab.sh(node, "sh", "-c", "kill $(cat /run/keepalived.pid /run/keepalived/keepalived.pid 2>/dev/null | head -n 1)")
    wait_until(f"keepalived has ended on {node}", lambda: not runs(lab, node))


def take_over(lab):
    write(lab)
    for node in lab.nodes():
        lab.sh(node, "keepalived", "-f", "/etc/keepalived/keepalived.conf")
    lab.wait_owner("nodo1", address=ADDRESS)
    refused = bring(lab)
    expect(refused.returncode == 1 and "on nodo1, nodo2," in refused.stderr and "--take-over" in refused.stderr, "keepalived runs: refused")
    expect(runs(lab, "nodo1") and runs(lab, "nodo2") and "VI_1" not in lab.sh("nodo1", "pcs", "status"), "and nothing was changed")
    end(lab, "nodo1")
    lab.wait_owner("nodo2", address=ADDRESS)
    expect("still running on nodo2," in bring(lab).stderr, "the import also detects keepalived if it runs only on the other node")
    lab.sh("nodo1", "keepalived", "-f", "/etc/keepalived/keepalived.conf")
    lab.wait_owner("nodo1", address=ADDRESS)
    write(lab, script="/etc/keepalived/gone.sh")
    broken = bring(lab, "--take-over")
    expect(broken.returncode == 1 and "the program does not exist" in broken.stderr, "a check whose script is missing: told before anything ends")
    expect(runs(lab, "nodo1") and runs(lab, "nodo2") and lab.owners(ADDRESS) == ["nodo1"], "and keepalived goes on")
    write(lab)
    done = bring(lab, "--take-over")
    expect(done.returncode == 0 and "To roll back" in done.stdout, f"--take-over succeeds and prints rollback instructions {done.stderr}")
    lab.wait_owner("nodo1", address=ADDRESS)
    wait_until("keepalived has ended on both", lambda: not runs(lab, "nodo1") and not runs(lab, "nodo2"))
    lab.sh("nodo1", "touch", "/tmp/broken")
    lab.wait_owner("nodo2", address=ADDRESS)
    lab.sh("nodo1", "rm", "/tmp/broken")
    lab.wait_owner("nodo1", address=ADDRESS)


def keeps_holder(lab):
    """With nopreempt the worse server may have it."""
    write(lab, more="nopreempt")
    for node in ("nodo2", "nodo1"):
        lab.sh(node, "keepalived", "-f", "/etc/keepalived/keepalived.conf")
        lab.wait_owner("nodo2", address=ADDRESS)
    with Ownership(lab, ADDRESS) as seen:
        done = bring(lab, "--take-over")
        lab.sh("nodo1", "crm_resource", "--wait")
        expect(done.returncode == 0 and lab.owners(ADDRESS) == ["nodo2"] and all(node == "nodo2" for _, node, _ in seen.events),
               f"--take-over leaves the address on the server that had it {done.stderr}")
    expect("Nothing to do" in bring(lab).stdout, "and nothing is left of that")
    lab.sh("nodo1", "relevo", "vip", "remove", ADDRESS)


def unfit_servers(lab):
    write(lab, interface="ens192")
    said = bring(lab).stderr
    expect("nodo1 has no interface ens192. The import uses eth0" in said, "an interface that the servers do not have: the right one is taken")
    lab.wait_owner("nodo1", address=ADDRESS)
    expect("Nothing to do" in bring(lab).stdout, "and again there is nothing to do")
    write(lab, script="/usr/bin/test -e /tmp/well")
    said = bring(lab).stderr
    expect("fails on every node" in said, "the import reports a check that fails on every node")
    lab.wait_owner("nodo1", address=ADDRESS)
    for node in lab.nodes():
        lab.sh(node, "touch", "/tmp/well")
    bring(lab)
    lab.sh("nodo1", "rm", "/tmp/well")
    lab.wait_owner("nodo2", address=ADDRESS)


def test():
    with Lab(nodes=2) as lab:
        if has_program("keepalived", "keepalived"):
            keeps_holder(lab)
            take_over(lab)
        unfit_servers(lab)


main(test)
