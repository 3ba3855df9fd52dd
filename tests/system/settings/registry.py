"""The decorators that register a check, and the table entries that it covers.

An entry has a kind and a name. The name of a value of a choice is NAME=VALUE. product_tables.py lists the entries.
"""
import dataclasses
import functools
import importlib
from collections.abc import Callable
from pathlib import Path

from recorded_cluster import Cluster

Entry = tuple[str, str]
Function = Callable[[Cluster], None]
FunctionOfName = Callable[[Cluster, str], None]


@dataclasses.dataclass
class Check:
    group: str  # the directory of its module
    function: Function
    entries: list[Entry]
    nodes: int
    watchdog: bool


_checks: dict[str, Check] = {}


def checks(kind: str, *names: str, nodes: int = 2, watchdog: bool = False) -> Callable[[Function], Function]:
    """Registers a function that covers all these entries in one run. Repeat the decorator for entries of another kind."""
    def register(function: Function) -> Function:
        check = _checks.setdefault(function.__name__, Check(group_of(function.__module__), function, [], nodes, watchdog))
        assert check.function is function, f"two checks have the name {function.__name__}"
        check.entries += [(kind, name) for name in names]
        check.nodes, check.watchdog = max(check.nodes, nodes), check.watchdog or watchdog
        return function
    return register


def checks_each(kind: str, *names: str, nodes: int = 2, watchdog: bool = False) -> Callable[[FunctionOfName], FunctionOfName]:
    """Registers a function that runs once for each entry, and gets the name of that entry."""
    def register(function: FunctionOfName) -> FunctionOfName:
        for name in names:
            key = f"{function.__name__}:{name}"
            assert key not in _checks, f"two checks have the name {key}"
            _checks[key] = Check(group_of(function.__module__), functools.partial(call_with_name, function, name),
                                 [(kind, name)], nodes, watchdog)
        return function
    return register


def call_with_name(function: FunctionOfName, name: str, cluster: Cluster) -> None:
    function(cluster, name)


def group_of(module: str) -> str:
    return module.split(".")[0]


def load_checks() -> dict[str, Check]:
    """Imports the modules in all subdirectories, and returns their checks by name."""
    for path in sorted(Path(__file__).parent.glob("*/*.py")):
        importlib.import_module(f"{path.parent.name}.{path.stem}")
    return _checks
