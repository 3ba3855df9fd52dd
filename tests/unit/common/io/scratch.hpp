// What the tests of common/io share: a folder of their own that goes away, and running a loop until something holds.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <string>

#include "common/io/loop.hpp"

/// A temporary folder, removed at the end.
class Scratch {
 public:
  Scratch() {
    std::string name = (std::filesystem::temp_directory_path() / "relevo-io-XXXXXX").string();
    path_ = mkdtemp(name.data());
  }
  ~Scratch() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  Scratch(const Scratch&) = delete;
  Scratch& operator=(const Scratch&) = delete;
  [[nodiscard]] std::string operator/(const std::string& name) const { return path_ + "/" + name; }
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

/// Runs the loop until `done()` holds; false when it does not within `limit`.
/// A short limit also counts turns of the loop, because a busy machine may not run the process at all in that time.
inline bool run_until(relevo::io::Loop& loop, const std::function<bool()>& done,
                      relevo::Duration limit = std::chrono::seconds(5)) {
  const auto deadline = loop.now() + limit;
  auto turns_left = std::min<std::int64_t>(limit / std::chrono::milliseconds(1), 20);
  relevo::io::Timer timer(loop);
  std::function<void()> look = [&] {
    if (done() || (--turns_left < 0 && loop.now() >= deadline)) return loop.stop();
    timer.after(std::chrono::milliseconds(1), look);
  };
  look();
  loop.run();
  return done();
}
