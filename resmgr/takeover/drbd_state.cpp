// Collects the volumes and the peers of each resource, and reduces them to one state.
#include "resmgr/takeover/drbd_state.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <vector>

#include "common/base/text.hpp"

namespace relevo::takeover {
namespace {

/// The objects of one resource in the output of drbdsetup.
struct DrbdObjects {
  struct Peer {
    std::string connection = "Connecting", disk{};
    std::uint64_t missing_kib = 0;
  };
  DrbdState state;
  std::map<std::string, Peer> peers{};
  std::uint64_t size_kib = 0;
  bool has_disk = false;  ///< a client of DRBD 9 has none by design
};

/// Returns whether the word can be a part of the attribute.
bool is_drbd_word(std::string_view word) {
  constexpr std::size_t max_length = 255;
  return !word.empty() && word.size() <= max_length &&
         std::ranges::all_of(word, [](char c) { return c > ' ' && c < '\x7f' && c != ':'; });
}

/// A volume that is not current decides about the resource.
void keep_worse_disk(std::string& kept, const std::string& other) {
  if (!other.empty() && (kept.empty() || kept == "UpToDate" || other == "Diskless")) kept = other;
}

void add_drbd_object(DrbdObjects& all, const std::string& kind, std::map<std::string, std::string> fields) {
  // The limit keeps the arithmetic below from overflowing.
  const auto kib = [&](const char* name) { return parse_uint(fields[name]).value_or(0) % (1ULL << 48); };
  if (kind == "resource" && !fields["role"].empty()) all.state.role = fields["role"];
  if (kind == "device") {
    keep_worse_disk(all.state.disk, fields["disk"]);
    all.size_kib += kib("size");
    all.has_disk |= fields["client"] != "yes";
  }
  if (kind == "connection" && !fields["connection"].empty())
    all.peers[fields["conn-name"]].connection = fields["connection"];
  if (kind != "peer-device") return;
  auto& peer = all.peers[fields["conn-name"]];
  // With the policy `pull-ahead`, a connected peer does not get the writes.
  const bool is_behind = fields["replication"] == "Ahead";
  keep_worse_disk(peer.disk, is_behind ? "Outdated" : fields["peer-disk"]);
  peer.missing_kib += kib("out-of-sync");
}

DrbdState reduced_state(const DrbdObjects& all) {
  auto state = all.state;
  const auto rank = [](const auto& one) {
    return std::pair(one.second.connection == "Connected", one.second.disk == "UpToDate");
  };
  const auto best = std::ranges::max_element(all.peers, {}, rank);
  if (best == all.peers.end()) {
    state.connection = "StandAlone";
    return state;
  }
  const auto& peer = best->second;
  // The other states last only for moments, and each change of the attribute makes the cluster plan again.
  if (peer.connection == "Connected" || peer.connection == "StandAlone") state.connection = peer.connection;
  if (!peer.disk.empty()) state.peer_disk = peer.disk;
  constexpr int step = 5;
  if (state.is_connected() && !state.is_replicating() && peer.missing_kib != 0 && peer.missing_kib < all.size_kib)
    state.percent = static_cast<int>((all.size_kib - peer.missing_kib) * (100 / step) / all.size_kib) * step;
  return state;
}

}  // namespace

DrbdStates parse_drbd_events(std::string_view text) {
  std::map<std::string, DrbdObjects> resources;
  for (const auto& line : split(text, '\n')) {
    const auto parts = words(line);
    if (parts.size() < 3 || parts[0] != "exists") continue;
    std::map<std::string, std::string> fields;
    for (const auto& part : parts)
      if (const auto colon = part.find(':'); colon != std::string::npos && is_drbd_word(part.substr(colon + 1)))
        fields[part.substr(0, colon)] = part.substr(colon + 1);
    if (const auto name = fields["name"]; !name.empty()) add_drbd_object(resources[name], parts[1], std::move(fields));
  }
  DrbdStates states;
  for (const auto& [name, objects] : resources)
    if (objects.has_disk) states[name] = reduced_state(objects);
  return states;
}

std::string encode_drbd_states(const DrbdStates& states) {
  std::vector<std::string> all;
  for (const auto& [name, one] : states)
    all.push_back(
        fmt::format("{}:{}:{}:{}:{}:{}", name, one.role, one.disk, one.connection, one.peer_disk, one.percent));
  return join(all, " ");
}

DrbdStates decode_drbd_states(std::string_view text) {
  DrbdStates states;
  for (const auto& word : words(text)) {
    const auto parts = split(word, ':');
    if (parts.size() < 6 || !std::ranges::all_of(parts, is_drbd_word)) continue;
    const auto percent = std::min<std::uint64_t>(parse_uint(parts[5]).value_or(0), 100);
    states[parts[0]] = {parts[1], parts[2], parts[3], parts[4], static_cast<int>(percent)};
  }
  return states;
}

}  // namespace relevo::takeover
