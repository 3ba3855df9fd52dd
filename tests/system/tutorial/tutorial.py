"""The field's tutorial, exercises 1 to 4, typed as it stands, on two bare hosts with a name server and a client.

From `passwd hacluster` to the page on the virtual IP. The address goes to nodo1 by preference; standby moves it and the client's
neighbour table shows the other MAC; unstandby brings it back; with the preference deleted and stickiness set it stays where it is.
"""
import os
import pty
import re
import select
import time

from labkit import RELEVO, VIP, Lab, expect, main, run, wait_until

ONE, TWO = "nodo1.example.com", "nodo2.example.com"
SET_UP = f"""
pcs host auth {ONE} addr=172.31.0.11 {TWO} addr=172.31.0.12
pcs cluster setup cluster1 {ONE} addr=172.31.0.11 {TWO} addr=172.31.0.12 transport udp --force
pcs cluster start --all
pcs cluster enable --all
pcs cluster status
"""
LOOK = ("watch pcs status", "crm_mon", "crm_mon -i 2 -f")
TEAR_DOWN = """
crm_mon --one-shot -V
crm configure show
pcs cluster stop --all
pcs cluster destroy --all
"""
RESOURCE = f"""
pcs property set stonith-enabled=false
pcs property set no-quorum-policy=ignore
pcs resource op defaults update timeout=20s
pcs resource create CLUSTER_IP ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=16 op monitor interval=60s
pcs constraint location CLUSTER_IP prefers {ONE}=INFINITY
pcs status resources
pcs status
"""


def typed(lab, line, node="nodo1", answers=""):
    """One line as on that host, with what is typed when it asks."""
    return run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-c", line, input=answers, check=False)


def type_all(lab, lines):
    for line in filter(None, lines.splitlines()):
        done = typed(lab, line, answers="hacluster\nsecreto\n")
        expect(done.returncode == 0, f"{line}{'' if done.returncode == 0 else ': ' + done.stdout + done.stderr}")


def looked_at(lab, line, text):
    """A view that goes on until Ctrl-C, in a terminal."""
    viewer, terminal = pty.fork()
    if viewer == 0:
        os.environ["TERM"] = "xterm"
        os.execv(RELEVO, [RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "sh", "-c", "stty rows 40 cols 120; exec " + line])
    seen, end = b"", time.monotonic() + 20
    while text.encode() not in seen and time.monotonic() < end:
        if select.select([terminal], [], [], 0.2)[0]:
            seen += os.read(terminal, 65536)
    os.write(terminal, b"\x03")
    wait_until(f"the end of {line}", lambda: os.waitpid(viewer, os.WNOHANG)[0] == viewer, 10)
    os.close(terminal)
    expect(text.encode() in seen, f"{line}: live, until Ctrl-C")


def exercise_one(lab):
    for node in lab.nodes():
        done = typed(lab, "passwd hacluster", node, "secreto\nsecreto\n")
        expect(done.returncode == 0, f"passwd hacluster, on {node}")
    type_all(lab, SET_UP)
    wait_until("both nodes online", lambda: shows(lab, f"Online: [ {ONE} {TWO} ]"))
    key = lab.sh("nodo2", "sha256sum", "/etc/corosync/authkey")
    again = typed(lab, "corosync-keygen")
    expect("already exists" in again.stderr and lab.sh("nodo1", "sha256sum", "/etc/corosync/authkey") == key,
           "corosync-keygen does not take the key from a cluster that has one")
    for line in LOOK:
        looked_at(lab, line, ONE)
    expect("stonith-enabled" in typed(lab, "crm_verify -L -V").stderr, "crm_verify misses a fence device, and names the option")
    type_all(lab, TEAR_DOWN)
    left = lab.sh("nodo2", "sh", "-c", "ls /etc/corosync/corosync.conf /etc/corosync/authkey 2>/dev/null", check=False)
    expect(left == "", "after destroy --all the other host has neither configuration nor key")


def neighbour_mac(lab):
    """The MAC that the client's kernel has for the address, after it talked to it."""
    lab.sh("client", "python3", "-c",
           "import socket; s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM); s.sendto(b'x', ('%s', 9))" % VIP)
    done = run("ip", "-n", f"{lab.name}-client", "neigh", "show", VIP, check=False)
    found = re.search(r"lladdr ([0-9a-f:]+)", done.stdout)
    return found and found.group(1)


def shows(lab, text):
    return text in lab.sh("nodo1", "crm_mon", "--one-shot", "-V")


def exercise_two(lab):
    type_all(lab, SET_UP + RESOURCE)
    lab.wait_owner("nodo1")
    wait_until("status resources says so", lambda: f"Started {ONE}" in lab.sh("nodo1", "pcs", "status", "resources"))
    status = lab.sh("nodo2", "pcs", "status")
    expect(f"Online: [ {ONE} {TWO} ]" in status, "pcs status on nodo2 shows both nodes online")
    expect(lab.sh("nodo1", "crm_verify", "-L") == "", "crm_verify -L finds nothing wrong")
    expect("<primitive" in lab.sh("nodo1", "cibadmin", "-Q"), "cibadmin -Q prints the CIB")
    expect("Quorate:          Yes" in lab.sh("nodo1", "corosync-quorumtool", "-s"), "corosync-quorumtool -s: quorate")


def exercise_three(lab):
    expect(f"({VIP})" in lab.sh("client", "ping", "-c1", "-W2", "www.example.com"), "www.example.com is the address, and answers")
    expect(wait_until("an answer to the client's ARP", lambda: neighbour_mac(lab)) == lab.mac("nodo1"),
           "the client's neighbour table shows nodo1's MAC")
    lab.sh("nodo1", "pcs", "node", "standby")
    lab.wait_owner("nodo2")
    expect(neighbour_mac(lab) == lab.mac("nodo2"), "after standby the client's neighbour table shows nodo2's MAC")
    wait_until("crm_mon agrees", lambda: shows(lab, f"Node {ONE}: standby") and shows(lab, f"Started {TWO}"))
    lab.sh("nodo1", "pcs", "node", "unstandby")
    lab.wait_owner("nodo1")
    expect(neighbour_mac(lab) == lab.mac("nodo1"), "after unstandby it returns with the INFINITY preference")


def moves(lab):
    refused = typed(lab, f"pcs resource move CLUSTER_IP {TWO}")
    expect(refused.returncode != 0, "a move against the INFINITY preference is said to be impossible for good")
    lab.wait_owner("nodo1")
    lab.sh("nodo1", "pcs", "constraint", "list", "--full")
    lab.sh("nodo1", "pcs", "constraint", "delete", f"location-CLUSTER_IP-{ONE}-INFINITY")
    lab.sh("nodo1", "pcs", "resource", "defaults", "update", "resource-stickiness=100")
    lab.sh("nodo1", "pcs", "resource", "move", "CLUSTER_IP", TWO)
    lab.wait_owner("nodo2")
    expect("cli-prefer" not in lab.sh("nodo1", "pcs", "constraint", "config", "--full"), "move leaves no constraint behind")
    lab.sh("nodo1", "pcs", "resource", "move", "CLUSTER_IP", "lifetime=PT10S")
    lab.wait_owner("nodo1")
    lab.sh("nodo1", "pcs", "resource", "clear", "CLUSTER_IP")
    cleaned = typed(lab, "pcs resource cleanup CLUSTER_IP")
    expect(cleaned.returncode == 0 and "Cleaned up CLUSTER_IP" in cleaned.stderr, "cleanup says what it cleaned")
    lab.wait_owner("nodo1")


def stickiness(lab):
    lab.sh("nodo1", "pcs", "node", "standby")
    lab.wait_owner("nodo2")
    lab.sh("nodo1", "pcs", "node", "unstandby")
    wait_until("nodo1 is online again", lambda: not shows(lab, "standby"))
    lab.sh("nodo1", "pcs", "resource", "cleanup", "CLUSTER_IP", "--wait=20")
    expect(lab.owners() == ["nodo2"], "without the preference, with stickiness, it stays where it runs")
    explained = lab.sh("nodo2", "relevo", "explain", "CLUSTER_IP")
    expect("stickiness" in explained and TWO in explained, "relevo explain names the stickiness")


def real_death(lab):
    lab.lab("power-off", "nodo2")
    lab.wait_owner("nodo1", limit=15)
    lab.lab("power-on", "nodo2")
    wait_until("nodo2 is back, with its cluster", lambda: shows(lab, f"Online: [ {ONE} {TWO} ]"), limit=60)
    expect(lab.owners() == ["nodo1"], "when it returns the address does not move back")


def exercise_four(lab):
    page = lab.sh("client", "curl", "-sk", f"https://{VIP}:2224/manage")
    expect("<title>" in page, f"https://{VIP}:2224/manage is the cluster's page")


def test():
    with Lab(nodes=2, bare=True, dns=True) as lab:
        exercise_one(lab)
        exercise_two(lab)
        exercise_three(lab)
        moves(lab)
        stickiness(lab)
        real_death(lab)
        exercise_four(lab)


main(test)
