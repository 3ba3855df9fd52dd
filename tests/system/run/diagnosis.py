"""Tests `relevo doctor`, `relevo status` and `relevo report` on nodes of `relevo run`, which have no relevo-hostd."""
import json
import re
import signal

from labkit import VIP, expect, main, wait_until
from run_command import Host, hosts_of, start_all

FAILOVER = "relevo status failover"


def problems_of(host: Host) -> list[dict[str, str]]:
    findings = json.loads(host.shell("relevo doctor --json || true"))["findings"]
    # A busy machine can stall, and can be short of disk space.
    return [one for one in findings if one["status"] != "PASS" and one["id"] not in ("hosts.stalls", "hosts.disk", "configuration.timeouts")]


def check_report(host: Host) -> None:
    name = "r" * 120  # longer than the name field of a tar header
    said = host.shell(f"unshare --mount sh -ec 'mount -t tmpfs -o ro none /tmp; mount --bind /dev/null $(command -v tar); relevo report $RELEVO_ROOT/{name}'")
    expect("only the data of this host" in said and "hostd" not in said, "a report needs neither /tmp nor tar, and says what it lacks")
    host.shell(f"mkdir /tmp/report; tar -C /tmp/report -xf $RELEVO_ROOT/{name}.tar.bz2")
    expect(VIP in host.shell(f"cat /tmp/report/{name}/status.txt"), "tar extracts the report")


def check_missing_interface(hosts: list[Host]) -> None:
    hosts[0].shell("ip link add spare up type veth peer name unused; ip link set unused up; ip address add 192.0.2.1/24 dev spare")
    for host in hosts:
        host.write((1, 2, 3), {"address": f"{VIP}/16", "prefer": ["nodo1", "nodo2", "nodo3"]}, {"address": "192.0.2.9/24", "nic": "spare", "prefer": ["nodo1"]})
        host.send(signal.SIGHUP)
    wait_until("doctor finds a missing interface",
               lambda: any(one["id"] == "takeover.interface" and "'relevo run'" in one["remedy"] for one in problems_of(hosts[1])), 60, 1)


def test() -> None:
    with hosts_of(3) as (lab, hosts):
        first, second, third = hosts
        start_all(hosts, {"address": f"{VIP}/16", "prefer": lab.nodes()})
        lab.wait_owner("nodo1")
        wait_until("the status says how to check the standby", lambda: "run 'relevo doctor' on nodo2" in first.shell(FAILOVER), 60, 0.5)
        wait_until("doctor finds no problem", lambda: not problems_of(second), 60, 1)
        expect(not re.search("hostd|storage|does not apply", second.shell("relevo doctor || true")), "doctor lists only the checks that apply")
        wait_until("the status has the result of doctor", lambda: "restart 'relevo run' on nodo1" in first.shell(FAILOVER), 60, 0.5)
        check_report(second)
        check_missing_interface(hosts)
        third.stop()
        wait_until("doctor says how to start a missing node",
                   lambda: any("Start 'relevo run' on nodo3" in one["remedy"] for one in problems_of(first)), 60, 1)
        second.stop()
        wait_until("the last node gives up the address", lambda: not lab.owners(), 60)
        wait_until("the status names the command and its hazard",
                   lambda: re.search("'relevo quorum expected-votes 1'.*two hosts can hold", first.shell("relevo status")), 60, 0.5)
        first.shell("relevo quorum expected-votes 1")
        lab.wait_owner("nodo1")
        expect("expected-votes" not in first.shell("relevo status"), "the command restores the address, and ends the warning")


if __name__ == "__main__":
    main(test)
