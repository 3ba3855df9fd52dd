// Preflight checks for an import. Each node reports whether keepalived runs and which checks and scripts work.
// A temporary resource (the scout) collects the reports. See docs/internals/agents.md, "The tracker".
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/access/session.hpp"
#include "cli/keepalived/plan.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::keepalived {

/// The interval at which the import polls the cluster state.
constexpr std::chrono::milliseconds a_moment{100};

/// Deletes the transient node attribute `name` on all nodes. Errors are ignored.
void withdraw(access::Session& session, const std::string& name);

/// The preflight result of one node.
struct Report {
  bool runs_keepalived = false;
  bool starts_keepalived = false;  ///< keepalived is enabled at boot
  std::set<std::string> holds;     ///< the instances that have an address on the node
  /// Problems, keyed by `KIND:NAME`. For example, `check:chk_http` maps to `missing`, and `nic:eth1` to `eth0.`.
  /// The kinds are `check`, `script`, `nic` (a missing interface) and `open` (a program that others can modify).
  std::map<std::string, std::string> troubles;
};
/// The reports of the online nodes, by node name.
using Reports = std::map<std::string, Report>;

/// Parses a report such as `check:chk_http=missing nic:eth1=eth0. at-boot`. `text` excludes the leading request ID.
[[nodiscard]] Report read_report(const std::string& text);

/// Returns the plan, adapted to the preflight results.
///
/// Missing interfaces are replaced where possible. A check of weight 0 that fails on all nodes is ignored until it
/// first passes. The resulting findings are added both to the plan and to `news`.
[[nodiscard]] Plan fitted(Plan plan, const Reports& reports, std::vector<Finding>& news);
/// Returns an error message if enable_script_security forbids a check or script, and otherwise an empty string.
[[nodiscard]] std::string forbidden_program(const Plan& plan, const Reports& reports);
/// Returns whether a check or script cannot run, because its program is missing or not executable, or because its
/// user or group does not exist.
[[nodiscard]] bool has_broken_program(const Report& report);

/// Runs the preflight checks and controls keepalived on all nodes. The object handles SIGINT during its lifetime.
class Scouts {
 public:
  Scouts(access::Session& session, const Plan& plan);
  /// Removes the temporary clone and the reports from the cluster, and restores the SIGINT handler.
  ~Scouts();
  Scouts(const Scouts&) = delete;
  Scouts& operator=(const Scouts&) = delete;

  /// Runs the preflight checks and waits about 60 s at most for the reports of all online nodes.
  /// Errors: timeout, which names a node that did not report; interruption by Ctrl-C.
  Result<Reports> look();
  /// Stops and disables keepalived on all nodes. The nodes that hold an address stop it last.
  Status end_keepalived();
  /// Starts keepalived on these nodes as it ran before end_keepalived(), and returns new reports.
  Result<Reports> restart_keepalived(const std::vector<std::string>& nodes);

 private:
  /// Replaces the temporary clone by a new one. With `ends`, the clone stops keepalived instead of reporting.
  Status send_out(bool ends);
  /// Returns the nodes that are online and not pending.
  [[nodiscard]] std::vector<std::string> servers_there() const;

  access::Session& session_;
  std::string word_;                               ///< the request ID, with which each report begins
  std::map<std::string, verbs::Pairs> by_server_;  ///< the agent's parameters for each node
  void (*interrupted_before_)(int) = nullptr;      ///< the previous SIGINT handler
};

}  // namespace relevo::cli::keepalived
