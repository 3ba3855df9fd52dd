// Finds the active nodes of a resource, and adds and removes the constraints of moves and bans.
#include "cli/resource_admin/location.hpp"

#include <algorithm>
#include <ctime>
#include <set>
#include <utility>

#include "cli/support/pacemaker_exit.hpp"
#include "common/base/text.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/status/pacemaker/instance_state.hpp"

namespace relevo::cli::resource_admin {
namespace {

WallTime wall_clock() { return WallTime{std::time(nullptr)}; }

edit::EditContext edit_context_of(const session::Session& session, const LocationRequest& request) {
  return {session.document(), request.force, session.live()};
}

bool is_promotable(const session::Session& session, const LocationRequest& request) {
  const auto now = io::local_now();
  const auto cluster = scheduler::read_cluster_state(session.document(), now.at, now.utc_offset);
  const auto at = scheduler::find_resource(cluster, request.target.resource);
  return at && cluster.resources[*at].clone.promotable;
}

/// Checks the role, the node and the lifetime of the request, and stores them in `constraint`.
/// Returns an exit code if the command must stop, and nothing on success.
std::optional<int> read_move_request(const session::Session& session, const LocationRequest& request,
                                     edit::MoveRequest& constraint) {
  constraint.resource = request.target.resource;
  constraint.promoted = request.promoted;
  if (constraint.promoted && !is_promotable(session, request)) {
    fmt::print("Ignoring --promoted option: {} is not promotable\n", request.target.resource);
    constraint.promoted = false;
  }
  if (const auto& name = request.node; !name.empty()) {
    const auto node = edit::find_node(session.document(), name);
    if (!node && !edit::is_remote_node(session.document(), name)) return report_not_found("Node", name);
    constraint.node = node ? xml::attribute_or(*node, "uname") : std::string_view(name);
  }
  if (!request.lifetime) return std::nullopt;
  const auto& text = *request.lifetime;
  const auto lifetime = parse_duration(text);
  if (!text.starts_with('P') || !lifetime) {
    fmt::print(stderr, "Invalid duration specified: {}\n{}\n", text, msg::pacemaker_tool::duration_format_hint());
    return pacemaker::exit_usage;
  }
  constraint.until = edit::expiry_time(wall_clock(), *lifetime);
  return std::nullopt;
}

/// Returns the node for a move or ban that names none: the only active node, or the only promoted one.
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
int apply_move(session::Session& session, const LocationRequest& request, const edit::MoveRequest& constraint,
               const std::function<edit::EditResult()>& build) {
  const bool quiet = request.quiet;
  if (!constraint.until.empty() && !quiet) fmt::print("Migration will take effect until: {}\n", constraint.until);
  bool prints_warnings = !quiet;
  return update_configuration(session, request.target.resource, [&] {
    auto change = build();
    if (std::exchange(prints_warnings, false))
      for (const auto& warning : change.warnings) fmt::print("WARNING: {}\n", warning);
    return std::move(change.operations);
  });
}

/// Returns the edit that removes the constraints that moves and bans have created.
edit::EditResult build_clear(const session::Session& session, const LocationRequest& request,
                             const edit::MoveRequest& constraint) {
  std::set<std::string> resources{request.target.resource};
  // Only a request for expired constraints can omit the resource. It applies to all resources that have location
  // constraints.
  if (request.target.resource.empty())
    for (const auto& location : session.document().section("constraints").children("rsc_location"))
      resources.emplace(xml::attribute_or(location, "rsc"));
  edit::EditResult change;
  for (const auto& id : resources) {
    auto cleared =
        edit::clear_move_constraints(edit_context_of(session, request),
                                     {id, constraint.node, constraint.promoted, request.only_expired, wall_clock()});
    change.add(std::move(cleared.operations));
    change.info.insert(change.info.end(), cleared.info.begin(), cleared.info.end());
  }
  return change;
}

/// Adds the ban. Returns the exit code.
int apply_ban(session::Session& session, const LocationRequest& request) {
  edit::MoveRequest constraint;
  if (const auto ended = read_move_request(session, request, constraint)) return *ended;
  if (constraint.node.empty()) {
    const auto node = only_active_node(active_nodes(session, request.target.resource), request.target.resource);
    if (!node) return pacemaker::exit_usage;
    constraint.node = *node;
  }
  return apply_move(session, request, constraint,
                    [&] { return edit::ban(edit_context_of(session, request), constraint); });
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

int locate(const Target& target, bool quiet) {
  const auto session = open_cib(target, Needs::resource);
  if (!session) return session.error();
  const auto locations = active_nodes(*session, target.resource);
  for (const auto& at : locations) {
    if (quiet)
      fmt::print("{}\n", at.node);
    else
      fmt::print("resource {} is running on: {}{}\n", target.resource, at.node, at.promoted ? " Promoted" : "");
  }
  if (locations.empty()) fmt::print(stderr, "resource {} is NOT running\n", target.resource);
  return pacemaker::exit_ok;
}

int ban(const LocationRequest& request) {
  auto session = open_cib(request.target, Needs::resource);
  return session ? apply_ban(*session, request) : session.error();
}

int move(const LocationRequest& request) {
  auto session = open_cib(request.target, Needs::resource);
  if (!session) return session.error();
  edit::MoveRequest constraint;
  if (const auto ended = read_move_request(*session, request, constraint)) return *ended;
  if (constraint.node.empty()) return apply_ban(*session, request);
  const auto locations = active_nodes(*session, request.target.resource);
  const bool is_there = std::any_of(locations.begin(), locations.end(), [&](const ActiveAt& at) {
    return at.node == constraint.node && (at.promoted || !constraint.promoted);
  });
  const bool force = request.force;
  if (is_there && !force) {
    fmt::print(stderr, "crm_resource: {}\nError performing operation: Requested item already exists\n",
               msg::pacemaker_tool::already_on_node(request.target.resource, constraint.node));
    return pacemaker::exit_exists;
  }
  return apply_move(*session, request, constraint, [&] {
    auto change = edit::prefer(edit_context_of(*session, request), constraint);
    // With `force`, also ban the current node, so that the resource leaves even if the target node cannot run it.
    if (force && !is_there && locations.size() == 1) {
      auto ban_request = constraint;
      ban_request.node = locations[0].node;
      auto banned = edit::ban(edit_context_of(*session, request), ban_request);
      change.add(std::move(banned.operations));
      change.warnings = std::move(banned.warnings);
    }
    return change;
  });
}

int clear(const LocationRequest& request) {
  auto session = open_cib(request.target, request.only_expired ? Needs::optional_resource : Needs::resource);
  if (!session) return session.error();
  edit::MoveRequest constraint;
  if (const auto ended = read_move_request(*session, request, constraint)) return *ended;
  edit::EditResult change;
  const int code = update_configuration(*session, request.target.resource, [&] {
    change = build_clear(*session, request, constraint);
    return change.operations;
  });
  if (code == pacemaker::exit_ok && !request.quiet)
    for (const auto& line : change.info) fmt::print("{}\n", line);
  return code;
}

}  // namespace relevo::cli::resource_admin
