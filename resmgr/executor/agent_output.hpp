// Converts an agent's standard error into log messages that are prefixed with the resource and the operation.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/note.hpp"

namespace relevo::executor {

/// Removes the timestamp with which ocf_log and fence agents start a line. The log adds its own.
[[nodiscard]] std::string_view strip_timestamp(std::string_view line);

/// A filter for agent output. It remembers the last output of each recurring operation.
class AgentOutputFilter {
 public:
  /// Returns the log messages for `err`, the complete standard error of one run. Only the first 40 lines are kept.
  /// Returns nothing if a recurring operation repeats its previous output, which would otherwise flood the log.
  /// The line with the encoded exit reason is not agent output, and is skipped.
  [[nodiscard]] Notes filter(const std::string& resource, const std::string& task, bool recurring,
                             std::string_view err);

 private:
  /// The last output, by resource and task. A stop removes the resource.
  std::map<std::string, std::map<std::string, std::vector<UserMessage>>> last_output_;
};

}  // namespace relevo::executor
