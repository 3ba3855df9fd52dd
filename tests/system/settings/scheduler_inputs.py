"""Finds the fields of the status section that the scheduler reads, by searching its sources."""
import re
from collections.abc import Iterator
from pathlib import Path

from product_tables import Entry, read_source, section

# Fields that the running cluster does not write, and why only a CIB file from Pacemaker has them.
ONLY_IN_FILES = {
    ("cib", "no-quorum-panic"): "Relevo treats no-quorum-policy=fence as stop",
    ("node_state", "node_fenced"): "it describes remote nodes, which Relevo does not run",
    ("node attribute", "resource-discovery-enabled"): "it applies only to remote nodes",
    ("lrm_resource", "container"): "it marks the connections of guest nodes, which Relevo does not run",
    ("lrm_rsc_op", "op-secure-digest"): "it is compared only in a saved CIB whose secrets are masked",
    ("lrm_rsc_op", "op-secure-params"): "it belongs to op-secure-digest",
}

# The element that an expression denotes in a file. A read from an expression that is not listed fails the test.
STATUS_ELEMENTS = {
    "cluster_state.cpp": {"root": "cib", "in.root": "cib"},
    "read_nodes.cpp": {"in.root": "cib", "state": "node_state", "c.state": "node_state", "resource.element()": "lrm_resource"},
    "read_histories.cpp": {"element": "lrm_resource"},
    "read_constraints.cpp": {"state": "ticket_state"},
    "absent_nodes.cpp": {"state": "node_state", "resource.element()": "lrm_resource"},
    "distrust.cpp": {"state": "node_state"},
    "start_backoff.cpp": {"state": "node_state"},
    "holds.cpp": {"state": "node_state"},
    "manual_copies.cpp": {"state": "node_state"},
    "node_membership.cpp": {"node_state": "node_state"},
}
# Expressions that denote an element of the configuration. "*" stands for all others in the file.
CONFIGURATION_ELEMENTS = {
    "read_nodes.cpp": {"node", "c.element"},
    "absent_nodes.cpp": {"pair"},
    "manual_copies.cpp": {"pair"},
    "distrust.cpp": {"element", "pair", "primitive"},
    "evaluated.cpp": {"primitive", "resource"},
    "levels.cpp": {"level", "node"},
    "build_plan.cpp": {"e", "shortest->element"},
    **{name: {"*"} for name in ("read_constraints.cpp", "read_resources.cpp", "attribute_sets.cpp", "bundle_parameters.cpp")},
}
XML_READ = re.compile(r'xml::attribute(?:_or)?\(\s*([^,]+),\s*"([^"]+)"|((?:[\w.]|->|\(\))+)\.attribute\("([^"]+)"')
ENTRY_READ = re.compile(r'(?<!options)(?:\.|->)text\("([^"]+)"\)')
NODE_ATTRIBUTE_READS = [re.compile(pattern) for pattern in (
    r'(?<![.\w])is_(?:on|time)\("([^"]+)"\)', r'value_of\([^;"]*?\battributes,\s*"([^"]+)"\)', r'attributes::transient\([^;"]*"([^"]+)"\)',
    r'\bname\.starts_with\("(#[^"]+)"\)', r'_prefix = "([^"]+-)"', r'name = "([^"]+-)" \+')]


def attribute_constants(source: Path) -> dict[str, str]:
    """Returns the names of internal node attributes, by the C++ constant that has each."""
    constants = {}
    for path in [*(source / "resmgr/model").glob("*.hpp"), source / "resmgr/cib/watchdog.hpp"]:
        prefix = "watchdog_attribute" if path.name == "watchdog.hpp" else "model"
        for name, value in re.findall(r'constexpr [^=;]*?(\w+) = "(#[^"]+)"', read_source(source, str(path))):
            constants[f"{prefix}::{name}"] = value
    return constants


def fields_of_file(name: str, text: str, constants: dict[str, str]) -> Iterator[Entry]:
    for found in XML_READ.finditer(text):
        expression, field = found[1] or found[3], found[2] or found[4]
        if kind := STATUS_ELEMENTS.get(name, {}).get(expression):
            yield kind, field
        elif not CONFIGURATION_ELEMENTS.get(name, set()) & {"*", expression}:
            yield f"unknown element '{expression}' in {name} (add it to scheduler_inputs.py)", field
    yield from (("lrm_rsc_op", field) for field in ENTRY_READ.findall(text))
    yield from (("node attribute", field) for pattern in NODE_ATTRIBUTE_READS for field in pattern.findall(text))
    yield from (("node attribute", value) for constant, value in constants.items() if re.search(rf"{constant}\b", text))
    if name == "read_nodes.cpp":
        yield from (("node attribute", field) for field in re.findall(r'value_of\(all, "([^"]+)"', text))


def history_fields(source: Path) -> Iterator[Entry]:
    parser = read_source(source, "resmgr/history/parsed_entry.cpp")
    for kind, function in (("lrm_resource", "parse_resource("), ("lrm_rsc_op", "parse_entry(")):
        yield from ((kind, field) for field in re.findall(r'\["([^"]+)"\]', section(parser, function, "\n}\n")))
    for path in sorted((source / "resmgr/history").glob("*.?pp")):
        yield from (("lrm_rsc_op", field) for field in re.findall(r'\b(?:text|number|duration)\("([^"]+)"\)', read_source(source, str(path))))


def status_fields(source: Path) -> set[Entry]:
    constants = attribute_constants(source)
    readers = [*(source / "resmgr/scheduler").rglob("*.?pp"), source / "resmgr/cib/node_membership.cpp"]
    return {*history_fields(source),
            *(field for path in readers for field in fields_of_file(path.name, read_source(source, str(path)), constants))}
