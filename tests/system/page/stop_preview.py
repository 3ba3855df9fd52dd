"""With one of three nodes down, every preview of the stop of a second node shows that all resources would stop."""
import json

import reading
from chromium import Chromium
from kit import OWN, Client, cluster
from labkit import expect, main, wait_until

NODE3 = "nodo3.example.com"


def test() -> None:
    with cluster("chromium", "curl", nodes=3) as (lab, key), Chromium(f"{lab.name}-client", key) as browser:
        lab.sh("nodo1", "pcs", "constraint", "location", "VIP", "prefers", "nodo1.example.com=100", "--wait")
        client = Client(lab, key)
        login = client.log_in()
        request = {"nodes": [NODE3], "check_quorum": True}
        plan = json.loads(client.api("cluster/stop/plan", request, login).body)
        expect(plan["actions"] == [] and "refusal" not in plan, "with three nodes, the stop of an idle node changes nothing")

        reading.log_in(browser, OWN)
        browser.run("location.hash = '#/nodes'")
        browser.click(f"[data-node='{NODE3}'] [aria-label^=Stop]")
        browser.wait("the preview", "document.querySelector('dialog .same')")
        lab.lab("power-off", "nodo2")
        wait_until("nodo2 is offline", lambda: lab.votes("nodo1") == 2)
        browser.wait_text("All managed resources would stop", "dialog .warnings")
        browser.wait_text("The stop is refused", "dialog .alarm")
        reading.look(browser, "stop without quorum")
        expect(browser.run("document.querySelector('dialog footer .main').disabled"), "the open dialog follows the cluster, and offers no stop")
        expect(client.api("cluster/stop", request, login).status != 200, "the request that the dialog previews is refused")

        plan = json.loads(client.api("cluster/stop/plan", {"nodes": [NODE3]}, login).body)
        expect([(one["resource"], one["to"]) for one in plan["actions"]] == [("VIP", "")] and "refusal" not in plan,
               "the preview of a forced stop lists the stop of the virtual IP")
        lab.sh("nodo3", "relevo", "cluster", "stop", "--force")
        wait_until("the virtual IP stops", lambda: not lab.owners())
        expect(browser.problems == [], f"the page reports no error {browser.problems or ''}")


if __name__ == "__main__":
    main(test)
