"""The agent that writes mails: what a mail has in it, and when there is none. A program in PATH takes the place of sendmail."""
import email
import email.policy
import os
import subprocess
import tempfile

from labkit import expect

AGENT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../agents/alerts/mail")
NODE = {"kind": "node", "node": "nodo2", "desc": "lost", "recipient": "ops@example.com", "timestamp_epoch": "1700000000"}
MONITOR = {**NODE, "kind": "resource", "rsc": "web", "task": "monitor", "rc": "0", "target_rc": "0", "desc": "ok"}


def run(facts, sendmail=True, host=None, members="", **options):
    """Exit code, its words, the mail."""
    with tempfile.TemporaryDirectory() as folder:
        if sendmail:
            with open(f"{folder}/sendmail", "w", encoding="ascii") as file:
                file.write(f"#!/bin/sh\ncat > {folder}/sent\n")
            os.chmod(f"{folder}/sendmail", 0o755)
        if host:
            with open(f"{folder}/crm_node", "w", encoding="ascii") as file:
                file.write(f'#!/bin/sh\nif [ "$1" = --name ]; then echo {host}; else echo {members}; fi\n')
            os.chmod(f"{folder}/crm_node", 0o755)
        # Only what it needs besides: the machine may have a sendmail of its own.
        for tool in ("sh", "cat", "env", "sed", "sort", "tr", "date", "uname"):
            os.symlink(f"/usr/bin/{tool}", f"{folder}/{tool}")
        done = subprocess.run([AGENT], capture_output=True, text=True, check=False,
                              env={"PATH": folder, "TZ": "UTC", **{f"CRM_alert_{name}": value for name, value in facts.items()}, **options})
        sent = open(f"{folder}/sent", encoding="utf-8").read() if os.path.exists(f"{folder}/sent") else ""
        return done.returncode, done.stdout + done.stderr, sent


code, said, mail = run(NODE, **{"from": "cluster@example.com"})
MIME = ["MIME-Version: 1.0", "Content-Type: text/plain; charset=UTF-8", "Content-Transfer-Encoding: 8bit"]
head = mail.split("\n\n")[0].splitlines()
expect((code, said) == (0, "") and head == ["To: ops@example.com", "From: cluster@example.com", "Subject: [cluster] node nodo2: lost", *MIME], f"a lost node is in the subject: {head} {said}")
expect("2023-11-14 22:13:20 UTC" in mail and "Node nodo2 has left the cluster" in mail and "desc=" not in mail, "the body describes the event in a sentence")


def senders(facts, members, **options):
    return [host for host in members.split() if run(facts, host=host, members=members, **options)[2]]


JOINED = {**NODE, "node": "nodo1", "desc": "member", "node_sequence": "9"}
expect(senders(NODE, "nodo3 nodo1") == ["nodo1"], "one node reports a lost node")
expect(senders(JOINED, "nodo1 nodo2 nodo3") == ["nodo2"], "one node reports a node that joins")
expect(senders({**JOINED, "node": "nodo2", "node_sequence": "2"}, "nodo1 nodo2 nodo3") == [], "a node that joins does not report the existing members")
expect(senders(NODE, "nodo3 nodo1", all_nodes="true") == ["nodo3", "nodo1"], "with all_nodes=true, every node reports")
expect(senders(JOINED, "nodo1 nodo2", RELEVO_ALERT_TEST="1") == ["nodo1", "nodo2"], "a test message is sent from any node")
expect(run(MONITOR)[2] == "", "a monitor that finds all well sends nothing")
expect("Subject: [cluster] web: monitor on nodo2: not running" in run({**MONITOR, "rc": "7", "desc": "not running"})[2], "one that does not, does")
expect(len(run({**NODE, "desc": "lost\nBcc: all@example.com"})[2].split("\n\n")[0].splitlines()) == 2 + len(MIME), "no value makes a header of its own")
VALUE = "año 日本語 😀 " * 6 + "=?_ 100%"
mail = run({**NODE, "kind": "attribute", "attribute_name": "sala", "attribute_value": VALUE}, **{"from": "Clúster <cluster@example.com>"})[2]
parsed = email.message_from_bytes(mail.encode(), policy=email.policy.default)
expect(all(line.isascii() and len(line) <= 76 for line in mail.split("\n\n")[0].splitlines()), "the header lines are short and ASCII")
expect((parsed["Subject"], parsed["From"]) == (f"[cluster] node nodo2: sala={VALUE}", "Clúster <cluster@example.com>") and VALUE in parsed.get_content(),
       "a mail reader decodes the subject, the sender and the body")
code, said, mail = run({**NODE, "recipient": ""})
expect(code == 1 and "recipient add" in said and not mail, "without a recipient it says what is missing")
code, said, mail = run(NODE, sendmail=False)
expect(code == 1 and "no sendmail" in said, "without sendmail, too")
