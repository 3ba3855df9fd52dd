// Reads the file and the key of `relevo run`, and prepares the host and the state directory for the daemons.
#pragma once

#include <optional>
#include <string>

#include "cli/plans/run/agreement.hpp"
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
/// Returns the name of this host in the file. Errors: the file does not list this host.
Result<std::string> local_node(const run_file::File& file);
/// Returns whether the file has the name under which this host was set up, whatever its address.
[[nodiscard]] bool lists_stored_node(const io::Root& root, const run_file::File& file);
/// Errors: the process lacks a network capability.
Status check_capabilities();

/// Creates the state directory, and locks it for as long as the descriptor is open.
Result<io::Fd> lock_state_directory(const io::Root& root);
/// Returns whether the node was set up earlier, and can start without a file.
[[nodiscard]] bool has_stored_configuration(const io::Root& root);
/// Returns how the key of the daemons relates to this one.
[[nodiscard]] run_file::View::Key compare_key(const io::Root& root, const std::string& key);
/// Replaces the stored state by what follows from the file, and keeps the history. The daemons must have stopped.
/// With `keeps_cib`, the file is applied to the stored CIB, so that standby nodes and other resources stay.
Status reset_state(const io::Root& root, const Input& input, bool keeps_cib);
/// Removes the addresses that a killed process has left, and creates the run directory and the key.
Status prepare_node(const io::Root& root, const std::optional<Input>& input);
/// Returns the directory in which IPaddr2 keeps its state.
[[nodiscard]] std::string agent_directory(const io::Root& root);
/// Tells IPaddr2 the interface of each address on this host, and stores them for a start with a bad file.
Status write_host_interfaces(const io::Root& root, const run_file::File& file);
/// Deletes the directory of the sockets and leases. The daemons must have stopped.
void remove_run_directory(const io::Root& root);

}  // namespace relevo::cli::run
