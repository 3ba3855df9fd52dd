// The declared files of a service on this node: how the node reads them, and how it installs a revision.
// These functions need root.
#pragma once

#include "cli/admin/files/disk/store.hpp"
#include "cli/diagnosis/doctor/local.hpp"
#include "cli/plans/service/configuration.hpp"

namespace relevo::cli::files {

/// Refuses any user but root, and a cluster below another root directory.
Status require_root();
/// Returns a revision that this node makes now. Its ID depends on the cluster key.
Result<Revision> new_revision(const std::vector<Header>& parents, Snapshot files, bool is_deployed,
                              const std::string& node);

/// What this node knows about the cluster. Without a resource manager, that is its stored configuration.
class LocalCluster {
 public:
  /// Errors: not_connected, if the node has no configuration either.
  static Result<LocalCluster> read();

  [[nodiscard]] const cib::Document& document() const { return document_; }
  [[nodiscard]] const scheduler::ClusterState& state() const { return state_; }
  [[nodiscard]] const std::string& node() const { return node_; }
  /// Returns whether the resource manager has answered, and has the state of its partition.
  [[nodiscard]] bool is_live() const { return cib_.snapshot.synced; }
  [[nodiscard]] bool is_fencing() const { return cib_.is_fencing; }
  /// Returns whether `relevo cluster update` is running.
  [[nodiscard]] bool is_updating() const;
  /// Returns the service that declares certbot's directory, or an empty string.
  [[nodiscard]] std::string certbot_service() const;

 private:
  LocalCluster(doctor::LocalCib cib, cib::Document document, std::string node);

  doctor::LocalCib cib_;
  cib::Document document_;
  scheduler::ClusterState state_;
  std::string node_;
};

/// What a node has done with a revision.
struct Receipt {
  Displaced displaced{};
  bool has_replaced_own_files = false;  ///< the displaced files include some that no earlier sync had put there
  bool is_new = false;                  ///< the node did not have these files before
  RELEVO_WIRE(displaced, has_replaced_own_files, is_new)
};
/// Returns the sentences that say where the displaced files are.
[[nodiscard]] std::vector<UserMessage> describe(const std::string& node, const Displaced& displaced);

/// One service. A function that changes something requires the lock of store().
class LocalFiles {
 public:
  /// Checks the declaration in this node's configuration. `planned` replaces it during `service add` and `update`.
  static Result<LocalFiles> open(const LocalCluster& cluster, const std::string& name,
                                 const std::optional<Scope>& planned = {});

  [[nodiscard]] const file_sync::Declaration& declaration() const { return declaration_; }
  [[nodiscard]] const std::string& name() const { return declaration_.service; }
  [[nodiscard]] Scope scope() const { return {declaration_.paths, declaration_.local_files}; }
  /// Returns the configured service. It has no units while `service add` is running.
  [[nodiscard]] const service::Service& service() const { return service_; }
  [[nodiscard]] const Store& store() const { return store_; }

  /// Reads the store and the disk.
  Result<LocalState> read(bool waits_for_writers = false) const { return store_.read(scope(), waits_for_writers); }
  /// Returns the stored revisions that the units may be using: the node's own, and the earlier ones up to the last that
  /// a command has given to them.
  [[nodiscard]] std::vector<Revision> revisions_in_use(const State& state) const;
  /// Returns the sorted paths of `files` that differ from any of those, and the paths in State::unloaded.
  [[nodiscard]] Strings paths_to_load(const State& state, const Snapshot& files) const;

  /// Installs a revision if the rules allow it, and gives it to the running units. If they fail, it returns to the
  /// previous files. Errors: exists, for a conflict.
  Result<Receipt> receive(const Revision& revision, const std::string& overwritten = {}) const;
  /// Returns to the files and the revision from before receive(), if the node still has the revision `id`.
  Status withdraw(const std::string& id, bool is_rejected = false) const;
  /// Replaces the files on the disk, but keeps the node's revision. With `is_for_units`, load() must follow.
  Result<Displaced> replace(const LocalState& local, const Snapshot& files, bool is_for_units) const;
  /// Gives the running units the files that they have yet to read. A received revision waits while it has edits.
  Status load() const;

 private:
  LocalFiles(file_sync::Declaration declaration, service::Service service, std::string node);
  Result<Displaced> install(const LocalState& local, const Snapshot& files, State state,
                            const Revision* added = nullptr) const;

  file_sync::Declaration declaration_;
  service::Service service_;
  std::string node_;
  Store store_;
};

}  // namespace relevo::cli::files
