// Collects the errors and warnings of a manifest, so that one run reports all of them with their lines.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::manifest {

/// Lines count from 1. Line 0 means that a problem belongs to no line of the file.
class Problems {
 public:
  static constexpr std::size_t max_errors = 100;

  explicit Problems(std::string file_name = {}) : file_name_(std::move(file_name)) {}

  void error(std::size_t line, const UserMessage& message);
  void warning(std::size_t line, const UserMessage& message);
  /// Adds the errors and warnings of a check from resmgr/edit.
  void add(std::size_t line, const edit::EditResult& result);
  /// Like edit::suggestion_suffix(), but skips the search if the word is long or if the error will not be shown.
  [[nodiscard]] UserMessage suggestion(std::string_view word, const std::vector<std::string>& known) const;

  [[nodiscard]] std::size_t error_count() const { return error_count_; }
  [[nodiscard]] const std::vector<UserMessage>& warnings() const { return warnings_; }
  /// Returns the errors as one failure, sorted by line.
  [[nodiscard]] tl::unexpected<Error> failure() const;

 private:
  [[nodiscard]] UserMessage at_line(std::size_t line, const UserMessage& message) const;

  std::string file_name_;
  std::multimap<std::size_t, UserMessage> errors_;
  std::size_t error_count_ = 0;
  std::vector<UserMessage> warnings_;
};

}  // namespace relevo::manifest
