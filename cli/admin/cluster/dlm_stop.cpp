// Compares the lockspaces of the kernel with the resources that the resource manager would stop.
#include "cli/admin/cluster/dlm_stop.hpp"

#include "cli/session/session.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/stop.hpp"
#include "common/base/text.hpp"
#include "common/io/dlm.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/supervisor.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/takeover/dlm_resources.hpp"

namespace relevo::cli::cluster_admin {
namespace {

bool has_lockspaces(const io::Root& root) {
  return !io::dlm_lockspaces().empty() &&
         is_alive(supervisor::what_runs(root).daemons[supervisor::membershipd].process);
}

Status refuse_dlm_stop(const UserMessage& advice) {
  return fail(msg::supervisor::dlm_blocks_stop(join(io::dlm_lockspaces(), ", "), advice));
}

/// Fails if a stop of the resource manager would leave a lockspace, or would hang in DLM.
Status check_can_release(const io::Root& root) {
  namespace text = msg::supervisor;
  if (!has_lockspaces(root)) return {};
  if (!supervisor::resmgr_answers(root)) return refuse_dlm_stop(text::dlm_resmgr_unavailable());
  session::CibSource source;
  source.root = root.prefix;
  const auto session = session::Session::open(source);
  if (!session) return pass(session.error());
  // In safe mode, the resource manager stops nothing, and the configuration could crash this command.
  if (cib::has_notice(session->document(), cib::safe_mode_notice))
    return refuse_dlm_stop(text::dlm_resmgr_unavailable());
  if (!session->snapshot().quorate) return refuse_dlm_stop(text::dlm_needs_quorum());
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  const auto node = scheduler::find_node(cluster, session->snapshot().local_node);
  if (!node) return refuse_dlm_stop(text::dlm_resmgr_unavailable());
  if (const auto unmanaged = takeover::unmanaged_dlm_resources(cluster, *node); !unmanaged.empty())
    return refuse_dlm_stop(text::dlm_resources_unmanaged(join(unmanaged, ", ")));
  // The lockspaces are listed after the CIB, so that a resource that has just stopped causes no refusal.
  if (!takeover::resources_own_lockspaces(cluster, *node, io::dlm_lockspaces()))
    return refuse_dlm_stop(text::dlm_release_manually());
  return {};
}

}  // namespace

Status check_no_lockspaces(const io::Root& root) {
  return has_lockspaces(root) ? refuse_dlm_stop(msg::supervisor::dlm_use_standby()) : Status{};
}

Status release_lockspaces(const io::Root& root) {
  if (!has_lockspaces(root)) return {};
  if (auto possible = check_can_release(root); !possible) return possible;
  if (auto stopped = supervisor::stop_local_resmgr(root); !stopped) return stopped;
  // The kernel may remove a lockspace shortly after its last user has exited.
  if (wait_until([&] { return !has_lockspaces(root); }, 3s, 50ms)) return {};
  return refuse_dlm_stop(msg::supervisor::dlm_resmgr_unavailable());
}

void add_dlm_handler(hostd::Handlers& handlers) {
  handlers.add(hostd::ops.release_dlm, [](const hostd::DlmRelease& request, const hostd::Respond<>& respond) {
    respond.with((request.only_check ? check_can_release : release_lockspaces)(io::find_root("")));
  });
}

}  // namespace relevo::cli::cluster_admin
