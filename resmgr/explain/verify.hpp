// Checks a configuration for crm_verify. Beyond Pacemaker's checks, it finds contradictory constraints, ordering cycles
// and resources that cannot run on any node. Each finding has a stable code, so scripts need not parse its text.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/note.hpp"
#include "resmgr/explain/verify_safety.hpp"

namespace relevo::explain {

enum class FindingCode {
  not_valid,         ///< the document cannot be parsed, or violates the schema
  suspicious,        ///< valid, but probably not intended
  unreadable_value,  ///< a value cannot be parsed and is ignored
  unknown_resource,  ///< a constraint refers to a resource that does not exist, and is ignored
  contradiction,     ///< two constraints cannot both be satisfied
  order_loop,        ///< order constraints form a cycle
  unplaceable,       ///< a resource cannot run on any node, even with all nodes online
  planning,          ///< a disruptive action is planned, or an option is deprecated or has no effect
  unsafe,            ///< see safety_warnings()
};
/// Returns the stable name of a code, such as `unknown-resource`.
[[nodiscard]] std::string_view word(FindingCode code);

/// One problem that verify() has found.
struct Finding {
  Level level = Level::warning;
  FindingCode code = FindingCode::suspicious;
  std::string subject;  ///< the ID of the affected element, if there is one
  UserMessage message;
};

/// Returns the findings for the XML text `cib`, errors first. A correct configuration has none, with or without a
/// status section. `membership` is passed to safety_warnings().
[[nodiscard]] std::vector<Finding> verify(std::string_view cib, LocalTime now,
                                          const std::optional<MembershipSettings>& membership = std::nullopt);

/// Works like verify(), but does not judge the state of the cluster, such as unclean nodes or failed resources.
[[nodiscard]] std::vector<Finding> verify_configuration(std::string_view cib, LocalTime now);

/// Returns the exit code of crm_verify: 78 if there is an error or a `planning` finding, and 0 otherwise.
[[nodiscard]] int exit_code(const std::vector<Finding>& findings);

}  // namespace relevo::explain
