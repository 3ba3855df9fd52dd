// Detects alert events, passes the resulting calls to the daemon, and publishes alert errors as a node attribute.
#include "resmgr/controller/node/alerting.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {

/// Returns the entries of `now` that are new or have a different value in `before`.
std::map<std::string, std::string> added(const std::map<std::string, std::string>& before,
                                         const std::map<std::string, std::string>& now) {
  auto added = now;
  std::erase_if(added, [&](const auto& one) {
    const auto old = before.find(one.first);
    return old != before.end() && old->second == one.second;
  });
  return added;
}

}  // namespace

void Alerting::start(bool is_restart, const std::vector<executor::Operation>& found) {
  just_joined_ = !is_restart;
  for (const auto& operation : found) healthy_.insert(operation.resource);
}

std::optional<alerts::Event> Alerting::event_for_result(std::string_view node,
                                                        const executor::OperationResult& result) {
  const auto& op = result.operation;
  const bool has_ended = result.status != model::OpStatus::pending && result.status != model::OpStatus::cancelled;
  if (!has_ended || !is_recorded(op.task) || executor::is_fence_call(op)) return std::nullopt;
  const bool is_healthy = op.task == "monitor" && !is_failure(result);
  if (is_healthy && (op.interval.count() == 0 || !healthy_.insert(op.resource).second)) return std::nullopt;
  if (!is_healthy) healthy_.erase(op.resource);
  return alerts::resource_event(node, result);
}

Alerting::ObservedState Alerting::read_state(const cib::Document& cib, std::string_view self) {
  ObservedState observed;
  for (const auto& state : cib.section("status").children("node_state")) {
    const std::string name(xml::attribute_or(state, "uname")), id(xml::attribute_or(state, "id"));
    if (cib::read_membership(state).is_member) observed.members.emplace(name, id);
    if (name != self) continue;
    observed.id = id;
    for (const auto& attribute : attributes::transient_names(cib, id, ""))
      if (!attributes::is_private_name(attribute))
        observed.attributes.emplace(attribute, attributes::transient(cib, id, attribute).value_or(""));
  }
  return observed;
}

std::vector<alerts::Event> Alerting::collect_changes(const cib::Document& cib, std::string_view self) {
  last_version_ = cib.version();
  const bool just_joined = std::exchange(just_joined_, false);
  if (!cib.section("alerts").child("alert")) {
    observed_.reset();
    return {};
  }
  const auto now = read_state(cib, self);
  auto before = std::exchange(observed_, now).value_or(now);
  if (just_joined) before.members.clear();
  std::vector<alerts::Event> events;
  for (const auto& [name, id] : before.members)
    if (!now.members.contains(name)) events.push_back(alerts::node_event({name, id}, false));
  for (const auto& [name, id] : added(before.members, now.members))
    events.push_back(alerts::node_event({name, id}, true));
  for (const auto& [name, value] : before.attributes)
    if (!now.attributes.contains(name)) events.push_back(alerts::attribute_event({self, now.id}, name, ""));
  for (const auto& [name, value] : added(before.attributes, now.attributes))
    events.push_back(alerts::attribute_event({self, now.id}, name, value));
  return events;
}

void Alerting::send_changes(const NodeView& node, Turn& turn) {
  const auto& cib = node.replica.cib();
  if (node.in_safe_mode || last_version_ == cib.version()) return;
  for (const auto& event : collect_changes(cib, node.name())) send_alert(event, node, turn);
  auto programs = alerts::programs(cib, {turn.wall, node.utc_offset});
  if (programs != programs_) turn.out.alert_programs = programs_ = std::move(programs);
}

std::optional<AttributeRequest> Alerting::take_notice(const NodeView& node) {
  if (std::exchange(is_notice_checked_, true)) return std::nullopt;
  const auto known = attributes::transient(node.replica.cib(), node.uuid(), cib::alert_notice);
  const auto value = error_.text();
  if (known.value_or("") == value) return std::nullopt;
  AttributeRequest notice{node.name(), std::string(cib::alert_notice), std::nullopt};
  if (!value.empty()) notice.value = value;
  return notice;
}

void send_alert(const alerts::Event& event, const NodeView& node, Turn& turn) {
  // Selecting the recipients evaluates rules, which safe mode forbids.
  if (node.in_safe_mode) return;
  auto calls = alerts::calls_for(event, node.replica.cib(), {turn.wall, node.utc_offset});
  std::move(calls.begin(), calls.end(), std::back_inserter(turn.out.alerts));
}

}  // namespace relevo::controller
