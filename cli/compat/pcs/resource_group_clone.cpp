// Parses the pcs commands for groups and clones. resmgr/edit/groups and resmgr/edit/clones implement the edits.
#include "cli/compat/pcs/resource_group_clone.hpp"

#include <fmt/format.h>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "cli/compat/pcs/resource_arguments.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/pcs.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/groups.hpp"
#include "resmgr/metadata/resource_agents.hpp"

namespace relevo::cli::pcs {

Status resource_group_add(Arguments arguments) {
  const auto group = arguments.take();
  const auto before = arguments.option("--before"), after = arguments.option("--after");
  if (arguments.empty()) return usage_error("resource group add");
  if (!before.empty() && !after.empty()) return fail(ErrorKind::invalid, msg::pcs::before_and_after());
  const auto verb = [&](const edit::EditContext& context) {
    return edit::add_to_group(context, group, arguments.words, {before + after, !before.empty()});
  };
  return cib_admin::run_edit(arguments, verb, arguments.words, true);
}

Status resource_group_list(const Arguments& arguments) {
  if (!arguments.empty()) return usage_error("resource group list");
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  for (const auto& node : session->document().section("resources").select_nodes("descendant::group")) {
    std::vector<std::string> members;
    for (const auto& member : node.node().children("primitive")) members.emplace_back(xml::attribute_or(member, "id"));
    fmt::print("{}: {}\n", xml::attribute_or(node.node(), "id"), join(members, " "));
  }
  return {};
}

Status resource_ungroup(Arguments arguments) {
  if (arguments.empty()) return usage_error("resource ungroup");
  const auto group = arguments.take();
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& context) { return edit::ungroup(context, group, arguments.words); });
}

Status resource_clone(Arguments arguments) {
  const bool promotable = arguments.verb() == "promotable";
  if (arguments.empty()) return usage_error(promotable ? "resource promotable" : "resource clone");
  const auto resource = arguments.take();
  const auto clone = read_clone(arguments.words, promotable);
  if (!clone) return pass(clone.error());
  return cib_admin::run_edit(arguments, [&](const edit::EditContext& context) {
    return edit::make_clone(context, resource, *clone, metadata::ask_agent);
  });
}

Status resource_unclone(Arguments arguments) {
  if (arguments.words.size() != 1) return usage_error("resource unclone");
  return cib_admin::run_edit(
      arguments, [&](const edit::EditContext& context) { return edit::unclone(context, arguments.words.front()); });
}

}  // namespace relevo::cli::pcs
