// Sends requests to hosts by name, and collects the replies of several hosts.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "cli/hostd/core/reply.hpp"
#include "cli/hostd/daemon/peers.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Sends requests to the hosts in the shared data, which include this host.
class HostClient {
 public:
  /// `serve_locally` handles the requests that this host sends to itself.
  HostClient(io::Loop& loop, const SharedData& shared_data, Peers& peers, Peers::RequestHandler serve_locally)
      : loop_(loop), shared_data_(shared_data), peers_(peers), serve_locally_(std::move(serve_locally)) {}

  /// Sends a request to the named host, or handles it locally if the name refers to this host. `limit` is the longest
  /// time without a message from a remote host.
  ///
  /// Errors: 404, if the host or its address is unknown; the errors of Peers::request().
  void request(const std::string& name, const std::string& operation, const nlohmann::json& args, Duration limit,
               Responder responder);

 private:
  io::Loop& loop_;
  const SharedData& shared_data_;
  Peers& peers_;
  Peers::RequestHandler serve_locally_;
};

/// Calls `each` for all names without waiting for replies, and calls `done` with all replies after the last one.
void request_all(const std::vector<std::string>& names,
                 const std::function<void(const std::string& name, std::function<void(Reply)> end)>& each,
                 std::function<void(std::map<std::string, Reply>)> done);

}  // namespace relevo::cli::hostd
