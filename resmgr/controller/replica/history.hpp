// The record of operations: which entries a result makes, in memory and in the CIB's status, and what counts as a
// failure. The entries have Pacemaker's form, because its tools and agents read them.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/controller/replica/history_index.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::controller {

/// Tasks that change nothing but the record: done by everybody as soon as they are ordered, by no agent.
inline constexpr std::string_view clear_failures_task = "clear_failcount", forget_task = "lrm_delete";
[[nodiscard]] bool is_record_only(std::string_view task);
/// Of a notification nothing is written down, whatever comes of it.
[[nodiscard]] bool is_recorded(std::string_view task);

/// The task that a `cancel` ends (meta `operation`; default monitor).
[[nodiscard]] std::string cancelled_task(const executor::Operation& cancel);
/// The ids of the entries that a result writes: `R_last_0`, `R_monitor_10000`, `R_last_failure_0`.
[[nodiscard]] std::vector<std::string> entry_ids(const executor::OperationResult& result);
/// Returns whether an entry must be kept as the last parameters when `next_task` replaces it.
///
/// A promote or demote receives the configured parameters, but does not apply them. Its digest would hide a change.
[[nodiscard]] bool keeps_parameters(std::string_view task, model::OpStatus status, int rc, std::string_view next_task);
/// It ended, was not cancelled, and not as the transition expected.
[[nodiscard]] bool is_failure(const executor::OperationResult& result);
/// An operation that was asked for and has not ended.
[[nodiscard]] executor::OperationResult pending(const executor::Operation& operation, WallTime at);
/// Returns the result that removes the pending entry of an operation which the node has decided not to execute.
[[nodiscard]] executor::OperationResult not_executed(const executor::Operation& operation, WallTime at);

/// Returns whether the entry of a pending `task` must be kept, because `result` belongs to an earlier operation.
[[nodiscard]] bool hides(std::string_view task, bool is_pending, const executor::OperationResult& result);

/// Writes a result (or a pending operation) into the node's history. A stop ends the recurring entries.
void record(HistoryView view, std::string_view uuid, std::string_view node, const executor::OperationResult& result);
/// Puts `history` in place of all that the node's history said.
void replace_history(HistoryView view, std::string_view uuid, std::string_view node,
                     const std::vector<executor::OperationResult>& history);
/// Removes the entry of a recurring operation.
void forget_recurring(HistoryView view, std::string_view uuid, std::string_view resource, std::string_view task,
                      std::chrono::milliseconds interval);
/// Removes the entries of all recurring operations of a resource.
void forget_all_recurring(HistoryView view, std::string_view uuid, std::string_view resource);
/// If the last failure is that of a recurring operation which has not been restarted since, removes that operation's
/// last good entry. The next plan then restarts the operation, which reports again if the resource is still down.
void forget_failed_recurring(HistoryView view, std::string_view uuid, std::string_view resource);
/// Removes the entry of its last failure; true when there was one.
bool forget_last_failure(HistoryView view, std::string_view uuid, std::string_view resource);
/// Removes all entries of a resource; true when there were any.
bool forget_resource(HistoryView view, std::string_view uuid, std::string_view resource);
/// Whether any operation on the node is recorded as pending.
[[nodiscard]] bool has_pending(const cib::Document& cib, std::string_view uuid);
/// The resources in the node's history, in document order.
[[nodiscard]] std::vector<std::string> recorded_resources(const cib::Document& cib, std::string_view uuid);

/// A resource that failed because an interface or a network was missing.
struct LinkFailure {
  std::string resource;
  std::string missing;  ///< an interface name, or the IP address for which no network was found
  bool operator==(const LinkFailure&) const = default;
};

/// Returns the resources that failed on the node because an interface or a network was missing.
///
/// `own_reasons` has the exit reasons that the node's executor reported, by resource. If one of them has the same text
/// as the failure in the CIB, its code decides. Otherwise only the text is known: see missing_link().
[[nodiscard]] std::vector<LinkFailure> link_failures(const cib::Document& cib, std::string_view uuid,
                                                     const std::map<std::string, UserMessage>& own_reasons);
/// The history holds a failure of the resource.
[[nodiscard]] bool has_failure(HistoryView view, std::string_view uuid, std::string_view resource);
/// Returns whether a cleanup has to clear something that has no last failure and no fail count: a failed step of a live
/// migration, or a stop because of multiple-active=stop_only.
[[nodiscard]] bool has_uncounted_failure(HistoryView view, std::string_view uuid, std::string_view resource);

/// Fail count and last failure of an unexpected result: `fail-count-R#monitor_10000`, `last-failure-R#...`.
/// True when the status changed.
/// `last-failure` becomes the time of the result plus `ran_for`.
bool count_failure(cib::Document& cib, std::string_view uuid, const executor::OperationResult& result,
                   std::chrono::milliseconds ran_for = {});
/// Removes the fail counts and failure times of a resource; true when there were any.
bool forget_failures(cib::Document& cib, std::string_view uuid, std::string_view resource);

}  // namespace relevo::controller
