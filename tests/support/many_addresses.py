"""Creates many virtual IPs in a lab, as separate resources or as one keepalived instance."""
from labkit import RELEVO, Lab, run, wait_until


def address_list(count: int, first_network: int = 10) -> list[str]:
    return [f"172.31.{first_network + i // 250}.{i % 250 + 1}" for i in range(count)]


def write_file(lab: Lab, node: str, path: str, text: str) -> None:
    run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-c", 'cat > "$0"', path, input=text)


def keepalived_conf(addresses: list[str], priority: int, advert: str = "1") -> str:
    """An advertisement has no room for many addresses, so all but the first one are excluded from it."""
    others = "".join(f"  {address}/16\n" for address in addresses[1:])
    return (f"vrrp_instance MANY {{\n state BACKUP\n version 3\n interface eth0\n virtual_router_id 21\n priority {priority}\n"
            f" advert_int {advert}\n virtual_ipaddress {{\n  {addresses[0]}/16\n }}\n"
            + (f" virtual_ipaddress_excluded {{\n{others} }}\n" if others else "") + "}\n")


def import_instance(lab: Lab, addresses: list[str]) -> None:
    """The instance prefers nodo1."""
    for n, node in enumerate(lab.nodes()):
        write_file(lab, "nodo1", f"/tmp/{node}.conf", keepalived_conf(addresses, 150 - 10 * n))
    lab.sh("nodo1", "relevo", "import", "keepalived", *(f"{node}=/tmp/{node}.conf" for node in lab.nodes()))


def create_resources(lab: Lab, addresses: list[str], parameters: dict[str, str] | None = None, meta: dict[str, str] | None = None) -> None:
    """The resources are named ip0, ip1 and so on, and prefer nodo1."""
    def block(n: int, kind: str, values: dict[str, str]) -> str:
        pairs = "".join(f'<nvpair id="ip{n}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
        return f'<{kind} id="ip{n}-{kind}">{pairs}</{kind}>' if pairs else ""

    primitives = ""
    for n, address in enumerate(addresses):
        blocks = block(n, "instance_attributes", {"ip": address, **(parameters or {})}) + block(n, "meta_attributes", meta or {})
        primitives += (f'<primitive id="ip{n}" class="ocf" provider="heartbeat" type="IPaddr2">{blocks}'
                       f'<operations><op id="ip{n}-monitor" name="monitor" interval="10s"/></operations></primitive>\n')
    preference = '<rsc_location id="home" rsc-pattern="^ip" node="nodo1.example.com" score="100"/>'
    write_file(lab, "nodo1", "/tmp/many.xml", f"<configuration><resources>{primitives}</resources><constraints>{preference}</constraints></configuration>")
    lab.sh("nodo1", "cibadmin", "--modify", "--xml-file", "/tmp/many.xml")


def wait_for_holder(lab: Lab, holder: str, addresses: list[str], limit: float = 60) -> None:
    wanted = set(addresses)
    wait_until(f"all {len(wanted)} addresses are only on {holder}",
               lambda: all(wanted & set(lab.addresses(node)) == (wanted if node == holder else set()) for node in lab.nodes()), limit, 0.25)
