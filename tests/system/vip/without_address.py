"""`relevo cluster create` makes a cluster without a virtual IP, which a second host joins with the usual command."""
import subprocess

from labkit import RELEVO, Lab, expect, main, run

SECOND_ADDRESS, VIRTUAL_IP = "172.31.1.11", "172.31.0.20"


def shell(lab: Lab, node: str, line: str, check: bool = True) -> "subprocess.CompletedProcess[str]":
    done: subprocess.CompletedProcess[str] = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "sh", "-c", line, check=check)
    return done


def expect_refusal(lab: Lab, command: str, cause: str) -> None:
    done = shell(lab, "nodo1", command, check=False)
    expect(done.returncode != 0 and cause in done.stderr, f"'{command}' is refused: {done.stderr.strip()}")


def test() -> None:
    with Lab(nodes=2, bare=True, links=2) as lab:
        for address, cause in (("nodo1", "not an IP address"), ("127.0.0.1", "cannot reach"), ("172.31.0.12", "cannot reach")):
            expect_refusal(lab, f"relevo cluster create --address {address}", cause)
        expect("(172.31.0.11)" in shell(lab, "nodo1", "relevo cluster create --plan").stdout, "the default is the first address")
        expect(f"({SECOND_ADDRESS})" in shell(lab, "nodo1", f"relevo cluster create --plan --address {SECOND_ADDRESS}").stdout,
               "--address selects another one")
        expect_refusal(lab, "relevo vip invite", "not in a cluster yet")

        shell(lab, "nodo1", "relevo cluster create & until [ -S /run/relevo/membership.sock ]; do sleep 0.01; done; kill -KILL $!")
        join_command = shell(lab, "nodo1", "relevo cluster create").stdout.splitlines()[-1]
        expect(join_command.startswith("relevo vip join "), "a repeated command completes an interrupted one")
        expect_refusal(lab, "relevo cluster create", "already in a cluster")

        joined = shell(lab, "nodo2", join_command).stdout
        expect("has joined" in joined and "Virtual IPs" not in joined, f"the second host joins: {joined}")
        expect("<primitive" not in lab.sh("nodo2", "cibadmin", "--query"), "the cluster has no resource")
        shell(lab, "nodo2", f"relevo vip add {VIRTUAL_IP}")
        owner = lab.wait_one_owner(address=VIRTUAL_IP)
        lab.lab("power-off", owner)
        lab.wait_owner("nodo2" if owner == "nodo1" else "nodo1", address=VIRTUAL_IP)


if __name__ == "__main__":
    main(test)
