"""Turns the bundled page into constant data for the program.

usage: pack.py OUT.cpp LICENSE FOLDER    FOLDER has index.html, app.js, app.css and icon.svg
"""
import gzip
import json
import os
import sys

from translations import patterns_by_language

# Everything that a browser loads, compressed: the page must also arrive where the network is in trouble.
BUDGET = 60 * 1024
FILES = [
    ("/manage", "index.html", "text/html; charset=utf-8"),
    ("/manage/app.js", "app.js", "text/javascript; charset=utf-8"),
    ("/manage/app.css", "app.css", "text/css; charset=utf-8"),
    ("/manage/icon.svg", "icon.svg", "image/svg+xml"),
    ("/manage/sentences.es.json", "sentences.es.json", "application/json"),
]


def array(name, data):
    rows = (",".join(map(str, data[at:at + 64])) for at in range(0, len(data), 64))
    return f"constexpr unsigned char {name}[] = {{\n" + ",\n".join(rows) + "};\n"


def compact_json(value):
    return json.dumps(value, ensure_ascii=False, separators=(",", ":"))


def main():
    out, licence, folder = sys.argv[1:]
    patterns = patterns_by_language()
    with open(os.path.join(folder, "sentences.es.json"), "w", encoding="utf-8") as file:
        file.write(compact_json(patterns["es"]))
    # words.ts declares this constant. The directive must be the first statement of the script.
    english = f'"use strict";const ENGLISH_PATTERNS={compact_json(patterns["en"])};\n'.encode()
    arrays, entries, total = [], [], 0
    for number, (path, name, kind) in enumerate(FILES):
        data = open(os.path.join(folder, name), "rb").read()
        if name == "app.js":  # the library's licence asks for it
            data = b"/*! Contains Preact.\n" + open(licence, "rb").read() + b"*/\n" + english + data
        packed = gzip.compress(data, 9, mtime=0)
        total += len(packed)
        arrays += [array(f"plain_{number}", data), array(f"gzip_{number}", packed)]
        entries.append(f'    {{"{path}", "{kind}", text(plain_{number}), text(gzip_{number})}},')
    if total > BUDGET:
        sys.exit(f"the page has {total} bytes compressed, {BUDGET} is the limit")
    with open(out, "w", encoding="utf-8") as file:
        file.write("// Made by pack.py.\n#include <array>\n\n#include \"cli/hostd/web/files.hpp\"\n\n"
                   "namespace relevo::cli::hostd::web {\nnamespace {\n\n" + "".join(arrays) +
                   "\ntemplate <std::size_t Size>\nstd::string_view text(const unsigned char (&bytes)[Size]) {\n"
                   "  return {reinterpret_cast<const char*>(bytes), Size};\n}\n\n}  // namespace\n\n"
                   "const File* find_file(std::string_view path) {\n"
                   f"  static const std::array<File, {len(entries)}> files{{{{\n" + "\n".join(entries) + "\n  }};\n"
                   "  for (const auto& file : files)\n    if (file.path == path) return &file;\n  return nullptr;\n}\n\n"
                   "}  // namespace relevo::cli::hostd::web\n")
    print(f"the page: {total} bytes compressed, of {BUDGET}")


if __name__ == "__main__":
    main()
