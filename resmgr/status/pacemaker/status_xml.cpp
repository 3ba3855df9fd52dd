// Writes the nodes, resources, node attributes and histories of the status model as XML.
// Resource agents and exporters parse this output, so the attributes and their order must not change.
#include "resmgr/status/pacemaker/status_xml.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/model/agent_result.hpp"
#include "resmgr/status/pacemaker/status_text.hpp"

namespace relevo::status::pacemaker {
namespace {

std::string_view target_role_name(scheduler::Role role) {
  return role == scheduler::Role::stopped      ? "Stopped"
         : role == scheduler::Role::unpromoted ? "Unpromoted"
         : role == scheduler::Role::promoted   ? "Promoted"
                                               : "Started";
}

/// Returns whether a clone instance has failed. For a cloned group, only the first member counts.
bool has_clone_instance_failed(const ResourceTree& tree) {
  if (tree.instance != nullptr) return tree.instance->failed;
  return !tree.members.empty() && has_clone_instance_failed(tree.members.front());
}

/// Writes one status. Each test of `simulate_` is a difference between crm_simulate and crm_mon.
class StatusXmlWriter {
 public:
  StatusXmlWriter(xml::Writer& out, const ClusterStatus& status, const XmlOptions& options)
      : out_(out), status_(status), options_(options), simulate_(options.format == OutputFormat::crm_simulate) {}

  void write() {
    if (options_.nodes) {
      open_list("nodes");
      for (const auto& node : status_.nodes) write_node(node);
      out_.close();
    }
    if (options_.resources) {
      open_list("resources");
      for (const auto& tree : resource_trees(status_))
        if (!options_.by_node || !tree.is_fully_active()) write_tree(tree);
      out_.close();
    }
    if (options_.attributes) write_node_attributes();
    if (!simulate_ && options_.operations)
      write_node_history(status_.history);
    else if (options_.fail_counts)
      write_node_history(fail_counts_as_history());
  }

 private:
  void write_management(const ResourceCommon& resource) {
    if (options_.release >= ApiRelease::v3_0_0) flag("maintenance", resource.maintenance);
    flag("managed", resource.managed);
  }

  void write_description(const ResourceCommon& resource) {
    if (options_.descriptions && !resource.description.empty()) out_.attribute("description", resource.description);
  }

  void flag(std::string_view name, bool value) { out_.attribute(name, xml_bool(value)); }

  /// Opens an element without attributes. crm_mon writes a separate end tag even if the element stays empty.
  void open_list(std::string_view name) {
    out_.open(name);
    if (!simulate_) out_.end_start_tag();
  }

  void write_node(const NodeLine& node) {
    const bool is_cluster_node = node.kind == scheduler::NodeKind::cluster;
    out_.open("node");
    out_.attribute("name", node.name);
    out_.attribute("id", node.id);
    flag("online", node.online);
    flag("standby", node.standby);
    flag("standby_onfail", node.standby_by_failure);
    flag("maintenance", node.maintenance);
    flag("pending", node.pending);
    flag("unclean", simulate_ ? node.may_run_resources : node.unclean);
    out_.attribute("health", !node.health.empty() ? to_lower(node.health) : "green");
    if (!simulate_ && !node.feature_set.empty()) out_.attribute("feature_set", node.feature_set);
    flag("shutdown", node.shutdown);
    flag("expected_up", simulate_ ? is_cluster_node && node.online : node.expected_up);
    flag("is_dc", node.is_dc);
    out_.attribute("resources_running", node.resources_running);
    out_.attribute("type", !is_cluster_node ? "remote" : "member");
    if (!node.container.empty()) out_.attribute("id_as_resource", node.container);
    if (options_.by_node)
      for (const auto* resource : status_.resources_on(node.name)) write_instance(*resource);
    out_.close();
  }

  void write_tree(const ResourceTree& tree) {
    if (tree.instance != nullptr) return write_instance(*tree.instance);
    // crm_mon omits a collection that is empty, or whose members --node or --resource has removed.
    if (!simulate_ && !tree.has_instance()) return;
    if (tree.collection->kind == "group")
      write_group(tree);
    else if (tree.collection->kind == "clone")
      write_clone(tree);
    else
      write_bundle(tree);
  }

  /// crm_simulate writes the standard name of the role, and crm_mon the configured text.
  void write_target_role(const ResourceCommon& resource) {
    if (simulate_ && resource.target_role) out_.attribute("target_role", target_role_name(*resource.target_role));
    if (!simulate_ && !resource.configured_target_role.empty())
      out_.attribute("target_role", resource.configured_target_role);
  }

  void write_instance(const ResourceLine& resource) {
    out_.open("resource");
    out_.attribute("id", resource.id);
    out_.attribute("resource_agent", resource.agent);
    // crm_mon shows a pending action as the role. Agents search its output for a promoted instance during their own
    // promotion.
    out_.attribute("role", simulate_ ? resource.role : resource.role_or_pending());
    write_target_role(resource);
    flag("active", !resource.nodes.empty());
    flag("orphaned", resource.orphaned);
    if (options_.release >= ApiRelease::v3_0_2) flag("removed", resource.orphaned);
    flag("blocked", resource.blocked);
    write_management(resource);
    flag("failed", resource.failed);
    flag("failure_ignored", resource.failure_ignored);
    out_.attribute("nodes_running_on", resource.nodes.size());
    if (resource.monitor_pending) out_.attribute("pending", "Monitoring");
    if (simulate_ && !resource.pending.empty()) out_.attribute("pending", resource.pending);
    if (!resource.locked_to.empty() && resource.nodes.empty()) out_.attribute("locked_to", resource.locked_to);
    write_description(resource);
    for (const auto& node : resource.nodes) {
      out_.open("node");
      out_.attribute("name", node);
      out_.attribute("id", node_id(node));
      flag("cached", true);
      out_.close();
    }
    out_.close();
  }

  [[nodiscard]] std::string_view node_id(const std::string& name) const {
    const auto* node = status_.node_named(name);
    return node == nullptr ? std::string_view() : std::string_view(node->id);
  }

  void write_group(const ResourceTree& tree) {
    const auto& group = *tree.collection;
    out_.open("group");
    out_.attribute("id", group.id);
    out_.attribute("number_resources", group.members);
    write_management(group);
    flag("disabled", group.disabled);
    write_description(group);
    for (const auto& member : tree.members) write_tree(member);
    out_.close();
  }

  void write_clone(const ResourceTree& tree) {
    const auto& clone = *tree.collection;
    out_.open("clone");
    out_.attribute("id", clone.id);
    flag("multi_state", clone.promotable);
    flag("unique", clone.unique);
    write_management(clone);
    flag("disabled", clone.disabled);
    flag("failed", std::ranges::any_of(tree.members, has_clone_instance_failed));
    flag("failure_ignored", false);
    write_target_role(clone);
    write_description(clone);
    for (const auto& member : tree.members) write_tree(member);
    out_.close();
  }

  void write_bundle(const ResourceTree& tree) {
    const auto& bundle = *tree.collection;
    out_.open("bundle");
    out_.attribute("id", bundle.id);
    out_.attribute("type", bundle.container_type);
    out_.attribute("image", bundle.image);
    flag("unique", bundle.unique);
    write_management(bundle);
    flag("failed", false);
    write_description(bundle);
    for (const auto& replica : replicas_of(tree)) write_replica(replica);
    out_.close();
  }

  void write_replica(const Replica& replica) {
    out_.open("replica");
    out_.attribute("id", replica.number);
    for (const auto* part : {replica.address, replica.content, replica.container, replica.connection})
      if (part != nullptr) write_instance(*part);
    out_.close();
  }

  /// crm_simulate writes every node with all its attributes. crm_mon writes the same attributes as in its text, and
  /// omits empty elements.
  void write_node_attributes() {
    const auto is_shown = [this](const auto& attribute) {
      return simulate_ || is_listed_attribute(attribute.first, OutputFormat::crm_mon);
    };
    const auto is_node_shown = [&](const NodeLine& node) {
      return simulate_ || std::ranges::any_of(node.attributes, is_shown);
    };
    if (!simulate_ && std::ranges::none_of(status_.nodes, is_node_shown)) return;
    out_.open("node_attributes");
    for (const auto& node : status_.nodes) {
      if (!is_node_shown(node)) continue;
      out_.open("node");
      out_.attribute("name", node.name);
      for (const auto& attribute : node.attributes) {
        if (!is_shown(attribute)) continue;
        out_.open("attribute");
        out_.attribute("name", attribute.first);
        out_.attribute("value", attribute.second);
        if (const auto expected = node.expected_ping_scores.find(attribute.first);
            expected != node.expected_ping_scores.end())
          out_.attribute("expected", expected->second);
        out_.close();
      }
      out_.close();
    }
    out_.close();
  }

  /// Returns a history with one element for each fail count, without operations.
  [[nodiscard]] std::vector<HistoryLine> fail_counts_as_history() const {
    std::vector<HistoryLine> histories;
    histories.reserve(status_.operation_fail_counts.size());
    for (const auto& count : simulate_ ? status_.operation_fail_counts : status_.fail_counts)
      histories.push_back(
          {count.node, count.resource, count.fail_count, count.threshold, count.last_failure, count.orphan, {}});
    return histories;
  }

  void write_node_history(const std::vector<HistoryLine>& histories) {
    if (histories.empty()) return;
    out_.open("node_history");
    for (auto history = histories.begin(); history != histories.end();) {
      const auto& node = history->node;
      out_.open("node");
      out_.attribute("name", node);
      for (; history != histories.end() && history->node == node; ++history) write_resource_history(*history);
      out_.close();
    }
    out_.close();
  }

  void write_resource_history(const HistoryLine& history) {
    out_.open("resource_history");
    out_.attribute("id", history.resource);
    flag("orphan", history.orphan);
    out_.attribute("migration-threshold", history.threshold);
    if (!history.fail_count.empty()) {
      out_.attribute("fail-count", history.fail_count);
      if (!simulate_)
        out_.attribute("last-failure", history.last_failure > 0 ? options_.format_date(history.last_failure) : "");
    }
    for (const auto& operation : history.operations) {
      out_.open("operation_history");
      out_.attribute("call", operation.call);
      out_.attribute("task", operation.task);
      out_.attribute("rc", operation.rc);
      out_.attribute("rc_text", model::agent_result(operation.rc));
      if (operation.interval_ms > 0) out_.attribute("interval", fmt::format("{}ms", operation.interval_ms));
      if (operation.at > 0) {
        out_.attribute("last-rc-change", options_.format_date(operation.at));
        out_.attribute("exec-time", fmt::format("{}ms", operation.exec_ms));
        out_.attribute("queue-time", fmt::format("{}ms", operation.queue_ms));
      }
      out_.close();
    }
    out_.close();
  }

  xml::Writer& out_;
  const ClusterStatus& status_;
  XmlOptions options_;
  bool simulate_;
};

}  // namespace

void write_status_xml(xml::Writer& out, const ClusterStatus& status, const XmlOptions& options) {
  StatusXmlWriter(out, status, options).write();
}

}  // namespace relevo::status::pacemaker
