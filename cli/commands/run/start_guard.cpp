// The membership daemon always runs, so that the node can join at any time.
#include "cli/commands/run/start_guard.hpp"

#include <sodium.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "cli/commands/run/address_probe.hpp"
#include "cli/commands/run/node_setup.hpp"
#include "cli/supervisor/ring.hpp"
#include "cli/supervisor/supervisor.hpp"
#include "common/io/file.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"

namespace relevo::cli::run {
namespace {

constexpr std::chrono::milliseconds guard_interval{100}, ring_timeout{1000};
/// A node that starts beside a running cluster normally joins within this time, and needs no warning.
constexpr std::chrono::seconds join_time{2};
/// Two nodes can start an address at the same moment. They notice that within this time, and back off.
constexpr std::chrono::seconds race_time{2};
constexpr std::uint32_t longest_backoff_ms = 2000;
/// Another partition would hold all addresses, so the start need not wait for a probe of each one.
constexpr std::size_t enough_probes = 16;

}  // namespace

StartGuard::StartGuard(io::Root root)
    : root_(std::move(root)),
      is_holding_(io::file_exists(supervisor::resmgr_hold_file(root_))),
      has_released_(!is_holding_) {}

std::optional<std::chrono::milliseconds> StartGuard::poll(const std::optional<run_file::File>& file) {
  if (has_ended_) return std::nullopt;
  // The resource manager starts the stored addresses. FileSync probes those that a file adds.
  const auto stored = stored_file(root_);
  const auto addresses = virtual_ips_of(file && stored.groups.empty() ? *file : stored);
  const auto ring = supervisor::ask_ring_summary(root_, ring_timeout);
  if (is_holding_ || !is_any_local(addresses)) last_without_address_ = Clock::now();
  if ((ring && ring->members.size() > 1) || addresses.empty() || Clock::now() > last_without_address_ + race_time) {
    release(file);
    has_ended_ = true;
    return std::nullopt;
  }
  // The probes go on after a release, because the resource manager waits for some seconds before it acts alone.
  const auto& address = addresses[turn_ % addresses.size()];
  if (is_held_elsewhere(address)) {
    hold(ip_text(address.ip));
  } else if (!holder_gone_at_ || Clock::now() > *holder_gone_at_) {
    ++turn_;
    // An address that the file omits may have been given to another host.
    const bool probes_all = file && !added_virtual_ips(*file, stored).empty();
    ++unanswered_;
    if (unanswered_ < addresses.size() && (probes_all || unanswered_ < enough_probes))
      return std::chrono::milliseconds(0);
    release(file);
  }
  return guard_interval;
}

void StartGuard::hold(const std::string& address) {
  holder_gone_at_ = Clock::now() + holder_timeout + std::chrono::milliseconds(randombytes_uniform(longest_backoff_ms));
  unanswered_ = 0;
  if (Clock::now() > started_ + join_time && !std::exchange(has_reported_, true))
    log::write(Level::warning, msg::run::alone_beside_holder(address));
  if (!std::exchange(is_holding_, true))
    if (const auto held = hold_resource_manager(root_); !held) log::write(Level::error, held.error().reason);
  // The supervisor may have been starting the process at the time of the first answer.
  const auto process = supervisor::what_runs(root_).daemons[supervisor::resmgrd].process;
  if (std::exchange(stopped_pid_, process.pid) != process.pid) send_signal(process, SIGTERM);
}

void StartGuard::release(const std::optional<run_file::File>& file) {
  if (!std::exchange(is_holding_, false)) return;
  has_reported_ = false;
  has_released_ = true;
  // Whether the first CIB may have the addresses depends on the holder, which may have come or gone.
  if (file && is_new_node(root_) && (holder_gone_at_ || stored_file(root_).groups.empty()) &&
      supervisor::what_runs(root_).daemons[supervisor::resmgrd].process.pid == 0)
    if (const auto written = write_first_cib(root_, *file); !written) log::write(Level::error, written.error().reason);
  ::unlink(supervisor::resmgr_hold_file(root_).c_str());
}

}  // namespace relevo::cli::run
