// Runs cluster commands, such as start and stop, and status queries on several hosts.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "cli/hostd/core/reply.hpp"
#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/helper/helper.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Sends one command to several hosts, and combines their replies.
class MultiHostCommands {
 public:
  MultiHostCommands(io::Loop& loop, const SharedData& shared_data, HostClient& hosts, HelperClient& helper)
      : loop_(loop), shared_data_(shared_data), hosts_(hosts), helper_(helper) {}
  MultiHostCommands(const MultiHostCommands&) = delete;
  MultiHostCommands& operator=(const MultiHostCommands&) = delete;

  /// Runs a cluster command, such as `start` or `stop`, on several hosts in parallel.
  void run_on_hosts(const nlohmann::json& args, const Responder& responder);
  /// Replies with the state of the named hosts, or of all known hosts if none is named.
  void query_host_states(const nlohmann::json& args, const Responder& responder);
  /// Sends each host its own SBD request, and replies with all results. See cli/sbd_admin/node_requests.hpp.
  void forward_sbd_requests(const nlohmann::json& args, const Responder& responder);
  /// Sends each host its own request of `relevo service`. See cli/hostd/protocol/service_requests.hpp.
  void forward_service_requests(const nlohmann::json& args, const Responder& responder);

 private:
  void forward_requests(const char* operation, Duration limit, const nlohmann::json& args, const Responder& responder);
  void drain_nodes(const std::vector<std::string>& names, const std::vector<std::string>& offline, bool force,
                   const Responder& responder,
                   const std::function<void(const std::map<std::string, Reply>& unreachable)>& then);

  io::Loop& loop_;
  const SharedData& shared_data_;
  HostClient& hosts_;
  HelperClient& helper_;
};

}  // namespace relevo::cli::hostd
