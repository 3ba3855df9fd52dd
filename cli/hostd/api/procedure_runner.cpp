// The asynchronous driver of resmgr/procedure: each step is one request to the resource manager, followed by a read.
#include "cli/hostd/api/procedure_runner.hpp"

#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/change_handler.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/client/protocol.hpp"

namespace relevo::cli::hostd::api {

ProcedureRunner::ProcedureRunner(ChangeHandler& changes, io::Loop& loop, AuthenticatedUser caller,
                                 std::shared_ptr<procedure::Procedure> procedure, Callbacks callbacks)
    : changes_(changes),
      loop_(loop),
      caller_(std::move(caller)),
      procedure_(std::move(procedure)),
      callbacks_(std::move(callbacks)) {}

void ProcedureRunner::start(const std::shared_ptr<const cib::Document>& read) { perform_next(read, {}); }

void ProcedureRunner::perform_next(const std::shared_ptr<const cib::Document>& read,
                                   const procedure::Outcome& outcome) {
  using Kind = procedure::Step::Kind;
  auto step = procedure_->next(*read, io::local_time(loop_.wall()), outcome);
  if (step.kind == Kind::failed) return callbacks_.on_end(pass(step.error));
  if (step.kind == Kind::commit) {
    // A revert before the acceptance follows a first commit that timed out. The client must receive that error.
    return commit(read, std::move(step.edit), step.stage != procedure::Step::Stage::revert);
  }
  accept(read->version());
  if (step.kind == Kind::done) return callbacks_.on_end({});
  changes_.wait_until_idle([self = shared_from_this()](const Result<nlohmann::json>& idle) {
    self->read_and_continue(procedure::Outcome::of(idle ? Status{} : Status(pass(idle.error()))));
  });
}

void ProcedureRunner::commit(const std::shared_ptr<const cib::Document>& read, cib::Edit edit, bool is_progress) {
  const auto self = shared_from_this();
  const auto on_answer = [self, is_progress, read_version = read->version()](const Result<nlohmann::json>& answer) {
    if (!answer) return self->read_and_continue(procedure::Outcome::of(pass(answer.error())));
    const auto version = resmgr::version_from(answer->value("version", nlohmann::json::object()));
    self->steps_.record(read_version, version);
    if (is_progress) self->accept(version);
    self->read_and_continue({});
  };
  const auto on_conflict = [self, is_progress] {
    if (is_progress && !self->is_accepted_) return self->callbacks_.on_outdated();
    self->read_and_continue({procedure::Outcome::Kind::conflict});
  };
  changes_.send(caller_, cib::parse_client_name(steps_.client_name(caller_.client_name())), read, std::move(edit),
                on_answer, on_conflict);
}

void ProcedureRunner::read_and_continue(const procedure::Outcome& outcome) {
  changes_.fetch_snapshot([self = shared_from_this(), outcome](const Result<resmgr::Snapshot>& snapshot) {
    auto parsed = snapshot.and_then(parse_snapshot);
    if (!parsed) return self->callbacks_.on_end(self->procedure_->abandon(outcome, parsed.error()));
    self->perform_next(std::make_shared<const cib::Document>(std::move(parsed->document)), outcome);
  });
}

void ProcedureRunner::accept(const cib::Version& version) {
  if (!std::exchange(is_accepted_, true)) callbacks_.on_accepted(version);
}

}  // namespace relevo::cli::hostd::api
