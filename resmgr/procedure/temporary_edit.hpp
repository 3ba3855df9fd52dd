// The target-role settings and location constraints that a procedure adds for a limited time, and how to remove them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/temporary/confirmations.hpp"

namespace relevo::procedure {

/// A list of CIB operations that are committed together.
using Operations = std::vector<cib::Operation>;

/// A temporary change to the configuration.
///
/// The operations that remove it are derived from the CIB at that later time. They skip every setting that another
/// client has changed or set again since, so a procedure never overwrites such a change.
class TemporaryEdit {
 public:
  /// Sets target-role=Stopped on the resources. Also sets it on each member whose own target-role would keep it
  /// running.
  static Result<TemporaryEdit> stop(const cib::Document& document, const std::vector<std::string>& resources,
                                    LocalTime now);
  /// Makes the resource prefer the node. This replaces an earlier cli-prefer constraint, and a ban from that node.
  static TemporaryEdit prefer(const cib::Document& document, const std::string& resource, const std::string& node,
                              bool promoted);
  /// Bans the resource from the node. An existing ban is not changed.
  static TemporaryEdit ban(const cib::Document& document, const std::string& resource, const std::string& node,
                           bool promoted);
  /// Adds a location constraint whose ID is `wanted_id`, with a numeric suffix if that ID is in use.
  void add_location(const cib::Document& document, const std::string& wanted_id, const std::string& resource,
                    const std::string& node);

  /// Notes which settings have a recorded owner. Call it once the change is committed.
  void note_owners(const cib::Document& current) { confirmations_ = temporary::Confirmations(current); }

  /// Returns the operations that make the change.
  [[nodiscard]] const Operations& operations() const { return operations_; }
  /// Returns the operations that restore the target-roles and delete the added constraints.
  [[nodiscard]] Operations removal(const cib::Document& current) const;
  /// Like removal(), but also restores the constraints that the change has replaced.
  [[nodiscard]] Operations reversal(const cib::Document& current) const;
  /// Fails if another client has changed one of the target-roles.
  [[nodiscard]] Status check_roles_unchanged(const cib::Document& current) const;
  /// Fails if another client has made one of the stops or constraints permanent.
  [[nodiscard]] Status check_temporary(const cib::Document& current) const;
  /// Adds to an error which settings remain, and the commands that remove them.
  [[nodiscard]] Error with_remaining_settings(const Error& cause, bool is_certain) const;

 private:
  struct ChangedRole {
    std::string resource;
    std::optional<std::string> previous;
  };
  struct Constraint {
    std::string id, xml;
  };

  void set_stopped(const cib::Document& document, const std::string& resource);
  void add_constraint(const pugi::xml_node& location);
  /// Returns whether the CIB has the constraint as this edit created it, and no other client has confirmed it.
  [[nodiscard]] bool is_own(const cib::Document& current, const Constraint& constraint) const;

  Operations operations_;
  std::vector<ChangedRole> roles_;
  std::vector<Constraint> added_, replaced_;
  temporary::Confirmations confirmations_;
};

}  // namespace relevo::procedure
