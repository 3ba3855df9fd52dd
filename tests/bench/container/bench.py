"""The container image of `make dist` under Docker. The peer is the packaged units for the times, and keepalived for the sizes."""
import os
import subprocess
import sys
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]
NAMES = [f"container.{figure}" for figure in ("failed_check", "kill", "kill_overlap", "power_loss", "memory", "size")]


def measure(build: str, names: list[str]) -> bool:
    if not list(SOURCE.glob("build/dist/*-image-amd64.tgz")):
        print("container: the image is missing. Run 'make dist' first.", file=sys.stderr)
        return False
    command = [f"{SOURCE}/tests/system/containers/run", build, "docker", "../../bench/container/compare_image.py", *names]
    return subprocess.run(command, env={**os.environ, "RELEVO_BIN": os.path.abspath(f"{build}/bin")}, check=False).returncode == 0
