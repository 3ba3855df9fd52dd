// The crm_resource commands that print the names of resources, their XML, and whether they are running.
#include <algorithm>

#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/resource_admin/location.hpp"
#include "cli/resource_admin/target.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/status/pacemaker/resource_lines.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

scheduler::ClusterState cluster_state_of(const Call& call) {
  const auto now = io::local_now();
  return scheduler::read_cluster_state(call.session.document(), now.at, now.utc_offset);
}

}  // namespace

int list_raw(Call& call) {
  const auto cluster = cluster_state_of(call);
  for (const auto& instance : cluster.instances)
    if (!cluster.resources[instance.resource].orphan) fmt::print("{}\n", instance.name);
  return exit_ok;
}

int show_xml(Call& call) {
  const auto element = edit::find_resource(call.session.document(), call.id);
  if (!element) return resource_admin::report_not_found("Resource", call.id);
  const auto cluster = cluster_state_of(call);
  if (const auto at = scheduler::find_resource(cluster, call.id)) {
    auto lines = status::pacemaker::resource_lines(cluster, *at, false);
    if (lines.empty()) lines = status::pacemaker::resource_lines(cluster, *at, true);
    if (lines.size() > 1) lines.erase(lines.begin());  // the heading of a group, clone or bundle
    for (const auto& line : lines) fmt::print("{}\n", line.substr(std::min(line.find_first_not_of(" *"), line.size())));
  }
  fmt::print("Resource XML:\n{}", xml::print(*element));
  return exit_ok;
}

int why(Call& call) {
  const auto node = call.arguments.value("node");
  std::vector<std::string> names;
  if (!call.id.empty()) {
    names.push_back(call.id);
  } else {
    const auto resources = call.session.document().section("resources");
    for (auto one = xml::first_element(resources); one; one = xml::next_element(one))
      if (std::string_view(one.name()) != "template") names.emplace_back(xml::attribute_or(one, "id"));
  }
  for (const auto& name : names) {
    const auto locations = resource_admin::active_nodes(call.session, name);
    const bool runs = std::any_of(locations.begin(), locations.end(),
                                  [&](const resource_admin::ActiveAt& at) { return node.empty() || at.node == node; });
    fmt::print("Resource {} is {}running{}\n", name, runs ? "" : "not ", node.empty() ? "" : " on host " + node);
    if (!runs) fmt::print("  * {}\n", msg::pacemaker_tool::explain_hint(name));
  }
  return exit_ok;
}

}  // namespace relevo::cli::pacemaker::resource
