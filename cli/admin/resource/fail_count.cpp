// Adds up fail counts from the status section, and asks the cluster to clear them.
#include "cli/admin/resource/fail_count.hpp"

#include "cli/admin/cib/node_lookup.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::resource_admin {
namespace {

/// Refuses an empty resource ID, which the cluster would apply to all resources.
int report_resource_missing() {
  return pacemaker::report_usage_error("crm_failcount",
                                       msg::pacemaker_tool::option_and_choice_required("-r", "-G, -D"));
}

/// The sums of the matching fail counts. A sum is absent if no attribute of its kind matches.
struct FailCountSums {
  std::optional<model::Score> by_operation;       ///< of the attributes `fail-count-RESOURCE#ACTION_INTERVAL`
  std::optional<model::Score> without_operation;  ///< of the old form, `fail-count-RESOURCE`
};

/// Reads the node's attributes directly, because the scheduler skips the counts of resources that it does not know.
/// `suffix` selects one operation, such as `#start_0`. If it is empty, all operations match.
FailCountSums fail_counts_of(const scheduler::ClusterState& cluster, const std::string& node,
                             const std::string& resource, const std::string& suffix) {
  constexpr std::string_view prefix = "fail-count-";
  FailCountSums sums;
  const auto at = scheduler::find_node(cluster, node);
  if (!at) return sums;
  for (const auto& [name, value] : cluster.nodes[*at].attributes) {
    if (!name.starts_with(prefix)) continue;
    const auto instance = name.substr(prefix.size(), name.find('#') - prefix.size());
    const auto operation = name.substr(prefix.size() + instance.size());
    if (instance != resource && model::primitive_id(instance) != resource) continue;
    if (!operation.empty() && !suffix.empty() && operation != suffix) continue;
    auto& sum = operation.empty() ? sums.without_operation : sums.by_operation;
    sum = sum.value_or(model::Score()) + model::parse_score(value).value_or(model::Score());
  }
  return sums;
}

}  // namespace

int show_fail_count(const FailCountRequest& request, const FailCountQuery& query) {
  if (request.resource.empty()) return report_resource_missing();
  const auto session = session::Session::open_for_tool(request.root);
  if (!session) return pacemaker::report("crm_failcount", session.error());
  const auto element = cib_admin::node_element(*session, request.node);
  if (!element) return pacemaker::report("crm_failcount", element.error());
  const std::string node(xml::attribute_or(*element, "uname"));
  const auto& operation = query.operation;
  const auto interval = parse_duration(query.interval);
  if (!interval)
    return pacemaker::report("crm_failcount",
                             {msg::pacemaker_tool::invalid_interval(query.interval), ErrorKind::invalid});
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session->document(), now.at, now.utc_offset);
  auto suffix = operation.empty() ? "" : fmt::format("#{}_{}", operation, interval->count());
  const auto counts = fail_counts_of(cluster, node, request.resource, suffix);
  // As in Pacemaker, a count that names no operation is used only if no other count matches.
  if (!counts.by_operation && counts.without_operation) suffix.clear();
  const auto sum = counts.by_operation.value_or(counts.without_operation.value_or(model::Score()));
  pacemaker::add_element(
      pacemaker::xml_result(), "attribute",
      {{"name", "fail-count-" + request.resource + suffix}, {"value", model::to_string(sum)}, {"scope", "status"}});
  if (query.quiet)
    pacemaker::write_line("{}", model::to_string(sum));
  else
    pacemaker::write_line("scope=status  name=fail-count-{}{} value={}", request.resource, suffix,
                          model::to_string(sum));
  return pacemaker::exit_ok;
}

int clear_fail_count(const FailCountRequest& request) {
  if (request.resource.empty()) return report_resource_missing();
  auto session = session::Session::open_for_tool(request.root);
  if (!session) return pacemaker::report("crm_failcount", session.error());
  const auto element = cib_admin::node_element(*session, request.node);
  if (!element) return pacemaker::report("crm_failcount", element.error());
  const std::string node(xml::attribute_or(*element, "uname"));
  if (!session->live())
    return pacemaker::report("crm_failcount", {msg::pacemaker_tool::cleanup_in_file(), ErrorKind::unsupported});
  const auto cleaned = session->client().cleanup(request.resource, node, false);
  if (!cleaned) return pacemaker::report("crm_failcount", cleaned.error());
  pacemaker::write_line("Cleaned up {} on {}", request.resource, node);
  return pacemaker::exit_ok;
}

}  // namespace relevo::cli::resource_admin
