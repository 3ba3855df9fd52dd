// Stores the files that the original pcs client sends one at a time: the cluster configuration, the cluster key and the
// list of known hosts. Runs in the privileged helper. Relevo's own cluster setup uses staging.hpp instead.
#pragma once

#include <cstdint>
#include <string>

#include "cli/hostd/protocol/messages.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// The files that a client can replace. A client never supplies a path.
enum class ClusterFile : std::uint8_t { config, key };

/// Returns the path from which the membership daemon reads the file. The file need not exist yet.
[[nodiscard]] std::string path_of(const io::Root& root, ClusterFile file);
/// Validates and writes a file. Returns the result code for pcs: `written`, `rewritten`, `same_content`, or `conflict`
/// if a different file exists and `may_replace` is false.
///
/// Errors: invalid, if the membership daemon would reject the configuration or the key; I/O errors.
Result<std::string> put_cluster_file(const io::Root& root, ClusterFile file, const std::string& content,
                                     bool may_replace);
/// Writes the initial CIB. Does nothing if `cib` is empty or a CIB file exists.
Status write_initial_cib(const io::Root& root, const std::string& cib);

/// Reads or replaces the `known-hosts` file of pcs, which holds its hosts and login tokens.
///
/// Without `text`, returns the `text` of the stored file. With `text`, returns an `outcome`: `accepted`, `rejected` if
/// the stored file differs and its version is at least as high, or `error`. Errors: this host is not in that cluster.
Result<PcsHosts> sync_pcs_known_hosts(const io::Root& root, const PcsHostsRequest& request);

}  // namespace relevo::cli::hostd
