"""Injects random faults into real clusters and checks each cluster after every round. A seed repeats a run.

A cluster is named by its number of nodes and these letters: a for an arbiter, b for a witness in a bucket, f for power
fencing, s for storage fencing, w for watchdog fencing, and one d for each SBD disk. With t, a cluster gets
only the faults of takeovers.py. Its watchdog is then the level after a power device, and its witness has a host name.
The rounds are divided among the clusters. The nodes run systemd with the packaged units.
"""
import argparse
import contextlib
import glob
import multiprocessing
import os
import random
import shutil
import sys
import tempfile
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import administrator
import fencing_faults
from cluster import SERVICES, THINGS, Cluster
from faults import CAN_MEET, FAULTS, SUPERVISOR, UNDER_SYSTEMD
from fenced_cluster import FencedCluster
from lab_hosts import now
from lab_witness import LabWitness, need_witness
from labkit import main
from outages import outages_for
from stalled_disk import StallableDisk, need_stallable_disk
from takeovers import takeovers_for
from testhosts import need_systemd
from watchdog_cluster import WatchdogCluster
from witness_faults import STORE_FAULTS, STORE_OUTAGES

LONG_OUTAGES = 8  # the device is away in few rounds, so --slow counts this many times for the length of its outages
GRACE = 5  # seconds after a fault within which a host that could not act has let go of what it had
# A cluster that is listed twice gets twice as many rounds. Half of all rounds have two nodes with fencing.
WITHOUT_FENCING, WITH_FENCING, WITH_WATCHDOG = "3,2a,5,2", "2f,3f,2af,5f,2f,3s,2af,2f,2af", "2wd,3w,2aw,5w,2wd,3wddd,2aw"
WITH_WITNESS = "2bw,2bf,2bw,2bw"
WITH_TAKEOVERS = "2tf,2btw,2twd,2atw,2btf,2tf,2btw,2atf,3tw"
LETTERS = "abtfswd"


class Round:
    """What a fault may do, and the random numbers of this round."""

    def __init__(self, cluster, rng, story):
        self.cluster, self.rng, self.story = cluster, rng, story
        self.nodes, self.services, self.things = cluster.nodes, SERVICES, list(THINGS.values())
        self.dark, self.switches = set(), {node: threading.Lock() for node in self.nodes}

    def apart(self):
        """For a fault of its own thread: another source of numbers, the same hosts."""
        other = Round(self.cluster, random.Random(self.rng.random()), self.story)
        other.dark, other.switches = self.dark, self.switches
        return other

    def tell(self, *words):
        self.story.append(f"{time.strftime('%H:%M:%S')} {' '.join(map(str, words))}")

    def wait(self, least, most):
        time.sleep(self.rng.uniform(least, most))

    def some(self, number=None):
        return self.rng.sample(self.nodes, min(number or self.rng.randint(1, len(self.nodes)), len(self.nodes)))

    def sides(self):
        """All hosts in two or more parts, as `lab partition` reads them."""
        while True:
            parts = {}
            for n in range(1, len(self.nodes) + 1):
                parts.setdefault(self.rng.randrange(min(len(self.nodes), 3)), []).append(str(n))
            if len(parts) > 1:
                return ":".join(",".join(part) for part in parts.values())

    def lab(self, *words):
        self.tell(*words)
        self.cluster.lab.lab(*words, check=words[0] not in ("pause", "resume"))  # a host may have lost its power meanwhile

    def run(self, node, *words, check=True):
        done = self.cluster.attempt(node, *words)
        self.tell(node, *words, f"-> {done.returncode}", done.stderr.strip()[-300:] if done.returncode else "")
        if check and done.returncode and node not in self.dark:
            raise AssertionError(f"{node}: {' '.join(words)}: exit {done.returncode}: {(done.stdout + done.stderr).strip()}")

    def off(self, node):
        with self.switches[node]:
            if node not in self.dark:
                self.dark.add(node)
                self.lab("power-off", node)

    def on(self, node):
        with self.switches[node]:
            if node in self.dark:
                self.lab("power-on", node)
                self.dark.discard(node)

    def empty_disk(self, node):
        """Of a host without power: a running daemon would rightly complain."""
        places = glob.glob(f"/run/relevo-lab/{self.cluster.lab.name}/{node}.disk/**/lib/relevo", recursive=True)
        assert node in self.dark and places, f"no disk of {node}"
        for place in places:
            for entry in os.listdir(place):
                path = os.path.join(place, entry)
                shutil.rmtree(path) if os.path.isdir(path) else os.remove(path)

    def all_on(self, most=1):
        for node in self.rng.sample(self.nodes, len(self.nodes)):
            self.on(node)
            self.wait(0, self.rng.choice([0, most]))

    def stop(self, node):
        self.run(node, "relevo", "cluster", "stop", "--force")

    def start(self, node):
        self.run(node, "relevo", "cluster", "start")

    def signal(self, node, program, number):
        pid = self.cluster.lab.pid_of(node, *(("relevo", program) if program == SUPERVISOR else (program,)))
        self.tell("signal", int(number), "to", program, "of", node, f"({pid})")
        if pid:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    def together(self, act, nodes):
        self.all_of(*(partial(act, node) for node in nodes))

    def each(self, act):
        """act(node, numbers of its own) on all hosts at once."""
        self.all_of(*(partial(act, node, random.Random(self.rng.random())) for node in self.nodes))

    @staticmethod
    def all_of(*acts, between=lambda: None):
        """All at once, each begun after a call of `between`; what one of them raises is raised here."""
        with ThreadPoolExecutor(len(acts)) as pool:
            running = []
            for act in acts:
                running.append(pool.submit(act))
                between()
        for done in running:
            done.result()

    def take_away(self, thing):
        for node in self.cluster.truth.owners(thing):
            if "." in thing:
                self.run(node, "ip", "address", "del", f"{thing}/16", "dev", "eth0", check=False)
            else:
                self.run(node, "rm", "-f", f"/run/resource-agents/Dummy-{thing}.state", check=False)

    @contextlib.contextmanager
    def small_disk(self, node):
        """The state of that host's daemons on a file system of its own, and back."""
        place = "/var/lib/relevo"
        self.cluster.remounted.add(node)
        # A file that the daemon renames meanwhile makes the copy a torn one.
        self.run(node, "sh", "-ec", f"mkdir -p /run/small; mount -t tmpfs -o size=300k,mode=750 tmpfs /run/small; "
                 f"rm -f {place}/history; for try in 1 2 3 4 5; do cp -a {place}/. /run/small 2>&- && break; done; mount --move /run/small {place} || mount --bind /run/small {place}")
        try:
            yield
        finally:
            self.run(node, "sh", "-ec", f"mkdir -p /run/kept; for try in 1 2 3 4 5; do cp -a {place}/. /run/kept 2>&- && break; done; "
                     f"umount {place} || umount --lazy {place}; cp -a /run/kept/. {place}; rm -r /run/kept")


def unfenced_faults(options):
    return FAULTS if options.supervisor else UNDER_SYSTEMD


def choose(rng, options):
    """The fault of a round; one time in five two at once."""
    if options.only:
        name = rng.choice(options.only.split(","))
        return [fault for fault in unfenced_faults(options) if fault.__name__ == name]
    return rng.sample(CAN_MEET, 2) if rng.random() < 0.2 else [rng.choice(unfenced_faults(options))]


def doubles(cluster, faults, begin, end):
    """What was on two hosts, and should not have been. `begin` and `end` are those of the faults."""
    excused = any(hasattr(fault, "doubles") or (cluster.may_split and hasattr(fault, "splits")) for fault in faults)
    wrong = [x for x in cluster.truth.overlaps if (x.lasted(end) > GRACE if excused else x.begin >= begin)]
    when = f"{GRACE} s after the fault" if excused else "although nothing forces it"
    return [f"{x.thing} was on {sorted(x.nodes)} for {x.lasted() * 1000:.0f} ms, {when}" for x in wrong]


def strike(cluster, number, options):
    """One round: gives the names of its faults, what happened, what was wrong, and how long it took to settle."""
    rng, story, wrong = random.Random(f"{options.seed}/{number}"), [], []
    c, faults, begin = Round(cluster, rng, story), choose(rng, options), time.monotonic()
    # Two halves that both act both acknowledge, and only one of them can be right.
    writers = cluster.nodes if rng.random() < 0.7 and not cluster.may_split else []
    with cluster.changes.going_on(writers):
        c.wait(0, 1)
        try:
            c.all_of(*(partial(fault, c.apart()) for fault in faults), between=lambda: c.wait(0, 1))
        except AssertionError as error:
            wrong.append(str(error))
        c.lab("heal")
        c.all_on()
    end = time.monotonic()
    wrong += cluster.settle()
    settled = time.monotonic() - end
    wrong += doubles(cluster, faults, begin, end) + cluster.scars()
    return "+".join(fault.__name__ for fault in faults), story, wrong, settled


def has_fencing(kind: str) -> bool:
    return kind.endswith(("f", "s")) or "w" in kind


def make_cluster(kind: str, options: argparse.Namespace) -> Cluster | FencedCluster:
    nodes, arbiter = int(kind.rstrip(LETTERS)), "a" in kind
    systemd, timeout = not options.supervisor, options.slowest + 20
    if not has_fencing(kind):
        return Cluster(nodes, arbiter, systemd)
    cluster = (WatchdogCluster(nodes, arbiter, kind.count("d"), timeout, systemd) if "w" in kind
               else FencedCluster(nodes, arbiter, kind.endswith("s"), timeout, systemd))
    cluster.long_outages = min(1, LONG_OUTAGES * options.slow / 100)
    cluster.has_takeover_faults, cluster.must_power_on = "t" in kind, True
    if "b" in kind:
        cluster.witness = LabWitness(cluster.lab)
    if options.stalls and "t" not in kind:
        cluster.disk = StallableDisk(cluster.lab, cluster.nodes[0])
    return cluster


def run_round(cluster: Cluster | FencedCluster, kind: str, number: int, options: argparse.Namespace) -> Counter[str]:
    """Runs and reports one round. Returns what it adds to the totals."""
    totals = Counter({"rounds": 1})
    changes_before, began = cluster.changes.count, now()
    if isinstance(cluster, FencedCluster):
        calls_before = len(cluster.device.calls)
        name, story, problems, settled = fencing_faults.run_round(
            cluster, random.Random(f"{options.seed}/{number}"), options.only.split(",") if options.only else [],
            fencing_faults.Slowness(options.slow, options.slowest))
        calls = cluster.device.calls[calls_before:]
        counted, needless = ("watchdog resets", "resets of healthy nodes") if "w" in kind and "t" not in kind else ("fence calls", "needless fences")
        totals.update({"live migrations": len(cluster.trace(began, "migrate_from")), counted: len(calls), needless: sum(bool(call.problem) for call in calls),
                       "decisions of a person": sum(line.endswith("as the status says") for line in story),
                       "second copies": sum(problem.startswith("ACTIVE TWICE") for problem in problems)})
    else:
        name, story, problems, settled = strike(cluster, number, options)
    totals.update({"acknowledged changes": cluster.changes.count - changes_before, "failed rounds": int(bool(problems)),
                   "lost changes": sum(problem.startswith("LOST") for problem in problems)})
    lines = [f"{'FAIL' if problems else 'ok  '} cluster {kind:3} round {number}: {name}, took {now() - began:.0f} s, settled after {settled:.1f} s"]
    if problems:
        folder = f"{options.keep}/{kind}-{number}"
        cluster.save(folder)
        with open(f"{folder}/story.txt", "w") as file:
            file.write("\n".join([name, *story, "", *problems, ""]))
        only = (f" --only {options.only}" if options.only else "") + " --supervisor" * options.supervisor + " --no-stalls" * (not options.stalls)
        only += f" --slow {options.slow:g} --slowest {options.slowest:g}" * has_fencing(kind)
        lines += [*problems[:10], f"logs: {folder}",
                  f"to repeat: chaos.py --seed {options.seed} --clusters {kind} --first {number} --rounds 1{only}"]
    print("\n     ".join(lines) + "\n", end="", flush=True)  # one write, because other labs print too
    return totals


def run_cluster(kind: str, numbers: range, options: argparse.Namespace) -> Counter[str]:
    """Runs rounds on one kind of cluster. A new cluster replaces one that has failed a round."""
    totals: Counter[str] = Counter()
    remaining = list(numbers)
    while remaining:
        with make_cluster(kind, options) as cluster:
            if isinstance(cluster, FencedCluster):
                administrator.prepare(cluster)
            while remaining:
                result = run_round(cluster, kind, remaining.pop(0), options)
                totals.update(result)
                if result["failed rounds"]:
                    break
    return totals


def run_in_parallel(shares: list[tuple[str, range]], options: argparse.Namespace) -> Counter[str]:
    """Runs each share of the rounds in a process with its own lab, `options.jobs` at a time."""
    results = multiprocessing.SimpleQueue()  # type: ignore[var-annotated]
    slots = multiprocessing.Semaphore(options.jobs)

    def work(kind: str, numbers: range) -> None:
        with slots:
            results.put(run_cluster(kind, numbers, options))

    workers = [multiprocessing.get_context("fork").Process(target=work, args=share) for share in shares]
    try:
        for worker in workers:
            worker.start()
        for worker in workers:
            worker.join()
    finally:
        for worker in filter(multiprocessing.process.BaseProcess.is_alive, workers):
            worker.terminate()  # it takes its lab down
            worker.join()
    totals: Counter[str] = Counter()
    while not results.empty():
        totals.update(results.get())
    return totals


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=300, help="run this many rounds in total")
    parser.add_argument("--clusters", default=f"{WITHOUT_FENCING},{WITH_FENCING},{WITH_WATCHDOG}",
                        help="use these clusters (default: %(default)s)")
    parser.add_argument("--fencing", dest="clusters", action="store_const", const=WITH_FENCING, help="use only the clusters with a fence device")
    parser.add_argument("--watchdog", dest="clusters", action="store_const", const=WITH_WATCHDOG,
                        help="use only the clusters with watchdog fencing")
    parser.add_argument("--witness", dest="clusters", action="store_const", const=WITH_WITNESS, help="use clusters with a witness, which need MinIO")
    parser.add_argument("--takeovers", dest="clusters", action="store_const", const=WITH_TAKEOVERS,
                        help="use clusters with standby nodes, slow and dead BMCs, and a failing name server, which need MinIO and dnsmasq")
    parser.add_argument("--supervisor", action="store_true", help="run the daemons under the built-in supervisor instead of systemd")
    parser.add_argument("--no-stalls", dest="stalls", action="store_false", help="never stall a state directory, which needs loop devices")
    parser.add_argument("--jobs", type=int, default=min(8, 2 * len(os.sched_getaffinity(0))),
                        help="run this many labs at a time (default: %(default)s)")
    parser.add_argument("--slow", type=float, default=2, metavar="PERCENT",
                        help="make an agent, the fence device or a boot very slow in this share of the rounds (default: %(default)s)")
    parser.add_argument("--slowest", type=float, default=100, metavar="SECONDS", help="limit those slow times (default: %(default)s)")
    parser.add_argument("--seed", type=int, default=random.randrange(1 << 31), help="repeat the run that printed this seed")
    parser.add_argument("--first", type=int, default=1, metavar="ROUND", help="begin with this round")
    parser.add_argument("--only", default="", metavar="FAULT,FAULT", help="inject only these faults")
    parser.add_argument("--keep", default="", metavar="FOLDER", help="save the logs of failed rounds here")
    options = parser.parse_args()
    options.kinds = options.clusters.split(",")
    if any("b" in kind and kind.replace("t", "") not in WITH_WITNESS.split(",") for kind in options.kinds):
        parser.error("a witness needs two nodes with fencing: use 2bw or 2bf")
    if any("t" in kind and not kind.endswith("f") and "w" not in kind for kind in options.kinds):
        parser.error("the takeover faults need power or watchdog fencing: use a cluster such as 2tf or 2twd")
    if options.only:
        def knows_faults(kind: str) -> bool:
            if "t" in kind:
                return set(options.only.split(",")) <= {fault.__name__ for fault in takeovers_for("w" in kind, "b" in kind)}
            disk_faults = fencing_faults.DISK_FAULTS if "d" in kind else []
            outages = outages_for(int(kind.rstrip(LETTERS)), kind.endswith("f"), options.stalls)
            outages += STORE_FAULTS + STORE_OUTAGES if "b" in kind else []
            faults = fencing_faults.FAULTS + administrator.COMMANDS + disk_faults + outages if has_fencing(kind) else unfenced_faults(options)
            return set(options.only.split(",")) <= {fault.__name__ for fault in faults}
        options.kinds = list(filter(knows_faults, options.kinds))
        if not options.kinds:
            parser.error(f"none of the clusters has the faults '{options.only}': see faults.py, fencing_faults.py, outages.py, "
                         "takeovers.py and administrator.py")
    return options


def test() -> None:
    options = parse_options()
    if not options.supervisor:
        need_systemd()
    if options.stalls and any(has_fencing(kind) and "t" not in kind for kind in options.kinds):
        need_stallable_disk()
    if "b" in options.clusters:
        need_witness(by_name=any("b" in kind and "t" in kind for kind in options.kinds))
    options.keep = options.keep or tempfile.mkdtemp(prefix="relevo-chaos-")
    print(f"seed {options.seed}", flush=True)
    labs = max(len(options.kinds), options.jobs)
    shares = [(options.kinds[i % len(options.kinds)], range(options.first + i, options.first + options.rounds, labs))
              for i in range(labs)]
    totals = run_in_parallel(shares, options)
    with contextlib.suppress(OSError):  # it is not empty if a round failed
        os.rmdir(options.keep)
    print(", ".join(f"{count} {name}" for name, count in totals.items()), flush=True)
    passed = totals["rounds"] - totals["failed rounds"]
    print(f"{passed} rounds passed, {options.rounds - passed} failed", flush=True)
    if passed != options.rounds:
        sys.exit(1)


main(test)
