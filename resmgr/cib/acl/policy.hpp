// Evaluates the ACLs of a CIB for one user. Source: Pacemaker Explained, "Access Control Lists".
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"

namespace relevo::cib::acl {

/// A user and the names of the system groups that the user belongs to.
struct User {
  std::string name;
  std::vector<std::string> groups{};
  bool lookup_failed = false;  ///< the groups are unknown, so the user gets no permissions
};

/// Returns whether ACLs never restrict this user.
[[nodiscard]] inline bool is_exempt(std::string_view user) { return user == "root" || user == "hacluster"; }

/// The kind of a permission. If several permissions select one element, the greatest applies.
enum class Access : std::uint8_t { read, write, deny };

/// The elements that permissions select directly.
using AccessMap = std::map<pugi::xml_node, Access>;
/// Returns the access to an element, which it inherits from the nearest selected ancestor. The default is `deny`.
[[nodiscard]] Access access_to(const AccessMap& selected, pugi::xml_node element);
/// Returns whether an element is writable. As in Pacemaker, only `deny` ends an inherited right to write.
[[nodiscard]] bool may_write(const AccessMap& selected, pugi::xml_node element);

/// The permissions of one user. A policy can be applied to any version of the CIB.
class Policy {
 public:
  /// Returns nothing if the user is unrestricted, because ACLs are disabled or the user is root or hacluster.
  [[nodiscard]] static std::optional<Policy> for_user(const Document& document, const User& user);

  [[nodiscard]] const std::string& user() const { return user_; }
  /// Returns whether the root is readable and the user has no `deny` permission, not even one that selects nothing now.
  [[nodiscard]] bool hides_nothing(const pugi::xml_node& root) const;
  /// Returns whether the element and all its descendants are readable.
  [[nodiscard]] bool may_read_all_of(const pugi::xml_node& element) const;
  /// Applies the permissions to a `cib` element. If one cannot be evaluated, all access is denied.
  [[nodiscard]] AccessMap evaluate(const pugi::xml_node& root) const;
  /// Removes the elements that the user may not read. A denied ancestor of a readable element keeps only its ID.
  /// Errors: permission, if nothing is readable.
  Status remove_unreadable(pugi::xml_node root) const;
  /// Checks that the user may write every difference between two `cib` elements. An attribute that acts as root or on
  /// other resources also needs write access to the resources section. Errors: permission.
  Status check_change(const pugi::xml_node& before, const pugi::xml_node& after) const;

 private:
  struct Permission {
    Access access;
    std::string xpath;
  };

  std::string user_;
  std::vector<Permission> permissions_;
};

}  // namespace relevo::cib::acl
