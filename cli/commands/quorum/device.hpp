// The verbs of `relevo quorum device`. Words and layouts of pcs(8) and corosync-qdevice-tool(8) where they have some.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::quorum {

/// `add [timeout=MS] [sync_timeout=MS] model net host=HOST [...]`: on all nodes of the ring or on none.
int device_add(const std::vector<std::string>& args);
int device_remove(const std::vector<std::string>& args);
int device_status(const std::vector<std::string>& args);
/// Changes the device in the file that --corosync_conf names.
int device_update(const std::vector<std::string>& args);
/// Runs `heuristics delete|remove`.
int device_heuristics(const std::vector<std::string>& args);

}  // namespace relevo::cli::quorum
