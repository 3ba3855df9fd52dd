"""The processor time of an apply grows linearly with the file, and input over the limit is refused at once.

usage: large_files.py
"""
import json
import os
import resource
import subprocess
import tempfile
from pathlib import Path

RELEVO = Path(os.environ["RELEVO_BIN"]) / "relevo"
EMPTY_CIB = """<cib validate-with="pacemaker-3.9"><configuration><nodes><node id="1" uname="node1"/></nodes></configuration></cib>"""
MEBIBYTE = 1 << 20


def processor_time(*words: str | Path, text: str) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run([RELEVO, *words], input=text, text=True, capture_output=True, timeout=300, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def create_and_remove(cib: Path, count: int) -> tuple[float, float]:
    """Returns the times to create and to remove virtual IPs with one constraint each."""
    resources = {f"r{n}": {"agent": "ocf:heartbeat:IPaddr2", "params": {"ip": f"10.9.{n // 200}.{n % 200 + 1}"}} for n in range(count)}
    constraints = {f"at-{name}": {"location": name, "node": "node1"} for name in resources}
    cib.write_text(EMPTY_CIB, encoding="utf-8")
    created = processor_time("apply", "-", "--force", "-f", cib, text=json.dumps({"relevo": 1, "resources": resources, "constraints": constraints}))
    return created, processor_time("apply", "-", "-f", cib, text="relevo: 1")


def check_growth(cib: Path) -> None:
    # The least of three runs has the least noise. Quadratic growth would give a factor of 64.
    small, large = ([min(times) for times in zip(*(create_and_remove(cib, count) for _ in range(3)))] for count in (250, 2000))
    for action, few, many in zip(("create", "remove"), small, large):
        print(f"{action}: {few:.3f} s for 250 resources, {many:.3f} s for 2000")
        assert many < 16 * few, f"the time to {action} 8 times as many resources is {many / few:.0f} times as long"


def check_limit(cib: Path) -> None:
    command = [str(RELEVO), "apply", "-", "-f", str(cib)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0) as process:
        assert process.stdin and process.stderr
        written = 0
        try:
            while written < 64 * MEBIBYTE:
                written += process.stdin.write(b"#" * MEBIBYTE)
        except BrokenPipeError:
            pass
        process.stdin.close()
        error = process.stderr.read()
    assert process.returncode == 1 and b"limit" in error, error
    assert written < 10 * MEBIBYTE, f"the command has read {written // MEBIBYTE} MiB"


def main() -> None:
    with tempfile.TemporaryDirectory() as directory:
        check_growth(Path(directory) / "cib.xml")
        check_limit(Path(directory) / "cib.xml")


main()
