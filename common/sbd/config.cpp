// The table of SBD variables, with one parser for each.
#include "common/sbd/config.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "common/base/environment_file.hpp"
#include "common/base/text.hpp"
#include "common/message/codes/sbd.hpp"
#include "common/sbd/format.hpp"

namespace relevo::sbd {
namespace {

Status invalid_choice(const std::string& value, std::string_view choices) {
  return fail(ErrorKind::invalid, msg::sbd::choice_invalid(value, choices));
}

Status read_seconds(const std::string& value, std::chrono::seconds minimum, std::chrono::seconds& target) {
  const auto duration = parse_duration(value);
  if (!duration || *duration < minimum || *duration > max_timeout || duration->count() % 1000 != 0)
    return fail(ErrorKind::invalid, msg::sbd::seconds_invalid(value, minimum.count(), max_timeout.count()));
  target = std::chrono::duration_cast<std::chrono::seconds>(*duration);
  return {};
}

Status read_devices(const std::string& value, Config& config) {
  for (const auto& part : split(value, ';'))
    if (const auto path = trim(part); !path.empty()) config.devices.emplace_back(path);
  return check_device_paths(config.devices);
}

Status read_watchdog_device(const std::string& value, Config& config) {
  config.watchdog_device = value == "/dev/null" ? "" : value;
  return check_device_paths({value});
}

Status read_watchdog_timeout(const std::string& value, Config& config) {
  return read_seconds(value, 1s, config.watchdog_timeout);
}

Status read_pacemaker(const std::string& value, Config& config) {
  const auto flag = parse_bool(value);
  if (!flag) return invalid_choice(value, "yes, no");
  config.survives_disk_loss = *flag;
  return {};
}

Status read_start_mode(const std::string& value, Config& config) {
  if (value != "always" && value != "clean") return invalid_choice(value, "always, clean");
  config.requires_clean_slot = value == "clean";
  return {};
}

Status read_start_delay(const std::string& value, Config& config) {
  const auto flag = parse_bool(value);
  if (!flag) return read_seconds(value, 0s, config.start_delay);
  config.delays_start_by_msgwait = *flag;
  return {};
}

Status read_timeout_action(const std::string& value, Config& config) {
  const std::map<std::string_view, TimeoutAction> actions{
      {"reboot", TimeoutAction::reboot}, {"crashdump", TimeoutAction::crashdump}, {"off", TimeoutAction::off}};
  bool has_flush = false, has_action = false;
  for (const auto& part : split(value, ',')) {
    const auto word = trim(part);
    if (!has_flush && (word == "flush" || word == "noflush")) {
      has_flush = true;
      config.flush = word == "flush";
    } else if (!has_action && actions.contains(word)) {
      has_action = true;
      config.timeout_action = actions.at(word);
    } else {
      return fail(ErrorKind::invalid, msg::sbd::timeout_action_invalid(value));
    }
  }
  return {};
}

Status read_options(const std::string& value, Config& config) {
  const auto options = words(value);
  std::vector<std::string> ignored;
  for (std::size_t i = 0; i < options.size(); ++i) {
    const auto letter = options[i].substr(0, 2);
    if (letter != "-n" && letter != "-C") {
      ignored.push_back(options[i]);
      continue;
    }
    auto argument = options[i].substr(2);
    if (argument.empty() && i + 1 < options.size()) argument = options[++i];
    if (letter == "-n") config.node_name = argument;
    auto valid = letter == "-n" ? check_node_name(argument) : read_seconds(argument, 0s, config.crashdump_timeout);
    if (!valid) return valid;
  }
  if (!ignored.empty()) config.warnings.push_back(msg::sbd::options_ignored(join(ignored, " ")));
  return {};
}

struct Variable {
  std::string_view name;
  Status (*read)(const std::string& value, Config& config);  ///< null if the variable has no effect
};

constexpr std::array<Variable, 10> known_variables{{{"SBD_DELAY_START", read_start_delay},
                                                    {"SBD_DEVICE", read_devices},
                                                    {"SBD_MOVE_TO_ROOT_CGROUP", nullptr},
                                                    {"SBD_OPTS", read_options},
                                                    {"SBD_PACEMAKER", read_pacemaker},
                                                    {"SBD_STARTMODE", read_start_mode},
                                                    {"SBD_SYNC_RESOURCE_STARTUP", nullptr},
                                                    {"SBD_TIMEOUT_ACTION", read_timeout_action},
                                                    {"SBD_WATCHDOG_DEV", read_watchdog_device},
                                                    {"SBD_WATCHDOG_TIMEOUT", read_watchdog_timeout}}};

/// Returns a line that is safe for the scripts that read the file with a shell.
std::string assignment_line(const std::string& name, const std::string& value) {
  if (value.empty()) return {};
  const auto is_one_of = [](char c, std::string_view set) { return set.find(c) != std::string_view::npos; };
  const auto is_plain = [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || is_one_of(c, "/_-.,:");
  };
  if (std::ranges::all_of(value, is_plain)) return fmt::format("{}={}\n", name, value);
  std::string escaped;
  for (const char c : value) {
    if (is_one_of(c, "\"\\$`")) escaped += '\\';
    escaped += c;
  }
  return fmt::format("{}=\"{}\"\n", name, escaped);
}

}  // namespace

std::vector<std::string> variable_names() {
  std::vector<std::string> names;
  names.reserve(known_variables.size());
  for (const auto& variable : known_variables) names.emplace_back(variable.name);
  return names;
}

Result<Variables> parse_variables(std::string_view text) {
  if (text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff"))
    return fail(ErrorKind::invalid, msg::sbd::file_is_utf16());
  const auto file = parse_environment_file(text);
  if (!file.invalid_lines.empty()) return fail(ErrorKind::invalid, msg::sbd::line_invalid(file.invalid_lines.front()));
  Variables variables;
  for (const auto& assignment : file.assignments) variables[assignment.name] = assignment.value;
  return variables;
}

Result<Config> config_of(const Variables& variables) {
  Config config;
  for (const auto& [name, value] : variables) {
    if (value.empty()) continue;
    const auto* variable = std::ranges::find(known_variables, std::string_view(name), &Variable::name);
    if (variable == known_variables.end() || variable->read == nullptr)
      config.warnings.push_back(msg::sbd::variable_ignored(name));
    else if (const auto read = variable->read(value, config); !read)
      return in_context(read.error(), name);
  }
  return config;
}

Result<Config> parse_config(std::string_view text) { return parse_variables(text).and_then(config_of); }

std::string with_crashdump_timeout(const std::string& options, const std::string& seconds) {
  std::vector<std::string> kept;
  bool is_argument = false;
  for (const auto& word : words(options)) {
    if (!is_argument && !word.starts_with("-C")) kept.push_back(word);
    is_argument = word == "-C";
  }
  if (!seconds.empty()) kept.push_back("-C " + seconds);
  return join(kept, " ");
}

Status check_device_paths(const std::vector<std::string>& devices) {
  if (devices.size() > max_devices)
    return fail(ErrorKind::invalid, msg::sbd::too_many_devices(devices.size(), max_devices));
  for (const auto& path : devices) {
    if (!path.starts_with('/') || path.find_first_of(";\n") != std::string::npos)
      return fail(ErrorKind::invalid, msg::sbd::path_invalid(path));
    if (std::ranges::count(devices, path) > 1) return fail(ErrorKind::invalid, msg::sbd::device_repeated(path));
  }
  return {};
}

std::string with_variables(std::string_view text, const Variables& changes) {
  auto pending = changes;
  std::string out;
  std::size_t copied = 0;
  const auto file = parse_environment_file(text);
  for (const auto& assignment : file.assignments) {
    const auto change = changes.find(assignment.name);
    if (change == changes.end()) continue;
    out += text.substr(copied, assignment.begin - copied);
    copied = assignment.end;
    if (pending.erase(assignment.name) != 0) out += assignment_line(change->first, change->second);
  }
  out += text.substr(copied);
  if (!out.empty() && !out.ends_with('\n')) out += '\n';
  if (out.ends_with("\\\n")) out += '\n';  // The last line must not continue into a new one.
  for (const auto& [name, value] : pending) out += assignment_line(name, value);
  return out;
}

}  // namespace relevo::sbd
