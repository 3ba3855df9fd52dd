// What this node's own executor did, as far as this process knows: the truth it brings when it joins.
// The cluster's copy of it is in the CIB's status.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/controller/local/unsettled_operations.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::controller {

/// Memory of the local executor: history entries, operations in flight, resources that are or may be active.
class LocalHistory {
 public:
  /// An operation was handed to the executor.
  void began(const executor::Operation& operation, WallTime at);
  /// Returns whether this is a stop with a start queued behind it, or a successful demote with a promote behind it.
  /// The DC would take that result as permission to start or promote the resource on another node.
  [[nodiscard]] bool is_outdated(const executor::OperationResult& result) const;
  /// Its result came back.
  void ended(const executor::OperationResult& result);
  void cancelled(const std::string& resource, const std::string& task, std::chrono::milliseconds interval);
  /// A cleanup: entries go, what may be active stays known.
  /// Returns the recurring operations that the history would not show again. A pending one is recorded by its result.
  std::vector<executor::Operation> forget(const std::string& resource);
  /// Only the entry of its last failure goes.
  void forget_failure(const std::string& resource);
  /// Removes the entry with this ID if its operation has succeeded.
  void forget_success(const std::string& resource, const std::string& id);
  /// An earlier run of the process had this resource perhaps running.
  void assume_active(const executor::Operation& operation);
  /// Removes a resource from the list that an earlier process has saved.
  void discard_saved(const std::string& resource);
  /// Keeps an entry in that list until discard_saved(), although the resource does not count as active.
  void keep_saved(const executor::Operation& operation);
  /// Adds a history entry that does not come from the executor. The active resources stay as they are.
  void report(const executor::OperationResult& result) { write(result); }
  [[nodiscard]] UnsettledOperations& unsettled() { return unsettled_; }

  /// For the Hello: sorted by resource and entry.
  [[nodiscard]] std::vector<executor::OperationResult> entries() const;
  /// Resources that are or may be active: the operation that started them, or `promote` where they are or may be
  /// promoted. Its timeout is long enough for every monitor of the resource, because a restarted process probes with it.
  [[nodiscard]] std::vector<executor::Operation> actives() const;
  /// Returns the part of actives() that the history does not show, because of a cleanup.
  [[nodiscard]] std::vector<executor::Operation> actives_without_entries() const;
  /// Returns the exit reason of each resource's last failure, as the local executor reported it.
  [[nodiscard]] std::map<std::string, UserMessage> failure_reasons() const;
  [[nodiscard]] bool is_quiet() const { return in_flight_.empty(); }
  /// That one-shot operation was handed to the executor and has not ended.
  [[nodiscard]] bool is_in_flight(const std::string& resource, std::string_view task) const;
  /// The operation that made it active; null where it is not, and while it starts or stops.
  [[nodiscard]] const executor::Operation* running(const std::string& resource) const;
  /// Returns the result of the resource's last operation that is not recurring, or null if its history has none.
  [[nodiscard]] const executor::OperationResult* last_result(const std::string& resource) const;
  /// Returns whether the resource is or may be active.
  [[nodiscard]] bool is_active(const std::string& resource) const { return actives_.contains(resource); }
  [[nodiscard]] bool has_actives() const { return !actives_.empty(); }
  [[nodiscard]] bool has_actives_besides(const std::set<std::string>& others) const;
  /// Returns whether `matches` accepts the operation of a resource that is active, or whose state is unsettled.
  [[nodiscard]] bool may_have_active(const std::function<bool(const executor::Operation&)>& matches) const;
  /// Returns how actives() has changed since the last call.
  [[nodiscard]] ActiveChanges take_changes();

 private:
  void write(const executor::OperationResult& result);
  void learn(const executor::OperationResult& result);
  [[nodiscard]] bool is_starting(const std::string& resource) const;
  void set_promoted(const std::string& resource, bool promoted);

  struct Active {
    executor::Operation operation;
    bool promoted = false;
  };
  [[nodiscard]] executor::Operation saved_form(const Active& active) const;
  using Key = std::pair<std::string, std::string>;  // resource, operation_name
  std::map<std::string, std::map<std::string, executor::OperationResult>> entries_;
  std::map<Key, int> in_flight_;  ///< one-shot operations only
  std::map<std::string, Active> actives_;
  std::map<std::string, std::chrono::milliseconds> monitor_timeouts_;  ///< the longest of each resource
  UnsettledOperations unsettled_;
  std::map<std::string, executor::Operation> kept_;  ///< see keep_saved()
  std::set<std::string> changed_;  ///< the resources for take_changes()
};

}  // namespace relevo::controller
