// Validates updates of existing resources and turns them into CIB operations.
#include "cli/verbs/update.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "cli/verbs/draft.hpp"
#include "cli/verbs/lookup.hpp"
#include "cli/verbs/parameters.hpp"
#include "cli/verbs/unsupported.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::verbs {
namespace {

/// Writes each operation at the position of the one that it replaces. That is the operation with the same action and
/// interval, or else the first with the same action. An operation that replaces none is appended.
void replace_operations(const Draft& draft, pugi::xml_node primitive, const OperationSpecs& operations) {
  auto list = primitive.child("operations");
  const auto children = list.children("op");
  std::vector<pugi::xml_node> old(children.begin(), children.end());
  for (const auto& operation : operations) {
    auto found = std::find_if(old.begin(), old.end(), [&](const auto& op) { return is_same(op, operation); });
    if (found == old.end())
      found = std::find_if(old.begin(), old.end(),
                           [&](const auto& op) { return xml::attribute_or(op, "name") == operation.action; });
    pugi::xml_node next;
    if (found != old.end()) {
      next = found->next_sibling();
      list.remove_child(*found);
      old.erase(found);
    }
    write_operation(draft, primitive, operation, false);
    if (next) list.insert_move_before(list.last_child(), next);
  }
}

/// Adds a forceable error if the update removes a required parameter.
void check_taken_away(const Asked& asked, const AgentFacts& facts, const Pairs& parameters, Change& change) {
  for (const auto& parameter : facts.parameters)
    for (const auto& [name, value] : parameters)
      if (parameter.required && name == parameter.name && value.empty())
        change.object(asked, fmt::format("required resource option '{}' is missing", name), name);
}

/// Returns false if the primitive already has this `ip`. The network probe would then find the resource's own address.
bool is_new_address(const pugi::xml_node& primitive, const Pairs& parameters) {
  for (const auto& set : primitive.children("instance_attributes"))
    for (const auto& pair : set.children("nvpair"))
      if (xml::attribute_or(pair, "name") == "ip" && xml::attribute_or(pair, "value") == value_or(parameters, "ip"))
        return false;
  return true;
}

}  // namespace

Change update(const Asked& asked, const std::string& id, const Update& wanted, const AskAgent& ask,
              const LookAround& look) {
  const auto found = find_resource(asked.document, id);
  const std::string_view kind = found ? found->name() : "";
  if (kind == "clone" || kind == "master") {
    auto meta = wanted.parameters;
    meta.insert(meta.end(), wanted.meta.begin(), wanted.meta.end());
    auto change = update_meta(asked, id, meta);
    if (!wanted.operations.empty())
      change.refuse(fmt::format("{} is a clone: operations belong to the resource in it", id));
    return change;
  }
  Change change;
  if (kind != "primitive") {
    change.refuse(fmt::format("Unable to find resource: {}{}", id,
                              found ? fmt::format("\nHint: it is a {}: use 'pcs resource meta {}'", kind, id) : ""));
    return change;
  }
  const auto agent = agent_of(*found);
  const auto facts = ask(agent);
  auto operations = wanted.operations;
  check_operations(asked, facts ? &*facts : nullptr, operations, change, *found);
  if (facts) check_parameters(asked, id, agent, *facts, wanted.parameters, false, change);
  check_parameters_are_supported(asked, agent, wanted.parameters, change);
  if (facts) check_taken_away(asked, *facts, wanted.parameters, change);
  if (is_new_address(*found, wanted.parameters)) check_address(asked, id, agent, wanted.parameters, look, change);
  if (!facts && !wanted.parameters.empty()) change.object(asked, facts.error().message);
  Draft draft(asked.document);
  auto primitive = *find_resource(draft.document(), id);
  update_block(draft, primitive, "instance_attributes", wanted.parameters);
  doubt_meta(wanted.meta, change);
  update_block(draft, primitive, "meta_attributes", wanted.meta);
  replace_operations(draft, primitive, operations);
  change.add(draft.operations());
  return change;
}

Change update_meta(const Asked& asked, const std::string& id, const Pairs& meta) {
  Change change;
  if (const auto found = find_resource(asked.document, id); !found) {
    change.refuse(found.error().message);
    return change;
  }
  Draft draft(asked.document);
  doubt_meta(meta, change);
  update_block(draft, *find_resource(draft.document(), id), "meta_attributes", meta);
  change.add(draft.operations());
  return change;
}

Change update_utilization(const Asked& asked, const std::string& id, const Pairs& values) {
  Change change;
  const auto found = find_resource(asked.document, id);
  if (!found || std::string_view(found->name()) != "primitive")
    change.refuse(fmt::format("Unable to find a resource: {}", id));
  for (const auto& [name, value] : values)
    if (!value.empty() && !parse_int(value))
      change.refuse(fmt::format("Value of utilization attribute must be integer: '{}={}'", name, value));
  if (!change.refusals.empty()) return change;
  Draft draft(asked.document);
  update_block(draft, *find_resource(draft.document(), id), "utilization", values);
  change.add(draft.operations());
  return change;
}

}  // namespace relevo::cli::verbs
