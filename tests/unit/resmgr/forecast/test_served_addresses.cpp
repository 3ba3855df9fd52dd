// Placement and warnings for a virtual IP that a provider routes, and the recognition of a takeover.
#include <catch2/catch.hpp>

#include "common/message/codes/via.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/stranded_addresses.hpp"
#include "resmgr/model/vip_score.hpp"
#include "resmgr/takeover/previous_holders.hpp"

namespace relevo::forecast {
namespace {

constexpr LocalTime served_time{WallTime{1'800'000'000}, {}};

/// An idle cluster of n1, n2 and n3. The address `ip` prefers the nodes in that order.
struct AddressCluster {
  AddressCluster() {
    std::string nodes, preferences;
    for (int n = 1; n <= 3; ++n) {
      nodes += fmt::format(R"(<node id="{0}" uname="n{0}"/>)", n);
      preferences += fmt::format(R"(<rsc_location id="ip-n{0}" rsc="ip" node="n{0}" score="{1}"/>)", n, 400 - 100 * n);
    }
    document = cib::Document::parse(
                   fmt::format(R"(<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9" )"
                               R"(have-quorum="1"><configuration><crm_config><cluster_property_set id="o">)"
                               R"(<nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set>)"
                               R"(</crm_config><nodes>{}</nodes><resources>)"
                               R"(<primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">)"
                               R"(<instance_attributes id="p"><nvpair id="a" name="ip" value="192.0.2.1"/>)"
                               R"(</instance_attributes></primitive></resources><constraints>{}</constraints>)"
                               R"(</configuration><status/></cib>)",
                               nodes, preferences))
                   .value();
    for (const auto* node : {"n1", "n2", "n3"})
      REQUIRE(inject_node_event(document, node, NodeEvent::up, served_time.at));
    document = what_if({}).document;
  }

  [[nodiscard]] Forecast what_if(const std::vector<SimulatedEvent>& events) const {
    return predict(document, Conditions::of_file(served_time), events).value();
  }
  [[nodiscard]] std::string holder(const std::vector<SimulatedEvent>& events = {}) const {
    return *what_if(events).running.at("ip").active.begin();
  }
  void set(const char* node_id, const std::string& name, const std::string& value) {
    attributes::set_transient(document, node_id, name, value);
  }
  /// The holder n1 gets no confirmation, and the provider routes to n3.
  void strand() {
    set("1", "relevo-assignment-ip", "last error: 503");
    set("1", "relevo-provider-access-ip", "failed");
    set("3", "relevo-provider-route-ip", "7");
  }
  [[nodiscard]] std::vector<UserMessage> status_warnings() const {
    return stranded_address_warnings(scheduler::read_cluster_state(document, served_time.at));
  }

  cib::Document document;
};

TEST_CASE("an address goes to the node that the provider routes to, but only while another node has failed") {
  AddressCluster cluster;
  cluster.set("3", "relevo-provider-route-ip", "7");
  CHECK(cluster.holder() == "n1");
  CHECK(cluster.status_warnings().empty());
  cluster.strand();
  CHECK(cluster.holder() == "n3");
  CHECK(cluster.status_warnings() == std::vector{msg::via::routed_elsewhere("192.0.2.1", "n3")});
  SECTION("a node that reaches the provider is as good") {
    cluster.set("2", "relevo-provider-access-ip", "ok");
    CHECK(cluster.holder() == "n2");
  }
  SECTION("the newest route counts") {
    cluster.set("1", "relevo-provider-route-ip", "8");
    CHECK(cluster.holder() == "n1");
  }
}

TEST_CASE("the provider's route overrides no ban, standby, move or failing check") {
  AddressCluster cluster;
  cluster.strand();
  CHECK(cluster.holder({{EventKind::standby, "n3"}}) == "n1");
  CHECK(cluster.holder({{EventKind::location, "ip=n3:-INFINITY"}}) == "n1");
  CHECK(cluster.holder({{EventKind::location, "ip=n3:-1000"}}) == "n1");
  CHECK(cluster.holder({{EventKind::location, "ip=n1:INFINITY"}}) == "n1");
  cluster.set("1", vip_score::attribute_of("ip"), "400000");
  CHECK(cluster.holder() == "n1");
  cluster.set("3", vip_score::attribute_of("ip"), "400000");
  CHECK(cluster.holder() == "n3");
  cluster.set("3", vip_score::reasons_of(vip_score::vip_check_tracker),
              vip_score::to_text({{"ip", {100, {{"web", -1, served_time.at.seconds}}}}}));
  CHECK(cluster.holder() == "n1");
  CHECK(cluster.status_warnings().empty());
}

TEST_CASE("the forecast warns about a move to a node that cannot expect a confirmation") {
  AddressCluster cluster;
  const auto warnings = [&] { return warnings_of(cluster.what_if({{EventKind::standby, "n1"}})); };
  cluster.set("1", "relevo-assignment-ip", "confirmed");
  CHECK(warnings().empty());
  cluster.set("1", "relevo-assignment-ip", "last error: 503");
  CHECK(warnings() == std::vector{msg::via::move_may_strand("ip", "n2", "n1")});
  cluster.set("2", "relevo-provider-access-ip", "ok");
  CHECK(warnings().empty());
  cluster.set("2", "relevo-provider-access-ip", "failed");
  CHECK(warnings() == std::vector{msg::via::move_strands("ip", "n2", "n1")});
  cluster.set("2", "relevo-provider-route-ip", "7");
  CHECK(warnings().empty());
}

TEST_CASE("a start is a takeover only just after another node has held the address") {
  using enum takeover::PreviousHolder;
  AddressCluster cluster;
  takeover::PreviousHolders holders;
  const Instant now(1h);
  const auto take = [&](const char* node, std::int64_t seconds_later = 0) {
    return holders.take(cluster.document, "ip", node, now + std::chrono::seconds(seconds_later),
                        {served_time.at.seconds + seconds_later});
  };
  CHECK(!holders.observe(cluster.document, now));
  CHECK(!holders.on_rejoined());
  CHECK(!holders.is_any_lost());
  CHECK(take("n2") == none);
  SECTION("the holder is lost, and a fence erases its history") {
    REQUIRE(inject_node_event(cluster.document, "n1", NodeEvent::fail, served_time.at));
    CHECK(holders.observe(cluster.document, now) == std::vector<std::string>{"ip"});
    CHECK(holders.on_rejoined() == std::vector<std::string>{"ip"});
    attributes::node_state(cluster.document, "1").remove_child("lrm");
    CHECK(take("n2", 60) == lost);
    CHECK(!holders.observe(cluster.document, now));
    CHECK(holders.is_any_lost());
    CHECK(take("n2", 60) == none);
  }
  SECTION("the holder stops the address") {
    cluster.document = cluster.what_if({{EventKind::disable, "ip"}}).document;
    CHECK(take("n2") == stopped);
    CHECK(take("n1") == none);
    CHECK(take("n2", 60) == none);
  }
}

}  // namespace
}  // namespace relevo::forecast
