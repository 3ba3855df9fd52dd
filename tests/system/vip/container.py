"""On a host with a read-only /proc/sys, the stop of a primary virtual IP keeps the other addresses of its subnet."""
from labkit import Lab, expect, main, wait_until
from skips import need_program


def test() -> None:
    need_program("/lib/systemd/systemd", "systemd")
    with Lab(nodes=1, systemd=True) as lab:
        lab.sh("nodo1", "sh", "-ec", "test ! -w /proc/sys/net/ipv4/conf/eth0/promote_secondaries;"
               "relevo vip add 10.5.0.1/24 --nic eth0; ip address add 10.5.0.9/24 dev eth0; relevo vip remove 10.5.0.1")
        wait_until("the virtual IP is removed", lambda: "10.5.0.1" not in lab.addresses("nodo1"))
        expect("10.5.0.9" in lab.addresses("nodo1"), "the host keeps its own address")


main(test)
