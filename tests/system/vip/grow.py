"""A cluster from the quick start stays safe when it gets a service and a third node.

Also checks, on the same cluster: an interrupted `vip add`, `vip repair`, the back-off of failed starts, the limits on
patterns, undo, the error for moving a colocated resource, the routes of an isolated node,
and that the history and the cluster report hide passwords.
"""
import os
import re
import subprocess
import time

from labkit import RELEVO, Lab, expect, main, run, wait_until
from skips import skip_part

NEEDS_QUORUM = "172.31.0.20"
LAST_NODE_STANDING = "172.31.0.21"
SOURCE_ADDRESS = "172.31.0.22"
IPSRCADDR = "/usr/lib/ocf/resource.d/heartbeat/IPsrcaddr"
LEGACY_PROPERTIES = ("no-quorum-policy=ignore", "start-failure-is-fatal=false", "dc-deadtime=4s")
AGENT_WITH_PRIVATE_PARAMETER = """#!/bin/sh
test "$1" = meta-data || exit 7
echo '<resource-agent name="vault"><parameters><parameter name="pin" private="1"><content type="string"/></parameter>
<parameter name="options"><content type="string"/></parameter></parameters><actions/></resource-agent>'
"""


def shell(lab: Lab, node: str, line: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
    return run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-c", line, check=check)


def join(lab: Lab, node: str) -> None:
    shell(lab, node, shell(lab, "nodo1", "relevo vip invite").stdout.splitlines()[-1])


def properties(lab: Lab) -> set[str]:
    return set(re.findall(r' name="([^"]+)"', lab.sh("nodo1", "cibadmin", "-Q", "-o", "crm_config")))


def check_interrupted_add(lab: Lab) -> None:
    add = f"relevo vip add {NEEDS_QUORUM} --check 'file /tmp'"
    shell(lab, "nodo1", f"{add} & until [ -S /run/relevo/membership.sock ]; do sleep 0.01; done; kill -KILL $!")
    # The second attempt is interrupted after it has created the address, while it waits for the check.
    shell(lab, "nodo1", f"{add} & until cibadmin -Q 2>&1 | grep -q IPaddr2; do kill -0 $! || exit; sleep 0.05; done; kill -KILL $!")
    added = shell(lab, "nodo1", add).stdout
    expect("nodo1 holds the virtual IP" in added and "health checks: file /tmp" in added, "a repeated 'vip add' completes an interrupted one")
    expect(shell(lab, "nodo1", add, check=False).returncode != 0, "after that, the address is a duplicate")
    other = "relevo vip add 172.31.0.77"
    refused = shell(lab, "nodo1", f"{other} --prefer nowhere", check=False)
    expect(refused.returncode == 1 and "172.31.0.77" not in shell(lab, "nodo1", "cibadmin -Q").stdout, "with an unknown node, nothing is added")
    until_active = "until ip address | grep -q 172.31.0.77/; do kill -0 $! || exit; sleep 0.05; done"
    ended = shell(lab, "nodo1", f"{other} --check 'file /etc' & {until_active}; kill -TERM $!; wait $!", check=False)
    expect(ended.returncode == 143 and "was not added" in ended.stderr, f"a terminated 'vip add' reverts its change: {ended.stderr}")
    left = shell(lab, "nodo1", "ip address; cibadmin -Q --scope configuration").stdout
    expect("172.31.0.77" not in left and "/etc" not in left, "neither the address nor its check remains")
    expect(properties(lab) == {"cluster-name", "stonith-enabled"}, "'vip add' sets no property except stonith-enabled, and the cluster has its name")


def check_repair(lab: Lab) -> None:
    lab.sh("nodo1", "pcs", "property", "set", *LEGACY_PROPERTIES)
    verified = shell(lab, "nodo1", "crm_verify -L")
    for text in (lab.sh("nodo1", "pcs", "status"), verified.stderr):
        expect("unsafe with 3 votes" in text and "relevo vip repair" in text, "the properties of an earlier release cause a warning")
    lab.sh("nodo1", "relevo", "vip", "repair")
    expect(properties(lab) == {"cluster-name", "stonith-enabled"} and "vip repair" not in lab.sh("nodo1", "pcs", "status"), "'vip repair' corrects them")


def check_isolated_node(lab: Lab) -> None:
    shell(lab, "nodo1", "pcs constraint location db prefers nodo1=100")
    shell(lab, "nodo1", f"relevo vip prefer {NEEDS_QUORUM} nodo1")
    wait_until("db runs on nodo1", lambda: shell(lab, "nodo1", "test -e /tmp/db-runs", check=False).returncode == 0)
    lab.lab("partition", "1:2,3")
    wait_until("only the majority has the first address", lambda: lab.owners(NEEDS_QUORUM) in (["nodo2"], ["nodo3"]))
    wait_until("db stops on nodo1", lambda: shell(lab, "nodo1", "test -e /tmp/db-runs", check=False).returncode != 0)
    time.sleep(3)  # longer than the lease of an address
    expect("nodo1" in lab.owners(LAST_NODE_STANDING), "an isolated node keeps only the address that needs no quorum")
    lab.lab("heal")
    lab.wait_owner("nodo1", address=NEEDS_QUORUM)
    lab.wait_owner("nodo1", address=LAST_NODE_STANDING)


def check_isolated_node_keeps_routes(lab: Lab) -> None:
    """Linux deletes a route when its source address is removed. An isolated node removes the address before IPsrcaddr has stopped."""
    if not os.path.exists(IPSRCADDR):
        skip_part(f"{IPSRCADDR} is missing (package resource-agents)")
        return

    def routes() -> list[str]:
        return str(lab.sh("nodo1", "ip", "route")).splitlines()

    for node in lab.nodes():
        lab.sh(node, "ip", "route", "replace", "default", "via", "172.31.0.1")
    destinations = [route.split()[0] for route in routes()]
    shell(lab, "nodo1", f"""set -e
        pcs resource create ip ocf:heartbeat:IPaddr2 ip={SOURCE_ADDRESS} cidr_netmask=16 --group routed
        pcs constraint location routed prefers nodo1
        pcs resource create source ocf:heartbeat:IPsrcaddr ipaddress={SOURCE_ADDRESS} cidr_netmask=16 --group routed
        pcs resource create slow ocf:heartbeat:Delay startdelay=0 mondelay=0 stopdelay=2 --group routed --wait=60""")
    expect(all(f"src {SOURCE_ADDRESS}" in route for route in routes()), "IPsrcaddr makes the virtual IP the source address of each route")
    lab.lab("partition", "1:2,3")
    wait_until("the address fails over", lambda: lab.owners(SOURCE_ADDRESS) in (["nodo2"], ["nodo3"]))
    sentence = "an isolated node that ran IPsrcaddr keeps its routes"
    expect(wait_until(sentence, lambda: [route.split()[0] for route in routes()] == destinations), sentence)
    lab.lab("heal")
    sentence = "the node rejoins the cluster and runs the group again"
    expect(wait_until(sentence, lambda: sum(f"src {SOURCE_ADDRESS}" in route for route in routes()) == len(destinations), 60, 0.2), sentence)


def check_backoff(lab: Lab) -> None:
    # Dummy cannot create its state file in /proc, so each start fails.
    shell(lab, "nodo1", "pcs property set start-failure-is-fatal=false && pcs resource create app ocf:heartbeat:Dummy state=/proc/app --force")
    time.sleep(4)
    counts = [int(count) for count in re.findall(r": (\d+)$", lab.sh("nodo1", "pcs", "resource", "failcount", "show", "app"), re.M)]
    expect(len(counts) > 0 and 2 <= max(counts) <= 10, f"a start that keeps failing is retried with a delay {counts}")
    shell(lab, "nodo1", "pcs resource delete app --force && pcs property unset start-failure-is-fatal")


def check_move_of_colocated_resource(lab: Lab) -> None:
    address = f"address-{NEEDS_QUORUM}"
    shell(lab, "nodo1", f"pcs resource create web ocf:heartbeat:Dummy --with {address} --wait=30")
    source = lab.owners(NEEDS_QUORUM)[0]
    target = next(node for node in lab.nodes() if node != source)
    shell(lab, "nodo1", f"pcs resource move web {target}")
    expect(lab.owners(NEEDS_QUORUM) == [target], "a move takes the address along")
    shell(lab, "nodo1", f"pcs constraint location add stay {address} {target}.example.com 10000")
    refused = shell(lab, "nodo1", f"pcs resource move web {source}", check=False)
    expect(refused.returncode == 1 and f"'stay' makes '{address}' prefer" in refused.stderr,
           f"a refused move names the constraint of the colocated address: {refused.stderr}")
    shell(lab, "nodo1", "pcs resource delete web; pcs constraint remove stay")


def check_private_parameter(lab: Lab) -> None:
    lab.sh("nodo1", "sh", "-ec", """mkdir -p /etc/ocf/test; echo "$0" > /etc/ocf/test/vault; chmod +x /etc/ocf/test/vault
        mount -t overlay overlay -o lowerdir=/etc/ocf:/usr/lib/ocf/resource.d /usr/lib/ocf/resource.d""", AGENT_WITH_PRIVATE_PARAMETER)
    shell(lab, "nodo1", "pcs resource create safe ocf:test:vault pin=sesame3 options=username=u,password=sesame4 --disabled &&"
                        "pcs resource update safe pin=sesame5")
    shown = shell(lab, "nodo1", "relevo undo --plan && pcs config checkpoint && cd /tmp && pcs cluster report safe && tar -xjOf safe.tar.bz2").stdout
    expect('name="pin"' in shown and "pin set to a new value (hidden)" in shown and "sesame" not in shown,
           "the history and the cluster report hide a private parameter and a password inside a value")
    shell(lab, "nodo1", "pcs resource delete safe")


def check_limits_and_undo(lab: Lab) -> None:
    deep = "(" * 20000 + "x" + ")" * 20000
    for line in (f"pcs constraint location add deep 'regexp%{deep}' nodo1 5",
                 """cibadmin -C -o constraints -X '<rsc_location id="l" rsc-pattern="web[" node="nodo1" score="1"/>'"""):
        refused = shell(lab, "nodo2", line, check=False)
        expect(refused.returncode != 0 and "not a valid regular expression" in refused.stderr, "the resource manager refuses a bad pattern")
    shell(lab, "nodo1", "pcs resource update db password=sesame1 --force && pcs resource update db password=sesame2 --force")
    shown = shell(lab, "nodo1", "relevo undo --plan; relevo history; relevo history --json; pcs config checkpoint").stdout
    expect("password set to a new value (hidden)" in shown and "sesame" not in shown, "the history hides passwords")

    def configuration() -> str:
        return lab.sh("nodo1", "cibadmin", "-Q", "-o", "configuration")

    states = []
    for line in ("pcs tag create T db", f"pcs tag update T add address-{NEEDS_QUORUM}", "pcs node standby nodo2", "pcs node unstandby nodo2",
                 "pcs resource restart db", "pcs resource move db nodo3", f"relevo vip remove {LAST_NODE_STANDING}",
                 "cibadmin -Q > /tmp/f && pcs -f /tmp/f resource disable db && pcs -f /tmp/f property set batch-limit=9 && cibadmin -R -x /tmp/f",
                 "pcs tag remove T", "pcs resource delete db"):
        states.append((line, configuration()))
        shell(lab, "nodo1", line)
    for line, before in reversed(states):
        shell(lab, "nodo1", "relevo undo --yes")
        expect(configuration() == before, f"undo reverts '{line}'")
    shell(lab, "nodo1", "for i in 1 2 3 4 5 6; do crm_attribute -N nodo2.example.com -n a$i -v 1 & done; wait")
    for _ in range(6):
        shell(lab, "nodo1", "relevo undo --yes")
    expect(configuration() == states[0][1], "concurrent changes are recorded and undone one by one")


def test() -> None:
    with Lab(nodes=3, bare=True) as lab:
        check_interrupted_add(lab)
        join(lab, "nodo2")
        join(lab, "nodo3")
        check_repair(lab)
        shell(lab, "nodo1", f"relevo vip add {LAST_NODE_STANDING} --without-quorum --prefer nodo1")
        shell(lab, "nodo1", "pcs resource create db ocf:heartbeat:Dummy state=/tmp/db-runs --wait=30")
        check_limits_and_undo(lab)
        check_move_of_colocated_resource(lab)
        check_private_parameter(lab)
        check_backoff(lab)
        check_isolated_node(lab)
        check_isolated_node_keeps_routes(lab)


main(test)
