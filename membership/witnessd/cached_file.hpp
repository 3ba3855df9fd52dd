// A small file that is read for each use, unless the disk has stalled.
#pragma once

#include <future>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "common/base/result.hpp"

namespace relevo::witness {

/// Any thread may use it.
class CachedFile {
 public:
  explicit CachedFile(std::string path) : path_(std::move(path)) {}

  /// Returns the content. If the disk does not answer at once, it returns the previous result.
  [[nodiscard]] Result<std::string> read();

 private:
  std::string path_;
  std::mutex mutex_;
  std::future<Result<std::string>> reading_;
  std::optional<Result<std::string>> last_;
};

}  // namespace relevo::witness
