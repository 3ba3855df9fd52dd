// Reads the open files of processes from /proc. Sources: proc_pid_fd(5), proc_pid_fdinfo(5) and proc_pid_maps(5).
#include "resmgr/doctor/data_search.hpp"

#include <algorithm>
#include <charconv>
#include <deque>

#include "common/base/text.hpp"
#include "resmgr/doctor/data_programs.hpp"
#include "resmgr/doctor/sockets.hpp"
#include "resmgr/model/service_units.hpp"

namespace relevo::doctor {
namespace {

using EntryKind = PathStatus::Kind;

bool is_ignored_directory(const std::string& path) {
  return std::ranges::any_of(words("/etc /run /dev /proc /sys"),
                             [&](const auto& one) { return is_at_or_below(path, one); }) ||
         std::ranges::any_of(split(path, '/'), [](const auto& name) {
           return name == "log" || name == "logs" || name == "cache" || name == "tmp";
         });
}

std::string directory_of_file(const std::string& path) { return path.substr(0, path.rfind('/')); }

bool is_ignored_file(const std::string& path) {
  return !path.starts_with('/') || path.ends_with(".log") || path.ends_with(".pid") || path.ends_with(".lock") ||
         is_ignored_directory(directory_of_file(path));
}

/// Returns whether the descriptor that `info` describes can write, other than by appending.
bool can_overwrite(std::string_view info) {
  constexpr unsigned access_mode = 03, append = 02000;
  constexpr std::string_view label = "flags:";
  const auto at = info.find(label);
  if (at == std::string_view::npos) return false;
  const auto digits = trim(info.substr(at + label.size()));
  unsigned flags = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), flags, 8);
  return (flags & access_mode) != 0 && (flags & append) == 0;
}

/// With DynamicUser=, the state directory is a link into /var/lib/private. Administrators know only the link.
std::string public_path(std::string path) {
  constexpr std::string_view hidden = "/var/lib/private/";
  return path.starts_with(hidden) ? path.replace(0, hidden.size(), "/var/lib/") : path;
}

class DataSearch {
 public:
  DataSearch(const DataHost& host, const takeover::DataUnit& unit, const std::string& node)
      : host_(host), unit_(unit), node_(node) {}

  std::optional<FoundData> run(const takeover::DataPaths& earlier) && {
    const auto members = read_members();
    if (!members) return std::nullopt;
    ResourceCheck searched;
    searched.standard = "systemd";
    std::vector<const UnitProperties*> unknown;
    for (const auto& member : *members) {
      if (is_wrapper(member, *members) || !apply_table(member)) continue;
      unknown.push_back(&member);
      searched.type = member.value("Id");
      searched.parameters[model::units_variable] += searched.type + " ";
    }
    if (unknown.empty()) return std::move(found_);
    const auto processes = find_processes(searched);
    // The earlier files come first, so that the published sample changes rarely.
    for (const auto& one : earlier)
      if (one.unit == unit_.name && one.node == node_ && !one.is_directory) keep_file(one.path, !processes.empty());
    for (const auto& process : processes) add_open_files(process);
    for (const auto* member : unknown) add_unit_directories(*member);
    return std::move(found_);
  }

 private:
  /// A service of release 0.3.0 lists no members, so the parts that a member starts are added.
  [[nodiscard]] std::optional<std::vector<UnitProperties>> read_members() const {
    constexpr std::size_t max_members = 64;
    auto names = unit_.members;
    std::vector<UnitProperties> members;
    for (std::size_t next = 0; next < std::min(names.size(), max_members); ++next) {
      const auto shown = host_.service.run({"systemctl", "show", "--", names[next]}, "");
      if (!shown || shown->exit_code != 0) return std::nullopt;
      const auto& member = members.emplace_back(shown->output);
      const auto wanted = member.list("Wants");
      for (const auto& part : member.list("ConsistsOf"))
        if (std::ranges::count(wanted, part) != 0 && std::ranges::count(names, part) == 0) names.push_back(part);
    }
    return members;
  }

  /// A unit such as postgresql.service only starts the instances of its template, which have their own settings.
  static bool is_wrapper(const UnitProperties& unit, const std::vector<UnitProperties>& members) {
    const auto id = unit.value("Id");
    const auto prefix = id.substr(0, id.rfind('.')) + "@";
    return unit.value("Type") == "oneshot" &&
           std::ranges::any_of(members, [&](const auto& one) { return one.value("Id").starts_with(prefix); });
  }

  /// Returns whether the other rules apply to the member.
  bool apply_table(const UnitProperties& member) {
    const auto known = known_data(host_, member);
    skipped_.insert(skipped_.end(), known.disposable.begin(), known.disposable.end());
    if (known.directory) {
      add(*known.directory, true);
      skipped_.push_back(*known.directory);
    }
    return !known.is_exempt;
  }

  [[nodiscard]] std::vector<std::string> find_processes(const ResourceCheck& units) const {
    std::vector<std::string> processes;
    for (const auto& name : host_.list("/proc", SIZE_MAX))
      if (const auto process = "/proc/" + name;
          parse_uint(name) && belongs_to({read(process + "/cgroup"), "", ""}, units))
        processes.push_back(process);
    return processes;
  }

  /// A file that a stopped unit has deleted may have a successor, such as the next segment of a journal.
  void keep_file(const std::string& path, bool is_running) {
    const auto local = resolve_local_path(host_, path);
    if (!local || is_skipped(*local)) return;
    if (host_.examine(*local).kind == EntryKind::file ||
        (!is_running && !host_.list(directory_of_file(*local), 1).empty()))
      add(*local, false);
  }

  void add_open_files(const std::string& process) {
    for (const auto& number : host_.list(process + "/fd", SIZE_MAX))
      if (const auto path = host_.examine(fmt::format("{}/fd/{}", process, number)).target;
          is_candidate(path) && can_overwrite(read(fmt::format("{}/fdinfo/{}", process, number))))
        add_file(path);
    for (const auto& line : split(read(process + "/maps"), '\n')) {
      const auto fields = words(line);
      // A write to a private mapping does not reach the file.
      if (fields.size() < 6 || fields[1].find('w') == std::string::npos || !fields[1].ends_with('s')) continue;
      if (const auto path = without_octal_escapes(line.substr(std::min(line.find('/'), line.size())));
          is_candidate(path))
        add_file(path);
    }
  }

  void add_unit_directories(const UnitProperties& member) {
    constexpr std::int64_t startup_seconds = 10;
    const std::chrono::microseconds started(parse_int(member.value("ActiveEnterTimestampMonotonic")).value_or(0));
    // Many programs write a file once while they start.
    const WallTime settled = member.value("ActiveState") == "active" && started != 0s
                                 ? WallTime{host_.monotonic_origin.seconds + started / 1s + startup_seconds}
                                 : host_.now;
    for (const auto& name : member.list("StateDirectory")) add_directory("/var/lib/" + name, settled);
    // systemd marks a directory that may be missing.
    auto working = member.value("WorkingDirectory");
    add_directory(working.erase(0, working.find_first_not_of("!-")), settled);
  }

  void add_directory(const std::string& path, WallTime settled) {
    constexpr std::size_t max_entries = 5000;
    constexpr std::string_view sqlite_header{"SQLite format 3\0", 16};
    const auto top = resolve_local_path(host_, path);
    if (!top || *top == "/") return;
    std::size_t remaining = max_entries;
    for (std::deque pending{*top}; !pending.empty() && remaining != 0; pending.pop_front()) {
      if (is_ignored_directory(pending.front()) || is_skipped(pending.front())) continue;
      for (const auto& name : host_.list(pending.front(), remaining)) {
        --remaining;
        const auto entry = fmt::format("{}/{}", pending.front(), name);
        if (host_.mounts.is_excluded(entry)) continue;
        const auto status = host_.examine(entry);
        if (status.kind == EntryKind::directory) pending.push_back(entry);
        if (status.kind != EntryKind::file || !is_candidate(entry)) continue;
        // A time in the future comes from a wrong clock.
        if ((status.modified > settled && status.modified <= host_.now) ||
            host_.service.read(entry, sqlite_header.size()) == sqlite_header)
          add_file(entry);
      }
    }
  }

  [[nodiscard]] bool is_skipped(const std::string& path) const {
    return std::ranges::any_of(skipped_, [&](const auto& one) { return is_at_or_below(path, one); });
  }

  [[nodiscard]] bool is_candidate(const std::string& path) const {
    return !is_ignored_file(path) && !is_skipped(path) && !seen_.contains(path);
  }

  /// Skips a deleted file, and one that exists only in the mount namespace of the process.
  void add_file(const std::string& path) {
    seen_.insert(path);
    const auto local = resolve_local_path(host_, path);
    if (!local || host_.examine(*local).kind != EntryKind::file) return;
    // The journals of SQLite come and go, and belong to their database.
    const auto dash = std::min(local->rfind('-'), local->size());
    const auto database = local->substr(0, dash), suffix = local->substr(dash);
    const bool is_journal = (suffix == "-wal" || suffix == "-shm" || suffix == "-journal") &&
                            host_.examine(database).kind == EntryKind::file;
    add(is_journal ? database : *local, false);
  }

  /// A few paths of each directory are enough to name it, and the published attribute has a size limit.
  void add(const std::string& path, bool is_directory) {
    constexpr std::size_t max_paths = 16;
    constexpr std::ptrdiff_t max_per_directory = 3;
    const takeover::DataPath data{unit_.name, node_, public_path(path), is_directory};
    found_.exists = true;
    if (takeover::is_intended(data, unit_) || takeover::matches_local_files(path, unit_.patterns)) return;
    const auto siblings = std::ranges::count(found_.paths, directory_of_file(data.path),
                                             [](const auto& one) { return directory_of_file(one.path); });
    if (found_.paths.size() < max_paths && siblings < max_per_directory) found_.paths.insert(data);
  }

  [[nodiscard]] std::string read(const std::string& path) const {
    return host_.service.read(path, max_service_file).value_or("");
  }

  const DataHost& host_;
  const takeover::DataUnit& unit_;
  const std::string& node_;
  std::vector<std::string> skipped_;  ///< the directories that the table has already judged
  std::set<std::string> seen_;
  FoundData found_;
};

}  // namespace

std::optional<FoundData> search_data(const DataHost& host, const takeover::DataUnit& unit, const std::string& node,
                                     const takeover::DataPaths& earlier) {
  return DataSearch(host, unit, node).run(earlier);
}

}  // namespace relevo::doctor
