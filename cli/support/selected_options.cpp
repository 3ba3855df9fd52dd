// Runs the parser of common/args, and resumes it after each argument that it rejects.
#include "cli/support/selected_options.hpp"

#include <algorithm>

#include "cli/support/options.hpp"
#include "common/base/text.hpp"

namespace relevo::cli {

bool SelectedOptions::has(std::string_view name) const {
  return std::ranges::any_of(options, [name](const auto& match) { return match.name == name; });
}

SelectedOptions select_options(const std::vector<std::string>& args, const std::vector<std::string>& flags,
                               const std::vector<std::string>& with_value) {
  const args::Table table{{.names = flags}, {.names = with_value, .value = args::Value::required}};
  SelectedOptions selected;
  for (std::span rest(args);;) {
    const auto parsed = args::parse(rest, table, {.double_dash_ends_options = false});
    selected.options.insert(selected.options.end(), parsed.options.begin(), parsed.options.end());
    selected.others.insert(selected.others.end(), parsed.operands.begin(), parsed.operands.end());
    if (!parsed.error) return selected;
    if (parsed.error->kind == args::ParseError::Kind::missing_value)
      selected.options.push_back({parsed.error->option, parsed.error->name});
    selected.others.push_back(rest[parsed.error->position]);
    rest = rest.subspan(parsed.error->position + 1);
  }
}

std::vector<std::string> without_ignored_options(const std::vector<std::string>& args) {
  auto selected = select_options(args, {"--debug"}, {"--request-timeout"});
  for (const auto& match : selected.options) {
    // In `cluster stop --request-timeout node2`, dropping both words would stop this node instead.
    const bool takes_operand =
        match.name != "--debug" && !parse_uint(match.value.value_or("")) && std::ranges::count(args, match.name) != 0;
    if (takes_operand) return args;
  }
  for (const auto& match : selected.options) warn_no_effect(match.name);
  return std::move(selected.others);
}

}  // namespace relevo::cli
