"""Turns a lab into a cloud, in which only the provider's API moves an address.

    with Lab(nodes=2, bare=True) as lab, LabCloud(lab) as cloud:
        ...  # create the cluster
        lab.sh("nodo1", "relevo", "vip", "add", FLOATING_IP, *cloud.options("hetzner"))
        wait_until("the client reaches the address", lambda: cloud.answers(FLOATING_IP))

Each node has a /32 address. The client host is the router and serves the API. CloudApi has the faults and the request counts.
"""
from cloud_api import TOKEN, CloudApi, Server
from labkit import Lab, run

ROUTER = "172.31.0.1"
FLOATING_IP = "203.0.113.10"  # Hetzner
ALIAS_IP = "172.31.0.100"  # Hetzner. Any free address of the lab's network works.
RESERVED_IP = "203.0.113.20"  # DigitalOcean. The router translates it to the anchor address of its owner.
TOKEN_FILE = "/etc/relevo/lab-cloud.token"
FOREIGN = "foreign"  # a server outside the cluster, for assign()


class LabCloud(CloudApi):
    def __init__(self, lab: Lab, delay: float = 0.3, peer_routes: bool = True) -> None:
        """Without `peer_routes`, the nodes reach each other through the router, so a partition of the lab has no effect."""
        self.lab, self.peer_routes = lab, peer_routes
        self.addresses: dict[str, str] = {node: next(a for a in lab.addresses(node) if a.startswith("172.31.")) for node in lab.nodes()}
        hosts = {**self.addresses, FOREIGN: "172.31.0.250"}
        super().__init__([Server(n, name, a, a) for n, (name, a) in enumerate(hosts.items(), 101)], "172.31.0.0/16", delay)
        self.floating.append(FLOATING_IP)
        self.reserved.append(RESERVED_IP)

    def __enter__(self) -> "LabCloud":
        self._use_host_address("client", ROUTER, list(self.addresses.values()))
        run(*self._on_router("sysctl", "-q", "net.ipv4.ip_forward=1", *(f"net.ipv4.conf.{n}.send_redirects=0" for n in ("all", "eth0"))))
        for node in self.addresses:
            self.configure(node)
        self.listen(f"{self.lab.name}-client", ROUTER)
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def configure(self, node: str) -> None:
        """Sets the node's addresses, routes and token file. Call this again after a power-on, which restores the lab's subnet."""
        peers = [address for name, address in self.addresses.items() if name != node and self.peer_routes]
        self._use_host_address(node, self.addresses[node], [ROUTER, *peers])
        self._ip(node, f"route replace default via {ROUTER}", f"addr replace {self.anchor(node)}/32 dev lo scope host")
        self._ip("client", f"route replace {self.anchor(node)} via {self.addresses[node]}")
        self.lab.sh(node, "sh", "-c", f"mkdir -p /etc/relevo; umask 077; echo {TOKEN} > {TOKEN_FILE}")

    def options(self, provider: str) -> list[str]:
        """Returns the options of `relevo vip add` for hetzner or digitalocean."""
        return ["--via", provider, "--token-file", TOKEN_FILE, "--endpoint", self.endpoint]

    def anchor(self, node: str) -> str:
        return self.addresses[node].replace("172.31.", "10.19.")

    def answers(self, address: str) -> bool:
        """Returns whether the address answers a ping from the client."""
        return bool(run(*self._on_router("ping", "-c1", "-W0.3", address), check=False).returncode == 0)

    def _on_router(self, *words: str) -> list[str]:
        return ["ip", "netns", "exec", f"{self.lab.name}-client", *words]

    def _ip(self, host: str, *commands: str) -> None:
        run("ip", "-n", f"{self.lab.name}-{host}", "-batch", "-", input="\n".join(commands) + "\n")

    def _use_host_address(self, host: str, address: str, neighbors: list[str]) -> None:
        # The subnet is removed last, so that running daemons lose no packet.
        self._ip(host, f"addr replace {address}/32 dev eth0", *(f"route replace {n} dev eth0 src {address}" for n in neighbors))
        run("ip", "-n", f"{self.lab.name}-{host}", "addr", "del", f"{address}/16", "dev", "eth0", check=False)

    def _route(self, address: str, node: str | None) -> None:
        if ":" in address:
            return  # The lab has no IPv6.
        table = "ip reserved_" + address.replace(".", "_")
        rules = f"table {table}\ndelete table {table}\n"
        if node in self.addresses:
            self._ip("client", f"route replace {address} via {self.addresses[node]}")
            rules += f"table {table} {{ chain output {{ type nat hook output priority -100; ip daddr {address} dnat to {self.anchor(node)}; }}; }}\n"
        else:
            self._ip("client", f"route replace unreachable {address}")
        if address in self.reserved:
            run(*self._on_router("nft", "-f", "-"), input=rules)
