// The resource manager knows nothing of this file. Its starts are read from the event history afterward, so that no
// failover waits for them.
#include "cli/diagnosis/doctor/start_store.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

#include <utility>

#include "cli/diagnosis/doctor/file_contents.hpp"
#include "cli/diagnosis/doctor/service_host.hpp"
#include "cli/support/file_stamps.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/doctor.hpp"
#include "resmgr/client/protocol.hpp"
#include "resmgr/doctor/check_options.hpp"
#include "resmgr/doctor/start_history.hpp"
#include "resmgr/events/log/file/file.hpp"
#include "resmgr/model/digest.hpp"
#include "resmgr/model/service_attribute.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::takeover {

nlohmann::json to_wire(const StartEvidence& start) {
  Observations one;
  one.starts[0] = start;
  return encode_observations(one, max_record_size);
}

void from_wire(const nlohmann::json& in, StartEvidence& start) {
  start = decode_observations(cli::hostd::decode<std::string>(in)).starts[0];
}

}  // namespace relevo::takeover

namespace relevo::cli::doctor {
namespace {

using namespace relevo::doctor;
using takeover::StartState;

struct StartFile {
  std::string node{};  ///< the clone of a virtual machine must not inherit the evidence
  StoredStarts resources{};
  RELEVO_WIRE(node, resources)
};

std::string start_file(const io::Root& root) { return root.state_dir() + "/starts"; }
std::string history_file(const io::Root& root) { return fmt::format("{}/{}", root.state_dir(), events::file_name); }

/// Returns when a running resource started. The history has no start of a copy that the cluster found running, or that
/// a package upgrade has restarted.
std::int64_t running_since(const ResourceCheck& resource, const StoredStart& stored, Clock::time_point deadline) {
  const auto now = io::local_now().at.seconds;
  if (resource.standard != "systemd") return stored.evidence.state == StartState::outdated ? 0 : now;
  const auto shown = local_service_host(deadline, [] {})
                         .run({"systemctl", "show", "--value", "--property=ActiveEnterTimestampMonotonic", "--",
                               model::full_unit_name(resource.type)},
                              "");
  const std::chrono::microseconds started(parse_int(trim(shown.value_or(ProgramResult()).output)).value_or(0));
  return started == 0s ? 0 : now - (Clock::now().time_since_epoch() - started) / 1s;
}

/// Ends a success if the files have changed. Any change allows a new trial, because it may be a repair.
void compare_files(FileContents& contents, StoredStart& stored) {
  if (stored.stamp.empty()) return;
  // The stamp is taken first, so that the next update notices a write during the comparison.
  auto stamp = model::md5_hex(stamp_of(stored.paths));
  if (stamp == stored.stamp && !stored.content.empty()) return;
  auto content = contents.digest_of(stored.paths);
  if (stamp != stored.stamp && content != stored.content) {
    if (takeover::is_proven(stored.evidence)) stored.evidence.state = StartState::outdated;
    stored.changed_at = io::local_now().at.seconds;
    stored.attempts = 0;
  }
  stored.stamp = std::move(stamp);
  stored.content = std::move(content);
}

void add_real_starts(const io::Root& root, const StartScope& scope, Clock::time_point deadline, FileContents& contents,
                     StoredStarts& starts) {
  constexpr std::size_t max_history = 4U << 20;
  const std::int64_t now_ms = std::chrono::system_clock::now().time_since_epoch() / 1ms;
  auto since_ms = now_ms;
  for (const auto& resource : scope.resources) {
    auto& stored = starts[resource.id];
    if (stored.key != resource.key)
      stored = {
          .key = resource.key, .history_ms = stored.history_ms, .changed_at = stored.key == 0 ? 0 : now_ms / 1000};
    since_ms = std::min(since_ms, stored.history_ms);
  }
  const auto range = events::read_range(history_file(root), max_history, since_ms / 1000);
  const auto entries = events::decode(range ? range->text : "");
  const StartHistory history(entries, scope.node);
  for (const auto& resource : scope.resources) {
    auto& stored = starts[resource.id];
    bool has_started = history.apply(resource, stored.history_ms, stored.evidence);
    // The clock may have been set back.
    stored.history_ms = std::min(std::max(stored.history_ms, entries.empty() ? 0 : time_ms(entries.back())), now_ms);
    if (!has_started) compare_files(contents, stored);
    // A node that has just stopped the resource may be about to start it again, or to shut down.
    if (std::exchange(stored.was_active, resource.is_active) && !resource.is_active &&
        !takeover::is_proven(stored.evidence))
      stored.changed_at = now_ms / 1000;
    if (resource.is_running && !takeover::is_proven(stored.evidence))
      if (const auto at = running_since(resource, stored, deadline); at > stored.evidence.at + 1) {
        takeover::record_start(stored.evidence, true, at);
        has_started = true;
      }
    if (has_started) stored.stamp.clear();
    if (has_started && resource.is_running) stored.loaded = loaded_programs(resource);
  }
}

/// A start is found only afterward, so it counts only if no file has changed in between.
void tie_to_files(const ServiceFiles& files, FileContents& contents, StoredStart& stored) {
  // Without a stamp, the start is not published, and the next update tries again.
  if (!files.is_complete) return;
  stored.paths.assign(files.paths.begin(), files.paths.end());
  stored.stamp = model::md5_hex(stamp_of(stored.paths));
  stored.content = contents.digest_of(stored.paths);
  const auto now = io::local_now().at.seconds;
  const bool is_proven = takeover::is_proven(stored.evidence);
  const auto since = is_proven ? stored.evidence.at : stored.tried_at;
  const bool has_changed = std::ranges::any_of(stored.paths, [&](const std::string& path) {
    struct stat file{};
    // Relevo itself changes the directories of drop-ins. A time in the future comes from a wrong clock.
    return ::lstat(path.c_str(), &file) == 0 && file.st_ctime > since && file.st_ctime <= now &&
           (!S_ISDIR(file.st_mode) || path.find("/systemd/system/") == std::string::npos);
  });
  if (!has_changed) return;
  stored.changed_at = now;
  if (is_proven) stored.evidence.state = StartState::outdated;
}

/// A health check has no files of its own. Its success is about the units as they were, so it ends with theirs.
void outdate_health_checks(const StartScope& scope, StoredStarts& starts) {
  for (const auto& unit : scope.resources) {
    const auto& changed = starts[unit.id];
    const auto service = meta_value(unit, model::service_attribute);
    // A trial does not start a check beside a running clone, so nothing would renew its evidence.
    if (changed.evidence.state != StartState::outdated || unit.is_active || service.empty() ||
        unit.agent_variables.contains("CRM_meta_clone_max"))
      continue;
    for (const auto& check : scope.resources)
      if (auto& start = starts[check.id].evidence; check.type == "healthcheck" && takeover::is_proven(start) &&
                                                   start.at <= changed.changed_at &&
                                                   meta_value(check, model::service_attribute) == service)
        start.state = StartState::outdated;
  }
}

Status write_if_changed(const std::string& path, const std::string& text) {
  return io::read_file(path) == text ? Status() : io::write_file_durably(path, text, 0600);
}

}  // namespace

Result<io::Fd> take_lock(const io::Root& root, const char* name, Clock::time_point deadline) {
  io::Fd lock(::open(fmt::format("{}/{}.lock", root.run_dir(), name).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  while (::flock(lock.get(), LOCK_EX | LOCK_NB) != 0) {
    if (!lock.valid() || Clock::now() >= deadline) return fail(ErrorKind::try_again, msg::doctor::too_many_requests());
    pause_for(50ms);
  }
  return lock;
}

StoredStarts read_starts(const io::Root& root, const std::string& node) {
  auto file = hostd::decode<StartFile>(
      resmgr::read_json(io::read_file(start_file(root)).value_or("")).value_or(nlohmann::json()));
  return file.node == node ? std::move(file.resources) : StoredStarts();
}

Result<StoredStarts> update_starts(const io::Root& root, const StartScope& scope, Clock::time_point deadline,
                                   const std::function<void(StoredStarts&)>& change) {
  if (scope.node.empty()) return fail(ErrorKind::try_again, msg::doctor::cluster_busy());
  const auto lock = take_lock(root, "starts", deadline);
  if (!lock) return pass(lock.error());
  auto starts = read_starts(root, scope.node);
  std::erase_if(starts, [&](const auto& one) { return !scope.configured.contains(one.first); });
  FileContents contents;
  add_real_starts(root, scope, deadline, contents, starts);
  if (change) change(starts);
  const auto mounts = read_local_mounts(scope.mount_points);
  std::set<std::string> watched{history_file(root)};
  for (const auto& resource : scope.resources) {
    auto& stored = starts[resource.id];
    if (stored.stamp.empty() && (takeover::is_proven(stored.evidence) || stored.tried_at != 0))
      tie_to_files(find_service_files(resource, stored.loaded, mounts, deadline), contents, stored);
    // The static checks can never see that storage, but a real start has used it.
    if (stored.evidence.state == StartState::started && resource.lacks_storage)
      stored.evidence.covered = takeover::check::all;
    watched.insert(stored.paths.begin(), stored.paths.end());
  }
  outdate_health_checks(scope, starts);
  for (auto& [id, stored] : starts)
    if (takeover::is_proven(stored.evidence) && stored.evidence.at >= stored.tried_at) stored.attempts = 0;
  return write_if_changed(start_file(root), resmgr::write_json(hostd::encode(StartFile{scope.node, starts})))
      .and_then(
          [&] { return write_if_changed(watched_paths_file(root), join({watched.begin(), watched.end()}, "\n")); })
      .map([&] { return std::move(starts); });
}

}  // namespace relevo::cli::doctor
