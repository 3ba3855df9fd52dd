// Tests that a DLM lockspace counts like an active resource.
#include <catch2/catch.hpp>

#include "membership/watchdog/node_holdings.hpp"

using relevo::watchdog::Holdings;
using relevo::watchdog::Mode;
using relevo::watchdog::NodeHoldings;

TEST_CASE("a lockspace on a node without resources needs permission, and then keeps the node from holding nothing") {
  NodeHoldings node(false);
  node.set_resources(Holdings::nothing);
  node.set_lockspaces(true);
  CHECK(node.lockspaces_wait());
  CHECK(node.combined() == Holdings::wanted);
  node.on_confirmed();
  CHECK_FALSE(node.lockspaces_wait());
  CHECK(node.combined() == Holdings::active);
  node.set_resources(Holdings::wanted);
  CHECK_FALSE(node.resources_wait());
  CHECK(node.combined() == Holdings::active);
  node.set_resources(Holdings::nothing);
  CHECK(node.combined() == Holdings::active);
  node.set_lockspaces(false);
  CHECK(node.combined() == Holdings::nothing);
}

TEST_CASE("a lockspace says nothing about resources that have not been reported") {
  NodeHoldings node(false);
  node.set_lockspaces(true);
  CHECK(node.lockspaces_wait());
  CHECK_FALSE(node.combined());
  node.set_resources(Holdings::active);
  CHECK_FALSE(node.lockspaces_wait());
}

TEST_CASE("a lockspace from before the watchdog or the daemon is held") {
  const bool is_restart = GENERATE(false, true);
  NodeHoldings node(is_restart);
  node.set_lockspaces(true);
  if (!is_restart) node.on_disabled();
  node.set_resources(Holdings::nothing);
  CHECK(node.combined() == Holdings::active);
}

TEST_CASE("a lockspace waits for the watchdog even if a probe has found an active resource") {
  NodeHoldings node(false);
  node.set_resources(Holdings::active);
  CHECK(node.admits_lockspaces(Mode::starting));  // Other programs may use libcpg.
  node.set_lockspaces(true);
  CHECK_FALSE(node.admits_lockspaces(Mode::starting));
  CHECK_FALSE(node.admits_lockspaces(Mode::failed));
  CHECK(node.admits_lockspaces(Mode::armed));
}
