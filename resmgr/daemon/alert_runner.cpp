// Starts the queued alert agents, logs their results, and stores the sequence number.
#include "resmgr/daemon/alert_runner.hpp"

#include <unistd.h>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "resmgr/alerts/run/child.hpp"

namespace relevo::resmgr {
namespace {

/// The limit for each recipient. A large failover causes many events at once, and its resource agents need the CPU.
constexpr std::size_t at_once = 8;
/// How long a clean exit waits for running alert agents.
constexpr auto patience_at_the_end = std::chrono::seconds(3);
/// The interval for checking an unusable agent again. The administrator may be about to install it.
constexpr auto missing_again_after = std::chrono::seconds(10);
/// The number of output lines that are logged for each call.
constexpr std::size_t lines_to_tell = 10;

void log_end(const std::string& name, Duration limit, const io::ChildResult& result) {
  if (!result.started)
    log::write(Level::error, "{}: {}", name, result.error);
  else if (result.timed_out)
    log::write(Level::warning, "{}: its program did not end within {} ms, and was ended", name, to_ms(limit));
  else if (result.signal != 0)
    log::write(Level::warning, "{}: its program was ended by signal {}", name, result.signal);
  else if (result.exit_code != 0)
    log::write(Level::warning, "{}: its program failed with code {}", name, result.exit_code);
  std::size_t told = 0;
  for (const auto& line : split(result.out + result.err, '\n'))
    if (!trim(line).empty() && ++told <= lines_to_tell)
      log::write(result.exit_code == 0 ? Level::info : Level::warning, "{}: {}", name, line);
}

}  // namespace

AlertRunner::AlertRunner(io::Loop& loop, io::Root root)
    : loop_(loop),
      root_(std::move(root)),
      environment_(root_, [](const Note& note) { log::write(note); }),
      file_(root_.run_dir() + "/alerts"),
      look_again_(loop),
      patience_(loop) {}

bool AlertRunner::goes_on() {
  const auto counted = io::read_file(file_);
  if (counted) sequence_ = parse_uint(trim(*counted)).value_or(0);
  save_sequence();
  return counted.has_value();
}

void AlertRunner::save_sequence() const {
  // A failed write is ignored. After a crash, the next process then reuses sequence numbers. If the file could not
  // be created at all, that process also assumes a clean start; see goes_on().
  (void)io::write_file_durably(file_, fmt::format("{}\n", sequence_), 0644);
}

void AlertRunner::say_once(const std::string& text) {
  if (said_.insert(text).second) log::write(Level::error, "{}", text);
}

void AlertRunner::watch(std::map<std::string, std::string> programs) {
  programs_ = std::move(programs);
  look();
}

void AlertRunner::look() {
  std::vector<std::string> missing;
  for (const auto& [alert, program] : programs_)
    if (const auto why = alerts::why_unusable(program); !why.empty())
      missing.push_back(fmt::format("alert {}: {}", alert, why));
  for (const auto& one : missing) say_once(one);
  if (missing.empty())
    look_again_.cancel();
  else
    look_again_.after(missing_again_after, [this] { look(); });
  if (auto text = join(missing, ", "); text != trouble_) on_trouble_(trouble_ = std::move(text));
}

void AlertRunner::run(std::vector<alerts::Call> calls) {
  if (calls.empty()) return;
  const auto at = alerts::moment_now();
  for (auto& call : calls) {
    const auto alert = call.alert;
    const auto name = fmt::format("alert {}{}{}", alert, call.recipient.empty() ? "" : " for ", call.recipient);
    auto spec = alerts::child_of(std::move(call), ++sequence_, at, root_);
    if (spec) {
      lanes_[name].waiting.push_back(std::move(*spec));
      start(name);
    } else {
      say_once(fmt::format("alert {}: {}", alert, spec.error().message));
    }
  }
  save_sequence();
}

void AlertRunner::start(const std::string& name) {
  auto& lane = lanes_[name];
  while (!lane.waiting.empty() && lane.running.size() < at_once) {
    auto spec = std::move(lane.waiting.front());
    lane.waiting.pop_front();
    const auto number = ++children_;
    const auto limit = spec.timeout;
    environment_.add_to(spec.environment);
    const ScopedDefaultOomScore oom_score;
    lane.running[number] =
        io::Child::run(loop_, std::move(spec), [this, name, number, limit](const io::ChildResult& result) {
          log_end(name, limit, result);
          // The Child object must not be destroyed inside its own callback, so that is deferred.
          loop_.post([this, name, number] { on_end(name, number); });
        });
  }
}

void AlertRunner::on_end(const std::string& name, std::uint64_t number) {
  auto& lane = lanes_[name];
  lane.running.erase(number);
  start(name);
  if (lane.running.empty()) lanes_.erase(name);
  if (lanes_.empty() && on_idle_) std::exchange(on_idle_, nullptr)();
}

void AlertRunner::finish(std::function<void()> done) {
  ::unlink(file_.c_str());
  if (lanes_.empty()) return done();
  on_idle_ = std::move(done);
  patience_.after(patience_at_the_end, [this] {
    if (on_idle_) std::exchange(on_idle_, nullptr)();
  });
}

}  // namespace relevo::resmgr
