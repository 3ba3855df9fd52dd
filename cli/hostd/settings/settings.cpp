// Parses hostd.conf. The syntax is that of cluster.conf, without sections.
#include "cli/hostd/settings/settings.hpp"

#include <algorithm>
#include <array>

#include "common/base/text.hpp"
#include "common/config/syntax.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/hostd_client.hpp"

namespace relevo::cli::hostd {
namespace {

using namespace std::chrono;

bool parse_seconds(const std::string& value, seconds minimum, seconds maximum, std::int64_t& out) {
  const auto time = parse_duration(value);
  if (!time || *time < minimum || *time > maximum) return false;
  out = duration_cast<seconds>(*time).count();
  return true;
}

struct Option {
  const char* name;
  MessageCode<0> expected;  ///< describes the accepted values, for error messages
  bool (*apply_option)(const std::string& value, Settings& settings);  ///< returns false if the value is invalid
};

constexpr std::array<Option, 5> options{{
    {"port", msg::hostd_client::expected_port,
     [](const std::string& value, Settings& settings) {
       const auto port = parse_uint(value);
       if (!port || *port == 0 || *port > 65535) return false;
       settings.port = static_cast<std::uint16_t>(*port);
       return true;
     }},
    {"bind", msg::hostd_client::expected_address,
     [](const std::string& value, Settings& settings) {
       settings.bind = parse_ip(value);
       return settings.bind || value == "all";
     }},
    {"compat-pcsd", msg::hostd_client::expected_boolean,
     [](const std::string& value, Settings& settings) {
       const auto is_on = parse_bool(value);
       settings.compat_pcsd = is_on.value_or(false);
       return is_on.has_value();
     }},
    // The web UI reports user activity once a minute, so the minimum must be longer than that.
    {"change-for", msg::hostd_client::expected_change_time,
     [](const std::string& value, Settings& settings) {
       return parse_seconds(value, minutes(2), hours(24), settings.change_seconds);
     }},
    {"watch-for", msg::hostd_client::expected_session_time,
     [](const std::string& value, Settings& settings) {
       return parse_seconds(value, minutes(5), hours(720), settings.session_seconds);
     }},
}};

Status apply_option(const config::Entry& entry, std::string_view file, Settings& settings) {
  const auto option =
      std::find_if(options.begin(), options.end(), [&](const Option& one) { return entry.key == one.name; });
  if (option == options.end()) {
    std::vector<std::string> known;
    known.reserve(options.size());
    for (const auto& one : options) known.emplace_back(one.name);
    const auto suggestion = did_you_mean(entry.key, known);
    return fail(ErrorKind::invalid,
                msg::hostd_client::unknown_setting(file, entry.line, entry.key,
                                                   suggestion ? msg::general::did_you_mean(*suggestion) : UserMessage(),
                                                   join(known, ", ")));
  }
  const std::string value(trim(std::string_view(entry.value).substr(0, entry.value.find(" #"))));
  if (option->apply_option(value, settings)) return {};
  return fail(ErrorKind::invalid,
              msg::hostd_client::invalid_setting(file, entry.line, entry.key, option->expected(), value));
}

}  // namespace

Result<Settings> parse_settings(std::string_view text, std::string_view file) {
  const auto read = config::parse_sections(text, file);
  if (!read) return pass(read.error());
  if (!read->sections.empty())
    return fail(ErrorKind::invalid,
                msg::hostd_client::section_not_allowed(file, read->sections.front().line, read->sections.front().name));
  Settings settings;
  for (const auto& entry : read->entries)
    if (auto applied = apply_option(entry, file, settings); !applied) return pass(applied.error());
  return settings;
}

std::string settings_file(const io::Root& root) { return root.config_dir() + "/hostd.conf"; }

Result<Settings> read_settings(const io::Root& root) {
  const auto path = settings_file(root);
  if (!io::file_exists(path)) return Settings{};
  const auto text = io::read_file(path, 64U << 10);
  return text ? parse_settings(*text, path) : pass(text.error());
}

}  // namespace relevo::cli::hostd
