// The client through which commands send requests to the local relevo-hostd.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd::client {

/// Sends the request `operation` with the arguments `args`, and waits for the answer. Prints progress lines as they
/// arrive, unless `print_progress` is false.
///
/// Errors: not_connected, with a remedy; the daemon's error. The message is empty if it has been printed already.
Result<nlohmann::json> request_hostd(const io::Root& root, const std::string& operation, const nlohmann::json& args,
                                     bool print_progress = true);

/// Runs a cluster command, such as `start` or `stop`, on the named hosts, and returns the exit code. `wait` is the
/// timeout of a start in seconds; 0 selects the default. With `force`, a host stops even if it has DLM lockspaces.
int run_on_hosts(const io::Root& root, const std::string& verb, const std::vector<std::string>& names,
                 unsigned wait = 0, bool force = false);
/// Prints each line of the message as a separate error, because several hosts can fail at once. Returns the exit code.
int print_errors(const Error& error);

}  // namespace relevo::cli::hostd::client
