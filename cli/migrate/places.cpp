// Compares resource locations and simulates the end of maintenance mode. Uses the scheduler and changes nothing.
#include "cli/migrate/places.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/view/cluster_view.hpp"
#include "common/base/text.hpp"
#include "resmgr/advice/settle.hpp"
#include "resmgr/advice/supposition.hpp"
#include "resmgr/planner/planner.hpp"

namespace relevo::cli::migrate {
namespace {

/// Splits a state by node: `Started n1, n2` yields `Started n1` and `Started n2`. `Stopped` yields nothing.
std::set<std::string> places_in(const std::string& state) {
  std::set<std::string> out;
  for (const auto& part : split(state, ';')) {
    const auto all = words(part);
    for (std::size_t i = 1; i < all.size(); ++i) out.insert(all[0] + " " + all[i].substr(0, all[i].find(',')));
  }
  return out;
}

}  // namespace

std::set<std::string> online_nodes(const cib::Document& document, LocalTime time) {
  std::set<std::string> out;
  if (const auto cluster = view::build(document, {}, time))
    for (const auto& node : cluster->nodes)
      if (node.online && !node.pending) out.insert(node.name);
  return out;
}

std::vector<std::string> differences(const cib::Document& before, const cib::Document& now, LocalTime time) {
  const auto found = relevo::advice::positions(now, time);
  std::vector<std::string> out;
  for (const auto& was : relevo::advice::positions(before, time)) {
    const auto is =
        std::find_if(found.begin(), found.end(), [&](const auto& one) { return one.resource == was.resource; });
    // Additional nodes are acceptable, because a node may already have left when the earlier CIB was saved.
    const auto old_places = places_in(was.state), new_places = places_in(is == found.end() ? "" : is->state);
    if (std::includes(new_places.begin(), new_places.end(), old_places.begin(), old_places.end())) continue;
    out.push_back(
        fmt::format("{} was {} and is {}", was.resource, was.state, is == found.end() ? "not there" : is->state));
  }
  return out;
}

std::vector<std::string> disturbances(const cib::Document& document, LocalTime time) {
  auto managed = document.clone();
  using relevo::advice::Supposed;
  if (const auto off = relevo::advice::suppose(managed, {Supposed::property, "maintenance-mode=false"}, time); !off)
    return {off.error().message};
  planner::PlanOptions options;
  options.utc_offset = time.utc_offset;
  const auto plan = planner::plan(managed, time.at, options);
  if (!plan) return {plan.error().message};
  std::vector<std::string> out;
  for (const auto& place : plan->placements)
    if (!place.from.empty() && !place.blocked && place.verdict != "Leave" && place.verdict != "Promote")
      out.push_back(fmt::format("{}: {} {}{}", place.resource, place.verdict, place.details,
                                place.reason.empty() ? "" : " (" + place.reason + ")"));
  return out;
}

}  // namespace relevo::cli::migrate
