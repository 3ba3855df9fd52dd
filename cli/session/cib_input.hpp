// Input and output of CIB text for crm_simulate and related tools. The input can be a plain or bzip2-compressed file,
// standard input, or the running cluster.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::session {

/// Reads a file, or standard input for `-`, and decompresses bzip2 data.
/// Errors: not_found, permission, invalid (corrupt bzip2 data), or input larger than 256 MiB.
Result<std::string> read_input(const std::string& path);
/// Returns the CIB of the cluster on this host, or of the cluster whose files are below `root`.
/// If CIB_file is set, reads that file instead. Errors: not_connected.
Result<std::string> running_cib(const std::string& root = {});
/// Writes a file, or standard output for `-`. A new file gets mode 0600.
/// The file is not synced to disk, because the output can be generated again.
Status write_output(const std::string& path, std::string_view text);

/// Returns the document as text, with the XML comments of the `original` text from which it was parsed.
/// The comments are kept only if the configuration section is unchanged, and only outside the status section.
[[nodiscard]] std::string text_with_comments(const cib::Document& document, const std::string& original);

}  // namespace relevo::cli::session
