// Validates operations, merges them with the agent's suggestions, and adds or removes op elements.
#include "resmgr/edit/operations.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/model.hpp"
#include "common/message/codes/resource_edit.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_settings.hpp"
#include "resmgr/model/cluster_options.hpp"

namespace relevo::edit {
namespace {

using Words = std::vector<std::string>;

const Words& operation_options() {
  static const Words names{
      "OCF_CHECK_LEVEL", "description",    "enabled", "id",          "interval", "interval-origin", "name",
      "on-fail",         "record-pending", "role",    "start-delay", "timeout"};
  return names;
}

const std::map<std::string, Words>& operation_choices() {
  static const std::map<std::string, Words> choices{
      {"on-fail", {"block", "demote", "fence", "ignore", "restart", "restart-container", "standby", "stop"}},
      {"enabled", {"0", "1", "false", "true"}},
      {"record-pending", {"0", "1", "false", "true"}},
      {"role", {"Master", "Promoted", "Slave", "Started", "Stopped", "Unpromoted"}}};
  return choices;
}

bool is_listed(const Words& words, const std::string& word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// Returns the interval in milliseconds, so that `60s` and `1m` compare equal. Returns invalid text unchanged.
std::string normalized_interval(const std::string& text) {
  const auto time = parse_duration(text);
  return time ? std::to_string(time->count()) : text;
}

/// Replaces the legacy role names Master and Slave, and reports the deprecation.
void replace_legacy_role(std::string& role, EditResult& change) {
  const auto* replacement = role == "Master" ? "Promoted" : role == "Slave" ? "Unpromoted" : nullptr;
  if (replacement == nullptr) return;
  change.info.push_back(msg::edit::deprecated_role(role, replacement));
  role = replacement;
}

void check_options(OperationSpec& operation, EditResult& change) {
  Words unknown;
  for (auto& [name, value] : operation.options) {
    if (!is_listed(operation_options(), name)) {
      unknown.push_back(name);
      continue;
    }
    if (name == "name" && value != operation.action)
      change.add_error(msg::resource_edit::operation_name_conflict(operation.action, value));
    if (name == "id" && !invalid_name_message({}, value).empty()) change.add_error(msg::edit::invalid_id(value));
    const bool is_time = name == "interval" || name == "timeout" || name == "start-delay";
    if (is_time && !parse_duration(value)) change.warnings.push_back(invalid_duration_message(name, value));
    if (auto warning = model::operation_warning(operation.action, name, value); !warning.empty())
      change.warnings.push_back(std::move(warning));
    const auto choices = operation_choices().find(name);
    if (choices != operation_choices().end() && !is_listed(choices->second, value))
      change.add_error(msg::model::invalid_choice(value, name, join(choices->second, "', '")), name);
    else if (name == "role")
      replace_legacy_role(value, change);
  }
  for (const auto& name : unknown)
    change.add_error(msg::edit::unknown_operation_option(name, suggestion_suffix(name, operation_options()),
                                                         join(operation_options(), "', '")));
  if (!value_or(operation.options, "interval-origin").empty() && !value_or(operation.options, "start-delay").empty())
    change.add_error(msg::edit::interval_origin_with_start_delay());
}

std::string interval_of(const OperationSpec& operation) {
  return value_or(operation.options, "interval", operation.action == "monitor" ? "60s" : "0s");
}

/// Adds an error for operations with the same action and interval. The cluster could not tell them apart.
void check_intervals(const OperationSpecs& operations, EditResult& change) {
  std::map<std::pair<std::string, std::string>, Words> seen;
  for (const auto& operation : operations) {
    const auto interval = interval_of(operation);
    seen[{operation.action, normalized_interval(interval)}].push_back(interval);
  }
  for (const auto& [key, intervals] : seen)
    if (intervals.size() > 1) change.add_error(msg::edit::duplicate_operations(key.first, join(intervals, ", ")));
}

/// Of several operations with the same action and interval, keeps only the last.
void keep_last(OperationSpecs& operations) {
  for (auto one = operations.begin(); one != operations.end();) {
    const bool has_later_duplicate = std::any_of(one + 1, operations.end(), [&](const auto& other) {
      return other.action == one->action &&
             normalized_interval(interval_of(other)) == normalized_interval(interval_of(*one));
    });
    one = has_later_duplicate ? operations.erase(one) : one + 1;
  }
}

/// Converts an action from the agent's metadata to an operation. Only monitor recurs. The interval is the first option.
OperationSpec suggested_operation(const AgentAction& action) {
  const bool recurs = action.name == "monitor";
  Pairs options{{"interval", !recurs ? "0s" : action.interval.empty() ? "60s" : action.interval}};
  if (!action.timeout.empty()) options.emplace_back("timeout", action.timeout);
  if (!action.role.empty()) options.emplace_back("role", action.role);
  if (!action.start_delay.empty()) options.emplace_back("start-delay", action.start_delay);
  if (!action.depth.empty() && action.depth != "0") options.emplace_back("OCF_CHECK_LEVEL", action.depth);
  return {action.name, std::move(options)};
}

/// Increases the interval of a suggested monitor in steps of 1 s until it is not in `taken`, and then adds it there.
/// Some agents suggest monitors of several depths with the same interval.
void make_unique(OperationSpec& operation, std::set<std::string>& taken, EditResult& change) {
  auto& interval = operation.options.front().second;
  const auto wanted = interval;
  auto time = parse_duration(interval);
  while (time && taken.contains(normalized_interval(interval))) {
    *time += std::chrono::seconds(1);
    interval = std::to_string(time->count() / 1000);
  }
  taken.insert(normalized_interval(interval));
  if (interval != wanted) change.warnings.push_back(msg::edit::monitor_interval_changed(wanted, interval));
}

pugi::xml_node find_op_by_id(const pugi::xml_node& operations, const std::string& id) {
  for (const auto& op : operations.children("op"))
    if (xml::attribute_or(op, "id") == id) return op;
  return {};
}

EditResult removal_of(const pugi::xml_node& op) {
  EditResult change;
  change.operations.push_back(
      {cib::Verb::remove, "resources", fmt::format("<op id=\"{}\"/>", xml::escape(xml::attribute_or(op, "id")))});
  return change;
}

/// Formats an operation as `monitor interval=10s timeout=20s (ID)`.
std::string describe(const pugi::xml_node& op) {
  std::string text(xml::attribute_or(op, "name"));
  for (const auto& attribute : op.attributes())
    if (const std::string_view name = attribute.name(); name != "name" && name != "id")
      text += fmt::format(" {}={}", name, attribute.value());
  return text + fmt::format(" ({})", xml::attribute_or(op, "id"));
}

/// Returns whether the operation has exactly these options. `id` and the instance attributes may be omitted.
bool has_exact_options(const pugi::xml_node& op, const Pairs& options) {
  std::size_t found = 0;
  for (const auto& attribute : op.attributes()) {
    const std::string_view name = attribute.name();
    if (name == "name" || (name == "id" && value_or(options, "id").empty())) continue;
    if (value_or(options, name) != attribute.value()) return false;
    ++found;
  }
  for (const auto& pair : op.child("instance_attributes").children("nvpair")) {
    if (value_or(options, xml::attribute_or(pair, "name")) == xml::attribute_or(pair, "value")) ++found;
  }
  return found == options.size();
}

bool has_action_and_role(const pugi::xml_node& op, const OperationSpec& operation) {
  return xml::attribute_or(op, "name") == operation.action &&
         canonical_role(xml::attribute_or(op, "role", "Started")) ==
             canonical_role(value_or(operation.options, "role", "Started"));
}

/// Returns whether both have the same action, role and check level, so that one of them is normally enough.
bool has_same_purpose(const pugi::xml_node& op, const OperationSpec& operation) {
  return has_action_and_role(op, operation) &&
         value_or(configured_pairs(op, "instance_attributes"), "OCF_CHECK_LEVEL") ==
             value_or(operation.options, "OCF_CHECK_LEVEL");
}

UserMessage interval_conflict(const pugi::xml_node& op, const OperationSpec& operation) {
  const auto resource = xml::attribute_or(op.parent().parent(), "id");
  return msg::edit::conflicting_operation(
      msg::edit::operation_interval_exists(operation.action, interval_of(operation), resource), describe(op));
}

std::string new_operation_id(const Draft& draft, const pugi::xml_node& primitive, const OperationSpec& operation) {
  const auto resource = xml::attribute_or(primitive, "id");
  return new_id(draft, fmt::format("{}-{}-interval-{}", resource, operation.action, interval_of(operation)));
}

/// In `pcs resource op add`, the option `name` overrides the action. The generated ID still has the original action.
void apply_name_option(const Draft& draft, const pugi::xml_node& primitive, OperationSpec& operation,
                       EditResult& change) {
  const auto name = value_or(operation.options, "name");
  if (name.empty() || name == operation.action) return;
  change.warnings.push_back(msg::resource_edit::operation_name_overrides(operation.action, name));
  if (value_or(operation.options, "id").empty())
    operation.options.emplace_back("id", new_operation_id(draft, primitive, operation));
  operation.action = name;
}

Result<pugi::xml_node> find_primitive(const cib::Document& document, const std::string& id) {
  auto found = find_resource(document, id);
  if (!found) return found;
  if (std::string_view(found->name()) == "primitive") return found;
  return fail(ErrorKind::invalid, msg::edit::operations_need_primitive(id, found->name()));
}

}  // namespace

void normalize_options(OperationSpec& operation) {
  std::erase_if(operation.options, [](const auto& option) {
    return option.second.empty() && is_listed(operation_options(), option.first);
  });
  for (auto& [name, value] : operation.options)
    if (const auto choices = operation_choices().find(name); choices != operation_choices().end())
      for (const auto& choice : choices->second)
        if (equals_ignoring_case(choice, value)) value = choice;
}

void check_operations(const EditContext& context, const AgentMetadata* agent, OperationSpecs& operations,
                      EditResult& change, const pugi::xml_node& updated) {
  Words known;
  if (agent != nullptr)
    for (const auto& action : agent->actions)
      if (!is_listed(known, action.name)) known.push_back(action.name);
  std::sort(known.begin(), known.end());
  // In an update, an unknown action is only a warning. Existing operations may have been written for another agent.
  const auto report = [&](const UserMessage& what) {
    updated ? change.warnings.push_back(what) : change.add_forceable_error(context, what);
  };
  for (auto& operation : operations) {
    if (!known.empty() && !is_listed(known, operation.action))
      report(msg::edit::invalid_operation_name(operation.action, join(known, "', '")));
    check_options(operation, change);
    const auto id = value_or(operation.options, "id");
    const bool is_own = xml::attribute_or(find_op_by_id(updated.child("operations"), id), "name") == operation.action;
    if (!id.empty() && !is_own && id_exists(context.document, id)) change.add_error(msg::edit::id_exists(id));
  }
  if (updated)
    keep_last(operations);
  else
    check_intervals(operations, change);
}

OperationSpecs with_defaults(OperationSpecs operations, const AgentMetadata* agent, bool only_monitors,
                             EditResult& change) {
  static const std::set<std::string> excluded{"meta-data", "validate-all", "status"};
  const auto is_specified = [given = operations](const std::string& action) {
    return std::any_of(given.begin(), given.end(), [&](const auto& operation) { return operation.action == action; });
  };
  std::set<std::string> intervals;
  for (const auto& action : agent == nullptr ? std::vector<AgentAction>{} : agent->actions) {
    if (excluded.contains(action.name) || is_specified(action.name)) continue;
    if (only_monitors && action.name != "monitor") continue;
    auto operation = suggested_operation(action);
    if (action.name == "monitor") make_unique(operation, intervals, change);
    operations.push_back(std::move(operation));
  }
  if (!is_specified("monitor") && intervals.empty()) operations.push_back({"monitor", {{"interval", "60s"}}});
  std::stable_sort(operations.begin(), operations.end(),
                   [](const auto& a, const auto& b) { return a.action < b.action; });
  return operations;
}

bool is_same_operation(const pugi::xml_node& op, const OperationSpec& operation) {
  return xml::attribute_or(op, "name") == operation.action &&
         normalized_interval(std::string(xml::attribute_or(op, "interval"))) ==
             normalized_interval(interval_of(operation));
}

void write_operation(const Draft& draft, pugi::xml_node primitive, const OperationSpec& operation, bool is_new) {
  auto list = primitive.child("operations");
  if (!list) list = primitive.append_child("operations");
  const auto interval = interval_of(operation);
  auto id = value_or(operation.options, "id");
  if (id.empty()) id = new_operation_id(draft, primitive, operation);
  auto op = list.append_child("op");
  xml::set_attribute(op, "name", operation.action);
  xml::set_attribute(op, "interval", interval);
  for (const auto& [name, value] : operation.options)
    if (name != "OCF_CHECK_LEVEL" && name != "name" && name != "id")
      xml::set_attribute(op, name, name == "role" ? role_for_schema(draft.document(), value) : value);
  xml::set_attribute(op, "id", id);
  const auto level = value_or(operation.options, "OCF_CHECK_LEVEL");
  if (level.empty()) return;
  add_block(draft, op, "instance_attributes", {{"OCF_CHECK_LEVEL", level}});
  if (is_new) return;
  auto block = op.child("instance_attributes");
  xml::set_attribute(block, "id", cib::edit::free_id(draft.document(), "params-" + id));
  xml::set_attribute(block.child("nvpair"), "id",
                     cib::edit::free_id(draft.document(), fmt::format("{}-OCF_CHECK_LEVEL-{}", id, level)));
}

void replace_operations(const Draft& draft, pugi::xml_node primitive, const OperationSpecs& operations,
                        EditResult& change) {
  auto list = primitive.child("operations");
  const auto children = list.children("op");
  std::vector<pugi::xml_node> old(children.begin(), children.end());
  for (const auto& operation : operations) {
    // Several clauses for one action replace the operations of that action, whatever their roles are.
    const bool is_one_of_several = std::ranges::count(operations, operation.action, &OperationSpec::action) > 1;
    auto found = std::ranges::find_if(old, [&](const auto& op) {
      return is_same_operation(op, operation) && (is_one_of_several || has_same_purpose(op, operation));
    });
    if (found == old.end())
      found = std::ranges::find_if(old, [&](const auto& op) { return has_action_and_role(op, operation); });
    if (found == old.end() && is_one_of_several && value_or(operation.options, "role").empty())
      found =
          std::ranges::find_if(old, [&](const auto& op) { return xml::attribute_or(op, "name") == operation.action; });
    pugi::xml_node next;
    if (found != old.end()) {
      next = found->next_sibling();
      list.remove_child(*found);
      old.erase(found);
    }
    write_operation(draft, primitive, operation, false);
    if (next) list.insert_move_before(list.last_child(), next);
  }
  for (const auto& operation : operations)
    for (const auto& op : old) {
      const auto id = value_or(operation.options, "id");
      if (!id.empty() && xml::attribute_or(op, "id") == id) change.add_error(msg::edit::id_exists(id));
      if (is_same_operation(op, operation)) change.add_error(interval_conflict(op, operation));
    }
}

EditResult add_operation(const EditContext& context, const std::string& resource, OperationSpec operation,
                         const MetadataLoader& load_metadata) {
  EditResult change;
  const auto found = find_primitive(context.document, resource);
  if (!found) {
    change.add_error(found.error().reason);
    return change;
  }
  const auto agent = load_metadata(agent_of(*found));
  Draft draft(context.document);
  apply_name_option(draft, *found, operation, change);
  OperationSpecs one{std::move(operation)};
  check_operations(context, nullptr, one, change);
  if (agent && !agent->has_action(one.front().action))
    change.warnings.push_back(msg::edit::agent_action_missing(one.front().action));
  for (const auto& op : found->child("operations").children("op"))
    if (is_same_operation(op, one.front()))
      change.add_error(interval_conflict(op, one.front()));
    else if (has_same_purpose(op, one.front()) && !context.force)
      change.add_error(msg::edit::conflicting_operation(
          msg::edit::forceable(msg::edit::operation_exists(one.front().action, resource)), describe(op)));
  write_operation(draft, *find_resource(draft.document(), resource), one.front(), false);
  change.add(draft.operations());
  return change;
}

EditResult remove_operation(const EditContext& context, const std::string& resource, const OperationSpec& operation) {
  EditResult change;
  const auto found = find_primitive(context.document, resource);
  if (!found) {
    change.add_error(found.error().reason);
    return change;
  }
  std::vector<pugi::xml_node> matching;
  for (const auto& op : found->child("operations").children("op"))
    if (xml::attribute_or(op, "name") == operation.action &&
        (operation.options.empty() || has_exact_options(op, operation.options)))
      matching.push_back(op);
  for (const auto& op : matching) change.operations.push_back(removal_of(op).operations.front());
  if (!matching.empty()) return change;
  auto description = operation.action;
  for (const auto& [name, value] : operation.options) description += fmt::format(" {}={}", name, value);
  change.add_error(msg::edit::no_matching_operation(description));
  return change;
}

EditResult remove_operation(const EditContext& context, const std::string& operation_id) {
  for (const auto& id : resource_ids(context.document))
    if (const auto op = find_op_by_id(find_resource(context.document, id)->child("operations"), operation_id))
      return removal_of(op);
  EditResult change;
  change.add_error(msg::edit::operation_id_missing(operation_id));
  return change;
}

}  // namespace relevo::edit
