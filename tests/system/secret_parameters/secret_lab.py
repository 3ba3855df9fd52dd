"""A lab with agents that record the digest of the secret that they receive, and that also print the secret."""
import hashlib
import subprocess

from labkit import RELEVO, expect, run, wait_until
from releases import PLACE, Hosts, today

KEYS = "/var/lib/relevo/secret-keys"
# The parameter is named `login`, so that the masking of names such as `password` cannot make a test pass.
METADATA = """<resource-agent name="recorder"><version>1.1</version><parameters>
<parameter name="login"><content type="string"/></parameter><parameter name="port"><content type="string"/></parameter>
</parameters><actions>{}</actions></resource-agent>"""
RECORD = """echo "$name $action $(printf %s "$login" | md5sum | cut -c1-32)" >> /var/tmp/calls
echo "ERROR: logging in with $login" >&2"""


def metadata(actions: str) -> str:
    return METADATA.format("".join(f'<action name="{name}" timeout="20s"/>' for name in actions.split()))


RESOURCE_AGENT = f"""#!/bin/sh
[ $1 = meta-data ] && exec echo '{metadata("start stop monitor validate-all")}'
name=$OCF_RESOURCE_INSTANCE action=$1 login=$OCF_RESKEY_login
{RECORD}
case $1 in
  start) touch /run/$name.active;;
  stop) rm -f /run/$name.active;;
  monitor) [ -e /run/$name.active ] || exit 7;;
esac
"""
FENCE_AGENT = f"""#!/bin/sh
name=fence action=metadata
[ $# -gt 0 ] || while read -r line; do
  case $line in action=*) action=${{line#*=}};; login=*) login=${{line#*=}};; port=*) port=${{line#*=}};; esac
done
[ $action = metadata ] && exec echo '{metadata("on off reboot monitor validate-all")}'
{RECORD}
[ $action != off ] || exec /etc/relevo-lab/fence_relevo_lab -o off -n $port
"""


def digest(value: str) -> str:
    return hashlib.md5(value.encode()).hexdigest()


class SecretLab(Hosts):
    def attempt(self, node: str, script: str, text: str = "") -> subprocess.CompletedProcess[str]:
        """Runs a shell command with `text` as its input."""
        path = f"PATH={PLACE}/bin:{PLACE}/bin/compat:/usr/sbin:/usr/bin:/sbin:/bin"
        return run(RELEVO, "lab", "exec", "--name", self.name, node, "--", "env", path, "sh", "-ec", script, input=text, check=False)

    def script(self, node: str, script: str, text: str = "") -> str:
        """Runs a shell command that must succeed, and returns both of its outputs."""
        done = self.attempt(node, script, text)
        assert done.returncode == 0, f"{script}: exit {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout + done.stderr

    def expect_refusal(self, script: str, reason: str, text: str = "", node: str = "nodo1") -> None:
        done = self.attempt(node, script, text)
        expect(done.returncode != 0 and reason in done.stderr, f"'{script}' is refused: {done.stderr.strip()}")

    def prepare(self) -> None:
        for node in self.nodes():
            self.install(node, today())
            for path, text in ((f"{PLACE}/ocf/resource.d/relevo/recorder", RESOURCE_AGENT), ("/etc/relevo-lab/fence_recorder", FENCE_AGENT)):
                self.script(node, f"cat > {path}; chmod 755 {path}; touch /var/tmp/calls", text)
        self.configure()
        for node in self.nodes():
            # A busy test machine must not cause a membership change.
            self.script(node, "sed -i 's/version: 2/&\\n    token: 2000/' /etc/relevo/cluster.conf")

    def start_nodes(self, *nodes: str) -> None:
        for node in nodes:
            self.start(node, wait=False)
        for node in nodes:
            wait_until(f"{node} sees all nodes online",
                       lambda: self.attempt(node, "cibadmin -Q").stdout.count('join="member"') == self.count, 60, 0.2)

    def calls(self, node: str) -> list[str]:
        return self.script(node, "cat /var/tmp/calls").splitlines()

    def expect_call(self, node: str, call: str, value: str) -> None:
        wait_until(f"'{call}' on {node} receives the value", lambda: f"{call} {digest(value)}" in self.calls(node), 60, 0.2)
        print(f"ok   '{call}' on {node} receives the value")
