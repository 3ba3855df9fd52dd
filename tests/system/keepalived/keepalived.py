"""Three servers bring their keepalived.conf, and the address moves as there: by priority, by a file that releases it, by a process that ends.

Notify scripts hear of it in order, a second import does nothing, and checks that never worked are told.
"""
import json
import re
import time

from labkit import RELEVO, Lab, Ownership, expect, main, run, wait_until
from skips import find_shared

ADDRESS = "172.31.0.20"
CHAIN = """vrrp_instance MY-FAILOVER {
    state <state>
    interface eth0
    virtual_router_id 21
    priority <priority>
    advert_int 1
    authentication {
        auth_type PASS
        auth_pass 1111
    }
    virtual_ipaddress {
        172.31.0.20
    }
    notify "/tmp/n any"
    notify_master "/tmp/n master"
    notify_backup "/tmp/n backup"
    notify_fault "/tmp/n fault"
    notify_stop "/tmp/n stop"
}
"""
RELEASE = """vrrp_script chk_releasevip {
    script "/usr/bin/test ! -e /tmp/releasevip"
    interval 5
    weight 100
}
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id 22
    priority <priority>
    virtual_ipaddress {
        172.31.0.20
    }
    track_script {
        chk_releasevip
    }
}
"""
CHECK = """vrrp_script <name> {
    script "<script>"
    interval 1
    weight <weight>
}
"""
CHECKED = """vrrp_instance VI_1 {
    state <state>
    interface eth0
    virtual_router_id 67
    priority <priority>
    advert_int 1
    virtual_ipaddress {
        172.31.0.20/16
    }
    track_script { <name> }
}
"""


def fill(text, **values):
    for name, value in values.items():
        text = text.replace(f"<{name}>", str(value))
    return text


def write(lab, text, priorities):
    for n, priority in enumerate(priorities, 1):
        conf = fill(text, priority=priority, state="MASTER" if n == 1 else "BACKUP")
        lab.sh("nodo1", "sh", "-c", f"cat > /tmp/{n}.conf <<'END'\n{conf}END")


def checked(name, script, weight, is_below=False):
    """A text with one check, above the instance that uses it or below."""
    check, instance = fill(CHECK, name=name, script=script, weight=weight), fill(CHECKED, name=name)
    return instance + check if is_below else check + instance


def bring(lab, *words, servers=3):
    files = [f"{node}=/tmp/{n}.conf" for n, node in enumerate(lab.nodes()[:servers], 1)]
    return lab.sh("nodo1", "relevo", "import", "keepalived", *files, *words)


def neighbour(lab):
    """The MAC that the client has for the address."""
    words = run("ip", "-n", f"{lab.name}-client", "neigh", "show", ADDRESS, check=False).stdout.split()
    return words[words.index("lladdr") + 1] if "lladdr" in words else ""


def holder(lab, node, what):
    """The address has come to this node, and whoever talked to it talks to this one now."""
    begun = time.monotonic()
    lab.wait_owner(node, limit=20, address=ADDRESS)
    if not neighbour(lab):
        lab.sh("client", "ping", "-c", "1", "-W", "2", ADDRESS)
    wait_until("the client's neighbour table follows", lambda: neighbour(lab) == lab.mac(node))
    print(f"{what} ({time.monotonic() - begun:.1f} s)")


def prepare_script(lab, text):
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", f"printf '#!/bin/sh\\n{text}\\n' > /tmp/n; chmod 755 /tmp/n; rm -f /tmp/log")


def check_1_and_3(lab):
    prepare_script(lab, 'echo "$@" >> /tmp/log')
    write(lab, CHAIN, (150, 120, 100))
    bring(lab, "--plan")
    expect(lab.owners(ADDRESS) == [], "5: --plan changes nothing")
    bring(lab)
    holder(lab, "nodo1", "1: the highest priority has the address")
    expect(f"{ADDRESS}/32" in lab.sh("nodo1", "ip", "-o", "addr"), "1: with the length that no file names")
    wait_until("both scripts", lambda: "MASTER" in lab.sh("nodo1", "cat", "/tmp/log", check=False))
    with Ownership(lab, ADDRESS) as seen:
        lab.sh("nodo1", "relevo", "cluster", "stop")
        holder(lab, "nodo2", "1: the first server stops, and the second has it")
        wait_until("the script for all", lambda: "STOP" in lab.sh("nodo1", "cat", "/tmp/log"))
        said = lab.sh("nodo1", "cat", "/tmp/log").splitlines()
        event = "any INSTANCE MY-FAILOVER"
        expect(said == ["backup", f"{event} BACKUP 150", "master", f"{event} MASTER 150", "stop", f"{event} STOP 150"],
               f"3: scripts hear of each event once and in order {said}")
        wait_until("the new holder's scripts", lambda: lab.sh("nodo2", "cat", "/tmp/log").splitlines()[-2:] == ["master", f"{event} MASTER 120"])
        lab.sh("nodo2", "relevo", "cluster", "stop")
        holder(lab, "nodo3", "1: the last one alone has it")
        conf = lab.sh("nodo1", "cat", "/tmp/3.conf").replace("priority 100", "priority 99")
        lab.sh("nodo3", "sh", "-c", 'printf %s "$1" > /tmp/3.conf', "sh", conf)
        alone = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo3", "--", "relevo", "import", "keepalived", "nodo1=/tmp/3.conf", "nodo3=/tmp/3.conf", check=False)
        expect(alone.returncode == 1 and "Start another node" in alone.stderr, f"alone among three it takes no other file, and says what to do {alone.stderr}")
        for node in ("nodo2", "nodo1"):
            lab.sh(node, "relevo", "cluster", "start")
            holder(lab, node, f"1: {node} comes back and takes it")
        expect(seen.longest_overlap() == 0, "1: never two holders")
    prepare_script(lab, "echo begun >> /tmp/log; sleep 30; echo over >> /tmp/log")
    lab.sh("nodo1", "relevo", "cluster", "stop")
    holder(lab, "nodo2", "3: scripts that sleep for 30 s, and the address moves")
    lab.sh("nodo1", "relevo", "cluster", "start")
    holder(lab, "nodo1", "3: and comes back")
    wait_until("a script has begun", lambda: "begun" in lab.sh("nodo1", "cat", "/tmp/log", check=False))
    expect("over" not in lab.sh("nodo1", "cat", "/tmp/log"), "3: before any script is over")


def check_cable(lab):
    """The holder's cable is pulled and put in again; nodo1 has the address."""
    lab.lab("link-down", "nodo1")
    holder(lab, "nodo2", "the holder's cable is pulled: the next server has the address")
    with Ownership(lab, ADDRESS) as seen:
        lab.lab("link-up", "nodo1")
        holder(lab, "nodo1", "it is put in again: the address returns")
        expect(seen.longest_overlap() == 0, "and never two have it")


def check_5(lab):
    def since():
        return [(one["server"], one["since"]) for one in json.loads(lab.sh("nodo1", "relevo", "vip", "--json"))]
    # 3 s after a link is back, the cluster clears its failure and probes the address again, which changes `since`.
    time.sleep(4)
    before = since()
    with Ownership(lab, ADDRESS) as seen:
        again = json.loads(bring(lab, "--json"))
        expect(again["changed"] is False and all(gained for _, _, gained in seen.events), f"5: imported again, there is nothing to do {seen.events}")
        expect(since() == before, "5: and nothing was started again")
    write(lab, CHAIN, (150, 120, 200))
    planned = bring(lab, "--plan")
    expect(lab.owners(ADDRESS) == ["nodo1"], "5: another priority is only planned")
    done = bring(lab)
    expect(done.startswith(planned[:planned.index("Nothing was changed")].rstrip()), "5: in the words of the import itself")
    holder(lab, "nodo3", "5: another priority of one server moves the address there")
    with Ownership(lab, ADDRESS) as seen:
        for priorities in ((50, 40, 60), (240, 220, 250)):
            write(lab, CHAIN, priorities)
            bring(lab)
        expect(all(gained for _, _, gained in seen.events), f"5: other priorities in the same order move nothing, not even for a moment {seen.events}")


def check_2(lab):
    write(lab, RELEASE, (3, 2, 1))
    bring(lab)
    holder(lab, "nodo1", "2: another file: priorities 3, 2, 1 and a check that earns 100")
    for node, touched, then in (("nodo1", True, "nodo2"), ("nodo2", True, "nodo3"), ("nodo3", True, "nodo1"), ("nodo2", False, "nodo2"),
                                ("nodo1", False, "nodo1")):
        lab.sh(node, "touch" if touched else "rm", "/tmp/releasevip")
        holder(lab, then, f"2: the file {'appears' if touched else 'goes'} on {node}: {then} has the address")
    def priorities():
        shown = lab.sh("nodo2", "relevo", "vip")
        return all(text in shown for text in ("nodo1 103 (3, +100 chk_releasevip)", "nodo2 102 (2, +100 chk_releasevip)", "nodo3 1 (chk_releasevip failing for "))
    wait_until("'relevo vip' tells the priorities", priorities)
    lab.sh("nodo3", "rm", "/tmp/releasevip")
    for words in (("check", ADDRESS, "process x"), ("prefer", ADDRESS, "nodo2")):
        refused = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo2", "--", "relevo", "vip", *words, check=False)
        expect(refused.returncode != 0 and "keepalived.conf" in refused.stderr, f"'relevo vip {words[0]}' does not change what the files say")


def run_haproxy(lab, *nodes):
    for node in nodes:
        lab.sh(node, "sh", "-c", "cp /bin/sleep /tmp/haproxy && setsid -f /tmp/haproxy 3600 < /dev/null > /dev/null 2>&1")


def end_haproxy(lab, node):
    lab.sh(node, "sh", "-c", "for p in /proc/[0-9]*; do [ \"$(cat $p/comm 2>/dev/null)\" = haproxy ] && kill ${p#/proc/}; done; true")


def real_file(name):
    """A file of a real server with the lab's interface, address and process; nothing where these files are not."""
    path = find_shared(f"data/keepalived/{name}")
    if not path:
        return ""
    text = re.sub(r"(?m)^(\s*interface\s+).*$", r"\g<1>eth0", path.read_text(encoding="utf-8"))
    text = re.sub(r"(virtual_ipaddress\s*\{)[^}]*", rf"\g<1>\n{ADDRESS}/16\n", text)
    return re.sub(r"(?m)^(\s*script\s+).*$", r'\g<1>"killall -0 haproxy"', text)


def check_4(lab):
    run_haproxy(lab, *lab.nodes())
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", "p=$(command -v killall) && mount --bind /dev/null $p; true")
    write(lab, checked("check_haproxy", "killall -0 haproxy", -30), (100, 90))
    for n, name in enumerate(("03.conf", "04.conf"), 1):
        if (real := real_file(name)):
            lab.sh("nodo1", "sh", "-c", 'printf %s "$2" > "$1"', "sh", f"/tmp/{n}.conf", real)
    bring(lab, servers=2)
    holder(lab, "nodo1", "4: two servers whose check asks for a process by killall, which is not installed")
    end_haproxy(lab, "nodo1")
    holder(lab, "nodo2", "4: the process ends on the holder: the other has the address")
    run_haproxy(lab, "nodo1")
    holder(lab, "nodo1", "4: it runs again, and the address returns")


def check_6(lab):
    light = checked("chk_haproxy", "killall -0 haproxy", 2)
    write(lab, light, (150, 140, 130))
    said = bring(lab)
    expect("does not fail over when chk_haproxy fails on nodo1 (priority 150 versus 142)" in said, "6: the import warns about a weight that is too small to cause a failover")
    holder(lab, "nodo1", "6: the best server has it")
    bring(lab, "--checks-decide")
    end_haproxy(lab, "nodo1")
    holder(lab, "nodo2", "6: with --checks-decide that check moves it")
    lab.sh("nodo1", "sh", "-c", "rm -f /tmp/broken")
    write(lab, checked("chk_http", "/usr/bin/test ! -f /tmp/broken", -20, is_below=True), (100, 90))
    said = bring(lab, servers=2)
    expect("never ran the check chk_http" in said, "6: the import reports a check that keepalived ignored")
    holder(lab, "nodo1", "6: the best server has it")
    lab.sh("nodo1", "touch", "/tmp/broken")
    holder(lab, "nodo2", "6: and now it works")


def test():
    with Lab(nodes=3) as lab:
        check_1_and_3(lab)
        check_cable(lab)
        check_5(lab)
        check_2(lab)
        check_4(lab)
        check_6(lab)


main(test)
