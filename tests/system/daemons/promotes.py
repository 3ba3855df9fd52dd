"""A promotable clone of the field's own agent is promoted: it finds this cluster's tools and is heard."""
import os
import sys

from labkit import RELEVO, Lab, expect, main, run, wait_until

AGENT = "/usr/lib/ocf/resource.d/pacemaker/Stateful"
CLONE = """<clone id="S-clone"><meta_attributes id="S-clone-m"><nvpair id="S-clone-p" name="promotable" value="true"/></meta_attributes>
<primitive id="S" class="ocf" provider="pacemaker" type="Stateful"><operations><op id="S-m" name="monitor" interval="10s"/></operations></primitive></clone>"""


def test():
    if not os.path.exists(AGENT):
        print(f"skipped: {AGENT} is not installed")
        sys.exit(77)
    with Lab(nodes=2) as lab:
        lab.sh("nodo1", "cibadmin", "-C", "-o", "resources", "-X", CLONE)
        wait_until("one instance is promoted", lambda: "* Promoted: [ nodo" in lab.sh("nodo1", "crm_mon", "-1"))
        expect("master-S" in lab.sh("nodo1", "crm_mon", "-1", "-A"), "its agent has set the promotion score by itself")
        # The agent gives the promoted instance the higher score, so it stays promoted after the move.
        lab.sh("nodo1", "crm_resource", "--wait")
        old, new = lab.nodes() if "* Promoted: [ nodo1" in lab.sh("nodo1", "crm_mon", "-1") else reversed(lab.nodes())
        moved = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "sh", "-c",
                    f"pcs resource defaults update resource-stickiness=100 && pcs resource move S-clone {new} --promoted --wait=30").stderr
        expect(f"is promoted on node '{new}.example.com'; unpromoted on node '{old}.example.com'" in moved,
               f"a move of the promoted role reports the role on each node: {moved}")


main(test)
