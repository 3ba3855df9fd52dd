"""Lets a Python test report that it could not run, in whole or in part. run_tests.py describes how skips are counted."""
import os
import shutil
import sys
from pathlib import Path
from typing import NoReturn

SKIP_EXIT_CODE = 77
SOURCE = Path(__file__).resolve().parents[2]
_skipped_parts: list[str] = []


def skip(reason: str) -> NoReturn:
    """Ends the test as skipped. The reason names what is missing."""
    skip_part(reason)
    sys.exit(SKIP_EXIT_CODE)


def skip_part(reason: str) -> None:
    """Records that a part of the test cannot run. The test continues, and counts as skipped unless it fails."""
    if reason not in _skipped_parts:
        _skipped_parts.append(reason)
        print(f"skipped: {reason}", flush=True)


def exit_if_part_skipped() -> None:
    """Ends the test as skipped if skip_part() was called. labkit.main() calls this after a test that did not fail."""
    if _skipped_parts:
        sys.exit(SKIP_EXIT_CODE)


def has_program(program: str, package: str) -> bool:
    """Returns whether a program is installed. If it is not, records a skipped part."""
    if shutil.which(program, path=os.environ.get("PATH", "") + ":/usr/sbin:/sbin"):
        return True
    skip_part(f"the program {program} is missing (package {package})")
    return False


def need_program(program: str, package: str) -> None:
    """Ends the test as skipped if a program is not installed."""
    if not has_program(program, package):
        sys.exit(SKIP_EXIT_CODE)


def find_shared(name: str) -> Path | None:
    """Returns a path in the test data beside the checkout. If it is missing, records a skipped part."""
    for parent in SOURCE.parents[:2]:
        if (parent / "shared" / name).exists():
            return parent / "shared" / name
    skip_part(f"the test data ../shared/{name} is missing")
    return None


def need_shared(name: str) -> Path:
    """Returns a path in the test data beside the checkout, or ends the test as skipped."""
    return find_shared(name) or sys.exit(SKIP_EXIT_CODE)
