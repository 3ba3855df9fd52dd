"""Tests soak.py with stand-in steps in a temporary Git repository, and checks the table of real steps."""
import json
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any

from schedule import BUSY_LAB, IDLE_TIME, WHOLE_MACHINE, Step, startable
from soak import PYTHON_PATH, wait_for
from steps import SHORT_STEPS, SOURCE, STEPS

HERE = Path(__file__).resolve().parent
# Simulates a test with a slow cleanup. On SIGTERM, the parent shell exits immediately, and its child deletes build/lab 0.2 s later.
LAB = """sh -c '(trap "sleep 0.2; rm build/lab; exit 1" TERM; touch build/lab; while :; do sleep 0.1; done) & wait'"""


def counted(name: str, script: str = "true") -> Step:
    """Returns a step that records each of its runs."""
    return Step(name, f"sh -c 'echo {name} >> build/runs; {script}'")


class Runner(unittest.TestCase):
    def setUp(self) -> None:
        self.source = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.source)
        (self.source / ".gitignore").write_text("/build/\n")
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "First")

    def git(self, *words: str) -> str:
        return subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words],
                              cwd=self.source, capture_output=True, text=True, check=True).stdout.strip()

    def start(self, steps: list[Step], *options: str) -> subprocess.Popen[str]:
        # A caller that runs in the background passes on an ignored SIGINT.
        program = ("import signal, sys; from math import inf; from soak import Path, Step, main; signal.signal(signal.SIGINT, signal.SIG_DFL); "
                   f"sys.exit(main({ {'full': steps, 'short': steps[:1]}!r}, Path({str(self.source)!r})))")
        process = subprocess.Popen([sys.executable, "-c", program, self.source / "build/release", *options],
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

    def test_a_second_run_repeats_only_the_steps_that_did_not_pass(self) -> None:
        steps = [counted("bad", "echo broken; exit 3"), counted("good")]
        for _ in range(2):
            self.assertEqual(self.soak(steps), (1, "1 passed, 1 failed, 0 skipped"))
        self.assertEqual(self.runs(), ["bad", "good", "bad"])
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

    def test_the_limit_of_a_step_on_idle_time_runs_only_while_it_is_alone(self) -> None:
        self.soak([Step("lab", "sleep 2", BUSY_LAB), Step("endless", "sleep 600", IDLE_TIME, limit_minutes=0.002)])
        self.assertEqual(self.outcomes(), ["passed", "failed"])
        self.assertGreaterEqual(self.results()["steps"]["endless"]["seconds"], 1)

    def test_the_sets_share_their_results(self) -> None:
        steps = [counted("both"), counted("long")]
        for name, passed in (("short", 1), ("full", 2), ("short", 1), ("full", 2)):
            self.assertEqual(self.soak(steps, "--set", name), (0, f"{passed} passed, 0 failed, 0 skipped"))
        self.assertEqual(self.runs(), ["both", "long"])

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


class Schedule(unittest.TestCase):
    def started(self, pending: list[float], running: list[float], processors: float = 2) -> list[float]:
        steps = [[Step("step", "true", share) for share in shares] for shares in (pending, running)]
        return [step.processors for step in startable(steps[0], steps[1], processors)]

    def test_small_steps_fill_the_free_processors(self) -> None:
        self.assertEqual(self.started([2, 0.5, 1, 0.5, 0.25], [1]), [0.5, 0.5])

    def test_one_step_at_a_time_uses_the_idle_time(self) -> None:
        self.assertEqual(self.started([IDLE_TIME, IDLE_TIME, 2], []), [IDLE_TIME, 2])

    def test_a_step_that_needs_the_whole_machine_runs_alone(self) -> None:
        self.assertEqual(self.started([WHOLE_MACHINE], [IDLE_TIME]), [])
        self.assertEqual(self.started([WHOLE_MACHINE, IDLE_TIME, 0.25], [], 64), [WHOLE_MACHINE])

    def test_a_small_machine_runs_every_step(self) -> None:
        self.assertEqual(self.started([2, 0.25], [], 1), [2])
        self.assertEqual(self.started([0.25, IDLE_TIME, 0.25], [], 0), [0.25])

    def test_no_step_overtakes_another_one_of_its_series(self) -> None:
        build, install = Step("build", "true", 2, "deb"), Step("install", "true", 1, "deb")
        self.assertEqual(startable([build, install], [Step("lab", "true", 1)], 2), [])
        self.assertEqual(startable([install], [build], 8), [])


class Table(unittest.TestCase):
    def test_the_names_are_unique(self) -> None:
        self.assertEqual(len({step.name for step in STEPS}), len(STEPS))
        self.assertEqual(len({step.name for step in STEPS + SHORT_STEPS}), len({*STEPS, *SHORT_STEPS}))

    def test_the_short_set_covers_every_area_that_needs_no_second_build(self) -> None:
        full, short = ({step.name.partition(".")[0] for step in steps} for steps in (STEPS, SHORT_STEPS))
        self.assertEqual(full - short, {"install", "platforms"})

    def test_every_script_exists(self) -> None:
        scripts = {script for step in STEPS + SHORT_STEPS for script in re.findall(r"(?<![\w/])tests/\S+", step.command)}
        self.assertIn("tests/system/chaos/chaos.py", scripts)
        self.assertEqual([script for script in scripts if not (SOURCE / script).is_file()], [])

    def test_every_script_finds_its_modules(self) -> None:
        for script in {script for step in STEPS + SHORT_STEPS for script in re.findall(r"(?<![\w/])tests/\S+\.py", step.command)}:
            path = SOURCE / script
            known = {file.stem for directory in (path.parent, *PYTHON_PATH) for file in (SOURCE / directory).iterdir()}
            imported = set(re.findall(r"^(?:from|import) (\w+)[\w.]*(?: import |$)", path.read_text(encoding="utf-8"), re.MULTILINE))
            self.assertEqual(imported - known - sys.stdlib_module_names, set(), script)


if __name__ == "__main__":
    if not shutil.which("git"):
        print("skipped: the program git is missing (package git)")
        sys.exit(77)
    unittest.main()
