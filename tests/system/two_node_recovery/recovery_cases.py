"""A cluster with power fencing, under the packaged systemd units, fences no healthy node and brings its services back.

The cases of a group share one lab. After each case, no service may have run twice, and no fence may have been needless.
"""
import argparse
import random
import re
import shutil
import sys
import threading
import time
from collections.abc import Callable

from disturbances import isolating
from fenced_cluster import FencedCluster
from fencing_round import MANAGER, MEMBERSHIP, Round
from lab_hosts import GRACE, full_name, now
from labkit import VIP, expect, main, wait_until
from outages import HANG_LIMIT, hanging, stopped, without_carrier, without_power
from recovery import UNBLOCK, await_services, distrusted_devices, follow_status, named_commands
from testhosts import need_systemd

NODE, PEER = "nodo1", "nodo2"
QUICK = 25.0  # seconds within which a recovery must end if it needs no retry


def fenced_nodes(r: Round, since: float) -> list[str]:
    return [call.target for call in r.cluster.device.calls if call.at >= since]


def expect_undisturbed(r: Round, since: float) -> None:
    time.sleep(GRACE + 0.5)  # a wrong fence or stop would come when the grace time ends
    disruptions = r.cluster.disruptions(since)
    expect(not disruptions, f"nothing was stopped or fenced {disruptions or ''}")


def reboot(r: Round, node: str) -> None:
    r.power_off(node)
    r.hosts.power_on(node)
    wait_until(f"the resource manager of {node} answers", lambda: r.hosts.is_up(node) and r.hosts.snapshot(node).get("synced"))


def expect_waiting_for_peer(r: Round) -> None:
    wait_until("the status names a command", lambda: named_commands(r.cluster, NODE), every=0.3)
    time.sleep(1)  # a wrong start would follow the sync at once
    expect(not r.hosts.snapshot(NODE)["quorate"] and not r.cluster.nodes_with("started", "s1"), f"{NODE} has no quorum and runs nothing")
    commands = named_commands(r.cluster, NODE)
    expect(commands == ["relevo quorum unblock"], f"the status names the command that ends the wait: {commands}")


def crash_of_the_membership_daemon_stops_nothing(r: Round) -> None:
    began, manager = now(), r.hosts.pids(PEER, MANAGER)
    r.cluster.set_timing(stop=GRACE + 1)
    r.crash(PEER, MEMBERSHIP)
    expect_undisturbed(r, began)
    expect(r.hosts.pids(PEER, MANAGER) == manager, "systemd has left the resource manager alone")


def restart_of_the_membership_unit_stops_the_resources_first(r: Round) -> None:
    began, manager = now(), r.hosts.pids(PEER, MANAGER)
    r.cluster.set_timing(stop=1)
    r.run(PEER, "systemctl", "restart", MEMBERSHIP)
    stops = {entry.resource for entry in r.cluster.trace(began, "stop") if entry.node == PEER}
    expect(stops == {"s2", "db"} and not fenced_nodes(r, began), f"{PEER} has stopped {sorted(stops)} and was not fenced")
    wait_until("systemd has restarted the resource manager", lambda: r.hosts.pids(PEER, MANAGER) not in ([], manager))


def stop_during_a_short_outage_causes_no_fence(r: Round) -> None:
    began = now()
    r.cluster.lab.lab("partition", isolating(r.cluster, PEER))
    repair = threading.Timer(1.5, r.cluster.lab.lab, ["heal"])
    repair.start()
    time.sleep(0.5)
    with stopped(r, PEER):
        repair.join()
        await_services(r.cluster, [PEER], began, limit=QUICK)
        expect(not fenced_nodes(r, began), f"{PEER} has left without a fence")


def node_without_a_carrier_loses_the_fence_race(r: Round) -> None:
    r.cluster.set_fence_delay(f"{full_name(PEER)}:2s")
    began = now()
    with without_carrier(r, PEER):
        wait_until("a fence", lambda: fenced_nodes(r, began))
        expect(fenced_nodes(r, began) == [PEER], f"{PEER} is fenced although the delay favors it")
        await_services(r.cluster, [PEER], began, limit=QUICK)
    r.cluster.set_fence_delay("0s")


def ending_maintenance_fences_the_hung_peer(r: Round) -> None:
    began = now()
    r.run(NODE, "relevo", "property", "set", "maintenance-mode=true")
    with hanging(r, PEER):
        time.sleep(GRACE + 1)
        expect(not fenced_nodes(r, began), "maintenance mode prevents the fence")
        r.run(NODE, "timeout", "50", "relevo", "property", "set", "maintenance-mode=false")
        expect(fenced_nodes(r, began) == [PEER], "the change was acknowledged only after the fence")
        await_services(r.cluster, [PEER], began, limit=QUICK)


def failed_start_ends_the_shutdown_lock_of_the_whole_group(r: Round) -> None:
    def nodes_of(resource: str) -> list[str]:
        return [node for node in r.nodes if r.cluster.attempt(node, "test", "-e", f"/run/{resource}/state").returncode == 0]

    for node in r.nodes:
        r.run(node, "mkdir", "/run/first", "/run/second")
    r.run(NODE, "sh", "-ec", f"""
        for name in first second; do
          pcs resource create $name ocf:pacemaker:Dummy state=/run/$name/state meta failure-timeout=0 --group pair
        done
        pcs constraint location pair prefers {full_name(PEER)}=100; pcs property set shutdown-lock=true; crm_resource --wait""")
    expect(nodes_of("first") == nodes_of("second") == [PEER], f"the group runs on {PEER}")
    with stopped(r, PEER):
        expect(not nodes_of("first"), "the lock keeps the group stopped")
        r.run(PEER, "sh", "-c", "rmdir /run/first; touch /run/first")  # the next start cannot create its state file
    wait_until(f"the whole group runs on {NODE}", lambda: nodes_of("first") == nodes_of("second") == [NODE], QUICK, every=0.3)
    r.run(NODE, "sh", "-ec", "pcs property set shutdown-lock=false; pcs resource delete pair; pcs resource cleanup")


def failing_device_can_be_changed_before_it_has_fenced(r: Round) -> None:
    began = now()
    r.cluster.device.address = "new"
    with hanging(r, PEER):
        wait_until("a failed fence", lambda: any(at > began and re.search("in vain: (off|reboot)", text) for at, text in r.cluster.device.history))
        r.run(NODE, "timeout", "50", "relevo", "stonith", "update", "fence", "address=new")
        expect(fenced_nodes(r, began) == [PEER], "the change was acknowledged only after the fence")
        await_services(r.cluster, [PEER], began, limit=QUICK)


def off_is_not_believed_while_the_node_answers_ping(r: Round) -> None:
    began = now()
    with r.cluster.device.miswired(PEER, has_fallback=False):
        with hanging(r, PEER):
            time.sleep(1.2)
        expect_undisturbed(r, began)
        expect(not r.cluster.trace(began, "double"), "no service has started a second time")
        tests = distrusted_devices(r.cluster)
        expect(tests == [f"relevo fencing test {full_name(PEER)}"], f"the status asks for a test of the device: {tests}")
        backup = r.cluster.attempt(NODE, "sh", "-ec", "cd /run; relevo config backup saved; tar -tf saved.tar.bz2; rm saved.tar.bz2")
        expect("fence-devices" in backup.stdout, "a backup has the list of distrusted devices")
        with hanging(r, PEER):
            decisions = await_services(r.cluster, [PEER], began, may_ask=True, limit=QUICK)
        expect(decisions == [f"relevo stonith confirm {full_name(PEER)}"], f"a person must confirm the next fence: {decisions}")
    r.hosts.kept_off.clear()
    expect(not r.cluster.settle(), f"{PEER} is back")
    follow_status(r.cluster, NODE)
    wait_until("the passed test ends the warning", lambda: not distrusted_devices(r.cluster), every=0.3)


def lone_node_keeps_quorum_until_it_is_stopped(r: Round) -> None:
    began = now()

    def expect_services(event: str) -> None:
        time.sleep(1)  # the node must have noticed the event before its state is judged
        await_services(r.cluster, [PEER], began, limit=QUICK)
        expect(not fenced_nodes(r, began), f"{NODE} runs the services after {event}, and has not fenced its stopped peer")

    with stopped(r, PEER):
        expect_services("the stop of its peer")
        for daemons in ([MEMBERSHIP], [MANAGER], [MEMBERSHIP, MANAGER]):
            r.crash(NODE, *daemons)
            expect_services(f"a crash of {' and '.join(daemons)}")
        r.run(NODE, "relevo", "cluster", "renew")
        expect_services("a renewal")
        with hanging(r, NODE):
            time.sleep(HANG_LIMIT + 2)
        expect_services("a pause that systemd takes for a hang")
        r.run(NODE, "relevo", "property", "set", "batch-limit=7")
        r.run(NODE, "sh", "-ec", "relevo cluster stop --force; relevo cluster start")
        expect_waiting_for_peer(r)


def lone_node_keeps_quorum_after_a_fence_until_it_reboots(r: Round) -> None:
    began = now()
    with without_power(r, PEER):
        await_services(r.cluster, [PEER], began, limit=QUICK)
        r.crash(NODE, MEMBERSHIP)
        time.sleep(1)
        await_services(r.cluster, [PEER], began, limit=QUICK)
        reboot(r, NODE)
        expect_waiting_for_peer(r)
        # Like a real agent, the device now fails a reboot because the host does not power on. Its status is still right.
        r.cluster.device.verifies_power_on = True
        follow_status(r.cluster, NODE, [PEER])
        await_services(r.cluster, [PEER], began, limit=QUICK)
        r.cluster.device.verifies_power_on = False


def stopped_peer_stays_clean_after_a_loss_of_the_arbiter(r: Round) -> None:
    began = now()
    with stopped(r, PEER):
        wait_until(f"{NODE} alone has the arbiter's vote", lambda: r.cluster.lab.votes(NODE) == 2)
        await_services(r.cluster, [PEER], began, limit=QUICK)
        r.cluster.lab.lab("partition", f"{NODE}:client")
        wait_until(f"{NODE} has lost the arbiter's vote", lambda: r.cluster.lab.votes(NODE) == 1)
        time.sleep(2)
        r.cluster.lab.lab("heal")
        wait_until(f"{NODE} has the vote again", lambda: r.cluster.lab.votes(NODE) == 2)
        await_services(r.cluster, [PEER], began, limit=QUICK)
        time.sleep(GRACE + 1)
        expect(not fenced_nodes(r, began), f"{PEER} was not fenced")


def renewal_of_a_lone_node_ends_maintenance_mode(r: Round) -> None:
    began = now()
    with stopped(r, PEER):
        await_services(r.cluster, [PEER], began, limit=QUICK)
        r.run(NODE, "timeout", "60", "relevo", "cluster", "renew")
        expect(not r.cluster.is_in_maintenance(NODE), "maintenance mode is off")
        expect_undisturbed(r, now())
        expect(not fenced_nodes(r, began), f"{PEER} was not fenced")


def interrupted_renewal_completes_its_restart(r: Round) -> None:
    began = now()
    r.run(NODE, "sh", "-c", "relevo cluster renew 2>/run/renewal & until crm_attribute -n maintenance-mode -Gq 2>&1 | grep -q true; do :; done; "
          "kill $!; wait")
    expect("relevo cluster start" in r.cluster.attempt(NODE, "cat", "/run/renewal").stdout, "the command says what a second interruption needs")
    expect(r.cluster.hosts.snapshot(NODE) and not r.cluster.is_in_maintenance(NODE), "the node runs, and maintenance mode is off")
    expect(not fenced_nodes(r, began), "no node was fenced")


def power_loss_before_a_reload_leaves_one_configuration(r: Round) -> None:
    def has_new_token(node: str) -> bool:
        return "token: 3100" in r.cluster.attempt(node, "cat", "/etc/relevo/cluster.conf").stdout

    # strace holds the command after it has replaced the file.
    renames = "?rename,?renameat,renameat2"
    command = threading.Thread(target=r.cluster.attempt, args=[
        NODE, "strace", "-f", "-e", f"trace={renames}", "-e", f"inject={renames}:delay_exit=60000000",
        "relevo", "cluster", "config", "update", "totem", "token=3100"])
    command.start()
    wait_until(f"the file on {NODE} has changed", lambda: has_new_token(NODE), every=0.3)
    expect(not has_new_token(PEER), f"{PEER} still has the old file")
    reboot(r, NODE)
    command.join()
    wait_until(f"{PEER} has taken over the new file", lambda: has_new_token(PEER), QUICK, every=0.3)


def deleting_an_unclean_node_does_not_replace_its_fence(r: Round) -> None:
    began = now()
    with hanging(r, PEER):
        with r.cluster.device.away():
            wait_until(f"{PEER} is unclean", lambda: "UNCLEAN" in r.cluster.attempt(NODE, "relevo", "status").stdout, every=0.3)
            for command in ("crm node delete", "crm configure delete"):
                done = r.cluster.attempt(NODE, *command.split(), full_name(PEER))
                expect(done.returncode != 0, f"'{command}' is refused: {done.stderr.strip()}")
            expect(r.cluster.nodes_with("started", "s2") == [PEER], "the service waits for the fence")
        await_services(r.cluster, [PEER], began)


def fence_is_retried_when_the_device_returns_after_a_minute(r: Round) -> None:
    for loss in (without_power, hanging):
        began = now()
        with r.cluster.device.away(), loss(r, PEER):
            time.sleep(70)
            expect(NODE not in r.cluster.nodes_with("started", "s2"), "the service waits for the fence")
            r.cluster.device.come_back()
            await_services(r.cluster, [PEER], began)
        r.hosts.kept_off.clear()
        expect(not r.cluster.settle(), f"{PEER} is back")


def output_of(r: Round, node: str, line: str) -> str:
    """Runs a command line that must succeed."""
    done = r.cluster.attempt(node, "sh", "-ec", line)
    assert done.returncode == 0, f"{node}: {line}: exit {done.returncode}: {done.stdout}{done.stderr}"
    return done.stdout + done.stderr


def status_names_the_repair_of_an_unusable_device(r: Round) -> None:
    for defect, repair in (("stonith disable fence", "stonith enable fence"),
                           (f"constraint location add ban fence {full_name(NODE)} -INFINITY", "constraint delete ban"),
                           ("property set symmetric-cluster=false", "constraint location fence prefers")):
        output_of(r, NODE, f"relevo {defect}")
        commands = named_commands(r.cluster, NODE)
        expect(commands and all(command.startswith(f"relevo {repair}") for command in commands), f"after '{defect}', the status names {commands}")
        output_of(r, NODE, "; ".join(commands))
        expect("cannot be fenced" not in output_of(r, NODE, "relevo status"), "both nodes can be fenced again")
    output_of(r, NODE, "relevo property set symmetric-cluster=true")


def disabled_device_of_a_lost_node_can_be_enabled(r: Round) -> None:
    began = now()
    output_of(r, NODE, "relevo stonith disable fence --wait")
    with hanging(r, PEER):
        wait_until("the status names the device", lambda: f"relevo stonith confirm {full_name(PEER)}" in named_commands(r.cluster, NODE), every=0.3)
        expect("relevo stonith enable fence" in named_commands(r.cluster, NODE), "the status offers to enable the device")
        output_of(r, NODE, "relevo stonith enable fence")
        await_services(r.cluster, [PEER], began, limit=QUICK)


def status_names_unblock_and_confirm_together(r: Round) -> None:
    began, confirm = now(), f"relevo stonith confirm {full_name(PEER)}"
    with r.cluster.device.away(), without_power(r, PEER):
        wait_until("a failed fence", lambda: confirm in named_commands(r.cluster, NODE), every=0.3)
        r.crash(NODE, MEMBERSHIP)
        wait_until("the status names the unblock", lambda: UNBLOCK in named_commands(r.cluster, NODE), every=0.3)
        time.sleep(GRACE + 1)  # the node stops its services
        commands = named_commands(r.cluster, NODE)
        expect(commands == [UNBLOCK, confirm], f"the status names both commands: {commands}")
        output_of(r, NODE, "; ".join(f"{command} --force" for command in commands))
        await_services(r.cluster, [PEER], began, limit=QUICK)


def stop_during_maintenance_warns_about_the_fence(r: Round) -> None:
    for starts_first in (True, False):
        began = now()
        output_of(r, NODE, "relevo property set maintenance-mode=true")
        expect(f"{full_name(PEER)} will be fenced" in output_of(r, PEER, "relevo cluster stop"), "the stop warns")
        if starts_first:
            output_of(r, PEER, "relevo cluster start")
            wait_until(f"{PEER} has joined", lambda: not r.cluster.cluster_problem())
        else:
            r.cluster.device.requested.add(PEER)
        said = output_of(r, NODE, "relevo property set maintenance-mode=false")
        expect((f"now fences {full_name(PEER)}" in said) != starts_first, "the end of the maintenance warns only if the node is still stopped")
        expect(not r.cluster.settle() and fenced_nodes(r, began) == ([] if starts_first else [PEER]), "only a node that is still stopped is fenced")
    r.cluster.device.requested.clear()


def enabling_fencing_warns_about_an_offline_node(r: Round) -> None:
    switch = "relevo property set stonith-enabled=false; relevo property set stonith-enabled=true"
    expect("is offline" not in output_of(r, NODE, switch), "there is no warning while both nodes are online")
    expect("fenced" not in output_of(r, PEER, "relevo cluster stop"), "an ordinary stop does not warn")
    expect(f"Run 'relevo cluster start' on {full_name(PEER)}" in output_of(r, NODE, switch), "the warning names the node and the safe step")
    expect("still has fencing disabled" in output_of(r, NODE, "relevo status"), "the status warns too")
    output_of(r, PEER, "relevo cluster start")
    expect(not r.cluster.settle() and "fencing disabled" not in output_of(r, NODE, "relevo status"), "the warning ends when the node joins")


def end_of_the_tie_breaker_names_the_commands_that_restore_two_node(r: Round) -> None:
    said = output_of(r, NODE, "relevo quorum update auto_tie_breaker=1; relevo quorum update auto_tie_breaker=0")
    output_of(r, NODE, "; ".join(re.findall(r"'(relevo [^']+)'", said)))
    for node in r.nodes:
        expect("2Node" in output_of(r, node, "relevo quorum status"), f"{node} uses two_node again")


def full_run_directory_is_the_reason_of_a_failed_start(r: Round) -> None:
    output_of(r, PEER, "mount -o remount,size=8m /run; cat /dev/zero > /run/filler || true")
    output_of(r, NODE, f"relevo resource create address ocf:heartbeat:IPaddr2 ip={VIP} meta failure-timeout=0 --disabled;"
              f"relevo constraint location address prefers {full_name(PEER)}=100; relevo resource enable address")
    wait_until("the status names the cause", lambda: re.search("address start .*No space left on device", output_of(r, NODE, "relevo status")), every=0.3)
    output_of(r, PEER, "rm /run/filler; mount -o remount,size=50% /run")
    output_of(r, NODE, "relevo resource cleanup address; relevo resource delete address")


GROUPS: dict[str, list[Callable[[Round], None]]] = {
    "lost_peer": [crash_of_the_membership_daemon_stops_nothing, restart_of_the_membership_unit_stops_the_resources_first,
                  node_without_a_carrier_loses_the_fence_race,
                  ending_maintenance_fences_the_hung_peer, failed_start_ends_the_shutdown_lock_of_the_whole_group],
    "wrong_device": [failing_device_can_be_changed_before_it_has_fenced, off_is_not_believed_while_the_node_answers_ping],
    "lone_node": [lone_node_keeps_quorum_until_it_is_stopped, lone_node_keeps_quorum_after_a_fence_until_it_reboots],
    "arbiter": [stopped_peer_stays_clean_after_a_loss_of_the_arbiter, renewal_of_a_lone_node_ends_maintenance_mode,
                interrupted_renewal_completes_its_restart, stop_during_a_short_outage_causes_no_fence],
    "three_nodes": [stop_during_a_short_outage_causes_no_fence, deleting_an_unclean_node_does_not_replace_its_fence],
    "advice": [status_names_the_repair_of_an_unusable_device, disabled_device_of_a_lost_node_can_be_enabled,
               status_names_unblock_and_confirm_together, stop_during_maintenance_warns_about_the_fence,
               enabling_fencing_warns_about_an_offline_node, end_of_the_tie_breaker_names_the_commands_that_restore_two_node,
               full_run_directory_is_the_reason_of_a_failed_start],
    "reload": [power_loss_before_a_reload_leaves_one_configuration],
    "long_outage": [fence_is_retried_when_the_device_returns_after_a_minute],
}


def run_case(cluster: FencedCluster, case: Callable[[Round], None]) -> None:
    began = now()
    try:
        case(Round(cluster, random.Random(0)))
        cluster.hosts.kept_off.clear()
        cluster.set_timing()
        problems = cluster.settle() + cluster.safety_problems(began)
        expect(not problems, f"{case.__name__.replace('_', ' ')} ({now() - began:.0f} s) {problems or ''}")
    except AssertionError:
        print("\n".join(cluster.timeline(began)))
        for node in cluster.nodes:
            print(f"--- {node}", *cluster.logs.texts(node)["journal.log"].splitlines()[-60:], sep="\n")
        raise


def test() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("group", choices=GROUPS)
    parser.add_argument("--only", default="", metavar="TEXT", help="run only the cases whose name contains this text")
    options = parser.parse_args()
    cases = [case for case in GROUPS[options.group] if options.only in case.__name__]
    if not cases:
        parser.error(f"no case of {options.group} contains '{options.only}'")
    need_systemd()
    if options.group == "reload" and not shutil.which("strace"):
        print("skipped: the program 'strace' is missing")
        sys.exit(77)
    # With two nodes, the deletion would wait for the fence like any other change.
    with FencedCluster(3 if options.group == "three_nodes" else 2, arbiter=options.group == "arbiter", systemd=True) as cluster:
        cluster.hosts.boot_time = 2
        for case in cases:
            run_case(cluster, case)


main(test)
