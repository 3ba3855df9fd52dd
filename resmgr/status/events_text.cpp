// Formats these sections of crm_mon's text output: node attributes, fail counts, operations, failed actions, tickets
// and bans.
#include <fmt/format.h>

#include "resmgr/model/agent_result.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"
#include "resmgr/status/text_parts.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::status {
namespace {

/// Returns whether the agent ran to completion and reported the failure with its exit code.
bool has_agent_exited(const FailedAction& f) { return static_cast<model::OpStatus>(f.status) == model::OpStatus::done; }

/// Describes a failure: "returned ..." if the agent completed, and otherwise "could not be executed ...".
std::string outcome(const FailedAction& f) {
  if (has_agent_exited(f))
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

void put_attribute_text(StatusLines& out, const ClusterView& cluster, bool detail) {
  add_section(out, "Node Attributes", pacemaker::attribute_items(cluster, 1, OutputFormat::crm_mon, detail));
}

void put_fail_counts_text(StatusLines& out, const ClusterView& cluster, bool detail) {
  add_title(out, "Migration Summary");
  auto counts = cluster.fail_counts;
  for (auto& count : counts) count.node = pacemaker::node_title(cluster, count.node, detail);
  for (auto& line : pacemaker::fail_count_items(counts, 1, date_text)) out.push_back(std::move(line));
}

void put_operations_text(StatusLines& out, const ClusterView& cluster, bool timing, bool detail) {
  if (!cluster.nodes.empty()) add_title(out, "Operations");
  std::string node;
  for (const auto& history : cluster.history) {
    if (history.node != node)
      out.push_back(list_item(1, fmt::format("Node: {}:", pacemaker::node_title(cluster, history.node, detail))));
    node = history.node;
    out.push_back(list_item(
        2, fmt::format("{}: {}migration-threshold={}{}{}:", history.resource, history.orphan ? "orphan: " : "",
                       history.threshold, history.fail_count.empty() ? "" : " fail-count=" + history.fail_count,
                       pacemaker::last_failure_text(history.last_failure, date_text))));
    for (const auto& op : history.operations) {
      std::string more = op.interval_ms > 0 ? fmt::format(" interval=\"{}ms\"", op.interval_ms) : "";
      if (timing)
        more += fmt::format(" last-rc-change=\"{}\" exec-time=\"{}ms\" queue-time=\"{}ms\" rc={} ({})",
                            date_text(op.at), op.exec_ms, op.queue_ms, op.rc, model::agent_result(op.rc));
      out.push_back(list_item(3, fmt::format("({}) {}{}{}", op.call, op.task, more.empty() ? "" : ":", more)));
    }
  }
}

void put_failed_text(StatusLines& out, const ClusterView& cluster, bool detail) {
  StatusLines items;
  for (const auto& failed : cluster.failed)
    items.push_back(
        detail ? list_item(1, failure_details(failed))
               : list_item(1, failure_sentence(failed), has_agent_exited(failed) ? LineStyle::bad : LineStyle::plain));
  add_section(out, "Failed Resource Actions", items);
}

void put_tickets_text(StatusLines& out, const ClusterView& cluster) {
  StatusLines items;
  for (const auto& ticket : cluster.tickets) {
    auto text =
        fmt::format("{}: {}{}{}", ticket.id, ticket.granted ? "granted" : "revoked", ticket.standby ? " [standby]" : "",
                    ticket.last_granted.empty() ? "" : fmt::format(" last-granted=\"{}\"", ticket.last_granted));
    items.push_back(list_item(1, std::move(text), ticket.standby ? LineStyle::warning : LineStyle::plain));
  }
  add_section(out, "Tickets", items);
}

void put_bans_text(StatusLines& out, const ClusterView& cluster, const std::string& prefix, bool detail) {
  StatusLines items;
  for (const auto& ban : cluster.bans)
    if (ban.id.starts_with(prefix))
      items.push_back(list_item(1, fmt::format("{}\tprevents {} from {} on {}", ban.id, ban.resource,
                                               ban.promoted_only ? "running in Promoted role" : "running",
                                               pacemaker::node_title(cluster, ban.node, detail))));
  add_section(out, "Negative Location Constraints", items);
}

}  // namespace relevo::status
