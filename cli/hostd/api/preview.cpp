// Computes the actions, the warnings and the digest of a preview.
#include "cli/hostd/api/preview.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/forecast.hpp"
#include "common/base/text.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/planner/planner.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::hostd::api {
namespace {

using nlohmann::json;
using planner::Placement;

/// Returns what an action contributes to the digest. It has no text from the catalogue, because a host of another
/// release may receive the confirmation.
std::string digest_line(const Placement& p) {
  // The reason of a hold can change between the preview and its confirmation, for example with each fence attempt.
  const UserMessage reason = p.hold == scheduler::HoldKind::none ? p.reason : UserMessage();
  return fmt::format("\n{} {} {} {} {}", scheduler::word(p.verdict), p.resource, p.from, p.to, encode_message(reason));
}

/// Returns the resource ID without the instance number of a clone.
std::string base_resource_id(const Placement& p) { return p.resource.substr(0, p.resource.find(':')); }

struct Consequences {
  std::vector<Placement> placements;  ///< omits the actions that would also happen without the change
  std::set<std::string> running;      ///< the resources that run afterward; for a clone, one instance suffices
};

Result<Consequences> consequences(const cib::Document& before, const cib::Document& after, LocalTime now,
                                  const model::Holds& holds, const std::string& fenced_node) {
  planner::PlanOptions options;
  options.holds = holds;
  options.utc_offset = now.utc_offset;
  const auto old_plan = planner::plan(before, now.at, options);
  if (!fenced_node.empty()) {
    // The preview assumes that the requested fence has succeeded, which ends the holds that concern its target.
    options.simulated_down_nodes = {fenced_node};
    options.holds->guarded_nodes.erase(fenced_node);
    options.holds->fencing_blockers.erase(fenced_node);
  }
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
                         old->second->details == p.details && old->second->hold == p.hold;
    // While a fence attempt runs, the old plan also recovers the resources of its target. They are always listed, so
    // that the retries of a failing device do not change the preview and invalidate its confirmation.
    const bool awaits_fence = !fenced_node.empty() && p.from == fenced_node;
    return (is_same && !awaits_fence) || p.verdict == scheduler::Verdict::leave;
  });
  return Consequences{std::move(new_plan->placements), std::move(running)};
}

json warning(std::string_view id, json values, const UserMessage& message) {
  return {{"id", id}, {"values", std::move(values)}, {"text", message.text()}};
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
std::set<UserMessage> contradictions(const cib::Document& document, LocalTime now) {
  std::set<UserMessage> messages;
  for (const auto& finding : relevo::explain::verify(document.text(), now))
    if (finding.code == relevo::explain::FindingCode::contradiction ||
        finding.code == relevo::explain::FindingCode::order_loop ||
        finding.code == relevo::explain::FindingCode::unplaceable)
      messages.insert(finding.message);
  return messages;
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

Result<std::vector<UserMessage>> predicted_actions(const cib::Document& before, const cib::Document& after,
                                                   LocalTime now, const model::Holds& holds) {
  const auto moves = consequences(before, after, now, holds, "");
  if (!moves) return pass(moves.error());
  std::vector<UserMessage> actions;
  actions.reserve(moves->placements.size());
  for (const auto& placement : moves->placements) actions.push_back(status::placement_message(placement));
  return actions;
}

Result<Preview> preview_of(const ChangeRequest& request, const cib::Document& document, const PlannedChange& planned,
                           LocalTime now, const std::string& address, const std::vector<std::string>& certificate_names,
                           const std::vector<events::Entry>& history, const model::Holds& holds) {
  const auto moves = consequences(document, planned.after, now, holds, is_fence(request) ? planned.node : "");
  if (!moves) return pass(moves.error());
  const bool is_restart = request.action == "restart";
  if (is_restart && std::ranges::count(moves->placements, scheduler::Verdict::stop, &Placement::verdict) == 0)
    return fail(ErrorKind::invalid, msg::http_api::change_restart_impossible(request.arg("resource")));
  Preview preview;
  auto& index = preview.index;
  auto actions = json::array(), warnings = json::array();
  std::vector<std::string> stopping;
  // `digest_input` collects the input of the digest.
  std::string digest_input = request.args.dump(-1, ' ', false, json::error_handler_t::replace) + request.action;
  const DowntimeEstimator downtime(document, moves_in(history, {}),
                                   {});  // planned moves need no failure detection time
  const auto web_ui_vip = resource_with(document, address);
  for (const auto& p : moves->placements) {
    const auto id = base_resource_id(p);
    digest_input += digest_line(p);
    actions.push_back({{"text", index.add(status::placement_message(p))},
                       {"resource", id},
                       {"from", p.from},
                       {"to", p.to},
                       {"about_ms", p.from.empty() || p.to.empty() ? 0 : downtime.ms(id, false)}});
    if (!p.from.empty() && !moves->running.contains(id)) stopping.push_back(id);
    if (id == web_ui_vip && p.from != p.to && !is_restart)
      warnings.push_back(
          warning("page_moves", {{"address", address}, {"to", p.to}},
                  p.to.empty() ? msg::api::warning_address_stops(address) : msg::api::warning_address_moves(address)));
  }
  const auto node = drained_node(request);
  const bool stops_service = !node.empty() && !stopping.empty();
  if (stops_service)
    warnings.push_back(
        warning("runs_nowhere", {{"resources", stopping}}, msg::api::warning_no_other_node(join(stopping, ", "))));
  for (const auto& change : planned.reverted)
    warnings.push_back(warning("reverts", {{"why", index.add(change)}}, msg::api::warning_reverts(change)));
  for (const auto& object : planned.deletes)
    warnings.push_back(warning("deletes", {{"object", index.add(object)}}, msg::api::warning_deletes(object)));
  digest_input += planned.reverts;  // the confirmation holds for this change only
  if (request.action == "fence")
    warnings.push_back(warning("power_cut", {{"node", planned.node}}, msg::api::warning_power_cut(planned.node)));
  if (request.action == "fence_confirm")
    warnings.push_back(warning("vouch", {{"node", planned.node}}, msg::api::warning_fence_confirmation(planned.node)));
  const auto ready = ready_nodes(planned.after, now);
  if (ready.size() == 1 && ready_nodes(document, now).size() > 1)
    warnings.push_back(warning("no_spare", {{"node", ready.front()}}, msg::api::warning_last_node(ready.front())));
  if (makes_constraint(request)) {
    const auto known = contradictions(document, now);
    for (const auto& finding : contradictions(planned.after, now))
      if (!known.contains(finding))
        warnings.push_back(warning("contradiction", {{"text", index.add(finding)}}, finding));
  }
  for (const auto& one : missing_from_certificate(document, planned.after, certificate_names))
    warnings.push_back(warning("uncertified", {{"address", one}}, msg::api::warning_address_not_in_certificate(one)));
  for (const auto& message : planned.warnings)
    warnings.push_back(warning("said", {{"text", index.add(message)}}, message));
  const auto confirm_name =
      stops_service || is_fence(request) ? planned.node.substr(0, planned.node.find('.')) : std::string();
  preview.digest = model::md5_hex(digest_input);
  const bool in_effect = is_in_effect(request, document, planned.after, !moves->placements.empty());
  preview.body = index.with_said({{"in_force", in_effect},
                                  {"digest", preview.digest},
                                  {"version", cib::to_string(document.version())},
                                  {"actions", std::move(actions)},
                                  {"warnings", std::move(warnings)},
                                  {"same_as", planned.equivalent_command},
                                  {"confirm_name", confirm_name}});
  return preview;
}

}  // namespace relevo::cli::hostd::api
