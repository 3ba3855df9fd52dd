// All of these programs write a setting as `NAME VALUE` or `NAME = VALUE`, so one reader serves them.
#include "resmgr/doctor/data_programs.hpp"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <map>

#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

/// The last value of each setting, from the configuration files and then from the command line.
class ProgramSettings {
 public:
  explicit ProgramSettings(const DataHost& host) : host_(host) {}

  /// Reads a file, the files that match a pattern, or the configuration files in a directory.
  void read_path(const std::string& path) {
    constexpr std::size_t max_paths = 200;
    // The limit also ends a loop of includes.
    if (++paths_read_ > max_paths) return;
    const auto slash = path.rfind('/');
    const bool is_pattern = path.find('*', slash) != std::string::npos;
    const auto local = resolve_local_path(host_, is_pattern ? path.substr(0, slash) : path);
    is_complete_ &= local.has_value();
    if (!local) return;
    if (host_.examine(*local).kind != PathStatus::Kind::directory) {
      for (const auto& line : split(host_.service.read(*local, max_service_file).value_or(""), '\n'))
        read_line(trim(line), path.substr(0, slash));
      return;
    }
    auto names = host_.list(*local, max_paths);
    std::ranges::sort(names);
    for (const auto& name : names)
      if (is_pattern ? ::fnmatch(path.substr(slash + 1).c_str(), name.c_str(), 0) == 0 : is_settings_file(name))
        read_path(fmt::format("{}/{}", *local, name));
  }

  /// Reads `--NAME=VALUE` and `--NAME VALUE`. systemctl does not show an empty argument, as in `--save ""`.
  void read_arguments(const std::vector<std::string>& arguments) {
    for (std::size_t i = 0; i < arguments.size(); ++i) {
      const auto& word = arguments[i];
      if (!word.starts_with('-')) continue;
      const auto equals = word.find('=');
      auto name = word.substr(0, equals);
      name.erase(0, name.find_first_not_of('-'));
      const bool has_operand = i + 1 < arguments.size() && !arguments[i + 1].starts_with('-');
      const auto value = equals != std::string::npos ? word.substr(equals + 1) : has_operand ? arguments[i + 1] : "";
      values_[name] = plain_value(value);
    }
  }

  [[nodiscard]] std::string value(const std::string& name, const char* fallback = "") const {
    return values_.contains(name) ? values_.at(name) : fallback;
  }
  /// Returns false if a file is on storage that the search must not access.
  [[nodiscard]] bool is_complete() const { return is_complete_; }
  [[nodiscard]] static bool is_settings_file(std::string_view name) {
    return name.ends_with(".conf") || name.ends_with(".cnf");
  }

 private:
  /// Returns the text in quotes, or else the text before a comment.
  static std::string plain_value(std::string_view text) {
    if (text.starts_with('"') || text.starts_with('\'')) return std::string(text.substr(1, text.find(text[0], 1) - 1));
    return std::string(trim(text.substr(0, text.find('#'))));
  }

  void read_line(std::string_view line, const std::string& directory) {
    const auto end = std::min(line.find_first_of(" \t="), line.size());
    const auto name = to_lower(line.substr(0, end));
    auto rest = trim(line.substr(end));
    if (rest.starts_with('=')) rest = trim(rest.substr(1));
    const auto value = plain_value(rest);
    if (std::ranges::count(words("include include_dir include_if_exists !include !includedir"), name) == 0)
      values_[name] = value;
    else if (!value.empty())
      read_path(value.starts_with('/') ? value : fmt::format("{}/{}", directory, value));
  }

  const DataHost& host_;
  std::map<std::string, std::string> values_;
  std::size_t paths_read_ = 0;
  bool is_complete_ = true;
};

/// One row of the table.
struct DataProgram {
  const char* units;  ///< patterns for the name of the unit, without its instance and suffix
  /// The files to read if the command names none. `%i` is the instance, and `%I` has slashes for its dashes.
  const char* settings_files;
  const char* directory_setting;
  const char* default_directory;
  bool (*is_persistent)(const ProgramSettings&) = nullptr;  ///< null if the program always keeps data
  const char* disposable = "";
};

/// Redis writes snapshots unless the last `save` is empty. Source: the comments in redis.conf.
bool is_redis_persistent(const ProgramSettings& settings) {
  return !settings.value("save", "default").empty() || to_lower(settings.value("appendonly")) == "yes";
}

bool is_mosquitto_persistent(const ProgramSettings& settings) {
  return parse_bool(settings.value("persistence")).value_or(false);
}

/// Units are matched, and not programs, because the executable of Redis is a link to redis-check-rdb.
constexpr std::array<DataProgram, 6> data_programs{{
    {"postgresql postgresql-[0-9]*", "/etc/postgresql/%I/postgresql.conf", "data_directory", "/var/lib/postgresql"},
    {"mariadb mysql mysqld", "/etc/my.cnf /etc/mysql/my.cnf", "datadir", "/var/lib/mysql"},
    {"postfix", "/etc/postfix/main.cf /etc/%i/main.cf", "queue_directory", "/var/spool/postfix", nullptr,
     "/var/lib/postfix"},
    {"smbd smb samba samba-ad-dc", "", "", "/var/lib/samba"},
    {"mosquitto", "/etc/mosquitto/mosquitto.conf", "persistence_location", "/var/lib/mosquitto",
     is_mosquitto_persistent},
    {"redis redis-server", "", "dir", "/var/lib/redis", is_redis_persistent},
}};

std::map<std::string, std::string> environment_of(const UnitProperties& unit) {
  std::map<std::string, std::string> variables;
  for (const auto& one : unit.list("Environment"))
    if (const auto equals = one.find('='); equals != std::string::npos)
      variables[one.substr(0, equals)] = one.substr(equals + 1);
  return variables;
}

ProgramSettings read_program_settings(const DataHost& host, const UnitProperties& unit, const DataProgram& program,
                                      const std::string& instance) {
  std::vector<std::string> arguments, files;
  for (const auto& command : unit.commands("ExecStart"))
    arguments = expand_arguments(command.arguments, environment_of(unit));
  for (const auto& word : arguments)
    if (const auto path = word.substr(word.find('=') + 1);
        path.starts_with('/') && ProgramSettings::is_settings_file(path))
      files.push_back(path);
  auto as_path = instance;
  if (const auto dash = as_path.find('-'); dash != std::string::npos) as_path[dash] = '/';
  for (auto path : words(files.empty() ? program.settings_files : "")) {
    if (const auto at = path.find('%'); at != std::string::npos)
      path.replace(at, 2, path[at + 1] == 'I' ? as_path : instance);
    files.push_back(std::move(path));
  }
  ProgramSettings settings(host);
  for (const auto& path : files) settings.read_path(path);
  settings.read_arguments(arguments);
  return settings;
}

/// Returns the directory before its links are resolved, or an empty string if it is unknown.
std::string data_directory(const DataHost& host, const UnitProperties& unit, const DataProgram& program,
                           const ProgramSettings& settings) {
  auto working = host.examine(fmt::format("/proc/{}/cwd", unit.value("MainPID"))).target;
  // A daemon that needs no working directory uses the root directory.
  if (working.size() > 1) return working;
  const auto configured = *program.directory_setting == 0 ? "" : settings.value(program.directory_setting);
  for (const auto& path : {configured, settings.value("D"), environment_of(unit)["PGDATA"]})
    if (path.starts_with('/')) return path;
  return settings.is_complete() ? program.default_directory : "";
}

}  // namespace

KnownData known_data(const DataHost& host, const UnitProperties& unit) {
  const auto id = unit.value("Id");
  if (!id.ends_with(".service") || unit.value("LoadState") != "loaded") return {};
  const auto name = id.substr(0, id.rfind('.'));
  const auto at = name.find('@');
  const auto prefix = name.substr(0, at);
  if (prefix == "squid") return {.is_exempt = true};
  const auto* const program = std::ranges::find_if(data_programs, [&](const DataProgram& one) {
    return std::ranges::any_of(words(one.units),
                               [&](const auto& pattern) { return ::fnmatch(pattern.c_str(), prefix.c_str(), 0) == 0; });
  });
  if (program == data_programs.end()) return {};
  KnownData known{.disposable = words(program->disposable)};
  const auto settings = read_program_settings(host, unit, *program, at == std::string::npos ? "" : name.substr(at + 1));
  if (program->is_persistent == nullptr || program->is_persistent(settings))
    known.directory = resolve_local_path(host, data_directory(host, unit, *program, settings));
  return known;
}

}  // namespace relevo::doctor
