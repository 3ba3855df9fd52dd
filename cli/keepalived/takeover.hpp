// The configuration that does what a plan says: addresses, who may hold them, and the checks that decide.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/keepalived/plan.hpp"
#include "cli/verbs/pairs.hpp"
#include "cli/vip/elements.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::keepalived {

struct Takeover {
  std::vector<cib::Operation> operations;  ///< empty: all is as the plan says
  std::vector<std::string> refusals;       ///< with one of them nothing is to be done
  std::vector<std::string> resources;      ///< the ids of what holds addresses
};

enum class Extent {
  all,
  checks,         ///< only what makes the servers say how they stand
  silent_checks,  ///< the same while addresses and scripts are still keepalived's
};
/// Where keepalived had the addresses. Until they run there again, that counts as if they did: else one that does not
/// return to the better server would, and of equal servers the first would get it.
struct Holders {
  std::map<std::string, std::string> nodes;  ///< by instance
  WallTime now;
};
/// What an earlier import made is changed or removed; what others made is left alone.
[[nodiscard]] Takeover take_over(const cib::Document& document, const Plan& plan, Extent extent = Extent::all,
                                 const Holders& holders = {});

/// The node of a server of the plan.
[[nodiscard]] std::string node_of(const Plan& plan, const std::string& server);
/// What the checks' process on one server is told; see docs/internals/agents.md, "The tracker".
[[nodiscard]] verbs::Pairs tracker_parameters(const Plan& plan, const std::string& server);
/// The name under which an instance's scripts hear of events: that of the service, unless several share it.
[[nodiscard]] std::string listener_of(const Service& service, std::size_t candidate, const Instance& instance);
/// What the checks' process calls a check.
[[nodiscard]] std::string tracker_name(const CheckId& check);
/// Whether an address of the plan is not there yet.
[[nodiscard]] bool has_new_address(const cib::Document& document, const Plan& plan);
/// Whether there is something to take over: addresses, or scripts that bring them elsewhere.
[[nodiscard]] bool is_carried(const Service& service);
using vip::plain_name;

}  // namespace relevo::cli::keepalived
