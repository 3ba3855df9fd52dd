// Judges from the published results of the takeover checks whether a node can start a resource.
#pragma once

#include <optional>
#include <vector>

#include "common/message/message.hpp"
#include "resmgr/takeover/record.hpp"
#include "resmgr/takeover/verdict.hpp"

namespace relevo::takeover {

/// What the checks say about one resource on one node.
struct Judgment {
  Verdict verdict = Verdict::unchecked;
  UserMessage reason;
  /// The start is certain to fail. A `blocked` verdict without this rests on a sign of trouble, such as a missing file.
  bool start_fails = false;
  bool has_failed_start = false;  ///< the latest real start on the node has failed
};

/// The results that the nodes have published. `cluster` must outlive the object.
class PublishedChecks {
 public:
  explicit PublishedChecks(const scheduler::ClusterState& cluster);

  /// Judges a start of the primitive on `target`. `source` is a node on which it is active, if there is one.
  [[nodiscard]] Judgment judge(scheduler::ResourceIndex primitive, std::optional<scheduler::NodeIndex> source,
                               scheduler::NodeIndex target) const;
  /// Works like judge(), but gives all units and health checks of a service the verdict of the one that has failed.
  [[nodiscard]] Judgment judge_with_service(scheduler::ResourceIndex primitive,
                                            std::optional<scheduler::NodeIndex> source,
                                            scheduler::NodeIndex target) const;
  /// Returns whether the latest trial of the primitive on the node shows a defect.
  [[nodiscard]] bool has_trial_defect(scheduler::ResourceIndex primitive, scheduler::NodeIndex node) const;

 private:
  [[nodiscard]] Judgment judge_checks(scheduler::ResourceIndex primitive, std::optional<scheduler::NodeIndex> source,
                                      scheduler::NodeIndex target, const StartEvidence& start) const;
  [[nodiscard]] StartEvidence start_on(scheduler::ResourceIndex primitive, scheduler::NodeIndex node) const;
  [[nodiscard]] bool closes_port(std::string_view resource, scheduler::NodeIndex source,
                                 scheduler::NodeIndex target) const;
  [[nodiscard]] std::optional<CheckResult> result_on(scheduler::ResourceIndex primitive,
                                                     scheduler::NodeIndex node) const;

  const scheduler::ClusterState& cluster_;
  std::vector<Observations> observations_;           ///< by node
  std::vector<Record> records_;                      ///< by node
  std::vector<std::optional<Listeners>> listeners_;  ///< by node
};

}  // namespace relevo::takeover
