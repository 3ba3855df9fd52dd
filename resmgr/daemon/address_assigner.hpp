// Runs the provider hooks of the virtual IPs on this node, and publishes whether each address is confirmed.
// resmgr/assignment decides when a hook is called.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "resmgr/assignment/hook/hook.hpp"
#include "resmgr/controller/controller.hpp"
#include "resmgr/daemon/agent_loader.hpp"
#include "resmgr/daemon/agent_process.hpp"
#include "resmgr/daemon/provider_routes.hpp"

namespace relevo::resmgr {

/// Calls a hook only while the node may renew its leases. For an address that is not active here, it calls only
/// `owner`.
class AddressAssigner {
 public:
  struct Callbacks {
    std::function<decltype(io::Child::run)> run_child;
    std::function<void(controller::Input)> feed;
    std::function<void(const std::string& resource, const UserMessage& reason)> fail_resource;
    /// Gets an output with only an event and its alerts.
    std::function<void(controller::Output)> report;
  };

  AddressAssigner(io::Loop& loop, io::Root root, std::string node, const controller::Controller& controller,
                  Callbacks callbacks);

  /// Call it before an operation is queued. A stop kills the running hook.
  void on_operation(const executor::Operation& operation);
  /// Call it with each result of the executor.
  void on_result(const executor::OperationResult& result);
  /// Call it after each step of the controller. `quorum` is null without a membership.
  void observe(const controller::Output& output, const QuorumView* quorum);

 private:
  struct Entry {
    assignment::Assignment assignment;
    executor::Operation operation;  ///< has the current parameters
    std::uint64_t call = 0;         ///< the number of the running call, or 0
  };

  void advance();
  /// Returns when the next probe is due.
  Instant begin_probes(std::size_t running);
  /// Returns the number of the call.
  std::uint64_t begin_call(const std::string& resource, const assignment::Parameters& parameters,
                           assignment::Call call);
  void run_hook(const std::string& resource, std::uint64_t number, assignment::Call call,
                assignment::Parameters parameters);
  void end_call(const std::string& resource, std::uint64_t number, assignment::Call call,
                const assignment::HookResult& result);
  [[nodiscard]] Entry* find_assignment(const std::string& resource, std::uint64_t call);
  [[nodiscard]] ProviderRoutes::Entry* find_probe(const std::string& resource, std::uint64_t call);
  void kill_hook(std::uint64_t call);
  void forget(const std::string& resource);
  void alert(const Entry& entry);
  void publish();
  void publish_and_advance();
  void send(const WantedAttributes& wanted);

  io::Loop& loop_;
  io::Root root_;
  std::string node_;
  const controller::Controller& controller_;
  Callbacks callbacks_;
  std::map<std::string, Entry> entries_;  ///< by resource
  std::set<std::string> stopping_, unmanaged_, secret_keys_;
  bool is_allowed_ = false, has_majority_ = true, is_publication_due_ = false;
  std::uint64_t last_call_ = 0, last_request_ = 0;
  cib::Version cib_version_{};
  ProviderRoutes routes_;
  WantedAttributes sent_;  ///< the writes that the CIB does not show yet
  Instant next_publication_{}, resend_at_{};
  std::map<std::uint64_t, std::shared_ptr<io::Child>> hooks_;  ///< by the number of the call
  io::Timer timer_, publish_timer_;
  AgentEnvironment environment_;
  AgentLoader loader_;
};

}  // namespace relevo::resmgr
