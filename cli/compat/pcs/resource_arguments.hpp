// Parses arguments that several pcs commands share: keyword sections, operations and clone options.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/edit/clones.hpp"
#include "resmgr/edit/operations.hpp"

namespace relevo::cli::pcs {

/// Splits arguments into sections at keywords. `a=1 op monitor interval=5s meta b=2` has the sections "", op and meta.
class Sections {
 public:
  Sections(const std::vector<std::string>& words, const std::vector<std::string>& keywords);

  [[nodiscard]] bool has(const std::string& keyword) const;
  /// Returns the arguments of all sections with this keyword. The keyword "" selects those before the first keyword.
  [[nodiscard]] std::vector<std::string> words(const std::string& keyword) const;
  /// Returns each section with its keyword, in command-line order.
  [[nodiscard]] const std::vector<std::pair<std::string, std::vector<std::string>>>& all() const { return sections_; }

 private:
  std::vector<std::pair<std::string, std::vector<std::string>>> sections_;
};

/// Parses the `op` sections. A section can hold several operations: `monitor interval=5s start timeout=9s`.
/// An operation without options gets a warning in an update, and is an error otherwise.
Result<edit::OperationSpecs> read_operations(const Sections& sections, bool is_update = false);
/// Parses `[ID] [meta] [NAME=VALUE]...`. A keyword is never an ID. With `promotable`, adds promotable=true.
Result<edit::CloneSpec> read_clone(std::vector<std::string> words, bool promotable);

}  // namespace relevo::cli::pcs
