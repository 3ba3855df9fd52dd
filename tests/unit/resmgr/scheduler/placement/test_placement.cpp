// Tests for resource placement and promotion, in clusters that are small enough to verify manually.
#include <catch2/catch.hpp>

#include "tests/unit/resmgr/scheduler/placement/cluster.hpp"

using relevo::scheduler::test::Cluster;

TEST_CASE("placement: selects the node with the highest score, and breaks ties by load and then by name") {
  CHECK(Cluster().primitive("A").prefers("A n2 1").places() == "A=n2");
  CHECK(Cluster().primitive("A").primitive("B").primitive("C").primitive("D").places() == "A=n1 B=n2 C=n3 D=n1");
}

TEST_CASE("placement: a resource with a negative score on every node is not placed") {
  CHECK(Cluster(2).primitive("A").prefers("A n1 -1").prefers("A n2 -5").places() == "A=-");
}

TEST_CASE("placement: an intermediate sum of location scores does not saturate at INFINITY") {
  const auto c = Cluster(1).primitive("A").prefers("A n1 -900000").prefers("A n1 900000").prefers("A n1 900000");
  CHECK(c.totals("A") == "900000");
}

TEST_CASE("placement: stickiness outweighs an equal preference, and INFINITY stickiness is overridden only by a ban") {
  const auto on_n1 = Cluster(2).primitive("A", "resource-stickiness=100").runs(1, "A");
  CHECK(Cluster(on_n1).prefers("A n2 100").places() == "A=n1");
  CHECK(Cluster(on_n1).prefers("A n2 101").places() == "A=n2");
  const auto sticky = Cluster(2).primitive("A", "resource-stickiness=INFINITY").runs(1, "A");
  CHECK(Cluster(sticky).prefers("A n2 INFINITY").places() == "A=n1");
  CHECK(Cluster(sticky).prefers("A n1 -INFINITY").places() == "A=n2");
}

TEST_CASE("placement: the preferences and bans of a mandatory dependent also move its primary") {
  const auto pair = Cluster(2).primitive("A").primitive("B").with("B A INFINITY");
  CHECK(Cluster(pair).prefers("B n2 100").places() == "A=n2 B=n2");
  CHECK(Cluster(pair).prefers("B n1 -INFINITY").prefers("A n1 INFINITY").places() == "A=n2 B=n2");
}

TEST_CASE("placement: a dependent that is banned from every node does not stop its primary") {
  const auto c = Cluster(2).primitive("A").primitive("B").with("B A INFINITY").prefers("A n2 50");
  CHECK(Cluster(c).prefers("B n1 -INFINITY").prefers("B n2 -INFINITY").places() == "A=n2 B=-");
}

TEST_CASE("placement: a dependent's preference is scaled by the colocation score and is never rounded to zero") {
  const auto c = Cluster(2).primitive("A").primitive("B").prefers("B n2 100");
  CHECK(Cluster(c).with("B A 500000").totals("A") == "0 50");
  CHECK(Cluster(c).with("B A 15000").totals("A") == "0 2");
  CHECK(Cluster(c).with("B A 1").totals("A") == "0 1");
}

TEST_CASE("placement: scaling factors multiply along a chain of colocations") {
  const auto c = Cluster(2).primitive("A").primitive("B").primitive("C").prefers("C n2 1000");
  CHECK(Cluster(c).with("B A 200000").with("C B 500000").totals("A") == "0 100");
}

TEST_CASE("placement: resources with a -INFINITY colocation never share a node") {
  const auto c = Cluster(2).primitive("A").primitive("B").with("B A -INFINITY");
  CHECK(Cluster(c).prefers("B n1 100").places() == "A=n2 B=n1");
  CHECK(Cluster(1).primitive("A").primitive("B").with("B A -INFINITY").places() == "A=n1 B=-");
}

TEST_CASE("placement: the location constraints of all members determine the node of a group") {
  const auto c =
      Cluster(2).group("G", {"a", "b", "c"}).prefers("G n1 10").prefers("a n2 5").prefers("b n2 7").prefers("c n2 9");
  CHECK(c.places() == "a=n2 b=n2 c=n2");
  CHECK(Cluster(2).group("G", {"a", "b"}).prefers("b n1 -INFINITY").places() == "a=n2 b=n2");
}

TEST_CASE("placement: a group member that cannot run stops the later members but not the earlier ones") {
  const auto c = Cluster(2).group("G", {"a", "b", "c"}).prefers("b n1 -INFINITY").prefers("b n2 -INFINITY");
  CHECK(c.places() == "a=n1 b=- c=-");
}

TEST_CASE("placement: colocating a group member with another resource moves the whole group") {
  const auto c = Cluster(3).group("G", {"a", "b"}).primitive("X").prefers("X n3 100").with("b X INFINITY");
  CHECK(c.places() == "a=n3 b=n3 X=n3");
}

TEST_CASE("placement: a cloned group with a location preference keeps one instance per node") {
  const std::string group =
      "<group id='g'>" + Cluster::primitive_text("a", "") + Cluster::primitive_text("b", "") + "</group>";
  auto c = Cluster(2).clone("C", group).prefers("C n1 100");
  for (const int node : {1, 2}) c.runs(node, "a").runs(node, "b");
  CHECK(c.places() == "a:0=n1 a:1=n2 b:0=n1 b:1=n2");
}

TEST_CASE("placement: running clone instances do not move to a free node, even if it is slightly preferred") {
  const auto two = Cluster(3).clone("C", Cluster::primitive_text("c", ""), "clone-max=2").runs(2, "c").runs(3, "c");
  CHECK(two.places() == "c:0=n2 c:1=n3");
  CHECK(Cluster(two).prefers("C n1 1").places() == "c:0=n2 c:1=n3");
}

TEST_CASE("placement: a ban on a dependent does not stop an instance of its primary clone") {
  const auto c = Cluster(2).clone("C", Cluster::primitive_text("c", "")).primitive("X").with("X C INFINITY");
  CHECK(Cluster(c).prefers("X n1 -INFINITY").places() == "c:0=n1 c:1=n2 X=n2");
}

TEST_CASE(
    "placement: the instance with the highest promotion score is promoted, and none is promoted without a score") {
  const auto c = Cluster(2).clone("C", Cluster::primitive_text("c", ""), "promotable=true").runs(1, "c").runs(2, "c");
  CHECK(c.places() == "c:0=n1 c:1=n2");
  CHECK(Cluster(c).attribute(1, "master-c", "5").attribute(2, "master-c", "10").places() == "c:0=n1 c:1=n2*");
}

TEST_CASE(
    "placement: a clone with clone-max=0 has no instances, regardless of promotion scores and operation history") {
  const auto c = Cluster(2)
                     .clone("C", Cluster::primitive_text("c", ""), "promotable=true clone-max=0")
                     .attribute(1, "master-c", "10");
  CHECK(c.places().empty());
  // A probe that reports a missing agent bans the clone. It must not ban the next resource in the configuration.
  CHECK(Cluster(c).primitive("A").past(1, "c probe 5").places() == "A=n1");
}

TEST_CASE("placement: a resource colocated with the promoted role runs on the node of the promoted instance") {
  const auto c =
      Cluster(2).clone("C", Cluster::primitive_text("c", ""), "promotable=true").attribute(2, "master-c", "10");
  CHECK(Cluster(c).primitive("X").with("X C INFINITY", "with-rsc-role='Promoted'").places() == "c:0=n1 c:1=n2* X=n2");
}

TEST_CASE("placement: colocating the promoted role with a resource promotes an instance that has no promotion score") {
  const auto c =
      Cluster(2).primitive("X").prefers("X n2 5").clone("C", Cluster::primitive_text("c", ""), "promotable=true");
  CHECK(Cluster(c).with("C X INFINITY", "rsc-role='Promoted'").places() == "X=n2 c:0=n1 c:1=n2*");
  CHECK(Cluster(c).with("C X 100", "rsc-role='Promoted'").places() == "X=n2 c:0=n1 c:1=n2*");
  CHECK(Cluster(c).with("C X INFINITY", "rsc-role='Unpromoted'").places() == "X=n2 c:0=n1 c:1=n2");
}

TEST_CASE("placement: a remote connection is placed before the virtual machine of a guest node") {
  const auto c = Cluster(2)
                     .primitive("vm", "remote-node=g")
                     .add("<primitive id='r' class='ocf' provider='pacemaker' type='remote'/>");
  CHECK(c.places() == "vm=n2 r=n1 g=n2");
}

TEST_CASE(
    "placement: the connection to a bundle replica on a remote node runs on the same node as the remote connection") {
  const auto c = Cluster(2)
                     .add("<primitive id='r' class='ocf' provider='pacemaker' type='remote'/>")
                     .add("<bundle id='W'><podman image='x' replicas='3'/><network control-port='3121'/>" +
                          Cluster::primitive_text("w", "") + "</bundle>");
  CHECK(Cluster(c).prefers("r n1 5").places().ends_with("W-podman-2=r W-0=n2 W-1=n1 W-2=n1"));
  CHECK(Cluster(c).prefers("r n2 5").places().ends_with("W-podman-2=r W-0=n1 W-1=n2 W-2=n2"));
}

TEST_CASE(
    "placement: a failed live migration counts as a failure on both nodes until the resource stops on the source") {
  const auto sent = "migrate_source='n1' migrate_target='n2'";
  const auto c = Cluster(2).primitive("A").runs(2, "A").past(1, "A migrate_to 1", 1'000'000, sent);
  CHECK(c.failed("A") == "n1 n2");
  CHECK(Cluster(c).past(1, "A stop 0").failed("A") == "");
}

TEST_CASE(
    "placement: the current node of a multiply active resource is the first one, or the target of a failed "
    "migration") {
  const auto c = Cluster(4).primitive("A").runs(2, "A").runs(3, "A").primitive("B").runs(2, "B").runs(3, "B");
  CHECK(c.places() == "A=n2 B=n1");
  const auto sent = Cluster(2).primitive("A").runs(1, "A").runs(2, "A");
  CHECK(sent.places() == "A=n1");
  CHECK(Cluster(sent).past(1, "A migrate_to 1", 1'000'000, "migrate_source='n1' migrate_target='n2'").places() ==
        "A=n2");
}

TEST_CASE(
    "placement: a resource that is blocked on a lost node counts toward the load of the node that would recover it") {
  const auto c = Cluster(3).option("stonith-enabled", "true").primitive("A").runs(3, "A").lost(3);
  CHECK(Cluster(c).primitive("B").places() == "A=n3 B=n2");
}

TEST_CASE("placement: stickiness keeps a clone instance on its node unless the clone has a negative score there") {
  const auto c = Cluster(2).clone("C", Cluster::primitive_text("c", ""), "resource-stickiness=100 clone-max=1");
  CHECK(Cluster(c).runs(2, "c").prefers("C n1 50").places() == "c:0=n2");
  CHECK(Cluster(c).runs(2, "c").prefers("C n2 -50").places() == "c:0=n1");
}

TEST_CASE(
    "placement: a dependent clone passes its location scores to its primary, but not the location of its instances") {
  const auto c = Cluster(2).primitive("A").clone("C", Cluster::primitive_text("c", ""), "clone-max=1").runs(2, "c");
  CHECK(Cluster(c).with("C A INFINITY").totals("A") == "0 0");
  CHECK(Cluster(c).with("C A INFINITY").prefers("C n2 5").totals("A") == "0 5");
}

TEST_CASE("placement: reaching migration-threshold bans the node until failure-timeout expires") {
  const auto c = Cluster(2)
                     .primitive("A", "migration-threshold=3 resource-stickiness=10 failure-timeout=60s")
                     .runs(1, "A")
                     .attribute(1, "fail-count-A#monitor_10000", "2")
                     .attribute(1, "last-failure-A#monitor_10000", "1000090");
  CHECK(c.places() == "A=n1");
  const auto more = Cluster(c).attribute(1, "fail-count-A#start_0", "1");
  CHECK(more.places() == "A=n2");
  CHECK(more.places({1'000'151}) == "A=n1");
}

TEST_CASE("placement: a failed stop blocks the resource until the failure expires") {
  const auto c =
      Cluster(2).primitive("A", "failure-timeout=60s").runs(1, "A").past(1, "A stop 1", 1'000'000).prefers("A n2 5");
  CHECK(c.places({1'000'010}) == "A=n1");  // blocked by the failed stop
  CHECK(c.places({1'000'100}) == "A=n2");
}

TEST_CASE("placement: an unmanaged resource stays on its node, and its dependent is placed with it") {
  const auto c = Cluster(2).primitive("A", "is-managed=false").runs(1, "A").prefers("A n1 -INFINITY");
  CHECK(Cluster(c).primitive("B").with("B A INFINITY").places() == "A=n1 B=n1");
}

TEST_CASE("placement: a node with insufficient capacity is skipped, even with a score of INFINITY") {
  const std::string big =
      "<primitive id='A' class='ocf' provider='pacemaker' type='Dummy'><utilization id='A-u'><nvpair id='A-m' "
      "name='mem' "
      "value='3'/></utilization></primitive>";
  const auto c = Cluster(2).add(big).prefers("A n1 INFINITY");
  CHECK(c.places() == "A=n1");
  CHECK(Cluster(c).option("placement-strategy", "utilization").places() == "A=-");
}

TEST_CASE("placement: the first members of a cloned group run if the node lacks the capacity for all of them") {
  const std::string big =
      "<primitive id='B' class='ocf' provider='pacemaker' type='Dummy'><utilization id='B-u'><nvpair id='B-m' "
      "name='mem' value='3'/></utilization></primitive>";
  const auto c = Cluster(1).clone("C", "<group id='G'>" + Cluster::primitive_text("A", "") + big + "</group>");
  CHECK(Cluster(c).option("placement-strategy", "utilization").places() == "A:0=n1 B:0=-");
}

TEST_CASE("placement: with the utilization strategy, running instances do not cause a clone to be placed first") {
  const auto c = Cluster(2).option("placement-strategy", "utilization").primitive("A").runs(1, "A");
  CHECK(Cluster(c).clone("C", Cluster::primitive_text("c", ""), "clone-max=1").runs(1, "c").places() == "A=n1 c:0=n1");
}

TEST_CASE("placement: a dependent prefers the promoted instance with the highest promotion score") {
  const auto c = Cluster(3)
                     .clone("C", Cluster::primitive_text("c", ""), "promotable=true promoted-max=2")
                     .attribute(2, "master-c", "10")
                     .attribute(3, "master-c", "20");
  const auto with = Cluster(c).primitive("X").with("X C INFINITY", "with-rsc-role='Promoted'");
  CHECK(with.places() == "c:0=n1 c:1=n2* c:2=n3* X=n3");
  CHECK(with.totals("X") == "-INFINITY 10 20");
}

TEST_CASE("placement: a disabled resource has a score of -INFINITY on every node") {
  CHECK(Cluster(2).primitive("A", "target-role=Stopped").prefers("A n1 100").totals("A") == "-INFINITY -INFINITY");
}

TEST_CASE(
    "placement: without its ticket, a resource stays despite a ban with loss-policy=freeze and stops with "
    "loss-policy=stop") {
  const auto c = Cluster(2).primitive("A").runs(1, "A").prefers("A n1 -INFINITY");
  CHECK(Cluster(c).needs("A", "freeze").places() == "A=n1");
  CHECK(Cluster(c).needs("A", "stop").places() == "A=-");
}

TEST_CASE("placement: a lost node is fenced only if a fence device is configured") {
  const auto lost = Cluster(2).option("stonith-enabled", "true").primitive("A").runs(2, "A").lost(2);
  CHECK(lost.fences() == "");
  CHECK(Cluster(lost).add("<primitive id='F' class='stonith' type='fence_null'/>").fences() == "n2");
}

TEST_CASE("placement: resources in a colocation cycle are placed") {
  CHECK(Cluster(2).primitive("A").primitive("B").with("A B INFINITY").with("B A INFINITY").places() == "A=n1 B=n1");
}

TEST_CASE("cluster state: an invalid value is reported with the ID of its element") {
  const auto document = relevo::cib::Document::parse(Cluster().primitive("A", "resource-stickiness=much").text());
  REQUIRE(document);
  const auto facts = relevo::scheduler::read_cluster_state(*document, {1});
  REQUIRE(facts.notes.size() == 1);
  CHECK(facts.notes[0].message.text().find("A: resource-stickiness=\"much\"") == 0);
}

TEST_CASE("placement: the preference of a dependent passes through at most 100 colocations") {
  const auto chain = [](int links) {
    Cluster cluster(2);
    cluster.primitive("R0");
    for (int i = 1; i <= links; ++i)
      cluster.primitive(fmt::format("R{}", i)).with(fmt::format("R{} R{} INFINITY", i, i - 1));
    return cluster.prefers(fmt::format("R{} n2 5", links)).totals("R0");
  };
  CHECK(chain(100) == "0 5");
  CHECK(chain(101) == "0 0");
}
