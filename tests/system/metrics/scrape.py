"""Checks the metrics of a two-node cluster with promtool, ha_cluster_exporter and Prometheus."""
import json
import os
import signal
import ssl
import tempfile
import urllib.parse
from pathlib import Path
from typing import Any

from labkit import Lab, expect, main, run, wait_until
from metrics_client import (EXPORTER, EXPORTER_PORT, PORT, address_of, background, client_network, exporter_on, fetch, scrape,
                            wait_for_hosts)
from skips import has_program, need_program, skip_part

SHIPPED = Path(__file__).resolve().parents[3] / "packaging/monitoring"
PROMETHEUS_PORT = 9090
SETUP = """
pcs property set stonith-enabled=false
pcs node attribute nodo1.example.com 'site=a "b" \\c'
pcs resource create web ocf:heartbeat:Dummy state=/run/web.state op monitor interval=1s meta migration-threshold=1
pcs constraint location web prefers nodo1.example.com
pcs resource create front ocf:heartbeat:Dummy --group site
pcs resource create back ocf:heartbeat:Dummy --group site
pcs resource create db ocf:heartbeat:Stateful promotable
pcs resource create idle ocf:heartbeat:Dummy clone --disabled
crm_resource --wait
"""


def shell(lab: Lab, script: str, check: bool = True) -> str:
    return str(lab.sh("nodo1", "sh", "-ec", f"exec 2>&1\n{script}", check=check))


def expect_series(node: str, name: str, value: float) -> None:
    wait_until(f"{name} is {value} on {node}", lambda: scrape(node).get(name) == value, 60, 0.2)
    print(f"ok   {name} is {value} on {node}")


def query(expression: str) -> list[Any]:
    status, body = fetch("client", f"/api/v1/query?query={urllib.parse.quote(expression)}", PROMETHEUS_PORT)
    assert status in (0, 200, 503), f"{expression}: {body}"
    return list(json.loads(body)["data"]["result"]) if status == 200 else []


def check_enable(lab: Lab) -> None:
    expect(fetch("nodo1", "/metrics")[0] == 0, "the port is closed by default")
    for listen, error in ((":2224", "Address already in use"), (address_of("nodo1"), "cannot enable metrics on nodo2"), ("a:b", "not a valid")):
        expect(error in shell(lab, f"! relevo metrics enable --listen {listen}"), f"--listen {listen} is refused")
    expect("are disabled" in shell(lab, "relevo metrics status") and fetch("nodo1", "/metrics")[0] == 0, "a refusal changes nothing")
    output = shell(lab, "relevo metrics enable " + " ".join(f"--listen {address_of(node)}" for node in lab.nodes()))
    expect(all(f"listening on {address_of(node)}:{PORT}" in output for node in lab.nodes()), "each host listens on its own address")


def check_failover(lab: Lab) -> None:
    counter = 'relevo_failovers_total{resource="web",cause="resource_failed"}'
    expect_series("nodo2", counter, 0)
    expect_series("nodo2", 'relevo_resource_takeover_ready{resource="web"}', 1)
    shell(lab, "rm /run/web.state")
    expect_series("nodo2", counter, 1)
    for node in lab.nodes():
        expect_series(node, 'relevo_resource_failures_total{resource="web"}', 1)
    expect_series("nodo2", 'relevo_failover_seconds_count{cause="resource_failed"}', 1)
    expect_series("nodo2", 'relevo_resource_active_here{resource="web"}', 1)
    expect_series("nodo1", 'relevo_resource_active_here{resource="web"}', 0)
    expect_series("nodo2", 'relevo_resource_takeover_ready{resource="web"}', 0)
    shell(lab, "crm_resource --wait")


def check_format(lab: Lab) -> None:
    done = run("promtool", "check", "metrics", input=fetch("nodo1", "/metrics")[1], check=False)
    objections = {line.split()[0] for line in (done.stdout + done.stderr).splitlines() if line}
    expect(objections == {"ha_cluster_pacemaker_fail_count", "ha_cluster_pacemaker_config_last_change"}, f"promtool objects only to {objections}")
    if not has_program(EXPORTER, "prometheus-hacluster-exporter"):
        return
    differences: set[tuple[str, float]] = set()

    def agree() -> bool:
        nonlocal differences
        ours, theirs = ({item for item in scrape("nodo1", port).items() if item[0].startswith("ha_cluster_") and "duration" not in item[0]}
                        for port in (PORT, EXPORTER_PORT))
        # The exporter also reports on collectors that have nothing to read.
        theirs = {item for item in theirs if 'collector="drbd"' not in item[0] and (lab.disks or 'collector="sbd"' not in item[0])}
        # The exporter 1.3 finds no rings in the output of corosync-cfgtool 3.1.
        differences = (theirs - ours) | {item for item in ours - theirs if not item[0].startswith("ha_cluster_corosync_rings{")}
        return len(ours) > 60 and not differences
    with exporter_on(lab, "nodo1"):
        try:
            wait_until("the shared series equal those of the exporter", agree, 30, 0.5)
        finally:
            print("differences from the exporter:", sorted(differences))


def check_sbd_faults(lab: Lab) -> None:
    for verb, status in (("disk-hang", "unhealthy"), ("disk-repair", "healthy")):
        lab.lab(verb, "nodo1", "1")
        expect_series("nodo1", f'ha_cluster_sbd_devices{{device="/dev/lab-disk1",status="{status}"}}', 1)


def check_dashboard_and_split(lab: Lab) -> None:
    cluster = wait_until("Prometheus has scraped", lambda: query("relevo_up"), 90, 0.5)[0]["metric"]["cluster"]
    panels = {panel["title"]: panel["targets"][0]["expr"].replace("$cluster", cluster)
              for panel in json.loads((SHIPPED / "relevo.dashboard.json").read_text())["panels"]}
    for title, expression in panels.items():
        wait_until(f"the panel '{title}' has data", lambda: query(expression), 30, 0.5)
    shell(lab, "pcs resource cleanup; crm_resource --wait")
    wait_until("the verdict is 'Healthy'", lambda: query(f"({panels['Verdict']}) == 0"), 60, 0.5)
    wait_until("no critical alert is pending", lambda: not query('ALERTS{severity="critical"}'), 30, 0.5)
    lab.lab("partition", "1:2")
    firing = 'ALERTS{alertname="RelevoResourceDuplicated",alertstate="firing"}'
    wait_until("the split fires the duplicate alert", lambda: {alert["metric"]["resource"] for alert in query(firing)} == {"web", "front", "back", "db"}, 90, 0.5)
    expect(query(f"({panels['Verdict']}) == 4"), "a split fires the duplicate alert, and the dashboard shows it")
    expect_series("nodo1", 'relevo_link_up{peer="nodo2.example.com",link="0"}', 0)
    lab.lab("heal")
    wait_until("the alert clears", lambda: not query(firing), 60, 0.5)


def check_stall(lab: Lab) -> None:
    daemon = lab.pid_of("nodo2", "relevo-membershipd")
    os.kill(daemon, signal.SIGSTOP)
    try:
        wait_until("the daemon counts as hung", lambda: fetch("nodo2", "/health/live")[0] == 503)
    finally:
        os.kill(daemon, signal.SIGCONT)
    wait_until("the stall is reported", lambda: scrape("nodo2").get("relevo_stall_max_seconds", 0) > 0.2, 30, 0.2)


def check_drift(lab: Lab) -> None:
    shell(lab, "relevo export > /run/cluster.yml; pcs resource meta web migration-threshold=3; relevo apply /run/cluster.yml --yes")
    expect_series("nodo2", "relevo_config_drift", 0)
    shell(lab, "pcs resource meta web migration-threshold=2")
    expect_series("nodo2", "relevo_config_drift", 1)


def check_fence_counter(lab: Lab) -> None:
    counter = 'relevo_fence_attempts_total{target="nodo2.example.com",result="success"}'
    shell(lab, "relevo metrics enable; pcs stonith create power fence_relevo_lab; crm_resource --wait")
    expect_series("nodo1", counter, 0)
    shell(lab, "pcs stonith fence nodo2.example.com --off")
    expect_series("nodo1", counter, 1)
    expect("nodo2.example.com did not confirm" in shell(lab, "relevo metrics disable"), "a host that is down causes only a warning")


def check_stopped_cluster(lab: Lab) -> None:
    lab.sh("nodo2", "pcs", "cluster", "stop", "--force")
    values = scrape("nodo2")
    names = {name.partition("{")[0] for name in values if not name.startswith("ha_cluster_scrape_")}
    expect(values["relevo_up"] == 0 and names == {"relevo_up", "relevo_build_info", "relevo_restart_needed", "relevo_certificate_expiry_timestamp_seconds"},
           "a stopped cluster gives relevo_up 0 and no stale series")


def check_tls_and_token(lab: Lab) -> None:
    token = lab.sh("nodo1", "relevo", "token", "create", "prometheus", "--role", "viewer").strip()
    shell(lab, "relevo metrics enable --tls --token")
    tls = ssl.create_default_context(cadata=lab.sh("nodo1", "relevo", "host", "certificate"))
    tls.check_hostname = False
    expect(fetch("nodo1", "/metrics")[0] == 0, "--tls ends plain HTTP")
    expect([fetch("nodo2", "/metrics", tls=tls, token=text)[0] for text in ("", "wrong", token)] == [401, 401, 200], "--token requires a valid token")
    wait_until("a health check needs no token", lambda: fetch("nodo1", "/health/live", tls=tls)[0] == 200)
    shell(lab, "relevo token revoke prometheus")
    expect(fetch("nodo1", "/metrics", tls=tls, token=token)[0] == 401, "a revoked token is refused")
    shell(lab, "relevo metrics disable")
    expect(all(fetch(node, "/health/live", tls=tls)[0] == 0 for node in lab.nodes()), "disable closes the port on all hosts")


def test() -> None:
    need_program("prometheus", "prometheus")
    need_program("/usr/lib/ocf/resource.d/heartbeat/Stateful", "resource-agents")
    has_disks = all(os.access(device, os.W_OK) for device in ("/dev/fuse", "/dev/loop-control"))
    if not has_disks:
        skip_part("the SBD series need /dev/fuse and /dev/loop-control")
    with Lab(nodes=2, disks=int(has_disks)) as lab, client_network(lab), tempfile.TemporaryDirectory() as directory:
        config = Path(directory, "prometheus.yml")
        config.write_text(json.dumps({
            "global": {"scrape_interval": "2s", "evaluation_interval": "1s"}, "rule_files": [str(SHIPPED / "relevo.rules.yml")],
            "scrape_configs": [{"job_name": "relevo", "static_configs": [{"targets": [f"{address_of(node)}:{PORT}" for node in lab.nodes()]}]}]}))
        with background("prometheus", f"--config.file={config}", f"--storage.tsdb.path={directory}", f"--web.listen-address=127.0.0.1:{PROMETHEUS_PORT}"):
            shell(lab, SETUP)
            if has_disks:
                shell(lab, "sbd -d /dev/lab-disk1 create; mkdir -p /etc/default; echo SBD_DEVICE=/dev/lab-disk1 > /etc/default/sbd")
            wait_for_hosts(lab)
            check_enable(lab)
            check_failover(lab)
            check_format(lab)
            check_dashboard_and_split(lab)
        if has_disks:
            check_sbd_faults(lab)
        check_drift(lab)
        check_stall(lab)
        check_stopped_cluster(lab)
        check_tls_and_token(lab)
        check_fence_counter(lab)


if __name__ == "__main__":
    main(test)
