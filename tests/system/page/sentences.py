"""Checks that the web UI and the message catalogue agree, and that each problem has advice.

usage: sentences.py SOURCE_DIR
"""
import fnmatch
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from rules import read_words, sources

SOURCE = Path(sys.argv[1])
WEB = SOURCE / "cli/hostd/web"
sys.path.insert(0, str(WEB))
import translations  # noqa: E402

CATALOGUE = {entry.code: entry for entry in translations.read_catalogue()}
SELECTED = {code for code, entry in CATALOGUE.items() if translations.is_selected(entry)}
WORDS = read_words(WEB, "en")

PROBLEM_ID = re.compile(r'add_problem\(\s*"(\w+)"|\{"id", (?:\w+ \? )?"(\w+)"(?: : "(\w+)")?\}')
# The warnings about the cluster are made in these files. The other messages in them are parts of those warnings.
WARNING_SOURCES = ("resmgr/status/cluster_view.cpp", "resmgr/status/unfinished_commands.cpp", "resmgr/cib/notices.cpp",
                   "resmgr/explain/verify_safety.cpp", "resmgr/check_results/results.cpp", "resmgr/forecast/stranded_addresses.cpp")
WARNING_PARTS = {"witness.cannot_claim", "witness.no_record", "witness.peer_has_claimed", "witness.held_by",
                 "quorum.votes", "quorum.waiting_for_all", "status.fencing_failed", "status.no_fence_device",
                 "failing_check.answer_unknown", "failing_check.no_ping_reply", "via.move_strands", "via.move_may_strand"}


def read_source(*paths: str) -> str:
    return "\n".join((SOURCE / path).read_text(encoding="utf-8") for path in paths)


def check_selection() -> Iterator[str]:
    for area, patterns in translations.SELECTION.items():
        for pattern in patterns.split():
            if not fnmatch.filter(CATALOGUE, f"{area}.{pattern.lstrip('!')}"):
                yield f"translations.py: '{pattern}' matches no entry of the area '{area}'. Correct or remove it"
    for code, entry in CATALOGUE.items():
        if code not in SELECTED and any(key.startswith("web_") for key in entry.patterns):
            yield f"{code} has a form for the web UI, but is not selected. Add it to translations.py"


def check_codes_in_typescript() -> Iterator[str]:
    areas = {entry.area for entry in CATALOGUE.values()}
    named = {(name, text) for name, source in sources(WEB) if name.endswith((".ts", ".tsx"))
             for text, area in re.findall(r'"((\w+)\.\w+)"', source) if area in areas and text not in WORDS}
    yield from (f"{name}: '{code}' is not a selected code of the catalogue" for name, code in sorted(named) if code not in SELECTED)
    if len(named) < 10:
        yield f"only {len(named)} codes were found in the TypeScript sources. Update this test"


def check_advice() -> Iterator[str]:
    """The advice for a warning is stored under its code. rules.py checks that the Spanish file has the same keys."""
    problems = {name for names in PROBLEM_ID.findall(read_source("cli/hostd/api/state.cpp", "cli/hostd/api/links.cpp"))
                for name in names} - {"", "warning"}
    warnings = {f"{area}.{name}" for area, name in re.findall(r"msg::(\w+)::(\w+)", read_source(*WARNING_SOURCES))} - WARNING_PARTS
    advised = {key.removeprefix("advice.") for key in WORDS if key.startswith("advice.")}
    yield from (f"en.json: trouble.{name} is missing" for name in sorted(problems) if f"trouble.{name}" not in WORDS)
    yield from (f"en.json: advice.{name} is missing" for name in sorted((problems | warnings) - advised))
    yield from (f"en.json: advice.{name} belongs to no problem or warning. Remove it" for name in sorted(advised - problems - warnings))
    yield from (f"the warning {code} is not selected. Add it to translations.py" for code in sorted(warnings - SELECTED))
    if len(problems) < 10 or len(warnings) < 6:
        yield f"only {len(problems)} problems and {len(warnings)} warnings were found. Update this test"


def main() -> None:
    findings = [*check_selection(), *check_codes_in_typescript(), *check_advice()]
    print("\n".join(findings))
    print(f"{len(SELECTED)} messages, {len(findings)} findings")
    sys.exit(1 if findings else 0)


if __name__ == "__main__":
    main()
