"""Runs the user's commands and edits on lab hosts, and counts them for each task."""
import re
import shlex
from collections import Counter
from pathlib import Path

from labkit import RELEVO, Lab, run
from systemd_lab import shell, write_file

GUIDE = Path(__file__).resolve().parents[3] / "docs/guide"


def missing_in_manual(line: str) -> list[str]:
    """Returns the subcommand and the options of a `relevo` command that only the reference has, or no page at all."""
    manual = "\n".join(page.read_text(encoding="utf-8") for page in GUIDE.glob("*.md") if page.name != "commands.md")
    words = shlex.split(line)
    subcommand = " ".join(words[:2 if words[1] == "drill" else 3])
    return [part for part in (subcommand, *(word for word in words if word.startswith("--")))
            if not re.search(rf"{re.escape(part)}(?![\w-])", manual)]


class Administrator:
    """Each command counts once for each host, and so does each edited file."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.task = ""
        self.commands: Counter[str] = Counter()
        self.files: Counter[str] = Counter()

    def run(self, node: str, line: str, typed: str = "") -> str:
        """Runs a command that must succeed. `typed` is its input."""
        if line.startswith("relevo "):
            assert not (missing := missing_in_manual(line)), f"the manual does not explain {missing}"
        self.commands[self.task] += 1
        print(f"{node}# {line[:200]}", flush=True)
        done = run(RELEVO, "lab", "exec", "--name", self.lab.name, node, "--", "sh", "-c", f"exec 2>&1; cd /; {line}", input=typed, timeout=600)
        print(done.stdout, end="", flush=True)
        return str(done.stdout)

    def count_only(self, node: str, line: str) -> None:
        """Counts a command that a lab host cannot run, because it shares the programs of this machine."""
        self.commands[self.task] += 1
        print(f"{node}# {line}    (counted, and not run)")

    def write(self, node: str, path: str, text: str, mode: str = "644") -> None:
        self.files[self.task] += 1
        write_file(self.lab, node, path, text, mode)

    def edit(self, node: str, path: str, script: str) -> None:
        """`script` is for sed."""
        self.files[self.task] += 1
        shell(self.lab, node, f"sed -i {shlex.quote(script)} {path}")

    def print_counts(self) -> None:
        print("commands  files  task")
        for task, count in self.commands.items():
            print(f"{count:8}  {self.files[task]:5}  {task}")
