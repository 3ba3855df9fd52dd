// Matches the operands against the declared syntax to find those that name a resource.
#include "cli/admin/cib/resource_arguments.hpp"

#include <algorithm>
#include <string_view>

#include "cli/session/resource_operand.hpp"
#include "cli/support/usage_match.hpp"
#include "resmgr/edit/resource_address.hpp"

namespace relevo::cli::cib_admin {
namespace {

constexpr std::string_view resource_placeholder = "RESOURCE";

/// Returns whether the operand that follows `earlier` names a resource.
bool expects_resource(const std::vector<std::string>& syntaxes, const std::vector<std::string>& earlier) {
  const auto choices = next_words(syntaxes, earlier);
  if (std::ranges::any_of(choices, is_placeholder)) return std::ranges::count(choices, resource_placeholder) != 0;
  // The handlers accept clauses in more orders than the syntax shows, as in `cleanup node=NODE RESOURCE`.
  // An EXPRESSION consists of several words, and an address in it is the value of a node attribute.
  const auto mentions = [&syntaxes](std::string_view placeholder) {
    return std::ranges::any_of(syntaxes, [&](const auto& one) { return one.find(placeholder) != std::string::npos; });
  };
  return mentions(resource_placeholder) && !mentions("EXPRESSION");
}

}  // namespace

Status resolve_resource_addresses(const std::vector<std::string>& syntaxes, Arguments& arguments) {
  std::vector<std::string*> names;
  for (auto word = arguments.words.begin(); word != arguments.words.end(); ++word)
    if (edit::is_address(*word) && expects_resource(syntaxes, {arguments.words.begin(), word})) names.push_back(&*word);
  for (const auto& option : pcs_options())
    if (const auto given = arguments.options.find(option.names.front());
        given != arguments.options.end() && option.placeholder == resource_placeholder)
      names.push_back(&given->second);
  for (auto* name : names)
    if (auto resolved = session::resolve_resource_operand(arguments, *name); !resolved) return resolved;
  return {};
}

}  // namespace relevo::cli::cib_admin
