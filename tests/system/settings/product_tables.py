"""Reads the settings and the agent actions from the product's tables."""
import re
from collections.abc import Iterator
from pathlib import Path

Entry = tuple[str, str]
# A row of a table of options begins with the name, the type, the default and the choices.
ROW = re.compile(r'\{\s*"([^"]+)",\s*(?:OptionType::)?\w+,\s*"[^"]*",\s*"([^"]*)"')


def read_source(source: Path, name: str) -> str:
    """Returns a C++ file without its comments."""
    return re.sub(r'("(?:[^"\\\n]|\\.)*")|//.*', lambda found: found[1] or "", (source / name).read_text())


def section(text: str, begin: str, end: str = "};") -> str:
    """Returns the text between two marks. A missing mark means that a table has moved, which must not go unnoticed."""
    assert begin in text, f"the sources no longer contain '{begin}'. Update product_tables.py"
    return text.split(begin, 1)[1].split(end, 1)[0]


def literals(text: str) -> list[str]:
    return re.findall(r'"([^"]*)"', text)


def rows(text: str) -> Iterator[str]:
    """Yields the name of each option in a table, or NAME=VALUE for each value of a choice."""
    found = ROW.findall(text)
    assert len(found) == len(re.findall(r'\{\s*"', text)), "a row of a table has an unknown form. Update product_tables.py"
    for name, choices in found:
        yield from [f"{name}={value}" for value in choices.split("|")] if choices else [name]


def meta_attributes(source: Path) -> Iterator[str]:
    """Yields the rows of the table, and the meta attributes that the scheduler reads although the table lacks them."""
    listed = list(rows(section(read_source(source, "resmgr/model/meta_attributes.cpp"), " table{")))
    yield from listed
    for path in sorted((source / "resmgr/scheduler").rglob("*.cpp")):
        text = read_source(source, str(path))
        names = re.findall(r'(?:read_value\(in, |value_of\()meta, "([^"]+)"', text) + re.findall(r'meta_attributes\(.*\)\)\s*if \(\w+\.name == "([^"]+)"', text)
        yield from set(names) - {entry.split("=")[0] for entry in listed}


def fence_options(source: Path) -> Iterator[str]:
    text = read_source(source, "resmgr/model/fence_options.cpp")
    yield from rows(section(text, "table.options = {"))
    for action in literals(section(text, "std::string_view action : {", "}")):
        yield from (pattern.format(action) for pattern in re.findall(r'"(pcmk_\{\}\w+)"', text))


def operation_options(source: Path) -> Iterator[str]:
    text = read_source(source, "resmgr/edit/operations.cpp")
    choices = {name: literals(values) for name, values in re.findall(r'\{"([^"]+)", \{([^}]*)\}', section(text, "operation_choices() {"))}
    for name in literals(section(text, "operation_options() {")):
        is_choice = "true" not in choices.get(name, ["true"])
        yield from [f"{name}={value}" for value in choices[name]] if is_choice else [name]


def actions(source: Path) -> Iterator[str]:
    """Yields the actions that a plan can contain, that the scheduler recognizes in a history, or that a command calls."""
    planned = literals(section(read_source(source, "resmgr/scheduler/plan_text.cpp"), "operation_name(Task task) {"))
    yield from (name for name in planned if name != "milestone")  # A milestone only orders other actions.
    yield from literals(section(read_source(source, "resmgr/scheduler/input/cluster_state.cpp"), "AgentTask task_of("))
    for path in sorted((source / "resmgr/metadata").glob("*.cpp")):
        yield from re.findall(r'"(meta-data|validate-all)"', read_source(source, str(path)))


def settings(source: Path) -> set[Entry]:
    names = {"property": rows(section(read_source(source, "resmgr/model/cluster_options.cpp"), " table{")),
             "meta": meta_attributes(source), "fence": fence_options(source), "operation": operation_options(source),
             "action": actions(source)}
    return {(kind, name) for kind, each in names.items() for name in each}
