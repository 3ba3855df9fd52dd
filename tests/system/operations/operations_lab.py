"""A lab whose cluster is created with `pcs cluster setup`, as on real hosts."""
import ssl

from api_schema import PREFIX, validate_response
from labkit import RELEVO, Lab, run, wait_until
from metrics_client import address_of, client_network, fetch

API_PORT = 2224
LOGIN = "-u hacluster -p secret"


def full_name(node: str) -> str:
    return f"{node}.example.com"


class OperationsLab(Lab):
    def __init__(self, nodes: int) -> None:
        super().__init__(nodes=nodes, bare=True)

    def attempt(self, node: str, script: str, text: str = "") -> tuple[int, str]:
        """Runs a shell script in /var/tmp with `text` as its input. Returns the exit status and all output."""
        done = run(RELEVO, "lab", "exec", "--name", self.name, node, "--", "sh", "-ec", f"cd /var/tmp; {script}", input=text, check=False)
        return done.returncode, done.stdout + done.stderr

    def script(self, node: str, script: str, text: str = "") -> str:
        """Runs a shell script that must succeed, and returns all output."""
        status, output = self.attempt(node, script, text)
        assert status == 0, f"{node}: {script}: exit {status}\n{output}"
        return output

    def api_status(self, node: str, path: str, token: str = "") -> int:
        """Returns the HTTP status of a GET request, or 0 if the host does not answer."""
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
        with client_network(self):
            status, body = fetch(node, PREFIX + path, API_PORT, tls=tls, token=token)
        if status:
            validate_response("GET", PREFIX + path, None, status, "application/json", body)
        return int(status)

    def metrics_status(self, node: str, path: str = "/metrics", token: str = "") -> int:
        """Returns the HTTP status of a request to the metrics port, or 0 if the port is closed."""
        with client_network(self):
            return int(fetch(node, path, token=token)[0])

    def create_token(self, name: str) -> str:
        return str(self.sh("nodo1", "relevo", "token", "create", name, "--role", "viewer").strip())

    def authenticate(self, *nodes: str) -> None:
        for node in nodes:
            self.script(node, "echo hacluster:secret | chpasswd")
            wait_until(f"relevo-hostd answers on {node}", lambda: self.api_status(node, "about") == 200)
        self.script("nodo1", f"pcs host auth {' '.join(f'{full_name(node)} addr={address_of(node)}' for node in nodes)} {LOGIN}")

    def create_cluster(self, *nodes: str) -> None:
        self.authenticate(*nodes)
        # With the long token timeout, a busy test machine causes no membership change.
        self.script("nodo1", f"pcs cluster setup cluster1 {' '.join(map(full_name, nodes))} totem token=3000 --start")
        self.wait_for_members(*nodes)
        self.script("nodo1", "pcs property set stonith-enabled=false; pcs resource defaults update resource-stickiness=100")

    def wait_for_members(self, *nodes: str) -> None:
        for node in nodes:
            wait_until(f"{node} sees {len(nodes)} members", lambda: self.attempt(node, "cibadmin -Q")[1].count('join="member"') == len(nodes), 60, 0.2)

    def create_secret_resource(self, name: str, path: str) -> None:
        """Creates a resource whose secret is the path of its state file. That file proves which value the agent received."""
        self.script("nodo1", f"""pcs resource create {name} ocf:pacemaker:Dummy --disabled; crm_resource --wait
                                 relevo secret set {name} state; pcs resource enable {name} --wait=60""", path)

    def install_agent(self, name: str, script: str) -> None:
        """Installs ocf:test:NAME on all hosts, whose /usr is read-only."""
        for node in self.nodes():
            self.script(node, f"""mkdir -p /run/ocf/test; cat > /run/ocf/test/{name}; chmod 755 /run/ocf/test/{name}
                mount -t overlay overlay -o lowerdir=/run/ocf:/usr/lib/ocf/resource.d /usr/lib/ocf/resource.d""", script)

    def has_file(self, node: str, path: str) -> bool:
        return self.attempt(node, f"test -e {path}")[0] == 0

    def has_failures(self) -> bool:
        return "<failure " in self.script("nodo1", "crm_resource --wait; crm_mon --output-as xml")
