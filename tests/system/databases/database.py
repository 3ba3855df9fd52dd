"""A replicated database on lab nodes with fencing, and the faults that it must survive while a client writes."""
import contextlib
import subprocess
import threading
import time
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from labkit import RELEVO, VIP, Lab, expect, wait_until

LIMIT = 240  # seconds for any recovery, on a loaded machine


class Database:
    """A subclass describes one database and its agent. The resource is the promotable clone "db-clone"."""

    protocol = ""
    """The argument of row_writer.py."""
    files: dict[str, str] = {}
    """Maps a glob pattern of a needed file to its package."""
    promoted_max = 1

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.nodes: list[str] = lab.nodes()
        self.acknowledged: list[tuple[int, bool]] = []

    # What a subclass provides

    def create_data(self) -> None:
        """Prepares the nodes before the cluster exists."""

    def resources(self) -> str:
        """Returns the commands that add "db-clone" and its constraints with "vip" to the file cib.xml."""
        raise NotImplementedError

    def create_table(self) -> None:
        """Runs when the database is up for the first time."""

    def is_replicating(self, primary: str, replicas: int) -> bool:
        """Returns whether that many other nodes receive the writes and could take over."""
        raise NotImplementedError

    def rows(self, node: str) -> set[int]:
        raise NotImplementedError

    def pid_file(self) -> str:
        raise NotImplementedError

    def move_primary(self, primary: str, target: str) -> None:
        self.shell(target, f"pcs resource move db-clone {target} --promoted --wait={LIMIT}")

    def repair(self, node: str) -> None:
        """Does what the agent's guide asks of an administrator before a failed primary rejoins."""

    def after_kill(self, node: str) -> None:
        """Runs when the cluster has noticed that the primary's processes are dead."""

    def after_cluster_stop(self) -> None:
        """Runs while the cluster is stopped on all nodes."""

    # Commands and state

    def shell(self, node: str, script: str, check: bool = True) -> str:
        return str(self.lab.sh(node, "bash", "-ec", f"cd /tmp; {script}", check=check, timeout=LIMIT + 30)).strip()

    def on_each(self, nodes: list[str], script: str) -> None:
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: self.shell(node, script), nodes))

    def status(self, node: str) -> ElementTree.Element:
        return ElementTree.fromstring(self.shell(node, "crm_mon -1 --output-as=xml", check=False) or "<none/>")

    def attribute_values(self, node: str, name: str) -> list[str]:
        return [element.get("value", "") for element in self.status(node).findall(f".//attribute[@name='{name}']")]

    def primary(self) -> str:
        """Returns the node that has the virtual IP."""
        return str(self.lab.wait_one_owner(LIMIT))

    def others(self, node: str) -> list[str]:
        return [other for other in self.nodes if other != node]

    def wait_until_healthy(self, absent: int = 0) -> None:
        instances = len(self.nodes) - absent

        def is_healthy() -> bool:
            owners = self.lab.owners()
            if len(owners) != 1:
                return False
            roles = [element.get("role") for element in self.status(owners[0]).findall(".//resource[@id='db'][@failed='false']")]
            promoted = min(self.promoted_max, instances)
            return (roles.count("Promoted") == promoted and roles.count("Unpromoted") == instances - promoted
                    and self.is_replicating(owners[0], instances - 1))
        wait_until(f"{instances} instances run and replicate", is_healthy, LIMIT, 1)

    def check_rows(self, fault: str, absent: int = 0) -> None:
        self.wait_until_healthy(absent)
        count = len(self.acknowledged)
        wait_until("the client writes again", lambda: len(self.acknowledged) > count + 10, LIMIT)
        promised = {number for number, replicated in list(self.acknowledged) if replicated}
        lost = promised - self.rows(self.primary())
        expect(bool(promised) and not lost, f"after {fault}, {self.primary()} has all {len(promised)} acknowledged rows"
               + (f" (lost: {sorted(lost)})" if lost else ""))

    def fenced_nodes(self) -> list[str]:
        return [event.get("target", "") for event in self.status(self.primary()).iter("fence_event")]

    # The steps

    def set_up(self) -> None:
        self.create_data()
        self.on_each(self.nodes, "rm -f /etc/corosync/corosync.conf; echo hacluster:lab-only-1 | chpasswd")
        names = " ".join(self.nodes)
        self.shell("nodo1", f"""pcs host auth -u hacluster -p lab-only-1 {names}
            pcs cluster setup db {names} --start --wait={LIMIT}
            pcs stonith create power fence_relevo_lab pcmk_host_list={",".join(self.nodes)}
            pcs resource defaults update resource-stickiness=10
            pcs cluster cib cib.xml
            cp cib.xml old.xml
            pcs -f cib.xml resource create vip ocf:heartbeat:IPaddr2 ip={VIP} cidr_netmask=16
            {self.resources()}
            pcs cluster cib-push cib.xml diff-against=old.xml""")
        self.wait_until_healthy()
        self.create_table()

    def switchover(self) -> None:
        old = self.primary()
        self.shell("nodo1", "relevo export > cluster.yaml")
        self.move_primary(old, self.others(old)[0])
        self.check_rows("a switchover")
        expect(self.primary() != old, f"the clients have moved away from {old}")
        # Without --yes, the apply would also fail if it were to move the primary.
        self.shell("nodo1", """relevo apply cluster.yaml --check --prune
            sed -i 's/^defaults:/&\\n  operations: {record-pending: "true"}/' cluster.yaml; relevo apply cluster.yaml --prune --wait""")
        expect(self.primary() != old, "an export from before the switchover shows no drift, and an edit of it moves nothing")

    def kill(self) -> None:
        node = self.primary()
        self.shell(node, f"pid=$(head -n 1 {self.pid_file()}); kill -9 $pid $(pgrep -P $pid)")
        wait_until("the cluster notices the dead process", lambda: self.status(node).findall("failures/failure"), LIMIT, 1)
        self.after_kill(node)
        self.check_rows("a killed process")
        self.shell(node, "pcs resource cleanup")
        self.wait_until_healthy()

    def restart(self) -> None:
        expect(not self.fenced_nodes(), "no node has been fenced")
        self.shell("nodo1", "pcs cluster stop --all")
        self.after_cluster_stop()
        self.shell("nodo1", "pcs cluster start --all")
        self.check_rows("a restart of the whole cluster")

    def power_loss(self, rejoins: bool = True) -> None:
        node = self.primary()
        self.lab.lab("power-off", node)
        self.check_rows("a power loss", absent=1)
        expect(self.fenced_nodes() == [node], f"only {node} has been fenced")
        if not rejoins:
            return
        self.lab.lab("power-on", node, check=False)  # fencing may have powered it on already
        self.repair(node)
        self.shell(node, "pcs cluster start")
        self.check_rows(f"the return of {node}")
        written = self.rows(self.primary())
        wait_until(f"{node} has all rows", lambda: written <= self.rows(node), LIMIT, 1)

    @contextlib.contextmanager
    def client_writing(self) -> Iterator[None]:
        # The source is an argument because the checkout may be in a directory that the lab hosts do not share.
        source = (Path(__file__).parent / "row_writer.py").read_text()
        command = [RELEVO, "lab", "exec", "--name", self.lab.name, "client", "--", "python3", "-c", source,
                   self.protocol, VIP, str(len(self.nodes) - 1)]
        writer = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)

        def read_acknowledgements() -> None:
            for line in writer.stdout or []:
                self.acknowledged.append((int(line.split()[0]), line.split()[1] == "1"))

        threading.Thread(target=read_acknowledgements, daemon=True).start()
        try:
            yield
        finally:
            writer.terminate()

    def run(self, short: bool) -> None:
        started = time.monotonic()
        self.set_up()
        print(f"the database is up after {time.monotonic() - started:.0f} s", flush=True)
        with self.client_writing():
            self.check_rows("the first start")
            self.switchover()
            expect(not self.status(self.primary()).findall("failures/failure"), "no action has failed")
            if not short:
                self.kill()
                self.restart()
            self.power_loss(rejoins=not short)
