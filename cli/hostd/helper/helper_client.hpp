// The client through which the network process sends requests to the helper.
#pragma once

#include <map>
#include <memory>

#include "cli/hostd/protocol/operations.hpp"
#include "common/io/unix_socket.hpp"

namespace relevo::cli::hostd {

/// Sends each request on a new connection. The reply has the status 503 if the helper is unreachable or exits.
class HelperClient {
 public:
  HelperClient(io::Loop& loop, std::string path) : loop_(loop), path_(std::move(path)) {}

  /// Sends encoded arguments.
  void send(const std::string& operation, const nlohmann::json& args, Responder responder);
  /// Performs an operation of the helper or of its child processes.
  template <class Op>
  void request(const Op& operation, const typename Op::Request& request, OnReply<Op> done) {
    send(operation.wire.name, operation.arguments(request), responder_for<Op>(std::move(done)));
  }

 private:
  io::Loop& loop_;
  std::string path_;
  std::uint64_t last_id_ = 0;
  std::map<std::uint64_t, std::unique_ptr<io::Connection>> connections_;
};

}  // namespace relevo::cli::hostd
