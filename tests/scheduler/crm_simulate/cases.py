#!/usr/bin/env python3
"""Small clusters with what a user expects of them: cases/*.txt.

    cases.py PROGRAM [WORD ...] [--show]     WORDs: only cases with these words in their titles; --show: print their CIBs

A case is its title, the cluster, `--`, and what is expected:

    == A resource leaves a node in standby
    n1: standby=on
    running: web@n1
    <dummy id="web"/>
    --
    web Started n2
    stop web n1 < start web n2

The cluster: nodes n1 and n2 unless `nodes:` names others, online unless `n1: lost` (or left, pending, remote) says otherwise; `mem:4` is a
capacity, everything else an attribute. `running: a@n1 b@n2*` is what runs, * promoted. `failed: a@n1 monitor_10000 7` is its last
result. `going: a@n1 promote` is in progress. `changed: a`: it was started with other parameters, `replaced: a`: by another agent.
`late: a@n1 monitor_11000`: that one began before its last change of role, and goes on. `came: a`: it has come by a live migration, to
where it has run, and was watched, before. `sent: a@n1 n2`: the first half of that is done. `unprobed: a`: it has no history.
`cleaned: a@n1`: a cleanup has just erased its history there.
`options:` and `defaults:` are properties and rsc_defaults; fencing is off and quorum ignored unless they say so. `quorum: no`.
`tickets: T=true`. Resources in short: <dummy>, <stateful>, <fence>, <vm>; what is no attribute of their element becomes a meta-attribute,
`p.x` a parameter, `u.mem` a utilization. Everything else is as in a CIB.

Expected: where things are afterwards (`Stopped` when nowhere), and all actions with the orders that matter, or `nothing`. Probes, monitors,
notices and clean-up count only in cases that name them. `A !< B` means that B does not wait for A.
"""
import os
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree
from pathlib import Path

import judge
from random_cib import NOW, digest, element, pairs

AGENTS = {"dummy": ("ocf", "pacemaker", "Dummy"), "stateful": ("ocf", "pacemaker", "Stateful"), "fence": ("stonith", None, "fence_dummy"),
          "vm": ("ocf", "heartbeat", "VirtualDomain")}
OWN = {"id", "class", "provider", "type", "template", "description"}
QUIET = {"probe", "monitor", "notify", "cancel", "delete", "clear_failcount"}
TRANSIENT = re.compile("master-|fail-count-|last-failure-|shutdown|terminate")
UP = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
STATES = {"lost": UP | {"in_ccm": "false", "crmd": "offline", "join": "down"}, "pending": UP | {"join": "pending"},
          "left": UP | {"in_ccm": "false", "crmd": "offline", "join": "down", "expected": "down"}}


class Case:
    def __init__(self, text):
        self.title, _, rest = text.partition("\n")
        given, _, self.expected = rest.partition("\n--\n")
        self.notes = {"nodes": "n1 n2"}
        while given and not given.lstrip().startswith("<"):
            line, _, given = given.partition("\n")
            if line.strip():
                name, _, value = line.partition(":")
                self.notes[name.strip()] = value.strip()
        self.tree = ElementTree.fromstring(f"<all>{given}</all>")
        self.primitives = {}
        for one in list(self.tree.iter()):
            self.spell_out(one)

    def note(self, name):
        return self.notes.get(name, "").split()

    def spell_out(self, one):
        """A short element as it stands in a CIB."""
        if one.tag in AGENTS:
            one.attrib.update(zip(("class", "provider", "type"), AGENTS[one.tag]))
            one.tag = "primitive"
            if one.get("provider") is None:
                del one.attrib["provider"]
        if one.tag not in ("primitive", "group", "clone", "template", "bundle"):
            return
        sets = {"meta_attributes": {}, "instance_attributes": {}, "utilization": {}}
        for name in [name for name in one.attrib if name not in OWN]:
            where = {"p": "instance_attributes", "u": "utilization"}.get(name[:-len(name[1:])] if name[1:2] == "." else "", "meta_attributes")
            sets[where][name if where == "meta_attributes" else name[2:]] = one.attrib.pop(name)
        operations = one.findall("op")
        for place, (tag, values) in enumerate(sets.items()):
            if values:
                one.insert(place, ElementTree.fromstring(pairs(tag, one.get("id"), values)))
        if operations:
            whole = ElementTree.SubElement(one, "operations")
            for number, op in enumerate(operations):
                one.remove(op)
                op.set("id", f"{one.get('id')}-op-{number}")
                whole.append(op)
        if one.tag == "primitive":
            self.primitives[one.get("id")] = one, sets["instance_attributes"]

    def entry(self, name, operation, interval, rc, expected, call, failed=False, **more):
        own = f"{name}_last_failure_0" if failed else f"{name}_{operation}_{interval}" if interval else f"{name}_last_0"
        key = f"1:1:{expected}:relevo"
        parameters = self.primitives[name][1] if name in self.primitives and name not in self.note("changed") else {}
        status = -1 if call < 0 else 0
        return element("lrm_rsc_op", id=own, operation_key=f"{name}_{operation}_{interval}", operation=operation, transition__key=key,
                       transition__magic=f"{status}:{rc};{key}", call__id=call, rc__code=rc, op__status=status, interval=interval,
                       last__rc__change=NOW - 60, op__digest=digest(parameters, interval), **more)

    def history(self, node):
        """Everything was probed, and what is `running` was started."""
        running = {}
        for one in self.note("running"):
            name, where = one.split("@")
            if where.rstrip("*") == node:
                running[name] = where.endswith("*")
        failed, going = self.note("failed"), self.note("going")
        rows = ""
        for name in [*self.primitives, *(name for name in running if name not in self.primitives)]:
            if name in self.note("unprobed") or f"{name}@{node}" in self.note("cleaned"):
                continue
            promoted = running.get(name)
            if promoted is None:
                entries = self.entry(name, "monitor", 0, 7, 7, 1)
            else:
                entries = self.entry(name, "promote" if promoted else "start", 0, 0, 0, 2)
                if name in self.note("came"):
                    entries = self.entry(name, "migrate_from", 0, 0, 0, 4)
                if (sent := self.note("sent")) and sent[0] == f"{name}@{node}":
                    entries = self.entry(name, "migrate_to", 0, 0, 0, 4, migrate_source=node, migrate_target=sent[1])
                if going and going[0] == f"{name}@{node}":
                    entries = self.entry(name, going[1], 0, 193, 0, -1)
                for op in self.primitives[name][0].iter("op") if name in self.primitives else ():
                    if op.get("name") == "monitor" and (op.get("role") == "Promoted") == promoted and op.get("role") != "Stopped":
                        interval, rc = int(op.get("interval").rstrip("s")) * 1000, 8 if promoted else 0
                        entries += self.entry(name, "monitor", interval, rc, rc, 3)
            if (late := self.note("late")) and late[0] == f"{name}@{node}":
                entries += self.entry(name, "monitor", int(late[1].partition("_")[2]), 0, 0, 1)
            if failed and failed[0] == f"{name}@{node}":
                operation, _, interval = failed[1].partition("_")
                entries += self.entry(name, operation, int(interval or 0), int(failed[2]), 0, 4, True)
            agent = self.primitives[name][0] if name in self.primitives else {"class": "ocf", "provider": "pacemaker", "type": "Dummy"}
            rows += element("lrm_resource", entries, id=name, class_=agent.get("class"), provider=agent.get("provider"),
                            type="Other" if name in self.note("replaced") else agent.get("type"))
        return element("lrm", element("lrm_resources", rows), id=node[1:]) if rows else ""

    def cib(self):
        options = {"stonith-enabled": "false", "no-quorum-policy": "ignore"} | dict(one.split("=") for one in self.note("options"))
        defaults = dict(one.split("=") for one in self.note("defaults"))
        parts = {"nodes": "", "status": "", "resources": "", "constraints": "", "other": ""}
        for node in self.note("nodes"):
            words = self.note(node)
            permanent = dict(word.split("=") for word in words if "=" in word and not TRANSIENT.match(word))
            transient = dict(word.split("=") for word in words if "=" in word and TRANSIENT.match(word))
            if (failed := self.note("failed")) and failed[0].endswith("@" + node):
                key = f"{failed[0].split('@')[0]}#{failed[1]}"
                transient = {f"fail-count-{key}": failed[3] if len(failed) > 3 else "1", f"last-failure-{key}": NOW - 60} | transient
            if cleaned := [one.split("@")[0] for one in self.note("cleaned") if one.endswith("@" + node)]:
                transient["#erased-history"] = " ".join(cleaned)
            capacity = dict(word.split(":") for word in words if ":" in word)
            parts["nodes"] += element("node", pairs("instance_attributes", f"node-{node}", permanent) + pairs("utilization", f"node-{node}", capacity),
                                      id=node[1:], uname=node, type="remote" if "remote" in words else None)
            state = next((STATES[word] for word in words if word in STATES), UP)
            inner = element("transient_attributes", pairs("instance_attributes", f"status-{node}", transient), id=node[1:]) if transient else ""
            parts["status"] += element("node_state", inner + ("" if "left" in words or "new" in words else self.history(node)),
                                       id=node[1:], uname=node, **state)
        for one in self.tree:
            where = "resources" if one.tag in ("primitive", "group", "clone", "template", "bundle") else \
                "constraints" if one.tag.startswith("rsc_") else "other"
            parts[where] += ElementTree.tostring(one, encoding="unicode")
        tickets = "".join(element("ticket_state", id=one.split("=")[0], granted=one.split("=")[1]) for one in self.note("tickets"))
        configuration = element("crm_config", pairs("cluster_property_set", "options", options)) + element("nodes", parts["nodes"]) + \
            element("resources", parts["resources"]) + element("constraints", parts["constraints"]) + parts["other"] + \
            (element("rsc_defaults", pairs("meta_attributes", "defaults", defaults)) if defaults else "")
        return element("cib", element("configuration", configuration) + element("status", parts["status"] + (element("tickets", tickets) if tickets else "")),
                       admin_epoch=0, epoch=1, num_updates=1, dc__uuid=1, have__quorum=0 if self.note("quorum") == ["no"] else 1,
                       validate__with="pacemaker-3.8", crm_feature_set="3.16.1", execution__date=NOW)

    def faults(self, program, folder):
        """Sentences about what is not as expected."""
        path, graph = f"{folder}/cib.xml", f"{folder}/graph.xml"
        Path(path).write_text(self.cib())
        Path(graph).unlink(missing_ok=True)
        done = subprocess.run([program, "-x", path, "-S", "-G", graph], capture_output=True, text=True,
                              env={**os.environ, "LC_ALL": "C", "TZ": "UTC", "CIB_shadow_dir": folder})
        if done.returncode or not Path(graph).exists():
            yield f"exit status {done.returncode}: {done.stderr.strip()}"
            return
        places, plan = judge.places(done.stdout), judge.Plan(Path(graph).read_text(), judge.Cluster(path))
        order = {}                                             # "start web n2": what it waits for
        for action in plan.actions:
            order.setdefault(f"{action.op} {action.rsc} {action.node}".replace("  ", " "), set()).update(
                f"{x.op} {x.rsc} {x.node}".replace("  ", " ") for x in plan.order.get(action, ()))
        wanted = set()
        for line in filter(None, map(str.strip, self.expected.splitlines())):
            words = line.split()
            if line == "nothing" or words[1][0].isupper():
                if line != "nothing":
                    have = sorted(row[2] for row in places if row[0] == words[0] and (words[1] in (row[1], "Stopped")) and len(row) == 3)
                    if have != sorted(words[2:]):
                        yield f"{words[0]} is {words[1]} on {' '.join(have) or 'no node'}, not on {' '.join(words[2:]) or 'any'}"
                continue
            if " !< " in line:
                first, then = line.split(" !< ")
                wanted.update((first, then))
                if first in order.get(then, ()):
                    yield f"`{then}` waits for `{first}`"
                continue
            chain = [[one.strip() for one in step.split(",")] for step in line.split(" < ")]
            wanted.update(one for step in chain for one in step)
            for before, after in zip(chain, chain[1:]):
                for y in after:
                    yield from (f"`{y}` does not wait for `{x}`" for x in before if y in order and x in order and x not in order[y])
        loud = {one for one in order if one.split()[0] not in QUIET or any(one.split()[0] == other.split()[0] for other in wanted)}
        yield from (f"not done: {one}" for one in sorted(wanted - loud))
        yield from (f"done for nothing: {one}" for one in sorted(loud - wanted))


def main():
    words = [word for word in sys.argv[2:] if word != "--show"]
    count = bad = 0
    with tempfile.TemporaryDirectory(prefix="cases-") as folder:
        for file in sorted((Path(__file__).resolve().parent / "cases").glob("*.txt")):
            for text in re.split(r"^== ", file.read_text(), flags=re.MULTILINE)[1:]:
                case = Case(text)
                if words and not all(word in case.title for word in words):
                    continue
                count += 1
                if "--show" in sys.argv:
                    print(f"<!-- {case.title} -->\n{case.cib()}")
                if found := list(case.faults(sys.argv[1], folder)):
                    bad += 1
                    print(f"{file.name}: {case.title}\n" + "".join(f"    {fault}\n" for fault in found), end="")
    print(f"{count} cases, {bad} not as expected")
    return 1 if bad or not count else 0


if __name__ == "__main__":
    sys.exit(main())
