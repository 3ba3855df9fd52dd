"""Checks the scheduler against the public regression data in ../shared.

usage: corpus.py BUILD TIER PERCENT    at least PERCENT of the plans of TIER (tier1, tier2 or tier3) must match
       corpus.py BUILD 3.0 PERCENT     the same for the cases that were added up to Pacemaker 3.0
       corpus.py BUILD reasons         every score and every action must have a reason
"""
import re
import subprocess
import sys
from pathlib import Path

from skips import need_shared


def check_reasons(build: Path, corpus: Path) -> bool:
    tiers = [word for tier in (1, 2, 3) for word in ("--names", f"{corpus}/tier{tier}.txt")]
    command = [f"{build}/tests/check_reasons", f"{corpus}/xml", *tiers, "--arguments", f"{corpus}/case_args.tsv"]
    return subprocess.run(command, check=False).returncode == 0


def check_tier(build: Path, corpus: Path, tier: str, percent: int) -> bool:
    command = [sys.executable, str(need_shared("tools/check_plan.py")), "--binary", f"{build}/bin/compat/crm_simulate",
               "--corpus", str(corpus), "--list", f"{corpus}/{tier}.txt"]
    report = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=False).stdout
    print(report)
    found = re.search(r"^ALL +(\d+)/(\d+)", report, re.MULTILINE)
    matching, total = (int(found[1]), int(found[2])) if found else (0, 0)
    print(f"{matching} of {total} plans match; at least {percent} % must")
    return total > 0 and 100 * matching >= percent * total


def main() -> int:
    if sys.argv[2] == "3.0":
        return 0 if check_tier(Path(sys.argv[1]), need_shared("corpus/scheduler-3.0"), "cases", int(sys.argv[3])) else 1
    build, corpus = Path(sys.argv[1]), need_shared("corpus/scheduler")
    passed = check_reasons(build, corpus) if sys.argv[2] == "reasons" else check_tier(build, corpus, sys.argv[2], int(sys.argv[3]))
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
