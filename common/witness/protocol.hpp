// The packets between a client and `relevo-witness`. Each packet is one job or one answer.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/config/cluster_config.hpp"
#include "common/witness/credentials.hpp"
#include "common/witness/store.hpp"

namespace relevo::witness {

inline constexpr std::size_t longest_packet = 400U << 10;

/// A store, and how to reach it.
struct Store {
  config::WitnessConfig config{};
  std::optional<StoreFiles> files{};  ///< used instead of the installed files
  bool is_candidate = false;          ///< setup tests the store, and must learn of a wrong clock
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
