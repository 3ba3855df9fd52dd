// The YAML file of `relevo run`, which docs/guide/run.md describes.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/health/check.hpp"

namespace relevo::cli::run_file {

inline constexpr std::size_t max_file_size = 256U << 10, max_nodes = 32, max_addresses = 256, max_checks = 20;

/// Virtual IPs that move together. One of them has the preferences and the checks, and the others follow it.
struct AddressGroup {
  std::vector<std::string> addresses{};  ///< each is `IP` or `IP/PREFIX`
  std::string nic{};
  std::vector<std::string> preferred_nodes{}, checks{};
  bool stays = false, runs_without_quorum = false;
  bool operator==(const AddressGroup&) const = default;
};

/// The content of a valid file.
struct File {
  std::string name = "relevo", profile = "default", metrics = "127.0.0.1";
  std::uint16_t port = 5405;
  std::string key_file{};                                   ///< it may differ between the hosts
  std::map<std::string, std::vector<std::string>> nodes{};  ///< the address on each link, by node name
  std::vector<AddressGroup> groups{};                       ///< sorted by their first address
  bool operator==(const File&) const = default;
};

/// Parses a file. Errors: invalid, with every mistake and its line.
Result<File> parse(std::string_view text, const std::string& path);
/// Returns the parsed checks of an entry.
[[nodiscard]] std::vector<health::Check> checks_of(const AddressGroup& group);
/// Returns the settings that cannot work on any host. parse() accepts them, because a node may run with such a file.
[[nodiscard]] std::vector<UserMessage> unusable_settings(const File& file);
/// Returns the longest time that a node can need for the first result of a health check, or 0 without checks.
[[nodiscard]] std::chrono::milliseconds longest_check_timeout(const File& file);
/// Returns the text that parse() reads as this file. It omits the defaults.
[[nodiscard]] std::string format(const File& file);
/// Returns the text on which the nodes must agree. Comments, the order of entries and `key-file` do not affect it.
[[nodiscard]] std::string shared_text(File file);
/// Returns the ID of a node. It depends only on the name, so a new host needs no history to derive the same IDs.
[[nodiscard]] NodeId node_id(const std::string& name);

}  // namespace relevo::cli::run_file
