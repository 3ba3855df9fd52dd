"""Runs the long tests of steps.py, as many at a time as the processors allow, and ends with the line "N passed, N failed, N skipped".

The logs and results.json are in the directory `soak` next to the build directory. A second run does not repeat the steps that
passed, unless the source of the programs has changed. A change to the documentation or the tests keeps the results.
With --keep, the results also survive a fix of the programs, and the summary names the commit that each older result tested.
The exit status is 0 only if every selected step has passed.
"""
import argparse
import contextlib
import datetime
import fcntl
import hashlib
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from pathlib import Path
from typing import Any

from schedule import IDLE_TIME, Step, startable
from steps import SETS, SOURCE

SKIP_EXIT_CODE = 77
# The second form is how run_tests.py lists a skipped test.
SKIP_LINE = re.compile(r"^\s*(?:[Ss]kipped: *|SKIPPED )(\S.*)$", re.MULTILINE)
CLEANUP_SECONDS = 120
POLL_SECONDS = 0.1
PYTHON_PATH = ("tests/support", "tests/system/chaos", "tests/system/watchdog", "tests/system/mixed", "tests/system/services")
NOT_PROGRAMS = (":!docs", ":!tests", ":!.ci", ":!*.md")  # pathspecs of Git
WHEN_IDLE = [sys.executable, str(SOURCE / "tests/support/when_idle.py")]
Record = dict[str, Any]
received_signals: list[int] = []


def describe_source(source: Path) -> Record:
    """Returns the commit, and a digest of the source of the programs. Both are empty outside a Git checkout.

    The programs themselves contain the commit, so their own digest would change with every commit.
    """
    def git(*words: str) -> bytes:
        return subprocess.run(["git", *words], cwd=source, capture_output=True, check=True).stdout

    if not (source / ".git").exists():
        return {"commit": "", "modified": True, "programs": ""}
    digest = hashlib.sha256()
    for name in sorted(set(git("ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *NOT_PROGRAMS).split(b"\0")[:-1])):
        if (path := source / os.fsdecode(name)).is_file():
            digest.update(name + b"\0" + hashlib.sha256(path.read_bytes()).digest())
    return {"commit": git("rev-parse", "HEAD").decode().strip(), "modified": bool(git("status", "--porcelain")), "programs": digest.hexdigest()}


def read_earlier_steps(path: Path, tested: Record, keep: bool) -> dict[str, Record]:
    """Returns the results of earlier runs. Without `keep`, only those that tested the same programs count."""
    earlier = json.loads(path.read_text(encoding="utf-8"))["steps"] if path.exists() else {}
    return {name: record for name, record in earlier.items()
            if "programs" in record and (keep or "" != record["programs"] == tested["programs"])}


def write_atomically(path: Path, results: Record) -> None:
    temporary = path.with_suffix(".new")
    with temporary.open("w", encoding="utf-8") as file:
        print(json.dumps(results, indent=2), file=file, flush=True)
        os.fsync(file.fileno())
    temporary.replace(path)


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


def run_step(step: Step, command: str, source: Path, environment: dict[str, str], log: Path, is_alone: Callable[[], bool]) -> tuple[str, str]:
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
        if not is_idle or is_alone():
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


def format_step(name: str, record: Record) -> str:
    duration = "" if record["seconds"] is None else datetime.timedelta(seconds=record["seconds"])
    return f"{record['result']:8} {name:32} {duration!s:>8}  {record['reason']}".rstrip()


def print_summary(results: Record, steps: list[Step], directory: Path) -> None:
    print(f"\nCommit {results['commit'][:8] or 'unknown'}{', modified' if results['modified'] else ''}. The logs and results.json are in {directory}.")
    for step in steps:
        record = results["steps"][step.name]
        is_older = record["date"] and record["programs"] != results["programs"]
        print(format_step(step.name, record) + (f"  (with other programs, at commit {record['commit'][:8]})" if is_older else ""))
    outcomes = [results["steps"][step.name]["result"] for step in steps]
    if "not run" in outcomes:
        print(f"{outcomes.count('not run')} of {len(outcomes)} steps were not run.")
    print(", ".join(f"{outcomes.count(result)} {result}" for result in ("passed", "failed", "skipped")))


def run_steps(steps: list[Step], selected: list[Step], source: Path, build: Path, directory: Path, options: argparse.Namespace) -> Record:
    """Runs the selected steps that have not passed yet. Returns the results of all steps, and the earlier ones of other sets."""
    path, tested = directory / "results.json", describe_source(source)
    records = read_earlier_steps(path, tested, options.keep)
    for step in steps:
        command = step.command.replace("{build}", shlex.quote(str(build)))
        if records.get(step.name, {}).get("command") != command or (options.restart and step in selected):
            records[step.name] = {"command": command, "result": "not run", "reason": "", "seconds": None, "date": None}
    results: Record = {**tested, "steps": records}
    write_atomically(path, results)
    pending = [step for step in selected if records[step.name]["result"] != "passed"]
    running: dict[Future[Record], Step] = {}
    count = len(pending)

    def attempt(step: Step) -> Record:
        date, started = datetime.datetime.now().astimezone().isoformat(timespec="seconds"), time.monotonic()
        result, reason = run_step(step, records[step.name]["command"], source, step_environment(build, source),
                                  directory / f"{step.name}.log", lambda: len(running) == 1)
        return {"result": result, "reason": reason, "seconds": round(time.monotonic() - started), "date": date}

    def record(step: Step, outcome: Record) -> None:
        if results["programs"] and describe_source(source)["programs"] != tested["programs"]:
            results.update(modified=True, programs="")
            print("Warning: the source of the programs changed during the run. The next run repeats the steps that end from now on.")
        # An interrupted second attempt must not erase a failure.
        if (outcome["result"], records[step.name]["result"]) != ("not run", "failed"):
            records[step.name].update(outcome, commit=results["commit"], programs=results["programs"])
        write_atomically(path, results)
        print(format_step(step.name, records[step.name]), flush=True)

    with ThreadPoolExecutor(len(selected)) as pool:
        while True:
            for step in [] if received_signals else startable(pending, list(running.values()), options.jobs):
                pending.remove(step)
                print(f"[{count - len(pending)}/{count}] Running {step.name}. The log is {directory}/{step.name}.log.", flush=True)
                running[pool.submit(attempt, step)] = step
            if not running:
                return results
            # With a timeout, this thread also handles a signal that the kernel has delivered to another one.
            for future in wait(running, 1, FIRST_COMPLETED).done:
                record(running.pop(future), future.result())


def main(sets: dict[str, list[Step]], source: Path) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="use the programs of this build directory")
    parser.add_argument("--set", choices=sets, default="full", help="run this set of steps")
    parser.add_argument("--only", default="", metavar="REGEX", help="run only the steps whose names match")
    parser.add_argument("--restart", action="store_true", help="also repeat the selected steps that have passed")
    parser.add_argument("--keep", action="store_true", help="keep the results that tested other programs")
    parser.add_argument("--jobs", type=float, default=len(os.sched_getaffinity(0)), help="use this many processors; 0 runs one step at a time")
    parser.add_argument("--list", action="store_true", help="print the steps and their commands, and run nothing")
    options = parser.parse_args()
    steps = sets[options.set]
    try:
        selected = [step for step in steps if re.search(options.only, step.name)]
    except re.error as error:
        parser.error(f"'{options.only}' is not a valid regular expression: {error}")
    if not selected:
        parser.error(f"no step matches '{options.only}'. Use --list to see the names")
    if options.list:
        for step in selected:
            print(f"{step.name:32} {step.command.replace('{build}', str(options.build))}")
        return 0

    build = options.build.resolve()
    directory = build.parent / "soak"
    directory.mkdir(parents=True, exist_ok=True)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # nohup ignores SIGHUP
            signal.signal(number, lambda received, _: received_signals.append(received))
    with (directory / "lock").open("w", encoding="utf-8") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit(f"Cannot start: another soak run uses {directory}. Wait for that run, or stop it.")
        results = run_steps(steps, selected, source, build, directory, options)
    print_summary(results, steps, directory)
    return 1 if received_signals or any(results["steps"][step.name]["result"] != "passed" for step in selected) else 0


if __name__ == "__main__":
    sys.exit(main(SETS, SOURCE))
