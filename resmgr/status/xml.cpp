// Writes crm_mon's XML document. pacemaker/status_xml.cpp writes the elements that crm_simulate has too.
#include "resmgr/status/xml.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/xml/writer.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/status/fences.hpp"
#include "resmgr/status/pacemaker/status_xml.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::status {
namespace {

using pacemaker::xml_bool;

void write_current_dc(xml::Writer& out, const ClusterView& cluster) {
  out.open("current_dc");
  out.attribute("present", xml_bool(!cluster.dc.empty()));
  if (!cluster.dc.empty()) {
    const auto node = std::ranges::find(cluster.nodes, cluster.dc, &NodeLine::name);
    out.attribute("version", cluster.dc_version);
    out.attribute("name", cluster.dc);
    out.attribute("id", node == cluster.nodes.end() ? "" : node->id);
    out.attribute("with_quorum", xml_bool(cluster.quorate));
    out.attribute("mixed_version", "false");
  }
  out.close();
}

void write_cluster_options(xml::Writer& out, const ClusterView& cluster) {
  out.open("cluster_options");
  out.attribute("stonith-enabled", xml_bool(cluster.fencing_enabled));
  out.attribute("symmetric-cluster", xml_bool(cluster.symmetric));
  out.attribute("no-quorum-policy", cluster.no_quorum_policy);
  out.attribute("maintenance-mode", xml_bool(cluster.maintenance_mode));
  out.attribute("stop-all-resources", xml_bool(cluster.stop_all));
  out.attribute("stonith-timeout-ms", cluster.fencing_timeout_ms);
  out.attribute("priority-fencing-delay-ms", cluster.fencing_delay_ms);
  out.close();
}

void write_summary(xml::Writer& out, const ClusterView& cluster) {
  out.open("summary");
  out.open("stack");
  out.attribute("type", cluster.has_cluster ? cluster.stack : "unknown");
  out.close();
  write_current_dc(out, cluster);
  out.open("last_update");
  out.attribute("time", date_text(cluster.now.seconds));
  out.close();
  out.open("last_change");
  // Exporters fail on an empty date, so a configuration that has never changed shows the Unix epoch.
  out.attribute("time", cluster.last_change.empty() ? date_text(0) : cluster.last_change);
  out.attribute("user", cluster.change_user);
  out.attribute("client", cluster.change_client);
  out.attribute("origin", cluster.change_origin);
  out.close();
  out.open("nodes_configured");
  out.attribute("number", cluster.nodes.size());
  out.close();
  out.open("resources_configured");
  out.attribute("number", cluster.instances);
  out.attribute("disabled", cluster.disabled);
  out.attribute("blocked", cluster.blocked);
  out.close();
  write_cluster_options(out, cluster);
  out.close();
}

void write_failures(xml::Writer& out, const ClusterView& cluster) {
  if (cluster.failed.empty()) return;
  out.open("failures");
  for (const auto& failed : cluster.failed) {
    out.open("failure");
    out.attribute("op_key", fmt::format("{}_{}_{}", failed.resource, failed.task, failed.interval_ms));
    out.attribute("node", failed.node);
    out.attribute("exitstatus", model::agent_result(failed.rc));
    out.attribute("exitreason", failed.exit_reason.empty() ? "none" : failed.exit_reason);
    out.attribute("exitcode", failed.rc);
    out.attribute("call", failed.call);
    out.attribute("status", status_text(failed.status));
    out.attribute("last-rc-change", format_timestamp(failed.at));
    out.attribute("queued", failed.queue_ms);
    out.attribute("exec", failed.exec_ms);
    out.attribute("interval", failed.interval_ms);
    out.attribute("task", failed.task);
    out.close();
  }
  out.close();
}

void write_fence_history(xml::Writer& out, const ClusterView& cluster) {
  if (cluster.fences.empty()) return;
  out.open("fence_history");
  for (const auto& fence : cluster.fences) {
    // put_fence() builds a tree, because stonith_admin adds the same element to its own document.
    pugi::xml_document event;
    put_fence(event, fence);
    out.open(event.first_child().name());
    for (const auto& attribute : event.first_child().attributes()) out.attribute(attribute.name(), attribute.value());
    out.close();
  }
  out.close();
}

void write_tickets(xml::Writer& out, const ClusterView& cluster) {
  if (cluster.tickets.empty()) return;
  out.open("tickets");
  for (const auto& ticket : cluster.tickets) {
    out.open("ticket");
    out.attribute("id", ticket.id);
    out.attribute("status", ticket.granted ? "granted" : "revoked");
    out.attribute("standby", xml_bool(ticket.standby));
    if (!ticket.last_granted.empty()) out.attribute("last-granted", ticket.last_granted);
    out.close();
  }
  out.close();
}

void write_bans(xml::Writer& out, const ClusterView& cluster) {
  if (cluster.bans.empty()) return;
  out.open("bans");
  for (const auto& ban : cluster.bans) {
    out.open("ban");
    out.attribute("id", ban.id);
    out.attribute("resource", ban.resource);
    out.attribute("node", ban.node);
    out.attribute("weight", ban.weight);
    out.attribute("promoted-only", xml_bool(ban.promoted_only));
    out.attribute("master_only", xml_bool(ban.promoted_only));
    out.close();
  }
  out.close();
}

}  // namespace

std::string to_xml(const ClusterView& cluster, std::string_view request, XmlRoot root) {
  xml::Writer out;
  if (root == XmlRoot::crm_mon) {
    out.open("crm_mon");
    out.attribute("version", "2.1.5");
  } else {
    out.open("pacemaker-result");
    out.attribute("api-version", "2.25");
    out.attribute("request", request);
  }
  write_summary(out, cluster);
  pacemaker::write_status_xml(out, cluster, {.format = OutputFormat::crm_mon, .format_date = date_text});
  write_failures(out, cluster);
  write_fence_history(out, cluster);
  write_tickets(out, cluster);
  write_bans(out, cluster);
  if (root == XmlRoot::pacemaker_result) {
    out.open("status");
    out.attribute("code", 0);
    out.attribute("message", "OK");
    out.close();
  }
  out.close();
  return out.take();
}

}  // namespace relevo::status
