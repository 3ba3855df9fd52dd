"""A service of the last release keeps running through the upgrade and a rollback, and either release can manage it meanwhile."""
import os
import xml.etree.ElementTree as ET

from labkit import VIP, Lab, expect, main, wait_until
from releases import Programs, switch_programs, today
from skips import need_program


class Cluster:
    def __init__(self, lab: Lab, release: str) -> None:
        self.lab, self.release = lab, release

    def shell(self, node: str, line: str) -> str:
        return str(self.lab.sh(node, "sh", "-ec", f"exec 2>&1; {line}", timeout=240)).strip()

    def renew(self, node: str, is_old: bool) -> None:
        switch_programs(self.lab, node, self.release if is_old else today())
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
            switch_programs(lab, node, cluster.release)
            shell(node, "printf '[Service]\\nExecStart=/usr/bin/python3 -m http.server\\n' > /etc/systemd/system/app.service; systemctl daemon-reload")
        shell("nodo2", shell("nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
        shell("nodo1", f"relevo service add nginx --vip {VIP} --http /")
        invocation = shell("nodo1", "systemctl show -p InvocationID nginx")

        cluster.renew("nodo2", is_old=False)
        for node in lab.nodes():
            shell(node, f"relevo service add app --vip {VIP} --tcp 8000")
            expect(cluster.running_on("app") == ["nodo1"], f"{node} adds a service to a mixed cluster")
            shell("nodo2" if node == "nodo1" else "nodo1", "relevo service remove app")
            expect(cluster.running_on("app") == [], "the other release removes it")

        cluster.renew("nodo1", is_old=False)
        shell("nodo2", "relevo service update nginx --add-check 'tcp 80'; systemctl start nginx")
        expect(cluster.running_on("nginx") == ["nodo1"], "the start guard works after the upgrade and an update")
        cluster.renew("nodo2", is_old=True)
        shell("nodo1", "relevo cluster renew; crm_resource --wait")
        expect(shell("nodo1", "systemctl show -p InvocationID nginx") == invocation, "nothing has restarted the service")
        shell("nodo1", "relevo node standby")
        wait_until("the last release starts the updated service", lambda: cluster.running_on("nginx") == ["nodo2"])
        expect(not ET.fromstring(shell("nodo2", "crm_resource --wait; crm_mon --output-as=xml")).findall("failures/failure"), "no check has failed")


main(test)
