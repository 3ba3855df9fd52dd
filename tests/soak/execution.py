"""Runs one step in a process group of its own, and stops it so that it can remove its labs."""
import contextlib
import fcntl
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from schedule import IDLE_TIME, Step

SOURCE = Path(__file__).resolve().parents[2]
SKIP_EXIT_CODE = 77
# The second form is how run_tests.py lists a skipped test.
SKIP_LINE = re.compile(r"^\s*(?:[Ss]kipped: *|SKIPPED )(\S.*)$", re.MULTILINE)
CLEANUP_SECONDS = 120
POLL_SECONDS = 0.1
PYTHON_PATH = ("tests/support", "tests/system/chaos", "tests/system/watchdog", "tests/system/mixed", "tests/system/services",
               "tests/system/trial", "tests/system/joints", "tests/system/files", "tests/docs")
WHEN_IDLE = [sys.executable, str(SOURCE / "tests/support/when_idle.py")]
# After one of these signals has arrived, every step stops.
received_signals: list[int] = []


@contextlib.contextmanager
def exclusive_run(build: Path) -> Iterator[None]:
    """Handles the signals that end a run, and keeps a second run from overloading the machine."""
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGALRM):
        if signal.getsignal(number) != signal.SIG_IGN:  # nohup ignores SIGHUP
            signal.signal(number, lambda received, _: received_signals.append(received))
    build.parent.mkdir(parents=True, exist_ok=True)
    with (build.parent / "soak.lock").open("w", encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit(f"Cannot start: another 'make soak' or 'make search' uses {build.parent}. Wait for that run, or stop it.")
        yield


def command_for(step: Step, build: Path) -> str:
    return step.command.replace("{build}", shlex.quote(str(build)))


def wait_for(condition: Callable[[], object], seconds: float) -> None:
    deadline = time.monotonic() + seconds
    while not condition() and time.monotonic() < deadline:
        time.sleep(POLL_SECONDS)


def is_group_running(group: int) -> bool:
    """Returns whether a process group has a live process. Zombies do not count, because a container may never reap them."""
    for path in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            state, _, its_group = (path / "stat").read_bytes().rpartition(b")")[2].split()[:3]
            if int(its_group) == group and state != b"Z":
                return True
    return False


def stop(process: subprocess.Popen[bytes]) -> None:
    """Stops a step and all that remains of its process group, and gives them time to remove their labs."""
    # A test stops its own children. If they also got the signal from here, the second one could interrupt their cleanup.
    process.terminate()
    wait_for(lambda: process.poll() is not None, CLEANUP_SECONDS)
    for number in (signal.SIGTERM, signal.SIGKILL):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, number)
        wait_for(lambda: not is_group_running(process.pid), CLEANUP_SECONDS)
    process.wait()


def step_environment(build: Path, source: Path) -> dict[str, str]:
    # Some steps run make, which must not inherit the arguments of `make soak`.
    inherited = {name: value for name, value in os.environ.items() if name not in ("MAKEFLAGS", "MAKELEVEL", "ONLY")}
    return {**inherited, "RELEVO_BIN": f"{build}/bin", "RELEVO_TESTS": f"{build}/tests", "PYTHONUNBUFFERED": "1",
            "PYTHONPATH": ":".join(str(source / directory) for directory in PYTHON_PATH)}


def run_step(step: Step, command: str, source: Path, environment: dict[str, str], log: Path, has_time: Callable[[], bool]) -> tuple[str, str]:
    """Returns the result of a step and the reason for it."""
    is_idle = step.processors == IDLE_TIME
    with log.open("w", encoding="utf-8") as output:
        if missing := [name for name in step.needs if not shutil.which(name) and not (source / name).exists()]:
            return "skipped", f"the step needs {', '.join(missing)}"
        try:
            # In its own session, the step does not receive the terminal's Ctrl-C. Only stop() sends it signals.
            process = subprocess.Popen([*(WHEN_IDLE if is_idle else []), *shlex.split(command)], cwd=source, env=environment,
                                       stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True)
        except OSError as error:
            return "failed", f"the step did not start: {error}"
    remaining = 60 * step.limit_minutes
    while remaining > 0 and not received_signals and process.poll() is None:
        time.sleep(POLL_SECONDS)
        # The other steps may leave no idle time for hours.
        if not is_idle or has_time():
            remaining -= POLL_SECONDS
    status = process.poll()
    stop(process)
    if status is None:
        return ("not run", "interrupted") if received_signals else ("failed", f"the step exceeded its limit of {step.limit_minutes:g} minutes")
    if status not in (0, SKIP_EXIT_CODE):
        return "failed", f"exit status {status}"
    if reasons := SKIP_LINE.findall(log.read_text(encoding="utf-8", errors="replace")):
        return "skipped", "; ".join(dict.fromkeys(reasons))
    return ("passed", "") if status == 0 else ("failed", 'the step skipped without printing "skipped: REASON"')
