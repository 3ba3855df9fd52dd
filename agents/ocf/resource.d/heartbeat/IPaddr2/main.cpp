// ocf:heartbeat:IPaddr2: a virtual address that lives on one node at a time.
#include "agents/ocf/resource.d/heartbeat/IPaddr2/actions.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/delegate.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/lease_guard.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/route_guard.hpp"
#include "agents/ocf/resource.d/heartbeat/IPaddr2/settings.hpp"
#include "common/net/guarded_lease.hpp"
#include "common/net/lease.hpp"

int main(int argc, char** argv) {
  namespace agent = relevo::agents::ipaddr2;
  using relevo::agents::Answer;
  using relevo::agents::Call;
  if (argc == 3 && std::string_view(argv[1]) == relevo::net::route_guard_option) return agent::start_route_guard(argv[2]);
  if (argc == 3 && std::string_view(argv[1]) == relevo::net::lease_guard_option) return agent::run_lease_guard(argv[2]);
  const auto own = [](Answer (*action)(const Call&)) {
    return [action](const Call& call) {
      agent::exec_standard_agent(call);
      return action(call);
    };
  };
  return relevo::agents::run_agent(argc, argv, agent::metadata(),
                                   {{"start", own(agent::start)},
                                    {"stop", own(agent::stop)},
                                    {"monitor", own(agent::monitor)},
                                    {"status", own(agent::monitor)},
                                    {"validate-all", own(agent::validate)}});
}
