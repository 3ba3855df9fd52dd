// One record of the witness's log, and the requests that create, read and delete it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/witness/store.hpp"

namespace relevo::witness {

/// A place in a log. Each place is filled at most once, which decides every race.
struct Position {
  std::uint64_t log = 0;
  std::uint64_t number = 0;
  [[nodiscard]] Position next() const { return {log, number + 1}; }
  bool operator==(const Position&) const = default;
};

/// An immutable object in the store.
struct Record {
  enum class Kind : std::uint8_t {
    open,    ///< both nodes had every change, and either may claim after it
    claim,   ///< `author` may have continued alone
    forced,  ///< `author` was unblocked; see unblocks.hpp
  };
  Position at{};
  Kind kind = Kind::open;
  NodeId author{};  ///< 0 in an open record
  std::uint64_t nonce = 0;

  [[nodiscard]] bool is_open() const { return kind == Kind::open; }
  [[nodiscard]] bool is_claim_against(NodeId self) const { return !is_open() && author != self; }
  bool operator==(const Record&) const = default;
};

[[nodiscard]] Request create_request(const Record& record);
[[nodiscard]] Request read_request(Position position);
[[nodiscard]] Request remove_request(Position position);
/// Returns the record that a read of `position` has found, or nothing if it is missing or unreadable.
[[nodiscard]] std::optional<Record> record_in(const Answer& answer, Position position);

/// The binary form, for the ring and for a node's disk.
void write(Writer& out, const std::optional<Record>& record);
/// Accepts any bytes.
[[nodiscard]] std::optional<Record> read_record(Reader& in);

}  // namespace relevo::witness
