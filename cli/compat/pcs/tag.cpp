// Parses the `pcs tag` commands. resmgr/edit/tags implements the edits.
#include "cli/compat/pcs/tag.hpp"

#include <fmt/format.h>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "cli/compat/pcs/tag_alert_acl_text.hpp"
#include "common/message/codes/edit.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/tags.hpp"

namespace relevo::cli::pcs {
namespace {

Status show_tags(const Arguments& arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  for (const auto& id : arguments.words)
    if (!xml::child(session->document().section("tags"), "tag", id))
      return fail(ErrorKind::not_found, msg::edit::tag_missing(id));
  const auto text = tags_text(session->document(), arguments.words);
  fmt::print("{}", text.empty() ? " No tags defined\n" : text);
  return {};
}

Status change_tag(Arguments arguments) {
  const auto id = arguments.take();
  const Sections sections(arguments.words, {"add", "remove"});
  edit::TagUpdate wish{sections.words("add"), sections.words("remove"), arguments.option("--before"),
                       arguments.option("--after")};
  if (id.empty() || !sections.words("").empty() || (wish.add.empty() && wish.remove.empty()))
    return usage_error("tag update");
  if (!wish.before.empty() && !wish.after.empty()) return fail(ErrorKind::invalid, msg::pcs::before_and_after());
  return cib_admin::run_edit(arguments, [&](const auto& context) { return edit::update_tag(context, id, wish); });
}

}  // namespace

Status tag_command(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb.empty() || verb == "config" || verb == "list" || verb == "show") return show_tags(arguments);
  if (verb == "update") return change_tag(std::move(arguments));
  if (verb == "create") {
    const auto id = arguments.take();
    if (arguments.empty()) return usage_error("tag create");
    return cib_admin::run_edit(arguments,
                               [&](const auto& context) { return edit::create_tag(context, id, arguments.words); });
  }
  if (verb != "delete" && verb != "remove") return unknown_subcommand("tag", verb);
  if (arguments.empty()) return usage_error("tag delete");
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::remove_tags(context, arguments.words); });
}

}  // namespace relevo::cli::pcs
