// Computes the actions, the warnings and the digest of a preview.
#include "cli/hostd/api/preview.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "cli/hostd/api/downtime.hpp"
#include "cli/hostd/api/switchover.hpp"
#include "common/base/text.hpp"
#include "common/message/codec.hpp"
#include "common/message/codes/api.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/http_api.hpp"
#include "common/message/codes/prediction.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/virtual_addresses.hpp"
#include "resmgr/events/log/event_log.hpp"
#include "resmgr/explain/verify.hpp"
#include "resmgr/forecast/effects.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/plan_text.hpp"

namespace relevo::cli::hostd::api {
namespace {

using forecast::Change;
using nlohmann::json;

/// Returns what an action contributes to the digest. It has no text from the catalogue, because a host of another
/// release may receive the confirmation.
std::string digest_line(const Change& p) {
  // The reason of a hold can change between the preview and its confirmation, for example with each fence attempt.
  const UserMessage reason = p.is_held ? UserMessage() : p.reason;
  return fmt::format("\n{} {} {} {} {}", scheduler::word(p.verdict), p.resource, p.from, p.to, encode_message(reason));
}

/// Returns what a request does besides changing the CIB.
std::vector<forecast::SimulatedEvent> events_of(const ChangeRequest& request, const PlannedChange& planned) {
  using forecast::EventKind;
  if (is_fence(request)) return {{request.action == "fence" ? EventKind::fence : EventKind::confirm, planned.node}};
  std::vector<forecast::SimulatedEvent> events;
  if (request.action == "stop")
    for (const auto& node : request.args["nodes"]) events.push_back({EventKind::stop, node.get<std::string>()});
  return events;
}

json warning(std::string_view id, json values, const UserMessage& message) {
  return {{"id", id}, {"values", std::move(values)}, {"text", message.text()}};
}

/// Returns the primitive that has this virtual IP, or an empty string.
std::string resource_with(const cib::Document& document, const std::string& address) {
  for (const auto& one : edit::virtual_addresses_in(document.section("resources")))
    if (one.text == address) return std::string(xml::attribute_or(one.primitive, "id"));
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
  return creates_constraint(request) || request.action == "constraint" || request.action == "bring";
}

/// Returns the node from which the request removes resources, or an empty string.
std::string drained_node(const ChangeRequest& request) {
  if (request.action == "stop") return request.args["nodes"].front();
  return request.action == "standby" || request.action == "ban" ? request.arg("node") : std::string();
}

/// Returns whether the change is already in effect. A client that received no response to `apply` uses this to learn
/// whether the change was applied.
bool is_in_effect(const ChangeRequest& request, const cib::Document& before, const PlannedChange& planned,
                  bool has_actions, LocalTime now) {
  const auto& after = planned.after;
  if (request.action == "move") return !has_actions;  // a completed move leaves no constraint behind
  if (request.action == "switchover") return is_switched_over(before, planned.resource, planned.node, now);
  if (request.action == "cleanup") return before.text() == after.text();
  if (request.action == "undo" || request.action == "stop") return false;
  if (is_fence(request)) {
    const auto cluster = scheduler::read_cluster_state(before, {});
    const auto node = find_node(cluster, planned.node);
    const auto state = before.section("status").find_child_by_attribute("uname", planned.node.c_str());
    return node && !cluster.nodes[*node].online && state && !cib::read_membership(state).is_expected;
  }
  return events::fingerprint(before) == events::fingerprint(after);
}

/// Returns the warnings for the second step of a restart or a move, which begins with the result of `first`.
/// `actions` has only the first step. A client can assume that a restart starts each resource where it has stopped.
Result<std::vector<UserMessage>> second_step_warnings(const ChangeRequest& request, const PlannedChange& planned,
                                                      const forecast::Effects& first,
                                                      const forecast::Conditions& conditions) {
  if (request.action != "restart" && request.action != "move") return std::vector<UserMessage>();
  auto second = forecast::effects_in_sequence(first.outcome.document, {planned.final_operations}, conditions);
  if (!second) return pass(second.error());
  std::erase_if(second->warnings, [&](const auto& one) { return std::ranges::count(first.warnings, one) > 0; });
  for (const auto& change : second->changes) {
    const bool is_return = !change.is_blocked && std::ranges::any_of(first.changes, [&](const Change& earlier) {
      return earlier.to.empty() && earlier.from == change.to &&
             model::primitive_id(earlier.resource) == model::primitive_id(change.resource);
    });
    if (!is_return) second->warnings.push_back(msg::prediction::later_action(status::change_message(change)));
  }
  return std::move(second->warnings);
}

}  // namespace

Result<Preview> preview_of(const ChangeRequest& request, const cib::Document& document, const PlannedChange& planned,
                           const forecast::Conditions& conditions, const std::string& address,
                           const std::vector<std::string>& certificate_names,
                           const std::vector<events::Entry>& history) {
  const auto now = conditions.now;
  const auto moves = forecast::effects_of(document, planned.after, conditions, events_of(request, planned));
  if (!moves) return pass(moves.error());
  const bool is_restart = request.action == "restart";
  if (is_restart && std::ranges::count(moves->changes, scheduler::Verdict::stop, &Change::verdict) == 0)
    return fail(ErrorKind::invalid, msg::http_api::change_restart_impossible(request.arg("resource")));
  Preview preview;
  auto& index = preview.index;
  auto actions = json::array(), warnings = json::array();
  std::vector<std::string> stopping;
  preview.costs_quorum = moves->outcome.costs_quorum();
  for (const auto& message : moves->warnings)
    warnings.push_back(warning("said", {{"text", index.add(message)}}, message));
  // `digest_input` collects the input of the digest.
  std::string digest_input = request.args.dump(-1, ' ', false, json::error_handler_t::replace) + request.action;
  auto downtimes =
      change_downtimes(document, conditions, history, moves->outcome, request.action == "fence" ? planned.node : "");
  const auto web_ui_vip = resource_with(document, address);
  bool has_warned = false;
  for (const auto& p : moves->changes) {
    const auto id = model::primitive_id_string(p.resource);
    digest_input += digest_line(p);
    // A start that stays blocked, or that a known defect fails, does not take the resource to its node.
    const auto running = moves->outcome.running.find(id);
    const bool runs = running != moves->outcome.running.end();
    const bool arrives = runs && running->second.active.contains(p.to);
    actions.push_back({{"text", index.add(status::change_message(p))},
                       {"resource", id},
                       {"from", p.from},
                       {"to", p.to},
                       {"completes", p.to.empty() ? !p.is_blocked : arrives},
                       {"about_ms", p.from.empty() || !arrives ? 0 : downtimes[p.resource]}});
    if (p.verdict == scheduler::Verdict::promote || p.verdict == scheduler::Verdict::demote)
      actions.back()["role"] = p.verdict == scheduler::Verdict::promote ? "Promoted" : "Unpromoted";
    if (!p.from.empty() && !runs && std::ranges::count(stopping, id) == 0) stopping.push_back(id);
    if (id == web_ui_vip && p.from != p.to && !is_restart && (arrives || !runs) && !std::exchange(has_warned, true))
      warnings.push_back(
          warning("page_moves", {{"address", address}, {"to", arrives ? p.to : ""}},
                  arrives ? msg::api::warning_address_moves(address) : msg::api::warning_address_stops(address)));
  }
  const auto node = drained_node(request);
  const bool stops_service = !node.empty() && !stopping.empty();
  if (stops_service && !preview.costs_quorum)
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
  const auto ready = ready_nodes(moves->outcome.document, now);
  if (ready.size() == 1 && !preview.costs_quorum && ready_nodes(document, now).size() > 1)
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
  const auto later = second_step_warnings(request, planned, *moves, conditions);
  if (!later) return pass(later.error());
  for (const auto& message : *later) warnings.push_back(warning("said", {{"text", index.add(message)}}, message));
  const auto confirm_name =
      stops_service || is_fence(request) ? planned.node.substr(0, planned.node.find('.')) : std::string();
  preview.digest = model::md5_hex(digest_input);
  const bool in_effect = is_in_effect(request, document, planned, !moves->changes.empty(), now);
  preview.body = index.with_said({{"in_force", in_effect},
                                  {"digest", preview.digest},
                                  {"version", cib::to_string(document.version())},
                                  {"actions", std::move(actions)},
                                  {"warnings", std::move(warnings)},
                                  {"same_as", planned.equivalent_command},
                                  {"confirm_name", confirm_name}});
  return preview;
}

Result<json> stop_preview(const cib::Document& document, const std::vector<std::string>& nodes, bool check_quorum,
                          const forecast::Conditions& conditions, const std::string& address) {
  if (nodes.empty()) return fail(ErrorKind::invalid, msg::api::request_nodes_invalid());
  PlannedChange planned;
  planned.after = document.clone();
  planned.node = nodes.front();
  planned.equivalent_command =
      fmt::format("relevo cluster stop {}{}", join(nodes, " "), check_quorum ? "" : " --force");
  auto preview = preview_of({"stop", {{"nodes", nodes}}}, document, planned, conditions, address);
  if (!preview) return pass(preview.error());
  if (!check_quorum || !preview->costs_quorum) return std::move(preview->body);
  preview->body["refusal"] = preview->index.add(msg::forecast::stop_refused());
  return preview->index.with_said(std::move(preview->body));
}

}  // namespace relevo::cli::hostd::api
