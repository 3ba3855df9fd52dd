// Publishes the cluster state to browsers. The state is built once for all of them, and only if it has changed and a
// client needs it.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "cli/hostd/api/authenticator.hpp"
#include "cli/hostd/api/events.hpp"
#include "cli/hostd/api/resmgr_subscription.hpp"
#include "cli/hostd/api/response_channel.hpp"
#include "cli/hostd/api/state_serializer.hpp"
#include "cli/hostd/core/resmgr_connection.hpp"

namespace relevo::cli::hostd::api {

/// Caches the cluster state, and sends live updates as server-sent events.
class StatePublisher {
 public:
  using Done = std::function<void(const nlohmann::json&)>;
  /// `build_events` converts the text of the event history to a list of events, newest first.
  /// If `acl_user` is not empty, the publisher receives only what that user may read.
  StatePublisher(const DaemonServices& services, Authenticator& authenticator, const std::string& acl_user,
                 std::function<void(SharedText journal, Done done)> build_events);

  [[nodiscard]] ResmgrConnection& cluster() { return requests_; }
  /// Returns whether the publisher belongs to one user to whom ACLs apply.
  [[nodiscard]] bool is_filtered() const { return is_filtered_; }
  /// Selects the recent history, without a minimum number of events.
  static constexpr EventRange recent_history{0, 0};
  /// Reads a part of the event history that contains `range`. The text is empty after an error.
  void read_history(const EventRange& range, std::function<void(SharedText)> done);
  /// Returns the latest snapshot, or null if no client is watching or the cluster is not running.
  [[nodiscard]] std::shared_ptr<const resmgr::Snapshot> latest_snapshot() const { return resmgr_.latest(); }
  /// Returns the event history as it was last read, or null if no client has needed it yet.
  [[nodiscard]] const SharedText& journal() const { return journal_; }
  /// Calls `done` with the current state, including the failover forecast but not the events.
  void get_state(Done done);
  /// Announces moves before they happen, because a browser that is connected through a moving virtual IP cannot be
  /// notified afterward. `moves` maps each resource to its target node.
  void announce_moves(const std::map<std::string, std::string>& moves);
  /// Rebuilds the state. Call it when an announced change has failed, because the cluster then sends no new snapshot.
  void refresh();
  /// Handles `GET live`: sends the whole state, then each change, and a heartbeat every second.
  void stream(const AuthenticatedUser& caller, const ResponseChannel& channel);

 private:
  struct Stream {
    AuthenticatedUser caller;
    ResponseChannel channel;
  };
  using Streams = std::list<Stream>;

  void on_change();
  void announce_planned_moves();
  void read_journal_later();
  void read_journal();
  /// Converts the event history, and publishes the events.
  void read_events();
  /// Schedules a read of the history and a rebuild of the state, if a client is waiting and they are needed.
  void schedule_update();
  /// Builds the state on the worker thread, and publishes it.
  void rebuild();
  /// Computes the failover forecast. It is slow, so it follows rebuild() as a separate step.
  void update_forecast();
  /// Adds the links, the events and the announced moves to a state, and sends the difference to all streams.
  void publish(nlohmann::json state);
  /// Replaces some members of the published state. This avoids copying and comparing thousands of resources.
  void publish_members(nlohmann::json members);
  void read_links();
  /// Sends an event to all streams, and closes those whose client has disconnected or does not read.
  void broadcast(std::string_view name, const nlohmann::json& value);
  [[nodiscard]] nlohmann::json state_now() const;
  [[nodiscard]] nlohmann::json state_without_events() const;
  void send_heartbeat();
  /// Returns whether the credential of a stream is still valid, and whether its user may still use this publisher.
  [[nodiscard]] bool may_continue(const Stream& stream) const;
  void check_session(const Stream& stream);
  /// Closes the streams that match `matches`.
  void close_streams(const std::function<bool(const Stream&)>& matches);

  const DaemonServices& services_;
  Authenticator& authenticator_;
  const bool is_filtered_;
  const std::function<void(SharedText journal, Done done)> build_events_;
  std::shared_ptr<StateSerializer> serializer_;
  ResmgrConnection requests_;
  ResmgrSubscription resmgr_;
  io::Timer rebuild_timer_, heartbeat_timer_, journal_timer_;
  SharedText journal_;
  std::size_t journal_reads_ = 0;  ///< the number of reads since the last snapshot
  bool is_reading_ = false;
  std::vector<Done> pending_requests_;
  Streams streams_;
  nlohmann::json state_;          ///< null until it is built, and while it is outdated and has no client
  nlohmann::json without_links_;  ///< the members of the state that add_links() changes, before that change
  /// The moves that were announced since the last rebuild began. The snapshot of that rebuild does not have them.
  std::map<std::string, std::string> announced_moves_;
  std::string links_;
  nlohmann::json events_;
  bool has_changed_ = true, is_busy_ = false;
  bool was_idle_ = false;  ///< the cluster was idle in the last snapshot that was examined
  Instant last_rebuild_;
  std::uint64_t heartbeat_count_ = 0;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets pending callbacks detect destruction
};

}  // namespace relevo::cli::hostd::api
