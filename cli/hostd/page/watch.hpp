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

#include "cli/hostd/page/browser.hpp"
#include "cli/hostd/page/cluster_link.hpp"
#include "cli/hostd/page/gate.hpp"
#include "cli/hostd/page/painter.hpp"

namespace relevo::cli::hostd::page {

/// Caches the cluster state, and sends live updates as server-sent events.
class Watch {
 public:
  using Done = std::function<void(const nlohmann::json&)>;
  /// `tell_past` converts the text of the event history to a list of events, newest first.
  Watch(const SiteSurroundings& around, Gate& gate, std::function<void(SharedText journal, Done done)> tell_past);

  [[nodiscard]] ClusterLink& cluster() { return link_; }
  /// Returns the event history as it was last read, or null if no client has needed it yet.
  [[nodiscard]] const SharedText& journal() const { return journal_; }
  /// Calls `done` with the current state, including the failover forecast but not the events.
  void ask(Done done);
  /// Announces moves before they happen, because a browser that is connected through a moving virtual IP cannot be
  /// notified afterward. `moves` maps each resource to its target node.
  void foretell(const std::map<std::string, std::string>& moves);
  /// Rebuilds the state. Call it when an announced change has failed, because the cluster then sends no new snapshot.
  void look_again();
  /// Handles `GET live`: sends the whole state, then each change, and a heartbeat every second.
  void stream(const Asker& asker, const Browser& browser);

 private:
  struct Stream {
    Asker asker;
    Browser browser;
  };
  using Streams = std::list<Stream>;

  void on_change();
  void look_ahead();
  void read_journal_later();
  void read_journal();
  /// Converts the event history, and publishes the events.
  void read_events();
  /// Schedules a read of the history and a rebuild of the state, if a client is waiting and they are needed.
  void begin_later();
  /// Builds the state on the worker thread, and publishes it.
  void paint();
  /// Computes the failover forecast. It is slow, so it follows paint() as a separate step.
  void foresee();
  /// Adds the links and the events to a state, and sends the difference to all streams.
  void show(nlohmann::json state);
  void read_links();
  /// Sends an event to all streams, and closes those whose client has disconnected or does not read.
  void tell(std::string_view name, const nlohmann::json& value);
  [[nodiscard]] nlohmann::json state_now() const;
  [[nodiscard]] nlohmann::json state_without_past() const;
  void beat();
  void check(const Stream& stream);
  /// Closes the streams that match `which`.
  void end(const std::function<bool(const Stream&)>& which);

  const SiteSurroundings& around_;
  Gate& gate_;
  const std::function<void(SharedText journal, Done done)> tell_past_;
  std::shared_ptr<Painter> painter_;
  ClusterLink link_;
  io::Timer paint_timer_, beat_timer_, journal_timer_;
  SharedText journal_;
  std::size_t journal_reads_ = 0;  ///< the number of reads since the last snapshot
  bool is_reading_ = false;
  std::vector<Done> asking_;
  Streams streams_;
  nlohmann::json painted_state_, state_;  ///< the state without and with the links and events
  std::string links_;
  nlohmann::json events_;
  bool has_changed_ = true, is_busy_ = false;
  bool is_at_rest_ = false;  ///< the cluster was idle in the last snapshot that was examined
  Instant painted_;
  std::uint64_t beats_ = 0;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);  ///< lets pending callbacks detect destruction
};

}  // namespace relevo::cli::hostd::page
