// Builds the usage lines from the command table, and searches them for help topics.
#include "cli/compat/pcs/manual.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "cli/compat/pcs/command_table.hpp"
#include "cli/compat/pcs/similar_commands.hpp"
#include "cli/support/typed_name.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/pcs.hpp"

namespace relevo::cli::pcs {
namespace {

/// Splits a usage line into words. Alternatives such as `prefers|avoids` become separate words.
std::vector<std::string> fixed_words(const std::string& usage) {
  std::vector<std::string> out;
  for (const auto& word : words(usage))
    for (const auto& choice : split(word, '|')) out.push_back(std::string(trim(choice)));
  return out;
}

/// Returns whether the usage line starts with the first typed word and contains the others in order.
bool usage_matches(const std::string& usage, const std::vector<std::string>& typed) {
  const auto fixed = fixed_words(usage);
  auto at = fixed.begin();
  for (const auto& word : typed) {
    at = std::find(at, fixed.end(), word);
    if (at == fixed.end()) return false;
    ++at;
  }
  return typed.empty() || fixed.front() == typed.front();
}

std::string help_for(const std::vector<std::string>& typed) {
  std::string out, usages;
  for (const auto& command : command_table()) {
    if (command.summary.empty()) continue;
    if (const auto usage = usage_line(command); usage_matches(usage, typed)) usages += "relevo " + usage + "\n";
    if (usages.empty() || command.summary == help_of_next_row) continue;
    out += std::exchange(usages, {}) + "  " + join(split(command.summary, '\n'), "\n  ") + "\n";
  }
  return out;
}

const char* const introduction =
    "Usage: relevo COMMAND ...\n\n"
    "  status      Show the status of the cluster\n"
    "  resource    Manage resources\n"
    "  constraint  Manage location, colocation, ordering and ticket constraints\n"
    "  stonith     Configure fence devices, or fence a node\n"
    "  node        Manage standby mode, maintenance mode and node attributes\n"
    "  property    Manage cluster properties\n"
    "  cluster     Create, start and stop the cluster, and edit the CIB\n"
    "  config      Show, back up and restore the configuration\n"
    "  quorum      Manage quorum and the quorum device\n"
    "  alert       Manage alerts and their recipients\n"
    "  tag         Manage resource tags\n"
    "  cib         Show or set the description of a CIB element\n"
    "  acl         Manage access control lists\n\n"
    "Common options: -f FILE (use a CIB file), --force, --wait[=SECONDS], --json, --root DIR.\n"
    "A command that takes a resource also accepts the address of a virtual IP.\n"
    "Add --plan to preview a change. A command that cannot be previewed refuses --plan.\n"
    "Run 'relevo COMMAND --help' for details.\n";

}  // namespace

std::string help_text(const std::vector<std::string>& typed) {
  auto known = typed;
  while (!known.empty()) {
    if (auto text = help_for(known); !text.empty()) return with_typed_names(text);
    known.pop_back();
  }
  return with_typed_names(introduction);
}

std::string usage_line(const CommandDeclaration& command) {
  auto line = command.arguments.empty() ? command.name : command.name + " " + command.arguments;
  for (const auto& name : command.options)
    for (const auto& option : cib_admin::pcs_options()) {
      if (option.names.front() != name || command.arguments.find(name) != std::string::npos) continue;
      if (option.value == args::Value::after_equals)
        line += fmt::format(" [{}[={}]]", name, option.placeholder);
      else
        line += fmt::format(" [{}]", trim(name + " " + option.placeholder));
    }
  return line;
}

std::vector<std::string> all_usages() {
  std::vector<std::string> usages;
  for (const auto& command : command_table())
    if (!command.summary.empty()) usages.push_back(usage_line(command));
  return usages;
}

std::string usage_list(const std::vector<std::string>& usages) {
  return with_typed_names("relevo " + join(usages, "\n  relevo "));
}

tl::unexpected<Error> usage_error(std::string_view command) {
  auto usages = all_usages();
  std::erase_if(usages, [command](const auto& usage) { return !usage_matches(usage, words(command)); });
  // An optional keyword, such as `config`, selects no usage line.
  if (const auto last = command.rfind(' '); usages.empty() && last != std::string_view::npos)
    return usage_error(command.substr(0, last));
  return fail(ErrorKind::invalid, msg::pcs::invalid_arguments(usage_list(usages)));
}

tl::unexpected<Error> unknown_subcommand(const std::string& command_group, const std::string& word) {
  const auto command = command_group.empty() ? word : fmt::format("{} {}", command_group, word);
  for (const auto& row : command_table())
    if (row.name == command && row.traits.alternative != nullptr)
      return fail(ErrorKind::unsupported, msg::pcs::unimplemented_command(command, (*row.traits.alternative)()));
  const auto known = subcommands_of(words(command_group));
  if (word.empty()) return fail(ErrorKind::invalid, msg::pcs::subcommand_missing(command_group, join(known, ", ")));
  if (const auto similar = similar_commands(words(command)); !similar.empty())
    return fail(ErrorKind::invalid,
                msg::pcs::unknown_command(command, msg::general::did_you_mean(quoted_command_list(similar))));
  if (const auto suggestion = did_you_mean(word, known))
    return fail(ErrorKind::invalid, msg::pcs::unknown_command(command, msg::general::did_you_mean(*suggestion)));
  return fail(ErrorKind::invalid, msg::pcs::unknown_command_with_choices(command, join(known, ", ")));
}

}  // namespace relevo::cli::pcs
