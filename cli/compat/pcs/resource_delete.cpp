// Disables resources, waits for them to stop, and deletes them. resmgr/edit/removal implements the deletion.
#include "cli/compat/pcs/resource_delete.hpp"

#include <fmt/format.h>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/session/resource_location.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/enable_manage.hpp"
#include "resmgr/edit/removal.hpp"

namespace relevo::cli::pcs {
namespace {

std::vector<std::string> still_running(const Session& session, const std::vector<std::string>& ids) {
  std::vector<std::string> running;
  for (const auto& id : ids)
    if (!session::nodes_of(session, id).empty()) running.push_back(id);
  return running;
}

/// Disables the active resources and waits up to 2 minutes for them to stop.
/// They are stopped before the deletion, while the configuration still has the parameters that the agent needs.
Status stop_first(Session& session, const Arguments& arguments) {
  if (!session.live() || arguments.force || arguments.has("--no-stop") || arguments.plan) return {};
  const auto running = still_running(session, edit::to_stop_first(session.document(), arguments.words));
  if (running.empty()) return {};
  const auto names = join(running, ", ");
  fmt::print(stderr, "{} ", msg::pcs::stopping_before_delete(names));
  auto ok = session.commit(edit::disable({session.document()}, running).operations, {});
  if (ok) ok = session.client().wait_idle(std::chrono::minutes(2));
  if (ok) ok = session.refresh();
  const bool stopped = ok && still_running(session, running).empty();
  fmt::print(stderr, "{}\n", stopped ? msg::pcs::stop_succeeded() : msg::pcs::stop_failed());
  if (!ok) return ok;
  if (!stopped) return fail(msg::pcs::not_stopped_before_delete(names));
  return {};
}

}  // namespace

Status resource_delete(Arguments arguments) {
  if (arguments.empty()) return usage_error("resource delete");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto verb = [&](const edit::EditContext& context) { return edit::remove(context, arguments.words); };
  // Validate the deletion first, so that a rejected command stops nothing.
  if (const auto refusals = verb({session->document()}).errors; !refusals.empty())
    return fail(ErrorKind::invalid, join_messages(refusals, "\nError: "));
  if (auto ok = stop_first(*session, arguments); !ok) return ok;
  return cib_admin::run_edit(*session, arguments, verb);
}

}  // namespace relevo::cli::pcs
