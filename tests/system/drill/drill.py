"""`relevo drill` in a lab. The argument selects the part: `gap`, `faults` or `classes`."""
import json
import re
import signal
import subprocess
import sys
from pathlib import Path

from labkit import RELEVO, VIP, Lab, expect, main, run, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

CLIENT_PROBE = Path(__file__).resolve().parents[2] / "support/probe.py"
# Accepts connections on port 80 of every address. Only the path / exists.
SERVER = """import socket
server = socket.create_server(("", 80), backlog=1024)
while True:
    with server.accept()[0] as peer:
        peer.settimeout(0.05)
        try:
            peer.send(b"HTTP/1.1 200 OK\\r\\n\\r\\n" if peer.recv(999).startswith(b"GET / ") else b"HTTP/1.1 404 No\\r\\n\\r\\n")
        except OSError:
            pass
"""
# A start runs /tmp/on-start, with which the test delays it or makes it fail.
AGENT = """#!/bin/sh
state=/tmp/state.$OCF_RESOURCE_INSTANCE
case $1 in
  start) [ ! -e /tmp/on-start ] || sh /tmp/on-start || exit 1; echo 0 > $state ;;
  stop) rm -f $state ;;
  promote) echo 8 > $state ;;
  demote) echo 0 > $state ;;
  monitor) exit "$(cat $state 2>/dev/null || echo 7)" ;;
  meta-data) echo '<resource-agent name="app"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
esac
"""
AGENT_PATH = "/usr/lib/ocf/resource.d/test/app"


def command(lab: Lab, node: str, arguments: str) -> list[str]:
    return [str(RELEVO), "lab", "exec", "--name", lab.name, node, "--", "sh", "-c", f"echo $$ > /tmp/drill.pid; exec relevo drill {arguments} 2>&1"]


def drill(lab: Lab, arguments: str, code: int, text: str, node: str = "nodo1") -> str:
    wait_idle(lab, node)
    done = run(*command(lab, node, arguments), check=False, stdin=subprocess.DEVNULL)
    print(done.stdout)
    expect(done.returncode == code and text in done.stdout, f"drill {arguments}: exit code {code}, '{text}'")
    expect(not has_constraint(lab), "no constraint is left")
    return str(done.stdout)


def has_constraint(lab: Lab) -> bool:
    return "cli-drill" in shell(lab, "nodo1", "cibadmin -Q -o constraints")


def milliseconds(output: str, label: str) -> int:
    return int(re.findall(rf"{label} +(\d+) ms", output)[0])


def set_up_service(lab: Lab) -> None:
    for node in lab.nodes():
        shell(lab, node, "mount -t tmpfs tmpfs /usr/lib/ocf")
        write_file(lab, node, AGENT_PATH, AGENT, "755")
        write_file(lab, node, "/tmp/server.py", SERVER)
        shell(lab, node, "setsid python3 /tmp/server.py >/dev/null 2>&1 </dev/null &")
    shell(lab, "nodo1", """pcs resource create app ocf:test:app op monitor interval=1s --disabled
        pcs resource group add site app VIP; pcs constraint location site prefers nodo1.example.com=1
        pcs resource enable app""")
    lab.wait_owner("nodo1")


def drill_with_client(lab: Lab) -> tuple[str, int]:
    """Returns the output of a drill, and the gap in milliseconds that an independent client has seen."""
    write_file(lab, "nodo3", "/tmp/on-start", "sleep 1")  # makes the failover longer than the move back
    with subprocess.Popen(["ip", "netns", "exec", f"{lab.name}-client", sys.executable, CLIENT_PROBE, VIP, "120"],
                          stdout=subprocess.PIPE, text=True) as client:
        try:
            output = drill(lab, f"site --to nodo3.example.com --probe tcp:{VIP}:80 -y", 0, "probe from nodo2")
        finally:
            client.send_signal(signal.SIGTERM)
        return output, json.loads(client.communicate()[0])["gap_ms"]


def check_gap(lab: Lab) -> None:
    output, seen = drill_with_client(lab)
    gap = milliseconds(output, "Gap:")
    # A busy machine can delay either probe. A probe that misses the slow start, or waits for a repeated SYN, is wrong by up to a second.
    expect(abs(gap - seen) <= 500, f"the gap of {gap} ms is within 500 ms of the client's {seen} ms")
    expect(milliseconds(output, "start") >= 1000 and lab.owners() == ["nodo1"], "the slow start is shown, and the group is back")
    expect(f"was {gap} ms (detection 0 ms" in shell(lab, "nodo1", "relevo history"), "the history has the result")
    drill(lab, f"site --probe http://{VIP}/ --max-gap 1ms -y", 1, "over the limit")
    expect(lab.owners() == ["nodo1"], "a drill that is over its limit moves back")
    drill(lab, f"site --probe http://{VIP}/missing --timeout 1s -y", 1, "cannot start the drill: the service does not answer")


def check_refusals(lab: Lab) -> None:
    drill(lab, "site", 1, "Add --yes")
    drill(lab, "site --plan", 0, "VIP: Started nodo1.example.com -> Started nodo2.example.com")
    for wrong in ("--kind crash", "--max-gap soon", "--probe tcp:host"):
        drill(lab, f"site {wrong}", 2, "Use ")
    drill(lab, "site --kind fence -y", 1, "fencing is disabled")
    shell(lab, "nodo1", "pcs property set maintenance-mode=true")
    drill(lab, "site -y", 1, "maintenance mode")
    shell(lab, "nodo1", "pcs property unset maintenance-mode")
    wait_idle(lab, "nodo1")
    shell(lab, "nodo3", f"mv {AGENT_PATH} /tmp/agent")
    drill(lab, "site -y", 1, "reports FAIL")
    shell(lab, "nodo3", f"mv /tmp/agent {AGENT_PATH}")
    drill(lab, "site --to nodo3.example.com --plan", 1, "would fail to start")
    shell(lab, "nodo1", "relevo doctor --only takeover")
    wait_idle(lab, "nodo1")


def check_signal(lab: Lab, name: str) -> None:
    recorded = shell(lab, "nodo1", "relevo history -n 1000").count("was interrupted")
    write_file(lab, "nodo2", "/tmp/on-start", "while [ -e /tmp/on-start ]; do sleep 0.1; done")
    with subprocess.Popen(command(lab, "nodo1", "site -y")):
        try:
            wait_until("the drill has stopped the address", lambda: has_constraint(lab) and not lab.owners(), 60)
            expect("is in progress" in shell(lab, "nodo3", "relevo drill site -y", check=False), "a second drill is refused")
        finally:
            shell(lab, "nodo1", f"kill -{name} $(cat /tmp/drill.pid)")
    wait_until("the drill is recorded", lambda: shell(lab, "nodo1", "relevo history -n 1000").count("was interrupted") > recorded)
    expect(not has_constraint(lab), f"a drill leaves no constraint after SIG{name}")
    shell(lab, "nodo2", "rm /tmp/on-start")
    lab.wait_one_owner()


def check_signals(lab: Lab) -> None:
    for name in ("TERM", "KILL"):
        check_signal(lab, name)
        wait_idle(lab, "nodo1")
        shell(lab, "nodo1", "relevo resource move site nodo1.example.com", check=False)  # fails if it is there already


def check_faults(lab: Lab) -> None:
    shell(lab, "nodo1", "pcs resource update VIP op monitor interval=1s")
    drill(lab, "site --kind fail -y", 1, "Run the command on that node", "nodo2")
    # relevo-hostd listens on the virtual IP too, so it serves as the https service.
    output = drill(lab, f"site --kind fail --to nodo3.example.com --probe https://{VIP}:2224/ -y", 0, "Incident: ")
    expect(milliseconds(output, "detection") > 0 and lab.owners() == ["nodo1"], "the failure is detected, and the group is back")
    incident = re.findall(r"Incident: \w+", output)[0]
    write_file(lab, "nodo2", "/tmp/on-start", "false")
    drill(lab, "site -y", 1, "ended early: app has failed on nodo2")
    lab.wait_one_owner()
    drill(lab, "site -y", 1, "cannot start the drill: app has failed")
    shell(lab, "nodo2", """rm /tmp/on-start; pcs resource cleanup; pcs resource delete app
        pcs resource create db ocf:test:app op monitor interval=9s role=Promoted promotable --force
        for n in 1 2 3; do crm_attribute -N nodo$n.example.com -l forever -n master-db -v 10; done""")
    drill(lab, "db-clone -y", 0, "The drill passed")
    shell(lab, "nodo2", "pcs resource delete db; pcs stonith create power fence_relevo_lab; pcs property set stonith-enabled=true")
    owner = lab.wait_one_owner()
    drill(lab, "site --kind fence -y", 1, "would fence this node", owner)
    output = drill(lab, "site --kind fence -y", 0, "Incident: ", next(node for node in lab.nodes() if node != owner))
    expect(milliseconds(output, "fencing") > 0 and lab.owners() == [owner], "the node is fenced, and the group is back")
    expect(incident not in output, "the fence is an incident of its own")


def check_agent_classes(lab: Lab, *agents: str) -> None:
    script = "#!/bin/sh\ncase $1 in start) touch /run/script;; stop) rm -f /run/script;; *) [ -e /run/script ] || exit 3;; esac\n"
    for node in lab.nodes():
        write_file(lab, node, "/etc/systemd/system/unit.service", "[Service]\nExecStart=/bin/sleep infinity\n")
        write_file(lab, node, "/etc/init.d/script", script, "755")
        wait_until("the hosts trust each other", lambda: shell(lab, node, "pcs status pcsd", check=False).count("Online") == 2, 90, 0.5)
    for agent in agents:
        shell(lab, "nodo1", f"""pcs resource create app {agent} op monitor interval=1s --disabled
            pcs constraint location app prefers nodo1.example.com=1; pcs resource enable app""")
        drill(lab, "app --kind fail -y", 0, "The drill passed")
        shell(lab, "nodo1", "pcs resource delete app")


def test_every_agent_class_can_be_failed() -> None:
    need_program("/lib/systemd/systemd", "systemd")
    with Lab(nodes=2, systemd=True) as lab:
        check_agent_classes(lab, "systemd:unit", "service:unit", "lsb:script")
    with Lab(nodes=2, vip=f"{VIP}/16") as lab:
        check_agent_classes(lab, "service:script")
        drill(lab, f"{VIP} --plan", 0, "Move VIP from")


def test() -> None:
    need_program("setsid", "util-linux")
    with Lab(vip=f"{VIP}/16") as lab:
        set_up_service(lab)
        for check in {"gap": (check_refusals, check_gap, check_signals), "faults": (check_faults,)}[sys.argv[1]]:
            check(lab)


if __name__ == "__main__":
    main(test_every_agent_class_can_be_failed if sys.argv[1] == "classes" else test)
