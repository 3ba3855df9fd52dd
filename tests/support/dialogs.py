"""Runs a command on a terminal, and answers its questions."""
import contextlib
import os
import pty
import select
import signal
import subprocess
import time
from collections.abc import Callable

from labkit import expect


def on_terminal(command: list[str], dialog: list[tuple[str, str]], limit: float = 240) -> str:
    """Types each answer when its question appears, and returns the output. The command must ask all and succeed."""
    child, terminal = pty.fork()
    if child == 0:
        os.execv(command[0], command)
    seen, position, end = b"", 0, time.monotonic() + limit
    remaining = list(dialog)
    with contextlib.suppress(OSError):  # The terminal closes when the command exits.
        while time.monotonic() < end:
            if select.select([terminal], [], [], 0.2)[0]:
                seen += os.read(terminal, 65536)
            if remaining and remaining[0][0].encode() in seen[position:]:
                position = len(seen)
                os.write(terminal, f"{remaining.pop(0)[1]}\n".encode())
        os.kill(child, signal.SIGKILL)
    status = os.waitpid(child, 0)[1]
    os.close(terminal)
    output = seen.decode().replace("\r\n", "\n")
    print(output)
    expect(status == 0 and not remaining, "the command asks the expected questions and succeeds")
    return output


def answering(command: list[str], answer: Callable[[str], str], limit: float) -> subprocess.CompletedProcess[str]:
    """Runs a command on a terminal, and types answer(question) at each prompt. The command is killed after `limit` seconds."""
    terminal, other_end = pty.openpty()
    seen, end = b"", time.monotonic() + limit
    with subprocess.Popen(command, stdin=other_end, stdout=other_end, stderr=other_end, start_new_session=True) as child:
        os.close(other_end)
        with contextlib.suppress(OSError):  # The terminal closes when the command exits.
            while time.monotonic() < end:
                if select.select([terminal], [], [], 0.3)[0]:
                    seen += os.read(terminal, 65536)
                elif seen.endswith((b": ", b"] ")):
                    os.write(terminal, f"{answer(seen.decode().splitlines()[-1])}\n".encode())
            child.kill()
    os.close(terminal)
    return subprocess.CompletedProcess(command, child.returncode, seen.decode().replace("\r\n", "\n"), "")
