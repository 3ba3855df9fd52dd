"""The import refuses a script that depends on keepalived before it runs the script, on any node.

The corrected script causes a failover. An include that matches no file does not prevent the takeover.
"""
import json

from labkit import Lab, expect, main
from skips import need_program

import files

ADDRESS = "172.31.0.20"
FILE = """include /etc/keepalived/conf.d/*.conf
include optional.conf
vrrp_script web {
    script "/etc/keepalived/web.sh"
}
vrrp_track_process own {
    process keepalived
}
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 67
    priority %d
    virtual_ipaddress { 172.31.0.20 }
    track_script { web }
    %s
}
"""
# Only Relevo sets RELEVO_SCRIPT, so the file shows that Relevo has run the script.
STOPS = '[ -z "$RELEVO_SCRIPT" ] || touch /tmp/ran\n[ ! -e /tmp/broken ] || systemctl stop keepalived'
EXITS = "# systemctl stop keepalived\n[ ! -e /tmp/broken ] || exit 1"
BOTH = ("nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf")


def configure(lab: Lab, line: str = "") -> None:
    files.give(lab, {"nodo1": FILE % (150, ""), "nodo2": FILE % (140, line)})


def write_script(lab: Lab, node: str, text: str, path: str = "/etc/keepalived/web.sh") -> None:
    lab.sh(node, "sh", "-c", 'printf "#!/bin/sh\\n%s\\n" "$1" > "$0.new"; chmod 755 "$0.new"; mv "$0.new" "$0"', path, text)


def expect_refusal(lab: Lab, text: str, *arguments: str) -> None:
    done = files.bring(lab, *arguments)
    expect(done.returncode == 1 and text in done.stdout + done.stderr, f"{' '.join(arguments)} reports '{text}': {done.stderr}")


def check_previews(lab: Lab) -> None:
    for line, text in (("track_process { own }", "tracks keepalived"), ('notify_fault "service keepalived restart"', "restarts")):
        configure(lab, line)
        expect_refusal(lab, text, *BOTH, "--plan")
    configure(lab)
    write_script(lab, "nodo1", STOPS)
    expect_refusal(lab, "/etc/keepalived/web.sh:3 of nodo1 stops", *BOTH, "--plan")
    write_script(lab, "nodo1", EXITS)
    expect("web.sh was not inspected" in files.bring(lab, *BOTH, "--plan").stdout, "the preview names a script that it cannot read")
    lab.sh("nodo1", "install", "-D", "/tmp/nodo2.conf", "/var/copy/keepalived.conf")
    write_script(lab, "nodo1", STOPS, "/var/copy/web.sh")
    expect_refusal(lab, "/var/copy/web.sh:3 of nodo2 stops", BOTH[0], "nodo2=/var/copy/keepalived.conf", "--plan")


def test() -> None:
    need_program("keepalived", "keepalived")
    with Lab(nodes=2) as lab:
        check_previews(lab)
        write_script(lab, "nodo2", STOPS)
        expect_refusal(lab, "web.sh:3 of nodo2 stops", *BOTH)
        for node in lab.nodes():
            lab.sh(node, "keepalived")
        lab.wait_owner("nodo1", address=ADDRESS)
        result = json.loads(files.bring(lab, *BOTH, "--take-over", "--json").stdout)
        expect(result["refused"] and not result["changed"], "the takeover is refused")
        expect("ran" not in lab.sh("nodo2", "ls", "/tmp").split() and "<primitive" not in lab.sh("nodo1", "cibadmin", "-Q"),
               "the script did not run, and no resource remains")

        write_script(lab, "nodo2", EXITS)
        done = files.bring(lab, *BOTH, "--take-over")
        expect(done.returncode == 0, f"the corrected script is imported: {done.stderr}")
        lab.sh("nodo1", "touch", "/tmp/broken")
        lab.wait_owner("nodo2", address=ADDRESS)
        expect("Nothing to do" in files.bring(lab, *BOTH).stdout, "a repeated import changes nothing")
        write_script(lab, "nodo2", STOPS)
        expect_refusal(lab, "web.sh:3 of nodo2 stops", *BOTH)


main(test)
