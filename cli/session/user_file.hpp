// Writes a file that the user has named, such as the CIB file of `pcs -f`.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace relevo::cli::session {

/// Replaces the content of a file in place. The file keeps its owner, mode and inode, so a program that has it open
/// reads the new content. A new file gets `mode`.
///
/// A failed write restores the previous content. If that is impossible, or if the process is killed, the previous
/// content remains in PATH.backup-XXXXXX.
Status write_user_file(const std::string& path, std::string_view text, mode_t mode);

}  // namespace relevo::cli::session
