"""Runs the release gate: the steps of steps.py, as many at a time as the processors allow. The last line is "N passed, N failed, N skipped".

The logs and results.json are in the directory `soak` next to the build directory. A second run does not repeat the steps that
passed, unless the source of the programs has changed. A change to the documentation or the tests keeps the results.
With --keep, the results also survive a fix of the programs, and the summary names the commit that each older result tested.
A step with inputs of its own runs only if it has not passed with those inputs, here or according to passed_inputs.txt.
A step that fails is repeated once, alone, and both results are kept. The exit status is 0 only if every selected step has passed.
"""
import argparse
import datetime
import json
import os
import re
import sys
import time
from collections.abc import Callable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from pathlib import Path
from typing import Any

from execution import SOURCE, command_for, exclusive_run, received_signals, run_step, step_environment
from records import (DURATIONS, MEASURED, PASSED_INPUTS, digest_of, digest_of_inputs, git, read_durations, read_table, seconds_of,
                     update_table)
from schedule import IDLE_TIME, Step, in_start_order, scheduled_seconds, startable
from steps import REFERENCE_PROCESSORS, all_steps

NOT_PROGRAMS = (":!docs", ":!tests", ":!.ci", ":!*.md")  # pathspecs of Git
ALONE = 0  # as a number of processors
Record = dict[str, Any]


def describe_source(source: Path) -> Record:
    """Returns the commit, and a digest of the source of the programs. Both are empty outside a Git checkout.

    The programs themselves contain the commit, so their own digest would change with every commit.
    """
    if not (programs := digest_of(source, NOT_PROGRAMS)):
        return {"commit": "", "modified": True, "programs": ""}
    return {"commit": git(source, "rev-parse", "HEAD").decode().strip(), "modified": bool(git(source, "status", "--porcelain")), "programs": programs}


def write_atomically(path: Path, results: Record) -> None:
    temporary = path.with_suffix(".new")
    with temporary.open("w", encoding="utf-8") as file:
        print(json.dumps(results, indent=2), file=file, flush=True)
        os.fsync(file.fileno())
    temporary.replace(path)


class Gate:
    """The results of all steps in one checkout."""

    def __init__(self, steps: list[Step], source: Path, build: Path, keep: bool) -> None:
        self.steps, self.source, self.build, self.directory = steps, source, build, build.parent / "soak"
        self.durations = read_durations(source)
        self.inputs = {step.name: digest_of_inputs(step, source) for step in steps}
        self.passed_inputs = read_table(source / PASSED_INPUTS)
        self.tested = describe_source(source)
        path = self.directory / "results.json"
        earlier = json.loads(path.read_text(encoding="utf-8"))["steps"] if path.exists() else {}
        self.records: dict[str, Record] = {}
        for step in steps:
            record = earlier.get(step.name, {})
            self.records[step.name] = record if self.is_current(step, record, keep) else self.empty_record(step)

    def empty_record(self, step: Step) -> Record:
        return {"command": command_for(step, self.build), "result": "not run", "reason": "", "seconds": None, "date": None}

    def is_current(self, step: Step, record: Record, keep: bool) -> bool:
        """Returns whether the result of an earlier run still counts."""
        if record.get("command") != command_for(step, self.build) or "inputs" not in record:
            return False
        if step.inputs:
            return "" != record["inputs"] == self.inputs[step.name]
        return keep or "" != record["programs"] == self.tested["programs"]

    def is_unchanged(self, step: Step) -> bool:
        """Returns whether the repository records a pass with the present inputs. A later failure in this checkout overrules that."""
        has_passed = step.name in self.passed_inputs and self.passed_inputs[step.name][0] == self.inputs[step.name]
        return has_passed and self.records[step.name]["result"] != "failed"

    def is_not_due(self, step: Step) -> bool:
        return self.records[step.name]["result"] == "not run" and self.is_unchanged(step)

    def select(self, only: str, set_name: str) -> list[Step]:
        """Returns the steps of a set whose names match, and their prerequisites."""
        steps = [step for step in self.steps if re.search(only, step.name)
                 and (not step.inputs or set_name == "full" or (set_name == "gate" and not self.is_unchanged(step)))]
        names = {name for step in steps for name in (step.name, step.prerequisite)}
        return in_start_order([step for step in self.steps if step.name in names], seconds_of(self.durations))

    def describe_schedule(self, steps: list[Step], processors: float) -> str:
        minutes = scheduled_seconds(steps, seconds_of(self.durations), processors) / 60
        measured = sum(step.name in self.durations and self.durations[step.name].basis == MEASURED for step in steps)
        return (f"{len(steps)} steps are scheduled for {minutes:.0f} minutes. "
                f"The durations of {measured} steps are measured, and those of {len(steps) - measured} are estimated.")

    def save(self) -> None:
        write_atomically(self.directory / "results.json", {**self.tested, "steps": self.records})

    def store(self, step: Step, outcome: Record) -> None:
        if self.tested["programs"] not in ("", describe_source(self.source)["programs"]):
            self.tested.update(modified=True, programs="")
            print("Warning: the source of the programs changed during the run. The next run repeats the steps that end from now on.")
        record = self.records[step.name]
        # An interrupted attempt must not erase a failure, and neither must one that passes.
        if (outcome["result"], record["result"]) != ("not run", "failed"):
            if record["result"] == "failed":
                record.setdefault("failed_attempts", []).append({key: record[key] for key in ("reason", "seconds", "date", "log")})
            inputs = digest_of_inputs(step, self.source)
            record.update(outcome, commit=self.tested["commit"], programs=self.tested["programs"],
                          inputs=inputs if inputs == self.inputs[step.name] else "")
        self.save()
        print(self.format_result(step), flush=True)

    def run_together(self, steps: list[Step], processors: float, is_repeat: bool = False) -> None:
        pending = list(steps)
        running: dict[Future[Record], Step] = {}

        def attempt(step: Step, log: Path) -> Record:
            date, started = datetime.datetime.now().astimezone().isoformat(timespec="seconds"), time.monotonic()
            result, reason = run_step(step, command_for(step, self.build), self.source, step_environment(self.build, self.source),
                                      log, lambda: all(other.processors == IDLE_TIME for other in running.copy().values()))
            return {"result": result, "reason": reason, "seconds": round(time.monotonic() - started), "date": date, "log": log.name,
                    "processors": processors}

        with ThreadPoolExecutor(len(steps) or 1) as pool:
            while True:
                for step in [] if received_signals else startable(pending, list(running.values()), processors):
                    pending.remove(step)
                    record = self.records[step.name]
                    failures = len(record.get("failed_attempts", [])) + (record["result"] == "failed")
                    log = self.directory / (f"{step.name}.attempt{failures + 1}.log" if failures else f"{step.name}.log")
                    action = f"Repeating {step.name} alone" if is_repeat else f"Running {step.name}"
                    print(f"[{len(steps) - len(pending)}/{len(steps)}] {action}. The log is {log}.", flush=True)
                    running[pool.submit(attempt, step, log)] = step
                if not running:
                    return
                # With a timeout, this thread also handles a signal that the kernel has delivered to another one.
                for future in wait(running, 1, FIRST_COMPLETED).done:
                    self.store(running.pop(future), future.result())

    def run(self, selected: list[Step], processors: float, restart: bool) -> None:
        """Runs the selected steps that have not passed yet, and then repeats those that have failed."""
        self.directory.mkdir(exist_ok=True)
        if restart:
            self.records |= {step.name: self.empty_record(step) for step in selected}
        self.save()
        pending = [step for step in selected if self.records[step.name]["result"] != "passed"]
        print(self.describe_schedule(pending, processors), flush=True)
        self.run_together(pending, processors)
        self.run_together([step for step in pending if self.records[step.name]["result"] == "failed"], ALONE, is_repeat=True)

    def format_result(self, step: Step) -> str:
        record = self.records[step.name]
        if self.is_not_due(step):
            return f"{'not due':8} {step.name:44} {'':8}  it has passed with these inputs (commit: {self.passed_inputs[step.name][1]})"
        duration = "" if record["seconds"] is None else datetime.timedelta(seconds=record["seconds"])
        notes = [record["reason"], *(f"(failed before: {earlier['reason']}, see {earlier['log']})" for earlier in record.get("failed_attempts", []))]
        if record["date"] and record["programs"] != self.tested["programs"]:
            notes.append(f"(with other programs, at commit {record['commit'][:8]})")
        return f"{record['result']:8} {step.name:44} {duration!s:>8}  {' '.join(filter(None, notes))}".rstrip()

    def print_summary(self, steps: list[Step], seconds: float) -> None:
        print(f"\nCommit {self.tested['commit'][:8] or 'unknown'}{', modified' if self.tested['modified'] else ''}. "
              f"This run took {seconds / 60:.0f} minutes. The logs and results.json are in {self.directory}.")
        print("\n".join(map(self.format_result, steps)))
        passed = [step.name for step in steps if self.records[step.name]["result"] == "passed"]
        if repeated := [name for name in passed if self.records[name].get("failed_attempts")]:
            print(f"Warning: these steps failed before they passed, which can hide a race. Read their first logs: {', '.join(repeated)}")
        if any(step.inputs and step.name in passed and not self.is_unchanged(step) for step in steps):
            print("Steps have passed with new inputs. Run 'make soak-record', so that other clones do not repeat them.")
        outcomes = [self.records[step.name]["result"] for step in steps if not self.is_not_due(step)]
        if "not run" in outcomes:
            print(f"{outcomes.count('not run')} of {len(outcomes)} steps were not run.")
        print(", ".join(f"{outcomes.count(result)} {result}" for result in ("passed", "failed", "skipped")))

    def record_in_repository(self) -> None:
        """Copies the durations and the inputs of the passed steps. A duration counts only if the step shared two processors."""
        passed = {name: record for name, record in self.records.items() if record["result"] == "passed"}
        if not passed:
            sys.exit(f"Cannot record: {self.directory} has no passed step. Run 'make soak' first.")
        durations = {name: [str(record["seconds"]), MEASURED] for name, record in passed.items() if record["processors"] == REFERENCE_PROCESSORS}
        inputs = {name: [record["inputs"], record["commit"][:8]] for name, record in passed.items() if record["inputs"]}
        update_table(self.source / DURATIONS, durations, self.steps)
        update_table(self.source / PASSED_INPUTS, inputs, self.steps)
        print(f"Recorded {len(durations)} durations in {DURATIONS}, and the inputs of {len(inputs)} steps in {PASSED_INPUTS}. Commit both files.")
        if len(durations) < len(passed):
            print(f"{len(passed) - len(durations)} steps keep their durations, because they ran alone or not with JOBS={REFERENCE_PROCESSORS}.")

    def print_list(self, selected: list[Step], processors: float) -> None:
        for step in sorted(selected, key=lambda step: step.name):
            duration = self.durations.get(step.name)
            text = f"{duration.seconds} s {duration.basis}" if duration else "no duration"
            print(f"{step.name:44} {text:>16}  {'inputs' if step.inputs else 'always'}  {command_for(step, self.build)}")
        print(self.describe_schedule(selected, processors))


def main(read_steps: Callable[[Path], list[Step]], source: Path) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="use the programs and the tests of this build directory")
    parser.add_argument("--set", choices=("gate", "short", "full"), default="gate",
                        help="run the steps with inputs of their own after a change (gate), never (short) or always (full)")
    parser.add_argument("--only", default="", metavar="REGEX", help="run only the steps whose names match; a name begins with its area")
    parser.add_argument("--restart", action="store_true", help="also repeat the selected steps that have passed")
    parser.add_argument("--keep", action="store_true", help="keep the results that tested other programs")
    parser.add_argument("--jobs", type=float, default=len(os.sched_getaffinity(0)), help="use this many processors; 0 runs one step at a time")
    action = parser.add_mutually_exclusive_group()
    action.add_argument("--list", action="store_true", help="print the selected steps with their durations and commands, and run nothing")
    action.add_argument("--record", action="store_true", help="copy the durations and inputs of all passed steps to the repository, and run nothing")
    options = parser.parse_args()
    build = options.build.resolve()
    try:
        steps = read_steps(build)
        matching = [step for step in steps if re.search(options.only, step.name)]
    except FileNotFoundError:
        parser.error(f"{options.build} is not a build directory with tests. Run 'make build' first")
    except re.error as error:
        parser.error(f"'{options.only}' is not a valid regular expression: {error}")
    if not any(options.set != "short" or not step.inputs for step in matching):
        parser.error(f"no step of the set '{options.set}' matches '{options.only}'. Run 'make soak-list SET=full' to see the names")
    if options.list:
        gate = Gate(steps, source, build, options.keep)
        gate.print_list(gate.select(options.only, options.set), options.jobs)
        return 0
    if options.record:
        Gate(steps, source, build, keep=True).record_in_repository()
        return 0

    with exclusive_run(build):
        gate, started = Gate(steps, source, build, options.keep), time.monotonic()
        selected = gate.select(options.only, options.set)
        gate.run(selected, options.jobs, options.restart)
    gate.print_summary([step for step in steps if options.set != "short" or not step.inputs], time.monotonic() - started)
    return 1 if received_signals or any(gate.records[step.name]["result"] != "passed" for step in selected) else 0


if __name__ == "__main__":
    sys.exit(main(all_steps, SOURCE))
