"""Runs checks of settings. Each check has its own process and lab, and several run at the same time."""
import argparse
import fnmatch
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from labkit import Lab, expect, main, undisturbed
from recorded_cluster import Cluster, installed_agents
from registry import Check, load_checks


def run_in_lab(check: Check, provider: str) -> None:
    with Lab(nodes=check.nodes, watchdog=check.watchdog) as lab:
        cluster = Cluster(lab, provider)
        try:
            check.function(cluster)
        except subprocess.TimeoutExpired as error:
            raise AssertionError(str(error)) from error
        finally:
            for call in cluster.calls():
                print(f"     {call.begin:.2f} {call.node} {call.instance} {call.action}: {call.status}", flush=True)


def run_in_parallel(names: list[str], jobs: int, verbose: bool) -> None:
    provider = f"settings{os.getpid()}"
    waiting, failed = list(names), []
    running: dict[str, tuple["subprocess.Popen[bytes]", float]] = {}
    with installed_agents(provider), tempfile.TemporaryDirectory() as logs:
        try:
            while waiting or running:
                while waiting and len(running) < jobs:
                    name = waiting.pop(0)
                    with open(Path(logs, name), "w") as log:
                        command = [sys.executable, "-B", __file__, "--provider", provider, name]
                        running[name] = subprocess.Popen(command, stdout=log, stderr=log), time.monotonic()
                time.sleep(0.05)
                for name, (process, started) in list(running.items()):
                    if process.poll() is None:
                        continue
                    del running[name]
                    print(f"{'FAIL' if process.returncode else 'ok  '} {name} ({time.monotonic() - started:.1f} s)", flush=True)
                    if process.returncode:
                        failed.append(name)
                    if process.returncode or verbose:
                        print("".join(f"    | {line}\n" for line in Path(logs, name).read_text().splitlines()), flush=True)
        finally:
            with undisturbed():
                for process, _ in running.values():
                    process.terminate()
                for process, _ in running.values():
                    process.wait()
    expect(not failed, f"{len(names) - len(failed)} of {len(names)} checks pass" + "".join(f"\n  failed: {name}" for name in failed))


def is_selected(name: str, check: Check, pattern: str) -> bool:
    words = [name, name.split(":")[0], check.group]
    words += [word for _, entry in check.entries for word in (entry, entry.split("=")[0])]
    return bool(fnmatch.filter(words, pattern))


def run_selection() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("patterns", nargs="*", default=["*"], help="select checks by name, by directory or by setting")
    parser.add_argument("--jobs", type=int, default=6, help="run this many checks at the same time")
    parser.add_argument("--list", action="store_true", help="print the selected checks and their entries, and run nothing")
    parser.add_argument("--verbose", action="store_true", help="also print the output of checks that pass")
    parser.add_argument("--provider", help=argparse.SUPPRESS)
    options = parser.parse_args()
    checks = load_checks()
    names = [name for name, check in checks.items() if any(is_selected(name, check, pattern) for pattern in options.patterns)]
    if not names:
        parser.error("no check matches. Use --list to show all checks")
    if options.provider:
        main(lambda: run_in_lab(checks[options.patterns[0]], options.provider))
    elif options.list:
        for name in names:
            print(f"{checks[name].group} {name}: {', '.join(' '.join(entry) for entry in checks[name].entries)}")
    else:
        main(lambda: run_in_parallel(names, options.jobs, options.verbose))


if __name__ == "__main__":
    run_selection()
