"""Redis with one primary and its replicas under the agent redis."""
from database import Database


class Redis(Database):
    protocol = "redis"
    files = {"usr/bin/redis-server": "redis-server", "usr/lib/ocf/resource.d/heartbeat/redis": "resource-agents"}

    def create_data(self) -> None:
        self.on_each(self.nodes, """cat >> /etc/redis/redis.conf <<END
bind 0.0.0.0
protected-mode no
appendonly yes
appendfsync always
repl-diskless-sync-delay 0
END""")

    def resources(self) -> str:
        return """pcs -f cib.xml resource create db ocf:heartbeat:redis wait_last_known_master=true \\
                op monitor interval=4s timeout=60s role=Promoted op monitor interval=10s timeout=60s role=Unpromoted \\
                promotable notify=true ordered=true
            pcs -f cib.xml constraint colocation add vip with Promoted db-clone INFINITY
            pcs -f cib.xml constraint order promote db-clone then start vip"""

    def is_replicating(self, primary: str, replicas: int) -> bool:
        return self.shell(primary, "redis-cli info replication", check=False).count("state=online") == replicas

    def rows(self, node: str) -> set[int]:
        return {int(word) for word in self.shell(node, "redis-cli smembers numbers", check=False).split() if word.isdigit()}

    def pid_file(self) -> str:
        return "/run/redis/redis-server.pid"
