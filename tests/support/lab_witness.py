"""The witness of a lab with two nodes: MinIO behind the fault proxy, and an observer that detects two holders."""
import contextlib
import json
import os
import random
import shutil
import signal
import subprocess
import threading
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

from labkit import Lab, wait_until
from skips import exit_if_part_skipped, skip_part
from witness_proxy import FaultProxy, Faults
from witness_servers import REGION, SEARCH_PATH, Minio, lab_network

CREDENTIALS = "/etc/relevo/witness.credentials"
REPAIR_INTERVAL, LATE_CLAIM_WAIT = 10, 30  # seconds
ADDRESSES = ("172.31.0.11", "172.31.0.12")
STORE_NAME = "store.test"
NAME_SERVERS = ("172.31.0.53", "172.31.0.54")
Backup = dict[str, bytes]


def need_witness(by_name: bool = False) -> None:
    if by_name and not shutil.which("dnsmasq", path=SEARCH_PATH):
        skip_part("the program dnsmasq is missing (apt-get install dnsmasq-base)")
        exit_if_part_skipped()
    if not Minio.is_installed():
        exit_if_part_skipped()


def draw_faults(kind: str, rng: random.Random) -> Faults:
    return {"down": Faults(down=True),
            "hung": Faults(hang=True),
            "slow": Faults(jitter=rng.choice([0.2, 0.7, 2])),
            "lossy": Faults(drop_requests=0.3, drop_replies=0.3, drop_silently=rng.random() < 0.5, duplicate=0.3, duplicate_delay=rng.uniform(0, 2)),
            "duplicating": Faults(duplicate=1),
            "skewed": Faults(clock_offset=rng.choice([-3600, 3600])),
            "unconditional": Faults(strip_condition=True)}[kind]


class LabWitness:
    """A context manager. Enter it while the lab runs."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.double_holds = 0
        self.name_servers: list[subprocess.Popen[bytes]] = []

    def __enter__(self) -> "LabWitness":
        with contextlib.ExitStack() as cleanup:
            self.store = cleanup.enter_context(Minio(lab_network(self.lab.name)))
            self.proxy = cleanup.enter_context(FaultProxy(self.store))
            stopped = threading.Event()
            threading.Thread(target=self.observe, args=(stopped,), daemon=True).start()
            cleanup.callback(stopped.set)
            self.cleanup = cleanup.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self.cleanup.close()

    def path(self, node: str, name: str) -> Path:
        machine = json.loads(Path(f"/run/relevo-lab/{self.lab.name}/{node}.machine").read_bytes())
        return Path(f"/proc/{machine['init']}/root{name}")

    def start_name_servers(self) -> None:
        """Runs two name servers beside the store. The nodes use them with the resolver's default timeouts."""
        network = self.store.network
        in_namespace = ["ip", "netns", "exec", str(network.namespace)]
        for address in NAME_SERVERS:
            subprocess.run([*in_namespace, "ip", "address", "add", f"{address}/32", "dev", "lo"], check=True)
            server = subprocess.Popen([*in_namespace, str(shutil.which("dnsmasq", path=SEARCH_PATH)), "--keep-in-foreground", "--conf-file=/dev/null",
                                       "--pid-file=", "--no-resolv", "--no-hosts", "--bind-interfaces", f"--listen-address={address}",
                                       "--local=/#/", f"--host-record={STORE_NAME},{network.address}"])
            self.cleanup.callback(server.wait)
            self.cleanup.callback(server.kill)
            self.name_servers.append(server)
        for node in self.lab.nodes():
            for address in NAME_SERVERS:
                self.path(node, "/etc/resolv.conf").write_text(f"nameserver {address}\n")
                wait_until(f"{address} answers {node}", partial(self.lab.sh, node, "getent", "hosts", STORE_NAME, check=False))
            self.path(node, "/etc/resolv.conf").write_text("".join(f"nameserver {address}\n" for address in NAME_SERVERS))

    @contextlib.contextmanager
    def without_first_name_server(self) -> Iterator[None]:
        """The server is paused, so that a query gets neither an answer nor a refusal."""
        self.name_servers[0].send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.name_servers[0].send_signal(signal.SIGCONT)

    def add(self, check_interval: int, late_claim: bool = True, by_name: bool = False) -> None:
        """Edits cluster.conf, because `relevo quorum witness add` tests the store for more than 10 s."""
        url = self.proxy.url
        if by_name:
            self.start_name_servers()
            url = url.replace(self.store.network.address, STORE_NAME)
        for node in self.lab.nodes():
            self.path(node, CREDENTIALS).touch(0o600)
            self.path(node, CREDENTIALS).write_text(self.store.credentials())
        device = ["device {", "model: witness", "witness {", "type: s3", f"location: {url}", f"region: {REGION}", "id: lab",
                  f"late_claim: {'yes' if late_claim else 'no'}", f"check_interval: {check_interval * 1000}", "}", "}"]
        file = self.path("nodo1", "/etc/relevo/cluster.conf")
        file.write_text(file.read_text().replace("two_node: 1", "\n".join(device)))
        self.lab.sh("nodo1", "relevo", "membership", "reload")
        self.wait_until_ready()

    def report(self, node: str) -> dict[str, Any]:
        """Returns nothing while the membership daemon does not answer."""
        status = json.loads(self.lab.sh(node, "relevo", "membership", "status", "--json", check=False) or "{}")
        return dict(status.get("quorum", {}).get("witness", {}))

    def wait_for_state(self, node: str, state: str) -> None:
        try:
            wait_until(f"the witness is {state} on {node}", lambda: self.report(node).get("state") == state, 60, 0.2)
        except AssertionError as error:
            raise AssertionError(f"{error}: {self.report(node)}") from None

    def wait_until_ready(self) -> None:
        for node in self.lab.nodes():
            self.wait_for_state(node, "ready")

    def check(self) -> None:
        """Runs a cycle, which may fail."""
        self.lab.sh("nodo1", "relevo", "quorum", "witness", "status", check=False)

    def holds(self, node: str) -> bool:
        try:
            return os.path.exists(self.path(node, "/run/relevo/witness-vote"))
        except (OSError, ValueError):  # the host is off or booting
            return False

    def holders(self) -> list[str]:
        return list(filter(self.holds, self.lab.nodes()))

    def observe(self, stopped: threading.Event) -> None:
        while not stopped.wait(0.05):
            # The third test excludes a handover between the first two.
            self.double_holds += self.holds("nodo1") and self.holds("nodo2") and self.holds("nodo1")

    def take_double_holds(self) -> int:
        """Returns how many samples since the last call have found the vote on both nodes."""
        count, self.double_holds = self.double_holds, 0
        return count

    @contextlib.contextmanager
    def faulty(self, kind: str, rng: random.Random | None = None) -> Iterator[None]:
        """Applies a fault of draw_faults() to both nodes. Each node gets its own random values."""
        with contextlib.ExitStack() as faults:
            for address in ADDRESSES:
                faults.enter_context(self.proxy.faulty(draw_faults(kind, rng or random.Random(0)), address))
            yield

    def backup(self) -> Backup:
        return self.store.snapshot()

    def old_backup(self) -> Backup:
        """Returns the store as it was before the newest open record. The witness must be ready, so that both nodes have that record."""
        newest = next(one for one in reversed(self.proxy.exchanges) if one.status == 200 and b" open " in one.body)
        *_, log, number = newest.path.split("/")
        return {name: record for name, record in self.backup().items() if not name.startswith(log) or name < f"{log}/{number}"}

    def restore(self, backup: Backup) -> None:
        with self.proxy.paused():
            self.store.restore(backup)
