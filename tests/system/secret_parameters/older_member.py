"""A member of the previous release reads the secrets that this build stores, and the other way round."""
from labkit import expect, main
from releases import Programs
from secret_lab import SecretLab


def test() -> None:
    with Programs() as former, SecretLab() as lab:
        lab.prepare()
        lab.install("nodo3", former.top)
        lab.start_nodes(*lab.nodes())
        lab.script("nodo1", "pcs property set stonith-enabled=false; pcs resource create db ocf:relevo:recorder --disabled")
        for writer, reader in (("nodo1", "nodo3"), ("nodo3", "nodo2")):
            lab.script(writer, f"cibsecret set db login from-{writer}; crm_resource --wait")
            expect(lab.script(reader, "cibsecret get db login") == f"from-{writer}\n", f"{reader} decrypts the value that {writer} has set")


if __name__ == "__main__":
    main(test)
