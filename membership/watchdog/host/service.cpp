// The shell of the watchdog core; see service.hpp.
#include "membership/watchdog/host/service.hpp"

#include <unistd.h>
#include <algorithm>
#include <memory>
#include <thread>
#include <utility>
#include <vector>
#include "common/config/fencing_section.hpp"
#include "common/io/boot_id.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/watchdog.hpp"
#include "common/sbd/io/config_file.hpp"
#include "membership/watchdog/host/load_record.hpp"
#include "membership/watchdog/records.hpp"

namespace relevo::watchdog {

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
      resets_(loop, root.state_dir() + "/watchdog-resets", io::boot_id()),
      core_({self, incarnation.value, io::boot_id(), load_record(promises_path(), decode_promises).value_or(Promises{}),
             device_.armed(), device_.load_last_feed()},
            loop.now()),
      alarm_(loop, [this] { step(Tick{}); }),
      pause_timer_(loop),
      disk_cleanup_(loop) {
  // The core has no output before it knows the membership.
  if (device_.was_idle()) perform(core_.step(Holdings::nothing, loop.now()));
}

void Service::configure(const config::ClusterConfig& config) {
  for (const auto& node : config.nodes) names_[node.id] = node.name;
  const auto fencing = config::fencing_of(config);
  paused_until_ = fencing.watchdog ? fencing.paused_until : std::nullopt;
  settings_.enabled = fencing.watchdog;
  settings_.timers = timers_of(config.totem);
  const auto file = read_settings(root_, config);
  settings_.problem = file ? UserMessage{} : file.error().reason;
  if (file && *file != settings_.sbd) {
    settings_.sbd = *file;
    for (const auto& warning : file->warnings) log::write(Level::warning, warning);
  }
  apply_settings();
}

void Service::apply_settings() {
  settings_.paused = paused_until_ > loop_.wall();
  run(settings_);
  update_membership();
  watch_pause();
  close_unused_disks();
}

/// Polls, because the wall clock can be set.
void Service::watch_pause() {
  if (!settings_.paused) return pause_timer_.cancel();
  pause_timer_.after(1s, [this] { paused_until_ > loop_.wall() ? watch_pause() : apply_settings(); });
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

void Service::execute(const Command& command, const Reply& reply) {
  // Results that are due belong to the earlier requests.
  update_membership();
  const Status canceled = fail(ErrorKind::try_again, msg::watchdog::request_canceled());
  if (const auto* holdings = std::get_if<Holdings>(&command)) {
    answer(self_, canceled);
    replies_[self_] = reply;
    run(*holdings);
    if (!needs_confirmation(*holdings)) answer(self_, {});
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
  std::vector<Output> outputs;
  outputs.push_back(core_.step(input, loop_.now()));
  while (const auto result = operate_device(outputs.back())) outputs.push_back(core_.step(*result, loop_.now()));
  // The file must be gone before the resource manager gets its permission.
  device_.set_idle(core_.holds_nothing());
  if (auto current = state(); current != published_) hooks_.publish(published_.emplace(std::move(current)));
  for (const auto& output : outputs) perform(output);
  track_expected_reset();
  if (const auto deadline = core_.next_deadline())
    alarm_.set(*deadline);
  else
    alarm_.clear();
}

std::optional<Input> Service::operate_device(const Output& output) {
  if (output.last_feed) device_.save_last_feed(*output.last_feed);
  if (output.disarm) device_.disarm();
  if (output.feed) {
    const auto fed = device_.feed(*output.feed);
    return Fed{fed ? UserMessage{} : fed.error().reason};
  }
  if (!output.arm) return std::nullopt;
  auto armed = device_.arm(*output.arm);
  if (!armed) return ArmFailed{armed.error().reason};
  return std::move(*armed);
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
  const auto& used = device_.armed() ? device_.armed()->arming.disks : settings_.sbd.devices;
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
  if (settings_.sbd.flush && !device_.is_simulated()) std::thread(::sync).detach();
  resets_.wait_until_saved(200ms);
  if (const auto fenced = device_.fence_host(fence.action); !fenced) log::write(Level::error, fenced.error().reason);
}

void Service::stop() {
  if (std::exchange(stopped_, true) || !device_.armed()) return;
  if (core_.holds_nothing()) {
    device_.disarm();
    return log::write(Level::notice, msg::watchdog::disarmed());
  }
  log::write(Level::warning, msg::watchdog::left_armed());
  if (!resets_.is_expected()) resets_.expect(msg::watchdog::stopped_while_active());
}

State Service::state() const {
  auto current = core_.state();
  if (settings_.paused) current.paused_until = paused_until_;
  resets_.describe(current);
  return current;
}

}  // namespace relevo::watchdog
