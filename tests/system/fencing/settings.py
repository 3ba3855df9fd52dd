"""Unsafe settings are reported by every status view, and a cluster-glue plugin either runs or is refused."""
import argparse
import subprocess
from collections.abc import Callable

from kit import Client, cluster
from lab_hosts import full_name
from labkit import RELEVO, Lab, expect, main, run, wait_until
from skips import has_program

NODE, NODE_ADDRESS, TARGET = "nodo1", "172.31.0.11", "nodo3"
CLUSTER_CONF = "/etc/relevo/cluster.conf"
PLUGIN = f"""#!/bin/sh
case $1 in
  getconfignames) echo tag ;;
  gethosts) echo {full_name(TARGET)} ;;
  on|off|reset) echo "$1 $2 $tag" >> /run/plugin.calls ;;
  getinfo-xml) echo '<parameters><parameter name="tag"><content type="string"/></parameter></parameters>' ;;
  getinfo-*) echo vm ;;
esac
"""


def shell(lab: Lab, line: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
    return run(RELEVO, "lab", "exec", "--name", lab.name, NODE, "--", "sh", "-ec", line, check=check)


def check_warning(lab: Lab, client: Client, warning: str, cause: str, correction: str) -> None:
    """Checks that the warning appears after the command line `cause`, and disappears after `correction`."""
    login = client.log_in(to=NODE_ADDRESS)
    views: dict[str, Callable[[], str]] = {
        "pcs status": lambda: shell(lab, "pcs status").stdout,
        "crm_verify": lambda: shell(lab, "crm_verify -L", check=False).stderr,
        "the web UI": lambda: client.api("state", login=login, to=NODE_ADDRESS).body,
    }
    for line, is_unsafe in ((cause, True), (correction, False)):
        shell(lab, line)
        for name, view in views.items():
            sentence = f"{name} {'shows' if is_unsafe else 'no longer shows'} '{warning}'"
            expect(wait_until(sentence, lambda: (warning in view()) == is_unsafe, 10), sentence)


def ignored_quorum(lab: Lab, client: Client) -> None:
    check_warning(lab, client, "no-quorum-policy=ignore is unsafe with 3 votes",
                  "pcs property set no-quorum-policy=ignore", "pcs property set no-quorum-policy=stop")


def fast_timers(lab: Lab, client: Client) -> None:
    # The views read cluster.conf. The daemons keep their timers, because the file is not reloaded.
    shell(lab, f"cp {CLUSTER_CONF} /run/cluster.conf; sed -i '/^totem/a profile: fast' {CLUSTER_CONF}")
    check_warning(lab, client, "fencing is enabled with a short token timeout",
                  "pcs property set stonith-enabled=true", "pcs property set stonith-enabled=false")
    shell(lab, f"cp /run/cluster.conf {CLUSTER_CONF}")


def missing_plugin(lab: Lab, _client: Client) -> None:
    for line in ("pcs stonith create absent external/absent", "crm configure primitive absent stonith:external/absent"):
        done = shell(lab, line, check=False)
        expect(done.returncode != 0 and "cluster-glue" in done.stderr, f"'{line}' is refused, and the error names cluster-glue")


def installed_plugin(lab: Lab, _client: Client) -> None:
    if not has_program("stonith", "cluster-glue"):
        return
    for node in lab.nodes():
        # Each lab host has its own mount namespace.
        lab.sh(node, "sh", "-ec", 'mkdir /etc/plugins; printf %s "$1" > /etc/plugins/vm; chmod +x /etc/plugins/vm; '
               "mount --bind /etc/plugins /usr/lib/stonith/plugins/external", "-", PLUGIN)
    # The plugin leaves the target running, as a network fence does.
    shell(lab, "crm --force configure primitive power stonith:external/vm params tag=blue network_fencing=true")
    shell(lab, "pcs property set stonith-enabled=true")
    shell(lab, f"pcs stonith fence {full_name(TARGET)}")
    calls = "".join(lab.sh(node, "cat", "/run/plugin.calls", check=False) for node in lab.nodes())
    expect(calls == f"reset {full_name(TARGET)} blue\n", f"the plugin resets the node and gets its parameter: {calls!r}")


# installed_plugin is the last case, because its target leaves the cluster.
CASES: list[Callable[[Lab, Client], None]] = [ignored_quorum, fast_timers, missing_plugin, installed_plugin]


def test() -> None:
    names = [case.__name__ for case in CASES]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", nargs="+", choices=names, default=names, metavar="CASE", help="run only these cases: " + " ".join(names))
    options = parser.parse_args()
    with cluster("curl", nodes=3) as (lab, key):
        for case in CASES:
            if case.__name__ in options.only:
                case(lab, Client(lab, key))


main(test)
