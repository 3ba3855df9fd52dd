// Answers for each active resource whether it would fail over if its node were lost now.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/forecast/conditions.hpp"
#include "resmgr/takeover/verdict.hpp"

namespace relevo::cib {
class Document;
}

namespace relevo::forecast {

/// The answer for one primitive. For a promotable clone, it is about the promoted role.
struct Readiness {
  std::string resource;
  std::string node;    ///< the node that is assumed to fail
  std::string target;  ///< the node on which the resource would run in the end; can be empty
  takeover::Verdict verdict = takeover::Verdict::unknown;
  UserMessage reason;
  bool is_service = true;                       ///< false for a fence device
  bool is_sole = true;                          ///< no other node has the resource in this role
  std::vector<std::string> local_data{};        ///< the paths of its data that does not move; they affect no verdict
  std::vector<UserMessage> comparison_notes{};  ///< what the comparison of the nodes has found, apart from `reason`

  /// Returns the reason, followed by the notes on local data and on the comparison.
  [[nodiscard]] UserMessage noted_reason() const;
  bool operator==(const Readiness&) const = default;
};

/// The default limit on instances * nodes * nodes. The loss of each node needs a forecast of its own.
inline constexpr std::size_t interactive_work_limit = 500'000;

/// Returns one entry for each active primitive, including fence devices. A clone has that of its worst case.
[[nodiscard]] std::vector<Readiness> failovers(const cib::Document& document, const Conditions& conditions,
                                               std::size_t work_limit = interactive_work_limit);
/// Returns the result of failovers() without the fence devices.
[[nodiscard]] std::vector<Readiness> assess(const cib::Document& document, const Conditions& conditions,
                                            std::size_t work_limit = interactive_work_limit);

/// Returns warnings if a takeover check, a missing arbiter or lost SBD disks block a failover. They name no resource or
/// node, because scripts search the status for those names.
[[nodiscard]] std::vector<UserMessage> check_warnings(const std::vector<Readiness>& all);

}  // namespace relevo::forecast
