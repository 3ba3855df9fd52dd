"""Compares the exit codes and resulting files of our commands with those of Debian 12's and Debian 13's programs.

usage: differential.py BIN [SUBJECT...] [--grep TEXT] [--record DEBIAN13_TREE]

The command lines come from grammar/SUBJECT.txt; see templates.py. Each runs in a fresh copy of files/, on cib.xml.
pcs gets "-f cib.xml" unless it has --corosync_conf, and other programs get CIB_file. Use "sh -c" for pipes and variables.

A line matches if our result equals that of one peer. If only one peer accepts the line, it must equal the result of that peer.
differences.txt lists the lines that do not match, each under its reason. The test fails if a line differs and is not listed,
if a listed line matches, if a command crashes, or if a line succeeds with an undocumented different result.

The peers' results are stored in answers/. --record adds the missing ones and prints the peers' output, without running Relevo.
It needs root on Debian 12, and a Debian 13 tree. docs/TESTING.md describes how to create one.
"""
import argparse
import dataclasses
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from execute import HERE, execute, run_program
from templates import Case, read_cases

PEERS = ("debian12", "debian13")
GUIDE = HERE.parents[2] / "docs/guide"
Answers = dict[str, dict[str, list[str]]]  # by case, then by peer


@dataclasses.dataclass(frozen=True)
class Difference:
    """An entry of differences.txt."""
    exit_codes: list[int]  # of Relevo
    documented: bool  # whether the manual describes the difference


def read_differences() -> dict[str, Difference]:
    """Returns the known differences by case. Exits if the file is malformed, or quotes text that the manual does not have."""
    differences, heading = {}, ""
    for line in (HERE / "differences.txt").read_text(encoding="utf-8").splitlines():
        word, _, rest = line.partition(" ")
        if word in ("@reason", "@manual"):
            heading = word
            page, _, text = rest.partition(": ")
            if word == "@manual" and text not in (GUIDE / page).read_text(encoding="utf-8"):
                sys.exit(f"differences.txt quotes text that docs/guide/{page} does not contain. Update this line: {line}")
        elif heading and word.isdigit():
            codes, _, key = line.partition(" | ")
            differences[key] = Difference([int(code) for code in codes.split()], heading == "@manual")
        elif line and not line.startswith("#"):
            sys.exit(f"differences.txt has a line that is neither a reason nor an entry below one. Correct this line: {line}")
    return differences


def read_answers(path: Path) -> Answers:
    answers: Answers = {}
    for line in path.read_text(encoding="utf-8").splitlines() if path.exists() else []:
        if line.startswith("$ "):
            by_peer = answers.setdefault(line[2:], {})
        elif line.startswith("= "):
            result: list[str] = []
            by_peer.update(dict.fromkeys(line[2:].split(), result))
        else:
            result.append(line)
    return answers


def format_answer(case: Case, by_peer: dict[str, list[str]]) -> list[str]:
    peers_by_result: dict[tuple[str, ...], list[str]] = {}
    for peer, result in by_peer.items():
        peers_by_result.setdefault(tuple(result), []).append(peer)
    return [f"$ {case.key}", *(line for result, peers in peers_by_result.items() for line in ("= " + " ".join(peers), *result))]


def record(path: Path, cases: list[Case], debian13: Path) -> None:
    answers = read_answers(path)
    path.parent.mkdir(exist_ok=True)
    for peer, tree in zip(PEERS, (Path("/"), debian13.resolve())):
        missing = [case for case in cases if peer not in answers.setdefault(case.key, {})]
        with tempfile.TemporaryDirectory() as scratch:
            done = subprocess.run([HERE / "run_peers.sh", tree, scratch], input=json.dumps([[case.cib, case.line] for case in missing]),
                                  stdout=subprocess.PIPE, text=True, check=False)
        for case, line in zip(missing, done.stdout.splitlines()):
            answers[case.key][peer], output = json.loads(line)
            print(f"$ {case.key}\n{peer}: {answers[case.key][peer][0]}\n{output}")
        path.write_text("".join(f"{line}\n" for case in cases for line in format_answer(case, answers[case.key])), encoding="utf-8")
        done.check_returncode()


def exit_codes(result: list[str]) -> list[int]:
    return [int(word) for word in result[0].split()[1:]]


def judge(ours: list[str], peers: list[list[str]], known: Difference | None) -> str:
    """Returns "same", "known", or a verdict that starts with "FAILED"."""
    if len(peers) != len(PEERS):
        return "FAILED: no recorded answer"
    expected = [result for result in peers if not any(exit_codes(result))] or peers
    if any(code < 0 or code in (134, 136, 139) for code in exit_codes(ours)):
        return "FAILED: crash"
    if ours in expected:
        return "FAILED: the line matches now. Remove it from differences.txt" if known else "same"
    if not known:
        return "FAILED: the line differs. Correct Relevo, or add the line to differences.txt"
    if exit_codes(ours) != known.exit_codes:
        return "FAILED: differences.txt lists another exit status"
    if exit_codes(ours)[-1] == 0 and all(ours[1:] != result[1:] for result in expected) and not known.documented:
        return "FAILED: success with a different result that the manual does not describe"
    return "known"


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("bin", type=Path)
    parser.add_argument("subjects", nargs="*")
    parser.add_argument("--grep", default="")
    parser.add_argument("--record", type=Path)
    arguments = parser.parse_args()
    search_path = f"{arguments.bin.resolve()}/compat:/usr/bin:/bin"
    differences, verdicts = read_differences(), []
    for subject in arguments.subjects or sorted(path.stem for path in HERE.glob("grammar/*.txt")):
        cases, answers_path = read_cases(HERE / f"grammar/{subject}.txt"), HERE / f"answers/{subject}.txt"
        if arguments.record:
            record(answers_path, cases, arguments.record)
            continue
        answers = read_answers(answers_path)
        for case in (case for case in cases if arguments.grep in case.line):
            with tempfile.TemporaryDirectory() as scratch:
                ours, output = execute(case.cib, case.line, Path(scratch, "case"), search_path, run_program)
            by_peer = answers.get(case.key, {})
            verdicts.append(judge(ours, list(by_peer.values()), differences.get(case.key)))
            if verdicts[-1].startswith("FAILED"):
                print(f"{subject}: {verdicts[-1]}", *format_answer(case, {**by_peer, "relevo": ours}), output[:300], sep="\n")
    if arguments.record:
        return 0
    obsolete = differences.keys() - {case.key for path in HERE.glob("grammar/*.txt") for case in read_cases(path)}
    for key in sorted(obsolete):
        print(f"FAILED: no template generates this line. Remove it from differences.txt: {key}")
    failed = len(obsolete) + sum(verdict.startswith("FAILED") for verdict in verdicts)
    print(f"{verdicts.count('same')} of {len(verdicts)} command lines match; {verdicts.count('known')} known differences; {failed} failures")
    return int(not verdicts or failed > 0)


if __name__ == "__main__":
    sys.exit(main())
