// Input and output of CIB text. The input can be a plain file, a bzip2-compressed file, or standard input.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::session {

/// Returns whether the data is in the bzip2 format.
[[nodiscard]] bool is_compressed(std::string_view data);
/// Reads a file, or standard input for `-`, and decompresses bzip2 data.
/// Errors: not_found, permission, invalid (corrupt bzip2 data), or input larger than 256 MiB.
Result<std::string> read_input(const std::string& path);
/// The same for input that is not a CIB. It stops reading as soon as the input exceeds `limit` bytes.
Result<std::string> read_input(const std::string& path, std::size_t limit);
/// Reads the XML argument of cibadmin, crm_diff or crm_rule from standard input. Does not decompress it.
/// Errors: invalid (larger than 64 MiB), failed (a read error).
Result<std::string> read_xml_argument();
/// Writes a file, or standard output for `-`. A new file gets mode 0600.
/// The file is not synced to disk, because the output can be generated again.
Status write_output(const std::string& path, std::string_view text);

/// Returns the document as text, with the XML comments of the `original` text from which it was parsed.
/// The comments are kept only if the configuration section is unchanged, and only outside the status section.
[[nodiscard]] std::string text_with_comments(const cib::Document& document, const std::string& original);

}  // namespace relevo::cli::session
