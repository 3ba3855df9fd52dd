"""Programs that are told what happens: each event once, by the right nodes, as hacluster; one that hangs holds up nobody.

The agent is a script that writes a line an event into a file of its host. Pacemaker's own sample does the same where it is installed.
"""
import os
import signal

from labkit import VIP, Lab, expect, main, wait_until
from skips import skip_part

TOLD, SAMPLED = "/var/tmp/told", "/var/tmp/sampled"
SAMPLE = "/usr/share/pacemaker/alerts/alert_file.sh.sample"
AGENT = """#!/bin/sh
echo "$(id -un)|$CRM_alert_node_sequence|$CRM_alert_kind|${CRM_alert_node%%.*}|$CRM_alert_rsc$CRM_alert_attribute_name|$CRM_alert_task|$CRM_alert_rc$CRM_alert_attribute_value|$CRM_alert_desc" >> "$CRM_alert_recipient"
"""
WITH_ATTRIBUTES = f"""<alerts><alert id="attributes" path="/etc/tell"><select><select_attributes><attribute id="colour" name="colour"/></select_attributes></select>
<recipient id="attributes-file" value="{TOLD}"/></alert></alerts>"""


def lines(lab, node, kind=None, file=TOLD):
    """Fields of each: user, sequence, kind, node, resource or attribute, task, code or value, description."""
    told = [line.split("|") for line in lab.sh(node, "cat", file, check=False).splitlines()]
    return [one for one in told if kind in (None, one[2])]


def log(lab, node):
    return lab.sh(node, "sh", "-c", "cat /var/log/relevo/resmgrd.log")


def prepare(lab):
    for node in lab.nodes():
        lab.sh(node, "sh", "-c", f"printf %s '{AGENT}' > /etc/tell; printf '#!/bin/sh\\nsleep 1000\\n' > /etc/hang; chmod 755 /etc/tell /etc/hang; "
                                 f"touch {TOLD} {SAMPLED}; chmod 666 {TOLD} {SAMPLED}")
    for words in (f"create path=/etc/tell id=file; recipient add file value={TOLD}", "create path=/etc/hang id=hanging meta timeout=2s",
                  "create path=/etc/nothing id=missing"):
        for command in words.split("; "):
            lab.sh("nodo1", "pcs", "alert", *command.split())
    lab.sh("nodo1", "cibadmin", "--modify", "--allow-create", "--scope", "alerts", "--xml-text", WITH_ATTRIBUTES)
    if os.path.exists(SAMPLE):
        lab.sh("nodo1", "pcs", "alert", "create", f"path={SAMPLE}", "id=sample")
        lab.sh("nodo1", "pcs", "alert", "recipient", "add", "sample", f"value={SAMPLED}")
    else:
        skip_part(f"{SAMPLE} is missing (package pacemaker)")


def is_tried(lab):
    said = lab.sh("nodo1", "relevo", "alert", "test", "file")
    expect("ran successfully" in said and [one[2:4] + one[7:] for one in lines(lab, "nodo1")] == [["node", "nodo1", "member"]], f"'alert test' runs the alert agent once on the local node: {said}")
    expect(lines(lab, "nodo2") == [], "and nowhere else")


def missing_program(lab):
    def notices(node):
        return lab.sh(node, "crm_mon", "-1").count("alert missing: /etc/nothing does not exist")
    wait_until("the status names the program that is missing, for each host", lambda: notices("nodo3") == 3)
    for node in lab.nodes():
        lab.sh(node, "cp", "/etc/tell", "/etc/nothing")
    wait_until("and no more once it is there", lambda: notices("nodo1") == 0, 30)


def failed_monitor(lab):
    owner = lab.wait_one_owner()
    lab.sh(owner, "ip", "addr", "del", f"{VIP}/16", "dev", "eth0")
    wait_until("the agent receives alerts for the failure and the restart", lambda: {("monitor", "7"), ("start", "0")} <= {(one[5], one[6]) for one in lines(lab, owner, "resource")}, 30)
    told = sorted(lines(lab, owner, "resource"), key=lambda one: int(one[1]))  # the agents run at the same time
    expect(told[0][3:] == [owner, "VIP", "monitor", "7", "not running"], f"the first alert reports the failed monitor and its node: {told}")
    expect({one[0] for one in told} == {"hacluster"}, "the program runs as hacluster")
    expect(all(not lines(lab, node, "resource") for node in lab.nodes() if node != owner), "the other nodes send no resource alert")


def attribute(lab):
    lab.sh("nodo1", "attrd_updater", "-n", "other", "-U", "1", "-N", "nodo2.example.com")
    lab.sh("nodo1", "attrd_updater", "-n", "colour", "-U", "green", "-N", "nodo2.example.com")
    wait_until("the attribute is told", lambda: lines(lab, "nodo2", "attribute"))
    told = [one[3:7] for node in lab.nodes() for one in lines(lab, node, "attribute")]
    expect(told == [["nodo2", "colour", "", "green"]], f"the attribute that was asked for is told, by its node: {told}")


def is_not_repeated(lab):
    """A daemon that ends without a word is started anew."""
    before = {node: lines(lab, node) for node in lab.nodes()}
    pid = lab.pid_of("nodo2", "relevo-resmgrd")
    os.kill(pid, signal.SIGKILL)
    wait_until("it runs again", lambda: lab.pid_of("nodo2", "relevo-resmgrd") not in (None, pid))
    lab.sh("nodo2", "crm_resource", "--wait")
    lab.sh("nodo2", "attrd_updater", "-n", "colour", "-U", "blue")  # what comes first would be there before this
    wait_until("it tells what is new", lambda: len(lines(lab, "nodo2", "attribute")) == 2)
    after = {node: lines(lab, node) for node in lab.nodes()}
    expect([after[node][len(before[node]):] for node in ("nodo1", "nodo3")] == [[], []], "nobody tells of a daemon that was started anew")
    news = after["nodo2"][len(before["nodo2"]):]
    expect(len(news) == 1 and int(news[0][1]) > max(int(one[1]) for one in before["nodo2"]), f"it repeats nothing, and goes on counting: {news}")


def lost_node(lab):
    lab.sh("nodo1", "pcs", "stonith", "create", "power", "fence_relevo_lab")
    lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=true")
    owner = lab.wait_one_owner()
    lab.lab("power-off", owner)
    others = [node for node in lab.nodes() if node != owner]
    new = lab.wait_one_owner(among=others, limit=60)
    for node in others:
        wait_until(f"{node} has seen it go and come back", lambda n=node: [one[7] for one in lines(lab, n, "node") if one[3] == owner][-2:] == ["lost", "member"], 60)
        fence = lines(lab, node, "fencing")
        expect([one[3] for one in fence] == [owner] and fence[0][7].endswith(": OK"), f"{node} tells that {owner} was lost, fenced, and is back: {fence}")
    wait_until("the start is told where it was", lambda: ["VIP", "start", "0"] in [one[4:7] for one in lines(lab, new, "resource")])
    wait_until(f"{owner} tells whom it meets", lambda: {one[3] for one in lines(lab, owner, "node")} >= set(lab.nodes()))
    wait_until("the log reports that a hung alert agent timed out", lambda: "alert hanging: the agent did not finish within 2000 ms" in log(lab, new))
    if os.path.exists(SAMPLE):
        sampled = lab.sh(new, "cat", SAMPLED)
        expect("is now 'lost'" in sampled and "Fencing Operation" in sampled, f"Pacemaker's sample writes what it writes there:\n{sampled}")


def leaves(lab):
    """Its last events are told, too, before its daemon ends."""
    owner = lab.wait_one_owner()
    lab.sh(owner, "relevo", "cluster", "stop")
    new = lab.wait_one_owner(among=[node for node in lab.nodes() if node != owner])
    expect(["VIP", "stop", "0"] in [one[4:7] for one in lines(lab, owner, "resource")], f"{owner} tells that it stops its resource when it leaves")
    wait_until(f"{new} tells that it is gone", lambda: [one[3:] for one in lines(lab, new, "node")][-1] == [owner, "", "", "", "lost"])


def test():
    with Lab(nodes=3, vip=f"{VIP}/16") as lab:
        prepare(lab)
        for scene in (is_tried, missing_program, failed_monitor, attribute, is_not_repeated, lost_node, leaves):
            scene(lab)


main(test)
