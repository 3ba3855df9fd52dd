// Reaches files without following a symbolic link. The account of a service can often write to its directories, and
// must not be able to redirect root's reads and writes.
#pragma once

#include <sys/types.h>

#include <optional>

#include "cli/plans/files/tree.hpp"
#include "common/io/fd.hpp"

namespace relevo::cli::files {

/// Returns the directory of an absolute path.
[[nodiscard]] std::string parent_of(const std::string& path);
/// Returns the last part of a path.
[[nodiscard]] std::string name_of(const std::string& path);
/// Returns the error of the last system call, with the path.
[[nodiscard]] tl::unexpected<Error> system_failure(const std::string& path);

/// Opens the directory `base` + `path`, and follows no link in `path`. If `mode` is not 0, it durably creates the
/// missing directories with that mode. Errors: not_found; invalid, if a part is a link or a file.
Result<io::Fd> open_directory(const std::string& path, mode_t mode = 0, const std::string& base = "");

/// A numeric owner.
struct Owner {
  uid_t user = 0;
  gid_t group = 0;
};

/// Converts between the IDs and the names of this host's accounts, and remembers the answers.
class Accounts {
 public:
  /// Sets the names of the entry's owner.
  void name_owner(const Owner& owner, Entry& entry);
  /// Returns the IDs of the entry's owner. Errors: not_found, with the name.
  Result<Owner> owner_of(const Entry& entry);

 private:
  std::map<unsigned, std::string> user_names_, group_names_;
  std::map<std::string, std::optional<unsigned>> user_ids_, group_ids_;
};

/// An entry as it is on the disk. The names of its owner are not set.
struct FoundEntry {
  Entry entry;
  Owner owner;
  dev_t device = 0;
  bool is_mount_point = false;
};
/// Reads the entry `path` from its open directory. Returns nothing if it does not exist.
/// Errors: invalid, for a special file and for a file above `max_size`.
Result<std::optional<FoundEntry>> read_entry(int directory, const std::string& path);
/// Creates an entry in an open directory, and flushes its content. Errors: exists.
Status write_entry(int directory, const std::string& path, const Entry& entry, const Owner& owner);

}  // namespace relevo::cli::files
