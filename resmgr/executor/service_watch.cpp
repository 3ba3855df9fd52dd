// Maintains the watches from the results of operations. A periodic monitor of a stable service causes no scan.
#include "resmgr/executor/service_watch.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "common/message/codes/monitoring.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {
namespace {

/// On a host with many processes, this keeps the scans below about a tenth of one processor.
constexpr Duration scan_pause_per_process = std::chrono::microseconds(500);

/// Returns whether the agent is known to start no service process. The helpers of IPaddr2 exit by themselves.
bool has_no_process(const Operation& op) {
  return (op.provider == "heartbeat" || op.provider == "pacemaker") &&
         (op.type == "Dummy" || op.type == "Stateful" || op.type == "IPaddr2" || op.type == "IPaddr");
}

std::map<std::string, std::string> path_parameters(const Operation& op) {
  std::map<std::string, std::string> paths;
  for (const auto& [name, value] : op.parameters)
    if (const auto last = value.find_last_not_of('/'); value.starts_with('/') && last != std::string::npos)
      paths[name] = value.substr(0, last + 1);
  return paths;
}

template <class T>
void append_keeping_latest(std::vector<T>& list, T item) {
  constexpr std::size_t kept = 4;
  if (list.size() == kept) list.erase(list.begin());
  list.push_back(std::move(item));
}

}  // namespace

ServiceWatch::Output ServiceWatch::step(const Input& input, Instant now) {
  Output out;
  std::visit([&](const auto& in) { on(in, now, out); }, input);
  if (next_deadline().value_or(Instant::max()) <= now) {
    is_scanning_ = true;
    if (now >= repeat_at_) to_search_.merge(std::exchange(to_repeat_, {}));
    for (const auto& resource : std::exchange(to_search_, {})) out.search.push_back(services_.at(resource).clues);
  }
  return out;
}

std::optional<Instant> ServiceWatch::next_deadline() const {
  if (is_scanning_ || (to_search_.empty() && to_repeat_.empty())) return std::nullopt;
  return to_search_.empty() ? std::max(next_scan_, repeat_at_) : next_scan_;
}

void ServiceWatch::on(const RunEnded& run, Instant now, Output& out) {
  const auto& op = run.operation;
  const bool is_probed_stopped = is_monitor(op.task) && op.interval.count() == 0 && run.rc == model::ocf_not_running;
  if (op.task == "stop" || op.task == "migrate_to" || is_probed_stopped) return forget(op.resource, out);
  if (!run.unit.empty()) return watch_unit(run, out);
  if (model::means_running(run.rc) && op.task != "notify" && !has_no_process(op)) request_search(run, now);
}

void ServiceWatch::watch_unit(const RunEnded& run, Output& out) {
  const auto& resource = run.operation.resource;
  if (services_[resource].unit == run.unit) return;
  forget(resource, out);
  services_[resource].unit = run.unit;
  auto& unit = units_[run.unit];
  if (unit.resources.empty() && run.rc == model::ocf_ok) unit.active_state = "active";
  unit.resources.insert(resource);
}

void ServiceWatch::request_search(const RunEnded& run, Instant now) {
  const auto& op = run.operation;
  auto& service = services_[op.resource];
  if (op.interval.count() == 0) {
    // The next monitor searches again, because a PID file may be written late.
    service.searches_left = std::max<std::size_t>(service.searches_left, 1);
    if (!is_monitor(op.task)) append_keeping_latest(service.clues.operations, {run.started, now});
  } else if (service.searches_left > 0) {
    --service.searches_left;
  } else {
    return;
  }
  service.clues.resource = op.resource;
  service.clues.type = op.type;
  service.clues.paths = path_parameters(op);
  to_search_.insert(op.resource);
  to_repeat_.insert(op.resource);
  repeat_at_ = now + repeat_delay;
}

void ServiceWatch::on(const Found& found, Instant now, Output& out) {
  is_scanning_ = false;
  next_scan_ = now + std::max(scan_pause, scan_pause_per_process * static_cast<std::int64_t>(found.host_processes));
  // A resource may have been stopped during the scan.
  for (const auto& watch : found.watches)
    if (services_.contains(watch.resource)) add(watch, out);
}

void ServiceWatch::on(const Restored& restored, Instant, Output& out) {
  if (restored.has_exited)
    remember_exit(restored.watch, out);
  else
    add(restored.watch, out);
}

void ServiceWatch::remember_exit(const Watch& watch, Output& out) {
  // One entry for each name keeps repeated exits of wrong guesses from displacing the name of the real daemon.
  auto& exited = services_[watch.resource].clues.exited;
  auto process = watch.process;
  if (const auto known = std::ranges::find(exited, process.name, &NamedProcess::name); known != exited.end()) {
    if (known->id.start <= process.id.start) std::swap(*known, process);
    if (known->id != process.id) out.removed.push_back({watch.resource, *known});
    exited.erase(known);
  } else if (exited.size() == max_main_processes) {
    out.removed.push_back({watch.resource, exited.front()});
    exited.erase(exited.begin());
  }
  exited.push_back(std::move(process));
}

void ServiceWatch::add(Watch watch, Output& out) {
  auto& processes = services_[watch.resource].processes;
  // A process chooses its own name, which ends up in the CIB.
  watch.process.name = fit_for_document(watch.process.name);
  if (const auto known = processes.find(watch.process.id); known != processes.end()) {
    // A daemon may overwrite its environment, which does not change its owner.
    watch.process.is_certain = watch.process.is_certain || known->second.is_certain;
    if (known->second == watch.process) return;
  } else if (processes.size() >= max_main_processes) {
    return;
  }
  processes.insert_or_assign(watch.process.id, watch.process);
  owners_[watch.process.id].insert(watch.resource);
  out.added.push_back(std::move(watch));
}

void ServiceWatch::on(const Exited& exited, Instant, Output& out) {
  const auto owners = owners_.find(exited.process);
  if (owners == owners_.end()) return;
  for (const auto& resource : owners->second) {
    auto& service = services_.at(resource);
    const auto process = service.processes.at(exited.process);
    // The event becomes part of the exit reason, which must not name an unrelated process.
    out.triggers.push_back({resource, process.is_certain ? msg::monitoring::process_exited(process.name, process.id.pid)
                                                         : msg::monitoring::possible_process_exited()});
    // If the monitor passes, the service may have a new main process.
    service.searches_left = 1 + MonitorTrigger::rechecks;
    // `kill -0` succeeds for a zombie, so many agents see the failure only after the parent has reaped it.
    if (exited.is_zombie) continue;
    service.processes.erase(process.id);
    remember_exit({resource, process}, out);
  }
  if (!exited.is_zombie) owners_.erase(owners);
}

void ServiceWatch::on(const UnitSignal& signal, Instant, Output& out) {
  const auto unit = units_.find(signal.unit);
  // A daemon-reload repeats the state of every unit.
  if (unit == units_.end() || unit->second.active_state == signal.active_state) return;
  unit->second.active_state = signal.active_state;
  for (const auto& resource : unit->second.resources)
    out.triggers.push_back({resource, msg::monitoring::unit_changed(signal.unit)});
}

void ServiceWatch::on(const SignalsLost&, Instant, Output& out) {
  // The monitors also restore the connection.
  for (auto& [name, unit] : units_) {
    unit.active_state.clear();
    for (const auto& resource : unit.resources)
      out.triggers.push_back({resource, msg::monitoring::systemd_disconnected()});
  }
}

void ServiceWatch::forget(const std::string& resource, Output& out) {
  const auto service = services_.extract(resource);
  if (service.empty()) return;
  to_search_.erase(resource);
  to_repeat_.erase(resource);
  for (const auto& process : service.mapped().clues.exited) out.removed.push_back({resource, process});
  for (const auto& [id, process] : service.mapped().processes) {
    auto& owners = owners_.at(id);
    owners.erase(resource);
    if (owners.empty()) owners_.erase(id);
    out.removed.push_back({resource, process});
  }
  if (const auto unit = units_.find(service.mapped().unit); unit != units_.end()) {
    unit->second.resources.erase(resource);
    if (unit->second.resources.empty()) units_.erase(unit);
  }
}

}  // namespace relevo::executor
