"""Keeps the last duration of each test in the user's cache, so that the next run can start the longest tests first."""
import contextlib
import json
import os
from pathlib import Path


def path_for(build: Path) -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "relevo-tests" / f"{build.name}.json"


def read_durations(build: Path) -> dict[str, float]:
    """Returns seconds by test name. A missing or damaged file only changes the order of the tests."""
    try:
        return {name: float(seconds) for name, seconds in json.loads(path_for(build).read_text(encoding="utf-8")).items()}
    except (OSError, ValueError, TypeError, AttributeError):
        return {}


def save_durations(build: Path, measured: dict[str, float]) -> None:
    path = path_for(build)
    with contextlib.suppress(OSError):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(json.dumps(read_durations(build) | measured), encoding="utf-8")
