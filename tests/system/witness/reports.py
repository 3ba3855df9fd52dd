"""A problem with the witness reaches every report, and no report contains a credential or mentions an arbiter."""
import json
import ssl
import tarfile
import time

from lab_witness import CREDENTIALS
from labkit import expect, main, wait_until
from metrics_client import client_network, fetch, scrape, wait_for_hosts
from witness_cluster import WitnessCluster, witness_cluster

CHECK_INTERVAL = 2
COMMANDS = ["status", "crm_mon -1", "status failover", "membership status", "quorum status", "corosync-quorumtool -s", "history",
            "doctor --only configuration.node-loss"]
MAIL_AGENT = __file__.rpartition("tests/")[0] + "agents/alerts/mail"


def read_reports(cluster: WitnessCluster, token: str) -> dict[str, str]:
    reports = {command: cluster.relevo("nodo1", command, check=False) for command in COMMANDS}
    tls = ssl.create_default_context(cadata=cluster.relevo("nodo1", "host certificate"))
    tls.check_hostname = False
    with client_network(cluster.lab):
        reports["web UI"] = fetch("nodo1", "/relevo/v1/state", 2224, tls=tls, token=token)[1]
    for name, text in reports.items():
        assert text and "rbiter" not in text and cluster.witness.store.secret not in text, f"{name}: {text}"
    return reports


def metrics(cluster: WitnessCluster, *names: str) -> list[float]:
    with client_network(cluster.lab):
        values = scrape("nodo1")
    return [values[f"relevo_{name}"] for name in names]


def doctor(cluster: WitnessCluster) -> str:
    findings = json.loads(cluster.relevo("nodo1", "doctor --json --only cluster.witness", check=False))["findings"]
    return "; ".join(f"{one['status']} {one['evidence']}" for one in findings)


def add_mail_alert(cluster: WitnessCluster) -> None:
    with open(MAIL_AGENT, encoding="utf-8") as file:
        agent = file.read().replace("\n", "\nsendmail() { cat >> /var/tmp/mail; }\n", 1)
    for node in cluster.nodes:
        cluster.path(node, "/etc/mail-alert").write_text(agent)
        cluster.path(node, "/etc/mail-alert").chmod(0o755)
    cluster.relevo("nodo1", "alert create path=/etc/mail-alert id=mail")
    cluster.relevo("nodo1", "alert recipient add mail value=admin@example.com")


def wait_for_mail(cluster: WitnessCluster, text: str, limit: float) -> None:
    wait_until(f"a mail says '{text}'", lambda: text in cluster.lab.sh("nodo1", "cat", "/var/tmp/mail", check=False), limit, 0.2)


def check_ignored_condition(cluster: WitnessCluster, token: str) -> None:
    with cluster.witness.faulty("unconditional"):
        since = time.monotonic()
        wait_for_mail(cluster, "claims are suspended", CHECK_INTERVAL + 3)
        print(f"the alert came after {time.monotonic() - since:.1f} s")
        reports = read_reports(cluster, token)
        for name in ("status", "crm_mon -1", "membership status", "web UI"):
            expect("claims are suspended" in reports[name], f"{name} names the cause")
        for name in ("status failover", "doctor --only configuration.node-loss", "web UI"):
            expect("the witness is not ready" in reports[name], f"{name} says that a failover would not work")
        expect(doctor(cluster).startswith("FAIL"), "the doctor's check fails")
        expect(metrics(cluster, "witness_suspended", "witness_problem", 'resource_takeover_ready{resource="writer"}') == [1, 1, 0],
               "the metrics show the suspension")
        node, peer = cluster.roles()
        cluster.relevo(peer, "drill site --kind fence --yes", check=False)
        expect(cluster.owner() == node and not cluster.reset_nodes(), "a drill does not fence a node")
    record = cluster.witness.report("nodo1")["record"]
    wait_until("the cycles succeed again", lambda: cluster.witness.report("nodo1")["record"] > record, 20, 0.3)
    wait_for_mail(cluster, "the witness problem has ended", 60)  # 12 cycles must succeed if the fault began just before a race
    cluster.witness.wait_until_ready()


def check_credentials(cluster: WitnessCluster) -> None:
    file = cluster.path("nodo2", CREDENTIALS)
    file.chmod(0o644)
    expect("FAIL users other than root" in doctor(cluster), "the doctor finds readable credentials")
    file.chmod(0o600)
    moved = file.rename(file.with_suffix(".moved"))
    expect(CREDENTIALS in doctor(cluster), "the doctor finds missing credentials")
    moved.rename(file)
    cluster.witness.wait_until_ready()
    cluster.relevo("nodo1", "cluster report /var/tmp/report.tar.bz2")
    with tarfile.open(cluster.path("nodo1", "/var/tmp/report.tar.bz2")) as archive:
        text = b"".join(member.read() for member in map(archive.extractfile, archive) if member).decode()
    expect("Witness   ready" in text and cluster.witness.store.secret not in text, "the cluster report has the state of the witness, and no credential")


def check_failovers(cluster: WitnessCluster, token: str) -> None:
    node, peer = cluster.roles()
    since = time.time()
    cluster.lab.lab("power-off", node)
    cluster.wait_for_takeover(node, since)
    with cluster.witness.faulty("down"):
        cluster.lab.lab("power-on", node)
        wait_until("a stale node is not ready to take over", lambda: "still holds" in cluster.relevo(node, "status failover", check=False), 30, 0.5)
    cluster.recover("a power loss", [])
    incidents = cluster.relevo(peer, "history --incidents")
    expect("The drill passed" in cluster.relevo(node, "drill site --kind fence --yes"), "a drill fences a node while the witness is ready")
    cluster.recover("a drill", [peer])
    read_reports(cluster, token)
    expect(incidents.count("\n") == 1 and f"{node}.example.com is lost" in incidents, f"the loss and return of a node are one incident: {incidents}")


def test() -> None:
    with witness_cluster(check_interval=CHECK_INTERVAL) as cluster:
        wait_for_hosts(cluster.lab)
        cluster.relevo("nodo1", "metrics enable")
        add_mail_alert(cluster)
        token = cluster.relevo("nodo1", "token create test --role operating").strip()
        reports = read_reports(cluster, token)
        expect("blocked" not in reports["status failover"] and doctor(cluster).startswith("PASS the last check"), "a healthy witness blocks nothing")
        expect(json.loads(reports["web UI"])["cluster"]["votes"] == 3, "the web UI counts the witness's vote")
        expect(metrics(cluster, "witness_ready", "witness_problem", "tolerated_failures") == [1, 0, 1], "the metrics show a ready witness")
        check_ignored_condition(cluster, token)
        check_credentials(cluster)
        check_failovers(cluster, token)


main(test)
