// The data that all relevo-hostd daemons share: hosts and their keys, user roles, the session key and the web
// certificate. Each host keeps a full copy, and the copies converge regardless of the order in which they are merged.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "common/base/result.hpp"

namespace relevo::cli::hostd {

/// The shared data: a replicated map from names, such as `host/NAME` and `role/USER`, to JSON values.
///
/// Each entry has a counter that increases with every write, and a merge keeps the entry with the higher counter.
/// Concurrent writes to different entries are all kept. Of two concurrent writes to one entry, only one is kept.
class SharedStore {
 public:
  struct Entry {
    std::uint64_t count = 0;
    std::string writer;    ///< the host that wrote the entry; breaks ties between equal counts
    nlohmann::json value;  ///< null marks a removed entry, so that a merge does not restore it
    bool operator==(const Entry&) const = default;
  };

  /// Parses the output of text(). Errors: invalid.
  static Result<SharedStore> parse(std::string_view text);
  /// Serializes all entries as JSON, for the disk and for other hosts. The text contains secrets.
  [[nodiscard]] std::string text() const;

  /// Returns the value of an entry, or null if it does not exist or was removed.
  [[nodiscard]] const nlohmann::json& get(const std::string& name) const;
  /// Returns whether the entry exists or was removed. Callers use this to avoid adding a removed host again.
  [[nodiscard]] bool contains_or_removed(const std::string& name) const { return entries_.contains(name); }
  /// Returns the names that start with `prefix`, without the prefix. Removed entries are omitted.
  [[nodiscard]] std::vector<std::string> names(std::string_view prefix) const;
  /// Sets an entry and increments its counter. A null value removes the entry.
  void put(const std::string& name, nlohmann::json value, const std::string& writer);
  /// Sets a provisional entry, with the counter 0. A host uses this for values that it generates before it knows any
  /// other host. In a merge, the entry loses against every entry that is not provisional.
  void put_provisional(const std::string& name, nlohmann::json value, const std::string& writer);
  /// Makes the provisional entries of `writer` permanent. Call it after a merge, so that the entries that survived win
  /// against those of hosts that join later. Returns whether anything changed.
  bool confirm_provisional(const std::string& writer);
  /// Copies the entries that are newer in `other`. Returns whether anything changed.
  bool merge(const SharedStore& other);

  bool operator==(const SharedStore&) const = default;

 private:
  std::map<std::string, Entry> entries_;
};

/// Returns one name for each host, even if the host was authenticated under several names. Prefers a name that is in
/// `nodes`, the node names of the cluster, and then the longest name.
[[nodiscard]] std::set<std::string> unique_host_names(const SharedStore& store, const std::set<std::string>& nodes);

}  // namespace relevo::cli::hostd
