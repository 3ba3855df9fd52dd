// Combines step machines into one change that is reverted as a whole if a part fails or the user interrupts it.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "resmgr/procedure/step.hpp"

namespace relevo::procedure {

/// One part of a Sequence.
using Part = std::shared_ptr<StepMachine>;

/// Returns a part that performs the step from `derive`. After a conflict or a pause, it calls `derive` again.
/// If `may_time_out` is set, the part also succeeds when the step times out.
[[nodiscard]] Part derived_step(std::function<Step(const cib::Document&)> derive, bool may_time_out = false);
/// Returns a part with one step of the kind `perform`.
[[nodiscard]] Part action(std::function<Status()> perform);
/// Returns a part without an effect. As the last one, it lets an interruption of the part before it cause a revert.
[[nodiscard]] Part checkpoint();

/// Runs its parts in order. After a failure, it runs the reverts of the finished parts in reverse order.
class Sequence final : public StepMachine {
 public:
  /// After a revert, the error is `reverted(cause)` or `revert_failed(cause, error)`. The default is the cause alone.
  explicit Sequence(const MessageCode<1>* reverted = nullptr, const MessageCode<2>* revert_failed = nullptr)
      : reverted_(reverted), revert_failed_(revert_failed) {}

  /// Appends a part. Both arguments can be null.
  void add(Part change, Part revert = nullptr) { parts_.push_back({std::move(change), std::move(revert)}); }
  /// Makes the next steps revert the finished parts. A sequence that has succeeded can then run once more.
  void revert(Error cause) { cause_ = std::move(cause); }
  /// Returns the error that has started the revert.
  [[nodiscard]] const std::optional<Error>& cause() const { return cause_; }

  [[nodiscard]] Step next(const cib::Document& document, const forecast::Conditions& conditions,
                          const Outcome& outcome) override;

 private:
  struct Entry {
    Part change, revert;
  };

  const MessageCode<1>* reverted_;
  const MessageCode<2>* revert_failed_;
  std::vector<Entry> parts_;
  std::size_t finished_ = 0;  ///< the number of parts that have finished and are not reverted
  std::optional<Error> cause_;
  bool has_reverted_ = false;
};

}  // namespace relevo::procedure
