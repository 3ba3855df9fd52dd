"""Fails if a setting, an action or a status field has no check, or if a check names something that does not exist."""
import collections
import shutil
import sys
import tempfile
from pathlib import Path

from labkit import expect
from product_tables import Entry, settings
from registry import load_checks
from scheduler_inputs import ONLY_IN_FILES, status_fields
from skips import SOURCE

# Each line names a file, a text in it, what to insert after that text, and the entry that must then be reported.
PLANTED = [
    ("model/cluster_options.cpp", " table{", '{"planted", boolean, "true", "", "Text."},', "property planted"),
    ("model/cluster_options.cpp", '"stop|freeze|', "planted|", "property no-quorum-policy=planted"),
    ("model/meta_attributes.cpp", " table{", 'without_effect({"planted", text, "", "", "Text."}),', "meta planted"),
    ("model/fence_options.cpp", "action : {", '"planted", ', "fence pcmk_planted_retries"),
    ("edit/operations.cpp", '{"on-fail", {', '"planted", ', "operation on-fail=planted"),
    ("scheduler/plan_text.cpp", '"monitor",     "monitor",', '"planted",', "action planted"),
    ("history/parsed_entry.cpp", "entry.element = element;", 'in["planted"];', "lrm_rsc_op planted"),
    ("scheduler/input/read_nodes.cpp", "namespace {", 'xml::attribute_or(state, "planted");', "node_state planted"),
    ("scheduler/input/read_nodes.cpp", "namespace {", 'is_on("planted");', "node attribute planted"),
    ("scheduler/scheduler.cpp", "namespace relevo::scheduler {", 'other.attribute("planted");', "unknown element 'other'"),
]

# The cluster of these checks has no systemd. tests/system/services/quick_recovery.py checks this entry.
NEEDS_SYSTEMD = {("meta", "relevo-kill-after")}


def find_problems(source: Path, checked: set[Entry]) -> list[str]:
    entries, exempt = settings(source) | status_fields(source), set(ONLY_IN_FILES) | NEEDS_SYSTEMD
    return [*(f"{kind} {name} has no check in tests/system/settings" for kind, name in sorted(entries - checked - exempt)),
            *(f"{kind} {name} is listed in a test, but the product does not have it" for kind, name in sorted((checked | exempt) - entries)),
            *(f"{kind} {name} has a check. Remove it from ONLY_IN_FILES" for kind, name in sorted(checked & exempt))]


def expect_planted_entries_to_be_reported(checked: set[Entry]) -> None:
    with tempfile.TemporaryDirectory() as directory:
        copy = Path(directory)
        shutil.copytree(SOURCE / "resmgr", copy / "resmgr")
        for name, mark, addition, _ in PLANTED:
            path = copy / "resmgr" / name
            assert mark in path.read_text(), f"{name} no longer contains '{mark}'. Update PLANTED"
            path.write_text(path.read_text().replace(mark, mark + addition, 1))
        problems = find_problems(copy, checked | {("property", "removed")})
    for entry in [*(planted[-1] for planted in PLANTED), "property removed"]:
        expect(any(problem.startswith(entry) for problem in problems), f"the planted entry is reported: {entry}")


def check_coverage() -> None:
    checks = load_checks()
    checked = {entry for check in checks.values() for entry in check.entries}
    if problems := find_problems(SOURCE, checked):
        sys.exit("\n".join(problems))
    counts = collections.Counter(kind for kind, _ in checked)
    print(f"{len(checks)} checks cover {len(checked)} entries: {', '.join(f'{kind} {count}' for kind, count in sorted(counts.items()))}")
    expect_planted_entries_to_be_reported(checked)


if __name__ == "__main__":
    check_coverage()
