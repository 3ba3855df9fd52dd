// Prints or sets the description of a configuration element. resmgr/edit/descriptions implements the edit.
#include "cli/compat/pcs/cib_element.hpp"

#include <fmt/format.h>

#include "cli/admin/cib/run_edit.hpp"
#include "cli/compat/pcs/command_table.hpp"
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

Status describe_element(const Arguments& arguments) {
  return show_or_set_description(arguments, "cib element description", edit::find_describable_element);
}

}  // namespace

Status resource_description(const Arguments& arguments) {
  return show_or_set_description(arguments, "resource description", edit::find_resource);
}

CommandTable cib_element_table() {
  return {
      {"cib element description", "ID [TEXT]", "", describe_element,
       "Set the description of a resource, operation, node, alert or ACL element, or print it if TEXT is omitted.\n"
       "An empty TEXT removes the description."},
  };
}

}  // namespace relevo::cli::pcs
