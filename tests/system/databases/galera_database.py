"""MariaDB Galera under the agent galera. The agent bootstraps one node, and the others join by state transfer."""
from database import LIMIT, Database
from labkit import wait_until


class Galera(Database):
    protocol = "mariadb"
    files = {"usr/sbin/mariadbd": "mariadb-server", "usr/lib/galera/libgalera_smm.so": "galera-4", "usr/bin/rsync": "rsync",
             "usr/lib/ocf/resource.d/heartbeat/galera": "resource-agents"}
    promoted_max = 3

    def query(self, node: str, statement: str) -> str:
        return self.shell(node, f'mariadb --batch --skip-column-names -e "{statement}"', check=False)

    def create_data(self) -> None:
        # The agent reads the recovered position from a log file, and Debian's 50-mysqld_safe.cnf logs to syslog instead.
        self.on_each(self.nodes, f"""rm -rf /var/lib/mysql /etc/mysql/mariadb.conf.d/50-mysqld_safe.cnf
            install -d -o mysql -g mysql /var/lib/mysql /run/mysqld /var/log/mysql
            cat > /etc/mysql/mariadb.conf.d/99-galera.cnf <<END
[mysqld]
bind-address = 0.0.0.0
skip-name-resolve
binlog_format = ROW
innodb_autoinc_lock_mode = 2
innodb_buffer_pool_size = 16M
innodb_log_file_size = 8M
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = gcache.size=16M
wsrep_cluster_address = gcomm://{",".join(self.nodes)}
wsrep_sst_method = rsync
wsrep_node_address = $(hostname -i)
END
            mariadb-install-db --user=mysql --wsrep-on=OFF --skip-test-db""")

    def resources(self) -> str:
        return f"""pcs -f cib.xml resource create db ocf:heartbeat:galera wsrep_cluster_address=gcomm://{",".join(self.nodes)} \\
                config=/etc/mysql/my.cnf socket=/run/mysqld/mysqld.sock pid={self.pid_file()} log=/var/log/mysql/galera.log \\
                op promote timeout=300s op monitor interval=5s timeout=60s role=Promoted \\
                op monitor interval=6s timeout=60s role=Unpromoted promotable promoted-max=3 ordered=true
            pcs -f cib.xml constraint colocation add vip with Promoted db-clone INFINITY"""

    def create_table(self) -> None:
        self.query(self.primary(), "CREATE DATABASE app; CREATE TABLE app.numbers (n bigint PRIMARY KEY); "
                                   "CREATE USER writer; GRANT INSERT ON app.* TO writer")

    def is_replicating(self, primary: str, replicas: int) -> bool:
        return self.query(primary, "SHOW STATUS LIKE 'wsrep_cluster_size'").endswith(f"\t{replicas + 1}")

    def rows(self, node: str) -> set[int]:
        return set(map(int, self.query(node, "SET wsrep_sync_wait = 1; SELECT n FROM app.numbers").split()))

    def pid_file(self) -> str:
        return "/run/mysqld/mysqld.pid"

    def move_primary(self, primary: str, target: str) -> None:
        self.shell(target, f"pcs node standby {primary}")
        wait_until(f"the virtual IP leaves {primary}", lambda: self.primary() != primary, LIMIT, 0.5)
        self.wait_until_healthy(absent=1)
        self.shell(target, f"pcs node unstandby {primary}")
