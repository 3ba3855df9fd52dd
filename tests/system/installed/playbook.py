"""packaging/ansible/site.yml on three bare hosts with a real systemd: two nodes from today's package, and a name server.

The virtual IP answers under its name. What is added to the variables reaches the cluster in one change, and a second run changes nothing.
"""
import base64
import contextlib
import json
import os
import re
import shutil
import sys
import tempfile

from labkit import BIN, expect, main, run, wait_until
from skips import has_program
from testhosts import CLEAN, HERE, HOST, SOURCE, need_systemd, sh, todays_package

ON_A_CLUSTER = ("--start-at-task", "Wait for quorum")  # what comes before is there
ONE, TWO, DNS = (f"p{os.getpid()}{letter}" for letter in "abc")
PLAYBOOKS = os.path.join(SOURCE, "packaging/ansible")
INVENTORY = {
    "vars": {
        "ansible_ssh_executable": f"{HERE}/ssh-to-testhost",
        "ansible_ssh_transfer_method": "piped",
        "ansible_python_interpreter": "/usr/bin/python3",
        "ansible_become": False,
        "virtual_ip": "10.9.1.100",
        "virtual_ip_prefix": 24,
        "ha_cluster_hacluster_password": "relevo",
    },
    "children": {
        "nodes": {"hosts": {ONE: {"relevo_address": "10.9.1.1"}, TWO: {"relevo_address": "10.9.1.2"}}},
        "dns": {"hosts": {DNS: {}}},
    },
}


def attrs(**values):
    return [{"attrs": [{"name": name, "value": value} for name, value in values.items()]}]


MORE = {
    "ha_cluster_node_options": [{"node_name": TWO, "attributes": attrs(site="b")}],
    "ha_cluster_resource_primitives": [
        {"id": "CLUSTER_IP", "agent": "ocf:heartbeat:IPaddr2", "instance_attrs": attrs(ip="10.9.1.100", cidr_netmask=24),
         "operations": [{"action": "monitor", **attrs(interval="10s")[0]}]},
        {"id": "web", "agent": "ocf:heartbeat:Dummy", "meta_attrs": attrs(**{"migration-threshold": 3})},
        {"id": "probe", "agent": "ocf:heartbeat:Dummy"},
        {"id": "report", "agent": "ocf:heartbeat:Dummy", "copy_operations_from_agent": False},
        {"id": "note", "agent": "ocf:heartbeat:Dummy"},
    ],
    "ha_cluster_resource_groups": [{"id": "site", "resource_ids": ["CLUSTER_IP", "web"]}],
    "ha_cluster_resource_clones": [{"resource_id": "probe", "meta_attrs": attrs(interleave=True)}],
    "ha_cluster_constraints_location": [{"resource": {"id": "site"}, "node": TWO, "options": [{"name": "score", "value": 100}]}],
    "ha_cluster_constraints_colocation": [{"resource_follower": {"id": "report"}, "resource_leader": {"id": "site"},
                                           "options": [{"name": "score", "value": "-INFINITY"}]}],
    "ha_cluster_constraints_order": [{"resource_first": {"id": "probe-clone"}, "resource_then": {"id": "site"}}],
}


@contextlib.contextmanager
def bare_hosts():
    try:
        for host in (ONE, TWO, DNS):
            run(HOST, "up", host)
            sh(host, CLEAN)
        run(HOST, "link", ONE, TWO, "10.9.1.1/24", "10.9.1.2/24")
        yield
    finally:
        for host in (ONE, TWO, DNS):
            run(HOST, "down", host, check=False)


def play(folder, variables, *options, check=True):
    """What Ansible said, and how many tasks changed something on the nodes."""
    for name, content in (("hosts.json", {"all": INVENTORY}), ("variables.json", variables)):
        with open(f"{folder}/{name}", "w", encoding="utf-8") as file:
            json.dump(content, file)
    said = run("ansible-playbook", "-i", f"{folder}/hosts.json", "-e", f"@{folder}/variables.json", *options, "site.yml", cwd=PLAYBOOKS,
               timeout=600, check=check, env={**os.environ, "LC_ALL": "C.UTF-8", "ANSIBLE_PIPELINING": "1"}).stdout  # it refuses to run in another locale
    return said, sum(int(changed) for changed in re.findall(r"changed=(\d+)", said))


def typed(text):
    """On the first node, with the commands of the package."""
    return sh(ONE, f"PATH=/usr/lib/relevo/compat:$PATH; {text}")


def configuration():
    """The CIB's version, and its configuration by lines."""
    text = typed("cibadmin --query")
    return int(re.search(r' epoch="(\d+)"', text).group(1)), text[text.index("<configuration"):text.index("</configuration")].splitlines()


def owner():
    return [host for host in (ONE, TWO) if "10.9.1.100" in sh(host, "ip -o -4 addr show dev eth0")]


def makes_a_cluster(folder):
    with open(f"{folder}/key", "wb") as file:
        file.write(os.urandom(256))
    variables = {"relevo_package": todays_package(), "ha_cluster_corosync_key_src": file.name}
    play(folder, variables)
    wait_until("an answer from the address", lambda: "1 received" in sh(TWO, "ping -c1 -W1 10.9.1.100", check=False))
    digests = {sh(host, "sha256sum /etc/corosync/authkey") for host in (ONE, TWO)}
    expect(digests == {run("sha256sum", file.name).stdout.replace(file.name, "/etc/corosync/authkey")}, "with the key that it was given")
    sh(DNS, "echo nameserver 127.0.0.1 > /etc/resolv.conf")
    expect(sh(DNS, "getent hosts www.example.com").split()[0] == "10.9.1.100", "the name server knows www.example.com")
    return variables


def configures(folder, variables):
    typed("pcs resource create by-hand ocf:heartbeat:Dummy; pcs constraint location by-hand avoids " + TWO)
    version, before = configuration()
    said, _ = play(folder, variables, "--check")
    is_shown = "start web" in said and configuration() == (version, before)
    expect(is_shown, "--check shows the plan and changes nothing" + ("" if is_shown else said))
    _, changed = play(folder, variables, *ON_A_CLUSTER)
    now, lines = configuration()
    expect((changed, now) == (1, version + 1), f"group, clone, constraints and an attribute are one change: {changed} tasks, version {version} to {now}")
    wait_until("the group where it likes to be", lambda: owner() == [TWO])
    shown = typed("crm_mon -1 -r")
    runs = re.search(rf"report\s.*Started {ONE}", shown) and "Clone Set: probe-clone" in shown
    expect(runs, "all runs as the variables say" + ("" if runs else shown))
    expect("by-hand" in shown and any("location-by-hand" in line for line in lines), "what was made by hand is still there")


def changes_only_that(folder, variables):
    typed("pcs resource disable report --wait; pcs resource group add notes note --wait")
    version, before = configuration()
    _, changed = play(folder, variables)
    expect(changed == 0 and configuration() == (version, before), "a second run changes nothing, also not what somebody has stopped or put into a group")
    variables["ha_cluster_constraints_location"][0]["options"][0]["value"] = 200
    play(folder, variables, *ON_A_CLUSTER)
    now, after = configuration()
    different = [(old, new) for old, new in zip(before, after) if old != new]
    expect(now == version + 1 and len(before) == len(after) and len(different) == 1 and 'score="200"' in different[0][1],
           f"a changed variable changes just that, in one version more: {different}")


def refuses(folder, variables):
    before = configuration()
    wrong = {**variables, "ha_cluster_resource_groups": [{"id": "site", "resources": ["web"]}]}
    said, _ = play(folder, wrong, *ON_A_CLUSTER, check=False)
    expect("ha_cluster_resource_groups, entry 1" in said and configuration() == before, "a wrong entry is named, and nothing has changed")


def removes(folder, variables):
    """As ha_cluster does it: what stands in no variable goes."""
    less = {**variables, "relevo_keep_others": False, "ha_cluster_resource_groups": [], "ha_cluster_constraints_order": [],
            "ha_cluster_constraints_colocation": [], "ha_cluster_constraints_location": []}
    play(folder, less, *ON_A_CLUSTER)
    _, lines = configuration()
    text = "".join(lines)
    expect("by-hand" not in text and "<group" not in text and "<constraints/>" in text and 'id="web"' in text,
           "without relevo_keep_others all goes that the variables do not name")


def describes_machines(folder):
    """Vagrant has no machines here, but it reads what it would make."""
    if not has_program("vagrant", "vagrant"):
        return
    places = {"VAGRANT_HOME": f"{folder}/vagrant", "VAGRANT_DOTFILE_PATH": f"{folder}/dotfiles"}
    run("vagrant", "validate", "--ignore-provider", cwd=os.path.join(SOURCE, "packaging/vagrant"), env={**os.environ, **places})


def describes_cloud(folder):
    """What cloud-init writes on a machine is a configuration and a key that the daemon takes."""
    import yaml  # Ansible brings it
    run(f"{BIN}/relevo", "keygen", f"{folder}/cluster.key")
    with open(f"{folder}/cluster.key", "rb") as key, open(os.path.join(SOURCE, "packaging/cloud-init/node.yml"), encoding="utf-8") as file:
        data = yaml.safe_load(file.read().replace(" KEY ", f" {base64.b64encode(key.read()).decode()} "))
    for item in data["write_files"]:
        path = f"{folder}/machine{item['path']}"
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, "wb") as file:
            file.write(base64.b64decode(item["content"]) if item.get("encoding") == "b64" else item["content"].encode())
        os.chmod(path, int(item["permissions"], 8))
    said = run("unshare", "--net", "sh", "-c", f"ip link set lo up; ip addr add 172.31.0.12/16 dev lo; {BIN}/relevo-membershipd --test --root {folder}/machine").stdout
    expect("this host is node 2" in said, "a machine in a cloud gets a good configuration and knows its place")


def test():
    need_systemd()
    for program, package in (("ansible-playbook", "ansible-core"), ("dh", "debhelper"), ("dnsmasq", "dnsmasq")):
        if not shutil.which(program, path=os.environ["PATH"] + ":/usr/sbin"):
            print(f"skipped: there is no {program} (package {package})")
            sys.exit(77)
    with tempfile.TemporaryDirectory() as folder, bare_hosts():
        describes_machines(folder)
        describes_cloud(folder)
        variables = {**makes_a_cluster(folder), **MORE}
        configures(folder, variables)
        changes_only_that(folder, variables)
        refuses(folder, variables)
        removes(folder, variables)


if __name__ == "__main__":
    main(test)
