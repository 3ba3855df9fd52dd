"""A node that `pcs cluster node add` adds receives the secrets, the API tokens and the metrics setting."""
from labkit import expect, main, wait_until
from operations_lab import OperationsLab, full_name

NEW = "nodo3"


def test() -> None:
    with OperationsLab(3) as lab:
        lab.create_cluster("nodo1", "nodo2")
        lab.create_secret_resource("first", "/run/first-key")
        lab.script("nodo1", "relevo secret rotate-key")
        lab.create_secret_resource("second", "/run/second-key")
        kept, revoked = lab.create_token("kept"), lab.create_token("revoked")
        lab.script("nodo1", "relevo token revoke revoked; relevo metrics enable --token")
        # The resources move as soon as the node joins, so the keys must arrive before the first start.
        for resource in ("first", "second"):
            lab.script("nodo1", f"pcs constraint location {resource} rule score=INFINITY '#uname' eq {full_name(NEW)}")
        expect((lab.api_status(NEW, "me", kept), lab.metrics_status(NEW)) == (401, 0), "a host outside the cluster has no tokens and no metrics")

        lab.authenticate(NEW)
        lab.script("nodo1", f"pcs cluster node add {full_name(NEW)} --start")
        lab.wait_for_members(*lab.nodes())
        wait_until("the agents on the new node receive both secrets", lambda: lab.has_file(NEW, "/run/first-key") and lab.has_file(NEW, "/run/second-key"))
        expect(not lab.has_failures(), "the secrets of both keys work on the new node at the first attempt")
        expect(lab.script(NEW, "stat -c %a /var/lib/relevo/secret-keys/*").split() == ["600"] * 2, "only root can read the keys on the new node")
        expect([lab.api_status(NEW, "state", token) for token in (kept, revoked)] == [200, 401], "the new node accepts only the valid token")
        wait_until("the new node passes the health check", lambda: lab.metrics_status(NEW, "/health/resource/first") == 200)
        expect([lab.metrics_status(NEW, token=token) for token in (kept, revoked, "")] == [200, 401, 401], "its metrics require a valid token")

        lab.script(NEW, "relevo secret set first state; relevo token revoke kept; relevo metrics disable", "/run/changed")
        wait_until("nodo2 has the new secret", lambda: lab.script("nodo2", "relevo secret get first state") == "/run/changed\n")
        expect((lab.api_status("nodo2", "me", kept), lab.metrics_status("nodo2")) == (401, 0), "changes on the new node reach the other nodes")


main(test)
