// Computes the actions, the warnings and the digest of a preview.
#include "cli/hostd/api/preview.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "cli/hostd/api/forecast.hpp"
#include "cli/hostd/api/said.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/planner/planner.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;
using planner::Placement;

std::string describe_action(const Placement& p) {
  const auto why = p.reason.empty() ? std::string() : fmt::format("  ({})", p.reason);
  if (p.verdict == "Start") return fmt::format("start {} on {}{}", p.resource, p.to, why);
  if (p.verdict == "Stop") return fmt::format("stop {} on {}{}", p.resource, p.from, why);
  if (!p.from.empty() && !p.to.empty() && p.from != p.to)
    return fmt::format("{} {} from {} to {}{}", to_lower(p.verdict), p.resource, p.from, p.to, why);
  return fmt::format("{} {} on {}{}", to_lower(p.verdict), p.resource, p.to.empty() ? p.from : p.to, why);
}

/// Returns the resource ID without the instance number of a clone.
std::string base_resource_id(const Placement& p) { return p.resource.substr(0, p.resource.find(':')); }

struct Consequences {
  std::vector<Placement> placements;  ///< omits the actions that would also happen without the change
  std::set<std::string> running;      ///< the resources that run afterward; for a clone, one instance suffices
};

Result<Consequences> consequences(const cib::Document& before, const cib::Document& after, LocalTime now) {
  planner::PlanOptions options;
  options.utc_offset = now.utc_offset;
  const auto old_plan = planner::plan(before, now.at, options);
  auto new_plan = planner::plan(after, now.at, options);
  if (!old_plan) return pass(old_plan.error());
  if (!new_plan) return pass(new_plan.error());
  std::map<std::string, const Placement*> old_placements;
  for (const auto& p : old_plan->placements) old_placements[p.resource] = &p;
  std::set<std::string> running;
  for (const auto& p : new_plan->placements)
    if (!p.to.empty()) running.insert(base_resource_id(p));
  std::erase_if(new_plan->placements, [&](const Placement& p) {
    const auto old = old_placements.find(p.resource);
    const bool is_same = old != old_placements.end() && old->second->verdict == p.verdict && old->second->to == p.to &&
                         old->second->details == p.details;
    return is_same || p.verdict == "Leave";
  });
  return Consequences{std::move(new_plan->placements), std::move(running)};
}

json warning(std::string_view id, json values, std::string text) {
  return {{"id", id}, {"values", std::move(values)}, {"text", std::move(text)}};
}

/// Returns the primitive whose `ip` parameter is this address, or an empty string.
std::string resource_with(const cib::Document& document, const std::string& address) {
  for (const auto& id : edit::resource_ids(document)) {
    const auto resource = edit::find_resource(document, id);
    if (!resource || std::string_view(resource->name()) != "primitive") continue;
    for (const auto& set : resource->children("instance_attributes"))
      for (const auto& pair : set.children("nvpair"))
        if (xml::attribute_or(pair, "name") == "ip" && xml::attribute_or(pair, "value") == address) return id;
  }
  return {};
}

/// Returns the virtual IPs that the change adds and that the self-signed web certificate does not cover.
std::vector<std::string> missing_from_certificate(const cib::Document& before, const cib::Document& after,
                                                  const std::vector<std::string>& certificate_names) {
  if (certificate_names.empty()) return {};
  auto added = edit::virtual_addresses(after);
  const auto known = edit::virtual_addresses(before);
  const auto is_in = [](const std::vector<std::string>& list, const std::string& address) {
    return std::find(list.begin(), list.end(), address) != list.end();
  };
  std::erase_if(added, [&](const std::string& one) { return is_in(known, one) || is_in(certificate_names, one); });
  return added;
}

/// Returns the nodes that can run resources.
std::vector<std::string> ready_nodes(const cib::Document& document, LocalTime now) {
  std::vector<std::string> ready;
  const auto state = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  for (const auto& node : state.nodes)
    if (node.online && !node.standby && !node.maintenance && !node.unclean) ready.emplace_back(node.name);
  return ready;
}

/// Returns the findings about contradictory constraints, ordering loops and resources that cannot run on any node.
std::set<std::string> contradictions(const cib::Document& document, LocalTime now) {
  std::set<std::string> texts;
  for (const auto& finding : relevo::explain::verify(document.text(), now))
    if (finding.code == relevo::explain::FindingCode::contradiction ||
        finding.code == relevo::explain::FindingCode::order_loop ||
        finding.code == relevo::explain::FindingCode::unplaceable)
      texts.insert(finding.text);
  return texts;
}

bool makes_constraint(const ChangeRequest& request) {
  return request.action == "prefer" || request.action == "together" || request.action == "apart" ||
         request.action == "after" || request.action == "constraint" || request.action == "bring";
}

/// Returns the node from which the request removes resources, or an empty string.
std::string drained_node(const ChangeRequest& request) {
  return request.action == "standby" || request.action == "ban" ? request.arg("node") : std::string();
}

/// Returns whether the change is already in effect. A client that received no response to `apply` uses this to learn
/// whether the change was applied.
bool is_in_effect(const ChangeRequest& request, const cib::Document& before, const cib::Document& after,
                  bool has_actions) {
  if (request.action == "move") return !has_actions;  // a completed move leaves no constraint behind
  if (request.action == "cleanup" || is_fence(request)) return before.text() == after.text();
  if (request.action == "undo") return false;
  return events::fingerprint(before) == events::fingerprint(after);
}

}  // namespace

Result<Preview> preview_of(const ChangeRequest& request, const cib::Document& document, const PlannedChange& planned,
                           LocalTime now, const std::string& address, const std::vector<std::string>& certificate_names,
                           const std::vector<events::Entry>& history) {
  const auto moves = consequences(document, planned.after, now);
  if (!moves) return pass(moves.error());
  auto actions = json::array(), warnings = json::array();
  std::vector<std::string> stopping;
  // `digest_input` collects the input of the digest.
  std::string digest_input = request.args.dump(-1, ' ', false, json::error_handler_t::replace) + request.action;
  const DowntimeEstimator downtime(document, moves_in(history, {}),
                                   {});  // planned moves need no failure detection time
  const auto web_ui_vip = resource_with(document, address);
  for (const auto& p : moves->placements) {
    const auto id = base_resource_id(p);
    digest_input += "\n" + describe_action(p);
    actions.push_back({{"text", describe_action(p)},
                       {"resource", id},
                       {"from", p.from},
                       {"to", p.to},
                       {"about_ms", p.from.empty() || p.to.empty() ? 0 : downtime.ms(id, false)}});
    if (!p.from.empty() && !moves->running.contains(id)) stopping.push_back(id);
    if (id == web_ui_vip && p.from != p.to)
      warnings.push_back(warning("page_moves", {{"address", address}, {"to", p.to}},
                                 p.to.empty()
                                     ? fmt::format("This page comes from {}, which will be gone", address)
                                     : fmt::format("This page comes from {}: it will reconnect by itself", address)));
  }
  const auto node = drained_node(request);
  const bool stops_service = !node.empty() && !stopping.empty();
  if (stops_service)
    warnings.push_back(warning("runs_nowhere", {{"resources", stopping}},
                               fmt::format("No other node can run {}", join(stopping, ", "))));
  for (const auto& text : planned.reverted)
    warnings.push_back(warning("reverts", {{"why", text}}, "This reverts: " + text));
  for (const auto& object : planned.deletes)
    warnings.push_back(warning("deletes", {{"object", object}}, "This deletes " + object));
  digest_input += planned.reverts;  // the confirmation holds for this change only
  if (request.action == "fence")
    warnings.push_back(
        warning("power_cut", {{"node", planned.node}},
                fmt::format("{} loses its power at once, with what it has not written to disk", planned.node)));
  if (request.action == "fence_confirm")
    warnings.push_back(
        warning("vouch", {{"node", planned.node}},
                fmt::format("Continue only if you have verified that {} is powered off. Its resources will start on "
                            "other nodes, which corrupts shared data if it is still running",
                            planned.node)));
  const auto ready = ready_nodes(planned.after, now);
  if (ready.size() == 1 && ready_nodes(document, now).size() > 1)
    warnings.push_back(warning("no_spare", {{"node", ready.front()}},
                               fmt::format("Afterwards only {} can run anything: no spare is left", ready.front())));
  if (makes_constraint(request)) {
    const auto known = contradictions(document, now);
    for (const auto& text : contradictions(planned.after, now))
      if (!known.contains(text)) warnings.push_back(warning("contradiction", {{"text", text}}, text));
  }
  for (const auto& one : missing_from_certificate(document, planned.after, certificate_names))
    warnings.push_back(warning("uncertified", {{"address", one}},
                               fmt::format("Browsers will ask before they show this page at {}, which its certificate "
                                           "does not have yet: 'relevo host certificate new' makes one that has it",
                                           one)));
  for (const auto& text : planned.warnings) warnings.push_back(warning("said", {{"text", text}}, text));
  const auto confirm_name =
      stops_service || is_fence(request) ? planned.node.substr(0, planned.node.find('.')) : std::string();
  Preview preview;
  preview.digest = model::md5_hex(digest_input);
  const bool in_effect = is_in_effect(request, document, planned.after, !moves->placements.empty());
  preview.body = with_said({{"in_force", in_effect},
                            {"digest", preview.digest},
                            {"version", cib::to_string(document.version())},
                            {"actions", std::move(actions)},
                            {"warnings", std::move(warnings)},
                            {"same_as", planned.equivalent_command},
                            {"confirm_name", confirm_name}});
  return preview;
}

}  // namespace relevo::cli::hostd::api
