// Parses the `pcs acl` commands. cli/verbs/access_lists implements the edits, and tag.hpp declares the entry point.
#include <fmt/format.h>

#include "cli/pcs/annotation_text.hpp"
#include "cli/pcs/carry_out.hpp"
#include "cli/pcs/manual.hpp"
#include "cli/pcs/tag.hpp"
#include "cli/support/output.hpp"
#include "cli/verbs/access_lists.hpp"
#include "cli/verbs/properties.hpp"
#include "resmgr/cib/properties.hpp"

namespace relevo::cli::pcs {
namespace {

/// Returns whether the subcommand is `delete` or its synonym `remove`.
bool is_end(const std::string& verb) { return verb == "delete" || verb == "remove"; }

/// Parses permissions of three arguments each, such as `read xpath /cib write id VIP`.
Result<std::vector<verbs::Permission>> read_permissions(const std::vector<std::string>& words,
                                                        std::string_view command) {
  if (words.size() % 3 != 0) return wrong_words(command);
  std::vector<verbs::Permission> out;
  for (std::size_t i = 0; i < words.size(); i += 3) out.push_back({words[i], words[i + 1], words[i + 2]});
  return out;
}

/// Runs `acl role assign` if `gives` is set, and otherwise `unassign`. Arguments: ROLE [to|from] [user|group] NAME.
Status give_or_take_role(Arguments arguments, bool gives) {
  const auto role = arguments.take();
  if (!arguments.empty() && arguments.words.front() == (gives ? "to" : "from")) arguments.take();
  auto holder = verbs::Holder::either;
  if (arguments.words.size() == 2 && (arguments.words[0] == "user" || arguments.words[0] == "group"))
    holder = arguments.take() == "user" ? verbs::Holder::user : verbs::Holder::group;
  if (arguments.words.size() != 1) return wrong_words(gives ? "acl role assign" : "acl role unassign");
  const auto& name = arguments.words.front();
  return carry_out(arguments, [&](const auto& asked) {
    return gives ? verbs::assign_role(asked, role, holder, name)
                 : verbs::unassign_role(asked, role, holder, name, arguments.has("--autodelete"));
  });
}

Status role(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "assign" || verb == "unassign") return give_or_take_role(std::move(arguments), verb == "assign");
  if (verb != "create" && !is_end(verb)) return unknown_word("acl role", verb);
  const auto id = arguments.take();
  if (id.empty()) return wrong_words("acl role " + verb);
  if (is_end(verb))
    return carry_out(arguments,
                     [&](const auto& asked) { return verbs::remove_role(asked, id, arguments.has("--autodelete")); });
  std::string description;
  constexpr std::string_view described = "description=";
  if (!arguments.empty() && arguments.words.front().starts_with(described))
    description = arguments.take().substr(described.size());
  auto permissions = read_permissions(arguments.words, "acl role create");
  if (!permissions) return pass(permissions.error());
  return carry_out(arguments,
                   [&](const auto& asked) { return verbs::create_role(asked, id, description, *permissions); });
}

/// Runs `acl user` or `acl group`.
Status holder(Arguments arguments, verbs::Holder kind) {
  const std::string family = kind == verbs::Holder::user ? "acl user" : "acl group";
  const auto verb = arguments.take();
  if (verb != "create" && !is_end(verb)) return unknown_word(family, verb);
  const auto name = arguments.take();
  if (name.empty() || (is_end(verb) && !arguments.empty())) return wrong_words(family + " " + verb);
  return carry_out(arguments, [&](const auto& asked) {
    return is_end(verb) ? verbs::remove_holder(asked, kind, name)
                        : verbs::create_holder(asked, kind, name, arguments.words);
  });
}

Status permission(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb != "add" && !is_end(verb)) return unknown_word("acl permission", verb);
  const auto id = arguments.take();
  if (id.empty() || arguments.empty() != is_end(verb)) return wrong_words("acl permission " + verb);
  if (is_end(verb)) return carry_out(arguments, [&](const auto& asked) { return verbs::remove_permission(asked, id); });
  auto permissions = read_permissions(arguments.words, "acl permission add");
  if (!permissions) return pass(permissions.error());
  return carry_out(arguments, [&](const auto& asked) { return verbs::add_permissions(asked, id, *permissions); });
}

}  // namespace

Status acl_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "config" || verb == "show") {
    auto session = Session::open(arguments);
    if (!session) return pass(session.error());
    fmt::print("{}", acls_text(session->document()));
    if (session->live() && cib::bool_option(session->document(), "enable-acl"))
      print_warning("Relevo does not enforce ACLs: every member of the group haclient has root access on all nodes");
    return {};
  }
  if (verb == "enable" || verb == "disable")
    return carry_out(arguments, [&](const auto& asked) {
      return verbs::set_properties(asked, {{"enable-acl", verb == "enable" ? "true" : "false"}});
    });
  if (verb == "role") return role(std::move(arguments));
  if (verb == "user") return holder(std::move(arguments), verbs::Holder::user);
  if (verb == "group") return holder(std::move(arguments), verbs::Holder::group);
  if (verb == "permission") return permission(std::move(arguments));
  return unknown_word("acl", verb);
}

}  // namespace relevo::cli::pcs
