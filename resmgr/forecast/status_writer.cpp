// Writes simulated results into the status section. The entries have the format that Pacemaker's tools write and read.
#include "resmgr/forecast/status_writer.hpp"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/history/transition_key.hpp"
#include "resmgr/model/feature_set.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::forecast {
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

std::int64_t last_call(op_history::ResourceEntries history) {
  std::int64_t last = 0;
  for (const auto entry : history.entries()) last = std::max(last, entry.call_id().value_or(0));
  return last;
}

/// Each recurring operation and each migration step has its own entry. All other operations share `RESOURCE_last_0`.
std::string entry_id(const OperationResult& result) {
  if (result.interval.count() > 0) return op_history::operation_key(result.resource, result.operation, result.interval);
  if (result.operation.starts_with("migrate_"))
    return op_history::operation_key(result.resource, result.operation, std::chrono::milliseconds(0));
  return op_history::last_id(result.resource);
}

void fill(op_history::Entry entry, const OperationResult& result, std::int64_t call, WallTime now) {
  const auto key = op_history::unplanned_transition_key(call, result.expected, placeholder_uuid);
  op_history::EntryValues values;
  values.resource = result.resource;
  values.task = result.operation;
  values.interval = result.interval;
  values.origin = "crm_simulate";
  values.feature_set = model::feature_set;
  values.transition_key = key;
  values.exit_reason = result.reason;
  values.call_id = call;
  values.rc = result.rc;
  values.status = model::OpStatus::done;
  values.changed_at = now;
  if (!result.migrate_source.empty()) {
    values.migrate_source = result.migrate_source;
    values.migrate_target = result.migrate_target;
  }
  if (!result.digest.empty()) values.digest = result.digest;
  entry.write(values);
}

op_history::Entry entry_of(op_history::ResourceEntries history, const std::string& id) {
  const auto found = history.find(id);
  return found ? found : history.append(id);
}

/// Removes the entries of recurring operations, which end when the resource stops. Failures are kept.
void drop_recurring(op_history::ResourceEntries history) {
  history.remove_if([](op_history::Entry entry) { return entry.is_recurring() && !entry.is_unexpected_result(); });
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

StatusWriter::HistoryIndex& StatusWriter::index_of(const pugi::xml_node& state) {
  const auto [found, is_new] = indexes_.try_emplace(state);
  if (is_new)
    for (const auto one : op_history::NodeHistory(state).resources())
      found->second[model::primitive_id_string(one.id())].push_back(one);
  return found->second;
}

/// Older clusters numbered the histories of an anonymous clone. Among several, this prefers one that is active.
op_history::ResourceEntries StatusWriter::find_history(const pugi::xml_node& state, std::string_view resource) {
  using op_history::newest_entry_shows_active;
  const auto& index = index_of(state);
  const auto candidates = index.find(model::primitive_id(resource));
  if (candidates == index.end()) return {};
  const auto exact = std::ranges::find(candidates->second, resource, &op_history::ResourceEntries::id);
  auto found = exact == candidates->second.end() ? op_history::ResourceEntries() : *exact;
  if (model::has_instance_number(resource)) return found;
  for (const auto one : candidates->second)
    if (one.id() != resource && (!found || (!newest_entry_shows_active(found) && newest_entry_shows_active(one))))
      found = one;
  return found;
}

void StatusWriter::remove_history(const pugi::xml_node& state, op_history::ResourceEntries history) {
  if (!history) return;
  std::erase_if(index_of(state)[model::primitive_id_string(history.id())],
                [&](op_history::ResourceEntries one) { return one.element() == history.element(); });
  op_history::NodeHistory(state).remove(history);
}

op_history::ResourceEntries StatusWriter::history(std::string_view node, const OperationResult& result) {
  auto state = node_state(node);
  if (const auto found = find_history(state, result.resource)) return found;
  op_history::NodeHistory all(state);
  all.create();
  // The `lrm` element of an input file may have no ID, or one that differs from the ID of the node.
  set(all.resource_list().parent(), "id", xml::attribute_or(state, "id"));
  const auto created = all.append(result.resource);
  index_of(state)[model::primitive_id_string(result.resource)].push_back(created);
  set(created.element(), "class", result.standard);
  if (!result.provider.empty()) set(created.element(), "provider", result.provider);
  set(created.element(), "type", result.type);
  return created;
}

void StatusWriter::write(std::string_view node, const OperationResult& result) {
  auto into = history(node, result);
  const auto call = std::min(last_call(into), std::numeric_limits<std::int64_t>::max() - 1) + 1;
  if (result.operation == "stop" && result.rc == model::ocf_ok) drop_recurring(into);
  const bool failed = result.rc != result.expected;
  if (!failed || result.interval.count() == 0) fill(entry_of(into, entry_id(result)), result, call, now_);
  if (failed && !result.operation.starts_with("migrate_"))
    fill(entry_of(into, op_history::last_failure_id(result.resource)), result, call, now_);
}

void StatusWriter::cancel(std::string_view node, std::string_view resource, std::string_view operation,
                          std::chrono::milliseconds interval) {
  find_history(node_state(node), resource).remove_if([&](op_history::Entry entry) {
    return entry.is_operation(operation, interval) && !entry.is_unexpected_result();
  });
}

void StatusWriter::delete_history(std::string_view node, std::string_view resource) {
  const auto state = node_state(node, false);
  remove_history(state, find_history(state, resource));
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

void StatusWriter::remove_transient(std::string_view node, const std::string& name) {
  for (auto all : node_state(node, false).child("transient_attributes").children("instance_attributes"))
    all.remove_child(all.find_child_by_attribute("name", name.c_str()));
}

void StatusWriter::count_failure(std::string_view node, std::string_view resource, std::string_view operation,
                                 int increase) {
  const auto name = fmt::format("fail-count-{}#{}", resource, operation);
  const auto before = transient(node, name);
  const auto count = std::min<std::int64_t>(parse_int(before).value_or(0), 1'000'000) + increase;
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
        if (owner == resource || model::primitive_id(owner) == resource) {
          all.remove_child(pair);
          break;
        }
      }
      pair = next;
    }
}

void StatusWriter::delete_failed_operations(std::string_view node, std::string_view resource) {
  const auto state = node_state(node, false);
  auto from = find_history(state, resource);
  from.remove_if([](op_history::Entry entry) {
    // These codes report a state, not an error. For example, a probe may find a resource running where it was not
    // expected.
    const bool is_state_code =
        entry.has_rc(model::ocf_ok) || entry.has_rc(model::ocf_not_running) || entry.has_rc(model::ocf_promoted);
    return entry.is_last_failure() || (entry.is_unexpected_result() && !is_state_code);
  });
  if (!from.element().first_child()) remove_history(state, from);
}

void StatusWriter::lock(std::string_view node, std::string_view resource) {
  if (const auto history = find_history(node_state(node), resource))
    set(history.element(), "shutdown-lock", std::to_string(now_.seconds));
}

bool StatusWriter::unlock(std::string_view node) {
  bool had_lock = false;
  for (const auto history : op_history::NodeHistory(node_state(node)).resources())
    had_lock = history.element().remove_attribute("shutdown-lock") || had_lock;
  return had_lock;
}

void StatusWriter::set_stopped(std::string_view node) {
  auto state = node_state(node);
  state.remove_child("transient_attributes");
  set(state, "in_ccm", "false");
  set(state, "crmd", "offline");
  set(state, "join", "down");
  set(state, "expected", "down");
}

void StatusWriter::set_down(std::string_view node) {
  set_stopped(node);
  delete_node_history(node);
}

void StatusWriter::delete_node_history(std::string_view node) {
  auto state = node_state(node);
  indexes_.erase(state);
  state.remove_children();
}

}  // namespace relevo::forecast
