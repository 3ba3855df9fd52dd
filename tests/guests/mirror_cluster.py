"""Two guests whose databases keep their data on a mirror, and the checks that the tests of the mirror share."""
import contextlib
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

from guest import Guest
from image import MIRRORED_DATABASES, Image
from labkit import BIN, expect, wait_until
from storage_clients import SqlWriter
from storage_cluster import LIMIT, Cluster, Status, two_guests, wait_for_node, wait_until_idle
from storage_stacks import DRBD_DEFAULTS, create_cluster

DISK_SIZE = 256 << 20
SECOND_DISK, SPARE_DISK, SMALL_DISK = (f"/dev/disk/by-id/virtio-{name}" for name in ("second", "spare", "small"))
ROWS_BEFORE = 1000
MARIADB_SETTINGS = ("/etc/mysql/mariadb.conf.d/99-test.cnf",
                    "[mysqld]\nbind-address = *\nskip-name-resolve\ninnodb_log_file_size = 8M\ninnodb_buffer_pool_size = 16M\n")


class Database(NamedTuple):
    name: str
    address: str
    device: str
    directory: str
    client: list[str]
    fill: str  # starts the server, and gives it data from before the conversion

    @property
    def add_command(self) -> str:
        return f"relevo service add {self.name} --vip {self.address} --mirror {self.device} --directory {self.directory} --yes"


POSTGRESQL = Database("postgresql", "192.0.2.100", "/dev/vdb", "/var/lib/postgresql",
                      "psql -qAt postgresql://postgres@192.0.2.100/postgres?connect_timeout=8 -c".split(),
                      f"""systemctl enable --now postgresql; until pg_isready -q; do sleep 1; done
                      su postgres -c "cd /; psql -qc 'CREATE TABLE numbers (number int);
                        CREATE TABLE earlier AS SELECT generate_series(1, {ROWS_BEFORE})'" """)
MARIADB = Database("mariadb", "192.0.2.101", SECOND_DISK, "/var/lib/mysql",
                   "mariadb --no-defaults --connect-timeout=8 -h 192.0.2.101 -u client -BN shop -e".split(),
                   f"""systemctl enable --now mariadb
                   mariadb -e "CREATE DATABASE shop; USE shop; CREATE TABLE numbers (number int);
                     CREATE TABLE earlier AS SELECT * FROM seq_1_to_{ROWS_BEFORE}; CREATE USER client; GRANT ALL ON shop.* TO client" """)


def more_hardware(home: Path) -> list[str]:
    """Returns a watchdog and three disks. The high PCI addresses keep the names of the other disks."""
    options = ["-device", "i6300esb,addr=f"]
    for address, (name, size) in enumerate((("second", DISK_SIZE), ("spare", DISK_SIZE), ("small", 40 << 20)), 16):
        with (home / name).open("ab") as file:
            file.truncate(size)
        options += ["-drive", f"if=none,id={name},file={home / name},format=raw,cache=unsafe",
                    "-device", f"virtio-blk-pci,drive={name},serial={name},addr={address:x}"]
    return options


@contextlib.contextmanager
def database_servers() -> Iterator[Cluster]:
    """Yields a cluster with fencing and without services. No database runs yet."""
    with two_guests(Image(Path(BIN).resolve().parent, MIRRORED_DATABASES), DISK_SIZE, more_hardware) as cluster:
        for guest in cluster.guests:
            guest.write_file("/etc/drbd.d/global_common.conf", DRBD_DEFAULTS)
            guest.write_file(*MARIADB_SETTINGS)
            guest.sh("""cd /etc/postgresql/*/main; echo 'host all all 192.0.2.0/24 trust' >> pg_hba.conf
                echo "listen_addresses = '*'" > conf.d/listen.conf""")
        create_cluster(cluster, None)
        for guest in cluster.guests:
            guest.sh("sync")
        yield cluster


class Mirrored:
    """One database on a mirror, as the cluster and a client see it."""

    def __init__(self, cluster: Cluster, database: Database) -> None:
        self.cluster, self.database, self.name = cluster, database, database.name
        self.writer = SqlWriter(cluster.lab, database.name, database.client, cluster.work)

    def listed_on(self, guest: Guest) -> dict[str, Any]:
        done = guest.run("relevo service list --json 2>/dev/null")
        services = json.loads(done.stdout) if done.returncode == 0 else []
        return next((one for one in services if one["name"] == self.name), {})

    def copies(self, observer: Guest) -> dict[str, str]:
        mirror = self.listed_on(observer).get("mirror") or {"copies": []}
        return {copy["node"]: copy["state"] for copy in mirror["copies"]}

    def wait_for_copy(self, observer: Guest, guest: Guest, *states: str) -> None:
        wait_until(f"the copy on {guest.name} is {' or '.join(states)}", lambda: self.copies(observer).get(guest.name) in states, LIMIT, 2)

    def wait_for_service(self, observer: Guest) -> Guest:
        """Returns the guest that serves the clients."""
        wait_until(f"{self.name} runs", lambda: self.listed_on(observer).get("state") == "running", LIMIT, 3)
        wait_until_idle(observer)
        return self.cluster.switch.guests[self.listed_on(observer)["node"]]

    def wait_until_redundant(self, observer: Guest) -> Guest:
        wait_until("both copies are current", lambda: (self.listed_on(observer).get("mirror") or {}).get("redundant"), LIMIT, 3)
        wait_until("DRBD's handler removes its constraint",
                   lambda: f"handler-{self.name}" not in observer.sh("relevo cibadmin --query --scope constraints"), LIMIT, 3)
        return self.wait_for_service(observer)

    def wait_for_writes(self) -> None:
        # The write that is in progress may have reached the server before the fault, so it does not count.
        goal = self.writer.acknowledged + 3
        wait_until(f"the client of {self.name} commits", lambda: self.writer.acknowledged >= goal, LIMIT, 1)

    def expect_earlier_rows(self) -> None:
        count = self.writer.on_client(*self.database.client, "SELECT count(*) FROM earlier", limit=60).strip()
        expect(count == str(ROWS_BEFORE), f"{self.name} has the {ROWS_BEFORE} rows from before the conversion")

    def expect_no_loss(self) -> None:
        self.wait_for_writes()
        self.writer.expect_no_loss()
        self.expect_earlier_rows()

    def expect_blocked(self, observer: Guest, cause: str) -> None:
        failover = json.loads(observer.run("relevo status --json 2>/dev/null").stdout)["failover"]
        own = [one for one in failover if one["resource"] in (self.name, f"{self.name}-mirror")]
        expect(len(own) == 2 and all(one["verdict"] == "blocked" and cause in one["reason"] for one in own),
               f"{self.name} and its mirror are blocked: {[one['reason'] for one in own]}")


def expect_refusal(guest: Guest, command: str, cause: str) -> None:
    done = guest.run(f"{command} </dev/null", LIMIT)
    is_refused = done.returncode != 0 and cause in done.stdout
    expect(is_refused, f"'{command}' is refused: {cause}" + ("" if is_refused else f"\n{done.stdout}"))


def lose_power(cluster: Cluster, guest: Guest) -> Guest:
    """Returns the other guest, after that has fenced this one."""
    survivor = cluster.peer_of(guest)
    cluster.switch.cut(guest)
    wait_for_node(survivor, guest, online="false", unclean="false")
    return survivor


def boot_and_join(cluster: Cluster, guest: Guest) -> None:
    cluster.switch.boot(guest)
    wait_until("both nodes are online", lambda: all(Status(guest).node_is(one, online="true") for one in cluster.guests), LIMIT, 3)
