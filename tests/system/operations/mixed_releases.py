"""Uses ACLs, apply, doctor, drill, tokens, metrics and reports while the DC runs the previous release, and after its upgrade."""
import json
import os

from labkit import BIN, expect, main, wait_until
from operations_lab import OperationsLab, full_name
from releases import Programs

OLD = "nodo3"
OLD_NAME = full_name(OLD)
AS_ALICE = "setpriv --reuid alice --regid alice --init-groups"
GOOD = f"""relevo: 1
constraints:
  home: {{location: web, node: {OLD_NAME}, score: 500}}
resources:
  web: {{agent: "ocf:pacemaker:Dummy", params: {{state: /run/web.active, fake: classified}}, monitor: 10s}}
"""
BROKEN = GOOD + '  broken: {agent: "ocf:pacemaker:Dummy", params: {state: /missing/state}}\n'


def restart_hostd(lab: OperationsLab, programs: str) -> None:
    def runs_expected_program() -> bool:
        try:
            return os.path.samefile(f"/proc/{lab.pid_of(OLD, 'relevo-hostd')}/exe", f"{programs}/relevo-hostd")
        except OSError:
            return False

    lab.script(OLD, "systemctl restart relevo-hostd")
    wait_until("relevo-hostd has restarted", lambda: runs_expected_program() and lab.api_status(OLD, "about") == 200)


def set_up(lab: OperationsLab, previous: str) -> None:
    wait_until("relevo-hostd answers", lambda: lab.api_status(OLD, "about") == 200)
    # The lab starts relevo-hostd from the build directory. This mount is visible only on one lab host.
    lab.script(OLD, f"mount --bind {previous} {BIN}")
    restart_hostd(lab, previous)
    lab.create_cluster(*lab.nodes())
    for node in ("nodo1", "nodo2"):
        lab.script(node, "pcs cluster stop; pcs cluster start")
        lab.wait_for_members(*lab.nodes())
    expect(OLD_NAME in lab.script("nodo1", "crmadmin --dc_lookup"), "the DC runs the previous release")


def check_apply(lab: OperationsLab) -> None:
    status, _ = lab.attempt("nodo1", "timeout 30 relevo apply - --rollback-after 10m", GOOD)
    expect(status == 0, "the cluster keeps a change as soon as its resources have started")
    expect(lab.has_file(OLD, "/run/web.active"), "an applied resource starts on the previous release")
    lab.script(OLD, "crm_verify -L; pcs config; pcs resource meta web priority=1")
    status, output = lab.attempt("nodo1", "crm_resource --wait; relevo apply - --check", GOOD)
    expect(status == 2 and f"root@{OLD_NAME}" in output, "the drift check names a change that the previous release made")
    lab.script(OLD, "pcs property set batch-limit=7")
    before = lab.script("nodo1", "crm_resource --wait; relevo export")
    expect('batch-limit: "7"' in before, "the previous release does not write a property into the records of 'relevo apply'")
    status, output = lab.attempt("nodo1", "relevo apply - --force --yes --rollback-after 1s", BROKEN)
    expect(status == 1 and "rolled back" in output, "a failed change is rolled back")
    expect(lab.script("nodo1", "relevo export") == before, "the rollback restores the configuration")
    wait_until("the previous release has the restored configuration", lambda: "broken" not in lab.script(OLD, "pcs resource config"))
    wait_until("the rollback has cleared the failures", lambda: not lab.has_failures())


def check_acls(lab: OperationsLab) -> None:
    for node in lab.nodes():
        lab.script(node, "useradd -M -G haclient alice")
    lab.script(OLD, """pcs acl role create operator read xpath /cib write id web deny xpath "//nvpair[@name='fake']"
                       pcs acl user create alice operator; pcs acl enable""")
    lab.script("nodo1", "crm_resource --wait")
    for node in ("nodo1", OLD):
        expect_enforced_acls(lab, node)
    lab.script("nodo1", f"{AS_ALICE} pcs resource meta web priority=2")
    wait_until("the previous release applies the change of an ACL user", lambda: "priority=2" in lab.script(OLD, "pcs resource config web"))
    expect(len({lab.script(node, "crm_resource --wait; cibadmin -Q -o configuration") for node in lab.nodes()}) == 1, "all nodes have the same configuration")
    expect("classified" in lab.script(OLD, "pcs resource config web"), "the change keeps the hidden parameter")


def expect_enforced_acls(lab: OperationsLab, node: str) -> None:
    expect("classified" not in lab.script(node, f"{AS_ALICE} cibadmin -Q"), f"{node} hides a denied value")
    expect(lab.attempt(node, f"{AS_ALICE} crm_attribute -n batch-limit -v 9")[0] == 4, f"{node} refuses a denied change")


def check_doctor_and_drill(lab: OperationsLab) -> None:
    findings = json.loads(lab.attempt("nodo1", "relevo doctor --json")[1])["findings"]
    failures = [(one["id"], one["host"]) for one in findings if one["status"] == "FAIL"]
    expect(not failures, f"doctor finds no failure on a host of either release {failures or ''}")
    expect("The drill passed" in lab.script("nodo1", "crm_resource --wait; relevo drill web --yes"), "a drill passes")


def check_report(lab: OperationsLab) -> None:
    files = lab.script("nodo1", "relevo report mixed; tar -tf mixed.tar.bz2")
    expect(all(f"hosts/{full_name(node)}/cib.xml" in files for node in ("nodo2", OLD)), "the report has the other hosts of both releases")


def check_tokens_and_metrics(lab: OperationsLab, token: str) -> None:
    expect([lab.api_status(node, "state", token) for node in lab.nodes()] == [200] * 3, "all hosts accept a token")
    lab.script("nodo1", "relevo metrics enable --token")
    expect([lab.metrics_status(node, token=token) for node in lab.nodes()] == [200] * 3, "all hosts serve metrics")
    lab.script("nodo1", f"pcs resource meta web relevo-drain=100ms; pcs resource move-with-constraint web {full_name('nodo2')} --wait=60")
    wait_until("the health check passes after a move from the previous release", lambda: lab.metrics_status("nodo2", "/health/resource/web") == 200)
    lab.script("nodo1", "pcs resource clear web --wait=60")
    expect(lab.metrics_status("nodo2", "/health/resource/web") == 503, "the health check fails after a move to the previous release")


def check_upgrade(lab: OperationsLab, kept: str, revoked: str) -> None:
    lab.script(OLD, f"pcs cluster stop; umount --lazy {BIN}")
    restart_hostd(lab, BIN)
    lab.script(OLD, "pcs cluster start")
    lab.wait_for_members(*lab.nodes())
    wait_until("the upgraded host serves metrics", lambda: lab.metrics_status(OLD, token=kept) == 200)
    expect([lab.api_status(OLD, "state", token) for token in (kept, revoked)] == [200, 401], "the upgraded host accepts only the valid token")
    expect_enforced_acls(lab, OLD)
    expect("The drill passed" in lab.script("nodo1", "crm_resource --wait; relevo drill web --yes"), "a drill passes after the upgrade")


def test() -> None:
    with Programs() as previous, OperationsLab(3) as lab:
        set_up(lab, f"{previous.top}/bin")
        check_apply(lab)
        check_doctor_and_drill(lab)
        kept, revoked = lab.create_token("kept"), lab.create_token("revoked")
        lab.script("nodo2", "relevo token revoke revoked")
        check_tokens_and_metrics(lab, kept)
        check_acls(lab)
        check_report(lab)
        check_upgrade(lab, kept, revoked)


main(test)
