"""How two answers of a scheduler are compared: by what a user notices, not by the text of the graph.

places   after the plan: which copy of what is where, in which role, and the state of every node (copies of an anonymous clone
         have no number)
actions  the real ones: what an agent, a fence device or a node is asked to do, and what an agent is told in a notification.
         Helper nodes of the graph, ids, priorities, timeouts and parameters do not count
order    "y waits for x", through any helpers and transitively, except for the accidental ones: see accidental(), either_way()
"""
import re
import xml.etree.ElementTree as ElementTree
from collections import Counter, namedtuple

Action = namedtuple("Action", "rsc op node detail")
ROLES = {"Started", "Promoted", "Unpromoted", "FAILED", "ORPHANED", "Starting", "Stopping",
         "Promoting", "Demoting", "Migrating", "Stopped"}


# ------------------------------------------------------------------ places

def places(summary):
    """Facts of the last status in a summary: (resource, role, node) and (node, state)."""
    if "Revised Cluster Status:" not in summary:
        return None
    facts, clone, numbered, level = Counter(), None, False, 0
    for line in summary.split("Revised Cluster Status:")[1].splitlines():
        line, depth = line.strip().removeprefix("* "), len(line) - len(line.lstrip())
        clone = clone if depth > level else None
        if found := re.match(r"(?:Guest|Remote)?Node (\S+): (.*)", line):
            facts[found[1], found[2]] += 1
        elif found := re.match(r"Clone Set: (\S+) \[.*\](.*)", line):
            clone, numbered, level = found[1], "unique" in found[2], depth
        elif found := re.match(r"([\w ]+?)(?: \([^)]*\))?: \[ (.*) \]$", line):
            if depth <= 4:                                    # list of nodes
                facts.update((node, found[1]) for node in found[2].split())
            elif found[1] != "Stopped":                       # copies of a clone
                facts.update((clone, found[1], node) for node in found[2].split())
        elif "\t" in line:                                    # one resource
            name, state = line.split()[0], line.rsplit("\t", 1)[1]
            if clone and not numbered:
                name = clone if depth == level + 2 else name.split(":")[0]
            words = re.sub(r"\([^)]*\)|[][]", " ", state).split()
            role = " ".join(word for word in words if word in ROLES)
            facts.update((name, role, node) for node in words if node not in ROLES)
    return facts


# ------------------------------------------------------------------ the cluster

class Cluster:
    """What of a CIB decides which orders are accidental."""

    def __init__(self, path):
        root = ElementTree.parse(path).getroot()
        self.dc, self.clones, self.bundles, self.serial, members = root.get("dc-uuid"), {}, {}, set(), {}
        uname = {node.get("id"): node.get("uname") for node in root.iter("node")}
        self.dc = uname.get(self.dc, self.dc)
        for top in root.iterfind("configuration/resources/*"):
            inside = [p.get("id") for p in top.iter("primitive")]
            members[top.get("id")] = inside
            members.update((g.get("id"), [p.get("id") for p in g.iter("primitive")]) for g in top.iter("group"))
            members.update((name, [name]) for name in inside)
            if top.tag in ("clone", "master", "bundle"):
                meta = {pair.get("name"): (pair.get("value") or "").lower()
                        for pair in top.iterfind("meta_attributes/nvpair")}
                meta["limited"] = "clone-max" in meta
                self.clones.update((name, meta) for name in inside)
                if top.tag == "bundle":
                    self.bundles[top.get("id")] = meta
        for order in root.iter("rsc_order"):
            if order.get("kind") == "Serialize":
                ids = [order.get("first"), order.get("then"), *(r.get("id") for r in order.iter("resource_ref"))]
                self.serial.update((order, name) for top in ids if top for name in members.get(top, [top]))

    def copy_of(self, action):
        """(clone or bundle, which copy): a node, or a bundle's replica with all its parts."""
        for bundle, meta in self.bundles.items():
            for name in (action.node, action.rsc):             # BUNDLE-0, BUNDLE-podman-0
                if found := re.fullmatch(re.escape(bundle) + r"-(?:[a-z]+-)?(\d+)", name):
                    return meta, f"{bundle}-{found[1]}"
        return self.clones.get(action.rsc.split(":")[0]), action.node

    def accidental(self, x, y):
        """Is "y waits for x" a habit of one planner that no user relies on?"""
        if x.rsc == y.node or y.rsc == x.node or "fence" in (x.op, y.op) and y.op != "monitor":
            return False                        # connection to a node, fencing
        (a, here), (b, there) = self.copy_of(x), self.copy_of(y)
        apart, own = here != there, x.rsc == y.rsc
        if {x.op, y.op} & {"delete", "clear_failcount"}:
            return x.node != y.node or not own  # forgetting history: only where it is
        if a and a is b and apart and not (own and ":" in x.rsc):
            # copies on different nodes: free, unless told of each other, started
            # one by one, limited in number, or handing over the promoted role
            if "true" in (a.get("notify"), a.get("ordered")) or re.search("notify|migrate", x.op + y.op):
                return False
            if y.op == "promote":
                return x.op not in ("stop", "demote")
            return not (own and a["limited"] and y.op == "start" and x.op in ("stop", "probe"))
        if own:
            return False
        if y.op == "monitor" or x.op == "probe" and y.op in ("start", "promote", "notify", "probe"):
            return True                         # both wait only for their own resource
        forward = y.op in ("start", "promote", "notify")
        if apart and a and b and (b if forward else a).get("interleave") == "true":
            return True                         # interleaved clones meet node by node
        return bool(apart and a and x.op in ("stop", "demote") and forward)

    def either_way(self, x, y):
        """One after the other matters, but not which one is first."""
        if x.op != y.op:
            return False
        if x.op == "fence":
            return self.dc not in (x.node, y.node)     # the coordinator is last
        both = {order for order, name in self.serial if name == x.rsc} & \
               {order for order, name in self.serial if name == y.rsc}
        return bool(both) or x.rsc == y.rsc and self.copy_of(x)[0] is not None


# ------------------------------------------------------------------ the graph

def action_of(element):
    """The real action behind a graph element, or None for a helper."""
    if element.tag == "pseudo_event":
        return None
    attributes, primitive = element.find("attributes"), element.find("primitive")
    meta = {} if attributes is None else {k.removeprefix("CRM_meta_"): v for k, v in attributes.items()}
    op, detail = element.get("operation"), meta.get("interval", "")
    op = op.removeprefix("lrm_")
    if op == "stonith":
        op, detail = "fence", meta.get("stonith_action", "") + meta.get("priority_fencing_delay", "")
    elif op == "monitor":
        op, detail = "monitor" if detail else "probe", detail + "=" + meta.get("op_target_rc", "0")
    elif op == "notify":
        told = (f"{k}:{','.join(sorted(meta.get(f'notify_{k}_uname', '').split()))}" for k in
                ("stop", "start", "demote", "promote", "active", "promoted", "unpromoted"))
        detail = " ".join([meta.get("notify_type", ""), meta.get("notify_operation", ""), *told])
    name = "" if primitive is None else primitive.get("id")
    return Action(name, op, element.get("on_node", ""), detail)


def reach(links):
    """Transitive closure of {y: {x, ...}}."""
    done = {}
    for start in links:
        seen, todo = set(), list(links[start])
        while todo:
            if (node := todo.pop()) not in seen:
                seen.add(node)
                todo += done[node] if node in done else links.get(node, ())
        done[start] = seen
    return done


class Plan:
    """Real actions and who waits for whom."""

    def __init__(self, text, cluster):
        real, waits = {}, {}
        for synapse in ElementTree.fromstring(text).iter("synapse"):
            inputs = [cause.get("id") for cause in synapse.iterfind("inputs/trigger/*")]
            for element in synapse.find("action_set"):
                real[element.get("id")], waits[element.get("id")] = action_of(element), inputs
        self.actions = Counter(filter(None, real.values()))
        self.broken = {real[i] or i for i in real for j in waits[i] if j not in real}
        hops = {action: set() for action in self.actions}      # through helpers only
        for last, action in real.items():
            seen, todo = set(), list(waits[last]) if action else []
            while todo:
                if (node := todo.pop()) not in seen:
                    seen.add(node)
                    if real.get(node):
                        hops[action].add(real[node])
                    else:
                        todo += waits.get(node, ())
            if action:
                hops[action].discard(action)
        self.order = reach(hops)
        self.needed = reach({y: {x for x in xs if not cluster.accidental(x, y)} for y, xs in hops.items()})
        self.broken |= {action for action, before in self.order.items() if action in before}

    def lacks(self, other, cluster):
        """Orders that the other plan needs and this one does not keep."""
        return [f"{' '.join(y).strip()} waits for {' '.join(x).strip()}"
                for y, before in other.needed.items() if y in self.order for x in before
                if x in self.order and x not in self.order[y]
                and not (y in self.order[x] and cluster.either_way(x, y))]


def differences(want, have):
    return [f"- {item}" for item in want - have] + [f"+ {item}" for item in have - want]


def compare(cib, want, have):
    """{check: list of differences} of two answers, each (text of -S, transition graph)."""
    found = {"places": differences(places(want[0]) or Counter(), places(have[0]) or Counter())}
    cluster = Cluster(cib)
    try:
        a, b = Plan(want[1], cluster), Plan(have[1], cluster)
    except (ElementTree.ParseError, TypeError) as error:
        return found | {"actions": [f"no usable graph: {error}"], "order": []}
    found["actions"] = differences(a.actions, b.actions)
    found["order"] = [f"- {line}" for line in b.lacks(a, cluster)] + [f"+ {line}" for line in a.lacks(b, cluster)] + \
                     [f"! {action} can never run" for action in b.broken - a.broken]
    return found
