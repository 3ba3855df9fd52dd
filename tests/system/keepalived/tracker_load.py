"""The tracker of an instance with 1,000 addresses notifies once for each change, and sleeps through lease renewals."""
import re
import time
from pathlib import Path

from labkit import BIN, Lab, expect, main, wait_until

ADDRESSES = [f"10.9.{n // 250}.{n % 250 + 1}" for n in range(500)] + [f"fd09::{n + 1:x}" for n in range(500)]
LIFETIME = "valid_lft 100 preferred_lft 100"


def usage(pid: int) -> tuple[int, int]:
    """Returns how often a process has slept, and its processor time in milliseconds."""
    sleeps = re.findall(r"\nvoluntary_ctxt_switches:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())[0]
    return int(sleeps), 10 * sum(map(int, Path(f"/proc/{pid}/stat").read_text().split()[13:15]))


def test() -> None:
    with Lab(nodes=1) as lab:
        def change(verb: str, options: str, events: str) -> None:
            lines = "\n".join(f"address {verb} {address} dev eth0 {options}" for address in ADDRESSES)
            lab.sh("nodo1", "sh", "-c", 'echo "$0" | ip -batch -', lines)
            wait_for(events)

        def wait_for(events: str) -> None:
            wait_until(events, lambda: lab.sh("nodo1", "cat", "/tmp/events", check=False).split()[2::4] == events.split())

        lab.sh("nodo1", "env", "OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=load", f"HA_SBIN_DIR={BIN}/compat",
               "OCF_RESKEY_instance-A=addresses=" + ",".join(ADDRESSES), "OCF_RESKEY_notify-A-any=echo >>/tmp/events",
               f"{BIN}/../ocf/resource.d/relevo/tracker", "start")
        pid = lab.pid_of("nodo1", "tracker")
        wait_for("BACKUP")
        change("add", LIFETIME, "BACKUP MASTER")
        time.sleep(4)  # duplicate address detection causes further events
        sleeps, milliseconds = usage(pid)
        for _ in range(10):
            change("change", LIFETIME, "BACKUP MASTER")
        wakeups = usage(pid)[0] - sleeps
        print(f"     the start and the takeover used {milliseconds} ms of processor time")
        expect(wakeups < 5, f"10 renewals woke the tracker {wakeups} times")
        change("delete", "", "BACKUP MASTER BACKUP")


main(test)
