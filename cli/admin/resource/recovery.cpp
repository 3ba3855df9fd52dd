// Runs the restart procedure for pcs and crm, and asks the cluster to clear failures.
#include "cli/admin/resource/recovery.hpp"

#include <fmt/format.h>

#include "cli/admin/resource/lookup.hpp"
#include "cli/admin/resource/run_procedure.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/procedure/restart.hpp"

namespace relevo::cli::resource_admin {

Status restart(const cib_admin::EditOptions& options, const std::string& id, const std::string& node) {
  if (auto ok = session::need_live(options); !ok) return ok;
  auto session = session::Session::open(options);
  if (!session) return pass(session.error());
  auto found = edit::find_resource(session->document(), id);
  if (!found) return pass(found.error());
  std::string node_name;
  if (!node.empty()) {
    if (const std::string_view kind = found->name(); kind != "clone" && kind != "master" && kind != "bundle")
      return fail(ErrorKind::invalid, msg::pcs::restart_on_node_needs_clone(id, kind));
    const auto element = edit::find_node(session->document(), node);
    if (!element) return pass(element.error());
    node_name = xml::attribute_or(*element, "uname");
  }
  auto steps = procedure::restart(id, node_name);
  const auto limit = options.wait.value_or(std::chrono::minutes(10));
  if (auto done = run_procedure(*session, steps, {options.client, limit}); !done) return done;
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
  if (!id.empty() && !has_history(session->document(), id))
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
