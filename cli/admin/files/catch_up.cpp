// plan_catch_up() decides. A node asks the others only while the published reports show a difference.
#include "cli/admin/files/catch_up.hpp"

#include <algorithm>

#include "cli/admin/files/publication.hpp"
#include "cli/diagnosis/doctor/comparison.hpp"
#include "common/message/codes/comparison.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/takeover/comparison_findings.hpp"

namespace relevo::cli::files {
namespace {

using Notes = std::vector<UserMessage>;

/// Records the files that all nodes have. The caller must then offer the revision to the other nodes.
Result<Revision> adopt(const LocalFiles& files, const LocalState& local, const std::vector<Header>& parents,
                       const std::string& node) {
  auto revision = check_source(local.disk).and_then([&] { return new_revision(parents, local.disk, false, node); });
  const auto saved = revision.and_then([&](const Revision& made) { return files.store().record(made, local.state); });
  return saved ? revision : pass(saved.error());
}

Result<Notes> catch_up_with(const LocalCluster& cluster, const std::string& name) {
  const auto files = LocalFiles::open(cluster, name);
  auto local = files.and_then([](const LocalFiles& opened) { return opened.read(); });
  // Only an administrator can correct files that break a limit, so an early retry would not help.
  if (files && !local && local.error().kind == ErrorKind::invalid) return Notes();
  if (!local) return pass(local.error());
  Strings nodes;
  bool needs_files = !local->state.history.empty(), is_settled = cluster.is_live();
  for (const auto& one : file_sync::node_revisions(cluster.state(), files->declaration())) {
    is_settled &= one.state == file_sync::NodeState::current;
    needs_files |= one.node == cluster.node();
    if (one.node != cluster.node()) nodes.push_back(one.node);
  }
  if (!needs_files || (is_settled && local->state.unloaded.empty())) return Notes();
  // A node that is off takes seconds to time out, so the lock comes afterward.
  const auto others = summaries_of(ask_nodes(nodes, {action::inspect, name}));
  auto lock = files->store().lock(0s);
  if (!lock) return Notes();
  if (const auto loaded = files->load(); !loaded) return pass(loaded.error());
  local = files->read();
  if (!local) return pass(local.error());
  const auto plan = plan_catch_up(summarize(local->revision, local->disk), others, others.size() == nodes.size(),
                                  local->state.rejected);
  if (!plan.source.empty()) return fetch_from(plan.source, *files, cluster.node());
  if (plan.parents.empty()) return Notes();
  const auto revision = adopt(*files, *local, plan.parents, cluster.node());
  if (!revision) return pass(revision.error());
  lock->reset();
  // Otherwise a further edit on another node would conflict with this revision.
  (void)ask_nodes(nodes, {.action = action::install, .service = name, .revision = *revision});
  return Notes{msg::file_sync::adopted(name, revision->header.number)};
}

/// Returns whether the published comparison of this node has a finding that a sync may have ended.
bool has_finding_about_files(const LocalCluster& cluster) {
  return std::ranges::any_of(takeover::comparison_findings(cluster.state()), [&](const auto& finding) {
    return finding.node == cluster.node() &&
           (finding.is_status_warning || finding.remedy.is(msg::comparison::fix_by_sync));
  });
}

}  // namespace

Result<Notes> fetch_from(const std::string& source, const LocalFiles& files, const std::string& node) {
  const auto answer = ask_node(source, {action::fetch, files.name()});
  if (!answer) return in_context(answer.error(), source);
  return files.receive(answer->revision).map([&](const Receipt& receipt) {
    Notes notes;
    if (receipt.is_new) notes = describe(node, receipt.displaced);
    if (receipt.is_new)
      notes.insert(notes.begin(), msg::file_sync::fetched(node, answer->revision.header.number, files.name(), source));
    return notes;
  });
}

hostd::CatchUpLog catch_up() {
  hostd::CatchUpLog log;
  // The reports decide whether the other nodes are asked, so they must include the latest local edits.
  (void)refresh_node();
  const auto cluster = LocalCluster::read();
  if (!cluster) return log;
  for (const auto& one : file_sync::declarations(cluster->document())) {
    const auto notes = catch_up_with(*cluster, one.service);
    note_result(one.service, notes.map([](const auto&) {}));
    if (notes) std::ranges::move(texts_of(*notes), std::back_inserter(log.changes));
    if (!notes && notes.error().kind != ErrorKind::exists)
      log.error = msg::file_sync::catch_up_failed(one.service, notes.error().reason);
  }
  if (const auto published = refresh_node(); !published && log.error.empty()) log.error = published.error().reason;
  if (cluster->is_live() && has_finding_about_files(*cluster)) doctor::compare_periodically({}, false);
  return log;
}

}  // namespace relevo::cli::files
