// Starts the queued alert agents, logs their results, and stores the sequence number.
#include "resmgr/daemon/alert_runner.hpp"

#include <unistd.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/daemon/agent_files.hpp"
#include "resmgr/events/alerts/run/child.hpp"
#include "resmgr/model/secret.hpp"
#include "resmgr/secrets/output_mask.hpp"

namespace relevo::resmgr {
namespace {

/// The limit for each recipient. A large failover causes many events at once, and its resource agents need the CPU.
constexpr std::size_t max_parallel_alerts = 8;
/// How long a clean exit waits for running alert agents.
constexpr auto alert_exit_timeout = std::chrono::seconds(3);
/// The interval for checking an unusable agent again. The administrator may be about to install it.
constexpr auto agent_recheck_interval = std::chrono::seconds(10);
/// The number of output lines that are logged for each call.
constexpr std::size_t max_logged_lines = 10;

void log_alert_result(const UserMessage& name, Duration limit, const io::ChildResult& result,
                      const secrets::OutputMask& mask) {
  if (!result.started)
    log::write(Level::error, msg::general::context(name, result.error));
  else if (result.timed_out)
    log::write(Level::warning, msg::resmgrd::alert_timed_out(name, to_ms(limit)));
  else if (result.signal != 0)
    log::write(Level::warning, msg::resmgrd::alert_killed(name, result.signal));
  else if (result.exit_code != 0)
    log::write(Level::warning, msg::resmgrd::alert_failed(name, result.exit_code));
  std::size_t logged = 0;
  for (const auto& line : split(mask.apply(result.out + result.err), '\n'))
    if (!trim(line).empty() && ++logged <= max_logged_lines)
      log::write(result.exit_code == 0 ? Level::info : Level::warning, msg::general::context(name, line));
}

}  // namespace

AlertRunner::AlertRunner(io::Loop& loop, io::Root root)
    : loop_(loop),
      root_(std::move(root)),
      environment_(loop, root_, [](const Note& note) { log::write(note); }),
      file_(root_.run_dir() + "/alerts"),
      recheck_timer_(loop),
      exit_timer_(loop),
      file_checker_(loop.context(), io::Worker::AtEnd::leave) {}

bool AlertRunner::restore_sequence() {
  const auto saved = io::read_file(file_);
  if (saved) sequence_ = parse_uint(trim(*saved)).value_or(0);
  save_sequence();
  return saved.has_value();
}

void AlertRunner::save_sequence() const {
  // A failed write is ignored. After a crash, the next process then reuses sequence numbers. If the file could not
  // be created at all, that process also assumes a clean start; see restore_sequence().
  (void)io::write_file_durably(file_, fmt::format("{}\n", sequence_), 0644);
}

void AlertRunner::log_once(const UserMessage& error) {
  if (logged_errors_.insert(error).second) log::write(Level::error, error);
}

void AlertRunner::set_agents(std::map<std::string, std::string> programs) {
  programs_ = std::move(programs);
  check_agents();
}

void AlertRunner::check_agents() {
  if (programs_.empty() && agent_errors_.empty() && checks_ == 0) return recheck_timer_.cancel();
  ++checks_;
  const auto missing = std::make_shared<std::vector<UserMessage>>();
  file_checker_.add(
      [missing, programs = programs_] {
        for (const auto& [alert, program] : programs)
          if (const auto why = alerts::why_unusable(program); !why.empty())
            missing->push_back(msg::resmgrd::alert_error(alert, why));
      },
      [this, missing] {
        if (--checks_ == 0) on_agents_checked(*missing);
      });
}

void AlertRunner::on_agents_checked(const std::vector<UserMessage>& missing) {
  for (const auto& one : missing) log_once(one);
  if (missing.empty())
    recheck_timer_.cancel();
  else
    recheck_timer_.after(agent_recheck_interval, [this] { check_agents(); });
  agent_errors_ = missing;
  publish_errors();
}

void AlertRunner::set_delivery_error(const std::string& alert, const UserMessage& error) {
  const auto named = error.empty() ? error : msg::resmgrd::alert_error(alert, error);
  if (std::exchange(delivery_errors_[alert], named) != named && !named.empty()) log::write(Level::warning, named);
  if (named.empty()) delivery_errors_.erase(alert);
  publish_errors();
}

void AlertRunner::publish_errors() {
  auto all = agent_errors_;
  for (const auto& [alert, error] : delivery_errors_) {
    // A missing sendmail also makes each delivery fail.
    const auto is_same_alert = [&](const UserMessage& one) { return one.argument("alert") == error.argument("alert"); };
    if (std::ranges::none_of(agent_errors_, is_same_alert)) all.push_back(error);
  }
  if (auto errors = join_messages(all, ", "); errors != errors_) on_errors_changed_(errors_ = std::move(errors));
}

void AlertRunner::preload(const std::string& program, std::function<void()> done) {
  file_checker_.add([program] { preload_program(program); }, std::move(done));
}

void AlertRunner::run(std::vector<alerts::Call> calls) {
  if (calls.empty()) return;
  const auto at = alerts::event_time_now();
  for (auto& call : calls) {
    const auto alert = call.alert;
    // A recipient can be a URL with a password.
    const auto recipient = model::without_embedded_secrets(std::string_view(call.recipient));
    const auto name =
        recipient.empty() ? msg::resmgrd::alert_name(alert) : msg::resmgrd::alert_name_with_recipient(alert, recipient);
    ++preparing_;
    const auto spec = std::make_shared<Result<io::ChildSpec>>();
    file_checker_.add(
        [spec, call = std::move(call), sequence = ++sequence_, at, root = root_]() mutable {
          *spec = alerts::make_child_spec(std::move(call), sequence, at, root);
          if (*spec) preload_program((*spec)->program);
        },
        [this, name, alert, spec] {
          environment_.refresh([this, name, alert, spec] { enqueue(name, alert, std::move(*spec)); });
        });
  }
  save_sequence();
}

void AlertRunner::enqueue(const UserMessage& name, const std::string& alert, Result<io::ChildSpec> spec) {
  --preparing_;
  if (!spec) {
    log_once(msg::resmgrd::alert_error(alert, spec.error().reason));
    return notify_if_idle();
  }
  queues_[name].waiting.push_back(std::move(*spec));
  start(name);
}

void AlertRunner::start(const UserMessage& name) {
  auto& queue = queues_[name];
  while (!queue.waiting.empty() && queue.running.size() < max_parallel_alerts) {
    auto spec = std::move(queue.waiting.front());
    queue.waiting.pop_front();
    const auto number = ++last_child_id_;
    const auto limit = spec.timeout;
    // An alert agent receives its options and its recipient as environment variables.
    const secrets::OutputMask mask(spec.environment);
    environment_.add_to(spec.environment);
    const ScopedDefaultOomScore oom_score;
    queue.running[number] =
        io::Child::run(loop_, std::move(spec), [this, name, number, limit, mask](const io::ChildResult& result) {
          log_alert_result(name, limit, result, mask);
          // The Child object must not be destroyed inside its own callback, so that is deferred.
          loop_.post([this, name, number] { on_end(name, number); });
        });
  }
}

void AlertRunner::on_end(const UserMessage& name, std::uint64_t number) {
  auto& queue = queues_[name];
  queue.running.erase(number);
  start(name);
  if (queue.running.empty()) queues_.erase(name);
  notify_if_idle();
}

void AlertRunner::notify_if_idle() {
  if (queues_.empty() && preparing_ == 0 && on_idle_) std::exchange(on_idle_, nullptr)();
}

void AlertRunner::finish(std::function<void()> done) {
  ::unlink(file_.c_str());
  if (queues_.empty() && preparing_ == 0) return done();
  on_idle_ = std::move(done);
  exit_timer_.after(alert_exit_timeout, [this] {
    if (on_idle_) std::exchange(on_idle_, nullptr)();
  });
}

}  // namespace relevo::resmgr
