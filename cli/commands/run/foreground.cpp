// Each turn reads the cluster, probes the addresses, and performs what run_file::Agreement decides.
#include "cli/commands/run/foreground.hpp"

#include <poll.h>
#include <sodium.h>

#include <algorithm>

#include "cli/commands/run/address_watch.hpp"
#include "cli/commands/run/beacon_socket.hpp"
#include "cli/commands/run/children.hpp"
#include "cli/commands/run/cluster_link.hpp"
#include "cli/commands/run/host_warnings.hpp"
#include "cli/plans/run/configuration.hpp"
#include "cli/session/address_conflicts.hpp"
#include "cli/supervisor/stop.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::run {
namespace {

using run_file::Decision;
using run_file::View;

constexpr Duration idle_interval = 1s, busy_interval = 200ms, stopping_interval = 50ms;
/// After a change of the cluster, others usually follow.
constexpr Duration settling_time = 3s;

Instant monotonic_now() { return Instant(std::chrono::steady_clock::now().time_since_epoch()); }

/// Logs a message unless it is the same as the last one.
class Reporter {
 public:
  void report(Level level, const UserMessage& message) {
    if (std::exchange(last_, message) != message && !message.empty()) log::write(level, message);
  }
  void reset() { last_ = {}; }

 private:
  UserMessage last_;
};

class Foreground {
 public:
  Foreground(io::Root root, std::string path)
      : root_(std::move(root)),
        path_(std::move(path)),
        agreement_(io::read_file(record_path()).value_or("")),
        children_(root_),
        cluster_(root_),
        addresses_(agent_directory(root_)) {}

  void load(Input input, run_file::Agreement::Source source);
  int run();

 private:
  [[nodiscard]] std::string record_path() const { return root_.prefix + "/loaded"; }
  void reload();
  void observe(Instant now);
  [[nodiscard]] bool is_stored_state_usable(const View& view) const;
  void decide(Instant now);
  void exchange_beacons(const Decision& decision);
  [[nodiscard]] Status publish(const Decision& decision);
  void save_attribute(const char* name, const std::string& value);
  [[nodiscard]] Status perform(const Decision& decision);
  void wait_until(Instant deadline) const;

  io::Root root_;
  std::string path_;
  std::optional<Input> input_;
  run_file::VersionPtr own_;
  std::string self_;

  run_file::Agreement agreement_;
  Children children_;
  ClusterLink cluster_;
  AddressWatch addresses_;
  std::optional<BeaconSocket> beacons_;

  View view_;
  Instant next_turn_, last_change_;
  std::map<std::string, std::string> saved_attributes_;
  std::string last_taken_;
  Reporter standing_, failure_, socket_failure_;
  bool has_failed_ = false;
};

void Foreground::load(Input input, run_file::Agreement::Source source) {
  for (const auto& warning : run_file::address_warnings(input.file, session::local_host_facts()))
    log::write(Level::warning, warning);
  for (const auto& warning : host_warnings(input.file)) log::write(Level::warning, warning);
  if (const auto written = write_host_interfaces(root_, input.file); !written)
    log::write(Level::error, written.error().reason);
  self_ = local_node(input.file).value_or(self_);
  own_ = run_file::version_of(input.file);
  input_ = std::move(input);
  std::uint64_t nonce = 0;
  randombytes_buf(&nonce, sizeof nonce);
  agreement_.load(own_, self_, source, nonce | 1U);
  beacons_.reset();
  standing_.reset();
  next_turn_ = {};
}

void Foreground::reload() {
  auto input = read_input(path_);
  if (const auto local = input ? local_node(input->file) : pass(input.error()); !local)
    return log::write(Level::error, msg::run::reload_refused(local.error().reason));
  log::write(Level::notice, msg::run::reloaded(path_));
  load(std::move(*input), run_file::Agreement::Source::signal);
}

int Foreground::run() {
  while (!has_failed_ && children_.poll()) {
    if (is_stop_requested()) {
      pause_for(std::chrono::duration_cast<std::chrono::milliseconds>(stopping_interval));
      continue;
    }
    if (take_reload_request()) reload();
    const bool is_turn = monotonic_now() >= next_turn_;
    if (is_turn) observe(monotonic_now());
    const auto next_probe = addresses_.poll(monotonic_now());
    const bool has_new_verdict = std::exchange(last_taken_, addresses_.taken()) != addresses_.taken();
    if (has_new_verdict) last_change_ = monotonic_now();
    // Nothing may start an address before it has been probed.
    if (!addresses_.is_complete())
      next_turn_ = next_probe;
    else if (is_turn || has_new_verdict)
      decide(monotonic_now());
    wait_until(std::min(next_turn_, next_probe));
  }
  // Until a resource manager has run, the list is that of a killed process, whose addresses are gone.
  const auto left = children_.has_started_daemons() ? supervisor::left_here(root_) : "";
  if (!left.empty()) log::write(Level::error, msg::supervisor::resources_not_stopped(left));
  children_.want_metrics("off");
  remove_run_directory(root_);
  if (is_stop_requested()) return left.empty() ? exit_ok : exit_failed;
  if (!has_failed_) log::write(Level::error, msg::run::daemons_stopped());
  return exit_failed;
}

void Foreground::observe(Instant now) {
  auto view = children_.are_daemons_wanted() ? cluster_.read_running() : cluster_.read_stored();
  if (view.daemons == View::Daemons::stopped && input_ && !is_stored_state_usable(view)) {
    view.daemons = View::Daemons::excluded;
    // Without a CIB, the rest of the state is of no use either.
    if (!view.agreed) view.layout.reset();
  }
  view.has_processes = children_.are_daemons_wanted() || children_.has_daemons();
  if (input_) view.key = compare_key(root_, input_->key);
  if (view.members != view_.members || view.announcements != view_.announcements) last_change_ = now;
  view_ = std::move(view);
  addresses_.update(own_, view_, cluster_.on_members());
  if (const auto& version = own_ ? own_ : view_.agreed) children_.want_metrics(version->file.metrics);
}

bool Foreground::is_stored_state_usable(const View& view) const {
  return view.layout && view.agreed && local_node({.nodes = view.layout->nodes}).has_value();
}

void Foreground::decide(Instant now) {
  if (beacons_)
    for (const auto& [host, beacon] : beacons_->read()) agreement_.on_beacon(host, beacon, now);
  view_.is_any_taken = !addresses_.taken().empty();
  const auto decision = agreement_.step(view_, now);
  if (decision.record)
    if (const auto written = io::write_file_durably(record_path(), *decision.record, 0644); !written)
      log::write(Level::warning, written.error().reason);
  exchange_beacons(decision);
  // A request fails whenever the daemons are just stopping, and the next turn repeats it.
  const bool is_published = publish(decision).has_value();
  if (const auto done = is_published ? perform(decision) : Status(); !done)
    failure_.report(Level::error, msg::run::change_failed(done.error().reason));
  const bool is_soon = decision.is_busy || !is_published || now < last_change_ + settling_time;
  const bool has_acted = decision.action != Decision::Action::none && decision.action != Decision::Action::clean_up;
  next_turn_ = monotonic_now() + (has_acted ? stopping_interval : is_soon ? busy_interval : idle_interval);
}

void Foreground::exchange_beacons(const Decision& decision) {
  if (!decision.needs_beacons) return beacons_.reset();
  if (!beacons_) {
    auto opened = BeaconSocket::open(input_->file, self_, input_->key);
    socket_failure_.report(Level::error, opened ? UserMessage() : opened.error().reason);
    if (!opened) return;
    beacons_.emplace(std::move(*opened));
  }
  for (const auto& [host, beacon] : decision.beacons) beacons_->send(host, beacon);
}

Status Foreground::publish(const Decision& decision) {
  using State = model::RunStanding::State;
  const auto& standing = decision.standing;
  save_attribute(model::taken_attribute, addresses_.taken());
  save_attribute(model::run_standing_attribute, model::encode(standing));
  const bool is_running = view_.daemons == View::Daemons::running;
  if (standing.state == State::in_effect) {
    standing_.report(Level::notice, msg::run::file_in_effect(own_->digest));
    failure_.reset();
  } else if (own_ && standing.state != State::applying && (is_running || standing.state == State::removed)) {
    standing_.report(Level::warning, msg::run::following_cluster(model::waiting_reason(standing)));
  }
  if (!is_running) return {};
  // The announcement comes last, because it lets another node apply the file and start its addresses.
  return cluster_.publish(
      {{model::taken_attribute, addresses_.taken()},
       {model::run_standing_attribute, model::run_warning("", standing).empty() ? "" : model::encode(standing)},
       {run_file::record_attribute, decision.announcement.record},
       {run_file::shared_attribute, decision.announcement.shared},
       {run_file::announcement_attribute, decision.announcement.loaded}});
}

void Foreground::save_attribute(const char* name, const std::string& value) {
  if (const auto [saved, is_new] = saved_attributes_.try_emplace(name);
      std::exchange(saved->second, value) == value && !is_new)
    return;
  // The directory is in memory, so this does not wait for a disk.
  if (const auto written = io::write_file_durably(model::run_attribute_path(root_.run_dir(), name), value, 0644);
      !written)
    log::write(Level::error, written.error().reason);
}

Status Foreground::perform(const Decision& decision) {
  using Action = Decision::Action;
  switch (decision.action) {
    case Action::none:
      return {};
    case Action::start:
    case Action::stop:
      children_.want_daemons(decision.action == Action::start);
      return {};
    case Action::reset:
    case Action::reset_all: {
      if (view_.layout) log::write(Level::notice, msg::run::starting_from_file());
      auto done = reset_state(root_, *input_, decision.action == Action::reset);
      // A container runtime or a service manager then reports the problem, and tries again.
      has_failed_ = !done;
      return done;
    }
    case Action::write_file:
    case Action::write_layout:
    case Action::clean_up:
      break;
  }
  return cluster_.perform(decision);
}

void Foreground::wait_until(Instant deadline) const {
  std::vector<pollfd> inputs;
  for (const int descriptor : addresses_.descriptors()) inputs.push_back({descriptor, POLLIN, 0});
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(std::max(deadline - monotonic_now(), Duration(0)));
  // The pause collects the answers of one round, and limits the load on a busy network.
  if (::poll(inputs.data(), inputs.size(), static_cast<int>(left.count())) > 0) pause_for(10ms);
}

}  // namespace

int run_main_loop(const io::Root& root, const std::string& path, std::optional<Input> input) {
  Foreground foreground(root, path);
  if (input) foreground.load(std::move(*input), run_file::Agreement::Source::start);
  return foreground.run();
}

}  // namespace relevo::cli::run
