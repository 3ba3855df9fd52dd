// From results of checks to priorities, as keepalived works them out: a machine that is told what has happened and says
// what to run and what to publish. It runs nothing itself.
#pragma once

#include <functional>
#include <optional>

#include "agents/tracker/rules.hpp"
#include "common/base/worth.hpp"

namespace relevo::agents::tracker {

/// What the cluster is told of an instance on this server: the greater, the rather is the address here; none: never.
using Worth = std::optional<std::int64_t>;

class Judge {
 public:
  using Worths = std::map<std::string, Worth>;  ///< by instance
  /// `is_new_life`: the cluster was started here. Otherwise only the rules are new, and no check begins as failed: that
  /// would take addresses away. `before`: what was published by the former ones.
  explicit Judge(Rules rules, bool is_new_life = true, const Worths& before = {});

  /// Checks whose time has come. Each is under way from then on until it has ended. `to_wall`: what makes a time of day
  /// of an instant. All servers look at the same moments as far as their clocks agree, so what fails for all of them is
  /// seen by all at once.
  std::vector<const Check*> due(Instant now, Duration to_wall = {});
  /// `number`: what a check of that kind has read. `is_watched`: `has_news` will be called when it may answer
  /// otherwise. So it is not due before, unless it has to say something more than once.
  void has_ended(const std::string& check, bool was_good, std::int64_t number = 0, bool is_watched = false);
  void has_news(Instant now);
  /// When the next check is due; none while all are under way or watched.
  [[nodiscard]] std::optional<Instant> next() const;

  /// What is to be published because it is another than before, by instance. An instance waits for the first result of
  /// each of its checks: a tracker that was started anew takes no address away. `is_here`: whether its addresses are on
  /// this server, asked only where it matters: with more to say, another server may have to wait.
  using IsHere = std::function<bool(const Instance&)>;
  Worths changes(Instant now = {}, const IsHere& is_here = {});
  [[nodiscard]] const Worths& published() const { return published_; }
  /// How an instance stands here, once all its checks have answered.
  struct Standing {
    bool may_have = false;  ///< no check forbids it the address
    std::int64_t priority = 0;
  };
  [[nodiscard]] std::optional<Standing> standing(const std::string& instance) const;
  /// Why the instances stand as they do, for people: only of those where a check fails or has points. `now`: seconds
  /// since 1970.
  [[nodiscard]] worth::AllReasons reasons(std::int64_t now);
  [[nodiscard]] const std::vector<Instance>& instances() const { return rules_.instances; }
  [[nodiscard]] const std::map<std::string, Check>& checks() const { return rules_.checks; }

  /// All of it again: whoever keeps it may have lost it.
  void forget_published() { published_.clear(); }

 private:
  struct Seen {
    bool has_result = false, is_good = false, is_running = false, is_awake = false, is_watched = false;
    std::uint32_t against = 0;  ///< results in a row that say otherwise
    std::int64_t number = 0;
    bool was_good = false;  ///< when `reasons` looked last
    std::int64_t since = 0;
    Instant begun{}, turned{};               ///< `turned`: the begin of the run that changed its mind
    std::optional<Instant> due = Instant{};  ///< none: when there is news
  };
  /// Whether each server sees at a time of its own what changes for all of them.
  [[nodiscard]] bool is_seen_late(const Use& use) const;
  [[nodiscard]] bool is_known(const Instance& instance) const;
  /// What a check adds to the priority now; none: it forbids the address.
  [[nodiscard]] Worth points_of(const Use& use) const;
  /// Whether it could add more.
  [[nodiscard]] bool is_hurt_by(const Use& use) const;
  [[nodiscard]] Worth worth_of(const Instance& instance) const;
  /// Whether it holds on to an address yet that it keeps. See `young`.
  [[nodiscard]] bool lets_go(const Instance& instance, Instant now, const IsHere& is_here);
  /// When every other server has seen, too, that a check is well again.
  [[nodiscard]] Instant seen_by_all(const Instance& instance) const;
  /// Whether it falls by a check that others may be about to fail, too.
  [[nodiscard]] bool falls_with_others(const Instance& instance) const;
  [[nodiscard]] Worth queued(const Instance& instance, Worth worth, Instant now, const IsHere& is_here);

  Rules rules_;
  bool is_new_life_;
  std::optional<Instant> grown_;  ///< when this server no longer counts as just started
  std::map<std::string, Seen> seen_;
  Worths published_;
  bool has_former_rules_;
  std::optional<Instant> settled_;  ///< when every server has said what it makes of new rules
  /// What an instance has reached, and until when it waits with more.
  struct Waiting {
    Worth reached;
    std::optional<Instant> until;
    std::optional<Instant> falls;  ///< until when it keeps less to itself
  };
  std::map<std::string, Waiting> waiting_;
};

/// What a check adds to a priority. Source: keepalived.conf(5), "track_script"; the reversed ones measured.
[[nodiscard]] std::int64_t added(const Use& use, bool is_good);

}  // namespace relevo::agents::tracker
