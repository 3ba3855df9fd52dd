// Answers for each active resource whether it would fail over if its node were lost now.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/takeover/verdict.hpp"

namespace relevo::cib {
class Document;
}
namespace relevo::config {
struct ClusterConfig;
}
namespace relevo::scheduler {
struct ClusterState;
}

namespace relevo::takeover {

/// The answer for one primitive. For a promotable clone, it is about the promoted role.
struct Readiness {
  std::string resource;
  std::string node;    ///< the node that is assumed to fail
  std::string target;  ///< the node that would take over; can be empty
  Verdict verdict = Verdict::unknown;
  UserMessage reason;
};

/// Whether the quorum device votes for this partition. It has no effect in a cluster without a quorum device.
enum class Arbiter : std::uint8_t { voting, missing };

/// The default limit on instances * nodes * nodes. The loss of each node needs one placement of all instances.
inline constexpr std::size_t interactive_work_limit = 500'000;

/// Returns one entry for each active primitive, except for fence devices. A clone has that of its worst case.
///
/// `cluster` must have been read from `document`. Without `config`, each node has one vote, and one of two nodes has
/// quorum.
[[nodiscard]] std::vector<Readiness> assess(const cib::Document& document, const scheduler::ClusterState& cluster,
                                            const config::ClusterConfig* config, Arbiter arbiter,
                                            std::size_t work_limit = interactive_work_limit);

/// Returns warnings if a takeover check or a missing arbiter blocks a failover. They name no resource or node, because
/// scripts search the status for those names.
[[nodiscard]] std::vector<UserMessage> check_warnings(const std::vector<Readiness>& all);

}  // namespace relevo::takeover
