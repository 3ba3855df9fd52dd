#!/usr/bin/env python3
"""Asks two crm_simulate the same question about random clusters, and makes every difference as small as it can be.

    differential.py [--binary OURS] [--peer THEIRS] [--seeds FIRST COUNT] [--kinds a,b] [--keep FOLDER] [--cache FOLDER] [--no-shrink] [-v]
    differential.py FILE.xml ...          the same for CIBs at hand, such as those that `check_plans --save-all` writes
    differential.py --check-rules         checks that each line of differences.txt names a documented rule

Answers are compared as judge.py says: places, real actions, their order. Differences are listed by cause, as far as their smallest
CIB tells it, with one example each; --keep saves those. The exit status is 0 when there is none that differences.txt does
not explain, 77 when the other program is not installed.
"""
import argparse
import hashlib
import itertools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import judge
import promises
import random_cib

HERE = Path(__file__).resolve().parent
# What a CIB has to have, or what says nothing of a cause.
FIXED = {"cib", "configuration", "crm_config", "cluster_property_set", "nodes", "resources", "constraints", "status", "network"}
# What says nothing, or is no CIB, without anything in it.
HOLLOW = {"resource_set", "instance_attributes", "meta_attributes", "operations", "lrm_resources", "rule", "group", "clone"}
# Without them a small CIB is about fencing and quorum, whatever it was about before. So it is about half a history without the entry of a start.
KEPT = {"stonith-enabled", "no-quorum-policy"}
HISTORY_TRAITS = ("failed-", "under-way", "did-", "on-fail=")


class Programs:
    """Both programs, and what they say of a CIB."""

    def __init__(self, ours, theirs, folder, cache=None, is_random=True):
        self.is_random = is_random                                # promises.py understands only what random_cib.py makes
        self.ours, self.theirs, self.folder, self.cache = ours, theirs, folder, cache
        self.environment = {**os.environ, "LC_ALL": "C", "TZ": "UTC", "CIB_shadow_dir": folder}

    def ask(self, program, path, number):
        graph = f"{path}.{number}.graph"
        done = subprocess.run([program, "-x", path, "-S", "-G", graph], capture_output=True, text=True, errors="replace",
                              env=self.environment, timeout=20)
        text = Path(graph).read_text() if Path(graph).exists() else ""
        Path(graph).unlink(missing_ok=True)
        return done, (done.stdout, text)

    def keep(self, key, make, is_good=lambda kept: True):
        """What was made for the same text before, or what is made now."""
        kept = self.cache and self.cache / hashlib.sha256(key.encode()).hexdigest()
        if kept and kept.exists() and is_good(found := json.loads(kept.read_text())):
            return found
        made = make()
        if kept:
            kept.write_text(json.dumps(made))
        return made

    def wanted(self, path):
        """The other program's answer, or None where it gives none."""
        try:
            done, want = self.ask(self.theirs, path, 1)
        except subprocess.TimeoutExpired:
            return None
        is_none = done.returncode or "invalid transition" in done.stdout + done.stderr or "Relax-NG" in done.stderr or not want[1]
        return None if is_none else want

    def compare(self, text):
        """{check: differences}, or None where the other program gives no answer."""
        handle, path = tempfile.mkstemp(suffix=".xml", dir=self.folder)
        try:
            with os.fdopen(handle, "w") as file:
                file.write(text)
            want = self.keep(text, lambda: self.wanted(path))
            if want is None:
                return None
            done, have = self.ask(self.ours, path, 2)
            if done.returncode:
                return {"crash": [f"exit status {done.returncode}: {done.stderr.strip()[:200]}"]}
            theirs, ours = (promises.broken(text, judge.places(answer[0])) if self.is_random else set() for answer in (want, have))
            found = {"promises": [f"+ {one}" for one in sorted(ours - theirs)] + [f"- {one}" for one in sorted(theirs - ours)]}
            return {check: rows for check, rows in (found | judge.compare(path, want, have)).items() if rows}
        finally:
            os.unlink(path)


# ------------------------------------------------------------------ the smallest CIB

def references(root):
    """Ids that constraints name must exist; what names others goes with them."""
    ids = {e.get("id") for e in root.iter() if e.get("id")}
    for parent in list(root.iter()):
        for child in list(parent):
            named = [child.get(a) for a in ("rsc", "with-rsc", "first", "then") if child.get(a)]
            if child.tag == "resource_ref":
                named = [child.get("id")] if not any(e.get("id") == child.get("id") and e.tag != "resource_ref" for e in root.iter()) else []
                if named:
                    parent.remove(child)
                continue
            if any(name not in ids for name in named):
                parent.remove(child)
    for parent in list(root.iter()):
        for child in list(parent):
            is_bare = child.tag == "rsc_order" and not child.get("first") or child.tag == "rsc_location" and not child.get("node") or \
                child.tag == "rsc_colocation" and not child.get("rsc") or child.tag in HOLLOW
            if is_bare and len(child) == 0:
                parent.remove(child)


def without(root, gone):
    """The CIB without these elements, and without what names them."""
    marked = {id(element) for element in gone}

    def copied(element):
        made = ElementTree.Element(element.tag, element.attrib)
        made.extend(copied(child) for child in element if id(child) not in marked)
        return made

    tree = copied(root)
    references(tree)
    return tree


def wholes(root):
    """A resource with its past, or a node with all that is on it."""
    status = list(root.iterfind("status//lrm_resource")) + list(root.iterfind("status//nvpair"))
    for top in root.iterfind("configuration/resources/*"):
        names = {one.get("id") for one in top.iter("primitive")}
        yield [top, *(e for e in status if names & {e.get("id").split(":")[0], *re.split("[-#:]", e.get("name") or "")})]
    for node in root.iterfind("configuration/nodes/*"):
        yield [node, *(state for state in root.iterfind("status/node_state") if state.get("id") == node.get("id"))]


def singles(root):
    """Every element that can be left out, parents before what is in them."""
    for element in root.iter():
        if element.tag not in FIXED and element.get("name") not in KEPT and not (element.get("id") or "").endswith("_last_0"):
            yield [element]


def kind_of(differences, row=None):
    """A rough name of a difference, or of one of its rows, that stays the same while a CIB gets smaller."""
    check = next(iter(differences))
    first = row or min(differences[check], default=" ")
    words = first.split()
    if check == "order" and "for" in words:                       # what waits for what: `+ F start n2 waits for fence n1 reboot`
        known = {"probe", "start", "stop", "promote", "demote", "monitor", "fence", "notify", "migrate_to", "migrate_from"}
        return check, " ".join([first[0], *(word for word in words if word in known)])
    operation = re.search(r"op='([^']*)'", first)
    return check, f"{first[0]} {operation[1] if operation else ''}".strip()


def shrink(text, programs, wanted):
    """The smallest CIB with a difference of that kind. First much is left out at once, in the end one element after the other."""
    def is_alike(smaller):
        found = programs.compare(smaller)
        return bool(found) and kind_of(found) == wanted

    def search():
        root, steps = ElementTree.fromstring(text), [(wholes, 1), (singles, 16), (singles, 4), (singles, 1)]
        while steps:
            parts, size = steps.pop(0)
            place, changed = 0, False
            while place < len(rows := list(parts(root))):
                tree = without(root, itertools.chain(*rows[place:place + size]))
                if is_alike(ElementTree.tostring(tree, encoding="unicode")):
                    root, changed = tree, True
                else:
                    place += size
            if changed and not steps:
                steps = [(singles, 1)]                            # once more: what was needed may not be any longer
        return ElementTree.tostring(root, encoding="unicode")

    return programs.keep(" ".join(wanted) + text, search, is_alike)


def traits(text):
    """What is left in a smallest CIB: words by which differences of one cause come together."""
    root, found = ElementTree.fromstring(text), set()
    for element in root.iter():
        if element.tag in ("group", "clone", "bundle", "rsc_location", "rsc_order", "rsc_colocation", "rsc_ticket", "ticket_state", "resource_set"):
            found.add(element.tag.removeprefix("rsc_"))
        for name in ("kind", "symmetrical", "loss-policy", "sequential", "require-all", "first-action", "then-action", "rsc-role", "with-rsc-role", "on-fail"):
            if element.get(name):
                found.add(f"{name}={element.get(name)}")
        if element.tag in ("rsc_location", "rsc_colocation", "rule") and (score := element.get("score")):
            found.add(f"{element.tag.removeprefix('rsc_')}{'-' if score[0] == '-' else '+'}{'INF' if 'INF' in score else 'n'}")
        if element.tag == "nvpair":
            name, value = element.get("name"), element.get("value")
            if re.match("fail-count|last-failure|master-", name):
                found.update({"numbered"} if re.match("master-.*:", name) else ())
                name, value = re.match("fail-count|last-failure|master", name)[0], ""
            if (name, value) not in (("stonith-enabled", "false"), ("no-quorum-policy", "ignore")):
                found.add(f"{name}={value}" if value in ("true", "false", "Stopped", "INFINITY") or name.endswith(("policy", "strategy")) else name)
        if element.tag == "lrm_rsc_op" and element.get("operation") not in ("start", "monitor"):
            found.add("did-" + element.get("operation"))
        if element.tag == "lrm_rsc_op" and element.get("id").endswith("_last_failure_0"):
            found.add(f"failed-{element.get('operation')}={element.get('rc-code')}")
        if element.tag == "node_state" and element.get("crmd") == "offline":
            found.add("offline")
        if element.get("type") in ("remote", "fence_dummy"):
            found.add(element.get("type"))
    return " ".join(sorted(found))


def parts(rows):
    """(sign, fields) of rows like `- ('A', 'Started', 'n1')` and `+ Action(rsc='A', op='stop', node='n1', detail='')`."""
    return [(row[0], re.findall(r"'([^']*)'", row)) for row in rows]


def families(root):
    """Primitives and bundles that orders, groups and machines tie together, directly or through others."""
    inside = {e.get("id"): {e.get("id")} if e.tag == "bundle" else {p.get("id") for p in e.iter("primitive")}
              for e in root.iterfind("configuration/resources//*") if e.tag in ("primitive", "group", "clone", "bundle")}
    found = [names for names in inside.values() if names]
    for order in root.iter("rsc_order"):
        ids = [order.get(a) for a in ("first", "then") if order.get(a)] or [r.get("id") for r in order.iter("resource_ref")]
        found.append(set().union(*(inside.get(name, set()) for name in ids)))
    for names in list(found):
        near = [other for other in found if other & names]
        found = [other for other in found if not other & names] + [set().union(*near)]
    return found


def signs(text, found):
    """What a difference is like, as words: who does more, and what is left of it when numbers and nodes do not count."""
    root = ElementTree.fromstring(text)
    words = {f"{sign}{fields[1]}" for sign, fields in parts(found.get("actions", []))}
    places = [(sign, *fields) for sign, fields in parts(found.get("places", []))]
    words |= {f"{row[0]}{word}" for row in places for word in (row[2], *row[2].split())}
    if places and "actions" not in found and all((row[0], row[2]) == ("-", "Stopped") for row in places):
        words.add("says-where-stopped")
    names = {e.get("id") for e in root.iterfind("configuration//primitive")}
    if places and all(len(row) == 3 and "Remote" in row[2] and row[1] not in names for row in places):
        words.add("unconfigured")

    def balance(rows):
        """What remains when each row of ours is set against an equal one of theirs."""
        left = defaultdict(int)
        for sign, *fields in rows:
            left[tuple(fields)] += 1 if sign == "+" else -1
        return {fields: count for fields, count in left.items() if count}

    acts = [(sign, fields[0].split(":")[0], *fields[1:3]) for sign, fields in parts(found.get("actions", []))]
    if (places or acts) and not balance([(row[0], row[1].split(":")[0], *row[2:]) for row in places]) and not balance(acts):
        words.add("other-numbers")                                # the same, but for the numbers of copies
    steps = sum(1 if sign == "+" else -1 for sign, _, op, _ in acts if op in ("start", "stop", "promote", "demote", "migrate_to"))
    if steps < 0 and not balance([row[:3] for row in places]):
        words.add("calmer")                                       # the same runs in the end, and ours does less for it
    nodes = {node.get("uname") for node in root.iter("node")}
    ends = [[word for word in row.split() if word in nodes] for row in found.get("order", [])]
    if ends and all(len(set(pair)) == 2 for pair in ends):
        words.add("apart")                                        # only waits for another node
    waits = [(row[0], *(word for word in row[2:].split() if word not in nodes)) for row in found.get("order", [])]
    if waits and not balance(waits):
        words.add("other-nodes")                                  # the same waits, but of copies on other nodes
    if places and not balance([row[:3] for row in places]) and all(op in ("start", "monitor") for _, _, op, _ in acts):
        words.add("new-ones-elsewhere")                           # only what starts anyway starts on another node
    if set(found) == {"places"} and len({row[0] for row in places}) == 1:
        words.add("only-shown" if places[0][0] == "-" else "only-shown-here")    # the plans are the same, one shows more in the end
    going = {(rsc.get("id").split(":")[0], state.get("uname")) for state in root.iter("node_state") for rsc in state.iter("lrm_resource")
             if any(entry.get("op-status") == "-1" for entry in rsc)}
    if places and all(len(row) == 4 and (row[1].split(":")[0], row[3]) in going for row in places):
        words.add("under-way-there")
    if any([(entry.get("operation"), entry.get("op-status")) for entry in rsc] == [("stop", "-1")] for rsc in root.iter("lrm_resource")):
        words.add("only-stop-left")                               # a pending stop is the whole history of a resource on a node
    if places and all(len(row) == 3 and row[1] not in {state.get("uname") for state in root.iter("node_state")} for row in places):
        words.add("never-seen")                                   # only nodes of which the status knows nothing
    running = balance([row[:3] for row in places if len(row) == 4 and row[2] != "Stopped"])
    if running and min(running.values()) > 0:
        words.add("more-runs")                                    # all that runs there runs here, and something else
    asked = [re.fullmatch(r"\+ (\S+) (?:stop|migrate_to) .* waits for (\S+) probe .*", row) for row in found.get("order", [])]
    if any(asked) and all(any({one[1].split(":")[0].split("-")[0], one[2].split(":")[0].split("-")[0]} <= names for names in families(root))
                          for one in asked if one):
        words.add("looks-first")                                  # ours looks for what is tied to a resource before that one stops
    started = {rsc.get("id") for rsc in root.iter("lrm_resource") if any(entry.get("operation") == "start" for entry in rsc)}
    omitted = [re.fullmatch(r"- \S+ stop .* waits for (\S+) probe .*", row) for row in found.get("order", [])]
    if len(names) > 2 and omitted and all(one and one[1] in started for one in omitted):
        words.add("probe-of-running")                             # in a chain, theirs waits for the probe of a running resource
    scores = defaultdict(dict)                                    # what agents would like: {attribute: {node: score}}
    for state in root.iter("node_state"):
        for pair in state.iter("nvpair"):
            if pair.get("name").startswith("master-"):
                scores[pair.get("name")][state.get("uname")] = pair.get("value")
    promoted = {row[3] for row in places if row[2] == "Promoted"}
    if len(promoted) > 1 and any(len({of.get(node) for node in promoted}) == 1 for of in scores.values()):
        words.add("equally-promotable")
    if running and not sum(running.values()):
        words.add("others-run")                                   # as many as there, but not the same ones
    leaders = defaultdict(set)                                    # whom each must be with
    for element in root.iter("rsc_colocation"):
        if element.get("score") == "INFINITY":
            leaders[element.get("rsc")].add(element.get("with-rsc"))
    ours, theirs = ({row[1].split(":")[0] for row in places if len(row) == 4 and (row[0], row[2]) == (sign, "Started")} for sign in "+-")
    if ours and theirs and not ours & theirs and set.intersection(*(leaders[name] for name in ours | theirs)):
        words.add("rivals")                                       # one of two that must be with the same resource runs, and not the other
    stuck = {state.get("uname") for state in root.iter("node_state") for entry in state.iter("lrm_rsc_op")
             if entry.get("operation") == "stop" and entry.get("rc-code") not in ("0", "193")}
    if any((sign, op) == ("-", "start") for sign, _, op, _ in acts) and \
            all(node in stuck for sign, _, op, node in acts if (sign, op) == ("-", "start")):
        words.add("beside-stuck")                                 # theirs starts something only where another one could not be stopped
    pairs = []
    for element in root.iterfind("configuration/constraints/*"):
        ids = [element.get(a) for a in ("first", "then", "rsc", "with-rsc") if element.get(a)] or [r.get("id") for r in element.iter("resource_ref")]
        pairs += [(element.tag, frozenset(two)) for two in itertools.combinations(ids, 2)]
    if any(len(row) == 4 and row[0] == "-" and ("rsc_colocation", frozenset((row[1], row[3]))) in pairs for row in places):
        words.add("on-its-follower")                              # theirs runs on a remote node whose connection must be where it runs
    if len(pairs) > len(set(pairs)):
        words.add("tied-twice")                                   # two constraints of one sort for the same two resources
    single = {clone.get("id") for clone in root.iter("clone") for p in clone.iter("primitive")
              if sum(any(entry.get("operation") == "start" for entry in rsc) for rsc in root.iter("lrm_resource") if rsc.get("id") == p.get("id")) < 2}
    behind = set()                                                # what is ordered behind a clone with one copy
    for element in root.iter("rsc_order"):
        ids = [element.get(a) for a in ("first", "then") if element.get(a)] or [r.get("id") for r in element.iter("resource_ref")]
        behind.update(*(ids[place + 1:] for place, name in enumerate(ids) if name in single))
    inside = {p.get("id") for e in root.iterfind("configuration/resources//*") if e.get("id") in behind for p in e.iter("primitive")}
    if acts and all(sign == "+" and rsc in inside for sign, rsc, *_ in acts):
        words.add("behind-only-copy")
    if any(element.tag in ("rsc_order", "group", "bundle") for element in root.iter()):
        words.add("ordered")
    if root.get("have-quorum") == "0":
        words.add("no-quorum")
    if not any(p.get("class") == "stonith" for p in root.iter("primitive")):
        words.add("no-device")                                    # nobody who is configured can fence
    if any(state.get("join") == "pending" for state in root.iter("node_state")):
        words.add("joins")
    now = {p.get("id"): {pair.get("name"): pair.get("value") for pair in p.iterfind("instance_attributes/nvpair")} for p in root.iter("primitive")}
    if any(entry.get("op-digest") not in (None, random_cib.digest(now.get(rsc.get("id"), {}), int(entry.get("interval"))))
           for rsc in root.iter("lrm_resource") for entry in rsc):
        words.add("changed")                                      # something was started with other parameters
    if any(entry.get("op-status") == "-1" for entry in root.iter("lrm_rsc_op")):
        words.add("under-way")
    return words


# ------------------------------------------------------------------ the run

def explained(folder):
    """Differences that have a reason, from the lines of differences.txt that begin with `random:`: kind and traits."""
    lines = (folder / "differences.txt").read_text().splitlines()
    return [line.removeprefix("random:").split("|")[0].split() for line in lines if line.startswith("random:")]


def check_rules() -> int:
    """Reports the lines of differences.txt whose rule the documentation does not have."""
    page = (HERE.parents[2] / "docs/internals/scheduling.md").read_text()
    documented = set(re.findall(r"^\| `([a-z-]+)` \|", page.partition("## Differences from Pacemaker")[2].partition("\n## ")[0], re.M))
    lines = [line for line in (HERE / "differences.txt").read_text().splitlines() if line and not line.startswith("#")]
    wrong = [line for line in lines if line.rpartition("|")[2].strip() not in documented]
    for line in wrong:
        print(f"no such rule in docs/internals/scheduling.md: {line}")
    print(f"{len(lines)} accepted differences, {len(wrong)} without a documented rule")
    return 1 if wrong or not lines else 0


def has_reason(text, found, reasons):
    """Whether a reason fits all that is known of the difference, and one of its rows. Nothing excuses a promise that ours breaks."""
    if any(row[0] == "+" for row in found.get("promises", [])):
        return False
    known = {*traits(text).split(), *signs(text, found)}
    # A pattern about placement or ordering must not hide a wrong reading of a failed or pending operation.
    if any(word.startswith(("failed-", "under-way")) for word in known):
        reasons = [reason for reason in reasons if any(word.startswith(HISTORY_TRAITS) for word in reason)]
    for row in next(iter(found.values())) or [None]:
        check, words = kind_of(found, row)
        have = known | {check, *words.split()}
        if any(all((word[1:] not in have) if word[0] == "!" else word in have for word in reason) for reason in reasons):
            return True
    return False


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--binary", default=str(HERE.parents[2] / "build/release/bin/compat/crm_simulate"))
    parser.add_argument("--peer", default="/usr/sbin/crm_simulate")
    parser.add_argument("--seeds", nargs=2, type=int, default=(1, 200), metavar=("FIRST", "COUNT"))
    parser.add_argument("--kinds", type=lambda text: text.split(","), help="only these: " + " ".join(random_cib.KINDS))
    parser.add_argument("--keep", type=Path, help="save the smallest CIB of each cause here")
    parser.add_argument("--cache", type=Path, help="keep the other program's answers and the smallest CIBs here: the next run asks ours alone")
    parser.add_argument("--no-shrink", action="store_true")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("-v", "--verbose", action="store_true")
    parser.add_argument("files", nargs="*", type=Path)
    parser.add_argument("--check-rules", action="store_true")
    opts = parser.parse_args()
    if opts.check_rules:
        return check_rules()
    if not shutil.which(opts.peer):
        print(f"skipped: {opts.peer} is not installed")
        return 77
    reasons, causes, asked, silent, known, bad = explained(HERE), defaultdict(list), 0, 0, 0, 0
    with tempfile.TemporaryDirectory(prefix="differential-") as folder, ThreadPoolExecutor(opts.jobs) as pool:
        programs = Programs(opts.binary, opts.peer, folder, opts.cache, not opts.files)
        if opts.cache:
            opts.cache.mkdir(parents=True, exist_ok=True)

        def one(source):
            text = source.read_text() if isinstance(source, Path) else random_cib.make(source, opts.kinds)
            text = re.sub('validate-with="[^"]*"', 'validate-with="none"', text)    # to check it takes as long as to answer
            found = programs.compare(text)
            if found and not opts.no_shrink:
                text = shrink(text, programs, kind_of(found))
                found = programs.compare(text) or found
            return source, text, found

        first, count = opts.seeds
        for source, text, found in pool.map(one, opts.files or range(first, first + count)):
            asked, silent = asked + 1, silent + (found is None)
            if not found:
                continue
            words = traits(text)
            if has_reason(text, found, reasons):
                known += 1
                continue
            bad += 1
            causes[" ".join(kind_of(found)), words].append((source, text, found))
    for (kind, words), rows in sorted(causes.items(), key=lambda item: -len(item[1])):
        source, text, found = min(rows, key=lambda row: len(row[1]))
        print(f"{len(rows):4} {kind} [{words}] e.g. {source}")
        for check, lines in found.items():
            for line in lines[:8 if opts.verbose else 2]:
                print(f"       {check}: {line}")
        if opts.keep:
            opts.keep.mkdir(parents=True, exist_ok=True)
            (opts.keep / f"{Path(str(source)).stem}.xml").write_text(text)
    print(f"{asked} asked, {silent} without an answer of the other program, {known} differences with a reason, {bad} of {len(causes)} kinds without")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
