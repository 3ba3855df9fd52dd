// Runs the deletion procedure and prints its progress, or deletes resources without stopping them.
#include "cli/compat/pcs/resource_delete.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "cli/admin/cib/change_summary.hpp"
#include "cli/admin/cib/run_edit.hpp"
#include "cli/admin/resource/run_procedure.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/removal.hpp"
#include "resmgr/procedure/deletion.hpp"

namespace relevo::cli::pcs {
namespace {

/// How long a deletion waits for the resources to stop, unless --wait is longer.
constexpr Duration shortest_stop_limit = std::chrono::minutes(2);

/// Stops the resources and deletes them. Prints the line `Attempting to stop: web... Stopped` in two parts.
Status stop_and_delete(Session& session, const Arguments& arguments) {
  using procedure::Step;
  using resource_admin::print_progress;
  bool is_stopping = false;
  const auto before_step = [&](const Step& step) {
    if (step.is_last()) return;
    if (step.stage == Step::Stage::temporary_edit && !step.info.empty() && !std::exchange(is_stopping, true))
      print_progress(fmt::format("{} ", step.info.front()));
    if (step.stage == Step::Stage::final_edit && std::exchange(is_stopping, false))
      print_progress(fmt::format("{}\n", msg::pcs::stop_succeeded()));
  };
  const auto after_commit = [](const Step& step) {
    if (step.stage != Step::Stage::final_edit) return;
    for (const auto& line : step.info) print_progress(fmt::format("{}\n", line));
    for (const auto& warning : step.warnings) print_progress(fmt::format("Warning: {}\n", warning));
  };
  cib_admin::ChangeSummary summary(session, arguments);
  auto steps = procedure::deletion(arguments.words);
  const auto limit = std::max(shortest_stop_limit, arguments.wait.value_or(Duration()));
  auto done = resource_admin::run_procedure(session, steps, {arguments.client, limit, before_step, after_commit});
  if (is_stopping) print_progress(fmt::format("{}\n", done ? msg::pcs::stop_succeeded() : msg::pcs::stop_failed()));
  if (!done) return done;
  summary.print();
  // An empty commit performs --wait, with the same output as for every other change.
  return arguments.wait ? session.commit({}, arguments) : Status{};
}

}  // namespace

Status resource_delete(Arguments arguments) {
  if (arguments.empty()) return usage_error("resource delete");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto verb = [&](const edit::EditContext& context) { return edit::remove(context, arguments.words); };
  if (!session->live() || arguments.force || arguments.has("--no-stop") || arguments.plan)
    return cib_admin::run_edit(*session, arguments, verb);
  // The procedure would report only the first unknown resource.
  if (const auto refusals = verb({session->document()}).errors; !refusals.empty())
    return fail(ErrorKind::invalid, join_messages(refusals, "\nError: "));
  return stop_and_delete(*session, arguments);
}

}  // namespace relevo::cli::pcs
