"""Earlier releases of Relevo, and hosts on which programs are installed and replaced, as copied files or as packages.

Only the newest release can run in one cluster with this build, but the stored state of every release must open.
RELEVO_RELEASE names the release under test; the default is the newest. Its programs and the state of three of its nodes are in
../shared/release/NAME, or below the directory that RELEVO_RELEASES names.
"""
import glob
import os
import re
import shutil
import tempfile

from labkit import BIN, Lab, run, wait_until
from skips import need_shared, skip
from testhosts import Bed

HERE = os.path.dirname(os.path.abspath(__file__))
LEVELS = {"6fc7e33": 0, "00b17e40": 1, "d7ada0de": 1, "698a7f79": 1, "457020f4": 1}  # the membership protocol level of each, oldest first
RELEASE = os.environ.get("RELEVO_RELEASE", list(LEVELS)[-1])
PLACE = "/var/opt/relevo"  # the one tree of a lab's host that is its own and survives a power cycle
PROGRAMS = ("relevo", "relevo-membershipd", "relevo-resmgrd", "relevo-arbiter")
CONF = """totem {{
    version: 2
    cluster_name: cluster1
    transport: udp
}}
nodelist {{
{nodes}}}
quorum {{
    provider: corosync_votequorum
}}
logging {{
    to_logfile: yes
    logfile: /var/log/relevo/cluster.log
    to_syslog: no
    timestamp: on
}}
"""
NODE = "    node {{\n        ring0_addr: 172.31.0.{host}\n        name: nodo{n}.example.com\n        nodeid: {n}\n    }}\n"


def former_release(name: str = RELEASE) -> str:
    """Returns the directory with the archives of a release."""
    if place := os.environ.get("RELEVO_RELEASES"):
        return os.path.abspath(f"{place}/{name}")
    return str(need_shared(f"release/{name}"))


def has_lower_level():
    """Returns whether the release under test speaks a lower membership protocol level than this build."""
    with open(f"{HERE}/../../../membership/stack/level.hpp", encoding="utf-8") as file:
        return LEVELS[RELEASE] < int(re.search(r"own_level\D*(\d+)", file.read())[1])


def today():
    """The folder that holds what was built now: bin and ocf."""
    return os.path.dirname(BIN)


class Programs:
    """A release unpacked where hosts of a lab can see it. A test that needs a release without some feature names that release."""

    def __init__(self, name: str = RELEASE) -> None:
        self.name = name

    def __enter__(self):
        folder = former_release(self.name)
        self.top = tempfile.mkdtemp(prefix="former-", dir=f"{today()}/tests")
        run("tar", "xJf", f"{folder}/programs.tar.xz", "-C", self.top)
        os.chmod(self.top, 0o755)  # relevo-hostd reads the agents without root privileges
        libraries = run("ldd", *(f"{self.top}/bin/{program}" for program in PROGRAMS), check=False).stdout
        if missing := sorted(set(re.findall(r"(\S+) => not found", libraries))):
            self.__exit__()
            skip(f"release {self.name} was built on Debian 12 and needs {', '.join(missing)}")
        return self

    def __exit__(self, *_):
        shutil.rmtree(self.top, ignore_errors=True)


def switch_programs(lab: Lab, node: str, tree: str) -> None:
    """Gives one host of a lab with systemd the programs and agents of a release, or those of today() again."""
    for part in (f"{today()}/bin", f"{today()}/ocf"):
        lab.sh(node, *(("umount", "--lazy") if tree == today() else ("mount", "--bind", f"{tree}/{os.path.basename(part)}")), part)
    lab.sh(node, "systemctl", "restart", "relevo-hostd-helper", "relevo-hostd")


class Configured:
    """What hosts of both kinds share: one configuration and key for all, and a first cluster of the former release."""

    def configure(self):
        nodes = "".join(NODE.format(n=n, host=10 + n) for n in range(1, self.count + 1))
        key = os.urandom(32).hex() * 4
        for node in self.nodes():
            self.sh(node, "sh", "-ec", f"""
                mkdir -p /etc/relevo; umask 077
                printf %s {key} > /etc/relevo/authkey; chmod 400 /etc/relevo/authkey
                cat > /etc/relevo/cluster.conf <<'END'\n{CONF.format(nodes=nodes)}END""")

    def begin(self, release, addresses, services):
        """All run `release` and these addresses and services; whoever starts a cluster by it waits for the others."""
        for node in self.nodes():
            self.install(node, release)
        self.configure()
        for node in self.nodes():
            self.start(node, wait=False)
        wait_until("a cluster of the former release", lambda: "partition with quorum" in self.sh("nodo1", "crm_mon", "-1", check=False))
        self.sh("nodo1", "pcs", "property", "set", "stonith-enabled=false")
        for name, address in addresses.items():
            self.sh("nodo1", "pcs", "resource", "create", name, "ocf:heartbeat:IPaddr2", f"ip={address}", "cidr_netmask=16", "op", "monitor", "interval=1s")
        for name in services:
            self.sh("nodo1", "pcs", "resource", "create", name, "ocf:heartbeat:Dummy")


class Hosts(Configured, Lab):
    """A lab whose hosts have their own programs; commands on a host are those that are installed there."""

    def __init__(self, nodes=3, links=1):
        super().__init__(nodes=nodes, links=links, bare=True)

    def sh(self, node, *words, **more):
        path = f"{PLACE}/bin:{PLACE}/bin/compat:/usr/sbin:/usr/bin:/sbin:/bin"
        return super().sh(node, "env", f"PATH={path}", *words, **more)

    def install(self, node, tree):
        """Each file is replaced whole, by renaming: daemons that run keep what they were started from."""
        super().sh(node, "sh", "-ec", f"""
            mkdir -p {PLACE}/bin/compat
            for program in {' '.join(PROGRAMS)}; do
              cp {tree}/bin/$program {PLACE}/bin/$program.new && mv {PLACE}/bin/$program.new {PLACE}/bin/$program
            done
            cp -a --remove-destination {tree}/bin/compat/. {PLACE}/bin/compat/
            for agent in heartbeat/IPaddr2 heartbeat/Dummy pacemaker/Dummy relevo/tracker; do
              mkdir -p {PLACE}/ocf/resource.d/$(dirname $agent)
              cp {tree}/ocf/resource.d/$agent {PLACE}/ocf/new && mv {PLACE}/ocf/new {PLACE}/ocf/resource.d/$agent
            done""")

    def start(self, node, wait=True):
        self.sh(node, "relevo", "cluster", "start", *([] if wait else ["--no-wait"]))

    def stop(self, node):
        self.sh(node, "relevo", "cluster", "stop")


class InstalledHosts(Configured, Bed):
    """Hosts with a real systemd and packages. What lies on the machine underneath they see."""

    def install(self, node, package):
        self.sh(node, "dpkg", "-i", package)

    def start(self, node, wait=True):
        self.sh(node, "systemctl", "enable", "--now", "relevo-membershipd", "relevo-resmgrd")


def former_package() -> str:
    """Returns the Debian package of the release under test."""
    packages = glob.glob(f"{former_release()}/relevo_*_{run('dpkg', '--print-architecture').stdout.strip()}.deb")
    if not packages:
        skip(f"release {RELEASE} has no package for this architecture")
    return packages[0]
