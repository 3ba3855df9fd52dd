// Diagnostics (findings) about the imported files. Each has a severity, a source location and a message.
#pragma once

#include <compare>
#include <cstddef>
#include <string>
#include <vector>

#include "common/message/message.hpp"

namespace relevo::cli::keepalived {

/// A source location.
struct SourceLocation {
  std::string file;
  std::size_t line = 0;  ///< starts at 1; 0 refers to the whole file
  auto operator<=>(const SourceLocation&) const = default;
};
/// Formats a location as `FILE:LINE`, or as `FILE` if it has no line.
[[nodiscard]] std::string to_string(const SourceLocation& location);

/// Makes text from a file safe to print on a terminal. Tabs become spaces, and other control characters become `?`.
[[nodiscard]] std::string escape_control_characters(std::string text);

/// One diagnostic.
struct Finding {
  enum class Kind {
    error,    ///< the files cannot be imported until this is corrected
    warning,  ///< a setting never worked in keepalived, or will not work in Relevo
    note,     ///< a setting works, but differently from keepalived
  };
  Kind kind = Kind::note;
  SourceLocation at;
  UserMessage message;
  bool operator==(const Finding&) const = default;
};

/// Returns `error`, `warning` or `note`.
[[nodiscard]] const char* severity_name(Finding::Kind kind);
/// Formats a finding as `FILE:LINE: warning: TEXT`, which is safe to print on a terminal.
[[nodiscard]] std::string to_string(const Finding& finding);

/// A list of findings with a size limit, so that a large invalid file does not flood the output.
/// Once the list holds `max_findings` findings, it accepts only the first error.
class Findings {
 public:
  void add(Finding::Kind kind, const SourceLocation& at, UserMessage message);
  void add(const Findings& others);
  /// Returns the findings sorted by location, without duplicates.
  [[nodiscard]] std::vector<Finding> list() const;
  [[nodiscard]] bool has_errors() const { return has_errors_; }

 private:
  static constexpr std::size_t max_findings = 500;
  std::vector<Finding> all_;
  bool has_errors_ = false;
};

}  // namespace relevo::cli::keepalived
