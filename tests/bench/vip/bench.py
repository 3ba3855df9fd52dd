"""An address that two servers share: ours beside keepalived, made of the same files, each in a lab of two hosts and a client.

The gap is the longest time without an answer that the client sees, asking every 5 ms. keepalived runs with advert_int 0.1, ten times its default;
RELEVO_BENCH_ADVERT=1 is that default. What an idle server costs is counted of all its processes, with the checks that they run.
"""
import json
import os
import re
import shutil
import subprocess
import sys
import time

from support.figures import Series
from support.footprint import host_processes, resident_mib

SUPPORT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../support")
ADDRESS = "172.31.0.20"
TURNS = int(os.environ.get("RELEVO_BENCH_TURNS", "5"))
IDLE_SECONDS = 60
ADVERT = os.environ.get("RELEVO_BENCH_ADVERT", "0.1")
GAPS = ("power_loss", "stop", "check")
NAMES = [f"vip.gap.{gap}" for gap in GAPS] + ["vip.memory", "vip.memory.failover", "vip.cpu.idle", "vip.wakeups.idle"]
UNITS = {"vip.memory": "MiB", "vip.memory.failover": "MiB", "vip.cpu.idle": "%", "vip.wakeups.idle": "1/s"}
CONF = """global_defs {{
  vrrp_version 3
  script_user root
}}
vrrp_script alive {{
  script "/usr/bin/test ! -e /tmp/failed"
  interval 1
}}
vrrp_instance SHARED {{
  state BACKUP
  interface eth0
  virtual_router_id 21
  priority {priority}
  advert_int {advert}
  virtual_ipaddress {{
    {address}/16
  }}
  track_script {{
    alive
  }}
}}
"""


class Keepalived:
    """Started and ended as its service does it."""
    programs = failover_programs = ("keepalived",)

    def start_all(self, lab):
        for node in lab.nodes():
            self.start(lab, node)

    def start(self, lab, node):
        lab.sh(node, "/usr/sbin/keepalived", "-f", "/etc/shared.conf")

    def stop(self, lab, node):
        lab.sh(node, "sh", "-c", "kill $(cat /run/keepalived.pid /run/keepalived/keepalived.pid 2>/dev/null | head -n 1)")


class Ours:
    # A failover needs neither relevo-hostd nor the supervisor, which systemd replaces.
    failover_programs = ("relevo-membershipd", "relevo-resmgrd", "tracker", "IPaddr2")
    programs = (*failover_programs, "relevo-hostd", "relevo")

    def start_all(self, lab):
        files = [f"{node}=/tmp/{node}.conf" for node in lab.nodes()]
        for node in lab.nodes():
            lab.sh("nodo1", "cp", f"/etc/{node}.conf", f"/tmp/{node}.conf")
        lab.sh("nodo1", "relevo", "import", "keepalived", *files)

    def start(self, lab, node):
        lab.sh(node, "relevo", "cluster", "start", check=False)  # a host that gets power back has started it already

    def stop(self, lab, node):
        lab.sh(node, "relevo", "cluster", "stop")


def gap(lab, event):
    """Milliseconds without an answer around the event."""
    probe = subprocess.Popen([f"{os.environ['RELEVO_BIN']}/relevo", "lab", "exec", "--name", lab.name, "client", "--", "python3",
                              f"{SUPPORT}/probe.py", ADDRESS, "8"], stdout=subprocess.PIPE, text=True)
    time.sleep(1.5)
    event()
    return json.loads(probe.communicate(timeout=60)[0])["gap_ms"]


def processes(lab, node, programs):
    """Process ids of the node that belong to the product."""
    names = "|".join(programs)
    return lab.sh(node, "sh", "-c", f"ps -eo pid,args | grep -E '^ *[0-9]+ (/[^ ]*/)?({names})( |$)' | grep -v 'lab keeper' | awk '{{print $1}}'").split()


def spent(lab, node, programs):
    """Seconds of processor time, children that have ended included, and times that a thread went to sleep."""
    files = "/proc/$p/task/*/schedstat /proc/$p/stat /proc/$p/task/*/status"
    text = lab.sh(node, "sh", "-c", "for p in " + " ".join(processes(lab, node, programs)) + f"; do cat {files}; done")
    own = sum(int(ns) for ns in re.findall(r"^(\d+) \d+ \d+$", text, re.M)) / 1e9
    ended = sum(sum(map(int, rest.split()[13:15])) for rest in re.findall(r"^\d+ \(.*\) (.*)$", text, re.M))
    return own + ended / os.sysconf("SC_CLK_TCK"), sum(map(int, re.findall(r"^voluntary_ctxt_switches:\s+(\d+)", text, re.M)))


def measure_side(side, product, series):
    from labkit import Lab, wait_until
    with Lab(nodes=2, bare=side == "peer") as lab:
        for n, node in enumerate(lab.nodes()):
            text = CONF.format(priority=150 - 50 * n, address=ADDRESS, advert=ADVERT)
            for host, path in ((node, "/etc/shared.conf"), ("nodo1", f"/etc/{node}.conf")):
                lab.sh(host, "sh", "-c", f"cat > {path} <<'END'\n{text}END")
        product.start_all(lab)
        home = lambda: lab.wait_owner("nodo1", limit=60, address=ADDRESS)  # noqa: E731
        home()
        if "vip.memory" in series:
            series["vip.memory"].add(side, resident_mib(host_processes(lab, "nodo2", product.programs)))
        if "vip.memory.failover" in series:
            series["vip.memory.failover"].add(side, resident_mib(host_processes(lab, "nodo2", product.failover_programs)))
        if "vip.cpu.idle" in series or "vip.wakeups.idle" in series:
            before = spent(lab, "nodo2", product.programs)
            time.sleep(IDLE_SECONDS)
            seconds, sleeps = (now - then for now, then in zip(spent(lab, "nodo2", product.programs), before, strict=True))
            for name, value in (("vip.cpu.idle", seconds / IDLE_SECONDS * 100), ("vip.wakeups.idle", sleeps / IDLE_SECONDS)):
                if name in series:
                    series[name].add(side, value)
        for _ in range(TURNS):
            if "vip.gap.check" in series:
                series["vip.gap.check"].add(side, gap(lab, lambda: lab.sh("nodo1", "touch", "/tmp/failed")))
                lab.sh("nodo1", "rm", "/tmp/failed")
                home()
            if "vip.gap.stop" in series:
                series["vip.gap.stop"].add(side, gap(lab, lambda: product.stop(lab, "nodo1")))
                product.start(lab, "nodo1")
                home()
            if "vip.gap.power_loss" in series:
                series["vip.gap.power_loss"].add(side, gap(lab, lambda: lab.lab("power-off", "nodo1")))
                lab.lab("power-on", "nodo1")
                wait_until("the host", lambda: lab.sh("nodo1", "true", check=False) == "")
                product.start(lab, "nodo1")
                home()


def measure(build, names):
    """Prints a line for each of `names`. False when something could not be measured that should have been."""
    os.environ["RELEVO_BIN"] = os.path.abspath(f"{build}/bin")
    sys.path.insert(0, SUPPORT)
    series = {name: Series(name, UNITS.get(name, "ms"), more_is_better=False) for name in names}
    sides = {"ours": Ours()}
    if shutil.which("keepalived"):
        sides["peer"] = Keepalived()
    else:
        print("no peer: keepalived is not installed; make deps-peers installs what is needed", file=sys.stderr)
    well = True
    for side, product in sides.items():
        try:
            measure_side(side, product, series)
        except AssertionError as error:
            print(f"vip ({side}): {error}", file=sys.stderr)
            well = False
    for one in series.values():
        print(one.line(), flush=True)
    return well
