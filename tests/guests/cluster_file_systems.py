"""Tests GFS2 on shared LVM, and OCFS2, in a cluster of two guests with Debian's unmodified dlm_controld and lvmlockd.

The commands of tutorial-gfs2.md create the cluster. Both nodes append numbered lines to one file during all checks.
No acknowledged line may be lost, and fsck.gfs2 must find no error at the end. Run `make deb` first.
"""
import argparse
import time
from collections.abc import Callable
from pathlib import Path

import gfs2_faults as faults
import gfs2_operations as operations
from gfs2_cluster import DIRECTORY, Gfs2Cluster, follow_tutorial, progress
from image import CLUSTER_FILE_SYSTEMS, Image, need_guest_tools
from labkit import BIN, main
from shared_file import serial_port
from storage_cluster import two_guests

DISK_SIZE = 256 << 20
# For this many seconds after a node has joined, DLM requests no fence. The checks of the group `faults` wait for this time,
# so that DLM's request is pending during the fence. The endurance run does not wait, so DLM may ask after the fence.
POST_JOIN_DELAY = 30
# dlm_service and sbd change the configuration permanently, so they come last.
CHECKS: dict[str, list[Callable[[Gfs2Cluster], None]]] = {
    "faults": [faults.power_loss, faults.hang, faults.partition, faults.failed_fence_device, faults.killed_dlm_controld,
               faults.killed_membership_daemon],
    "operations": [operations.doctor, operations.short_pause, operations.standby, operations.cluster_stop, operations.stop_of_all_nodes,
                   operations.reboot, operations.membership_restart],
    "variants": [operations.ocfs2, operations.dlm_service, faults.sbd],
}


def hardware(work: Path) -> list[str]:
    return [*serial_port(work), "-device", "i6300esb"]


def test() -> None:
    names = ["endurance", *CHECKS, *(check.__name__ for checks in CHECKS.values() for check in checks)]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--token", type=int, metavar="MS", help="set the token timeout instead of using the default timers")
    parser.add_argument("--cycles", type=int, default=20, metavar="N", help="inject this many faults in the endurance run (default: 20)")
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="CHECK",
                        help="run only these checks or groups of checks: " + " ".join(names))
    options = parser.parse_args()
    need_guest_tools()
    with two_guests(Image(Path(BIN).resolve().parent, CLUSTER_FILE_SYSTEMS), DISK_SIZE, hardware) as cluster:
        progress("the guests have booted")
        follow_tutorial(cluster, options.token)
        gfs2 = Gfs2Cluster(cluster)
        gfs2.write_to(DIRECTORY)
        gfs2.expect_healthy()
        if "endurance" in options.only:
            faults.endurance(gfs2, options.cycles)
        for group, checks in CHECKS.items():
            for check in checks:
                if {group, check.__name__} & set(options.only):
                    progress(f"---- {check.__name__}")
                    time.sleep(POST_JOIN_DELAY if group == "faults" else 0)
                    check(gfs2)
                    gfs2.expect_healthy()
        gfs2.expect_clean_file_system()


if __name__ == "__main__":
    main(test)
