// The resource manager of one node as a state machine: what it knows, who leads, what is to be done next.
// It performs nothing: every effect is a value in Output, and all time is handed in.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "common/base/time.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/model/health.hpp"

namespace relevo::controller {

/// Times that are no cluster options. The defaults are the ones documented in docs/internals/controller.md.
struct Settings {
  Duration hello_timeout = std::chrono::seconds(1);        ///< a member that says nothing is left out of the sync
  Duration unsynced_limit = std::chrono::seconds(2);       ///< a restarted process without a view stops what it found
  Duration no_quorum_limit = std::chrono::milliseconds(200);  ///< the same, when it was told that there is no quorum
  Duration pause_limit =
      std::chrono::milliseconds(750);  ///< a step that comes so much too late means: we were not running
  Duration heartbeat = std::chrono::milliseconds(250);  ///< a step comes at least this often,
  Duration calm_heartbeat = std::chrono::seconds(1);    ///< and this often while nothing but news can change anything
  Duration request_limit = std::chrono::seconds(30);       ///< how long a request waits for a synced view
  Duration push_spacing = std::chrono::milliseconds(20);   ///< between two pushes to a subscriber
};

/// Where everything in here stands for itself, see docs/internals/controller.md.
class Controller {
 public:
  explicit Controller(Settings settings = {});
  ~Controller();
  Controller(Controller&&) noexcept;
  Controller& operator=(Controller&&) noexcept;

  [[nodiscard]] Output step(Input input, Instant now, WallTime wall);
  /// When step(Tick) is due at the latest.
  [[nodiscard]] std::optional<Instant> next_deadline() const;

  /// What a tool would be shown now.
  [[nodiscard]] Snapshot snapshot() const;
  /// Like snapshot(), but without the CIB, the private attributes and the holds, which are slow to build.
  [[nodiscard]] Snapshot summary() const;
  /// Returns whether the partition accepts no other changes than those of node attributes and of agents.
  [[nodiscard]] bool takes_only_attributes() const;
  /// Returns the CIB of this node without copying it. The reference is valid until the next step.
  [[nodiscard]] const cib::Document& document() const;
  /// Answers a health check for this node. It has no effect on later steps.
  [[nodiscard]] model::Health health(const model::HealthCheck& check, Instant now, WallTime wall);
  [[nodiscard]] bool is_synced() const;
  [[nodiscard]] bool is_leader() const;
  /// Of the whole replicated state; equal on all members of one synced view after the same message.
  [[nodiscard]] std::string digest() const;
  /// Compares each cache with a fresh computation, and returns the name of one that differs, or an empty string.
  /// It is slow, so only the simulator calls it. `wall` is the time of the last step.
  [[nodiscard]] std::string_view find_stale_cache(WallTime wall) const;
  [[nodiscard]] cib::Version version() const;
  /// Returns the version of the configuration that is being evaluated. A signal handler may call this during step().
  [[nodiscard]] cib::Version configuration_version() const noexcept;
  /// Returns how long this process can be silent before other nodes may start its resources, if the ring stays intact.
  [[nodiscard]] Duration earliest_takeover() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace relevo::controller
