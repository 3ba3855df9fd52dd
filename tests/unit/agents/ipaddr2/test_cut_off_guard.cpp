// Tests how long the lease guard stays after the resource manager has died.
#include <catch2/catch.hpp>

#include "agents/ocf/resource.d/heartbeat/IPaddr2/cut_off_guard.hpp"

using relevo::agents::ipaddr2::CutOffGuard;

TEST_CASE("the lease guard waits for the record of a start that may still be running") {
  const CutOffGuard::Time now{};
  CHECK(CutOffGuard("/nonexistent").needed_until(now) == now);
  CutOffGuard guard("/nonexistent");
  guard.set_rule({{std::chrono::milliseconds(100)}, "/nonexistent/socket"});
  if (GENERATE(false, true)) guard.on_renewal("earlier");
  const auto end = guard.needed_until(now);
  CHECK(end > now);
  CHECK(guard.needed_until(end) == end);
}
