// Formats these sections of crm_mon's text output: node attributes, fail counts, operations, failed actions, tickets
// and bans.
#include <iterator>

#include <fmt/format.h>

#include "resmgr/model/agent_result.hpp"
#include "resmgr/status/text_parts.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::status {
namespace {

std::string last_failure_text(const std::string& at) { return at.empty() ? "" : fmt::format(" last-failure='{}'", at); }

/// Describes a failure: "returned ..." if the agent completed, and otherwise "could not be executed ...".
std::string outcome(const FailedAction& f) {
  if (f.status == 0)
    return fmt::format("returned '{}'{}", model::agent_result(f.rc),
                       f.exit_reason.empty() ? "" : fmt::format(" ({})", f.exit_reason));
  return fmt::format("could not be executed ({}{})", status_text(f.status),
                     f.exit_reason.empty() ? "" : ": " + f.exit_reason);
}

/// Formats a failed action as a sentence, which is the default.
std::string failure_sentence(const FailedAction& f) {
  const auto task = f.interval_ms > 0     ? readable_ms(f.interval_ms) + "-interval " + f.task
                    : f.task == "monitor" ? std::string("probe")
                                          : f.task;
  return fmt::format("{} {} on {} {}{}{}", f.resource, task, f.node, outcome(f),
                     f.at > 0 ? " at " + date_text(f.at) : "", f.exec_ms > 0 ? " after " + readable_ms(f.exec_ms) : "");
}

/// Formats a failed action with all its fields, for --show-detail.
std::string failure_details(const FailedAction& f) {
  return fmt::format("{}_{}_{} on {} '{}' ({}): call={}, status='{}', {}last-rc-change='{}', queued={}ms, exec={}ms",
                     f.resource, f.task, f.interval_ms, f.node, model::agent_result(f.rc), f.rc, f.call,
                     status_text(f.status),
                     f.exit_reason.empty() ? "" : fmt::format("exitreason='{}', ", f.exit_reason), date_text(f.at),
                     f.queue_ms, f.exec_ms);
}

}  // namespace

void put_attribute_text(std::string& out, const ClusterView& cluster) {
  out += "\nNode Attributes:\n";
  for (const auto& node : cluster.nodes) {
    if (node.attributes.empty()) continue;
    fmt::format_to(std::back_inserter(out), "  * Node: {}:\n", node.name);
    for (const auto& [name, value] : node.attributes)
      fmt::format_to(std::back_inserter(out), "    * {:<32}\t: {:<10}\n", name, value);
  }
}

void put_fail_counts_text(std::string& out, const ClusterView& cluster) {
  out += "\nMigration Summary:\n";
  std::string node;
  for (const auto& line : cluster.fail_counts) {
    if (line.node != node) fmt::format_to(std::back_inserter(out), "  * Node: {}:\n", node = line.node);
    fmt::format_to(std::back_inserter(out), "    * {}: migration-threshold={} fail-count={}{}\n", line.resource,
                   line.threshold, line.fail_count, last_failure_text(line.last_failure));
  }
}

void put_operations_text(std::string& out, const ClusterView& cluster, bool timing) {
  out += "\nOperations:\n";
  std::string node;
  for (const auto& history : cluster.history) {
    if (history.node != node) out += fmt::format("  * Node: {}:\n", node = history.node);
    out += fmt::format("    * {}: {}migration-threshold={}{}{}:\n", history.resource, history.orphan ? "orphan: " : "",
                       history.threshold, history.fail_count.empty() ? "" : " fail-count=" + history.fail_count,
                       last_failure_text(history.last_failure));
    for (const auto& op : history.operations) {
      std::string more = op.interval_ms > 0 ? fmt::format(" interval=\"{}ms\"", op.interval_ms) : "";
      if (timing)
        more += fmt::format(" last-rc-change=\"{}\" exec-time=\"{}ms\" queue-time=\"{}ms\" rc={} ({})",
                            date_text(op.at), op.exec_ms, op.queue_ms, op.rc, model::agent_result(op.rc));
      out += fmt::format("      * ({}) {}{}{}\n", op.call, op.task, more.empty() ? "" : ":", more);
    }
  }
}

void put_failed_text(std::string& out, const ClusterView& cluster, bool detail) {
  if (cluster.failed.empty()) return;
  out += "\nFailed Resource Actions:\n";
  for (const auto& failed : cluster.failed)
    out += "  * " + (detail ? failure_details(failed) : failure_sentence(failed)) + "\n";
}

void put_tickets_text(std::string& out, const ClusterView& cluster) {
  if (cluster.tickets.empty()) return;
  out += "\nTickets:\n";
  for (const auto& ticket : cluster.tickets)
    out += fmt::format("  * {}: {}{}{}\n", ticket.id, ticket.granted ? "granted" : "revoked",
                       ticket.standby ? " [standby]" : "",
                       ticket.last_granted.empty() ? "" : fmt::format(" last-granted=\"{}\"", ticket.last_granted));
}

void put_bans_text(std::string& out, const ClusterView& cluster, const std::string& prefix) {
  std::string lines;
  for (const auto& ban : cluster.bans)
    if (ban.id.starts_with(prefix))
      lines += fmt::format("  * {}\tprevents {} from {} on {}\n", ban.id, ban.resource,
                           ban.promoted_only ? "becoming promoted" : "running", ban.node);
  if (!lines.empty()) out += "\nNegative Location Constraints:\n" + lines;
}

}  // namespace relevo::status
