"""What the tests of a slow disk share: fencing, a test agent, and checks of a node."""
import time

from labkit import VIP, Lab, wait_until

RESOURCE_AGENTS = "/usr/lib/ocf/resource.d"


def pcs(lab: Lab, *commands: str) -> None:
    """Runs the commands on nodo2, whose disk is always healthy."""
    lab.sh("nodo2", "sh", "-ec", "\n".join(f"pcs {command}" for command in commands))


def wait_online(lab: Lab, count: int) -> None:
    wait_until(f"{count} nodes are online",
               lambda: lab.sh("nodo2", "crm_mon", "-1", "--output-as=xml", check=False).count(' online="true"') == count, 60)


def wait_idle(lab: Lab) -> None:
    lab.sh("nodo2", "crm_resource", "--wait")


def enable_fencing(lab: Lab) -> None:
    pcs(lab, "stonith create power fence_relevo_lab pcmk_delay_base=nodo2.example.com:3s", "property set stonith-enabled=true",
        "constraint location power avoids nodo1.example.com")


def runs_on(lab: Lab, resource: str, node: str) -> bool:
    return node in lab.sh("nodo2", "crm_resource", "--locate", "-r", resource, check=False)


def daemons(lab: Lab, node: str) -> list[int | None]:
    """Returns the process IDs, which change if a daemon restarts or the node is fenced."""
    return [lab.pid_of(node, program) for program in ("relevo-membershipd", "relevo-resmgrd")]


def keeps_address(lab: Lab, node: str, seconds: float) -> bool:
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if VIP not in lab.addresses(node):
            return False
        time.sleep(0.2)
    return True


def install_agent(lab: Lab, directory: str, start: str) -> None:
    """Installs ocf:test:Service in `directory` of each node, in place of the distribution's agents."""
    agent = f"""#!/bin/sh
case $1 in
  start) {start} && : >/run/service-$OCF_RESOURCE_INSTANCE ;;
  stop) rm -f /run/service-$OCF_RESOURCE_INSTANCE ;;
  monitor) [ -e /run/service-$OCF_RESOURCE_INSTANCE ] || exit 7 ;;
  meta-data) echo '<resource-agent name="Service"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
esac
"""
    install = f"""mkdir -p {directory}/test; printf %s "$1" >{directory}/test/Service; chmod 755 {directory}/test/Service
                  mount --bind {directory} {RESOURCE_AGENTS}"""
    for node in lab.nodes():
        lab.sh(node, "sh", "-ec", install, "sh", agent)
