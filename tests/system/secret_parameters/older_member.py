"""No secret can be set while a member runs a release without secrets. Such a member can still join a cluster that has keys."""
from labkit import expect, main, wait_until
from releases import Programs, today
from secret_lab import KEYS, SecretLab


def test() -> None:
    with Programs("00b17e40") as former, SecretLab() as lab:
        lab.prepare()
        lab.install("nodo3", former.top)
        lab.start_nodes(*lab.nodes())
        lab.script("nodo1", "pcs property set stonith-enabled=false; pcs resource create db ocf:relevo:recorder --disabled")
        lab.install("nodo3", today())  # the daemons of the earlier release keep running
        for node in ("nodo1", "nodo3"):
            lab.expect_refusal("cibsecret set db login x", "nodo3.example.com runs an older release", node=node)
            lab.script(node, f"test ! -e {KEYS}")
        lab.stop("nodo3")
        lab.script("nodo1", "cibsecret set db login x")
        lab.install("nodo3", former.top)
        lab.start_nodes("nodo3")
        wait_until("the history warns about the member", lambda: "cannot decrypt secret" in lab.script("nodo1", "relevo history"))
        lab.script("nodo3", "pcs resource meta db priority=1")
        expect(lab.script("nodo2", "cibsecret get db login") == "x\n", "the value survives a sync with the earlier release")


if __name__ == "__main__":
    main(test)
