"""Runs a provider hook on the hosts n1 and n2. Their network has the host `api`, and no route out."""
import subprocess

from netkit import BUILD, Network, must, run

API_ADDRESS = "10.0.0.1"
NODES = {"n1": "10.0.0.11", "n2": "10.0.0.12"}
PERMANENT, TEMPORARY = 1, 75


def create_hosts(net: Network) -> None:
    net.switch("br0")
    for host, address in {"api": API_ADDRESS, **NODES}.items():
        net.host(host)
        net.plug(host, "eth0", "br0", f"{address}/24")


class Hook:
    def __init__(self, net: Network, provider: str, endpoint: str, **variables: str) -> None:
        self.net, self.provider = net, provider
        # Nothing is inherited, so the hook cannot find real credentials or a proxy.
        self.environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": net.top, "HA_RSCTMP": f"{net.top}/cache",
                            "RELEVO_ENDPOINT": endpoint, "AWS_EC2_METADATA_DISABLED": "true", **variables}

    def call(self, node: str, verb: str, address: str, **variables: str) -> "subprocess.CompletedProcess[str]":
        done: subprocess.CompletedProcess[str] = run(
            *self.net.inside(node, f"{BUILD}/ocf/hooks/{self.provider}", verb, address),
            env={**self.environment, "RELEVO_NODE": node, **variables}, check=False, timeout=30)
        return done

    def succeeds(self, node: str, verb: str, address: str, output: str = "", **variables: str) -> None:
        done = self.call(node, verb, address, **variables)
        must((done.returncode, done.stdout.strip(), done.stderr) == (0, output, ""),
             f"{node}: {self.provider} {verb} {address} prints '{output}'", str(done))

    def fails(self, node: str, verb: str, address: str, status: int, reason: str = "", **variables: str) -> None:
        done = self.call(node, verb, address, **variables)
        secret = self.environment.get("RELEVO_TOKEN") or self.environment["AWS_SECRET_ACCESS_KEY"]
        must((done.returncode, done.stdout, done.stderr.count("\n")) == (status, "", 1) and reason in done.stderr and secret[:8] not in done.stderr,
             f"{node}: {self.provider} {verb} {address} exits with {status}: {done.stderr.strip()}", str(done))
