#!/usr/bin/env python3
"""Tests trial starts and the readiness that rests on them. Usage: trial.py evidence|limits|findings|renewal

tests/guests/trial_isolation.py tests the isolation, because a lab host does not confine root.
"""
import sys
from concurrent.futures import ThreadPoolExecutor

from labkit import BIN, VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import is_active, shell, unit_property, wait_idle, write_file
from trial_lab import ACTIVE, NODES, STANDBY, findings, on_both, pair, readiness, trial, wait_readiness

# Locks the file as apt does.
HOLD_LOCK = """import fcntl, signal, subprocess
lock = open("/var/lib/dpkg/lock-frontend", "w")
fcntl.lockf(lock, fcntl.LOCK_EX)
subprocess.run(["systemd-notify", "--ready"], check=True)
signal.pause()
"""


def add_unit(lab: Lab, name: str, preparation: str = "true", program: str = "/bin/sleep infinity") -> None:
    """Creates a plain resource that has run only on the active node."""
    for node in NODES:
        write_file(lab, node, f"/etc/systemd/system/{name}.service", f"[Service]\nExecStartPre=/bin/sh -ec '{preparation}'\nExecStart={program}\n")
    shell(lab, ACTIVE, f"""relevo resource create {name} systemd:{name} --disabled
        relevo constraint location {name} prefers {ACTIVE}.example.com=50; relevo resource enable {name} --wait""")


def run_periodic_checks(lab: Lab) -> None:
    wait_until("the periodic checks run", lambda: shell(lab, STANDBY, "echo {} | relevo host-operation periodic-checks >/dev/null", check=False) == "", 60, 1)


def evidence(lab: Lab) -> None:
    on_both(lab, "echo ok > /var/www/html/index.html")
    added = shell(lab, ACTIVE, f"relevo service add nginx --vip {VIP} --http /index.html --start-timeout 8s")
    expect("The trial start passed on nodo2" in added, f"service add runs the trial\n{added}")
    wait_readiness(lab, "nginx-check", "ready", "trial start <1 min ago")
    expect(unit_property(lab, STANDBY, "nginx", "ActiveEnterTimestampMonotonic") == "0", "the host has not started the unit")
    expect(not findings(lab), "the doctor finds nothing")
    # The following steps decide themselves when a trial runs.
    shell(lab, ACTIVE, "relevo resource meta nginx relevo-trial-interval=0")

    shell(lab, STANDBY, "mv /var/www/html /var/www/moved")
    expect(trial(lab, "nginx")["result"] == "failed", "a trial that has passed before shows a defect")
    for part in ("nginx-check", "nginx"):
        wait_readiness(lab, part, "blocked", "takeover.start")
    expect("nginx-check may fail" in shell(lab, ACTIVE, f"relevo node standby {ACTIVE} --plan"), "the preview warns")
    expect(any(line.startswith("FAIL takeover.start") and "404" in line for line in findings(lab)), "the doctor gives the cause")

    shell(lab, ACTIVE, f"relevo node standby {ACTIVE}; crm_resource --wait; relevo node unstandby {ACTIVE}; crm_resource --wait; relevo resource cleanup")
    wait_readiness(lab, "nginx-check", "unchecked", "the last start on nodo2.example.com failed")
    expect(any(line.startswith("WARN takeover.start") for line in findings(lab)), "a failed start outlasts its fail count")
    shell(lab, STANDBY, "mv /var/www/moved /var/www/html; relevo resource meta nginx relevo-trial-interval=1s")
    run_periodic_checks(lab)
    expect("the last start" in readiness(lab, "nginx-check"), "a scheduled trial does not clear the failed start")
    shell(lab, STANDBY, "relevo resource meta nginx relevo-trial-interval=0; relevo drill nginx --kind trial")
    lab.lab("power-off", STANDBY)
    wait_readiness(lab, "nginx", "blocked")
    lab.lab("power-on", STANDBY)
    wait_readiness(lab, "nginx-check", "ready", "trial start")

    write_file(lab, STANDBY, "/etc/systemd/system/nginx.service.d/new.conf", "[Service]\nEnvironment=SECRET=planted\n")
    wait_readiness(lab, "nginx", "unchecked", "have changed")
    shell(lab, STANDBY, r"systemctl daemon-reload; sed -i '/^Package: nginx-common$/,/^$/s/^Version: .*/&+new/' /var/lib/dpkg/status")
    found = "\n".join(findings(lab))
    expect("new.conf (only here)" in found and "+new" in found and "planted" not in found, "the doctor lists differences without content")
    shell(lab, ACTIVE, "relevo resource meta nginx relevo-trial-interval=24h 'relevo-local-files=*/new.conf'; crm_resource --wait")
    expect("new.conf" not in "".join(findings(lab)), "a file can be exempt")
    run_periodic_checks(lab)
    wait_readiness(lab, "nginx-check", "ready")
    shell(lab, STANDBY, "relevo resource meta nginx relevo-trial-interval=0; touch /var/lib/dpkg/info/nginx-common.list")
    wait_readiness(lab, "nginx", "unchecked", "have changed")
    shell(lab, ACTIVE, "relevo service move nginx")
    wait_readiness(lab, "nginx", "ready", "real start")


def trial_units(lab: Lab) -> list[str]:
    listed: str = shell(lab, STANDBY, "systemctl list-units --plain --no-legend --state=active 'relevo-trial*.service'")
    return [line.split()[0] for line in listed.splitlines()]


def overlapping_trials(lab: Lab) -> None:
    """The trial of `app` must hang when this is called."""
    add_unit(lab, "other", "test $(stat -fc %%T /run) = tmpfs || sleep 78")
    with ThreadPoolExecutor(1) as thread:
        output = thread.submit(shell, lab, ACTIVE, f"relevo drill --all --kind trial --to {STANDBY}", check=False)
        wait_until("both trials run at once", lambda: shell(lab, STANDBY, "pgrep -xf 'sleep 77' && pgrep -xf 'sleep 78' && echo both", check=False).endswith("both"), 60, 0.2)
        limits_in_bytes = [int(unit_property(lab, STANDBY, unit, "MemoryMax")) for unit in trial_units(lab)]
        expect(len(limits_in_bytes) >= 2 and sum(limits_in_bytes) <= 4 << 30, "the trials share one memory limit")
        shell(lab, STANDBY, f"{BIN}/../ocf/resource.d/relevo/healthcheck check-once 'process sleep' && exit 2 || [ $? = 1 ]")
        shell(lab, ACTIVE, f"relevo resource ban other {ACTIVE}.example.com --wait=60")
        expect(output.result().count("cancelled: other.service has started") >= 2, "one real start cancels all trials")
    expect(not trial_units(lab), "no trial remains")
    shell(lab, ACTIVE, "relevo resource delete other")


def limits(lab: Lab) -> None:
    def is_unchecked(resource: str, text: str, options: str = "") -> bool:
        report = trial(lab, resource, options)
        return report["result"] == "unchecked" and text in report["reason"]

    on_both(lab, "echo true > /var/tmp/step")
    add_unit(lab, "app", ". /var/tmp/step")
    findings(lab)
    wait_readiness(lab, "app", "unchecked", "relevo drill app --kind trial")
    shell(lab, STANDBY, "echo 'echo no licence; false' > /var/tmp/step")
    report = trial(lab, "app")
    expect(report["result"] == "unchecked" and "no licence" in "".join(report["journal"]), "a trial that has never passed is unchecked, and reports its journal")
    wait_readiness(lab, "app", "unchecked", "run 'relevo drill app'")
    expect(not findings(lab), "the doctor does not warn about an unchecked service")

    shell(lab, STANDBY, """echo 'nameserver 127.0.0.1' > /etc/resolv.conf; dnsmasq --conf-file=/dev/null --no-resolv --address=/db.test/192.0.2.9
        echo 'getent hosts db.test; ip address show eth0 | grep 172.31.0.12; touch /etc/written; touch -d @7 /dev/full || true' > /var/tmp/step""")
    expect(trial(lab, "app")["result"] == "passed", "a trial has the host's names, interfaces and addresses")
    shell(lab, STANDBY, "test ! -e /etc/written; test $(stat -c %Y /dev/full) != 7; echo 'ping -c 1 -w 1 172.31.0.11' > /var/tmp/step")
    expect(is_unchecked("app", "did not start"), "a service that now needs another host is unchecked")

    shell(lab, STANDBY, "mkdir /var/share; echo 'server:/share /var/share nfs noauto' >> /etc/fstab; echo '! test -e /var/share/data' > /var/tmp/step")
    expect(is_unchecked("app", "/var/share"), "a service that looks for data on network storage is unchecked")
    shell(lab, STANDBY, "echo 'test $(stat -fc %T /run) = tmpfs || sleep 77' > /var/tmp/step")
    expect(is_unchecked("app", "more than 3 seconds", "--timeout 3s"), "a trial that reaches its time limit is unchecked")
    overlapping_trials(lab)
    with ThreadPoolExecutor(1) as thread:
        cancelled = thread.submit(is_unchecked, "app", "cancelled")
        wait_until("the trial runs", lambda: shell(lab, STANDBY, "pgrep -xf 'sleep 77'", check=False), 60, 0.2)
        shell(lab, STANDBY, f"{BIN}/../ocf/resource.d/relevo/healthcheck check-once 'process sleep' && exit 2 || [ $? = 1 ]")
        shell(lab, ACTIVE, f"relevo node standby {ACTIVE} --wait=30")
        expect(is_active(lab, STANDBY, "app") and cancelled.result(), "a real start does not wait, and cancels the trial")
    shell(lab, STANDBY, "test ! -e /run/relevo/trial; test -z \"$(pgrep -xf 'sleep 77')\"")
    expect(trial(lab, "app")["result"] == "skipped", "a node that runs the service is skipped")


def static_findings(lab: Lab) -> None:
    shell(lab, ACTIVE, f"relevo service add nginx --vip {VIP}")
    shell(lab, STANDBY, "nft 'add table inet t; add chain inet t c { type filter hook input priority 0; }; add rule inet t c tcp dport 80 drop'")
    findings(lab)
    wait_readiness(lab, "nginx", "blocked", "takeover.firewall")
    shell(lab, STANDBY, "nft delete table inet t")

    on_both(lab, "cp /bin/sleep /var/opt/appd; echo 'pid /run/site.pid; daemon off; events {}' > /etc/site.template")
    add_unit(lab, "site", "cp /etc/site.template /etc/site.conf", "/usr/sbin/nginx -c /etc/site.conf")
    add_unit(lab, "app", program="/var/opt/appd infinity")
    shell(lab, STANDBY, "truncate -s 5000 /var/opt/appd")
    found = findings(lab)
    expect(len(found) == 1 and "ldd cannot load /var/opt/appd" in found[0], "the doctor reports the damaged program, but not the generated configuration")
    expect("not checked: programs" in readiness(lab, "app"), "a check that could not conclude has not passed")
    trial(lab, "site")
    wait_readiness(lab, "site", "ready")

    for node in NODES:
        write_file(lab, node, "/etc/relevo-lab/fence_flaky", '#!/bin/sh\n[ $# = 0 ] && [ -e /run/no-route ] && exit 1\nexec /etc/relevo-lab/fence_relevo_lab "$@"\n', "755")
    shell(lab, ACTIVE, f"""relevo stonith create power fence_flaky pcmk_host_list={ACTIVE}.example.com,{STANDBY}.example.com op monitor interval=1h
        relevo property set stonith-enabled=true""")
    wait_idle(lab, ACTIVE)
    shell(lab, STANDBY, "touch /run/no-route")
    findings(lab, "fencing")
    wait_readiness(lab, "nginx", "blocked", "fence device power")
    expect("Warning" in shell(lab, ACTIVE, f"relevo simulate --kill {ACTIVE}"), "the forecast knows the failed query")
    shell(lab, STANDBY, "attrd_updater --name '#takeover-checks' --delete")  # as after a reboot
    run_periodic_checks(lab)
    wait_readiness(lab, "nginx", "blocked", "fence device power")
    shell(lab, STANDBY, "rm /run/no-route")
    run_periodic_checks(lab)
    wait_readiness(lab, "nginx", "ready")


def renewal(lab: Lab) -> None:
    on_both(lab, "echo ok > /var/www/html/index.html")
    added = shell(lab, ACTIVE, f"relevo service add nginx --vip {VIP} --http /index.html")
    expect("repeats the trial every 24h" in added, f"a passed trial gives the service a schedule\n{added}")
    wait_readiness(lab, "nginx-check", "ready")
    on_both(lab, "cd /etc/nginx; cp -a nginx.conf /tmp/same; mv /tmp/same nginx.conf; touch mime.types")
    findings(lab)
    expect(readiness(lab, "nginx").startswith("ready"), "the service stays ready after a file is rewritten with the same content, owner and mode")

    write_file(lab, STANDBY, "/run/hold-lock.py", HOLD_LOCK)
    shell(lab, STANDBY, "systemd-run --unit package-manager --service-type=notify -p NotifyAccess=all python3 /run/hold-lock.py")
    on_both(lab, "echo 'client_max_body_size 5m;' > /etc/nginx/conf.d/size.conf")
    shell(lab, ACTIVE, "systemctl reload nginx")
    wait_readiness(lab, "nginx", "unchecked", "have changed")
    run_periodic_checks(lab)
    expect("have changed" in readiness(lab, "nginx"), "a scheduled trial waits for the package manager")
    shell(lab, STANDBY, "systemctl stop package-manager")
    wait_until("the service is ready again without a command", lambda: readiness(lab, "nginx-check").startswith("ready"), 600, 1)
    expect(readiness(lab, "nginx").startswith("ready"), "the unit is ready too")

    # A trial cannot reach this backend, so its health check fails after the unit has started.
    shell(lab, ACTIVE, "systemd-run --unit backend python3 -m http.server -d /var/www/html 8000")
    wait_until("the backend listens", lambda: shell(lab, ACTIVE, "ss -Hltn sport = 8000"), 60, 0.2)
    on_both(lab, "echo 'server { listen 80; location / { proxy_pass http://172.31.0.11:8000; } }' > /etc/nginx/sites-enabled/default")
    expect("its trial start failed" in shell(lab, ACTIVE, "relevo service update nginx --start-timeout 5s"), "the trial of the proxy fails")
    expect(readiness(lab, "nginx").startswith("unchecked"), "a failed trial does not count for the unit that has started")
    expect("was not repeated" in shell(lab, ACTIVE, "relevo service update nginx"), "an update does not wait for a trial that cannot pass")


def test() -> None:
    need_program(*(("dnsmasq", "dnsmasq-base") if sys.argv[1] == "limits" else ("nginx", "nginx-light")))
    with pair() as lab:
        {"evidence": evidence, "limits": limits, "findings": static_findings, "renewal": renewal}[sys.argv[1]](lab)


main(test)
