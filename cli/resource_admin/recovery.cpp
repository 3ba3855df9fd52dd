// Restarts a resource through a temporary target-role or ban, and asks the cluster to clear failures.
#include "cli/resource_admin/recovery.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cli/session/resource_location.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/edit.hpp"
#include "resmgr/edit/constraint_checks.hpp"
#include "resmgr/edit/draft.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/update.hpp"

namespace relevo::cli::resource_admin {
namespace {

/// Sets target-role, or removes it if `role` is empty, and waits for the cluster to become idle.
Status set_role(session::Session& session, const std::string& id, const std::string& role, Duration timeout) {
  auto ok = session.commit(edit::update_meta({session.document()}, id, {{"target-role", role}}).operations, {});
  if (ok) ok = session.client().wait_idle(timeout);
  const auto read = session.refresh();
  return ok ? read : ok;
}

/// Restarts a clone or bundle on one node. An instance has no target-role of its own, so a temporary ban stops it.
Status restart_on(session::Session& session, const pugi::xml_node& resource, const std::string& node_name,
                  Duration timeout) {
  const std::string id(xml::attribute_or(resource, "id"));
  if (const std::string_view kind = resource.name(); kind != "clone" && kind != "master" && kind != "bundle")
    return fail(ErrorKind::invalid, msg::pcs::restart_on_node_needs_clone(id, kind));
  const auto found = edit::find_node(session.document(), node_name);
  if (!found) return pass(found.error());
  const std::string node(xml::attribute_or(*found, "uname"));
  const auto runs_there = [&] {
    const auto nodes = session::nodes_of(session, id);
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
  };
  if (!runs_there()) return fail(msg::pcs::restart_not_running_on_node(id, node));
  // Prefer the ID that `resource ban` uses, so that `resource clear` removes the ban after an interrupted restart.
  // If that ID is in use, the existing ban belongs to the administrator and must remain.
  edit::Draft draft(session.document());
  const auto ban_id = edit::new_id(draft, fmt::format("cli-ban-{}-on-{}", id, node));
  auto ban = draft.section("constraints").append_child("rsc_location");
  xml::set_attribute(ban, "id", ban_id);
  xml::set_attribute(ban, "rsc", id);
  xml::set_attribute(ban, "role", "Started");
  xml::set_attribute(ban, "node", node);
  xml::set_attribute(ban, "score", "-INFINITY");
  const auto constraint = fmt::format("<rsc_location id=\"{}\"/>", xml::escape(ban_id));
  auto stopped = session.commit(draft.operations(), {});
  if (stopped) stopped = session.client().wait_idle(timeout);
  // Remove the ban even if the stop failed or timed out. A restart must not leave a constraint behind.
  auto started = session.commit({{cib::Verb::remove, "constraints", constraint, false, true}}, {});
  if (started) started = session.client().wait_idle(timeout);
  if (started) started = session.refresh();
  if (!stopped) return stopped;
  if (!started) return started;
  if (!runs_there()) return fail(msg::pcs::restart_failed_on_node(id, node));
  fmt::print(stderr, "{}\n", msg::pcs::restarted(id));
  return {};
}

}  // namespace

Status restart(const cib_admin::EditOptions& options, const std::string& id, const std::string& node) {
  if (auto ok = session::need_live(options); !ok) return ok;
  auto session = session::Session::open(options);
  if (!session) return pass(session.error());
  auto found = edit::find_resource(session->document(), id);
  if (!found) return pass(found.error());
  const auto timeout = options.wait.value_or(std::chrono::minutes(10));
  if (!node.empty()) return restart_on(*session, *found, node, timeout);
  if (session::nodes_of(*session, id).empty()) return fail(msg::pcs::restart_not_running(id));
  const auto before =
      cib::edit::pair_value(cib::edit::resource_pairs(session->document(), id, "meta_attributes"), "target-role");
  auto stopped = set_role(*session, id, "Stopped", timeout);
  // Restore target-role even if the stop failed or timed out. A restart must not leave the resource disabled.
  auto started = set_role(*session, id, before.value_or(""), timeout);
  if (!stopped) return stopped;
  if (!started) return started;
  if (session::nodes_of(*session, id).empty()) return fail(msg::pcs::restart_failed(id));
  fmt::print(stderr, "{}\n", msg::pcs::restarted(id));
  return {};
}

Status cleanup(const cib_admin::EditOptions& options, const CleanupRequest& request) {
  if (auto ok = session::need_live(options); !ok) return ok;
  const auto& id = request.resource;
  auto node = request.node;
  auto session = session::Session::open(options);
  if (!session) return pass(session.error());
  // A deleted resource can be cleaned up as long as it has operation history.
  if (!id.empty() && !edit::has_history(session->document(), id))
    if (auto found = edit::find_resource(session->document(), id); !found)
      return fail(ErrorKind::not_found, msg::pcs::cleanup_failed(id, found.error().reason));
  if (!node.empty()) {
    const auto found = edit::find_node(session->document(), node);
    if (!found) return pass(found.error());
    node = xml::attribute_or(*found, "uname");
  }
  auto cleaned = session->client().cleanup(id, node, request.refresh);
  if (!cleaned) return pass(cleaned.error());
  if (id.empty() && node.empty()) fmt::print(stderr, "{}\n", msg::pcs::cleaned_up_cluster());
  // As in pcs, list every node, including those that had no failure.
  if (!id.empty() && node.empty())
    for (const auto& name : edit::node_names(session->document()))
      fmt::print(stderr, "{}\n", msg::pcs::cleaned_up(id, name));
  else if (!node.empty())
    fmt::print(stderr, "{}\n", id.empty() ? msg::pcs::cleaned_up_node(node) : msg::pcs::cleaned_up(id, node));
  return options.wait ? session->client().wait_idle(*options.wait) : Status{};
}

}  // namespace relevo::cli::resource_admin
