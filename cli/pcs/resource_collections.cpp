// Parses the pcs commands for groups and clones. cli/verbs/groups and cli/verbs/clones implement the edits.
#include "cli/pcs/resource_collections.hpp"

#include <fmt/format.h>

#include "cli/pcs/agent_catalogue.hpp"
#include "cli/pcs/carry_out.hpp"
#include "cli/pcs/manual.hpp"
#include "cli/pcs/operation_words.hpp"
#include "cli/verbs/groups.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"

namespace relevo::cli::pcs {
namespace {

Status add_members(Arguments arguments) {
  const auto group = arguments.take();
  const auto before = arguments.option("--before"), after = arguments.option("--after");
  if (arguments.empty()) return wrong_words("resource group add");
  if (!before.empty() && !after.empty())
    return fail(ErrorKind::invalid, "you cannot specify both --before and --after");
  const auto verb = [&](const verbs::Asked& asked) {
    return verbs::add_to_group(asked, group, arguments.words, {before + after, !before.empty()});
  };
  return carry_out(arguments, verb, arguments.words, true);
}

Status list_groups(const Arguments& arguments) {
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  for (const auto& node : session->document().section("resources").select_nodes("descendant::group")) {
    std::vector<std::string> members;
    for (const auto& member : node.node().children("primitive")) members.emplace_back(xml::attribute_or(member, "id"));
    fmt::print("{}: {}\n", xml::attribute_or(node.node(), "id"), join(members, " "));
  }
  return {};
}

}  // namespace

Status resource_group(Arguments arguments) {
  const auto verb = arguments.take();
  if (verb == "add") return add_members(std::move(arguments));
  if (verb == "remove" || verb == "delete") return resource_ungroup(std::move(arguments));
  if (verb == "list") return list_groups(arguments);
  return unknown_word("resource group", verb);
}

Status resource_ungroup(Arguments arguments) {
  if (arguments.empty()) return wrong_words("resource ungroup");
  const auto group = arguments.take();
  return carry_out(arguments, [&](const verbs::Asked& asked) { return verbs::ungroup(asked, group, arguments.words); });
}

Status resource_clone(Arguments arguments, bool promotable) {
  if (arguments.empty()) return wrong_words(promotable ? "resource promotable" : "resource clone");
  const auto resource = arguments.take();
  const auto clone = read_clone(arguments.words, promotable);
  if (!clone) return pass(clone.error());
  return carry_out(arguments,
                   [&](const verbs::Asked& asked) { return verbs::make_clone(asked, resource, *clone, ask_agent); });
}

Status resource_unclone(Arguments arguments) {
  if (arguments.words.size() != 1) return wrong_words("resource unclone");
  return carry_out(arguments,
                   [&](const verbs::Asked& asked) { return verbs::unclone(asked, arguments.words.front()); });
}

}  // namespace relevo::cli::pcs
