// Calls a verb, prints its messages and commits its operations. Retries after a conflict with a concurrent change.
#include "cli/admin/cib/run_edit.hpp"

#include <fmt/format.h>

#include "cli/admin/cib/change_summary.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/session/conflict_retry.hpp"
#include "cli/session/resource_location.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/procedure/failed_action.hpp"

namespace relevo::cli::cib_admin {
namespace {

/// Prints where the resource runs. If its state is not the expected one, returns an error with the failed action.
Status report_outcome(const session::Session& session, const std::string& id, bool should_run) {
  const auto nodes = session::nodes_of(session, id);
  const auto where = session::location_message(session, id);
  if (nodes.empty() != should_run) {
    fmt::print(stderr, "{}\n", msg::pcs::resource_location(id, where));
    return {};
  }
  const auto failure = procedure::failed_action(session.document(), id, should_run ? "start" : "stop");
  if (failure.empty()) return fail(msg::pcs::unexpected_state(id, where));
  return fail(msg::pcs::unexpected_state_after_failure(id, where, failure));
}

/// Implements --wait for a change that was already made. The cluster may still be acting on it.
Status wait_without_change(session::Session& session, const EditOptions& options) {
  if (!options.wait || options.plan) return {};
  if (!session.live()) return fail(ErrorKind::invalid, msg::session::file_with_wait());
  return session.client().wait_idle(*options.wait);
}

/// Makes one attempt. Only the first attempt prints information and warnings, so that retries do not repeat them.
Status run_edit_once(session::Session& session, const EditOptions& options, const EditFunction& verb, bool is_first) {
  auto change = verb({session.document(), options.force, session.live()});
  if (!change) return pass(change.error());
  if (is_first) {
    for (const auto& line : change->info) fmt::print(stderr, "{}\n", line);
    for (const auto& warning : change->warnings) fmt::print(stderr, "Warning: {}\n", warning);
  }
  if (!change->errors.empty())
    return fail(change->not_found ? ErrorKind::not_found : ErrorKind::invalid,
                join_messages(change->errors, "\nError: "));
  if (change->operations.empty()) return wait_without_change(session, options);
  ChangeSummary summary(session, options);
  auto done = session.commit(std::move(change->operations), options);
  if (done) summary.print();
  return done;
}

}  // namespace

Status run_edit(const EditOptions& options, const EditFunction& verb) {
  auto session = session::Session::open(options);
  return session ? run_edit(*session, options, verb) : pass(session.error());
}

Status run_edit(session::Session& session, const EditOptions& options, const EditFunction& verb) {
  session::ConflictRetry retry;
  for (bool is_first = true;; is_first = false) {
    auto done = run_edit_once(session, options, verb, is_first);
    if (done || !session::is_concurrent_change(done.error())) return done;
    if (auto prepared = retry.prepare_next_attempt(session); !prepared) return prepared;
  }
}

Status run_edit(const EditOptions& options, const EditFunction& verb, const std::vector<std::string>& resources,
                bool should_run) {
  auto session = session::Session::open(options);
  return session ? run_edit(*session, options, verb, resources, should_run) : pass(session.error());
}

Status run_edit(session::Session& session, const EditOptions& options, const EditFunction& verb,
                const std::vector<std::string>& resources, bool should_run) {
  auto done = run_edit(session, options, verb);
  if (!done || !options.wait || options.plan || !session.live()) return done;
  if (auto read = session.refresh(); !read) return read;
  for (const auto& id : resources)
    if (auto reported = report_outcome(session, id, should_run); !reported) return reported;
  return {};
}

edit::AddressProbe address_probe(const edit::EditContext& context, const EditOptions& options) {
  return context.live ? session::address_checker(options.root) : edit::AddressProbe();
}

}  // namespace relevo::cli::cib_admin
