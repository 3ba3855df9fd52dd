"""Checks the guarantees of Relevo's libcpg, libquorum, libcmap and libcfg that transcripts.py does not compare."""
import difflib
import re
import signal
import time

from clusters import LIMIT_SECONDS, PROGRAMS, Client, Relevo, host
from labkit import Lab, expect, main, run, wait_until
from skips import skip_part

GUARANTEES = PROGRAMS / "corosync_guarantees"
LARGE = 5 * 1024 * 1024
GRACE_SECONDS = 3


def checks_in_one_process(cluster: Relevo) -> None:
    for name in run(GUARANTEES).stdout.split():
        check = cluster.spawn(1, GUARANTEES, name)
        expect(check.finish() == 0, "\n".join([name.replace("_", " "), *check.lines]))


def join(cluster: Relevo, node: int, group: str) -> Client:
    client = cluster.client(node, "cpg 0", f"join {group}")
    client.wait_for("^group")
    return client


def large_messages(cluster: Relevo) -> None:
    witness = join(cluster, 1, "large")
    for _ in range(3):
        sender = join(cluster, 2, "large").do(f"flood {LARGE}")
        witness.wait_for(f"^message large from={sender.id} ")
        newcomer = join(cluster, 3, "large")
        newcomer.wait_for(f"^message large from={sender.id} ")
        cluster.kill(sender)
        newcomer.wait_for(rf"left=\[{sender.id}:5\]")
        newcomer.do(f"send {LARGE}")
        first, last = witness.wait_for(rf"joined=\[{newcomer.id}:1\]") - 1, witness.wait_for(f"from={newcomer.id} ")
        newcomer.wait_for(f"from={newcomer.id} ")
        differences = list(difflib.unified_diff(witness.lines[first:last], newcomer.lines, "witness", "newcomer", lineterm=""))
        expect(not differences, "\n".join(["a member that joins during a large message gets the same events as the others", *differences]))
        expect(f"left=[{sender.id}:5]" in newcomer.lines[-2], "no message of a killed sender follows its departure")
        newcomer.finish()
    expect(all(line.endswith(f"size={LARGE} intact") for line in witness.lines if line.startswith("message")), "each large message is complete")
    witness.finish()


def short_disturbances(cluster: Relevo) -> None:
    """Only the injected silence is timed. A round is repeated if a busy machine has stretched it beyond the grace period.

    After a loss of the carrier, the silence lasts until the kernel's next ARP request, at 3 s.
    """
    for (begin, target), end in ((("pause", host(3)), ("resume", host(3))), (("partition", "1,2:3"), ("heal",)),
                                 (("link-down", host(3)), ("link-up", host(3)))):
        for attempt in range(5):
            cluster.wait_for_ring(1, 2, 3)
            members = [join(cluster, node, f"{begin}{attempt}").do("quorum 1", "track 4") for node in (1, 2, 3)]
            seen = [member.wait_for(rf"joined=\[{members[2].id}:1\]") for member in members]
            began = time.monotonic()
            cluster.lab.lab(begin, target)
            time.sleep(2.2)
            cluster.lab.lab(*end)
            silence = time.monotonic() - began
            time.sleep(GRACE_SECONDS)
            members[2].do("send 4")
            ends = [member.wait_for("^message") - 1 for member in members] if silence < 2.7 else []
            callbacks = [line for member, first, last in zip(members, seen, ends) for line in member.lines[first:last]]
            for member in members:
                member.finish()
            if ends:
                expect(not callbacks, "\n".join([f"'lab {begin}' for {silence:.1f} s causes no callback", *callbacks]))
                break
        else:
            skip_part(f"the machine is too busy to end 'lab {begin}' after 2 s")


def fast_detection(cluster: Relevo) -> None:
    """The silence ends before the grace period, so only fast detection can report it."""
    observer = cluster.client(1, "quorum 1", "track 4")

    def detects_short_silence() -> bool:
        began = time.monotonic()
        cluster.lab.lab("link-down", host(3))
        time.sleep(2)
        is_detected = any("left=[3]" in line for line in observer.lines) and time.monotonic() - began < GRACE_SECONDS
        cluster.lab.lab("link-up", host(3))
        cluster.wait_for_ring(1, 2, 3)
        observer.lines.clear()
        return is_detected
    expect(wait_until("a silence of 2 s changes the membership", detects_short_silence, LIMIT_SECONDS),
           "fast detection returns after the last member of a libcpg group has exited")


def daemon_death(cluster: Relevo) -> None:
    observer = cluster.client(1, "addresses", "quorum 1", "track 4")
    program = cluster.spawn(3, GUARANTEES, "outlive_daemon")
    program.wait_for("^connected")
    cluster.signal_daemon(3, signal.SIGKILL)
    program.wait_for("^disconnected")
    cluster.start(3)
    cluster.wait_for_ring(1, 2, 3)
    expect(program.finish() == 0, "\n".join(["each library reports the death of the daemon, and does not reconnect", *program.lines[2:]]))
    addresses = observer.lines[observer.wait_for("^addresses") - 1]
    expect(addresses == "addresses 3: CS_OK 172.31.0.13 172.31.1.13", "a quorum callback can read both addresses of a node, in link order")


def quick_restart(cluster: Relevo) -> None:
    """A quick restart takes one ring change or two. It is repeated until it takes one."""
    observer = join(cluster, 1, "restart").do("quorum 1", "track 4")

    def takes_one_change() -> bool:
        observer.lines.clear()
        cluster.signal_daemon(3, signal.SIGKILL)
        wait_until("the daemon has exited", lambda: not cluster.lab.pid_of(host(3), cluster.daemon))
        cluster.start(3)
        end = observer.wait_for(r"^nodes .* members=\[1 2 3\]")
        changes = [line.partition("] ")[2] for line in observer.lines[:end] if line.startswith("nodes")]
        # An attempt to admit the node can fail, and then ends in a new ring of the same members.
        changes = [change for change in changes if change != "left=[] joined=[]"]
        assert changes in (["left=[3] joined=[3]"], ["left=[3] joined=[]", "left=[] joined=[3]"]), observer.lines
        cluster.wait_for_ring(1, 2, 3)
        return len(changes) == 1
    wait_until("a node restarts within one ring change", takes_one_change, LIMIT_SECONDS)
    expect(observer.finish() == 0, "a node that restarts within one ring change is in the left list and in the joined list")


def statistics(cluster: Relevo) -> None:
    client = cluster.client(1, "cmap 1", "watch stats.knet.", "watch stats.ipcs.")
    key = "stats.knet.node2.link1.connected"
    wait_until("the second link is connected", lambda: f"key {key} u8:1" in client.do(f"keys {key}").lines, LIMIT_SECONDS)
    other = cluster.client(1, "cmap 0")
    client.wait_for(rf"^added stats\.ipcs\..*\.{other.pid}\.")
    other.finish()
    client.wait_for(rf"^deleted stats\.ipcs\..*\.{other.pid}\.")
    run("ip", "-n", f"{cluster.lab.name}-{host(2)}", "link", "set", "eth1", "down")
    since = client.wait_for(f"^modified {key} u8:1 u8:0$")
    run("ip", "-n", f"{cluster.lab.name}-{host(2)}", "link", "set", "eth1", "up")
    client.wait_for(f"^modified {key} u8:0 u8:1$", since)
    expect(client.finish() == 0, "the statistics map reports a client that comes and goes, and a link that fails and recovers")


def reload(cluster: Relevo) -> None:
    client = cluster.client(1, "cmap 0", "watch nodelist.", "watch totem.config_version")

    def change(version: int, extra_node: bool, event: str) -> set[str]:
        client.lines.clear()
        for node in (1, 2, 3):
            cluster.configure(node, version, extra_node)
        client.do("reload").wait_for(f"^modified totem.config_version u64:{version - 1} u64:{version}$")
        client.wait_for(f"^{event} nodelist.node.3.ring1_addr")
        return {line for line in client.lines if "config_version" not in line}
    values = {"name": "str:nodo4", "nodeid": "u32:4", "quorum_votes": "u32:1", "ring0_addr": "str:172.31.0.14", "ring1_addr": "str:172.31.1.14"}
    expect(change(2, True, "added") == {f"added nodelist.node.3.{key} none {value}" for key, value in values.items()},
           "a reload reports the keys of a new node, and no unchanged key")
    indexes = re.findall(r"^key nodelist\.node\.(\d+)\.", "\n".join(client.do("keys nodelist.").lines), re.MULTILINE)
    expect(indexes == [index for index in "0123" for _ in values], "an iteration returns the keys of each node together")
    expect(change(3, False, "deleted") == {f"deleted nodelist.node.3.{key} {value} none" for key, value in values.items()},
           "a reload reports the keys of a removed node")


def end_of_membership(lab: Lab) -> None:
    """Runs on a whole cluster, whose supervisor restarts a daemon that has failed."""
    cluster = Relevo(lab)
    cluster.wait_for_ring(1, 2, 3)
    for caller, command in ((1, "kill-node 3"), (3, "shutdown 2")):
        survivor, target = join(cluster, 1, command[:4]), join(cluster, 3, command[:4])
        survivor.wait_for(rf"joined=\[{target.id}:1\]")
        (survivor if caller == 1 else target).do(command)
        target.wait_for("^dispatch CS_ERR_LIBRARY")
        survivor.wait_for(rf"left=\[{target.id}:[35]\]")
        since = survivor.wait_for(r"^totem .*\[1 2\]")
        time.sleep(2 * GRACE_SECONDS)
        expect(not survivor.lines[since:] and not lab.pid_of(host(3), cluster.daemon), f"after '{command}', the node stays out of the cluster")
        lab.sh(host(3), "pcs", "cluster", "start")
        cluster.wait_for_ring(1, 2, 3)
        survivor.finish()


def test() -> None:
    with Lab(nodes=3, bare=True, links=2) as lab:
        cluster = Relevo(lab)
        cluster.start_all()
        for check in (checks_in_one_process, large_messages, short_disturbances, fast_detection, daemon_death, quick_restart,
                      statistics, reload):
            check(cluster)
    with Lab(nodes=3) as lab:
        end_of_membership(lab)


if __name__ == "__main__":
    main(test)
