// The entries of the event history: configuration changes with their undo patches, and cluster events.
// The resource manager of each node writes them, one per line. `relevo history` and `relevo undo` read them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/message/message.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::events {

/// The name of the history file in the state directory.
inline constexpr std::string_view file_name = "history";

/// One configuration change or one event. A change has a `version`, and an event has none.
struct Entry {
  WallTime at;
  std::vector<UserMessage> description;  ///< one sentence per item, from the catalogue areas `change` and `event`
  /// The sentences that another release stored with a different wording, by their item of `description`.
  std::map<UserMessage, std::string> other_wording;
  /// Identifies an event. It is the same on all nodes that saw the event. The first release writes none.
  std::string event_id;
  /// For a change, the node on which it was made. For an event, the reporting node if the event is only that node's
  /// view, and otherwise empty.
  std::string origin;
  // ---- Events only. The first release writes none of these fields.
  std::optional<std::int64_t> ms;  ///< the milliseconds after `at`, from 0 to 999
  std::int64_t duration_ms = 0;    ///< the duration of the operation that the event reports
  std::string placement_reason;    ///< for a start, why that node was chosen; an ID from model::placement_reasons
  // ---- Configuration changes only
  std::string version;  ///< the resulting configuration version; empty for an event
  std::string user, client;
  std::string fingerprint_before, fingerprint_after;  ///< the fingerprint() before and after the change
  // Earlier releases do not write the next five fields.
  std::string from_version;                 ///< the version that the change was applied to
  std::string digest_before, digest_after;  ///< see configuration_digest()
  std::string continues, reverts;           ///< see cib::ClientName
  /// The patches that revert the change, in the order in which they are applied. An item can also be the whole previous
  /// <configuration>. The list is empty if the entry combines several changes that were made while this node was
  /// absent.
  std::vector<std::string> undo;
};

/// Returns an event with this time and description.
[[nodiscard]] inline Entry event_entry(WallTime at, std::vector<UserMessage> description) {
  Entry entry;
  entry.at = at;
  entry.description = std::move(description);
  return entry;
}
/// Returns whether the event is only one node's view, such as `quorum lost` or a node loss seen without quorum.
[[nodiscard]] inline bool is_node_local_event(const Entry& entry) {
  return entry.version.empty() && !entry.origin.empty();
}
/// Makes the entry for the step from one configuration to the next. `is_single_change`: the caller knows that exactly
/// one change lies between them, even if the epoch has advanced by more than one.
[[nodiscard]] Entry change_entry(const cib::Document& before, const cib::Document& after,
                                 bool is_single_change = false);
/// Describes the differences, for example `created VIP (ocf:heartbeat:IPaddr2)` or `VIP: target-role is Stopped`.
/// Values whose names suggest a secret are omitted.
[[nodiscard]] std::vector<UserMessage> describe(const cib::Document& before, const cib::Document& after);
/// Returns the named objects that only `before` has, each as `change.object`: `VIP (ocf:heartbeat:IPaddr2)`.
[[nodiscard]] std::vector<UserMessage> deleted_objects(const cib::Document& before, const cib::Document& after);
/// Returns the entry with its secrets hidden, for display. Its undo patches can no longer be applied.
[[nodiscard]] Entry without_secrets(Entry entry, const model::IsSecret& is_private = {});
/// Hides the secrets in one item of the description of a change. `is_private` receives the object and the name of the
/// setting with their fixed wording (legacy_text.hpp). The object of a cluster property is `cluster`.
[[nodiscard]] UserMessage without_secrets(const UserMessage& change, const model::IsSecret& is_private = {});

/// A hash of the names and values in a configuration. It ignores ids and order, so different configurations can share
/// it. Nodes of all releases match their history entries by it, so it must not change.
[[nodiscard]] std::string fingerprint(const cib::Document& document);
/// A hash of the whole configuration. It ignores only the order of attributes and of sections.
[[nodiscard]] std::string configuration_digest(const cib::Document& document);

/// The member of a line that holds the encoded messages. Of two lines that differ only in this member, the one that has
/// it must sort first, so that all releases keep it in a merge. Its name therefore sorts before `from` and `mark`.
inline constexpr const char* codes_member = "codes";

/// Returns the sentence that the history file holds for an item of the entry's description.
[[nodiscard]] std::string stored_text(const Entry& entry, const UserMessage& item);
/// Returns the entry as one line of JSON, without the newline.
[[nodiscard]] std::string encode(const Entry& entry);
/// Parses lines of the history. Skips unreadable lines, such as those truncated by a crash or from a later release.
[[nodiscard]] std::vector<Entry> decode(std::string_view text);
/// Returns the changes that have not been undone, oldest first.
///
/// The steps of one command count as one change. Undos and the changes that the cluster made by itself are omitted.
/// `configuration` is the current fingerprint. If it is empty, the newest change is assumed to have produced the
/// current configuration.
[[nodiscard]] std::vector<Entry> changes_in_effect(const std::vector<Entry>& entries,
                                                   std::string_view configuration = {});

}  // namespace relevo::events
