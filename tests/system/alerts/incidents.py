"""`relevo alert add`: when the DC loses power, each receiver gets one message, and one more when the node is back.

The receivers are unreliable. sendmail is slow, one webhook refuses its first message, and another one never answers.
"""
import json
from typing import Any

from labkit import RELEVO, VIP, Lab, expect, main, run, wait_until

SERVER, TOKEN = "http://172.31.0.1:8080", "T0KEN-4f9c1e"
RECEIVER = """import http.server, json, time
refused = []
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        name = self.path.split("/")[1]
        if name == "hanging":
            time.sleep(1000)
        if name == "chat" and not refused and "Test message" not in body:
            refused.append(body)
            return self.send_error(503, self.path)
        with open("/var/tmp/received", "a") as file:
            file.write(json.dumps([name, body]) + "\\n")
        self.send_response(204)
        self.end_headers()
server = http.server.ThreadingHTTPServer(("172.31.0.1", 8080), Receiver)
open("/var/tmp/received", "w").close()
server.serve_forever()
"""
SENDMAIL = f"""#!/bin/sh
sleep 3
{{ echo "User: $(id -un)"; cat; }} | curl --silent --show-error --noproxy '*' --data-binary @- {SERVER}/mail
"""
AGENT = '#!/bin/sh\necho "$CRM_alert_kind $CRM_alert_desc" >> /var/tmp/events\n'


def shell(lab: Lab, node: str, script: str, text: str = "", succeeds: bool = True) -> str:
    """Runs a script with `text` as its input, and returns both of its outputs."""
    done = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-ec", script, input=text, check=False)
    assert (done.returncode == 0) == succeeds, f"{script}: exit {done.returncode}\n{done.stdout}{done.stderr}"
    return str(done.stdout + done.stderr)


def received(lab: Lab, name: str) -> list[str]:
    """Returns the bodies that a receiver has accepted, without the test messages."""
    rows = [json.loads(line) for line in lab.sh("client", "cat", "/var/tmp/received").splitlines()]
    return [body for receiver, body in rows if receiver == name and "Test message" not in body]


def wait_for_messages(lab: Lab, count: int) -> tuple[dict[str, Any], str]:
    """Returns the last message of the webhook and the last mail."""
    wait_until(f"each receiver has {count} messages", lambda: min(len(received(lab, name)) for name in ("chat", "mail")) >= count, 120, 0.5)
    posts, mails = received(lab, "chat"), received(lab, "mail")
    expect(len(posts) == len(mails) == count, f"each receiver has exactly {count} messages:\n{mails[-1]}")
    return json.loads(posts[-1]), mails[-1]


def add_alerts(lab: Lab) -> None:
    shell(lab, "client", "cat > /var/tmp/receiver.py; setsid -f /usr/bin/python3 /var/tmp/receiver.py >/dev/null 2>&1 </dev/null", RECEIVER)
    wait_until("the receiver listens", lambda: "received" in lab.sh("client", "ls", "/var/tmp"))
    shell(lab, "nodo1", 'while path=$(command -v sendmail) && [ -x "$path" ]; do mount --bind /dev/null "$path"; hash -r; done')
    refusal = shell(lab, "nodo1", "relevo alert add --mail ops@example.com", succeeds=False)
    expect("sendmail is not installed" in refusal, "a missing sendmail is an error")
    for node in lab.nodes():
        shell(lab, node, "mount -t tmpfs -o mode=755 none /usr/local/sbin; cd /usr/local/sbin; cat > sendmail; chmod 755 sendmail", SENDMAIL)
        shell(lab, node, "cat > /etc/agent; chmod 755 /etc/agent; install -m 666 /dev/null /var/tmp/events", AGENT)
    for words in (f"--webhook ftp://host/{TOKEN}", f"{SERVER}/{TOKEN}", "--mail 'a@b\nBcc: c@d'", ""):
        expect(TOKEN not in shell(lab, "nodo1", f"relevo alert add {words}", succeeds=False), f"'alert add {words}' is refused")
    add = f"relevo alert add --webhook {SERVER}/hanging; relevo alert add --mail ops@example.com; relevo alert add --webhook - id=chat"
    shell(lab, "nodo1", f"relevo alert create id=agent path=/etc/agent; {add}", f"{SERVER}/chat/{TOKEN}\n")
    expect(shell(lab, "nodo2", add, f"{SERVER}/chat/{TOKEN}\n").count("already reports") == 3, "the same commands change nothing")
    shell(lab, "nodo1", "relevo export > /var/tmp/all.yml; relevo alert remove chat mail; relevo apply --yes /var/tmp/all.yml")
    expect("accepted a test message" in shell(lab, "nodo2", "relevo alert test chat"), "an alert works after an export and an apply")


def lose_dc(lab: Lab) -> None:
    dc = shell(lab, "nodo1", "crmadmin --dc_lookup --quiet").strip()
    lost = dc.split(".")[0]
    survivor = next(node for node in lab.nodes() if node != lost)
    # These planned moves must give no message.
    for target in (survivor, lost):
        lab.sh(lost, "relevo", "constraint", "location", "add", "planned", "VIP", f"{target}.example.com", "INFINITY", "--wait")
        lab.wait_owner(target)
    wait_until("the other node has the notifier's state", lambda: len(lab.sh(survivor, "ls", "/var/lib/relevo/notifier", check=False).split()) == 3)

    lab.lab("power-off", lost)
    post, mail = wait_for_messages(lab, 1)
    expect((post["kind"], post["state"], post["nodes"], post["resources"]) == ("incident", "open", [dc], ["VIP"]), f"the fields name the incident: {post}")
    for text in (post["text"], mail):
        expect(all(part in text for part in (f"node {dc} is lost", "Downtime: ", "Next step: ")) and post["downtime_ms"] > 0,
               "the text has the fault, the downtime and the next step")
    expect(mail.startswith("User: hacluster\nTo: ops@example.com\n"), "sendmail runs without root privileges")
    expect(post["id"] in lab.sh(survivor, "relevo", "history", "--incidents"), "the message has the ID of the incident")
    events = lab.sh(survivor, "cat", "/var/tmp/events")
    expect(all(part in events for part in ("node lost", "fencing Operation", "resource ok")), "the alert agent still gets every event")
    expect("alert chat: the webhook answered with HTTP status 503" in lab.sh(survivor, "cat", "/var/log/relevo/resmgrd.log"), "the log has the failed delivery")

    lab.lab("power-on", lost)
    end, mail = wait_for_messages(lab, 2)
    expect((end["state"], end["id"]) == ("ended", post["id"]) and f"Node {dc} is online again" in mail, "the last message ends the incident")
    wait_until("the status names the webhook that hangs", lambda: "alert webhook: the request to the webhook failed" in lab.sh(lost, "relevo", "status", check=False), 90, 0.5)
    shown = shell(lab, survivor, "relevo cibadmin -Q; relevo export; relevo config; relevo history --json -n 999; cat /proc/[0-9]*/cmdline 2>/dev/null || true; "
                                 "find /var/lib/relevo /var/log/relevo /run/relevo -type f -exec cat {} + | tr -cd '[:print:]' ")
    expect(TOKEN not in shown, "the URL is in no output, file or command line")
    lab.sh(survivor, "relevo", "alert", "remove", "webhook", "chat", "mail")
    wait_until("the state and the warning go with the alerts",
               lambda: not any(lab.sh(node, "ls", "/var/lib/relevo/notifier") or "cannot send alerts" in lab.sh(node, "relevo", "status", check=False)
                               for node in lab.nodes()), 60, 0.5)
    expect(len(received(lab, "chat")) == len(received(lab, "mail")) == 2, "no further message was sent")


def test() -> None:
    with Lab(nodes=2, vip=f"{VIP}/16") as lab:
        shell(lab, "nodo1", "relevo stonith create power fence_relevo_lab; relevo property set stonith-action=off stonith-enabled=true")
        add_alerts(lab)
        lose_dc(lab)


main(test)
