// What a forecast needs to know about a cluster in addition to its CIB.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "common/base/local_time.hpp"
#include "common/message/message.hpp"
#include "resmgr/model/holds.hpp"

namespace relevo::config {
struct ClusterConfig;
}

namespace relevo::forecast {

/// A forecast without these facts would let a blocked resource start. They have no defaults, so a caller must say where
/// its CIB comes from. status::conditions_of() collects them for a running cluster.
class Conditions {
 public:
  /// Returns the conditions of a CIB that has no running cluster. Only the time is known.
  [[nodiscard]] static Conditions of_file(LocalTime now) { return Conditions(now); }
  /// Returns the conditions of a running cluster.
  [[nodiscard]] static Conditions of_cluster(LocalTime now, model::Holds holds,
                                             std::shared_ptr<const config::ClusterConfig> config,
                                             UserMessage quorum_reason,
                                             std::map<std::string, UserMessage> failed_fences);

  LocalTime now;
  /// The CIB comes from a file, in which private parameters may be masked.
  bool is_saved = false;
  model::Holds holds{};
  /// The content of cluster.conf. Without it, each node has one vote, and one of two nodes has quorum.
  std::shared_ptr<const config::ClusterConfig> config{};
  /// The report of the membership daemon. Its expected votes can differ from the configured ones.
  UserMessage quorum_reason{};
  /// A quorum device is configured, but does not vote for this partition.
  bool is_arbiter_missing = false;
  /// The nodes whose last fence has failed, each with the reason.
  std::map<std::string, UserMessage> failed_fences{};

 private:
  explicit Conditions(LocalTime time) : now(time) {}
};

}  // namespace relevo::forecast
