// Finds the active nodes of a resource, and adds and removes the constraints of moves and bans.
#include "cli/admin/resource/location.hpp"

#include <algorithm>
#include <ctime>
#include <set>
#include <utility>

#include "cli/admin/resource/lookup.hpp"
#include "cli/support/output.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/local_time.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/tool_option.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/move_constraints.hpp"
#include "resmgr/forecast/active_instances.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/rules/iso8601.hpp"

namespace relevo::cli::resource_admin {
namespace {

WallTime wall_clock() { return WallTime{std::time(nullptr)}; }

edit::EditContext edit_context_of(const session::Session& session, const LocationRequest& request) {
  return {session.document(), request.force, session.live()};
}

/// Returns whether --promoted applies. Reports if it was given for a resource that is not promotable.
bool is_for_promoted_role(const session::Session& session, const LocationRequest& request) {
  if (!request.promoted || request.target.resource.empty()) return request.promoted;
  const auto cluster = cluster_state_of(session);
  const auto at = scheduler::find_resource(cluster, request.target.resource);
  if (at && cluster.resources[*at].clone.promotable) return true;
  pacemaker::write_line("Ignoring --promoted option: {} is not promotable", request.target.resource);
  return false;
}

/// Checks the resource, the node and the lifetime of the request, and stores them in `constraint`.
/// Returns an exit code if the command must stop, and nothing on success.
std::optional<int> read_move_request(const session::Session& session, const LocationRequest& request,
                                     edit::MoveRequest& constraint) {
  const auto& id = request.target.resource;
  if (!id.empty() && !edit::find_resource(session.document(), id)) {
    pacemaker::write_error(fmt::format("crm_resource: {}", msg::tool_option::instance_not_movable(id)));
    return model::has_instance_number(id) ? pacemaker::exit_invalid_parameter : pacemaker::exit_config;
  }
  const auto node = full_node_name(session, request.node);
  if (!node) return report_not_found("Node", request.node);
  constraint = {id, *node, request.promoted};
  if (!request.lifetime) return std::nullopt;
  const auto span = rules::parse_span(*request.lifetime);
  const auto end = span ? rules::add_span(io::local_now(), *span) : pass(span.error());
  if (!end) {
    pacemaker::write_error(fmt::format("Invalid duration specified: {}\n{}", *request.lifetime,
                                       msg::pacemaker_tool::duration_format_hint()));
    return pacemaker::exit_usage;
  }
  constraint.until = edit::expiry_time(end->at, {});
  return std::nullopt;
}

/// Returns each node on which the resource is active once.
std::vector<ActiveAt> distinct_nodes(const session::Session& session, const std::string& resource) {
  std::vector<ActiveAt> nodes;
  for (const auto& at : active_nodes(session, resource)) {
    const auto same =
        std::find_if(nodes.begin(), nodes.end(), [&](const ActiveAt& one) { return one.node == at.node; });
    if (same == nodes.end())
      nodes.push_back(at);
    else if (at.promoted)
      same->promoted = true;
  }
  return nodes;
}

/// Returns the nodes that a move leaves. If instances are promoted, only their nodes count.
std::vector<ActiveAt> source_nodes(const session::Session& session, const std::string& resource, bool only_promoted) {
  auto nodes = distinct_nodes(session, resource);
  if (only_promoted || std::any_of(nodes.begin(), nodes.end(), [](const ActiveAt& at) { return at.promoted; }))
    std::erase_if(nodes, [](const ActiveAt& at) { return !at.promoted; });
  return nodes;
}

/// Applies the move or ban that `build` returns, and prints its warnings once. Returns the exit code.
int apply_move(session::Session& session, const LocationRequest& request, const edit::MoveRequest& constraint,
               const std::function<edit::EditResult()>& build) {
  const bool quiet = request.quiet;
  if (!constraint.until.empty() && !quiet)
    pacemaker::write_line("Migration will take effect until: {}", constraint.until);
  bool prints_warnings = !quiet;
  return update_configuration(session, request.target.resource, [&] {
    auto change = build();
    if (std::exchange(prints_warnings, false))
      for (const auto& warning : change.warnings) pacemaker::write_line("WARNING: {}", warning);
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
    auto cleared = edit::clear_move_constraints(
        edit_context_of(session, request),
        {id, constraint.node, constraint.promoted, request.only_expired, wall_clock(), request.force});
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
    const auto nodes = source_nodes(session, constraint.resource, /*only_promoted=*/false);
    if (nodes.size() != 1)
      return pacemaker::report_usage_error("crm_resource",
                                           msg::pacemaker_tool::move_needs_node(constraint.resource, nodes.size()));
    constraint.node = nodes.front().node;
  }
  return apply_move(session, request, constraint,
                    [&] { return edit::ban(edit_context_of(session, request), constraint); });
}

}  // namespace

std::vector<ActiveAt> active_nodes(const session::Session& session, const std::string& resource) {
  const auto cluster = cluster_state_of(session);
  const auto named = scheduler::find_resource(cluster, resource);
  const bool is_bundle = named && cluster.resources[*named].kind == scheduler::ResourceKind::bundle;
  std::vector<ActiveAt> locations;
  if (resource.empty()) return locations;
  for (const auto& instance : forecast::active_instances(cluster, resource))
    locations.push_back({is_bundle ? instance.host : instance.node, instance.has_promoted_role});
  return locations;
}

int locate(const Target& target, bool quiet) {
  const auto session = open_cib(target, Needs::resource);
  if (!session) return session.error();
  const auto locations = distinct_nodes(*session, target.resource);
  const auto list = pacemaker::add_element(pacemaker::xml_result(), "nodes", {{"resource", target.resource}});
  for (const auto& at : locations) {
    pacemaker::add_optional_attribute(pacemaker::add_text_element(list, "node", at.node), "state",
                                      at.promoted ? "promoted" : "");
    if (quiet)
      pacemaker::write_line("{}", at.node);
    else
      pacemaker::write_line("resource {} is running on: {}{}", target.resource, at.node,
                            at.promoted ? " Promoted" : "");
  }
  if (locations.empty() && !quiet && !list)
    pacemaker::write_error(fmt::format("resource {} is NOT running", target.resource));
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
  constraint.promoted = is_for_promoted_role(*session, request);
  const auto locations = source_nodes(*session, request.target.resource, constraint.promoted);
  const bool is_there = locations.size() == 1 && locations.front().node == constraint.node;
  const bool force = request.force;
  if (is_there && !force) {
    pacemaker::write_error(fmt::format("crm_resource: {}\nError performing operation: Requested item already exists",
                                       msg::pacemaker_tool::already_on_node(request.target.resource, constraint.node)));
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
  if (const auto& id = request.target.resource;
      !id.empty() && !model::has_instance_number(id) && !edit::find_resource(session->document(), id)) {
    print_warning(msg::tool_option::nothing_to_clear(id));
    return pacemaker::exit_ok;
  }
  edit::MoveRequest constraint;
  if (const auto ended = read_move_request(*session, request, constraint)) return *ended;
  constraint.promoted = is_for_promoted_role(*session, request);
  edit::EditResult change;
  const int code = update_configuration(*session, request.target.resource, [&] {
    change = build_clear(*session, request, constraint);
    return change.operations;
  });
  if (code == pacemaker::exit_ok && !request.quiet)
    for (const auto& line : change.info) pacemaker::write_line("{}", line);
  return code;
}

}  // namespace relevo::cli::resource_admin
