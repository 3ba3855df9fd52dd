"""Checks that the resource manager reads each option of its tables, unless the table marks it as having no effect.

usage: options_are_read.py SOURCE_DIRECTORY
"""
import re
import sys
from pathlib import Path

TABLES = ("cluster_options.cpp", "meta_attributes.cpp", "fence_options.cpp")
READERS = ("cib", "controller", "daemon", "doctor", "executor", "fencer", "scheduler", "transition", "model")
# The scheduler reads these for the remote nodes and bundles of a CIB file. A running cluster has neither.
READ_ONLY_FOR_FILES = ("container-attribute-target", "fence-remote-without-quorum", "remote-allow-migrate")
ENTRY = re.compile(r'(without_effect\(\s*)?\{"([a-z_-]+)",\s+[a-z]+,(.*?)"\}', re.DOTALL)
ALIAS = re.compile(r'"",\s+"[a-z-]+$')


def main() -> int:
    resmgr = Path(sys.argv[1], "resmgr")
    code = "".join(path.read_text(encoding="utf-8") for reader in READERS for path in (resmgr / reader).rglob("*.[ch]pp")
                   if path.name not in TABLES)
    findings = []
    for table in TABLES:
        entries = ENTRY.findall((resmgr / "model" / table).read_text(encoding="utf-8"))
        if not entries:
            findings.append(f"{table}: no option was found")
        for marked, name, rest in entries:
            if not ALIAS.search(rest) and bool(marked) == (f'"{name}"' in code and name not in READ_ONLY_FOR_FILES):
                findings.append(f"{table}: {name} is " + ("marked as having no effect, but it is read" if marked else "never read"))
    print("\n".join(findings) or "every option is read or marked")
    return int(bool(findings))


if __name__ == "__main__":
    sys.exit(main())
