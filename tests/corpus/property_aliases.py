"""Checks that the plan for a corpus CIB stays the same when a cluster property is renamed to its alias.

usage: property_aliases.py BIN [LIMIT]

The aliases come from `pcs property describe`. LIMIT is the number of CIBs for each alias. The default is all CIBs.
"""
import re
import subprocess
import sys
from pathlib import Path

from skips import need_shared

PROGRAMS = Path(sys.argv[1]) / "compat"


def plan(cib: bytes) -> bytes:
    """Returns the status and the planned actions, or nothing if the CIB is refused."""
    command = [str(PROGRAMS / "crm_simulate"), "--xml-pipe", "--run", "--set-datetime=2026-01-01"]
    return subprocess.run(command, input=cib, capture_output=True, timeout=120, check=False).stdout


def rename(cib: bytes, old: bytes, new: bytes) -> bytes:
    """Changes only crm_config, because a fence device can have a parameter with the same name."""
    return re.sub(rb"<crm_config>.*?</crm_config>", lambda section: section[0].replace(old, new), cib, count=1, flags=re.S)


def main() -> int:
    limit = int(sys.argv[2]) if len(sys.argv) > 2 else None
    cibs = {path.name: path.read_bytes() for path in sorted(need_shared("corpus/scheduler").glob("xml/*.xml"))}
    aliases = re.findall(rb"^(\S+)\n  Alias of (\S+)", subprocess.check_output([PROGRAMS / "pcs", "property", "describe"]), re.M)
    compared, failed = 0, 0
    for names in aliases:
        alias, original = (b'name="%s"' % name for name in names)
        for old, new in ((original, alias), (alias, original)):
            for name in [name for name, cib in cibs.items() if rename(cib, old, new) != cib][:limit]:
                expected = plan(cibs[name])
                compared += bool(expected)
                if plan(rename(cibs[name], old, new)) != expected:
                    print(f"FAIL {name}: the plan changes with {new.decode()}")
                    failed += 1
    print(f"{len(aliases)} aliases, {compared} plans compared, {failed} differ")
    return int(failed > 0 or compared == 0)


if __name__ == "__main__":
    sys.exit(main())
