// Applies each kind of simulated event to the CIB, and describes it in a sentence.
#include "resmgr/forecast/simulated_event.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/explain.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/prediction.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/cib/node_membership.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/forecast/unknown_name.hpp"
#include "resmgr/forecast/votes.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::forecast {
namespace {

using cib::edit::Operations;

/// In the order of the enum EventKind, because word() uses the enum as an index.
constexpr std::array<EventOption, 22> words{{
    {EventKind::fail, "fail", "RESOURCE[@NODE]", "Simulate a monitor failure for the resource"},
    {EventKind::cleanup, "cleanup", "RESOURCE[@NODE]", "Simulate cleaning up the resource"},
    {EventKind::standby, "standby", "NODE", "Simulate putting the node into standby"},
    {EventKind::unstandby, "unstandby", "NODE", "Simulate taking the node out of standby"},
    {EventKind::maintenance, "maintenance", "NODE", "Simulate putting the node into maintenance mode"},
    {EventKind::unmaintenance, "unmaintenance", "NODE", "Simulate taking the node out of maintenance mode"},
    {EventKind::kill, "kill", "NODE", "Simulate a node crash"},
    {EventKind::fence, "fence", "NODE", "Simulate fencing the node"},
    {EventKind::confirm, "confirm", "NODE", "Simulate confirming that the node is powered off"},
    {EventKind::stop, "stop", "NODE", "Simulate stopping the cluster cleanly on the node"},
    {EventKind::start, "start", "NODE", "Simulate the node coming online"},
    {EventKind::grant, "grant", "TICKET", "Simulate granting the ticket"},
    {EventKind::revoke, "revoke", "TICKET", "Simulate revoking the ticket"},
    {EventKind::activate, "activate", "TICKET", "Simulate taking the ticket out of standby"},
    {EventKind::remove, "delete", "CONSTRAINT", "Simulate deleting the constraint"},
    {EventKind::location, "location", "RESOURCE=NODE[:SCORE]",
     "Simulate a location constraint (default score: INFINITY)"},
    {EventKind::disable, "disable", "RESOURCE", "Simulate disabling the resource"},
    {EventKind::enable, "enable", "RESOURCE", "Simulate enabling the resource"},
    {EventKind::unmanage, "unmanage", "RESOURCE", "Simulate putting the resource into unmanaged mode"},
    {EventKind::manage, "manage", "RESOURCE", "Simulate returning the resource to managed mode"},
    {EventKind::meta, "meta", "RESOURCE:NAME=VALUE", "Simulate setting a resource meta attribute"},
    {EventKind::property, "property", "NAME=VALUE", "Simulate setting a cluster property"},
}};

pugi::xml_node configured_resource(const cib::Document& document, std::string_view id) {
  for (const auto* tag : {"primitive", "group", "clone", "master", "bundle"})
    if (const auto found = xml::find(document.section("resources"), tag, id)) return found;
  return {};
}

/// Returns the monitor that would first detect a failure in this role, or null.
const scheduler::Operation* monitor_of(const scheduler::ClusterState& cluster, const scheduler::Resource& resource,
                                       bool is_promoted) {
  // A monitor without a role does not run on a promoted instance.
  const auto default_role = resource.clone.promotable ? scheduler::Role::unpromoted : scheduler::Role::started;
  const scheduler::Operation* shortest = nullptr;
  for (const auto index : resource.operations)
    if (const auto& one = cluster.operations[index];
        one.task == scheduler::AgentTask::monitor && one.enabled && one.interval.count() > 0 &&
        one.role.value_or(default_role) == (is_promoted ? scheduler::Role::promoted : default_role) &&
        (shortest == nullptr || one.interval < shortest->interval))
      shortest = &one;
  return shortest;
}

/// Returns the other resources from which the command `resource enable` or `resource manage` removes its attribute.
std::vector<std::string> also_cleared(const scheduler::ClusterState& cluster, EventKind kind, std::string_view id) {
  const auto is_inside = [&](const scheduler::Resource& inner, std::string_view outer) {
    if (kind == EventKind::enable)
      return inner.parent && cluster.resources[*inner.parent].id == outer &&
             cluster.resources[*inner.parent].kind != scheduler::ResourceKind::group;
    for (auto parent = inner.parent; parent; parent = cluster.resources[*parent].parent)
      if (cluster.resources[*parent].id == outer) return true;
    return false;
  };
  std::vector<std::string> ids;
  if (const auto named = find_resource(cluster, id))
    for (const auto& other : cluster.resources)
      if (other.element && (is_inside(other, id) || is_inside(cluster.resources[*named], other.id)))
        ids.emplace_back(other.id);
  return ids;
}

/// Implements apply_event().
class EventApplier {
 public:
  EventApplier(cib::Document& document, LocalTime now, std::vector<UserMessage>* warnings)
      : document_(document), now_(now), warnings_(warnings) {}

  Result<UserMessage> apply_one(EventKind kind, const std::string& subject) {
    switch (kind) {
      case EventKind::fail:
        return fail_monitor(subject);
      case EventKind::cleanup:
        return clean_up(subject);
      case EventKind::standby:
      case EventKind::unstandby:
      case EventKind::maintenance:
      case EventKind::unmaintenance:
        return set_node(kind, subject);
      case EventKind::kill:
      case EventKind::fence:
      case EventKind::confirm:
      case EventKind::stop:
      case EventKind::start:
        return node_event(kind, subject);
      case EventKind::grant:
      case EventKind::revoke:
      case EventKind::activate:
        return ticket_event(kind, subject);
      case EventKind::remove:
        return remove_constraint(subject);
      case EventKind::location:
        return add_location(subject);
      case EventKind::disable:
        return set_resource(subject, "target-role", "Stopped", msg::explain::event_disable(subject));
      case EventKind::enable:
        return clear_resource(kind, subject, "target-role", msg::explain::event_enable(subject));
      case EventKind::unmanage:
        return set_resource(subject, "is-managed", "false", msg::explain::event_unmanage(subject));
      case EventKind::manage:
        return clear_resource(kind, subject, "is-managed", msg::explain::event_manage(subject));
      case EventKind::meta:
        return set_meta(subject);
      case EventKind::property:
        break;
    }
    const auto equals = subject.find('=');
    if (equals == std::string::npos || equals == 0)
      return fail(ErrorKind::invalid, msg::explain::invalid_property_setting(subject));
    const auto name = subject.substr(0, equals), value = subject.substr(equals + 1);
    return description_or_error(apply(cib::edit::set_cluster_property(document_, name, value)),
                                msg::explain::event_property(name, value));
  }

 private:
  static Result<UserMessage> description_or_error(const Status& status, UserMessage description) {
    if (!status) return pass(status.error());
    return description;
  }

  Status apply(Operations operations) {
    if (operations.empty()) return {};
    auto changed = cib::apply(document_, {std::move(operations), "", "advice", "", now_.at});
    if (!changed) return pass(changed.error());
    document_ = std::move(changed->document);
    return {};
  }

  [[nodiscard]] scheduler::ClusterState cluster() const {
    return scheduler::read_cluster_state(document_, now_.at, now_.utc_offset);
  }

  [[nodiscard]] Status check_resource(std::string_view id) const {
    if (configured_resource(document_, id)) return {};
    std::vector<std::string> known;
    for (const auto& one : cluster().resources)
      if (!one.orphan && one.element) known.emplace_back(one.id);
    return unknown_name_error(msg::explain::resource_not_found(id), id, known);
  }

  /// Records a failed monitor with exit code 1. Its interval selects the operation whose on-fail applies.
  Result<UserMessage> fail_monitor(const std::string& subject) {
    const auto at = subject.rfind('@');
    const auto id = subject.substr(0, at);
    std::string where, name;
    OperationResult result;
    bool is_ignored = false;
    {
      const auto cluster = this->cluster();
      const auto found = find_active(cluster, id, at == std::string::npos ? "" : subject.substr(at + 1));
      if (!found) return pass(found.error());
      const auto& [instance, on] = *found;
      const auto& resource = cluster.resources[cluster.instances[instance].resource];
      where = cluster.nodes[on].name;
      name = cluster.instances[instance].name;
      result = {std::string(cluster.instances[instance].history_name),
                std::string(resource.agent_class),
                std::string(resource.provider),
                std::string(resource.type),
                "monitor",
                std::chrono::seconds(10),
                1};
      const auto* history = history_at(cluster, instance, on);
      const bool is_promoted = history != nullptr && history->role == scheduler::Role::promoted;
      if (is_promoted) result.expected = model::ocf_promoted;
      if (const auto* monitor = monitor_of(cluster, resource, is_promoted)) {
        result.interval = monitor->interval;
        is_ignored = monitor->on_fail == scheduler::OnFail::ignore;
      } else {
        // The on-fail of another role must not apply, so the interval differs from all configured ones.
        for (const auto operation : resource.operations) result.interval += cluster.operations[operation].interval;
        if (warnings_ != nullptr) warnings_->push_back(msg::prediction::failure_unmonitored(resource.id, where));
      }
    }
    result.reason = "Simulated failure";
    StatusWriter record(document_.root(), now_.at);
    if (!is_ignored) record.count_failure(where, result.resource, fmt::format("monitor_{}", result.interval.count()));
    record.write(where, result);
    return msg::explain::event_monitor_fails(name, where);
  }

  /// Returns the first active instance of the resource and its node. If `on` is set, only that node is considered.
  [[nodiscard]] Result<std::pair<scheduler::InstanceIndex, scheduler::NodeIndex>> find_active(
      const scheduler::ClusterState& cluster, const std::string& id, const std::string& on) const {
    std::vector<scheduler::InstanceIndex> instances;
    if (const auto resource = find_resource(cluster, id)) {
      for (const auto part : primitives_of(cluster, *resource))
        for (const auto instance : cluster.resources[part].instances) instances.push_back(instance);
    } else {
      for (std::uint32_t i = 0; i < cluster.instances.size(); ++i)
        if (cluster.instances[scheduler::InstanceIndex(i)].name == id) instances.emplace_back(i);
    }
    if (instances.empty()) {
      const auto known = check_resource(id);
      return known ? fail(ErrorKind::not_found, msg::explain::cannot_fail_empty(id)) : pass(known.error());
    }
    const auto wanted = on.empty() ? Result<std::string>(on) : resolve_node(document_, on, now_);
    if (!wanted) return pass(wanted.error());
    for (const auto copy : instances)
      for (const auto record : cluster.instances[copy].active)
        if (const auto where = cluster.histories[record].node; on.empty() || cluster.nodes[where].name == *wanted)
          return std::pair(copy, where);
    return fail(ErrorKind::invalid, on.empty() ? msg::explain::cannot_fail_inactive(id)
                                               : msg::explain::cannot_fail_inactive_on_node(id, *wanted));
  }

  Result<UserMessage> clean_up(const std::string& argument) {
    const auto at = argument.rfind('@');
    const auto subject = argument.substr(0, at);
    const auto only = at == std::string::npos ? std::string() : resolve_node(document_, argument.substr(at + 1), now_);
    if (!only) return pass(only.error());
    if (const auto known = check_resource(subject); !known) return pass(known.error());
    std::vector<std::string> names, nodes;
    {
      const auto cluster = this->cluster();
      for (const auto part : primitives_of(cluster, *find_resource(cluster, subject)))
        for (const auto instance : cluster.resources[part].instances)
          names.emplace_back(cluster.instances[instance].history_name);
      for (const auto& one : cluster.nodes)
        if (only->empty() || one.name == *only) nodes.emplace_back(one.name);
    }
    names.erase(std::unique(names.begin(), names.end()), names.end());
    StatusWriter record(document_.root(), now_.at);
    for (const auto& node : nodes)
      for (const auto& name : names) {
        record.clear_failures(node, name);
        record.delete_failed_operations(node, name);
      }
    return msg::explain::event_cleanup(argument);
  }

  Result<UserMessage> set_node(EventKind kind, const std::string& subject) {
    const auto name = resolve_node(document_, subject, now_);
    if (!name) return pass(name.error());
    const bool is_standby = kind == EventKind::standby || kind == EventKind::unstandby;
    const bool on = kind == EventKind::standby || kind == EventKind::maintenance;
    const auto* attribute = is_standby ? "standby" : "maintenance";
    const std::string id(xml::attribute_or(configured_node(document_.root(), *name), "id"));
    StatusWriter record(document_.root(), now_.at);
    // A remote node may have no `node` element, so it gets a transient attribute. An existing transient attribute is
    // updated too.
    if (!record.transient(*name, attribute).empty() || (on && id.empty()))
      record.set_transient(*name, attribute, on ? "on" : "off");
    Status status;
    if (!id.empty())
      status = apply(on ? cib::edit::set_node_attribute(document_, id, attribute, "on")
                        : cib::edit::unset_node_attribute(document_, id, attribute));
    const auto description = is_standby ? (on ? msg::explain::event_standby : msg::explain::event_unstandby)
                                        : (on ? msg::explain::event_maintenance : msg::explain::event_unmaintenance);
    return description_or_error(status, description(*name));
  }

  Result<UserMessage> node_event(EventKind kind, const std::string& subject) {
    const auto name = resolve_node(document_, subject, now_);
    if (!name) return pass(name.error());
    if (kind == EventKind::stop) {
      // The attribute `shutdown` makes the scheduler move the resources away before the node leaves.
      StatusWriter(document_.root(), now_.at).set_transient(*name, "shutdown", std::to_string(now_.at.seconds));
      return msg::explain::event_node_stops(*name);
    }
    if (kind == EventKind::fence || kind == EventKind::confirm) {
      StatusWriter(document_.root(), now_.at).set_down(*name);
      return kind == EventKind::fence ? msg::forecast::event_fence(*name) : msg::forecast::event_confirm(*name);
    }
    const bool is_start = kind == EventKind::start;
    if (is_start) {
      // A lost node returns from a reboot, so nothing of what its history shows is still running.
      StatusWriter writer(document_.root(), now_.at);
      if (!members_of(document_).contains(*name) && cib::read_membership(writer.node_state(*name, false)).is_expected)
        writer.delete_node_history(*name);
    }
    return description_or_error(
        inject_node_event(document_, *name, is_start ? NodeEvent::up : NodeEvent::fail, now_.at),
        is_start ? msg::explain::event_node_starts(*name) : msg::explain::event_node_fails(*name));
  }

  Result<UserMessage> ticket_event(EventKind kind, const std::string& subject) {
    std::vector<std::string> known;
    for (const auto& constraint : document_.section("constraints").children("rsc_ticket"))
      known.emplace_back(xml::attribute_or(constraint, "ticket"));
    for (const auto& state : document_.section("status").child("tickets").children("ticket_state"))
      known.emplace_back(xml::attribute_or(state, "id"));
    if (std::find(known.begin(), known.end(), subject) == known.end())
      return unknown_name_error(msg::explain::ticket_not_found(subject), subject, known);
    inject_ticket_event(document_, subject,
                        kind == EventKind::grant    ? TicketEvent::grant
                        : kind == EventKind::revoke ? TicketEvent::revoke
                                                    : TicketEvent::activate);
    if (kind == EventKind::grant) return msg::explain::event_ticket_granted(subject);
    return kind == EventKind::revoke ? msg::explain::event_ticket_revoked(subject)
                                     : msg::explain::event_ticket_activated(subject);
  }

  Result<UserMessage> remove_constraint(const std::string& id) {
    auto constraints = document_.section("constraints");
    std::vector<std::string> known;
    for (auto one = xml::first_element(constraints); one; one = xml::next_element(one)) {
      known.emplace_back(xml::attribute_or(one, "id"));
      if (known.back() != id) continue;
      constraints.remove_child(one);
      return msg::explain::event_constraint_deleted(id);
    }
    return unknown_name_error(msg::explain::constraint_not_found(id), id, known);
  }

  Result<UserMessage> add_location(const std::string& subject) {
    const auto equals = subject.find('=');
    if (equals == std::string::npos || equals == 0)
      return fail(ErrorKind::invalid, msg::explain::invalid_location(subject));
    const auto id = subject.substr(0, equals), target = subject.substr(equals + 1);
    if (const auto known = check_resource(id); !known) return pass(known.error());
    const auto colon = target.rfind(':');
    const auto name = resolve_node(document_, target.substr(0, colon), now_);
    if (!name) return pass(name.error());
    const auto score = colon == std::string::npos ? std::optional(model::Score(model::Score::infinity))
                                                  : model::parse_score(target.substr(colon + 1));
    if (!score) return fail(ErrorKind::invalid, msg::explain::invalid_score(target.substr(colon + 1)));
    for (const auto& old : locations_for(document_, id, *name)) (void)remove_constraint(old);
    // The search for remedies calls this very often, so the XML is edited directly, without a copy or validation.
    const auto text = to_string(*score);
    auto created = child_of(document_.configuration(), "constraints").append_child("rsc_location");
    xml::set_attribute(created, "id", cib::edit::free_id(document_, fmt::format("location-{}-{}-{}", id, *name, text)));
    xml::set_attribute(created, "rsc", id);
    xml::set_attribute(created, "node", *name);
    xml::set_attribute(created, "score", text);
    return msg::explain::event_location(id, text, *name);
  }

  /// Sets a meta attribute, or removes it if `value` is empty. Returns `description` on success.
  Result<UserMessage> set_resource(const std::string& id, const char* name, const char* value,
                                   UserMessage description) {
    if (const auto known = check_resource(id); !known) return pass(known.error());
    return description_or_error(apply(*value != 0 ? cib::edit::set_meta_attribute(document_, id, name, value)
                                                  : cib::edit::unset_meta_attribute(document_, id, name)),
                                std::move(description));
  }

  Result<UserMessage> clear_resource(EventKind kind, const std::string& id, const char* name, UserMessage description) {
    const auto others = also_cleared(cluster(), kind, id);
    for (const auto& other : others)
      if (auto cleared = set_resource(other, name, "", {}); !cleared) return cleared;
    return set_resource(id, name, "", std::move(description));
  }

  Result<UserMessage> set_meta(const std::string& subject) {
    const auto colon = subject.find(':'), equals = subject.find('=');
    if (colon == std::string::npos || equals == std::string::npos || colon == 0 || equals < colon + 2)
      return fail(ErrorKind::invalid, msg::explain::invalid_meta_setting(subject));
    const auto id = subject.substr(0, colon), name = subject.substr(colon + 1, equals - colon - 1),
               value = subject.substr(equals + 1);
    if (const auto known = check_resource(id); !known) return pass(known.error());
    return description_or_error(apply(cib::edit::set_meta_attribute(document_, id, name, value)),
                                msg::explain::event_meta_attribute(id, name, value));
  }

  cib::Document& document_;
  LocalTime now_;
  std::vector<UserMessage>* warnings_;
};

}  // namespace

std::span<const EventOption> event_options() { return words; }

std::string_view word(EventKind kind) { return words[static_cast<std::size_t>(kind)].name; }

Result<std::string> resolve_node(const cib::Document& document, std::string_view name, LocalTime now) {
  if (const auto found = configured_node(document.root(), name)) return std::string(xml::attribute_or(found, "uname"));
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  if (const auto found = find_node(cluster, name)) return std::string(cluster.nodes[*found].name);
  std::vector<std::string> known;
  for (const auto& one : cluster.nodes) known.emplace_back(one.name);
  // A short name such as `nodo1` matches nodo1.example.com if it is unambiguous.
  const auto matches_name = [&](const std::string& one) { return one.starts_with(std::string(name) + "."); };
  if (std::count_if(known.begin(), known.end(), matches_name) == 1)
    return *std::find_if(known.begin(), known.end(), matches_name);
  return unknown_name_error(msg::explain::node_not_found(name), name, known);
}

std::vector<std::string> locations_for(const cib::Document& document, std::string_view resource,
                                       std::string_view node) {
  std::vector<std::string> ids;
  for (const auto& one : document.section("constraints").children("rsc_location"))
    if (xml::attribute_or(one, "rsc") == resource && equals_ignoring_case(xml::attribute_or(one, "node"), node))
      ids.emplace_back(xml::attribute_or(one, "id"));
  return ids;
}

Result<UserMessage> apply_event(cib::Document& document, const SimulatedEvent& event, LocalTime now,
                                std::vector<UserMessage>* warnings) {
  return EventApplier(document, now, warnings).apply_one(event.kind, event.subject);
}

}  // namespace relevo::forecast
