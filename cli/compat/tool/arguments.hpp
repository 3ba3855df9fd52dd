// Binds the Pacemaker and Corosync tools to the parser in common/args, with the syntax of getopt_long:
// `-Ql`, `-oNAME`, `-o NAME`, `--scope NAME`, `--scope=NAME`, and unambiguous prefixes of long names.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/args/table.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::tool {

struct Option {
  char letter = 0;        ///< 0 = only a long name
  std::string name;       ///< long name; what Arguments knows it by
  bool has_value = false;
  bool may_lack_value = false;  ///< as GLib reads them: the next word is its value unless that begins with '-'
  std::string alias_of{};       ///< this is another name of that option
  /// Returns the name under which Arguments stores the option.
  [[nodiscard]] const std::string& key() const { return alias_of.empty() ? name : alias_of; }
};

/// Converts the options of a tool to a table for the parser, with the same indexes.
[[nodiscard]] args::Table table_of(const std::vector<Option>& options);

/// What stood on the command line. Of an option given twice the last value counts.
class Arguments {
 public:
  [[nodiscard]] bool has(const std::string& name) const { return values_.contains(name); }
  [[nodiscard]] int count(const std::string& name) const;
  [[nodiscard]] std::string value(const std::string& name, const std::string& fallback = "") const;
  /// Of an option that may be given more than once: all of them, in order.
  [[nodiscard]] std::vector<std::string> values(const std::string& name) const {
    const auto found = values_.find(name);
    return found == values_.end() ? std::vector<std::string>{} : found->second;
  }
  /// Returns which of these options was given last, or an empty string.
  [[nodiscard]] std::string last_of(const std::vector<std::string>& names) const;
  [[nodiscard]] const std::vector<std::string>& words() const { return words_; }

  /// Errors: invalid, naming the option and, for a slip of the pen, the near one.
  static Result<Arguments> parse(const std::vector<std::string>& args, const std::vector<Option>& options);

 private:
  std::map<std::string, std::vector<std::string>> values_;
  std::vector<std::string> order_;
  std::vector<std::string> words_;
};

}  // namespace relevo::cli::tool
