// Sends requests to hosts by name, and collects the replies of several hosts.
#pragma once

#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Calls `each` for all names without waiting for replies, and calls `done` with all replies after the last one.
void request_all(const Strings& names,
                 const std::function<void(const std::string& name, std::function<void(Reply)> end)>& each,
                 std::function<void(ByHost<Reply>)> done);

/// Returns the errors among the replies, each with the name of its host.
template <class AnyReply>
[[nodiscard]] std::vector<UserMessage> errors_of(const ByHost<AnyReply>& replies) {
  std::vector<UserMessage> errors;
  for (const auto& [name, reply] : replies)
    if (!reply.ok()) errors.push_back(reply.message_of(name));
  return errors;
}

/// Returns the replies as an encoded ByHost<HostResult>. An answer keeps the members that this release does not know.
/// The answer of a child process is in the member `text` instead.
[[nodiscard]] Reply combine_replies(const OperationRow& operation, const ByHost<Reply>& replies);

/// Sends requests to the hosts in the shared data, which include this host.
class HostClient {
 public:
  /// `serve_locally` handles the requests that this host sends to itself.
  HostClient(io::Loop& loop, const SharedData& shared_data, Peers& peers, Peers::RequestHandler serve_locally)
      : loop_(loop), shared_data_(shared_data), peers_(peers), serve_locally_(std::move(serve_locally)) {}

  /// Sends encoded arguments to the named host, or handles them locally if the name refers to this host.
  ///
  /// Errors: 404, if the host or its address is unknown; the errors of Peers::send().
  void send(const std::string& name, const OperationRow& operation, const nlohmann::json& args, Responder responder);
  /// Sends each host its own arguments, and calls `done` after the last reply.
  void send_to_each(const OperationRow& operation, const ByHost<nlohmann::json>& args,
                    std::function<void(ByHost<Reply>)> done);

  /// Performs an operation on several hosts in parallel.
  template <class Request, class Answer>
  void request_each(const Strings& names, const Operation<Request, Answer>& operation,
                    const std::type_identity_t<Request>& request,
                    std::type_identity_t<std::function<void(const ByHost<Answered<Answer>>&)>> done) {
    ByHost<nlohmann::json> args;
    for (const auto& name : names) args[name] = operation.arguments(request);
    send_to_each(operation, args, [done = std::move(done)](const ByHost<Reply>& replies) {
      ByHost<Answered<Answer>> answers;
      for (const auto& [name, reply] : replies) answers.emplace(name, reply);
      done(answers);
    });
  }

 private:
  io::Loop& loop_;
  const SharedData& shared_data_;
  Peers& peers_;
  Peers::RequestHandler serve_locally_;
};

}  // namespace relevo::cli::hostd
