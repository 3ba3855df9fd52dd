// The certificates of a node and its differences from the active nodes, in the form that the node publishes.
//
// The value names files, but has no digest of their contents. It therefore helps no reader to guess a secret in a file.
// It has no time of the comparison either, so it changes only when a result changes.
#pragma once

#include <compare>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

namespace relevo::takeover {

/// A certificate that the configuration of a resource names.
struct Certificate {
  std::string resource{}, path{};
  std::string fingerprint{};                   ///< SHA-256, in hexadecimal
  std::int64_t not_before = 0, not_after = 0;  ///< in seconds since 1970
  auto operator<=>(const Certificate&) const = default;
};

/// How a node differs from the reference node. Other nodes read these numbers, so they must not change.
enum class DifferenceKind : std::uint8_t {
  route_missing = 0,        ///< the subject is the destination, as `ADDRESS/PREFIX`
  probe_port_closed = 1,    ///< the subject is the port; there is no reference node
  not_compared = 2,         ///< the reference node has not answered; there is no subject
  owner_differs = 3,        ///< the subject is the account
  certificate_missing = 4,  ///< this and the following kinds have a path as their subject
  certificate_differs = 5,
  file_differs = 6,
  file_missing = 7,
  file_extra = 8,
};

/// One result of a comparison.
struct Difference {
  DifferenceKind kind = DifferenceKind::not_compared;
  std::string resource{};   ///< empty if the difference concerns the whole node
  std::string reference{};  ///< the node that ran the resource during the comparison
  std::string subject{};
  std::string own_ids{}, reference_ids{};  ///< of an account, as `UID:GID`

  /// Returns whether the subject is a path, which relevo-local-files can cover.
  [[nodiscard]] bool has_path() const { return kind >= DifferenceKind::certificate_missing; }
  auto operator<=>(const Difference&) const = default;
};

/// What one node publishes.
struct Comparison {
  std::set<Certificate> certificates{};
  std::set<Difference> differences{};
  bool operator==(const Comparison&) const = default;
};

/// Returns one word for each entry that fits into `max_size` bytes. Files are omitted first, and routes last.
[[nodiscard]] std::string encode_comparison(const Comparison& comparison, std::size_t max_size);
/// Skips the words that it cannot read.
[[nodiscard]] Comparison decode_comparison(std::string_view text);

}  // namespace relevo::takeover
