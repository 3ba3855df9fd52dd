// Verifies that the imported resources have started, and rolls a failed takeover back to keepalived.
#include "cli/import/keepalived/rollback.hpp"

#include <algorithm>

#include "cli/import/keepalived/import_change.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/keepalived.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::cli::keepalived {
namespace {

/// Returns an error unless the primitive is active, has not failed and has no pending operation.
Status check_started(const status::ClusterView& cluster, const std::string& id) {
  const auto is_started = [&id](const status::ResourceLine& line) {
    return line.id == id && !line.nodes.empty() && !line.failed && line.pending.empty();
  };
  if (std::ranges::any_of(cluster.resources, is_started)) return {};
  for (const auto& failure : cluster.failed)
    if (failure.resource == id)
      return fail(failure.exit_reason.empty() ? msg::keepalived::operation_failed(failure.task, id, failure.node)
                                              : msg::keepalived::operation_failed_with_reason(
                                                    failure.task, id, failure.node, failure.exit_reason));
  return fail(msg::keepalived::resource_not_started(id));
}

Status check_all_started(session::Session& session, const std::vector<std::string>& resources) {
  if (auto read = session.refresh(); !read) return read;
  const auto cluster = status::build(session.document(), session.snapshot(), io::local_now());
  if (!cluster) return pass(cluster.error());
  for (const auto& id : resources) {
    const auto resource = edit::find_resource(session.document(), id);
    if (!resource) return fail(msg::keepalived::resource_removed(id));
    for (const auto& primitive : edit::primitives_in(*resource))
      if (auto started = check_started(*cluster, edit::vip::id_of(primitive)); !started) return started;
  }
  return {};
}

/// Reverts the import, and waits until the resources that it added have stopped.
Status undo_and_wait(session::Session& session, const cib::Document& original, const ImportPlan& plan) {
  if (auto undone = undo_import(session, original, plan); !undone) return undone;
  if (auto stopped = session.client().wait_idle(std::chrono::seconds(60)); !stopped) return stopped;
  // The tracker runs the notify_stop scripts 1.5 s after its stop. They must not follow keepalived's own notifications.
  pause_for(std::chrono::seconds(2));
  return session.refresh();
}

}  // namespace

Status verify_started(session::Session& session, const std::vector<std::string>& resources) {
  Status result;
  const auto has_started = [&] {
    result = check_all_started(session, resources);
    return result.has_value();
  };
  (void)wait_until(has_started, std::chrono::seconds(10), poll_interval);
  return result;
}

Status undo_import(session::Session& session, const cib::Document& original, const ImportPlan& plan) {
  if (auto read = session.refresh(); !read) return read;
  session::CommitOptions commit_options;
  commit_options.client = "import";
  return session.commit(undo_operations(session.document(), original, plan), commit_options);
}

UserMessage without_final_period(const UserMessage& cause) {
  if (cause.is(msg::keepalived::operation_failed_with_reason))
    return cause.with_argument("reason", without_final_period(cause.argument("reason")));
  if (!cause.code().empty()) return cause;
  auto text = cause.text();
  if (text.ends_with('.')) text.pop_back();
  return verbatim(text);
}

Error roll_back(session::Session& session, const cib::Document& original, const ImportPlan& plan, Preflight& preflight,
                const Reports& before, const Error& cause) {
  std::vector<std::string> nodes;
  for (const auto& [node, report] : before)
    if (report.runs_keepalived) nodes.push_back(node);
  const auto reason = without_final_period(cause.reason);
  const auto error = [&reason](const UserMessage& result) {
    return Error{msg::keepalived::takeover_failed(reason, result), ErrorKind::failed};
  };
  // keepalived must not start while the cluster may still hold an address that this import added.
  if (const auto removed = undo_and_wait(session, original, plan); !removed)
    return error(msg::keepalived::rollback_failed(removed.error().reason, join(nodes, ", ")));
  const auto after = preflight.restart_keepalived(nodes);
  auto stopped = nodes;
  std::erase_if(stopped, [&after](const std::string& node) {
    return after && after->contains(node) && after->at(node).runs_keepalived;
  });
  if (!stopped.empty()) return error(msg::keepalived::rollback_restart_failed(join(stopped, ", ")));
  return error(msg::keepalived::rolled_back(join(nodes, ", ")));
}

}  // namespace relevo::cli::keepalived
