// Creates a cluster on several hosts with a two-phase commit, so that it takes effect on all hosts or on none.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "cli/hostd/core/reply.hpp"
#include "cli/hostd/daemon/host_client.hpp"
#include "cli/hostd/daemon/shared_data.hpp"
#include "cli/hostd/daemon/web_certificate.hpp"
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
  SetupCoordinator(io::Root root, const SharedData& shared_data, HostClient& hosts, WebCertificate& certificate)
      : root_(std::move(root)), shared_data_(shared_data), hosts_(hosts), certificate_(certificate) {}
  SetupCoordinator(const SetupCoordinator&) = delete;
  SetupCoordinator& operator=(const SetupCoordinator&) = delete;

  /// Runs a setup. `args` has `hosts` (names), `config` (the file's text), `force` and `join`. With `join`, the hosts
  /// join this host's cluster and receive its key.
  void set_up(const nlohmann::json& args, const Responder& responder);
  /// Returns the outcome of a setup: `commit`, `abort`, or `open` if it is undecided. Errors: 400, if the ID is
  /// invalid.
  [[nodiscard]] Reply outcome_of(const std::string& id) const;

 private:
  using SetupPtr = std::shared_ptr<SetupState>;

  void run_preflight(const SetupPtr& setup);
  void prepare(const SetupPtr& setup);
  void decide(const SetupPtr& setup, const std::map<std::string, Reply>& replies);
  void commit(const SetupPtr& setup);
  /// Sends a request to all hosts of the setup, and calls `done` with all replies.
  void request_each(const SetupState& setup, const char* operation, const nlohmann::json& args, Duration limit,
                    std::function<void(std::map<std::string, Reply>)> done);
  /// Returns the path of the file whose existence records the decision to commit a setup.
  [[nodiscard]] std::string decision_file(const std::string& id) const;

  io::Root root_;
  const SharedData& shared_data_;
  HostClient& hosts_;
  WebCertificate& certificate_;
  std::set<std::string> undecided_;  ///< the IDs of the setups between prepare() and decide()
};

/// Returns the initial CIB of a new cluster. As with pcs, it sets the default `resource-stickiness` to 1, so that
/// resources do not fail back to a returning node. `host` is recorded as the origin of the change.
[[nodiscard]] std::string initial_cib(const std::string& host);

}  // namespace relevo::cli::hostd
