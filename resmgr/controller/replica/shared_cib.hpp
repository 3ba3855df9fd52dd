// The CIB that all synced members hold, with the values that rank it in a sync and the caches that depend on it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "resmgr/cib/apply.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/controller/replica/config_ancestry.hpp"
#include "resmgr/controller/replica/history_index.hpp"

namespace relevo::controller {

/// The replicated CIB. It knows nothing about nodes or quorum, so the caller decides whether a change is allowed.
class SharedCib {
 public:
  /// The resources that need no quorum.
  struct Exemptions {
    bool covers_all = false;
    std::set<std::string> resources;
    bool operator==(const Exemptions&) const = default;
  };

  /// Replaces the CIB with one from the disk or from a sync.
  void replace(cib::Document document, std::uint64_t lineage, ConfigAncestry trail);
  /// Makes the result of cib::try_change() the current CIB. `partition` is its partition_hash().
  void commit(const cib::Change& change, cib::Applied applied, std::uint64_t partition);
  /// Makes this CIB outrank every CIB from before the Totem ring with this sequence number.
  void raise_lineage(std::uint64_t ring) { lineage_ = std::max(lineage_, ring); }
  /// Counts an update of the status section, which may need a plan.
  void touch();
  /// Counts an ordered message that members compare, although it may have changed nothing.
  void count_message() { ++position_; }
  /// Starts counting again, after a sync.
  void reset_position() { position_ = 0; }
  /// Sets whether the DC has nothing left to do.
  void set_idle(bool is_idle) { is_idle_ = is_idle; }

  /// Returns the document. A caller that modifies the status must call touch().
  [[nodiscard]] cib::Document& document() { return document_; }
  [[nodiscard]] const cib::Document& document() const { return document_; }
  /// Returns the operation histories, with fast lookups.
  [[nodiscard]] HistoryView history() const { return {document_, &history_index_}; }
  /// Discards the lookup tables of history(), after a `node_state` has been added with a history.
  void reindex() { history_index_.clear(); }
  /// See docs/internals/controller.md, "Which CIB wins".
  [[nodiscard]] std::uint64_t lineage() const { return lineage_; }
  [[nodiscard]] const ConfigAncestry& trail() const { return trail_; }
  /// Counts everything that may need a plan.
  [[nodiscard]] std::uint64_t position() const { return position_; }
  [[nodiscard]] bool is_idle() const { return is_idle_; }

  // ---- the properties that every step asks for

  [[nodiscard]] bool is_fencing_enabled() const { return is_fencing_enabled_; }
  /// Returns the property `have-watchdog`.
  [[nodiscard]] bool has_watchdog() const { return has_watchdog_; }
  [[nodiscard]] bool ignores_quorum() const { return no_quorum_policy_ == "ignore"; }
  [[nodiscard]] Duration guard_time() const { return guard_time_; }
  [[nodiscard]] Duration process_grace() const { return process_grace_; }
  /// Returns whether `no-quorum-policy` stops resources.
  [[nodiscard]] bool policy_stops_resources() const { return !ignores_quorum() && no_quorum_policy_ != "freeze"; }
  /// `has_no_tie_breaker` means that nothing decides an even split.
  [[nodiscard]] const Exemptions& exemptions(bool has_no_tie_breaker) const;
  /// Returns whether a fence device or watchdog fencing is configured.
  [[nodiscard]] bool has_fence_device() const;
  /// Returns the name of a cache that differs from a fresh computation, or an empty string.
  [[nodiscard]] std::string_view find_stale_cache(bool has_no_tie_breaker) const;

 private:
  struct CachedExemptions {
    std::uint64_t epoch = 0;
    bool has_no_tie_breaker = false;
    Exemptions value;
  };
  void set_document(cib::Document document);
  void read_properties();
  [[nodiscard]] Exemptions find_exemptions(bool has_no_tie_breaker) const;

  cib::Document document_;
  mutable HistoryIndex history_index_;
  mutable std::optional<CachedExemptions> exemptions_;
  bool is_fencing_enabled_ = true, has_watchdog_ = false;
  std::string no_quorum_policy_ = "stop";
  Duration guard_time_ = cib::duration_option(document_, "relevo-guard-time");
  Duration process_grace_ = cib::duration_option(document_, "relevo-process-grace");
  std::uint64_t lineage_ = 0;
  ConfigAncestry trail_;
  std::uint64_t position_ = 0;
  bool is_idle_ = false;
};

}  // namespace relevo::controller
