// Runs what the executor core asks for: finds the agents, starts them as child processes, hands the results up.
// It decides nothing: queues, recurring operations and the meaning of results are in resmgr/executor.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/base/interface_address.hpp"
#include "common/base/note.hpp"
#include "common/io/child.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"
#include "resmgr/daemon/agent_files.hpp"
#include "resmgr/daemon/run_conditions.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::resmgr {

struct UnitTable;

struct AgentRunnerOptions {
  io::Root root;          ///< agents keep their state below root/run/resource-agents
  std::string node_name;  ///< CRM_meta_on_node
  std::string node_id;    ///< CRM_meta_on_node_uuid
  /// Folders that hold PROVIDER/TYPE, first match wins. Empty = default_ocf_folders().
  std::vector<std::string> ocf_folders;
  /// Folders that hold fence agents, first match wins. Empty = model::fence_agent_dirs.
  std::vector<std::string> fence_folders{};
  /// Added to the environment of every agent.
  std::map<std::string, std::string> environment;
  /// Kernel lifetime that our IPaddr2 gives its address (the LeaseKeeper renews it); 0 = addresses without an end.
  std::chrono::seconds lease = net::default_lease;
  /// Runs the operations of the built-in IPaddr2 in batches instead of running its program.
  bool batches_addresses = false;
  /// Starts each agent process. The daemon replaces it to record the process for its successor.
  std::function<decltype(io::Child::run)> run_child = io::Child::run;
  /// Holds the records of watched service processes for the next resource manager. Empty: they are not saved.
  std::string watch_directory{};
  /// Called after each run of a resource agent, including monitors whose result is unchanged.
  std::function<void(const executor::Operation&, Instant started)> on_run_ended{};
  /// The conditions that an operation waits for before its agent is started.
  RunConditions conditions{};
  /// The members and guards of the systemd units. It can be null.
  std::shared_ptr<UnitTable> unit_table{};
};

/// The local executor. All callbacks run on the loop, never from inside a call into this object.
class AgentRunner {
 public:
  using OnResult = std::function<void(const executor::OperationResult&)>;

  AgentRunner(io::Loop& loop, AgentRunnerOptions options);
  ~AgentRunner();

  /// Called with every result that is to be recorded: all of one-shot operations, of recurring ones the first and
  /// each changed one.
  void on_result(OnResult handler);
  void on_note(std::function<void(const Note&)> handler);

  /// Queues an operation and gives its call id. Task `cancel` ends the recurring operation that
  /// `meta["operation"]` (default: monitor) and `interval` name; its result is always 0.
  /// `urgent`: nothing of the same resource holds it up, see executor::Execute.
  /// `is_takeover`: the start of an IPv6 address skips duplicate address detection, see AddressTakeovers.
  int execute(executor::Operation operation, bool urgent = false, bool is_takeover = false);
  /// Starts the agents whose AgentRunnerOptions::conditions are met by now.
  void check_conditions();
  /// Cancels the start of the resource if it is waiting for one of those conditions.
  void cancel_blocked_start(const std::string& resource);
  /// Cancels the starts whose agents have not been started yet.
  void cancel_waiting_starts();
  /// Ends a recurring operation without a result.
  void cancel(const std::string& resource, const std::string& task, std::chrono::milliseconds interval);
  /// Drops the fence calls of one job that have not reached their device. An empty key selects all jobs.
  /// With `kill_running`, the agents that are running are killed too.
  void cancel_fence_calls(const std::string& transition_key, bool kill_running = false);
  /// Ends a `migrate_to` that is queued or running.
  void abort_migration(const std::string& resource);
  /// Something seen from outside, such as a lost address: the resource's recurring monitor reports `rc` at once
  /// (or a one-shot monitor result when it has none).
  void observe(const std::string& resource, int rc, const UserMessage& reason);
  /// Runs the recurring monitor of a resource early because of `event`.
  void trigger_monitor(const std::string& resource, const UserMessage& event);
  /// Sets the unmanaged resources, for which events trigger no monitor.
  void set_unmanaged(std::set<std::string> resources);
  /// Sets the keys that decrypt secret parameters.
  void set_secret_keys(std::set<std::string> keys);

  /// What was started or seen running and was not stopped since: the operation that said so, with its parameters.
  [[nodiscard]] std::vector<executor::Operation> actives() const;
  /// Returns the recurring operations of one resource.
  [[nodiscard]] std::vector<executor::Operation> recurring(const std::string& resource) const;
  /// Restores the resources that were active before the daemon restarted.
  void restore(const std::vector<executor::Operation>& actives);
  /// Operations queued or running, recurring ones that only wait for their time not counted.
  [[nodiscard]] std::size_t busy() const;

  /// Where agents keep state and lease records: root/run/resource-agents.
  [[nodiscard]] const std::string& state_folder() const;

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;  // shared with what is posted on the loop
};

}  // namespace relevo::resmgr
