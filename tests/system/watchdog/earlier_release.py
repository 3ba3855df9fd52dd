"""A node of a release without watchdog fencing blocks enabling the watchdog, and an arbiter of that release supports fencing."""
import contextlib
import signal
import subprocess
import time

from armed_cluster import armed_cluster
from labkit import RELEVO, expect, main, wait_until
from releases import Programs


def test() -> None:
    with Programs("00b17e40") as earlier, contextlib.ExitStack() as cleanup, armed_cluster(nodes=2, arbiter=True) as cluster:
        lab = cluster.lab

        def replace(host: str, program: str, *arguments: str) -> None:
            wait_until(f"{program} has stopped", lambda: not lab.pid_of(host, program))
            process = cleanup.enter_context(subprocess.Popen(
                [RELEVO, "lab", "exec", "--name", lab.name, host, "--", f"{earlier.top}/bin/{program}", *arguments],
                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
            cleanup.callback(process.terminate)
            wait_until("both nodes and the arbiter vote", lambda: lab.votes("nodo1") == 3)

        cluster.send_signal("client", "relevo-arbiter", signal.SIGKILL)
        wait_until("the vote of the arbiter has expired", lambda: lab.votes("nodo1") == 2)
        replace("client", "relevo-arbiter", "run")
        cluster.start_writer()
        node, since = cluster.owner(), time.time()
        lab.lab("power-off", node)
        cluster.recover(f"takeover after {cluster.wait_for_takeover(node, since):.2f} s with the earlier arbiter", [])

        cluster.edit_configuration(lambda text: text.partition("fencing {")[0])
        wait_until("the watchdogs are disarmed", lambda: not any(lab.pid_of(host, "relevo-watchdog") for host in cluster.nodes))
        lab.sh("nodo2", "relevo", "cluster", "stop")
        replace("nodo2", "relevo-membershipd")
        with cluster.path("nodo1", "/etc/relevo/cluster.conf").open("a") as file:
            file.write("fencing {\n    watchdog: yes\n}\n")
        reload = lab.lab("exec", "nodo1", "--", "relevo", "membership", "reload", check=False)
        expect(reload.returncode != 0 and "fencing" in reload.stderr, f"the earlier node refuses: {reload.stderr.strip()}")
        expect(lab.votes("nodo1") == 3 and not cluster.reset_nodes(), "both nodes stay in the cluster")


main(test)
