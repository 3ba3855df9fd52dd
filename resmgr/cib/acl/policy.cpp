// Collects the permissions of a user, filters a CIB with them, and compares two CIBs for forbidden changes.
#include "resmgr/cib/acl/policy.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/message/codes/cib_access.hpp"
#include "common/message/codes/doctor.hpp"
#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"
#include "resmgr/cib/acl/privileged_attributes.hpp"
#include "resmgr/cib/apply_records.hpp"
#include "resmgr/cib/permission_xpath.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::cib::acl {
namespace {

bool applies_to(const pugi::xml_node& subject, const User& user) {
  const std::string_view kind = subject.name();
  const auto name = xml::attribute_or(subject, "name", xml::attribute_or(subject, "id"));
  if (kind == "acl_target") return name == user.name;
  return kind == "acl_group" && std::find(user.groups.begin(), user.groups.end(), name) != user.groups.end();
}

Access kind_of(const pugi::xml_node& permission) {
  const auto kind = xml::attribute_or(permission, "kind");
  if (kind == "read") return Access::read;
  return kind == "write" ? Access::write : Access::deny;
}

/// Removes the unreadable parts of an element. Returns whether anything readable remains.
bool keep_readable(const AccessMap& selected, pugi::xml_node element) {
  for (auto child = element.first_child(); child;) {
    const auto next = child.next_sibling();
    if (!keep_readable(selected, child)) element.remove_child(child);
    child = next;
  }
  if (access_to(selected, element) != Access::deny) return true;
  const std::string id(xml::attribute_or(element, "id"));
  element.remove_attributes();
  if (!id.empty()) xml::set_attribute(element, "id", id);
  return !element.first_child().empty();
}

bool has_attributes_of(const pugi::xml_node& element, const pugi::xml_node& other) {
  for (const auto& attribute : other.attributes())
    if (xml::attribute(element, attribute.name()) != std::string_view(attribute.value())) return false;
  return true;
}

/// Returns whether an element only encloses others. In the `acls` section, even an ID grants rights.
bool is_plain_container(const pugi::xml_node& element) {
  for (const auto& attribute : element.attributes())
    if (std::string_view(attribute.name()) != "id") return false;
  return !element.first_child().empty() && !element.select_node("ancestor::acls");
}

/// Denies access to the records of `relevo apply` in the CIB that contains `element`.
void deny_apply_records(const pugi::xml_node& element, AccessMap& selected) {
  for (const auto& set : element.root().child("cib").child("configuration").child("crm_config").children())
    if (is_apply_record(set))
      for (const auto& part : set.select_nodes("descendant-or-self::*")) selected[part.node()] = Access::deny;
}

UserMessage privilege_error(const std::string& user, const PrivilegedAttribute& attribute) {
  if (attribute.effect == model::AttributeEffect::root) return msg::doctor::check_command_denied(user, attribute.name);
  if (attribute.effect == model::AttributeEffect::unlisted)
    return msg::cib_access::reserved_attribute_denied(user, attribute.name);
  return msg::cib_access::attribute_affects_others(user, attribute.name);
}

/// Finds the first forbidden difference between two CIBs. Each function returns that element, or a null node.
class ChangeChecker {
 public:
  /// `selected` must contain the elements of both CIBs.
  explicit ChangeChecker(const AccessMap& selected) : selected_(selected) {}

  [[nodiscard]] pugi::xml_node compare(const pugi::xml_node& before, const pugi::xml_node& after) const {
    // The result must be writable too. Otherwise the right to set one option would allow renaming it to any other.
    const bool is_same = has_attributes_of(before, after) && has_attributes_of(after, before);
    if (!is_same && (!is_writable(before) || !is_writable(after))) return before;
    return reveals(before, after) ? before : compare_children(before, after);
  }

 private:
  using Key = std::pair<std::string_view, std::string_view>;
  struct Child {
    pugi::xml_node element;
    std::size_t position;
  };

  static Key key_of(const pugi::xml_node& element) {
    return {element.name(), xml::attribute_or(element, "id", xml::attribute_or(element, "id-ref"))};
  }

  [[nodiscard]] bool is_writable(const pugi::xml_node& element) const { return may_write(selected_, element); }

  /// A change of one element can make a `deny` permission stop matching another one.
  [[nodiscard]] bool reveals(const pugi::xml_node& before, const pugi::xml_node& after) const {
    const auto found = selected_.find(before);
    return found != selected_.end() && found->second == Access::deny && access_to(selected_, after) != Access::deny;
  }

  [[nodiscard]] pugi::xml_node compare_children(const pugi::xml_node& before, const pugi::xml_node& after) const {
    std::multimap<Key, Child> unmatched;
    for (const auto& child : before.children()) unmatched.emplace(key_of(child), Child{child, unmatched.size()});
    std::size_t previous = 0;
    for (const auto& child : after.children()) {
      const auto match = unmatched.lower_bound(key_of(child));
      if (match == unmatched.end() || match->first != key_of(child)) {
        if (const auto denied = check_subtree(child, /*is_new=*/true)) return denied;
        continue;
      }
      const auto [old, position] = match->second;
      unmatched.erase(match);
      if (position < previous && !is_writable(before)) return before;  // The order of the children has changed.
      previous = position;
      if (const auto denied = compare(old, child)) return denied;
    }
    for (const auto& [key, removed] : unmatched)
      if (const auto denied = check_subtree(removed.element, /*is_new=*/false)) return denied;
    return {};
  }

  [[nodiscard]] pugi::xml_node check_subtree(const pugi::xml_node& element, bool is_new) const {
    if (!is_writable(element) && !(is_new && is_plain_container(element))) return element;
    for (const auto& child : element.children())
      if (const auto denied = check_subtree(child, is_new)) return denied;
    return {};
  }

  const AccessMap& selected_;
};

}  // namespace

Access access_to(const AccessMap& selected, pugi::xml_node element) {
  for (; element; element = element.parent())
    if (const auto found = selected.find(element); found != selected.end()) return found->second;
  return Access::deny;
}

bool may_write(const AccessMap& selected, pugi::xml_node element) {
  for (; element; element = element.parent())
    if (const auto found = selected.find(element); found != selected.end() && found->second != Access::read)
      return found->second == Access::write;
  return false;
}

std::optional<Policy> Policy::for_user(const Document& document, const User& user) {
  if (is_exempt(user.name) || !bool_option(document, "enable-acl")) return std::nullopt;
  Policy policy;
  policy.user_ = user.name;
  if (user.lookup_failed) return policy;
  const auto acls = document.section("acls");
  for (const auto& subject : acls.children()) {
    if (!applies_to(subject, user)) continue;
    for (const auto& role : subject.children("role"))
      for (const auto& permission : xml::child(acls, "acl_role", xml::attribute_or(role, "id")).children())
        policy.permissions_.push_back({kind_of(permission), permission_xpath(permission)});
  }
  return policy;
}

bool Policy::hides_nothing(const pugi::xml_node& root) const {
  return std::ranges::count(permissions_, Access::deny, &Permission::access) == 0 && evaluate(root).contains(root);
}

bool Policy::may_read_all_of(const pugi::xml_node& element) const {
  const auto selected = evaluate(element);
  for (const auto& [other, access] : selected)
    for (auto ancestor = other; ancestor && access == Access::deny; ancestor = ancestor.parent())
      if (ancestor == element) return false;
  return access_to(selected, element) != Access::deny;
}

AccessMap Policy::evaluate(const pugi::xml_node& root) const {
  AccessMap selected;
  for (const auto& [access, xpath] : permissions_) {
    const auto elements = xml::select(root.root(), xpath);
    // Skipping the permission could drop a `deny`.
    if (!elements) return {};
    for (const auto& element : *elements) selected[element] = std::max(selected[element], access);
  }
  // A rollback record can contain a copy of any object.
  if (std::ranges::count(permissions_, Access::deny, &Permission::access) != 0 ||
      !selected.contains(root.root().child("cib")))
    deny_apply_records(root, selected);
  return selected;
}

Status Policy::remove_unreadable(pugi::xml_node root) const {
  if (keep_readable(evaluate(root), root)) return {};
  return fail(ErrorKind::permission, msg::cib_access::read_denied(user_));
}

Status Policy::check_change(const pugi::xml_node& before, const pugi::xml_node& after) const {
  auto selected = evaluate(before);
  selected.merge(evaluate(after));
  // The resource manager restores the objects in a rollback record without checking any ACL.
  if (!may_write(selected, before))
    for (const auto& root : {before, after}) deny_apply_records(root, selected);
  auto denied = ChangeChecker(selected).compare(before, after);
  if (!denied) {
    // An operator usually may write meta attributes, to set target-role. That right must not reach further.
    if (may_write(selected, before.child("configuration").child("resources"))) return {};
    const auto changed = changed_privileged_attribute(before, after);
    return changed ? fail(ErrorKind::permission, privilege_error(user_, *changed)) : Status();
  }
  // The error must not reveal an element that the user may not read.
  while (denied && access_to(selected, denied) == Access::deny) denied = denied.parent();
  return fail(ErrorKind::permission, msg::cib_access::write_denied(user_, denied ? xml::path_of(denied) : "/cib"));
}

}  // namespace relevo::cib::acl
