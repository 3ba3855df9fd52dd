"""Two servers whose keepalived holds an address and balances load behind it. The import takes the address over and leaves keepalived the rest.

Alone with it keepalived runs wherever the cluster does, until the address is removed; then it can have all of it again. A kernel without
ip_vs lets no keepalived balance anything: there a program of that name stands in for this part, and the real one still reads its file.
"""
import os
import re
import shutil
import sys

from labkit import Lab, expect, main, wait_until
from skips import skip_part

import files

ADDRESS = "172.31.0.20"
REAL_SERVER = "AC1F0001:0050"  # 172.31.0.1:80, as /proc/net/ip_vs prints it
FILE = """global_defs {
    router_id BOTH
    script_user root
    enable_script_security
}
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 67
    priority <priority>
    virtual_ipaddress { 172.31.0.20 }
}
"""
BALANCING = """virtual_server 172.31.0.20 80 {
    delay_loop 2
    lb_algo rr
    lb_kind DR
    protocol TCP
    real_server 172.31.0.1 80 {
        MISC_CHECK {
            misc_path "/bin/true 'a b'"
        }
    }
}
"""
STAND_IN = """#!/bin/sh
case "$*" in
    *--dont-fork*) trap : HUP; while sleep 0.2 || :; do :; done ;;
    *) setsid -f "$0" --dont-fork "$@" < /dev/null > /dev/null 2>&1 ;;
esac
"""


def write(lab, text):
    files.give(lab, {node: text.replace("<priority>", str(150 - 10 * n)) for n, node in enumerate(lab.nodes())})


def bring(lab, *options):
    return files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf", *options)


def duties(lab, node):
    """What each keepalived there was started with."""
    return [line for line in lab.sh(node, "ps", "-eo", "args").splitlines() if "keepalived" in line.split(" -")[0] and "lab keeper" not in line]


def process(lab, node):
    return lab.sh(node, "sh", "-c", "ps -eo pid,args | grep '[-]-check' | head -n 1").split()[0]


def balances_alone(lab, node):
    found = duties(lab, node)
    return found and all("--check" in line and "/keepalived-balancing.conf" in line for line in found)


def is_real():
    return os.path.exists("/proc/net/ip_vs")


def wait_for_ipvs_table(lab, node, expected):
    """Waits until the kernel balances between the expected real servers."""
    if not is_real():
        skip_part("the kernel has no IPVS (module ip_vs), so its table was not checked")
        return
    wait_until(f"the IPVS table of {node} is {expected}",
               lambda: re.findall(r"-> ([0-9A-F]{8}:\w+)", lab.sh(node, "cat", "/proc/net/ip_vs")) == expected)


def stand_in(lab):
    if is_real():
        return
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", 'printf %s "$1" > /tmp/stand-in; chmod 755 /tmp/stand-in; cp /usr/sbin/keepalived /tmp/real; '
               'mount --bind /tmp/stand-in /usr/sbin/keepalived', "sh", STAND_IN)


def test():
    if not shutil.which("keepalived"):
        print("skipped: keepalived is not installed (make deps-peers)")
        sys.exit(77)
    with Lab(nodes=2) as lab:
        write(lab, BALANCING)
        only = bring(lab)
        expect(only.returncode == 0 and "no virtual IP to import" in only.stdout and "continues to provide load balancing" in only.stdout, "the import reports that a file with only load balancing has no virtual IP")
        write(lab, FILE + BALANCING)
        for node in lab.nodes():
            lab.sh(node, "keepalived", "--vrrp", "-f", "/etc/keepalived/keepalived.conf")
        lab.wait_owner("nodo1", address=ADDRESS)
        stand_in(lab)
        done = bring(lab, "--take-over")
        expect(done.returncode == 0 and "load balancing is not running" not in done.stderr, f"with an address it is taken over {done.stderr}")
        lab.wait_owner("nodo1", address=ADDRESS)
        for node in lab.nodes():
            wait_until(f"keepalived balances load alone on {node}: {duties(lab, node)}", lambda n=node: balances_alone(lab, n))
            wait_for_ipvs_table(lab, node, [REAL_SERVER])
        part = "/run/resource-agents/keepalived-balancing.conf"
        real = "/usr/sbin/keepalived" if is_real() else "/tmp/real"
        lab.sh("nodo1", real, "--config-test", "-f", part)
        expect("vrrp_instance" not in lab.sh("nodo1", "cat", part), "keepalived goes on with that part, and finds nothing wrong in it")
        before = duties(lab, "nodo1")
        again = bring(lab)
        expect("Nothing to do" in again.stdout and set(duties(lab, "nodo1")) <= set(before), f"imported again, there is nothing to do {again.stderr}")
        first = process(lab, "nodo1")
        write(lab, FILE + BALANCING.replace("delay_loop 2", "delay_loop 3"))
        bring(lab)
        wait_until("it has the new text", lambda: "delay_loop 3" in lab.sh("nodo1", "cat", part))
        expect(balances_alone(lab, "nodo1") and process(lab, "nodo1") == first, "changed blocks are read by the keepalived that runs")
        wait_for_ipvs_table(lab, "nodo1", [REAL_SERVER])
        lab.sh("nodo1", "relevo", "cluster", "stop")
        wait_until("it ends with the cluster", lambda: not duties(lab, "nodo1"))
        wait_for_ipvs_table(lab, "nodo1", [])
        lab.sh("nodo1", "relevo", "cluster", "start")
        wait_until("and begins with it", lambda: balances_alone(lab, "nodo1"))
        wait_for_ipvs_table(lab, "nodo1", [REAL_SERVER])
        lab.wait_owner("nodo1", address=ADDRESS)
        lab.sh("nodo1", "relevo", "vip", "remove", ADDRESS)
        for node in lab.nodes():
            wait_until(f"nothing is left on {node}", lambda n=node: not duties(lab, n))
        expect("vip" not in lab.sh("nodo1", "pcs", "resource") and not lab.owners(ADDRESS), "the way back: the address is removed, and all that came with it")
        for node in lab.nodes():
            if real == "/tmp/real":
                lab.sh(node, "umount", "/usr/sbin/keepalived")
            lab.sh(node, "keepalived", "--vrrp", "-f", "/etc/keepalived/keepalived.conf")
        lab.wait_owner("nodo1", address=ADDRESS)


main(test)
