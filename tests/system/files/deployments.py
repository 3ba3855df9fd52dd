"""Deploys good and bad files to the units of Debian's packages, and judges the result as a client.

usage: deployments.py requests|no_trial|restart|haproxy|haproxy_everywhere|bind
"""
import contextlib
from pathlib import Path

import client
from files_lab import (SAVED_FILES, add_nginx, command, contents, deploy, expect_no_failure, expect_same_files, move, prevent_trials, revisions,
                       run_scenario, saved_copies, served, sync, wait_served, wait_states)
from front_ends import address_of
from key_pairs import SITE, make_key_pair, served_certificate, site
from labkit import VIP, Lab, Ownership, expect, run, wait_until
from skips import need_program
from systemd_lab import shell, unit_property, wait_idle, write_file
from trial_lab import ACTIVE, NODES, STANDBY, on_both, readiness, wait_readiness

HAPROXY_SITE = """defaults
    mode http
    timeout client 30s
    timeout connect 30s
    timeout server 30s
frontend site
    bind :80
    bind :443 ssl crt /etc/haproxy/site.pem
    http-request return status {status} content-type text/plain lf-string "%H %pid {release}"
"""
ZONE = '$TTL 60\n@ SOA ns admin {release} 60 60 60 60\n@ NS ns\nns A 192.0.2.1\n@ TXT "{release}"\n'


def requests(lab: Lab) -> None:
    need_program("nginx", "nginx-light")
    add_nginx(lab)
    wait_readiness(lab, "nginx", "ready")
    mistakes = {3: site(3) + "no_such_directive;\n", 6: site(6, status=500), 9: site(9).replace("listen 80", "listen 81")}
    target, invocation = f"{VIP}:80", unit_property(lab, ACTIVE, "nginx", "InvocationID")
    with Ownership(lab) as ownership, contextlib.closing(client.Client(f"{lab.name}-client", [target], pause=0.01, timeout=30)) as user:
        for release in range(2, 12):
            if release in mistakes:
                before = contents(lab, STANDBY)
                write_file(lab, ACTIVE, SITE, mistakes[release])
                expect(not sync(lab).is_accepted and contents(lab, STANDBY) == before, f"release {release} is refused, and does not reach the standby")
            else:
                deploy(lab, release)
            expect(not readiness(lab, "nginx").startswith("blocked"), "the standby can still take over")
        user.ask(target)
    answers = [one.answer for one in user.requests]
    expect(all(answers), f"all {len(answers)} requests have succeeded")
    expect({one.version for one in answers if one} <= set(range(1, 12)) - set(mistakes), "no client has seen a refused release")
    expect({(node, gained) for _, node, gained in ownership.events} == {(ACTIVE, True)}, "the virtual IP has not moved")
    expect(unit_property(lab, ACTIVE, "nginx", "InvocationID") == invocation, "nginx was not restarted")
    expect_no_failure(lab)
    expect_same_files(lab)
    wait_readiness(lab, "nginx", "ready")


def no_trial(lab: Lab) -> None:
    need_program("nginx", "nginx-light")
    prevent_trials(lab, "nginx")
    add_nginx(lab)
    deploy(lab, 2)
    good_files = contents(lab, STANDBY)
    write_file(lab, ACTIVE, SITE, site(3, status=500))
    reply = sync(lab)
    expect(not reply.is_accepted and SAVED_FILES in reply.text, "a failed health check fails the sync, which says where the rejected files are")
    expect(site(3, status=500).strip() in saved_copies(lab, ACTIVE, SITE), "the rejected file is saved")
    expect(all(contents(lab, node) == good_files for node in NODES), "both nodes have the previous files")
    # The cluster may have failed over in the meantime.
    wait_idle(lab, ACTIVE)
    node, _ = wait_until("a node serves the previous release", lambda: (now := served(lab)) and now[1] == 2 and now, 120, 0.3)
    wait_states(lab)
    deploy(lab, 4, node)
    expect_same_files(lab)


def restart(lab: Lab) -> None:
    """The unit reads its file only when it starts, and its reload always succeeds."""
    server = Path(client.__file__).with_name("server.py")
    for node in NODES:
        write_file(lab, node, "/var/opt/server.py", server.read_text())
        write_file(lab, node, "/etc/systemd/system/app.service", """[Service]
ExecStart=/bin/sh -ec '. /etc/app/settings; exec python3 -IS /var/opt/server.py 80 "$$release"'
ExecReload=/bin/true
""")
    prevent_trials(lab, "app")
    write_file(lab, ACTIVE, "/etc/app/settings", "release=1\n")
    expect(command(lab, ACTIVE, f"relevo service add app --vip {VIP} --http / --files /etc/app").is_accepted, "the service is added")
    wait_served(lab, ACTIVE, 1)

    write_file(lab, ACTIVE, "/etc/app/settings", "release=2\n")
    expect(sync(lab, "--yes", service="app").is_accepted and served(lab) == (ACTIVE, 2), "the sync restarts the unit, because a reload proves nothing")
    expect_same_files(lab, "/etc/app")
    expect_no_failure(lab)

    write_file(lab, ACTIVE, "/etc/app/settings", "release='3\n")
    expect(not sync(lab, "--yes", service="app").is_accepted, "the sync fails if the unit does not start")
    expect(all(shell(lab, node, "cat /etc/app/settings") == "release=2" for node in NODES), "both nodes have the previous file")
    expect("release='3" in saved_copies(lab, ACTIVE, "/etc/app/settings", "app"), "the rejected file is saved")
    wait_until("a node serves the previous release", lambda: served(lab) in [(node, 2) for node in NODES], 120, 0.3)


def haproxy(lab: Lab, is_everywhere: bool) -> None:
    def write(release: int, status: int = 200, extra: str = "") -> None:
        write_file(lab, ACTIVE, "/etc/haproxy/haproxy.cfg", HAPROXY_SITE.format(release=release, status=status) + extra)

    def expect_served(release: int) -> None:
        for node in NODES if is_everywhere else [ACTIVE]:
            wait_served(lab, node, release, address_of(node))
        expect(served(lab) == (ACTIVE, release), f"each running copy serves release {release}")

    need_program("haproxy", "haproxy")
    old, new = make_key_pair(), make_key_pair()
    write_file(lab, ACTIVE, "/etc/haproxy/site.pem", old.certificate + old.key, "600")
    write(1)
    added = command(lab, ACTIVE, f"relevo service add haproxy --vip {VIP} --http / --files /etc/haproxy" + " --everywhere" * is_everywhere)
    expect(added.is_accepted, "the service is added")
    expect_served(1)
    invocations = [unit_property(lab, node, "haproxy", "InvocationID") for node in NODES]

    write_file(lab, ACTIVE, "/etc/haproxy/site.pem", new.certificate + new.key, "600")
    write(2)
    expect(sync(lab, service="haproxy").is_accepted, "a new configuration and certificate are synced")
    expect_served(2)
    expect([unit_property(lab, node, "haproxy", "InvocationID") for node in NODES] == invocations, "HAProxy was not restarted")
    wait_until("the client gets the new certificate", lambda: served_certificate(lab) == new.certificate)
    good_files = contents(lab, STANDBY, "/etc/haproxy")

    write(3, extra="    no-such-keyword\n")
    reply = sync(lab, service="haproxy")
    expect(not reply.is_accepted and "no-such-keyword" in reply.text, "a syntax error is refused with the message of HAProxy")
    expect_served(2)
    write(3, status=500)
    expect(not sync(lab, service="haproxy").is_accepted, "a configuration that fails the health check is refused")
    expect(contents(lab, STANDBY, "/etc/haproxy") == good_files, "no mistake has reached the other node")
    if is_everywhere:
        # A node that runs the service cannot run a trial, so the mistake was live, and the address may have moved.
        for node in NODES:
            wait_served(lab, node, 2, address_of(node))
    else:
        expect_served(2)
        expect(sync(lab, "--revert --yes", service="haproxy").is_accepted, "--revert discards the mistake")
    wait_states(lab)
    lab.lab("power-off", ACTIVE)
    wait_served(lab, STANDBY, 2)
    expect(served_certificate(lab) == new.certificate, "after a failover, the client gets the new certificate")


def bind(lab: Lab) -> None:
    def wait_record(release: int) -> None:
        query = ["ip", "netns", "exec", f"{lab.name}-client", "dig", "+short", f"@{VIP}", "example.test", "TXT"]
        wait_until(f"the zone has release {release}", lambda: run(*query, check=False).stdout.strip() == f'"{release}"', 120, 0.3)

    need_program("named", "bind9")
    need_program("dig", "bind9-dnsutils")
    # Each installation of the package creates its own key for rndc, which the unit needs to reload and to stop.
    on_both(lab, "rndc-confgen -a; chown bind:bind /etc/bind/rndc.key; chmod 640 /etc/bind/rndc.key; install -d -o bind /run/named")
    write_file(lab, ACTIVE, "/etc/bind/named.conf.options", 'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; };\n')
    write_file(lab, ACTIVE, "/etc/bind/named.conf.local", 'zone "example.test" { type primary; file "/etc/bind/db.example"; };\n')
    write_file(lab, ACTIVE, "/etc/bind/db.example", ZONE.format(release=1))
    check = "command dig +short @127.0.0.1 example.test TXT | grep -q ^."
    expect(command(lab, ACTIVE, f"relevo service add named --vip {VIP} --check '{check}' --files /etc/bind").is_accepted, "the service is added")
    wait_record(1)
    write_file(lab, ACTIVE, "/etc/bind/db.example", ZONE.format(release=2))
    expect(sync(lab, service="named").is_accepted, "a changed zone is synced")
    wait_record(2)
    expect_same_files(lab, "/etc/bind")

    before = contents(lab, STANDBY, "/etc/bind"), revisions(lab)
    # `rndc reload` succeeds with a broken zone, and the server keeps the old one until its next start.
    for path in ("/etc/bind/named.conf.local", "/etc/bind/db.example"):
        shell(lab, ACTIVE, f"echo 'www NO-SUCH-TYPE 1' >> {path}")
        expect(not sync(lab, service="named").is_accepted, f"a syntax error in {path} is refused")
        expect(sync(lab, "--revert --yes", service="named").is_accepted, "--revert discards it")
    expect((contents(lab, STANDBY, "/etc/bind"), revisions(lab)) == before, "no mistake has reached the standby")
    move(lab, STANDBY, "named")
    wait_record(2)
    expect_no_failure(lab)


if __name__ == "__main__":
    run_scenario({"requests": requests, "no_trial": no_trial, "restart": restart, "haproxy": lambda lab: haproxy(lab, False),
                  "haproxy_everywhere": lambda lab: haproxy(lab, True), "bind": bind}, ("ping", "iputils-ping"))
