"""Secrets work after each kind of restore: into the running cluster, onto empty hosts, and into a new cluster."""
from labkit import expect, main, wait_until
from operations_lab import OperationsLab, full_name

SAVED, LATER = "/run/saved-value", "/run/later-value"


def expect_saved_secret(lab: OperationsLab, case: str) -> None:
    wait_until(f"{case}: the agent receives the saved value", lambda: lab.has_file("nodo2", SAVED), 60)
    expect(not lab.has_failures(), f"{case}: the resource starts without a failure")
    expect(all(lab.script(node, "relevo secret get db state") == f"{SAVED}\n" for node in lab.nodes()), f"{case}: every node can decrypt the value")


def erase_cluster(lab: OperationsLab) -> None:
    lab.script("nodo1", "pcs cluster destroy --all --force")
    for node in lab.nodes():
        lab.script(node, f"rm -r /var/lib/relevo/destroyed; test ! -e /var/lib/relevo/secret-keys; test ! -e {SAVED}")


def test() -> None:
    with OperationsLab(2) as lab:
        lab.create_cluster(*lab.nodes())
        lab.create_secret_resource("db", SAVED)
        # The restores run on nodo1. The resource runs on nodo2, which must get the keys through the cluster.
        lab.script("nodo1", f"pcs constraint location db avoids {full_name('nodo1')}; crm_resource --wait; pcs config backup backup")
        content = lab.script("nodo1", "tar -xOf backup.tar.bz2 | tr -cd '[:print:]'")
        expect("lrm://" in content and SAVED not in content, "the backup does not contain the value in plain text")

        lab.script("nodo1", "relevo secret rotate-key; relevo secret set db state; crm_resource --wait", LATER)
        expect(lab.has_file("nodo2", LATER) and not lab.has_file("nodo2", SAVED), "the resource restarts with a later value")
        lab.script("nodo1", "pcs config restore backup.tar.bz2")
        expect_saved_secret(lab, "running cluster")
        expect(not lab.has_file("nodo2", LATER), "the stop received the later value, so the restore kept the later key")

        erase_cluster(lab)
        lab.script("nodo2", "base64 -d > backup.tar.bz2", lab.script("nodo1", "base64 backup.tar.bz2"))
        for node in lab.nodes():
            lab.script(node, "pcs config restore backup.tar.bz2 --local; relevo cluster start --no-wait")
        lab.wait_for_members(*lab.nodes())
        expect_saved_secret(lab, "empty hosts")

        erase_cluster(lab)
        lab.create_cluster(*lab.nodes())
        lab.script("nodo1", "pcs config restore backup.tar.bz2")
        expect_saved_secret(lab, "new cluster")


main(test)
