"""Structured logs with a real systemd-journald: fields, incidents, the catalog, a blocked journal and the JSON format."""
import json
import sys
from pathlib import Path

from labkit import VIP, Lab, expect, main, run, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

CATALOG_GENERATOR = Path(__file__).resolve().parents[3] / "packaging/systemd/journal_catalog.py"


def entries(lab: Lab, node: str, *matches: str) -> list[dict[str, str]]:
    return [json.loads(line) for line in lab.sh(node, "journalctl", "-q", "-o", "json", *matches, check=False).splitlines()]


def check_blocked_journal(lab: Lab) -> None:
    shell(lab, "nodo2", "systemctl kill --kill-who=main -s STOP systemd-journald")
    shell(lab, "nodo2", "pcs resource create late ocf:heartbeat:Dummy fake=hunter2 clone --wait=60")
    shell(lab, "nodo2", "systemctl kill --kill-who=main -s CONT systemd-journald")
    wait_until("the starts that happened while the journal was stopped",
               lambda: len(entries(lab, "nodo2", "RELEVO_RESOURCE=late", "RELEVO_EVENT=resource_started")) == 3)
    wait_until("a change by root", lambda: entries(lab, "nodo2", "RELEVO_EVENT=configuration_changed", "RELEVO_USER=root"))
    expect("hunter2" not in str(entries(lab, "nodo2")), "the journal has no parameter value")


def check_incident(lab: Lab) -> None:
    lost = lab.wait_one_owner()
    survivors = [node for node in lab.nodes() if node != lost]
    lab.lab("power-off", lost)
    owner = lab.wait_one_owner(among=survivors)
    match = "RELEVO_INCIDENT=" + wait_until("the loss", lambda: entries(lab, owner, "RELEVO_EVENT=node_lost"))[-1]["RELEVO_INCIDENT"]
    for node in survivors:
        start = wait_until("the start", lambda: entries(lab, node, match, "RELEVO_EVENT=resource_started"))[0]
        steps = [(one["RELEVO_EVENT"], one.get("RELEVO_NODE", "").split(".")[0], one["PRIORITY"])
                 for one in entries(lab, node, match) if not one["RELEVO_EVENT"].startswith("plan_")]
        expect(steps == [("node_lost", lost, "4"), ("resource_started", owner, "5")], f"{node} has one failover: {steps}")
        expect((start["RELEVO_RESOURCE"], start["RELEVO_ACTION"], start["RELEVO_RC"]) == ("VIP", "start", "0")
               and start["RELEVO_DURATION_MS"].isdigit() and start["RELEVO_CLUSTER"], "the start has its fields")
        expect([one["MESSAGE"] for one in entries(lab, node, "-u", "relevo-resmgrd")].count(start["MESSAGE"]) == 1,
               "the unit has one entry for the start")
    shell(lab, owner, "mount -t tmpfs tmpfs /usr/lib/systemd/catalog")
    write_file(lab, owner, "/usr/lib/systemd/catalog/relevo.catalog", run(sys.executable, CATALOG_GENERATOR, "/dev/stdout").stdout)
    expect("The start operation of VIP succeeded" in shell(lab, owner, f"journalctl --update-catalog; journalctl -x {match}"),
           "journalctl -x shows the catalog text")


def check_json_format(lab: Lab) -> None:
    def records(daemon: str) -> list[dict[str, str]]:
        return [json.loads(line) for line in lab.sh("nodo1", "cat", f"/var/log/relevo/{daemon}.log").splitlines() if line.startswith("{")]

    def toggle() -> list[dict[str, str]]:
        shell(lab, "nodo1", "pcs resource restart VIP")
        return [one for one in records("resmgrd") if one.get("RELEVO_EVENT") == "resource_started"]

    shell(lab, "nodo1", r"sed -i 's/^logging {/&\n    format: json/' /etc/relevo/cluster.conf; corosync-cfgtool -R")
    start = wait_until("an event in JSON after a reload", toggle)[0]
    expect(start["RELEVO_RESOURCE"] == "VIP" and len(start["MESSAGE_ID"]) == 32 and start["TIMESTAMP"].endswith("Z"),
           "the JSON log has the fields of the journal")
    shell(lab, "nodo1", "corosync-cfgtool -L")
    wait_until("a JSON line from the membership daemon", lambda: records("membershipd"))


def test() -> None:
    need_program("journalctl", "systemd")
    with Lab(vip=f"{VIP}/16", systemd=True) as lab:
        wait_idle(lab, "nodo1")
        check_blocked_journal(lab)
        check_incident(lab)
    with Lab(nodes=1, vip=f"{VIP}/16") as lab:
        check_json_format(lab)


main(test)
