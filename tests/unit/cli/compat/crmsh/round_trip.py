"""Checks that the output of `crm configure show` loads again without a loss.

usage: round_trip.py BIN DIRECTORY [STEP]

For every STEP-th CIB in DIRECTORY, loading the text over the CIB must change nothing.
Loading it after `erase` must give the same objects, apart from generated IDs and default values.
"""
import os
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree
from pathlib import Path

SCRIPT = """configure
save xml original.xml
save text
load replace text
save xml replaced.xml
erase
erase nodes
load update text
save xml rebuilt.xml
refresh
"""
DEFAULTS = {("boolean-op", "and"), ("sequential", "true"), ("require-all", "true")}
SETS = {"instance_attributes", "meta_attributes", "utilization", "cluster_property_set", "operations"}


def meaning(element: ElementTree.Element, parent: str = "") -> str:
    """Returns a text that is equal for two elements with the same effect."""
    values = {name: value.replace("+INFINITY", "INFINITY") for name, value in element.items() if (name, value) not in DEFAULTS}
    if element.tag not in ("primitive", "group", "clone", "node", "resource_ref", "obj_ref", "role"):
        values.pop("id", None)
    if element.tag == "rsc_order" and "score" in values:
        values["kind"] = "Optional" if values.pop("score") == "0" else "Mandatory"
    if len(element) == 1:
        values.pop("boolean-op", None)
    if parent in SETS:
        values.pop("score", None)
    children = [meaning(child, element.tag) for child in sorted(element, key=lambda child: child.tag)]
    if element.tag in SETS and not children and "id-ref" not in values:
        return ""
    return f"<{element.tag} {sorted(values.items())}{''.join(sorted(children) if parent == 'configuration' else children)}>"


def check(crm: Path, cib: Path, directory: Path) -> str:
    """Returns the problem with one CIB, or an empty string."""
    (directory / "cib.xml").write_bytes(cib.read_bytes())
    done = subprocess.run([crm], input=SCRIPT, cwd=directory, env={**os.environ, "CIB_file": "cib.xml", "HOME": str(directory)},
                          capture_output=True, text=True, check=False)
    if done.returncode != 0:
        return f"exit status {done.returncode}: {[line for line in done.stderr.splitlines() if 'ERROR' in line][:1]}"
    if (directory / "original.xml").read_bytes() != (directory / "replaced.xml").read_bytes():
        return "load replace changed the CIB"
    original, rebuilt = (meaning(ElementTree.parse(directory / name).findall("configuration")[0]) for name in ("original.xml", "rebuilt.xml"))
    return "" if original == rebuilt else f"the rebuilt CIB differs after {os.path.commonprefix([original, rebuilt])[-200:]}"


def main() -> int:
    cibs = sorted(Path(sys.argv[2]).glob("*.xml"))[::int(sys.argv[3]) if len(sys.argv) > 3 else 1]
    failures = 0
    for cib in cibs:
        with tempfile.TemporaryDirectory() as scratch:
            if problem := check(Path(sys.argv[1]).resolve() / "compat/crm", cib, Path(scratch)):
                print(f"{cib.name}: {problem}", flush=True)
                failures += 1
    print(f"{len(cibs) - failures} of {len(cibs)} CIBs load again")
    return int(failures > 0 or not cibs)


if __name__ == "__main__":
    sys.exit(main())
