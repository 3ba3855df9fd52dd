"""Commands that involve several hosts exit with 0 only if their result holds, and otherwise name the cause."""
import re
import subprocess
from concurrent.futures import Future, ThreadPoolExecutor

from labkit import RELEVO, Lab, expect, main, run, wait_until
from skips import has_program

HOSTS = ["nodo1.example.com", "addr=172.31.0.11", "nodo2.example.com", "addr=172.31.0.12"]
LOGIN = ["-u", "hacluster", "-p", "secret"]


def shell(lab: Lab, node: str, command: str) -> "subprocess.CompletedProcess[str]":
    return run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-c", command, check=False, timeout=150)


def block(lab: Lab, node: str, traffic: str) -> None:
    lab.sh(node, "nft", f"table inet test {{ chain input {{ type filter hook input priority 0; {traffic} drop; }}; }}")


def unblock(lab: Lab, node: str) -> None:
    lab.sh(node, "nft", "delete table inet test")


def pam_reason_is_logged(lab: Lab) -> None:
    stack = "auth optional pam_exec.so log=/tmp/pam.log /usr/bin/env\nauth required pam_unix.so\naccount required pam_unix.so"
    lab.sh("nodo2", "sh", "-c", 'echo "$0" > /etc/pam.d/relevo', stack)
    refused = shell(lab, "nodo1", "pcs host auth nodo2.example.com addr=172.31.0.12 -u hacluster -p wrong")
    expect(refused.returncode != 0 and "pam" not in refused.stderr.lower(), "the client does not learn why a login failed")
    wait_until("the log names PAM's reason and the client",
               lambda: "login from 172.31.0.11 failed: user hacluster: pam_authenticate" in lab.sh("nodo2", "cat", "/var/log/relevo/hostd.log"))
    expect("PAM_RHOST=172.31.0.11" in lab.sh("nodo2", "cat", "/tmp/pam.log"), "PAM modules receive the client's address")


def groups_are_compared_by_id(lab: Lab) -> None:
    lab.sh("nodo1", "sh", "-c", "useradd -M ana; useradd -M eva; echo 'former haclient:x:5000:ana' >> /etc/group;"
           "for i in $(seq 300); do echo g$i:x:$((6000 + i)):eva; done > /tmp/groups;"
           "sed 's/^haclient:.*/&,eva/' /etc/group >> /tmp/groups; cat /tmp/groups > /etc/group")
    expect("haclient" not in lab.sh("nodo1", "relevo-hostd", "--account=ana"), "a group named 'former haclient' gives no role")
    expect("haclient" in lab.sh("nodo1", "relevo-hostd", "--account=eva"), "haclient is found among 300 other groups")


def certificate_is_verified(lab: Lab) -> None:
    request = "openssl req -x509 -newkey ec -nodes -subj /CN=a -days 30 -pkeyopt"
    lab.sh("nodo1", "sh", "-c", f"cd /tmp; {request} ec_paramgen_curve:P-256 -keyout ec.key -out ec.crt; openssl genrsa -out rsa.key 2048;"
           f"{request} ec_paramgen_curve:secp256k1 -keyout odd.key -out odd.crt")
    own = lab.sh("nodo1", "sh", "-c", "relevo host certificate | openssl x509 -noout -text -checkend $((825 * 86400))", check=False)
    expect("TLS Web Server Authentication" in own and "will expire" in own, "the generated certificate meets Apple's requirements")
    for files, cause in (("/tmp/ec.crt /tmp/rsa.key", "does not match"), ("/tmp/odd.crt /tmp/odd.key", "handshake")):
        refused = shell(lab, "nodo1", f"pcs pcsd certkey {files}")
        expect(refused.returncode != 0 and cause in refused.stderr, f"an unusable certificate is refused: {refused.stderr}")
    block(lab, "nodo2", "tcp dport 2224")
    partial = shell(lab, "nodo1", "pcs pcsd certkey /tmp/ec.crt /tmp/ec.key")
    expect(partial.returncode != 0 and "TCP port 2224" in partial.stderr, f"a host that was not reached is named: {partial.stderr}")
    unblock(lab, "nodo2")
    lab.sh("nodo1", "pcs", "pcsd", "sync-certificates")
    expect(lab.sh("nodo2", "relevo", "host", "certificate").strip() == lab.sh("nodo1", "cat", "/tmp/ec.crt").strip(), "it then receives the certificate")


def blocked_port_is_named(lab: Lab) -> None:
    block(lab, "nodo1", "udp dport 5405")
    failed = shell(lab, "nodo1", "pcs cluster setup c1 " + " ".join(HOSTS) + " --start --wait=10")
    expect(failed.returncode != 0 and "UDP port 5405" in failed.stderr, f"setup --start names a blocked port: {failed.stderr}")
    unblock(lab, "nodo1")
    lab.sh("nodo1", "pcs", "cluster", "setup", "c1", *HOSTS, "--start", "--force")
    expect("2 of 2 nodes" in lab.sh("nodo1", "relevo", "cluster", "status"), "after a successful setup, both nodes are members")


def generated_configuration_is_logged(lab: Lab) -> None:
    """The configuration from 'pcs cluster setup' logs to /var/log/corosync, which only Corosync's package creates."""
    lab.sh("nodo1", "sh", "-ec", "relevo cluster stop; rm -rf /var/log/corosync /var/log/relevo/corosync.log; relevo cluster start")
    log = wait_until("the log is in /var/log/relevo", lambda: lab.sh("nodo1", "cat", "/var/log/relevo/corosync.log", check=False), 10)
    expect("relevo-membershipd[" in log, "without /var/log/corosync, the membership log is written to /var/log/relevo")
    expect("has no effect" not in log and "ignoring unknown" not in log,
           "no line of the generated configuration is logged as having no effect")


def start_blocked_join(lab: Lab) -> "Future[subprocess.CompletedProcess[str]]":
    """The join gives up after 30 s, so it runs on two other hosts during the other checks."""
    def join() -> "subprocess.CompletedProcess[str]":
        line = lab.sh("nodo3", "relevo", "vip", "add", "172.31.0.30").splitlines()[-1]
        block(lab, "nodo3", "udp dport 5405")
        return shell(lab, "nodo4", line)
    return ThreadPoolExecutor(1).submit(join)


def blocked_join_fails(lab: Lab, joined: "subprocess.CompletedProcess[str]") -> None:
    expect(joined.returncode != 0 and "UDP port 5405" in joined.stderr, f"vip join names a blocked port: {joined.stderr}")
    expect("1 of 1 nodes" in lab.sh("nodo3", "relevo", "cluster", "status"), "the node that could not join is removed again")


def join_names_blocked_hostd_port(lab: Lab) -> None:
    line = lab.sh("nodo3", "relevo", "vip", "invite").splitlines()[-1]
    block(lab, "nodo3", "tcp dport 2224")
    joined = shell(lab, "nodo4", line)
    expect(joined.returncode != 0 and "TCP port 2224" in joined.stderr, f"vip join names the blocked port of relevo-hostd: {joined.stderr}")


def loopback_name_is_replaced(lab: Lab) -> None:
    lab.sh("nodo2", "sh", "-c", "{ echo '127.0.1.1 nodo2.example.com'; grep -v nodo2 /etc/hosts; } > /tmp/hosts; cat /tmp/hosts > /etc/hosts")
    refused = shell(lab, "nodo1", "pcs cluster setup c2 nodo1.example.com nodo2.example.com addr=nodo2.example.com --force")
    expect(refused.returncode != 0 and "127.0.1.1" in refused.stderr, f"an explicit name that resolves to loopback is refused: {refused.stderr}")
    lab.sh("nodo1", "pcs", "host", "auth", "nodo2.example.com", *LOGIN)
    chosen = lab.sh("nodo1", "pcs", "cluster", "setup", "c2", "nodo1.example.com", "nodo2.example.com", "--force", "--start")
    expect("using '172.31.0.12'" in chosen, "without addr=, the address that the other hosts know is used")


def renew_reports_outdated_hostd(lab: Lab) -> None:
    # The daemon is restarted from a copy, which is then deleted as an upgrade deletes the old program.
    before = set(lab.sh("nodo1", "pidof", "relevo-hostd").split())
    path = lab.sh("nodo1", "readlink", f"/proc/{min(before)}/exe").strip()
    lab.sh("nodo1", "sh", "-c", f"cp {path} /tmp/old-hostd; mount --bind /tmp/old-hostd {path}; systemctl restart relevo-hostd")
    wait_until("the copy runs", lambda: not before & set(lab.sh("nodo1", "pidof", "relevo-hostd", check=False).split())
               and shell(lab, "nodo1", "pcs pcsd status").returncode == 0)
    lab.sh("nodo1", "sh", "-c", f"umount --lazy {path}; rm /tmp/old-hostd")
    renewed = shell(lab, "nodo1", "pcs cluster renew")
    expect(renewed.returncode == 1 and "Restart relevo-hostd" in renewed.stderr, f"without systemd, renew reports an outdated relevo-hostd: {renewed.stderr}")


def node_removal_uses_root_option(lab: Lab) -> None:
    # A step that ignores --root uses RELEVO_ROOT, and finds no cluster there.
    removed = shell(lab, "nodo1", "ln -s / /run/host-root; RELEVO_ROOT=/run/no-cluster pcs cluster node remove nodo2 --root /run/host-root")
    expect(removed.returncode == 0 and "nodo2" not in lab.sh("nodo1", "cibadmin", "-Q", "-o", "nodes"),
           f"'cluster node remove --root' also removes the node from the CIB {removed.stderr}")


def plan_changes_nothing(lab: Lab) -> None:
    planned = lab.sh("nodo1", "relevo", "vip", "add", "172.31.0.20", "--plan")
    expect("Nothing was changed" in planned and "172.31.0.20" not in lab.sh("nodo1", "relevo", "vip", check=False), f"vip add --plan: {planned}")


def help_runs_nothing(lab: Lab) -> None:
    for parent in ("cluster", "host", "pcsd", "cluster node"):
        for name in re.findall(r"(?m)^  ([a-z-]+) ", lab.sh("nodo1", "sh", "-c", f"relevo help {parent}")):
            shown = shell(lab, "nodo1", f"relevo {parent} {name} --help </dev/null")
            expect(shown.returncode == 0 and "Usage" in shown.stdout, f"relevo {parent} {name} --help prints help {shown.stderr}")
    expect("Usage: relevo vip" in lab.sh("nodo1", "relevo", "help", "vip"), "relevo help vip prints the help of vip")


def test() -> None:
    with Lab(nodes=4, bare=True) as lab:
        blocked_join = start_blocked_join(lab)
        for node in ("nodo1", "nodo2"):
            lab.sh(node, "sh", "-c", "echo hacluster:secret | chpasswd")
        help_runs_nothing(lab)
        plan_changes_nothing(lab)
        groups_are_compared_by_id(lab)
        lab.sh("nodo1", "pcs", "host", "auth", *HOSTS, *LOGIN)
        pam_reason_is_logged(lab)
        if has_program("openssl", "openssl"):
            certificate_is_verified(lab)
        blocked_port_is_named(lab)
        generated_configuration_is_logged(lab)
        plan_changes_nothing(lab)
        loopback_name_is_replaced(lab)
        renew_reports_outdated_hostd(lab)
        node_removal_uses_root_option(lab)
        blocked_join_fails(lab, blocked_join.result())
        join_names_blocked_hostd_port(lab)


main(test)
