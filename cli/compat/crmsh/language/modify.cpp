// Finds the attribute, member or operation that a command names, and changes it in the draft.
#include "cli/compat/crmsh/language/modify.hpp"

#include <algorithm>
#include <chrono>

#include "cli/compat/crmsh/language/compare.hpp"
#include "cli/compat/crmsh/language/ids.hpp"
#include "cli/compat/crmsh/language/load.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Returns the operations with this action and interval. An empty string matches all.
Elements matching_operations(Element resource, const std::string& action, const std::string& interval) {
  auto operations = children_of(resource.child("operations"), "op");
  std::erase_if(operations, [&](Element op) {
    return (!action.empty() && attr(op, "name") != action) ||
           (!interval.empty() && parse_duration(attr(op, "interval")) != parse_duration(interval));
  });
  return operations;
}

/// Adds the operations with the interval 0 that the resource does not have yet.
Status add_missing_operations(edit::Draft& draft, Element resource, const Words& actions) {
  if (resource.child("operations").attribute("id-ref"))
    return fail(ErrorKind::invalid, msg::crm::operations_with_reference());
  for (const auto& action : actions) {
    if (!matching_operations(resource, action, "0").empty()) continue;
    // The operation starts outside the list, because its ID derives from that of the resource.
    const auto op = resource.append_child("op");
    xml::set_attribute(op, "name", action);
    xml::set_attribute(op, "interval", "0");
    // It overrides the operation of a template, so it needs the same options.
    const auto base = xml::child(draft.section("resources"), "template", attr(resource, "template"));
    for (const auto inherited : matching_operations(base, action, "0"))
      for (const auto& option : inherited.attributes())
        if (option != inherited.attribute("id")) xml::set_attribute(op, option.name(), option.value());
    IdGenerator(draft.document()).assign(resource);
    (resource.child("operations") ? resource.child("operations") : resource.append_child("operations")).append_move(op);
  }
  return {};
}

/// Returns the nvpairs with this name in the sets of an object. If there are none, also searches its parts.
Elements nvpairs_named(Element object, const std::string& name) {
  Elements own, nested;
  for (const auto pair : descendants_of(object, "nvpair"))
    if (attr(pair, "name") == name && !pair.attribute("id-ref"))
      (pair.parent().parent() == object ? own : nested).push_back(pair);
  return own.empty() ? nested : own;
}

Status add_group_member(Element group, Element member, const Words& position) {
  if (auto allowed = check_new_member(group, member); !allowed) return allowed;
  const auto neighbor = position.empty() ? members_of(group).back() : xml::child(group, "primitive", position[1]);
  if (!neighbor) return fail(ErrorKind::not_found, msg::crm::not_a_member(position[1], name_of(group)));
  if (!position.empty() && position[0] == "before")
    group.insert_move_before(member, neighbor);
  else
    group.insert_move_after(member, neighbor);
  return {};
}

Result<Elements> traced_operations(Element resource, const TraceRequest& request) {
  auto operations = matching_operations(resource, request.action, request.interval);
  if (operations.empty() && !request.action.empty())
    return fail(ErrorKind::not_found,
                msg::crm::operation_missing(request.resource, trim(request.action + " " + request.interval)));
  return operations;
}

/// Removes the trace settings of an operation. Returns whether it had any.
bool remove_trace_settings(Element op, const IdSet& needed_ids) {
  bool removed = false;
  for (const auto pair : descendants_of(op, "nvpair")) {
    if (!is_one_of(attr(pair, "name"), {"trace_ra", "trace_dir"})) continue;
    const auto set = pair.parent();
    erase_element(pair);
    if (is_unused_set(set, needed_ids)) erase_element(set);
    removed = true;
  }
  return removed;
}

}  // namespace

Status set_by_path(edit::Draft& draft, const std::string& path, const std::string& value) {
  // Both the ID and the name may contain dots.
  for (auto dot = path.find('.'); dot != std::string::npos; dot = path.find('.', dot + 1)) {
    const auto object = find_object(draft.document(), path.substr(0, dot));
    if (!object) continue;
    const auto parts = split(path.substr(dot + 1), '.');
    auto targets = nvpairs_named(*object, path.substr(dot + 1));
    if (targets.empty() && (parts.size() == 2 || parts.size() == 3) && !has_word(parts, ""))
      targets = matching_operations(*object, parts[0], parts.size() == 3 ? parts[1] : "");
    if (targets.empty()) continue;
    if (targets.size() > 1) return fail(ErrorKind::invalid, msg::crm::path_ambiguous(path));
    xml::set_attribute(targets[0], has_tag(targets[0], {"op"}) ? parts.back() : "value", value);
    return {};
  }
  return fail(ErrorKind::not_found, msg::crm::path_missing(path));
}

Status modify_group(edit::Draft& draft, const Words& words) {
  const bool has_position = words.size() == 5 && words[1] == "add" && is_one_of(words[3], {"after", "before"});
  if (!has_position && (words.size() != 3 || !is_one_of(words[1], {"add", "remove"})))
    return fail(ErrorKind::invalid,
                msg::crm::usage("configure modgroup GROUP add ID [after|before ID] | GROUP remove ID"));
  const auto group = xml::find(draft.section("resources"), "group", words[0]);
  if (!group) return fail(ErrorKind::not_found, msg::crm::not_a_group(words[0]));
  const auto member = find_primitive(draft.document(), words[2]);
  if (!member) return pass(member.error());
  if (words[1] == "add") return add_group_member(group, *member, words_from(words, 3));
  if (member->parent() != group) return fail(ErrorKind::not_found, msg::crm::not_a_member(words[2], words[0]));
  if (members_of(group).size() == 1) return fail(ErrorKind::invalid, msg::crm::last_member(words[2], words[0]));
  draft.section("resources").append_move(*member);
  return {};
}

Result<Element> find_primitive(const cib::Document& document, const std::string& id) {
  if (const auto primitive = xml::find(document.section("resources"), "primitive", id)) return primitive;
  return fail(ErrorKind::invalid, msg::crm::not_a_primitive(id));
}

Status set_default_timeouts(edit::Draft& draft, Element primitive, const edit::AgentMetadata& metadata) {
  if (auto added = add_missing_operations(draft, primitive, {"start", "stop"}); !added) return added;
  for (const auto& action : metadata.actions)
    for (const auto op : matching_operations(primitive, action.name, ""))
      if (!action.timeout.empty() && (action.role.empty() || action.role == attr(op, "role")))
        xml::set_attribute(op, "timeout", action.timeout);
  return {};
}

Status start_tracing(edit::Draft& draft, const TraceRequest& request) {
  const auto resource = find_primitive(draft.document(), request.resource);
  if (!resource) return pass(resource.error());
  Words needed;
  if (request.action.empty())
    needed = {"start", "stop"};
  else if (request.action != "monitor" || parse_duration(request.interval) == std::chrono::milliseconds(0))
    needed = {request.action};
  if (auto added = add_missing_operations(draft, *resource, needed); !added) return added;
  const auto operations = traced_operations(*resource, request);
  if (!operations) return pass(operations.error());
  for (auto op : *operations) {
    auto set = op.child("instance_attributes");
    if (!set || set.attribute("id-ref") || set.child("rule")) set = op.prepend_child("instance_attributes");
    set_nvpair(set, "trace_ra", "1");
    if (!request.directory.empty()) set_nvpair(set, "trace_dir", request.directory);
  }
  IdGenerator(draft.document()).assign(*resource);
  return {};
}

Status stop_tracing(edit::Draft& draft, const TraceRequest& request) {
  const auto resource = find_primitive(draft.document(), request.resource);
  if (!resource) return pass(resource.error());
  const auto operations = traced_operations(*resource, request);
  if (!operations) return pass(operations.error());
  const auto needed_ids = referenced_ids(draft.document());
  for (const auto op : *operations) {
    const bool has_options = std::any_of(op.attributes_begin(), op.attributes_end(), [](const auto& option) {
      return !is_one_of(option.name(), {"id", "name", "interval"});
    });
    if (remove_trace_settings(op, needed_ids) && !has_options && !op.first_child() && attr(op, "interval") == "0")
      erase_element(op);
  }
  if (is_unused_set(resource->child("operations"), needed_ids)) erase_element(resource->child("operations"));
  return {};
}

}  // namespace relevo::cli::crmsh
