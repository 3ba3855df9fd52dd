// The rules that decide which files a node may replace. docs/internals/files.md gives the reasons.
//
//   R1. A new revision descends from the revision of the node that makes it. With --overwrite, it also descends from
//       those of the other nodes that have answered.
//   R2. A node installs a revision only if that revision is its own, or descends from it. Without one, it accepts any.
//   R3. An installation replaces a local edit only if --overwrite has seen the files as they are now.
//   R4. If all nodes have the same files, those files become a revision that descends from all of theirs.
#pragma once

#include <functional>
#include <optional>

#include "cli/plans/files/tree.hpp"
#include "resmgr/file_sync/reports.hpp"

namespace relevo::cli::files {

/// Everything about a revision but its files. Its ID is empty if there is no revision.
struct Header : file_sync::Lineage {
  std::int64_t time = 0;  ///< in seconds since 1970
  std::string node{};     ///< the node that has made it
  /// A command has given these files to the service. That is unknown for a revision of R4.
  bool is_deployed = false;
  std::string digest{};  ///< of its tree
  Strings keyless{};     ///< the fingerprints of the certificates that root has accepted without a key
  RELEVO_WIRE(id, number, ancestors, time, node, is_deployed, digest, keyless)
};

/// One version of the files of a service.
struct Revision {
  Header header{};
  Snapshot files{};

  /// Returns the same revision without the paths that a node does not declare.
  [[nodiscard]] Revision within(const Scope& scope) const;
  RELEVO_WIRE(header, files)
};

/// Refuses a revision that is damaged, or that exceeds the limits.
Status check_revision(const Revision& revision);

/// What a node tells the others about its files.
struct Summary {
  Header header{};
  std::string digest{};  ///< of the declared files on its disk
  /// The paths that differ from its revision, each with the digest that it has on the disk.
  std::map<std::string, std::string> edits{};
  bool has_new_paths = false;  ///< its revision does not cover everything that is declared
  bool runs_service = false;
  bool is_syncing = false;  ///< `relevo service sync` is running there
  RELEVO_WIRE(header, digest, edits, has_new_paths, runs_service, is_syncing)
};
/// The summaries by node.
using Summaries = std::map<std::string, Summary>;

/// Compares the declared files on a node's disk with its revision.
[[nodiscard]] Summary summarize(const Revision& own, const Snapshot& disk);

/// Returns an ID for a text. All nodes must get the same ID, and it must not reveal the text.
using IdFunction = std::function<std::string(const std::string&)>;
/// Returns a revision that descends from all `parents`. The caller sets its time and its node.
/// The same parents and files give the same ID, so two nodes that do the same thing do not diverge.
[[nodiscard]] Revision make_revision(const std::vector<Header>& parents, Snapshot files, bool is_deployed,
                                     const IdFunction& id_of);
/// Returns the parents of the revision that a sync makes (R1).
[[nodiscard]] std::vector<Header> parents_of_sync(const Summary& own, const Summaries& others, bool overwrites);

/// What a node does with a revision that another node offers.
enum class Verdict : std::uint8_t {
  install,
  has_newer,  ///< its own revision descends from the offered one
  diverged,   ///< neither revision descends from the other
  edited,     ///< the installation would replace local edits
};
/// Returns the local edits that an installation would replace. An edit that the revision has too is not among them.
[[nodiscard]] Strings conflicting_edits(const Summary& own, const Revision& offered);
/// Applies R2 and R3. `overwritten` is the Summary::digest that --overwrite has seen on that node, or empty.
[[nodiscard]] Verdict judge_offer(const Summary& own, const Revision& offered, const std::string& overwritten = {});

/// What a node does by itself. If both members are empty, it does nothing.
struct CatchUp {
  std::string source{};           ///< the node whose revision it fetches, and then judges
  std::vector<Header> parents{};  ///< of the revision that it makes of its files (R4)
};
/// Decides from the answers of the other nodes. `has_all` means that every node that needs the files has answered.
/// `rejected` is the ID of a revision with which the service has failed on this node, or empty.
[[nodiscard]] CatchUp plan_catch_up(const Summary& own, const Summaries& others, bool has_all,
                                    const std::string& rejected = {});

}  // namespace relevo::cli::files
