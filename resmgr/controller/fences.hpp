// What is being fenced and what was: a part of the replicated state, so that whoever carries it out can be replaced.
// Nothing is carried out here.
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

struct FenceEntry {
  std::uint64_t number = 0;  ///< the later one has the greater; none comes twice
  model::Fence record;
  std::chrono::milliseconds timeout{0}, delay{0};  ///< as in the order
  /// The target has joined since it was asked for. So a success tells nothing of what runs there now, and nobody
  /// begins anew.
  bool returned = false;
  /// It has worked, and the membership has yet to notice that the target is gone.
  bool unnoticed = false;
  // ---- from safe_fencing_level on
  /// The DC's plan asked for it, not an administrator. It is cancelled when its target returns in time.
  bool planned = false;
  /// A device has been told to fence the target. From then on the fence may take effect at any moment.
  bool dispatched = false;
  /// The target's incarnation when the fence was dispatched. It is not admitted again.
  Incarnation victim{};

  /// Pending, and meant to take the target down rather than to unfence it.
  [[nodiscard]] bool threatens_target() const {
    return record.state == model::FenceState::pending && record.action != "on";
  }
  bool operator==(const FenceEntry&) const = default;
};

/// The transition key of the agent calls that one process makes for one entry.
[[nodiscard]] std::string fence_key(std::uint64_t number, std::uint64_t instance);
/// The entry's number in such a key. Nothing for the key of a power check.
[[nodiscard]] std::optional<std::uint64_t> fence_number(std::string_view key);

class Fences {
 public:
  Fences() = default;
  explicit Fences(std::vector<FenceEntry> entries, std::uint64_t last_cancelled = 0)
      : entries_(std::move(entries)), last_cancelled_(last_cancelled) {}

  /// Gives it a number. `ring` is the sequence number of the ring, which only grows.
  FenceEntry& add(FenceEntry entry, std::uint64_t ring);
  [[nodiscard]] FenceEntry* find(std::uint64_t number);
  [[nodiscard]] const FenceEntry* find(std::uint64_t number) const;
  /// At most one is at work for each node.
  [[nodiscard]] FenceEntry* pending(const std::string& target);
  [[nodiscard]] bool is_pending(const std::string& target) const;
  [[nodiscard]] bool has_pending() const;
  /// The last one of the node, at work or not.
  [[nodiscard]] const FenceEntry* newest(const std::string& target) const;
  /// Removes an entry without a trace in the history.
  void cancel(std::uint64_t number);
  /// The greatest number that was cancelled. It is never given again, because messages about it may be under way.
  [[nodiscard]] std::uint64_t last_cancelled() const { return last_cancelled_; }
  /// Whether a device has fenced this incarnation. After a mere restart of the process, the node counts as fenced
  /// while it still has resources from before.
  [[nodiscard]] bool has_fenced(const std::string& target, const Incarnation& incarnation, bool has_resources) const;
  void joined(const std::string& target);
  /// The membership has lost a node: true when a fence had done it.
  bool take_unnoticed(const std::string& target);
  /// Forgets failed ones of a node, or of all when empty. True when there were any.
  bool forget_failed(const std::string& target);

  [[nodiscard]] const std::vector<FenceEntry>& entries() const { return entries_; }  ///< oldest first
  /// As tools see them: the newest first.
  [[nodiscard]] std::vector<model::Fence> records() const;
  /// What is compared between members; empty when there is none.
  [[nodiscard]] std::string mark() const;

 private:
  std::vector<FenceEntry> entries_;
  std::uint64_t last_cancelled_ = 0;
};

}  // namespace relevo::controller
