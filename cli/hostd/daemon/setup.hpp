// Creates a cluster on several hosts with a two-phase commit, so that it takes effect on all hosts or on none.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <utility>

#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/daemon/web_certificate.hpp"
#include "cli/hostd/protocol/handlers.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// The state of one setup, which its asynchronous steps share.
struct SetupState;

/// Coordinates the setups that were requested on this host.
///
/// The coordinator checks all hosts, has each host stage the files, records the decision on disk, and then sends
/// `commit`. A host that misses the last step asks the coordinator for the outcome (see SetupRecovery).
class SetupCoordinator {
 public:
  SetupCoordinator(io::Root root, const SharedData& shared_data, HostClient& hosts, HelperClient& helper,
                   WebCertificate& certificate)
      : root_(std::move(root)), shared_data_(shared_data), hosts_(hosts), helper_(helper), certificate_(certificate) {}
  SetupCoordinator(const SetupCoordinator&) = delete;
  SetupCoordinator& operator=(const SetupCoordinator&) = delete;

  void set_up(const Setup& request, const Responder& responder);
  /// Answers with the outcome of a setup: `commit`, `abort`, or `open` if it is undecided.
  void report_outcome(const SetupId& setup, const Respond<Outcome>& respond) const;

 private:
  using SetupPtr = std::shared_ptr<SetupState>;

  void run_preflight(const SetupPtr& setup);
  void prepare(const SetupPtr& setup);
  void decide(const SetupPtr& setup, std::vector<UserMessage> errors);
  void commit(const SetupPtr& setup);
  /// Returns the path of the file whose existence records the decision to commit a setup.
  [[nodiscard]] std::string decision_file(const std::string& id) const;

  io::Root root_;
  const SharedData& shared_data_;
  HostClient& hosts_;
  HelperClient& helper_;
  WebCertificate& certificate_;
  std::set<std::string> undecided_;  ///< the IDs of the setups between prepare() and decide()
};

/// Returns the initial CIB of a new cluster. As with pcs, it sets the default `resource-stickiness` to 1, so that
/// resources do not fail back to a returning node. `host` is recorded as the origin of the change.
[[nodiscard]] std::string initial_cib(const std::string& host);

}  // namespace relevo::cli::hostd
