// Opens the CIB for a resource command, and applies changes while the resource exists.
#include "cli/admin/resource/target.hpp"

#include "cli/admin/resource/lookup.hpp"
#include "cli/session/resource_operand.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "resmgr/edit/lookup.hpp"
#include "resmgr/edit/resource_address.hpp"

namespace relevo::cli::resource_admin {
namespace {

bool is_instance_name(const session::Session& session, const std::string& name) {
  const auto cluster = cluster_state_of(session);
  const auto resource = find_named_resource(cluster, name);
  return resource && !cluster.resources[*resource].orphan;
}

}  // namespace

Target target_named(std::string resource, const std::string& root) {
  std::ignore = session::resolve_resource_operand({session::selected_file(), root}, resource);
  return {std::move(resource), root};
}

tl::expected<session::Session, int> open_cib(const Target& target, Needs needs) {
  const auto& id = target.resource;
  if (needs == Needs::resource && id.empty()) {
    pacemaker::write_error("crm_resource: Must supply a resource id with -r");
    return tl::unexpected<int>(pacemaker::exit_usage);
  }
  auto session = session::Session::open_for_tool(target.root);
  if (!session) return tl::unexpected(pacemaker::report("crm_resource", session.error()));
  const auto& document = session->document();
  if (const auto resolved = edit::resolve_resource(document, id); !resolved)
    return tl::unexpected(pacemaker::report("crm_resource", resolved.error()));
  const bool known = id.empty() || edit::find_resource(document, id) ||
                     (needs == Needs::optional_history && has_history(document, id)) ||
                     (needs != Needs::optional_history && is_instance_name(*session, id));
  if (needs != Needs::nothing && !known) return tl::unexpected(report_not_found("Resource", id));
  return std::move(*session);
}

Result<Duration> time_limit(const std::optional<std::string>& text, Duration fallback) {
  if (!text) return fallback;
  const auto limit = parse_duration(*text);
  if (!limit) return fail(ErrorKind::invalid, msg::pacemaker_tool::invalid_timeout(*text));
  return Duration(*limit);
}

int report_not_found(const char* what, const std::string& name) {
  pacemaker::write_error(
      fmt::format("crm_resource: {} '{}' not found\nError performing operation: No such object", what, name));
  return pacemaker::exit_no_such_object;
}

int update_configuration(session::Session& session, const std::string& resource,
                         const std::function<std::vector<cib::Operation>()>& build) {
  bool exists = true;
  const auto done = session.update("crm_resource", [&] {
    exists = resource.empty() || edit::find_resource(session.document(), resource).has_value();
    return exists ? cib::Edit{build()} : cib::Edit{};
  });
  if (!exists) return report_not_found("Resource", resource);
  return done ? pacemaker::exit_ok : pacemaker::report("crm_resource", done.error());
}

}  // namespace relevo::cli::resource_admin
