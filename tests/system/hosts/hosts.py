"""Several hosts at once: the tutorial's exercise 1 on bare hosts, and set-ups in which relevo-hostd dies.

usage: hosts.py [--moments N]    how often it is killed during a set-up (default 6): all hosts have the new cluster afterwards, or none
"""
import argparse
import os
import re
import signal
import subprocess
import time

from api_schema import curl_status
from labkit import RELEVO, Lab, expect, main, wait_until

ONE, TWO = "nodo1.example.com", "nodo2.example.com"
HOSTS = [ONE, "addr=172.31.0.11", TWO, "addr=172.31.0.12"]
CONF = "/etc/corosync/corosync.conf"


def typed(lab, node, text, *words, check=True):
    """A command with lines on its standard input."""
    done = subprocess.run([RELEVO, "lab", "exec", "--name", lab.name, node, "--", *words], input=text, text=True,
                          capture_output=True, timeout=120)
    if check and done.returncode != 0:
        raise AssertionError(f"{' '.join(words)}: exit {done.returncode}\n{done.stdout}{done.stderr}")
    return done


def is_up(lab, node):
    return lab.sh(node, "sh", "-c", "test -S /run/relevo-hostd/hostd.sock && echo up", check=False)


# Another program that has the cluster's port, until nobody talks to it any more.
HOLD_PORT = "import socket, sys; s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM); s.bind(('172.31.0.12', 5405)); print('held', flush=True); sys.stdin.read()"


def refuse_a_taken_port(lab):
    with subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "nodo2", "--", "python3", "-c", HOLD_PORT],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as other:
        expect(other.stdout.readline() == "held\n", "another program has the cluster's port on nodo2")
        taken = typed(lab, "nodo1", "", "pcs", "cluster", "setup", "cluster1", *HOSTS, check=False)
        other.stdin.close()
    expect(taken.returncode != 0 and f"{TWO}: another program is using the cluster's UDP port 5405" in taken.stderr, "setup reports a port conflict before it changes anything")


def lock_an_account(lab):
    """As who has a session, or another login from before, is asked for."""
    codes = []
    for option in ("--lock", "--unlock"):
        lab.sh("nodo1", "passwd", option, "hacluster")
        codes.append(typed(lab, "nodo1", "", "relevo-hostd", "--account=hacluster", check=False).returncode)
    expect(codes == [1, 0], "an account that is locked is out, also without a password being typed")


def greet(lab):
    for node in lab.nodes():
        typed(lab, node, "secret\nsecret\n", "passwd", "hacluster")
        wait_until(f"relevo-hostd on {node}", lambda node=node: is_up(lab, node))
    lock_an_account(lab)
    rights = lab.sh("nodo1", "stat", "-c", "%a %U %G", "/run/relevo-hostd/hostd.sock", "/run/relevo/hostd-helper.sock").split("\n")
    expect(rights[:2] == ["660 relevo-hostd haclient", "600 relevo-hostd root"], "its sockets are open to those who may use them, and to nobody else")
    wrong = typed(lab, "nodo1", "hacluster\nwrong\n", "pcs", "host", "auth", *HOSTS, check=False)
    expect(wrong.returncode == 1 and f"{TWO}: Username and/or password is incorrect" in wrong.stderr, "a wrong password is refused")
    early = typed(lab, "nodo1", "", "pcs", "cluster", "setup", "cluster1", *HOSTS, check=False)
    expect(early.returncode != 0 and f"relevo host auth {TWO}" in early.stderr, "a host that is not known is named, with the way to change that")
    key = lab.sh("nodo2", "relevo-hostd", "--key").strip()
    login = ["-u", "hacluster", "-p", "secret", "--fingerprint"]
    other = typed(lab, "nodo1", "", "pcs", "host", "auth", *HOSTS[2:], *login, key[::-1], check=False)
    expect(other.returncode == 1 and f"{TWO} presented the host key {key}, which does not match --fingerprint. No password was sent" in other.stderr, "--fingerprint: no password is sent to a host whose key does not match")
    expect(f"{TWO}: key {key}\n{TWO}: Authorized" in typed(lab, "nodo1", "", "pcs", "host", "auth", *HOSTS[2:], *login, key).stdout, "a new key is shown, as the host itself shows it")
    done = typed(lab, "nodo1", "hacluster\nsecret\n", "pcs", "host", "auth", *HOSTS)
    expect(f"{ONE}: Authorized" in done.stdout and f"{TWO}: Authorized" in done.stdout, "pcs host auth: both hosts")
    mistyped = typed(lab, "nodo1", "", "pcs", "cluster", "setup", "cluster1", *HOSTS[:3], "addr=172.31.0.13", check=False)
    expect(mistyped.returncode != 0 and f"{TWO}: the address 172.31.0.13 is not configured on that host" in mistyped.stderr, "setup reports a wrong node address before it changes anything")
    refuse_a_taken_port(lab)


def obey_roles(lab):
    lab.sh("nodo1", "useradd", "-M", "-G", "haclient", "ana")
    looked = typed(lab, "nodo1", "", "runuser", "-u", "ana", "--", "pcs", "status", "pcsd", "nodo1", "nodo2")
    refused = typed(lab, "nodo1", "", "runuser", "-u", "ana", "--", "pcs", "cluster", "stop", "--all", check=False)
    expect(looked.stdout.count("Online") == 2 and "the admin role in the web UI" in refused.stderr, "who is in haclient may look at the hosts, and not stop them")
    lab.sh("nodo1", "runuser", "-u", "hacluster", "--", "pcs", "cluster", "start", "--all", "--wait=60", "--request-timeout=60")


def outlive_an_update(lab):
    """The daemon of before runs on, and no file has its name any more."""
    top, port = "/run/former", 3333
    programs = " ".join(os.path.join(os.path.dirname(RELEVO), name) for name in ("relevo", "relevo-hostd"))
    lab.sh("nodo3", "sh", "-c", f"mkdir -p {top}/root/run {top}/root/var/lib; cp {programs} {top}")
    words = [RELEVO, "lab", "exec", "--name", lab.name, "nodo3", "--", f"{top}/relevo-hostd", "--root", f"{top}/root", "--port", str(port)]

    def log_in():
        return curl_status(lab, "nodo3", f"https://127.0.0.1:{port}/relevo/v1/login", "-H", f"Origin: https://127.0.0.1:{port}",
                           "-d", '{"user": "hacluster", "password": "secret"}')

    with subprocess.Popen(words, stderr=subprocess.DEVNULL) as daemon:
        try:
            wait_until("a login", lambda: log_in() == "200")
            lab.sh("nodo3", "rm", f"{top}/relevo-hostd")
            expect(log_in() == "200", "a relevo-hostd whose program was replaced by an update still knows the accounts")
        finally:
            daemon.terminate()


def exercise_one(lab):
    lab.sh("nodo1", "pcs", "cluster", "setup", "cluster1", *HOSTS, "transport", "udp", "--force")
    text = lab.sh("nodo1", "cat", CONF)
    expect("cluster_name: cluster1" in text and text == lab.sh("nodo2", "cat", CONF), "both hosts have the same configuration")
    lab.sh("nodo1", "pcs", "cluster", "start", "--all")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in lab.sh("nodo2", "pcs", "cluster", "status", check=False))
    obey_roles(lab)
    expect("resource-stickiness=1" in lab.sh("nodo2", "pcs", "resource", "defaults"), "what runs well stays where it is, as in pcs's clusters")
    lab.sh("nodo1", "pcs", "cluster", "link", "add", "nodo1=172.31.1.11", "nodo2=172.31.1.12", "options", "link_priority=3")
    wait_until("the second link", lambda: re.search("LINK: 1 .* connected", lab.sh("nodo2", "corosync-cfgtool", "-n")))
    lab.sh("nodo1", "pcs", "cluster", "link", "delete", "1")
    wait_until("one link again", lambda: "LINK: 1" not in lab.sh("nodo2", "corosync-cfgtool", "-n"))
    expect("ring1_addr" not in lab.sh("nodo2", "cat", CONF), "a second link comes and goes while the cluster runs")
    for typed_on in ("nodo1", "nodo2"):
        lab.sh(typed_on, "pcs", "cluster", "node", "remove", "nodo2")
        wait_until("a ring of one", lambda: "1 of 1 nodes" in lab.sh("nodo1", "pcs", "cluster", "status", check=False))
        lab.sh("nodo1", "pcs", "cluster", "node", "add", "nodo2", "--start")
        wait_until("one ring of both again", lambda: "2 of 2 nodes" in lab.sh("nodo2", "pcs", "cluster", "status", check=False))
    expect("two_node: 1" in lab.sh("nodo2", "cat", CONF), "a node leaves the running cluster, told there or elsewhere, and comes back into it")
    lab.sh("nodo2", "pcs", "cluster", "stop")
    alone = typed(lab, "nodo1", "", "pcs", "cluster", "node", "remove", "nodo1", check=False)
    expect("is not running on any other node" in alone.stderr and "1 of 2 nodes" in lab.sh("nodo1", "pcs", "cluster", "status"), "the command is refused if no other node runs the cluster")
    lab.sh("nodo2", "pcs", "cluster", "start")
    again = typed(lab, "nodo2", "", "pcs", "cluster", "setup", "other", *HOSTS, check=False)
    expect(again.returncode == 1 and "--force" in again.stderr, "a running cluster is not replaced without --force, asked for on the other host")
    lab.sh("nodo1", "pcs", "cluster", "enable", "--all")
    lab.lab("power-off", "nodo2")
    lab.lab("power-on", "nodo2")
    wait_until("nodo2 is back by itself", lambda: "2 of 2 nodes" in lab.sh("nodo1", "pcs", "cluster", "status", check=False))
    connect = "exec 3<>/dev/tcp/172.31.0.12/2224 && echo open"
    wait_until("relevo-hostd listens on nodo2", lambda: "open" in lab.sh("nodo1", "bash", "-c", connect, check=False))
    for verb in ("stop", "destroy"):
        lab.sh("nodo1", "pcs", "cluster", verb, "--all")
    gone = all("No such file" in typed(lab, node, "", "cat", CONF, check=False).stderr for node in ("nodo1", "nodo2"))
    expect(gone, "pcs cluster stop --all, destroy --all: nothing is configured any more")


def name_on(lab, node):
    found = re.search(r"cluster_name: (\S+)", lab.sh(node, "sh", "-c", f"cat {CONF} 2>&1", check=False))
    return found and found.group(1)


def is_settled(lab):
    waiting = [lab.sh(node, "sh", "-c", "ls /var/lib/relevo/prepared/about.json 2>/dev/null", check=False) for node in lab.nodes()]
    return not any(waiting) and all(lab.pid_of(node, "relevo-hostd") for node in lab.nodes())


def die_during_setups(lab, moments):
    outcomes = []
    for number in range(moments):
        before, after = name_on(lab, "nodo1"), f"c{number}"
        wait_until("relevo-hostd everywhere", lambda: is_settled(lab))
        setup = subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "pcs", "cluster", "setup", after, *HOSTS, "--force"],
                                 stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        time.sleep(0.8 * number / moments)
        victim = ("nodo1", "nodo2")[number % 2]
        os.kill(lab.pid_of(victim, "relevo-hostd"), signal.SIGKILL)
        setup.wait(120)
        wait_until(f"an end of set-up {number}", lambda: is_settled(lab), 60)
        names = [name_on(lab, node) for node in ("nodo1", "nodo2")]
        if names[0] != names[1] or names[0] not in (before, after):
            raise AssertionError(f"set-up {number}, {victim} died: {names} after {before}")
        outcomes.append(names[0] == after)
    print(f"killed at {moments} moments of a set-up: {sum(outcomes)} times all hosts have the new cluster, else none")


def end_together(lab):
    """The half with root's rights dies alone: the other one would keep the port, and could do nothing."""
    halves = lab.sh("nodo1", "pgrep", "-x", "relevo-hostd").split()
    rights = lab.sh("nodo1", "grep", "-hE", "^(Uid|CapPrm|NoNewPrivs):", f"/proc/{halves[1]}/status").split()
    expect(rights[1] != "0" and rights[5:] == ["CapPrm:", "0000000000000000", "NoNewPrivs:", "1"], f"the half that meets the network has no right of root, and gets none {rights}")
    lab.sh("nodo1", "kill", "-9", halves[0])
    wait_until("both halves to be new ones", lambda: not set(halves) & set(new := lab.sh("nodo1", "pgrep", "-x", "relevo-hostd", check=False).split()) and len(new) == 2)
    expect(len(halves) == 2, "when one half of relevo-hostd dies, both are started anew")


def notice_another_key(lab):
    lab.sh("nodo2", "sh", "-c", "rm /var/lib/relevo-hostd/identity")
    os.kill(lab.pid_of("nodo2", "relevo-hostd"), signal.SIGTERM)
    wait_until("another key", lambda: "has changed. If the host was reinstalled" in lab.sh("nodo1", "sh", "-c", "pcs pcsd status 2>&1; pcs host auth nodo2.example.com addr=172.31.0.12 -u x -p x 2>&1", check=False))
    words = ["pcs", "host", "auth", *HOSTS[2:], "-u", "hacluster", "-p", "secret"]
    refused = typed(lab, "nodo1", "", *words, check=False)
    expect(refused.returncode == 1 and "No password was sent" in refused.stderr, "a known host with another key than before gets no password")
    lab.sh("nodo1", "pcs", "host", "deauth", TWO)
    expect(f"{TWO}: Authorized" in typed(lab, "nodo1", "", *words).stdout, "until somebody says that it is the same one")


def let_a_third_in(lab):
    wait_until("both hosts", lambda: lab.sh("nodo1", "pcs", "pcsd", "status", check=False).count("Online") == 2)
    name = """it's $(id) "1" & `2` #3"""
    lab.sh("nodo1", "pcs", "cluster", "setup", name, *HOSTS, "--force", "--start")
    line = lab.sh("nodo1", "relevo", "host", "invite").split()[-1]
    lab.sh("nodo3", "relevo", "vip", "join", line)
    wait_until("one ring of three", lambda: "3 of 3 nodes" in lab.sh("nodo3", "pcs", "cluster", "status", check=False))
    expect(f"cluster_name: {name}\n" in lab.sh("nodo3", "cat", CONF) and f"Cluster name: {name}\n" in lab.sh("nodo3", "pcs", "status"), "the cluster's name is the text that was typed, on each host")
    shown = wait_until("one certificate", lambda: len(all_shown := {lab.sh(node, "relevo", "host", "certificate") for node in lab.nodes()}) == 1 and all_shown.pop())
    names = subprocess.run(["openssl", "x509", "-noout", "-ext", "subjectAltName"], input=shown, text=True, capture_output=True, check=True).stdout
    expect(all(f"nodo{n}.example.com" in names and f"172.31.0.1{n}" in names for n in (1, 2, 3)), "a third host comes in by an invitation, and all show browsers one certificate with the names and addresses of all three")
    lab.sh("nodo1", "crm_resource", "--wait")
    refused = typed(lab, "nodo1", "", "pcs", "cluster", "stop", "nodo2", "nodo3", check=False)
    expect(refused.returncode == 1 and "would lose quorum" in refused.stderr and lab.votes("nodo1") == 3, "stopping two of three nodes is refused, because the third would lose quorum")
    lab.sh("nodo1", "pcs", "cluster", "stop", "nodo3")
    wait_until("two votes", lambda: lab.votes("nodo1") == 2)
    refused = typed(lab, "nodo1", "", "pcs", "cluster", "node", "remove", "nodo2", check=False)
    expect(refused.returncode != 0 and "would lose quorum" in refused.stderr and lab.votes("nodo1") == 2, "a node that the quorum depends on is not removed")
    refused = typed(lab, "nodo1", "", "pcs", "cluster", "destroy", "nodo2", check=False)
    expect(refused.returncode == 1 and "would lose quorum" in refused.stderr, "the cluster is not destroyed on such a node by name")
    said = lab.sh("nodo2", "script", "--quiet", "--command", "pcs cluster destroy", "/dev/null", check=False)
    expect("would lose quorum" in said and lab.votes("nodo1") == 2, "the cluster is not destroyed on such a node from its terminal")
    lab.sh("nodo1", "pcs", "cluster", "stop", "nodo2", "--force")
    wait_until("one is stopped without a question, the second one by force", lambda: lab.votes("nodo1") == 1)


def know_each_other():
    """Nodes of one cluster need no password for each other."""
    with Lab(nodes=2) as lab:
        wait_until("both hosts know each other", lambda: "Offline" not in (s := lab.sh("nodo2", "pcs", "pcsd", "status", check=False)) and ONE in s)
        lab.sh("nodo1", "pcs", "resource", "create", "quick", "ocf:pacemaker:Dummy")
        lab.sh("nodo1", "crm_resource", "--wait")
        lab.sh("nodo2", "pcs", "cluster", "stop", "nodo1", "nodo2")
        log = lab.sh("nodo2", "sh", "-c", "cat /var/log/relevo/resmgrd.log")
        expect(log.count("quick started on") == 1 and "quorum lost" not in log, "all are stopped together: nothing starts elsewhere first, and nobody is left without quorum")
        expect("not running" in lab.sh("nodo1", "relevo", "cluster", "status", check=False), "'pcs cluster stop' stops another node with the cluster key, without 'host auth'")
        remember_together(lab)
        take_another_port(lab)


def remember_together(lab):
    """What happens while a host is off stands in its journal afterwards, each change with its way back."""
    lab.sh("nodo1", "pcs", "cluster", "start", "--all")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in lab.sh("nodo2", "pcs", "cluster", "status", check=False))
    lab.lab("power-off", "nodo1")
    for name in ("first", "second"):
        lab.sh("nodo2", "pcs", "resource", "create", name, "ocf:pacemaker:Dummy")
    lab.sh("nodo2", "crm_resource", "--wait")
    lab.lab("power-on", "nodo1")
    told = wait_until("what nodo1 missed", lambda: "second started on" in (s := lab.sh("nodo1", "relevo", "history", "-n", "1000", check=False)) and s)
    expect("nodo1.example.com is lost" in told and told.count("created second") == 1, "a host that was off has afterwards what it missed, once")
    lab.sh("nodo1", "relevo", "undo", "--yes")
    left = lab.sh("nodo1", "pcs", "resource", "status")
    expect("first" in left and "second" not in left, "and can take it back, one change after the other")


def configure(lab, text):
    """Both at the same time, as an administrator does it who has many hosts."""
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", f"echo '{text}' > /etc/relevo/hostd.conf")
    for node in lab.nodes():
        os.kill(lab.pid_of(node, "relevo-hostd"), signal.SIGTERM)


def take_another_port(lab):
    configure(lab, "port: 3333")
    for node in lab.nodes():
        wait_until("both hosts on another port", lambda node=node: lab.sh(node, "pcs", "pcsd", "status", check=False).count("Online") == 2)
    codes = [lab.sh("client", "curl", "-sk", "-o", "/dev/null", "-w", "%{http_code}", f"https://172.31.0.11:{port}/manage", check=False) for port in (3333, 2224)]
    expect(codes == ["200", "000"], "port: 3333 in hostd.conf of all hosts: they find each other there, and the page is there")
    configure(lab, "port: 33333333")
    wrong = wait_until("a refusal", lambda: (s := typed(lab, "nodo1", "", "pcs", "pcsd", "status", check=False).stderr) and "line 1" in s and s)
    expect("/etc/relevo/hostd.conf: line 1: 'port' must be a number from 1 to 65535, not '33333333'" in wrong, "a mistyped port: the next command says where and what")


def test():
    parser = argparse.ArgumentParser()
    parser.add_argument("--moments", type=int, default=6)
    moments = parser.parse_args().moments
    with Lab(nodes=3, bare=True, links=2) as lab:
        greet(lab)
        outlive_an_update(lab)
        exercise_one(lab)
        die_during_setups(lab, moments)
        end_together(lab)
        notice_another_key(lab)
        let_a_third_in(lab)
    know_each_other()


if __name__ == "__main__":
    main(test)
