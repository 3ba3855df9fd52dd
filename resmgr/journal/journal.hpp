// What has happened to the cluster, one line each: what people changed, with the way back, and what came of it. Pure:
// the file is written by the resource manager of each node, and read by `relevo history` and `relevo undo`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::journal {

/// The file below the state folder.
inline constexpr std::string_view file_name = "history";

struct Entry {
  WallTime at;
  std::vector<std::string> what;  ///< sentences
  /// Of an event: the same on all hosts that saw it. The first release knows none.
  std::string mark;
  /// The host where a change was made. Of an event: the one that tells it, where the others saw nothing or something
  /// else.
  std::string origin;
  // ---- only for events; the first release wrote none of these
  std::optional<std::int64_t> ms;  ///< after `at`: 0..999
  std::int64_t took_ms = 0;        ///< how long the operation had run that it tells of
  std::string choice;              ///< of a start: why on that node, one of model::choices
  // ---- only for changes of the configuration
  std::string version;  ///< of the configuration that it made; empty: an event
  std::string user, client;
  std::string from, to;  ///< fingerprints of the configurations before and after it
  /// The patches that take it back, in this order. Empty where several changes came at once, while this node was away.
  std::vector<std::string> undo;
};

[[nodiscard]] inline Entry event_entry(WallTime at, std::vector<std::string> what) {
  Entry entry;
  entry.at = at;
  entry.what = std::move(what);
  return entry;
}
/// `quorum lost`, or which nodes a host took for lost while it was cut off.
[[nodiscard]] inline bool is_one_view(const Entry& entry) { return entry.version.empty() && !entry.origin.empty(); }
/// What lies between two configurations.
[[nodiscard]] Entry change_entry(const cib::Document& before, const cib::Document& after);
/// In words: `created VIP (ocf:heartbeat:IPaddr2)`, `VIP: target-role is Stopped`.
[[nodiscard]] std::vector<std::string> describe(const cib::Document& before, const cib::Document& after);

/// The same for two configurations that say the same, in whatever order.
[[nodiscard]] std::string fingerprint(const cib::Document& document);

/// One line, without its end.
[[nodiscard]] std::string encode(const Entry& entry);
/// Lines that nobody understands (torn by a crash, of a later release) are left out.
[[nodiscard]] std::vector<Entry> decode(std::string_view text);
/// The changes that stand, oldest first. One that led back to where the one before it began ended that, and is none
/// itself: an undo, or the constraint that moved a resource and went again. What the cluster wrote by itself is none.
/// A resource that was stopped to be deleted counts as one change. `configuration`: the fingerprint of today's; without
/// it the newest change is taken to have led there.
[[nodiscard]] std::vector<Entry> standing_changes(const std::vector<Entry>& entries,
                                                  std::string_view configuration = {});
/// A change is acknowledged before it stands in the journal.
[[nodiscard]] bool tells_of(const std::vector<Entry>& entries, std::string_view configuration);

}  // namespace relevo::journal
