"""The commands report a start that the DC withholds as blocked, and the remedy that they name ends the hold.

A node in maintenance mode loses power. It may still run its resource, so the DC does not start the resource elsewhere.
"""
from labkit import Lab, expect, main, wait_until

LOST = "nodo3.example.com"
REMEDY = f"relevo resource refresh M node={LOST}"


def test() -> None:
    with Lab(nodes=3) as lab:
        def location() -> str:
            return str(lab.sh("nodo1", "crm_resource", "--locate", "-r", "M", check=False))

        lab.sh("nodo1", "pcs", "resource", "create", "M", "ocf:heartbeat:Dummy")
        lab.sh("nodo1", "pcs", "constraint", "location", "M", "prefers", f"{LOST}=500", "--wait=20")
        expect(LOST in location(), "M runs on nodo3")
        lab.sh("nodo1", "pcs", "node", "maintenance", LOST, "--wait=20")
        lab.lab("power-off", "nodo3")
        wait_until("pcs status names the remedy", lambda: REMEDY in lab.sh("nodo1", "pcs", "status"))
        lab.sh("nodo1", "crm_resource", "--wait")
        expect("is running on" not in location(), "M is stopped when the cluster is idle")

        for node in ("nodo1", "nodo2"):
            wait_until(f"explain on {node} names the remedy",
                       lambda node=node: REMEDY in lab.sh(node, "relevo", "explain", "M"))
            verdict = lab.sh(node, "relevo", "explain", "M").splitlines()[0]
            expect("it stays stopped" in verdict and "maintenance" in verdict, f"explain on {node} says {verdict!r}")
        expect("(blocked)" in lab.sh("nodo1", "crm_simulate", "-L", "-R"), "crm_simulate -L marks the start as blocked")

        lab.sh("nodo1", *REMEDY.split())
        wait_until("M starts on another node", lambda: "is running on" in location())


if __name__ == "__main__":
    main(test)
