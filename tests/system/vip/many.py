"""A node handles 300 virtual IPs without a process for each, and each one still fails and expires on its own."""
import os
import re
import signal
import time

from labkit import Lab, expect, main, run, wait_until
from many_addresses import address_list, create_resources, import_instance, wait_for_holder


def last_pid(lab: Lab, node: str) -> int:
    return int(lab.sh(node, "sh", "-c", "echo $$"))


def failed_resources(lab: Lab) -> list[str]:
    return re.findall(r'name="fail-count-([^#"]+)', lab.sh("nodo2", "cibadmin", "-Q", "-o", "status"))


def test() -> None:
    separate, imported = address_list(100), address_list(170, 20)
    ipv6 = [f"fd00::{n}" for n in range(1, 31)]
    addresses = separate + imported
    with Lab(nodes=2) as lab:
        for n, node in enumerate(lab.nodes()):
            lab.sh(node, "ip", "address", "add", f"fd00::a{n}/64", "dev", "eth0", "nodad")
        create_resources(lab, separate + ipv6)
        import_instance(lab, imported)
        lab.sh("nodo1", "pcs", "resource", "create", "after", "ocf:pacemaker:Dummy", "--group", "MANY", "--wait")
        wait_for_holder(lab, "nodo1", addresses)

        os.kill(lab.pid_of("nodo2", "relevo-hostd"), signal.SIGSTOP)  # Its takeover checks would start processes.
        before = last_pid(lab, "nodo2")
        lab.sh("nodo1", "pcs", "node", "standby", "--wait")
        wait_for_holder(lab, "nodo2", addresses)
        processes = last_pid(lab, "nodo2") - before
        expect(processes < 50, f"the takeover has needed {processes} processes and threads")
        usable = run("ip", "-n", f"{lab.name}-nodo2", "-o", "address", "show", "-tentative").stdout
        expect(all(f" {address}/64" in usable for address in ipv6), "the IPv6 addresses have passed duplicate detection")
        started = re.findall(r"\b(after|MANY-[\d.]+) started on nodo2", lab.sh("nodo2", "cat", "/var/log/relevo/resmgrd.log"))
        expect(len(started) > len(imported) and started[-1] == "after", "a later member of the group waits for all addresses")

        time.sleep(12)
        wait_for_holder(lab, "nodo2", addresses, 0)
        expect(not failed_resources(lab), "the leases outlast their lifetime in the kernel")
        lab.sh("nodo2", "ip", "address", "del", f"{separate[7]}/16", "dev", "eth0")
        wait_until("the missing address is noticed", lambda: failed_resources(lab), 5)
        wait_for_holder(lab, "nodo2", addresses)
        expect(failed_resources(lab) == ["ip7"], "only that address has failed")

        time.sleep(3)
        os.kill(lab.pid_of("nodo2", "relevo-resmgrd"), signal.SIGSTOP)
        wait_until("all leases of a hung resource manager end", lambda: not set(addresses) & set(lab.addresses("nodo2")), 4)


if __name__ == "__main__":
    main(test)
