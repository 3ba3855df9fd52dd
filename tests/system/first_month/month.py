"""A new user's first month with an existing web application and its database, with only the commands of the manual.

It begins with docs/guide/tutorial-application.md. Every command on every host counts, except status commands and the
installation of other software. A customer places orders meanwhile, and each confirmed one must exist after every task.

The test uses a shared disk instead of a mirror, because lab hosts cannot run DRBD. The total excludes the commands that
format that disk and copy the data to it. With a mirror, `relevo service add` performs both steps.
"""
import contextlib
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from administrator import Administrator
from doctor_findings import problems_in
from fence_devices import CLIENT_ADDRESS, ManagementBoards, missing_programs
from key_pairs import CERTIFICATE, KEY, make_key_pair, served_certificate
from labkit import VIP, Lab, expect, main, need_disks, wait_until
from outside import LIMIT, WEBHOOK_PORT, Customer, Inboxes
from server import DATABASE_SETTINGS, SHOP_SETTINGS, SHOP_UNIT, SITE, install_existing_server, install_standby
from skips import skip
from systemd_lab import shell

MAX_COMMANDS, MAX_FILES = 45, 12
FIRST, SECOND, SPARE = "nodo1", "nodo2", "nodo3"
DATABASE_VIP, NEW_VIP = "172.31.0.101", "172.31.0.102"
DISK, DATA = "/dev/lab-disk1", "/var/lib/postgresql"
BACKUP = "/var/backups/cluster1.tar.bz2"
INSTALL_RELEVO = "apt install ./relevo_*.deb ./relevo-hostd_*.deb"
# Leaves Relevo as it is after a new installation. The other software keeps its files.
ERASE = """systemctl kill --signal STOP relevo-hostd relevo-hostd-helper; systemctl disable relevo-membershipd relevo-resmgrd
find /etc/relevo /etc/corosync /var/lib/relevo /var/lib/relevo-hostd -type f -delete || true
rm -f /etc/systemd/system/*.d/*relevo-*"""


class Month:
    def __init__(self, lab: Lab, boards: ManagementBoards, customer: Customer) -> None:
        self.lab, self.boards, self.customer = lab, boards, customer
        self.admin, self.inboxes = Administrator(lab), Inboxes(lab)
        self.nodes = [FIRST, SECOND]
        self.certificate = ""  # the latest one that the user has deployed

    @contextlib.contextmanager
    def task(self, name: str) -> Iterator[None]:
        print(f"---- {name}", flush=True)
        self.admin.task = name
        yield
        self.customer.expect_all_orders(name)

    def service(self, name: str) -> dict[str, Any]:
        return next(one for one in json.loads(self.lab.sh(FIRST, "relevo", "service", "list", "--json")) if one["name"] == name)

    def node_of(self, name: str) -> str:
        return str(self.service(name)["node"]).split(".")[0]

    def wait_until_healthy(self) -> None:
        wait_until("both nodes are online",
                   lambda: shell(self.lab, FIRST, "relevo status nodes --json", check=False).count('"online": true') == 2, LIMIT, 1)
        shell(self.lab, FIRST, f"relevo status wait {LIMIT}")
        wait_until("the status has no failure", lambda: "Failed" not in shell(self.lab, FIRST, "relevo status", check=False), 2 * LIMIT, 2)
        wait_until("the doctor finds no failure", lambda: all(
            grade != "FAIL" for grade, _ in problems_in(self.lab.sh(FIRST, "relevo", "doctor", "--json", check=False))), LIMIT, 5)

    def install_relevo(self, node: str) -> None:
        self.admin.count_only(node, INSTALL_RELEVO)
        self.admin.run(node, "systemctl enable --now relevo-hostd")

    def join(self, node: str, invitation: str) -> None:
        self.admin.run(node, next(line for line in invitation.splitlines() if line.startswith("relevo vip join")))

    def create_cluster(self) -> None:
        with self.task("Create the cluster"):
            for node in self.nodes:
                self.install_relevo(node)
            self.join(SECOND, self.admin.run(FIRST, "relevo cluster create"))
            # These options are the answers to the questions of the command.
            addresses = " ".join(f"--address {node}={self.boards.address(node)}" for node in self.nodes)
            self.admin.run(FIRST, f"relevo fencing setup --device ipmi {addresses} --user admin --password-file - --option cipher=3 --yes",
                           self.boards.PASSWORD)

    def add_database(self) -> None:
        with self.task("Move the database"):
            self.admin.write(FIRST, f"{DATABASE_SETTINGS}/conf.d/listen.conf", "listen_addresses = '*'\n")
            self.admin.edit(FIRST, f"{DATABASE_SETTINGS}/pg_hba.conf", "$a host shop shop 172.31.0.0/16 trust")
            shell(self.lab, FIRST, f"mkfs.ext4 -q {DISK}; systemctl stop postgresql postgresql@*; mount {DISK} /mnt; cp -a {DATA}/. /mnt; umount /mnt")
            self.admin.run(FIRST, f"relevo service add postgresql --vip {DATABASE_VIP} --files /etc/postgresql "
                                  f"--device {DISK} --directory {DATA} --fstype ext4")
            self.admin.edit(FIRST, SHOP_SETTINGS, f"s/127.0.0.1/{DATABASE_VIP}/")
            self.admin.edit(FIRST, SHOP_UNIT, "/^Requires=/d")
            self.admin.run(FIRST, "systemctl daemon-reload")
            self.admin.run(FIRST, "systemctl restart shop")

    def add_application(self) -> None:
        with self.task("Add the application"):
            self.admin.run(FIRST, f"relevo service add shop nginx --vip {VIP} --http /health --files /etc/shop --files /etc/nginx")
            self.customer.expect_all_orders("before the change of the DNS record")
            self.customer.address = VIP
            self.wait_until_healthy()
            # The drills of the tutorial are checks, and not a task of the month.
            for drill in (f"shop --probe http://{VIP}/health", "postgresql"):
                expect("The drill passed" in shell(self.lab, FIRST, f"relevo drill {drill} --yes"), "the service has run on the other node")

    def add_alerts(self) -> None:
        with self.task("Mail and webhook"):
            self.admin.run(FIRST, "relevo alert add --mail ops@example.com")
            self.admin.run(FIRST, f"relevo alert add --webhook http://{CLIENT_ADDRESS}:{WEBHOOK_PORT}/hook")
            for node in self.nodes:
                for alert in ("mail", "webhook"):
                    self.admin.run(node, f"relevo alert test {alert}")
            self.inboxes.wait_for("Test message", len(self.nodes))

    def renew_certificate(self) -> None:
        with self.task("Renew the certificate"):
            node, keys = self.node_of("shop"), make_key_pair()
            self.admin.write(node, CERTIFICATE, keys.certificate)
            self.admin.write(node, KEY, keys.key, "600")
            self.admin.run(node, "relevo service sync shop")
            self.certificate = keys.certificate
            wait_until("a client gets the new certificate", lambda: served_certificate(self.lab) == self.certificate, LIMIT, 1)

    def change_configuration(self) -> None:
        with self.task("Change the configuration"):
            node = self.node_of("shop")
            self.admin.edit(node, SITE, "/listen 80/a add_header X-Release 2;")
            self.admin.run(node, "relevo service sync shop")
            self.expect_deployed_files()

    def expect_deployed_files(self) -> None:
        wait_until("a client gets the new header", lambda: "X-Release: 2" in (self.customer.request("/health", "--include") or ""), LIMIT, 1)
        expect(served_certificate(self.lab) == self.certificate, "a client gets the deployed configuration and certificate")

    def lose_power(self) -> None:
        with self.task("A power loss"):
            lost = self.node_of("postgresql")
            self.boards.switch(lost, False)
            self.customer.expect_all_orders(f"without {lost}")
            self.expect_deployed_files()
            self.inboxes.wait_for(f"Lost {lost}")
            self.boards.switch(lost, True)
            self.boards.boot(lost)
            self.wait_until_healthy()
            self.inboxes.wait_for("is online again")

    def update(self) -> None:
        with self.task("Patch and reboot both nodes"):
            before = self.lab.resets()
            # The update continues without the terminal, which the reboot of its node would close.
            self.admin.run(FIRST, "relevo cluster update --run 'touch /run/reboot-required' | sed '/update continues/q'")

            def has_ended() -> bool:
                progress = shell(self.lab, FIRST, "relevo cluster update --status", check=False)
                assert "has stopped" not in progress, progress
                return "is complete" in progress

            wait_until("the update is complete", has_ended, 5 * LIMIT, 2)
            expect(all(self.lab.resets()[name] > count for name, count in before.items() if name.split(".")[0] in self.nodes),
                   "both nodes have rebooted")
            self.wait_until_healthy()

    def change_address(self) -> None:
        with self.task("Change the virtual IP"):
            self.admin.run(FIRST, f"relevo service update shop --add-vip {NEW_VIP}")
            self.customer.address = NEW_VIP
            self.admin.run(FIRST, f"relevo service update shop --remove-vip {VIP}")
            expect(not self.lab.owners(VIP), "the old address is gone")

    def back_up(self) -> None:
        self.admin.run(FIRST, f"relevo config backup {BACKUP.removesuffix('.tar.bz2')}")

    def replace_node(self) -> None:
        with self.task("Replace a dead node"):
            self.boards.switch(SECOND, False)
            wait_until(f"{SECOND} is fenced", lambda: f"OFFLINE: [ {SECOND}" in shell(self.lab, FIRST, "relevo status", check=False), LIMIT, 1)
            removal = self.admin.run(FIRST, f"relevo cluster node remove {SECOND}.example.com --skip-offline")
            expect("Error" not in removal and "cannot be reached" in removal, "the removal of a dead node gives only a warning")
            self.admin.run(FIRST, f"relevo host deauth {SECOND}.example.com")
            install_standby(self.lab, SPARE)
            self.admin.run(SPARE, "systemctl disable --now postgresql nginx shop")
            self.install_relevo(SPARE)
            self.join(SPARE, self.admin.run(FIRST, "relevo vip invite"))
            self.admin.run(FIRST, f"relevo fencing setup --address {SPARE}={self.boards.address(SPARE)} --yes")
            self.nodes = [FIRST, SPARE]
            self.wait_until_healthy()
            self.prove_takeover_by(SPARE)

    def prove_takeover_by(self, node: str) -> None:
        """These moves are checks of the test, and not a task of the user."""
        for name in ("postgresql", "shop"):
            wait_until(f"both nodes have the files of {name}",
                       lambda: [one["state"] for one in self.service(name)["file_revisions"]] == ["current"] * 2, LIMIT, 2)
            shell(self.lab, FIRST, f"relevo service move {name} {node}")
        self.customer.expect_all_orders(f"on {node}")
        expect("X-Release: 2" in (self.customer.request("/health", "--include") or ""), f"{node} has the deployed configuration")

    def restore_resources(self) -> None:
        """The backup is from before the replacement of the node."""
        with self.task("Restore a deleted service"):
            shell(self.lab, FIRST, "relevo service remove shop")  # the mistake
            self.admin.run(FIRST, f"relevo config restore {BACKUP}")
            self.admin.run(FIRST, f"relevo fencing setup --address {SPARE}={self.boards.address(SPARE)} --yes")
            self.wait_until_healthy()

    def restore_cluster(self) -> None:
        with self.task("Restore the whole cluster"):
            self.back_up()
            archive = shell(self.lab, FIRST, f"base64 {BACKUP}")
            shell(self.lab, FIRST, "relevo cluster stop --all")
            for node in self.nodes:
                shell(self.lab, node, ERASE)
                self.lab.lab("power-off", node)
                self.lab.lab("power-on", node)
            self.admin.run(SPARE, f"base64 -d > {BACKUP}", archive)  # replaces scp
            for node in self.nodes:
                self.admin.run(node, f"relevo config restore {BACKUP} --local")
            for node in self.nodes:
                self.admin.run(node, "relevo cluster start")
            wait_until("the hosts trust each other", lambda: shell(self.lab, FIRST, "relevo status pcsd", check=False).count("Online") == 2, LIMIT, 1)
            self.admin.run(FIRST, "relevo cluster enable --all")
            self.wait_until_healthy()

    def return_to_one_server(self) -> None:
        with self.task("Return to a single server"):
            self.admin.run(FIRST, "relevo cluster destroy --all")
            for node in self.nodes:
                self.admin.count_only(node, "apt remove relevo")
            self.admin.edit(FIRST, SHOP_SETTINGS, f"s/{DATABASE_VIP}/127.0.0.1/")
            self.admin.write(FIRST, "/etc/fstab", f"{DISK} {DATA} ext4 defaults 0 2\n")
            self.admin.run(FIRST, f"mount {DATA}")
            self.admin.run(FIRST, "systemctl enable --now postgresql shop nginx")
            self.customer.address = "172.31.0.11"


def test() -> None:
    if missing := missing_programs("nginx", "pg_createcluster", "postfix", "curl", "openssl", "systemctl", "mkfs.ext4", "fuser",
                                   *ManagementBoards.PROGRAMS):
        skip(f"these programs are missing: {', '.join(missing)}. 'make deps-optional deps-services' installs them")
    if not Path("/usr/lib/ocf/resource.d/heartbeat/Filesystem").exists():
        skip("the package resource-agents is missing")
    need_disks()
    # With a simulated watchdog, a host that reboots itself starts again.
    with Lab(nodes=3, bare=True, systemd=True, watchdog=1, disks=1) as lab, ManagementBoards(lab) as boards:
        install_existing_server(lab, FIRST, make_key_pair())
        install_standby(lab, SECOND)
        with Customer(lab, "172.31.0.11") as customer:
            month = Month(lab, boards, customer)
            month.create_cluster()
            month.add_database()
            month.add_application()
            month.add_alerts()
            month.renew_certificate()
            month.change_configuration()
            month.lose_power()
            month.update()
            month.change_address()
            with month.task("Back up"):
                month.back_up()
            month.replace_node()
            month.restore_resources()
            month.restore_cluster()
            month.return_to_one_server()
    month.admin.print_counts()
    commands, files = month.admin.commands.total(), month.admin.files.total()
    expect(commands <= MAX_COMMANDS and files <= MAX_FILES,
           f"the month takes {commands} commands and {files} edited files, of at most {MAX_COMMANDS} and {MAX_FILES}")


if __name__ == "__main__":
    main(test)
