// ocf:heartbeat:IPaddr2: a virtual address that lives on one node at a time.
#include <cstdlib>

#include "agents/address/settings.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/lease_guard.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/route_guard.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/run.hpp"
#include "common/net/lease.hpp"
#include "resmgr/lease/messages.hpp"

int main(int argc, char** argv) {
  namespace agent = relevo::agents::ipaddr2;
  using relevo::agents::Answer;
  using relevo::agents::Call;
  if (argc == 3 && std::string_view(argv[1]) == relevo::net::route_guard_option) return agent::start_route_guard(argv[2]);
  if (argc == 3 && std::string_view(argv[1]) == relevo::lease::lease_guard_option) return agent::run_lease_guard(argv[2]);
  auto metadata = agent::metadata();
  relevo::agents::Handlers handlers;
  for (const auto* action : {"start", "stop", "monitor", "status", "validate-all"}) handlers[action] = agent::run_action;
  // A new provider token needs no restart, because only the resource manager uses it. Other callers do not see this
  // action, or pcs would add it to every new address.
  if (std::getenv("RELEVO_LEASE_SECONDS") != nullptr) {
    metadata.actions.push_back({"reload-agent", "20s"});
    handlers["reload-agent"] = [](const Call&) { return Answer{}; };
  }
  return relevo::agents::run_agent(argc, argv, metadata, handlers);
}
