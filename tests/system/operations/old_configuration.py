"""No restore, undo or old file brings back a replaced node or an agent's old score. An explicit edit still works."""
from labkit import expect, main, wait_until
from operations_lab import OperationsLab, full_name

# Like PAF, the agent keeps its promotion score in the configuration.
AGENT = """#!/bin/sh
case $1 in
  meta-data) echo '<resource-agent name="replica"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
  start) touch /run/replica ;;
  stop) rm -f /run/replica ;;
  monitor)
    [ -e /run/replica ] || exit 7
    if [ -s /run/score ]; then crm_attribute --lifetime forever --node "$(crm_node -n)" --name lag --update "$(cat /run/score)" && rm /run/score; fi ;;
esac
"""
FIRST, REMOVED, NEW = map(full_name, ("nodo1", "nodo2", "nodo3"))
RESTORES = [
    "pcs config restore backup.tar.bz2",
    "pcs config checkpoint restore $(cat checkpoint)",
    "pcs cluster cib-push old.xml --config",
    "pcs cluster cib now.xml; pcs cluster cib-push old.xml diff-against=now.xml",
    "cibadmin --replace --xml-file configuration.xml",
    "crm --force configure load replace old.crm",
    "crm --force configure load update old.crm",
    "crm --force configure load xml replace old.xml",
    "crm_shadow --commit old --force",
]


def score(lab: OperationsLab) -> str:
    return lab.attempt("nodo1", f"crm_attribute --lifetime forever --node {FIRST} --name lag --query --quiet")[1].strip()


def let_agent_write(lab: OperationsLab, value: str) -> None:
    lab.script("nodo1", f"echo {value} > /run/score.new; mv /run/score.new /run/score")
    wait_until(f"the agent has written {value}", lambda: score(lab) == value, 60, 0.3)


def has_resource(lab: OperationsLab) -> bool:
    return lab.attempt("nodo1", "cibadmin --query --xpath '//primitive[@id=\"web\"]'")[0] == 0


def nodes(lab: OperationsLab) -> list[str]:
    return sorted(lab.script("nodo1", "crmadmin --nodes --quiet").split())


def check_undo(lab: OperationsLab) -> None:
    lab.script("nodo1", f"pcs node attribute {FIRST} site=a")
    let_agent_write(lab, "-1000")
    lab.script("nodo1", "relevo undo --yes")
    expect("site" not in lab.script("nodo1", "pcs node attribute"), "undo reverts the administrator's change")
    expect(score(lab) == "-1000", "undo keeps the later value of the agent")


def check_explicit_edits(lab: OperationsLab) -> None:
    edits = [f"pcs cluster cib new.xml; pcs -f new.xml node attribute {FIRST} lag=1; pcs cluster cib-push new.xml --config",
             "cibadmin --query --scope nodes | sed '/name=\"lag\"/s/value=\"1\"/value=\"2\"/' | cibadmin --replace --xml-pipe",
             f"pcs node attribute {FIRST} lag=3"]
    for value, edit in enumerate(edits, 1):
        lab.script("nodo1", edit)
        expect(score(lab) == str(value), f"an explicit edit changes the value: {edit}")


def test() -> None:
    with OperationsLab(3) as lab:
        lab.install_agent("replica", AGENT)
        lab.create_cluster("nodo1", "nodo2")
        lab.script("nodo1", f"""pcs resource create db ocf:test:replica op monitor interval=1s clone
                                pcs resource create web ocf:pacemaker:Dummy --disabled
                                pcs node attribute {REMOVED} rack=old
                                pcs constraint location add web-there web {REMOVED} 50""")
        let_agent_write(lab, "1000")
        lab.script("nodo1", """pcs config backup backup; pcs cluster cib old.xml; pcs cluster cib configuration.xml --config
                               crm configure show > old.crm; crm_shadow --batch --create old; relevo export > old.yaml
                               pcs config checkpoint | awk 'END {print $1}' > checkpoint""")
        check_undo(lab)

        lab.script("nodo1", f"pcs cluster node remove {REMOVED}")
        lab.authenticate("nodo3")
        lab.script("nodo1", f"pcs cluster node add {NEW} --start")
        lab.wait_for_members("nodo1", "nodo3")
        lab.script("nodo1", f"pcs node attribute {NEW} rack=new")
        for restore in RESTORES:
            lab.script("nodo1", "cibadmin --delete --xpath '//rsc_location[@id=\"web-there\"]'; cibadmin --delete --xpath '//primitive[@id=\"web\"]'")
            output = lab.script("nodo1", restore)
            expect(has_resource(lab), f"{restore}: the deleted resource is back")
            expect(nodes(lab) == [FIRST, NEW] and score(lab) == "-1000", f"{restore}: the nodes and the agent's value are the present ones")
            expect("rack=new" in lab.script("nodo1", f"pcs node attribute {NEW}"), f"{restore}: the new node keeps its attributes")
            expect(any("web-there" in line and REMOVED in line for line in output.splitlines()), f"{restore}: the constraint on the removed node is named")
        lab.attempt("nodo1", "relevo apply old.yaml --yes --force")
        expect(nodes(lab) == [FIRST, NEW] and score(lab) == "-1000", "an old export changes neither the nodes nor the agent's value")
        check_explicit_edits(lab)


main(test)
