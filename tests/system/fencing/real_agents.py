"""Debian's unmodified fence_scsi and fence_ipmilan, against a simulated disk and simulated management boards."""
import json
import time

from fence_devices import ManagementBoards, ReservedDisk, missing_programs
from labkit import VIP, Lab, Ownership, expect, main, wait_until
from skips import skip


def full(node: str) -> str:
    return f"{node}.example.com"


def wait_for_all_nodes(lab: Lab) -> None:
    def online(node: str) -> int:
        return lab.sh(node, "crm_mon", "-1", "--output-as=xml", check=False).count(' online="true"')
    wait_until("all nodes are online", lambda: all(online(node) == lab.count for node in lab.nodes()), 60, 0.3)


def commands_add_unfencing(lab: Lab) -> None:
    for command in ("pcs -f $CIB_file stonith create disk fence_scsi devices=/dev/sdx",
                    "crm configure primitive disk stonith:fence_scsi params devices=/dev/sdx"):
        cib = lab.sh("nodo1", "sh", "-ec", f"cibadmin -Q > /tmp/c.xml; export CIB_file=/tmp/c.xml; {command}; cat $CIB_file")
        expect('name="provides" value="unfencing"' in cib, f"{command.split()[0]} adds provides=unfencing for fence_scsi")


def storage_fence_lasts_until_the_node_rejoins(lab: Lab) -> None:
    disk = ReservedDisk(lab)
    parameters = {**disk.PARAMETERS, "pcmk_host_list": " ".join(map(full, lab.nodes())),
                  "corosync_cmap_path": lab.sh("nodo1", "sh", "-c", "command -v corosync-cmapctl").strip()}
    pairs = "".join(f'<nvpair id="disk-{name}" name="{name}" value="{value}"/>' for name, value in parameters.items())
    # cibadmin adds no provides=unfencing.
    lab.sh("nodo1", "cibadmin", "--create", "--scope", "resources", "--xml-text",
           f'<primitive id="disk" class="stonith" type="fence_scsi"><instance_attributes id="disk-a">{pairs}'
           "</instance_attributes></primitive>")
    lab.sh("nodo1", "pcs", "property", "set", "stonith-enabled=true")
    wait_until("every node has registered a key", lambda: len(disk.keys) == lab.count, 60)
    own = dict(disk.keys)
    expect(len(set(own.values())) == lab.count, "every node is unfenced without provides=unfencing, with its own key")

    def is_unfenced(node: str) -> bool:
        fences = json.loads(lab.sh("nodo1", "relevo", "status", "--json"))["fences"]
        return any(f["target"] == full(node) and f["state"] == "success" for f in fences)
    wait_until("the cluster has recorded the unfencing", lambda: all(map(is_unfenced, lab.nodes())), 30, 0.3)

    victim = lab.wait_one_owner()
    lab.lab("pause", victim)
    survivors = [node for node in lab.nodes() if node != victim]
    wait_until("the address has moved", lambda: set(lab.owners()) & set(survivors), 60)
    expect(disk.keys == {node: own[node] for node in survivors}, "the hung node has no key, and the others keep theirs")

    lab.lab("power-off", victim)
    lab.lab("power-on", victim)
    wait_until("the node has registered again", lambda: disk.keys == own, 60)
    wait_for_all_nodes(lab)


def power_level_before_storage_level(lab: Lab) -> None:
    with ManagementBoards(lab) as boards:
        victim = lab.wait_one_owner()
        lab.sh(victim, "pcs", "stonith", "create", "ipmi", "fence_ipmilan", *boards.parameters(victim), "power_wait=0")
        for level, device in (("1", "ipmi"), ("2", "disk")):
            lab.sh(victim, "pcs", "stonith", "level", "add", level, full(victim), device)
        with Ownership(lab) as ownership:
            since = time.monotonic()
            lab.lab("pause", victim)
            moved = wait_until("the address has moved", lambda: [at for at, node, gained in ownership.events
                                                                 if gained and node != victim and at > since], 60)
        switched_off = [at for at, node, state in boards.switched if (node, state) == (victim, "off")]
        expect(bool(switched_off) and switched_off[0] < moved[0], "a hung node is switched off before its address moves")
        wait_until("the node is switched on again", lambda: boards.is_on(victim))


def test() -> None:
    if missing_programs("fence_scsi", *ManagementBoards.PROGRAMS):
        skip(f"the packages {ManagementBoards.PACKAGES} are needed")
    with Lab(nodes=3, vip=f"{VIP}/16") as lab:
        commands_add_unfencing(lab)
        storage_fence_lasts_until_the_node_rejoins(lab)
        power_level_before_storage_level(lab)


main(test)
