// The shell of the watchdog core; see service.hpp.
#include "membership/watchdog/host/service.hpp"

#include <unistd.h>
#include <algorithm>
#include <ctime>
#include <memory>
#include <thread>
#include <utility>
#include <vector>
#include "common/config/fencing_section.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/dlm.hpp"
#include "common/io/file.hpp"
#include "common/log/background.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/watchdog.hpp"
#include "common/sbd/io/config_file.hpp"
#include "membership/watchdog/host/load_record.hpp"
#include "membership/watchdog/records.hpp"

namespace relevo::watchdog {
namespace {

/// Returns how long this host has been suspended since its boot. A delay between the two readings only lowers that.
Duration time_suspended() {
  const auto read = [](clockid_t clock) {
    timespec time{};
    ::clock_gettime(clock, &time);
    return std::chrono::seconds(time.tv_sec) + Duration(time.tv_nsec);
  };
  const auto since_boot = read(CLOCK_BOOTTIME);
  return since_boot - read(CLOCK_MONOTONIC);
}

}  // namespace

Result<sbd::Config> read_settings(const io::Root& root, const config::ClusterConfig& config) {
  if (!config::fencing_of(config).watchdog) return sbd::Config{};
  auto file = sbd::read_config(root);
  if (!file) return file;
  if (const auto layout = check_layout(config.quorum, file->devices.size()); !layout) return pass(layout.error());
  return file;
}

Service::Service(io::Loop& loop, const io::Root& root, NodeId self, Incarnation incarnation, ServiceHooks hooks)
    : loop_(loop),
      root_(root),
      self_(self),
      hooks_(std::move(hooks)),
      device_(root, io::boot_id()),
      worker_(loop),
      armed_(device_.armed()),
      is_simulated_(device_.is_simulated()),
      suspended_(time_suspended()),
      pause_(loop, root.state_dir() + "/watchdog-pause-ended"),
      resets_(loop, root.state_dir() + "/watchdog-resets", io::boot_id()),
      core_({self, incarnation.value, io::boot_id(), load_record(promises_path(), decode_promises).value_or(Promises{}),
             device_.armed(), device_.load_last_feed()},
            loop.now()),
      alarm_(loop, [this] { step(Tick{}); }),
      pause_timer_(loop),
      disk_cleanup_(loop),
      lockspace_timer_(loop),
      slow_read_(loop),
      holdings_(!io::dlm_lockspaces().empty()) {
  if (device_.was_idle()) holdings_.set_resources(Holdings::nothing);
  // The core has no output before it knows the membership.
  if (const auto holdings = holdings_.combined()) perform(core_.step(*holdings, loop.now()));
  update_lockspaces();
}

void Service::configure(const config::ClusterConfig& config) { apply_config(config, read_settings(root_, config)); }

void Service::reconfigure(const config::ClusterConfig& config) {
  const auto file = std::make_shared<Result<sbd::Config>>();
  loop_.offload([file, root = root_, config] { *file = read_settings(root, config); },
                [this, file, config, number = ++last_reconfiguration_] {
                  if (number != last_reconfiguration_) return;
                  slow_read_.cancel();
                  apply_config(config, *file);
                });
  // The other nodes use the new timers at once, so a stalled disk must not keep the old ones in force here.
  if (!settings_.enabled) return;
  slow_read_.after(100ms, [this, config] {
    apply_config(config, settings_.problem.empty() ? Result<sbd::Config>(settings_.sbd) : fail(settings_.problem));
  });
}

void Service::apply_config(const config::ClusterConfig& config, const Result<sbd::Config>& file) {
  for (const auto& node : config.nodes) names_[node.id] = node.name;
  const auto fencing = config::fencing_of(config);
  pause_.configure(fencing.watchdog ? fencing.paused_until : std::nullopt);
  settings_.enabled = fencing.watchdog;
  settings_.timers = timers_of(config.totem);
  settings_.problem = file ? UserMessage{} : file.error().reason;
  if (file && *file != settings_.sbd) {
    settings_.sbd = *file;
    for (const auto& warning : file->warnings) log::write(Level::warning, warning);
  }
  apply_settings();
}

void Service::apply_settings() {
  paused_until_ = pause_.update();
  settings_.paused = paused_until_.has_value();
  run(settings_);
  update_membership();
  watch_pause();
  close_unused_disks();
}

/// Polls, because the wall clock can be set.
void Service::watch_pause() {
  if (!settings_.paused) return pause_timer_.cancel();
  pause_timer_.after(1s, [this] { pause_.update() ? watch_pause() : apply_settings(); });
}

void Service::check_membership() {
  if (core_.is_enabled()) update_membership();
}

void Service::update_membership() {
  auto membership = hooks_.membership();
  if (membership == membership_) return;
  membership_ = std::move(membership);
  run(membership_);
}

bool Service::protect_lockspaces() {
  update_membership();
  update_lockspaces();
  const auto current = core_.state();
  const auto* local = current.find(self_);
  return holdings_.admits_lockspaces(local != nullptr ? local->mode : Mode::disabled);
}

/// Polls while there are lockspaces, because the kernel does not announce the end of one to this daemon.
void Service::update_lockspaces() {
  const auto before = holdings_.combined();
  holdings_.set_lockspaces(!io::dlm_lockspaces().empty());
  if (const auto after = holdings_.combined(); after && after != before) run(*after);
  if (!core_.is_enabled()) holdings_.on_disabled();
  if (holdings_.has_lockspaces()) lockspace_timer_.after(1s, [this] { update_lockspaces(); });
}

void Service::execute(const Command& command, const Reply& reply) {
  // Results that are due belong to the earlier requests.
  update_membership();
  const Status canceled = fail(ErrorKind::try_again, msg::watchdog::request_canceled());
  if (const auto* holdings = std::get_if<Holdings>(&command)) {
    answer(self_, canceled);
    replies_[self_] = reply;
    holdings_.set_resources(*holdings);
    run(holdings_.combined().value_or(*holdings));
    if (!holdings_.resources_wait()) answer(self_, {});
  } else if (const auto* request = std::get_if<FenceRequest>(&command)) {
    if (request->target == self_) return reply(fail(ErrorKind::invalid, msg::watchdog::invalid_target(self_)));
    answer(request->target, canceled);
    replies_[request->target] = reply;
    run(*request);
  } else {
    const auto& cancel = std::get<CancelFence>(command);
    if (cancel.target != self_) answer(cancel.target, canceled);
    run(cancel);
    reply("");
  }
}

void Service::answer(NodeId node, const Status& status) {
  const auto waiting = replies_.extract(node);
  if (!waiting.empty()) waiting.mapped()(status ? Result<std::string>("") : Result<std::string>(pass(status.error())));
}

void Service::step(const Input& input) {
  update_membership();
  run(input);
}

void Service::run(const Input& input) {
  if (stopped_) return;
  notice_suspend();
  step_core(input);
}

void Service::notice_suspend() {
  constexpr Duration measurement_error = 10ms;
  const auto suspended = time_suspended() - suspended_;
  if (suspended < measurement_error) return;
  suspended_ += suspended;
  step_core(Resumed{suspended});
}

void Service::step_core(const Input& input) {
  const auto output = core_.step(input, loop_.now());
  if (output.hold_confirmed) holdings_.on_confirmed();
  if (!core_.is_enabled()) holdings_.on_disabled();
  operate_device(output);
  // The file must be gone before the resource manager gets its permission.
  device_.set_idle(core_.holds_nothing());
  if (auto current = state(); current != published_) hooks_.publish(published_.emplace(std::move(current)));
  perform(output);
  track_expected_reset();
  if (const auto deadline = core_.next_deadline())
    alarm_.set(*deadline);
  else
    alarm_.clear();
}

void Service::operate_device(const Output& output) {
  if (output.last_feed) device_.save_last_feed(*output.last_feed);
  if (output.disarm) {
    armed_.reset();
    worker_.start([this] { device_.disarm(); }, [] {});
  }
  if (output.feed) {
    const auto fed = std::make_shared<Status>();
    worker_.start([this, fed, timeout = *output.feed] { *fed = device_.feed(timeout); },
                  [this, fed] { step(Fed{*fed ? UserMessage{} : fed->error().reason}); });
  }
  if (!output.arm) return;
  const auto armed = std::make_shared<Result<Armed>>();
  const auto answer = [this, armed] {
    if (!*armed) return step(ArmFailed{armed->error().reason});
    armed_ = **armed;
    is_simulated_ = device_.is_simulated();
    step(**armed);
  };
  worker_.start([this, armed, arming = *output.arm] { *armed = device_.arm(arming); }, answer);
}

void Service::perform(const Output& output) {
  log::write(output.notes);
  if (output.self_fence) return fence_host(*output.self_fence);
  for (const auto& packet : output.sends) hooks_.send(packet);
  if (output.ping_arbiter) hooks_.ping_arbiter();
  for (const auto& job : output.disk_jobs) start_job(job);
  if (output.disarm) disk_cleanup_.after(0s, [this] { close_unused_disks(); });
  if (output.store) store(*output.store);
  if (output.hold_confirmed) answer(self_, {});
  for (const auto& result : output.fence_results) answer(result.target, result.status);
}

void Service::start_job(DiskJob job) {
  if (job.own_slot.empty()) job.own_slot = names_[self_];
  if (job.kind == DiskJob::Kind::write && job.target_slot.empty()) job.target_slot = names_[job.target];
  disks_.try_emplace(job.path, loop_, [this](const DiskDone& done) { step(done); }).first->second.start(job);
}

void Service::close_unused_disks() {
  const auto& used = armed_ ? armed_->arming.disks : settings_.sbd.devices;
  std::erase_if(disks_, [&](const auto& disk) { return std::ranges::find(used, disk.first) == used.end(); });
}

void Service::store(const Promises& promises) {
  const auto result = std::make_shared<Stored>();
  loop_.offload(
      [result, path = promises_path(), bytes = encode(promises)] {
        if (const auto written = io::write_file_durably(path, as_text(bytes), 0600); !written)
          result->error = written.error().reason;
      },
      [this, result] { step(*result); });
}

void Service::track_expected_reset() {
  const bool expected = core_.expects_reset();
  if (expected == resets_.is_expected()) return;
  resets_.expect(expected ? msg::watchdog::proof_lost() : UserMessage{});
  if (expected)
    log::write(Level::warning, msg::watchdog::reset_expected());
  else
    log::write(Level::notice, msg::watchdog::reset_avoided());
}

void Service::fence_host(const SelfFence& fence) {
  resets_.expect(fence.reason);
  // A lab host shares its file systems with the machine, so it has nothing to flush.
  if (settings_.sbd.flush && !is_simulated_) std::thread(::sync).detach();
  log::flush(20ms);
  resets_.wait_until_saved(180ms);
  // A driver that hangs must not keep an armed host from resetting itself.
  const bool is_driver_busy = armed_ && !is_simulated_ && !worker_.wait_until_idle(20ms);
  if (!is_driver_busy) worker_.wait_until_idle();
  const auto fenced =
      is_driver_busy ? end_armed_host(fence.action) : device_.fence_host(fence.action, settings_.sbd.crashdump_timeout);
  if (!fenced) log::write(Level::error, fenced.error().reason);
}

void Service::stop() {
  // dlm.service stops just before this daemon.
  if (holdings_.has_lockspaces()) update_lockspaces();
  if (std::exchange(stopped_, true)) return;
  worker_.wait_until_idle();
  if (!device_.armed()) return;
  if (core_.holds_nothing()) {
    device_.disarm();
    return log::write(Level::notice, msg::watchdog::disarmed());
  }
  log::write(Level::warning, msg::watchdog::left_armed());
  if (!resets_.is_expected()) resets_.expect(msg::watchdog::stopped_while_active());
}

State Service::state() const {
  auto current = core_.state();
  current.paused_until = paused_until_;
  resets_.describe(current);
  return current;
}

}  // namespace relevo::watchdog
