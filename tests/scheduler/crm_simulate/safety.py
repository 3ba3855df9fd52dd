#!/usr/bin/env python3
"""Runs the plan checker on random clusters and on mutations of them.

    safety.py CHECK_PLANS [CLUSTERS MUTATIONS]
"""
import subprocess
import sys
import tempfile
from pathlib import Path

import random_cib


def main() -> int:
    clusters, mutations = map(int, sys.argv[2:4]) if len(sys.argv) > 3 else (300, 600)
    with tempfile.TemporaryDirectory(prefix="safety-") as folder:
        for seed in range(1, clusters + 1):
            Path(folder, f"seed-{seed}.xml").write_text(random_cib.make(seed))
        runs: list[list[str]] = [[], ["--mutations", str(mutations)]]
        return max(abs(subprocess.run([sys.argv[1], folder, *more], check=False).returncode) for more in runs)


if __name__ == "__main__":
    sys.exit(main())
