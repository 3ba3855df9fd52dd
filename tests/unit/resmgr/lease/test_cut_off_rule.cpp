// The rule by which the lease guard removes the addresses of a node that is cut off.
#include <catch2/catch.hpp>

#include "common/base/rng.hpp"
#include "resmgr/lease/messages.hpp"

using namespace relevo;

TEST_CASE("cut-off rule: an exempt address stays without quorum, but not without the membership daemon") {
  const CutOffRule rule{165ms, true, {"local"}};
  CHECK(rule.applies(ClusterContact::without_quorum, "vip"));
  CHECK_FALSE(rule.applies(ClusterContact::without_quorum, "local"));
  CHECK(rule.applies(ClusterContact::without_daemon, "local"));
  CHECK_FALSE(rule.applies(ClusterContact::quorate, "vip"));
  CHECK_FALSE(CutOffRule{}.applies(ClusterContact::without_daemon, "vip"));
}

TEST_CASE("cut-off rule: a message decodes to its rule, and a damaged one to a rule or to nothing") {
  const auto rule = GENERATE(CutOffRule{}, CutOffRule{165ms, true, {"a", "b"}});
  const auto text = lease::encode_cut_off_message({rule, "/run/with space/socket"});
  const auto decoded = lease::decode_cut_off_message(text);
  REQUIRE(decoded);
  CHECK(decoded->rule == rule);
  CHECK(decoded->membership_socket == "/run/with space/socket");
  CHECK_FALSE(lease::decode_cut_off_message("cut-off 10.0.0.1 2 3 4\n"));
  Rng rng(1);
  for (int round = 0; round < 1000; ++round) {
    auto damaged = text.substr(0, 1 + rng.below(text.size()));
    damaged[rng.below(damaged.size())] = static_cast<char>(rng.below(256));
    if (const auto result = lease::decode_cut_off_message(damaged)) CHECK(result->rule.exempt.size() <= 3);
  }
}
