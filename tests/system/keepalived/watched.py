"""Checks that ask for files are answered when the file changes: their interval here is five minutes, and the address follows at once.

The folder need not be there yet, a link on the way may lead elsewhere, another file may take the place of one. Only where the kernel tells nothing, as
in /proc or on a file server, the interval counts.
"""
from labkit import Lab, expect, main, wait_until

import files

ADDRESS = "172.31.0.20"
FILE = """vrrp_script released {
    script "/usr/bin/test ! -e /tmp/flags/today/released"
    interval 300
}
vrrp_script ready {
    script "/usr/bin/test -f /tmp/current/ready"
    interval 300
}
vrrp_script runs {
    script "/usr/bin/test -e /proc/<process>"
    interval 1
}
vrrp_track_file load {
    file /tmp/load/number
    weight -1
}
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 67
    priority <priority>
    virtual_ipaddress { 172.31.0.20 }
    track_script {
        released
        ready
        runs
    }
    track_file { load }
}
"""


def sh(lab, line, node="nodo1"):
    return lab.sh(node, "sh", "-c", line).strip()


def follows(lab, line, owner, what):
    sh(lab, line)
    wait_until(what, lambda: lab.owners(ADDRESS) == [owner])


def test():
    with Lab(nodes=2) as lab:
        texts = {}
        for node, priority in (("nodo1", 150), ("nodo2", 140)):
            sh(lab, "mkdir -p /tmp/v1 /tmp/v2; touch /tmp/v1/ready; ln -s v1 /tmp/current", node)
            process = sh(lab, "sleep 3600 < /dev/null > /dev/null 2>&1 & echo $!", node)
            texts[node] = FILE.replace("<priority>", str(priority)).replace("<process>", process)
        files.give(lab, texts)
        done = files.bring(lab, "nodo1=/tmp/nodo1.conf", "nodo2=/tmp/nodo2.conf")
        expect(done.returncode == 0, f"an import {done.stderr}")
        lab.wait_owner("nodo1", address=ADDRESS)
        follows(lab, "mkdir -p /tmp/flags/today; touch /tmp/flags/today/released", "nodo2", "a file in folders that were not there gives the address away")
        follows(lab, "rm -r /tmp/flags", "nodo1", "which comes back when they are gone")
        follows(lab, "mkdir /tmp/load; echo 60 > /tmp/load/number", "nodo2", "a number in a folder that was not there counts")
        follows(lab, "echo 0 > /tmp/load/new; mv /tmp/load/new /tmp/load/number", "nodo1", "so does one that takes its place")
        follows(lab, "echo 60 > /tmp/load/number", "nodo2", "and what is written into that")
        follows(lab, "rm -r /tmp/load", "nodo1", "without the folder it is 0")
        follows(lab, "ln -s v2 /tmp/next; mv -T /tmp/next /tmp/current", "nodo2", "a link leads to a folder without the file")
        follows(lab, "touch /tmp/v2/ready", "nodo1", "which comes there")
        sh(lab, "rm /tmp/v2/ready; touch /tmp/v2/ready")
        follows(lab, "kill $(sed -n 's,.*/proc/\\([0-9]*\\).*,\\1,p' /etc/keepalived/keepalived.conf)", "nodo2", "where nothing is told the interval counts")


main(test)
