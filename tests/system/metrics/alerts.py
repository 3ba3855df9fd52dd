"""Prometheus watches the procedure of docs/guide/maintenance.md on two and on three nodes, and then real faults."""
import contextlib
import json
import os
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from labkit import Lab, expect, main, wait_until
from metrics_client import PORT, address_of, background, client_network, wait_for_hosts
from scrape import PROMETHEUS_PORT, SHIPPED, query, shell
from skips import need_program, skip_part

NODE1 = "nodo1.example.com"
SETUP = f"""
for node in $(crm_node --partition); do
  pcs stonith create fence-$node fence_relevo_lab pcmk_host_list=$node
  pcs constraint location fence-$node avoids $node
done
pcs property set stonith-enabled=true
pcs resource create web ocf:heartbeat:Dummy state=/run/web.state op monitor interval=1s
pcs constraint location web prefers {NODE1}=100
pcs resource create db ocf:heartbeat:Stateful promotable
relevo metrics enable
crm_resource --wait
"""
# The longest delay of a rule, apart from those of ten minutes or a day.
RULE_DELAY_SECONDS = 60


@contextlib.contextmanager
def prometheus(lab: Lab) -> Iterator[None]:
    """Runs Prometheus with the shipped rules. The targets have a label `cluster`, which displaces Relevo's own."""
    targets = {"targets": [f"{address_of(node)}:{PORT}" for node in lab.nodes()], "labels": {"cluster": "production"}}
    with tempfile.TemporaryDirectory() as directory:
        config = Path(directory, "prometheus.yml")
        config.write_text(json.dumps({
            "global": {"scrape_interval": "3s", "evaluation_interval": "3s"}, "rule_files": [str(SHIPPED / "relevo.rules.yml")],
            "scrape_configs": [{"job_name": "relevo", "static_configs": [targets]}]}))
        with background("prometheus", f"--config.file={config}", f"--storage.tsdb.path={directory}", f"--web.listen-address=127.0.0.1:{PROMETHEUS_PORT}"):
            wait_until("Prometheus scrapes all nodes", lambda: len(query("relevo_up == 1")) == lab.count, 90, 1)
            yield


def alerts(selector: str) -> set[str]:
    return {" ".join(filter(None, (alert["metric"].get(label) for label in ("alertname", "resource", "node")))) for alert in query(selector)}


def expect_silence(step: str, series: str) -> None:
    """Waits until Prometheus has seen the step, and until no rule for planned work is even pending."""
    wait_until(f"Prometheus sees {step}", lambda: query(series), 60, 1)
    time.sleep(6)  # two evaluations
    # A busy test host can stall a daemon. The three other rules wait for a day.
    watched = 'alertname!~"RelevoDaemonStalled|RelevoLongMaintenance|RelevoStandbyNodeOffline|RelevoFencingDisabled"'
    try:
        wait_until(f"no alert is pending during {step}", lambda: not query(f"ALERTS{{{watched}}}"), RULE_DELAY_SECONDS, 1)
    finally:
        fired = alerts(f'last_over_time(ALERTS{{{watched},alertstate="firing"}}[1h])')
        expect(not fired, f"no alert has fired up to {step}: {sorted(fired)}")


def expect_alert(alert: str) -> None:
    wait_until(f"{alert} fires", lambda: alert in alerts('ALERTS{alertstate="firing"}'), 2 * RULE_DELAY_SECONDS, 1)
    print(f"ok   {alert} fires")


def check_patch_and_reboot(lab: Lab) -> None:
    lab.sh("nodo2", "pcs", "node", "standby", NODE1, "--wait")
    expect_silence("the standby", "relevo_node_standby == 1")
    lab.sh("nodo1", "pcs", "cluster", "stop")
    expect_silence("the cluster stop", "relevo_up == 0")
    lab.lab("power-off", "nodo1")
    expect_silence("the reboot", "up == 0")
    lab.lab("power-on", "nodo1")
    wait_until("the node is online again", lambda: len(query(f'relevo_node_online{{node="{NODE1}"}} == 1')) == lab.count, 120, 1)
    shell(lab, f"pcs node unstandby {NODE1} --wait")
    expect_silence("the end of the standby", "max(relevo_node_standby) == 0")


def check_maintenance_mode(lab: Lab) -> None:
    for before, after in (("resource unmanage web --monitor", "resource manage web --monitor"),
                          (f"node maintenance {NODE1}", f"node unmaintenance {NODE1}"),
                          ("property set maintenance-mode=true", "property set maintenance-mode=false")):
        shell(lab, f"pcs {before}; crm_resource --wait; mv /run/web.state /run/web.stopped")
        expect_silence(f"'pcs {before}'", 'relevo_resource_maintenance{resource="web"} == 1')
        shell(lab, f"mv /run/web.stopped /run/web.state; pcs {after}; crm_resource --wait")
        wait_until("the maintenance has ended", lambda: query("max(relevo_resource_maintenance) == 0"), 60, 1)


def check_faults_during_standby(lab: Lab) -> None:
    shell(lab, "pcs node standby nodo2.example.com --wait")
    for count in range(1, 5):
        wait_until("web runs", lambda: "removed" in shell(lab, "rm -v /run/web.state", check=False), 60, 0.5)
        wait_until(f"failure {count} is counted", lambda: query(f'max(relevo_resource_failures_total{{resource="web"}}) == {count}'), 60, 1)
    expect_alert("RelevoResourceCrashLoop web")
    shell(lab, "pcs resource update web state=/missing/web.state")
    expect_alert("RelevoResourceDown web")


def check_lost_disk() -> None:
    with Lab(nodes=3, watchdog=1, disks=1) as lab, client_network(lab):
        wait_for_hosts(lab)
        shell(lab, "sbd -d /dev/lab-disk1 create; pcs stonith sbd enable device=/dev/lab-disk1; pcs property set stonith-enabled=true; relevo metrics enable")
        with prometheus(lab):
            wait_until("all nodes can use the disk", lambda: len(query("relevo_sbd_disks_lost == 0")) == lab.count, 60, 1)
            lab.lab("disk-fail", "nodo1", "1")
            expect_alert(f"RelevoSbdDiskLost {NODE1}")
            lab.lab("disk-repair", "nodo1", "1")
            wait_until("the alert clears", lambda: not query('ALERTS{alertname="RelevoSbdDiskLost"}'), 60, 1)


def test() -> None:
    need_program("prometheus", "prometheus")
    need_program("/usr/lib/ocf/resource.d/heartbeat/Stateful", "resource-agents")
    for nodes in (2, 3):
        with Lab(nodes=nodes) as lab, client_network(lab):
            wait_for_hosts(lab)
            shell(lab, SETUP)
            with prometheus(lab):
                check_patch_and_reboot(lab)
                check_maintenance_mode(lab)
                if nodes == 2:
                    check_faults_during_standby(lab)
    if all(os.access(device, os.W_OK) for device in ("/dev/fuse", "/dev/loop-control")):
        check_lost_disk()
    else:
        skip_part("the SBD alert needs /dev/fuse and /dev/loop-control")


if __name__ == "__main__":
    main(test)
