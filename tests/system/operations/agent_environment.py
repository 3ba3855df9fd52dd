"""An agent gets the same environment from the cluster, from doctor and from the commands that run it by hand."""
from labkit import expect, main
from operations_lab import OperationsLab, full_name

AGENT = """#!/bin/sh
env | sort > "/run/environment.$1"
case $1 in
  meta-data) echo '<resource-agent name="spy"><version>1.1</version><parameters><parameter name="color"/></parameters>
                   <actions><action name="validate-all" timeout="20s"/><action name="promote" timeout="20s"/>
                   <action name="demote" timeout="20s"/></actions></resource-agent>' ;;
  start) touch /run/spy ;;
  stop) rm -f /run/spy ;;
  monitor) [ -e /run/spy ] || exit 7 ;;
esac
"""
META = "OCF_RESKEY_CRM_meta_"
# The shell's own variables, and those of one call. Only the cluster renews a lease, orders notifications and chooses a node.
OF_ONE_CALL = ("PWD", "SHLVL", "_", "OCF_CHECK_LEVEL", "OCF_RESKEY_OCF_CHECK_LEVEL", "RELEVO_LEASE_SECONDS",
               f"{META}name", f"{META}timeout", f"{META}clone", f"{META}relevo_choice")


def environment(lab: OperationsLab, action: str, command: str = "true") -> dict[str, str]:
    """Runs the command on nodo2, and returns what the last call of the action has received there."""
    text = lab.script("nodo2", f"{{ {command}; }} > /dev/null 2>&1 || true; cat /run/environment.{action}; rm /run/environment.{action}")
    variables = dict(line.split("=", 1) for line in text.splitlines())
    expect(variables[f"{META}name"] == action and f"{META}timeout" in variables, f"{command}: the agent gets its action and timeout")
    return {name: value for name, value in variables.items() if name not in OF_ONE_CALL and not name.startswith(f"{META}notify_")}


def expect_same(actual: dict[str, str], wanted: dict[str, str], caller: str) -> None:
    differences = sorted(actual.items() ^ wanted.items())
    expect(not differences, f"{caller} passes the cluster's environment {differences or ''}")


def test() -> None:
    with OperationsLab(2) as lab:
        lab.install_agent("spy", AGENT)
        lab.create_cluster(*lab.nodes())
        lab.script("nodo2", """pcs resource op defaults update record-pending=true
                               pcs resource create db ocf:test:spy color=red meta priority=3 promotable notify=true --agent-validation
                               crm_resource --wait""")
        started = environment(lab, "start")
        expect(started[f"{META}master_max"] == "1" and started["OCF_RESKEY_crm_feature_set"] != "", "the cluster passes the variables of a clone")
        without_node = {name: value for name, value in started.items() if not name.startswith(f"{META}on_node")}
        expect_same(environment(lab, "validate-all", "crm configure validate-all db"), without_node, "crm")
        expect_same(environment(lab, "validate-all", "pcs resource update db color=red --agent-validation"), without_node, "pcs")

        lab.script("nodo2", f"pcs node standby {full_name('nodo2')}; crm_resource --wait; rm -f /run/environment.*")
        expect_same(environment(lab, "validate-all", "relevo doctor"), started, "doctor")
        expect_same(environment(lab, "validate-all", "crm_resource --validate --resource db"), started, "crm_resource --validate")
        expect_same(environment(lab, "start", "crm_resource --force-start --force --resource db"), started, "crm_resource --force-start")
        expect_same(environment(lab, "start", "pcs resource debug-start db --force"), started, "debug-start")
        general = {name: value for name, value in started.items() if not name.startswith((META, "OCF_RESKEY_color"))}
        expect_same(environment(lab, "meta-data", "crm_resource --show-metadata ocf:test:spy"), general | {"OCF_RESOURCE_INSTANCE": "spy"}, "a query of the metadata")


main(test)
