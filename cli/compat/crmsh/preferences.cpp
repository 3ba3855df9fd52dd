// Defines the preferences, and reads and writes them in the INI format of crmsh.
#include "cli/compat/crmsh/preferences.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "cli/compat/crmsh/report.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/crm.hpp"
#include "common/message/codes/general.hpp"

namespace relevo::cli::crmsh {
namespace {

struct Preference {
  std::string fallback;
  std::string choices{};   ///< the valid values, separated by '|'; empty allows any text
  bool has_effect = true;  ///< if false, crm always behaves as with the default
};

const std::map<std::string, Preference>& preference_table() {
  static const std::map<std::string, Preference> table{
      {"add_quotes", {"yes", "yes|no"}},
      {"answer_no", {"no", "yes|no"}},
      {"check_frequency", {"always", "always|on-verify|never"}},
      {"check_mode", {"default", "default|strict|relaxed"}},
      {"colorscheme", {"", "", false}},
      {"debug", {"no", "yes|no", false}},
      {"editor", {""}},
      {"force", {"no", "yes|no"}},
      {"manage_children", {"ask", "ask|always|never"}},
      {"obscure_pattern", {""}},
      {"output", {"plain", "", false}},
      {"pager", {"", "", false}},
      {"skill_level", {"expert", "operator|administrator|expert", false}},
      {"sort_elements", {"yes", "yes|no"}},
      {"user", {"", "", false}},
      {"wait", {"no", "yes|no"}}};
  return table;
}

struct PreferenceState {
  std::map<std::string, std::string> values;
  std::set<std::string> unsaved;
};

PreferenceState& preference_state() {
  static PreferenceState state;
  return state;
}

Result<std::string> preference_name(std::string name) {
  if (name.starts_with("color.")) return name == "color.style" ? "output" : "colorscheme";
  if (name.starts_with("core.")) name.erase(0, 5);
  std::replace(name.begin(), name.end(), '-', '_');
  if (preference_table().contains(name)) return name;
  return fail(ErrorKind::invalid, msg::crm::unknown_preference(name));
}

std::string user_preferences_file() {
  const char* const home = std::getenv("HOME");
  return home == nullptr ? "" : std::string(home) + "/.config/crm/crm.conf";
}

/// A line of crm.conf. `name` is empty unless the line is a setting in the section `[core]`.
struct PreferenceLine {
  std::string text, name{}, value{};
};

Result<std::vector<PreferenceLine>> read_preference_lines(const std::string& path) {
  std::vector<PreferenceLine> lines;
  if (!io::file_exists(path)) return lines;
  const auto text = io::read_file(path);
  if (!text) return pass(text.error());
  bool in_core = false;
  for (const auto& line : split(trim(*text), '\n')) {
    if (line.starts_with('[')) in_core = trim(line) == "[core]";
    lines.push_back({line});
    if (const auto pair = pair_of(line); pair && in_core)
      lines.back() = {line, std::string(trim(pair->first)), std::string(trim(pair->second))};
  }
  return lines;
}

int change_preference(const std::string& name, const std::string& value) {
  const auto done = set_preference(name, value);
  if (done) preference_state().unsaved.insert(*preference_name(name));
  return report_status(done);
}

int show_preferences(const Words& words) {
  const bool shows_all = words.empty() || words[0] == "all";
  const auto wanted = shows_all ? Result<std::string>() : preference_name(words[0]);
  if (!wanted) return report_error(wanted.error().reason);
  for (const auto& [name, definition] : preference_table())
    if (shows_all || name == *wanted) fmt::print("core.{} = {}\n", name, preference(name));
  return 0;
}

int reset_preferences(const Words& /*words*/) {
  for (const auto& [name, value] : std::exchange(preference_state().values, {}))
    preference_state().unsaved.insert(name);
  return 0;
}

}  // namespace

std::string preference(const std::string& name) {
  const auto& values = preference_state().values;
  return values.contains(name) ? values.at(name) : preference_table().at(name).fallback;
}

bool is_enabled(const std::string& name) { return preference(name) == "yes"; }

Status set_preference(const std::string& typed_name, const std::string& value) {
  const auto name = preference_name(typed_name);
  if (!name) return pass(name.error());
  const auto& definition = preference_table().at(*name);
  auto stored = value;
  if (const auto flag = parse_bool(value); flag && definition.choices == "yes|no") stored = *flag ? "yes" : "no";
  if (!definition.choices.empty() && !has_word(split(definition.choices, '|'), stored))
    return fail(ErrorKind::invalid, msg::general::context(typed_name, msg::crm::wrong_word(definition.choices, value)));
  if (!definition.has_effect && stored != definition.fallback)
    report_warning(msg::crm::option_without_effect(typed_name));
  preference_state().values[*name] = stored;
  return {};
}

void load_preferences() {
  for (const auto& path : {std::string("/etc/crm/crm.conf"), user_preferences_file()}) {
    const auto lines = read_preference_lines(path);
    if (!lines) report_warning(lines.error().reason);
    for (const auto& line : lines.value_or(std::vector<PreferenceLine>())) {
      // The file may be shared with crmsh, which has more preferences.
      if (!preference_table().contains(line.name) || !preference_table().at(line.name).has_effect) continue;
      if (const auto done = set_preference(line.name, line.value); !done)
        report_warning(msg::general::context(path, done.error().reason));
    }
  }
}

Status save_preferences() {
  const auto unsaved = std::exchange(preference_state().unsaved, {});
  if (unsaved.empty()) return {};
  const std::filesystem::path path = user_preferences_file();
  if (path.empty()) return fail(ErrorKind::not_found, msg::crm::home_not_set());
  const auto lines = read_preference_lines(path);
  if (!lines) return pass(lines.error());
  std::string text, core = "[core]\n";
  for (const auto& name : unsaved)
    if (preference_state().values.contains(name)) core += fmt::format("{} = {}\n", name, preference(name));
  for (const auto& line : *lines)
    if (!unsaved.contains(line.name))
      text += trim(line.text) == "[core]" && !core.empty() ? std::exchange(core, {}) : line.text + "\n";
  if (auto made = io::make_directories(path.parent_path()); !made) return made;
  return io::write_file_durably(path, text + core, 0644);
}

CommandTable options_commands() {
  CommandTable table{{"show", "[NAME]", "", show_preferences},
                     {"set", "NAME VALUE", "", [](const Words& w) { return change_preference(w[0], w[1]); }},
                     {"reset", "", "", reset_preferences},
                     {"save", "", "", [](const Words&) { return report_status(save_preferences()); }}};
  for (const auto& entry : preference_table()) {
    auto name = entry.first;
    std::replace(name.begin(), name.end(), '_', '-');
    table.emplace_back(name, entry.second.choices.empty() ? "VALUE" : entry.second.choices, "",
                       [name](const Words& w) { return change_preference(name, w[0]); });
  }
  return table;
}

}  // namespace relevo::cli::crmsh
