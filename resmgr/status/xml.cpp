// Writes crm_mon's XML document. pacemaker/status_xml.cpp writes the elements that crm_simulate has too.
#include "resmgr/status/xml.hpp"

#include <fmt/format.h>

#include "common/xml/writer.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/rules/compare.hpp"
#include "resmgr/status/fences.hpp"
#include "resmgr/status/pacemaker/status_xml.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::status {
namespace {

using pacemaker::ApiRelease;
using pacemaker::xml_bool;

ApiRelease release_for_cib(const ClusterView& cluster) {
  const auto is_after = [](std::string_view version, const char* other) {
    return std::is_gt(rules::compare("version", true, version, other));
  };
  if (is_after(cluster.cib_feature_set, "3.20.1")) return ApiRelease::v3_0_2;
  return is_after(cluster.cib_schema.substr(cluster.cib_schema.find('-') + 1), "3.9") ? ApiRelease::v3_0_0
                                                                                      : ApiRelease::v2_1_5;
}

void write_current_dc(xml::Writer& out, const ClusterView& cluster) {
  out.open("current_dc");
  out.attribute("present", xml_bool(!cluster.dc.empty()));
  if (!cluster.dc.empty()) {
    const auto* node = cluster.node_named(cluster.dc);
    out.attribute("version", cluster.dc_version);
    out.attribute("name", cluster.dc);
    out.attribute("id", node == nullptr ? "" : node->id);
    out.attribute("with_quorum", xml_bool(cluster.quorate));
    out.attribute("mixed_version", "false");
  }
  out.close();
}

void write_cluster_options(xml::Writer& out, const ClusterView& cluster, ApiRelease release) {
  out.open("cluster_options");
  out.attribute("stonith-enabled", xml_bool(cluster.fencing_enabled));
  out.attribute("symmetric-cluster", xml_bool(cluster.symmetric));
  out.attribute("no-quorum-policy", cluster.no_quorum_policy);
  out.attribute("maintenance-mode", xml_bool(cluster.maintenance_mode));
  out.attribute("stop-all-resources", xml_bool(cluster.stop_all));
  out.attribute("stonith-timeout-ms", cluster.fencing_timeout_ms);
  out.attribute("priority-fencing-delay-ms", cluster.fencing_delay_ms);
  if (release >= ApiRelease::v3_0_2) {
    out.attribute("fencing-enabled", xml_bool(cluster.fencing_enabled));
    out.attribute("fencing-timeout-ms", cluster.fencing_timeout_ms);
  }
  out.close();
}

void write_times(xml::Writer& out, const ClusterView& cluster) {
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
}

void write_counts(xml::Writer& out, const ClusterView& cluster) {
  out.open("nodes_configured");
  out.attribute("number", cluster.node_count());
  out.close();
  out.open("resources_configured");
  out.attribute("number", cluster.instances);
  out.attribute("disabled", cluster.disabled);
  out.attribute("blocked", cluster.blocked);
  out.close();
}

void write_summary(xml::Writer& out, const ClusterView& cluster, TextOptions options, ApiRelease release) {
  if (!options.heading) options.stack = options.dc = options.times = options.counts = false;
  if (!options.stack && !options.dc && !options.times && !options.counts && !options.cluster_options) return;
  out.open("summary");
  if (options.stack) {
    out.open("stack");
    out.attribute("type", cluster.stack);
    out.close();
  }
  if (options.dc) write_current_dc(out, cluster);
  if (options.times) write_times(out, cluster);
  if (options.counts) write_counts(out, cluster);
  if (options.cluster_options) write_cluster_options(out, cluster, release);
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

void write_bans(xml::Writer& out, std::vector<BanLine> bans, const std::string& prefix) {
  std::erase_if(bans, [&](const BanLine& ban) { return !ban.id.starts_with(prefix); });
  if (bans.empty()) return;
  out.open("bans");
  for (const auto& ban : bans) {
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

TextOptions all_sections() {
  return {.failcounts = true,
          .attributes = true,
          .operations = true,
          .tickets = true,
          .bans = true,
          .fences_succeeded = true,
          .cluster_options = true};
}

std::string to_xml(const ClusterView& cluster, std::string_view request, XmlRoot root, const TextOptions& options,
                   std::optional<ApiRelease> release) {
  const auto api = release.value_or(release_for_cib(cluster));
  xml::Writer out;
  if (root == XmlRoot::crm_mon) {
    out.open("crm_mon");
    out.attribute("version", "2.1.5");
  } else {
    out.open("pacemaker-result");
    out.attribute("api-version", api == ApiRelease::v2_1_5 && !options.descriptions ? "2.25" : "2.38");
    out.attribute("request", request);
  }
  write_summary(out, cluster, options, api);
  pacemaker::write_status_xml(out, cluster,
                              {.attributes = options.attributes,
                               .format_date = date_text,
                               .nodes = options.nodes,
                               .resources = options.resources,
                               .operations = options.operations,
                               .fail_counts = options.failcounts,
                               .by_node = options.by_node,
                               .descriptions = options.descriptions,
                               .release = api});
  if (options.failures) write_failures(out, cluster);
  write_fence_history(out, cluster);
  if (options.tickets) write_tickets(out, cluster);
  if (options.bans) write_bans(out, cluster.bans, options.ban_prefix);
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
