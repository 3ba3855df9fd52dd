// Completes a cluster setup that is prepared on this host, if the coordinator's decision does not arrive.
#pragma once

#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/helper/helper_client.hpp"
#include "common/io/loop.hpp"

namespace relevo::cli::hostd {

/// Asks the coordinator for the outcome of a prepared setup, after a restart or a lost `commit` or `abort`.
class SetupRecovery {
 public:
  SetupRecovery(io::Loop& loop, HostClient& hosts, HelperClient& helper)
      : hosts_(hosts), helper_(helper), timer_(loop) {}
  SetupRecovery(const SetupRecovery&) = delete;
  SetupRecovery& operator=(const SetupRecovery&) = delete;

  /// Asks the coordinator for the outcome of a setup that is prepared on this host, and commits or aborts it. Retries
  /// until no prepared setup remains.
  void resolve();
  /// Calls resolve() after 10 s. The coordinator normally sends its decision before then.
  void schedule();

 private:
  HostClient& hosts_;
  HelperClient& helper_;
  io::Timer timer_;
};

}  // namespace relevo::cli::hostd
