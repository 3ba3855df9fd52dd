// The client through which commands send requests to the local relevo-hostd.
#pragma once

#include "cli/hostd/protocol/operations.hpp"
#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd::client {

/// Whether a request prints the progress lines of the daemon as they arrive.
enum class Progress : std::uint8_t { printed, hidden };

/// Sends encoded arguments, and waits for the encoded answer. Prefer the typed functions below.
///
/// Errors: not_connected, with a remedy; the daemon's error. The message is empty if it has been printed already.
Result<nlohmann::json> send(const io::Root& root, const OperationRow& operation, const nlohmann::json& args,
                            Progress progress = Progress::printed);
/// Sends each host its member of `requests`, and returns the encoded answers.
Result<ByHost<Result<nlohmann::json>>> send_to_each(const io::Root& root, const OperationRow& operation,
                                                    const nlohmann::json& requests);

/// Performs an operation on this host.
template <class Op>
Result<typename Op::Answer> request(const io::Root& root, const Op& operation, const typename Op::Request& request = {},
                                    Progress progress = Progress::printed) {
  return send(root, operation, operation.arguments(request), progress).map(decode<typename Op::Answer>);
}

/// Performs a relayed operation on one host.
template <class Op>
Result<typename Op::Answer> request_on(const io::Root& root, const std::string& host, const Op& operation,
                                       const typename Op::Request& request = {}) {
  auto args = operation.arguments(request);
  args["name"] = host;
  return send(root, operation, args).map(decode<typename Op::Answer>);
}

/// Performs a relayed operation on several hosts in parallel. The result has an entry for each of them.
template <class Op>
Result<ByHost<Result<typename Op::Answer>>> request_each(const io::Root& root, const Op& operation,
                                                         const ByHost<typename Op::Request>& requests) {
  auto encoded = nlohmann::json::object();
  for (const auto& [host, request] : requests) encoded[host] = operation.arguments(request);
  const auto replies = send_to_each(root, operation, encoded);
  if (!replies) return pass(replies.error());
  ByHost<Result<typename Op::Answer>> answers;
  for (const auto& [host, reply] : *replies) answers.emplace(host, reply.map(decode<typename Op::Answer>));
  return answers;
}

/// Runs a cluster command, such as `ops.start_hosts`, on several hosts. Returns the exit code.
int run_on_hosts(const io::Root& root, const Operation<ClusterCommand, Nothing>& operation,
                 const ClusterCommand& command);
/// Prints each line of the message as a separate error, because several hosts can fail at once. Returns the exit code.
int print_errors(const Error& error);

}  // namespace relevo::cli::hostd::client
