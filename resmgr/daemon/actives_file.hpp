// The list of resources that may be running here, for the next start of this process on the same boot.
// Only additions are synced. The file may be damaged after a power cut, but then nothing runs anyway.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::resmgr {

struct Actives {
  std::string node;  ///< the name it had
  std::vector<executor::Operation> operations;
};

[[nodiscard]] inline std::string actives_path(const io::Root& root) { return root.state_dir() + "/executor-state"; }
/// Returns the content of the file. ActivesJournal writes it.
[[nodiscard]] Bytes encode(const Actives& actives);
/// Replaces a file atomically, readable only by its owner and without fsync. Errors: I/O, naming the path.
Status replace_private_file(const std::string& path, std::string_view text);
/// Creates or truncates a file. That succeeds on a full file system too.
void create_empty_file(const std::string& path);
/// No file gives an empty list. Errors: unreadable content.
Result<Actives> load_actives(const std::string& path);

}  // namespace relevo::resmgr
