// The message by which the hosts of a file find each other while they are not in one cluster.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace relevo::cli::run_file {

/// What one host tells another one. The receiver knows the sender by its address.
struct Beacon {
  std::string digest;          ///< Version::shared_digest of the sender's file
  std::uint64_t nonce = 0;     ///< changes whenever the sender loads a file
  std::uint64_t echo = 0;      ///< the receiver's nonce, which proves that the beacon is current
  bool needs_answer = false;   ///< the file is not in effect on the sender
  bool hears_all = false;      ///< all other hosts of the file have told the sender that they have it
  bool is_restarting = false;  ///< the sender is about to stop its daemons, and to discard their state
  bool is_starting = false;    ///< the daemons of the sender are not running yet
  bool operator==(const Beacon&) const = default;
};

[[nodiscard]] std::string encode(const Beacon& beacon);
/// Ignores further words, which a later release may add.
[[nodiscard]] std::optional<Beacon> decode_beacon(std::string_view text);

}  // namespace relevo::cli::run_file
