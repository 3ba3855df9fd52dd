"""Relevo's own crm and pcs commands have their effect on a running cluster.

The transcripts and the differential test cover these commands only on CIB files. Run this test manually, as root:

    RELEVO_BIN=build/release/bin PYTHONPATH=tests/support python3 tests/system/clients/live_commands.py
"""
from debian13 import FIRST, SECOND, configured, printed, state
from labkit import Lab, expect, main


def fail_count(count: int) -> str:
    return f"crm_resource --wait && crm_failcount -G -r one -N {FIRST} | grep 'value={count}$'"


FAIL_ONE = f"rm /run/one.state && until {fail_count(1)}; do sleep 0.2; done"

# A shell command, and the shell command that confirms its result. $0 is the output of the first command.
STEPS = [
    ("crm cluster wait_for_startup && crm cluster health", printed("CLUSTER OK")),
    ("crm -w configure primitive one Dummy params state=/run/one.state op monitor interval=1s", state("one", "started")),
    (f"crm resource move one {SECOND} force", state("one", f"started on-node {SECOND}")),
    (f"crm resource clear one && crm resource ban one {SECOND}", state("one", f"started on-node {FIRST}")),
    ("crm resource locate one", printed(FIRST)),
    ("crm resource constraints one", printed("cli-ban-one")),
    ("crm resource operations one", printed("one_start_0")),
    ("crm resource scores", printed(f"{SECOND}: -INFINITY")),
    ("crm resource restart one", state("one", "started")),
    (f"{FAIL_ONE} && crm resource failcount one set {FIRST} 5", fail_count(5)),
    (f"crm resource failcount one delete {FIRST}", fail_count(0)),
    (f"{FAIL_ONE} && crm resource cleanup one {FIRST}", fail_count(0)),
    (f"{FAIL_ONE} && pcs resource cleanup one operation=monitor --strict", fail_count(0)),
    ("crm resource refresh one", state("one", "started")),
    ("crm resource trace one monitor", configured("trace_ra")),
    ("crm resource untrace one", "! " + configured("trace_ra")),
    ("crm resource param one set fake=a && crm configure set one.fake b", configured('name="fake" value="b"')),
    ("crm configure filter 'sed s/fake=b/fake=c/' one", configured('name="fake" value="c"')),
    ("crm resource maintenance one on", state("one", "maintenance")),
    ("crm maintenance off one", state("one", "managed")),
    ("crm maintenance on && crm configure get-property maintenance-mode && crm maintenance off", printed("true")),
    (f"crm node standby {FIRST} reboot", state("one", "stopped")),
    (f"crm node online {FIRST}", state("one", "started")),
    (f"crm node maintenance {FIRST}", state("one", "unmanaged")),
    (f"crm node ready {FIRST}", state("one", "managed")),
    (f"crm node status-attr {SECOND} set load 7", f"attrd_updater -Q -n load -N {SECOND} | grep '\"7\"'"),
    (f"crm node utilization {SECOND} set cpu 4 && crm node show {SECOND}", configured('name="cpu" value="4"')),
    ("crm node server", printed(SECOND)),
    ("crm configure primitive db ocf:pacemaker:Stateful && crm configure ms dbs db", state("db", "promoted")),
    ("crm resource demote dbs", state("db", "unpromoted instances all")),
    ("crm resource promote dbs", state("db", "promoted")),
    (f"pcs resource restart db {SECOND}", state("db", "active instances all")),
    ("pcs resource delete db --no-stop", "crm_resource --wait && ! crm_mon -1 | grep Stateful"),
    ("crm cib new next && crm -c next configure primitive two Dummy", "! " + configured('id="two"')),
    ("crm cib commit next", state("two", "started")),
    ("crm configure rename two three", state("three", "started")),
    ("crm configure group both one && crm configure modgroup both add three", state("three", f"started on-node {FIRST}")),
    ("crm configure save /run/saved.crm && cibadmin -Q -o configuration && crm configure load replace /run/saved.crm",
     '[ "$0" = "$(cibadmin -Q -o configuration)" ]'),
    ("printf 'primitive four Dummy\\nptest\\nrefresh\\n' | crm configure", printed("four") + " && ! " + configured("four")),
    ("pcs resource create four Dummy group both before three --future --wait", state("four", "started")),
    ("pcs resource description four 'The fourth' && pcs cib element description four", printed("The fourth")),
    ("pcs resource disable four --simulate --brief", printed("three") + " && " + state("four", "started")),
    (f"pcs resource clear one && pcs constraint location both rule score=1 '#uname eq {SECOND}' && pcs resource relocate run",
     state("both", f"started on-node {SECOND}")),
    ("pcs tag create ends one three && pcs resource delete one three", "! " + configured('id="ends"')),
    ("crm corosync set totem.token 5000 && crm corosync reload", "crm corosync get totem.token | grep 5000"),
    ("crm corosync link show", printed(SECOND)),
    ("pcs cluster config uuid generate --force", "pcs cluster config | grep UUID"),
    ("pcs cluster uidgid add uid=nobody && pcs cluster reload corosync && pcs cluster uidgid", printed("uid=nobody")),
    ("crm cluster restart && crm cluster wait_for_startup 60", state("four", "started")),
    ("crm -F configure erase", "crm_resource --wait && ! crm_mon -1 | grep Dummy"),
]


def step_succeeds(lab: Lab, line: str, confirmation: str) -> bool:
    done = lab.lab("exec", "nodo1", "--", "env", "HOME=/run", "sh", "-c", line, check=False)
    output = done.stdout + done.stderr
    if done.returncode == 0:
        done = lab.lab("exec", "nodo1", "--", "sh", "-c", confirmation, done.stdout.strip(), check=False)
        output += done.stdout + done.stderr
    print(f"ok   {line}" if done.returncode == 0 else f"FAIL {line}: exit {done.returncode}\n{output}", flush=True)
    return bool(done.returncode == 0)


def check() -> None:
    with Lab(nodes=2) as lab:
        results = [step_succeeds(lab, *step) for step in STEPS]
    expect(all(results), f"{sum(results)} of {len(results)} commands have the expected result")


if __name__ == "__main__":
    main(check)
