"""Sets up a test cluster with the commands of a tutorial. tests/docs/run_tutorial.py describes the markers of the code blocks."""
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "docs"))
from run_tutorial import GUIDE, Reader, Step, read_steps  # noqa: E402

RunOnHost = Callable[[str, str], "subprocess.CompletedProcess[str]"]


class Administrator(Reader):
    """Runs the steps of tutorials through `run_on_host`, which takes the name of a host and a script for `bash -e`.

    A step that an earlier tutorial also had is not repeated, so several tutorials can share one cluster.
    """

    def __init__(self, run_on_host: RunOnHost) -> None:
        self.run_on_host = run_on_host
        self.remaining: list[Step] = []
        self.finished: set[str] = set()

    def type(self, host: str, script: str) -> "subprocess.CompletedProcess[str]":
        return self.run_on_host(host, f"exec 2>&1 </dev/null; cd /tmp\n{script}")

    def open(self, page: str) -> None:
        assert not self.remaining, f"the previous tutorial has steps left, from line {self.remaining[0].line}"
        print(f"---- {page}", flush=True)
        self.remaining = [step for step in read_steps(GUIDE / page) if step.script not in self.finished]

    def run_through(self, command: str) -> None:
        """Runs the next steps, up to and including the first one that contains `command`."""
        matches = [index for index, step in enumerate(self.remaining) if command in step.script]
        assert matches, f"no remaining step of the tutorial contains '{command}'"
        self.run_steps(matches[0] + 1)

    def finish(self) -> None:
        self.run_steps(len(self.remaining))

    def run_steps(self, count: int) -> None:
        for _ in range(count):
            step = self.remaining.pop(0)
            with ThreadPoolExecutor() as pool:
                for result in [pool.submit(self.perform, step, host) for host in step.hosts]:
                    result.result()
            self.finished.add(step.script)
