// The results of a node's takeover checks, as the node publishes them in a transient attribute.
//
// The value has no timestamp. It therefore changes, and makes the scheduler run, only when a result changes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "resmgr/model/takeover_attribute.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::takeover {

/// The name of the attribute.
inline constexpr const char* record_attribute = model::takeover_attribute;
/// The size limit of its value, in bytes.
inline constexpr std::size_t max_record_size = 256U << 10;

/// The first check that failed. Other nodes read these numbers, so they must not change.
enum class Problem : std::uint8_t { none = 0, agent = 1, unit = 2, interface = 3, validation = 4 };

/// The result for one resource.
struct CheckResult {
  Problem problem = Problem::none;
  std::uint32_t missing_files = 0;  ///< one bit for each parameter that names a file, in the order of the names
  bool operator==(const CheckResult&) const = default;
};
/// The results by record_key().
using Record = std::map<std::uint32_t, CheckResult>;

/// Returns a hash of the primitive's ID, agent and parameters, so that a change of them invalidates its result.
[[nodiscard]] std::uint32_t record_key(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive,
                                       scheduler::NodeIndex node);
/// Returns one word for each result: `KEY`, or `KEY:PROBLEM:FILES`. Results beyond the size limit are omitted.
[[nodiscard]] std::string encode_record(const Record& record);
/// Skips the words that it cannot read. Their resources count as not checked.
[[nodiscard]] Record decode_record(std::string_view text);
/// Returns the results that the node has published.
[[nodiscard]] Record record_of(const scheduler::Node& node);
/// Returns whether any node has published a problem or a missing file. It is much faster than an assessment.
[[nodiscard]] bool has_published_problem(const cib::Document& document);

}  // namespace relevo::takeover
