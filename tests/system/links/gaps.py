"""Removes link 0 from a running cluster, and then uses every feature that depends on link numbers."""
import json
import re

from labkit import Lab, expect, main, wait_until
from metrics_client import client_network, scrape, wait_for_hosts

CONF = "/etc/relevo/cluster.conf"


def addresses(lab: Lab, network: int) -> list[str]:
    return [f"{node}=172.31.{network}.{11 + place}" for place, node in enumerate(lab.nodes())]


def ring(lab: Lab, node: str = "nodo1") -> str:
    return str(re.findall(r"Ring ID:\s*(\S+)", lab.sh(node, "corosync-quorumtool", "-s"))[0])


def expect_links(lab: Lab, numbers: list[int]) -> None:
    for node in lab.nodes():
        def is_connected() -> bool:
            text = lab.sh(node, "corosync-cfgtool", "-s", check=False)
            return re.findall(r"LINK ID (\d)", text) == list(map(str, numbers)) and text.count("\tconnected") == 2 * len(numbers)
        wait_until(f"{node} has the links {numbers}", is_connected)
        ports = re.findall(r":(54\d\d) ", lab.sh(node, "ss", "-Huln"))
        expect(sorted(ports) == [str(5405 + number) for number in numbers], f"{node} listens only on the links {numbers}")


def link(lab: Lab, *words: str) -> str:
    return lab.sh("nodo1", "sh", "-c", 'pcs cluster link "$@" 2>&1; echo "exit $?"', "sh", *words)


def change_links(lab: Lab) -> None:
    lab.lab("link-down", "nodo3", "1")
    wait_until("link 1 is down", lambda: "disconnected" in lab.sh("nodo1", "corosync-cfgtool", "-s", check=False))
    expect("exit 1" in link(lab, "remove", "0"), "the only working link to a node is not removed")
    lab.lab("link-up", "nodo3", "1")
    expect_links(lab, [0, 1])
    before = ring(lab)
    for words, numbers in ((["remove", "0"], [1]), (["add", *addresses(lab, 0), "options", "linknumber=5"], [1, 5]),
                           (["update", "5", "options", "link_priority=9"], [1, 5]), (["remove", "5"], [1]),
                           (["add", *addresses(lab, 0)], [0, 1]), (["remove", "0"], [1]),
                           (["add", *addresses(lab, 0), "options", "linknumber=3"], [1, 3])):
        expect("exit 0" in (said := link(lab, *words)), f"link {' '.join(words)}: {said}")
        expect_links(lab, numbers)
    expect(ring(lab) == before, "the membership has not changed")


def check_reports(lab: Lab) -> None:
    keys = lab.sh("nodo2", "corosync-cmapctl")
    expect("r(1) ip(172.31.1.11) r(3) ip(172.31.0.11) " in keys and not re.search(r"ring[02]_addr|interface\.[02]\.", keys),
           "the cmap keys have no entry for a gap")
    expect(lab.sh("nodo2", "corosync-cfgtool", "-a", "1").split() == ["172.31.1.11", "172.31.0.11"], "a node has two addresses")
    expect("172.31.1.12" in lab.sh("nodo2", "corosync-quorumtool", "-l", "-i"), "quorumtool shows the first address")
    findings = json.loads(lab.sh("nodo1", "relevo", "doctor", "--json", "--only", "network", check=False))["findings"]
    expect(all(one["status"] == "PASS" for one in findings if one["id"] != "network.mtu"), f"the network checks pass: {findings}")
    lab.sh("nodo1", "relevo", "metrics", "enable")
    wait_until("the metrics have the link numbers",
               lambda: sorted(re.findall(r'corosync_rings\S*number="(\d)"', " ".join(scrape("nodo1")))) == ["1", "3"])


def restart_and_replace(lab: Lab) -> None:
    lab.sh("nodo2", "pcs", "cluster", "stop")
    lab.sh("nodo2", "pcs", "cluster", "start")
    expect_links(lab, [1, 3])
    lab.sh("nodo1", "pcs", "cluster", "node", "remove", "nodo3")
    lab.sh("nodo1", "pcs", "cluster", "node", "add", "nodo3", "addr=172.31.1.13", "addr=172.31.0.13", "--start")
    expect("ring3_addr: 172.31.0.13" in lab.sh("nodo2", "cat", CONF), "a new node gets the existing link numbers")
    expect_links(lab, [1, 3])


def test() -> None:
    with Lab(nodes=3, links=2) as lab, client_network(lab):
        wait_for_hosts(lab)
        for step in (change_links, check_reports, restart_and_replace):
            step(lab)


main(test)
