"""Runs the same two C programs on Corosync and on Relevo, and requires the same callbacks and the same result codes.

Each client has its own transcript, because Corosync defines no order between two connections. Two things vary between
runs of Corosync, and are replaced: a process ID by the name of its client, and the sequence number of a ring by the step
that formed the ring. All clients share these names, so libcpg and libquorum must report the same ring IDs.

With the argument `corosync` or `relevo`, the script prints the transcripts of that product and compares nothing.
"""
import contextlib
import difflib
import re
import signal
import sys
from concurrent.futures import ThreadPoolExecutor

from clusters import PROGRAMS, Client, Cluster, Corosync, Relevo, host
from labkit import Lab, expect, main
from skips import need_program

GROUP = "shared%00"  # DLM's group names end with a NUL byte
ATTEMPTS = 3
LARGE = 3 * 1024 * 1024
KEYS = ["totem.cluster_name", "totem.config_version", "runtime.members.2.ip", "runtime.members.2.status",
        *(f"nodelist.node.{index}.{key}" for index in range(4) for key in ("nodeid", "name", "ring0_addr", "quorum_votes"))]
# The intended differences: a pattern for Corosync's transcripts, and what Relevo prints instead.
DIFFERENCES = {
    # Corosync reports success and discards the message of a handle that has joined no group.
    r"(cpg_mcast_joined\(first, .*): CS_OK": r"\1: CS_ERR_NOT_EXIST",
    r"(.*cpg_join\(third, &empty.*): CS_OK": r"\1: CS_ERR_INVALID_PARAM",
    # When its daemon shuts down, a member leaves with NODEDOWN and not with PROCDOWN. DLM fences after both.
    r"left=\[d3:5\]": "left=[d3:3]",
    # An isolated node loses quorum at once, with the ID of the old ring. Corosync waits for the new ring.
    r"changes3: nodes ring=3\.partition": r"changes3: quorum ring=1.start#1 quorate=0 members=[1 2 3]\n\g<0>",
}


class Scenario:
    """The steps wait for the last callback that they cause, so that the next step cannot overtake it."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.lab = cluster, cluster.lab
        self.clients: dict[str, Client] = {}
        self.transcripts: dict[str, list[str]] = {}
        self.names: dict[str, str] = {}  # of process IDs
        self.rings: dict[str, str] = {}  # the name of each ring ID

    def add(self, name: str, *commands: str) -> None:
        """Starts a client. The last character of the name is its node."""
        client = self.clients[name] = self.cluster.client(int(name[-1]), *commands)
        self.transcripts[name] = []
        self.names[client.id] = name

    def wait(self, names: str, pattern: str) -> None:
        for name in names.split():
            self.clients[name].wait_for(pattern, len(self.transcripts[name]))

    def wait_for_members(self, members: str, also: str = "") -> None:
        ids = " ".join(rf"{self.clients[name].id}:\d+" for name in members.split())
        self.wait(f"{members} {also}", rf"^group .* members=\[{ids}\]")

    def wait_for_ring(self, nodes: str, cpg: str, quorum: str, quorate: int = 1) -> None:
        self.wait(cpg, rf"^totem .* members=\[{nodes}\]")
        self.wait(quorum, rf"^quorum .* quorate={quorate} members=\[{nodes}\]")

    def end_step(self, step: str) -> None:
        """Appends the new callbacks to the transcripts."""
        def name_ring(found: re.Match[str]) -> str:
            # Model 0 of libquorum reports only the sequence number. Its client runs on node 1, which leads all its rings.
            ring = f"{int(found[1]) or 1}.{found[2]}"
            earlier = sum(name.startswith(f"{step}#") and other.split(".")[0] == ring.split(".")[0] for other, name in self.rings.items())
            return f"ring={found[1]}.{self.rings.setdefault(ring, f'{step}#{earlier + 1}')}"
        for name, transcript in self.transcripts.items():
            for line in self.clients[name].lines[len(transcript):]:
                line = re.sub(r"\d+/\d+", lambda found: self.names.get(found[0], found[0]), line)
                transcript.append(re.sub(r"ring=(\d+)\.(\d+)", name_ring, line))

    def start_clients(self) -> None:
        self.add("nogroup1", "cpg 0")
        self.add("nogroup-initial1", "cpg 1")
        self.add("alone1", "cpg 1", "join alone%FF")
        self.wait_for_members("alone1")
        self.add("former1", "cpg 0", "join former")
        self.wait_for_members("former1")
        self.clients["former1"].do("leave")
        for node in (1, 2, 3):
            self.add(f"changes{node}", "quorum 1", "track 2")
        self.add("current1", "quorum 1", "track 1")
        self.add("changes-only1", "quorum 1", "track 4")
        self.add("stopped1", "quorum 1", "track 3")
        self.add("model0-1", "quorum 0", "track 2")
        self.wait("changes1 changes2 changes3 current1 stopped1 model0-1", "^quorum")
        self.clients["stopped1"].do("untrack")
        self.add("keys1", "cmap 0", *(f"keys {key}" for key in KEYS))
        self.end_step("start")

    def join(self, name: str, members: str) -> None:
        self.add(name, "cpg 0", f"join {GROUP}")
        self.wait_for_members(members)
        self.end_step("join")

    def change_processes(self) -> None:
        # The order of the joins differs from the order of the node IDs.
        self.join("a2", "a2")
        self.join("a3", "a2 a3")
        self.join("a1", "a1 a2 a3")
        self.join("leaver2", "a1 a2 leaver2 a3")
        self.clients["leaver2"].do("send 10", "leave")
        self.wait_for_members("a1 a2 a3", also="leaver2")
        self.clients["leaver2"].do("finalize")  # Corosync 3.1.7 keeps delivering to a handle that has left
        self.end_step("leave")
        self.join("finalizer2", "a1 a2 finalizer2 a3")
        self.clients["finalizer2"].do("finalize")
        self.wait_for_members("a1 a2 a3")
        self.end_step("finalize")
        self.join("killed2", "a1 a2 killed2 a3")
        self.cluster.kill(self.clients["killed2"])
        self.wait_for_members("a1 a2 a3")
        self.end_step("kill")
        self.clients["a2"].do(f"send {LARGE}")
        self.wait("a1 a2 a3", f"size={LARGE}")
        self.end_step("message")
        self.join("b3", "a1 a2 a3 b3")

    def wait_for_majority(self, nodes: str) -> None:
        self.wait_for_ring(nodes, "a1 a2 alone1", "changes1 changes2 changes-only1 model0-1")

    def change_nodes(self) -> None:
        self.lab.lab("partition", "1,2:3")
        self.wait_for_majority("1 2")
        self.wait_for_ring("3", "a3 b3", "changes3", quorate=0)
        self.end_step("partition")
        self.lab.lab("heal")
        self.wait_for_majority("1 2 3")
        self.wait_for_ring("1 2 3", "a3 b3", "changes3")
        self.end_step("merge")
        self.lab.lab("power-off", host(3))
        self.wait_for_majority("1 2")
        self.end_step("power-loss")
        self.lab.lab("power-on", host(3))
        self.cluster.start(3)
        self.wait_for_majority("1 2 3")
        self.cluster.wait_for_ring(1, 2, 3)
        self.end_step("return")
        self.join("c3", "a1 a2 c3")
        self.cluster.signal_daemon(3, signal.SIGKILL)
        self.wait("c3", "^dispatch")
        self.wait_for_majority("1 2")  # The callbacks for a quicker restart vary on Corosync. guarantees.py checks Relevo's.
        self.end_step("crash")
        self.cluster.start(3)
        self.wait_for_majority("1 2 3")
        self.cluster.wait_for_ring(1, 2, 3)
        self.end_step("restart")
        self.join("d3", "a1 a2 d3")
        self.cluster.signal_daemon(3, signal.SIGTERM)
        self.wait("d3", "^dispatch")
        self.wait_for_majority("1 2")
        self.end_step("shutdown")

    def run(self) -> list[str]:
        self.cluster.start_all()
        codes = self.cluster.spawn(1, PROGRAMS / "corosync_return_codes")
        assert codes.finish() == 0, "\n".join(codes.lines)
        self.start_clients()
        self.change_processes()
        self.change_nodes()
        # This message follows every earlier event, so a surplus callback has arrived when the message does.
        self.clients["a1"].do("send 1")
        self.wait("a1 a2", "size=1 ")
        self.end_step("end")
        return [*codes.lines, *(f"{name}: {line}" for name, lines in self.transcripts.items() for line in lines)]


def transcripts(*products: type[Cluster]) -> list[list[str]]:
    labs = [Lab(nodes=3, bare=True, links=2) for _ in products]
    with contextlib.ExitStack() as stack, ThreadPoolExecutor() as threads:
        for lab, product in zip(labs, products):
            lab.name += product.name[0].lower()
            stack.enter_context(lab)
        results = list(threads.map(lambda product, lab: Scenario(product(lab)).run(), products, labs))
    return results


def comparable_transcripts() -> list[list[str]]:
    """Returns the transcripts of Corosync and Relevo from a run in which each step formed one ring, or from the last run.

    Totem forms a ring without a node that is late, and then another one with it. On a busy machine, a pause of a daemon or
    a slow write of ring IDs causes that. A product that always forms an extra ring still fails the comparison.
    """
    for attempt in range(1, ATTEMPTS + 1):
        results = transcripts(Corosync, Relevo)
        extra = next((line for lines in results for line in lines if re.search(r"ring=\S+#2", line)), None)
        if extra is None:
            break
        print(f"run {attempt} of {ATTEMPTS} formed an extra ring: {extra}")
    return results


def test() -> None:
    need_program("corosync", "corosync")
    if len(sys.argv) > 1:
        print("\n".join(transcripts({"corosync": Corosync, "relevo": Relevo}[sys.argv[1]])[0]))
        return
    expected, actual = comparable_transcripts()
    for pattern, replacement in DIFFERENCES.items():
        text, count = re.subn(pattern, replacement, "\n".join(expected))
        assert count, f"Corosync's transcripts do not contain '{pattern}'"
        expected = text.splitlines()
    print("\n".join(difflib.unified_diff(expected, actual, "Corosync", "Relevo", lineterm="")))
    expect(expected == actual, f"the {len(expected)} lines of Corosync's transcripts are the same on Relevo, apart from DIFFERENCES")


if __name__ == "__main__":
    main(test)
