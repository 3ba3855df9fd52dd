// Passes each outcome to the current part, and selects the next part when that one has ended.
#include "resmgr/procedure/sequence.hpp"

namespace relevo::procedure {
namespace {

class DerivedStep final : public StepMachine {
 public:
  DerivedStep(std::function<Step(const cib::Document&)> derive, bool may_time_out)
      : derive_(std::move(derive)), may_time_out_(may_time_out) {}

  Step next(const cib::Document& document, const forecast::Conditions& /*conditions*/,
            const Outcome& outcome) override {
    if (may_time_out_ && outcome.has_timed_out()) return {};
    if (outcome.kind != Outcome::Kind::conflict) {
      if (!outcome.has_succeeded()) return Step::ending(pass(outcome.cause()));
      if (last_ && last_ != Step::Kind::pause) return {};
    }
    auto step = derive_(document);
    // The driver has passed an outdated CIB. An action does not depend on it.
    if (outcome.read_error && step.kind != Step::Kind::perform) return Step::ending(pass(*outcome.read_error));
    last_ = step.kind;
    return step;
  }

 private:
  std::function<Step(const cib::Document&)> derive_;
  bool may_time_out_;
  std::optional<Step::Kind> last_;
};

}  // namespace

Part derived_step(std::function<Step(const cib::Document&)> derive, bool may_time_out) {
  return std::make_shared<DerivedStep>(std::move(derive), may_time_out);
}

Part action(std::function<Status()> perform) {
  return derived_step([perform = std::move(perform)](const cib::Document& /*document*/) {
    return Step{.kind = Step::Kind::perform, .perform = perform};
  });
}

Part checkpoint() {
  return action([] { return Status(); });
}

Step Sequence::next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) {
  // Only the part that has returned the previous step receives its outcome.
  auto next_of = [&, is_first = true](const Part& part) mutable {
    const auto own = std::exchange(is_first, false) ? outcome : Outcome{.read_error = outcome.read_error};
    return part ? part->next(document, conditions, own) : Step{};
  };
  while (!cause_) {
    if (finished_ == parts_.size()) return {};
    auto step = next_of(parts_[finished_].change);
    if (!step.is_last()) return step;
    if (step.kind == Step::Kind::failed)
      cause_ = std::move(step.error);
    else
      ++finished_;
  }
  const auto& reason = cause_->reason;
  for (; finished_ > 0; --finished_) {
    auto step = next_of(parts_[finished_ - 1].revert);
    step.stage = Step::Stage::revert;
    if (!step.is_last()) return step;
    // The earlier parts must stay if a later one remains. Watchdog fencing, for example, needs its arbiter.
    if (step.kind == Step::Kind::failed)
      return Step::ending(fail(cause_->kind, revert_failed_ ? (*revert_failed_)(reason, step.error.reason) : reason));
    has_reverted_ = has_reverted_ || parts_[finished_ - 1].revert != nullptr;
  }
  return Step::ending(fail(cause_->kind, has_reverted_ && reverted_ ? (*reverted_)(reason) : reason));
}

}  // namespace relevo::procedure
