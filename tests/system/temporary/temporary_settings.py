"""Commands lose their process or their node while they have a temporary setting. The cluster reverts it, or names a command that does."""
import os
import re
import signal

from api_caller import Caller, with_new_token
from kit import Client, cluster
from labkit import Lab, expect, main, wait_until
from systemd_lab import shell, wait_idle, write_file

# An init script. Its stop waits while /run/app.hold exists.
SERVICE = """#!/bin/sh
case $1 in
  start) touch /run/app.up ;;
  stop) touch /run/app.stopping; while [ -e /run/app.hold ]; do sleep 0.1; done; rm -f /run/app.up /run/app.stopping ;;
  status) [ -e /run/app.up ] || exit 3 ;;
esac
"""
SETTINGS = re.compile(r'value="Stopped"|cli-ban-|cli-prefer-|cli-drill-|name="standby"|relevo-apply-temporary')


def settings(lab: Lab) -> list[str]:
    return SETTINGS.findall(shell(lab, "nodo1", "cibadmin -Q"))


def runs_on(lab: Lab, node: str) -> bool:
    return shell(lab, node, "test ! -e /run/app.up || test -e /run/app.stopping || echo yes") == "yes"


def named_commands(lab: Lab) -> list[str]:
    return re.findall(r"'(relevo [^']+)'", shell(lab, "nodo1", "relevo status"))


def hold_stop(lab: Lab) -> None:
    """Puts the service on nodo1, where its next stop waits."""
    wait_idle(lab, "nodo1")
    if not runs_on(lab, "nodo1"):
        shell(lab, "nodo1", "relevo resource move app nodo1")
    shell(lab, "nodo1", "touch /run/app.hold")


def wait_for_stop(lab: Lab) -> None:
    wait_until("the service is stopping", lambda: shell(lab, "nodo1", "ls /run/app.stopping", check=False) == "/run/app.stopping", 60, 0.2)


def begin(lab: Lab, command: str) -> None:
    """Runs the command on nodo2 until it waits for the stop."""
    hold_stop(lab)
    shell(lab, "nodo2", f"setsid {command} >/run/command.log 2>&1 </dev/null & echo $! >/run/command.pid")
    wait_for_stop(lab)


def signal_command(lab: Lab, name: str) -> None:
    shell(lab, "nodo2", f"kill -{name} $(cat /run/command.pid)")


def expect_revert(lab: Lab, what: str, node: str = "nodo1") -> None:
    shell(lab, "nodo1", "rm -f /run/app.hold")
    wait_until(what, lambda: not settings(lab) and runs_on(lab, node), 90, 0.3)
    print(f"ok   {what}")


def killed_commands(lab: Lab) -> None:
    begin(lab, "relevo resource restart app")
    signal_command(lab, "KILL")
    expect_revert(lab, "the cluster enables the resource of a killed restart")
    wait_until("the history has the revert", lambda: "target-role=Stopped on app" in shell(lab, "nodo2", "relevo history"))

    begin(lab, "relevo resource move app")
    signal_command(lab, "KILL")
    wait_until("the cluster notices the end of the command", lambda: "did not finish" in shell(lab, "nodo1", "relevo status"))
    expect_revert(lab, "a killed move completes, and then its ban is removed", "nodo2")

    begin(lab, "relevo resource delete app")
    signal_command(lab, "KILL")
    shell(lab, "nodo1", "rm /run/app.hold")
    commands = wait_until("the status names a command", lambda: named_commands(lab))
    wait_idle(lab, "nodo1")
    expect(len(commands) == 1 and not any(runs_on(lab, node) for node in lab.nodes()), f"a killed deletion keeps its stop: {commands}")
    shell(lab, "nodo1", f"{commands[0]} --wait")
    expect(not settings(lab) and not named_commands(lab) and any(runs_on(lab, node) for node in lab.nodes()), "that command starts the resource")


def absent_owner(lab: Lab) -> None:
    begin(lab, "relevo resource restart app")
    signal_command(lab, "STOP")
    shell(lab, "nodo1", "rm /run/app.hold")
    shell(lab, "nodo2", "relevo cluster stop --force")
    expect(wait_until("the status names a command", lambda: [one for one in named_commands(lab) if "enable" in one]) == ["relevo resource enable app"],
           "the status names the command for an owner whose node is offline")
    shell(lab, "nodo2", "relevo cluster start --wait")
    wait_idle(lab, "nodo1")
    expect(bool(settings(lab)), "a command that outlasts the daemons of its node keeps its setting")
    lab.lab("power-off", "nodo2")
    lab.lab("power-on", "nodo2")
    shell(lab, "nodo2", "relevo cluster start", check=False)
    expect_revert(lab, "a new boot ID ends the restart")


def api_procedure(lab: Lab, admin: Caller) -> None:
    """The procedure fails with its connection, but relevo-hostd keeps running."""
    hold_stop(lab)
    admin.send("apply", admin.planned("restart", resource="app"), to="172.31.0.12")
    wait_for_stop(lab)
    os.kill(lab.pid_of("nodo2", "relevo-resmgrd"), signal.SIGKILL)
    expect_revert(lab, "a restart through the API ends without its setting after a crash of the resource manager")


def fenced_owner(lab: Lab) -> None:
    shell(lab, "nodo1", "relevo stonith create power fence_relevo_lab; relevo property set stonith-enabled=true stonith-action=off")
    begin(lab, "relevo resource restart app")
    lab.lab("power-off", "nodo2")
    expect_revert(lab, "the fence of the command's node ends the restart")


def test() -> None:
    with cluster("curl") as (lab, key):
        for node in lab.nodes():
            write_file(lab, node, "/etc/init.d/app", SERVICE, "755")
        shell(lab, "nodo1", "relevo resource create app lsb:app op stop timeout=300s meta resource-stickiness=100 --wait;"
                            "relevo constraint location app prefers nodo1.example.com=10")
        killed_commands(lab)
        api_procedure(lab, with_new_token(lab, Client(lab, key), "deploy", "admin"))
        absent_owner(lab)
        fenced_owner(lab)


if __name__ == "__main__":
    main(test)
