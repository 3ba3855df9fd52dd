// Prints or sets the description of a configuration element. resmgr/edit/descriptions implements the edit.
#include "cli/compat/pcs/cib_element.hpp"

#include <fmt/format.h>

#include "cli/cib_admin/run_edit.hpp"
#include "cli/compat/pcs/manual.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/edit/descriptions.hpp"
#include "resmgr/edit/lookup.hpp"

namespace relevo::cli::pcs {
namespace {

using ElementFinder = Result<pugi::xml_node> (*)(const cib::Document&, const std::string&);

Status show_or_set_description(const Arguments& arguments, std::string_view command, ElementFinder find) {
  if (arguments.empty() || arguments.words.size() > 2) return usage_error(command);
  auto session = Session::open(arguments);
  if (!session) return pass(session.error());
  const auto& id = arguments.words.front();
  const auto element = find(session->document(), id);
  if (!element) return pass(element.error());
  if (arguments.words.size() == 1) {
    if (const auto text = xml::attribute(*element, "description")) fmt::print("{}\n", *text);
    return {};
  }
  return cib_admin::run_edit(*session, arguments, [&](const edit::EditContext& context) {
    return edit::set_element_description(context, id, arguments.words.back());
  });
}

}  // namespace

Status cib_element_command(Arguments arguments) {
  if (const auto word = arguments.take(); word != "element") return unknown_subcommand("cib", word);
  if (const auto word = arguments.take(); word != "description") return unknown_subcommand("cib element", word);
  return show_or_set_description(arguments, "cib element description", edit::find_describable_element);
}

Status resource_description(const Arguments& arguments) {
  return show_or_set_description(arguments, "resource description", edit::find_resource);
}

}  // namespace relevo::cli::pcs
