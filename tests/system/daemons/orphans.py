"""A promoted instance stops after its clone was deleted, even if its agent can no longer demote it."""
import re

from labkit import Lab, expect, main, wait_until

# Like DRBD's agent, this one needs the settings of its clone for every action but the stop.
INSTALL_AGENT = """mkdir -p /run/ocf/test; cat > /run/ocf/test/Strict <<'END'
#!/bin/sh
echo "$1" >> /run/strict.log
case $1 in
  meta-data) echo '<resource-agent name="Strict"><parameters/><actions/></resource-agent>'; exit 0 ;;
  stop) rm -f /run/strict.role; exit 0 ;;
esac
[ -n "$OCF_RESKEY_CRM_meta_clone_max" ] || exit 6
case $1 in
  start) echo 0 > /run/strict.role; crm_attribute --promotion --update 10 ;;
  demote) echo 0 > /run/strict.role ;;
  promote) echo 8 > /run/strict.role ;;
  monitor) exit "$(cat /run/strict.role || echo 7)" ;;
esac
END
chmod +x /run/ocf/test/Strict
mount -t overlay overlay -o lowerdir=/run/ocf:/usr/lib/ocf/resource.d /usr/lib/ocf/resource.d"""
CLONE = """<clone id="S-clone"><meta_attributes id="S-clone-m"><nvpair id="S-clone-p" name="promotable" value="true"/></meta_attributes>
<primitive id="S" class="ocf" provider="test" type="Strict"/></clone>"""


def test() -> None:
    with Lab(nodes=2) as lab:
        def on_all(script: str) -> str:
            return "".join(lab.sh(node, "sh", "-ec", script) for node in lab.nodes())

        on_all(INSTALL_AGENT)
        lab.sh("nodo1", "cibadmin", "--create", "--scope", "resources", "--xml-text", CLONE)
        wait_until("one instance is promoted", lambda: "* Promoted: [ nodo" in lab.sh("nodo1", "crm_mon", "-1"))
        lab.sh("nodo1", "cibadmin", "--delete", "--xml-text", '<clone id="S-clone"/>')
        wait_until("both instances stop", lambda: not on_all("cat /run/strict.role 2>/dev/null || true"))
        wait_until("the cluster forgets the resource and its failure",
                   lambda: not re.search('fail-count-S|id="S"', lab.sh("nodo1", "cibadmin", "--query")))
        expect(on_all("cat /run/strict.log").split().count("demote") <= 4, "the failed demote is not repeated without end")


if __name__ == "__main__":
    main(test)
