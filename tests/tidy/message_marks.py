"""Checks the comments in the message catalogue which say that a script or test depends on the wording of a message.

usage: message_marks.py ROOT

Such a mark follows the English text of its entry, and has this form:

    # Matched by PATH: "PHRASE"

PATH is a file of the repository. Both that file and the English text must contain PHRASE.
"""
import re
import sys
from pathlib import Path

MARK = re.compile(r'# Matched by (\S+): "(.+)"')
CLAIM = re.compile(r"#.*\b(scripts? match|matched by|match(es)? (this|the) wording)", re.IGNORECASE)


def problem_of(root: Path, previous_line: str, line: str) -> str:
    """Returns what is wrong with a line of the catalogue, or an empty string."""
    if not line.startswith("#") or not CLAIM.match(line):
        return ""
    mark = MARK.fullmatch(line)
    if not mark:
        return 'the mark does not name its user. Write it as: # Matched by PATH: "PHRASE"'
    path, phrase = mark.groups()
    if not previous_line.startswith("en = ") or phrase not in previous_line:
        return f"the English text above the mark does not contain '{phrase}'. Restore the phrase, because {path} matches it"
    if not (root / path).is_file() or phrase not in (root / path).read_text(encoding="utf-8"):
        return f"{path} does not contain '{phrase}'. Name another user, or delete the mark"
    return ""


def detects_planted_faults(root: Path) -> bool:
    text, valid = 'en = "Apache License"', '# Matched by LICENSE: "Apache License"'
    faults = [(text, "# Scripts match this wording."), ('en = "other"', valid),
              (text, valid.replace("LICENSE", "missing")), ('en = "no such phrase"', '# Matched by LICENSE: "no such phrase"')]
    return not problem_of(root, text, valid) and all(problem_of(root, *fault) for fault in faults)


def main() -> int:
    root = Path(sys.argv[1])
    problems = [] if detects_planted_faults(root) else ["the check does not detect the planted faults"]
    for path in sorted(root.glob("common/message/catalogue/*.toml")):
        lines = path.read_text(encoding="utf-8").splitlines()
        for number, (previous_line, line) in enumerate(zip(["", *lines], lines), 1):
            if problem := problem_of(root, previous_line, line):
                problems.append(f"{path.relative_to(root)}:{number}: {problem}")
    print(*problems, f"{len(problems)} findings", sep="\n")
    return int(bool(problems))


if __name__ == "__main__":
    sys.exit(main())
