// Keeps this node's evidence of starts in the state directory, so that it survives a reboot.
#pragma once

#include "cli/diagnosis/doctor/service_files.hpp"
#include "cli/hostd/protocol/codec.hpp"
#include "common/io/fd.hpp"
#include "common/io/root.hpp"

namespace relevo::takeover {

/// The stored form is the published one.
[[nodiscard]] nlohmann::json to_wire(const StartEvidence& start);
void from_wire(const nlohmann::json& in, StartEvidence& start);

}  // namespace relevo::takeover

namespace relevo::cli::doctor {

/// The evidence for one resource.
struct StoredStart {
  std::uint32_t key = 0;
  takeover::StartEvidence evidence{};
  UserMessage trial_error{};
  std::int64_t tried_at = 0;          ///< when the latest trial began, with or without a result
  std::int64_t history_ms = 0;        ///< the event history has been applied up to this time
  std::vector<std::string> loaded{};  ///< see loaded_programs()
  std::vector<std::string> paths{};   ///< see ServiceFiles
  std::string stamp{};                ///< of `paths`, when they were last compared
  std::string content{};              ///< their digest at that time; release 0.4.0 stores none
  std::int64_t changed_at = 0;        ///< when a change of the files or the settings was last found
  std::uint32_t attempts = 0;         ///< the trials since the latest change or success
  bool needs_peers = false;           ///< the latest trial of the service has failed for want of another host
  bool was_active = false;            ///< at the latest update
  RELEVO_WIRE(key, evidence, trial_error, tried_at, history_ms, loaded, paths, stamp, content, changed_at, attempts,
              needs_peers, was_active)
};
/// The evidence by resource ID.
using StoredStarts = std::map<std::string, StoredStart>;

/// The resources whose starts a node follows.
struct StartScope {
  std::string node{};
  std::vector<relevo::doctor::ResourceCheck> resources{};
  std::set<std::string> configured{};       ///< the IDs of all resources, including disabled and banned ones
  std::vector<std::string> mount_points{};  ///< of the cluster's file systems
};

/// Takes a lock in the runtime directory. Errors: try_again, at the deadline.
Result<io::Fd> take_lock(const io::Root& root, const char* name, Clock::time_point deadline);

/// Returns the stored evidence. A missing or damaged file has none.
[[nodiscard]] StoredStarts read_starts(const io::Root& root, const std::string& node);
/// Adds the real starts from the event history, ends the evidence whose files have changed, applies `change`, and
/// stores the result. A start or a trial for which `change` clears `stamp` is tied to the current files.
Result<StoredStarts> update_starts(const io::Root& root, const StartScope& scope, Clock::time_point deadline,
                                   const std::function<void(StoredStarts&)>& change = {});

}  // namespace relevo::cli::doctor
