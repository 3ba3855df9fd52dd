"""A gap in the link numbers works while a member runs the previous release, and after its upgrade."""
from labkit import expect, main, wait_until
from releases import Hosts, Programs, today

CONF = "/etc/relevo/cluster.conf"


def test() -> None:
    with Programs() as former, Hosts(nodes=3, links=2) as hosts:
        def link(*words: str) -> str:
            return hosts.sh("nodo1", "sh", "-c", 'pcs cluster link "$@" 2>&1; echo "exit $?"', "sh", *words)

        def wait_for_members() -> None:
            wait_until("three members", lambda: "3 of 3 nodes" in hosts.sh("nodo1", "relevo", "membership", "status", check=False))

        for node in hosts.nodes():
            hosts.install(node, former.top if node == "nodo3" else today())
        hosts.configure()
        for node in hosts.nodes():
            hosts.start(node, wait=False)
        wait_for_members()
        wait_until("a second link", lambda: "exit 0" in link("add", "nodo1=172.31.1.11", "nodo2=172.31.1.12", "nodo3=172.31.1.13"), every=0.5)
        wait_until("link 0 is removed", lambda: "exit 0" in link("remove", "0"), every=0.5)
        expect(not any("ring0_addr" in hosts.sh(node, "cat", CONF) for node in hosts.nodes()), "no node has link 0 in its file")
        wait_for_members()
        hosts.stop("nodo3")
        hosts.install("nodo3", today())
        hosts.start("nodo3")
        wait_for_members()


main(test)
