"""The pcs of the distribution makes a cluster of these hosts and runs it, from a machine outside of it and on its nodes.

Most commands are typed in the lab's client host, which has no cluster of its own. Skipped where pcs is not installed.
"""
import json
import os
import sys

from api_schema import curl_status
from labkit import RELEVO, Lab, expect, main, run, wait_until

PCS = "/usr/sbin/pcs"
ONE, TWO = "nodo1.example.com", "nodo2.example.com"
ADDRESSES = ["172.31.0.11", "172.31.0.12"]
HOSTS = [ONE, f"addr={ADDRESSES[0]}", TWO, f"addr={ADDRESSES[1]}"]
CONF = "/etc/corosync/corosync.conf"


def pcs(lab, *words, check=True, on="client"):
    """What it said, both streams."""
    done = run(RELEVO, "lab", "exec", "--name", lab.name, on, "--", "env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
               "HOME=/run/home", "LANG=C.UTF-8", "TERM=dumb", PCS, *words, check=check, timeout=300)
    return done.stdout + done.stderr


def code_of(lab, path, *options):
    return curl_status(lab, "client", f"https://172.31.0.11:2224/{path}", *options)


def members(lab, node="nodo1"):
    return lab.sh(node, "relevo", "cluster", "status", check=False)


def copy_here(lab, path=CONF):
    """As a person does who wants to say --all there; and for a new node, the key."""
    lab.sh("client", "sh", "-c", f"echo '{lab.sh('nodo1', 'base64', path)}' | base64 -d > {path}")


def open_the_door(lab):
    expect({code_of(lab, f"remote/{route}", "-d", "x=1") for route in ("auth", "check_auth", "cluster_destroy")} == {"404"}, "nothing of it is there by default")
    expect("rejected a request from a pcs client at 172.31.0.1," in lab.sh("nodo1", "cat", "/var/log/relevo/hostd.log"), "and the log says what would change that")
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", "echo 'hacluster:secret' | chpasswd; mkdir -p /etc/relevo; echo 'compat-pcsd: yes' > /etc/relevo/hostd.conf")
    lab.sh("client", "sh", "-c", f"mkdir -p /run/home; rm -f {CONF}")
    expect(code_of(lab, "remote/check_auth") == "401" and code_of(lab, "remote/check_sbd") == "404", "compat-pcsd: yes opens what is known, for those who log in")


def names_are_only_names(lab):
    codes = [code_of(lab, "remote/auth", "-d", "username=--help&password=x") for _ in range(6)]
    expect(codes == 5 * ["200"] + ["429"], "a name that looks like an option is a wrong name, and whoever guesses waits")


def guests_need_no_password(lab):
    line = lab.sh("nodo1", "relevo", "host", "invite", "addr=172.31.0.11").split()[-1]
    expect(f"{ONE}: Authorized" in lab.sh("nodo2", "relevo", "host", "join", line), "an invitation is enough for another host")
    again = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo2", "--", "relevo", "host", "join", line, check=False)
    expect(again.returncode != 0 and "was already used" in again.stderr, "and good once")
    for node in lab.nodes():
        wait_until(f"{node} reaches both", lambda node=node: lab.sh(node, "pcs", "pcsd", "status", check=False).count("Online") == 2)


def a_cluster_is_made(lab):
    wrong = pcs(lab, "host", "auth", *HOSTS, "-u", "hacluster", "-p", "wrong", check=False)
    expect("password is incorrect" in wrong, "a wrong password is refused")
    said = pcs(lab, "host", "auth", *HOSTS, "-u", "hacluster", "-p", "secret")
    expect(f"{ONE}: Authorized" in said and f"{TWO}: Authorized" in said, "pcs host auth")
    expect("hacluster from 172.31.0.1" in lab.sh("nodo1", "relevo", "host", "tokens"), "relevo host tokens lists the login")
    token = json.loads(lab.sh("client", "cat", "/var/lib/pcsd/known-hosts"))["known_hosts"][ONE]["token"]
    codes = [code_of(lab, path, "-b", f"token={token}") for path in ("remote/check_auth", "relevo/v1/state")]
    expect(codes == ["200", "401"], "that login opens nothing else")
    pcs(lab, "cluster", "setup", "cluster1", *HOSTS)
    expect(lab.sh("nodo1", "cat", CONF) == lab.sh("nodo2", "cat", CONF), "pcs cluster setup: both hosts have the same configuration")
    pcs(lab, "cluster", "start", ONE, TWO)
    wait_until("one ring of both", lambda: "2 of 2 nodes" in members(lab))
    expect("resource-stickiness=1" in lab.sh("nodo2", "pcs", "resource", "defaults"), "what runs well stays where it is, as in pcs's clusters")
    expect("Cluster Enabled" in pcs(lab, "cluster", "enable", ONE, TWO), "pcs cluster start, enable by name")
    expect("Cluster Disabled" in pcs(lab, "cluster", "disable", ONE, TWO), "pcs cluster disable by name")
    expect(pcs(lab, "pcsd", "status", ONE, TWO).count("Online") == 2, "pcs pcsd status")


def the_site_has_its_own_certificate(lab):
    """With an RSA key, while the hosts' own has another kind."""
    copy_here(lab)
    lab.sh("client", "openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "/run/home/key", "-out", "/run/home/certificate",
           "-days", "30", "-subj", "/CN=the site")
    pcs(lab, "pcsd", "certkey", "/run/home/certificate", "/run/home/key")
    pcs(lab, "pcsd", "sync-certificates")
    shown = [lab.sh("client", "sh", "-c", f"curl -skv https://{address}:2224/manage 2>&1 >/dev/null | grep subject:") for address in ADDRESSES]
    expect(all("CN=the site" in one for one in shown), "pcs pcsd certkey, sync-certificates: all hosts show the site's own")


def it_is_typed_on_a_node(lab):
    """There it reads the node's own files, and a login is one on all nodes."""
    lab.sh("nodo1", "mkdir", "-p", "/run/home")
    pcs(lab, "host", "auth", *HOSTS, "-u", "hacluster", "-p", "secret", on="nodo1")
    known = [lab.sh(node, "cat", "/var/lib/pcsd/known-hosts") for node in lab.nodes()]
    expect(known[0] == known[1] and set(json.loads(known[0])["known_hosts"]) == {ONE, TWO}, "pcs host auth on a node: all nodes keep that login")
    pcs(lab, "cluster", "stop", "--all", on="nodo1")
    expect("not running" in members(lab) and "not running" in members(lab, "nodo2"), "'pcs cluster stop --all' on a node stops both nodes without a copied configuration file")
    lab.sh("nodo2", "mkdir", "-p", "/run/home")
    pcs(lab, "cluster", "start", "--all", on="nodo2")
    wait_until("one ring of both", lambda: "2 of 2 nodes" in members(lab))
    pcs(lab, "host", "deauth", TWO, on="nodo2")
    expect(TWO not in lab.sh("nodo1", "cat", "/var/lib/pcsd/known-hosts"), "pcs host deauth on another node: it is forgotten on all")
    pcs(lab, "host", "auth", TWO, "addr=172.31.0.12", "-u", "hacluster", "-p", "secret", on="nodo2")


def it_is_changed_and_ended(lab):
    pcs(lab, "cluster", "node", "remove", TWO, "--force")
    wait_until("a ring of one", lambda: "1 of 1 nodes" in members(lab))
    copy_here(lab)
    copy_here(lab, "/etc/corosync/authkey")
    pcs(lab, "cluster", "node", "add", TWO, "addr=172.31.0.12", "--start", "--enable", "--force")  # it cannot read the CIB from there
    wait_until("one ring of both again", lambda: "2 of 2 nodes" in members(lab))
    copy_here(lab)
    pcs(lab, "cluster", "stop", "--all")
    expect("not running" in members(lab) and "not running" in members(lab, "nodo2"), "pcs cluster stop --all")
    pcs(lab, "cluster", "start", "--all", "--wait")
    wait_until("one ring of both once more", lambda: "2 of 2 nodes" in members(lab))
    pcs(lab, "cluster", "destroy", "--all")
    gone = all("gone" in lab.sh(node, "sh", "-c", f"test -e {CONF} || echo gone") for node in lab.nodes())
    expect(gone, "pcs cluster destroy --all: nothing is configured any more")


def logins_end(lab):
    lab.sh("nodo1", "relevo", "host", "tokens", "end", "all")
    wait_until("the other node lists no login tokens", lambda: "No login tokens" in lab.sh("nodo2", "relevo", "host", "tokens"))
    said = pcs(lab, "cluster", "start", ONE, TWO, check=False)
    expect(all(f"Unable to authenticate to {name}" in said for name in (ONE, TWO)), "relevo host tokens end: that login is worth nothing on all hosts")


def test():
    if not os.access(PCS, os.X_OK):
        print("skipped: pcs is not installed")
        sys.exit(77)
    with Lab(nodes=2, bare=True) as lab:
        for one in (open_the_door, names_are_only_names, guests_need_no_password, a_cluster_is_made, the_site_has_its_own_certificate, it_is_typed_on_a_node, it_is_changed_and_ended, logins_end):
            one(lab)


if __name__ == "__main__":
    main(test)
