// What `relevo run` publishes about its node: whether its file is in effect, and which addresses other hosts hold.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::model {

/// The transient attribute with the IDs of the virtual IPs that a host outside the partition holds. Such an address
/// stops on the node that sets this, and starts nowhere.
inline constexpr const char* taken_attribute = "relevo-run-taken";
/// The transient attribute with the result of encode(). It is absent while run_warning() is empty.
inline constexpr const char* run_standing_attribute = "relevo-run-standing";
/// The run directory has a copy of each attribute under its name, for the time without a resource manager.
[[nodiscard]] inline std::string run_attribute_path(const std::string& run_dir, const char* attribute) {
  return run_dir + "/" + attribute;
}

/// Whether the file of one node is in effect, and what it waits for.
struct RunStanding {
  enum class State : std::uint8_t { in_effect, applying, waiting, invalid, superseded, no_quorum, removed };
  State state = State::in_effect;
  std::vector<std::string> differing{};  ///< the nodes that have another file
  std::vector<std::string> missing{};    ///< the hosts of the file that do not answer
  bool operator==(const RunStanding&) const = default;
};

/// Returns an empty string if the file is in effect, no node has another one, and no host is missing.
[[nodiscard]] std::string encode(const RunStanding& standing);
/// Reads the result of encode(). An unknown state counts as `waiting`.
[[nodiscard]] RunStanding decode_run_standing(std::string_view text);
/// Returns what the file waits for. It is empty if the file is in effect.
[[nodiscard]] UserMessage waiting_reason(const RunStanding& standing);
/// Returns the warning of the status, or an empty message.
[[nodiscard]] UserMessage run_warning(std::string_view node, const RunStanding& standing);

}  // namespace relevo::model
