// Declares and parses the `pcs acl` commands. resmgr/edit/access_lists implements the edits.
#include <fmt/format.h>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/tag_alert_acl_text.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/acls.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns whether the subcommand is `delete` or its synonym `remove`.
bool is_delete(const std::string& verb) { return verb == "delete" || verb == "remove"; }

/// Parses permissions of three arguments each, such as `read xpath /cib write id VIP`. Keywords match in any case.
Result<std::vector<edit::Permission>> read_permissions(const std::vector<std::string>& words,
                                                       std::string_view command) {
  if (words.size() % 3 != 0) return usage_error(command);
  std::vector<edit::Permission> out;
  for (std::size_t i = 0; i < words.size(); i += 3)
    out.push_back({to_lower(words[i]), to_lower(words[i + 1]), words[i + 2]});
  return out;
}

/// Runs `acl role assign` or `unassign`. Arguments: ROLE [to|from] [user|group] NAME.
Status change_role_assignment(Arguments arguments) {
  const bool assigns = arguments.verb() == "assign";
  const auto role = arguments.take();
  if (arguments.words.size() > 1 && arguments.words.front() == (assigns ? "to" : "from")) arguments.take();
  auto acl_subject = edit::AclSubject::either;
  if (arguments.words.size() == 2 && (arguments.words[0] == "user" || arguments.words[0] == "group"))
    acl_subject = arguments.take() == "user" ? edit::AclSubject::user : edit::AclSubject::group;
  if (arguments.words.size() != 1) return usage_error(assigns ? "acl role assign" : "acl role unassign");
  const auto& name = arguments.words.front();
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return assigns ? edit::assign_role(context, role, acl_subject, name)
                   : edit::unassign_role(context, role, acl_subject, name, arguments.has("--autodelete"));
  });
}

Status change_role(Arguments arguments) {
  const auto& verb = arguments.verb();
  const auto id = arguments.take();
  if (id.empty() || (is_delete(verb) && !arguments.empty())) return usage_error("acl role " + verb);
  if (is_delete(verb))
    return cib_admin::run_edit(
        arguments, [&](const auto& context) { return edit::remove_role(context, id, arguments.has("--autodelete")); });
  std::string description;
  constexpr std::string_view description_prefix = "description=";
  // pcs refuses an empty description. Scripts that were written for `relevo` may pass one.
  if (arguments.is_called_as_pcs && !arguments.empty() && arguments.words.front() == description_prefix)
    return fail(ErrorKind::invalid, msg::pcs::option_value_missing("description"));
  if (!arguments.empty() && arguments.words.front().starts_with(description_prefix))
    description = arguments.take().substr(description_prefix.size());
  auto permissions = read_permissions(arguments.words, "acl role create");
  if (!permissions) return pass(permissions.error());
  return cib_admin::run_edit(
      arguments, [&](const auto& context) { return edit::create_role(context, id, description, *permissions); });
}

/// Runs `acl user` or `acl group`.
Status change_acl_subject(Arguments arguments) {
  const auto kind = arguments.command[1] == "user" ? edit::AclSubject::user : edit::AclSubject::group;
  const auto& verb = arguments.verb();
  const auto name = arguments.take();
  if (name.empty() || (is_delete(verb) && !arguments.empty())) return usage_error(join(arguments.command, " "));
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return is_delete(verb) ? edit::remove_acl_subject(context, kind, name)
                           : edit::create_acl_subject(context, kind, name, arguments.words);
  });
}

Status change_permission(Arguments arguments) {
  const auto& verb = arguments.verb();
  const auto id = arguments.take();
  if (id.empty() || arguments.empty() != is_delete(verb)) return usage_error("acl permission " + verb);
  if (is_delete(verb))
    return cib_admin::run_edit(arguments, [&](const auto& context) { return edit::remove_permission(context, id); });
  auto permissions = read_permissions(arguments.words, "acl permission add");
  if (!permissions) return pass(permissions.error());
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::add_permissions(context, id, *permissions); });
}

Status show_acls(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("acl config");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  fmt::print("{}", acls_text(session->document()));
  return {};
}

Status switch_acls(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("acl " + arguments.verb());
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return edit::set_properties(context, {{"enable-acl", arguments.verb() == "enable" ? "true" : "false"}});
  });
}

}  // namespace

CommandTable acl_table() {
  return {
      {"acl,acl config|show|", "[config]", "", show_acls, "Show the access control lists (ACLs).", default_listing},
      {"acl enable|disable", "", "", switch_acls,
       "Set the enable-acl cluster property.\n"
       "Warning: while ACLs are enabled, users other than root and hacluster have only the rights of their roles."},
      {"acl role create", "ROLE [description=TEXT] [read|write|deny xpath XPATH|id ID]...", "", change_role,
       help_of_next_row},
      {"acl role delete|remove", "ROLE", "--autodelete", change_role, help_of_next_row},
      {"acl role assign", "ROLE [to] [user|group] NAME", "", change_role_assignment, help_of_next_row},
      {"acl role unassign", "ROLE [from] [user|group] NAME", "--autodelete", change_role_assignment,
       "Create or delete an ACL role, or change its assignment to users and groups."},
      {"acl user|group create", "NAME [ROLE...]", "", change_acl_subject, help_of_next_row},
      {"acl user|group delete|remove", "NAME", "", change_acl_subject, "Create or delete an ACL user or group."},
      {"acl permission add", "ROLE read|write|deny xpath XPATH|id ID...", "", change_permission, help_of_next_row},
      {"acl permission delete|remove", "PERMISSION", "", change_permission,
       "Add permissions to an ACL role, or delete a permission."},
  };
}

}  // namespace relevo::cli::pcs
