"""Runs the commands of a tutorial or a how-to page in a lab, and compares their output with the output that it shows.

usage: run_tutorial.py PAGE [PROGRAM:PACKAGE...]    the test is skipped if one of the programs is missing

The opening fence of each code block says what to do with it:

  ```sh on=machine        run it on this machine, outside the lab
  ```sh on=nodo1,nodo2    run it on each of these lab hosts
  ```sh on=nodo1 retry    repeat it until it succeeds and its output matches
  ```sh untested          do not run it, for example because it installs packages
  ```text                 lines that the preceding block must print, in this order

In expected output, "..." matches any text, and the amount of white space does not matter.
The directory of the compatible tools is not on the PATH of the commands, as after an installation.
If the directory `preparations` has a file with the name of the page, its blocks run first. $SOURCE names the source tree.
Before a tutorial removes its lab, `relevo doctor` must find no problem other than those in DESERVED_WARNINGS.
"""

import re
import shlex
import subprocess
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path

from doctor_findings import problems_in
from labkit import RELEVO, Lab, exit_on_signals, expect, main, need_disks, run, wait_until
from markdown import GUIDE, SOURCE, code_blocks
from skips import need_program

RETRY_SECONDS = 120
JOIN_PLACEHOLDER = "relevo vip join TOKEN"
PREPARATIONS = Path(__file__).resolve().parent / "preparations"
PROLOGUE = f"""exec 2>&1; cd /tmp; SOURCE={shlex.quote(str(SOURCE))}
PATH=$(tr : '\\n' <<<"$PATH" | grep -v '/compat$' | paste -sd :)
"""
DESERVED_WARNINGS = {
    "fencing.md": ("configuration.verify",),  # the lab's watchdog is a virtual one
    "resources.md": ("configuration.verify", "fencing.device"),  # the cluster has no fencing
}


@dataclass
class Step:
    line: int
    hosts: list[str]
    script: str
    retry: bool
    expected: list[str] = field(default_factory=list)


def read_steps(page: Path) -> list[Step]:
    steps: list[Step] = []
    for block in code_blocks(page.read_text(encoding="utf-8")):
        match block.info:
            case ["sh", "untested"]:
                pass
            case ["sh", hosts, *rest] if hosts.startswith("on=") and rest in ([], ["retry"]):
                steps.append(Step(block.line, hosts.removeprefix("on=").split(","), block.text, bool(rest)))
            case ["text"] if steps and not steps[-1].expected:
                steps[-1].expected = block.text.splitlines()
            case _:
                raise AssertionError(f"{page.name}:{block.line}: this code block does not say where it runs")
    return steps


def prints_expected_lines(output: str, expected: list[str]) -> bool:
    remaining = (" ".join(line.split()) for line in output.splitlines())
    for line in filter(str.strip, expected):
        pattern = ".*".join(re.escape(part.strip()) for part in " ".join(line.split()).split("..."))
        if not any(re.fullmatch(pattern, printed) for printed in remaining):
            return False
    return True


class Reader:
    """Types the commands of a tutorial, as a reader would."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.join_command = JOIN_PLACEHOLDER

    def type(self, host: str, script: str) -> "subprocess.CompletedProcess[str]":
        script = PROLOGUE + script.replace(JOIN_PLACEHOLDER, self.join_command)
        if host == "machine":
            # The test has a lab of its own, so that it does not disturb one that the developer is using.
            script = re.sub(r"\brelevo lab (\S+)", rf"{RELEVO} lab \1 --name {self.lab.name}", script)
        enter = [] if host == "machine" else [RELEVO, "lab", "exec", "--name", self.lab.name, host, "--"]
        done: subprocess.CompletedProcess[str] = run(*enter, "bash", "-ec", script, input="", check=False, timeout=240)
        if printed := re.search(r"^relevo vip join \S+$", done.stdout, re.M):
            self.join_command = printed[0]
        return done

    def perform(self, step: Step, host: str) -> None:
        deadline = time.monotonic() + (RETRY_SECONDS if step.retry else 0)
        while True:
            done = self.type(host, step.script)
            passed = done.returncode == 0 and prints_expected_lines(done.stdout, step.expected)
            if passed or time.monotonic() > deadline:
                break
            time.sleep(0.5)
        print(done.stdout + done.stderr, end="")
        expect(passed, f"line {step.line}, on {host}, exit status {done.returncode}: {step.script.splitlines()[0]}")


def check_doctor(lab: Lab, page: str) -> None:
    """Runs `relevo doctor` on the cluster that the tutorial leaves."""
    lab.sh("nodo1", "crm_resource", "--wait", "--timeout=100s")
    expected = {("WARN", check) for check in DESERVED_WARNINGS.get(page, ())}
    wait_until(f"relevo doctor reports only {expected or 'PASS'}",
               lambda: problems_in(lab.sh("nodo1", "relevo", "doctor", "--json", check=False)) == expected, 60, 2)


def test() -> None:
    page, *required = sys.argv[1:]
    for requirement in required:
        need_program(*requirement.split(":"))
    steps = read_steps(GUIDE / page)
    expect(len(steps) > 1, f"{page} has commands to run")
    if (PREPARATIONS / page).exists():
        steps = read_steps(PREPARATIONS / page) + steps
    if any(re.search(r"relevo lab up .*--disk", step.script) for step in steps):
        need_disks()
    exit_on_signals()
    lab = Lab(nodes=len({host for step in steps for host in step.hosts if host.startswith("nodo")}))
    reader = Reader(lab)
    try:
        for step in steps:
            if step.script.strip() == "relevo lab down":
                check_doctor(lab, page)
            for host in step.hosts:
                reader.perform(step, host)
    except AssertionError:
        lab.show_state()
        raise
    finally:
        lab.down()


if __name__ == "__main__":
    main(test)
