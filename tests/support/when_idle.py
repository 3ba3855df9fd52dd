"""Runs a command on processor time that nothing else wants, and exits with its status.

usage: when_idle.py COMMAND [ARGUMENT...]

The kernel shares the processors between sessions first, and each host of a lab is a session. A low priority within the
caller's session would therefore still slow the labs down. So the command gets a session of its own, with the lowest weight.
"""
import contextlib
import os
import signal
import subprocess
import sys
from pathlib import Path


def lower_priority() -> None:
    with contextlib.suppress(OSError):  # the kernel may be built without automatic grouping
        Path("/proc/self/autogroup").write_text("19", encoding="ascii")
    with contextlib.suppress(OSError):
        os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))


def main() -> int:
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    if os.getsid(0) == os.getpid():  # The caller has made the session, and signals its process group.
        lower_priority()
        os.execvp(sys.argv[1], sys.argv[1:])
    child = subprocess.Popen(sys.argv[1:], stdin=subprocess.DEVNULL, start_new_session=True, preexec_fn=lower_priority)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: os.killpg(child.pid, signal.SIGTERM))
    status = child.wait()
    return status if status >= 0 else 128 - status


if __name__ == "__main__":
    sys.exit(main())
