"""A crash is noticed by event. All monitors are hourly, so no periodic monitor can pass this test."""
import re

from labkit import Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

NODE, OTHER = "nodo1", "nodo2"
# The daemon has another user, its own session and an empty environment. Only "adopted" has a parameter that leads to it.
AGENT = """#!/bin/sh
state=/tmp/state.$OCF_RESOURCE_INSTANCE
alive() { kill -0 "$(cat $state 2>/dev/null)" 2>/dev/null; }
start() { su nobody -s /bin/sh -c 'env -i setsid ${OCF_RESKEY_program:-sleep} infinity >/dev/null 2>&1 & echo $!' > $state; }
stop() { while alive; do kill "$(cat $state)"; sleep 0.02; done; rm -f $state $state.promoted; }
case $1 in
  start) start ;;
  stop) stop ;;
  promote) stop; start; touch $state.promoted ;;
  demote) stop; start ;;
  status) alive || exit 3 ;;
  monitor) alive || exit 7; [ ! -e $state.promoted ] || exit 8 ;;
  meta-data) echo '<resource-agent name="hidden"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
esac
"""
PID_COMMANDS = {"unit": "systemctl show --value -p MainPID idle", "plain": "cat /tmp/state.plain", "script": "cat /tmp/state.script",
                "db": "cat /tmp/state.db", "adopted": "cat /tmp/state.adopted"}


def fail_counts(lab: Lab) -> dict[str, int]:
    status = shell(lab, OTHER, "cibadmin -Q -o status")
    return {name: int(count) for name, count in re.findall(r'name="fail-count-(\w+)#\w+" value="(\d+)"', status)}


def create_resources(lab: Lab) -> None:
    for node in lab.nodes():
        shell(lab, node, "mkdir -p /usr/lib/ocf; mount -t tmpfs tmpfs /usr/lib/ocf")
        for path in ("/usr/lib/ocf/resource.d/test/hidden", "/etc/init.d/hidden"):
            write_file(lab, node, path, AGENT, "755")
        write_file(lab, node, "/etc/systemd/system/idle.service", "[Service]\nExecStart=/bin/sleep infinity\n")
    shell(lab, NODE, f"""pcs node standby {OTHER}.example.com
        ln -s /bin/sleep /tmp/server; OCF_RESKEY_program=/tmp/server OCF_RESOURCE_INSTANCE=adopted /etc/init.d/hidden start
        pcs resource create unit systemd:idle op monitor interval=1h
        pcs resource create adopted ocf:test:hidden program=/tmp/server op monitor interval=1h --force
        pcs resource create plain ocf:test:hidden op monitor interval=1h
        pcs resource create script lsb:hidden op monitor interval=1h
        pcs resource create db ocf:test:hidden op monitor interval=1h role=Promoted promotable --force
        crm_attribute -N {NODE}.example.com -l forever -n master-db -v 10""")
    wait_idle(lab, NODE)


def wait_until_watched(lab: Lab, name: str) -> None:
    pid = shell(lab, NODE, PID_COMMANDS[name])
    wait_until(f"process {pid} of {name} is watched", lambda: re.search(
        rf"0 0 {name}\n{pid} \d+\n(sleep|server)", shell(lab, NODE, "cat /run/relevo/resmgr-state/services/*", check=False)))


def kill_each_service(lab: Lab, count: int, when: str) -> None:
    for name, command in PID_COMMANDS.items():
        pid = shell(lab, NODE, command)
        if name != "unit":
            wait_until_watched(lab, name)
        shell(lab, NODE, f"kill -9 {pid}")
        wait_until(f"the crash of {name} is noticed {when}", lambda: fail_counts(lab).get(name) == count)
    wait_idle(lab, NODE)
    expect(fail_counts(lab) == dict.fromkeys(PID_COMMANDS, count), f"each crash is counted once {when}")


def check_reports(lab: Lab, plain_pid: str) -> None:
    # The daemon of "plain" is named only if a scan saw it before it cleared its environment. No other process may be named.
    for name, event in (("plain", rf"(a process that may belong to the resource|process sleep \(PID {plain_pid}\)) exited"),
                        ("unit", "systemd reported a state change of idle.service")):
        for command in (f"relevo explain {name}", "relevo history -n 200"):
            wait_until(f"'{command}' names the event", lambda: re.search(f"noticed when {event}", shell(lab, OTHER, command)))


def check_planned_restarts(lab: Lab) -> None:
    before = fail_counts(lab)
    for name in ("plain", "script"):
        wait_until_watched(lab, name)
    shell(lab, NODE, """pcs resource restart db-clone; systemctl restart idle
        pcs resource unmanage plain; pcs resource meta script maintenance=true; crm_resource --wait
        for action in stop start; do
          for name in plain script; do OCF_RESOURCE_INSTANCE=$name /etc/init.d/hidden $action; done; sleep 0.3
        done
        pcs resource manage plain; pcs resource meta script maintenance=""")
    wait_idle(lab, NODE)
    expect(fail_counts(lab) == before, "planned restarts cause no failure")


def restart_daemons(lab: Lab) -> None:
    def call_ids() -> list[str]:
        return re.findall(r'_monitor_3600000" operation_key[^>]* call-id="(\d+)"', shell(lab, OTHER, "cibadmin -Q -o status"))

    before = call_ids()
    shell(lab, NODE, "systemctl kill --kill-who=main -s KILL relevo-resmgrd")
    wait_until("the monitors run again", lambda: (now := call_ids()) != before and len(now) == len(PID_COMMANDS))
    shell(lab, NODE, "systemctl daemon-reexec")


def test() -> None:
    need_program("systemctl", "systemd")
    with Lab(nodes=2, systemd=True) as lab:
        create_resources(lab)
        plain_pid = shell(lab, NODE, PID_COMMANDS["plain"])
        kill_each_service(lab, 1, "after a start, a promotion or a probe")
        check_reports(lab, plain_pid)
        check_planned_restarts(lab)
        restart_daemons(lab)
        kill_each_service(lab, 2, "after restarts of the services, the resource manager and systemd")


main(test)
