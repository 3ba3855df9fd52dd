"""Two of three nodes have a disk that is slower than the patience of the others, and the third is started anew, which makes all
write a ring number: nobody takes anybody for dead, and the third comes back. usage: slow_disk.py BUILD_DIR"""
import os
import signal
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "support"))
from netkit import Node, Program, cluster_conf, main, must, waiter  # noqa: E402

ADDRESSES = {n: [f"10.77.0.{n}"] for n in (1, 2, 3)}
KEY = os.urandom(64)
PRELOAD = f"{os.path.abspath(sys.argv[1])}/tests/libslow_sync.so"
SYNC_MS = 700  # link_timeout is 400
wait_for = waiter(30)


class SlowNode(Node):
    def options(self):
        slow = self.number != 3
        return ["env", f"LD_PRELOAD={PRELOAD}", f"SLOW_SYNC_MS={SYNC_MS if slow else 0}", *super().options()]


def story(net):
    net.switch("br0")
    for n, (address,) in ADDRESSES.items():
        net.host(f"n{n}")
        net.plug(f"n{n}", "eth0", "br0", f"{address}/24")
    nodes = [SlowNode(net, n, cluster_conf(ADDRESSES, "transport: knet"), KEY) for n in ADDRESSES]
    for node in nodes:
        node.start()
    probes = [Program(n) for n in nodes]
    wait_for("slow disks keep no ring from forming", lambda: all(p.members() == "1,2,3" for p in probes))
    time.sleep(2 * SYNC_MS / 1000)  # the next numbers are reserved meanwhile
    nodes[2].end(signal.SIGKILL)
    wait_for("the third dies", lambda: all(p.members() == "1,2" for p in probes[:2]))
    seen = [len(p.lines) for p in probes[:2]]
    os.unlink(f"{nodes[2].root}/run/relevo/ringid_3.used")  # as after a reboot
    nodes[2].start()
    wait_for("it comes back", lambda: all(p.members() == "1,2,3" for p in probes[:2]))
    for probe, start in zip(probes, seen):
        rings = [line.rpartition(" members ")[2] for line in probe.lines[start:] if line.startswith("regular ")]
        must(rings and all("1,2" in ring for ring in rings), "the two with slow disks stayed together", f"({rings})")


main(story, "sd")
