// Computes the actions, the warnings and the digest of a preview.
#include "cli/hostd/page/preview.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "cli/hostd/page/forecast.hpp"
#include "cli/hostd/page/said.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/virtual_addresses.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/advice/verify.hpp"
#include "resmgr/journal/journal.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/planner/planner.hpp"
#include "resmgr/scheduler/facts.hpp"

namespace relevo::cli::hostd::page {
namespace {

using nlohmann::json;
using planner::Placement;

std::string sentence_of(const Placement& p) {
  const auto why = p.reason.empty() ? std::string() : fmt::format("  ({})", p.reason);
  if (p.verdict == "Start") return fmt::format("start {} on {}{}", p.resource, p.to, why);
  if (p.verdict == "Stop") return fmt::format("stop {} on {}{}", p.resource, p.from, why);
  if (!p.from.empty() && !p.to.empty() && p.from != p.to)
    return fmt::format("{} {} from {} to {}{}", to_lower(p.verdict), p.resource, p.from, p.to, why);
  return fmt::format("{} {} on {}{}", to_lower(p.verdict), p.resource, p.to.empty() ? p.from : p.to, why);
}

/// Returns the resource ID without the instance number of a clone.
std::string plain_name(const Placement& p) { return p.resource.substr(0, p.resource.find(':')); }

struct Consequences {
  std::vector<Placement> placements;  ///< omits the actions that would also happen without the change
  std::set<std::string> served;       ///< the resources that run afterward; for a clone, one instance suffices
};

Result<Consequences> consequences(const cib::Document& before, const cib::Document& after, LocalTime now) {
  planner::PlanOptions options;
  options.utc_offset = now.utc_offset;
  const auto old_plan = planner::plan(before, now.at, options);
  auto new_plan = planner::plan(after, now.at, options);
  if (!old_plan) return pass(old_plan.error());
  if (!new_plan) return pass(new_plan.error());
  std::map<std::string, const Placement*> old_places;
  for (const auto& p : old_plan->placements) old_places[p.resource] = &p;
  std::set<std::string> served;
  for (const auto& p : new_plan->placements)
    if (!p.to.empty()) served.insert(plain_name(p));
  std::erase_if(new_plan->placements, [&](const Placement& p) {
    const auto old = old_places.find(p.resource);
    const bool is_same = old != old_places.end() && old->second->verdict == p.verdict && old->second->to == p.to &&
                         old->second->details == p.details;
    return is_same || p.verdict == "Leave";
  });
  return Consequences{std::move(new_plan->placements), std::move(served)};
}

json warning(std::string_view id, json values, std::string text) {
  return {{"id", id}, {"values", std::move(values)}, {"text", std::move(text)}};
}

/// Returns the primitive whose `ip` parameter is this address, or an empty string.
std::string resource_with(const cib::Document& document, const std::string& address) {
  for (const auto& id : verbs::resource_ids(document)) {
    const auto resource = verbs::find_resource(document, id);
    if (!resource || std::string_view(resource->name()) != "primitive") continue;
    for (const auto& set : resource->children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == "ip" && xml::attribute_or(pair, "value") == address) return id;
  }
  return {};
}

/// Returns the virtual IPs that the change adds and that the self-signed web certificate does not cover.
std::vector<std::string> uncertified(const cib::Document& before, const cib::Document& after,
                                     const std::vector<std::string>& certified) {
  if (certified.empty()) return {};
  auto fresh = verbs::virtual_addresses(after);
  const auto known = verbs::virtual_addresses(before);
  const auto is_in = [](const std::vector<std::string>& list, const std::string& address) {
    return std::find(list.begin(), list.end(), address) != list.end();
  };
  std::erase_if(fresh, [&](const std::string& one) { return is_in(known, one) || is_in(certified, one); });
  return fresh;
}

/// Returns the nodes that can run resources.
std::vector<std::string> ready_nodes(const cib::Document& document, LocalTime now) {
  std::vector<std::string> ready;
  const auto facts = scheduler::read_facts(document, now.at, now.utc_offset);
  for (const auto& node : facts.nodes)
    if (node.online && !node.standby && !node.maintenance && !node.unclean) ready.emplace_back(node.name);
  return ready;
}

/// Returns the findings about contradictory constraints, ordering loops and resources that cannot run on any node.
std::set<std::string> contradictions(const cib::Document& document, LocalTime now) {
  std::set<std::string> texts;
  for (const auto& finding : advice::verify(document.text(), now))
    if (finding.code == advice::FindingCode::contradiction || finding.code == advice::FindingCode::order_loop ||
        finding.code == advice::FindingCode::nowhere)
      texts.insert(finding.text);
  return texts;
}

bool makes_constraint(const Order& order) {
  return order.what == "prefer" || order.what == "together" || order.what == "apart" || order.what == "after" ||
         order.what == "constraint" || order.what == "bring";
}

/// Returns the node from which the request removes resources, or an empty string.
std::string node_left_out(const Order& order) {
  return order.what == "standby" || order.what == "ban" ? order.word("node") : std::string();
}

/// Returns whether the change is already in effect. A client that received no response to `apply` uses this to learn
/// whether the change was applied.
bool is_in_force(const Order& order, const cib::Document& before, const cib::Document& after, bool has_actions) {
  if (order.what == "move") return !has_actions;  // a completed move leaves no constraint behind
  if (order.what == "cleanup" || is_fence(order)) return before.text() == after.text();
  if (order.what == "undo") return false;
  return journal::fingerprint(before) == journal::fingerprint(after);
}

}  // namespace

Result<Preview> preview_of(const Order& order, const cib::Document& document, const Intention& intention, LocalTime now,
                           const std::string& address, const std::vector<std::string>& certified,
                           const std::vector<journal::Entry>& past) {
  const auto moves = consequences(document, intention.after, now);
  if (!moves) return pass(moves.error());
  auto actions = json::array(), warnings = json::array();
  std::vector<std::string> ending;
  // `seen` collects the input of the digest.
  std::string seen = order.words.dump(-1, ' ', false, json::error_handler_t::replace) + order.what;
  const Outages outages(document, moves_in(past, {}), {});  // planned moves need no failure detection time
  const auto page_address = resource_with(document, address);
  for (const auto& p : moves->placements) {
    const auto id = plain_name(p);
    seen += "\n" + sentence_of(p);
    actions.push_back({{"text", sentence_of(p)},
                       {"resource", id},
                       {"from", p.from},
                       {"to", p.to},
                       {"about_ms", p.from.empty() || p.to.empty() ? 0 : outages.ms(id, false)}});
    if (!p.from.empty() && !moves->served.contains(id)) ending.push_back(id);
    if (id == page_address && p.from != p.to)
      warnings.push_back(warning("page_moves", {{"address", address}, {"to", p.to}},
                                 p.to.empty()
                                     ? fmt::format("This page comes from {}, which will be gone", address)
                                     : fmt::format("This page comes from {}: it will reconnect by itself", address)));
  }
  const auto node = node_left_out(order);
  const bool ends_service = !node.empty() && !ending.empty();
  if (ends_service)
    warnings.push_back(
        warning("runs_nowhere", {{"resources", ending}}, fmt::format("No other node can run {}", join(ending, ", "))));
  for (const auto& text : intention.reverted)
    warnings.push_back(warning("reverts", {{"why", text}}, "This reverts: " + text));
  for (const auto& object : intention.deletes)
    warnings.push_back(warning("deletes", {{"object", object}}, "This deletes " + object));
  seen += intention.reverts;  // the confirmation holds for this change only
  if (order.what == "fence")
    warnings.push_back(
        warning("power_cut", {{"node", intention.node}},
                fmt::format("{} loses its power at once, with what it has not written to disk", intention.node)));
  if (order.what == "fence_confirm")
    warnings.push_back(warning("vouch", {{"node", intention.node}},
                               fmt::format("Only go on if you have seen that {} has no power: what it ran is started "
                                           "elsewhere, and data that two hosts write to is destroyed",
                                           intention.node)));
  const auto ready = ready_nodes(intention.after, now);
  if (ready.size() == 1 && ready_nodes(document, now).size() > 1)
    warnings.push_back(warning("no_spare", {{"node", ready.front()}},
                               fmt::format("Afterwards only {} can run anything: no spare is left", ready.front())));
  if (makes_constraint(order)) {
    const auto known = contradictions(document, now);
    for (const auto& text : contradictions(intention.after, now))
      if (!known.contains(text)) warnings.push_back(warning("contradiction", {{"text", text}}, text));
  }
  for (const auto& one : uncertified(document, intention.after, certified))
    warnings.push_back(warning("uncertified", {{"address", one}},
                               fmt::format("Browsers will ask before they show this page at {}, which its certificate "
                                           "does not have yet: 'relevo host certificate new' makes one that has it",
                                           one)));
  for (const auto& text : intention.warnings) warnings.push_back(warning("said", {{"text", text}}, text));
  const auto confirm_name =
      ends_service || is_fence(order) ? intention.node.substr(0, intention.node.find('.')) : std::string();
  Preview preview;
  preview.digest = model::md5_hex(seen);
  const bool in_force = is_in_force(order, document, intention.after, !moves->placements.empty());
  preview.answer = with_said({{"in_force", in_force},
                              {"digest", preview.digest},
                              {"version", cib::to_string(document.version())},
                              {"actions", std::move(actions)},
                              {"warnings", std::move(warnings)},
                              {"same_as", intention.same_as},
                              {"confirm_name", confirm_name}});
  return preview;
}

}  // namespace relevo::cli::hostd::page
