// Preflight checks for an import. Each node reports whether keepalived runs and which checks and scripts work.
// A temporary preflight resource collects the reports. See docs/internals/tracker.md, "The tracker".
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/import/keepalived/plan.hpp"
#include "cli/session/session.hpp"
#include "common/script_scan/scan.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::cli::keepalived {

/// The interval at which the import polls the cluster state.
constexpr std::chrono::milliseconds poll_interval{100};

/// Deletes the transient node attribute `name` on all nodes. Errors are ignored.
void delete_node_attribute(session::Session& session, const std::string& name);

/// The preflight result of one node.
struct PreflightReport {
  bool runs_keepalived = false;
  bool is_enabled_at_boot = false;  ///< keepalived is enabled at boot
  std::set<std::string> holds;      ///< the instances that have an address on the node
  /// Problems, keyed by `KIND:NAME`. For example, `check:chk_http` maps to `missing`, and `nic:eth1` to `eth0.`.
  /// The kinds are `check`, `script`, `nic` (a missing interface), `include` (by its index) and `open` (a program that
  /// others can modify).
  std::map<std::string, std::string> problems;
  bool has_inspected = false;  ///< the node has inspected its scripts and includes
  std::multimap<std::size_t, script_scan::KeepalivedUse> keepalived_uses;  ///< by index in imported_commands()
};
/// The reports of the online nodes, by node name.
using Reports = std::map<std::string, PreflightReport>;

/// Parses a report such as `check:chk_http=missing nic:eth1=eth0. at-boot`. `text` excludes the leading request ID.
[[nodiscard]] PreflightReport read_report(const std::string& text);

/// Returns the plan, adapted to the preflight results.
///
/// Missing interfaces are replaced where possible. A check of weight 0 that fails on all nodes is ignored until it
/// first passes. The resulting findings are added both to the plan and to `new_findings`.
[[nodiscard]] ImportPlan apply_preflight_results(ImportPlan plan, const Reports& reports,
                                                 std::vector<Finding>& new_findings);
/// Returns an error message if enable_script_security forbids a check or script, and otherwise an empty message.
[[nodiscard]] UserMessage forbidden_program(const ImportPlan& plan, const Reports& reports);
/// Returns whether a check or script cannot run, because its program is missing or not executable, or because its
/// user or group does not exist.
[[nodiscard]] bool has_broken_program(const PreflightReport& report);

/// Runs the preflight checks and controls keepalived on all nodes. The object handles SIGINT during its lifetime.
class Preflight {
 public:
  Preflight(session::Session& session, const ImportPlan& plan);
  /// Removes the temporary clone and the reports from the cluster, and restores the SIGINT handler.
  ~Preflight();
  Preflight(const Preflight&) = delete;
  Preflight& operator=(const Preflight&) = delete;

  /// Runs the preflight checks and waits about 60 s at most for the reports of all online nodes.
  /// Errors: timeout, which names a node that did not report; interruption by Ctrl-C.
  Result<Reports> collect_reports();
  /// Stops and disables keepalived on all nodes. The nodes that hold an address stop it last.
  Status stop_keepalived();
  /// Starts keepalived on these nodes as it ran before stop_keepalived(), and returns new reports.
  Result<Reports> restart_keepalived(const std::vector<std::string>& nodes);

 private:
  /// Replaces the temporary clone by a new one. With `stops_keepalived`, the clone stops keepalived instead of
  /// reporting.
  Status create_clone(bool stops_keepalived);
  /// Returns the nodes that are online and not pending.
  [[nodiscard]] std::vector<std::string> online_nodes() const;

  session::Session& session_;
  std::string request_id_;                      ///< the request ID, with which each report begins
  std::map<std::string, edit::Pairs> by_node_;  ///< the agent's parameters for each node
  void (*previous_handler_)(int) = nullptr;     ///< the previous SIGINT handler
};

}  // namespace relevo::cli::keepalived
