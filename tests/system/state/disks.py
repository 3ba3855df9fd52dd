"""A disk that takes nothing more, and damaged files: the others go on, everybody is told, and it mends itself."""
from audit import settle
from labkit import Lab, expect, main, wait_until

FOLDER = "/var/lib/relevo/cib"


def change(lab, node, name, value="1"):
    lab.sh(node, "crm_attribute", "-t", "crm_config", "-n", name, "-v", value)


def on_disk(lab, node, name):
    return f'name="{name}"' in lab.sh(node, "cat", f"{FOLDER}/cib.xml", check=False)


def notice_everywhere(lab, node, wanted):
    """crm_mon and pcs status of every node name the one whose disk fails."""
    sentence = f"{node}.example.com cannot save the configuration"
    return all((sentence in lab.sh(n, *words)) == wanted for n in lab.nodes() for words in (["crm_mon", "-1"], ["pcs", "status"]))


def full_disk(lab):
    """The folder gets a disk of its own with little room, and that is used up."""
    lab.sh("nodo2", "sh", "-c", f"""cp -a {FOLDER} /run/kept && mount -t tmpfs -o size=96k tmpfs {FOLDER} && cp -a /run/kept/. {FOLDER}/
                                    dd if=/dev/zero of={FOLDER}/filler bs=4k 2>/dev/null; true""")
    for node in lab.nodes():
        change(lab, node, f"full-{node}", "x" * 3000)
    wait_until("every status on every node names it", lambda: notice_everywhere(lab, "nodo2", True))
    lab.sh("nodo2", "rm", f"{FOLDER}/filler")
    wait_until("with room again it has everything on its disk", lambda: on_disk(lab, "nodo2", "full-nodo3"))
    wait_until("and nothing is said of it any more", lambda: notice_everywhere(lab, "nodo2", False))


def read_only_disk(lab):
    lab.sh("nodo2", "mount", "-o", "remount,ro", FOLDER)
    change(lab, "nodo2", "read-only")
    wait_until("every status on every node names it", lambda: notice_everywhere(lab, "nodo2", True))
    lab.sh("nodo2", "mount", "-o", "remount,rw", FOLDER)
    wait_until("it mends itself", lambda: on_disk(lab, "nodo2", "read-only") and notice_everywhere(lab, "nodo2", False))


def both_generations_damaged(lab):
    lab.sh("nodo3", "relevo", "cluster", "stop", "--force")
    lab.sh("nodo3", "sh", "-c", f"echo torn > {FOLDER}/cib.xml; echo torn > {FOLDER}/cib.xml.1")
    lab.sh("nodo3", "relevo", "cluster", "start")
    settle(lab, lab.nodes())
    expect(on_disk(lab, "nodo3", "read-only"), "a node whose files are all damaged takes the copy of the others")


def change_on_one_disk_is_saved(lab: Lab) -> None:
    """Recreates the state after all nodes have lost power during a change that only nodo3 has stored."""
    majority = ["nodo1", "nodo2"]
    change(lab, "nodo3", "stored")
    for node in majority:
        lab.sh(node, "cp", "-a", FOLDER, "/run/previous")
    change(lab, "nodo3", "interrupted")
    for node in reversed(lab.nodes()):
        lab.sh(node, "relevo", "cluster", "stop", "--force")
    for node in majority:
        lab.sh(node, "sh", "-ec", f"rm {FOLDER}/*; cp -a /run/previous/. {FOLDER}; relevo cluster start --no-wait")
    settle(lab, majority)
    lab.sh("nodo3", "relevo", "cluster", "start")
    settle(lab, lab.nodes())
    sentence = "a change that only one node has stored is saved in a file on that node"
    expect(wait_until(sentence, lambda: 'name="interrupted"' in lab.sh("nodo3", "sh", "-c", f"cat {FOLDER}/cib.xml.apart-*", check=False)), sentence)
    expect("power failure" in lab.sh("nodo1", "pcs", "status"), "the status names a power failure as a possible cause")


def test():
    with Lab(nodes=3) as lab:
        change_on_one_disk_is_saved(lab)
        full_disk(lab)
        read_only_disk(lab)
        both_generations_damaged(lab)


main(test)
