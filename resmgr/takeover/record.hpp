// The results of a node's takeover checks, as the node publishes them in a transient attribute.
//
// A static check has no timestamp. The value therefore changes, and makes the scheduler run, only after a start or when
// a result changes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "resmgr/model/takeover_attribute.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/takeover/checks.hpp"
#include "resmgr/takeover/listeners.hpp"
#include "resmgr/takeover/observations.hpp"

namespace relevo::takeover {

/// The name of the attribute.
inline constexpr const char* record_attribute = model::takeover_attribute;
/// The size limit of its value, in bytes.
inline constexpr std::size_t max_record_size = model::max_value_bytes;

/// The first check that failed. Other nodes read these numbers, so they must not change.
enum class Problem : std::uint8_t {
  none = 0,
  agent = 1,
  unit = 2,
  interface = 3,
  validation = 4,
  configuration = 5,  ///< the service's own program has rejected the configuration that it would start with
  command = 6,        ///< a check command has failed, or a test that may differ from the real start
};

/// The result for one resource.
struct CheckResult {
  Problem problem = Problem::none;
  /// One bit for each parameter that names a file, in the order of the names. A file in a unit's command has a bit that
  /// depends on its path.
  std::uint32_t missing_files = 0;
  Coverage coverage{};
  bool was_active = false;  ///< the resource was active on the node during the checks

  /// Returns whether a check has failed or a file is missing.
  [[nodiscard]] bool has_finding() const { return problem != Problem::none || missing_files != 0; }
  bool operator==(const CheckResult&) const = default;
};
/// The results by record_key().
using Record = std::map<std::uint32_t, CheckResult>;

/// Returns a hash of the primitive's ID, agent, parameters and check command. A change of them invalidates its result.
[[nodiscard]] std::uint32_t record_key(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive,
                                       scheduler::NodeIndex node);
/// Returns the value of the meta attribute relevo-check-command, or an empty string.
[[nodiscard]] std::string check_command(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive);
/// Returns the word `KEY/PROBLEM/FILES/MADE/OMITTED/FLAGS` for each result, the listeners and the observations.
///
/// A finding also has the word `KEY:PROBLEM:FILES`, which is quick to search for. A pass without checks is only `KEY`.
/// At the size limit, about 1,100 resources, passes are omitted first. Their resources count as not checked.
[[nodiscard]] std::string encode_record(const Record& record, const std::optional<Listeners>& listeners = {},
                                        const Observations& observations = {});
/// Skips the words that it cannot read. Their resources count as not checked.
[[nodiscard]] Record decode_record(std::string_view text);
/// Returns the value of the node's attribute, or an empty string.
[[nodiscard]] std::string_view published_text(const scheduler::Node& node);
/// Returns the results that the node has published.
[[nodiscard]] Record record_of(const scheduler::Node& node);
/// Returns the listening sockets that the node has published.
[[nodiscard]] std::optional<Listeners> listeners_of(const scheduler::Node& node);
/// Returns the observations that the node has published.
[[nodiscard]] Observations observations_of(const scheduler::Node& node);
/// Returns whether any node has published a problem, a missing file or a port that is in use on another node.
/// It is much faster than an assessment.
[[nodiscard]] bool has_published_problem(const cib::Document& document);

}  // namespace relevo::takeover
