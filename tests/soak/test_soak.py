"""Tests soak.py and search.py with stand-in steps in a temporary Git repository, and checks the tables of real steps.

RELEVO_BUILD names a build directory with tests.
"""
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

from execution import PYTHON_PATH, SOURCE, wait_for
from records import DURATIONS, ESTIMATED, MEASURED, PASSED_INPUTS, files_of, read_durations, read_table, seconds_of
from schedule import BUSY_LAB, IDLE_TIME, SYSTEM_TEST, WHOLE_MACHINE, Step, scheduled_seconds, startable
from search import GROUPS
from steps import LIMIT_MINUTES, REFERENCE_PROCESSORS, REGULAR_STEPS, STEPS_WITH_INPUTS, all_steps, read_tests, soak_tests

HERE = Path(__file__).resolve().parent
LISTED_STEPS = REGULAR_STEPS + STEPS_WITH_INPUTS
BATCHES = [step for group in GROUPS for step in group]
# Simulates a test with a slow cleanup. On SIGTERM, the parent shell exits immediately, and its child deletes build/lab 0.2 s later.
LAB = """sh -c '(trap "sleep 0.2; rm build/lab; exit 1" TERM; touch build/lab; while :; do sleep 0.1; done) & wait'"""


def counted(name: str, script: str = "true", **fields: Any) -> Step:
    """Returns a step that records each of its runs."""
    return Step(name, f"sh -c 'echo {name} >> build/runs; {script}'", **fields)


class Checkout(unittest.TestCase):
    """Provides the repository, and runs the program in it."""
    program = "from soak import main; sys.exit(main(lambda build: STEPS, SOURCE))"

    def setUp(self) -> None:
        self.source = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.source)
        (self.source / ".gitignore").write_text("/build/\n")
        (self.source / "tests/soak").mkdir(parents=True)
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "First")

    def git(self, *words: str) -> str:
        return subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words],
                              cwd=self.source, capture_output=True, text=True, check=True).stdout.strip()

    def start(self, steps: list[Step], *options: str) -> subprocess.Popen[str]:
        # A caller that runs in the background passes on an ignored SIGINT.
        program = ("import pathlib, signal, sys; from math import inf; from schedule import Step; signal.signal(signal.SIGINT, signal.SIG_DFL); "
                   f"STEPS, SOURCE = {steps!r}, pathlib.Path({str(self.source)!r}); {self.program}")
        process = subprocess.Popen([sys.executable, "-B", "-c", program, self.source / "build/release", *options],
                                   cwd=HERE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)
        return process

    def soak(self, steps: list[Step], *options: str) -> tuple[int, str]:
        """Returns the exit status and the last line of a run."""
        process = self.start(steps, *options)
        last_line = process.communicate()[0].splitlines()[-1]
        return process.returncode, last_line

    def results(self) -> Any:
        return json.loads((self.source / "build/soak/results.json").read_text())

    def outcomes(self) -> list[str]:
        return [record["result"] for record in self.results()["steps"].values()]

    def runs(self) -> list[str]:
        return (self.source / "build/runs").read_text().split()


class Runner(Checkout):
    def test_a_second_run_repeats_only_the_steps_that_did_not_pass(self) -> None:
        steps = [counted("bad", "echo broken; exit 3"), counted("good")]
        for _ in range(2):
            self.assertEqual(self.soak(steps), (1, "1 passed, 1 failed, 0 skipped"))
        self.assertEqual(self.runs(), ["bad", "good", "bad", "bad", "bad"])
        self.assertEqual((self.source / "build/soak/bad.log").read_text(), "broken\n")
        self.assertEqual((self.results()["commit"], self.results()["modified"]), (self.git("rev-parse", "HEAD"), False))

    def test_only_a_change_to_the_programs_or_a_restart_starts_over(self) -> None:
        self.soak([counted("good")])
        for name, runs in (("README.md", 1), ("docs/page", 1), ("tests/script", 1), ("cli/main.cpp", 2)):
            (self.source / name).parent.mkdir(exist_ok=True)
            (self.source / name).touch()
            self.git("add", ".")
            self.git("commit", "-m", name)
            self.soak([counted("good")])
            self.assertEqual(len(self.runs()), runs)
        self.soak([counted("good")], "--restart")
        self.assertEqual(len(self.runs()), 3)

    def test_after_a_fix_the_kept_results_name_their_commit(self) -> None:
        steps = [counted("affected"), counted("other")]
        self.soak(steps)
        first = self.git("rev-parse", "HEAD")
        (self.source / "fix").touch()
        self.git("add", ".")
        self.git("commit", "-m", "Fix")
        summary = self.start(steps, "--keep", "--restart", "--only", "affected").communicate()[0]
        self.assertEqual(re.findall(r"passed +(\w+) .*at commit (\w+)", summary), [("other", first[:8])])
        self.soak(steps)
        self.assertEqual(self.runs(), ["affected", "other", "affected", "other"])

    def test_steps_that_fit_run_at_the_same_time(self) -> None:
        steps = [Step(own, f"sh -c 'touch build/{own}; until [ -e build/{other} ]; do sleep 0.1; done'", BUSY_LAB, limit_minutes=1)
                 for own, other in (("a", "b"), ("b", "a"))]
        self.assertEqual(self.soak(steps, "--jobs", "1"), (0, "2 passed, 0 failed, 0 skipped"))

    def test_the_limit_of_a_step_on_idle_time_runs_only_after_the_steps_with_deadlines(self) -> None:
        self.soak([Step("lab", "sleep 2", BUSY_LAB), Step("endless", "sleep 600", IDLE_TIME, limit_minutes=0.002)])
        self.assertEqual(self.outcomes(), ["passed", "failed"])
        self.assertGreaterEqual(self.results()["steps"]["endless"]["failed_attempts"][0]["seconds"], 1)

    def test_two_steps_on_idle_time_reach_their_limits_together(self) -> None:
        self.soak([Step(name, "sleep 600", IDLE_TIME, limit_minutes=0.002) for name in ("first", "second")], "--jobs", "2")
        self.assertEqual(self.outcomes(), ["failed", "failed"])

    def test_a_failed_step_is_repeated_alone_and_both_results_are_kept(self) -> None:
        flaky = [counted(name, f"[ -e build/{name} ] && mkdir build/alone && sleep 0.3 && rmdir build/alone || ! touch build/{name}",
                         processors=BUSY_LAB) for name in ("a", "b")]
        self.assertEqual(self.soak(flaky, "--jobs", "2"), (0, "2 passed, 0 failed, 0 skipped"))
        record = self.results()["steps"]["a"]
        self.assertEqual([attempt["log"] for attempt in (*record["failed_attempts"], record)], ["a.log", "a.attempt2.log"])
        self.assertIn("a.log", self.start(flaky).communicate()[0])
        self.assertEqual(len(self.runs()), 4)

    def test_a_selected_step_brings_its_prerequisite(self) -> None:
        steps = [counted("install", prerequisite="package"), counted("other"), counted("package", processors=IDLE_TIME)]
        self.soak(steps, "--only", "install")
        self.assertEqual(self.runs(), ["package", "install"])

    def test_a_step_with_inputs_runs_only_after_they_or_its_command_have_changed(self) -> None:
        for name, text, script, runs in (("model", "1", "true", 1), ("program", "1", "true", 1), ("model", "2", "true", 2), ("model", "2", ":", 3)):
            (self.source / name).write_text(text)
            self.assertEqual(self.soak([counted("check", script, inputs=("model",))])[0], 0)
            self.assertEqual(len(self.runs()), runs)

    def test_a_new_clone_omits_the_steps_whose_inputs_are_recorded(self) -> None:
        (self.source / "model").touch()
        steps = [counted("always"), counted("bad", "false", inputs=("model",)), counted("good", inputs=("model",))]
        self.soak(steps)
        self.soak(steps, "--record")
        self.assertEqual(list(read_table(self.source / PASSED_INPUTS)), ["good"])
        for options, runs, last_line in (((), {"always", "bad"}, "1 passed, 1 failed"), (("--set", "short"), {"always"}, "1 passed, 0 failed"),
                                         (("--set", "full"), {"always", "bad", "good"}, "2 passed, 1 failed")):
            shutil.rmtree(self.source / "build")
            self.assertEqual((self.soak(steps, *options)[1], set(self.runs())), (f"{last_line}, 0 skipped", runs))

    def test_a_failure_overrules_a_recorded_pass(self) -> None:
        steps = [counted("check", "[ ! -e build/broken ]", inputs=(".gitignore",))]
        self.soak(steps)
        self.soak(steps, "--record")
        (self.source / "build/broken").touch()
        for options in (("--set", "full", "--restart"), ()):
            self.assertEqual(self.soak(steps, *options), (1, "0 passed, 1 failed, 0 skipped"))

    def test_only_a_pass_on_two_shared_processors_replaces_an_estimate(self) -> None:
        steps = [counted("bad", "false"), counted("good"), counted("repeated", "[ -e build/once ] || ! touch build/once"), counted("serial")]
        (self.source / DURATIONS).write_text("".join(f"{name} 999 {ESTIMATED}\n" for name in ("deleted", *(step.name for step in steps))))
        self.soak(steps, "--jobs", "0", "--only", "serial")
        self.soak(steps, "--jobs", "2")
        self.soak(steps, "--record")
        self.assertEqual(read_durations(self.source), {**dict.fromkeys(("bad", "repeated", "serial"), (999, ESTIMATED)),
                                                       "good": (self.results()["steps"]["good"]["seconds"], MEASURED)})

    def test_a_modified_tree_resumes_only_with_the_same_changes(self) -> None:
        for name, text, runs in (("new", "1", 1), ("new", "1", 1), ("new", "2", 2), (".gitignore", "build\n", 3)):
            (self.source / name).write_text(text)
            self.soak([counted("good")])
            self.assertEqual((len(self.runs()), self.results()["modified"]), (runs, True))

    def test_a_change_during_the_run_prevents_resuming(self) -> None:
        for _ in range(2):
            self.soak([counted("edit", "touch new")])
            self.assertTrue(self.results()["modified"])
            (self.source / "new").unlink()
        self.assertEqual(len(self.runs()), 2)

    def test_steps_that_are_not_selected_are_shown_as_not_run(self) -> None:
        self.assertEqual(self.soak([counted("one"), counted("two")], "--only", "two"), (0, "1 passed, 0 failed, 0 skipped"))
        self.assertEqual(self.outcomes(), ["not run", "passed"])

    def test_a_skip_needs_a_reason_and_never_passes(self) -> None:
        self.soak([counted("whole", "echo skipped: no disk; exit 77"), counted("part", "echo skipped: no disk"),
                   counted("ctest", "echo SKIPPED disks: no disk"), Step("tool", "true", needs=("/missing",)),
                   counted("silent", "exit 77"), counted("bad", "echo skipped: no disk; exit 1"), Step("absent", "/missing")])
        self.assertEqual(self.outcomes(), ["skipped"] * 4 + ["failed"] * 3)

    def test_a_run_with_a_skipped_step_does_not_succeed(self) -> None:
        self.assertEqual(self.soak([counted("good"), Step("tool", "true", needs=("/missing",))]), (1, "1 passed, 0 failed, 1 skipped"))

    def test_a_step_that_exceeds_its_limit_fails_and_the_next_step_runs(self) -> None:
        self.assertEqual(self.soak([Step("slow", "sleep 600", limit_minutes=0.002), counted("good")]), (1, "1 passed, 1 failed, 0 skipped"))

    def test_a_signal_lets_the_step_clean_up_and_keeps_the_earlier_results(self) -> None:
        lab = self.source / "build/lab"
        for number in (signal.SIGINT, signal.SIGTERM):
            process = self.start([counted("first"), Step("lab", LAB), counted("last")])
            wait_for(lab.exists, 60)
            process.send_signal(number)
            self.assertIn("2 of 3 steps were not run", process.communicate()[0])
            self.assertEqual((process.returncode, lab.exists()), (1, False))
            self.assertEqual((self.outcomes(), self.runs()), (["passed", "not run", "not run"], ["first"]))


class Search(Checkout):
    program = "from search import main; sys.exit(main([[step] for step in STEPS], SOURCE))"

    def search(self, steps: list[Step], hours: str = "1") -> tuple[int, str]:
        (self.source / "build/release/bin").mkdir(parents=True, exist_ok=True)
        process = self.start(steps, "--hours", hours)
        output = process.communicate()[0]
        return process.returncode, output

    def test_each_batch_has_a_new_seed_and_a_finding_names_its_command(self) -> None:
        status, output = self.search([Step("third", "sh -c 'echo {seed} >> build/runs; [ $(wc -l < build/runs) -lt 3 ]'")])
        self.assertEqual((status, len(set(self.runs())), output.splitlines()[-1]), (1, 3, "2 passed, 1 failed, 0 skipped"))
        self.assertIn(f"  sh -c 'echo {self.runs()[-1]} >>", output)

    def test_the_end_of_the_budget_is_no_finding(self) -> None:
        status, output = self.search([Step("endless", "sleep 600")], "0.0002")
        self.assertEqual((status, output.splitlines()[-1]), (0, "0 passed, 0 failed, 0 skipped"))

    def test_a_search_that_skips_every_batch_does_not_succeed(self) -> None:
        status, output = self.search([Step("tool", "true", needs=("/missing",))])
        self.assertEqual((status, output.splitlines()[-1]), (2, "0 passed, 0 failed, 1 skipped"))

    def test_a_stopped_batch_reports_the_round_that_it_has_failed(self) -> None:
        (self.source / "build/release/bin").mkdir(parents=True)
        process = self.start([Step("chaos", "sh -c 'echo to repeat: chaos.py --first 7; touch build/failed; sleep 600'")], "--hours", "1")
        wait_for((self.source / "build/failed").exists, 60)
        process.send_signal(signal.SIGALRM)
        self.assertRegex(process.communicate()[0], "RELEVO_BIN=.* python3 tests/system/chaos/chaos.py --first 7")
        self.assertEqual(process.returncode, 1)

    def test_a_wrong_budget_runs_nothing(self) -> None:
        for hours in ("0", "-1", "nan", "inf", "2h", ""):
            self.assertEqual(self.search([counted("batch")], hours), (2, ""))


class Schedule(unittest.TestCase):
    def started(self, pending: list[float], running: list[float], processors: float = 2) -> list[float]:
        steps = [[Step("step", "true", share) for share in shares] for shares in (pending, running)]
        return [step.processors for step in startable(steps[0], steps[1], processors)]

    def test_small_steps_fill_the_free_processors(self) -> None:
        self.assertEqual(self.started([2, 0.5, 1, 0.5, 0.25], [1]), [0.5, 0.5])

    def test_one_step_at_a_time_uses_the_idle_time(self) -> None:
        self.assertEqual(self.started([IDLE_TIME, IDLE_TIME, 2], []), [IDLE_TIME, 2])

    def test_steps_without_a_deadline_use_all_processors_after_the_others(self) -> None:
        self.assertEqual(self.started([IDLE_TIME] * 3, [IDLE_TIME]), [IDLE_TIME])
        self.assertEqual(self.started([IDLE_TIME] * 3, [IDLE_TIME, 0.25]), [])
        self.assertEqual(self.started([IDLE_TIME] * 3, [], 0), [IDLE_TIME])

    def test_a_step_that_needs_the_whole_machine_runs_alone(self) -> None:
        self.assertEqual(self.started([WHOLE_MACHINE], [IDLE_TIME]), [])
        self.assertEqual(self.started([WHOLE_MACHINE, IDLE_TIME, 0.25], [], 64), [WHOLE_MACHINE])

    def test_a_small_machine_runs_every_step(self) -> None:
        self.assertEqual(self.started([2, 0.25], [], 1), [2])
        self.assertEqual(self.started([0.25, IDLE_TIME, 0.25], [], 0), [0.25])

    def test_six_system_tests_share_two_processors(self) -> None:
        self.assertEqual(len(self.started([SYSTEM_TEST] * 7, [])), 6)

    def test_the_steps_of_a_series_run_one_at_a_time(self) -> None:
        first, second = (Step(name, "true", 1, "guests") for name in ("first", "second"))
        self.assertEqual(startable([first, second], [], 8), [first])
        self.assertEqual(startable([second], [first], 8), [])

    def test_the_scheduled_time_counts_overlapping_steps_once(self) -> None:
        steps = [Step("alone", "true"), Step("long", "true", 1), Step("short", "true", 1), Step("next", "true", 1), Step("idle", "true", IDLE_TIME)]
        seconds = {"alone": 5, "long": 30, "short": 20, "next": 20, "idle": 35}
        self.assertEqual([scheduled_seconds(steps, seconds, processors) for processors in (0, 2, 3)], [110, 45, 40])


class Table(unittest.TestCase):
    def setUp(self) -> None:
        self.build = Path(os.environ["RELEVO_BUILD"])
        self.steps, self.durations = all_steps(self.build), read_durations(SOURCE)

    def test_the_gate_fits_into_its_time(self) -> None:
        seconds = scheduled_seconds([step for step in self.steps if not step.inputs], seconds_of(self.durations), REFERENCE_PROCESSORS)
        self.assertLessEqual(seconds / 60, LIMIT_MINUTES, "Shorten a step, or move its repetitions to search.py.")

    def test_every_step_has_a_duration(self) -> None:
        self.assertEqual([step.name for step in self.steps if step.name not in self.durations], [], f"Add an estimate to {DURATIONS}.")
        self.assertLessEqual({duration.basis for duration in self.durations.values()}, {ESTIMATED, MEASURED})

    def test_the_names_are_unique_and_each_prerequisite_exists(self) -> None:
        self.assertEqual(len({step.name for step in LISTED_STEPS}), len(LISTED_STEPS))
        self.assertLessEqual({step.prerequisite for step in self.steps}, {"", *(step.name for step in REGULAR_STEPS)})

    def test_no_test_has_a_property_that_its_step_would_ignore(self) -> None:
        known = {"ENVIRONMENT", "LABELS", "PROCESSORS", "REQUIRED_FILES", "RUN_SERIAL", "SKIP_RETURN_CODE", "TIMEOUT", "WORKING_DIRECTORY",
                 "_BACKTRACE_TRIPLES"}
        self.assertEqual({name for test in soak_tests(self.build) for name in test.properties} - known, set())

    def test_every_input_exists(self) -> None:
        if (SOURCE / ".git").exists():
            inputs = {pathspec for step in STEPS_WITH_INPUTS for pathspec in step.inputs}
            self.assertEqual([pathspec for pathspec in inputs if not files_of(SOURCE, [pathspec])], [])

    def test_no_script_chooses_its_own_seed(self) -> None:
        for step in self.steps:
            for script in re.findall(r"[\w/.-]+\.py\b", step.command):
                if (SOURCE / script).is_file() and "random.randrange(" in (SOURCE / script).read_text(encoding="utf-8"):
                    self.assertRegex(step.command, r"--seed \d|addresses\.py \d+ \d", step.name)

    def test_every_case_of_the_witness_and_the_watchdog_runs(self) -> None:
        commands = [" ".join(test.command) for test in read_tests(self.build)] + [step.command for step in REGULAR_STEPS]
        for script in ("witness/failover.py", "watchdog/self_fencing.py"):
            table = re.findall(r"__name__: \w+ for \w+ in \(([^)]+)\)", (SOURCE / "tests/system" / script).read_text(encoding="utf-8"))[0]
            arguments = {word for command in commands for word in command.partition(script)[2].split()}
            self.assertEqual(set(re.findall(r"\w+", table)) - arguments, set(), script)

    def test_every_script_exists(self) -> None:
        scripts = {script for step in LISTED_STEPS + BATCHES for script in re.findall(r"(?<![\w/])tests/[\w/.-]+", step.command)}
        self.assertIn("tests/system/chaos/chaos.py", scripts)
        self.assertEqual([script for script in scripts if not (SOURCE / script).is_file()], [])

    def test_every_script_finds_its_modules(self) -> None:
        for script in {script for step in LISTED_STEPS + BATCHES for script in re.findall(r"(?<![\w/])tests/\S+\.py", step.command)}:
            path = SOURCE / script
            known = {file.stem for directory in (path.parent, HERE, *PYTHON_PATH) for file in (SOURCE / directory).iterdir()}
            imported = set(re.findall(r"^(?:from|import) (\w+)[\w.]*(?: import |$)", path.read_text(encoding="utf-8"), re.MULTILINE))
            self.assertEqual(imported - known - sys.stdlib_module_names, set(), script)


if __name__ == "__main__":
    if not shutil.which("git"):
        print("skipped: the program git is missing (package git)")
        sys.exit(77)
    unittest.main()
