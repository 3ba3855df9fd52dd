#!/usr/bin/env python3
"""What must hold for every cluster, tried on random ones, without any other program.

    properties.py PROGRAM [FIRST COUNT]

- an answer is given, and the same one each time
- the transition graph has no circle, and nothing in it waits for what is not in it
- carried out on paper again and again, the cluster comes to rest
- then everything is as the configuration promises (promises.py)
"""
import os
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree
from pathlib import Path

import judge
import promises
import random_cib

ROUNDS = 8


def run(program, path, *arguments):
    return subprocess.run([program, "-x", path, *arguments], capture_output=True, text=True, errors="replace",
                          env={**os.environ, "LC_ALL": "C", "TZ": "UTC"}, timeout=60)


def has_free_hands(text):
    """Nothing is there that must not be touched: then there is no excuse for a broken promise."""
    return not re.search('name="(is-managed|maintenance.*|multiple-active)"|loss-policy="freeze"|join="pending"|rc-code="[1-69]"|"freeze"', text)


def faults(program, text, folder):
    """Sentences about what does not hold."""
    path, graph = f"{folder}/0.xml", f"{folder}/graph"
    Path(path).write_text(text)
    first = run(program, path, "-S", "-G", graph)
    if first.returncode:
        yield f"exit status {first.returncode}: {first.stderr.strip()[:200]}"
        return
    if first.stdout != run(program, path, "-S").stdout:
        yield "two answers to one question"
    plan = judge.Plan(Path(graph).read_text(), judge.Cluster(path))
    for action in plan.broken:
        yield f"{action} waits for itself, or for what nobody does"
    done, free = [], has_free_hands(text)
    for number in range(1, ROUNDS + 1):
        after = f"{folder}/{number}.xml"
        answer = run(program, path, "-S", "-O", after, "-G", graph).stdout
        # On paper the record of a failure outlives its count.
        path, real = after, [e for e in ElementTree.parse(graph).iter()
                             if e.tag in ("rsc_op", "crm_event") and e.get("operation") not in ("do_shutdown", "clear_failcount")]
        if not real:
            yield from promises.broken(text, judge.places(answer)) if free else ()
            return
        done.append(sorted({f"{e.get('operation_key')} {e.get('on_node')}" for e in real}))
    yield f"no rest after {ROUNDS} rounds, still {done[-1][:4]}"


def main():
    program, first, count = sys.argv[1], *(map(int, sys.argv[2:4]) if len(sys.argv) > 3 else (1, 60))
    bad = 0
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as folder:
            for fault in faults(program, random_cib.make(seed), folder):
                bad += 1
                print(f"seed {seed}: {fault}")
    print(f"{count} clusters from seed {first}, {bad} faults")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
