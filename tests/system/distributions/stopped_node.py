"""On a stopped node, pcs commands fail as those of pcs 0.11.5 do: exit status 1, and nothing on standard output."""
from labkit import RELEVO, Lab, expect, main, run

NOT_RUNNING = "Error: cluster is not currently running on this node\n"
# The commands, by the text with which their error begins.
FAILURES = {
    NOT_RUNNING: ["cluster status", "status cluster"],
    "Error: error running crm_mon, is pacemaker running?": ["status", "status --full", "status nodes", "config"],
    "Error: unable to get cib": [
        "cluster cib", "resource config", "resource create a ocf:pacemaker:Dummy", "resource delete a", "resource move a", "stonith config",
        "stonith level", "constraint location a prefers b", "property set maintenance-mode=true", "acl enable", "alert", "tag", "node standby"],
    "Error: Cannot specify both --all and a list of nodes.": [f"cluster {verb} nodo1 --all" for verb in ("start", "stop", "enable")],
    "": ["status xml", "status corosync", "status quorum", "cluster verify", "cluster reload corosync", "cluster node remove nodo2", "resource",
         "resource cleanup", "resource debug-start a", "stonith history", "quorum status", "quorum device status", "quorum expected-votes 1",
         "quorum unblock --force"],
}


def test() -> None:
    with Lab(nodes=2) as lab:
        def call(line: str) -> tuple[int, str, str]:
            done = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", *line.split(), check=False)
            return done.returncode, done.stdout, done.stderr

        expect(call("pcs cluster start")[0] == 0, "pcs starts a cluster that already runs")
        expect(call("pcs cluster status")[0] == 0, "pcs shows the status of a running cluster")
        lab.sh("nodo1", "pcs", "cluster", "stop", "--force")
        for beginning, commands in FAILURES.items():
            for command in commands:
                status, output, errors = call(f"pcs {command}")
                expect((status, output) == (1, "") and errors.startswith(beginning) and errors != "", f"pcs {command}: {status} {output}{errors.strip()}")
        status, output, _ = call("pcs status nodes corosync")
        expect(status == 0 and " Online:\n Offline: nodo1" in output, "the configured nodes are listed as offline")
        expect([call(line)[0] for line in ("relevo cluster status", "pcs cluster status --json")] == [4, 4], "Relevo's own forms keep their exit status")
        expect(call("pcsd --version --full") == call("pcs --version --full"), "pcsd prints the version and the capabilities")
        expect(call("pcsd")[0] == 1, "pcsd does not pretend to be a daemon")


if __name__ == "__main__":
    main(test)
