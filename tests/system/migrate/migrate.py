"""A live two-node Pacemaker cluster becomes one of Relevo, and back, by `relevo migrate`, on hosts with a real systemd.

A ping every 5 ms through the virtual IP loses nothing on either way, and processes go on. What speaks against a move stops it before
anything changes; so does Ctrl-C while another node is waited for. Skipped where Corosync and Pacemaker are not installed.
"""
import hashlib
import re

from labkit import expect, main, wait_until
from oldcluster import NEW, OLD, OldCluster, finish, need_peers, read_until

SECRET_FILES = "/var/lib/pacemaker/lrm/secrets/dummy"
TIMER = "pacemaker.timer"


def stands_alone(bed):
    said = bed.script("nodo1", "relevo cluster start 2>&1; echo exit $?")
    expect("corosync and pacemakerd" in said and "exit 1" in said, "'relevo cluster start' refuses beside Corosync and Pacemaker")
    bed.script("nodo1", f"systemctl start {NEW}")
    expect(bed.states(NEW) == {"inactive"}, "and so do its units")


def refuses(bed):
    said = finish("nodo1", bed.type("nodo1", "check"), "check", code=2)
    expect("FAIL  stonith-enabled" in said, "fencing that is on speaks against a move")
    expect("Nothing was changed" in finish("nodo1", bed.type("nodo1", "go"), "go", code=1), "and 'go' refuses")


def is_told(bed):
    """What is no reason to stay."""
    warning = "WARN  nodo2 (172.31.0.12) does not respond to ping"
    expect(warning not in finish("nodo1", bed.type("nodo1", "check"), "check"), "a sound cluster is ready")
    bed.script("nodo2", "nft 'add table ip quiet; add chain ip quiet in { type filter hook input priority 0; }; add rule ip quiet in icmp type echo-request drop'")
    expect(warning in finish("nodo1", bed.type("nodo1", "check"), "check", code=1), "a node that answers no ping is named")
    bed.script("nodo2", "nft delete table ip quiet")


def checks_drbd_handlers(bed):
    """The handler must work with both stacks, because a rollback is still possible."""
    def check(prefix, code):
        bed.script("nodo1", f"""cat > /etc/test-drbd.conf <<'END'
global {{ usage-count no; }}
resource r0 {{ disk {{ fencing resource-only; }} handlers {{ fence-peer "{prefix}/usr/lib/drbd/crm-fence-peer.sh"; }} }}
END""")
        return finish("nodo1", bed.type("nodo1", "check"), "check", code=code)

    bed.script("nodo1", """cibadmin -C -o resources -X '<primitive id="data" class="ocf" provider="linbit" type="drbd">
      <meta_attributes id="dm"><nvpair id="dm1" name="target-role" value="Stopped"/></meta_attributes>
      <instance_attributes id="di"><nvpair id="di1" name="drbd_resource" value="r0"/>
      <nvpair id="di2" name="drbdconf" value="/etc/test-drbd.conf"/></instance_attributes></primitive>'""")
    said = check("", 2)
    expect("FAIL  the fence-peer handler" in said, "a handler that would run Pacemaker's cibadmin blocks the migration")
    prefix = re.findall(r"put '(systemctl [^']*)'", said)[0]
    expect("fence-peer" not in check(prefix + " ", 0), "the remedy works")
    expect("fails while Pacemaker runs" in check(prefix.split("&& ")[1] + " ", 1), "a prefix without the condition is reported")
    bed.script("nodo1", "crm_resource -D -r data -t primitive; crm_resource --refresh -r data || true; crm_resource --wait")


def is_kept(bed):
    finish("nodo1", bed.type("nodo1", "backup /root/before"), "backup")
    files = bed.script("nodo1", "stat -c %a /root/before; tar -tjf /root/before")
    expect(files.startswith("600\n") and all(f"{name}\n" in files for name in ("etc/corosync/authkey", "etc/corosync/corosync.conf", "var/lib/pacemaker/cib/cib.xml",
                                                                              "etc/systemd/system/multi-user.target.wants/pacemaker.service")), "'backup' has keys, configuration and what starts at boot")
    finish("nodo1", bed.type("nodo1", "backup /root/before"), "backup", code=1)


def is_given_up(bed):
    """One node types it, the other does not."""
    one = bed.type("nodo1", "go")
    read_until(one, "The migration starts when all nodes are ready")
    bed.interrupt("nodo1")
    finish("nodo1", one, "go", code=1)
    expect("maintenance" not in bed.script("nodo1", "cibadmin --query"), "Ctrl-C before the other node has it: nothing has changed")


def is_taken_back(bed):
    """Both are interrupted on the way, wherever they are, and change their mind."""
    owner = bed.owner()
    # Pacemaker stops slowly on nodo2, so the rollback begins there while the stop is still in progress.
    drop_in = "/run/systemd/system/pacemaker.service.d"
    bed.script("nodo2", f"mkdir -p {drop_in}; printf '[Service]\\nExecStopPost=/bin/sleep 10\\n' > {drop_in}/slow.conf; systemctl daemon-reload")
    with bed.pinged():
        one, two = (bed.type(node, "go") for node in bed.nodes())
        wait_until("Pacemaker begins to stop on nodo2", lambda: bed.states("pacemaker", ["nodo2"]) != {"active"}, 120)
        read_until(one, "Pacemaker has stopped")
        for node, typed in (("nodo1", one), ("nodo2", two)):
            bed.interrupt(node)
            finish(node, typed, "go", code=1)
        bed.on_all("back")
    bed.script("nodo2", f"rm {drop_in}/slow.conf; systemctl daemon-reload")
    expect(bed.states(OLD) == {"active"} and bed.states(NEW) == {"inactive"} and bed.owner() == owner, "halfway there, 'back' makes it the Pacemaker cluster that it was")
    expect("maintenance" not in bed.script("nodo1", "cibadmin --query"), "and its maintenance mode is over")


def moves(bed, words, units, former):
    home, owner = bed.home_of_worker(), bed.owner()
    process = bed.script(home, "cat /run/worker.pid")
    with bed.pinged():
        bed.on_all(words)
    expect(bed.states(units) == {"active"} and bed.states(former) == {"inactive"}, f"{units} run on both, {former} do not")
    expect(bed.script("nodo2", f"systemctl is-enabled {units} {former}", check=False).split() == ["enabled"] * 2 + ["masked" if former == OLD else "disabled"] * 2, "the same at the next boot")
    timer = bed.script("nodo1", f"systemctl is-enabled {units} {TIMER}; systemctl is-active {TIMER}", check=False).split()
    expected = ["disabled", "disabled", "enabled", "active"] if units == OLD else ["enabled", "enabled", "disabled", "inactive"]
    expect(timer == expected, f"a node that starts Pacemaker from a timer starts the current stack at boot: {timer}")
    bed.script(home, f"test -d /proc/{process.strip()}")
    expect(bed.script(home, "cat /run/worker.pid") == process and bed.owner() == owner, "the address and the process are where they were")
    cib = bed.script("nodo1", "cibadmin --query" if units == OLD else "relevo cibadmin --query")
    expect("maintenance" not in cib and "relevo-migrate" not in cib, "maintenance mode is over")


def start_from_timer(bed: OldCluster) -> None:
    """Delays the start of Pacemaker on one node, as the guides of cloud providers recommend."""
    bed.script("nodo1", f"""set -e; printf '[Timer]\\nOnActiveSec=1h\\n[Install]\\nWantedBy=timers.target\\n' > /etc/systemd/system/{TIMER}
        systemctl disable {OLD}; systemctl enable --now {TIMER}""")
    expect(f"{TIMER} starts Pacemaker" in bed.script("nodo1", "relevo migrate check", check=False), "the check names the timer")


def add_secret(bed: OldCluster) -> None:
    """Writes the files directly, because Pacemaker's cibsecret needs SSH."""
    for node in bed.nodes():
        bed.script(node, f"mkdir -p {SECRET_FILES}; cd {SECRET_FILES}; echo before > fake; echo {hashlib.md5(b'before').hexdigest()} > fake.sign")
    bed.script("nodo1", "crm_resource -r dummy -p fake -v lrm:// && crm_resource --wait")


def secret_is_imported(bed: OldCluster) -> None:
    for node in bed.nodes():
        expect(bed.script(node, f"rm -r {SECRET_FILES}; relevo secret get dummy fake") == "before\n", f"Relevo has the secret on {node}")
    bed.script("nodo1", "echo after | relevo secret set dummy fake && relevo crm_resource --wait")


def secret_is_exported(bed: OldCluster) -> None:
    for node in bed.nodes():
        bed.script(node, "crm_resource --validate -r dummy")
        expect(bed.script(node, f"cat {SECRET_FILES}/fake") == "after\n", f"Pacemaker accepts the new value of the secret on {node}")


def keeps_maintenance_mode(bed):
    bed.script("nodo1", "crm_attribute --name maintenance-mode --update true")
    typed = {node: bed.type(node, "go") for node in bed.nodes()}
    for node, one in typed.items():
        said = finish(node, one, "go")
        expect("Maintenance mode is still on" in said and "could not confirm" not in said, f"{node} reports that the user's maintenance mode is still on")


def test():
    need_peers()
    with OldCluster(2) as bed:
        bed.start()
        stands_alone(bed)
        refuses(bed)
        bed.let_run()
        is_told(bed)
        checks_drbd_handlers(bed)
        is_kept(bed)
        is_given_up(bed)
        is_taken_back(bed)
        add_secret(bed)
        start_from_timer(bed)
        moves(bed, "go", NEW, OLD)
        secret_is_imported(bed)
        moves(bed, "back", OLD, NEW)
        secret_is_exported(bed)
        keeps_maintenance_mode(bed)


if __name__ == "__main__":
    main(test)
