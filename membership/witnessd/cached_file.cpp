// A read that stalls continues on its own thread, and a later call takes its result.
#include "membership/witnessd/cached_file.hpp"

#include "common/io/file.hpp"
#include "common/witness/protocol.hpp"

namespace relevo::witness {

Result<std::string> CachedFile::read() {
  const std::lock_guard lock(mutex_);
  if (reading_.valid()) {
    if (reading_.wait_for(0s) != std::future_status::ready) return *last_;
    last_ = reading_.get();
  }
  reading_ = std::async(std::launch::async, [this] { return io::read_file(path_, longest_packet); });
  if (!last_ || reading_.wait_for(50ms) == std::future_status::ready) last_ = reading_.get();
  return *last_;
}

}  // namespace relevo::witness
