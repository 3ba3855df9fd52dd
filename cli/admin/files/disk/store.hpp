// The revisions that this node keeps of one service, in /var/lib/relevo/files. Only root can read them.
#pragma once

#include <functional>

#include "cli/admin/files/disk/installer.hpp"
#include "cli/plans/files/revision.hpp"
#include "common/base/time.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::files {

/// The record that an installation replaces together with the files.
struct State {
  Strings history{};       ///< the IDs of the stored revisions. The first one is the node's own
  std::string rejected{};  ///< the ID of a revision with which the service has failed on this node
  /// The paths that a running unit has yet to read. They outlast a crash between the installation and the reload.
  Strings unloaded{};
  /// The node's revision before the last one that it has received, while the record `before` has the files of then.
  std::optional<std::string> previous{};

  /// Returns the state after the node has got this revision.
  [[nodiscard]] State with_revision(const std::string& id) const;
  RELEVO_WIRE(history, rejected, unloaded, previous)
};

/// The files of a service on this node at one moment.
struct LocalState {
  State state{};
  Revision revision{};  ///< its ID is empty if the node has none
  Snapshot disk{};
};

/// What an installation has displaced.
struct Displaced {
  std::string saved{};  ///< the directory with the copies, or empty
  Strings renamed{};    ///< see Installer::complete()
  RELEVO_WIRE(saved, renamed)
};

/// The store of one service. A function that changes it requires the lock from lock().
class Store {
 public:
  /// `instance` is the result of file_sync::files_instance().
  explicit Store(std::string instance);
  /// Returns the instances of all stores on this node.
  [[nodiscard]] static Strings instances();

  /// Keeps other processes from changing the store until the descriptor is closed. Errors: try_again.
  Result<io::Fd> lock(Duration limit) const;
  /// Marks the whole run of a sync until the descriptor is closed. Errors: try_again, while another one is running.
  Result<io::Fd> mark_sync(Duration limit) const;
  /// Completes an interrupted installation. It needs no lock.
  Status complete() const;
  /// Does that, and then reads the state and the files in `scope`. It needs no lock.
  Result<LocalState> read(const Scope& scope, bool waits_for_writers = false) const;
  /// Returns a revision in State::history.
  Result<Revision> revision(const std::string& id) const;
  /// Returns the files that the installation of the last received revision has replaced.
  Result<Snapshot> files_before() const;

  /// Makes a revision the node's own, without a change of the files.
  Status record(const Revision& revision, const State& state) const;
  /// Replaces the state, and deletes the revisions that it no longer lists.
  Status save(const State& state) const;
  /// Replaces the files and the state in one installation. With State::previous, it also keeps `disk`. `added` is the
  /// revision that the new state begins with, if the store needs it.
  /// `may_begin` is called before the first rename, and its error cancels the installation.
  Result<Displaced> install(const Snapshot& disk, const Snapshot& wanted, const State& state, const Revision* added,
                            const std::function<Status()>& may_begin) const;

  /// Takes over the store of a service that was renamed, if this service has none. `others` are the instances in use.
  void inherit(const Scope& scope, const Strings& others) const;

 private:
  Result<io::Fd> lock_installer() const;
  Result<State> read_state() const;
  void prune(const State& state) const;

  std::string instance_, directory_;
  Installer installer_;
};

}  // namespace relevo::cli::files
