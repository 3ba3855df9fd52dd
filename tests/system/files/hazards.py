"""Tests the situations in which a mistake could pass for a success.

usage: hazards.py reloads|moves|reverts|declarations|other_node
"""
from concurrent.futures import ThreadPoolExecutor

from deployments import HAPROXY_SITE
from files_lab import (add_nginx, check_files_now, command, contents, deploy, expect_no_failure, expect_same_files, hostd_stopped,
                       prevent_trials, revisions, run_scenario, served, sync, wait_served, wait_states)
from front_ends import address_of
from key_pairs import CERTIFICATE, KEY, SITE, make_key_pair, site
from labkit import VIP, Lab, expect, wait_until
from skips import need_program
from systemd_lab import is_active, shell, wait_idle, write_file
from trial_lab import ACTIVE, NODES, STANDBY, on_both


def serving_node(lab: Lab, release: int) -> str:
    wait_idle(lab, ACTIVE)
    return str(wait_until(f"a node serves release {release}", lambda: (now := served(lab)) and now[1] == release and now[0], 120, 0.3))


def reloads(lab: Lab) -> None:
    """`systemctl reload nginx` succeeds before nginx has read its files."""
    prevent_trials(lab, "nginx")
    add_nginx(lab)
    good_files = contents(lab, STANDBY)
    shell(lab, ACTIVE, "systemd-run --unit other python3 -m http.server 8088")
    wait_until("another program has the port", lambda: ":8088" in shell(lab, ACTIVE, "ss -ltn"), 60)
    write_file(lab, ACTIVE, SITE, site(2) + "server { listen 8088; }\n")
    reply = sync(lab)
    expect(not reply.is_accepted and "rejected" in reply.text, "a reload that nginx rejects fails the sync")
    expect(all(contents(lab, node) == good_files for node in NODES) and served(lab) == (ACTIVE, 1), "both nodes keep the previous files")

    server = f"server {{ listen 443 ssl; server_name s$i; ssl_certificate {CERTIFICATE}; ssl_certificate_key {KEY}; }}"
    shell(lab, ACTIVE, f'for i in $(seq 2500); do echo "{server}"; done > /etc/nginx/conf.d/zz-slow.conf')
    write_file(lab, ACTIVE, SITE, site(3, status=500))
    expect(not sync(lab).is_accepted and contents(lab, STANDBY) == good_files, "the old workers do not answer the health check of a slow reload")
    serving_node(lab, 1)


def moves(lab: Lab) -> None:
    def wait_for_trial(node: str) -> None:
        wait_until("the trial runs", lambda: "files" in shell(lab, node, "pgrep -af 'host-operation service-file[s]'", check=False)
                   and is_active(lab, node, "relevo-trial"), 120, 0.1)

    add_nginx(lab)
    good_files = contents(lab, STANDBY)
    # The health check of the trial waits for 30 s.
    write_file(lab, ACTIVE, SITE, site(2, status=500))
    with ThreadPoolExecutor() as pool:
        running = pool.submit(sync, lab)
        wait_for_trial(STANDBY)
        shell(lab, ACTIVE, f"relevo service move nginx {STANDBY}")
        expect(not running.result().is_accepted, "a sync ends if the service moves during its trial")
    expect(contents(lab, STANDBY) == good_files and served(lab) == (STANDBY, 1), "the new active node keeps its files")
    wait_states(lab, ("edited", "current"))
    expect(sync(lab, "--revert").is_accepted, "the edits can be discarded on a standby")

    write_file(lab, STANDBY, SITE, site(3, status=500))
    with ThreadPoolExecutor() as pool:
        running = pool.submit(sync, lab, node=STANDBY)
        wait_for_trial(ACTIVE)
        lab.lab("power-off", ACTIVE)
        expect("has left the cluster" in running.result().text, "a sync stops waiting for a node that has lost power")
    wait_served(lab, STANDBY, 1)


def reverts(lab: Lab) -> None:
    def edit_both(text: str, number: int) -> None:
        for node in NODES:
            write_file(lab, node, SITE, text)
        check_files_now(lab, ACTIVE)
        wait_until("the identical edits are a revision", lambda: revisions(lab, "revision") == (number, number), 120, 0.3)

    prevent_trials(lab, "nginx")
    add_nginx(lab)
    edit_both(site(2), 2)
    shell(lab, ACTIVE, "systemctl reload nginx; mkdir /etc/nginx/empty")
    wait_served(lab, ACTIVE, 2)
    expect(sync(lab, "--revert").is_accepted and served(lab) == (ACTIVE, 1), "--revert reloads the files from before identical edits")

    edit_both(site(4) + "no_such_directive;\n", 4)
    write_file(lab, ACTIVE, SITE, site(5, status=500))
    expect(not sync(lab).is_accepted, "a failed health check fails the sync")
    expect(shell(lab, ACTIVE, f"cat {SITE}") == site(1).strip(), "the node returns to files that have served clients")
    if serving_node(lab, 1) == ACTIVE:
        expect(sync(lab, "--revert").is_accepted and served(lab) == (ACTIVE, 1), "--revert does not reload a revision that no sync has tested")


def declarations(lab: Lab) -> None:
    update = "relevo service update nginx --files /etc/nginx"
    own_files = contents(lab, STANDBY)
    write_file(lab, ACTIVE, "/etc/nginx/conf.d/other.conf", "# only on this node\n")
    failed = command(lab, ACTIVE, f"relevo service add nginx --vip {VIP} --tcp 1 --start-timeout 5s --files /etc/nginx")
    expect(not failed.is_accepted and contents(lab, STANDBY) == own_files, "a failed addition restores the files of the other node")

    keys = add_nginx(lab)
    shell(lab, ACTIVE, "relevo service update nginx --files none")
    good_files = contents(lab, STANDBY)
    for path, mistake, correct in ((SITE, site(2, status=500), site(1)), (KEY, make_key_pair().key, keys.key)):
        write_file(lab, ACTIVE, path, mistake)
        expect(not command(lab, ACTIVE, update).is_accepted and contents(lab, STANDBY) == good_files, f"an update copies no mistake in {path}")
        write_file(lab, ACTIVE, path, correct)
    expect(served(lab) == (ACTIVE, 1), "the refused updates have reloaded nothing")

    for content in ("first", "second"):
        write_file(lab, ACTIVE, "/etc/extra/file", content)
        expect(command(lab, ACTIVE, f"{update} --files /etc/extra").is_accepted, f"a path is declared for the {content} time")
        expect_same_files(lab, "/etc/extra")
        shell(lab, ACTIVE, update)
    deploy(lab, 3)
    expect_no_failure(lab)


def other_node(lab: Lab) -> None:
    """The sync runs on a node that has the unit, but neither the address nor the health check."""
    def write(node: str, release: int, status: int = 200) -> None:
        write_file(lab, node, "/etc/haproxy/haproxy.cfg", HAPROXY_SITE.format(release=release, status=status))

    need_program("haproxy", "haproxy")
    keys = make_key_pair()
    write_file(lab, ACTIVE, "/etc/haproxy/site.pem", keys.certificate + keys.key, "600")
    write(ACTIVE, 1)
    shell(lab, ACTIVE, f"relevo service add haproxy --vip {VIP} --http / --files /etc/haproxy --everywhere")
    other = next(node for node in NODES if node != serving_node(lab, 1))
    write(other, 2, status=503)
    expect(not sync(lab, node=other, service="haproxy").is_accepted, "the health check of the node with the address fails the sync")
    for node in NODES:
        wait_served(lab, node, 1, address_of(node))
    wait_states(lab)
    expect(revisions(lab, "revision") == (1, 1), "the mistake has not become a revision")

    holder = serving_node(lab, 1)
    other = next(node for node in NODES if node != holder)
    write(other, 3, status=503)
    with hostd_stopped(lab, holder):
        expect(not sync(lab, node=other, service="haproxy").is_accepted, "the sync is refused if the node with the health check does not answer")
    expect(served(lab, address_of(other)) == (other, 1), "the refused sync has reloaded nothing")
    expect(sync(lab, "--revert", other, "haproxy").is_accepted, "--revert discards the edit")

    update = "relevo service update haproxy --files"
    shell(lab, holder, f"{update} none")
    write(holder, 4, status=503)
    expect(not command(lab, holder, f"{update} /etc/haproxy").is_accepted, "without a trial, an update copies no file that the units have yet to read")
    write(holder, 5)
    shell(lab, holder, "systemctl reload haproxy")
    expect(command(lab, holder, f"{update} /etc/haproxy").is_accepted, "after a reload, the update copies the files")
    wait_served(lab, other, 5, address_of(other))
    on_both(lab, "grep -q 'status 200' /etc/haproxy/haproxy.cfg")


if __name__ == "__main__":
    run_scenario({"reloads": reloads, "moves": moves, "reverts": reverts, "declarations": declarations, "other_node": other_node},
                 ("nginx", "nginx-light"), ("ping", "iputils-ping"))
