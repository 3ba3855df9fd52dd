// Runs cluster commands, such as start and stop, and status queries on several hosts.
#pragma once

#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Sends one command to several hosts, and combines their replies.
class MultiHostCommands {
 public:
  MultiHostCommands(io::Loop& loop, const SharedData& shared_data, HostClient& hosts, HelperClient& helper)
      : loop_(loop), shared_data_(shared_data), hosts_(hosts), helper_(helper) {}
  MultiHostCommands(const MultiHostCommands&) = delete;
  MultiHostCommands& operator=(const MultiHostCommands&) = delete;

  void add_handlers(Handlers& handlers);

 private:
  struct Verb;
  void run_on_hosts(const Verb& verb, const ClusterCommand& command, const Responder& responder);
  /// Replies with the state of the named hosts, or of all known hosts if none is named.
  void query_host_states(const NodeQuery& query, const Responder& responder);
  void drain_nodes(const ClusterCommand& command, const Strings& offline, const Responder& responder,
                   const std::function<void(const ByHost<Reply>& unreachable)>& then);

  io::Loop& loop_;
  const SharedData& shared_data_;
  HostClient& hosts_;
  HelperClient& helper_;
};

}  // namespace relevo::cli::hostd
