// Builds the change that a client sends: its operations, its author, and a guard against lost updates.
//
// A client reads the CIB, derives operations from it and sends them. Another change can be applied in between.
// A guard is a first operation that changes nothing, and that fails if the CIB no longer matches what the client read.
// The client then reads the CIB again and derives new operations. A guard is an ordinary `modify` operation, so all
// releases understand it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "resmgr/cib/apply.hpp"

namespace relevo::cib {

/// The author of a change, which the CIB records in update-origin, update-client and update-user.
struct Author {
  std::string node, client, user;
};

/// Selects the concurrent changes that make a change fail.
enum class Guard : std::uint8_t {
  none,           ///< none; for operations that do not depend on what the client has read
  configuration,  ///< any change of the configuration; status updates do not count
  rewrites,       ///< like `configuration`, but only if an operation replaces or removes an element by its path
  element,        ///< a change of the XML attributes of Edit::element; also works in the status section
};

/// The operations that a client has derived from a CIB, and the guard that they need.
struct Edit {
  std::vector<Operation> operations{};
  Guard guard = Guard::configuration;
  pugi::xml_node element{};  ///< for Guard::element: an element of that CIB
};

/// A change that is ready to be sent. It also recognizes a refusal that its guard has caused.
class GuardedChange {
 public:
  /// `read` is the CIB from which the edit was derived. The object keeps no reference to it.
  GuardedChange(const Document& read, Edit edit, Author author, WallTime now);

  /// Returns the change to send. If it has a guard, that is its first operation.
  [[nodiscard]] const Change& change() const { return change_; }
  /// Returns whether the guard may have caused this refusal. If so, nothing was applied. The caller must then read the
  /// CIB again and call conflicts_with().
  [[nodiscard]] bool may_be_conflict(const Error& refusal) const;
  /// Returns whether the guard fails on `current`. If so, the caller must derive the edit again from `current`.
  [[nodiscard]] bool conflicts_with(const Document& current) const;
  /// Returns the error to report for a refusal that is not a conflict.
  ///
  /// The cluster's message numbers the operations, including the guard. If the change also fails on `read` without the
  /// guard, this function returns that error instead.
  [[nodiscard]] Error error_without_guard(const Document& read, const Error& refusal) const;

 private:
  Change change_;
  Guard guard_;  ///< `none` if the change has no guard operation
};

}  // namespace relevo::cib
