// Writes simulated results into the status section. The entries have the format that Pacemaker's tools write and read.
#include "resmgr/explain/status_writer.hpp"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/feature_set.hpp"

namespace relevo::explain {
namespace {

/// A placeholder for the controller's UUID at the end of a transition key.
constexpr std::string_view placeholder_uuid = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

void set(pugi::xml_node node, std::string_view name, std::string_view value) { xml::set_attribute(node, name, value); }

/// Turns a name into a valid XML ID: `fail-count-A#monitor_0` becomes `fail-count-A.monitor_0`.
std::string as_id(std::string text) {
  for (auto& c : text)
    if (c == '#' || c == ':' || c == ' ' || c == '/') c = '.';
  return text;
}

std::int64_t last_call(const pugi::xml_node& history) {
  std::int64_t last = 0;
  for (const auto entry : history.children("lrm_rsc_op"))
    last = std::max(last, parse_int(xml::attribute_or(entry, "call-id")).value_or(0));
  return last;
}

/// Each recurring operation and each migration step has its own entry. All other operations share `RESOURCE_last_0`.
std::string entry_id(const OperationResult& result) {
  if (result.interval.count() > 0)
    return fmt::format("{}_{}_{}", result.resource, result.operation, result.interval.count());
  if (result.operation.starts_with("migrate_")) return fmt::format("{}_{}_0", result.resource, result.operation);
  return result.resource + "_last_0";
}

void fill(pugi::xml_node entry, const OperationResult& result, std::int64_t call, WallTime now) {
  const auto key = fmt::format("{}:-1:{}:{}", call, result.expected, placeholder_uuid);
  set(entry, "operation_key", fmt::format("{}_{}_{}", result.resource, result.operation, result.interval.count()));
  set(entry, "operation", result.operation);
  set(entry, "crm-debug-origin", "crm_simulate");
  set(entry, "crm_feature_set", model::feature_set);
  set(entry, "transition-key", key);
  set(entry, "transition-magic", fmt::format("0:{};{}", result.rc, key));
  set(entry, "exit-reason", result.reason);
  set(entry, "call-id", std::to_string(call));
  set(entry, "rc-code", std::to_string(result.rc));
  set(entry, "op-status", "0");
  set(entry, "interval", std::to_string(result.interval.count()));
  set(entry, "last-rc-change", std::to_string(now.seconds));
  set(entry, "exec-time", "0");
  set(entry, "queue-time", "0");
  if (!result.migrate_source.empty()) {
    set(entry, "migrate_source", result.migrate_source);
    set(entry, "migrate_target", result.migrate_target);
  }
  // The entry may be reused, and the digests of its previous operation no longer apply.
  for (const auto* old : {"op-force-restart", "op-restart-digest", "op-secure-params", "op-secure-digest"})
    entry.remove_attribute(old);
  if (!result.digest.empty()) set(entry, "op-digest", result.digest);
}

pugi::xml_node entry_of(pugi::xml_node history, const std::string& id) {
  if (const auto found = xml::child(history, "lrm_rsc_op", id)) return found;
  auto entry = history.append_child("lrm_rsc_op");
  set(entry, "id", id);
  return entry;
}

/// Returns whether `id` has the form `RESOURCE:3`, which older clusters used for an anonymous clone's history.
bool is_numbered(std::string_view id, std::string_view resource) {
  return id.size() > resource.size() + 1 && id.starts_with(resource) && id[resource.size()] == ':' &&
         parse_uint(id.substr(resource.size() + 1)).has_value();
}

/// Returns whether the newest entry shows the resource as active. Exit code 7 is "not running", and 5 "not installed".
bool shows_active(const pugi::xml_node& history) {
  std::int64_t last = 0;
  bool active = false;
  for (const auto entry : history.children("lrm_rsc_op")) {
    const auto call = parse_int(xml::attribute_or(entry, "call-id")).value_or(0);
    if (call < last) continue;
    last = call;
    const auto operation = xml::attribute_or(entry, "operation");
    const auto rc = xml::attribute_or(entry, "rc-code");
    active = operation == "stop" ? rc != "0" : rc != "7" && rc != "5";
  }
  return active;
}

/// Returns the `lrm_resource` element of a resource. Among several numbered ones, it prefers one that is active.
pugi::xml_node find_history(const pugi::xml_node& state, std::string_view resource) {
  const auto all = state.child("lrm").child("lrm_resources");
  pugi::xml_node found = xml::child(all, "lrm_resource", resource);
  for (const auto one : all.children("lrm_resource"))
    if (is_numbered(xml::attribute_or(one, "id"), resource) && (!found || (!shows_active(found) && shows_active(one))))
      found = one;
  return found;
}

/// Returns the expected exit code, which is the third field of the transition key.
std::string expected_code(const pugi::xml_node& entry) {
  const auto key = split(xml::attribute_or(entry, "transition-key"), ':');
  return key.size() > 2 && parse_int(key[2]) ? key[2] : "0";
}

/// Returns whether an entry records a failure. Such an entry is kept when its recurring operation ends.
bool is_failure(const pugi::xml_node& entry) {
  if (xml::attribute_or(entry, "id").ends_with("_last_failure_0")) return true;
  if (xml::attribute_or(entry, "op-status") == "-1") return false;  // the operation is pending
  return expected_code(entry) != xml::attribute_or(entry, "rc-code");
}

/// Removes the entries of recurring operations, which end when the resource stops.
void drop_recurring(pugi::xml_node history) {
  for (auto entry = history.child("lrm_rsc_op"); entry;) {
    const auto next = entry.next_sibling("lrm_rsc_op");
    if (xml::attribute_or(entry, "interval", "0") != "0" && !is_failure(entry)) history.remove_child(entry);
    entry = next;
  }
}

}  // namespace

pugi::xml_node child_of(pugi::xml_node parent, const char* name) {
  const auto found = parent.child(name);
  return found ? found : parent.append_child(name);
}

pugi::xml_node configured_node(const pugi::xml_node& root, std::string_view name) {
  for (const auto node : root.child("configuration").child("nodes").children("node"))
    if (equals_ignoring_case(xml::attribute_or(node, "uname"), name)) return node;
  return {};
}

pugi::xml_node StatusWriter::node_state(std::string_view node, bool create) {
  auto status = child_of(root_, "status");
  const auto configured = configured_node(root_, node);
  const std::string id(configured ? xml::attribute_or(configured, "id") : node);
  for (const auto state : status.children("node_state"))
    if (equals_ignoring_case(xml::attribute_or(state, "uname"), node) || xml::attribute_or(state, "id") == id)
      return state;
  if (!create) return {};
  auto state = status.append_child("node_state");
  set(state, "id", id);
  set(state, "uname", node);
  if (!configured || xml::attribute_or(configured, "type") == "remote") set(state, "remote_node", "true");
  return state;
}

pugi::xml_node StatusWriter::history(std::string_view node, const OperationResult& result) {
  auto state = node_state(node);
  if (const auto found = find_history(state, result.resource)) return found;
  auto lrm = child_of(state, "lrm");
  set(lrm, "id", xml::attribute_or(state, "id"));
  auto created = child_of(lrm, "lrm_resources").append_child("lrm_resource");
  set(created, "id", result.resource);
  set(created, "class", result.standard);
  if (!result.provider.empty()) set(created, "provider", result.provider);
  set(created, "type", result.type);
  return created;
}

void StatusWriter::write(std::string_view node, const OperationResult& result) {
  auto into = history(node, result);
  const auto call = std::min(last_call(into), std::numeric_limits<std::int64_t>::max() - 1) + 1;
  if (result.operation == "stop" && result.rc == 0) drop_recurring(into);
  const bool failed = result.rc != result.expected;
  if (!failed || result.interval.count() == 0) fill(entry_of(into, entry_id(result)), result, call, now_);
  if (failed && !result.operation.starts_with("migrate_"))
    fill(entry_of(into, result.resource + "_last_failure_0"), result, call, now_);
}

void StatusWriter::cancel(std::string_view node, std::string_view resource, std::string_view operation,
                          std::chrono::milliseconds interval) {
  auto from = find_history(node_state(node), resource);
  const auto wanted = std::to_string(interval.count());
  for (auto entry = from.child("lrm_rsc_op"); entry;) {
    const auto next = entry.next_sibling("lrm_rsc_op");
    const bool matches =
        xml::attribute_or(entry, "interval") == wanted && xml::attribute_or(entry, "operation") == operation;
    if (matches && !is_failure(entry)) from.remove_child(entry);
    entry = next;
  }
}

void StatusWriter::delete_history(std::string_view node, std::string_view resource) {
  const auto state = node_state(node, false);
  if (const auto found = find_history(state, resource)) found.parent().remove_child(found);
}

pugi::xml_node StatusWriter::attributes(std::string_view node) {
  auto state = node_state(node);
  auto transient = child_of(state, "transient_attributes");
  if (!transient.attribute("id")) set(transient, "id", xml::attribute_or(state, "id"));
  auto attribute_set = child_of(transient, "instance_attributes");
  if (!attribute_set.attribute("id"))
    set(attribute_set, "id", fmt::format("status-{}", xml::attribute_or(state, "id")));
  return attribute_set;
}

std::string StatusWriter::transient(std::string_view node, std::string_view name) {
  const auto sets = node_state(node, false).child("transient_attributes");
  for (const auto attribute_set : sets.children("instance_attributes"))
    for (const auto pair : attribute_set.children("nvpair"))
      if (xml::attribute_or(pair, "name") == name) return std::string(xml::attribute_or(pair, "value"));
  return {};
}

void StatusWriter::set_transient(std::string_view node, std::string_view name, std::string_view value) {
  auto all = attributes(node);
  for (auto pair : all.children("nvpair"))
    if (xml::attribute_or(pair, "name") == name) return set(pair, "value", value);
  auto pair = all.append_child("nvpair");
  set(pair, "id", as_id(fmt::format("{}-{}", xml::attribute_or(all, "id"), name)));
  set(pair, "name", name);
  set(pair, "value", value);
}

void StatusWriter::count_failure(std::string_view node, std::string_view resource, std::string_view operation) {
  const auto name = fmt::format("fail-count-{}#{}", resource, operation);
  const auto before = transient(node, name);
  const auto count = std::min<std::int64_t>(parse_int(before).value_or(0), 1'000'000) + 1;
  set_transient(node, name, before == "INFINITY" || count >= 1'000'000 ? "INFINITY" : std::to_string(count));
  set_transient(node, fmt::format("last-failure-{}#{}", resource, operation), std::to_string(now_.seconds));
}

void StatusWriter::clear_failures(std::string_view node, std::string_view resource) {
  for (auto all : node_state(node, false).child("transient_attributes").children("instance_attributes"))
    for (auto pair = all.child("nvpair"); pair;) {
      const auto next = pair.next_sibling("nvpair");
      const auto name = xml::attribute_or(pair, "name");
      for (const std::string_view kind : {"fail-count-", "last-failure-"}) {
        if (!name.starts_with(kind)) continue;
        const auto owner = name.substr(kind.size(), name.find('#') - kind.size());
        if (owner == resource || is_numbered(owner, resource)) {
          all.remove_child(pair);
          break;
        }
      }
      pair = next;
    }
}

void StatusWriter::delete_failed_operations(std::string_view node, std::string_view resource) {
  auto from = find_history(node_state(node, false), resource);
  for (auto entry = from.child("lrm_rsc_op"); entry;) {
    const auto next = entry.next_sibling("lrm_rsc_op");
    const auto rc = xml::attribute_or(entry, "rc-code");
    // These codes report a state (running, not running, promoted), not an error. For example, a probe may find a
    // resource running where it was not expected.
    const bool is_state_code = rc == "0" || rc == "7" || rc == "8";
    if (xml::attribute_or(entry, "id").ends_with("_last_failure_0") || (is_failure(entry) && !is_state_code))
      from.remove_child(entry);
    entry = next;
  }
  if (from && !from.first_child()) from.parent().remove_child(from);
}

void StatusWriter::set_down(std::string_view node) {
  auto state = node_state(node);
  state.remove_children();
  set(state, "in_ccm", "false");
  set(state, "crmd", "offline");
  set(state, "join", "down");
  set(state, "expected", "down");
}

void StatusWriter::delete_node_history(std::string_view node) { node_state(node).remove_children(); }

}  // namespace relevo::explain
