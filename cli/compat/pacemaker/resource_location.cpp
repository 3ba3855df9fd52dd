// The crm_resource commands that show or change where a resource runs: --locate, --move, --ban and --clear.
#include <algorithm>
#include <ctime>
#include <set>
#include <utility>

#include "cli/compat/pacemaker/crm_resource.hpp"
#include "cli/compat/pacemaker/exit.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/status/pacemaker/instance_state.hpp"

namespace relevo::cli::pacemaker::resource {
namespace {

WallTime wall_clock() { return WallTime{std::time(nullptr)}; }

edit::EditContext edit_context_of(const Call& call) {
  return {call.session.document(), call.arguments.has("force"), call.session.live()};
}

bool is_promotable(const Call& call) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(call.session.document(), now.at, now.utc_offset);
  const auto at = scheduler::find_resource(cluster, call.id);
  return at && cluster.resources[*at].clone.promotable;
}

/// Reads the options that --move, --ban and --clear share into `request`.
/// Returns an exit code if the command must stop, and nothing on success.
std::optional<int> read_move_request(const Call& call, edit::MoveRequest& request) {
  const auto& arguments = call.arguments;
  request.resource = call.id;
  request.promoted = arguments.has("promoted") || arguments.has("master");
  if (request.promoted && !is_promotable(call)) {
    fmt::print("Ignoring --promoted option: {} is not promotable\n", call.id);
    request.promoted = false;
  }
  if (const auto name = arguments.value("node"); !name.empty()) {
    const auto node = edit::find_node(call.session.document(), name);
    if (!node && !edit::is_remote_node(call.session.document(), name)) return report_not_found("Node", name);
    request.node = node ? xml::attribute_or(*node, "uname") : std::string_view(name);
  }
  if (!arguments.has("lifetime")) return std::nullopt;
  const auto text = arguments.value("lifetime");
  const auto lifetime = parse_duration(text);
  if (!text.starts_with('P') || !lifetime) {
    fmt::print(stderr, "Invalid duration specified: {}\n{}\n", text, msg::pacemaker_tool::duration_format_hint());
    return exit_usage;
  }
  request.until = edit::expiry_time(wall_clock(), *lifetime);
  return std::nullopt;
}

/// Returns the node that --move or --ban refers to without --node: the only active node, or the only promoted one.
/// If there is no such node, prints an error and returns nothing.
std::optional<std::string> only_active_node(const std::vector<ActiveAt>& locations, const std::string& id) {
  if (locations.size() == 1) return locations[0].node;
  const auto is_promoted = [](const ActiveAt& at) { return at.promoted; };
  if (std::count_if(locations.begin(), locations.end(), is_promoted) == 1)
    return std::find_if(locations.begin(), locations.end(), is_promoted)->node;
  fmt::print(stderr, "crm_resource: {}\n", msg::pacemaker_tool::move_needs_node(id, locations.size()));
  return std::nullopt;
}

/// Applies the move or ban that `build` returns, and prints its warnings once. Returns the exit code.
int apply_move(Call& call, const edit::MoveRequest& request, const std::function<edit::EditResult()>& build) {
  const bool quiet = call.arguments.has("quiet");
  if (!request.until.empty() && !quiet) fmt::print("Migration will take effect until: {}\n", request.until);
  bool prints_warnings = !quiet;
  return update_configuration(call, [&] {
    auto change = build();
    if (std::exchange(prints_warnings, false))
      for (const auto& warning : change.warnings) fmt::print("WARNING: {}\n", warning);
    return std::move(change.operations);
  });
}

/// Returns the edit that removes the constraints that --move and --ban have created.
edit::EditResult build_clear(const Call& call, const edit::MoveRequest& request) {
  std::set<std::string> resources{call.id};
  // Only --clear --expired can omit the resource. It then applies to all resources that have location constraints.
  if (call.id.empty())
    for (const auto& location : call.session.document().section("constraints").children("rsc_location"))
      resources.emplace(xml::attribute_or(location, "rsc"));
  edit::EditResult change;
  for (const auto& id : resources) {
    auto cleared = edit::clear_move_constraints(
        edit_context_of(call), {id, request.node, request.promoted, call.arguments.has("expired"), wall_clock()});
    change.add(std::move(cleared.operations));
    change.info.insert(change.info.end(), cleared.info.begin(), cleared.info.end());
  }
  return change;
}

}  // namespace

std::vector<ActiveAt> active_nodes(const session::Session& session, const std::string& resource) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  std::vector<ActiveAt> locations;
  for (std::uint32_t i = 0; i < cluster.instances.size(); ++i) {
    const scheduler::InstanceIndex at(i);
    const auto& instance = cluster.instances[at];
    bool matches = instance.name == resource;
    for (std::optional ancestor = instance.resource; ancestor; ancestor = cluster.resources[*ancestor].parent)
      matches = matches || cluster.resources[*ancestor].id == resource;
    if (!matches || instance.active.empty()) continue;
    const auto state = status::pacemaker::state_of(cluster, at);
    for (const auto node : state.nodes)
      locations.push_back({std::string(cluster.nodes[node].name), state.role == "Promoted"});
  }
  return locations;
}

int locate(Call& call) {
  const auto locations = active_nodes(call.session, call.id);
  for (const auto& at : locations) {
    if (call.arguments.has("quiet"))
      fmt::print("{}\n", at.node);
    else
      fmt::print("resource {} is running on: {}{}\n", call.id, at.node, at.promoted ? " Promoted" : "");
  }
  if (locations.empty()) fmt::print(stderr, "resource {} is NOT running\n", call.id);
  return exit_ok;
}

int ban(Call& call) {
  edit::MoveRequest request;
  if (const auto ended = read_move_request(call, request)) return *ended;
  if (request.node.empty()) {
    const auto node = only_active_node(active_nodes(call.session, call.id), call.id);
    if (!node) return exit_usage;
    request.node = *node;
  }
  return apply_move(call, request, [&] { return edit::ban(edit_context_of(call), request); });
}

int move(Call& call) {
  edit::MoveRequest request;
  if (const auto ended = read_move_request(call, request)) return *ended;
  if (request.node.empty()) return ban(call);
  const auto locations = active_nodes(call.session, call.id);
  const bool is_there = std::any_of(locations.begin(), locations.end(), [&](const ActiveAt& at) {
    return at.node == request.node && (at.promoted || !request.promoted);
  });
  const bool force = call.arguments.has("force");
  if (is_there && !force) {
    fmt::print(stderr, "crm_resource: {}\nError performing operation: Requested item already exists\n",
               msg::pacemaker_tool::already_on_node(call.id, request.node));
    return exit_exists;
  }
  return apply_move(call, request, [&] {
    auto change = edit::prefer(edit_context_of(call), request);
    // With --force, also ban the current node, so that the resource leaves even if the target node cannot run it.
    if (force && !is_there && locations.size() == 1) {
      auto ban_request = request;
      ban_request.node = locations[0].node;
      auto banned = edit::ban(edit_context_of(call), ban_request);
      change.add(std::move(banned.operations));
      change.warnings = std::move(banned.warnings);
    }
    return change;
  });
}

int clear(Call& call) {
  edit::MoveRequest request;
  if (const auto ended = read_move_request(call, request)) return *ended;
  edit::EditResult change;
  const int code = update_configuration(call, [&] {
    change = build_clear(call, request);
    return change.operations;
  });
  if (code == exit_ok && !call.arguments.has("quiet"))
    for (const auto& line : change.info) fmt::print("{}\n", line);
  return code;
}

}  // namespace relevo::cli::pacemaker::resource
