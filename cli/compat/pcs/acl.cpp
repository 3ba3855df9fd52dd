// Parses the `pcs acl` commands. resmgr/edit/access_lists implements the edits, and tag.hpp declares the entry point.
#include <fmt/format.h>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/tag.hpp"
#include "cli/compat/pcs/tag_alert_acl_text.hpp"
#include "common/message/codes/pcs.hpp"
#include "resmgr/edit/acls.hpp"
#include "resmgr/edit/properties.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns whether the subcommand is `delete` or its synonym `remove`.
bool is_delete(const std::string& verb) { return verb == "delete" || verb == "remove"; }

/// Parses permissions of three arguments each, such as `read xpath /cib write id VIP`.
Result<std::vector<edit::Permission>> read_permissions(const std::vector<std::string>& words,
                                                       std::string_view command) {
  if (words.size() % 3 != 0) return usage_error(command);
  std::vector<edit::Permission> out;
  for (std::size_t i = 0; i < words.size(); i += 3) out.push_back({words[i], words[i + 1], words[i + 2]});
  return out;
}

/// Runs `acl role assign` if `assigns` is set, and otherwise `unassign`. Arguments: ROLE [to|from] [user|group] NAME.
Status change_role_assignment(Arguments arguments, bool assigns) {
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

Status role(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "assign" || verb == "unassign") return change_role_assignment(std::move(arguments), verb == "assign");
  if (verb != "create" && !is_delete(verb)) return unknown_subcommand("acl role", verb);
  const auto id = arguments.take();
  if (id.empty() || (is_delete(verb) && !arguments.empty())) return usage_error("acl role " + verb);
  if (is_delete(verb))
    return cib_admin::run_edit(
        arguments, [&](const auto& context) { return edit::remove_role(context, id, arguments.has("--autodelete")); });
  std::string description;
  constexpr std::string_view description_prefix = "description=";
  if (!arguments.empty() && arguments.words.front().starts_with(description_prefix))
    description = arguments.take().substr(description_prefix.size());
  auto permissions = read_permissions(arguments.words, "acl role create");
  if (!permissions) return pass(permissions.error());
  return cib_admin::run_edit(
      arguments, [&](const auto& context) { return edit::create_role(context, id, description, *permissions); });
}

/// Runs `acl user` or `acl group`.
Status acl_subject(Arguments arguments, edit::AclSubject kind) {
  const std::string command_group = kind == edit::AclSubject::user ? "acl user" : "acl group";
  const auto verb = arguments.take();
  if (verb != "create" && !is_delete(verb)) return unknown_subcommand(command_group, verb);
  const auto name = arguments.take();
  if (name.empty() || (is_delete(verb) && !arguments.empty())) return usage_error(command_group + " " + verb);
  return cib_admin::run_edit(arguments, [&](const auto& context) {
    return is_delete(verb) ? edit::remove_acl_subject(context, kind, name)
                           : edit::create_acl_subject(context, kind, name, arguments.words);
  });
}

Status permission(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb != "add" && !is_delete(verb)) return unknown_subcommand("acl permission", verb);
  const auto id = arguments.take();
  if (id.empty() || arguments.empty() != is_delete(verb)) return usage_error("acl permission " + verb);
  if (is_delete(verb))
    return cib_admin::run_edit(arguments, [&](const auto& context) { return edit::remove_permission(context, id); });
  auto permissions = read_permissions(arguments.words, "acl permission add");
  if (!permissions) return pass(permissions.error());
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::add_permissions(context, id, *permissions); });
}

}  // namespace

Status acl_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "config" || verb == "show") {
    if (!arguments.empty()) return usage_error("acl config");
    auto session = Session::open(arguments);
    if (!session) return pass(session.error());
    fmt::print("{}", acls_text(session->document()));
    return {};
  }
  if ((verb == "enable" || verb == "disable") && !arguments.empty()) return usage_error("acl " + verb);
  if (verb == "enable" || verb == "disable")
    return cib_admin::run_edit(arguments, [&](const auto& context) {
      return edit::set_properties(context, {{"enable-acl", verb == "enable" ? "true" : "false"}});
    });
  if (verb == "role") return role(std::move(arguments));
  if (verb == "user") return acl_subject(std::move(arguments), edit::AclSubject::user);
  if (verb == "group") return acl_subject(std::move(arguments), edit::AclSubject::group);
  if (verb == "permission") return permission(std::move(arguments));
  return unknown_subcommand("acl", verb);
}

}  // namespace relevo::cli::pcs
