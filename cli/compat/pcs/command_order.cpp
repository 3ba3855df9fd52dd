// Separates options from other words without interpreting them.
#include "cli/compat/pcs/command_order.hpp"

#include <algorithm>

#include "cli/compat/pcs/arguments.hpp"
#include "cli/support/options.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::pcs {
namespace {

const args::Option* find_pcs_option(const std::string& argument) {
  for (const auto& option : option_table())
    if (option.names.front() == argument.substr(0, argument.find('='))) return &option;
  return nullptr;
}

}  // namespace

std::vector<std::string> with_command_first(const std::vector<std::string>& args) {
  std::vector<std::string> operands, options;
  auto next = args.begin();
  bool options_ended = false;
  for (; next != args.end(); ++next) {
    if (!next->starts_with('-')) {
      operands.push_back(*next);
    } else if (options_ended) {
      options.emplace_back("--");
      break;
    } else if (*next == "--") {
      options_ended = true;
    } else {
      const auto* option = find_pcs_option(*next);
      if (option == nullptr) break;
      options.push_back(*next);
      if (option->value == args::Value::required && *next == option->names.front() && next + 1 != args.end())
        options.push_back(*++next);
    }
  }
  operands.insert(operands.end(), options.begin(), options.end());
  operands.insert(operands.end(), next, args.end());
  return operands;
}

std::vector<std::string> without_ignored_options(const std::vector<std::string>& args) {
  std::vector<std::string> kept;
  for (auto next = args.begin(); next != args.end(); ++next) {
    const bool has_separate_value = *next == "--request-timeout" && next + 1 != args.end() && parse_uint(next[1]);
    if (has_separate_value || *next == "--debug" || next->starts_with("--request-timeout="))
      warn_no_effect(next->substr(0, next->find('=')));
    else
      kept.push_back(*next);
    if (has_separate_value) ++next;
  }
  return kept;
}

}  // namespace relevo::cli::pcs
