// Remembers across restarts of the daemon that no other node has been in this node's ring; see quorum::tenure().
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/time.hpp"
#include "common/base/view.hpp"

namespace relevo::membership {

/// A random number in the run directory. It ends when another node joins the ring, with a stop, and with a reboot.
class MeetingFile {
 public:
  /// Reads the number that an earlier process of this boot has left.
  explicit MeetingFile(const std::string& run_directory);

  /// Deletes the number or makes a new one. It must be called before any packet of that ring is sent.
  void on_configuration(const Configuration& configuration);
  /// Announces that the next stop is part of a renewal, which keeps the number.
  void expect_renewal(Instant now);
  /// Returns whether a stop would be part of a renewal.
  [[nodiscard]] bool is_renewing(Instant now) const { return renewal_ends_ && now <= *renewal_ends_; }
  /// Deletes the number, unless a renewal was announced.
  void on_stop(Instant now);
  /// Returns the number, or 0 while another node is in the ring.
  [[nodiscard]] std::uint64_t number() const { return number_; }

 private:
  void remove();

  std::string path_;
  std::uint64_t number_ = 0;
  std::optional<Instant> renewal_ends_;
};

}  // namespace relevo::membership
