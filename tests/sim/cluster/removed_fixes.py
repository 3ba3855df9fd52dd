"""Measures the cluster simulator: takes one safety fix at a time out of the product, and requires a violation.

Each case compiles one changed source file and links it into a copy of the simulator. The source tree is not changed.
The simulator gets no hint: it draws its clusters, faults and commands from the seeds, as in any other run.
It tries the seeds in order, from 1. `make soak` simulates the first of them, so the last line also counts the fixes that its seeds find.
"""
import argparse
import json
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

SOURCE = Path(__file__).resolve().parents[3]
sys.path.append(str(SOURCE / "tests/soak"))

from steps import LAST_SIMULATED_SEED

SIMULATOR = "tests/relevo_sim_cluster"
EXIT_VIOLATION = 3


class Case(NamedTuple):
    name: str
    kind: str  # the simulator's option for the kind of cluster; empty for one without fencing
    file: str  # relative to resmgr
    edits: dict[str, str]  # each key occurs exactly once in the file


CASES = [
    Case("a fallback device proves that a node is off", "--fencing", "fencer/fencer.cpp",
         {"Purpose::check_power && !proof_) return": "Purpose::check_power && false) return"}),
    Case("a migration counts only on its source", "--fencing", "controller/replica/migrations.cpp",
         {'if (operation.task != "migrate_to") return {};': "if (!operation.task.empty()) return {};"}),
    Case("a stopped node keeps its watchdog promise", "--watchdog", "controller/proofs/watchdog_guard.cpp",
         {"if (can_withdraw_ && !is_starting": "if (false && !is_starting", "return leaves_resources(node) ?": "return node.has_to_stop() ?"}),
    Case("a lost list of resources counts as empty", "--watchdog", "controller/on_restart.cpp",
         {"if (input.may_run_anything)": "if (false)"}),
    Case("a fence survives a loss of the arbiter's vote", "--watchdog", "controller/proofs/absences.cpp",
         {"return !partition.quorum.quorate && partition.can_minority_act()": "return false && partition.can_minority_act()"}),
    Case("shared resets put nodes in standby", "--watchdog", "controller/node/watchdog_publisher.cpp",
         {"is_only_faulty_node(node, turn.wall);": "is_only_faulty_node(node, turn.wall) || true;"}),
    Case("clean stops begin a grace period", "--watchdog", "controller/local/grace_period.cpp",
         {"&& lost_only_stopped_nodes(replica))": "&& false)"}),
    Case("a stalled process outranks its peer", "--fencing", "controller/replica/two_node_state.cpp",
         {"if (!left_behind_in_) left_behind_in_ = partition.ring.ring;": ""}),
    Case("a renewal forgets promotion scores", "--fencing", "controller/on_restart.cpp",
         {"if (turn.out.exit && !turn.out.was_fenced": "if (false && !turn.out.was_fenced"}),
    Case("a restart forgets clean departures", "--fencing", "controller/on_restart.cpp",
         {"departures = std::move(input.previous.departures);": ""}),
    Case("a node in safe mode can be the DC", "--fencing", "controller/replica/replica_load.cpp",
         {"  nodes_.rank_safe_mode_last(cib_);": ""}),
    Case("the end of a maintenance window is missed", "--fencing", "controller/node/unmanaged_resources.cpp",
         {"|| has_expired(turn.wall) ": ""}),
    Case("a device's off counts while the node is heard", "--fencing", "fencer/signs_of_life.cpp",
         {"if (now >= silent_at) continue;": "if (true) continue;"}),
    Case("a device that was wrong is believed again", "--fencing", "fencer/claims.cpp",
         {"if (judgment.kind == contradicted) findings_": "if (false) findings_"}),
    Case("deleting an unclean node replaces its fence", "--fencing", "controller/proofs/unclean_edits.cpp",
         {"if (!keeps_entry || !keeps_state)": "if (false)"}),
    Case("a node without a carrier can win the race", "--fencing", "controller/fencing/fencing.cpp",
         {"entry.planned && !context.has_carrier": "false && !context.has_carrier"}),
    Case("a loss of the arbiter makes a stopped peer unclean", "--fencing", "controller/node/lone_tenure.cpp",
         {"if (!quorum.quorate && !quorum.in_doubt && !cancels_wait)": "if (!quorum.two_node || (!quorum.quorate && !cancels_wait))"}),
    Case("a lone node waits for its peer after a crash", "--fencing", "controller/node/lone_tenure.cpp",
         {"turn.out.cancel_wait_for_all = true;": ""}),
    Case("a change that allows a fence waits for that fence", "--fencing", "controller/dc/fence_repair.cpp",
         {"if (!request) return;": "if (true) return;"}),
    Case("fence retries end", "--fencing", "controller/dc/leader_fence.cpp",
         {"failing.times < max_fence_attempts(replica.cib())": "failing.times < 3"}),
    Case("a shutdown lock outlasts the node's return", "--fencing", "controller/replica/replica_apply.cpp",
         {"if (is_shutting_down(member.node))": "if (true)"}),
    Case("a lost node's unmanaged resources are forgotten", "", "scheduler/holds/absent_nodes.cpp",
         {"cause == Cause::unmanaged && unmanaged.empty()": "cause == Cause::unmanaged"}),
    Case("a node leaves during a short outage", "--fencing", "controller/node/shutdown.cpp",
         {" && !conditions.awaits_lost_node": ""}),
    Case("a stale node passes its peer's claim in the witness", "--witness", "../membership/witness/claim.cpp",
         {"record->is_claim_against(self_) || ": "", "!records_.back().is_claim_against(self_);": "true;"}),
    Case("a late claim does not wait for the repair of the witness", "--witness", "../membership/witness/claimant.cpp",
         {"late_claim_wait = 3 * repair_interval": "late_claim_wait = 0s"}),
]


def replace_option(words: list[str], option: str, value: Path) -> list[str]:
    return [str(value) if before == option else word for before, word in zip(["", *words], words)]


def build_simulator(case: Case, build: Path, work: Path) -> Path:
    original = (SOURCE / "resmgr" / case.file).resolve()
    text = original.read_text(encoding="utf-8")
    for old, new in case.edits.items():
        if text.count(old) != 1:
            sys.exit(f"Cannot remove a fix: '{old}' does not occur exactly once in {original}. Update the case '{case.name}'.")
        text = text.replace(old, new)
    changed, source, compiled, program = work / original.name, work / "unity.cpp", work / "changed.o", work / "simulator"
    changed.write_text(text, encoding="utf-8")
    # The build compiles several source files together, through a generated file that includes them.
    commands = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    unity = next(entry for entry in commands if "/Unity/" in entry["file"] and str(original) in Path(entry["file"]).read_text(encoding="utf-8"))
    source.write_text(Path(unity["file"]).read_text(encoding="utf-8").replace(str(original), str(changed)), encoding="utf-8")
    compile_words = replace_option(replace_option(shlex.split(unity["command"]), "-c", source), "-o", compiled)
    subprocess.run([*compile_words, "-w", "-O1"], cwd=build, check=True)
    link = subprocess.run(["ninja", "-t", "commands", "-s", SIMULATOR], cwd=build, check=True, capture_output=True, text=True).stdout
    link_words = replace_option([word for word in shlex.split(link) if word not in (":", "&&")], "-o", program)
    # The linker prefers an object file to the member of a library that defines the same functions.
    position = link_words.index("-o")
    subprocess.run([*link_words[:position], str(compiled), *link_words[position:]], cwd=build, check=True)
    return program


def find_seed(case: Case, options: argparse.Namespace) -> int | None:
    """Returns the first seed that has a violation without the fix, and none with it."""
    seeds = ["--long", "1", str(LAST_SIMULATED_SEED[case.kind])] if options.gate else ["--hours", str(options.hours), "1"]
    with tempfile.TemporaryDirectory() as work:
        program = build_simulator(case, options.build.resolve(), Path(work))
        done = subprocess.run([program, *case.kind.split(), "--first", *seeds], capture_output=True, text=True, check=False)
        lines = (done.stdout or done.stderr).splitlines() or [f"exit status {done.returncode}"]
        found = done.returncode == EXIT_VIOLATION
        if found:
            # A seed that also fails with the fix proves nothing.
            seed = lines[0].split()[1]
            found = subprocess.run([options.build / SIMULATOR, *case.kind.split(), "--long", seed], capture_output=True, check=False).returncode == 0
    print(f"{'found ' if found else 'MISSED'} {case.name}\n       {lines[0]}", flush=True)
    return int(seed) if found else None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="use the simulator and the libraries of this build directory")
    limit = parser.add_mutually_exclusive_group()
    limit.add_argument("--hours", type=int, default=1000, help="give up on a case after this many simulated hours")
    limit.add_argument("--gate", action="store_true", help="try only the seeds of 'make soak', and do not fail for a missed fix")
    parser.add_argument("--jobs", type=int, default=2, help="run this many cases at a time")
    parser.add_argument("--only", default="", metavar="TEXT", help="run only the cases whose names contain this text")
    options = parser.parse_args()
    if not (cases := [case for case in CASES if options.only in case.name]):
        parser.error(f"no case has '{options.only}' in its name. The names are in the table CASES")
    with ThreadPoolExecutor(options.jobs) as pool:
        seeds = list(pool.map(lambda case: find_seed(case, options), cases))
    if not options.gate:
        print(f"The simulator found {sum(seed is not None for seed in seeds)} of {len(cases)} removed fixes.")
    in_gate = sum(seed is not None and seed <= LAST_SIMULATED_SEED[case.kind] for case, seed in zip(cases, seeds))
    print(f"The seeds of 'make soak' found {in_gate} of {len(cases)} removed fixes.")
    return 0 if options.gate or None not in seeds else 1


if __name__ == "__main__":
    sys.exit(main())
