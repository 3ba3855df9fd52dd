// Compares resource locations before and after a change, and prints the summary for interactive users.
#include "cli/admin/cib/change_summary.hpp"

#include <unistd.h>

#include <fmt/format.h>

#include "common/io/local_time.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::cib_admin {
namespace {

/// Returns where the primitives and instances run. Groups and clones would only repeat their members.
edit::ResourceLocations primitive_locations(const session::Session& session) {
  edit::ResourceLocations locations;
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  for (const auto& instance : cluster.instances)
    for (const auto history : instance.active)
      locations.emplace(instance.history_name, cluster.nodes[cluster.histories[history].node].name);
  return locations;
}

}  // namespace

ChangeSummary::ChangeSummary(session::Session& session, const EditOptions& options)
    : start_time_(std::chrono::steady_clock::now()) {
  const bool is_interactive = ::isatty(STDOUT_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0;
  if (!is_interactive || !session.live() || options.plan || options.json || options.wait) return;
  session_ = &session;
  before_ = primitive_locations(session);
}

void ChangeSummary::print() {
  if (session_ == nullptr) return;
  const auto idle = session_->client().wait_idle(std::chrono::seconds(5));
  const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - start_time_;
  if (!session_->refresh()) return;
  const auto moves = edit::moves_text(before_, primitive_locations(*session_));
  if (!idle)
    fmt::print("Done{}{}. Actions are still in progress; run 'relevo status' to follow them. ",
               moves.empty() ? "" : ": ", moves);
  else if (moves.empty())
    fmt::print("Done. No resources were started, stopped or moved. ");
  else
    fmt::print("{} in {:.1f} s. ", moves, elapsed.count());
  fmt::print("To revert the change, run 'relevo undo'.\n");
}

}  // namespace relevo::cli::cib_admin
