// Connects the rules of cli/plans/files to the store and to the units.
#include "cli/admin/files/local_files.hpp"

#include <unistd.h>

#include <algorithm>
#include <set>

#include "cli/admin/files/activation.hpp"
#include "cli/admin/signing/signed_requests.hpp"
#include "cli/diagnosis/doctor/service_files.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/file_sync.hpp"
#include "common/message/codes/general.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/status/update_progress.hpp"

namespace relevo::cli::files {
namespace {

/// An open file on cluster storage could make its unmount fail, and such a path is the same on all nodes anyway.
Status check_storage(const LocalCluster& cluster, const Strings& paths) {
  const auto node = scheduler::find_node(cluster.state(), cluster.node());
  const auto managed = node ? relevo::doctor::managed_mount_points(cluster.state(), *node) : Strings();
  for (const auto& mount_point : doctor::read_local_mounts(managed).excluded)
    for (const auto& path : paths)
      // A host that boots from a SAN still has its own root file system.
      if (mount_point != "/" && file_sync::paths_overlap(path, mount_point))
        return fail(ErrorKind::invalid, msg::file_sync::path_on_storage(path, mount_point));
  return {};
}

Error conflict_error(Verdict verdict, const std::string& service, const Summary& own, const Revision& offered) {
  constexpr std::size_t max_names = 5;
  if (verdict == Verdict::has_newer) return {msg::file_sync::has_newer(own.header.number, service), ErrorKind::exists};
  if (verdict == Verdict::diverged) return {msg::file_sync::diverged(own.header.number, service), ErrorKind::exists};
  auto paths = conflicting_edits(own, offered);
  if (paths.size() > max_names) {
    paths.resize(max_names);
    paths.emplace_back("...");
  }
  return {msg::file_sync::edited(join(paths, ", "), service), ErrorKind::exists};
}

void add_unloaded(State& state, const Strings& paths) {
  for (const auto& path : paths)
    if (!service::is_listed(state.unloaded, path)) state.unloaded.push_back(path);
}

}  // namespace

Status require_root() {
  if (::geteuid() != 0) return fail(ErrorKind::permission, msg::file_sync::needs_root());
  return io::find_root("").prefix.empty() ? Status() : fail(ErrorKind::unsupported, msg::file_sync::other_root());
}

Result<Revision> new_revision(const std::vector<Header>& parents, Snapshot files, bool is_deployed,
                              const std::string& node) {
  constexpr std::size_t id_length = 12;
  // Every reader of the CIB sees the ID, and must not be able to test a guess of the files.
  const auto secret = signing::signature_of("file revision", "");
  if (!secret) return pass(secret.error());
  auto revision = make_revision(parents, std::move(files), is_deployed, [&](const std::string& text) {
    return model::md5_hex(*secret + text).substr(0, id_length);
  });
  revision.header.time = io::local_now().at.seconds;
  revision.header.node = node;
  return revision;
}

LocalCluster::LocalCluster(doctor::LocalCib cib, cib::Document document, std::string node)
    : cib_(std::move(cib)),
      document_(std::move(document)),
      state_(scheduler::read_cluster_state(document_, io::local_now().at, io::local_now().utc_offset)),
      node_(std::move(node)) {}

Result<LocalCluster> LocalCluster::read() {
  auto cib = doctor::read_local_cib({});
  if (!cib.document) return fail(ErrorKind::not_connected, cib.error);
  auto document = std::move(*cib.document);
  auto node = cib.node.empty() ? doctor::list_hosts({}).local : cib.node;
  return LocalCluster(std::move(cib), std::move(document), std::move(node));
}

bool LocalCluster::is_updating() const {
  const auto progress = status::read_update_progress(cib_.snapshot);
  return progress && progress->is_running(state_.now);
}

std::string LocalCluster::certbot_service() const {
  for (const auto& one : file_sync::declarations(document_))
    if (service::is_listed(one.paths, file_sync::certbot_directory)) return one.service;
  return {};
}

std::vector<UserMessage> describe(const std::string& node, const Displaced& displaced) {
  std::vector<UserMessage> lines;
  if (!displaced.saved.empty()) lines.push_back(msg::file_sync::saved(node, displaced.saved));
  for (const auto& path : displaced.renamed) lines.push_back(msg::file_sync::renamed(node, path));
  return lines;
}

LocalFiles::LocalFiles(file_sync::Declaration declaration, service::Service service, std::string node)
    : declaration_(std::move(declaration)),
      service_(std::move(service)),
      node_(std::move(node)),
      store_(file_sync::files_instance(declaration_.service)) {}

Result<LocalFiles> LocalFiles::open(const LocalCluster& cluster, const std::string& name,
                                    const std::optional<Scope>& planned) {
  const auto all = file_sync::declarations(cluster.document());
  const auto found = std::ranges::find(all, name, &file_sync::Declaration::service);
  if (found == all.end() && !planned) return fail(ErrorKind::not_found, msg::file_sync::not_declared(name));
  auto declaration = planned ? file_sync::Declaration{name, planned->paths, planned->local_files} : *found;
  const auto allowed = file_sync::check_declaration(declaration, all).and_then([&] {
    return check_storage(cluster, declaration.paths);
  });
  if (!allowed) return pass(allowed.error());
  auto service = service::find_service(cluster.document(), name).value_or(service::Service());
  // The name of a new service can be that of another one's unit or group.
  if (service.definition.name != name) service = {};
  LocalFiles files(std::move(declaration), std::move(service), cluster.node());
  Strings in_use;
  for (const auto& one : all) in_use.push_back(file_sync::files_instance(one.service));
  files.store_.inherit(files.scope(), in_use);
  return files;
}

std::vector<Revision> LocalFiles::revisions_in_use(const State& state) const {
  std::vector<Revision> revisions;
  for (const auto& id : state.history) {
    if (auto revision = store_.revision(id)) revisions.push_back(std::move(*revision));
    if (!revisions.empty() && revisions.back().header.is_deployed) break;
  }
  return revisions;
}

Strings LocalFiles::paths_to_load(const State& state, const Snapshot& files) const {
  std::set<std::string> paths(state.unloaded.begin(), state.unloaded.end());
  for (auto& revision : revisions_in_use(state))
    for (auto& path : differing_paths({files.scope, std::move(revision.files.tree)}, files))
      paths.insert(std::move(path));
  return {paths.begin(), paths.end()};
}

Result<Displaced> LocalFiles::install(const LocalState& local, const Snapshot& files, State state,
                                      const Revision* added) const {
  bool was_running = false;
  auto displaced = store_.install(local.disk, files, state, added, [&] {
    return await_starts(service_).map([&] { was_running = is_running_here(service_); });
  });
  if (!displaced || was_running || state.unloaded.empty()) return displaced;
  // Any start from now on reads the new files.
  const auto changed = std::exchange(state.unloaded, {});
  return reload_unit_files(changed).and_then([&] { return store_.save(state); }).map([&] { return *displaced; });
}

Result<Receipt> LocalFiles::receive(const Revision& revision, const std::string& overwritten) const {
  // The node's own declaration limits what another node can write here.
  const auto offered = revision.within(scope());
  const auto local = check_revision(revision).and_then([&] { return read(); });
  if (!local) return pass(local.error());
  const auto own = summarize(local->revision, local->disk);
  if (const auto verdict = judge_offer(own, offered, overwritten); verdict != Verdict::install)
    return pass(conflict_error(verdict, name(), own, offered));
  const auto changed = differing_paths(local->disk, offered.files);
  if (changed.empty() && own.header.id == offered.header.id && local->revision.files == offered.files &&
      (own.header.is_deployed || !offered.header.is_deployed))
    return load().map([] { return Receipt(); });

  auto state = local->state.with_revision(offered.header.id);
  add_unloaded(state, changed);
  // Edits that all nodes share are already on the disk, but the units may never have read them.
  if (offered.header.is_deployed) add_unloaded(state, paths_to_load(local->state, offered.files));
  state.previous = own.header.id;
  const auto displaced = install(*local, offered.files, state, &offered);
  if (!displaced) return pass(displaced.error());
  Receipt receipt{*displaced, own.has_new_paths || !overwritten.empty() || !displaced->renamed.empty(), true};
  return load().map([&] { return receipt; });
}

Status LocalFiles::withdraw(const std::string& id, bool is_rejected) const {
  const auto local = read();
  if (!local) return pass(local.error());
  auto state = local->state;
  const auto previous = std::exchange(state.previous, std::nullopt);
  if (local->revision.header.id != id || !previous) return {};
  const auto before = store_.files_before();
  if (!before) return pass(before.error());
  state.history.erase(state.history.begin(), std::ranges::find(state.history, *previous));
  state.rejected = is_rejected ? id : "";
  add_unloaded(state, differing_paths(local->disk, *before));
  return install(*local, *before, state).and_then([&](const Displaced&) {
    auto loaded = load();
    if (is_rejected) clear_failures(service_, node_);
    return loaded;
  });
}

Result<Displaced> LocalFiles::replace(const LocalState& local, const Snapshot& files, bool is_for_units) const {
  auto state = local.state;
  state.previous.reset();
  if (is_for_units) add_unloaded(state, differing_paths(local.disk, files));
  return install(local, files, state);
}

Status LocalFiles::load() const {
  auto local = read();
  if (!local || local->state.unloaded.empty()) return local.map([](const auto&) {});
  auto& state = local->state;
  // A postponed reload must not give the units an edit that no sync has tested.
  if (state.previous && !summarize(local->revision, local->disk).edits.empty()) return {};
  const auto changed = std::exchange(state.unloaded, {});
  if (auto reloaded = reload_unit_files(changed); !reloaded) return reloaded;
  auto activated =
      is_running_here(service_) ? activate(service_, node_, plan_activation(service_, changed, false)) : Status();
  if (!activated && activated.error().kind == ErrorKind::try_again) return activated;
  if (activated || !state.previous) return store_.save(state).and_then([&] { return activated; });
  const auto withdrawn = withdraw(local->revision.header.id, true);
  return fail(withdrawn ? msg::file_sync::returned(activated.error().reason)
                        : msg::file_sync::not_returned(activated.error().reason, withdrawn.error().reason));
}

}  // namespace relevo::cli::files
