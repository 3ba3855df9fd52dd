// The rights that each kind of request needs. docs/internals/acls.md explains the steps for a change.
#include "resmgr/access/authorize.hpp"

#include <algorithm>
#include <vector>

#include "common/message/codes/acl.hpp"
#include "common/message/codes/cib_access.hpp"
#include "common/xml/parse.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/access/merge.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/cib/limits.hpp"
#include "resmgr/cib/patch.hpp"
#include "resmgr/model/instance_name.hpp"

namespace relevo::acls {
namespace {

using Operations = std::vector<cib::Operation>;

tl::unexpected<Error> affects_hidden(const Policy& policy, const pugi::xml_node& element) {
  return fail(ErrorKind::permission, msg::acl::affects_hidden(policy.user(), xml::path_of(element)));
}

/// Returns whether setting this node attribute fences or stops the node.
bool stops_node(std::string_view attribute) { return attribute == "terminate" || attribute == "shutdown"; }

/// Lists the node attributes that can fence or stop a node. A reference counts, because it can lead to such a name.
std::string node_stop_attributes(const cib::Document& document) {
  std::string text;
  for (const auto& found :
       document.root().select_nodes("configuration/nodes/node//* | status/node_state/transient_attributes//*"))
    if (stops_node(xml::attribute_or(found.node(), "name")) || found.node().attribute("id-ref"))
      text += xml::path_of(found.node()) + xml::print(found.node());
  return text;
}

/// Returns whether the operation addresses a hidden element by its ID. On the view, it would only find nothing.
bool names_hidden_element(const cib::Document& document, const cib::Document& view, const cib::Operation& operation) {
  if (operation.verb == cib::Verb::create || operation.allow_create) return false;
  const auto tree = xml::parse(operation.xml);
  const auto top = tree ? xml::first_element(**tree) : pugi::xml_node();
  const auto id = xml::attribute(top, "id");
  return id && !xml::find(view.root(), top.name(), id) && xml::find(document.root(), top.name(), id);
}

/// Reverts what cib::apply() has recorded in the root, so that only the user's edits remain.
void remove_change_record(const cib::Document& view, const cib::Applied& applied, bool may_write_root) {
  auto root = applied.document.root();
  for (const auto* name : {"num_updates", "cib-last-written", "update-origin", "update-client", "update-user"}) {
    root.remove_attribute(name);
    root.append_copy(view.root().attribute(name));
  }
  if (!applied.configuration_changed) return;
  // Each edit of a saved copy raises its epoch. Pushing that copy must not need write access to /cib.
  const bool keeps_epoch = !may_write_root && !xml::equal(view.configuration(), applied.document.configuration());
  root.attribute("epoch").set_value(keeps_epoch ? view.version().epoch : applied.document.version().epoch - 1);
}

/// Returns the whole CIB as it would be after the change.
Result<cib::Document> merged_result(const cib::Document& document, const Policy& policy, const cib::Change& change,
                                    bool may_write_root) {
  const auto view = view_of(document, policy);
  for (const auto& operation : change.operations)
    if (names_hidden_element(document, view, operation)) return affects_hidden(policy, view.root());
  const auto edited = cib::apply_within_limits(view, change);
  if (!edited) return pass(edited.error());
  remove_change_record(view, *edited, may_write_root);
  auto merged = document.clone();
  if (const auto conflict = merge_edits(merged.root(), view.root(), edited->document.root()))
    return affects_hidden(policy, conflict);
  return merged;
}

bool produces(const cib::Document& document, const Operations& operations, const cib::Document& wanted) {
  const auto applied = cib::apply_within_limits(document, {operations, "", "", "", {}});
  return applied && xml::equal(applied->document.configuration(), wanted.configuration()) &&
         xml::equal(applied->document.section("status"), wanted.section("status"));
}

/// Returns operations that turn the content of `document` into that of `wanted`, or nothing if `wanted` is invalid.
std::optional<Operations> content_operations(const cib::Document& document, const cib::Document& wanted) {
  pugi::xml_document patch;
  if (patch.load_string(cib::difference(document.root(), wanted.root(), /*versions=*/false).value_or("").c_str()))
    if (auto operations = cib::patch_operations(document, patch.first_child());
        operations && produces(document, *operations, wanted))
      return std::move(*operations);
  if (produces(document, {}, wanted)) return Operations{};
  // A patch cannot address one of several siblings that have no ID.
  Operations replacement{
      {cib::Verb::replace, "configuration", xml::print(wanted.configuration(), xml::Style::compact)}};
  if (produces(document, replacement, wanted)) return replacement;
  return std::nullopt;
}

void add_root_attributes(const cib::Document& document, const cib::Document& wanted, Operations& operations) {
  pugi::xml_document holder;
  auto changed = holder.append_child("cib");
  for (const auto& attribute : wanted.root().attributes())
    if (xml::attribute(document.root(), attribute.name()) != std::string_view(attribute.value()))
      changed.append_copy(attribute);
  if (changed.first_attribute()) operations.push_back({cib::Verb::modify, "cib", xml::print(changed)});
}

}  // namespace

Status check_read(const cib::Document& document, const Policy& policy) {
  for (const auto& [element, right] : policy.evaluate(document.root()))
    if (right != cib::acl::Access::deny) return {};
  return fail(ErrorKind::permission, msg::cib_access::read_denied(policy.user()));
}

Status check_read_all(const cib::Document& document, const Policy& policy) {
  if (policy.hides_nothing(document.root())) return {};
  return fail(ErrorKind::permission, msg::acl::needs_read_all(policy.user()));
}

Status check_write_cib(const cib::Document& document, const Policy& policy) {
  if (cib::acl::may_write(policy.evaluate(document.root()), document.root())) return {};
  return fail(ErrorKind::permission, msg::acl::needs_write_cib(policy.user()));
}

Status check_write_resource(const cib::Document& document, const Policy& policy, std::string_view resource) {
  const auto id = model::primitive_id(resource);
  // The whole section also stands for a resource that only the status has.
  auto top = document.section("resources");
  for (const auto& found : top.select_nodes("* | .//group | .//primitive"))
    if (xml::attribute_or(found.node(), "id") == id) top = found.node();
  const auto rights = policy.evaluate(document.root());
  const auto is_denied_member = [&](const pugi::xml_node& node) {
    return std::string_view(node.name()) == "primitive" && !cib::acl::may_write(rights, node);
  };
  if (cib::acl::may_write(rights, top) && !top.find_node(is_denied_member)) return {};
  return fail(ErrorKind::permission, resource.empty() ? msg::acl::needs_write_all_resources(policy.user())
                                                      : msg::acl::needs_write_resource(policy.user(), resource));
}

Status check_write_attribute(const cib::Document& document, const Policy& policy, const std::string& node,
                             const std::string& name, const std::optional<std::string>& value) {
  const auto state = document.section("status").find_child_by_attribute("node_state", "uname", node.c_str());
  if (!state || stops_node(name))
    if (auto allowed = check_write_cib(document, policy); !allowed) return allowed;
  // The write is checked as a removal and a creation, so that it needs the right even if it keeps the current value.
  const auto id = xml::attribute_or(state, "id");
  const auto current = attributes::transient(document, id, name).value_or("");
  auto without = document.clone();
  attributes::remove_transient(without, id, name);
  auto with = without.clone();
  attributes::set_transient(with, id, name, value ? attributes::resolve(current, *value) : current);
  if (auto allowed = policy.check_change(document.root(), without.root()); !allowed) return allowed;
  return policy.check_change(without.root(), with.root());
}

Result<cib::Change> authorize_change(const cib::Document& document, const Policy& policy, cib::Change change) {
  if (auto allowed = check_read(document, policy); !allowed) return pass(allowed.error());
  const auto root_access = check_write_cib(document, policy);
  const auto merged = merged_result(document, policy, change, root_access.has_value());
  if (!merged) return pass(merged.error());
  if (auto allowed = policy.check_change(document.root(), merged->root()); !allowed) return pass(allowed.error());
  const bool only_bumps = xml::equal(document.configuration(), merged->configuration()) &&
                          std::ranges::count(change.operations, cib::Verb::bump, &cib::Operation::verb) > 0;
  if (!root_access && (only_bumps || node_stop_attributes(document) != node_stop_attributes(*merged)))
    return pass(root_access.error());
  // The view was valid, so the cause of a failure is a hidden element. The validation error would describe it.
  auto operations = content_operations(document, *merged);
  if (!operations) return affects_hidden(policy, document.root());
  change.operations = std::move(*operations);
  auto guard = cib::version_guard(document);
  if (!cib::ignores_status(change)) guard.target += fmt::format("[@num_updates='{}']", document.version().num_updates);
  change.operations.insert(change.operations.begin(), std::move(guard));
  add_root_attributes(document, *merged, change.operations);
  if (only_bumps) change.operations.push_back({cib::Verb::bump, "", ""});
  return change;
}

}  // namespace relevo::acls
