#!/usr/bin/python3
"""Ansible module that applies the properties, resources and constraints of the role's variables in one change.

The module runs pcs on a copy of the CIB and then pushes the difference. With --check, it only shows the plan.
The cluster must already exist.
"""
import os
import shlex
import subprocess
import tempfile
import xml.etree.ElementTree as ET

from ansible.module_utils.basic import AnsibleModule

RESOURCES = ("primitive", "group", "clone", "master", "bundle")
OF_PEOPLE = ("target-role", "is-managed", "maintenance")  # preserved if set manually, as by 'pcs resource disable'
ENTRIES = {  # the required and the optional keys of each ha_cluster_* variable
    "cluster_properties": ("attrs", ""),
    "node_options": ("node_name", "attributes utilization pcs_address corosync_addresses"),
    "resource_primitives": ("id agent", "instance_attrs meta_attrs operations utilization copy_operations_from_agent"),
    "resource_groups": ("id resource_ids", "meta_attrs"),
    "resource_clones": ("resource_id", "id promotable meta_attrs"),
    "constraints_location": ("resource", "node rule id options"),
    "constraints_colocation": ("", "resource_follower resource_leader resource_sets id options"),
    "constraints_order": ("", "resource_first resource_then resource_sets id options"),
}


class Refused(Exception):
    """An error that stops the module before it changes the cluster."""


def run(*words):
    done = subprocess.run(["pcs", *map(str, words)], text=True, capture_output=True, check=False)
    if done.returncode != 0:
        raise Refused(f"{(done.stderr or done.stdout).strip()} (pcs {shlex.join(map(str, words))})")
    return done.stdout.strip()


def check(variable, entries):
    must, may = (words.split() for words in ENTRIES[variable])
    for number, entry in enumerate(entries, 1):
        where = f"ha_cluster_{variable}, entry {number}"
        if not isinstance(entry, dict):
            raise Refused(f"{where}: '{entry}' is not a dictionary")
        for key in [key for key in must if key not in entry]:
            raise Refused(f"{where}: the required key '{key}' is missing")
        for key in [key for key in entry if key not in must + may]:
            raise Refused(f"{where}: unknown key '{key}'. Valid keys are: {', '.join(must + may)}")


def text(value):
    return str(value).lower() if isinstance(value, bool) else str(value)


def pairs(options):
    """Converts [{name: ip, value: 10.0.0.1}] to the pcs arguments ["ip=10.0.0.1"]."""
    return [f"{option['name']}={text(option['value'])}" for option in options or []]


def attrs(sets):
    return [pair for one in sets or [] for pair in pairs(one["attrs"])]


def clone_id(clone):
    return clone.get("id") or f"{clone['resource_id']}-clone"


class Copy:
    """A copy of the CIB in a file, which pcs edits."""

    def __init__(self, path):
        self.path = path

    def pcs(self, *words, options=()):
        run("-f", self.path, *options, "--", *words)

    def settings(self, kind, name, sets):
        if attrs(sets):
            self.pcs(*kind.split(), name, *attrs(sets))

    def resources(self, wanted):
        for one in wanted["resource_primitives"]:
            kind, _, agent = one["agent"].partition(":")
            what = ["stonith", "create", one["id"], agent] if kind == "stonith" else ["resource", "create", one["id"], one["agent"]]
            operations = [word for op in one.get("operations") or [] for word in ["op", op["action"], *pairs(op["attrs"])]]
            meta = attrs(one.get("meta_attrs"))
            self.pcs(*what, *attrs(one.get("instance_attrs")), *operations, *(["meta", *meta] if meta else []),
                     options=[] if one.get("copy_operations_from_agent", True) else ["--no-default-ops"])
            self.settings("resource utilization", one["id"], one.get("utilization"))
        for one in wanted["resource_groups"]:
            self.pcs("resource", "group", "add", one["id"], *one["resource_ids"])
            self.settings("resource meta", one["id"], one.get("meta_attrs"))
        for one in wanted["resource_clones"]:
            self.pcs("resource", "promotable" if one.get("promotable") else "clone", one["resource_id"], clone_id(one), *attrs(one.get("meta_attrs")))

    def location(self, one):
        resource, options = one["resource"], {option["name"]: text(option["value"]) for option in one.get("options") or []}
        name = resource.get("id") or f"regexp%{resource['pattern']}"
        score, rule = options.pop("score", "INFINITY"), one.get("rule")
        where = one.get("id") or f"location-{resource.get('id', 'pattern')}-{'rule' if rule else one['node']}"
        rest = [f"{option}={value}" for option, value in options.items()]
        if not rule and not resource.get("role"):
            return self.pcs("constraint", "location", "add", where, name, one["node"], score, *rest)
        role = [f"role={resource['role']}"] if resource.get("role") else []
        return self.pcs("constraint", "location", name, "rule", f"constraint-id={where}", f"score={score}", *role, *rest,
                        *shlex.split(rule or f"'#uname' eq {one['node']}"))

    def pair(self, kind, one, first, then, detail):
        """Adds a colocation or order constraint. `detail` is the key that qualifies a resource: "role" or "action"."""
        options = pairs(one.get("options"))
        if one.get("resource_sets"):
            name = "-".join(resource for part in one["resource_sets"] for resource in part["resource_ids"])
            sets = [word for part in one["resource_sets"] for word in ["set", *part["resource_ids"], *pairs(part.get("options"))]]
            self.pcs("constraint", kind, *sets, "setoptions", f"id={one.get('id') or f'{kind}-{name}'}", *options)
            return
        one_end, other_end = one[first], one[then]
        ends = [[end[detail], end["id"]] if end.get(detail) else [end["id"]] for end in (one_end, other_end)]
        score = [option[6:] for option in options if kind == "colocation" and option.startswith("score=")]
        options = [option for option in options if kind == "order" or not option.startswith("score=")]
        self.pcs("constraint", kind, *(["add"] if kind == "colocation" else []), *ends[0], "with" if kind == "colocation" else "then", *ends[1],
                 *score, *options, f"id={one.get('id') or '-'.join([kind, one_end['id'], other_end['id']])}")

    def constraints(self, wanted):
        for one in wanted["constraints_location"]:
            self.location(one)
        for one in wanted["constraints_colocation"]:
            self.pair("colocation", one, "resource_follower", "resource_leader", "role")
        for one in wanted["constraints_order"]:
            self.pair("order", one, "resource_first", "resource_then", "action")


def take_out(resources, wanted, keep_others):
    """Removes the resources that will be recreated. Returns the manually created groups and clones that contain them."""
    parts = {part for group in wanted["resource_groups"] for part in group["resource_ids"]} | {clone["resource_id"] for clone in wanted["resource_clones"]}
    alone = {one["id"] for one in wanted["resource_primitives"]} - parts
    named = alone | parts | {one["id"] for one in wanted["resource_groups"]} | {clone_id(one) for one in wanted["resource_clones"]}
    around = []
    for top in list(resources):
        inside = {part.get("id") for part in top.iter() if part.tag in RESOURCES}
        if keep_others and not inside & named:
            continue
        resources.remove(top)
        if keep_others and inside - named:
            if inside & named - alone:
                raise Refused(f"'{top.get('id')}' contains resources that the variables do not define: "
                              f"{', '.join(sorted(inside - named))}. Add them to the variables, or remove them with 'relevo resource'. "
                              "To delete all resources that the variables do not define, set relevo_keep_others to false")
            around.append(top)
    return around


def put_back(resources, around):
    made = {one.get("id"): one for one in resources}
    for top in around:
        for parent in list(top.iter()):
            for place, part in enumerate(parent):
                if part.tag in RESOURCES and part.get("id") in made:
                    parent[place] = made[part.get("id")]
                    resources.remove(parent[place])
        resources.append(top)


def as_people_set(now, wanted):
    """Yields (resource, option) for each manual setting that the variables do not override, such as a stopped resource."""
    named = {one.get("id"): one for one in wanted.iter() if one.tag in RESOURCES}
    for resource in now.iter():
        new = named.get(resource.get("id"))
        if new is not None:
            said = {pair.get("name") for pair in new.findall("meta_attributes/nvpair")}
            for pair in resource.findall("meta_attributes/nvpair"):
                if pair.get("name") in OF_PEOPLE and pair.get("name") not in said:
                    yield resource.get("id"), f"{pair.get('name')}={pair.get('value')}"


def build(now, path, wanted, keep_others):
    """Applies the variables to the CIB in the file `now`, and writes the result to `path`. Returns whether it differs."""
    old, new = ET.parse(now), ET.parse(now)
    around = take_out(new.find("configuration/resources"), wanted, keep_others)
    constraints = new.find("configuration/constraints")
    others = list(constraints) if keep_others else []
    constraints[:] = []
    new.write(path)

    copy = Copy(path)
    if attrs(wanted["cluster_properties"]):
        copy.pcs("property", "set", *attrs(wanted["cluster_properties"]))
    for node in wanted["node_options"]:
        copy.settings("node attribute", node["node_name"], node.get("attributes"))
        copy.settings("node utilization", node["node_name"], node.get("utilization"))
    copy.resources(wanted)
    for resource, option in as_people_set(old.find("configuration/resources"), ET.parse(path).find("configuration/resources")):
        copy.pcs("resource", "meta", resource, option)
    new = ET.parse(path)
    put_back(new.find("configuration/resources"), around)
    new.write(path)
    copy.constraints(wanted)

    new = ET.parse(path)
    constraints = new.find("configuration/constraints")
    made = {one.get("id") for one in constraints}
    if len(made) < sum(len(wanted[f"constraints_{kind}"]) for kind in ("location", "colocation", "order")):
        raise Refused("two constraints in the variables have the same ID. Give each constraint a unique 'id'")
    constraints.extend(one for one in others if one.get("id") not in made)
    for section in ("resources", "constraints"):  # keep the existing order
        places = {one.get("id"): place for place, one in enumerate(old.find(f"configuration/{section}"))}
        part = new.find(f"configuration/{section}")
        part[:] = sorted(part, key=lambda one: places.get(one.get("id"), len(places)))  # pylint: disable=cell-var-from-loop
    new.write(path)
    before, after = (ET.canonicalize(ET.tostring(tree.find("configuration")), strip_text=True) for tree in (old, new))
    return before != after


def main():
    lists = {name: {"type": "list", "elements": "raw", "default": []} for name in ENTRIES}
    module = AnsibleModule({**lists, "keep_others": {"type": "bool", "default": True}}, supports_check_mode=True)
    wanted = {name: module.params[name] for name in ENTRIES}
    try:
        for variable, entries in wanted.items():
            check(variable, entries)
        with tempfile.TemporaryDirectory() as folder:
            now, new = (os.path.join(folder, name) for name in ("now.xml", "new.xml"))
            run("cluster", "cib", now)
            if not build(now, new, wanted, module.params["keep_others"]):
                module.exit_json(changed=False)
            push = ["cluster", "cib-push", new, f"diff-against={now}"]
            plan = run(*push, "--plan").removesuffix("Nothing was changed.")
            if not module.check_mode:
                run(*push)
            module.exit_json(changed=True, diff={"prepared": plan})
    except Refused as why:
        module.fail_json(msg=f"Nothing was changed: {why}")
    except (KeyError, TypeError) as error:
        module.fail_json(msg=f"Nothing was changed: an entry in the variables has a missing key or a wrong type ({error}). "
                             "See defaults/main.yml in the role for the expected structure")


if __name__ == "__main__":
    main()
