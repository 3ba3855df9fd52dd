"""An arbiter of the previous release supports watchdog fencing."""
import contextlib
import signal
import subprocess
import time

from armed_cluster import armed_cluster
from labkit import RELEVO, main, wait_until
from releases import Programs


def test() -> None:
    with Programs() as earlier, contextlib.ExitStack() as cleanup, armed_cluster(nodes=2, arbiter=True) as cluster:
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


main(test)
