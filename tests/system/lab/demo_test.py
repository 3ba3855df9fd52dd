"""relevo demo as a newcomer runs it: it moves the address, prints a gap, and leaves nothing, also when interrupted."""
import os
import re
import signal
import subprocess
import time

import labkit
from labkit import RELEVO, expect, wait_until
from skips import skip_part


def traces(pid, kind="demo"):
    name = f"{kind}-{pid}"
    found = [n for n in os.listdir("/run/netns") if n.startswith(name)] if os.path.isdir("/run/netns") else []
    if os.path.isdir("/run/relevo-lab"):
        found += [n for n in os.listdir("/run/relevo-lab") if n.startswith(name)]
    with open("/proc/mounts") as f:
        found += [line for line in f if name in line]
    return found


def expect_no_traces(pid: int, kind: str = "demo") -> None:
    """Allows a short wait, because another lab command that looks for abandoned labs briefly creates the lock file."""
    wait_until(f"nothing is left {traces(pid, kind)}", lambda: not traces(pid, kind), 5)


def whole():
    demo = subprocess.Popen([RELEVO, "demo"], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    out, err = demo.communicate(timeout=60)
    expect(demo.returncode == 0, f"the demonstration ends well\n{out}{err}")
    for what in ("power-off", "power-on", "standby", "unstandby"):
        expect(re.search(rf"^Downtime after {what}: \d+ ms$", out, re.M), f"the demo reports the downtime after {what}")
    expect_no_traces(demo.pid)


def as_nobody():
    """Who is not root has it, too, where the kernel gives namespaces to everybody."""
    def typed(line):
        return subprocess.run(["su", "nobody", "-s", "/bin/sh", "-c", line], text=True, capture_output=True, timeout=60)
    if typed(f"test -x {RELEVO} && unshare -Urmn true").returncode != 0:
        skip_part("the user nobody cannot read the build directory or cannot create user namespaces")
        return
    done = typed(f"{RELEVO} demo")
    expect(done.returncode == 0 and "Downtime after power-off" in done.stdout, f"the demo runs without root privileges\n{done.stderr}")


def interrupted():
    for signal_number, delay in ((signal.SIGINT, 0.1), (signal.SIGTERM, 0.7), (signal.SIGINT, 1.5)):
        demo = subprocess.Popen([RELEVO, "demo"], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        time.sleep(delay)
        demo.send_signal(signal_number)
        _, err = demo.communicate(timeout=20)
        expect(demo.returncode == 1 and "interrupted" in err, f"signal {signal_number} after {delay} s ends it with an error")
        expect_no_traces(demo.pid)


def interrupted_lab():
    """Ctrl-C reaches every process of the terminal, also those that work for `lab up`."""
    for delay in (0.1, 0.6, 1.2):
        up = subprocess.Popen([RELEVO, "lab", "up", "--name", f"up-{os.getpid()}"], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, start_new_session=True)
        time.sleep(delay)
        os.killpg(up.pid, signal.SIGINT)
        _, err = up.communicate(timeout=30)
        if up.returncode == 0 and delay > 0.1:  # a quick machine had the whole lab by then
            subprocess.run([RELEVO, "lab", "down", "--name", f"up-{os.getpid()}"], check=True, capture_output=True)
            continue
        expect(up.returncode == 1 and "interrupted" in err, f"Ctrl-C after {delay} s ends 'lab up' with an error\n{err}")
        expect_no_traces(os.getpid(), "up")


def killed():
    demo = subprocess.Popen([RELEVO, "demo"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    time.sleep(1.0)
    demo.kill()
    demo.wait()
    expect(traces(demo.pid), "kill -9 leaves the lab standing")

    def is_removed():
        subprocess.run([RELEVO, "lab", "down", "--name", f"other{os.getpid()}"], check=True, capture_output=True)
        return not traces(demo.pid)
    # What the demonstration had started may still be at work on it; until that ends the lab is not an abandoned one.
    wait_until("another lab command removes it", is_removed, 10)


def test():
    for part in (whole, as_nobody, interrupted, interrupted_lab, killed):
        part()


labkit.main(test)
