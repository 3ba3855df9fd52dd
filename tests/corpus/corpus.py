"""Checks the scheduler against the public regression data in ../shared.

usage: corpus.py BUILD TIER       compares the plans of TIER (tier1, tier2 or tier3)
       corpus.py BUILD 3.0        compares the plans of the cases that were added up to Pacemaker 3.0
       corpus.py BUILD reasons    checks that every score and every action has a reason

A plan must differ if tests/scheduler/crm_simulate/differences.txt lists its case, and must match otherwise.
"""
import re
import subprocess
import sys
from pathlib import Path

from skips import need_shared

DIFFERENCES = Path(__file__).resolve().parents[1] / "scheduler/crm_simulate/differences.txt"


def check_reasons(build: Path, corpus: Path) -> bool:
    tiers = [word for tier in (1, 2, 3) for word in ("--names", f"{corpus}/tier{tier}.txt")]
    command = [f"{build}/tests/check_reasons", f"{corpus}/xml", *tiers, "--arguments", f"{corpus}/case_args.tsv"]
    return subprocess.run(command, check=False).returncode == 0


def check_tier(build: Path, corpus: Path, tier: str) -> bool:
    command = [sys.executable, str(need_shared("tools/check_plan.py")), "--binary", f"{build}/bin/compat/crm_simulate",
               "--corpus", str(corpus), "--list", f"{corpus}/{tier}.txt"]
    report = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False).stdout
    print(report)
    cases = set(re.findall(r"^[^\s#]+", (corpus / f"{tier}.txt").read_text(encoding="utf-8"), re.MULTILINE))
    listed = cases & set(re.findall(r"^(\S+) \|", DIFFERENCES.read_text(encoding="utf-8"), re.MULTILINE))
    different = set(re.findall(r"^FAIL (\S+):", report, re.MULTILINE))
    for case in sorted(different - listed):
        print(f"The plan of {case} differs. Correct the scheduler, or add the case to {DIFFERENCES}.")
    for case in sorted(listed - different):
        print(f"The plan of {case} matches now. Remove the case from {DIFFERENCES}.")
    # The total shows that the comparison ran to its end.
    is_complete = re.search(r"^ALL +\d+/[1-9]", report, re.MULTILINE) is not None
    return is_complete and different == listed


def main() -> int:
    if sys.argv[2] == "3.0":
        return 0 if check_tier(Path(sys.argv[1]), need_shared("corpus/scheduler-3.0"), "cases") else 1
    build, corpus = Path(sys.argv[1]), need_shared("corpus/scheduler")
    passed = check_reasons(build, corpus) if sys.argv[2] == "reasons" else check_tier(build, corpus, sys.argv[2])
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
