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
#include "resmgr/model/secret.hpp"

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
  // Earlier releases do not write the next five fields.
  std::string from_version;                 ///< the version that the change was applied to
  std::string digest_before, digest_after;  ///< see configuration_digest()
  std::string continues, reverts;           ///< see cib::ClientName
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
/// Makes the entry for the step from one configuration to the next. `is_single_change`: the caller knows that exactly
/// one change lies between them, even if the epoch has advanced by more than one.
[[nodiscard]] Entry change_entry(const cib::Document& before, const cib::Document& after,
                                 bool is_single_change = false);
/// In words: `created VIP (ocf:heartbeat:IPaddr2)`, `VIP: target-role is Stopped`. Values whose names suggest a
/// secret are left out.
[[nodiscard]] std::vector<std::string> describe(const cib::Document& before, const cib::Document& after);
/// Returns the named objects that only `before` has: `VIP (ocf:heartbeat:IPaddr2)`.
[[nodiscard]] std::vector<std::string> deleted_objects(const cib::Document& before, const cib::Document& after);
/// Returns the entry as it may be shown. Its undo patches can no longer be applied.
[[nodiscard]] Entry without_secrets(Entry entry, const model::IsSecret& is_private = {});

/// A hash of the names and values in a configuration. It ignores ids and order, so different configurations can share
/// it. Nodes of all releases match their history entries by it, so it must not change.
[[nodiscard]] std::string fingerprint(const cib::Document& document);
/// A hash of the whole configuration. It ignores only the order of attributes and of sections.
[[nodiscard]] std::string configuration_digest(const cib::Document& document);

/// One line, without its end.
[[nodiscard]] std::string encode(const Entry& entry);
/// Lines that nobody understands (torn by a crash, of a later release) are left out.
[[nodiscard]] std::vector<Entry> decode(std::string_view text);
/// Returns the changes that have not been undone, oldest first. The steps of one command count as one change. Undos
/// and the changes that the cluster made by itself are left out. `configuration`: the current fingerprint; without it,
/// the newest change is taken to have led there.
[[nodiscard]] std::vector<Entry> standing_changes(const std::vector<Entry>& entries,
                                                  std::string_view configuration = {});

}  // namespace relevo::journal
