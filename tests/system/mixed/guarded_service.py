"""A service of the last release gets its start guard without a restart, and still fails over after a rollback."""
import os

from labkit import BIN, VIP, Lab, expect, main, wait_until
from releases import Programs
from skips import need_program


class Cluster:
    def __init__(self, lab: Lab, release: str) -> None:
        self.lab, self.release = lab, release

    def shell(self, node: str, line: str) -> str:
        return str(self.lab.sh(node, "sh", "-ec", f"exec 2>&1; {line}", timeout=240)).strip()

    def install(self, node: str, is_old: bool) -> None:
        """Replaces the programs in the mount namespace of one host."""
        self.shell(node, f"mount --bind {self.release}/bin {BIN}" if is_old else f"umount --lazy {BIN}")
        self.shell(node, "systemctl restart relevo-hostd-helper relevo-hostd")

    def renew(self, node: str, is_old: bool) -> None:
        self.install(node, is_old)
        self.shell(node, "relevo cluster renew; crm_resource --wait")

    def running_on(self, unit: str) -> list[str]:
        return [node for node in self.lab.nodes() if self.shell(node, f"systemctl is-active {unit} || true") == "active"]


def test() -> None:
    need_program("nginx", "nginx")
    need_program("systemctl", "systemd")
    with Programs() as former, Lab(2, bare=True, systemd=True) as lab:
        cluster = Cluster(lab, os.path.abspath(former.top))
        shell = cluster.shell
        for node in lab.nodes():
            cluster.install(node, is_old=True)
            shell(node, "printf '[Service]\\nExecStart=/usr/bin/python3 -m http.server\\n' > /etc/systemd/system/app.service; systemctl daemon-reload")
        shell("nodo2", shell("nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
        shell("nodo1", f"relevo service add nginx --vip {VIP} --http /")
        invocation = shell("nodo1", "systemctl show -p InvocationID nginx")

        cluster.renew("nodo2", is_old=False)
        expect("Upgrade" in shell("nodo2", "! relevo service update nginx"), "an update needs this release on all nodes")
        for node in lab.nodes():
            shell(node, f"relevo service add app --vip {VIP} --tcp 8000")
            expect(cluster.running_on("app") == ["nodo1"], f"{node} adds a service to a mixed cluster")
            shell(node, "relevo service remove app")

        cluster.renew("nodo1", is_old=False)
        expect("no start guard" in shell("nodo1", "relevo service list"), "the list names the missing guard")
        shell("nodo2", "relevo service update nginx; systemctl start nginx")
        expect(cluster.running_on("nginx") == ["nodo1"], "the update installs the guard")
        cluster.renew("nodo2", is_old=True)
        shell("nodo1", "relevo cluster renew; crm_resource --wait")
        expect(shell("nodo1", "systemctl show -p InvocationID nginx") == invocation, "nothing has restarted the service")
        shell("nodo1", "relevo node standby")
        wait_until("the last release starts a guarded service", lambda: cluster.running_on("nginx") == ["nodo2"])


main(test)
