// The packets between a client and `relevo-witness`. Each packet is one job or one answer.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/config/cluster_config.hpp"
#include "common/witness/store.hpp"

namespace relevo::witness {

inline constexpr std::size_t longest_packet = 400U << 10;

/// A store, and how to reach it.
struct Store {
  config::WitnessConfig config{};
  /// Texts that replace the installed files, so that setup can test them first. An empty `ca` means none.
  std::optional<std::string> credentials{}, ca{};
  bool new_connection = false;
};

/// A request for a store.
struct Job {
  Store store{};
  Request request{};
};

[[nodiscard]] Bytes encode(const Job& job);
[[nodiscard]] Bytes encode(const Answer& answer);
/// These accept any bytes, and ignore the fields that a later release appends. A job must have a valid object name.
[[nodiscard]] std::optional<Job> decode_job(BytesView bytes);
[[nodiscard]] std::optional<Answer> decode_answer(BytesView bytes);

}  // namespace relevo::witness
