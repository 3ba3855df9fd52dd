"""The commands that set up, change and remove a witness, with real servers.

usage: witness_commands.py SCENARIO
"""
import contextlib
import itertools
import json
import re
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from dialogs import on_terminal
from labkit import RELEVO, VIP, Lab, Ownership, expect, main, run, wait_until
from skips import need_program
from witness_network import NameServer, connect_proxy
from witness_proxy import FaultProxy, Faults
from witness_servers import REGION, STORE_NAME, Apache, Azurite, Minio, Nginx, Reply, Server, lab_network

WITNESS = "relevo quorum witness"
ADD = f"{WITNESS} add"
CONFIG, CREDENTIALS = "/etc/corosync/corosync.conf", "/etc/relevo/witness.credentials"
NODES, NODO2 = ("nodo1", "nodo2"), "172.31.0.12"


class SetupOnlyProxy(FaultProxy):
    """Passes the tests of the setup, but no check of the membership daemons."""

    def answer(self, client: str, method: str, target: str, headers: dict[str, str], body: bytes) -> Reply | None:
        return super().answer(client, method, target, headers, body) if "/setup-test/" in target else None


class FlakyProxy(FaultProxy):
    """Fails every `period`th request of each node. Half of these requests take effect before they fail."""

    def __init__(self, store: Server, period: int) -> None:
        super().__init__(store)
        self.period = period
        self.failures: Iterator[Reply | None] = itertools.cycle([Reply(503, {}, b"<Code>SlowDown</Code>"), Reply(500, {}, b""), None])
        self._counts: dict[str, Iterator[int]] = {}

    def answer(self, client: str, method: str, target: str, headers: dict[str, str], body: bytes) -> Reply | None:
        count = next(self._counts.setdefault(client, itertools.count(1)))
        if count % self.period:
            return super().answer(client, method, target, headers, body)
        if self.period > 1 and count // self.period % 2:
            super().answer(client, method, target, headers, body)
        return next(self.failures)


class Pair:
    """Two nodes that share an address, as after the quick start."""

    def __init__(self, lab: Lab) -> None:
        self.lab, self.network = lab, lab_network(lab.name)
        self.secrets: set[str] = set()
        self.shell(f"relevo vip add {VIP}")
        self.join("nodo2")

    def join(self, node: str) -> None:
        self.shell(self.shell("relevo vip invite").splitlines()[-1], node=node)

    def shell(self, line: str, *texts: str, node: str = "nodo1", succeeds: bool = True, stdin: str = "") -> str:
        done = run(RELEVO, "lab", "exec", "--name", self.lab.name, node, "--", "sh", "-ec", line, check=False, timeout=400, input=stdin, errors="replace")
        output: str = done.stdout + done.stderr
        assert not any(secret in output for secret in self.secrets), f"the output of '{line}' has a credential"
        if texts or (done.returncode == 0) != succeeds:
            print(f"{node}$ {line}\n{output}", end="")
            expect((done.returncode == 0) == succeeds and all(text in output for text in texts), f"it {'succeeds' if succeeds else 'fails'} with {texts}")
        return output

    def write_key(self, text: str, path: str = "/etc/key") -> str:
        self.secrets.update(re.findall(r"(?:secret_access_key = |sig=)(\S+)", text))
        self.shell(f"cat > {path}", stdin=text)
        return path

    def s3(self, store: Server, url: str = "") -> str:
        """Copies the store's files to nodo1, and returns the arguments for it."""
        ca = f" --ca-file {self.write_key(store.ca_file.read_text(), '/etc/ca')}" if store.ca_file and not url else ""
        return f"s3 {url or store.url} --region {REGION} --key-file {self.write_key(store.credentials())}{ca}"

    def files(self, node: str) -> str:
        return self.shell("sha256sum /etc/relevo/witness* 2>/dev/null || true", node=node)

    def settings(self) -> list[str]:
        return [self.shell(f"grep -v config_version {CONFIG} | sort", node=node) + self.files(node) for node in NODES]

    def refuses(self, line: str, *texts: str) -> None:
        before = self.settings()
        self.shell(line, *texts, succeeds=False)
        expect(self.settings() == before, "nothing has changed")

    def wait_for(self, state: str, node: str = "nodo1") -> None:
        wait_until(f"the witness is {state} on {node}", lambda: json.loads(self.shell(f"{WITNESS} status --json", node=node))["state"] == state, 60, 0.5)

    def wait_for_status(self, text: str, node: str = "nodo1") -> str:
        """Returns the output of `relevo status`, once it contains the text."""
        def status() -> str:
            output = str(self.lab.sh(node, "relevo", "status", check=False))
            return output if text in output else ""
        return str(wait_until(f"the status says '{text}'", status, 60, 0.5))

    def witness_id(self) -> str:
        return self.shell(f"grep -w id: {CONFIG}")

    @contextlib.contextmanager
    def undisturbed(self) -> Iterator[None]:
        self.lab.wait_one_owner()
        with Ownership(self.lab) as ownership:
            yield
        expect(all(gained for _, _, gained in ownership.events) and not ownership.longest_overlap(), "the address has stayed on its node")

    def check_no_credential_is_stored(self) -> None:
        """shell() fails if its output has a credential."""
        self.shell("relevo report /tmp/report; tar xOf /tmp/report.tar.bz2; relevo history; pcs config")
        for node in NODES:
            self.shell("find /var/log /var/lib/relevo* /run/relevo* -type f -exec cat {} + || true", node=node)


@contextlib.contextmanager
def pair_and_proxy(nodes: int = 2, systemd: bool = False, watchdog: int = 0, tls: bool = True) -> Iterator[tuple[Pair, FaultProxy]]:
    with Lab(nodes, bare=True, systemd=systemd, watchdog=watchdog) as lab, Minio(lab_network(lab.name), tls) as store, FaultProxy(store) as proxy:
        yield Pair(lab), proxy


def refusals() -> None:
    with pair_and_proxy() as (pair, proxy):
        store = proxy.store
        add = f"{ADD} {pair.s3(store)}"
        pair.refuses(add.replace("/witness", "/missing"), "bucket")
        pair.refuses(add.replace(f":{store.port}", ":1"), "connect")
        pair.refuses(add.replace(REGION, "eu-west-9"), "region")
        pair.refuses(add.replace("--ca-file /etc/ca", ""), "certificate")
        for wrong in (store.credentials().replace(store.secret, "wrong-secret"), store.secret):
            pair.refuses(add.replace("/etc/key", pair.write_key(wrong, "/etc/wrong")), "key")
        for host, cause in (("localhost", "loopback"), ("[::1]", "loopback"), (NODO2, "belongs to the node nodo2"), (VIP, f"manages {VIP}")):
            pair.refuses(add.replace(pair.network.address, host), cause)
        pair.refuses(f"{ADD} directory /var/tmp", "NFS")
        pair.refuses(f"{ADD} directory /missing", "cannot open the directory")
        store.add_bucket("other")
        for faults, cause in ((Faults(bucket="other"), "same bucket"), (Faults(strip_condition=True), "overwrote"), (Faults(down=True), "nodo2"),
                              (Faults(clock_offset=3600), "clock")):
            with proxy.faulty(faults, NODO2):
                pair.refuses(f"{ADD} {pair.s3(store, proxy.url)}", cause, "plain HTTP")
        expect(store.names() == [], "no test object remains")
        pair.check_no_credential_is_stored()
        pair.shell("relevo resource create share ocf:heartbeat:Filesystem device=172.31.0.1:/a directory=/var/tmp/share/ fstype=nfs --disabled --force")
        for node in NODES:
            pair.shell("mkdir -p /var/tmp/share/witness", node=node)
        pair.refuses(f"{ADD} directory /var/tmp/share/witness", "resource share manages")
        pair.shell("relevo quorum device add model net host=172.31.0.1 --force")
        pair.refuses(add, "uses the arbiter")
        pair.shell("relevo quorum device remove; relevo cluster stop nodo2 --force")
        pair.refuses(add, "is offline")


def unsafe_stores() -> None:
    with Lab(2, bare=True) as lab:
        pair = Pair(lab)
        for server, cause in ((Nginx, "overwrote"), (Apache, "several simultaneous")):
            with server(pair.network) as store:
                pair.refuses(f"{ADD} {pair.s3(store)}", cause)
                expect(store.names() == [], "no test object remains")


def changes() -> None:
    with pair_and_proxy() as (pair, proxy), pair.undisturbed(), ThreadPoolExecutor(1) as thread:
        store, original = proxy.store, pair.settings()
        add = f"{ADD} {pair.s3(store, proxy.url)}"
        pair.refuses(f"{add} > /tmp/out 2>&1 & until grep -qs 'Testing races' /tmp/out; do kill -0 $!; sleep 0.1; done; kill $!; wait $! || ! cat /tmp/out",
                     "Nothing was changed")
        with proxy.faulty(Faults(delay=0.03), NODO2):
            adding = thread.submit(pair.shell, add, "is ready", "two_node")
            wait_until("the setup ends", lambda: all(pair.shell("ps axeww", node=node) for node in NODES) and adding.done(), 120, 0.5)
        races, won = map(int, re.findall(r"of (\d+) races .* won (\d+)", adding.result())[0])
        expect(0 < won < races, "a distant node wins races too")
        expect(not any("setup-test" in name for name in store.names()), "no test object remains")
        pair.shell(f"stat -c %a {CREDENTIALS}; pcs quorum device status", "600", "ready", node="nodo2")
        first = pair.witness_id()
        with proxy.faulty(Faults(delay=0.3)):
            pair.shell(f"{ADD} --late-claim no; pcs quorum config", "half of the deadline", "late_claim: no")
        pair.shell(f"rm {CREDENTIALS}", node="nodo2")
        pair.refuses(f"{WITNESS} test", "nodo2")
        pair.shell(f"{WITNESS} status; {ADD} --late-claim yes", "Problem:", "is ready")
        expect(pair.witness_id() == first and pair.files("nodo1") == pair.files("nodo2"), "the repair keeps the ID")
        pair.shell(f"{ADD} {pair.s3(store)}", "is ready")
        expect(pair.witness_id() != first, "another location gets a new ID")
        expect(any(b" claim 0 " in record for record in store.snapshot().values()), "the log of the previous witness is closed")
        pair.shell("pcs cluster config show --output-format=cmd", "--ca-file /etc/relevo/witness-ca.pem")
        pair.refuses(f"{ADD} --ca-file /dev/null", "certificate")
        with SetupOnlyProxy(store) as failing:
            pair.refuses(f"{ADD} {pair.s3(store, failing.url)}", "previous configuration was restored")
        pair.shell(f"{WITNESS} test", "passed all tests", node="nodo2")
        pair.check_no_credential_is_stored()
        pair.shell(f"{WITNESS} remove", "two_node is set", "fencing is disabled")
        expect(pair.settings() == original, "the settings and files are those from before the witness")


def moves() -> None:
    """Moves and removes the witness during outages of its store. One node also gets the credentials of another store."""
    with pair_and_proxy(tls=False) as (pair, proxy), pair.undisturbed():
        store = proxy.store

        def wait_for_closed_logs(count: int) -> None:
            wait_until(f"{count} logs are closed", lambda: sum(b" claim 0 " in record for record in store.snapshot().values()) == count, 30, 0.5)

        pair.shell(f"{ADD} {pair.s3(store, proxy.url)}; cp {CREDENTIALS} /etc/first", "is ready")
        with SetupOnlyProxy(store) as failing, proxy.faulty(Faults(down=True)):
            pair.refuses(f"{ADD} {pair.s3(store, failing.url)}", "previous configuration was restored", "may still be open")
        wait_for_closed_logs(1)
        pair.wait_for("ready")
        with FaultProxy(store) as second:
            with proxy.faulty(Faults(down=True)):
                pair.shell(f"{ADD} {pair.s3(store, second.url)}", "is ready", "may still be open")
            wait_for_closed_logs(2)
            # A power loss during a move leaves these files.
            pair.shell(f"mv {CREDENTIALS} {CREDENTIALS}.previous; cp /etc/first {CREDENTIALS}; {WITNESS} test", "passed all tests")
            pair.shell("relevo doctor --only cluster.witness; relevo config backup /tmp/backup; tar tf /tmp/backup.tar.bz2", "PASS", "credentials.previous")
            pair.shell(f"rm {CREDENTIALS}.previous")
            second.exchanges.clear()
            pair.shell(f"{WITNESS} status", "are not those of")
            pair.refuses(ADD, "--key-file")
            pair.refuses(f"{ADD} --key-file {CREDENTIALS}", "another witness")
            expect(all(one.client == NODO2 for one in second.exchanges), "the store has received no request with the wrong credentials")
            pair.shell(ADD, "is ready", node="nodo2")
            with second.faulty(Faults(down=True)):
                pair.shell(f"{WITNESS} remove", "two_node is set", "may still be open")
            with second.faulty(Faults(clock_offset=3600)):
                wait_for_closed_logs(3)


def closing_after_restart() -> None:
    """Both nodes restart before the store of a removed witness is available again."""
    with pair_and_proxy(tls=False) as (pair, proxy):
        pair.shell(f"{ADD} {pair.s3(proxy.store, proxy.url)}", "is ready")
        with proxy.faulty(Faults(down=True)):
            pair.shell(f"{WITNESS} remove", "may still be open")
            pair.shell("relevo cluster stop --all; relevo cluster start --all --wait")
            pair.shell("relevo report /tmp/pending; tar xOf /tmp/pending.tar.bz2; stat -c %a /var/lib/relevo/witness-closing-*", "600")
        wait_until("the log is closed", lambda: any(b" claim 0 " in record for record in proxy.store.snapshot().values()), 30, 0.5)
        for node in NODES:
            pair.shell("timeout 30 sh -c 'while ls /var/lib/relevo/witness-closing-*; do sleep 1; done'", node=node)
        pair.check_no_credential_is_stored()


def lone_removal() -> None:
    """The peer fails during one removal. The holder then removes the witness at the start of an outage."""
    with pair_and_proxy(tls=False) as (pair, proxy):
        pair.shell(f"{ADD} {pair.s3(proxy.store, proxy.url)}", "is ready")
        power_off = threading.Timer(2, pair.lab.lab, ("power-off", "nodo2"))
        with proxy.faulty(Faults(hang=True)):
            power_off.start()
            pair.shell(f"{WITNESS} remove", "without quorum", succeeds=False)
            power_off.join()
        pair.lab.lab("power-on", "nodo2")
        pair.wait_for("ready")
        pair.shell("relevo cluster stop", node="nodo2")
        pair.wait_for("holding", "nodo1")
        with proxy.faulty(Faults(down=True)):
            pair.shell(f"{WITNESS} remove", "may still be open")


def lowered_votes() -> None:
    """nodo1 runs alone during an outage of the store, and stops. nodo2 then claims the vote, and makes a change."""
    with pair_and_proxy(tls=False) as (pair, proxy):
        pair.shell(f"{ADD} {pair.s3(proxy.store, proxy.url)}", "is ready")
        change = "crm_attribute --name changed-by"
        for winner in reversed(NODES):
            with proxy.faulty(Faults(down=True)):
                pair.shell("relevo cluster stop --all")
                # Each start raises the number of its ring.
                pair.shell("for _ in 1 2 3; do relevo cluster start; relevo cluster stop --force; done")
                pair.shell("relevo cluster start; relevo quorum expected-votes 1")
                pair.lab.wait_owner("nodo1")
                if winner == "nodo1":
                    pair.shell(f"{change} --update nodo1")
                    pair.refuses(f"{WITNESS} remove", "its changes could be lost")
                pair.shell("relevo cluster stop --force")
            pair.shell(f"relevo cluster start --wait; {change} --update nodo2; crm_attribute --name later --update {winner}", node="nodo2")
            pair.shell("relevo cluster start --wait")
            pair.wait_for("ready")
            for node in NODES:
                pair.shell(f"{change} --query", f"value={winner}", node=node)


def azure() -> None:
    with Lab(2, bare=True) as lab, Azurite(lab_network(lab.name)) as store:
        pair = Pair(lab)
        add = f"{ADD} azure {store.url} --sas-file"
        pair.refuses(f"{add} {pair.write_key(store.credentials(valid_for=-3600))}", "expired")
        pair.refuses(f"{add} {pair.write_key(store.credentials('r'))}", "SAS")
        with pair.undisturbed():
            pair.shell(f"{add} {pair.write_key(store.credentials())}", "is ready")
            first, files = pair.witness_id(), pair.files("nodo2")
            pair.refuses(f"{add} {pair.write_key(store.credentials('rcw'))}", "delete")
            pair.shell(f"{ADD} --sas-file - < {pair.write_key(store.credentials(valid_for=9e7))}", "is ready")
            expect(pair.witness_id() == first and pair.files("nodo2") != files, "new credentials keep the ID")
            pair.check_no_credential_is_stored()
            pair.shell("relevo cluster stop nodo2")
            pair.wait_for("holding")
            pair.shell(f"{add} {pair.write_key(store.credentials())}", "keeps its previous credentials")
            pair.shell("pcs quorum device remove", "two_node is set", "nodo2.example.com may still have")
            pair.shell("relevo quorum status; relevo cluster start nodo2; crm_resource --wait", "Quorate ")
            wait_until("nodo2 adopts the removal", lambda: "two_node" in pair.shell(f"cat {CONFIG}", node="nodo2"))


def stops() -> None:
    with pair_and_proxy(tls=False) as (pair, proxy):
        pair.shell(f"{ADD} {pair.s3(proxy.store, proxy.url)}", "is ready")
        with pair.undisturbed():
            for command in ("stop", "stop nodo2", "renew", "node remove nodo2"):
                with proxy.faulty(Faults(down=True)):
                    pair.refuses(f"relevo cluster {command}", "witness", "lose quorum")
                pair.wait_for("ready")
            pair.shell("relevo cluster renew --all; relevo cluster stop nodo2; relevo cluster renew", "installed version")
        pair.shell("relevo cluster stop; relevo cluster start nodo2")
        pair.wait_for("stale", "nodo2")
        pair.shell(f"{WITNESS} remove", "without quorum", node="nodo2", succeeds=False)
        pair.shell("pcs quorum unblock", "powered off", "will be lost", node="nodo2", succeeds=False)
        pair.shell("pcs quorum unblock --force", "Quorum unblocked", node="nodo2")
        pair.lab.wait_owner("nodo2")
        pair.shell(f"{WITNESS} remove", "its changes could be lost", node="nodo2", succeeds=False)
        pair.shell("relevo cluster start")
        pair.wait_for("ready")
        with proxy.faulty(Faults(down=True)):
            pair.shell("relevo cluster stop --all")
        pair.shell("relevo cluster start --wait; relevo quorum status", "Waiting for the vote", "Quorate ")
        pair.lab.wait_owner("nodo1")
        pair.shell("relevo cluster start nodo2")
        pair.wait_for("ready")
        with ThreadPoolExecutor() as threads:  # as a playbook stops a cluster
            list(threads.map(lambda node: pair.shell("relevo cluster stop", node=node), NODES))


def recovery() -> None:
    with pair_and_proxy() as (pair, proxy):
        pair.shell(f"{ADD} {pair.s3(proxy.store)}", "is ready")
        before = pair.settings()
        for node in NODES:
            pair.shell("relevo config backup /var/tmp/backup", node=node)
        pair.shell("relevo cluster stop --all; relevo cluster destroy nodo2")
        expect(not pair.files("nodo2") + pair.shell("find /var/lib/relevo -name witness", node="nodo2"), "a destroyed node has no credentials or record")
        restore = "relevo config restore /var/tmp/backup.tar.bz2 --local; relevo cluster start --wait"
        pair.shell(restore, "no record")
        pair.shell(restore, node="nodo2")
        pair.wait_for("ready")
        expect(pair.settings() == before, "the backup has the credentials and the CA certificate")
        pair.lab.wait_one_owner()


def node_changes() -> None:
    with pair_and_proxy(nodes=3) as (pair, proxy), pair.undisturbed():
        add = f"{ADD} {pair.s3(proxy.store)}"
        pair.join("nodo3")
        pair.refuses(add, "exactly two nodes")
        pair.shell(f"relevo cluster node remove nodo3; {add}; relevo cluster destroy nodo2", "is ready")
        pair.wait_for("holding")
        pair.refuses("relevo cluster node add nodo3 addr=172.31.0.13", "is offline")
        pair.shell(f"relevo cluster node add nodo2 addr={NODO2} --start", "added")
        pair.wait_for("ready")
        pair.shell("relevo cluster node add nodo3 addr=172.31.0.13 --start", "witness was removed")
        expect(pair.lab.votes("nodo3") == 3 and "witness" not in "".join(pair.settings()), "three nodes have no witness or credentials")
        output = pair.shell(f"relevo cluster node remove nodo3; {add}; relevo cluster node remove nodo2; relevo quorum status", "witness was removed", "Quorate ")
        expect("may still be open" not in output, "the removal of an online node causes no warning about the store")


def fencing() -> None:
    with pair_and_proxy(watchdog=1) as (pair, proxy):
        lab, store = pair.lab, proxy.store
        setup = f"relevo fencing setup --yes --watchdog --witness {pair.s3(store)}"
        pair.refuses("relevo fencing setup --watchdog --yes", "--witness")
        pair.refuses(f"{setup} --arbiter 172.31.0.1", "only one quorum device")
        pair.refuses(setup.replace(REGION, "eu-west-9"), "region")
        pair.refuses(f"{setup} > /tmp/out 2>&1 & until grep -q witness {CONFIG}; do kill -0 $!; sleep 0.02; done; kill $!; wait $! || ! cat /tmp/out",
                     "previous fencing configuration")
        for node in NODES:
            pair.shell("mkdir -p /sys/class/dmi/id; echo Scaleway > /sys/class/dmi/id/sys_vendor", node=node)
        pair.refuses("relevo fencing setup", "as a witness")
        pair.shell(f"{setup} --plan", "rises to 30000 ms")
        for node in NODES:
            pair.shell("rm /sys/class/dmi/id/sys_vendor", node=node)
        on_terminal([RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "relevo", "fencing", "setup"],
                    [("Arrangement [1]", "2"), ("Type of the witness", "s3"), ("URL", store.url), ("Region", REGION), ("access key", "/etc/key"),
                     ("CA certificate", "/etc/ca"), ("Continue?", "y"), ("Test fencing now?", "y")])
        pair.shell(setup, "Fencing is enabled")
        for command in (f"{WITNESS} remove", "pcs quorum device remove"):
            pair.refuses(command, "needs a third vote")
        pair.shell("relevo stonith sbd disable --force; relevo fencing setup --watchdog --yes", "Fencing is enabled")
        with pair.undisturbed():
            pair.shell(f"{ADD} {pair.s3(store, proxy.url)}; relevo cluster renew --all", "is ready")
            pair.wait_for("ready")
            with proxy.faulty(Faults(down=True)):
                pair.refuses("relevo fencing test nodo2 --yes", "could not claim")
        expect(lab.resets() == {"nodo1": 0, "nodo2": 1}, "only the test has reset a node")
        pair.wait_for("ready")
        lab.lab("power-off", "nodo1")
        lab.wait_owner("nodo2", 60)


def update() -> None:
    need_program("/lib/systemd/systemd", "systemd")
    with pair_and_proxy(systemd=True, watchdog=1, tls=False) as (pair, proxy):  # Only such a lab boots a node again.
        pair.shell(f"{ADD} {pair.s3(proxy.store, proxy.url)}", "is ready")
        line = "relevo cluster update --run true --reboot always"
        with proxy.faulty(Faults(down=True)):
            pair.refuses(line, "witness is not ready")
        with Ownership(pair.lab) as ownership:
            pair.shell(f"{line} | sed '/update continues/q'", "update continues")
            wait_until("the update is complete", lambda: "is complete" in pair.lab.sh("nodo2", "relevo", "cluster", "update", "--status", check=False), 400, 2)
        expect([node for _, node, gained in ownership.events if not gained] == ["nodo1"], "the address has moved once")
        pair.wait_for("ready")


def name_servers() -> None:
    """The store has a name and TLS. Its first address is dead, and the name server fails with a node."""
    with pair_and_proxy() as (pair, proxy), NameServer(pair.network, ["172.31.0.77", pair.network.address]) as names:
        for node in NODES:
            pair.shell(f"echo nameserver {pair.network.address} > /etc/resolv.conf", node=node)
        add = f"{ADD} {pair.s3(proxy.store)}"
        pair.refuses(add.replace(pair.network.address, "other.example.test"), "certificate")
        pair.shell(add.replace(pair.network.address, STORE_NAME), "is ready")
        pair.lab.wait_owner("nodo1")
        time.sleep(16)  # the connection of the last check is then too old
        names.is_silent = True
        with pair.undisturbed():
            pair.lab.lab("power-off", "nodo2")
            pair.wait_for("holding")
        pair.shell("relevo cluster stop --force; rm -f /run/relevo/witness-vote; relevo cluster start")
        pair.wait_for("waiting")
        pair.wait_for("holding")
        pair.shell("relevo cluster stop --force; rm /var/lib/relevo/witness-addresses; relevo cluster start")
        pair.wait_for_status(f"cannot look up {STORE_NAME}")


def proxy_settings() -> None:
    """A running daemon follows witness.env, and reaches a proxy by its name while the name server is silent."""
    with (pair_and_proxy() as (pair, proxy), NameServer(pair.network, [pair.network.address]) as names,
          connect_proxy(pair.network, proxy.store.port) as (port, targets)):
        for node in NODES:
            pair.shell(f"echo nameserver {pair.network.address} > /etc/resolv.conf", node=node)
        pair.shell(f"{ADD} {pair.s3(proxy.store)}".replace(pair.network.address, STORE_NAME), "is ready")

        def check_with(settings: str, *texts: str) -> None:
            pair.shell(f"cat > /etc/relevo/witness.env; {WITNESS} status || true", *texts, stdin=settings)

        check_with(f"https_proxy=http://proxy.example.test:{port}\n", "ready")
        expect(set(targets) == {f"{STORE_NAME}:{proxy.store.port}"}, "the proxy gets the name of the store")
        names.is_silent = True
        check_with("https_proxy=http://proxy.example.test:1\n", "cannot connect", "proxy.example.test")
        check_with(f"https_proxy=http://proxy.example.test:1\nno_proxy={STORE_NAME}\n", "ready")
        targets.clear()
        check_with(f"https_proxy='http://user:word@proxy.example.test:{port}'\n", "ready")
        expect(targets, "a new connection goes through the proxy")


def temporary_errors() -> None:
    with Lab(2, bare=True) as lab, Minio(lab_network(lab.name)) as store, contextlib.ExitStack() as cleanup:
        pair, proxy = Pair(lab), FlakyProxy(store, 7)
        cleanup.enter_context(proxy)
        add = f"{ADD} {pair.s3(store, proxy.url)}"
        with proxy.faulty(Faults(strip_condition=True)):
            pair.refuses(add, "overwrote")
        pair.shell(add, "exactly one winner", "is ready")
        hazard = "stopping either node takes down the other"
        expect(hazard not in pair.shell("relevo status"), "occasional errors cause no warning")
        pair.shell("relevo node standby nodo2")
        usual, proxy.period, proxy.failures = proxy.failures, 1, itertools.repeat(Reply(404, {}, b"404 page not found"))
        pair.shell(f"{WITNESS} status || true", "has not reached the store")
        pair.wait_for_status(hazard)
        proxy.failures = itertools.repeat(Reply(503, {}, b""))
        lab.lab("power-off", "nodo2")
        status = pair.wait_for_status("HTTP 503. Check the state and the load of the store, and any proxy in front of it. Restore")
        expect("'relevo quorum expected-votes 1'. Warning:" in status and "unblock" not in status, "the status names the way out and its hazard")
        proxy.failures, proxy.period = usual, 4
        pair.wait_for("holding")


SCENARIOS = (refusals, unsafe_stores, changes, moves, closing_after_restart, lone_removal, lowered_votes, azure, stops, recovery, node_changes, fencing, update,
             name_servers, proxy_settings, temporary_errors)
main({one.__name__: one for one in SCENARIOS}[sys.argv[1]])
