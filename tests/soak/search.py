"""Searches for rare faults with new seeds until a time budget is used: chaos in labs, simulated hours and fuzzing.

The search runs short batches, and stops those that still run when the time is over. It prints each finding with the command
that repeats it. The logs are in the directory `search` next to the build directory.
The exit status is 1 if there is a finding, and 2 if every batch was skipped. A finding blocks no release.
"""
import argparse
import collections
import datetime
import itertools
import math
import random
import re
import signal
import sys
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path

from execution import PYTHON_PATH, SOURCE, command_for, exclusive_run, received_signals, run_step, step_environment
from schedule import IDLE_TIME, Step
from steps import CHAOS, CORPUS, LAST_SIMULATED_SEED, SYSTEM, simulation_name

LONGEST_HOURS = 24 * 365
# chaos.py, relevo_sim_cluster and run_all.sh print the command that repeats only the failed round, seed or input.
REPEAT_LINE = re.compile(r"^\s*(?:to repeat|To replay the first failed seed, run): (.+)$", re.MULTILINE)
PROGRAMS = {"chaos.py": CHAOS, "relevo_sim_cluster": "{build}/tests/relevo_sim_cluster"}
FUZZ_TARGETS = sorted(path.name for path in (SOURCE / "tests/fuzz/corpus").iterdir())

# One batch of each group runs at a time. {seed} is a new seed, and {last_seed} ends a range of 100 seeds.
GROUPS = [
    [
        Step("chaos.no_fencing", f"{CHAOS} --clusters 3,2a,5,2 --jobs 2 --rounds 20 --seed {{seed}}"),
        Step("chaos.supervisor", f"{CHAOS} --supervisor --clusters 3,2a,2,2f,3f,2wd --jobs 3 --rounds 30 --seed {{seed}}"),
        *(Step(f"chaos.{kind}", f"{CHAOS} --{kind} --jobs 4 --rounds 40 --seed {{seed}}") for kind in ("fencing", "watchdog", "witness", "takeovers")),
        Step("chaos.long_outages", f"{CHAOS} --clusters 2f,2af,3f --only device_outage --slow 100 --jobs 5 --rounds 5 --seed {{seed}}"),
        Step("chaos.addresses", f"{SYSTEM}/chaos/addresses.py 14 {{seed}}"),
        Step("witness.faulty_store", f"{SYSTEM}/witness/failover.py faulty_store --runs 3 --seed {{seed}}"),
        Step("forecast.labs", f"{SYSTEM}/forecast/compare.py --pairs 16 --seed {{seed}}"),
    ],
    [
        *(Step(simulation_name(kind), f"{{build}}/tests/relevo_sim_cluster {kind} --first --hours 20 {{seed}}", IDLE_TIME)
          for kind in (*LAST_SIMULATED_SEED, "--takeovers")),
        Step("simulation.forecasts", "{build}/tests/relevo_sim_cluster --forecasts --first {seed} {last_seed}", IDLE_TIME),
        Step("plans.mutations", f"{{build}}/tests/check_plans {CORPUS}/scheduler/xml {CORPUS}/scheduler-3.0/xml --mutations 500 --seed {{seed}}",
             IDLE_TIME, needs=(CORPUS,)),
    ],
    # Each batch builds its own fuzzer, so none can run an outdated one. The first batch also compiles the libraries. libFuzzer chooses its seed.
    [Step(f"fuzz.{target}", f"sh -ec 'cmake --preset fuzz; ninja -C build/fuzz fuzz_{target}; tests/fuzz/run_all.sh build/fuzz 60 {target}'",
          IDLE_TIME, limit_minutes=math.inf, needs=("clang++-22",)) for target in FUZZ_TARGETS],
]


class Search:
    def __init__(self, source: Path, build: Path) -> None:
        self.source, self.build = source, build
        self.directory = build.parent / "search" / datetime.datetime.now().strftime("%Y%m%d-%H%M%S")
        self.directory.mkdir(parents=True, exist_ok=True)
        self.reports: list[str] = []
        self.results: list[str] = []

    def report_finding(self, name: str, reason: str, commands: list[str], log: Path) -> None:
        """The commands need the environment of a step, so that they can be pasted into any shell in the source directory."""
        environment = f"RELEVO_BIN={self.build}/bin PYTHONPATH={':'.join(PYTHON_PATH)} "
        lines = [f"FINDING {name}: {reason}. The log is {log}. To repeat it, run:"]
        for command in commands:
            program, _, arguments = command.partition(" ")
            command = f"{command_for(Step(name, PROGRAMS.get(program, program)), self.build)} {arguments}"
            lines.append("  " + (environment if command.startswith("python3") else "") + command)
        self.reports.append("\n".join(lines))
        print(self.reports[-1], flush=True)

    def run_batch(self, step: Step) -> str:
        seed = random.SystemRandom().randrange(10**6, 1 << 31)  # the gate has the lower seeds
        command = command_for(step, self.build).replace("{seed}", str(seed)).replace("{last_seed}", str(seed + 99))
        log = self.directory / f"{step.name}.{seed}.log"
        result, reason = run_step(step, command, self.source, step_environment(self.build, self.source), log, lambda: True)
        # A batch that the end of the budget has stopped may already have failed a round.
        commands = REPEAT_LINE.findall(log.read_text(encoding="utf-8", errors="replace"))
        if commands or result == "failed":
            self.report_finding(step.name, reason if result == "failed" else "the batch failed before it was stopped", commands or [command], log)
            return "failed"
        print(f"{'stopped' if result == 'not run' else result:8} {log.stem}" + (f": {reason}" if result == "skipped" else ""), flush=True)
        return result

    def run_group(self, steps: list[Step]) -> None:
        """Runs the steps in turn. The order is random, so that short searches do not all run the same ones."""
        turns = collections.deque(random.sample(steps, len(steps)))
        while turns and not received_signals:
            step = turns.popleft()
            self.results.append(result := self.run_batch(step))
            # A step that has failed would mostly repeat its finding. A fuzzer would also delete the input that it has saved.
            if result == "passed":
                turns.append(step)


def hours(text: str) -> float:
    try:
        if 0 < (value := float(text)) <= LONGEST_HOURS:
            return value
    except ValueError:
        pass
    raise argparse.ArgumentTypeError(f"'{text}' is not a number of hours above 0 and up to {LONGEST_HOURS}. Use a value such as 8 or 0.25")


def main(groups: list[list[Step]], source: Path) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="use the programs of this build directory")
    parser.add_argument("--hours", type=hours, required=True, help="search for this many hours, such as 8 or 0.25")
    parser.add_argument("--only", default="", metavar="REGEX", help="run only the batches whose names match, such as chaos, simulation or fuzz")
    parser.add_argument("--list", action="store_true", help="print the selected batches and their commands, and run nothing")
    options = parser.parse_args()
    try:
        groups = [[step for step in group if re.search(options.only, step.name)] for group in groups]
    except re.error as error:
        parser.error(f"'{options.only}' is not a valid regular expression: {error}")
    if not any(groups):
        parser.error(f"no batch matches '{options.only}'. Use --list without --only to see the names")
    build = options.build.resolve()
    if options.list:
        print("\n".join(f"{step.name:32} {command_for(step, build)}" for step in itertools.chain(*groups)))
        return 0
    if not (build / "bin").is_dir():
        parser.error(f"{options.build} has no programs. Run 'make build' first")

    with exclusive_run(build), ThreadPoolExecutor(len(groups)) as pool:
        search = Search(source, build)
        print(f"Searching for {60 * options.hours:g} minutes. The logs are in {search.directory}.", flush=True)
        signal.setitimer(signal.ITIMER_REAL, 3600 * options.hours)
        runs = [pool.submit(search.run_group, group) for group in groups]
        # With a timeout, this thread also handles a signal that the kernel has delivered to another one.
        while wait(runs, 1).not_done:
            pass
        for run in runs:
            run.result()
    counts = collections.Counter(search.results)
    print("\n" + "".join(f"{report}\n" for report in search.reports), end="")
    print(f"{counts['not run']} batches were stopped before their end, without a finding.")
    if is_empty := counts["skipped"] == len(search.results):
        print("Nothing was searched, because every batch was skipped. Run 'make deps-search deps-witness' to install what they need.")
    print(", ".join(f"{counts[result]} {result}" for result in ("passed", "failed", "skipped")))
    return 1 if counts["failed"] else 2 if is_empty else 0


if __name__ == "__main__":
    sys.exit(main(GROUPS, SOURCE))
