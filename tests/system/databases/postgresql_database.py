"""PostgreSQL with synchronous streaming replication, under the agents pgsqlms (PAF) and pgsql."""
from pathlib import Path

from database import LIMIT, Database
from labkit import VIP, wait_until

VERSION = max((path.parts[4] for path in Path("/usr/lib/postgresql").glob("*/bin/postgres")), key=int, default="")
BIN = f"/usr/lib/postgresql/{VERSION}/bin"
AS_POSTGRES = "runuser -u postgres --"
RUN_DIRECTORY = "install -d -o postgres -g postgres /run/postgresql"
SMALL = """shared_buffers = 16MB
wal_keep_size = 64MB
autovacuum = off"""
# If the virtual IP moves while a standby is connecting to it, no timeout of PostgreSQL ends that connection attempt.
KEEPALIVES = "keepalives_idle=5 keepalives_interval=2 keepalives_count=3"


class Postgresql(Database):
    protocol = "postgresql"
    data = f"/var/lib/postgresql/{VERSION}/main"

    def query(self, node: str, statement: str) -> str:
        return self.shell(node, f'{AS_POSTGRES} {BIN}/psql -XAtc "{statement}"', check=False)

    def copy_from(self, address: str) -> str:
        return f"{RUN_DIRECTORY}; rm -rf {self.data}; {AS_POSTGRES} {BIN}/pg_basebackup -h {address} -D {self.data} -c fast --no-sync"

    def create_table(self) -> None:
        self.query(self.primary(), "CREATE TABLE numbers (n bigint PRIMARY KEY)")

    def standbys(self, primary: str) -> list[str]:
        return self.query(primary, "SELECT sync_state FROM pg_stat_replication WHERE state = 'streaming'").split()

    def rows(self, node: str) -> set[int]:
        return set(map(int, self.query(node, "SELECT n FROM numbers").split()))

    def pid_file(self) -> str:
        return f"{self.data}/postmaster.pid"


class Paf(Postgresql):
    """Follows PAF's quick start for Debian with pcs. The monitors are more frequent, and replication is synchronous."""

    files = {"usr/lib/postgresql/*/bin/postgres": "postgresql", "usr/lib/ocf/resource.d/heartbeat/pgsqlms": "resource-agents-paf"}
    configuration = f"/etc/postgresql/{VERSION}/main"
    monitor_seconds = (4, 10)
    """The monitor intervals of the primary and of a standby."""

    def create_data(self) -> None:
        self.on_each(self.nodes, f"""rm -rf {self.configuration} {self.data}; {RUN_DIRECTORY}
            pg_createcluster {VERSION} main --port 5432 --start-conf=disabled -- --no-sync --wal-segsize=1
            cat >> {self.configuration}/postgresql.conf <<END
listen_addresses = '*'
hot_standby_feedback = on
logging_collector = on
primary_conninfo = 'host={VIP} application_name=$(hostname -s) {KEEPALIVES}'
synchronous_standby_names = 'ANY 1 (*)'
wal_retrieve_retry_interval = 1s
wal_receiver_timeout = 10s
{SMALL}
END
            cat >> {self.configuration}/pg_hba.conf <<END
host replication postgres {VIP}/32 reject
host replication postgres $(hostname -i)/32 reject
host replication postgres 172.31.0.0/16 trust
host postgres postgres 172.31.0.1/32 trust
END""")
        control = f"{AS_POSTGRES} {BIN}/pg_ctl -D {self.configuration} -w -l /tmp/postgresql.log"
        device = self.shell("nodo1", "ip -o -4 address show scope global").split()[1]
        self.shell("nodo1", f"{control} start; ip address add {VIP}/16 dev {device}")
        self.on_each(self.others("nodo1"), f"{self.new_standby()}; {control} start")
        self.shell("nodo1", f"{control} stop; ip address del {VIP}/16 dev {device}")
        self.on_each(self.others("nodo1"), f"{control} stop")

    def new_standby(self) -> str:
        return f"{self.copy_from(VIP)}; {AS_POSTGRES} touch {self.data}/standby.signal"

    def resources(self) -> str:
        return f"""pcs -f cib.xml resource defaults update migration-threshold=5
            pcs -f cib.xml resource create db ocf:heartbeat:pgsqlms bindir={BIN} pgdata={self.configuration} datadir={self.data} \\
                pghost=/var/run/postgresql op start timeout=60s op stop timeout=60s op promote timeout=60s op demote timeout=120s \\
                op monitor interval={self.monitor_seconds[0]}s timeout=60s role=Promoted \
                op monitor interval={self.monitor_seconds[1]}s timeout=60s role=Unpromoted \\
                op notify timeout=60s promotable notify=true
            pcs -f cib.xml constraint colocation add vip with Promoted db-clone INFINITY
            pcs -f cib.xml constraint order promote db-clone then start vip symmetrical=false kind=Mandatory
            pcs -f cib.xml constraint order demote db-clone then stop vip symmetrical=false kind=Mandatory"""

    def is_replicating(self, primary: str, replicas: int) -> bool:
        scores = self.attribute_values(primary, "master-db")
        return len(self.standbys(primary)) == replicas and sum(int(score) > 900 for score in scores) > replicas

    def repair(self, node: str) -> None:
        self.shell(node, self.new_standby())


class Pgsql(Postgresql):
    """Follows docs/guide/tutorial-postgresql.md. The agent stops a demoted primary and locks it until it is repaired."""

    files = {"usr/lib/postgresql/*/bin/postgres": "postgresql", "usr/lib/ocf/resource.d/heartbeat/pgsql": "resource-agents"}
    data = "/var/lib/pgsql/data"
    lock = "/var/lib/pgsql/tmp/PGSQL.lock"

    def create_data(self) -> None:
        self.on_each(self.nodes, f"{RUN_DIRECTORY} /var/lib/pgsql")
        control = f"{AS_POSTGRES} {BIN}/pg_ctl -D {self.data} -w -l /tmp/postgresql.log"
        self.shell("nodo1", f"""{AS_POSTGRES} {BIN}/initdb -D {self.data} --no-sync --wal-segsize=1
            cat >> {self.data}/postgresql.conf <<END
listen_addresses = '*'
wal_retrieve_retry_interval = 1s
wal_receiver_timeout = 10s
{SMALL}
END
            printf 'host %s postgres 172.31.0.0/16 trust\\n' all replication >> {self.data}/pg_hba.conf
            {control} start""")
        self.on_each(self.others("nodo1"), self.copy_from("172.31.0.11"))
        self.shell("nodo1", f"{control} stop")

    def resources(self) -> str:
        return f"""pcs -f cib.xml resource create db ocf:heartbeat:pgsql pgctl={BIN}/pg_ctl psql={BIN}/psql pgdata={self.data} \\
                rep_mode=sync node_list="{" ".join(self.nodes)}" master_ip={VIP} restore_command=false xlog_check_count=1 \\
                primary_conninfo_opt="{KEEPALIVES}" \\
                op monitor interval=5s timeout=60s op monitor interval=4s timeout=60s role=Promoted \\
                meta migration-threshold=1 promotable notify=true
            pcs -f cib.xml constraint colocation add vip with Promoted db-clone INFINITY
            pcs -f cib.xml constraint order promote db-clone then start vip symmetrical=false
            pcs -f cib.xml constraint order demote db-clone then stop vip symmetrical=false kind=Optional"""

    def is_replicating(self, primary: str, replicas: int) -> bool:
        return len(self.standbys(primary)) == replicas and (not replicas or "HS:sync" in self.attribute_values(primary, "db-status"))

    def move_primary(self, primary: str, target: str) -> None:
        self.shell(target, f"pcs node standby {primary}")
        self.repair_running_node(primary)
        self.shell(target, f"pcs node unstandby {primary}")

    def after_kill(self, node: str) -> None:
        self.repair_running_node(node)
        self.shell(node, "pcs resource cleanup db")

    def repair_running_node(self, node: str) -> None:
        wait_until(f"the virtual IP leaves {node}", lambda: self.primary() != node, LIMIT, 0.5)
        self.wait_until_healthy(absent=1)
        self.repair(node)

    def repair(self, node: str) -> None:
        self.shell(node, f"{self.copy_from(VIP)}; rm -f {self.lock}")

    def after_cluster_stop(self) -> None:
        # The primary keeps its lock file unless it is the last instance to stop. Its shutdown was clean.
        self.on_each(self.nodes, f"rm -f {self.lock}")
