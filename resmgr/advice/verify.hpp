// Is a configuration sound? What crm_verify tells, and what its original lets pass: contradictions, orders in a circle,
// resources that can run nowhere. Each finding has a code: nobody has to search words.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/note.hpp"
#include "resmgr/advice/verify_safety.hpp"

namespace relevo::advice {

enum class FindingCode {
  not_valid,         ///< the schema forbids it, or it cannot be read
  doubtful,          ///< valid, and likely not meant
  unreadable_value,  ///< a value that was left out
  unknown_resource,  ///< a constraint names what does not exist: it is ignored
  contradiction,     ///< two constraints that cannot both hold
  order_loop,        ///< orders that wait for each other
  nowhere,           ///< a resource that can run on no node, even with every node up
  planning,          ///< planning warns of it
  unsafe,            ///< see safety_warnings()
};
/// `unknown-resource`: for programs.
[[nodiscard]] std::string_view word(FindingCode code);

struct Finding {
  Level level = Level::warning;
  FindingCode code = FindingCode::doubtful;
  std::string subject;  ///< the id of the element, if it has one
  std::string text;
};

/// Errors first, then warnings. Nothing for a sound configuration, also without a status section.
[[nodiscard]] std::vector<Finding> verify(std::string_view cib, LocalTime now,
                                          const std::optional<MembershipSettings>& membership = std::nullopt);

/// The exit code of crm_verify: 0, or 78.
[[nodiscard]] int exit_code(const std::vector<Finding>& findings);

}  // namespace relevo::advice
