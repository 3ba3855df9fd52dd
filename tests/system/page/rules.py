"""Rules for the page's sources: text stays text, both languages say everything, the library is the one that was reviewed.

usage: rules.py FOLDER
"""
import graphlib
import hashlib
import json
import os
import re
import sys

# What could make markup or a program out of text, and what the page's own policy forbids.
BANNED = [r"(?i)innerHTML", r"outerHTML", r"insertAdjacentHTML", r"document\.write", r"\beval\(", r"new Function", r"srcdoc",
          r"\bstyle=", r"\.cssText", r"javascript:", r"https?://(?!www\.w3\.org/2000/svg)(?!\$\{)", r"@font-face"]
LONGEST = 500


def sources(folder):
    for place, folders, names in os.walk(folder):
        folders[:] = sorted(set(folders) - {"vendor"})
        for name in sorted(names):
            if name.endswith((".ts", ".tsx", ".css", ".html", ".svg", ".json")):
                path = os.path.join(place, name)
                yield os.path.relpath(path, folder), open(path, encoding="utf-8").read()


def check_source(name, text):
    if text.count("\n") > LONGEST:
        yield f"{name}: longer than {LONGEST} lines"
    # The text inside of a page without JavaScript names an address, and a comment may, too.
    for number, line in enumerate(text.split("\n"), 1):
        for pattern in BANNED:
            if re.search(pattern, line):
                yield f"{name}:{number}: '{pattern}' is banned here"
    if name.endswith(".html") and re.search(r"<script(?![^>]*\bsrc=)|<style|\son\w+=", text):
        yield f"{name}: no inline script or style"


def read_words(folder, language):
    pairs = [pair for name in (f"{language}.json", f"dialogs.{language}.json")
             for pair in json.load(open(os.path.join(folder, "words", name), encoding="utf-8"), object_pairs_hook=list)]
    names = [name for name, _ in pairs]
    assert len(names) == len(set(names)), f"{language}: duplicate keys: {[n for n in names if names.count(n) > 1]}"
    return dict(pairs)


def check_words(folder, code):
    english, spanish = read_words(folder, "en"), read_words(folder, "es")
    for key in sorted(english.keys() ^ spanish.keys()):
        yield f"words: {key} stands in one language only"
    for key in english.keys() & spanish.keys():
        if set(re.findall(r"\{\w+\}", english[key])) != set(re.findall(r"\{\w+\}", spanish[key])):
            yield f"words: {key} has other values in the other language"
    made = {match.split("$")[0] for match in re.findall(r"`([a-z_]+\.)\$\{", code)} | {"trouble.", "advice.", "warning.", "constraint.", "field."}
    for key in english:
        if f'"{key}"' not in code and not key.startswith(tuple(made)):
            yield f"words: nobody says {key}"


def check_library(folder):
    vendor = os.path.join(folder, "vendor")
    known = dict(reversed(line.split()) for line in open(os.path.join(vendor, "SHA256SUMS"), encoding="utf-8"))
    for place, _, names in os.walk(os.path.join(vendor, "preact")):
        for name in names:
            path = os.path.join(place, name)
            digest = hashlib.sha256(open(path, "rb").read()).hexdigest()
            if known.pop(os.path.relpath(path, vendor), None) != digest:
                yield f"{path}: not as SHA256SUMS says"
    yield from (f"vendor/{name}: missing" for name in known)


def check_imports(texts: dict[str, str]) -> list[str]:
    """Reports an import cycle. Imports of types count too."""
    graph = {os.path.splitext(name)[0]: [os.path.normpath(os.path.join(os.path.dirname(name), path)) for path in re.findall(r'from "(\.[^"]*)"', text)]
             for name, text in texts.items() if name.endswith((".ts", ".tsx"))}
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        return [f"import cycle: {' <- '.join(error.args[1])}"]
    return []


def main():
    folder = sys.argv[1]
    texts = dict(sources(folder))
    findings = [finding for name, text in texts.items() for finding in check_source(name, text)]
    code = "\n".join(text for name, text in texts.items() if name.endswith((".ts", ".tsx")))
    findings += [*check_words(folder, code), *check_library(folder), *check_imports(texts)]
    print("\n".join(findings))
    print(f"{len(texts)} files, {len(findings)} findings")
    sys.exit(1 if findings or len(texts) < 10 else 0)


if __name__ == "__main__":
    main()
