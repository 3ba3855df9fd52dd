"""Tests how the nodes arrive at one revision after they were off, new, separated, edited or updated.

usage: nodes.py catch_up|new_nodes|partition|identical_edits|cluster_update
"""
import time
from concurrent.futures import ThreadPoolExecutor

from files_lab import (CURRENT, PATIENCE, STOP_HOSTD, add_nginx, check_files_now, command, deploy, expect_no_failure, expect_same_files,
                       hostd_stopped, listed, move, revisions, run_scenario, saved_copies, served, sync, wait_served, wait_states, write_site)
from front_ends import address_of
from key_pairs import SITE, make_key_pair, served_certificate, site
from labkit import Lab, expect, wait_until
from systemd_lab import is_active, shell, wait_idle, write_file
from trial_lab import ACTIVE, NODES, STANDBY, on_both

SPARE = "nodo3"


def catch_up(lab: Lab) -> None:
    add_nginx(lab)
    lab.lab("power-off", STANDBY)
    wait_states(lab, ("current", "unknown"))
    deploy(lab, 2)
    keys = make_key_pair()
    write_site(lab, 3, keys)
    deploy(lab, 3)
    lab.lab("power-on", STANDBY)
    began = time.monotonic()
    wait_states(lab)
    print(f"{STANDBY} has caught up {time.monotonic() - began:.0f} s after its boot")
    expect(revisions(lab, "revision") == (3, 3), "a node that missed two revisions catches up")
    expect_same_files(lab)

    with hostd_stopped(lab, STANDBY):
        write_file(lab, ACTIVE, SITE, site(4))
        expect(not sync(lab).is_accepted, "the sync fails if an online node lacks the revision")
        wait_served(lab, ACTIVE, 4)
        wait_states(lab, ("current", "old"))
        move(lab, STANDBY)
        expect(served(lab) == (STANDBY, 3), "a start does not wait for the latest revision")
    wait_served(lab, STANDBY, 4)
    print("ok   a node that runs the service reloads it when it catches up")
    wait_states(lab)
    expect_no_failure(lab)

    on_both(lab, STOP_HOSTD)
    lab.lab("power-off", STANDBY)
    wait_served(lab, ACTIVE, 4)
    expect(served_certificate(lab) == keys.certificate and not is_active(lab, ACTIVE, "relevo-hostd"), "a failover does not need relevo-hostd")


def new_nodes(lab: Lab) -> None:
    keys = add_nginx(lab)
    deploy(lab, 2)
    write_file(lab, SPARE, SITE, "# the file of the new host\n")
    shell(lab, SPARE, shell(lab, ACTIVE, "relevo vip invite | grep '^relevo vip join'"))
    wait_states(lab, ("current",) * 3)
    expect_same_files(lab, nodes=(ACTIVE, SPARE))
    expect("the file of the new host" in saved_copies(lab, SPARE, SITE), "an added node catches up, and saves its own file")
    deploy(lab, 3)
    for node in (STANDBY, SPARE):
        expect_same_files(lab, nodes=(ACTIVE, node))

    # The disk of a replaced node has the files of the package, and no revision.
    with hostd_stopped(lab, STANDBY):
        shell(lab, STANDBY, f"rm -r /var/lib/relevo/files /etc/nginx/tls {SITE}; ln -s ../sites-available/default /etc/nginx/sites-enabled")
    wait_until("the replaced node has the files", lambda: shell(lab, STANDBY, f"cat {SITE}", check=False) == site(3).strip(), PATIENCE, 0.5)
    wait_states(lab, ("current",) * 3)
    expect_same_files(lab)

    lab.lab("power-off", ACTIVE)
    wait_until("another node serves the latest release", lambda: served(lab) in ((STANDBY, 3), (SPARE, 3)), PATIENCE, 0.3)
    wait_idle(lab, STANDBY)
    shell(lab, STANDBY, f"relevo stonith confirm {ACTIVE}.example.com --force; relevo cluster node remove {ACTIVE}.example.com --skip-offline")
    wait_states(lab, CURRENT, STANDBY)
    deploy(lab, 4, lab.wait_one_owner(among=[STANDBY, SPARE]))
    expect_same_files(lab, nodes=(STANDBY, SPARE))
    expect(served_certificate(lab) == keys.certificate, "the remaining nodes sync without the node that made the first revisions")


def partition(lab: Lab) -> None:
    """Without fencing, both nodes run the service while they are separated."""
    add_nginx(lab)
    lab.lab("partition", f"{ACTIVE}:{STANDBY}")
    for node in NODES:
        wait_until(f"{node} runs the service alone", lambda: is_active(lab, node, "nginx") and "unknown" in revisions(lab, "state", node), PATIENCE, 0.5)
        wait_idle(lab, node)
    # The standby's side has the higher revision number, which must not decide.
    for node, release in ((ACTIVE, 2), (STANDBY, 3), (STANDBY, 4)):
        write_file(lab, node, SITE, site(release))
        expect(sync(lab, node=node).is_accepted, f"{node} syncs release {release} on its side")
    lab.lab("heal")
    wait_until("the status shows a conflict", lambda: "conflict" in (states := revisions(lab, "state")) and "unknown" not in states, PATIENCE, 0.5)
    wait_idle(lab, ACTIVE)
    for node in NODES:
        check_files_now(lab, node)
    releases = {ACTIVE: 2, STANDBY: 4}
    expect(all(shell(lab, node, f"cat {SITE}") == site(release).strip() for node, release in releases.items()), "each node keeps its own files")
    expect("--overwrite" in shell(lab, ACTIVE, "relevo status"), "the status names --overwrite")

    winner = lab.wait_one_owner()
    loser = next(node for node in NODES if node != winner)
    expect(not sync(lab, node=winner).is_accepted, "a plain sync does not resolve the conflict")
    expect(sync(lab, "--overwrite --yes", winner).is_accepted, "--overwrite resolves the conflict")
    wait_states(lab)
    expect_same_files(lab)
    expect(site(releases[loser]).strip() in saved_copies(lab, loser, SITE), f"{loser} has saved the file of its side")
    move(lab, loser)
    wait_served(lab, loser, releases[winner], address_of(loser))
    deploy(lab, 5, loser)


def identical_edits(lab: Lab) -> None:
    add_nginx(lab)
    on_both(lab, "echo '# from the first package upgrade' >> /etc/nginx/mime.types")
    wait_until("the nodes record the edit as a revision", lambda: revisions(lab, "revision") == (2, 2), PATIENCE, 1)
    wait_states(lab)
    deploy(lab, 2)

    on_both(lab, "echo '# from the second package upgrade' >> /etc/nginx/mime.types")
    expect(sync(lab).is_accepted, "a sync directly after identical edits finds no conflict")
    wait_states(lab)

    shell(lab, STANDBY, "echo '# only on the standby' >> /etc/nginx/mime.types")
    check_files_now(lab, STANDBY)
    wait_states(lab, ("current", "edited"))
    expect("relevo service sync" in shell(lab, ACTIVE, "relevo status"), "the status warns about an edit on one node")
    expect(sync(lab, "--revert --yes", STANDBY).is_accepted, "--revert discards an edit on a node that does not run the service")
    wait_states(lab)
    expect_same_files(lab)
    expect("only on the standby" in saved_copies(lab, STANDBY, "/etc/nginx/mime.types"), "the discarded edit is saved")


def cluster_update(lab: Lab) -> None:
    add_nginx(lab)
    upgrade = "touch /run/began; until [ -e /run/continue ]; do sleep 0.2; done; echo \\# upgraded >> /etc/nginx/mime.types"
    with ThreadPoolExecutor(1) as thread:
        update = thread.submit(command, lab, ACTIVE, f"relevo cluster update --reboot never --run '{upgrade}'")
        try:
            wait_until("the update runs its command", lambda: shell(lab, STANDBY, "ls /run/began 2>/dev/null", check=False), PATIENCE, 0.5)
            write_file(lab, ACTIVE, SITE, site(2))
            reply = sync(lab)
            expect(not reply.is_accepted and "update" in reply.text and served(lab) == (ACTIVE, 1), "a sync is refused during the update")
            write_file(lab, ACTIVE, SITE, site(1))
        finally:
            on_both(lab, "touch /run/continue")
        expect(update.result().is_accepted, "the update succeeds, although it changes a declared file on one node at a time")
    wait_until("the nodes record the upgrade as a revision", lambda: revisions(lab, "revision") == (2, 2), PATIENCE, 1)
    wait_states(lab)
    deploy(lab, 2, listed(lab)["node"].split(".")[0])
    expect_same_files(lab)


if __name__ == "__main__":
    run_scenario({scenario.__name__: scenario for scenario in (catch_up, new_nodes, partition, identical_edits, cluster_update)},
                 ("nginx", "nginx-light"), hosts=3)
