"""Checks that the running cluster writes the fields of the status section that no other check observes."""
import os
import signal
import time

from labkit import expect
from recorded_cluster import MONITOR, N1, N2, N3, Cluster, expect_equal
from registry import checks


@checks("node_state", "id", "uname", "in_ccm", "crmd", "join", "expected", nodes=3)
@checks("cib", "dc-uuid", "validate-with")
def the_node_state_follows_the_membership(cluster: Cluster) -> None:
    def wait_state(what: str, *expected: str) -> None:
        cluster.wait(what, lambda: tuple(cluster.status(N3)[name] for name in ("crmd", "join", "expected")) == expected)
        expect_equal(cluster.status(N3)["in_ccm"] not in ("false", "0"), expected[0] == "online", "whether the node is a member")
    expect_equal(cluster.status(N3)["id"], "3", "the state has the ID of the node")
    wait_state("a member is online", "online", "member", "member")
    cluster.run("pcs cluster stop", N3)
    wait_state("a stopped node is expected to be down", "offline", "down", "down")
    cluster.run("pcs cluster start", N3)
    wait_state("the node is online again", "online", "member", "member")
    cluster.power("off", N3)
    wait_state("a lost node is still expected to be a member", "offline", "down", "member")
    expect(cluster.cib().attrib["validate-with"].startswith("pacemaker-"), "the CIB names its schema")
    expect_equal(cluster.cib().get("dc-uuid"), "1", "the CIB names the DC")
    cluster.run("pcs cluster stop --force")
    cluster.wait("the CIB names the new DC", lambda: cluster.cib(N2).get("dc-uuid") == "2")


@checks("node attribute", "#unmanaged-resources")
def a_node_lists_its_unmanaged_resources(cluster: Cluster) -> None:
    cluster.create("web", on=N2)
    cluster.apply("resource meta web is-managed=false")
    cluster.wait("the node lists the resource", lambda: cluster.attribute(N2, "#unmanaged-resources") == "web")
    cluster.apply("resource meta web is-managed=true")
    cluster.wait("the list is removed", lambda: cluster.attribute(N2, "#unmanaged-resources") is None)


@checks("lrm_rsc_op", "id", "operation", "interval", "call-id", "rc-code", "op-status", "last-rc-change", "exec-time", "queue-time",
        "transition-key", "transition-magic", "op-digest")
@checks("node attribute", "fail-count-", "last-failure-")
def the_history_describes_each_operation(cluster: Cluster) -> None:
    since = int(time.time())
    cluster.control("web.start.delay", 0.3)
    cluster.create("web", f"fixed=1 {MONITOR}", N1)
    start = cluster.entry(N1, "web_last_0")
    expect_equal([start[name] for name in ("operation", "interval", "rc-code", "op-status")], ["start", "0", "0", "0"], "the start")
    expect(int(start["exec-time"]) >= 300 and int(start["queue-time"]) >= 0 and int(start["last-rc-change"]) >= since, "it has its times")
    expect_equal(cluster.entry(N2, "web_last_0")["transition-key"].split(":")[2], "7", "the key of a probe has the expected status")
    cluster.fail_monitor("web", N1)
    failure = cluster.entry(N1, "web_last_failure_0")
    expect_equal([failure[name] for name in ("operation", "interval", "rc-code")], ["monitor", "1000", "1"], "the failure")
    expect_equal(failure["transition-magic"], f"{failure['op-status']}:1;{failure['transition-key']}", "its result and its key")
    expect(int(failure["call-id"]) > int(start["call-id"]), "a later operation has a higher call ID")
    expect_equal(cluster.attribute(N1, "fail-count-web#monitor_1000"), "1", "the failure is counted")
    expect(int(cluster.attribute(N1, "last-failure-web#monitor_1000") or 0) >= since, "the failure has its time")
    cluster.apply("resource update web fixed=2")
    expect(cluster.entry(N1, "web_last_0")["op-digest"] != start["op-digest"], "the digest follows the parameters")


@checks("ticket_state", "id", "granted", "standby")
def a_resource_follows_the_state_of_its_ticket(cluster: Cluster) -> None:
    cluster.apply(*cluster.resource("web", on=N1), "constraint ticket add site web loss-policy=stop")
    for option, is_active in (("--grant", True), ("--standby", False), ("--activate", True), ("--revoke", False)):
        cluster.run(f"crm_ticket --ticket site {option} --force")
        cluster.settle()
        expect_equal(bool(cluster.active("web")), is_active, f"whether the resource runs after {option}")


@checks("node attribute", "standby", "maintenance", "site-name", "terminate")
def transient_attributes_control_a_node(cluster: Cluster) -> None:
    def set_attribute(name: str, value: str) -> list[str]:
        cluster.run(f"crm_attribute --node {N2} --lifetime reboot --name {name} --update {value}")
        cluster.settle()
        expect_equal(cluster.attribute(N2, name), value, f"the status section has {name}")
        return cluster.active("web")
    cluster.add_fence_device()
    cluster.apply(*cluster.resource("web", on=N2), "constraint location web rule score=-INFINITY '#site-name' eq flooded")
    expect_equal((set_attribute("standby", "on"), set_attribute("standby", "off")), ([N1], [N2]), "standby moves the resource")
    set_attribute("maintenance", "true")
    expect_equal(set_attribute("site-name", "flooded"), [N2], "nothing leaves a node in maintenance")
    expect_equal(set_attribute("maintenance", "false"), [N1], "a rule sees the name of the site")
    cluster.request_fencing(N2)
    cluster.wait_call("fence", "reboot")
    cluster.wait("fencing clears the request", lambda: cluster.attribute(N2, "terminate") is None)


@checks("node attribute", "#erased-history", "#erased-unfencing", "#unknown-resources")
@checks("lrm_rsc_op", "exit-reason")
def a_refresh_records_what_it_has_erased(cluster: Cluster) -> None:
    cluster.create("web", on=N2)
    cluster.control("fence.automatic")
    cluster.add_fence_device()
    expect(bool(cluster.entry(N2, "fence_last_0")["exit-reason"]), "the probe of the device reports that it provides unfencing")
    expect(bool(cluster.calls("fence", "on")), "the nodes are unfenced")
    cluster.control("web.monitor.hold")
    cluster.control("fence.on.hold")
    cluster.run(f"attrd_updater --node {N2} --name '#node-unfenced' --delete")
    cluster.run(f"crm_resource --refresh --node {N2} > /dev/null 2>&1 &")
    names = ("#erased-history", "#erased-unfencing", "#unknown-resources")
    cluster.wait("the node has the marks", lambda: [cluster.attribute(N2, name) for name in names] == ["web", "fence", "true"])
    cluster.release("web.monitor.hold")
    cluster.release("fence.on.hold")
    cluster.wait("the probes clear the marks", lambda: not any(cluster.attribute(N2, name) for name in names))


@checks("node attribute", "#storage-in-doubt", "#revoked-unfencing")
def a_node_that_has_lost_its_storage_stops_its_resources_before_it_is_unfenced(cluster: Cluster) -> None:
    cluster.control("fence.automatic")
    cluster.add_fence_device()
    cluster.create("web", on=N2)
    cluster.settle()
    cluster.control("fence.status.hold")
    cluster.control("fence.status.status", 2)
    cluster.control("fence.on.hold")
    # A restarted resource manager cannot know whether its node was fenced meanwhile.
    os.kill(cluster.lab.pid_of(N2.partition(".")[0], "relevo-resmgrd"), signal.SIGKILL)
    cluster.wait("the node doubts its access", lambda: cluster.attribute(N2, "#storage-in-doubt") == "unknown")
    expect_equal(cluster.calls("web", "stop"), [], "nothing stops before the device has answered")
    cluster.release("fence.status.hold")
    cluster.wait("the unfencing is revoked", lambda: bool(cluster.attribute(N2, "#revoked-unfencing")))
    cluster.release("fence.on.hold")
    cluster.wait("the new unfencing clears both marks",
                 lambda: not any(cluster.attribute(N2, name) for name in ("#storage-in-doubt", "#revoked-unfencing")))
    stop = cluster.wait_call("web", "stop")
    expect(any(stop.ended_before(call) for call in cluster.calls("fence", "on")), "the resource has stopped before that unfencing")


@checks("node attribute", "#unfencing-failed")
def a_resource_avoids_a_node_until_its_unfencing_succeeds(cluster: Cluster) -> None:
    cluster.control("fence.automatic")
    cluster.add_fence_device()
    cluster.create("web", on=N2)
    cluster.run("pcs cluster stop", N2)
    cluster.control("fence.on.status", 1)
    cluster.run("pcs cluster start", N2)
    cluster.wait("the node reports the failure", lambda: cluster.attribute(N2, "#unfencing-failed") == "true")
    cluster.wait("the resource runs on the other node", lambda: N1 in cluster.run("crm_resource --locate -r web"))
    cluster.release("fence.on.status")
    cluster.wait("the resource returns", lambda: N2 in cluster.run("crm_resource --locate -r web"))
    expect_equal(cluster.attribute(N2, "#unfencing-failed"), None, "the unfencing has removed the mark")
