// Runs the scans on a worker thread, and saves each watch in the format of an agent record.
// A third line, which parse_agent_record() ignores, has the name of the process.
#include "resmgr/daemon/service_watcher.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>
#include <utility>

#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/monitoring.hpp"
#include "resmgr/daemon/actives_file.hpp"
#include "resmgr/daemon/agent_records.hpp"
#include "resmgr/daemon/descriptor_budget.hpp"
#include "resmgr/daemon/host_processes.hpp"
#include "resmgr/daemon/process_table.hpp"

namespace relevo::resmgr {
namespace {

using executor::ServiceWatch;

ServiceWatch::Found search_host(const std::vector<executor::ServiceClues>& services, const std::string& run_directory) {
  std::vector<std::string> pid_files;
  for (const auto& service : services)
    for (auto& path : executor::configured_pid_files(service)) pid_files.push_back(std::move(path));
  const auto host = scan_host_processes(run_directory, std::move(pid_files));
  ServiceWatch::Found found{{}, host.processes.size()};
  for (const auto& service : services)
    for (auto& process : executor::find_main_processes(service, host))
      found.watches.push_back({service.resource, std::move(process)});
  return found;
}

}  // namespace

ServiceWatcher::ServiceWatcher(io::Loop& loop, Options options)
    : loop_(loop),
      options_(std::move(options)),
      exits_(loop, descriptor_budget().watched_processes,
             [this](executor::ProcessId process, bool is_zombie) { step(ServiceWatch::Exited{process, is_zombie}); }),
      alarm_(loop, [this] { step(executor::Tick{}); }) {}

void ServiceWatcher::restore() {
  if (options_.record_directory.empty()) return;
  std::vector<ServiceWatch::Restored> watches;
  std::error_code error;
  std::filesystem::create_directories(options_.record_directory, error);
  for (std::filesystem::directory_iterator entry(options_.record_directory, error), end; !error && entry != end;
       entry.increment(error)) {
    const auto text = io::read_file(entry->path().string()).value_or("");
    const auto record = parse_agent_record(text);
    const auto lines = split(text, '\n');
    const auto process = record ? read_process(record->pid) : std::nullopt;
    if (process && process->start == record->start)
      watches.push_back({{record->resource, {{process->pid, process->start}, process->name}}});
    else if (record && lines.size() > 2 && !lines[2].empty())
      watches.push_back({{record->resource, {{record->pid, record->start}, lines[2]}}, /*has_exited=*/true});
    else
      ::unlink(entry->path().c_str());
  }
  for (auto& watch : watches) step(std::move(watch));
}

void ServiceWatcher::step(const ServiceWatch::Input& input) {
  auto out = core_.step(input, loop_.now());
  for (const auto& watch : out.added) add(watch);
  for (const auto& watch : out.removed) remove(watch);
  if (!out.search.empty()) search(std::move(out.search));
  for (const auto& trigger : out.triggers) options_.on_trigger(trigger);
  if (const auto next = core_.next_deadline()) alarm_.set(*next);
}

void ServiceWatcher::add(const Watch& watch) {
  const auto id = watch.process.id;
  options_.on_note({Level::info, msg::monitoring::watching(watch.resource, watch.process.name, id.pid)});
  if (!exits_.add(id) && !std::exchange(has_logged_polling_, true))
    options_.on_note({Level::warning, msg::monitoring::polling(exits_.pidfd_count())});
  if (options_.record_directory.empty()) return;
  const auto record = fmt::format("0 0 {}\n{} {}\n{}\n", watch.resource, id.pid, id.start, watch.process.name);
  if (const auto saved = replace_private_file(record_path(watch), record); !saved)
    options_.on_note({Level::warning, saved.error().reason});
}

void ServiceWatcher::remove(const Watch& watch) {
  if (!core_.is_watched(watch.process.id)) exits_.remove(watch.process.id);
  if (!options_.record_directory.empty()) ::unlink(record_path(watch).c_str());
}

void ServiceWatcher::search(std::vector<executor::ServiceClues> services) {
  const auto found = std::make_shared<ServiceWatch::Found>();
  // A scan can hang, so it must not use the threads that write the CIB and the history.
  loop_.offload([found, services = std::move(services),
                 directory = options_.run_directory] { *found = search_host(services, directory); },
                [found, weak = weak_from_this()] {
                  if (const auto self = weak.lock()) self->step(std::move(*found));
                },
                io::Loop::Helping::names);
}

std::string ServiceWatcher::record_path(const Watch& watch) const {
  // A resource ID can be longer than a file name.
  return fmt::format("{}/{}-{:x}", options_.record_directory, watch.process.id.pid,
                     std::hash<std::string>()(watch.resource));
}

}  // namespace relevo::resmgr
