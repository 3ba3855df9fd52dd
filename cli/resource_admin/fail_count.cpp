// Adds up fail counts from the status section, and asks the cluster to clear them.
#include "cli/resource_admin/fail_count.hpp"

#include "cli/cib_admin/node_lookup.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::resource_admin {
namespace {

/// Refuses an empty resource ID, which the cluster would apply to all resources.
int report_resource_missing() {
  return pacemaker::report_usage_error("crm_failcount",
                                       msg::pacemaker_tool::option_and_choice_required("-r", "-G, -D"));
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
  model::Score sum;
  for (const auto& count : cluster.fail_counts)
    if (cluster.resources[count.resource].id == request.resource && cluster.nodes[count.node].name == node &&
        (operation.empty() || (count.operation == operation && count.interval == *interval)))
      sum = sum + count.count;
  const auto suffix = operation.empty() ? "" : fmt::format("#{}_{}", operation, interval->count());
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
