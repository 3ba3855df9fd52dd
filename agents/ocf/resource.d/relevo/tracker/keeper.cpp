// The I/O of the tracker process: it runs checks, writes node attributes with attrd_updater, and runs notify scripts.
// Judge computes the scores, and Teller selects the events.
#include "agents/ocf/resource.d/relevo/tracker/keeper.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <memory>

#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "agents/ocf/resource.d/relevo/tracker/mail.hpp"
#include "agents/tracker/question.hpp"
#include "common/base/text.hpp"
#include "common/base/worth.hpp"
#include "common/io/file.hpp"
#include "common/net/lease.hpp"

namespace relevo::agents::tracker {
namespace {

/// A node that leaves the cluster loses its transient attributes, and the tracker is not notified. All attributes are
/// therefore published again every `say_again`. A failed update is repeated after `retry`.
constexpr Duration say_again = std::chrono::seconds(60), retry = std::chrono::seconds(1);
constexpr Duration longest_script = std::chrono::minutes(10);
constexpr Duration grace = std::chrono::seconds(2), reasons_later = std::chrono::seconds(1);
constexpr Duration longest_update = std::chrono::seconds(20);

const std::map<std::string, std::string>& environment() {
  static const std::map<std::string, std::string> all = {
      {"PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}, {"HOME", "/"}, {"LC_ALL", "C.UTF-8"}};
  return all;
}

/// Keys that share a map or a file with instance names. No instance name begins with a dot.
constexpr const char* of_cluster = ".";
constexpr const char* of_mail = ".mail";

/// Parses a state file with lines of the form `KEY VALUE`. The notification state has a line `INSTANCE EVENT` for each
/// instance, and a line with the key `of_cluster` for the cluster run in which the events were reported.
std::map<std::string, std::string> remembered(const std::string& file) {
  std::map<std::string, std::string> out;
  if (const auto text = io::read_file(file, 1U << 20))
    for (const auto& line : split(*text, '\n'))
      if (const auto parts = words(line); parts.size() == 2) out[parts[0]] = parts[1];
  return out;
}

/// Returns the lines that the previous tracker process of this resource saved: the names of its instances, and its
/// cluster run with the prefix `of_cluster`.
std::vector<std::string> published_before(const Keeper::Surroundings& around) {
  return split(io::read_file(around.memory + ".published").value_or(""), '\n');
}

/// Returns whether this is the first tracker process since the cluster was started on this node.
bool is_new_life(const Keeper::Surroundings& around) {
  const auto before = published_before(around);
  return std::find(before.begin(), before.end(), of_cluster + around.life) == before.end();
}

std::string worths_file(const Keeper::Surroundings& around) { return around.memory + ".worths"; }

/// Returns the scores that the previous tracker process published.
Judge::Worths worths_before(const Keeper::Surroundings& around) {
  Judge::Worths out;
  for (const auto& [name, value] : remembered(worths_file(around)))
    if (const auto worth = parse_int(value)) out[name] = worth;
  return out;
}

/// An instance without addresses is represented by a Dummy resource. Returns the path of that resource's state file.
std::string stand_in(const Keeper::Surroundings& around, const Instance& instance) {
  return fmt::format("{}/Dummy-{}.state", around.folder, instance.name);
}

/// Returns the modification time of a file, or nothing if it does not exist.
std::optional<Birthday> written_at(const std::string& file) {
  struct stat status{};
  if (::stat(file.c_str(), &status) != 0) return std::nullopt;
  return static_cast<Birthday>(status.st_mtim.tv_sec) * 1'000'000'000 + static_cast<Birthday>(status.st_mtim.tv_nsec);
}

/// Returns whether the instance has a notify script or sends mail.
bool is_told(const Instance& instance) {
  return instance.sends_mail || std::any_of(instance.listeners.begin(), instance.listeners.end(),
                                            [](const Listener& one) { return !one.scripts.empty(); });
}

}  // namespace

Keeper::Keeper(io::Loop& loop, Rules rules, Surroundings around)
    : loop_(loop),
      mail_(rules.mail),
      judge_(rules, is_new_life(around), worths_before(around)),
      around_(std::move(around)),
      timer_(loop),
      again_(loop),
      tell_timer_(loop),
      teller_(remembered(around_.memory)),
      pipes_(loop, std::move(rules.pipes)),
      watcher_(std::make_unique<Watcher>(loop, is_anybody_told(), [this] { on_news(); })) {}

bool Keeper::is_anybody_told() const {
  const auto& all = judge_.instances();
  return !pipes_.empty() || std::any_of(all.begin(), all.end(), is_told);
}

/// Deletes the attributes of instances that are no longer in this node's rules. A stale score would keep attracting the
/// virtual IP to this node. Also creates the tracked files, and saves the current instances for the next process.
void Keeper::withdraw_old() {
  const auto& all = judge_.instances();
  for (const auto& name : published_before(around_))
    if (!name.empty() && !name.starts_with(of_cluster) &&
        std::none_of(all.begin(), all.end(), [&](const auto& one) { return one.name == name; }))
      send(worth::attribute_of(name), std::nullopt);
  make_numbers(is_new_life(around_));
  std::string names = of_cluster + around_.life + "\n";
  for (const auto& instance : all) names += instance.name + "\n";
  (void)io::write_file_durably(around_.memory + ".published", names, 0644);
}

/// Creates the tracked files that have an initial value (`init-NAME`).
void Keeper::make_numbers(bool is_new_life) {
  for (const auto& [name, check] : judge_.checks())
    if (!check.first_number.empty() && (!io::file_exists(check.script) || (check.is_overwritten && is_new_life))) {
      // The directory may be in /run, which is empty after a boot.
      (void)io::make_directories(check.script.substr(0, check.script.rfind('/')), 0755);
      (void)io::write_file_durably(check.script, check.first_number + "\n", 0644);
    }
}

void Keeper::begin() {
  withdraw_old();
  pipes_.begin();
  const auto& all = judge_.instances();
  // The cluster was restarted so quickly that the previous process did not report STOP. Report it now.
  if (const auto told = teller_.told().find(of_cluster); told != teller_.told().end() && told->second != around_.life)
    for (const auto& instance : all) tell(instance, teller_.stop(instance.name));
  for (const auto& instance : all) {
    if (instance.addresses.empty()) (void)watcher_->hears_of_file(stand_in(around_, instance));
    if (is_anybody_told())
      for (const auto& address : instance.addresses)
        (void)watcher_->hears_of_file(net::claim_path(around_.folder, without_interface(address)));
  }
  step();
  repeat();
}

/// Destroys a child on a later turn of the loop, because the caller is that child's own completion handler.
void Keeper::end_later(std::unique_ptr<io::Child>& child) {
  loop_.post([kept = std::make_shared<std::unique_ptr<io::Child>>(std::move(child))] {});
}

/// Starts one check. Tracked files and carrier, file and process checks finish at once. The others call step() later.
void Keeper::run(const Check& check) {
  if (check.is_number) {
    const bool is_watched = watcher_->hears_of_file(check.script);
    const auto text = io::read_file(check.script, 4096);
    const auto number = text ? tracked_number(*text) : 0;
    return judge_.has_ended(check.name, number == 0, number, is_watched);
  }
  if (const auto question = question_for(check.script)) {
    const bool is_watched = question->kind == Question::Kind::carrier ? watcher_->hears_of_cables()
                            : question->kind == Question::Kind::file  ? watcher_->hears_of_file(question->name)
                                                                      : false;
    if (!asks_others(*question))
      return judge_.has_ended(check.name, answer(*question, &processes_[check.name]), 0, is_watched);
    inquiries_[check.name] =
        std::make_unique<Inquiry>(loop_, *question, check.timeout, [this, name = check.name](bool is_well) {
          judge_.has_ended(name, is_well);
          step();
        });
    return;
  }
  auto spec = shell_for(check.script, check.user);
  spec.timeout = check.timeout;
  spec.grace = grace;
  running_[check.name] = io::Child::run(loop_, spec, [this, name = check.name](const io::ChildResult& result) {
    end_later(running_[name]);
    judge_.has_ended(name, result.started && !result.timed_out && result.exit_code == 0);
    step();
  });
}

/// The addresses come from the kernel, so it does not matter which program added them. An instance without addresses
/// is present if the state file of its Dummy resource exists.
std::optional<Birthday> Keeper::birthday(const Instance& instance,
                                         const std::map<std::string, Birthday>& addresses) const {
  if (instance.addresses.empty()) return written_at(stand_in(around_, instance));
  Birthday out = 0;
  for (const auto& address : instance.addresses) {
    const auto found = addresses.find(address);
    if (found == addresses.end()) return std::nullopt;
    out = std::max(out, found->second);
  }
  return out;
}

/// Runs the checks that are due, publishes changed scores, reports state changes, and sets the timer for the next step.
void Keeper::step() {
  const auto wall = std::chrono::system_clock::now().time_since_epoch();
  for (const auto* check : judge_.due(loop_.now(), wall - loop_.now().time_since_epoch())) run(*check);
  const auto is_here = [this](const Instance& instance) {
    return birthday(instance, own_addresses(judge_.instances())).has_value();
  };
  const auto changes = judge_.changes(loop_.now(), is_here);
  for (const auto& [instance, worth] : changes)
    send(worth::attribute_of(instance), worth ? std::optional(std::to_string(*worth)) : std::nullopt);
  if (!changes.empty()) remember_worths();
  // The reasons are only for display. They are published later, so that their update does not delay a failover.
  const auto now = loop_.wall().seconds;
  if (told_reasons_ != judge_.reasons(now) && !std::exchange(is_to_tell_, true))
    tell_timer_.after(reasons_later, [this, now] {
      is_to_tell_ = false;
      told_reasons_ = judge_.reasons(now);
      send(worth::reasons_of(around_.name),
           told_reasons_->empty() ? std::nullopt : std::optional(worth::to_text(*told_reasons_)));
    });
  look();
  // A check that finished at once may already be due again.
  if (const auto next = judge_.next()) timer_.at(std::max(*next, loop_.now()), [this] { step(); });
}

/// Saves the published scores for the process that replaces this one when the rules change.
void Keeper::remember_worths() const {
  std::string text;
  for (const auto& [instance, worth] : judge_.published())
    if (worth) text += fmt::format("{} {}\n", instance, *worth);
  (void)io::write_file_durably(worths_file(around_), text, 0644);
}

void Keeper::on_news() {
  judge_.has_news(loop_.now());
  step();
}

/// Publishes all attributes again and repeats all watched checks, once every `say_again`.
void Keeper::repeat() {
  again_.after(say_again, [this] {
    judge_.forget_published();
    told_reasons_.reset();
    on_news();  // inotify does not report a file system that is mounted over a watched directory
    repeat();
  });
}

void Keeper::send(const std::string& name, std::optional<std::string> value) {
  sending_[name].wanted = std::move(value);
  send(name);
}

/// Runs at most one attrd_updater for each attribute, so that an older value cannot overwrite a newer one.
void Keeper::send(const std::string& name) {
  auto& sending = sending_[name];
  if (sending.child) {
    sending.is_waiting = true;
    return;
  }
  io::ChildSpec spec;
  spec.program = around_.updater;
  spec.arguments = {"--name", name};
  if (sending.wanted)
    spec.arguments.insert(spec.arguments.end(), {"--update", *sending.wanted});
  else
    spec.arguments.emplace_back("--delete");
  spec.environment = environment();
  spec.timeout = longest_update;
  sending.child = io::Child::run(loop_, spec, [this, name](const io::ChildResult& result) {
    auto& done = sending_[name];
    end_later(done.child);
    const bool has_arrived = result.exit_code == 0;
    if (has_arrived && !std::exchange(done.is_waiting, false)) return;
    if (has_arrived) return send(name);
    // The update fails during a membership change, and before the cluster is ready.
    auto timer = std::make_shared<io::Timer>(loop_);
    timer->after(retry, [this, name, timer] { send(name); });
  });
}

/// Returns whether, since the last call, another node has released all addresses of the instance while this node held
/// them too. The resource manager writes a claim file for each such address after a split-brain.
bool Keeper::was_contested(const Instance& instance) {
  std::vector<Birthday> claims;
  claims.reserve(instance.addresses.size());
  for (const auto& address : instance.addresses)
    claims.push_back(written_at(net::claim_path(around_.folder, without_interface(address))).value_or(0));
  if (claims.empty()) return false;
  const auto [oldest, newest] = std::minmax_element(claims.begin(), claims.end());
  auto& seen = seen_claims_.try_emplace(instance.name, *newest).first->second;
  if (*oldest <= seen) return false;
  seen = *newest;
  return true;
}

/// Determines the state of each instance on this node, and reports the changes.
void Keeper::look() {
  if (!is_anybody_told()) return;
  const auto addresses = own_addresses(judge_.instances());
  for (const auto& instance : judge_.instances()) {
    const auto standing = judge_.standing(instance.name);
    if (!standing || (pipes_.empty() && !is_told(instance))) continue;
    const auto here = birthday(instance, addresses);
    const auto [seen, is_first] = seen_here_.try_emplace(instance.name, here.value_or(0));
    // Another node held the addresses at the same time, or in between. Its notify scripts may have moved external
    // state to that node, so MASTER is reported again.
    const bool is_new = was_contested(instance) || (here && !is_first && *here != seen->second);
    if (here) seen->second = *here;
    const bool has_some = std::any_of(instance.addresses.begin(), instance.addresses.end(),
                                      [&](const std::string& one) { return addresses.contains(one); });
    const auto held = here ? Held::all : has_some ? Held::some : Held::none;
    tell(instance, teller_.look(instance.name, standing->may_have, held, is_new));
  }
}

/// Queues the scripts and mails for `events`, writes the events to the FIFOs, and saves the notification state.
void Keeper::tell(const Instance& instance, const std::vector<std::string>& events) {
  if (events.empty()) return;
  const auto standing = judge_.standing(instance.name);
  const auto priority = standing ? standing->priority : instance.priority;
  auto& queue = scripts_[instance.name];
  auto& mails = scripts_[of_mail];
  const bool is_first = queue.empty(), is_first_mail = mails.empty();
  for (const auto& event : events) {
    for (const auto& command : commands_for(instance, event, priority)) {
      queue.push_back(shell_for(command.text, command.user, command.more));
      queue.back().timeout = longest_script;
    }
    for (const auto& line : lines_for(instance, event, priority)) pipes_.tell(line);
    if (instance.sends_mail && !mail_.to.empty()) mails.push_back(mail_about(mail_, instance, event));
  }
  std::string text;
  for (const auto& [name, event] : teller_.told())
    if (name != of_cluster) text += fmt::format("{} {}\n", name, event);
  text += fmt::format("{} {}\n", of_cluster, around_.life);
  (void)io::write_file_durably(around_.memory, text, 0644);
  if (is_first) run_next(instance.name);
  if (is_first_mail) run_next(of_mail);
}

/// The scripts of one queue run one at a time, so that rapid state changes are reported in order.
void Keeper::run_next(const std::string& name) {
  auto& queue = scripts_[name];
  if (queue.empty()) {
    if (is_idle() && ended_) loop_.post(ended_);
    return;
  }
  telling_[name] = io::Child::run(loop_, queue.front(), [this, name](const io::ChildResult&) {
    end_later(telling_[name]);
    scripts_[name].pop_front();
    run_next(name);
  });
}

bool Keeper::is_idle() const {
  return std::all_of(scripts_.begin(), scripts_.end(), [](const auto& one) { return one.second.empty(); });
}

void Keeper::pause() {
  watcher_.reset();
  timer_.cancel();
  again_.cancel();
  tell_timer_.cancel();
  running_.clear();
  inquiries_.clear();
}

void Keeper::end(bool is_stopped, std::function<void()> done) {
  if (is_stopped) ::unlink(worths_file(around_).c_str());  // these scores must not carry over to the next start
  if (is_stopped)
    for (const auto& instance : judge_.instances())
      if (!pipes_.empty() || is_told(instance)) tell(instance, teller_.stop(instance.name));
  ended_ = std::move(done);
  if (is_idle()) loop_.post(ended_);
}

}  // namespace relevo::agents::tracker
