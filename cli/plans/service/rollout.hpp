// Commits the phases of a change to a service, and verifies each before the next.
#pragma once

#include <optional>

#include "cli/plans/service/node_protocol.hpp"
#include "cli/plans/service/phases.hpp"
#include "resmgr/procedure/step.hpp"

namespace relevo::cli::service {

using procedure::Outcome;
using procedure::Step;

/// Return the steps that the procedures of a service share.
[[nodiscard]] Step failure_step(Error error);
[[nodiscard]] Step short_wait_step();
[[nodiscard]] Step commit_step_for(std::vector<cib::Operation> operations);
[[nodiscard]] Step node_step(const std::map<std::string, NodeRequest>& requests);
/// Returns the reports of a node_step(). If the step has failed, its cause is the problem of each node.
[[nodiscard]] NodeReports reports_of(const Outcome& outcome, const Names& nodes);
/// Counts the conflicts with other changes, and returns whether the commit should be derived again.
[[nodiscard]] bool should_retry(const Outcome& outcome, int& conflicts);
/// Returns how long the cluster may need to stop and start all resources of the service.
[[nodiscard]] std::chrono::seconds transition_limit_of(const Service& service);

/// One run through the phases. It has the interface of a step machine.
class Rollout {
 public:
  /// A revert continues after a failed start, because it must reach the previous configuration.
  enum class Purpose : std::uint8_t { change, revert };

  Rollout(const procedure::Observation& state, const Service& current, const cib::Document& target,
          const Service& wanted, Purpose purpose, const StartPlace& place = {});

  /// Sets the requests that the nodes get between the stop of the units and their next start.
  void ask_after_stop(std::map<std::string, NodeRequest> requests) { after_stop_ = std::move(requests); }
  /// Returns the next step. Appends the inverse patch of each commit to `inverses`.
  [[nodiscard]] Step next(const procedure::Observation& state, const Outcome& outcome, Names& inverses);
  /// Returns the first failure of a resource that the change has started, or an empty message.
  /// A failure counts even if the service then runs on another node, because it could not fail back.
  [[nodiscard]] UserMessage first_failure(const procedure::Observation& state) const;
  /// Returns whether a commit can still be applied, or another client has changed the service since the last one.
  [[nodiscard]] bool is_uncertain(const cib::Document& document) const;

 private:
  enum class Stage : std::uint8_t { beginning, committing, clearing, waiting, asking };

  Step commit(const procedure::Observation& state);
  Step after_commit(const procedure::Observation& state, const Outcome& outcome, Names& inverses);
  Step after_wait(const procedure::Observation& state, bool is_busy);
  [[nodiscard]] std::string text_of_service(const cib::Document& document) const;

  Service current_, wanted_;
  Purpose purpose_;
  std::vector<Phase> phases_;
  std::string stopped_before_;  ///< the resource that did not run before the change
  std::string last_text_;       ///< text_of_service() after the last commit
  std::size_t phase_ = 0;
  Stage stage_ = Stage::beginning;
  std::optional<cib::Document> expected_;  ///< the result of a commit that is not confirmed yet
  std::map<std::string, NodeRequest> cleanups_, after_stop_;
  int conflicts_ = 0;
  WallTime deadline_{};
};

}  // namespace relevo::cli::service
