"""How people hear of events besides scripts: mail, a named pipe. An instance that has only scripts; a process of which there must be two.

And what a file forbids: that root runs what others may change.
"""
from labkit import Lab, expect, main, wait_until

import files

ADDRESS = "172.31.0.20"
FILE = """global_defs {
    router_id gw
    notification_email {
        ops@example.com
    }
    smtp_server 127.0.0.1 2525
    vrrp_notify_fifo /tmp/events
    <security>
}
vrrp_track_process app {
    process app
    quorum 2
}
vrrp_script alive {
    script "/tmp/alive.sh"
    interval 1
}
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 21
    priority <priority>
    smtp_alert
    virtual_ipaddress { 172.31.0.20 }
    track_process { app }
    track_script { alive }
}
vrrp_instance CLOUD {
    interface eth0
    virtual_router_id 22
    priority <priority>
    notify_master "/usr/bin/touch /tmp/cloud-address"
    notify_backup "/bin/rm -f /tmp/cloud-address"
}
"""
MAIL_SERVER = """import socketserver
class Server(socketserver.StreamRequestHandler):
    def handle(self):
        say = lambda text: self.wfile.write(text.encode() + b"\\r\\n")
        say("220 here")
        for line in iter(self.rfile.readline, b""):
            word = line[:4].upper()
            if word == b"DATA":
                say("354 go on")
                with open("/tmp/mail", "ab") as file:
                    for text in iter(self.rfile.readline, b".\\r\\n"):
                        file.write(text)
            say("221 bye" if word == b"QUIT" else "250-well\\r\\n250 done")
socketserver.TCPServer(("127.0.0.1", 2525), Server).serve_forever()
"""


def write(lab, security=""):
    files.give(lab, {node: FILE.replace("<priority>", str(150 - 50 * n)).replace("<security>", security) for n, node in enumerate(lab.nodes())})


def bring(lab):
    return files.bring(lab, *(f"{node}=/tmp/{node}.conf" for node in lab.nodes()))


def prepare(lab, node):
    lab.sh(node, "sh", "-c", 'printf %s "$1" > /tmp/server.py; setsid -f python3 /tmp/server.py < /dev/null > /dev/null 2>&1', "sh", MAIL_SERVER)
    lab.sh(node, "sh", "-c", "cp /bin/sleep /tmp/app; for n in 1 2; do setsid -f /tmp/app 3600 < /dev/null > /dev/null 2>&1; done")
    lab.sh(node, "sh", "-c", "printf '#!/bin/sh\\nexit 0\\n' > /tmp/alive.sh; chmod 777 /tmp/alive.sh")


def has(lab, node, path, text):
    wait_until(f"{path} on {node}: {text}", lambda: text in lab.sh(node, "cat", path, check=False))


def end_one(lab, node):
    lab.sh(node, "sh", "-c", "for p in /proc/[0-9]*; do [ \"$(cat $p/comm 2>/dev/null)\" = app ] && kill ${p#/proc/} && exit 0; done; exit 1")


def test():
    with Lab(nodes=2) as lab:
        for node in lab.nodes():
            prepare(lab, node)
        write(lab, "enable_script_security")
        refused = bring(lab)
        expect(refused.returncode == 1 and "users other than root can modify /tmp/alive.sh" in refused.stderr and "chmod go-w" in refused.stderr,
               f"root does not run what others may change, where the file forbids it {refused.stderr}")
        expect(not lab.owners(ADDRESS) and "VI_1" not in lab.sh("nodo1", "pcs", "status"), "and nothing was changed")
        for node in lab.nodes():
            lab.sh(node, "chmod", "go-w", "/tmp/alive.sh")
        done = bring(lab)
        expect(done.returncode == 0, f"then it goes on {done.stderr}")
        lab.wait_owner("nodo1", address=ADDRESS)
        has(lab, "nodo1", "/tmp/mail", "Subject: [gw] VI_1: MASTER")
        has(lab, "nodo1", "/tmp/mail", "To: ops@example.com")
        expect("CLOUD" not in lab.sh("nodo1", "cat", "/tmp/mail"), "a mail about each event, of the instances with smtp_alert only")
        events = lab.sh("nodo1", "sh", "-c", "timeout 2 cat /tmp/events || true").splitlines()
        expect('INSTANCE "VI_1" MASTER 150' in events and 'INSTANCE "CLOUD" MASTER 150' in events, f"the same in a named pipe {events}")
        wait_until("the scripts of an instance without an address", lambda: lab.sh("nodo1", "ls", "/tmp/cloud-address", check=False))
        expect("CLOUD" in lab.sh("nodo2", "relevo", "vip"), "an instance that has only scripts is on one server, too")
        end_one(lab, "nodo1")
        lab.wait_owner("nodo2", address=ADDRESS)
        wait_until("'relevo vip' shows the failing process check", lambda: "process app failing" in lab.sh("nodo1", "relevo", "vip"))
        expect("profile" not in lab.sh("nodo2", "cat", "/etc/relevo/cluster.conf"), "whole seconds of advert_int change no times")
        lab.sh("nodo1", "relevo", "cluster", "stop")
        wait_until("the other server calls its scripts", lambda: lab.sh("nodo2", "ls", "/tmp/cloud-address", check=False))
        lab.sh("nodo1", "relevo", "cluster", "start")
        wait_until("both are there", lambda: "2 of 2" in lab.sh("nodo1", "relevo", "cluster", "status", check=False))
        write(lab, "vrrp_version 3")
        for node in lab.nodes():
            lab.sh("nodo1", "sed", "-i", "s/smtp_alert/advert_int 0.1/", f"/tmp/{node}.conf")
        quick = bring(lab)
        expect(quick.returncode == 0 and "profile: fast" in quick.stdout, f"an advert_int of a tenth of a second {quick.stderr}")
        for node in lab.nodes():
            has(lab, node, "/etc/relevo/cluster.conf", "profile: fast")
        write(lab)
        usual = bring(lab)
        expect(usual.returncode == 0 and "returns to its default" in usual.stdout, f"files without it {usual.stderr}")
        expect(not any("profile" in lab.sh(node, "cat", "/etc/relevo/cluster.conf") for node in lab.nodes()), "take that back")


main(test)
