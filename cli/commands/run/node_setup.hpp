// Reads the file and the key of `relevo run`, and prepares the host and the state directory for the daemons.
#pragma once

#include <optional>
#include <string>

#include "cli/plans/run/configuration.hpp"
#include "cli/plans/run/file.hpp"
#include "common/io/fd.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::run {

/// A valid file, with the content of its key file.
struct Input {
  run_file::File file;
  std::string key;
};
/// Reads both files. A relative `key-file` is beside the file.
Result<Input> read_input(const std::string& path);
/// Errors: the file does not list this host.
Status check_local_node(const run_file::File& file);
/// Returns whether the file has the name under which this host was set up, whatever its address.
[[nodiscard]] bool lists_stored_node(const io::Root& root, const run_file::File& file);
/// Errors: the process lacks a network capability.
Status check_capabilities();

/// Creates the state directory, and locks it for as long as the descriptor is open.
Result<io::Fd> lock_state_directory(const io::Root& root);
/// Returns whether the node was set up earlier, and can start without a file.
[[nodiscard]] bool has_stored_configuration(const io::Root& root);
/// Returns whether the node has never been in a partition with quorum.
[[nodiscard]] bool is_new_node(const io::Root& root);
/// Returns the agreed file of the stored CIB, or an empty one.
[[nodiscard]] run_file::File stored_file(const io::Root& root);
/// Replaces the CIB of a new node, and returns its kind. The resource manager must not be running.
Result<run_file::FirstCib> write_first_cib(const io::Root& root, const run_file::File& file);
/// Keeps the supervisor from starting the resource manager, until the StartGuard allows it.
Status hold_resource_manager(const io::Root& root);
/// Returns whether the key differs from the one with which the daemons were started.
[[nodiscard]] bool is_other_key(const io::Root& root, const std::string& key);
/// Removes the addresses that a killed process has left, and creates the files that the daemons need.
Status prepare_node(const io::Root& root, const std::optional<Input>& input);
/// Deletes the directory of the sockets and leases. The daemons must have stopped.
void remove_run_directory(const io::Root& root);

}  // namespace relevo::cli::run
