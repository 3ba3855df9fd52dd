// Parses the `pcs tag` commands. resmgr/edit/tags implements the edits.
#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/config_commands.hpp"
#include "cli/compat/pcs/config_json.hpp"
#include "cli/compat/pcs/config_listing.hpp"
#include "cli/compat/pcs/emulated_version.hpp"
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
  return show_section(arguments, false, [&](const cib::Document& cib, ListingFormat format) -> Result<std::string> {
    std::vector<pugi::xml_node> tags;
    for (const auto& id : arguments.words) {
      tags.push_back(xml::child(cib.section("tags"), "tag", id));
      if (!tags.back()) return fail(ErrorKind::not_found, msg::edit::tag_missing(id));
    }
    if (arguments.empty()) tags = RuleListing().children(cib.section("tags"), "tag");
    if (format == ListingFormat::cmd) return tag_commands(tags);
    if (format != ListingFormat::text) return tags_json(tags);
    return tags.empty() && !emulates_pcs_0_12() ? " No tags defined\n" : tags_text(tags);
  });
}

Status change_tag(Arguments arguments) {
  const auto id = arguments.take();
  const Sections sections(arguments.words, {"add", "remove"});
  edit::TagUpdate wish{sections.words("add"), sections.words("remove"), arguments.option("--before"),
                       arguments.option("--after")};
  if (id.empty() || !sections.words("").empty() || (wish.add.empty() && wish.remove.empty()) ||
      sections.has("add") == wish.add.empty() || sections.has("remove") == wish.remove.empty())
    return usage_error("tag update");
  if (!wish.before.empty() && !wish.after.empty()) return fail(ErrorKind::invalid, msg::pcs::before_and_after());
  return cib_admin::run_edit(arguments, [&](const auto& context) { return edit::update_tag(context, id, wish); });
}

Status create_tag(Arguments arguments) {
  const auto id = arguments.take();
  if (arguments.empty()) return usage_error("tag create");
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::create_tag(context, id, arguments.words); });
}

Status delete_tags(const Arguments& arguments) {
  if (arguments.empty()) return usage_error("tag delete");
  return cib_admin::run_edit(arguments,
                             [&](const auto& context) { return edit::remove_tags(context, arguments.words); });
}

}  // namespace

CommandTable tag_table() {
  return {
      {"tag,tag config|list|show|", "[config [TAG...]]", "--output-format", show_tags, "List tags and their resources.",
       default_listing},
      {"tag create", "TAG RESOURCE...", "", create_tag,
       "Create a tag. A tag is a named set of resources that you can use in constraints.\n"
       "Example: relevo tag create frontend VIP web"},
      {"tag delete|remove", "TAG...", "", delete_tags, "Delete tags without deleting their resources."},
      {"tag update", "TAG [add RESOURCE... [--before RESOURCE|--after RESOURCE]] [remove RESOURCE...]",
       "--before --after", change_tag, "Add resources to a tag, or remove resources from it."},
  };
}

}  // namespace relevo::cli::pcs
