"""An export means the same to PyYAML, and keeps its meaning after PyYAML or the JSON library has saved it.

usage: yaml_libraries.py

PyYAML implements YAML 1.1. The unquoted scalars are also compared with the types of the YAML 1.2 core schema.
"""
import json
import os
import random
import re
import subprocess
import tempfile
import xml.etree.ElementTree as ET
from pathlib import Path

from skips import skip

try:
    import yaml  # type: ignore
except ImportError:
    skip("the Python module yaml is missing (package python3-yaml)")

RELEVO = Path(os.environ["RELEVO_BIN"]) / "relevo"
WORDS = ["y", "N", "yes", "No", "on", "OFF", "true", "False", "null", "~", "=", "<<", "0", "-0", "+1", "7", "012345", "0660",
         "089", "0o17", "0x1F", "0b11", "1_000", "1,000", "22:30", "1:2:3.4", "1.10", "1.", ".5", "1e3", "1E+3", "e3", ".inf",
         "-.INF", ".NaN", "2001-12-14", "2001-12-14 21:59:43.10 -5", "2001-12-14T21:59:43Z", "9" * 30, ":name", "10s",
         "192.0.2.1", "INFINITY", "-INFINITY", "a", "/", "é", "\U0001F600", " ", "\t", "\n", "\r", "\x85", "\xa0", "\u2028",
         "\u2029", "\ufeff", "---", "...", "- ", ": ", " #", *"-?:,[]{}#&*!|>'\"%@`\\"]
CORE_SCHEMA = {"null": "~|null|Null|NULL|", "bool": "true|True|TRUE|false|False|FALSE", "int": "[-+]?[0-9]+|0o[0-7]+|0x[0-9a-fA-F]+",
               "float": r"[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?|[-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN)"}


def cib_with(parameters: dict[str, dict[str, str]]) -> bytes:
    cib = ET.Element("cib", {"validate-with": "pacemaker-3.9"})
    resources = ET.SubElement(ET.SubElement(cib, "configuration"), "resources")
    for resource, pairs in parameters.items():
        primitive = ET.SubElement(resources, "primitive", {"id": resource, "class": "lsb", "type": "a"})
        attributes = ET.SubElement(primitive, "instance_attributes", id=f"{resource}-set")
        for number, (name, value) in enumerate(pairs.items()):
            ET.SubElement(attributes, "nvpair", id=f"{resource}-set-{number}", name=name, value=value)
    return bytes(ET.tostring(cib))


def relevo(*words: str | Path, text: str = "") -> "subprocess.CompletedProcess[bytes]":
    return subprocess.run([RELEVO, *words], input=text.encode(), capture_output=True, timeout=120, check=False)


def check_values(file: Path, seed: int) -> None:
    rng = random.Random(seed)

    def awkward() -> str:
        return "".join(rng.choices(WORDS, k=rng.randint(1, 4)))

    # A short map is written on one line, where other characters are special.
    parameters = {"off": {word: word for word in WORDS}, "N": {"empty": ""}}
    parameters |= {f"r{number}": {awkward(): awkward() for _ in range(rng.choice([1, 1, 20]))} for number in range(100)}
    file.write_bytes(cib_with(parameters))
    exported = relevo("export", "-f", file).stdout.decode()
    loaded = yaml.safe_load(exported)
    for resource, pairs in parameters.items():
        found = loaded["resources"].get(resource, {}).get("params")
        assert found == pairs, f"seed {seed}: PyYAML reads {resource} as {found!r}, not as {pairs!r}"
    plain = [token.value for token in yaml.scan(exported) if isinstance(token, yaml.ScalarToken) and token.plain]
    typed = [text for text in plain if any(re.fullmatch(pattern, text) for pattern in CORE_SCHEMA.values())]
    assert typed == ["1"], f"seed {seed}: YAML 1.2 converts more than the format version: {typed}"
    assert not set(exported) & set("\x85\u2028\u2029"), f"seed {seed}: YAML 1.1 and 1.2 disagree on a line break"
    for text in (exported, yaml.safe_dump(loaded), yaml.safe_dump(loaded, default_flow_style=True), json.dumps(loaded)):
        done = relevo("apply", "-", "--check", "-f", file, text=text)
        assert done.returncode == 0, f"seed {seed}: {done.stdout[:500]!r} {done.stderr[:500]!r}"
    del loaded["resources"]["r0"]
    report = json.loads(relevo("apply", "-", "--check", "--json", "-f", file, text=yaml.safe_dump(loaded)).stdout)
    assert [entry["text"] for entry in report["differences"]] == ["remove resources.r0"], "a saved export owns its objects"


def check_order_of_sets(file: Path) -> None:
    """PyYAML sorts the keys of a map. Only the order of the resource defaults decides a value."""
    file.write_bytes(cib_with({}))
    sets = """relevo: 1
defaults:
  resource-sets: {z: {values: {priority: 1}}, a: {values: {priority: 2}}}
  operation-sets: {y: {values: {timeout: 1s}}, b: {values: {on-fail: stop}}}"""
    assert relevo("apply", "-", "-f", file, text=sets).returncode == 0
    saved = yaml.safe_dump(yaml.safe_load(relevo("export", "-f", file).stdout))
    done = relevo("apply", "-", "--check", "-f", file, text=saved)
    assert done.returncode == 0, done.stdout + done.stderr
    file.write_bytes(cib_with({}))
    assert relevo("apply", "-", "-f", file, text=saved).returncode == 0
    assert [element.get("id") for element in ET.parse(file).iterfind(".//rsc_defaults/*")][-2:] == ["z", "a"]


def main() -> None:
    with tempfile.TemporaryDirectory() as directory:
        check_order_of_sets(Path(directory) / "cib.xml")
        for seed in range(10):
            check_values(Path(directory) / "cib.xml", seed)


main()
