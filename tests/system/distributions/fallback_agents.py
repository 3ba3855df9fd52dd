"""On hosts without resource-agents and without Pacemaker's agents, `ping` and `attribute` steer a virtual IP."""
from labkit import VIP, Lab, expect, main, wait_until
from skips import need_program

CONFIGURATION = f"""
relevo resource create vip ocf:heartbeat:IPaddr2 ip={VIP}
relevo resource create gateway ocf:pacemaker:ping host_list='10.75.0.1 127.0.0.1' multiplier=100 dampen=0 attempts=1 timeout=1 op monitor interval=1s clone
relevo resource create role ocf:pacemaker:attribute name=role active_value=front inactive_value=back op monitor interval=1s
relevo constraint location vip rule score=-INFINITY pingd lt 200 or not_defined pingd
relevo constraint colocation add role with vip
"""


def test() -> None:
    need_program("ping", "iputils-ping")
    with Lab(nodes=2) as lab:
        def shell(node: str, script: str) -> str:
            return str(lab.sh(node, "sh", "-ec", script)).strip()

        def attribute(node: str, name: str) -> str:
            return shell(node, f"crm_attribute --type status --name {name} --query --quiet --default none")

        for node in lab.nodes():
            shell(node, "[ ! -d /usr/lib/ocf ] || mount -t tmpfs none /usr/lib/ocf")
        shell("nodo2", "ip address add 10.75.0.1/32 dev lo")
        shell("nodo1", CONFIGURATION)
        lab.wait_owner("nodo2")
        wait_until("the attributes are set", lambda: (attribute("nodo1", "pingd"), attribute("nodo2", "role")) == ("100", "front"))
        shell("nodo1", "ip address add 10.75.0.1/32 dev lo")
        shell("nodo2", "ip address del 10.75.0.1/32 dev lo")
        lab.wait_owner("nodo1")
        wait_until("the attribute follows the address", lambda: (attribute("nodo1", "role"), attribute("nodo2", "role")) == ("front", "back"))
        expect("fail-count" not in shell("nodo1", "cibadmin --query --scope status"), "no operation has failed")
        shell("nodo1", "attrd_updater --name role --update other")
        wait_until("the monitor notices a changed attribute", lambda: "instead of 'front'" in shell("nodo1", "relevo status"))
        shell("nodo1", "relevo resource disable gateway-clone --wait")
        expect(attribute("nodo2", "pingd") == "none" and not lab.owners(), "a stop deletes the score")
        said = shell("nodo1", "! crm_resource --validate --class ocf --provider pacemaker --agent ping --option host_list=a --option attempts=x 2>&1")
        expect("attempts must be a whole number" in said, "an invalid parameter is refused")


if __name__ == "__main__":
    main(test)
