// Calls a verb, prints its messages and commits its operations. Retries after a conflict with a concurrent change.
#include "cli/pcs/carry_out.hpp"

#include <fmt/format.h>

#include "cli/access/surroundings.hpp"
#include "cli/pcs/answer.hpp"
#include "cli/pcs/move_outcome.hpp"
#include "cli/pcs/where.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::pcs {
namespace {

/// Prints where the resource runs. If its state is not the expected one, returns an error with the failed action.
Status tell_outcome(const Session& session, const std::string& id, bool should_run) {
  const auto nodes = nodes_of(session, id);
  const auto where = location_text(session, id);
  if (nodes.empty() != should_run) {
    fmt::print(stderr, "resource '{}' is {}\n", id, where);
    return {};
  }
  const auto failure = failed_action(session.document(), id, should_run ? "start" : "stop");
  return fail("resource '{0}' is {1}{2}{3}. See 'relevo explain {0}'", id, where, failure.empty() ? "" : ": ", failure);
}

/// Makes one attempt. Only the first attempt prints information and warnings, so that retries do not repeat them.
Status carry_out_once(access::Session& session, const Arguments& arguments, const Verb& verb, bool is_first) {
  auto change = verb({session.document(), arguments.force, session.live()});
  if (!change) return pass(change.error());
  if (is_first) {
    for (const auto& line : change->info) fmt::print(stderr, "{}\n", line);
    for (const auto& warning : change->warnings) fmt::print(stderr, "Warning: {}\n", warning);
  }
  if (!change->refusals.empty())
    return fail(change->is_gone ? ErrorKind::not_found : ErrorKind::invalid, "{}", join(change->refusals, "\nError: "));
  if (change->operations.empty()) return {};
  Answer answer(session, arguments);
  auto done = session.commit(std::move(change->operations), arguments);
  if (done) answer.tell();
  return done;
}

}  // namespace

Status carry_out(const Arguments& arguments, const Verb& verb) {
  auto session = access::Session::open(arguments);
  return session ? carry_out(*session, arguments, verb) : pass(session.error());
}

Status carry_out(access::Session& session, const Arguments& arguments, const Verb& verb) {
  constexpr int tries = 20;
  Status done;
  // After try_again the session has already read the CIB again, so the next attempt sees the concurrent change.
  for (int i = 0; i < tries; ++i) {
    done = carry_out_once(session, arguments, verb, i == 0);
    if (done || done.error().kind != ErrorKind::try_again) break;
  }
  return done;
}

Status carry_out(const Arguments& arguments, const Verb& verb, const std::vector<std::string>& resources,
                 bool should_run) {
  auto session = access::Session::open(arguments);
  if (!session) return pass(session.error());
  auto done = carry_out(*session, arguments, verb);
  if (!done || !arguments.wait || arguments.plan || !session->live()) return done;
  if (auto read = session->refresh(); !read) return read;
  for (const auto& id : resources)
    if (auto told = tell_outcome(*session, id, should_run); !told) return told;
  return {};
}

verbs::LookAround looking_around(const verbs::Asked& asked, const Arguments& arguments) {
  return asked.live ? access::look_around(arguments.root) : verbs::LookAround();
}

}  // namespace relevo::cli::pcs
