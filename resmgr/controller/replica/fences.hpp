// The pending fences and the fence history. They are part of the replicated state, so another node can take over a
// fence when the node that carries it out fails. fencing.hpp carries out the pending fences.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/model/fence.hpp"

namespace relevo::controller {

/// One run of a node's resource manager.
struct Incarnation {
  std::string boot;            ///< identifies the boot of its host; empty if unknown
  std::uint64_t instance = 0;  ///< the random number of the process; 0 if unknown
  bool operator==(const Incarnation&) const = default;
};

/// One fence: its public record, and the progress that all members must agree on.
struct FenceEntry {
  std::uint64_t number = 0;  ///< unique; a later entry has a greater number
  model::Fence record;
  std::chrono::milliseconds timeout{0}, delay{0};  ///< as in model::FenceOrder
  /// The target has rejoined since the fence was requested, or since the dispatch if there was one. A success then
  /// does not by itself prove that the target runs nothing. No node starts a new job for the entry.
  bool returned = false;
  /// The fence has succeeded while the target was a member, and the target's departure has not been delivered yet.
  bool departure_pending = false;
  /// The DC's plan requested the fence, not an administrator. It is canceled if the target rejoins before the dispatch.
  bool planned = false;
  /// An `off` or `reboot` call has been ordered. From then on the fence may take effect at any moment.
  bool dispatched = false;
  /// The target's incarnation at the time of the dispatch. After a success, that incarnation may not rejoin.
  Incarnation fenced_incarnation{};
  /// After the dispatch, a live migration to the target was running on a source that could not abort it.
  bool overlaps_migration = false;

  /// Returns whether the entry is pending and takes the target down, as opposed to an unfencing.
  [[nodiscard]] bool is_pending_fence() const {
    return record.state == model::FenceState::pending && record.action != "on";
  }
  /// Returns whether the entry is a pending unfencing.
  [[nodiscard]] bool is_pending_unfencing() const {
    return record.state == model::FenceState::pending && record.action == "on";
  }
  bool operator==(const FenceEntry&) const = default;
};

/// Returns the transition key for the agent calls that the process `instance` makes for the entry `number`.
[[nodiscard]] std::string fence_key(std::uint64_t number, std::uint64_t instance);
/// Returns the entry number in a key from fence_key(). Returns nothing for other keys, such as that of a power check.
[[nodiscard]] std::optional<std::uint64_t> fence_number(std::string_view key);

/// The list of fence entries. It keeps the last 500, and never drops a pending entry to make room.
class Fences {
 public:
  Fences() = default;
  explicit Fences(std::vector<FenceEntry> entries, std::uint64_t last_cancelled = 0)
      : entries_(std::move(entries)), last_cancelled_(last_cancelled) {}

  /// Appends the entry and assigns its number. `ring` is the sequence number of the Totem ring, which only increases.
  FenceEntry& add(FenceEntry entry, std::uint64_t ring);
  /// Returns the entry with this number, or null.
  [[nodiscard]] FenceEntry* find(std::uint64_t number);
  [[nodiscard]] const FenceEntry* find(std::uint64_t number) const;
  /// Returns the pending entry for the target, or null. There is at most one for each node.
  [[nodiscard]] FenceEntry* pending(const std::string& target);
  [[nodiscard]] bool is_pending(const std::string& target) const;
  [[nodiscard]] bool has_pending() const;
  /// Returns the latest entry for the target in any state, or null.
  [[nodiscard]] const FenceEntry* newest(const std::string& target) const;
  /// Removes an entry without a trace in the history.
  void cancel(std::uint64_t number);
  /// Returns the greatest canceled number. It is never reused, because messages that refer to it may still be in
  /// flight.
  [[nodiscard]] std::uint64_t last_cancelled() const { return last_cancelled_; }
  /// Returns whether this incarnation of the target has been fenced, and therefore must not join.
  ///
  /// A node keeps running after storage fencing. A new process in the same boot is also refused while it has
  /// resources, because the cluster has already started them elsewhere.
  [[nodiscard]] bool has_fenced(const std::string& target, const Incarnation& incarnation, bool has_resources) const;
  /// Records that the target has been admitted as a member.
  void on_joined(const std::string& target);
  /// Clears the target's `departure_pending` flags when it departs. Returns true if one was set: a fence caused the
  /// departure.
  bool take_departure_pending(const std::string& target);
  /// Removes the failed entries of `target`, or of all nodes if it is empty, except those whose numbers are in `kept`.
  /// Returns true if any were removed.
  bool remove_failed(const std::string& target, const std::vector<std::uint64_t>& kept = {});
  /// Copies `typed_reason` from the entries of `previous` that have the same number and text. An Image carries only
  /// text.
  void keep_typed_reasons(const Fences& previous);

  [[nodiscard]] const std::vector<FenceEntry>& entries() const { return entries_; }  ///< oldest first
  /// Returns the history as the tools show it, newest first.
  [[nodiscard]] std::vector<model::Fence> records() const;
  /// Returns a summary for the digest that members compare. It is empty if there are no entries.
  [[nodiscard]] std::string digest_text() const;

 private:
  std::vector<FenceEntry> entries_;
  std::uint64_t last_cancelled_ = 0;
};

}  // namespace relevo::controller
