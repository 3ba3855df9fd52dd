"""ocf:pacemaker:controld starts, monitors and stops a slow daemon, and never reports a node with lockspaces as stopped.

The test runs in its own mount, PID and network namespaces. A tmpfs replaces /sys/kernel, and scripts replace the programs.
"""
import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from labkit import BIN, expect, main, run, wait_until

LOCKSPACE = Path("/sys/kernel/dlm/data")
ADDRESSES = Path("/sys/kernel/config/dlm/cluster/comms/1/addr_list")
# Each script first appends its call to $STATE/calls. A file in $STATE selects a fault.
PROGRAMS = {
    "modprobe": '[ -e "$STATE/no-module" ] && exit 1; touch "$STATE/module"',
    "mount": '[ -e "$STATE/module" ] && mkdir -p /sys/kernel/config/dlm',
    "rmdir": 'rm -r "$@"',
    "crm_attribute": '[ -e "$STATE/no-cib" ] && exit 102; cat "$STATE/$4" 2>/dev/null || true',
    "stonith_admin": "sleep 0.2; exit 1",
    "dlm_tool": '[ -e "$STATE/merged" ]; echo "stateful_merge_wait=$((1 - $?))"',
    "dlm_controld": f"""
if [ "$1" != --foreground ]; then
  [ "$1" != --wrong ] || exit 2
  echo "$LD_LIBRARY_PATH" > "$STATE/libraries"
  setsid "$0" --foreground >/dev/null 2>&1 &
  exec sleep 0.2
fi
signals=0
trap 'signals=$((signals + 1))' TERM
sleep 1
[ ! -e "$STATE/crash" ] || exit 1
[ -e "$STATE/hang" ] || {{ mkdir -p {ADDRESSES.parent}; echo 192.0.2.1 > {ADDRESSES}; }}
echo $$ > "$STATE/pid"
until [ $signals -ge 2 ]; do sleep 0.1; done  # the first signal is lost
""",
}


class Host:
    """An installation of the agent, with stand-ins for everything that it calls."""

    def __init__(self, state: Path) -> None:
        self.state = state
        self.agent = state / "ocf/resource.d/pacemaker/controld"
        for directory in (self.agent.parent, state / "corosync", state / "bin"):
            directory.mkdir(parents=True)
        shutil.copy(f"{BIN}/../ocf/resource.d/pacemaker/controld", self.agent)
        (state / "corosync/libcpg.so.4").touch()
        for name, script in PROGRAMS.items():
            (state / "bin" / name).write_text(f'#!/bin/sh\necho "{name} $*" >> "$STATE/calls"\n{script}\n')
            (state / "bin" / name).chmod(0o755)

    def check(self, what: str, action: str, code: int, reason: str = "", fault: str = "", **parameters: str) -> str:
        """Runs an action, checks its result, and returns the calls that it made."""
        (self.state / "calls").write_text("")
        if fault:
            (self.state / fault).write_text("false\n")
        parameters = {"CRM_meta_timeout": "7000", "CRM_meta_on_node": "node1", **parameters}
        environment = {"PATH": f"{self.state}/bin:/usr/bin:/bin", "STATE": str(self.state)}
        environment |= {f"OCF_RESKEY_{name}": value for name, value in parameters.items()}
        done = run(self.agent, action, env=environment, check=False, timeout=30)
        if fault:
            (self.state / fault).unlink()
        print(done.stderr, end="")
        expect(done.returncode == code and reason in done.stderr.partition("ocf-exit-reason:")[2], what)
        return (self.state / "calls").read_text()

    def kill_daemon(self) -> None:
        """Leaves a zombie, because the test is the init process and does not reap it."""
        pid = int((self.state / "pid").read_text())
        os.kill(pid, 9)
        wait_until("the daemon has exited", lambda: ") Z " in Path(f"/proc/{pid}/stat").read_text())


def check_refusals(host: Host) -> None:
    host.check("a probe without the daemon reports a stopped resource", "monitor", 7, "absent is not installed", daemon="absent")
    host.check("a stop without the daemon succeeds", "stop", 0, daemon="absent")
    host.check("a start without the daemon fails", "start", 5, "absent is not installed", daemon="absent")
    for action in ("start", "validate-all"):
        host.check(f"{action} refuses a unique clone", action, 6, "globally-unique", CRM_meta_globally_unique="true")
    for name in ("stonith-enabled", "fencing-enabled"):
        host.check(f"a start refuses {name}=false", "start", 6, f"{name}=true", fault=name)
    host.check("an unreadable CIB is not a configuration error", "start", 1, "cannot read", fault="no-cib")
    host.check("a start needs the kernel module", "start", 5, "kernel module", fault="no-module")
    host.check("a start reports wrong options", "start", 1, "status 2", args="--wrong")
    host.check("a start reports a daemon that exits", "start", 1, "exited during its start", fault="crash")
    host.check("a start reports a daemon that never becomes ready", "start", 1, "node addresses", fault="hang")
    host.check("a stop ends that daemon", "stop", 0)


def check_life_cycle(host: Host) -> None:
    calls = host.check("allow_stonith_disabled permits a start", "start", 0, fault="stonith-enabled", allow_stonith_disabled="yes")
    expect("dlm_controld -s 0\n" in calls and ADDRESSES.exists(), "the start passes the default options and waits for the addresses")
    expect(Path((host.state / "libraries").read_text().strip()).samefile(host.state / "corosync"), "the daemon gets Relevo's libraries")
    expect("dlm_controld" not in host.check("a second start succeeds", "start", 0), "it starts no second daemon")
    host.check("the monitor fails after a stateful merge", "monitor", 1, "have merged", fault="merged")
    host.kill_daemon()
    calls = host.check("a killed daemon without lockspaces is stopped", "monitor", 7, "not running", CRM_meta_interval="10000")
    expect(not calls, "the node is not fenced")
    started = time.monotonic()
    host.check("the daemon starts again", "start", 0)
    expect(time.monotonic() - started > 1, "the start ignores the addresses of the killed daemon")


def check_lockspaces(host: Host) -> None:
    LOCKSPACE.mkdir(parents=True)
    host.check("the monitor succeeds with a lockspace", "monitor", 0)
    host.check("a mistyped parameter does not hide the daemon", "monitor", 0, daemon="absent")
    host.check("a stop fails while a lockspace is in use", "stop", 1, "in use (data)")
    with subprocess.Popen(["sh", "-c", f"sleep 1; rmdir {LOCKSPACE}"]):
        host.check("a stop waits until the lockspace is released", "stop", 0)
    host.check("the daemon is then stopped", "monitor", 7)
    host.check("the daemon starts again", "start", 0)
    LOCKSPACE.mkdir()
    host.kill_daemon()
    for action in ("monitor", "stop", "start"):
        calls = host.check(f"{action} fails if a lockspace outlives the daemon", action, 1, "must be fenced")
        expect(calls == "stonith_admin --reboot node1 --tag controld\n", "it only requests the fencing of this node")
    host.check("a probe without the daemon also fails", "monitor", 1, "must be fenced", daemon="absent")


def test() -> None:
    if os.getpid() != 1:
        with tempfile.TemporaryDirectory() as state:
            namespaces = ["unshare", "--mount", "--net", "--pid", "--kill-child", "--mount-proc"]
            code = subprocess.run([*namespaces, sys.executable, __file__, state], check=False).returncode
        sys.exit(code)
    run("mount", "-t", "tmpfs", "none", "/sys/kernel")
    host = Host(Path(sys.argv[1]))
    check_refusals(host)
    check_life_cycle(host)
    check_lockspaces(host)


if __name__ == "__main__":
    main(test)
