"""A live cluster of Debian's Corosync and Pacemaker on a bed of hosts, and `relevo migrate` typed there."""
import contextlib
import json
import os
import subprocess
import sys

import testhosts
from installed import WORKER
from labkit import expect, run, wait_until
from testhosts import BUILD, HOST, INSTALL_LOCK, Bed, need_systemd

SUPPORT = os.path.dirname(os.path.abspath(testhosts.__file__))
VIP = "172.31.0.100"
OLD, NEW = "corosync pacemaker", "relevo-membershipd relevo-resmgrd"
RESOURCES = f"""<resources>
  <primitive id="VIP" class="ocf" provider="heartbeat" type="IPaddr2">
    <instance_attributes id="VIP-params"><nvpair id="VIP-ip" name="ip" value="{VIP}"/><nvpair id="VIP-mask" name="cidr_netmask" value="16"/></instance_attributes>
    <operations><op id="VIP-monitor" name="monitor" interval="2s"/></operations>
  </primitive>
  <primitive id="worker" class="ocf" provider="test" type="worker"><operations><op id="worker-monitor" name="monitor" interval="2s"/></operations></primitive>
  <clone id="all"><primitive id="dummy" class="ocf" provider="heartbeat" type="Dummy"><operations><op id="dummy-monitor" name="monitor" interval="5s"/></operations></primitive></clone>
</resources>"""


def need_peers():
    need_systemd()
    for path in ("/usr/sbin/corosync", "/usr/sbin/pacemakerd", "/usr/sbin/cibadmin", "/usr/lib/ocf/resource.d/heartbeat/IPaddr2"):
        if not os.path.exists(path):
            print(f"skipped: {path} is missing ('make deps-peers' installs Corosync and Pacemaker)")
            sys.exit(77)


class OldCluster(Bed):
    """Relevo is installed beside it. The commands in PATH are Pacemaker's."""

    def script(self, node, text, **more):
        return self.sh(node, "sh", "-c", text, **more)

    def start(self):
        nodes = "".join(f"  node {{\n    ring0_addr: 172.31.0.1{n}\n    name: nodo{n}\n    nodeid: {n}\n  }}\n" for n in range(1, self.count + 1))
        ring = ("totem {\n  version: 2\n  cluster_name: old\n  transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n}\n"
                f"nodelist {{\n{nodes}}}\nquorum {{\n  provider: corosync_votequorum\n  two_node: {int(self.count == 2)}\n}}\nlogging {{\n  to_syslog: yes\n}}\n")
        key = os.urandom(128).hex()
        for node in self.nodes():
            self.script(node, f"flock {INSTALL_LOCK} cmake --install {BUILD} --prefix /usr/local --strip > /dev/null; systemctl daemon-reload",
                        timeout=900)
            self.script(node, "mkdir -p /etc/corosync /var/log/corosync /usr/lib/ocf/resource.d/test; cat > /etc/corosync/corosync.conf", input=ring)
            self.script(node, "cat > /usr/lib/ocf/resource.d/test/worker; chmod 755 /usr/lib/ocf/resource.d/test/worker", input=WORKER)
            self.script(node, f"umask 077; printf %s {key} > /etc/corosync/authkey; rm -rf /var/lib/pacemaker/cib/*")
            self.script(node, f"systemctl enable {OLD}; systemctl start {OLD}")
        wait_until("Pacemaker has all nodes", lambda: self.script("nodo1", "crm_node -p", check=False).split() == self.nodes(), 90)
        self.script("nodo1", "cibadmin --replace --scope resources --xml-pipe", input=RESOURCES)

    def let_run(self):
        self.script("nodo1", "crm_attribute --name stonith-enabled --update false")
        wait_until("everything runs", lambda: self.owner() and self.home_of_worker(), 90)
        self.script("nodo1", "crm_resource --wait")

    def type(self, node, words):
        """`relevo migrate ...` as a person types it there; goes on by itself."""
        return subprocess.Popen([HOST, "exec", f"{self.name}-{node}", "env", "PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "relevo", "migrate", *words.split()],
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def interrupt(self, node):
        """Ctrl-C, for what was typed there."""
        self.script(node, "kill -INT $(pidof relevo)")

    def on_all(self, words, nodes=None):
        """The same on all of them at once."""
        typed = {node: self.type(node, words) for node in nodes or self.nodes()}
        for node, one in typed.items():
            finish(node, one, words)

    def owner(self):
        return next((node for node in self.nodes() if VIP in self.script(node, "ip -o -4 addr show dev eth0", check=False)), None)

    def home_of_worker(self):
        return next((node for node in self.nodes() if self.script(node, "cat /run/worker.pid", check=False).strip()), None)

    def states(self, units, nodes=None):
        return {state for node in nodes or self.nodes() for state in self.script(node, f"systemctl is-active {units}", check=False).split()}

    @contextlib.contextmanager
    def pinged(self):
        """A ping from the client every 5 ms all the while, of which each must be answered."""
        with subprocess.Popen(["ip", "netns", "exec", f"{self.name}-client", "python3", f"{SUPPORT}/probe.py", VIP, "1000"],
                              stdout=subprocess.PIPE, text=True) as probe:
            try:
                yield
            finally:
                probe.terminate()
            seen = json.loads(probe.communicate(timeout=10)[0])
        expect(seen["answered"] >= seen["sent"] - 1 > 100, f"every ping through {VIP} was answered, but perhaps the last, which was on its way: {seen}")


def finish(node, typed, words, code=0):
    """What it said in the end."""
    said = typed.communicate(timeout=400)[0]
    print(f"--- {node}: relevo migrate {words}\n{said}", flush=True)
    expect(typed.returncode == code, f"'relevo migrate {words}' on {node} ends with {typed.returncode}")
    return said


def read_until(typed, text):
    """Reads what it says up to a line with this text."""
    for line in typed.stdout:
        if text in line:
            return
    raise AssertionError(f"it never said: {text}")
