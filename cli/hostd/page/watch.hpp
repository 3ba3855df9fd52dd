// The cluster's state for everybody who looks at it: made once for all of them, when it has changed and somebody looks.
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

class Watch {
 public:
  using Done = std::function<void(const nlohmann::json&)>;
  /// `tell_past`: what a journal tells, the newest first.
  Watch(const SiteSurroundings& around, Gate& gate, std::function<void(SharedText journal, Done done)> tell_past);

  [[nodiscard]] ClusterLink& cluster() { return link_; }
  /// As it was read last; null while nobody has looked.
  [[nodiscard]] const SharedText& journal() const { return journal_; }
  /// The state as it is now, with what would happen if a node failed.
  void ask(Done done);
  /// Says where resources go before they do: whoever looks over an address that moves does not hear it afterwards.
  /// `moves`: where each of them will be.
  void foretell(const std::map<std::string, std::string>& moves);
  /// The cluster says nothing of what it did not do.
  void look_again();
  /// An endless answer: the state at once, then what changes in it, and a beat every second.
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
  void read_events();
  void begin_later();
  void paint();
  void foresee();
  void show(nlohmann::json state);
  void read_links();
  void tell(std::string_view name, const nlohmann::json& value);
  [[nodiscard]] nlohmann::json state_now() const;
  [[nodiscard]] nlohmann::json state_without_past() const;
  void beat();
  void check(const Stream& stream);
  /// Ends the streams of which that is true.
  void end(const std::function<bool(const Stream&)>& which);

  const SiteSurroundings& around_;
  Gate& gate_;
  const std::function<void(SharedText journal, Done done)> tell_past_;
  std::shared_ptr<Painter> painter_;
  ClusterLink link_;
  io::Timer paint_timer_, beat_timer_, journal_timer_;
  SharedText journal_;
  std::size_t journal_reads_ = 0;  ///< since the last change
  bool is_reading_ = false;
  std::vector<Done> asking_;
  Streams streams_;
  nlohmann::json painted_state_, state_;  ///< without and with links and events
  std::string links_;
  nlohmann::json events_;
  bool has_changed_ = true, is_busy_ = false;
  bool is_at_rest_ = false;  ///< so was the cluster when it was last looked at
  Instant painted_;
  std::uint64_t beats_ = 0;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace relevo::cli::hostd::page
