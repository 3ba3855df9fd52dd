"""Takes a service through its life on two nodes with systemd, with one row of features.

stages.py has the life, features.py the features, and invariants.py the checks that follow every stage.
A failed check ends the life only if the later stages would have nothing to work on.
The test lists all failed checks at its end.
"""
import argparse
import contextlib
import time

from client import Client
from features import FEATURES
from invariants import INVARIANTS, unit_target
from labkit import Lab, Ownership, expect, main
from life import SERVICE_TARGET, Life, Stage
from package import PORTS
from pairs import make_rows, missing_pairs
from skips import need_program
from stages import create_cluster, stages_of

NAMES = [feature.__name__ for feature in FEATURES]


def check_rows(count: int) -> None:
    rows = make_rows(NAMES)
    for number, row in enumerate(rows, 1):
        print(f"row {number}: {' '.join(name for name in NAMES if name in row)}")
    expect(len(rows) == count, f"row_count in CMakeLists.txt is {len(rows)}")
    expect(rows[0] == set(NAMES), "the first row has every feature")
    expect(not missing_pairs(NAMES, rows), "every two features meet in all four combinations")
    expect(missing_pairs(NAMES, rows[1:]), "the check notices a missing row")
    longer = [[str(number) for number in range(size)] for size in range(2, 40)]
    expect(not any(missing_pairs(names, make_rows(names)) for names in longer), "the rows also cover the pairs of further features")


def live(life: Life) -> None:
    create_cluster(life)
    for name, act in stages_of(life):
        print(f"\n=== {name}", flush=True)
        serving = life.client.ask(SERVICE_TARGET) if life.has_service else None
        life.stage = Stage(name, life.holder, serving, life.is_everywhere)
        with life.continuing():
            act(life)
        if life.stage.ends_life:
            return
        acted = time.monotonic()
        for check in (*INVARIANTS, *(feature.check for feature in life.features)):
            with life.continuing():
                check(life)
        print(f"The stage took {acted - life.stage.began:.1f} s, and its checks {time.monotonic() - acted:.1f} s.", flush=True)
        if life.has_service and not life.check(any(life.client.ask(SERVICE_TARGET) for _ in range(10)), "the life can continue"):
            return


def run_row(names: set[str]) -> None:
    for program, package in (("/lib/systemd/systemd", "systemd"), ("curl", "curl"), ("dpkg-deb", "dpkg")):
        need_program(program, package)
    print("Features:", *(name for name in NAMES if name in names))
    # The third host replaces a node later.
    with Lab(nodes=3, bare=True, systemd=True) as lab, Ownership(lab) as ownership:
        targets = [SERVICE_TARGET, *(unit_target(node, unit) for node in lab.nodes() for unit in PORTS)]
        with contextlib.closing(Client(f"{lab.name}-client", targets)) as client:
            life = Life(lab, [feature() for feature in FEATURES if feature.__name__ in names], client, ownership)
            live(life)
        if life.failures:
            lab.show_state()
    summary = [f"- {text}\n  Stages: {', '.join(stages)}" for text, stages in life.failures.items()]
    assert not summary, "\n".join([f"{len(summary)} checks", *summary])


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    choice = parser.add_mutually_exclusive_group(required=True)
    choice.add_argument("--row", type=int, choices=range(1, len(make_rows(NAMES)) + 1), help="Run this row")
    choice.add_argument("--features", nargs="*", choices=NAMES, help="Run the life with these features")
    choice.add_argument("--check-rows", type=int, metavar="COUNT", help="Check that COUNT rows cover all pairs, and print them")
    arguments = parser.parse_args()
    if arguments.check_rows is not None:
        check_rows(arguments.check_rows)
    else:
        main(lambda: run_row(make_rows(NAMES)[arguments.row - 1] if arguments.row else set(arguments.features)))
