// The formats of the files that watchdog fencing keeps. A decoder returns nothing for a damaged file.
#pragma once

#include <optional>
#include <string>
#include <vector>
#include "membership/watchdog/types.hpp"

namespace relevo::watchdog {

/// Describes the armed watchdog to the next process of the same boot.
struct ArmedRecord {
  std::string boot_id;
  Armed armed;
};

/// States that a boot is expected to end in a self-reset.
struct ResetRecord {
  std::string boot_id;
  SelfReset reset;
  std::string next_boot_id{};  ///< the boot that found the record first
};

[[nodiscard]] Bytes encode(const Promises& promises);
[[nodiscard]] Bytes encode(const ArmedRecord& record);
[[nodiscard]] Bytes encode(const LastFeed& feed);
[[nodiscard]] Bytes encode(const std::vector<ResetRecord>& records);
[[nodiscard]] std::optional<Promises> decode_promises(BytesView bytes);
[[nodiscard]] std::optional<ArmedRecord> decode_armed_record(BytesView bytes);
[[nodiscard]] std::optional<LastFeed> decode_last_feed(BytesView bytes);
[[nodiscard]] std::optional<std::vector<ResetRecord>> decode_reset_records(BytesView bytes);

}  // namespace relevo::watchdog
