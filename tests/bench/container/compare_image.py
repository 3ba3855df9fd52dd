"""Takes the measurements of bench.py. Three nodes share one address, with preferences and an HTTPS check.

usage: compare_image.py docker NAME...
"""
import os
import random
import re
import sys
import tarfile
import time
from pathlib import Path

sys.path += [str(Path(__file__).resolve().parents[2] / directory) for directory in ("bench", "system/run")]

from containers import PROGRAM
from image_hosts import API_SERVER, start_container, time_takeover
from labkit import VIP, Lab, run
from skips import SOURCE
from support.figures import Series
from support.footprint import host_processes, resident_mib
from systemd_lab import shell, write_file

TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
FIGURES = {name: Series(f"container.{name}", unit, more_is_better=False) for name, unit in (
    ("failed_check", "ms"), ("kill", "ms"), ("kill_overlap", "ms"), ("power_loss", "ms"), ("memory", "MiB"), ("size", "MiB"))}
UNITS = "relevo-membershipd relevo-resmgrd"
KEEPALIVED_CONF = f"""vrrp_script API {{
  script "/usr/bin/curl --silent --fail --insecure --noproxy 127.0.0.1 https://127.0.0.1:6443/livez"
}}
vrrp_instance SHARED {{
  interface eth0
  virtual_router_id 21
  virtual_ipaddress {{
    {VIP}/16
  }}
  track_script {{
    API
  }}
}}
"""


def measure_faults(lab: Lab, side: str, relevo: str, kill: str, start: str) -> None:
    for _ in range(TURNS):
        for fault, cause, repair in (("failed_check", "systemctl stop api", API_SERVER), ("kill", kill, start), ("power_loss", "", f"{API_SERVER}; {start}")):
            # The fault must not always come at the same point between two checks.
            takeover, overlap = time_takeover(lab, relevo, lambda: shell(lab, "nodo1", cause) if cause else lab.lab("power-off", "nodo1"),
                                              2 * random.random())
            FIGURES[fault].add(side, 1000 * takeover)
            if fault == "kill":
                FIGURES["kill_overlap"].add(side, 1000 * overlap)
            if fault == "power_loss":
                lab.lab("power-on", "nodo1")
            shell(lab, "nodo1", repair)


def measure_image() -> None:
    with tarfile.open(next(SOURCE.glob("build/dist/*-image-amd64.tgz"))) as archive:
        FIGURES["size"].add("ours", sum(member.size for member in archive) / 2**20)
    with Lab(nodes=3, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            start_container(lab, node, SOURCE / "build/dist")
        lab.wait_owner("nodo1")
        time.sleep(10)
        programs = ("relevo", "relevo-membershipd", "relevo-resmgrd", "relevo-metrics", "IPaddr2", "tracker")
        FIGURES["memory"].add("ours", resident_mib(host_processes(lab, "nodo1", programs)))
        measure_faults(lab, "ours", f"{PROGRAM} exec relevo relevo", f"{PROGRAM} kill relevo", f"systemctl start dbus docker; {PROGRAM} start relevo")


def measure_units() -> None:
    with Lab(nodes=3, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            shell(lab, node, API_SERVER)
        shell(lab, "nodo1", f"relevo vip add {VIP}")
        for node in lab.nodes()[1:]:
            shell(lab, node, lab.sh("nodo1", "relevo", "vip", "invite").splitlines()[-1])
        shell(lab, "nodo1", f"relevo vip remove {VIP}; relevo vip add {VIP} --prefer nodo1,nodo2 --check 'https :6443/livez'")
        # Docker does not restart a killed container, so systemd must not restart the daemons.
        for unit in UNITS.split():
            write_file(lab, "nodo1", f"/etc/systemd/system/{unit}.service.d/bench.conf", "[Service]\nRestart=no\n")
        shell(lab, "nodo1", "systemctl daemon-reload")
        measure_faults(lab, "peer", "relevo", f"systemctl kill --signal=KILL {UNITS}", f"systemctl start {UNITS}")


def measure_keepalived() -> None:
    """The size is that of the same kind of image: the daemon, a shell, the program of the check, and their libraries."""
    programs = ["/usr/sbin/keepalived", "/bin/dash", "/usr/bin/curl"]
    files = {*programs, *re.findall(r"(/\S+) \(0x", run("ldd", *programs).stdout)}
    FIGURES["size"].add("peer", sum(map(os.path.getsize, files)) / 2**20)
    with Lab(nodes=3, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            write_file(lab, node, "/etc/shared.conf", KEEPALIVED_CONF)
            shell(lab, node, f"{API_SERVER}; systemd-run /usr/sbin/keepalived --dont-fork -f /etc/shared.conf")
        time.sleep(10)
        FIGURES["memory"].add("peer", resident_mib(host_processes(lab, lab.wait_one_owner(), ["keepalived"])))


if __name__ == "__main__":
    measure_units()
    measure_image()
    if os.path.exists("/usr/sbin/keepalived"):
        measure_keepalived()
    print(*(series.line() for series in FIGURES.values() if series.name in sys.argv[2:]), sep="\n")
