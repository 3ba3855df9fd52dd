"""Turns the output of a command or a request into facts that two runs of the same release have in common.

A fact is one line: the source, the path of a value, and the value. Prose, times and random values keep only their type.
"""
import json
import re
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from typing import Any

# The names of members whose values differ between two runs, or are wording for people.
VARYING = re.compile(r"(.*[-_])?(at|ms|s|seconds|time|since|now|until|change|changed|update|updates|written|created|used|expires|pid|uptime"
                     r"|version|build|journal|digest|etag|ring|epoch|generation|key|token|secret|magic|call|call-id|fingerprint|origin|dc|dc-uuid"
                     r"|text|message|description|shortdesc|longdesc|summary|title|advice|hint|reason|why)")
NAMING = ("id", "name", "resource", "node", "uname")


def describe(value: Any, name: str, has_values: bool) -> str:
    if isinstance(value, str) and re.search(r"[a-z] [a-z]+ [a-z]", value) and not value.startswith(("relevo ", "pcs ")):
        return "<string>"
    if has_values and not VARYING.fullmatch(name):
        return json.dumps(value)
    return f"<{'number' if type(value) in (int, float) else 'string' if isinstance(value, str) else type(value).__name__}>"


def of_json(value: Any, path: str = "", has_values: bool = True, name: str = "") -> Iterator[str]:
    """An item of a list is identified by its name, and not by its position. Without `has_values`, only types count."""
    if isinstance(value, dict) and value:
        for member, inner in value.items():
            yield from of_json(inner, f"{path}.{member}", has_values, member)
    elif isinstance(value, list) and value:
        for item in value:
            label = next((item[key] for key in NAMING if key in item), "") if isinstance(item, dict) and has_values else ""
            yield from of_json(item, f"{path}[{label}]", has_values, name)
    else:
        yield f"{path} = {describe(value, name, has_values)}"


def of_xml(element: ET.Element, path: str = "") -> Iterator[str]:
    label = next((element.attrib[key] for key in NAMING if key in element.attrib), "")
    path = f"{path}/{element.tag}[{'' if element.tag == 'current_dc' else label}]"
    yield path
    # The name of an nvpair tells whether its value varies.
    for name, value in element.items():
        yield f"{path}@{name} = {describe(value, element.get('name', '') if name == 'value' else name, element.tag != 'current_dc')}"
    for child in element:
        yield from of_xml(child, path)


def of_metrics(text: str) -> Iterator[str]:
    """Yields each series with its labels and its type. Only a value of 0 or 1 is a state, and counts."""
    gauges = set(re.findall(r"^# TYPE (\S+) gauge$", text, re.MULTILINE))
    for line in text.splitlines():
        if line.startswith("# TYPE"):
            yield line
        elif line and not line.startswith("#"):
            series, value = re.sub(r'\b(\w*version|commit|ring_id)="[^"]*"', r"\1", line).rsplit(" ", 1)
            name = series.partition("{")[0]
            is_state = name in gauges and value in ("0", "1") and not re.search(r'_(seconds|bytes|ratio|dc)\b|"dc"', series)
            yield f"{series} {value}" if is_state else series


def of_lines(text: str) -> Iterator[str]:
    """Yields each line with the less indented lines above it, which is its path in a YAML file."""
    parents: list[tuple[int, str]] = []
    for line in filter(str.strip, text.splitlines()):
        indent = len(line) - len(line.lstrip())
        parents = [*(parent for parent in parents if parent[0] < indent), (indent, line.strip())]
        yield " ".join(part for _, part in parents)
