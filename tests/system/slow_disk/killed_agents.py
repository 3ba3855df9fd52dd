"""A killed agent's child can survive in uninterruptible I/O. The resource must not start elsewhere before it is gone."""
import time

from cluster import daemons, enable_fencing, install_agent, pcs, runs_on, wait_idle, wait_online
from labkit import Lab, expect, main, need_disks, wait_until

WRITE_NAME = "uname -n | dd of=/dev/lab-disk1 bs=4096 conv=sync,notrunc oflag=direct 2>/dev/null"


def test() -> None:
    need_disks()
    with Lab(nodes=2, disks=1) as lab:
        wait_online(lab, 2)
        install_agent(lab, "/run/agents", WRITE_NAME)
        enable_fencing(lab)
        pcs(lab, "resource create writer ocf:test:Service op start timeout=2s op stop timeout=60s --disabled",
            "constraint location writer prefers nodo1.example.com=100")
        wait_idle(lab)
        before = daemons(lab, "nodo1")
        lab.lab("disk-hang", "nodo1", "1")
        try:
            pcs(lab, "resource enable writer")
            wait_until("the start times out", lambda: "Failed Resource Actions" in lab.sh("nodo2", "crm_mon", "-1"))
            time.sleep(3)
            expect(not runs_on(lab, "writer", "nodo2"), "the resource does not move while the write is blocked")
        finally:
            lab.lab("disk-repair", "nodo1", "1")
        wait_until("it moves after the write has ended", lambda: runs_on(lab, "writer", "nodo2"))
        block = lab.sh("nodo2", "dd", "if=/dev/lab-disk1", "bs=4096", "count=1", "iflag=direct")
        expect(block.startswith("nodo2"), "the new owner has written last")
        expect(daemons(lab, "nodo1") == before, "the first node was not fenced")


if __name__ == "__main__":
    main(test)
