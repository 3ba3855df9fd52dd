"""Every command in the manual of crmsh 5 exists, or is refused by name and listed in the guide. Its forms are accepted.

usage: crm_manual.py BIN
"""
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
GUIDE = (HERE.parents[1] / "docs/guide/pacemaker-differences.md").read_text(encoding="utf-8")
# A row of the form "`COMMAND` with ..." refuses only some arguments.
ROWS = [row for row in GUIDE.split("| Use instead |")[1].splitlines() if "` with `" not in row]
REFUSED = {name for row in ROWS for name in re.findall("`(.*?)`", row.split(" | ")[0])}


def crm(directory: str, words: list[str]) -> subprocess.CompletedProcess[str]:
    environment = {"PATH": f"{Path(sys.argv[1]).resolve()}/compat:/usr/bin:/bin", "CIB_file": "crm.xml", "EDITOR": "true",
                   **dict.fromkeys(["HOME", "RELEVO_ROOT", "CIB_shadow_dir"], directory)}
    return subprocess.run(["crm", *words], cwd=directory, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, check=False, timeout=60)


def command_problem(directory: str, words: list[str]) -> str:
    """Returns what is wrong with a command, or an empty string. Only refused commands are run."""
    if refused := REFUSED & {words[0], " ".join(words)}:
        done = crm(directory, words)
        named = re.search(rf"not support 'crm (\w+ )?{min(refused).split()[-1]}'", done.stdout)
        return "" if done.returncode == 1 and named else f"is not refused by name: {done.stdout}"
    done = crm(directory, ["help", *words])
    # An abbreviation of another command would print the usage of that command.
    has_usage = done.returncode == 0 and words[-1].replace("_", "-") in done.stdout.replace("_", "-").split()
    return "" if has_usage else f"has no usage, and the guide does not list it as refused: {done.stdout}"


def main() -> int:
    results: list[tuple[str, str]] = []
    for line in (HERE / "data/crm_manual.txt").read_text(encoding="utf-8").splitlines():
        kind, _, rest = line.partition(" ")
        with tempfile.TemporaryDirectory() as directory:
            shutil.copy(HERE / "differential/files/crm.xml", directory)
            if kind == "$":
                for command in rest.split(" ;; "):
                    done = crm(directory, shlex.split(command))
                    results.append((command, f"fails: {done.stdout}" if done.returncode else ""))
            elif kind.endswith(":"):
                for name in rest.split():
                    words = [name] if kind == "root:" else [kind[:-1], name]
                    results.append((" ".join(words), command_problem(directory, words)))
    problems = [f"FAIL crm {command} {problem.strip()}" for command, problem in results if problem]
    print(*problems, f"{len(results) - len(problems)} of {len(results)} commands and forms of the manual pass", sep="\n")
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
