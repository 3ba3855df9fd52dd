// The I/O of the tracker process: it runs checks, writes node attributes, and runs notify scripts.
// ScoreCalculator computes the scores, and NotifyState selects the events.
#include "agents/ocf/resource.d/relevo/tracker/tracker_process.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <memory>

#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "agents/ocf/resource.d/relevo/tracker/mail.hpp"
#include "agents/tracker/builtin_check.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/failing_check.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::agents::tracker {
namespace {

/// A node that leaves the cluster loses its transient attributes, and the tracker is not notified. All attributes are
/// therefore published again every `republish_interval`.
constexpr Duration republish_interval = std::chrono::seconds(60);
constexpr Duration notify_timeout = std::chrono::minutes(10);
constexpr Duration kill_grace_period = std::chrono::seconds(2), reasons_delay = std::chrono::seconds(1);

/// Keys that share a map or a file with instance names. No instance name begins with a dot.
constexpr const char* run_id_key = ".";
constexpr const char* mail_queue_key = ".mail";

/// Parses a state file with lines of the form `KEY VALUE`. The notification state has a line `INSTANCE EVENT` for each
/// instance, and a line with the key `run_id_key` for the cluster run in which the events were reported.
std::map<std::string, std::string> read_state_file(const std::string& file) {
  std::map<std::string, std::string> out;
  if (const auto text = io::read_file(file, 1U << 20))
    for (const auto& line : split(*text, '\n'))
      if (const auto parts = words(line); parts.size() == 2) out[parts[0]] = parts[1];
  return out;
}

/// Returns the lines that the previous tracker process of this resource saved: the names of its instances, and its
/// cluster run with the prefix `run_id_key`.
std::vector<std::string> previously_published(const TrackerProcess::Environment& env) {
  return split(io::read_file(env.state_file + ".published").value_or(""), '\n');
}

/// Returns whether this is the first tracker process since the cluster was started on this node.
bool is_new_run(const TrackerProcess::Environment& env) {
  const auto before = previously_published(env);
  return std::find(before.begin(), before.end(), run_id_key + env.run_id) == before.end();
}

std::string scores_file(const TrackerProcess::Environment& env) { return env.state_file + ".worths"; }

/// Returns the scores that the previous tracker process published.
ScoreCalculator::NodeScores previous_scores(const TrackerProcess::Environment& env) {
  ScoreCalculator::NodeScores out;
  for (const auto& [name, value] : read_state_file(scores_file(env)))
    if (const auto score = parse_int(value)) out[name] = score;
  return out;
}

/// An instance without addresses is represented by a Dummy resource. Returns the path of that resource's state file.
std::string dummy_state_file(const TrackerProcess::Environment& env, const Instance& instance) {
  return fmt::format("{}/Dummy-{}.state", env.state_dir, instance.name);
}

/// Returns the modification time of a file, or nothing if it does not exist.
std::optional<CreationTime> modification_time(const std::string& file) {
  struct stat status{};
  if (::stat(file.c_str(), &status) != 0) return std::nullopt;
  return static_cast<CreationTime>(status.st_mtim.tv_sec) * 1'000'000'000 +
         static_cast<CreationTime>(status.st_mtim.tv_nsec);
}

/// Returns whether the instance has a notify script or sends mail.
bool has_notifications(const Instance& instance) {
  return instance.sends_mail || std::any_of(instance.notify_targets.begin(), instance.notify_targets.end(),
                                            [](const NotifyTarget& one) { return !one.scripts.empty(); });
}

/// Replaces each name that may contain a secret by the position of the check in its instance, such as `#1`.
void replace_secret_names(const ScoreCalculator& calculator, vip_score::AllReasons& all) {
  for (const auto& instance : calculator.instances()) {
    if (!all.contains(instance.name)) continue;
    const auto& weights = instance.check_weights;
    for (auto& effect : all.at(instance.name).effects)
      if (calculator.checks().at(effect.check).has_secret_name)
        effect.check =
            fmt::format("#{}", std::ranges::find(weights, effect.check, &CheckWeight::check) - weights.begin() + 1);
  }
}

}  // namespace

TrackerProcess::TrackerProcess(io::Loop& loop, Rules rules, Environment env)
    : loop_(loop),
      mail_(rules.mail),
      calculator_(rules, is_new_run(env), previous_scores(env)),
      env_(std::move(env)),
      attributes_(loop, env_.attrd_updater),
      timer_(loop),
      republish_timer_(loop),
      reasons_timer_(loop),
      notify_state_(read_state_file(env_.state_file)),
      fifos_(loop, std::move(rules.fifos)),
      watcher_(std::make_unique<Watcher>(loop, has_any_notifications(), [this] { on_watch_event(); })) {}

bool TrackerProcess::has_any_notifications() const {
  const auto& all = calculator_.instances();
  return !fifos_.empty() || std::any_of(all.begin(), all.end(), has_notifications);
}

/// Deletes the attributes of instances that are no longer in this node's rules. A stale score would keep attracting the
/// virtual IP to this node. Also creates the tracked files, and saves the current instances for the next process.
void TrackerProcess::delete_stale_attributes() {
  const auto& all = calculator_.instances();
  for (const auto& name : previously_published(env_))
    if (!name.empty() && !name.starts_with(run_id_key) &&
        std::none_of(all.begin(), all.end(), [&](const auto& one) { return one.name == name; }))
      attributes_.set(vip_score::attribute_of(name), std::nullopt);
  create_tracked_files(is_new_run(env_));
  std::string names = run_id_key + env_.run_id + "\n";
  for (const auto& instance : all) names += instance.name + "\n";
  (void)io::write_file_durably(env_.state_file + ".published", names, 0644);
}

/// Creates the tracked files that have an initial value (`init-NAME`).
void TrackerProcess::create_tracked_files(bool is_new_run) {
  for (const auto& [name, check] : calculator_.checks())
    if (!check.initial_value.empty() && (!io::file_exists(check.script) || (check.overwrites_file && is_new_run))) {
      // The directory may be in /run, which is empty after a boot.
      (void)io::make_directories(check.script.substr(0, check.script.rfind('/')), 0755);
      (void)io::write_file_durably(check.script, check.initial_value + "\n", 0644);
    }
}

void TrackerProcess::start() {
  delete_stale_attributes();
  // The answers of the previous process may belong to other checks of the same names.
  publish_answers(std::string(model::check_answers_pending));
  fifos_.open_all();
  const auto& all = calculator_.instances();
  // The cluster was restarted so quickly that the previous process did not report STOP. Report it now.
  if (const auto saved_run = notify_state_.last_events().find(run_id_key);
      saved_run != notify_state_.last_events().end() && saved_run->second != env_.run_id)
    for (const auto& instance : all) notify(instance, notify_state_.stop(instance.name));
  for (const auto& instance : all)
    if (instance.addresses.empty()) (void)watcher_->watch_file(dummy_state_file(env_, instance));
  // Each claim file is renamed into the same directory, so one watch reports them all.
  if (has_any_notifications()) (void)watcher_->watch_file(net::claim_path(env_.state_dir, ""));
  step();
  schedule_republish();
}

/// Destroys a child on a later turn of the loop, because the caller is that child's own completion handler.
void TrackerProcess::destroy_later(std::unique_ptr<io::Child>& child) {
  loop_.post([kept = std::make_shared<std::unique_ptr<io::Child>>(std::move(child))] {});
}

/// Starts one check. Tracked files and carrier, file and process checks finish at once. The others call step() later.
void TrackerProcess::run(const Check& check) {
  if (check.is_tracked_file) {
    const bool is_watched = watcher_->watch_file(check.script);
    const auto text = io::read_file(check.script, 4096);
    const auto number = text ? tracked_number(*text) : 0;
    return record_result(check.name, number == 0 ? UserMessage() : msg::failing_check::file_value(check.script, number),
                         number, is_watched);
  }
  if (const auto builtin = builtin_check_for(check.script)) {
    const bool is_watched = builtin->kind == BuiltinCheck::Kind::carrier ? watcher_->watches_carriers()
                            : builtin->kind == BuiltinCheck::Kind::file  ? watcher_->watch_file(builtin->name)
                                                                         : false;
    if (!is_asynchronous(*builtin)) {
      const bool passed = run_local_check(*builtin, &processes_[check.name]);
      return record_result(check.name, passed ? UserMessage() : builtin_failure(*builtin), 0, is_watched);
    }
    async_checks_[check.name] =
        std::make_unique<AsyncCheck>(loop_, *builtin, check.timeout, [this, name = check.name, builtin](bool passed) {
          record_result(name, passed ? UserMessage() : builtin_failure(*builtin, async_checks_.at(name)->cause()));
          step();
        });
    return;
  }
  auto spec = check_process_for(check);
  spec.timeout = check.timeout;
  spec.grace = kill_grace_period;
  running_[check.name] = io::Child::run(loop_, spec, [this, name = check.name](const io::ChildResult& result) {
    destroy_later(running_[name]);
    // Only ocf:relevo:healthcheck prints something. The output of a command is discarded, because it can have secrets.
    const auto printed = calculator_.checks().at(name).agent_check.empty() ? "" : trim(result.out);
    const auto failure = command_failure(result);
    record_result(name, failure.empty() || printed.empty() ? failure : verbatim(printed));
    step();
  });
}

void TrackerProcess::record_result(const std::string& check, const UserMessage& failure, std::int64_t number,
                                   bool is_watched) {
  if (!failure.empty()) last_failures_[check] = failure.text();
  calculator_.on_check_result(check, failure.empty(), number, is_watched);
}

std::optional<model::CheckAnswers> TrackerProcess::current_answers() const {
  const auto failing = calculator_.failing_checks();
  if (!failing) return std::nullopt;
  model::CheckAnswers answers;
  std::size_t position = 0;
  for (const auto& [name, check] : calculator_.checks()) {
    // With `init-fail`, a check counts as failed before it has ever failed.
    if (failing->contains(name) && last_failures_.contains(name))
      answers[check.has_secret_name ? model::check_number_key(position) : name] = last_failures_.at(name);
    ++position;
  }
  return answers;
}

void TrackerProcess::schedule_answers() {
  const auto previous = answers_.due();
  if (const auto answers = current_answers()) answers_.observe(*answers, loop_.now());
  // Setting the timer again cancels an expiry that waits in the loop. With many checks, it would then never run.
  if (const auto due = answers_.due(); due && due != previous)
    answers_timer_.at(*due, [this] {
      publish_answers(model::check_answers_text(answers_.take(loop_.now())));
      schedule_answers();
    });
}

void TrackerProcess::publish_answers(std::string text) {
  attributes_.set(std::string(model::check_answers_prefix) + env_.name, std::move(text));
}

/// The addresses come from the kernel, so it does not matter which program added them. An instance without addresses
/// is present if the state file of its Dummy resource exists.
std::optional<CreationTime> TrackerProcess::acquired_at(const Instance& instance) const {
  if (instance.addresses.empty()) return modification_time(dummy_state_file(env_, instance));
  CreationTime out = 0;
  for (const auto& address : instance.addresses) {
    const auto found = addresses_.find(address);
    if (found == addresses_.end()) return std::nullopt;
    out = std::max(out, found->second);
  }
  return out;
}

void TrackerProcess::read_addresses() {
  auto addresses = local_addresses(calculator_.instances());
  are_addresses_current_ = addresses.has_value();
  if (addresses)
    addresses_ = std::move(*addresses);
  else
    addresses_timer_.after(poll_interval, [this] { step(); });
}

/// Runs the checks that are due, publishes changed scores, reports state changes, and sets the timer for the next step.
void TrackerProcess::step() {
  const auto wall = std::chrono::system_clock::now().time_since_epoch();
  for (const auto* check : calculator_.start_due_checks(loop_.now(), wall - loop_.now().time_since_epoch()))
    run(*check);
  bool has_read_addresses = false;
  const auto is_held = [&](const Instance& instance) {
    if (!std::exchange(has_read_addresses, true)) read_addresses();
    return acquired_at(instance).has_value();
  };
  const auto changes = calculator_.changes(loop_.now(), is_held);
  for (const auto& [instance, score] : changes)
    attributes_.set(vip_score::attribute_of(instance), score ? std::optional(std::to_string(*score)) : std::nullopt);
  if (!changes.empty()) save_scores();
  // The reasons are only for display. They are published later, so that their update does not delay a failover.
  const auto now = loop_.wall().seconds;
  if (published_reasons_ != calculator_.reasons(now) && !std::exchange(is_reasons_timer_set_, true))
    reasons_timer_.after(reasons_delay, [this, now] {
      is_reasons_timer_set_ = false;
      published_reasons_ = calculator_.reasons(now);
      auto shown = *published_reasons_;
      if (env_.name == vip_score::vip_check_tracker) replace_secret_names(calculator_, shown);
      attributes_.set(vip_score::reasons_of(env_.name),
                      shown.empty() ? std::nullopt : std::optional(vip_score::to_text(shown)));
    });
  schedule_answers();
  report_state_changes();
  // A check that finished at once may already be due again.
  if (const auto next = calculator_.next_deadline()) timer_.at(std::max(*next, loop_.now()), [this] { step(); });
}

/// Saves the published scores for the process that replaces this one when the rules change.
void TrackerProcess::save_scores() const {
  std::string text;
  for (const auto& [instance, score] : calculator_.published())
    if (score) text += fmt::format("{} {}\n", instance, *score);
  (void)io::write_file_durably(scores_file(env_), text, 0644);
}

void TrackerProcess::on_watch_event() {
  calculator_.on_watch_event(loop_.now());
  step();
}

/// Publishes all attributes again and repeats all watched checks, once every `republish_interval`.
void TrackerProcess::schedule_republish() {
  republish_timer_.after(republish_interval, [this] {
    calculator_.reset_published();
    published_reasons_.reset();
    answers_.repeat();
    are_addresses_current_ = false;
    on_watch_event();  // inotify does not report a file system that is mounted over a watched directory
    schedule_republish();
  });
}

/// Returns whether, since the last call, another node has released all addresses of the instance while this node held
/// them too. The resource manager writes a claim file for each such address after a split-brain.
bool TrackerProcess::had_address_conflict(const Instance& instance) {
  const auto [seen, is_first] = claim_times_.try_emplace(instance.name, 0);
  CreationTime newest = 0;
  for (const auto& address : instance.addresses) {
    const auto claim = modification_time(net::claim_path(env_.state_dir, without_interface(address))).value_or(0);
    if (!is_first && claim <= seen->second) return false;
    newest = std::max(newest, claim);
  }
  seen->second = newest;
  return !is_first && newest != 0;
}

/// Determines the state of each instance on this node, and reports the changes.
void TrackerProcess::report_state_changes() {
  if (!has_any_notifications()) return;
  if (watcher_->take_network_change() || !are_addresses_current_) read_addresses();
  if (!are_addresses_current_) return;
  for (const auto& instance : calculator_.instances()) {
    const auto state = calculator_.instance_state(instance);
    if (!state || (fifos_.empty() && !has_notifications(instance))) continue;
    const auto acquired = acquired_at(instance);
    const auto [seen, is_first] = acquired_times_.try_emplace(instance.name, acquired.value_or(0));
    // Another node held the addresses at the same time, or in between. Its notify scripts may have moved external
    // state to that node, so MASTER is reported again.
    const bool is_new = had_address_conflict(instance) || (acquired && !is_first && *acquired != seen->second);
    if (acquired) seen->second = *acquired;
    const bool has_some = std::any_of(instance.addresses.begin(), instance.addresses.end(),
                                      [&](const std::string& one) { return addresses_.contains(one); });
    const auto held = acquired ? Held::all : has_some ? Held::some : Held::none;
    notify(instance, notify_state_.update(instance.name, state->is_eligible, held, is_new));
  }
}

/// Queues the scripts and mails for `events`, writes the events to the FIFOs, and saves the notification state.
void TrackerProcess::notify(const Instance& instance, const std::vector<std::string>& events) {
  if (events.empty()) return;
  const auto state = calculator_.instance_state(instance);
  const auto priority = state ? state->priority : instance.priority;
  auto& queue = notify_queues_[instance.name];
  auto& mails = notify_queues_[mail_queue_key];
  const bool is_first = queue.empty(), is_first_mail = mails.empty();
  for (const auto& event : events) {
    for (const auto& command : commands_for(instance, event, priority)) {
      queue.push_back(shell_process_for(command.text, command.user, command.extra_arguments));
      queue.back().timeout = notify_timeout;
    }
    for (const auto& line : fifo_lines_for(instance, event, priority)) fifos_.write_line(line);
    if (instance.sends_mail && !mail_.to.empty()) mails.push_back(mail_process_for(mail_, instance, event));
  }
  std::string text;
  for (const auto& [name, event] : notify_state_.last_events())
    if (name != run_id_key) text += fmt::format("{} {}\n", name, event);
  text += fmt::format("{} {}\n", run_id_key, env_.run_id);
  (void)io::write_file_durably(env_.state_file, text, 0644);
  if (is_first) run_next(instance.name);
  if (is_first_mail) run_next(mail_queue_key);
}

/// The scripts of one queue run one at a time, so that rapid state changes are reported in order.
void TrackerProcess::run_next(const std::string& name) {
  auto& queue = notify_queues_[name];
  if (queue.empty()) {
    if (is_idle() && on_finished_) loop_.post(on_finished_);
    return;
  }
  running_scripts_[name] = io::Child::run(loop_, queue.front(), [this, name](const io::ChildResult&) {
    destroy_later(running_scripts_[name]);
    notify_queues_[name].pop_front();
    run_next(name);
  });
}

bool TrackerProcess::is_idle() const {
  return std::all_of(notify_queues_.begin(), notify_queues_.end(), [](const auto& one) { return one.second.empty(); });
}

void TrackerProcess::cancel_checks() {
  watcher_.reset();
  timer_.cancel();
  republish_timer_.cancel();
  reasons_timer_.cancel();
  answers_timer_.cancel();
  addresses_timer_.cancel();
  running_.clear();
  async_checks_.clear();
}

void TrackerProcess::shut_down(bool is_stopped, std::function<void()> done) {
  if (is_stopped) ::unlink(scores_file(env_).c_str());  // these scores must not carry over to the next start
  if (is_stopped)
    for (const auto& instance : calculator_.instances())
      if (!fifos_.empty() || has_notifications(instance)) notify(instance, notify_state_.stop(instance.name));
  on_finished_ = std::move(done);
  if (is_idle()) loop_.post(on_finished_);
}

}  // namespace relevo::agents::tracker
