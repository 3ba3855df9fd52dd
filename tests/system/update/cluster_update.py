"""`relevo cluster update` on hosts with systemd. Without arguments, it runs the short scenarios. `all` runs every scenario."""
import base64
import hashlib
import json
import re
import shlex
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from labkit import BIN, RELEVO, VIP, Lab, expect, main, need_disks, run, wait_until
from skips import need_program
from systemd_lab import is_active, shell, unit_property, wait_idle, write_file

UNIT = """[Service]
ExecStartPre=/bin/test ! -e /etc/app.broken
ExecStartPre=/bin/sh -c 'echo >> /var/lib/app.starts'
ExecStart=/bin/sleep infinity
"""
DISK = "/dev/lab-disk1"
COUNT = "echo >> /var/lib/app.updates"
HELD = f"{COUNT}; echo waiting; until test -e /run/release; do sleep 0.2; done"
HOLD_LOCK = "import fcntl, time; file = open('/var/lib/dpkg/lock-frontend', 'w'); fcntl.lockf(file, fcntl.LOCK_EX); time.sleep(600)"


def update(lab: Lab, node: str, arguments: str, *expected: str, status: int = 0) -> None:
    done = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "relevo", "cluster", "update", *shlex.split(arguments), check=False, timeout=400)
    output = done.stdout + done.stderr
    print(f"{node}$ relevo cluster update {arguments}\n{output}", end="")
    assert done.returncode == status and all(text in output for text in expected), f"exit status {done.returncode}, expected {expected}"


def start_and_disconnect(lab: Lab, node: str, arguments: str) -> str:
    """Closes the output of the command as soon as the update has started."""
    output: str = shell(lab, node, f"relevo cluster update {arguments} | sed '/update continues/q'")
    print(output)
    return output


def wait_for_progress(lab: Lab, node: str, text: str) -> None:
    wait_until(f"the progress on {node} has '{text}'", lambda: text in shell(lab, node, "relevo cluster update --status", check=False), 240, 1)


def counts(lab: Lab, name: str) -> list[int]:
    return [int(shell(lab, node, f"cat /var/lib/app.{name} 2>/dev/null | wc -l")) for node in lab.nodes()]


def standby_nodes(lab: Lab) -> list[str]:
    return [node for node in lab.nodes() if shell(lab, node, "crm_standby -G -q") == "on"]


def hold_package_lock(lab: Lab, node: str) -> None:
    """Holds the lock of dpkg until the unit other-manager stops."""
    shell(lab, node, f"systemd-run --unit other-manager python3 -c {shlex.quote(HOLD_LOCK)}")
    wait_until("the package database is locked", lambda: "lock-frontend" in shell(lab, node, "lslocks -u"))


def refusals(lab: Lab) -> None:
    for arguments in ("", "--plan", "--run ' '", "--run true --reboot maybe", "--status --cancel", "--cancel --run true", "--resume --plan"):
        update(lab, "nodo1", arguments, "Error", status=2)
    update(lab, "nodo1", "--resume", "no update", status=1)
    update(lab, "nodo1", f"--run '{COUNT}' --plan", "1. nodo2", "Nothing was changed")
    for change, undo, reason in (("relevo property set maintenance-mode=true", "relevo property set maintenance-mode=false", "maintenance"),
                                 ("relevo resource unmanage app", "relevo resource manage app", "unmanaged"),
                                 ("relevo node standby", "relevo node unstandby", "would stop"),
                                 ("systemctl disable relevo-hostd", "systemctl enable relevo-hostd", "not enabled"),
                                 ("relevo cluster stop", "relevo cluster start --wait", "not online")):
        shell(lab, "nodo2", change)
        update(lab, "nodo1", f"--run '{COUNT}'", reason, status=1)
        shell(lab, "nodo2", undo)
    expect(counts(lab, "updates") == [0, 0] and not standby_nodes(lab), "a preview and a refusal change nothing")


def signatures(lab: Lab) -> None:
    """Passes requests to the child process of the helper, as relevo-hostd does."""
    key = hashlib.blake2b(base64.b64decode(shell(lab, "nodo2", "base64 /etc/corosync/authkey")), digest_size=32).digest()

    def send(request: dict[str, object], secret: bytes = key, node: str = "nodo2") -> str:
        text = json.dumps(request)
        digest = hashlib.blake2b(f"relevo update request\n{text}".encode(), key=secret, digest_size=32).digest()
        envelope = json.dumps({"content": text, "signature": base64.b64encode(digest).decode()})
        return shell(lab, node, f"printf %s {shlex.quote(envelope)} | relevo host-operation update", check=False)

    report = json.loads(json.loads(send({}))["content"])
    change = {"nonce": report["nonce"], "run": report["run"]}
    expect("not signed" in send(change, b"another key"), "a request needs the cluster key")
    expect("Error" in send(change, node="nodo1"), "a request is valid for one node")
    expect("Error" not in send(change) and "Error" in send(change), "a request is valid once")


def failed_command(lab: Lab) -> None:
    configuration = shell(lab, "nodo1", "relevo export")
    update(lab, "nodo1", "--run 'cat; echo no space >&2; exit 7'", "| no space", "status 7", status=1)
    expect(standby_nodes(lab) == ["nodo2"] and counts(lab, "starts") == [0, 0], "a failed command leaves its node in standby")
    expect("update has stopped" in shell(lab, "nodo2", "relevo status"), "the status shows the stopped update")
    expect("no space" in shell(lab, "nodo2", "journalctl -u relevo-update-job"), "the journal has the output")
    update(lab, "nodo2", "--run true", "has not finished", status=1)
    update(lab, "nodo2", f"--resume --run '{COUNT}'", "is complete")
    expect(counts(lab, "updates") == [1, 1] and counts(lab, "starts") == [0, 1], "another node resumes the update, and the service moves once")
    expect(shell(lab, "nodo1", "relevo export") == configuration and "cluster update" not in shell(lab, "nodo1", "relevo status"), "nothing remains")


def failed_trial(lab: Lab) -> None:
    update(lab, "nodo1", "--run 'touch /etc/app.broken'", "did not pass", status=1)
    expect(standby_nodes(lab) == ["nodo2"] and counts(lab, "starts") == [0, 0] and is_active(lab, "nodo1", "app"), "a broken node gets no service")
    shell(lab, "nodo2", "rm /etc/app.broken")
    update(lab, "nodo1", "--resume --run true", "is complete")


def failed_start(lab: Lab) -> None:
    """No trial covers an OCF agent. Dummy cannot start if the path of its state file is a dangling link."""
    shell(lab, "nodo1", "relevo resource create extra ocf:heartbeat:Dummy state=/run/extra --group app-service --wait")
    update(lab, "nodo1", "--run 'ln -s /missing/file /run/extra'", "failed on the updated node", status=1)
    expect(standby_nodes(lab) == ["nodo2"] and is_active(lab, "nodo1", "app"), "the service returns to the node that works")
    shell(lab, "nodo2", "rm -f /run/extra; relevo resource cleanup extra")
    update(lab, "nodo1", "--resume --run true", "is complete")
    shell(lab, "nodo1", "relevo resource delete extra")


def concurrent_starts(lab: Lab) -> None:
    with ThreadPoolExecutor() as pool:
        outputs = list(pool.map(lambda node: start_and_disconnect(lab, node, f"--run '{HELD}'"), lab.nodes()))
    expect(sum("update continues" in output for output in outputs) == 1, "only one of two concurrent updates starts")
    wait_for_progress(lab, "nodo2", "| waiting")
    expect("update is running" in shell(lab, "nodo1", "relevo status"), "the status shows the running update")
    update(lab, "nodo2", "--cancel", "relevo node unstandby", "has not finished")
    shell(lab, "nodo2", "touch /run/release; relevo node unstandby")
    wait_until("the units stop", lambda: not any(is_active(lab, node, f"relevo-update-{unit}") for node in lab.nodes() for unit in ("job", "coordinator")))
    expect(counts(lab, "updates") == [0, 1], "a cancelled update touches no other node")


def cancelled_wait(lab: Lab) -> None:
    hold_package_lock(lab, "nodo2")
    start_and_disconnect(lab, "nodo1", f"--run '{COUNT}'")
    wait_for_progress(lab, "nodo1", "for another package manager")
    update(lab, "nodo1", "--cancel", "was cancelled")
    shell(lab, "nodo2", "systemctl stop other-manager; relevo node unstandby")
    wait_until("the job ends", lambda: not is_active(lab, "nodo2", "relevo-update-job"))
    expect(counts(lab, "updates") == [0, 0], "a command that waits for a package manager does not start after a cancel")


def interrupted_command(lab: Lab) -> None:
    start_and_disconnect(lab, "nodo2", f"--run '{HELD}'")
    wait_for_progress(lab, "nodo1", "| waiting")
    lab.lab("power-off", "nodo2")
    lab.lab("power-on", "nodo2")
    wait_for_progress(lab, "nodo1", "outcome is unknown")
    update(lab, "nodo1", "--resume", "outcome is unknown", status=1)
    expect(counts(lab, "updates") == [0, 1], "a command is not repeated after a power loss")
    shell(lab, "nodo1", "relevo cluster start --all")
    update(lab, "nodo1", "--resume --run true", "is complete")


def lost_coordinator(lab: Lab) -> None:
    def named_commands() -> list[str]:
        return [one for one in re.findall(r"'(relevo [^']+)'", shell(lab, "nodo2", "relevo status")) if "--status" not in one]

    start_and_disconnect(lab, "nodo1", f"--run '{HELD}'")
    wait_for_progress(lab, "nodo2", "| waiting")
    expect(not named_commands(), "the status names no remedy while the update is running")
    shell(lab, "nodo1", "systemctl stop relevo-update-coordinator")
    expect(wait_until("the status names a command", named_commands) == ["relevo cluster update --resume"], "a stopped coordinator needs a resume")
    update(lab, "nodo2", "--status", "--resume", status=1)
    shell(lab, "nodo1", "setsid relevo cluster update --resume >/dev/null 2>&1 </dev/null &")
    wait_until("the new coordinator owns the standby", lambda: not named_commands())
    lab.lab("power-off", "nodo1")
    wait_until("the status names the end of the standby", lambda: any("node unstandby nodo2" in one for one in named_commands()), 60)
    update(lab, "nodo2", "--status", "is offline", status=1)
    expect(shell(lab, "nodo2", "crm_standby -G -q") == "on", "the cluster does not end the standby of an update")
    lab.lab("power-on", "nodo1")
    shell(lab, "nodo2", "touch /run/release")
    shell(lab, "nodo1", "touch /run/release")
    wait_for_progress(lab, "nodo2", "is complete")
    expect(not standby_nodes(lab) and not named_commands(), "the update continues when its coordinator returns")


def upgrade(lab: Lab) -> None:
    update(lab, "nodo1", f"--run 'systemctl restart relevo-membershipd relevo-resmgrd relevo-hostd; {COUNT}'", "is complete")
    expect(counts(lab, "updates") == [1, 1] and counts(lab, "starts") == [0, 1], "the command can restart all daemons")
    program = Path(BIN).resolve() / "relevo-resmgrd"
    shell(lab, "nodo1", f"mkdir /var/lib/copy; cp -rs {program.parent} /var/lib/copy; ln -s {program.parents[1]}/ocf /var/lib/copy")
    replace = f"rm -f /var/lib/copy/bin/{program.name}; install -D -t /var/lib/copy/bin {program}"
    write_file(lab, "nodo1", "/run/systemd/system/relevo-resmgrd.service.d/copy.conf", f"[Service]\nExecStart=\nExecStart=/var/lib/copy/bin/{program.name}\n")
    shell(lab, "nodo1", f"{replace}; systemctl daemon-reload; relevo cluster stop; relevo cluster start --wait")
    before = unit_property(lab, "nodo1", program.name, "MainPID")
    update(lab, "nodo1", f"--run '{replace}'", "Restarting the Relevo daemons", "is complete")
    expect(unit_property(lab, "nodo1", program.name, "MainPID") != before, "a daemon whose program was replaced is restarted")


def reboots(lab: Lab) -> None:
    shell(lab, "nodo1", "relevo cluster disable --all")
    shell(lab, "nodo1", "relevo resource create db ocf:pacemaker:Stateful promotable --wait; relevo quorum update auto_tie_breaker=1")
    update(lab, "nodo1", "--run true", "would lose quorum", status=1)
    for node in lab.nodes():
        shell(lab, node, "sed -i s/auto_tie_breaker/two_node/ /etc/corosync/corosync.conf")
    shell(lab, "nodo1", "corosync-cfgtool -R")
    shell(lab, "nodo1", f"relevo stonith sbd device setup device={DISK} --force; relevo stonith sbd enable device={DISK}; relevo property set stonith-enabled=true")
    before = lab.resets()
    assert "update continues" in start_and_disconnect(lab, "nodo1", f"--run '{COUNT}; touch /run/reboot-required'")
    wait_for_progress(lab, "nodo2", "is complete")
    update(lab, "nodo1", "--status", "Rebooting")
    expect(lab.resets() == {node: count + 1 for node, count in before.items()}, "each node reboots once, and rejoins although it is not enabled")
    expect(counts(lab, "updates") == [1, 1] and counts(lab, "starts") == [0, 1] and not standby_nodes(lab), "the service moves once")


SHORT = [refusals, signatures, failed_command]
SCENARIOS = {one.__name__: one for one in [*SHORT, failed_trial, failed_start, concurrent_starts, cancelled_wait, interrupted_command,
                                           lost_coordinator, upgrade, reboots]}


def test() -> None:
    need_program("/lib/systemd/systemd", "systemd")
    scenarios = [SCENARIOS[name] for name in (SCENARIOS if sys.argv[1:] == ["all"] else sys.argv[1:])] or SHORT
    needs_sbd = int(reboots in scenarios)
    if needs_sbd:
        need_disks()
    with Lab(nodes=2, bare=True, systemd=True, watchdog=needs_sbd, disks=needs_sbd) as lab:
        for node in lab.nodes():
            write_file(lab, node, "/etc/systemd/system/app.service", UNIT)
        shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
        wait_idle(lab, "nodo1")
        shell(lab, "nodo1", f"relevo service add app --vip {VIP}")
        for scenario in scenarios:
            print(f"---- {scenario.__name__}")
            wait_idle(lab, "nodo1")
            shell(lab, "nodo1", "relevo service move app nodo1")
            for node in lab.nodes():
                shell(lab, node, "rm -f /var/lib/app.starts /var/lib/app.updates /run/release")
            scenario(lab)


if __name__ == "__main__":
    main(test)
