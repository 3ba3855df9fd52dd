// The files of a service as a value, and the differences between two such values.
#pragma once

#include <cstdint>
#include <map>

#include "cli/hostd/protocol/codec.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::files {

/// A list of paths, patterns, nodes or IDs.
using Strings = std::vector<std::string>;

/// The limits of one service. The size counts the contents of the files and the targets of the links.
inline constexpr std::size_t max_entries = 2000, max_size = 2U << 20;
/// The start of the name of a directory in which new files wait for their installation.
inline constexpr const char* staging_prefix = ".relevo-staging-";

/// A regular file, a directory or a symbolic link.
struct Entry {
  enum class Kind : char { file = 'f', directory = 'd', link = 'l' };
  Kind kind = Kind::file;
  std::uint32_t mode = 0;       ///< the permission bits; 0 for a link
  std::string user{}, group{};  ///< an ID without a name is written as `#ID`
  std::string content{};        ///< the bytes of a file, or the target of a link
  bool operator==(const Entry&) const = default;
};
/// Writes the content in base64.
[[nodiscard]] nlohmann::json to_wire(const Entry& entry);
/// Reads the result of to_wire().
void from_wire(const nlohmann::json& in, Entry& entry);

/// The entries by their absolute paths. A directory sorts before its entries.
using Tree = std::map<std::string, Entry>;

/// The paths that belong to a service.
struct Scope {
  Strings paths{};
  Strings local_files{};  ///< the patterns of the files that each node keeps for itself

  /// Returns whether the path is copied. Locks, the swap files of editors and Relevo's own files never are.
  [[nodiscard]] bool covers(const std::string& path) const;
  /// Returns the scope of the paths that both cover.
  [[nodiscard]] Scope shared_with(const Scope& other) const;
  /// Returns whether this scope has each path of `other`, and no further pattern.
  [[nodiscard]] bool contains(const Scope& other) const;
  bool operator==(const Scope&) const = default;
  RELEVO_WIRE(paths, local_files)
};

/// All files of a scope at one moment. A covered path that is absent from the tree does not exist.
struct Snapshot {
  Scope scope{};
  Tree tree{};

  /// Returns the part that `other` covers too.
  [[nodiscard]] Snapshot within(const Scope& other) const;
  bool operator==(const Snapshot&) const = default;
  RELEVO_WIRE(scope, tree)
};

/// Returns the digest of an entry, or an empty string if the tree lacks the path.
[[nodiscard]] std::string digest_of(const Tree& tree, const std::string& path);
/// Returns the digest of all entries.
[[nodiscard]] std::string digest_of(const Tree& tree);
/// Returns the sorted paths that differ, among those that both snapshots cover.
[[nodiscard]] Strings differing_paths(const Snapshot& a, const Snapshot& b);

/// Refuses a tree that exceeds the limits, or has an entry that is outside its scope or not below a directory.
Status check_structure(const Snapshot& snapshot);
/// Also refuses what must not be copied to other nodes: a missing or empty path, and an owner without a name.
Status check_source(const Snapshot& snapshot);

/// Returns the files of `after` that have gained one of the names since `before`, as a whole word.
[[nodiscard]] Strings files_that_gained(const Strings& names, const Tree& before, const Tree& after);

}  // namespace relevo::cli::files
