// Tests for the forecast that precedes the reboot of `relevo fencing test`.
#include <catch2/catch.hpp>

#include "cli/plans/fencing/reboot_check.hpp"
#include "common/config/cluster_config.hpp"
#include "common/message/codes/fencing_setup.hpp"
#include "tests/unit/resmgr/explain/small_cib.hpp"

namespace relevo::cli::fencing_plan {
namespace {

using explain::test::at_rest;
using explain::test::dummy;
using explain::test::small_cib;

/// Returns the conditions of the nodes n1 and n2. `quorum` is the rest of the quorum section of cluster.conf.
forecast::Conditions conditions_with(const std::string& quorum) {
  const auto text =
      "totem {\nversion: 2\ncluster_name: c\n}\nnodelist {\n"
      "node {\nname: n1\nnodeid: 1\nring0_addr: 192.0.2.1\n}\n"
      "node {\nname: n2\nnodeid: 2\nring0_addr: 192.0.2.2\n}\n}\n"
      "quorum {\nprovider: corosync_votequorum\n" +
      quorum + "\n}\n";
  auto conditions = forecast::Conditions::of_file(explain::test::here);
  conditions.config =
      std::make_shared<const config::ClusterConfig>(config::parse_cluster_config(text, "cluster.conf").value());
  return conditions;
}

/// Returns why the test of the node is refused, or an empty message.
UserMessage refusal(const cib::Document& document, const forecast::Conditions& conditions, const std::string& node) {
  const auto checked = check_reboot_keeps_services(at_rest(document), conditions, node);
  return checked ? UserMessage() : checked.error().reason;
}

}  // namespace

TEST_CASE("the fencing test is refused while the arbiter does not vote") {
  const auto document = small_cib(dummy("web"));
  auto conditions = conditions_with("device {\nmodel: net\nvotes: 1\nnet {\nhost: 192.0.2.9\nalgorithm: ffsplit\n}\n}");
  CHECK(refusal(document, conditions, "n2").empty());
  conditions.is_arbiter_missing = true;
  CHECK(refusal(document, conditions, "n2") == msg::fencing_setup::reboot_needs_arbiter("n2"));
}

TEST_CASE("the fencing test is refused for the node that breaks ties") {
  const auto document = small_cib(dummy("web"));
  const auto conditions = conditions_with("auto_tie_breaker: 1");
  CHECK(refusal(document, conditions, "n2").empty());
  CHECK(refusal(document, conditions, "n1") == msg::fencing_setup::reboot_costs_quorum("n1"));
}

TEST_CASE("the fencing test is refused if a resource on another node would stop") {
  const auto document = small_cib(R"(<clone id="c"><meta_attributes id="m"><nvpair id="n" name="clone-min" value="2"/>
                                     </meta_attributes>)" +
                                      dummy("db") + "</clone>" + dummy("web"),
                                  R"(<rsc_order id="o" first="c" then="web"/>
                                     <rsc_location id="l" rsc="web" node="n1" score="100"/>)");
  CHECK(refusal(document, conditions_with("two_node: 1"), "n2") ==
        msg::fencing_setup::resource_would_stop("n2", "web"));
}

TEST_CASE("the fencing test is refused if no other node can promote a resource") {
  const auto document =
      small_cib(R"(<clone id="c"><meta_attributes id="m"><nvpair id="n" name="promotable" value="true"/>
                                     </meta_attributes>)" +
                    dummy("db") + "</clone>",
                R"(<rsc_location id="l" rsc="c" node="n2" role="Promoted" score="100"/>)");
  CHECK(refusal(document, conditions_with("two_node: 1"), "n2") == msg::fencing_setup::promotion_would_end("n2", "db"));
}

TEST_CASE("a fence device that runs only on the tested node does not prevent the fencing test") {
  const auto document = small_cib(R"(<primitive id="f" class="stonith" type="fence_ipmilan"/>)",
                                  R"(<rsc_location id="ban" rsc="f" node="n1" score="-INFINITY"/>)");
  CHECK(refusal(document, conditions_with("two_node: 1"), "n2").empty());
}

}  // namespace relevo::cli::fencing_plan
