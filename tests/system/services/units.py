"""systemd resources on one host with a real systemd, and what agents and daemons get from that host."""
import re
import shlex

from labkit import VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import is_active, shell, unit_property, wait_idle, write_file

NODE = "nodo1"
SLEEP = "[Service]\nExecStart=/bin/sleep infinity\n"
UNITS = {
    "worker@.service": SLEEP + "Restart=always\n",
    "worker@.service.d/override.conf": "[Service]\nRestart=always\n",
    "real.service": SLEEP + "Restart=always\n[Install]\nWantedBy=multi-user.target\nAlias=alias.service\n",
    "tick.service": "[Service]\nType=oneshot\nExecStart=/bin/true\n",
    "tick.timer": "[Timer]\nOnActiveSec=1h\n",
    "tick.socket": "[Socket]\nListenStream=/run/tick.sock\n",
    "shop.target": "[Unit]\nDescription=Shop\n",
    "run-a\\x2db.mount": "[Mount]\nWhat=tmpfs\nWhere=/run/a-b\nType=tmpfs\n",
    "dies.service": "[Service]\nExecStart=/bin/sh -c 'echo >> /run/dies; exit 3'\nRestart=always\n",
    "skipped.service": "[Unit]\nConditionPathExists=/missing\n" + SLEEP,
    "db.service": SLEEP + "ExecStop=/bin/sh -c 'echo db >> /var/stopped'\n",
    "app.service": SLEEP + "ExecStop=/bin/sh -c 'sleep 1; echo app >> /var/stopped'\n",
}
# Resource name, agent and unit.
HEALTHY = [("colon", "systemd:worker@a:b.service", "worker@a:b.service"), ("either", "service:worker@c", "worker@c.service"),
           ("timer", "systemd:tick.timer", "tick.timer"), ("socket", "systemd:tick.socket", "tick.socket"),
           ("target", "systemd:shop.target", "shop.target"), ("mount", "systemd:run-a\\x2db.mount", "run-a\\x2db.mount")]
SCRIPT = """#!/bin/sh
case $1 in
  start) echo "$FROM_PACEMAKER $FROM_RELEVO $(cat /proc/self/oom_score_adj)" > /run/script ;;
  stop) rm -f /run/script ;;
  status) test -e /run/script || exit 3 ;;
esac
"""


def failed_resources(lab: Lab) -> set[str]:
    return set(re.findall(r'name="fail-count-([^#"]+)', shell(lab, NODE, "cibadmin -Q -o status")))


def hostd_answers(lab: Lab) -> bool:
    return shell(lab, NODE, f"pcs pcsd status {NODE}.example.com", check=False).endswith("Online")


def hostd_programs(lab: Lab) -> list[str]:
    """Returns the executables of both relevo-hostd processes. The path of a deleted one ends with "(deleted)"."""
    return shell(lab, NODE, "for p in $(pidof relevo-hostd); do readlink /proc/$p/exe; done", check=False).splitlines()


def check_hostd_restart(lab: Lab) -> None:
    shell(lab, NODE, f"echo hacluster:secret | chpasswd; pcs host auth {NODE}.example.com -u hacluster -p secret")
    shell(lab, NODE, "systemctl restart relevo-hostd", check=False)
    wait_until("relevo-hostd answers after a restart", lambda: hostd_answers(lab), 15)


def check_renew_restarts_hostd(lab: Lab) -> None:
    path = hostd_programs(lab)[0]
    # With --all, the command runs as a child of relevo-hostd, which must answer before it is restarted.
    for command in ("pcs cluster renew", "pcs cluster renew --all"):
        # The daemon is restarted from a copy, which is then deleted as an upgrade deletes the old program.
        shell(lab, NODE, f"cp {path} /var/old-hostd; mount --bind /var/old-hostd {path}; systemctl reset-failed; systemctl restart relevo-hostd")
        wait_until("the copy answers", lambda: hostd_answers(lab))
        shell(lab, NODE, f"umount --lazy {path}; rm /var/old-hostd")
        expect(hostd_programs(lab) == [f"{path} (deleted)"] * 2, "relevo-hostd runs a deleted program")
        shell(lab, NODE, command)
        expect(hostd_programs(lab) == [path] * 2 and hostd_answers(lab), f"'{command}' restarts an outdated relevo-hostd")


def prepare_host(lab: Lab) -> None:
    for name, text in UNITS.items():
        write_file(lab, NODE, f"/etc/systemd/system/{name}", text)
    write_file(lab, NODE, "/etc/init.d/script", SCRIPT, "755")
    write_file(lab, NODE, "/etc/default/pacemaker", "FROM_PACEMAKER=one\nFROM_RELEVO=overridden\n")
    write_file(lab, NODE, "/etc/relevo/agents.env", "FROM_RELEVO='two'\n")
    # A container may not be allowed to lower the score, and a raised one is inherited in the same way.
    shell(lab, NODE, "echo 300 > /proc/$(systemctl show --value -p MainPID relevo-resmgrd)/oom_score_adj")
    shell(lab, NODE, "systemctl mask --now dbus.socket dbus.service; systemctl enable --now real")


def check_no_init_scripts(lab: Lab) -> None:
    shell(lab, NODE, "systemctl daemon-reload")
    expect(unit_property(lab, NODE, "script", "LoadState") == "not-found", "a lab host makes no units of SysV init scripts")


def check_starts(lab: Lab) -> None:
    process = unit_property(lab, NODE, "real", "MainPID")
    created = shell(lab, NODE, "pcs resource create alias systemd:alias op monitor interval=1s")
    expect("systemctl disable real.service" in created, "creating a resource warns that its unit is enabled")
    created = shell(lab, NODE, r"printf 'configure\nprimitive copy systemd:real\nrefresh\n' | crm -f -")
    expect("systemctl disable real.service" in created, "crm gives the same warning")
    for name, agent, _ in HEALTHY:
        created = shell(lab, NODE, f"pcs resource create {name} {shlex.quote(agent)} op monitor interval=1s")
        expect("Warning" not in created, f"{agent} is accepted")
    shell(lab, NODE, "for u in dies skipped; do pcs resource create $u systemd:$u; done; pcs resource create script lsb:script;"
                     "for u in db app; do pcs resource create $u systemd:$u --group stack; done")
    wait_idle(lab, NODE)
    expect(all(is_active(lab, NODE, unit) for _, _, unit in HEALTHY), "units of all types start without a D-Bus daemon")
    expect(unit_property(lab, NODE, "real", "MainPID") == process, "a unit that was already running is not restarted")
    for unit in ("real", "worker@a:b", "worker@c"):
        expect(unit_property(lab, NODE, unit, "Restart") == "no" and "relevo-units.target" in unit_property(lab, NODE, unit, "Before"),
               f"{unit} has the drop-in")
    status = shell(lab, NODE, "pcs status")
    expect(failed_resources(lab) == {"dies", "skipped"} and "exit code 3" in status and "condition" in status,
           "a unit that exits or is skipped has failed to start")
    expect(shell(lab, NODE, "wc -l < /run/dies") == "1", "neither systemd nor the cluster starts it again")
    expect(shell(lab, NODE, "cat /run/script") == "one two 0", "an agent gets the variables of both files, and no OOM adjustment")
    expect(shell(lab, NODE, "cat /proc/$(systemctl show --value -p MainPID relevo-resmgrd)/oom_score_adj") == "300",
           "the daemon keeps its own OOM adjustment")


def check_reexec(lab: Lab) -> None:
    shell(lab, NODE, "(for i in 1 2 3 4 5 6; do systemctl daemon-reexec || true; sleep 0.2; done) & pcs resource restart colon; wait")
    wait_idle(lab, NODE)
    expect(failed_resources(lab) == {"dies", "skipped"} and is_active(lab, NODE, "worker@a:b"),
           "daemon-reexec fails no monitor, stop or start")


def check_failure_and_stop(lab: Lab) -> None:
    shell(lab, NODE, "pcs resource meta alias migration-threshold=1; systemctl disable real; systemctl kill -s KILL real")
    wait_until("the cluster sees the killed process of a unit with Restart=always", lambda: "alias" in failed_resources(lab))
    shell(lab, NODE, "pcs resource disable colon timer")
    wait_idle(lab, NODE)
    expect(unit_property(lab, NODE, "worker@a:b", "Restart") == "always" and not is_active(lab, NODE, "tick.timer"),
           "a stop removes the drop-in")


def check_routes_outlive_daemons(lab: Lab) -> None:
    shell(lab, NODE, f"pcs resource create ip ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=16 --wait=60;"
                     f"ip route add 10.20.0.0/16 via 172.31.0.1 src {VIP}")
    wait_until("the route guard runs", lambda: "route-guard.lock" in shell(lab, NODE, "ls /run/resource-agents"))
    shell(lab, NODE, "systemctl kill --kill-who=main -s STOP relevo-resmgrd")
    wait_until("the lease expires", lambda: not lab.owners())
    wait_until("the route is restored", lambda: "10.20.0.0/16" in shell(lab, NODE, "ip route"), 5)
    shell(lab, NODE, "systemctl kill --kill-who=main -s CONT relevo-resmgrd")
    wait_until("the route gets its source back", lambda: f"src {VIP}" in shell(lab, NODE, "ip route show 10.20.0.0/16"), 90)
    wait_idle(lab, NODE)


def check_shutdown(lab: Lab) -> None:
    shell(lab, NODE, "rm -f /var/stopped; systemctl --no-block poweroff", check=False)
    wait_until("the resource manager ends", lambda: lab.pid_of(NODE, "relevo-resmgrd") is None, 60)
    lab.lab("power-off", NODE, check=False)
    lab.lab("power-on", NODE)
    expect(shell(lab, NODE, "cat /var/stopped").split() == ["app", "db"], "at shutdown, units stop in the cluster's order")
    wait_until("relevo-hostd starts again", lambda: is_active(lab, NODE, "relevo-hostd"))


def check_broken_configuration(lab: Lab) -> None:
    shell(lab, NODE, "relevo cluster stop; cp /etc/relevo/cluster.conf /run/good.conf; echo 'totem {' >> /etc/relevo/cluster.conf")
    shell(lab, NODE, "systemctl start relevo-membershipd", check=False)
    wait_until("the unit fails for good", lambda: unit_property(lab, NODE, "relevo-membershipd", "ActiveState") == "failed")
    expect("cluster.conf: line" in shell(lab, NODE, "relevo cluster status", check=False), "the status names the error")
    shell(lab, NODE, "cp /run/good.conf /etc/relevo/cluster.conf; relevo cluster start")


def check_start_after_killed_stop(lab: Lab) -> None:
    write_file(lab, NODE, "/etc/systemd/system/slow.service",
               SLEEP + "ExecStop=/bin/sh -c 'while [ -e /run/hold-stop ]; do sleep 0.1; done'\n")
    shell(lab, NODE, "systemctl daemon-reload; pcs resource create slow systemd:slow --wait=60; touch /run/hold-stop;"
                     "systemctl --no-block stop relevo-resmgrd relevo-membershipd")
    wait_until("the resource is stopping", lambda: unit_property(lab, NODE, "slow", "ActiveState") == "deactivating")
    shell(lab, NODE, "systemctl kill --kill-who=main -s KILL relevo-resmgrd; rm /run/hold-stop")
    wait_until("the membership daemon stops", lambda: unit_property(lab, NODE, "relevo-membershipd", "ActiveState") == "inactive")
    expect(unit_property(lab, NODE, "relevo-resmgrd", "ActiveState") == "failed", "the unit of the killed resource manager has failed")
    shell(lab, NODE, "relevo cluster start")
    sentence = "'cluster start' starts a node whose resource manager was killed during a stop"
    expect(wait_until(sentence, lambda: is_active(lab, NODE, "slow"), 60), sentence)
    shell(lab, NODE, "pcs resource delete slow")


def check_rhel_log_directory(lab: Lab) -> None:
    shell(lab, NODE, "relevo cluster stop; mkdir -p /var/log/cluster;"
                     "sed -i 's|logfile: /.*|logfile: /var/log/cluster/corosync.log|' /etc/relevo/cluster.conf; relevo cluster start")
    wait_until("the log is in /var/log/cluster", lambda: "relevo-membershipd[" in shell(lab, NODE, "cat /var/log/cluster/*", check=False), 10)


def test() -> None:
    need_program("systemctl", "systemd")
    with Lab(nodes=1, systemd=True) as lab:
        check_rhel_log_directory(lab)
        check_start_after_killed_stop(lab)
        check_hostd_restart(lab)
        check_renew_restarts_hostd(lab)
        prepare_host(lab)
        check_no_init_scripts(lab)
        check_starts(lab)
        check_reexec(lab)
        check_failure_and_stop(lab)
        check_routes_outlive_daemons(lab)
        check_shutdown(lab)
        check_broken_configuration(lab)


main(test)
