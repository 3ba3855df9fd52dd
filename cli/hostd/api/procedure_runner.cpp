// The asynchronous driver of resmgr/procedure: each step is one request to the resource manager, followed by a read.
#include "cli/hostd/api/procedure_runner.hpp"

#include <utility>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/change_handler.hpp"
#include "common/base/assert.hpp"
#include "common/io/local_time.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/status/conditions.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::cli::hostd::api {

using procedure::Outcome;
using procedure::Step;

Result<Reading> Reading::of(const Result<resmgr::Snapshot>& snapshot, const io::Root& root, WallTime now) {
  auto parsed = snapshot.and_then(parse_snapshot);
  if (!parsed) return pass(parsed.error());
  return Reading{std::make_shared<const cib::Document>(std::move(parsed->document)),
                 status::conditions_of(parsed->snapshot, root, io::local_time(now))};
}

ProcedureRunner::ProcedureRunner(ChangeHandler& changes, const DaemonServices& services, AuthenticatedUser caller,
                                 std::shared_ptr<procedure::StepMachine> procedure, Callbacks callbacks)
    : changes_(changes),
      services_(services),
      caller_(std::move(caller)),
      procedure_(std::move(procedure)),
      callbacks_(std::move(callbacks)),
      pause_timer_(services.loop) {}

void ProcedureRunner::start(std::optional<Reading> read) {
  result_.read = std::move(read);
  result_.read ? derive_next({}, {}) : read_and_continue({});
}

void ProcedureRunner::read_and_continue(const Outcome& outcome) {
  changes_.fetch_snapshot([self = shared_from_this(), outcome](Result<resmgr::Snapshot> snapshot) {
    self->derive_next(outcome, std::move(snapshot));
  });
}

void ProcedureRunner::derive_next(Outcome outcome, std::optional<Result<resmgr::Snapshot>> snapshot) {
  using Derived = std::pair<Step, std::optional<Reading>>;
  // A procedure can read agent metadata and probe the network. The worker thread must not own this object, because the
  // callbacks hold a response channel, which only the event loop may destroy.
  auto derive = [procedure = procedure_, read = result_.read, outcome = std::move(outcome),
                 snapshot = std::move(snapshot), root = services_.root,
                 now = services_.loop.wall()]() mutable -> Derived {
    auto current = snapshot ? Reading::of(*snapshot, root, now) : Result<Reading>(*read);
    if (!current && !read) return {Step::ending(pass(current.error())), read};
    if (current)
      read = std::move(*current);
    else
      outcome.read_error = current.error();
    read->is_outdated = outcome.read_error.has_value();
    return {procedure->next(*read->document, read->conditions, outcome), read};
  };
  changes_.offload<Derived>(std::move(derive), [self = shared_from_this()](Derived derived) {
    self->result_.read = std::move(derived.second);
    self->perform(std::move(derived.first));
  });
}

void ProcedureRunner::perform(Step step) {
  RELEVO_ASSERT(step.kind != Step::Kind::perform, "an action would block the event loop");
  auto& last = result_.last;
  last.info.insert(last.info.end(), step.info.begin(), step.info.end());
  last.warnings.insert(last.warnings.end(), step.warnings.begin(), step.warnings.end());
  if (step.kind == Step::Kind::commit) return commit(std::move(step));
  if (step.kind == Step::Kind::ask_nodes) return ask_nodes(step.request);
  const auto self = shared_from_this();
  if (step.kind == Step::Kind::pause) return pause_timer_.after(step.time, [self] { self->read_and_continue({}); });
  if (step.kind != Step::Kind::failed) accept(result_.read->document->version());
  if (step.kind == Step::Kind::wait) {
    // The default allows the slowest resource to stop and start.
    const auto on_idle = [self](const auto& idle) {
      self->read_and_continue(idle ? Outcome{} : Outcome::of(pass(idle.error())));
    };
    return changes_.wait_until_idle(on_idle, step.time == 0s ? 30min : step.time);
  }
  step.info = std::move(last.info);
  step.warnings = std::move(last.warnings);
  last = std::move(step);
  callbacks_.on_end(result_);
  if (run_ != 0) end_claims();
}

void ProcedureRunner::end_claims() {
  changes_.end_run(run_, [self = shared_from_this()](const Result<nlohmann::json>& answer) {
    // A crash of the resource manager may be the reason why the run has ended.
    if (!answer && (answer.error().kind == ErrorKind::not_connected || answer.error().kind == ErrorKind::timeout))
      self->pause_timer_.after(2s, [self] { self->end_claims(); });
  });
}

void ProcedureRunner::commit(Step step) {
  if (auto claim = temporary::take_claim(step.edit.operations)) {
    static std::uint64_t last_run = 0;
    if (run_ == 0) run_ = ++last_run;
    claim->run = run_;
    step.edit.operations = temporary::with_claim(std::move(step.edit.operations), *claim);
  }
  // A revert before the acceptance follows a first commit that timed out. The client must receive that error.
  const bool is_progress = step.stage != Step::Stage::revert;
  const auto self = shared_from_this();
  const auto& read = result_.read->document;
  const auto on_answer = [self, is_progress, read_version = read->version()](const Result<nlohmann::json>& answer) {
    if (!answer) return self->read_and_continue(Outcome::of(pass(answer.error())));
    const auto version = resmgr::version_from(answer->value("version", nlohmann::json::object()));
    self->steps_.record(read_version, version);
    self->result_.committed = version;
    if (is_progress) self->accept(version);
    self->read_and_continue({});
  };
  const auto on_conflict = [self, is_progress] {
    if (is_progress && !self->is_accepted_ && self->callbacks_.on_outdated) return self->callbacks_.on_outdated();
    self->read_and_continue({Outcome::Kind::conflict});
  };
  changes_.send(caller_, cib::parse_client_name(steps_.client_name(caller_.client_name())), read, std::move(step.edit),
                on_answer, on_conflict);
}

void ProcedureRunner::ask_nodes(const std::string& request) {
  const auto args = resmgr::read_json(request);
  if (!args) return read_and_continue(Outcome::of(pass(args.error())));
  services_.request(caller_.session.user, ops.service, *args, [self = shared_from_this()](const Reply& reply) {
    if (!reply.ok()) return self->read_and_continue(Outcome::of(fail(reply.reason())));
    self->result_.node_answer = resmgr::write_json(reply.body);
    self->read_and_continue({.answer = self->result_.node_answer});
  });
}

void ProcedureRunner::accept(const cib::Version& version) {
  if (!std::exchange(is_accepted_, true) && callbacks_.on_accepted) callbacks_.on_accepted(version);
}

}  // namespace relevo::cli::hostd::api
