// See keeper.hpp.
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

/// A node that was away has lost its attributes, and nobody tells the tracker.
constexpr Duration say_again = std::chrono::seconds(60), retry = std::chrono::seconds(1);
constexpr Duration longest_script = std::chrono::minutes(10);
constexpr Duration grace = std::chrono::seconds(2), reasons_later = std::chrono::seconds(1);
constexpr Duration longest_update = std::chrono::seconds(20);

const std::map<std::string, std::string>& environment() {
  static const std::map<std::string, std::string> all = {
      {"PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}, {"HOME", "/"}, {"LC_ALL", "C.UTF-8"}};
  return all;
}

constexpr const char* of_cluster = ".";  ///< no instance's name begins so
constexpr const char* of_mail = ".mail";

/// Lines of `INSTANCE EVENT`, and one with the cluster's life in which that was told.
std::map<std::string, std::string> remembered(const std::string& file) {
  std::map<std::string, std::string> out;
  if (const auto text = io::read_file(file, 1U << 20))
    for (const auto& line : split(*text, '\n'))
      if (const auto parts = words(line); parts.size() == 2) out[parts[0]] = parts[1];
  return out;
}

/// What was published last by a tracker of this name: instances, and the cluster's life in which that was.
std::vector<std::string> published_before(const Keeper::Surroundings& around) {
  return split(io::read_file(around.memory + ".published").value_or(""), '\n');
}

bool is_new_life(const Keeper::Surroundings& around) {
  const auto before = published_before(around);
  return std::find(before.begin(), before.end(), of_cluster + around.life) == before.end();
}

std::string worths_file(const Keeper::Surroundings& around) { return around.memory + ".worths"; }

Judge::Worths worths_before(const Keeper::Surroundings& around) {
  Judge::Worths out;
  for (const auto& [name, value] : remembered(worths_file(around)))
    if (const auto worth = parse_int(value)) out[name] = worth;
  return out;
}

/// What an instance without addresses has instead.
std::string stand_in(const Keeper::Surroundings& around, const Instance& instance) {
  return fmt::format("{}/Dummy-{}.state", around.folder, instance.name);
}

/// When it was written last; nothing: it is not there.
std::optional<Birthday> written_at(const std::string& file) {
  struct stat status{};
  if (::stat(file.c_str(), &status) != 0) return std::nullopt;
  return static_cast<Birthday>(status.st_mtim.tv_sec) * 1'000'000'000 + static_cast<Birthday>(status.st_mtim.tv_nsec);
}

/// Whether anybody wants to hear of it.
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

/// A server that has no part in an address any more would go on to ask for it.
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

/// Files for a number that people want to find there.
void Keeper::make_numbers(bool is_new_life) {
  for (const auto& [name, check] : judge_.checks())
    if (!check.first_number.empty() && (!io::file_exists(check.script) || (check.is_overwritten && is_new_life))) {
      // After a boot nothing is in /run.
      (void)io::make_directories(check.script.substr(0, check.script.rfind('/')), 0755);
      (void)io::write_file_durably(check.script, check.first_number + "\n", 0644);
    }
}

void Keeper::begin() {
  withdraw_old();
  pipes_.begin();
  const auto& all = judge_.instances();
  // The cluster was stopped and started so quickly that nobody was told.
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

/// From within a child's own handler: it must outlive that.
void Keeper::end_later(std::unique_ptr<io::Child>& child) {
  loop_.post([kept = std::make_shared<std::unique_ptr<io::Child>>(std::move(child))] {});
}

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

/// Asked of the kernel: whoever has brought the addresses here. One without addresses has a stand-in, with a file.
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
  // The reasons are for people: they must not stand in the way of an address that moves.
  const auto now = loop_.wall().seconds;
  if (told_reasons_ != judge_.reasons(now) && !std::exchange(is_to_tell_, true))
    tell_timer_.after(reasons_later, [this, now] {
      is_to_tell_ = false;
      told_reasons_ = judge_.reasons(now);
      send(worth::reasons_of(around_.name),
           told_reasons_->empty() ? std::nullopt : std::optional(worth::to_text(*told_reasons_)));
    });
  look();
  // What was answered at once may be due again before anything else happens.
  if (const auto next = judge_.next()) timer_.at(std::max(*next, loop_.now()), [this] { step(); });
}

/// For the tracker that gets other rules.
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

void Keeper::repeat() {
  again_.after(say_again, [this] {
    judge_.forget_published();
    told_reasons_.reset();
    on_news();  // another file system in the place of a folder is no news to the kernel
    repeat();
  });
}

void Keeper::send(const std::string& name, std::optional<std::string> value) {
  sending_[name].wanted = std::move(value);
  send(name);
}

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
    // The cluster is changing its members, or is not there yet.
    auto timer = std::make_shared<io::Timer>(loop_);
    timer->after(retry, [this, name, timer] { send(name); });
  });
}

/// Since the last look another server has given up the last of its addresses.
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

void Keeper::look() {
  if (!is_anybody_told()) return;
  const auto addresses = own_addresses(judge_.instances());
  for (const auto& instance : judge_.instances()) {
    const auto standing = judge_.standing(instance.name);
    if (!standing || (pipes_.empty() && !is_told(instance))) continue;
    const auto here = birthday(instance, addresses);
    const auto [seen, is_first] = seen_here_.try_emplace(instance.name, here.value_or(0));
    // Another server had it, too, or meanwhile, and may have taken along what scripts bring somewhere.
    const bool is_new = was_contested(instance) || (here && !is_first && *here != seen->second);
    if (here) seen->second = *here;
    const bool has_some = std::any_of(instance.addresses.begin(), instance.addresses.end(),
                                      [&](const std::string& one) { return addresses.contains(one); });
    const auto held = here ? Held::all : has_some ? Held::some : Held::none;
    tell(instance, teller_.look(instance.name, standing->may_have, held, is_new));
  }
}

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

/// One at a time, so that scripts of quick changes cannot overtake each other.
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
  if (is_stopped) ::unlink(worths_file(around_).c_str());  // whoever comes later has nothing to go on from
  if (is_stopped)
    for (const auto& instance : judge_.instances())
      if (!pipes_.empty() || is_told(instance)) tell(instance, teller_.stop(instance.name));
  ended_ = std::move(done);
  if (is_idle()) loop_.post(ended_);
}

}  // namespace relevo::agents::tracker
