"""Hosts with a real systemd (tests/support/testhost): two with the installed programs on them, or a bed of bare ones."""
import atexit
import contextlib
import fcntl
import glob
import os
import shutil
import sys
import tempfile

from labkit import exit_on_signals, run, undisturbed

HERE = os.path.dirname(os.path.abspath(__file__))
HOST = os.path.join(HERE, "testhost")
NAMES = os.path.join(HERE, "../../packaging/systemd/compat")
BUILD = os.path.dirname(os.environ["RELEVO_BIN"])
# `cmake --install` and the package builds write into the build directory. Tests that run at the same time take turns.
INSTALL_LOCK = f"{BUILD}/install.lock"
# Nothing that the machine underneath has of a cluster is a new host's.
CLEAN = "rm -rf /etc/corosync /etc/relevo /var/lib/relevo /var/lib/relevo-hostd /var/log/relevo"
SOURCE = os.path.abspath(f"{HERE}/../..")
CCACHE = os.environ.get("CCACHE_DIR", os.path.expanduser("~/.cache/ccache"))
# Packages are made without what takes long and is looked at by nobody here: debug data, and the best compression.
QUICKLY = "DEB_BUILD_OPTIONS=noautodbgsym DPKG_DEB_COMPRESSOR_LEVEL=0"
PATH = "/usr/local/bin:/usr/local/lib/relevo/compat:/usr/sbin:/usr/bin:/sbin:/bin"


def need_systemd():
    if not os.path.exists("/lib/systemd/systemd") or not shutil.which("systemd-sysusers"):
        print("skipped: there is no systemd on this machine")
        sys.exit(77)


def todays_package():
    """What `make deb` makes, unless the last one is still good."""
    parts = [*glob.glob(f"{BUILD}/bin/relevo*"), *glob.glob(f"{BUILD}/corosync/*"),
             *glob.glob(f"{SOURCE}/packaging/**", recursive=True)]
    with open(INSTALL_LOCK, "w", encoding="ascii") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        made = glob.glob(f"{BUILD}/deb/relevo_*.deb")
        if not made or os.path.getmtime(made[0]) < max(map(os.path.getmtime, parts)):
            # The programs are built already. A second ninja must not run while the first one builds the other tests.
            run("env", *QUICKLY.split(), "NINJA=true", "make", "deb", f"BUILD={os.path.relpath(BUILD, SOURCE)}", cwd=SOURCE, timeout=900)
    return glob.glob(f"{BUILD}/deb/relevo_*.deb")[0]


def sh(host, text, **more):
    return run(HOST, "exec", host, "env", "PATH=" + PATH, "sh", "-c", text, **more).stdout


def power_cycle(one, two, addresses):
    """Both lose power and boot again from their disks."""
    for host in (one, two):
        run(HOST, "off", host)
    for host in (one, two):
        run(HOST, "up", host)
    run(HOST, "link", one, two, *addresses)
    for host in (one, two):
        sh(host, "systemctl start multi-user.target")  # a test host's own boot ends before it


class Bed:
    """Bare hosts nodo1 (172.31.0.11), nodo2 ... in one network, and a client (172.31.0.1). Commands like those of a Lab.

    They see this checkout, with what is built in it.
    """

    def __init__(self, count):
        self.name, self.count, self.wanted = f"b{os.getpid()}", 0, count

    def __enter__(self):
        atexit.register(self.down)
        exit_on_signals()
        run(HOST, "switch", f"{self.name}-client", "172.31.0.1/16")
        for _ in range(self.wanted):
            self.add_host()
        return self

    def add_host(self):
        self.count += 1
        node = self.nodes()[-1]
        self.boot(node)
        self.sh(node, "sh", "-c", CLEAN)
        return node

    def __exit__(self, *_):
        self.down()

    def down(self):
        with undisturbed():
            atexit.unregister(self.down)
            for host in [*self.nodes(), "client"]:
                run(HOST, "down", f"{self.name}-{host}", check=False)

    def nodes(self):
        return [f"nodo{n}" for n in range(1, self.count + 1)]

    def boot(self, node, network_is_late=False):
        os.makedirs(CCACHE, exist_ok=True)  # what was compiled here need not be compiled there
        run(HOST, "up", f"{self.name}-{node}", env={**os.environ, "TESTHOST_SHOW": f"{SOURCE} {CCACHE}"})
        steps = [lambda: run(HOST, "plug", f"{self.name}-{node}", f"{self.name}-client", f"172.31.0.1{node[4:]}/16"),
                 lambda: self.sh(node, "systemctl", "start", "multi-user.target")]  # a test host's own boot ends before it
        for step in reversed(steps) if network_is_late else steps:
            step()

    def power_off(self, node):
        run(HOST, "off", f"{self.name}-{node}")

    def sh(self, node, *words, check=True, **more):
        """What a command says on that host, or on the client."""
        if node == "client":
            return run("ip", "netns", "exec", f"{self.name}-client", *words, check=check, **more).stdout
        path = "PATH=/usr/lib/relevo/compat:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
        return run(HOST, "exec", f"{self.name}-{node}", "env", path, "HOME=/root", f"CCACHE_DIR={CCACHE}", *words, check=check, **more).stdout

    def status(self):
        """The first process of each host, where `Truth` looks for it."""
        def pid(node):
            with contextlib.suppress(OSError), open(f"/run/testhost/{self.name}-{node}.pid", encoding="ascii") as file:
                return int(file.read())
        return {"nodes": [{"name": node, "pid": pid(node)} for node in self.nodes()]}


@contextlib.contextmanager
def two_hosts(one, two, addresses, known_names=False):
    """As after `make install`; `addresses` with their prefix length, on eth0. `known_names`: with the units of relevo-compat."""
    with tempfile.TemporaryDirectory() as folder:
        os.chmod(folder, 0o755)  # it becomes the hosts' root
        run("flock", INSTALL_LOCK, "cmake", "--install", BUILD, "--prefix", "/usr/local", "--strip",
            env={**os.environ, "DESTDIR": folder}, timeout=900)
        if known_names:
            shutil.copytree(NAMES, f"{folder}/usr/local/lib/systemd/system", dirs_exist_ok=True)
        try:
            for host in (one, two):
                run(HOST, "up", host, folder)
                sh(host, f"{CLEAN}; systemd-sysusers /usr/local/lib/sysusers.d/relevo*.conf; systemctl daemon-reload")
            run(HOST, "link", one, two, *addresses)
            yield
        finally:
            for host in (one, two):
                run(HOST, "down", host, check=False)
