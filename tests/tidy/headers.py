"""Each header compiles alone, and twice for its guard.

usage: headers.py BUILD SOURCE [HEADER ...]

Most of the time would go into the same headers, read again and again. So those of others that are dear are compiled once for all
that include the same ones, and a header follows another one in the same file when it includes all that the other one does: each gets
only what it includes anyway, and what it forgot is still missing.
"""
import collections
import functools
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

DEAR = {"chrono", "fmt/core.h", "functional", "map", "nlohmann/json.hpp", "nlohmann/json_fwd.hpp", "pugixml.hpp", "string", "tl/expected.hpp"}
WORTH = 6  # headers that make it pay to compile a set of dear ones beforehand
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)', re.M)


@functools.cache
def within(path):
    """A header of ours and all that it includes, by itself or by another one of ours."""
    found = {path}
    for kind, name in INCLUDE.findall(path.read_text(encoding="utf-8")):
        if name.startswith("common/message/codes/"):  # generated, and includes only this header
            name = "common/message/message.hpp"
        found |= within(SOURCE / name) if kind == '"' else {name}
    return frozenset(found)


def in_rows(headers):
    """Headers that may stand in one file, one after the other: the smallest first."""
    rows = []
    for header in sorted(headers, key=lambda one: (-len(within(one)), one)):
        row = next((row for row in rows if within(header) <= within(row[0])), None)
        if row:
            row.insert(0, header)
        else:
            rows.append([header])
    return rows


def compiler():
    """How the tree is compiled, without what belongs to one file."""
    entry = next(one for one in json.loads((BUILD / "compile_commands.json").read_text()) if "/relevo.dir/" in one["command"])
    words = shlex.split(entry["command"])
    return [word for word in words[: words.index("-Winvalid-pch" if "-Winvalid-pch" in words else "-o")] if not word.startswith(("-D", "-O", "-g"))] + ["-DBOOST_ASIO_NO_DEPRECATED", "-DFMT_SHARED", "-DRELEVO_INTERNAL"]


def compile_beforehand(number, names):
    path = FOLDER / f"dear{number}.hpp"
    path.write_text("".join(f"#include <{name}>\n" for name in sorted(names)))
    subprocess.run([*COMPILER, "-x", "c++-header", str(path), "-o", f"{path}.gch"], check=True)
    return names, path


def errors(row):
    """What the compiler says of headers that stand alone; nothing when they are whole."""
    path = FOLDER / (str(row[0]).replace("/", "_") + ".cpp")
    path.write_text("".join(f'#include "{header}"\n' * 2 for header in row))
    fitting = max((ready for ready in READY if ready[0] <= within(row[0])), key=lambda ready: len(ready[0]), default=None)
    words = [*COMPILER, "-fsyntax-only", "-Wno-error=unused-function", *(["-include", str(fitting[1])] if fitting else []), str(path)]
    done = subprocess.run(words, capture_output=True, text=True)
    return done.stderr if done.returncode else ""


BUILD, SOURCE = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
COMPILER = compiler()
ROOMS = ("agents", "cli", "common", "membership", "resmgr")
headers = [Path(name).resolve() for name in sys.argv[3:]] or sorted(path for room in ROOMS for path in (SOURCE / room).rglob("*.hpp"))
with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor(os.cpu_count()) as workers:
    FOLDER = Path(folder)
    rows = in_rows(headers)
    sets = collections.Counter(within(row[0]) & DEAR for row in rows)
    READY = list(workers.map(compile_beforehand, range(len(sets)), [names for names, many in sets.items() if names and many >= WORTH]))
    # What finds nothing proves nothing: one of them has forgotten <vector>, although most others include it.
    planted = FOLDER / "planted.hpp"
    planted.write_text("#pragma once\n#include <string>\nstd::string first(const std::vector<std::string>& names);\n")
    if not errors([planted]):
        sys.exit("a header that does not include what it uses was not found")
    found = [text for text in workers.map(errors, rows) if text]
print("\n".join(found) + f"{len(headers)} headers in {len(rows)} files, {len(found)} of them failed")
sys.exit(1 if found or not headers else 0)
