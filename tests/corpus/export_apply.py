"""Exports every corpus CIB. Applying the export must change nothing, and must rebuild the configuration from nothing.

usage: export_apply.py BIN

The comparison in meaning() is independent of the one in resmgr/manifest.
"""
import re
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ET
from pathlib import Path

from skips import need_shared

BIN = Path(sys.argv[1])
SETS = ("instance_attributes", "meta_attributes", "utilization", "cluster_property_set", "operations")
GENERATED_IDS = (*SETS, "nvpair", "op", "rule", "expression", "date_expression", "rsc_expression", "op_expression",
                 "date_spec", "duration", "resource_set", "acl_permission")
WRITTEN_BY_CLUSTER = ("cluster-infrastructure", "cluster-name", "dc-version", "have-watchdog", "last-lrm-refresh")
DEFAULTS = {("boolean-op", "and"), ("operation", "in_range"), ("value-source", "literal"), ("type", "member"),
            ("interval", "0"), ("interval", "0s")}
# An export omits the state of agents, and the operational settings that have their default value.
WRITTEN_BY_AGENTS = re.compile(r"master-.*|.*-data-status|.*_REPL_INFO|rmq-node-attr-last-known-.*")
OPERATIONAL_DEFAULTS = re.compile(r"(standby|maintenance|maintenance-mode)=(false|off|no|0)|is-managed=(true|on|yes|1)|target-role=started")


def run(program: str, *words: str | Path, text: str = "") -> str:
    done = subprocess.run([BIN / program, *words], input=text, text=True, capture_output=True, timeout=300, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{words[0]}: exit {done.returncode}\n{done.stderr[-1500:]}")
    return done.stdout


def meaning(element: ET.Element, parent: ET.Element) -> list[str]:
    """Returns one line for each element, without generated IDs, default values and insignificant order."""
    if element.get("id", "").startswith("relevo-apply-"):
        return []
    if parent.get("id") == "cib-bootstrap-options" and element.get("name") in WRITTEN_BY_CLUSTER:
        return []
    name = element.get("name", "")
    is_meta = parent.tag == "meta_attributes"
    if WRITTEN_BY_AGENTS.fullmatch(name) and not is_meta or element.get("id", "").startswith("drbd-fence-by-handler-"):
        return []
    if OPERATIONAL_DEFAULTS.fullmatch(f"{name}={element.get('value')}".lower()):
        return []
    attributes = dict(sorted(set(element.attrib.items()) - DEFAULTS))
    if element.tag in GENERATED_IDS:
        attributes.pop("id", None)
    if element.tag == "rule" and len(element) == 1:
        attributes.pop("boolean-op", None)
    if element.tag == "rule" and parent.tag != "rsc_location":
        attributes.pop("score", None)
    order = "id" if element.tag == "resources" else "name"
    # cib-bootstrap-options takes precedence in any position.
    children = sorted(element, key=lambda child: (child.tag, child.get("id") != "cib-bootstrap-options", child.get(order, "")))
    lines = [" " + line for child in children for line in meaning(child, element)]
    is_empty = not lines and not attributes and (element.tag in SETS or parent.tag == "configuration")
    return [] if is_empty else [f"{element.tag} {attributes}", *lines]


def remove_measured_utilization(cib: ET.Element) -> None:
    """VirtualDomain sets these values unless a parameter prevents it."""
    for primitive in cib.iterfind("configuration//primitive[@type='VirtualDomain']"):
        for utilization in primitive.findall("utilization"):
            for pair in list(utilization):
                switch = primitive.find(f"instance_attributes/nvpair[@name='autoset_utilization_{pair.get('name')}']")
                if pair.get("name") in ("cpu", "host_memory", "hv_memory") and (switch is None or switch.get("value") == "true"):
                    utilization.remove(pair)


def check(source: Path, file: Path) -> str:
    """Returns the export."""
    original = source.read_bytes()
    file.write_bytes(original)
    exported = run("relevo", "export", "-f", file)
    run("relevo", "apply", "-", "--prune", "-f", file, text=exported)
    assert file.read_bytes() == original, "applying the export has changed the CIB"

    # pcs prints the CIB with its legacy forms converted.
    cib = ET.fromstring(run("compat/pcs", "-f", file, "cluster", "cib"))
    remove_measured_utilization(cib)
    empty = ET.Element("cib", cib.attrib)
    nodes = ET.SubElement(ET.SubElement(empty, "configuration"), "nodes")
    for node in cib.iterfind("configuration/nodes/node"):
        ET.SubElement(nodes, "node", id=node.attrib["id"], uname=node.attrib["uname"])
    file.write_bytes(ET.tostring(empty))
    run("relevo", "apply", "-", "--force", "-f", file, text=exported)
    wanted, rebuilt = (meaning(root.findall("configuration")[0], root) for root in (cib, ET.parse(file).getroot()))
    assert rebuilt == wanted, f"the rebuilt CIB differs: {[pair for pair in zip(wanted, rebuilt) if pair[0] != pair[1]][:1]}"
    return exported


def main() -> int:
    sources = sorted(need_shared("corpus").glob("scheduler*/xml/*.xml"))
    failed = with_xml = 0
    with tempfile.TemporaryDirectory() as directory:
        for source in sources:
            try:
                with_xml += "xml: |" in check(source, Path(directory) / "cib.xml")
            except AssertionError as error:
                print(f"FAIL {source.name}: {error}")
                failed += 1
    print(f"{len(sources)} CIBs, {failed} failed, {with_xml} exports contain XML")
    return int(failed > 0 or not sources)


if __name__ == "__main__":
    sys.exit(main())
