// Writes the series of ha_cluster_exporter, with the names and labels of its document "Metrics specification".
#include <limits>

#include <nlohmann/json.hpp>

#include "cli/hostd/metrics/render/series.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/model/check_secrets.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/model/vip_score.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::cli::hostd::metrics {
namespace {

using StatusFlags = std::initializer_list<std::pair<std::string_view, bool>>;

double score_value(std::string_view text) {
  const auto score = model::parse_score(text).value_or(model::Score(0));
  const bool is_infinite = score.is_plus_infinity() || score.is_minus_infinity();
  return is_infinite ? score.value * std::numeric_limits<double>::infinity() : score.value;
}

void write_exporter_nodes(Writer& out, const cib::Document& cib, const status::ClusterStatus& status) {
  out.gauge("pacemaker_nodes", "Whether the node has this status.");
  for (const auto& node : status.nodes) {
    const auto* type = node.kind == scheduler::NodeKind::cluster ? "member" : "remote";
    for (const auto& [name, value] : StatusFlags{{"dc", node.is_dc},
                                                 {"expected_up", node.expected_up},
                                                 {"maintenance", node.maintenance},
                                                 {"online", node.online},
                                                 {"pending", node.pending},
                                                 {"shutdown", node.shutdown},
                                                 {"standby", node.standby},
                                                 {"standby_onfail", node.standby_by_failure},
                                                 {"unclean", node.unclean}})
      out.add({{"node", node.name}, {"status", name}, {"type", type}}, value);
  }
  // Attribute values are the only free text in a scrape, and an ACL may hide them.
  if (cib::bool_option(cib, "enable-acl")) return;
  out.gauge("pacemaker_node_attributes", "Node attributes. The value is always 1.");
  for (const auto& node : status.nodes)
    for (const auto& [name, value] : node.attributes) {
      if (!status::pacemaker::is_listed_attribute(name, status::OutputFormat::crm_mon)) continue;
      auto shown = model::is_secret(name) ? std::string(model::hidden_secret)
                                          : model::without_embedded_secrets(std::string_view(value));
      // A node of release 0.4.0 publishes the names of its checks unchanged.
      if (name == vip_score::reasons_of(vip_score::vip_check_tracker)) shown = model::replace_check_names(shown);
      out.add({{"name", name}, {"node", node.name}, {"value", shown}}, 1);
    }
}

void write_exporter_resources(Writer& out, const status::ClusterStatus& status) {
  out.gauge("pacemaker_resources", "Whether the resource has this status.");
  std::set<std::pair<std::string_view, std::string_view>> written;
  for (const auto& line : status.resources) {
    const auto node = line.nodes.empty() ? std::string_view() : std::string_view(line.nodes.back());
    if (!written.emplace(line.id, node).second) continue;  // the stopped instances of a clone have the same labels
    std::string_view clone, group;
    for (const auto index : line.inside) {
      const auto& parent = status.collections[index];
      (parent.kind == "group" ? group : clone) = model::primitive_id(parent.id);
    }
    const auto role = to_lower(line.role_or_pending());
    for (const auto& [name, value] : StatusFlags{{"active", !node.empty()},
                                                 {"blocked", line.blocked},
                                                 {"failed", line.failed},
                                                 {"failure_ignored", line.failure_ignored},
                                                 {"orphaned", line.orphaned}})
      out.add({{"agent", line.agent},
               {"clone", clone},
               {"group", group},
               {"managed", line.managed ? "true" : "false"},
               {"node", node},
               {"resource", line.id},
               {"role", role},
               {"status", name}},
              value);
  }
  out.gauge("pacemaker_fail_count", "Fail count of the resource on the node.");
  for (const auto& line : status.history)
    out.add({{"node", line.node}, {"resource", line.resource}}, score_value(line.fail_count));
  out.gauge("pacemaker_migration_threshold", "Fail count at which the resource leaves the node.");
  for (const auto& line : status.history)
    out.add({{"node", line.node}, {"resource", line.resource}},
            model::parse_score(line.threshold).value_or(model::Score(0)).value);
}

void write_exporter_corosync(Writer& out, const nlohmann::json& report) {
  const auto& quorum = member(report, "quorum");
  out.gauge("corosync_quorate", "Whether the partition has quorum.").add({}, number_in(quorum, "quorate"));
  out.gauge("corosync_quorum_votes", "Vote counts of the partition.");
  for (const auto* type : {"expected_votes", "highest_expected", "quorum", "total_votes"})
    out.add({{"type", type}}, number_in(quorum, type));
  out.gauge("corosync_member_votes", "Votes of the member.");
  for (const auto& node : member(report, "members"))
    out.add({{"local", number_in(node, "local") != 0 ? "true" : "false"},
             {"node", label_in(node, "name")},
             {"node_id", label_in(node, "id")}},
            number_in(node, "votes"));
  if (number_in(quorum, "device_configured") != 0)
    out.add({{"local", "false"}, {"node", "Qdevice"}, {"node_id", "0"}},
            number_in(quorum, "device_vote") * number_in(quorum, "device_votes"));
  // corosync-cfgtool never reports a ring as faulty, so the exporter does not either.
  out.gauge("corosync_ring_errors", "Always 0. Use relevo_link_up instead.").add({}, 0);
  out.gauge("corosync_rings", "Local address of each link. The value is always 1.");
  for (const auto& node : member(report, "nodes")) {
    if (number_in(node, "local") == 0) continue;
    // An earlier release has no gaps, and does not report the link numbers.
    const auto& numbers = member(node, "link_numbers");
    std::size_t next = 0;
    const auto next_number = [&] {
      const auto place = next++;
      return numbers.is_array() && place < numbers.size() ? numbers[place].dump() : std::to_string(place);
    };
    for (const auto& address : member(node, "addresses"))
      if (address.is_string())
        out.add({{"address", address.get<std::string>()},
                 {"node_id", label_in(node, "id")},
                 {"number", next_number()},
                 {"ring_id", label_in(report, "ring_id")}},
                1);
  }
}

void write_exporter_sbd(Writer& out, const nlohmann::json& devices) {
  out.gauge("sbd_devices", "Status of the SBD device. The value is always 1.");
  for (const auto& [device, timeouts] : devices.items())
    out.add({{"device", device}, {"status", timeouts.is_null() ? "unhealthy" : "healthy"}}, 1);
  out.gauge("sbd_timeouts", "Timeouts in the header of the SBD device, in seconds.");
  for (const auto& [device, timeouts] : devices.items())
    for (const auto* type : {"msgwait", "watchdog"})
      if (!timeouts.is_null()) out.add({{"device", device}, {"type", type}}, number_in(timeouts, type));
}

}  // namespace

void write_exporter_series(Writer& out, const Scrape& scrape, const scheduler::ClusterState& cluster,
                           const status::ClusterStatus& status) {
  out.gauge("pacemaker_stonith_enabled", "Whether fencing is enabled.").add({}, cluster.options.fencing);
  if (scrape.last_change)
    out.counter("pacemaker_config_last_change", "Time of the last configuration change.")
        .add({}, scrape.last_change->seconds);
  write_exporter_nodes(out, *scrape.cib, status);
  write_exporter_resources(out, status);
  out.gauge("pacemaker_location_constraints", "Score of the location constraint.");
  for (const auto& location : scrape.cib->section("constraints").children("rsc_location"))
    out.add({{"constraint", xml::attribute_or(location, "id")},
             {"node", xml::attribute_or(location, "node")},
             {"resource", xml::attribute_or(location, "rsc")},
             {"role", to_lower(xml::attribute_or(location, "role"))}},
            score_value(xml::attribute_or(location, "score")));
  write_exporter_corosync(out, member(scrape.host, "membership"));
  write_exporter_sbd(out, member(scrape.host, "sbd"));
}

}  // namespace relevo::cli::hostd::metrics
