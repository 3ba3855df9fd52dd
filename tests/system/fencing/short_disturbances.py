"""With fencing and default timers, a pause or outage of up to 2 s and packet loss cause no fence and no stop."""
import argparse

from disturbances import DISTURBANCES
from fenced_cluster import FencedCluster
from lab_hosts import now
from labkit import expect, main


def test() -> None:
    names = [disturbance.name for disturbance in DISTURBANCES]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=1, help="inject each disturbance this many times")
    parser.add_argument("--nodes", type=int, default=3, help="use a cluster of this size")
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="NAME",
                        help="inject only these disturbances: " + " ".join(names).replace("%", "%%"))
    parser.add_argument("--keep", metavar="FOLDER", help="save the logs of failed runs here")
    options = parser.parse_args()
    failed = 0
    with FencedCluster(options.nodes) as cluster:
        for row, disturbance in enumerate(one for one in DISTURBANCES if one.name in options.only):
            clean = 0
            for run in range(options.runs):
                began = now()
                # Each node takes its turn, so the DC and the primary are disturbed too.
                problems = disturbance.run(cluster, cluster.nodes[(row + run) % len(cluster.nodes)])
                problems += cluster.safety_problems(began)
                if not problems:
                    clean += 1
                    continue
                print("\n".join(problems + cluster.timeline(began)), flush=True)
                if options.keep:
                    cluster.save(f"{options.keep}/{disturbance.name}-{run}")
            print(f"{disturbance.name}: {clean} of {options.runs} runs without a fence or a stop", flush=True)
            failed += options.runs - clean
    expect(failed == 0, "no short disturbance caused a fence or a stop")


main(test)
