// The words of a pcs-like command: options anywhere, then what is left in order.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cli/cib_admin/edit_options.hpp"
#include "cli/session/session.hpp"
#include "common/args/table.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

using session::need_live;
using session::Session;

/// A command line after its options were taken out: -f and --root, --plan and --wait are those of its bases.
struct Arguments : cib_admin::EditOptions {
  std::vector<std::string> words;
  bool full = false, all = false, expired = false, disabled = false;
  bool no_default_ops = false, hide_inactive = false;
  std::string group;                           ///< --group NAME
  std::string node;                            ///< --node NAME, node=NAME
  std::set<std::string> flags;                 ///< the others, as `--promoted`
  std::map<std::string, std::string> options;  ///< the others that have a value
  std::set<std::string> given;                 ///< the names of all options on the command line

  [[nodiscard]] bool empty() const { return words.empty(); }
  [[nodiscard]] bool has(const std::string& flag) const { return flags.contains(flag); }
  /// Empty when it was not given.
  [[nodiscard]] std::string option(const std::string& name) const;
  /// Takes the first word; empty when there is none.
  std::string take();
};

/// Returns the options of all pcs commands. Only those that completion offers for every command are not hidden.
[[nodiscard]] const args::Table& option_table();

/// Errors: invalid, an option that nothing knows, with the near one.
Result<Arguments> parse_arguments(const std::vector<std::string>& args);

/// `name=value` words as pairs in their order. Errors: a word without '=', an empty name, a name with two values.
Result<std::vector<std::pair<std::string, std::string>>> parse_pairs(const std::vector<std::string>& words);

}  // namespace relevo::cli::pcs
