"""What the tests of `relevo service sync` share: a cluster with nginx, the command, and the views of a client and an administrator."""
import contextlib
import json
import sys
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from front_ends import Reply, execute
from key_pairs import SITE, KeyPair, make_key_pair, site, site_files
from labkit import VIP, Lab, expect, main, run, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file
from trial_lab import ACTIVE, NODES, on_both, pair

PATIENCE = 240  # seconds; a node looks for new revisions once a minute
SAVED_FILES = "/var/lib/relevo/saved-files"
STOP_HOSTD = "systemctl stop relevo-hostd relevo-hostd-helper"
CURRENT = ("current", "current")


def run_scenario(scenarios: Mapping[str, Callable[[Lab], None]], *programs: tuple[str, str], hosts: int = 2) -> None:
    """Runs the scenario that the command line names, on a new cluster of two nodes. `programs` has names and packages."""
    def test() -> None:
        for program, package in (("curl", "curl"), ("openssl", "openssl"), *programs):
            need_program(program, package)
        with pair(hosts) as lab:
            scenarios[sys.argv[1]](lab)

    if len(sys.argv) != 2 or sys.argv[1] not in scenarios:
        sys.exit(f"usage: {sys.argv[0]} {'|'.join(scenarios)}")
    main(test)


def command(lab: Lab, node: str, line: str, user: str = "root") -> Reply:
    """Runs a command that may fail, and prints its output."""
    reply = execute(lab, node, line, user)
    print(reply.request, *reply.text.splitlines(), sep="\n    ", flush=True)
    return reply


def sync(lab: Lab, options: str = "", node: str = ACTIVE, service: str = "nginx") -> Reply:
    return command(lab, node, f"relevo service sync {service} {options}")


def write_site(lab: Lab, release: int, keys: KeyPair, node: str = ACTIVE) -> None:
    for path, text, mode in site_files(release, keys):
        write_file(lab, node, path, text, mode)


def add_nginx(lab: Lab, options: str = "") -> KeyPair:
    """Adds the service with release 1 of the site. The standby has only the files of Debian's package before that."""
    keys = make_key_pair()
    shell(lab, ACTIVE, "rm /etc/nginx/sites-enabled/default")
    write_site(lab, 1, keys)
    expect(command(lab, ACTIVE, f"relevo service add nginx --vip {VIP} --http / --files /etc/nginx {options}").is_accepted, "the service is added")
    wait_served(lab, ACTIVE, 1)
    return keys


def deploy(lab: Lab, release: int, node: str = ACTIVE) -> None:
    write_file(lab, node, SITE, site(release))
    expect(sync(lab, node=node).is_accepted, f"release {release} is synced")
    wait_served(lab, node, release)


def prevent_trials(lab: Lab, unit: str) -> None:
    """Makes the start of a unit depend on the lab's client, which a trial cannot reach."""
    for node in NODES:
        write_file(lab, node, f"/etc/systemd/system/{unit}.service.d/database.conf", "[Service]\nExecStartPre=/bin/ping -c 1 -w 30 172.31.0.1\n")
    on_both(lab, "systemctl daemon-reload")


def served(lab: Lab, address: str = VIP) -> tuple[str, int] | None:
    """Returns the node and the release that answer a client."""
    words = run("ip", "netns", "exec", f"{lab.name}-client", "curl", "--silent", "--fail", "--noproxy", "*", "--connect-timeout", 2,
                "--max-time", 30, f"http://{address}/", check=False).stdout.split()
    return (words[0].split(".")[0], int(words[2])) if len(words) == 3 else None


def wait_served(lab: Lab, node: str, release: int, address: str = VIP) -> None:
    wait_until(f"{node} serves release {release}", lambda: served(lab, address) == (node, release), PATIENCE, 0.2)


def move(lab: Lab, node: str, service: str = "nginx") -> None:
    shell(lab, node, f"relevo service move {service} {node}")
    wait_idle(lab, node)


def listed(lab: Lab, node: str = ACTIVE) -> dict[str, Any]:
    """Returns the entry of the only service, or nothing while the node is not in the cluster."""
    services = json.loads(lab.sh(node, "relevo", "service", "list", "--json", check=False) or "[]")
    return dict(services[0]) if isinstance(services, list) and services else {}


def revisions(lab: Lab, field: str = "id", node: str = ACTIVE) -> tuple[Any, ...]:
    """Returns a field of each node's revision, in the order of the nodes' names."""
    return tuple(one[field] for one in sorted(listed(lab, node).get("file_revisions", []), key=lambda one: str(one["node"])))


def wait_states(lab: Lab, states: tuple[str, ...] = CURRENT, node: str = ACTIVE) -> None:
    try:
        wait_until(f"the states of the files are {states}", lambda: revisions(lab, "state", node) == states, PATIENCE, 0.3)
    except AssertionError:
        print(listed(lab, node))
        raise


def check_files_now(lab: Lab, node: str) -> None:
    """Runs the check that a node otherwise runs once a minute."""
    shell(lab, node, "echo {} | relevo host-operation catch-up-files")


def contents(lab: Lab, node: str, directory: str = "/etc/nginx") -> str:
    """Describes every entry of a directory, with its type, mode, owner and content."""
    return str(shell(lab, node, f"cd {directory}; (find . -printf '%p %y %m %u:%g %l\\n'; find . -type f -exec md5sum {{}} +) | sort"))


def expect_same_files(lab: Lab, directory: str = "/etc/nginx", nodes: tuple[str, str] = NODES) -> None:
    first, second = (set(contents(lab, node, directory).splitlines()) for node in nodes)
    expect(first == second, f"{' and '.join(nodes)} have the same {directory} {sorted(first ^ second) or ''}")


def saved_copies(lab: Lab, node: str, path: str, service: str = "nginx") -> str:
    """Returns the content of all saved copies of a file."""
    return str(shell(lab, node, f"cat {SAVED_FILES}/{service}/*{path} 2>/dev/null", check=False))


def expect_no_failure(lab: Lab, node: str = ACTIVE) -> None:
    expect("fail-count-" not in shell(lab, node, "cibadmin -Q -o status"), "the cluster has counted no failure")


@contextlib.contextmanager
def hostd_stopped(lab: Lab, node: str) -> Iterator[None]:
    shell(lab, node, STOP_HOSTD)
    yield
    shell(lab, node, "systemctl start relevo-hostd")
