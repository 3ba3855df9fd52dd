"""What a configuration promises, checked on where things are after a plan: no other program is needed to see that one is broken.

Only what is beyond doubt counts: mandatory constraints without roles, sets or rules, what is disabled, and what runs more often than it may.
What nobody may touch can break one for good reasons: see whether another program keeps it before you blame the plan.
"""
import xml.etree.ElementTree as ElementTree
from collections import defaultdict

ACTIVE = {"Started", "Promoted", "Unpromoted"}


def options(element):
    return {pair.get("name"): pair.get("value") for pair in element.iterfind("meta_attributes/nvpair")}


class Cluster:
    def __init__(self, root, places):
        self.root, self.nodes = root, defaultdict(list)           # name of a resource or clone -> where it runs
        self.promoted = defaultdict(list)
        self.pauses = any("maintenance" in pair.get("name") for pair in root.iterfind("configuration/crm_config//nvpair")) or \
            any(pair.get("name") == "maintenance" for pair in root.iterfind("configuration/nodes//nvpair"))
        self.free = {row[0] for row in places if len(row) == 2 and row[1] == "Online"}
        self.joining = {row[0] for row in places if len(row) == 2 and row[1] == "pending"}
        for row, count in places.items():
            if len(row) == 3 and row[1] in ACTIVE and row[2] not in self.joining:
                self.nodes[row[0].split(":")[0]] += [row[2]] * count
                if row[1] == "Promoted":
                    self.promoted[row[0].split(":")[0]] += [row[2]] * count
        self.tops = {}
        for top in root.iterfind("configuration/resources/*"):
            for one in top.iter():
                if one.tag in ("primitive", "group", "clone", "bundle"):
                    self.tops[one.get("id")] = (one, top)

    def where(self, name, whole=False):
        """Nodes with it, or with all of it."""
        element, top = self.tops[name]
        if top.tag == "bundle":
            return {node for rsc, nodes in self.nodes.items() if rsc.startswith(f"{name}-") for node in nodes}
        if top.tag == "clone" and self.nodes.get(top.get("id")):
            return set(self.nodes[top.get("id")])
        members = [set(self.nodes.get(p.get("id"), ())) for p in element.iter("primitive")]
        return set.intersection(*members) if whole else set.union(*members)

    def could_run(self):
        """Things that nothing speaks against, and on how many nodes they should be."""
        values = {pair.get("name"): pair.get("value") for pair in self.root.iterfind("configuration/crm_config//nvpair")}
        is_odd = {"symmetric-cluster", "node-health-strategy", "placement-strategy", "maintenance-mode"} & values.keys()
        leaves = any(pair.get("name") == "shutdown" for pair in self.root.iter("nvpair"))
        cannot_fence = values.get("stonith-enabled") != "false" and "F" not in self.tops
        if is_odd or leaves or cannot_fence or self.joining or self.root.get("have-quorum") == "0":
            return
        tied = {value for one in self.root.iterfind("configuration/constraints//*") for value in one.attrib.values()}
        failed = {rsc.get("id") for rsc in self.root.iter("lrm_resource") for entry in rsc if entry.get("rc-code") not in ("0", "7", "8", "193")}
        failed |= {pair.get("name").split("#")[0][11:] for pair in self.root.iter("nvpair") if pair.get("name").startswith("fail-count-")}
        for top in self.root.iterfind("configuration/resources/*"):
            names = {one.get("id") for one in top.iter() if one.tag in ("primitive", "group", "clone", "bundle")}
            meta = {name: value for one in top.iter() if one.get("id") in names for name, value in options(one).items()}
            if (names & tied) | (names & failed) or top.tag == "bundle" or \
                    {"target-role", "is-managed", "maintenance", "remote-node", "multiple-active"} & meta.keys():
                continue
            yield top.get("id"), min(len(self.free), int(meta.get("clone-max", 99))) if top.tag == "clone" else min(len(self.free), 1)

    def broken(self):
        for name, count in self.could_run():
            if len(self.where(name, whole=True)) < count:
                yield f"{name} could run and does not"
        for name, (element, top) in self.tops.items():
            meta = options(top) | options(element)
            if meta.get("target-role") == "Stopped" and not self.joining and self.where(name):
                yield f"{name} is disabled and runs"
            is_free = not {"is-managed", "maintenance"} & meta.keys() and not self.pauses
            if element.tag == "primitive" and top.tag in ("primitive", "group") and len(self.nodes.get(name, ())) > 1 and is_free:
                yield f"{name} runs twice"
            if element.tag == "clone" and options(element).get("globally-unique") != "true":
                if len(self.where(name)) > int(options(element).get("clone-max", 99)):
                    yield f"{name} has too many copies"
                if len(self.promoted.get(name, ())) > 1:
                    yield f"{name} is promoted twice"
        for one in self.root.iterfind("configuration/constraints/*"):
            if one.tag == "rsc_colocation" and one.get("score") == "INFINITY" and len(one) == 1 and {*one[0].keys()} == {"id"}:
                chain = [member.get("id") for member in one[0]]
                yield from (f"{rsc} runs without {other}" for other, rsc in zip(chain, chain[1:]) if not self.where(rsc) <= self.where(other))
            if any("role" in key for key in one.keys()) or len(one):
                continue
            if one.tag == "rsc_location" and one.get("score") == "-INFINITY" and one.get("node") in self.where(one.get("rsc")):
                yield f"{one.get('rsc')} runs on {one.get('node')}"
            if one.tag == "rsc_colocation" and "INFINITY" in one.get("score", ""):
                a, b = self.where(one.get("rsc")), self.where(one.get("with-rsc"))
                if one.get("score")[0] == "-" and a & b:
                    yield f"{one.get('rsc')} runs beside {one.get('with-rsc')}"
                if one.get("score")[0] != "-" and not a <= b:
                    yield f"{one.get('rsc')} runs without {one.get('with-rsc')}"
            if one.tag == "rsc_order" and one.get("kind") in (None, "Mandatory") and one.get("symmetrical") != "false" and \
                    {one.get("first-action"), one.get("then-action")} <= {None, "start", "promote"}:
                leads = one.get("first-action") == "promote"
                first = self.promoted.get(one.get("first")) if leads else self.where(one.get("first"))
                if one.get("then-action") != "promote" and self.where(one.get("then")) and not first:
                    yield f"{one.get('then')} runs before {one.get('first')}"


def broken(text, places):
    """Sentences about what is not kept, where `places` is what judge.places() says."""
    return set(Cluster(ElementTree.fromstring(text), places).broken()) if places else set()
