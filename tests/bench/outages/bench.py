"""How long clients get no answer after each common fault, with two nodes and default timers. cases.py lists the cases.

Each case has these figures, in seconds:
  new              the gap for a client that opens new connections
  waiting          the gap for a client that waits on an old connection; `>` means that it was still waiting
  after_power_cut  the part of the gap after the BMC has powered the node off
  reported         the takeover time that `relevo fencing` reports

RELEVO_BENCH_TURNS sets the number of runs of each case (default 1), and RELEVO_BENCH_JOBS the number of labs at a time (default 4).
"""
import contextlib
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

from outages.cases import CASES, Case
from support.figures import LowerBound, Series

TESTS = Path(__file__).resolve().parents[2]
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "1"))
JOBS = int(os.environ.get("RELEVO_BENCH_JOBS", "4"))
NAMES = [f"outages.{case.name}" for case in CASES]
PEER_PROGRAMS = {"pacemaker": ("pacemakerd", "corosync", "pcs"), "keepalived": ("keepalived",)}
Run = tuple[Case, str]  # a case, and "ours" or "peer"


def missing_for(case: Case) -> str:
    """Returns what this machine lacks for the case, or an empty string."""
    from fence_devices import ManagementBoards, missing_programs
    from witness_servers import SEARCH_PATH, Minio

    if case.has_bmc and missing_programs(*ManagementBoards.PROGRAMS):
        return f"install the packages {ManagementBoards.PACKAGES}"
    if case.watchdog_with == "witness" and not shutil.which(Minio.program, path=SEARCH_PATH):
        return "install MinIO with 'make deps-witness'"
    return ""


def run_together(runs: list[Run]) -> list[dict[str, float | None]]:
    """Returns the figures of each run, or none for a run that has failed.

    The faults begin when all labs are ready, and the labs end after the last recovery. The processor time that it takes
    to build or remove a lab thus affects no figure.
    """
    search_path = os.pathsep.join(str(TESTS / directory) for directory in ("support", "bench", "system/services"))
    with contextlib.ExitStack() as cleanup:
        pipes = []
        for case, side in runs:
            child = cleanup.enter_context(subprocess.Popen([sys.executable, "-B", str(TESTS / "bench/outages/one_run.py"), case.name, side],
                                                           stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                                           env={**os.environ, "PYTHONPATH": search_path}))
            assert child.stdin and child.stdout
            pipes.append((child.stdin, child.stdout))
        for commands in [commands for commands, replies in pipes if replies.readline()]:
            print("go", file=commands, flush=True)
        results = [json.loads(replies.readline() or "{}") for _, replies in pipes]
        for commands, _ in pipes:
            commands.close()
    return results


def measure(build: str, names: list[str]) -> bool:
    """Prints the medians of each case after its last run. Returns False if a run has failed."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path.insert(0, str(TESTS / "support"))
    peers = {peer for peer, programs in PEER_PROGRAMS.items() if all(shutil.which(program, path="/usr/sbin") for program in programs)}
    for peer in PEER_PROGRAMS.keys() - peers:
        print(f"no peer: {peer} is not installed; 'make deps-peers' installs it", file=sys.stderr)
    runs: list[Run] = []
    for case in (case for case in CASES if f"outages.{case.name}" in names):
        if missing := missing_for(case):
            print(f"outages.{case.name} is not measured: {missing}", file=sys.stderr)
        else:
            runs += ([(case, "ours")] + [(case, "peer")] * (case.peer in peers)) * TURNS
    series = {case: {figure: Series(f"outages.{case.name}.{figure}", "s", more_is_better=False) for figure in case.figures()}
              for case, _ in runs}
    is_complete = True
    while runs:
        together, runs = runs[:JOBS], runs[JOBS:]
        for (case, side), result in zip(together, run_together(together)):
            if not result:
                print(f"outages.{case.name} ({side}): the run has failed, with the error above", file=sys.stderr)
                is_complete = False
            for figure, values in series[case].items():
                if (value := result.get(figure)) is not None:
                    values.add(side, LowerBound(value) if figure == "waiting" and result["still_waits"] else value)
        for case in [case for case in series if all(case != later for later, _ in runs)]:
            for values in series.pop(case).values():
                print(values.line(), flush=True)
    return is_complete
