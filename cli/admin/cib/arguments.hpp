// The options of the pcs and crm commands, and the arguments of one command after parsing.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/admin/cib/edit_options.hpp"
#include "common/args/table.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::cib_admin {

/// A parsed command line. The base class holds -f, --root, --plan, --wait, --force and --json.
struct Arguments : EditOptions {
  std::vector<std::string> command;  ///< for pcs, the words that selected the command
  std::vector<std::string> words;    ///< the operands that remain
  bool full = false, all = false, expired = false, disabled = false;
  bool no_default_ops = false, hide_inactive = false;
  bool is_called_as_pcs = false;
  std::string group;                           ///< --group NAME
  std::string node;                            ///< --node NAME, node=NAME
  std::set<std::string> flags;                 ///< the other options without a value, such as `--promoted`
  std::map<std::string, std::string> options;  ///< the other options with a value
  std::set<std::string> given;                 ///< the names of all stored options
  std::vector<std::string> ignored;            ///< the names of the options that were given but not stored

  [[nodiscard]] bool empty() const { return words.empty(); }
  [[nodiscard]] bool has(const std::string& flag) const { return flags.contains(flag); }
  /// Returns the value of an option, or an empty string if the option was not given.
  [[nodiscard]] std::string option(const std::string& name) const;
  /// Removes the first operand and returns it. Returns an empty string if there is none.
  std::string take();
  /// Returns the last word of `command`, such as `unstandby` for `node standby|unstandby`.
  [[nodiscard]] const std::string& verb() const { return command.back(); }
};

/// Returns the options that crm accepts after a command name.
[[nodiscard]] const args::Table& crm_options();
/// Returns the options of pcs, which include those of crm. Completion offers the visible ones for every command.
[[nodiscard]] const args::Table& pcs_options();

/// Parses options and operands in any order. With `effective`, every other option is only listed in `ignored`.
/// Errors: invalid, for an option that is not in the table, or a missing or invalid value.
Result<Arguments> parse_arguments(const std::vector<std::string>& args, const args::Table& table,
                                  const std::vector<std::string>* effective = nullptr);

}  // namespace relevo::cli::cib_admin
