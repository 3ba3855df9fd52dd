// Reads the owners' processes from /proc, and sends what resmgr/temporary has decided.
#include "resmgr/daemon/temporary_settings.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "common/io/boot_id.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/daemon/process_table.hpp"
#include "resmgr/model/feature_level.hpp"

namespace relevo::resmgr {
namespace {

/// The local socket numbers its connections from 1, so it never uses this one.
constexpr controller::ConnectionId temporary_settings_connection(UINT64_MAX - 4);
constexpr auto owner_poll_interval = std::chrono::milliseconds(500);
/// Another resource can keep the cluster busy without end. That must not keep the ban of a move in place.
constexpr auto longest_wait_for_move = std::chrono::minutes(5);
constexpr std::size_t remembered_runs = 256;

}  // namespace

TemporarySettings::TemporarySettings(io::Loop& loop, const controller::Controller& controller, OnInput on_input,
                                     OnEvent on_event)
    : loop_(loop),
      controller_(controller),
      on_input_(std::move(on_input)),
      on_event_(std::move(on_event)),
      timer_(loop),
      boot_(io::boot_id()) {}

temporary::Owner TemporarySettings::owner_for(pid_t sender, std::string node) const {
  // If the process has exited already, no later process with its ID has the start time 0.
  return {std::move(node), boot_, sender, read_process(sender).value_or(ProcessInfo{}).start};
}

bool TemporarySettings::has_ended(const temporary::Owner& owner) const {
  const auto process = read_process(static_cast<pid_t>(owner.pid));
  return !process || process->has_exited || process->start != owner.start ||
         std::ranges::count(ended_runs_, owner.token()) != 0;
}

void TemporarySettings::add_records(cib::Change& change, temporary::Intent intent, pid_t sender) const {
  if (!intent.claim && !temporary::has_records(controller_.document())) return;
  // Such a partition would refuse the whole change. The DC removes an outdated record later.
  if (controller_.takes_only_attributes()) return;
  const auto state = controller_.summary();
  // A member of release 0.4.0 could alter the setting without ending its record.
  if (state.feature_level < model::level_of_0_5) intent.claim.reset();
  std::ranges::move(temporary::record_operations(controller_.document(), change, intent,
                                                 owner_for(sender, state.local_node), state.fences),
                    std::back_inserter(change.operations));
}

void TemporarySettings::end_run(pid_t sender, std::uint64_t run) {
  auto owner = owner_for(sender, {});
  owner.run = run;
  // The record can arrive later, after a commit that has timed out.
  ended_runs_.push_back(owner.token());
  if (ended_runs_.size() > remembered_runs) ended_runs_.pop_front();
}

void TemporarySettings::observe(const controller::Output& output) {
  for (const auto& reply : output.replies) {
    if (reply.connection != temporary_settings_connection || reply.id != cleanup_request_) continue;
    cleanup_request_.reset();
    // After a refusal, the next evaluation tries again.
    if (std::holds_alternative<Error>(reply.answer)) continue;
    controller::Output events;
    events.change_number = output.change_number;
    for (const auto& message : cleanup_events_) {
      events.notes.push_back({Level::notice, message});
      events.told.push_back({message, "temporary-" + cib::configuration_version(controller_.version()), true});
    }
    on_event_(events);
  }
  if (!is_scheduled_) schedule();
}

void TemporarySettings::schedule() {
  is_scheduled_ = has_report_ || temporary::has_records(controller_.document());
  if (is_scheduled_) timer_.after(owner_poll_interval, [this] { evaluate(); });
}

void TemporarySettings::evaluate() {
  if (const auto state = controller_.summary(); state.synced) {
    // A request can change the CIB to which the holdings refer, so all decisions come first.
    const auto reports = temporary::stored_reports(controller_.document());
    const auto holdings = temporary::read_holdings(controller_.document(), reports, state.fences);
    auto write = next_report(state.local_node, reports, holdings);
    if (auto cleanup = next_cleanup(state, holdings)) {
      cleanup_request_ = ++last_request_;
      cleanup_events_ = std::move(cleanup->events);
      send(controller::ApplyRequest{std::move(cleanup->change)}, last_request_);
    }
    if (write) send(std::move(*write), ++last_request_);
  }
  schedule();
}

void TemporarySettings::send(controller::Request request, std::uint64_t id) {
  on_input_(controller::ClientRequest{temporary_settings_connection, id, std::move(request)});
}

std::optional<controller::AttributeRequest> TemporarySettings::next_report(
    const std::string& node, const std::vector<attributes::PrivateAttribute>& reports, const Holdings& holdings) {
  const auto own = std::ranges::find(reports, node, &attributes::PrivateAttribute::node);
  const auto published = own == reports.end() ? std::nullopt : std::optional(own->value);
  auto wanted = temporary::report_ended_owners(holdings, node, boot_,
                                               [this](const temporary::Owner& owner) { return has_ended(owner); });
  has_report_ = published || wanted;
  if (wanted == published) return std::nullopt;
  return controller::AttributeRequest{node, temporary::ended_owners_attribute, std::move(wanted), {}, true};
}

std::optional<temporary::Cleanup> TemporarySettings::next_cleanup(const controller::Snapshot& state,
                                                                  const Holdings& holdings) {
  const bool has_abandoned_move = std::ranges::any_of(holdings, [](const temporary::Holding& holding) {
    return holding.purpose == temporary::Purpose::move && holding.is_abandoned();
  });
  const auto waits_from = moves_wait_from_.value_or(loop_.now());
  moves_wait_from_ = has_abandoned_move ? std::optional(waits_from) : std::nullopt;
  if (!state.quorate || !controller_.is_leader() || cleanup_request_) return std::nullopt;
  return temporary::next_cleanup(controller_.document(), holdings,
                                 state.idle || loop_.now() - waits_from > longest_wait_for_move);
}

}  // namespace relevo::resmgr
