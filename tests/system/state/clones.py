"""pcs restarts and deletes clone instances in a running cluster."""
from labkit import Lab, expect, main

NODE = "nodo1.example.com"


def pcs(lab: Lab, line: str) -> str:
    """Runs a pcs command and waits until the cluster is idle. Returns standard output and standard error."""
    output = lab.sh("nodo1", "sh", "-c", f"pcs {line} 2>&1")
    lab.sh("nodo1", "crm_resource", "--wait")
    return output


def check_restart_keeps_ban(lab: Lab) -> None:
    pcs(lab, "resource create db ocf:heartbeat:Dummy promotable --force")
    pcs(lab, f"resource ban db-clone {NODE} --promoted")
    before = lab.sh("nodo1", "cibadmin", "-Q", "-o", "constraints")
    expect("successfully restarted" in pcs(lab, f"resource restart db-clone {NODE}"), "a clone restarts on one node")
    expect(lab.sh("nodo1", "cibadmin", "-Q", "-o", "constraints") == before, "the restart keeps the promotion ban")


def check_member_of_cloned_group(lab: Lab) -> None:
    for name in ("first", "second"):
        pcs(lab, f"resource create {name} ocf:heartbeat:Dummy --group pair")
    pcs(lab, "resource clone pair")
    expect("successfully restarted" in pcs(lab, "resource restart second"), "a primitive inside a clone restarts")
    expect("Attempting to stop: second... Stopped" in pcs(lab, "resource delete second"), "a primitive inside a clone stops before it is deleted")


def test() -> None:
    with Lab(nodes=3) as lab:
        check_restart_keeps_ban(lab)
        check_member_of_cloned_group(lab)


if __name__ == "__main__":
    main(test)
