"""Runs offline commands with our pcs and compares exit code, resulting CIB and standard output with those of the real one.

usage: against_pcs.py BIN_FOLDER [--ask] [--show] [FILE.txt] [TEXT...]

A line of a file in cases/ is what follows `pcs -f cib.xml`; each runs on a fresh copy of base.xml, beside a corosync.conf. The answers of pcs are kept
in answers/, so that it need not be installed. `--ask` runs the installed pcs for commands without an answer, and prints its messages. It only ever
sees a copy of the file, and only commands that change or read that file belong here. `--show` prints both with their
messages (which may differ). FILE chooses one list of cases, TEXT the commands that contain it.
A line `# differs: WHY` above a command says that ours answers something else on purpose.
"""
import difflib
import glob
import os
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.dirname(HERE))
from canonical_cib import canonical  # noqa: E402

BASE = open(os.path.join(HERE, "base.xml"), encoding="utf-8").read()
COROSYNC = "totem {\n  version: 2\n  cluster_name: shop\n  transport: knet\n}\nnodelist {\n" + "".join(
    f"  node {{\n    ring0_addr: 10.0.0.{n}\n    name: n{n}\n    nodeid: {n}\n  }}\n" for n in (1, 2, 3)
) + "}\nquorum {\n  provider: corosync_votequorum\n}\n"
BEFORE = canonical(BASE)


def run(program, command):
    """(what is compared, messages)"""
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "cib.xml")
        for name, text in (("cib.xml", BASE), ("corosync.conf", COROSYNC)):
            with open(os.path.join(folder, name), "w", encoding="utf-8") as out:
                out.write(text)
        env = dict(os.environ, LC_ALL="C", TZ="UTC", RELEVO_ROOT=folder, HOME=folder)
        done = subprocess.run([program, "-f", "cib.xml", *shlex.split(command)], cwd=folder, env=env, text=True, timeout=60,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, check=False)
        after = canonical(open(path, encoding="utf-8").read())
    answer = [f"exit {done.returncode}"]
    answer += [line for line in difflib.unified_diff(BEFORE, after, n=0, lineterm="")][2:]
    answer += ["| " + line for line in done.stdout.rstrip("\n").split("\n")] if done.stdout else []
    return [line.rstrip() for line in answer], done.stderr


def read_cases(path):
    """(command, why it may differ)"""
    why = None
    for line in open(path, encoding="utf-8"):
        line = line.strip()
        if line.startswith("# differs:"):
            why = line[len("# differs:"):].strip()
        elif line and not line.startswith("#"):
            yield line, why
            why = None


def read_answers(path):
    answers, current = {}, []
    for line in open(path, encoding="utf-8").read().split("\n") if os.path.exists(path) else []:
        if line.startswith("$ "):
            current = answers.setdefault(line[2:], [])
        elif line:
            current.append(line)
    return answers


def ask(path, cases, answers):
    """Runs pcs for what has no answer yet, and keeps only the answers of commands that are still there."""
    missing = [command for command, _ in cases if command not in answers]
    for command in missing:
        answers[command], messages = run("/usr/sbin/pcs", command)
        print(f"$ {command}\n{messages}", flush=True)
        with open(path, "w", encoding="utf-8") as out:  # each costs seconds: what is there stays
            for known in (case for case, _ in cases if case in answers):
                out.write("\n".join(["$ " + known, *answers[known], "", ""]))


def compare(ours, command, why, expected):
    """What to say about a command; nothing when it is as expected."""
    answer, messages = run(ours, command)
    if (answer != expected) == bool(why):
        return None
    if why:
        return f"$ {command}\n  is the same now: the line '# differs: {why}' can go"
    difference = difflib.unified_diff(expected, answer, "pcs", "ours", lineterm="", n=9)
    return "\n".join([f"$ {command}", *difference, *("  ! " + line for line in messages.rstrip("\n").split("\n"))])


def show(ours, command):
    print(f"$ {command}")
    for name, program in (("pcs", "/usr/sbin/pcs"), ("ours", ours)):
        answer, messages = run(program, command)
        print(f"--- {name}", *answer, *("! " + line for line in messages.rstrip("\n").split("\n")), sep="\n")
    print()


def main():
    options = [word for word in sys.argv[2:] if word.startswith("--")]
    files = [word for word in sys.argv[2:] if word.endswith(".txt")]
    texts = [word for word in sys.argv[2:] if word not in options + files]
    ours = os.path.join(os.path.abspath(sys.argv[1]), "compat", "pcs")
    count, findings = 0, []
    for path in sorted(glob.glob(os.path.join(HERE, "cases", "*.txt"))):
        if files and os.path.basename(path) not in files:
            continue
        answers_path = os.path.join(HERE, "answers", os.path.basename(path))
        cases, answers = list(read_cases(path)), read_answers(answers_path)
        if "--ask" in options:
            ask(answers_path, cases, answers)
            continue
        chosen = [(command, why) for command, why in cases if all(text in command for text in texts)]
        count += len(chosen)
        if "--show" in options:
            for command, _ in chosen:
                show(ours, command)
            continue
        with ThreadPoolExecutor(2) as pool:
            told = pool.map(lambda case: compare(ours, *case, answers.get(case[0], ["no answer of pcs: run with --ask"])), chosen)
        findings += [finding for finding in told if finding]
    if "--ask" in options or "--show" in options:
        return
    print("\n\n".join([*findings, f"{count - len(findings)} of {count} commands as expected"]))
    sys.exit(1 if findings or not count else 0)


main()
