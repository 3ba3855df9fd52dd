"""Random CIBs with a status that a cluster could have: small, of the kinds that are asked for, the same for the same seed."""
import hashlib
import random
from xml.sax.saxutils import quoteattr

KINDS = ("location", "stickiness", "colocation", "order", "group", "clone", "promotable", "cloned_group", "unique", "notify", "sets",
         "ticket", "utilization", "failure", "standby", "lost", "fencing", "quorum", "priority", "disabled", "unmanaged", "maintenance",
         "migrate", "changed", "orphan", "double", "shutdown", "remote", "guest", "bundle", "optin", "health", "interleave", "rule", "pending")
NOW = 1700000000


def element(tag, children="", **attributes):
    text = "".join(f" {name.rstrip('_').replace('__', '-')}={quoteattr(str(value))}" for name, value in attributes.items()
                   if value is not None)
    return f"<{tag}{text}>{children}</{tag}>\n" if children else f"<{tag}{text}/>\n"


def pairs(tag, owner, values):
    if not values:
        return ""
    inner = "".join(element("nvpair", id=f"{owner}-{tag}-{name}".replace("#", "."), name=name, value=value) for name, value in values.items())
    return element(tag, inner, id=f"{owner}-{tag}")


def digest(values, interval):
    values = dict(values, **({"CRM_meta_timeout": "20000"} if interval else {}))
    text = "".join(f' {name}="{values[name]}"' for name in sorted(values))
    return hashlib.md5(f" <parameters{text}/>\n".encode()).hexdigest()


class Primitive:
    def __init__(self, name, kind=("ocf", "pacemaker", "Dummy")):
        self.name, self.kind, self.meta, self.params, self.utilization, self.past = name, kind, {}, {}, {}, {}
        self.promotable, self.monitor, self.role_monitor = False, True, False
        self.template = None

    def xml(self):
        ops = ""
        if self.monitor:
            ops += element("op", id=f"{self.name}-m", name="monitor", interval="10s", role="Unpromoted" if self.promotable else None,
                           on__fail=self.meta.get("_on_fail"))
            if self.promotable:
                ops += element("op", id=f"{self.name}-mp", name="monitor", interval="11s", role="Promoted")
        inner = pairs("meta_attributes", self.name, {k: v for k, v in self.meta.items() if k[0] != "_"}) + \
            pairs("instance_attributes", self.name, self.params) + pairs("utilization", self.name, self.utilization)
        standard, provider, kind = self.kind
        return element("primitive", inner + (element("operations", ops) if ops else ""), id=self.name, class_=standard,
                       provider=provider or None, type=kind)


class Cluster:
    """Everything that is drawn for one seed; text() is the CIB."""

    def __init__(self, seed, kinds=None, size=3):
        self.pick = random.Random(seed)
        # A few kinds at a time: a difference between two answers then has few possible causes.
        self.kinds = set(kinds or self.pick.sample(KINDS, self.pick.choice((1, 2, 2, 3, 3, 4))))
        self.nodes = [f"n{i + 1}" for i in range(self.pick.choice((2, 2, 3, 3, 4)))]
        self.props = {"stonith-enabled": "false", "no-quorum-policy": "ignore"}
        self.tops, self.constraints, self.defaults, self.numbers = [], [], {}, 0
        self.history = {node: {} for node in self.nodes}          # node -> history name -> [operation]
        self.transient, self.permanent = {n: {} for n in self.nodes}, {n: {} for n in self.nodes}
        self.capacity, self.states, self.tickets = {n: {} for n in self.nodes}, {}, ""
        self.remotes, self.quorum, self.panic = [], "1", None
        self.calls = 0
        self.resources(size)
        self.relations()
        self.past()
        self.events()

    def has(self, kind, chance=1.0):
        return kind in self.kinds and self.pick.random() < chance

    def score(self, finite=False):
        return self.pick.choice((1, 5, 10, 50, 100, 200, -1, -50, -100) + (() if finite else ("INFINITY", "-INFINITY")))

    # ---- configuration

    def primitive(self):
        made = Primitive("ABCDEGHIJKLMNOPQRSTUVWXYZ"[self.numbers])        # F is the fence device
        self.numbers += 1
        made.monitor = self.pick.random() < 0.6
        for kind, name, values in (("stickiness", "resource-stickiness", (0, 1, 10, 100, "INFINITY")), ("disabled", "target-role", ("Stopped",)),
                                   ("unmanaged", "is-managed", ("false",)), ("maintenance", "maintenance", ("true",)),
                                   ("migrate", "allow-migrate", ("true",)), ("priority", "priority", (-1, 1, 2, 10)),
                                   ("double", "multiple-active", ("stop_start", "stop_only", "block", "stop_unexpected")),
                                   ("failure", "migration-threshold", (1, 2, 3))):
            if self.has(kind, 0.5 if kind != "disabled" else 0.3):
                made.meta[name] = self.pick.choice(values)
        if self.has("failure", 0.4):
            made.meta["_on_fail"] = self.pick.choice(("restart", "ignore", "block", "stop", "standby", "restart"))
        if self.has("changed", 0.5):
            made.params["p"] = "1"
        if self.has("utilization"):
            made.utilization = {"mem": self.pick.choice((1, 2, 3))}
        return made

    def resources(self, size):
        shapes = [k for k in ("group", "clone", "promotable", "cloned_group", "unique", "notify", "interleave") if k in self.kinds]
        for _ in range(self.pick.choice((1, 2, 2, 3)) if size == 3 else size):
            shape = self.pick.choice(shapes + ["plain"]) if shapes else "plain"
            if shape == "plain":
                self.tops.append(("primitive", None, [self.primitive()], {}))
            elif shape == "group":
                self.tops.append(("group", f"G{self.numbers}", [self.primitive() for _ in range(self.pick.choice((2, 2, 3)))], self.group_meta()))
            else:
                self.clone(shape)
        if "remote" in self.kinds:
            made = Primitive("r1", ("ocf", "pacemaker", "remote"))
            self.tops.insert(0, ("primitive", None, [made], {}))
            self.remotes.append("r1")
        if "guest" in self.kinds:
            made = Primitive("vm", ("ocf", "heartbeat", "VirtualDomain"))
            made.meta["remote-node"] = "g1"
            self.tops.insert(0, ("primitive", None, [made], {}))
            self.remotes.append("g1")
        if "bundle" in self.kinds:
            self.tops.append(("bundle", "W", [Primitive("w")] if self.pick.random() < 0.7 else [], {"replicas": self.pick.choice((1, 2, 3))}))
        if {"fencing", "lost"} & self.kinds and self.pick.random() < 0.8 or "fencing" in self.kinds:
            device = Primitive("F", ("stonith", "", "fence_dummy"))
            device.monitor = False
            self.tops.append(("primitive", None, [device], {}))
            self.props["stonith-enabled"] = "true"

    def group_meta(self):
        meta = {}
        if self.has("stickiness", 0.3):
            meta["resource-stickiness"] = self.pick.choice((0, 1, 100))
        if self.has("disabled", 0.2):
            meta["target-role"] = "Stopped"
        if self.has("unmanaged", 0.2):
            meta["is-managed"] = "false"
        return meta

    def clone(self, shape):
        meta, members = self.group_meta(), [self.primitive()]
        name = f"C{self.numbers}"
        if shape == "cloned_group":
            members.append(self.primitive())
        if shape == "promotable" or self.has("promotable", 0.3):
            meta["promotable"] = "true"
            for member in members:
                member.promotable = True
        if shape == "unique":
            meta["globally-unique"] = "true"
            if self.pick.random() < 0.5:
                meta["clone-node-max"] = 2
        if self.has("notify"):
            meta["notify"] = "true"
        if self.has("interleave", 0.7):
            meta["interleave"] = "true"
        if self.pick.random() < 0.3:
            meta["clone-max"] = self.pick.choice((1, 2, 3))
        self.tops.append(("clone", name, members, meta))

    def ids(self):
        """(id, promotable) of what constraints may name."""
        return [(name or members[0].name, meta.get("promotable") == "true") for _, name, members, meta in self.tops
                if not members or members[0].name not in ("F",)]

    def relations(self):
        names, count = self.ids(), 0
        for kind, chances in (("location", (1, 1, 2)), ("colocation", (1, 1, 2)), ("order", (1, 1, 2)), ("ticket", (1,)), ("sets", (1, 1, 2)),
                              ("rule", (1,)), ("optin", (2, 3))):
            if kind not in self.kinds:
                continue
            for _ in range(self.pick.choice(chances)):
                count += 1
                getattr(self, "add_" + kind)(f"{kind}-{count}", names)
        if "optin" in self.kinds:
            self.props["symmetric-cluster"] = "false"

    def add_location(self, name, names):
        rsc, promotable = self.pick.choice(names)
        if promotable and self.pick.random() < 0.4:
            rule = element("rule", element("expression", id=name + "-e", attribute="#uname", operation="eq", value=self.pick.choice(self.nodes)),
                           id=name + "-r", role="Promoted", score=self.score())
            self.constraints.append(element("rsc_location", rule, id=name, rsc=rsc))
        else:
            self.constraints.append(element("rsc_location", id=name, rsc=rsc, node=self.pick.choice(self.nodes + self.remotes), score=self.score()))

    def add_optin(self, name, names):
        self.constraints.append(element("rsc_location", id=name, rsc=self.pick.choice(names)[0], node=self.pick.choice(self.nodes),
                                        score=self.pick.choice((0, 0, 10, 100))))

    def add_rule(self, name, names):
        for node in self.nodes:
            if self.pick.random() < 0.6:
                self.permanent[node]["w"] = self.pick.choice((1, 5, 10))
        inner = element("expression", id=name + "-e", attribute="w", operation=self.pick.choice(("gt", "lt", "eq", "defined", "not_defined", "ne")),
                        value="5")
        if 'defined"' in inner:
            inner = inner.replace(' value="5"', "")
        self.constraints.append(element("rsc_location", element("rule", inner, id=name + "-r", score=self.score()), id=name,
                                        rsc=self.pick.choice(names)[0]))

    def two(self, names):
        if len(names) < 2:
            self.tops.insert(0, ("primitive", None, [self.primitive()], {}))
            names.insert(0, (self.tops[0][2][0].name, False))
        return self.pick.sample(names, 2)

    def add_colocation(self, name, names):
        (rsc, a), (other, b) = self.two(names)
        self.constraints.append(element("rsc_colocation", id=name, rsc=rsc, with__rsc=other, score=self.score() if self.pick.random() < 0.6 else "INFINITY",
                                        rsc__role="Promoted" if a and self.pick.random() < 0.4 else None,
                                        with__rsc__role="Promoted" if b and self.pick.random() < 0.5 else None))

    def add_order(self, name, names):
        (first, a), (then, b) = self.two(names)
        self.constraints.append(element("rsc_order", id=name, first=first, then=then, kind=self.pick.choice(("Mandatory", "Mandatory", "Optional", "Serialize", None)),
                                        first__action="promote" if a and self.pick.random() < 0.5 else None,
                                        then__action="promote" if b and self.pick.random() < 0.3 else None,
                                        symmetrical="false" if self.pick.random() < 0.15 else None))

    def add_sets(self, name, names):
        self.two(names)
        if len(names) < 3:
            self.tops.append(("primitive", None, [self.primitive()], {}))
            names.append((self.tops[-1][2][0].name, False))
        chosen = [rsc for rsc, _ in self.pick.sample(names, 3)]
        cut = self.pick.choice((1, 2, 3))
        is_order = self.pick.random() < 0.5
        sets = ""
        for number, part in enumerate(p for p in (chosen[:cut], chosen[cut:]) if p):
            inner = "".join(element("resource_ref", id=rsc) for rsc in part)
            sequential = "false" if self.pick.random() < 0.4 else None
            sets += element("resource_set", inner, id=f"{name}-{number}", sequential=sequential,
                            require__all="false" if is_order and sequential and self.pick.random() < 0.4 else None)
        self.constraints.append(element("rsc_order" if is_order else "rsc_colocation", sets, id=name, score=None if is_order else self.pick.choice(("INFINITY", "INFINITY", 50))))

    def add_ticket(self, name, names):
        rsc, promotable = self.pick.choice(names)
        self.constraints.append(element("rsc_ticket", id=name, rsc=rsc, ticket="T", loss__policy=self.pick.choice((None, "stop", "demote", "fence", "freeze")),
                                        rsc__role="Promoted" if promotable and self.pick.random() < 0.6 else None))
        if self.pick.random() < 0.7:
            self.tickets = element("tickets", element("ticket_state", id="T", granted=self.pick.choice(("true", "false")),
                                                      standby=self.pick.choice((None, "true", "false"))))

    # ---- status

    def record(self, node, primitive, operation, interval=0, rc=0, expected=0, **more):
        self.calls += 1
        self.history.setdefault(node, {}).setdefault(primitive.name, [primitive, []])[1].append(
            (self.calls, operation, interval, rc, expected, more))

    def run_on(self, primitive, node, promoted=False):
        self.record(node, primitive, "start")
        if promoted:
            self.record(node, primitive, "promote")
        if primitive.monitor:
            interval, rc = (11000, 8) if promoted else (10000, 0)
            self.record(node, primitive, "monitor", interval, rc, rc)

    def past(self):
        """What was done so far: everything probed, most things running where a cluster may have put them."""
        if self.pick.random() < 0.15:
            return                                               # the cluster has just begun
        for kind, _, members, meta in self.tops:
            if kind == "bundle":
                continue
            ran = self.pick.random() < 0.75
            homes = [self.pick.choice(self.nodes)]
            if kind == "clone":
                most = min(len(self.nodes), meta.get("clone-max", len(self.nodes)))
                homes = sorted(self.pick.sample(self.nodes, self.pick.choice((most, most, self.pick.randint(1, most)))))
                if meta.get("globally-unique"):
                    continue
            leader = self.pick.choice(homes + [None])
            for node in self.nodes:
                for member in members:
                    if self.pick.random() < 0.97:
                        self.record(node, member, "monitor", 0, 7, 7)
            stop_at = len(members) if self.pick.random() < 0.8 else self.pick.randint(0, len(members))
            for node in homes if ran else ():
                for member in members[:stop_at]:
                    self.run_on(member, node, meta.get("promotable") == "true" and node == leader)
                    if "double" in self.kinds and kind == "primitive" and self.pick.random() < 0.5:
                        self.run_on(member, self.pick.choice([n for n in self.nodes if n != node]))
                if meta.get("promotable"):
                    self.transient[node][f"master-{members[0].name}"] = self.pick.choice((5, 10, 10, 100))

    def running(self):
        return [(node, row[0]) for node in self.nodes for row in self.history[node].values()
                if any(op[1] == "start" for op in row[1])]

    def events(self):
        node = self.pick.choice(self.nodes)
        if self.has("standby"):
            self.permanent[node]["standby"] = "on"
        if self.has("maintenance", 0.3):
            self.permanent[node]["maintenance"] = "true"
        if self.has("maintenance", 0.2):
            self.props["maintenance-mode"] = "true"
        if self.has("shutdown"):
            self.transient[node]["shutdown"] = NOW - 10
        if self.has("lost"):
            self.states[self.pick.choice(self.nodes)] = self.pick.choice(("lost", "lost", "left", "crashed", "pending"))
        if self.has("health"):
            self.props["node-health-strategy"] = self.pick.choice(("migrate-on-red", "only-green", "progressive"))
            for one in self.nodes:
                self.permanent[one]["#health-x"] = self.pick.choice(("red", "yellow", "green", "green", "green"))
        if self.has("quorum"):
            self.quorum = self.pick.choice(("0", "0", "1"))
            self.props["no-quorum-policy"] = self.pick.choice(("stop", "freeze", "ignore", "demote", "suicide"))
        if self.has("utilization"):
            self.props["placement-strategy"] = self.pick.choice(("utilization", "balanced", "minimal", "default"))
            for one in self.nodes:
                self.capacity[one] = {"mem": self.pick.choice((2, 3, 4, 6))}
        if self.has("failure") and (found := self.running()):
            for where, what in self.pick.sample(found, min(len(found), self.pick.choice((1, 1, 2)))):
                operation, interval, rc = self.pick.choice((("monitor", 10000, 7), ("monitor", 10000, 1), ("start", 0, 1), ("stop", 0, 1), ("start", 0, 5), ("monitor", 0, 0)))
                if operation == "monitor" and interval and not what.monitor:
                    continue
                self.record(where, what, operation, interval, rc, 0, failed=bool(rc))
                if rc:
                    self.transient[where][f"fail-count-{what.name}#{operation}_{interval}"] = self.pick.choice((1, 1, 2, "INFINITY"))
                    self.transient[where][f"last-failure-{what.name}#{operation}_{interval}"] = NOW - 60
        if self.has("changed"):
            for _, _, members, _ in self.tops:
                for member in members:
                    if member.params and self.pick.random() < 0.6:
                        member.changed = True
        if self.has("orphan"):
            old = Primitive("old")
            for one in self.nodes:
                self.record(one, old, "monitor", 0, 7, 7)
            self.run_on(old, node)
        if self.has("migrate", 0.4) and (found := [row for row in self.running() if row[1].meta.get("allow-migrate")]) and len(self.nodes) > 1:
            source, what = self.pick.choice(found)
            target = self.pick.choice([n for n in self.nodes if n != source])
            more = {"migrate_source": source, "migrate_target": target}
            self.record(source, what, "migrate_to", 0, self.pick.choice((0, 0, 0, 1)), 0, **more)
            if self.pick.random() < 0.5:
                self.record(target, what, "migrate_from", 0, self.pick.choice((0, 0, 1)), 0, **more)

        if self.has("pending"):
            self.under_way()

    def under_way(self):
        """What a plan had begun when it was given up: operations without a result, one or several of a resource."""
        members = [member for kind, _, members, _ in self.tops if kind != "bundle" for member in members]
        for what in self.pick.sample(members, min(len(members), self.pick.choice((1, 1, 2)))):
            where = self.pick.choice(self.nodes)
            for operation in self.pick.choice((("start",), ("start", "monitor"), ("stop",), ("monitor",), ("probe",), ("start", "promote"), ("demote",))):
                if operation in ("promote", "demote") and not what.promotable:
                    continue
                interval, expected = (10000, 0) if operation == "monitor" else (0, 7 if operation == "probe" else 0)
                self.record(where, what, "monitor" if operation == "probe" else operation, interval, 0, expected, pending=True)

    # ---- text

    def history_xml(self, node):
        rows = ""
        for name, (primitive, operations) in self.history.get(node, {}).items():
            entries = {}
            for call, operation, interval, rc, expected, more in operations:
                own = f"{name}_last_0"
                if more.pop("failed", False):
                    own = f"{name}_last_failure_0"
                elif interval or operation.startswith("migrate"):
                    own = f"{name}_{operation}_{interval}"
                values = {"p": "0"} if getattr(primitive, "changed", False) else primitive.params
                key, status = f"1:1:{expected}:relevo", 0
                if more.pop("pending", False):
                    call, rc, status = -1, 193, -1
                entries[own] = element("lrm_rsc_op", id=own, operation_key=f"{name}_{operation}_{interval}", operation=operation,
                                       transition__key=key, transition__magic=f"{status}:{rc};{key}", call__id=call, rc__code=rc, op__status=status,
                                       interval=interval, last__rc__change=NOW - 60, op__digest=digest(values, interval), **more)
            standard, provider, kind = primitive.kind
            rows += element("lrm_resource", "".join(entries.values()), id=name, class_=standard, provider=provider or None, type=kind)
        return element("lrm", element("lrm_resources", rows), id=node[1:]) if rows else ""

    def text(self):
        resources = ""
        for kind, name, members, meta in self.tops:
            inner = "".join(member.xml() for member in members)
            if kind == "primitive":
                resources += inner
            elif kind == "group" or kind == "clone" and len(members) == 1:
                resources += element(kind, pairs("meta_attributes", name, meta) + inner, id=name)
            elif kind == "clone":
                resources += element("clone", pairs("meta_attributes", name, meta) + element("group", inner, id=name + "g"), id=name)
            else:
                engine = element("podman", image="x", replicas=meta["replicas"])
                port = element("network", control__port="3121") if members else ""
                resources += element("bundle", engine + port + inner, id=name)
        nodes = "".join(element("node", pairs("instance_attributes", f"node-{n}", self.permanent[n]) + pairs("utilization", f"node-{n}", self.capacity[n]),
                                id=n[1:], uname=n) for n in self.nodes)
        config = element("crm_config", pairs("cluster_property_set", "options", self.props)) + element("nodes", nodes) + \
            element("resources", resources) + (element("constraints", "".join(self.constraints)) or "")
        up = {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
        states = {None: up, "lost": up | {"in_ccm": "false", "crmd": "offline", "join": "down"}, "crashed": up | {"crmd": "offline"},
                  "left": up | {"in_ccm": "false", "crmd": "offline", "join": "down", "expected": "down"}, "pending": up | {"crmd": "online", "join": "pending"}}
        status = ""
        for node in self.nodes:
            state = self.states.get(node)
            inner = element("transient_attributes", pairs("instance_attributes", f"status-{node}", self.transient[node]), id=node[1:]) if self.transient[node] else ""
            status += element("node_state", inner + ("" if state == "left" else self.history_xml(node)), id=node[1:], uname=node, **states[state])
        return element("cib", element("configuration", config) + element("status", status + self.tickets), admin_epoch=0, epoch=1, num_updates=1, dc__uuid="1",
                       have__quorum=self.quorum, validate__with="pacemaker-3.8", crm_feature_set="3.16.1", execution__date=NOW)


def make(seed, kinds=None):
    return Cluster(seed, kinds).text()


if __name__ == "__main__":
    import sys
    print(make(int(sys.argv[1]), sys.argv[2].split(",") if len(sys.argv) > 2 else None))
