"""`PUT config` stops a resource before it removes it. These checks make the second step fail during that stop."""
from concurrent.futures import ThreadPoolExecutor

from api_caller import Caller, outcome, with_new_token
from kit import Answer, Client, cluster
from labkit import Lab, expect, main, wait_until

SERVICE = """#!/bin/sh
case $1 in
  start) touch /run/slow.active ;;
  stop) touch /run/slow.stopping; while [ -e /run/slow.stopping ]; do sleep 0.1; done; rm -f /run/slow.active ;;
  status) [ -e /run/slow.active ] || exit 3 ;;
esac
"""


def has_file(lab: Lab, name: str) -> bool:
    return name in lab.sh("nodo1", "ls", "/run").split()


def put_with_concurrent_change(lab: Lab, admin: Caller, document: str, command: str) -> Answer:
    """Sends the document, and runs the command while the removed resource is stopping."""
    with ThreadPoolExecutor() as pool:
        answer = pool.submit(admin.send, "config?prune=1", document, method="PUT")
        wait_until("the resource is stopping", lambda: has_file(lab, "slow.stopping"))
        lab.sh("nodo1", "sh", "-ec", f"{command}; rm /run/slow.stopping")
    lab.sh("nodo1", "crm_resource", "--wait")
    return answer.result()


def test() -> None:
    with cluster("curl", nodes=1) as (lab, key):
        admin = with_new_token(lab, Client(lab, key), "deploy", "admin")
        document = admin.send("config").body + "tags:\n  added: [VIP]\n"
        lab.sh("nodo1", "sh", "-ec", 'echo "$0" > /etc/init.d/slow; chmod +x /etc/init.d/slow', SERVICE)
        lab.sh("nodo1", "sh", "-ec", "pcs resource create slow lsb:slow op stop timeout=120s --wait=60")

        original = admin.send("config").body
        answer = put_with_concurrent_change(lab, admin, document, "crm_attribute --node $(crm_node -n) --name maintenance --update false")
        expect(outcome(answer) == "200", "an attribute that an agent writes during the stop does not abort the change")
        admin.fetch("config?prune=1", original, method="PUT")
        lab.sh("nodo1", "sh", "-ec", "crm_attribute --node $(crm_node -n) --name maintenance --delete; crm_resource --wait")

        answer = put_with_concurrent_change(lab, admin, document, "pcs property set batch-limit=7")
        current = admin.send("config").body
        expect(outcome(answer) == "409 changed", "a concurrent change of another object gives 'changed'")
        expect(has_file(lab, "slow.active") and "target-role" not in current, "the server enables the resource again")
        expect('batch-limit: "7"' in current and "added" not in current, "the concurrent change is kept, and the document is not applied")

        answer = put_with_concurrent_change(lab, admin, document, "pcs resource meta slow priority=5")
        current = admin.send("config").body
        expect(outcome(answer) == "409 incomplete" and "slow" in answer.body, "a concurrent change of the resource gives 'incomplete' with its name")
        expect(not has_file(lab, "slow.active") and "target-role: Stopped" in current, "the resource stays disabled")
        expect('priority: "5"' in current and "added" not in current, "the concurrent change is kept, and the document is not applied")

        admin.fetch("config?prune=1", document, method="PUT")
        # The list of exported objects now also has the tag.
        expect(admin.send("config").body.partition("/>'")[2] == document.partition("/>'")[2] != "", "repeating the request completes the change")


main(test)
