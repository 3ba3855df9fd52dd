// The ancestry of a configuration: the Totem rings in which it was changed, and the version that it reached in each.
// It shows whether one configuration contains all changes of another. sync.cpp decides which configuration is kept.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/view.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::controller {

/// All changes that one partition applied in one ring.
struct AncestryStep {
  std::uint64_t partition = 0;  ///< identifies the partition; see partition_hash()
  cib::Version last;            ///< the version after the last of these changes; num_updates is 0
  bool operator==(const AncestryStep&) const = default;
};

/// Returns a hash that identifies a ring, or one transitional configuration of it.
///
/// When the cluster splits, its partitions may apply different changes from the remaining messages. `transitional`
/// lists the members of the transitional configuration, so each partition has its own hash. It is empty in a regular
/// configuration.
[[nodiscard]] std::uint64_t partition_hash(const RingId& ring, const std::vector<NodeId>& transitional);

/// The most recent steps of a configuration's ancestry. Versions alone cannot show a divergence, because two
/// partitions can reach the same version with different changes.
class ConfigAncestry {
 public:
  /// The maximum number of steps. The trail must fit into cib.xml.sig, of which older releases read only 4 KiB.
  static constexpr std::size_t max_steps = 64;

  /// Records that a change at `partition` turned version `before` into version `after`.
  void record_change(std::uint64_t partition, const cib::Version& before, const cib::Version& after);
  /// Returns false only if `other` certainly contains a change that this configuration lacks.
  ///
  /// Unknown cases return true. A configuration from a level 0 release or from an administrator has no trail, and
  /// changes before the first step are not recorded.
  [[nodiscard]] bool contains(const ConfigAncestry& other) const;
  [[nodiscard]] const std::vector<AncestryStep>& steps() const { return steps_; }
  [[nodiscard]] bool is_empty() const { return steps_.empty(); }

  /// Returns the stored form: `ADMIN_EPOCH.EPOCH` before the first step, then `PLACE:ADMIN_EPOCH.EPOCH` for each step,
  /// oldest first.
  [[nodiscard]] std::string text() const;
  /// Parses the output of text().
  static Result<ConfigAncestry> parse(std::string_view text);
  bool operator==(const ConfigAncestry&) const = default;

 private:
  cib::Version since_;  ///< the version before the first step
  std::vector<AncestryStep> steps_;
};

}  // namespace relevo::controller
