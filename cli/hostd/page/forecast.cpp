// Simulates node failures with the scheduler, and estimates downtime from the event and operation histories.
#include "cli/hostd/page/forecast.hpp"

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/advice/settle.hpp"
#include "resmgr/advice/supposition.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/planner/planner.hpp"

namespace relevo::cli::hostd::page {
namespace {

/// Returns the node on which a resource runs or is promoted: `Started n1` and `Promoted n1; Unpromoted n2` yield `n1`.
/// Returns an empty string for a resource that is stopped or runs on several nodes, and so depends on no single node.
std::string only_node(const std::string& position) {
  const auto first = position.substr(0, position.find(';'));
  const auto blank = first.find(' ');
  if (blank == std::string::npos || first.find(',') != std::string::npos || first.starts_with("Unpromoted")) return {};
  return first.substr(blank + 1);
}

/// Maps each resource to the result of only_node().
using Holders = std::map<std::string, std::string>;

Holders holders(const cib::Document& document, LocalTime now) {
  Holders out;
  for (const auto& position : advice::positions(document, now))
    if (auto node = only_node(position.state); !node.empty()) out.emplace(position.resource, std::move(node));
  return out;
}

}  // namespace

std::vector<Successor> forecast(const cib::Document& document, LocalTime now) {
  const auto today = holders(document, now);
  std::vector<std::string> nodes;
  for (const auto& [resource, node] : today)
    if (std::find(nodes.begin(), nodes.end(), node) == nodes.end()) nodes.push_back(node);
  std::vector<Successor> successors;
  for (const auto& node : nodes) {
    auto supposed = document.clone();
    if (!advice::suppose(supposed, {advice::Supposed::kill, node}, now)) continue;
    const auto settled = advice::settle(supposed, now);
    if (!settled) continue;
    const auto then = holders(settled->document, now);
    for (const auto& [resource, holder] : today) {
      if (holder != node) continue;
      const auto next = then.find(resource);
      // A resource can remain on the failed node: while that node is not fenced, it is not started elsewhere.
      const bool moves = next != then.end() && next->second != node;
      successors.push_back({resource, node, moves ? next->second : std::string()});
    }
  }
  return successors;
}

std::map<std::string, std::string> moves_ahead(const cib::Document& document, LocalTime now) {
  planner::PlanOptions options;
  options.utc_offset = now.utc_offset;
  const auto plan = planner::plan(document, now.at, options);
  std::map<std::string, std::string> moves;
  if (plan)
    for (const auto& one : plan->placements)
      if (!one.to.empty() && one.from != one.to) moves.emplace(one.resource, one.to);
  return moves;
}

Outages::Outages(const cib::Document& document, const std::vector<Move>& moves, Duration notice)
    : wait_ms_(to_ms(notice + cib::duration_option(document, "relevo-guard-time"))) {
  for (const auto& move : moves)
    if (move.is_typical) (move.stop ? known_[move.resource].move_ms : known_[move.resource].failover_ms) = move.out_ms;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto& record : state.child("lrm").child("lrm_resources").children("lrm_resource")) {
      auto& known = known_[std::string(xml::attribute_or(record, "id"))];
      for (const auto& entry : record.children("lrm_rsc_op")) {
        const auto task = xml::attribute_or(entry, "operation");
        if ((task != "start" && task != "stop") || xml::attribute_or(entry, "rc-code") != "0") continue;
        auto& last = task == "start" ? known.start : known.stop;
        const auto when = parse_int(xml::attribute_or(entry, "last-rc-change")).value_or(0);
        if (when > last.at) last = {when, parse_int(xml::attribute_or(entry, "exec-time")).value_or(0)};
      }
    }
}

std::int64_t Outages::ms(const std::string& resource, bool is_failure) const {
  const auto found = known_.find(resource);
  if (found == known_.end()) return 0;
  const auto& known = found->second;
  if (const auto measured = is_failure ? known.failover_ms : known.move_ms; measured > 0) return measured;
  return known.start.at < 0 ? 0 : known.start.ms + (is_failure ? wait_ms_ : known.stop.ms);
}

}  // namespace relevo::cli::hostd::page
