"""Checks options.toml, and generates the C++ table from it. The build of the web UI imports form_inputs().

usage: generate_options.py OUT.cpp
"""
import json
import sys
import tomllib
from pathlib import Path
from typing import Any

TABLE = Path(__file__).resolve().parent / "options.toml"
KINDS = ("text", "list", "flag")  # in the order of RequestOption::Member
SCOPES = {"": "both", "add": "addition", "update": "update"}
# The keys of an entry with their members of RequestOption, in the order of the declaration.
MEMBERS = {"flag": "synopsis", "help": "help", "operand": "is_operand", "api": "api_description", "api_name": "api_name",
           "required": "is_required", "clearable": "is_clearable", "nodes_may_ignore": "nodes_may_ignore"}
FORM_TEXTS = {"label", "hint", "off", "on"}
FORM_KEYS = FORM_TEXTS | {"required", "lines", "mount", "input"}


def problem_of(entry: dict[str, Any]) -> str:
    """Returns what is wrong with an entry, or an empty string."""
    form = entry.get("form", {})
    if unknown := entry.keys() - {"kind", "only", "opposite", "form", *MEMBERS} or form.keys() - FORM_KEYS:
        return f"the key '{min(unknown)}' is unknown. Use one of the keys at the top of the file"
    if entry.get("kind") not in KINDS or entry.get("only", "") not in SCOPES:
        return "'kind' or 'only' is invalid. Use one of the values at the top of the file"
    if "help" in entry and "flag" not in entry:
        return "the help line has no option. Add the key 'flag'"
    if form and ("api" not in entry or "label" not in form or (entry["kind"] == "flag" and not {"off", "on"} <= form.keys())):
        return "the input is incomplete. Add 'api' and 'form.label', and for a flag 'form.off' and 'form.on'"
    if any(form[key].keys() != {"en", "es"} for key in FORM_TEXTS & form.keys()):
        return "a text of the form lacks a language. Give it the keys 'en' and 'es'"
    return ""


def read_options() -> dict[str, dict[str, Any]]:
    options: dict[str, dict[str, Any]] = tomllib.loads(TABLE.read_text(encoding="utf-8"))
    for name, entry in options.items():
        if problem := problem_of(entry):
            sys.exit(f"{TABLE}: [{name}]: {problem}")
        if "api" in entry:
            entry.setdefault("api_name", name)
    return options


def form_inputs() -> list[dict[str, Any]]:
    """Returns the inputs of the form, as the type ServiceOption in cli/hostd/web/views/service_form.ts."""
    return [{"name": entry["api_name"], "kind": entry["kind"], **entry["form"]} for entry in read_options().values() if "form" in entry]


def row(name: str, entry: dict[str, Any]) -> str:
    # The index makes the compiler check that the member has the type of the kind.
    fields = [f'.name = "{name}"', f".member = RequestOption::Member(std::in_place_index<{KINDS.index(entry['kind'])}>, &Request::{name})",
              f".scope = RequestOption::Scope::{SCOPES[entry.get('only', '')]}"]
    fields += [f".{member} = {json.dumps(entry[key], ensure_ascii=False)}" for key, member in MEMBERS.items() if key in entry]
    if "opposite" in entry:
        fields.append(f".opposite = &Request::{entry['opposite']}")
    return "      {" + ", ".join(fields) + "},\n"


def main() -> None:
    rows = "".join(row(name, entry) for name, entry in read_options().items())
    Path(sys.argv[1]).write_text(
        '// Generated from options.toml. Do not edit.\n#include "cli/plans/service/options.hpp"\n\nnamespace relevo::cli::service {\n\n'
        f"std::span<const RequestOption> request_options() {{\n  static constexpr RequestOption all[] = {{\n{rows}  }};\n  return all;\n}}\n\n"
        "}  // namespace relevo::cli::service\n", encoding="utf-8")


if __name__ == "__main__":
    main()
