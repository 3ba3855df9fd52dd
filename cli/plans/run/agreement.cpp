// A step first decides whether the daemons restart. Only if they keep running does it change the cluster.
#include "cli/plans/run/agreement.hpp"

#include <algorithm>
#include <tuple>

#include "resmgr/model/digest.hpp"

namespace relevo::cli::run_file {
namespace {

using Daemons = View::Daemons;

constexpr Duration beacon_interval = 200ms, beacon_lifetime = 1500ms;
/// Rule 4 applies after this time without progress. Daemons that start on a busy host get longer.
constexpr Duration patience = 3s, start_patience = 10s;
/// The others must hear of a restart before it begins, and may need that long to decide on their own.
constexpr Duration restart_notice = 500ms, longest_restart_wait = 5s;
constexpr std::string_view new_suffix = "-new", replaced_mark = "-";

bool is_member(const View& view, const std::string& node) { return std::ranges::count(view.members, node) != 0; }

/// Returns the record of a file that has been loaded since the cluster agreed on its present one.
std::string record_of(const std::string& digest, const View& view) {
  return digest + " " + (view.agreed ? view.agreed->digest : digest_of(""));
}

/// The suffix alone is not enough: it stays in the CIB after an agreement, until its node takes the next step.
bool counts_as_new(const Announcement& announcement, const View& view) {
  if (!announcement.loaded.ends_with(new_suffix)) return false;
  const auto digest = announcement.loaded.substr(0, announcement.loaded.size() - new_suffix.size());
  const auto& record = announcement.record;
  return record.empty() || record == digest || record == record_of(digest, view);
}

/// Returns whether a member stays in contact with the others when `target` replaces cluster.conf.
bool is_kept(const std::string& node, const Layout& target, const View& view) {
  const auto now = view.layout->nodes.find(node), next = target.nodes.find(node);
  return is_member(view, node) && now != view.layout->nodes.end() && next != target.nodes.end() &&
         !now->second.empty() && now->second.front() == next->second.front();
}

/// Returns whether a reload can lead to the target at all.
bool is_related(const Layout& target, const View& view) {
  return view.layout && view.layout->name == target.name && view.layout->port == target.port &&
         std::ranges::any_of(view.members, [&](const auto& node) { return is_kept(node, target, view); });
}

/// Returns the present layout without the votes of the members that leave, if the others depend on those votes.
/// A removed node leaves at once, which can be before the others have begun to count by the new list.
std::optional<Layout> without_leaving_votes(const Layout& target, const View& view) {
  auto between = *view.layout;
  std::size_t staying = 0;
  for (const auto& [node, addresses] : between.nodes)
    if (!is_kept(node, target, view))
      between.without_vote.insert(node);
    else if (!view.layout->without_vote.contains(node))
      ++staying;
  const auto votes = view.layout->nodes.size() - view.layout->without_vote.size();
  return between.nodes.size() > 2 && 2 * staying <= votes ? std::optional(between) : std::nullopt;
}

/// Returns `file` with the settings of one host as the CIB has them. Another `nic` there would restart an address.
File with_host_settings_of(File file, const File& agreed) {
  file.metrics = agreed.metrics;
  for (auto& group : file.groups)
    for (const auto& before : agreed.groups)
      if (std::ranges::find_first_of(group.addresses, before.addresses) != group.addresses.end())
        group.nic = before.nic;
  return file;
}

}  // namespace

std::string digest_of(const std::string& text) { return model::md5_hex(text).substr(0, 16); }

VersionPtr version_of(File file) {
  auto shared = file;
  shared.metrics = File().metrics;
  for (auto& group : shared.groups) group.nic.clear();
  Version version{{}, layout_of(file), digest_of(shared_text(file)), digest_of(shared_text(std::move(shared)))};
  version.file = std::move(file);
  return std::make_shared<const Version>(std::move(version));
}

void Agreement::load(VersionPtr version, std::string self, Source source, std::uint64_t nonce) {
  own_ = std::move(version);
  self_ = std::move(self);
  nonce_ = nonce;
  if (source == Source::signal || !record_.starts_with(own_->digest)) record_ = own_->digest;
  heard_.clear();
  resets_ = 0;
  last_reset_.reset();
  next_change_ = {};
  // A restart that has not touched the state yet was decided for the previous file.
  phase_ = phase_ == Phase::announced ? Phase::normal : phase_;
  is_restart_confirmed_ = false;
}

void Agreement::on_beacon(const std::string& host, const Beacon& beacon, Instant now) {
  heard_.insert_or_assign(host, Heard{beacon, now});
}

Decision Agreement::step(const View& view, Instant now) {
  Decision out;
  std::erase_if(heard_, [now](const auto& entry) { return now - entry.second.at > beacon_lifetime; });
  if (own_) {
    note_progress(view, now);
    update_record(view, out);
    out.announcement = {own_->digest + std::string(is_new() ? new_suffix : ""), own_->shared_digest, record_};
    out.action = restart_step(view, now);
    send_beacons(view, now, out);
  } else if (view.daemons == Daemons::stopped) {
    out.action = Action::start;
  }
  out.standing = standing(view);
  if (phase_ == Phase::normal && view.daemons == Daemons::running) live_step(view, now, out);
  out.is_busy = phase_ != Phase::normal || pending_ != Action::none || !out.beacons.empty() || !heard_.empty() ||
                view.daemons == Daemons::starting || (own_ && is_stuck(view));
  return out;
}

// ---- what the node knows

/// Returns the beacon of a host that has answered this process with the same file.
const Beacon* Agreement::beacon_of(const std::string& host) const {
  const auto found = heard_.find(host);
  if (found == heard_.end()) return nullptr;
  const auto& beacon = found->second.beacon;
  return beacon.echo == nonce_ && beacon.digest == own_->shared_digest ? &beacon : nullptr;
}

bool Agreement::is_same(const Announcement& announcement) const {
  return announcement.shared == own_->shared_digest || announcement.loaded.starts_with(own_->digest);
}

bool Agreement::has_file(const std::string& host, const View& view) const {
  const auto announced = view.announcements.find(host);
  return host == self_ || beacon_of(host) != nullptr ||
         (announced != view.announcements.end() && is_same(announced->second));
}

bool Agreement::hears_all() const {
  return std::ranges::all_of(own_->layout.nodes,
                             [this](const auto& node) { return node.first == self_ || beacon_of(node.first); });
}

bool Agreement::is_agreed(const View& view) const {
  return view.agreed && view.agreed->shared_digest == own_->shared_digest;
}

bool Agreement::is_in_effect(const View& view) const {
  // A cluster that has all its nodes and no quorum still counts the votes of an earlier file.
  const bool can_act = view.is_quorate || view.members.size() < own_->layout.nodes.size();
  return view.daemons == Daemons::running && can_act && is_agreed(view) && view.layout == own_->layout &&
         view.key != View::Key::other && view.has_all_addresses;
}

bool Agreement::has_all_hosts(const View& view) const {
  return std::ranges::all_of(own_->layout.nodes, [&](const auto& node) {
    const auto announced = view.announcements.find(node.first);
    return announced != view.announcements.end() && is_same(announced->second);
  });
}

/// Returns whether the state of this node may be what keeps the file from taking effect on all hosts.
bool Agreement::is_stuck(const View& view) const {
  // State directories from before and after a rotation have different keys.
  const auto is_apart = [&](const auto& host) {
    return !host.second.beacon.is_starting && !is_member(view, host.first);
  };
  return !is_in_effect(view) || (view.key == View::Key::rotated && std::ranges::any_of(heard_, is_apart));
}

bool Agreement::is_new() const { return !record_.ends_with(replaced_mark); }

bool Agreement::is_new_anywhere(const View& view) const {
  return is_new() || std::ranges::any_of(view.announcements, [&](const auto& one) {
           return is_same(one.second) && counts_as_new(one.second, view);
         });
}

void Agreement::update_record(const View& view, Decision& out) {
  // Without quorum, the CIB may be the node's own first one, or out of date.
  if (view.daemons == Daemons::running && view.is_quorate) {
    const auto current = record_of(own_->digest, view);
    if (record_ == own_->digest) record_ = current;
    if (record_ != current || is_agreed(view)) record_ = fmt::format("{} {}", own_->digest, replaced_mark);
  }
  if (record_ != saved_record_) out.record = saved_record_ = record_;
}

void Agreement::note_progress(const View& view, Instant now) {
  const bool do_all_agree =
      hears_all() && std::ranges::all_of(heard_, [](const auto& host) { return host.second.beacon.hears_all; });
  const auto facts = [](const View& one) {
    return std::tie(one.daemons, one.layout, one.agreed, one.members, one.is_quorate);
  };
  const bool is_any_starting =
      std::ranges::any_of(heard_, [](const auto& host) { return host.second.beacon.is_starting; });
  const bool has_changed =
      std::exchange(is_any_starting_, is_any_starting) != is_any_starting || facts(view) != facts(previous_);
  if (has_changed) previous_ = view;
  if (std::exchange(do_all_agree_, do_all_agree) != do_all_agree || has_changed || !is_stuck(view))
    last_progress_ = now;
  if (last_reset_ && !is_stuck(view) && now - *last_reset_ > 1min) resets_ = 0;
}

model::RunStanding Agreement::standing(const View& view) const {
  using State = model::RunStanding::State;
  if (!own_) return {State::invalid};
  model::RunStanding result;
  for (const auto& [node, announcement] : view.announcements)
    if (node != view.node && !is_same(announcement)) result.differing.push_back(node);
  if (is_in_effect(view)) {
    for (const auto& [host, addresses] : own_->layout.nodes)
      if (!is_member(view, host)) result.missing.push_back(host);
    return result;
  }
  for (const auto& [host, addresses] : own_->layout.nodes) {
    // With another key, only a beacon shows that a host has that key too.
    const bool is_ready = view.key == View::Key::other ? host == self_ || beacon_of(host) : has_file(host, view);
    if (is_ready || std::ranges::count(result.differing, host) != 0) continue;
    const auto heard = heard_.find(host);
    const bool has_other = heard != heard_.end() && heard->second.beacon.digest != own_->shared_digest;
    (has_other ? result.differing : result.missing).push_back(host);
  }
  if ((result.differing.empty() && result.missing.empty()) || belongs_nowhere(view)) return {State::applying};
  const bool is_running = view.daemons == Daemons::running;
  result.state = view.daemons == Daemons::excluded                          ? State::removed
                 : is_running && !is_agreed(view) && !is_new_anywhere(view) ? State::superseded
                 : is_running && !view.is_quorate                           ? State::no_quorum
                                                                            : State::waiting;
  return result;
}

// ---- restarts

/// Rule 5.
bool Agreement::belongs_nowhere(const View& view) const {
  if (view.daemons == Daemons::excluded) return is_new() || !view.layout || view.layout->nodes.contains(self_);
  // A mistake in its first file may be what has kept the node alone.
  const bool is_alone =
      view.daemons == Daemons::stopped || (view.daemons == Daemons::running && view.members.size() == 1);
  return view.is_provisional && is_alone && (!is_agreed(view) || view.layout != own_->layout);
}

bool Agreement::is_restart_due(const View& view, Instant now) const {
  // Members share their state. One that restarted alone would get it back from the others.
  const auto is_restarting_member = [&](const auto& host) {
    return host.second.beacon.is_restarting && is_member(view, host.first);
  };
  if (do_all_agree_ && is_stuck(view) && std::ranges::any_of(heard_, is_restarting_member)) return true;
  // A fault that no restart repairs must not interrupt the addresses again and again.
  const auto backoff = patience * (1U << std::min(resets_, 7U));
  if (resets_ > 0 && now - *last_reset_ < backoff) return false;
  if (belongs_nowhere(view)) return true;
  if (!do_all_agree_ || !is_stuck(view) || view.daemons == Daemons::stopped) return false;
  // Rule 4.
  if (view.daemons == Daemons::starting) return now - last_progress_ >= start_patience;
  return view.daemons == Daemons::excluded || view.key == View::Key::other || !is_related(own_->layout, view) ||
         now - last_progress_ >= (is_any_starting_ ? start_patience : patience);
}

void Agreement::enter(Phase phase, Instant now) {
  phase_ = phase;
  phase_began_ = now;
  next_beacon_ = now;
}

Decision::Action Agreement::restart_step(const View& view, Instant now) {
  if (phase_ == Phase::normal) {
    if (!is_restart_due(view, now)) return view.daemons == Daemons::stopped ? Action::start : Action::none;
    is_restart_confirmed_ = true;
    enter(Phase::announced, now);
  }
  if (phase_ == Phase::announced) {
    if (!heard_.empty() && now - phase_began_ < restart_notice) return Action::none;
    enter(is_stuck(view) ? Phase::stopping : Phase::normal, now);
    if (phase_ == Phase::normal) return Action::none;
  }
  if (phase_ == Phase::stopping) {
    if (view.has_processes) return Action::stop;
    enter(Phase::stopped, now);
  }
  // A node that still runs would give this one the old state back.
  const auto is_restarting = [](const auto& host) { return host.second.beacon.is_restarting; };
  if (std::ranges::any_of(heard_, is_restarting) && now - phase_began_ < longest_restart_wait) return Action::none;
  enter(Phase::normal, now);
  if (!is_restart_confirmed_) return Action::none;
  last_reset_ = last_progress_ = now;
  const auto action = resets_ == 0 ? Action::reset : Action::reset_all;
  // The first start of a node is not an attempt to repair anything.
  if (view.layout) ++resets_;
  return action;
}

void Agreement::send_beacons(const View& view, Instant now, Decision& out) {
  const bool may_be_stuck = !is_in_effect(view) || view.key == View::Key::rotated;
  out.needs_beacons = !is_in_effect(view) || !has_all_hosts(view) || phase_ != Phase::normal;
  if (!out.needs_beacons) return heard_.clear();
  const bool is_asked = std::ranges::any_of(heard_, [](const auto& host) { return host.second.beacon.needs_answer; });
  if (now < next_beacon_ || (!may_be_stuck && !is_asked)) return;
  next_beacon_ = now + beacon_interval;
  Beacon beacon{.digest = own_->shared_digest,
                .nonce = nonce_,
                .needs_answer = may_be_stuck,
                .hears_all = hears_all(),
                .is_restarting = phase_ == Phase::announced || phase_ == Phase::stopping,
                .is_starting = view.daemons != Daemons::running};
  for (const auto& [host, addresses] : own_->layout.nodes) {
    // A member with another file can change nothing, and its membership daemon would count each beacon as an error.
    const auto announced = view.announcements.find(host);
    if (host == self_ || (announced != view.announcements.end() && !is_same(announced->second))) continue;
    const auto heard = heard_.find(host);
    beacon.echo = heard == heard_.end() ? 0 : heard->second.beacon.nonce;
    out.beacons.emplace_back(host, beacon);
  }
}

// ---- changes of a running cluster

/// Rule 3. Returns the next cluster.conf on the way to the target, or nothing if each one would cost the quorum.
std::optional<Layout> Agreement::reachable_layout(const Version& target, const View& view) const {
  auto layout = target.layout;
  if (!is_related(layout, view)) return std::nullopt;
  const bool is_own = own_ && own_->shared_digest == target.shared_digest;
  std::size_t ready = 0;
  for (const auto& [node, addresses] : layout.nodes) {
    const bool stays = is_kept(node, target.layout, view);
    if (!stays) layout.without_vote.insert(node);
    if (stays || (is_own && beacon_of(node) != nullptr)) ++ready;
  }
  // One of two nodes may hold the addresses alone.
  const auto is_quorum = [&](std::size_t count) { return layout.nodes.size() <= 2 || 2 * count > layout.nodes.size(); };
  // Nodes without a vote cannot take over, so that state must be short. Enough of them must be known to be running.
  if (!is_quorum(ready)) return std::nullopt;
  if (auto between = without_leaving_votes(target.layout, view)) return between;
  return is_quorum(layout.nodes.size() - layout.without_vote.size()) ? target.layout : layout;
}

/// Rules 1 and 2.
bool Agreement::may_apply(const View& view) const {
  // Of two disjoint files, the one that is applied first removes the hosts of the other.
  const bool is_removed = view.agreed && !view.agreed->layout.nodes.contains(view.node);
  const bool is_on_all_hosts =
      std::ranges::all_of(own_->layout.nodes, [&](const auto& node) { return has_file(node.first, view); });
  const bool is_on_all_members = std::ranges::all_of(view.members, [&](const auto& node) {
    const auto announced = view.announcements.find(node);
    return announced != view.announcements.end() && is_same(announced->second);
  });
  return (is_on_all_members ? is_on_all_hosts || is_new_anywhere(view) : is_on_all_hosts && !is_removed) &&
         reachable_layout(*own_, view);
}

void Agreement::choose_change(const View& view, Decision& out) const {
  const auto has_same_text = [&](const auto& node) {
    const auto announced = view.announcements.find(node);
    return announced != view.announcements.end() && announced->second.loaded.starts_with(own_->digest);
  };
  // Release 0.4.0 has no settings of one host, and needs its exact file in the CIB.
  const bool has_old_release =
      std::ranges::any_of(view.announcements, [](const auto& one) { return one.second.shared.empty(); });
  const bool is_unanimous =
      own_ && std::ranges::all_of(view.members, has_same_text) && (has_old_release || has_all_hosts(view));
  const bool needs_text = is_unanimous && is_agreed(view) && view.agreed->digest != own_->digest;
  if (own_ && (needs_text || (!is_agreed(view) && may_apply(view)))) {
    out.action = Action::write_file;
    out.file = is_unanimous || !view.agreed ? own_->file : with_host_settings_of(own_->file, view.agreed->file);
    return;
  }
  if (!view.agreed) return;
  auto layout = reachable_layout(*view.agreed, view);
  // A further vote would not give the cluster a spare one, but make it depend on that node.
  const bool is_waiting = layout && !layout->without_vote.empty() && view.layout->nodes == view.agreed->layout.nodes;
  // A new node that cannot reach the holder must not outrank the holder's cluster.conf when they meet.
  const bool must_confirm = view.is_provisional && !view.is_any_taken;
  // A node that proposed its own removal would get an error, and restore its cluster.conf.
  const bool stays = layout && is_kept(view.node, *layout, view);
  if (stays && !is_waiting && (layout != view.layout || must_confirm)) {
    out.action = Action::write_layout;
    out.layout = std::move(layout);
  } else if (!view.has_all_addresses) {
    out.action = Action::write_file;
    out.file = view.agreed->file;
  } else if (view.has_leftovers) {
    out.action = Action::clean_up;
  }
}

void Agreement::live_step(const View& view, Instant now, Decision& out) {
  if (view.is_quorate && view.layout) choose_change(view, out);
  if (std::exchange(pending_, out.action) != out.action) {
    pending_since_ = now;
    next_change_ = {};
  }
  // The DC acts first. It may have another file or run an earlier release, so the others follow one by one.
  const auto position = std::ranges::find(view.members, view.node) - view.members.begin();
  const Duration delay = view.is_dc ? 0ms : 600ms + std::min<std::ptrdiff_t>(position, 4) * 300ms;
  if (now < pending_since_ + delay || now < next_change_)
    out.action = Action::none;
  else if (out.action != Action::clean_up)
    next_change_ = now + 1s;
}

}  // namespace relevo::cli::run_file
