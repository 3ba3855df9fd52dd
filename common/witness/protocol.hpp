// The packets between a client and `relevo-witness`. Each packet is one job or its result.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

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

/// The limit on the addresses that are kept for one host.
inline constexpr std::size_t most_addresses = 32;

/// What `relevo-witness` has learned about a store. The client keeps it, because the process can be replaced.
struct Learned {
  std::map<std::string, std::vector<std::string>> addresses{};  ///< of the store and its proxy, by name; sorted
  bool names_missing_objects = false;  ///< the store's 404 has an error code, so a 404 without one is not the store's
  bool operator==(const Learned&) const = default;
};

/// What has been learned about one witness, as the membership daemon stores it.
struct KnownStore {
  std::string location{}, id{};  ///< of config::WitnessConfig
  Learned learned{};
  bool operator==(const KnownStore&) const = default;
};

/// A request for a store.
struct Job {
  Store store{};
  Request request{};
  Learned learned{};
};

/// The end of a job.
struct JobResult {
  Answer answer{};
  Learned learned{};
};

[[nodiscard]] Bytes encode(const Job& job);
[[nodiscard]] Bytes encode(const JobResult& result);
[[nodiscard]] Bytes encode(const KnownStore& store);
/// These accept any bytes, and ignore the fields that a later release appends. A job must have a valid object name.
[[nodiscard]] std::optional<Job> decode_job(BytesView bytes);
[[nodiscard]] std::optional<JobResult> decode_result(BytesView bytes);
[[nodiscard]] std::optional<KnownStore> decode_known_store(BytesView bytes);

}  // namespace relevo::witness
