// The steps of `relevo service add` and `update` that concern --mirror. cli/plans/mirror/plan.hpp decides what the
// nodes do. This class stops the service first, runs the plan, and finds out whether a failure may be reverted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "cli/plans/mirror/plan.hpp"
#include "cli/plans/service/node_protocol.hpp"
#include "cli/plans/service/procedure.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::cli::service {

/// The access to the disks. Only a command of root has it. Its functions block, so only steps `perform` call them.
struct MirrorAccess {
  /// Performs an order on a node, and returns the state that the node had before.
  std::function<Result<mirror::Survey>(const std::string& node, const mirror::Order&)> perform;
  std::function<Status(const UserMessage& hazard)> confirm;
  /// Fails if another command on this node is changing the mirror of this name. The lock lasts until the command ends.
  std::function<Status(const std::string& name)> lock;
  mirror::Settings fresh;  ///< see mirror::Intent
};

/// Returns the order that surveys the mirror of a service.
[[nodiscard]] mirror::Order survey_order(const Service& service, const std::string& name, const std::string& device,
                                         const std::string& directory);
/// Surveys the nodes. The error names the node.
Result<mirror::Surveys> survey_nodes(const MirrorAccess& access, const Names& nodes, const mirror::Order& order);
/// Performs a task. The error names the node.
Status perform_task(const MirrorAccess& access, const mirror::Task& task);

/// One run of a request that has --mirror.
class MirrorChange {
 public:
  /// What a failure of run() allows.
  enum class Aftermath : std::uint8_t {
    revert,  ///< the units may start on the directory again
    keep,    ///< the mirror is or may be the current copy, or the service had one before
  };

  MirrorChange(const MirrorAccess& access, const Request& request, Service current, std::string local_node);

  /// Returns whether the service gets its mirror in this run.
  [[nodiscard]] bool converts() const { return kind_ == Kind::conversion; }
  /// Returns whether the data must stay with the local node, because the service does not use a mirror yet.
  [[nodiscard]] bool is_bound_to_source() const { return kind_ != Kind::replacement; }
  [[nodiscard]] const mirror::Plan& plan() const { return plan_; }
  [[nodiscard]] Aftermath aftermath() const { return aftermath_; }

  /// Returns the step that surveys the nodes.
  [[nodiscard]] Step survey(const Service& wanted, const Names& nodes);
  /// Derives the plan from the surveys.
  Status make_plan(const procedure::Observation& state);
  /// Returns the step that asks the user, if the plan destroys something.
  [[nodiscard]] Step confirm() const;

  /// Starts the plan. `without_mirror` is the configuration with the service, but without its mirror.
  /// `wanted` now has the members of its units.
  void begin(const Service& wanted, const cib::Document& before, cib::Document without_mirror);
  /// Returns the next step of the plan. Appends the inverse patch of its commit to `inverses`.
  [[nodiscard]] Step run(const procedure::Observation& state, const Outcome& outcome, Names& inverses);

 private:
  enum class Kind : std::uint8_t { conversion, abandonment, replacement };
  enum class Stage : std::uint8_t { beginning, holding, stopping, performing, reverting, clearing };

  Status check_placement(const procedure::Observation& state) const;
  Step hold(const procedure::Observation& state);
  Step await_stop(const procedure::Observation& state, const Outcome& outcome);
  Step next_task(const procedure::Observation& state);
  /// Returns whether the current task comes after the commit, or the plan has none.
  [[nodiscard]] bool is_past_commit() const;
  Step fail_with(const Error& cause);
  Step next_revert(const Outcome& outcome);
  [[nodiscard]] Step step_of(const mirror::Task& task, Step::Stage stage) const;

  const MirrorAccess& access_;
  Service current_, wanted_;
  Kind kind_;
  mirror::Intent intent_;
  mirror::Surveys surveys_;
  mirror::Plan plan_;
  Stage stage_ = Stage::beginning;
  Aftermath aftermath_ = Aftermath::revert;
  std::string patch_, inverse_;
  std::size_t next_ = 0;  ///< of the tasks, or of their revert
  int conflicts_ = 0;
  WallTime deadline_{};
  Error failure_;
};

}  // namespace relevo::cli::service
