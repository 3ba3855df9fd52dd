// The crm_resource commands that need a running cluster (--wait, --cleanup, --refresh and --restart), and --delete.
#include "cli/lowlevel/crm_resource.hpp"
#include "cli/lowlevel/exit.hpp"
#include "cli/verbs/lookup.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"

namespace relevo::cli::lowlevel::resource {
namespace {

/// Returns the connection to the cluster. For a CIB file, prints that the option `what` needs one and returns null.
resmgr::Client* cluster_of(Call& call, const char* what) {
  auto* client = call.source.client();
  if (client == nullptr) fmt::print(stderr, "crm_resource: {} needs a running cluster: unset CIB_file\n", what);
  return client;
}

/// The default timeout for --wait and --restart.
constexpr Duration patience = std::chrono::hours(1);

/// Implements --cleanup, or with `whole_history` --refresh.
int forget(Call& call, bool whole_history) {
  if (call.arguments.has("operation")) return refuse_one_operation("crm_resource");
  auto* client = cluster_of(call, whole_history ? "--refresh" : "--cleanup");
  if (client == nullptr) return exit_usage;
  const auto& document = call.source.document();
  auto node = call.arguments.value("node");
  if (!node.empty()) {
    const auto found = verbs::find_node(document, node);
    if (!found && !verbs::is_remote_node(document, node)) return no_such("Node", node);
    if (found) node = xml::attribute_or(*found, "uname");
  }
  if (auto cleaned = client->cleanup(call.id, node, whole_history); !cleaned)
    return report("crm_resource", cleaned.error());
  // Like Pacemaker, list every node, including those that had no failure to clear.
  if (call.id.empty())
    fmt::print("Cleaned up all resources on {}\n", node.empty() ? "all nodes" : node);
  else
    for (const auto& name : node.empty() ? verbs::node_names(document) : std::vector{node})
      fmt::print("Cleaned up {} on {}\n", call.id, name);
  return exit_ok;
}

/// Sets target-role, or removes it if `role` is empty, and waits until the cluster is idle.
Status switch_role(Call& call, const std::optional<std::string>& role, Duration limit) {
  const auto& document = call.source.document();
  auto operations = role ? cib::edit::set_meta_attribute(document, call.id, "target-role", *role)
                         : cib::edit::unset_meta_attribute(document, call.id, "target-role");
  if (!operations.empty())
    if (auto done = call.source.apply(std::move(operations), "crm_resource"); !done) return done;
  return call.source.client()->wait_idle(limit);
}

}  // namespace

Result<Duration> time_limit(const Call& call, Duration otherwise) {
  if (!call.arguments.has("timeout")) return otherwise;
  const auto limit = parse_duration(call.arguments.value("timeout"));
  if (!limit) return fail(ErrorKind::invalid, "'{}' is no time: write 30 or 5min", call.arguments.value("timeout"));
  return Duration(*limit);
}

int wait(Call& call) {
  auto* client = cluster_of(call, "--wait");
  if (client == nullptr) return exit_usage;
  const auto limit = time_limit(call, patience);
  const auto done = limit ? client->wait_idle(*limit) : Status(pass(limit.error()));
  return done ? exit_ok : report("crm_resource", done.error());
}

int cleanup(Call& call) { return forget(call, false); }
int refresh(Call& call) { return forget(call, true); }

int restart(Call& call) {
  if (cluster_of(call, "--restart") == nullptr) return exit_usage;
  const auto limit = time_limit(call, patience);
  if (!limit) return report("crm_resource", limit.error());
  if (active_places(call.source, call.id).empty()) {
    fmt::print(stderr, "{} is not running anywhere and so cannot be restarted\n", call.id);
    return exit_no_such_object;
  }
  const auto before = cib::edit::pair_value(
      cib::edit::resource_pairs(call.source.document(), call.id, "meta_attributes"), "target-role");
  const auto stopped = switch_role(call, "Stopped", *limit);
  // Restore target-role even if the stop failed or timed out, so that the resource does not remain disabled.
  if (auto read = call.source.refresh(); !read) return report("crm_resource", read.error());
  const auto started = switch_role(call, before, *limit);
  if (!stopped) return report("crm_resource", stopped.error());
  if (!started) return report("crm_resource", started.error());
  if (auto read = call.source.refresh(); !read) return report("crm_resource", read.error());
  const auto places = active_places(call.source, call.id);
  if (places.empty())
    return report(
        "crm_resource",
        {fmt::format("{0} has stopped and did not start again: see 'relevo explain {0}'", call.id), ErrorKind::failed});
  if (!call.arguments.has("quiet")) fmt::print("{} was restarted and runs on {}\n", call.id, places[0].node);
  return exit_ok;
}

int remove(Call& call) {
  const auto element = verbs::find_resource(call.source.document(), call.id);
  const auto type = call.arguments.value("resource-type");
  if (type.empty() || !element || type != element->name()) {
    fmt::print(stderr, "crm_resource: -t must name the kind of element that {} is: {}\n", call.id,
               element ? element->name() : "primitive");
    return exit_usage;
  }
  cib::Operation operation{cib::Verb::remove, xml::path_of(*element), ""};
  const auto done = call.source.apply({std::move(operation)}, "crm_resource");
  return done ? exit_ok : report("crm_resource", done.error());
}

}  // namespace relevo::cli::lowlevel::resource
