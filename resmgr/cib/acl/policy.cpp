// Collects the permissions of a user, filters a CIB with them, and compares two CIBs for forbidden changes.
#include "resmgr/cib/acl/policy.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/message/codes/cib_access.hpp"
#include "common/xml/tree.hpp"
#include "common/xml/xpath.hpp"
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

std::string xpath_of(const pugi::xml_node& permission) {
  if (const auto xpath = xml::attribute(permission, "xpath")) return std::string(*xpath);
  auto xpath = fmt::format("//{}", xml::attribute_or(permission, "object-type", "*"));
  if (const auto id = xml::attribute(permission, "reference"))
    xpath += fmt::format("[@id={}]", xml::xpath_literal(*id).value_or(""));
  if (const auto name = xml::attribute(permission, "attribute")) xpath += fmt::format("[@{}]", *name);
  return xpath;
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

/// Finds the first forbidden difference between two CIBs. Each function returns that element, or a null node.
class ChangeChecker {
 public:
  /// `selected` must contain the elements of both CIBs.
  explicit ChangeChecker(const AccessMap& selected) : selected_(selected) {}

  [[nodiscard]] pugi::xml_node compare(const pugi::xml_node& before, const pugi::xml_node& after) const {
    // The result must be writable too. Otherwise the right to set one option would allow renaming it to any other.
    const bool is_same = has_attributes_of(before, after) && has_attributes_of(after, before);
    if (!is_same && (!is_writable(before) || !is_writable(after))) return before;
    return compare_children(before, after);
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

  /// As in Pacemaker, only `deny` ends an inherited right to write. A `read` permission does not.
  [[nodiscard]] bool is_writable(pugi::xml_node element) const {
    for (; element; element = element.parent())
      if (const auto found = selected_.find(element); found != selected_.end() && found->second != Access::read)
        return found->second == Access::write;
    return false;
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

std::optional<Policy> Policy::for_user(const Document& document, const User& user) {
  if (user.name == "root" || user.name == "hacluster" || !bool_option(document, "enable-acl")) return std::nullopt;
  Policy policy;
  policy.user_ = user.name;
  const auto acls = document.section("acls");
  for (const auto& subject : acls.children()) {
    if (!applies_to(subject, user)) continue;
    for (const auto& role : subject.children("role"))
      for (const auto& permission : xml::child(acls, "acl_role", xml::attribute_or(role, "id")).children())
        policy.permissions_.push_back({kind_of(permission), xpath_of(permission)});
  }
  return policy;
}

AccessMap Policy::evaluate(const pugi::xml_node& root) const {
  AccessMap selected;
  for (const auto& [access, xpath] : permissions_) {
    const auto elements = xml::select(root.root(), xpath == "/" ? "/cib" : xpath);
    // Skipping the permission could drop a `deny`.
    if (!elements) return {};
    for (const auto& element : *elements) selected[element] = std::max(selected[element], access);
  }
  return selected;
}

Status Policy::remove_unreadable(pugi::xml_node root) const {
  if (keep_readable(evaluate(root), root)) return {};
  return fail(ErrorKind::permission, msg::cib_access::read_denied(user_));
}

Status Policy::check_change(const pugi::xml_node& before, const pugi::xml_node& after) const {
  auto selected = evaluate(before);
  selected.merge(evaluate(after));
  auto denied = ChangeChecker(selected).compare(before, after);
  if (!denied) return {};
  // The error must not reveal an element that the user may not read.
  while (denied && access_to(selected, denied) == Access::deny) denied = denied.parent();
  return fail(ErrorKind::permission, msg::cib_access::write_denied(user_, denied ? xml::path_of(denied) : "/cib"));
}

}  // namespace relevo::cib::acl
