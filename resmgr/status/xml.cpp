// crm_mon's XML; see xml.hpp.
#include "resmgr/status/xml.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "common/xml/tree.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/model/feature_set.hpp"
#include "resmgr/status/fences.hpp"
#include "resmgr/status/time_format.hpp"

namespace relevo::status {
namespace {

const char* yes(bool value) { return value ? "true" : "false"; }
std::string safe(std::string_view text) { return xml::escape(text); }

void put_summary(std::string& out, const ClusterView& c) {
  auto to = std::back_inserter(out);
  fmt::format_to(to, "  <summary>\n    <stack type=\"{}\"/>\n", c.has_cluster ? safe(c.stack) : "unknown");
  if (c.dc.empty()) {
    out += "    <current_dc present=\"false\"/>\n";
  } else {
    std::string id;
    for (const auto& n : c.nodes)
      if (n.name == c.dc) id = n.id;
    fmt::format_to(to, "    <current_dc present=\"true\" version=\"{}\" name=\"{}\" id=\"{}\" with_quorum=\"{}\" mixed_version=\"false\"/>\n",
                   safe(c.dc_version), safe(c.dc), safe(id), yes(c.quorate));
  }
  fmt::format_to(to, "    <last_update time=\"{}\"/>\n", date_text(c.now.seconds));
  // Exporters give up on an empty date: nobody has changed this configuration since the beginning of time.
  fmt::format_to(to, "    <last_change time=\"{}\" user=\"{}\" client=\"{}\" origin=\"{}\"/>\n",
                 c.last_change.empty() ? date_text(0) : safe(c.last_change), safe(c.change_user), safe(c.change_client),
                 safe(c.change_origin));
  fmt::format_to(to, "    <nodes_configured number=\"{}\"/>\n", c.nodes.size());
  fmt::format_to(to, "    <resources_configured number=\"{}\" disabled=\"{}\" blocked=\"{}\"/>\n", c.instances, c.disabled, c.blocked);
  fmt::format_to(
      to,
      "    <cluster_options stonith-enabled=\"{}\" symmetric-cluster=\"{}\" no-quorum-policy=\"{}\" "
      "maintenance-mode=\"{}\" "
      "stop-all-resources=\"{}\" stonith-timeout-ms=\"{}\" priority-fencing-delay-ms=\"{}\"/>\n  </summary>\n",
      yes(c.fencing_enabled), yes(c.symmetric), safe(c.no_quorum_policy), yes(c.maintenance_mode), yes(c.stop_all),
      c.fencing_timeout_ms, c.fencing_delay_ms);
}

void put_nodes(std::string& out, const ClusterView& c) {
  out += "  <nodes>\n";
  for (const auto& n : c.nodes)
    fmt::format_to(
        std::back_inserter(out),
        "    <node name=\"{}\" id=\"{}\" online=\"{}\" standby=\"{}\" standby_onfail=\"false\" maintenance=\"{}\" "
        "pending=\"{}\" "
        "unclean=\"{}\" health=\"green\"{} shutdown=\"{}\" expected_up=\"{}\" is_dc=\"{}\" "
        "resources_running=\"{}\" type=\"member\"/>\n",
        safe(n.name), safe(n.id), yes(n.online), yes(n.standby), yes(n.maintenance), yes(n.pending), yes(n.unclean),
        n.online ? fmt::format(" feature_set=\"{}\"", model::feature_set) : "", yes(n.shutdown), yes(n.expected_up),
        yes(n.is_dc), n.resources_running);
  out += "  </nodes>\n";
}

std::string id_of(const ClusterView& c, const std::string& node) {
  for (const auto& n : c.nodes)
    if (n.name == node) return n.id;
  return {};
}

void put_resource(std::string& out, const ClusterView& c, const ResourceLine& r, const std::string& indent) {
  const auto target = r.target_role.empty() ? std::string{} : fmt::format(" target_role=\"{}\"", safe(r.target_role));
  // A pending action is shown as the role. Agents search this output for a promoted instance during their own
  // promotion.
  const auto& role = r.pending.empty() ? r.role : r.pending;
  fmt::format_to(std::back_inserter(out),
                 "{}<resource id=\"{}\" resource_agent=\"{}\" role=\"{}\"{} active=\"{}\" orphaned=\"{}\" "
                 "blocked=\"{}\" managed=\"{}\" "
                 "failed=\"{}\" failure_ignored=\"false\" nodes_running_on=\"{}\"",
                 indent, safe(r.id), safe(r.agent), safe(role), target, yes(!r.nodes.empty()), yes(r.orphaned),
                 yes(r.blocked), yes(r.managed), yes(r.failed), r.nodes.size());
  if (r.nodes.empty()) {
    out += "/>\n";
    return;
  }
  out += ">\n";
  for (const auto& node : r.nodes)
    fmt::format_to(std::back_inserter(out), "{}  <node name=\"{}\" id=\"{}\" cached=\"true\"/>\n", indent, safe(node), safe(id_of(c, node)));
  out += indent + "</resource>\n";
}

void open_collection(std::string& out, const CollectionLine& c, const std::string& indent) {
  auto to = std::back_inserter(out);
  if (c.kind == "clone")
    fmt::format_to(to,
                   "{}<clone id=\"{}\" multi_state=\"{}\" unique=\"{}\" managed=\"{}\" disabled=\"{}\" failed=\"{}\" "
                   "failure_ignored=\"false\"{}>\n",
                   indent, safe(c.id), yes(c.promotable), yes(c.unique), yes(c.managed), yes(c.disabled), yes(c.failed),
                   c.target_role.empty() ? "" : fmt::format(" target_role=\"{}\"", safe(c.target_role)));
  else if (c.kind == "group")
    fmt::format_to(to, "{}<group id=\"{}\" number_resources=\"{}\" managed=\"{}\" disabled=\"{}\">\n", indent, safe(c.id), c.members,
                   yes(c.managed), yes(c.disabled));
  else
    fmt::format_to(to, "{}<bundle id=\"{}\" unique=\"{}\" managed=\"{}\" failed=\"{}\">\n", indent, safe(c.id), yes(c.unique),
                   yes(c.managed), yes(c.failed));
}

/// Also what does not run: crm_mon leaves that out of its text only.
void put_resources(std::string& out, const ClusterView& c) {
  out += "  <resources>\n";
  std::vector<std::size_t> open;
  const auto indent = [&] { return std::string(4 + 2 * open.size(), ' '); };
  const auto close_to = [&](std::size_t depth) {
    while (open.size() > depth) {
      const auto kind = c.collections[open.back()].kind;
      open.pop_back();
      out += indent() + "</" + kind + ">\n";
    }
  };
  for (const auto& r : c.resources) {
    std::size_t common = 0;
    while (common < open.size() && common < r.inside.size() && open[common] == r.inside[common]) ++common;
    close_to(common);
    for (; common < r.inside.size(); ++common) {
      open_collection(out, c.collections[r.inside[common]], indent());
      open.push_back(r.inside[common]);
    }
    put_resource(out, c, r, indent());
  }
  close_to(0);
  out += "  </resources>\n";
}

void put_attributes(std::string& out, const ClusterView& c) {
  std::string nodes;
  for (const auto& n : c.nodes) {
    if (n.attributes.empty()) continue;
    nodes += fmt::format("    <node name=\"{}\">\n", safe(n.name));
    auto sorted = n.attributes;
    std::sort(sorted.begin(), sorted.end());
    for (const auto& [name, value] : sorted)
      nodes += fmt::format("      <attribute name=\"{}\" value=\"{}\"/>\n", safe(name), safe(value));
    nodes += "    </node>\n";
  }
  if (!nodes.empty()) out += "  <node_attributes>\n" + nodes + "  </node_attributes>\n";
}

void put_history(std::string& out, const ClusterView& c) {
  if (c.history.empty()) return;
  auto to = std::back_inserter(out);
  out += "  <node_history>\n";
  for (std::size_t i = 0; i < c.history.size(); ++i) {
    const auto& h = c.history[i];
    if (i == 0 || c.history[i - 1].node != h.node) fmt::format_to(to, "    <node name=\"{}\">\n", safe(h.node));
    fmt::format_to(to, "      <resource_history id=\"{}\" orphan=\"{}\" migration-threshold=\"{}\"{}>\n",
                   safe(h.resource), yes(h.orphan), h.threshold,
                   h.fail_count.empty()
                       ? ""
                       : fmt::format(" fail-count=\"{}\" last-failure=\"{}\"", h.fail_count, h.last_failure));
    for (const auto& op : h.operations)
      fmt::format_to(to,
                     "        <operation_history call=\"{}\" task=\"{}\" rc=\"{}\" rc_text=\"{}\"{} "
                     "last-rc-change=\"{}\" exec-time=\"{}ms\" "
                     "queue-time=\"{}ms\"/>\n",
                     op.call, safe(op.task), op.rc, model::agent_result(op.rc),
                     op.interval_ms > 0 ? fmt::format(" interval=\"{}ms\"", op.interval_ms) : "", date_text(op.at),
                     op.exec_ms, op.queue_ms);
    out += "      </resource_history>\n";
    if (i + 1 == c.history.size() || c.history[i + 1].node != h.node) out += "    </node>\n";
  }
  out += "  </node_history>\n";
}

void put_fences(std::string& out, const ClusterView& c) {
  if (c.fences.empty()) return;
  out += "  <fence_history>\n";
  for (const auto& fence : c.fences) {
    pugi::xml_document event;
    put_fence(event, fence);
    out += "    " + xml::print(event.first_child());
  }
  out += "  </fence_history>\n";
}

void put_tickets_xml(std::string& out, const ClusterView& c) {
  if (c.tickets.empty()) return;
  out += "  <tickets>\n";
  for (const auto& ticket : c.tickets)
    fmt::format_to(std::back_inserter(out), "    <ticket id=\"{}\" status=\"{}\" standby=\"{}\"{}/>\n", safe(ticket.id),
                   ticket.granted ? "granted" : "revoked", yes(ticket.standby),
                   ticket.last_granted.empty() ? "" : fmt::format(" last-granted=\"{}\"", ticket.last_granted));
  out += "  </tickets>\n";
}

void put_bans(std::string& out, const ClusterView& c) {
  if (c.bans.empty()) return;
  out += "  <bans>\n";
  for (const auto& ban : c.bans)
    fmt::format_to(
        std::back_inserter(out),
        "    <ban id=\"{}\" resource=\"{}\" node=\"{}\" weight=\"{}\" promoted-only=\"{}\" master_only=\"{}\"/>\n",
        safe(ban.id), safe(ban.resource), safe(ban.node), ban.weight, yes(ban.promoted_only), yes(ban.promoted_only));
  out += "  </bans>\n";
}

void put_failures(std::string& out, const ClusterView& c) {
  if (c.failed.empty()) return;
  out += "  <failures>\n";
  for (const auto& f : c.failed)
    fmt::format_to(std::back_inserter(out),
                   "    <failure op_key=\"{0}_{1}_{2}\" node=\"{3}\" exitstatus=\"{10}\" exitreason=\"{5}\" "
                   "exitcode=\"{4}\" call=\"{6}\" status=\"{11}\" "
                   "last-rc-change=\"{7}\" queued=\"{8}\" exec=\"{9}\" interval=\"{2}\" task=\"{1}\"/>\n",
                   safe(f.resource), safe(f.task), f.interval_ms, safe(f.node), f.rc,
                   f.exit_reason.empty() ? "none" : safe(f.exit_reason), f.call, format_timestamp(f.at), f.queue_ms,
                   f.exec_ms, model::agent_result(f.rc), status_text(f.status));
  out += "  </failures>\n";
}

}  // namespace

std::string to_xml(const ClusterView& cluster, std::string_view request, XmlRoot root) {
  const bool old = root == XmlRoot::crm_mon;
  auto out = old ? std::string("<crm_mon version=\"2.1.5\">\n")
                 : fmt::format("<pacemaker-result api-version=\"2.25\" request=\"{}\">\n", safe(request));
  put_summary(out, cluster);
  put_nodes(out, cluster);
  put_resources(out, cluster);
  put_attributes(out, cluster);
  put_history(out, cluster);
  put_failures(out, cluster);
  put_fences(out, cluster);
  put_tickets_xml(out, cluster);
  put_bans(out, cluster);
  return old ? out + "</crm_mon>\n" : out + "  <status code=\"0\" message=\"OK\"/>\n</pacemaker-result>\n";
}

}  // namespace relevo::status
